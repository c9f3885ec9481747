// Opens the run that `netsplit-page slides` is given: a file, a link, or a built-in scenario.

import { readFileSync, statSync } from "node:fs";
import { addLanguage, Lab, loadEngine, openLink, readScenario, unwrap } from "../netsplit.js";
import { located, textIn } from "../verify.js";

/** @param {string} source @param {string} lang @returns {Promise<Lab>} */
export async function openRun(source, lang) {
  await loadEngine();
  if (lang !== "en") {
    const words = readFileSync(new URL(`page/data/words/${lang}.json`, import.meta.url), "utf8");
    unwrap(addLanguage(lang, JSON.parse(words).lab));
  }
  if (isFile(source)) return unwrap(Lab.open({ plan: planIn(source) }, { lang }));
  if (/\.(toml|json)$/i.test(source)) throw new Error(`${source}: there is no such file`);

  const fragment = source.slice(source.indexOf("#") + 1).trim();
  if (/^v\d+\./.test(fragment)) return unwrap(await openLink(fragment, { lang }));
  const [scenario, query] = fragment.split("?");
  const seed = new URLSearchParams(query).get("seed") ?? undefined;
  return unwrap(Lab.open({ scenario, seed }, { lang }));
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
  const text = textIn(file);
  if (text.trimStart().startsWith("{")) return savedRun(file, text);
  const { plan, diagnostics } = unwrap(readScenario(file, text));
  if (!plan) throw new Error(diagnostics.map(located).join("\n"));
  return plan;
}

/** @param {string} file @param {string} text */
function savedRun(file, text) {
  try {
    return JSON.parse(text);
  } catch ({ message }) {
    throw new Error(`${file} is not a saved run: ${message}`);
  }
}
