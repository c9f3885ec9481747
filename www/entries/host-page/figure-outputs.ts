/** The elements in a page's text that show a figure's numbers: `<output data-netsplit-show="outage">`. */

import { h } from "../../base/dom.ts";
import type { OutputReading } from "../embed/figure-readings.ts";
import { explain } from "./control-notes.ts";
import type { Absence, Controls, Send } from "./figure-controls.ts";
import { missingFigure } from "./figure-links.ts";
import { controlsOf, figuresOf } from "./figures-of.ts";
import type { Message } from "./frame.ts";
import { isPageSettled, onPageChange } from "./page-changes.ts";
import { SentWords } from "./sent-words.ts";
import { writeText } from "./setting-inputs.ts";

const ATTRIBUTE = "data-netsplit-show";
const OUTPUTS = `[${ATTRIBUTE}]`;
/** How long the outputs must stay the same before a screen reader tells them. */
const QUIET_MS = 800;

/** An empty output is a blank that the run will fill in. */
export const OUTPUT_STYLE = `
${OUTPUTS} { font-weight: 600; font-variant-numeric: tabular-nums }
${OUTPUTS}:empty { display: inline-block; width: 2.5em; border-bottom: 1px dotted }`;

const nameOf = (output: HTMLElement) => output.dataset.netsplitShow?.trim().replace(/\s+/g, " ") ?? "";

/** The outputs of each figure. */
const byFigure = new WeakMap<Element, OutputsOf>();
/** The one place that screen readers follow. An `<output>` would tell every value of a drag, and of playback. */
const announcer = h("div", { role: "status" });
announcer.style.cssText = "position: fixed; top: 0; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%)";

/** Draws every output, also one that is added later. */
export function listenToOutputs() {
  onPageChange(drawAll);
}

/** Has a screen reader tell a figure's outputs once, as soon as they have come to rest. */
export function announceOutputs(figure: Element) {
  if (!announcer.isConnected) document.body.append(announcer);
  byFigure.get(figure)?.announceSoon();
}

function drawAll() {
  if (!isPageSettled()) return;
  for (const output of document.querySelectorAll<HTMLElement>(OUTPUTS)) {
    const [figure] = figuresOf(output);
    const reading = figure && byFigure.get(figure)?.readingOf(output);
    explain(output, ATTRIBUTE, missingFigure(output) || (reading?.mistake ?? ""));
    if (!reading) continue;
    if (output.ariaLive !== "off") output.ariaLive = "off";
    writeText(output, reading.text?.replace(/(?<=\d) (?=\S+$)/, "\u00a0") ?? "");
  }
}

/** Keeps the outputs of one figure at what its run shows. */
export class OutputsOf implements Controls {
  #send: Send | null = null;
  /** The names about which the embed has been asked. */
  readonly #watched = new SentWords((words) => this.#send?.({ type: "watch-outputs", words }));
  /** Null until the figure has had a frame. So the author's own text stays where no figure can be shown. */
  #readings: Map<string, OutputReading> | null = null;
  #isAnnouncementDue = false;
  #timer = 0;

  constructor(private readonly figure: Element) {
    byFigure.set(figure, this);
  }

  readingOf(output: HTMLElement): OutputReading | null {
    return this.#readings && (this.#readings.get(nameOf(output)) ?? {});
  }

  connect(send: Send) {
    this.#send = send;
    this.#watched.reset();
    this.#readings ??= new Map();
    this.update();
    drawAll();
  }

  update() {
    this.#watched.update(controlsOf(this.figure, OUTPUTS).map(nameOf));
  }

  receive({ readings }: Message) {
    if (!readings) return;
    this.#readings = new Map(Object.entries(readings.outputs));
    drawAll();
    if (this.#isAnnouncementDue) this.announceSoon();
  }

  disconnect(absence: Absence) {
    this.#send = null;
    if (absence !== "unloaded") this.#readings?.clear();
    drawAll();
  }

  announceSoon() {
    this.#isAnnouncementDue = true;
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => this.#announce(), QUIET_MS);
  }

  #announce() {
    const texts = controlsOf(this.figure, OUTPUTS).flatMap((output) => this.readingOf(output)?.text || []);
    if (texts.length === 0) return;
    this.#isAnnouncementDue = false;
    writeText(announcer, texts.join(", "));
  }
}
