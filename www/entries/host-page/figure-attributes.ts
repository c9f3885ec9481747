/** Reads the attributes of a `<netsplit-figure>`: what it shows, how high it is, and the address of its frame. */

import type { Entry } from "./mistakes.ts";
import { invalidValue, isLessonFile, OF_FIGURES, OPTIONS, type OptionName, plainValue, SCENARIO } from "./options.ts";
import { settingsIn } from "./source-settings.ts";
import { LANGUAGES, language, t } from "./words.ts";

/** `src` and its settings, `program` and the options, in the form that the embed reads. */
export type Attributes = { src: string; settings: string[]; program: string; options: Partial<Record<OptionName, string>> };

/** The heights that the options add below the picture, in pixels. They are those of `embed/figure-poster.css`. */
const CAPTION_HEIGHT = 16;
const TIME_HEIGHT = 44;
/** The height with the algorithm, which stands below the picture up to a width of 720 pixels. */
const WITH_ALGORITHM = "clamp(480px, 480px + (720px - 100cqw) * 1000, 880px)";

export function attributesOf(figure: Element): Attributes {
  const options: Attributes["options"] = {};
  for (const name of OF_FIGURES) {
    const written = figure.getAttribute(name);
    const value = written === null ? "" : plainValue(name, written);
    if (value !== "") options[name] = value;
  }
  // Any element may name any language, also one that the lab does not speak.
  if (!LANGUAGES.includes(options.lang ?? "")) options.lang = language;
  const { run: src, settings } = settingsIn(figure.getAttribute("src") ?? "");
  return { src, settings, program: figure.getAttribute("program")?.trim() ?? "", options };
}

export function mistakesIn({ src, options }: Attributes): Entry[] {
  const mistakes: Entry[] = [];
  if (!isLessonFile(src) && addressIn(src) === null) {
    const message = t("Write a scenario's id, a link to a run, or the path of a lesson file that ends in .toml.");
    mistakes.push({ where: "src", source: src, message });
  }
  for (const name of OF_FIGURES) {
    const [values, example] = OPTIONS[name];
    const value = options[name];
    if (value !== undefined && !values.test(value))
      mistakes.push({ where: name, source: value, message: invalidValue(`${name}="${example}"`) });
  }
  return mistakes;
}

/** A text that changes exactly when the figure must start anew. A running figure can change its theme and its height. */
export function identityOf(attributes: Attributes) {
  const { theme, height, ...options } = attributes.options;
  return JSON.stringify([attributes.src, attributes.settings, attributes.program, options, mistakesIn(attributes)]);
}

/** The height as a CSS value. */
export function heightOf({ options }: Attributes) {
  if (Number(options.height)) return `${options.height}px`;
  const rows = (options.caption === "1" ? CAPTION_HEIGHT : 0) + (options.time === "1" ? TIME_HEIGHT : 0);
  const picture = options.algorithm === "1" ? WITH_ALGORITHM : "clamp(380px, 58cqw, 460px)";
  return `calc(${picture} + ${rows}px)`;
}

/** @param embed the address of the lab's `embed.html` */
export function frameAddress(embed: URL, { src, settings, program, options: { height, ...options } }: Attributes) {
  const url = new URL(embed);
  if (!isLessonFile(src)) url.hash = addressIn(src) ?? "";
  const query: Record<string, string> = { figure: "1", links: "0", ...questionIn(src), ...options };
  // No poster can show a file, or other settings.
  if (program || isLessonFile(src) || settings.length > 0) query.picture = "none";
  for (const [name, value] of Object.entries(query)) url.searchParams.set(name, value);
  return url;
}

/** The part of a scenario's id or of a link that follows `#` in an embed's address, or null if the text is neither. */
function addressIn(source: string) {
  const address = source.replace(/^[^#]*#/, "");
  return SCENARIO.test(address) || /^v\d+\.[\w.*-]+$/.test(address) ? address : null;
}

/** The settings of a link that hides its answers, which say what it asks. */
function questionIn(source: string) {
  const query = new URLSearchParams(/\?([^#]*)#/.exec(source)?.[1]);
  if (query.get("answers") !== "0") return {};
  return Object.fromEntries([...query].filter(([name]) => ["answers", "view", "model"].includes(name)));
}
