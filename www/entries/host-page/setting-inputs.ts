/** Reads and draws one control that has `data-netsplit-set`: a slider, a number, a checkbox, a radio button or a select. */

import { h } from "../../base/dom.ts";
import type { SettingReading } from "../embed/figure-readings.ts";
import { isPageSettled, removeCopies } from "./page-changes.ts";
import { t } from "./words.ts";

export type Input = HTMLInputElement | HTMLSelectElement;
export type ReadingOf = (words: string) => SettingReading | undefined;

/** The units that the figure converts. Any other, such as "copies", only follows the number on the page. */
const MEASURES = /^(us|µs|ms|s|min|h|%|ppm)$/i;

/** The controls that the reader has changed. */
export const touched = new WeakSet<Input>();
/** The text after each slider. */
const labels = new Map<Input, HTMLElement>();

export const nameOf = (input: Input) => input.dataset.netsplitSet?.trim() ?? "";

const unitOf = (input: Input) => input.dataset.unit?.trim() ?? "";

const isSelect = (input: Input) => input instanceof HTMLSelectElement;

const isAmount = (input: Input): input is HTMLInputElement => !isSelect(input) && !["checkbox", "radio"].includes(input.type);

/** The words for one value of a control, such as `ttl=60 s`. */
function wordsFor(input: Input, value: string) {
  const takesUnit = MEASURES.test(unitOf(input)) && /^[\d.e+-]*$/i.test(value.trim());
  return `${nameOf(input)}=${value.trim()}${takesUnit ? ` ${unitOf(input)}` : ""}`;
}

/** The words of a checked checkbox or radio button. Without a `value`, HTML gives them the value "on". */
const checkedWords = (input: Input) => wordsFor(input, input.value);

/** The words for a control's present value, or null if it states none and so follows the run. */
export function wordsOf(input: Input): string | null {
  if (isSelect(input)) return input.value === "" ? null : wordsFor(input, input.value);
  if (input.type === "checkbox") return wordsFor(input, input.checked ? input.value : "0");
  if (input.type === "radio") return input.checked ? checkedWords(input) : null;
  // A slider without a value stands in its middle, which nobody has chosen.
  const isUnset = input.type === "range" && !input.hasAttribute("value") && !touched.has(input);
  return isUnset || input.value === "" ? null : wordsFor(input, input.value);
}

/** The words for all values that the author offers. Those of a number begin with its name and unit alone. */
export function offeredWords(input: Input): string[] {
  if (isSelect(input)) return Array.from(input.options, ({ value }) => wordsFor(input, value));
  if (input.type === "checkbox") return [checkedWords(input), wordsFor(input, "0")];
  if (input.type === "radio") return [checkedWords(input)];
  const ends = input.type === "range" ? [input.min || "0", input.max || "100"] : [input.min, input.max];
  return ["", ...ends].map((value) => wordsFor(input, value));
}

/** Moves a control to the run's value, which a remedy or another control may have changed. */
export function follow(input: Input, readingOf: ReadingOf) {
  if (isSelect(input)) {
    const holds = offeredWords(input).map((words) => readingOf(words)?.holds);
    // If no option has the run's value, none is shown.
    if (holds.includes(false) || holds.includes(true)) input.selectedIndex = holds.indexOf(true);
  } else if (isAmount(input)) {
    const amount = amountOf(input, readingOf);
    const isTyping = input.type !== "range" && input === document.activeElement;
    if (amount !== undefined && !isTyping && input.value !== String(amount)) input.value = String(amount);
  } else {
    const holds = readingOf(checkedWords(input))?.holds;
    if (holds !== undefined) (input as HTMLInputElement).checked = holds;
  }
}

const amountOf = (input: Input, readingOf: ReadingOf) => readingOf(wordsFor(input, ""))?.amount;

/**
 * Writes a slider's value after it, or a number's unit.
 * @param readingOf is null if the run does not have the control's value. Otherwise the run's is shown, to fit the outputs.
 */
export function drawLabel(input: Input, readingOf: ReadingOf | null) {
  if (!isAmount(input) || !isPageSettled()) return;
  const own = wordsOf(input) === null ? undefined : Number(input.value);
  const amount = (readingOf ? amountOf(input, readingOf) : undefined) ?? own;
  const hasName = input.labels?.length || input.matches("[aria-label], [aria-labelledby], [title]");
  if (!hasName) input.ariaLabel = nameOf(input).replace(/[_-]/g, " ");
  if (input.type === "range") input.ariaValueText = withUnit(Number(input.value), input);
  const value = amount === undefined ? "" : withUnit(amount, input);
  writeText(labelOf(input), input.type === "range" ? value : unitOf(input));
}

function withUnit(amount: number, input: Input) {
  const [whole = "", fraction] = String(Math.round(amount * 1e6) / 1e6).split(".");
  return `${fraction ? t("{whole}.{fraction}", { whole, fraction }) : whole}\u00a0${unitOf(input)}`.trim();
}

/** A screen reader has a slider's value from the slider itself. */
function labelOf(input: Input) {
  const label = labels.get(input) ?? h("span", { class: "netsplit-value", "aria-hidden": String(input.type === "range") });
  labels.set(input, label);
  if (!label.isConnected) input.after(label);
  return label;
}

/** A label goes with its control. */
export function removeOldLabels() {
  for (const [input, label] of labels) {
    if (input.isConnected && input.matches("[data-netsplit-set]")) continue;
    label.remove();
    labels.delete(input);
  }
  removeCopies(".netsplit-value", labels.values());
}

/** Changes a text node in place, which the page's observers take no notice of. */
export function writeText(element: HTMLElement, text: string) {
  if (element.textContent === text) return;
  if (element.childNodes.length === 1 && element.firstChild instanceof Text) element.firstChild.data = text;
  else element.textContent = text;
}
