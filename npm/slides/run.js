// Opens the run that `netsplit-page slides` is given: a file, a link, or a built-in scenario.

import { readFileSync, statSync } from "node:fs";
import { addLanguage, Lab, loadEngine, openLink, readScenario, scenarios, unwrap } from "../netsplit.js";
import { located, textIn } from "../verify/main.js";

/** @param {string} source @param {string} lang @returns {Promise<Lab>} */
export async function openRun(source, lang) {
  await loadEngine();
  if (lang !== "en") {
    const words = readFileSync(new URL(`page/data/words/${lang}.json`, import.meta.url), "utf8");
    unwrap(addLanguage(lang, JSON.parse(words).lab));
  }
  if (isFile(source)) return openFile(source, lang);
  if (/\.(toml|json)$/i.test(source)) throw new Error(`${source}: there is no such file`);

  const fragment = source.slice(source.indexOf("#") + 1).trim();
  if (/^v\d+\./.test(fragment)) return unwrap(await openLink(ownBranch(fragment), { lang }));
  if (fragment.includes("://")) throw new Error(`${source} names no run. Copy the link from Share.`);
  return openNamed(fragment, lang);
}

/** @param {string} fragment the id of a scenario or a system, perhaps with a seed or a famous failure @param {string} lang */
function openNamed(fragment, lang) {
  const [name, ...query] = fragment.split("?");
  const { seed, show, ...others } = Object.fromEntries(new URLSearchParams(query.join("?")));
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) throw new Error(`${name} has no option "${unknown}". After an id, give only seed and show.`);

  const isSystem = scenarios().some(({ system }) => system === name);
  const opened = Lab.open(isSystem ? { system: name, free_play: true, seed } : { scenario: name, seed }, { lang });
  if (opened.error?.code === "unknown-scenario") opened.error.hint = suggestionFor(name) ?? opened.error.hint;
  const lab = unwrap(opened);
  if (show === undefined) return lab;

  const pressed = lab.press({ famous_failure: show });
  if (!pressed.ok) throw new Error(`show=${show}: ${pressed.error.message}`);
  return unwrap(Lab.open({ scenario: lab.scenario()?.id, plan: pressed.value.opens }, { lang }));
}

/** Whether a lesson or a saved run has `hide_answers`, and something to hide. @param {string} source @param {Lab} lab */
export function asksToHideAnswers(source, lab) {
  const isAsked = lab.scenario()?.hides_answers || (isFile(source) && planIn(source).hide_answers === true);
  return isAsked && lab.questionViews().length > 0;
}

/** An error names the file and the key. @param {string} file @param {string} lang */
function openFile(file, lang) {
  const { value: lab, error } = Lab.open(sourceIn(file), { lang });
  if (!error) return lab;
  const key = error.place.replace(/^(source\.)?plan\.?/, "");
  throw new Error(`${file}: ${key && `${key}: `}${error.message}${error.hint && `\n  hint: ${error.hint}`}`);
}

/** Names the scenarios that share the longest start with an id, which must go beyond its system. @param {string} id */
function suggestionFor(id) {
  const known = scenarios().map((card) => card.id);
  for (let start = id; /\/./.test(start); start = start.slice(0, -1)) {
    const similar = known.filter((other) => other.startsWith(start));
    if (similar.length > 0) return `Similar ids: ${similar.join(", ")}`;
  }
  return null;
}

/** A comparison's address is `OWN*OTHER` or `OTHER*OWN*`. @param {string} links */
function ownBranch(links) {
  const [first, second] = links.split("*");
  return links.endsWith("*") ? second : first;
}

/** The saved run of a built-in exercise names it, and its links need that for the task and the tests. @param {string} file */
function sourceIn(file) {
  const plan = planIn(file);
  const exercise = scenarios().find(({ id, kind }) => id === plan.scenario && kind === "exercise");
  return exercise ? { scenario: exercise.id, plan } : { plan };
}

/** @param {string} path */
function isFile(path) {
  try {
    return statSync(path).isFile();
  } catch {
    // A link is often too long for a path.
    return false;
  }
}

/** @param {string} file a saved run or a scenario */
function planIn(file) {
  const text = readText(file);
  if (text.trimStart().startsWith("{")) return savedRun(file, text);
  const { plan, diagnostics } = unwrap(readScenario(file, text));
  if (!plan) throw new Error(diagnostics.map(located).join("\n"));
  return plan;
}

/** An error names the file. @param {string} file */
function readText(file) {
  try {
    return textIn(file);
  } catch ({ message }) {
    throw new Error(`${file}: ${message}`);
  }
}

/** @param {string} file @param {string} text */
function savedRun(file, text) {
  try {
    return JSON.parse(text);
  } catch ({ message }) {
    throw new Error(`${file} is not a saved run: ${message}`);
  }
}
