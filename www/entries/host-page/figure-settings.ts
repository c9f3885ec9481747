/** The controls in a page's text that set a figure's settings: `<input type="range" data-netsplit-set="ttl" data-unit="s">`. */

import type { Readings } from "../embed/figure-readings.ts";
import { explain } from "./control-notes.ts";
import type { Absence, Controls, Send } from "./figure-controls.ts";
import type { FigureElement } from "./figure-element.ts";
import { missingFigure } from "./figure-links.ts";
import { announceOutputs } from "./figure-outputs.ts";
import { controlsOf, figuresOf } from "./figures-of.ts";
import type { Message } from "./frame.ts";
import { isPageSettled, onPageChange } from "./page-changes.ts";
import { SentWords } from "./sent-words.ts";
import { drawLabel, follow, type Input, nameOf, offeredWords, removeOldLabels, touched, wordsOf } from "./setting-inputs.ts";
import { settingsIn } from "./source-settings.ts";
import { t } from "./words.ts";

const ATTRIBUTE = "data-netsplit-set";
const INPUTS = `input[${ATTRIBUTE}], select[${ATTRIBUTE}]`;

export const SETTING_STYLE = `
input[${ATTRIBUTE}] { accent-color: currentColor; color: inherit }
input[${ATTRIBUTE}][type=range] { width: 9em; max-width: 60%; height: 1.5em; margin: 0 0.2em; vertical-align: middle; cursor: pointer }
input[${ATTRIBUTE}][type=number] { width: 4em; color: revert; font: inherit }
select[${ATTRIBUTE}] { font: inherit }
.netsplit-value:not(:empty) { margin-left: 0.3em; font-weight: 600; font-variant-numeric: tabular-nums; white-space: nowrap }`;

/** What the author or the reader has set with a control. `words` is null if the control states no value. */
type Given = { name: string; words: string | null };

/** The settings of each figure. */
const byFigure = new WeakMap<Element, SettingsOf>();

const settingsOf = (input: Input) => figuresOf(input).flatMap((figure) => byFigure.get(figure) ?? []);

/** Lets every such control act, also one that is added later. */
export function listenToSettings() {
  // A framework may stop the event, or put the old value back before it has bubbled.
  document.addEventListener("input", ({ target }) => (target as Element).matches?.(INPUTS) && change(target as Input), true);
  // A number that was being typed can follow the run now.
  document.addEventListener("focusout", ({ target }) => (target as Element).matches?.(INPUTS) && setTimeout(drawAll));
  onPageChange(drawAll);
}

function change(input: Input) {
  touched.add(input);
  keepValue(input);
  for (const settings of settingsOf(input)) settings.change(input);
  drawAll();
}

/** React takes HTML's `value` for a fixed one, and puts it back while the event bubbles. */
function keepValue(input: Input) {
  const { value } = input;
  const restore = ({ target }: Event) => {
    if (target === input && input.value !== value) input.value = value;
  };
  addEventListener("input", restore, { once: true });
  // The event may never reach the window.
  setTimeout(() => removeEventListener("input", restore));
}

function drawAll() {
  if (!isPageSettled()) return;
  removeOldLabels();
  for (const input of document.querySelectorAll<Input>(INPUTS)) draw(input);
}

/** With several figures, a control shows the value of the first, and the first mistake of any. */
function draw(input: Input) {
  const all = settingsOf(input);
  const [first] = all;
  const noFigure = !first && touched.has(input) ? t("The page has no figure for this control.") : "";
  const mistake = missingFigure(input) || noFigure || (all.map((settings) => settings.mistakeOf(input)).find(Boolean) ?? "");
  const readingOf = first && !mistake ? (words: string) => first.readings?.settings[words] : null;
  if (readingOf && all.every(({ isAtRest }) => isAtRest)) follow(input, readingOf);
  explain(input, ATTRIBUTE, mistake);
  drawLabel(input, readingOf);
}

/** Hands one figure the values of its `src` and its controls. While it works on one value, only the latest further one counts. */
export class SettingsOf implements Controls {
  readings: Readings | null = null;
  #send: Send | null = null;
  /** The words about which the embed has been asked. */
  readonly #watched = new SentWords((words) => this.#send?.({ type: "watch-settings", words }));
  /** Latest last. A control's own value cannot tell this, because it follows the run, also to a remedy's value. */
  readonly #given = new Map<Input, Given>();
  /** The names whose values the reader has changed since they were last sent. */
  readonly #waiting = new Set<string>();
  #isSending = false;
  /** The control that gave the latest value. */
  #latest: Input | null = null;
  /** The number of `preset` commands that have no reply yet. */
  #openPresets = 0;

  /** @param refuse replaces the figure with what is wrong with its `src` */
  constructor(
    private readonly figure: FigureElement,
    private readonly refuse: (message: string) => void,
  ) {
    byFigure.set(figure, this);
  }

  /** Whether the run has every value that it has been given. */
  get isAtRest() {
    return this.#send !== null && !this.#isSending && this.#openPresets === 0 && !this.readings?.refusal;
  }

  get #fromSource() {
    return settingsIn(this.figure.getAttribute("src") ?? "").settings;
  }

  /** The words of the `src` and of the controls. A later value for a name replaces an earlier one. */
  get #allWords() {
    return [...this.#fromSource, ...[...this.#given.values()].flatMap(({ words }) => words ?? [])];
  }

  connect(send: Send) {
    this.#send = send;
    this.#watched.reset();
    this.#openPresets = 0;
    const inputs = controlsOf<Input>(this.figure, INPUTS);
    this.#followControls(inputs);
    this.#latest ??= inputs.find((input) => this.#given.get(input)?.words) ?? null;
    this.#preset(this.#allWords);
    this.#watch(inputs);
  }

  update() {
    if (!this.#send) return;
    const inputs = controlsOf<Input>(this.figure, INPUTS);
    this.#preset(this.#followControls(inputs).map((name) => this.#wordsFor(name)));
    this.#watch(inputs);
  }

  change(input: Input) {
    this.#given.delete(input);
    this.#given.set(input, { name: nameOf(input), words: wordsOf(input) });
    this.#latest = input;
    this.#waiting.delete(nameOf(input));
    this.#waiting.add(nameOf(input));
    announceOutputs(this.figure);
    if (!this.#isSending) void this.#sendWaiting();
  }

  receive({ id, readings }: Message) {
    if (id === "preset") this.#openPresets -= 1;
    else if (!readings) return;
    this.readings = readings ?? this.readings;
    const mistake = this.#fromSource.map((words) => this.readings?.settings[words]?.mistake).find(Boolean);
    const refusal = mistake ?? (this.#latest ? "" : this.readings?.refusal);
    if (refusal) this.refuse(refusal);
    else drawAll();
  }

  disconnect(absence: Absence) {
    this.#send = null;
    if (absence !== "unloaded") this.readings = this.#latest = null;
    drawAll();
  }

  mistakeOf(input: Input) {
    const all = [...offeredWords(input), wordsOf(input) ?? ""];
    const mistake = all.map((words) => this.readings?.settings[words]?.mistake).find(Boolean);
    return mistake ?? (input === this.#latest ? (this.readings?.refusal ?? "") : "");
  }

  /** Takes note of the controls that the page has added, removed or renamed. Returns the names whose values that changes. */
  #followControls(inputs: Input[]) {
    const changed: Given[] = [];
    for (const [input, given] of this.#given) {
      if (inputs.includes(input) && given.name === nameOf(input)) continue;
      this.#given.delete(input);
      changed.push(given);
    }
    const added = inputs.filter((input) => !this.#given.has(input));
    for (const input of added) {
      const given = { name: nameOf(input), words: wordsOf(input) };
      this.#given.set(input, given);
      changed.push(given);
    }
    this.#latest = added.find(wordsOf) ?? this.#latest;
    return changed.filter(({ words }) => words !== null).map(({ name }) => name);
  }

  /** The latest words for a name. If there are none, the name alone withdraws those that the embed has. */
  #wordsFor(name: string) {
    const [written = ""] = name.split("=");
    return this.#allWords.findLast((words) => words.startsWith(`${written}=`)) ?? written;
  }

  #preset(words: string[]) {
    if (words.length === 0) return;
    this.#openPresets += 1;
    this.#send?.({ type: "preset", id: "preset", words });
  }

  /** Asks the embed about the controls' words, unless it knows them all. A typed value may lie outside the author's range. */
  #watch(inputs: Input[]) {
    const typed = inputs.flatMap((input) => (["number", "text"].includes(input.type) ? (wordsOf(input) ?? []) : []));
    this.#watched.update([...this.#fromSource, ...inputs.flatMap(offeredWords), ...typed]);
  }

  async #sendWaiting() {
    this.#isSending = true;
    while (this.#waiting.size > 0) {
      const words = [...this.#waiting].map((name) => this.#wordsFor(name));
      this.#waiting.clear();
      this.update();
      await this.figure.request({ type: "set", words });
    }
    this.#isSending = false;
    drawAll();
  }
}
