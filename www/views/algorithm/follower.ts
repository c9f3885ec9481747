/** Keeps the pseudocode and the shown decision up to date. Each answer of the lab replays some events, so it asks only after a change. */

import type { Parts } from "../../app/app.ts";
import type { Part } from "../../app/elements/part.ts";
import { isOutcomeOpen } from "../../app/lesson/quiet.ts";
import type { Caption } from "../../app/run/caption.ts";
import type { Pin } from "../../app/run/look.ts";
import { language } from "../../base/language.ts";
import { tracked } from "../../base/settled.ts";
import type { AlgorithmRow, DecisionRow, EventRow, Followed, Lab, LineRow } from "../../netsplit.js";
import { fetchTexts } from "./files.ts";

type App = Parts<"run" | "caption" | "look" | "wasm" | "explorer" | "searchLesson">;

/** The circumstances of the latest question to the lab. `subject` names the run and what is followed in it. */
type Reading = { subject: string; pin: Pin | null; caption: Caption; event: number; at_us: number; playing: boolean; ms: number };

/** The least time between two searches for a node's or a line's latest decision during playback. */
const SEARCH_MS = 1000;
/** How long the answer to *Why?* stays while playback goes on. */
const ANSWER_MS = 6000;

export const linesOf = (handlers: AlgorithmRow["handlers"]) => handlers.flatMap(({ lines }) => lines);

/** The broken versions that replace a line in this run. */
export const activeVersions = (line: LineRow) => line.broken.filter(({ is_on }) => is_on);

export const isBroken = (line: LineRow) => activeVersions(line).length > 0;

export class Follower {
  readonly #app: App;
  /** Null while the texts load, and for a system without an algorithm. */
  algorithm: AlgorithmRow | null = null;
  decision: DecisionRow | null = null;
  followed: Followed = "caption";
  /** Whether the texts could not be loaded. */
  hasFailed = false;
  /** What the pseudocode was read for. */
  #listed: { lab: Lab; key: string } | null = null;
  /** What the decision was read for. */
  #read: Reading | null = null;

  constructor(
    private readonly element: Part<keyof App>,
    private readonly draw: () => void,
  ) {
    this.#app = element.app;
  }

  get pinnedLine(): LineRow | null {
    const { pin } = this.#app.look;
    if (!pin || "why" in pin || !this.algorithm) return null;
    const lines = linesOf([...this.algorithm.handlers, ...this.algorithm.folded]);
    return (
      lines.find((line) => ("line" in pin ? line.id === pin.line : line.broken.some(({ mutant }) => mutant === pin.rule))) ?? null
    );
  }

  /** Whether a word or a color that calls a line wrong would answer a lesson's prediction. */
  get isNeutral() {
    return isOutcomeOpen(this.#app) && this.#app.caption.violatedCount === 0;
  }

  /** The line that the card is about. */
  get line() {
    return this.decision?.line ?? this.pinnedLine;
  }

  /** Follows the lab while the element is in the page. */
  start() {
    const follow = () => this.update() && this.draw();
    this.element.on(["branches"], () => this.#read && !this.#app.run.playing && (this.#read.subject = ""));
    this.element.on(["open", "caption", "look", "panel"], follow);
    this.element.on(["moment", "branches"], follow, { slow: true });
    follow();
  }

  /** Takes the ring off the picture. */
  stop() {
    this.#app.look.setDeciding(null);
  }

  /** Returns whether the lab was asked again. */
  update(): boolean {
    const { lab, run, caption, look } = this.#app;
    if (!lab || run.failure || run.busy) return false;
    this.#readLines(lab);
    this.#releasePin(lab);
    this.followed = this.#choose();
    const subject = JSON.stringify([run.branchKey, this.#listed?.key, run.hidesAnswers, this.isNeutral, this.followed, look.pin]);
    const { event, at_us, playing } = lab.cursor();
    const isSame = this.#read?.subject === subject;
    if (isSame && !this.#isOutdated(lab)) {
      // An element that has just left the page has taken the ring off.
      this.#ring();
      return false;
    }
    const from = isSame && playing && this.#read && this.#read.event <= event ? this.#read.event : 0;
    const decision = this.#ask(lab, from);
    this.decision = decision?.is_broken && this.isNeutral ? { ...decision, text: decision.event.text, detail: "" } : decision;
    this.#read = { subject, pin: look.pin, caption: caption.current, event, at_us, playing, ms: performance.now() };
    this.#ring();
    return true;
  }

  #ring() {
    this.#app.look.setDeciding(this.decision?.line ? this.decision.event.node : null);
  }

  #readLines(lab: Lab) {
    const key = `${this.#app.run.focus} ${language()}`;
    if (this.#listed?.lab === lab && this.#listed.key === key) return;
    this.#listed = { lab, key };
    this.#read = null;
    this.hasFailed = false;
    this.algorithm = lab.algorithm();
    if (!this.algorithm && lab.hasAlgorithm()) void tracked(this.#teach(lab));
  }

  /** A small module lacks the texts. */
  async #teach(lab: Lab) {
    const listed = this.#listed;
    const lang = language();
    const file = await fetchTexts(this.#app.run.system?.id ?? "");
    if (!this.element.isConnected || listed !== this.#listed || lab !== this.#app.lab || this.#app.run.failure) return;
    if (file) this.#app.wasm.learnAlgorithm(lab, lang, file.texts);
    this.algorithm = lab.algorithm();
    this.hasFailed = this.algorithm === null;
    this.#read = null;
    if (this.update()) this.draw();
  }

  /** The answer to *Why?* ends when the run has moved on. A broken line gives way to the violation that points back at it. */
  #releasePin(lab: Lab) {
    const { look, caption } = this.#app;
    const { pin } = look;
    const { event, playing } = lab.cursor();
    const before = this.#read;
    if (!pin || before?.pin !== pin) return;
    const hasNewCaption = before.caption !== caption.current;
    if (!("why" in pin)) {
      if (hasNewCaption && caption.current.verdict && this.pinnedLine && isBroken(this.pinnedLine)) look.setPin(null);
      return;
    }
    const hasSought = !playing && (hasNewCaption || (!before.playing && before.event !== event));
    const isRead = playing && (typeof pin.why === "string" || performance.now() - pin.since_ms >= ANSWER_MS);
    if (hasSought || isRead) look.setPin(null);
  }

  #choose(): Followed {
    const { look, caption } = this.#app;
    if (look.pin && "why" in look.pin) return look.pin.why;
    if (this.pinnedLine) return { line: { id: this.pinnedLine.id, from: 0 } };
    const node = look.selectedNode;
    return node === null || caption.current.verdict ? "caption" : { node };
  }

  #isOutdated(lab: Lab) {
    const { event, at_us, playing } = lab.cursor();
    const before = this.#read;
    if (!before || before.playing !== playing || event < before.event) return true;
    const hasNewCaption = before.caption !== this.#app.caption.current;
    if (!playing) return hasNewCaption || before.event !== event || before.at_us !== at_us;
    const searches = typeof this.followed === "object" && ("node" in this.followed || "line" in this.followed);
    return searches ? performance.now() - before.ms >= SEARCH_MS : hasNewCaption;
  }

  /** @param from the index of the first event that has not been searched for a pinned line */
  #ask(lab: Lab, from: number): DecisionRow | null {
    const { followed } = this;
    if (this.#app.run.hidesAnswers) return null;
    if (!lab.hasAlgorithm()) return this.#withoutLine(lab);
    // At the very start, all nodes only boot.
    if (!this.algorithm || (followed === "caption" && lab.cursor().at_us === 0 && !this.#app.caption.current.event)) return null;
    if (typeof followed === "string" || !("line" in followed)) return lab.decision(followed);
    return lab.decision({ line: { ...followed.line, from } }) ?? (from > 0 ? this.decision : null);
  }

  /** An event and its cause, which need no replay of the reader's code. */
  #withoutLine(lab: Lab): DecisionRow | null {
    const { followed } = this;
    const rowOf = (n: number | null): EventRow | null =>
      n === null ? null : (lab.events(n, n + 1).find((row) => row.n === n) ?? null);
    const isAsked = typeof followed === "object" && "event" in followed;
    const event = isAsked ? rowOf(followed.event) : (this.#app.caption.current.event ?? lab.recentEvents("story", 1)[0]);
    if (!event) return null;
    const blank = { line: null, marked: [], node_name: "", hue: null, detail: "", is_broken: false, first_deviation: null };
    return { ...blank, event, cause: rowOf(event.cause_n), text: event.text };
  }
}
