// The command `netsplit-page animation`. scripts/npm/package.mjs bundles this folder into one file beside the package's entry.

import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, isAbsolute, relative, sep } from "node:path";
import { makeAnimation } from "../../www/share/animation/make.ts";
import { addressOf, markdownOf } from "../../www/share/animation/markdown.ts";
import { awaitsSearch, famousFailureIn, scriptOf, within } from "../../www/share/animation/script.ts";
import { Lab } from "../netsplit.js";
import { readOptions } from "../slides/options.js";
import { asksToHideAnswers, openRun } from "../slides/run.js";
import { isReplaceable, recordWritten } from "../written.js";
import { Painter } from "./painter.js";

// scripts/pictures/readme.mjs makes the README's pictures with these.
export { makeAnimation, Painter, scriptOf };

const THEMES = ["light", "dark"];
const WIDTH_MIN = 360;
const WIDTH_MAX = 1600;

/** @typedef {import("../slides/options.js").Flags & { theme?: string, width?: string, remedy?: boolean }} Flags */

/** Prints only the Markdown on the standard output. @param {string} source @param {string} file @param {Flags} flags */
export async function writeAnimation(source, file, flags) {
  const { lang, algorithm, model, base, ...range } = readOptions(source, flags);
  const options = {
    algorithm,
    theme: readTheme(flags.theme),
    width: readWidth(flags.width),
    paint: { history: { model } },
  };
  checkFile(file);
  const lab = await openRun(source, lang);
  checkRun(source, lab, { ...range, algorithm, remedy: flags.remedy });
  const script = scriptFor(lab, range, flags.remedy);
  const painter = await Painter.load();
  const made = await makeAnimation(script, options, studioOf(painter, lang)).finally(() => showProgress(null));
  if ("fits_us" in made) {
    const advice = `Choose a shorter range with --from and --to, such as --to ${made.fits_us / 1e6}s.`;
    throw new Error(`an animation lasts at most ${made.max_ms / 1e3} seconds, and this one would be longer. ${advice}`);
  }

  checkFile(file);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, made.gif);
  recordWritten(file);
  const size = `${made.width} × ${made.height} pixels, ${Math.round(made.ms / 1e3)} s, ${Math.ceil(made.gif.length / 1e3)} kB`;
  console.error(`Wrote ${file}: ${size}.`);
  if (painter.missing.size > 0)
    console.error(
      `The command's typeface lacks ${[...painter.missing].join(" ")}. Share > Save as animation uses your system's fonts.`,
    );
  const address = base && (await addressOf(script, made, lang));
  if (!base) console.error("For a link to the run, give the address of your published lab with --base.");
  else if (!address) console.error("The animation has no link, because the run is too large for one.");
  const path = (isAbsolute(file) ? relative(".", file) : file).replaceAll(sep, "/");
  console.log(markdownOf(made.description, path, address && base + address));
}

/** @param {string} [name] */
function readTheme(name = "light") {
  if (!THEMES.includes(name)) throw new Error(`--theme must be ${THEMES.join(" or ")}, not "${name}"`);
  return name;
}

/** @param {string | undefined} text */
function readWidth(text) {
  if (text === undefined) return undefined;
  if (/^\d+$/.test(text) && Number(text) >= WIDTH_MIN && Number(text) <= WIDTH_MAX) return Number(text);
  throw new Error(`--width must be a number of pixels from ${WIDTH_MIN} to ${WIDTH_MAX}, not "${text}"`);
}

/** @param {string} file */
function checkFile(file) {
  if (!/\.gif$/i.test(file)) throw new Error(`the file's name must end in .gif, unlike "${file}"`);
  if (!isReplaceable(file))
    throw new Error(`nothing was written, because it would overwrite your file ${file}. Choose another name.`);
}

/** Refuses what the run cannot show. @param {string} source @param {Lab} lab */
function checkRun(source, lab, { view, algorithm, remedy, hidesAnswers }) {
  if (hidesAnswers || asksToHideAnswers(source, lab))
    throw new Error("this run hides its answers, and an animation would show them");
  if (awaitsSearch(lab))
    throw new Error("this lesson has no run to show until its search has found one. Give the link of that run.");
  if (algorithm && !lab.hasAlgorithm()) throw new Error("--algorithm: this system has no algorithm to show");
  const views = lab.system().view_texts.map(({ id }) => id);
  if (view !== undefined && !views.includes(view)) throw new Error(`--view must be one of ${views.join(", ")}, not "${view}"`);
  if (remedy) checkRemedy(lab);
}

/** @param {Lab} lab */
function checkRemedy(lab) {
  const [id] = famousFailureIn(lab) ?? [];
  if (id === undefined) throw new Error("--remedy needs a famous failure, such as 'lock/play?show=paused-holder'");
  const { remedy } = lab.playground().famous_failures.find((each) => each.id === id);
  if (!remedy) throw new Error(`--remedy: the famous failure "${id}" has none`);
}

/** @param {Lab} lab @param {boolean | undefined} withRemedy */
function scriptFor(lab, { view, from_us, to_us }, withRemedy) {
  const script = within(scriptOf(lab, withRemedy), from_us, to_us);
  if (script.to_us <= script.from_us)
    throw new Error(`the range from ${script.from_us / 1e6}s to ${script.to_us / 1e6}s is empty. Change --from or --to.`);
  return { ...script, view: view ?? script.view };
}

/** @param {Painter} painter @param {string} lang @returns {import("../../www/share/animation/make.ts").Studio} */
export function studioOf(painter, lang) {
  const seconds = new Intl.NumberFormat(lang, { minimumFractionDigits: 3, useGrouping: false });
  return {
    timeText: (us) => `${seconds.format(Math.floor(us / 1e3) / 1e3)} s`,
    open: (source) => Lab.open(source, { lang }),
    ruler: (text, font) => painter.widthOf(text, font),
    paint: (svg) => painter.paint(svg),
    report: showProgress,
  };
}

/** One line of a terminal, which null clears. @param {number | null} part */
function showProgress(part) {
  if (process.stderr.isTTY)
    process.stderr.write(`\r\x1b[K${part === null ? "" : `Painting the frames: ${Math.floor(100 * part)}%`}`);
}
