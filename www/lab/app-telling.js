// @ts-check
/** Chooses the caption, one sentence at a time, and holds the lab it describes. */
import { Frames } from "./app-frames.js";
import { Stopped } from "./core.js";
import { refusal } from "./words.js";

/**
 * @typedef {import("./app.js").Lab} Lab
 * @typedef {import("./app.js").EventRow} EventRow
 * @typedef {import("./app.js").Caption} Caption
 */

const CAPTION_MS_MIN = 1500;
/** The same for what weighs more: so that it is heard, too (`caption.js`). */
const WEIGHTY_MS_MIN = 2500;
/** Among so many story events of a frame the one is found that weighs more. */
const FRAME_EVENTS_MAX = 8;

export class Telling extends Frames {
  /** @type {Lab | null} */
  lab = null;
  /** @type {import("./app.js").Failure | null} */
  failure = null;
  /** @type {Caption} */
  caption = { text: "", event: null, verdict: null };
  /** Two branches that stand beside each other. @type {import("./compare.js").Comparison | null} */
  comparing = null;

  #captionSince = 0;
  /** The newest story event that the caption has not yet had time for. @type {EventRow | null} */
  #waiting = null;
  #violations = 0;

  /** Whether the run plays. @override */
  get playing() {
    return this.lab !== null && this.failure === null && this.lab.cursor().playing;
  }

  /** A long piece of work is under way. @override */
  get busy() {
    return this.lab !== null && this.failure === null && this.lab.cursor().busy;
  }

  /** The lab, which is open. */
  need() {
    if (!this.lab) throw new Stopped("no run is open");
    return this.lab;
  }

  /** Shows a sentence that is not an event: why something was refused, what a click did. @param {string} text */
  say(text) {
    this.show({ text, event: null, verdict: null });
  }

  /** @param {EventRow} event */
  tell(event) {
    this.#played = event.n;
    this.show({ text: event.text, event, verdict: null });
  }

  /** Shows a user action in the caption. @param {EventRow} event */
  tellAction(event) {
    this.#lastAction = event;
    this.tell(event);
  }

  /** The event last shown as a user action. @type {EventRow | null} */
  #lastAction = null;

  /**
   * A story event was played: it is told when the caption has stood long enough or weighs less, or now. A lighter one does not take
   * the place of what waits.
   *
   * @param {EventRow | null} event null: whatever still waits @param {boolean} now
   */
  tellSoon(event, now) {
    if (event) {
      // If a frame has several events, use the newest.
      const missed = now ? [] : this.need().recentEvents("story", FRAME_EVENTS_MAX).filter(({ n }) => n > Math.min(this.#played, event.n - 1));
      const next = missed.findLast((each) => this.#weighs(each)) ?? event;
      if (now || !this.#weighs(this.#waiting) || this.#weighs(next)) this.#waiting = next;
    }
    const { event: told } = this.caption;
    const outweighs = told && !this.#weighs(told) && this.#weighs(this.#waiting);
    const atOnce = now && (!this.isUnread || this.#weighs(this.#waiting));
    if (this.#waiting && (atOnce || this.#stood || outweighs)) this.tell(this.#waiting);
    this.#played = event?.n ?? this.#played;
  }

  /** The story event that was played or told last. */
  #played = 0;

  /** Leader changes and user actions take priority over other captions. @param {EventRow | null} event */
  #weighs(event) {
    return event !== null && (event === this.#lastAction || event.weighty);
  }

  /** Whether the caption says what a reader waits for, and could not be read yet: then it stays. */
  get isUnread() {
    return this.#weighs(this.caption.event) && !this.#stood;
  }

  /** Whether the caption could be read. */
  get #stood() {
    const { event, verdict } = this.caption;
    return this.#stands >= (verdict || this.#weighs(event) ? WEIGHTY_MS_MIN : CAPTION_MS_MIN);
  }

  /** For how long it stands, milliseconds. */
  get #stands() {
    return performance.now() - this.#captionSince;
  }

  /** @param {"story" | "everything"} [level] the last event up to the cursor */
  tellLatest(level = "story") {
    const event = this.need().recentEvents(level, 1).at(-1);
    if (event) this.tell(event);
    else this.show({ text: "", event: null, verdict: null });
    this.countViolations();
  }

  /** Shows the latest violation. */
  tellViolation() {
    const violated = this.need().verdicts().filter((verdict) => verdict.status === "violated");
    this.#violations = violated.length;
    const last = violated.reduce((a, b) => ((b.witness?.at_us ?? 0) > (a?.witness?.at_us ?? -1) ? b : a), violated[0]);
    if (last) this.show({ text: last.text, event: null, verdict: last });
  }

  /** Marks the current violations as already reported. */
  countViolations() {
    this.#violations = this.violatedCount;
  }

  /** Reports a violation that has not been shown yet. */
  tellNewViolation() {
    if (this.violatedCount > this.#violations) this.tellViolation();
  }

  get violatedCount() {
    return this.need().verdicts().filter((verdict) => verdict.status === "violated").length;
  }

  /** @param {Caption} caption */
  show(caption) {
    this.#waiting = null;
    this.caption = caption;
    this.#captionSince = performance.now();
    this.changed("caption");
  }

  /**
   * @template T
   * @param {import("../netsplit.js").Result<T>} result
   * @param {() => void} [again] what a comparison does once it can
   * @returns {{ value: T } | null} null after saying why not, or when
   */
  accept(result, again) {
    if (result.ok) return { value: result.value };
    // The request that replaced this one reports its own result.
    if (["replaced", "aborted"].includes(result.error.code)) return null;
    if (again && this.comparing?.postpones(result.error, again)) return null;
    this.say(refusal(result.error));
    return null;
  }
}
