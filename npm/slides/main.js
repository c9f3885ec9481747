// The command `netsplit-page slides`. scripts/npm/package.mjs bundles this folder into one file beside the package's entry.

import { textOf } from "../../www/app/address/link.ts";
import { unwrap } from "../netsplit.js";
import { beamer } from "./beamer.js";
import { writeFolder } from "./folder.js";
import { markdown } from "./markdown.js";
import { readOptions } from "./options.js";
import { asksToHideAnswers, openRun } from "./run.js";

/**
 * @typedef {{ file: string, title: string, text: string, choices: string[], description: string, link: string | null }} WrittenSlide
 * @typedef {{ title: string, about: string, lang: string, slides: WrittenSlide[] }} WrittenDeck
 */

/** @param {string} source @param {string} folder @param {import("./options.js").Flags} flags */
export async function writeSlides(source, folder, flags) {
  const options = readOptions(source, flags);
  const lab = await openRun(source, options.lang);
  options.hidesAnswers ||= asksToHideAnswers(source, lab);
  if (options.hidesAnswers) hideAnswers(lab);
  const { view, model, from_us, to_us, algorithm } = options;
  if (algorithm && !lab.hasAlgorithm()) throw new Error("--algorithm: this system has no algorithm to show");
  const made = await lab.slides({ view, from_us, to_us, algorithm, paint: { history: { model } } });
  if (!made.ok && made.error.place === "options.view") throw new Error(`--view ${options.view}: ${made.error.message}`);
  const deck = unwrap(made);
  if (deck.slides.length < deck.count) {
    const range = `from ${deck.from_us / 1e6}s to ${deck.to_us / 1e6}s`;
    throw new Error(`there are ${deck.count} slides ${range}, and the limit is 60. Choose a shorter range with --from and --to.`);
  }

  const files = new Map();
  const written = { title: deck.title, about: deck.about, lang: options.lang, slides: [] };
  for (const [index, slide] of deck.slides.entries()) {
    const { title, text, choices, picture } = slide;
    const file = `${String(index + 1).padStart(2, "0")}.svg`;
    files.set(file, picture.svg);
    written.slides.push({ file, title, text, choices, description: picture.description, link: await linkTo(slide, options) });
  }
  files.set("slides.md", markdown(written));
  files.set("slides.tex", beamer(written));
  writeFolder(folder, files, written);
  const pictures = deck.count === 1 ? "1 picture" : `${deck.count} pictures`;
  console.log(`Wrote ${pictures} to ${folder}. The sentences are in slides.md, slides.tex and slides.json.`);
  if (!options.base) console.log("For a link on each slide, give the address of your published lab with --base.");
}

/** @param {import("netsplit").Lab} lab */
function hideAnswers(lab) {
  if (lab.questionViews().length === 0) throw new Error("this run has no view with answers to hide");
  lab.hideAnswers(true);
}

/** @param {import("netsplit").Slide} slide @param {ReturnType<typeof readOptions>} options */
async function linkTo({ link, view }, { base, lang, model, hidesAnswers }) {
  if (!base || !link) return null;
  const query = new URLSearchParams({ lang, view });
  if (model) query.set("model", model);
  if (hidesAnswers) query.set("answers", "0");
  return `${base}?${query}${await textOf(link)}`;
}
