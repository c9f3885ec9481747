// The command `netsplit-page slides`. scripts/npm/package.mjs bundles this folder into one file beside the package's entry.

import { textOf } from "../../www/app/address/link.ts";
import { Lab, unwrap } from "../netsplit.js";
import { beamer } from "./beamer.js";
import { writeFolder } from "./folder.js";
import { markdown } from "./markdown.js";
import { readOptions } from "./options.js";
import { asksToHideAnswers, openRun } from "./run.js";

/**
 * @typedef {{ title: string, about: string }} Heading
 * @typedef {{ file: string, title: string, text: string, choices: string[], description: string, link: string | null, section?: Heading }} WrittenSlide
 * In a deck of several scenarios, the first slide of each has a section, and the deck has no heading of its own.
 * @typedef {Heading & { lang: string, slides: WrittenSlide[] }} WrittenDeck
 * @typedef {ReturnType<typeof readOptions>} Options
 */

/** @param {string[]} sources @param {string} folder @param {import("./options.js").Flags} flags */
export async function writeSlides(sources, folder, flags) {
  const hasSeveral = sources.length > 1;
  if (hasSeveral && (flags.from ?? flags.to) !== undefined) throw new Error("--from and --to need a single scenario");
  if (/\.(toml|json)$|\/play(\?|$)/i.test(folder)) throw new Error(`name a folder after the last scenario, ${folder}`);
  const { lang } = readOptions(sources[0], flags);
  const parts = [];
  for (const source of sources) parts.push(await partOf(source, readOptions(source, { ...flags, lang }), hasSeveral));

  const { title, about } = hasSeveral ? { title: "", about: "" } : parts[0].deck;
  const written = { title, about, lang, slides: [] };
  const files = new Map();
  for (const { deck, options } of parts) {
    const first = written.slides.length;
    for (const slide of deck.slides) {
      const { title, text, choices, picture } = slide;
      const file = `${String(written.slides.length + 1).padStart(2, "0")}.svg`;
      files.set(file, picture.svg);
      written.slides.push({ file, title, text, choices, description: picture.description, link: await linkTo(slide, options) });
    }
    if (hasSeveral) written.slides[first].section = { title: deck.title, about: deck.about };
  }
  files.set("slides.md", markdown(written));
  files.set("slides.tex", beamer(written));
  writeFolder(folder, files, written);
  const pictures = written.slides.length === 1 ? "1 picture" : `${written.slides.length} pictures`;
  console.log(`Wrote ${pictures} to ${folder}. The sentences are in slides.md, slides.tex and slides.json.`);
  if (parts.some(({ options }) => !options.base))
    console.log("For a link on each slide, give the address of your published lab with --base.");
}

/** The slides of one scenario. @param {string} source @param {Options} options @param {boolean} hasSeveral */
async function partOf(source, options, hasSeveral) {
  try {
    const lab = await openRun(source, options.lang);
    options.hidesAnswers ||= asksToHideAnswers(source, lab);
    if (options.hidesAnswers) hideAnswers(lab);
    const deck = await deckOf(lab, options);
    if (options.summary && !options.hidesAnswers) deck.slides.push(...(await remedyOf(lab, options)));
    return { deck, options };
  } catch (error) {
    if (hasSeveral && !error.message.startsWith(source)) error.message = `${source.slice(0, 80)}: ${error.message}`;
    throw error;
  }
}

/** @param {import("netsplit").Lab} lab @param {Options} options */
async function deckOf(lab, { view, model, from_us, to_us, algorithm, summary }) {
  if (algorithm && !lab.hasAlgorithm()) throw new Error("--algorithm: this system has no algorithm to show");
  const made = await lab.slides({ view, from_us, to_us, algorithm, summary, paint: { history: { model } } });
  if (!made.ok && made.error.place === "options.view") throw new Error(`--view ${view}: ${made.error.message}`);
  const deck = unwrap(made);
  if (deck.slides.length < deck.count) {
    const range = `from ${deck.from_us / 1e6}s to ${deck.to_us / 1e6}s`;
    throw new Error(`there are ${deck.count} slides ${range}, and the limit is 60. Choose a shorter range with --from and --to.`);
  }
  return deck;
}

/** The slide with the result of a famous failure's remedy, if the run has one. @param {import("netsplit").Lab} lab @param {Options} options */
async function remedyOf(lab, options) {
  const playground = lab.playground();
  const [id, hasRemedy] = playground?.famous_failure ?? [];
  const label = playground?.famous_failures.find((each) => each.id === id)?.remedy;
  if (!label || hasRemedy) return [];
  const { opens } = unwrap(lab.press({ famous_failure: id, remedy: true }));
  const remedied = unwrap(Lab.open({ scenario: lab.scenario()?.id, plan: opens }, { lang: options.lang }));
  const { slides } = await deckOf(remedied, { ...options, from_us: undefined, to_us: undefined });
  return [{ ...slides.at(-1), title: label }];
}

/** @param {import("netsplit").Lab} lab */
function hideAnswers(lab) {
  if (lab.questionViews().length === 0) throw new Error("this run has no view with answers to hide");
  lab.hideAnswers(true);
}

/** @param {import("netsplit").Slide} slide @param {Options} options */
async function linkTo({ link, view }, { base, lang, model, hidesAnswers }) {
  if (!base || !link) return null;
  const query = new URLSearchParams({ lang, view });
  if (model) query.set("model", model);
  if (hidesAnswers) query.set("answers", "0");
  return `${base}?${query}${await textOf(link)}`;
}
