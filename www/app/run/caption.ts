/** Chooses the caption, one sentence at a time. */

import { t } from "../../base/language.ts";
import { refusal, time } from "../../base/words.ts";
import type { EventRow, Result, VerdictRow } from "../../netsplit.js";
import type { Frames } from "../frames.ts";
import type { OpenRun } from "./run.ts";

export type Caption = {
  text: string;
  event: EventRow | null;
  verdict: VerdictRow | null;
  /** The time that the sentence is about, if it describes the state of the run. */
  at_us?: number;
  /** Whether a lesson's opening caption replaces it. */
  yieldsToLesson?: boolean;
};

/** The age, in virtual microseconds, from which a sentence always carries its time. */
const OLD_US = 1_000_000;

/** Puts its time before a sentence that the picture at `now_us` may have overtaken. */
export const dated = (text: string, at_us: number, now_us: number, superseded = false) =>
  now_us - at_us >= OLD_US || (superseded && time(at_us) !== time(now_us))
    ? t("At {time}: {sentence}", { time: time(at_us), sentence: text })
    : text;

export const waitingText = () => t("The servers wait until you press Run.");

/** Positive if the first violation is the later one. Those of one instant are ordered by their events. */
const lead = ({ witness: a }: VerdictRow, { witness: b }: VerdictRow) =>
  (a?.at_us ?? 0) - (b?.at_us ?? -1) || (a?.event_n ?? 0) - (b?.event_n ?? 0);

const CAPTION_MS_MIN = 1500;
/** Minimum display time of a priority caption, long enough to be announced (`views/caption/caption.ts`). */
const WEIGHTY_MS_MIN = 2500;
/** How many story events per frame are scanned for a priority event. */
const FRAME_EVENTS_MAX = 8;

export class Captions {
  current: Caption = { text: "", event: null, verdict: null };
  /** Gives an event other words, such as those of a step in a search's result. */
  retell = (event: EventRow) => event;
  #captionSince = 0;
  #aside = { reason: "", picture: "" };
  /** Whether a story event has been played since the caption appeared. */
  #isBehind = false;
  #violations = 0;
  /** The event last shown as a user action. */
  #lastAction: EventRow | null = null;
  /** The last story event played or shown. */
  #played = 0;
  #kept: Caption | null = null;

  constructor(
    private readonly frames: Frames,
    private readonly run: OpenRun,
  ) {}

  /** The caption as it is shown at the cursor. */
  get text() {
    if (this.run.hidesAnswers && this.current.text === "") return t("The answers are hidden.");
    if (this.run.awaitsRun) return `${this.current.event ? "" : this.current.text} ${waitingText()}`.trim();
    return this.run.waits && !this.showsResult ? `${t("The run waits for you.")} ${this.#sentence}`.trim() : this.#sentence;
  }

  /** The text of a callout that has no room on the picture, unless the caption already has it. */
  get aside() {
    const { reason } = this.#aside;
    return this.run.hidesAnswers || this.text.includes(reason) ? "" : reason;
  }

  /** @param picture names the run, view and moment. A text stays with it, because a longer caption may resize the picture. */
  setAside(text: string, picture: string) {
    const before = this.#aside;
    const reason = text || (picture === before.picture ? before.reason : "");
    this.#aside = { reason, picture };
    if (reason !== before.reason) this.frames.changed("caption");
  }

  /** Whether the stage shows a violation or a finished lesson. A turn does not cover that until the user plays on. */
  get showsResult() {
    return !this.run.asked && (this.current.verdict !== null || (this.run.lab?.goal() ?? false));
  }

  get #sentence() {
    const { text, event, at_us } = this.current;
    const { lab, playing } = this.run;
    if (!lab || at_us === undefined) return text;
    // During playback, a newer key event replaces the caption in a moment.
    const superseded = !playing && (!event || (lab.recentEvents("story", 1)[0]?.n ?? 0) > event.n);
    return dated(text, at_us, lab.cursor().at_us, superseded);
  }

  /** Shows why an action is impossible at the cursor. */
  refuse(text: string) {
    this.show({ text, event: null, verdict: null, at_us: this.run.lab?.cursor().at_us ?? 0 });
  }

  /** Shows a sentence that is not an event, such as what a click did. */
  say(text: string) {
    this.show({ text, event: null, verdict: null });
  }

  tell(event: EventRow) {
    this.#played = event.n;
    if (this.run.hidesAnswers) return this.say("");
    const told = this.retell(event);
    this.show({ text: told.text, event: told, verdict: null, at_us: told.at_us });
  }

  /** Keeps the caption while the run plays to the next step. */
  keep() {
    this.#kept = this.current;
  }

  /** Whether a playground's picture has moved on from a routine sentence, which stays until it has been read. */
  get isOvertaken() {
    return this.#isBehind && this.run.traits.isLive && this.current.event !== null && !this.#weighs(this.current.event);
  }

  get isKept() {
    return this.#kept === this.current;
  }

  /** Shows a press, whose caption may say more than its last event. */
  tellAction(event: EventRow, text: string) {
    this.#lastAction = event;
    this.tell(event);
    if (text !== event.text) this.current.text = text;
  }

  /**
   * Follows one frame of playback. A key event is usually told at once. Otherwise the caption moves on to
   * the newest event when it has had its time. No sentence waits for its turn, because the picture would have moved on.
   * @param newest the frame's story event
   */
  follow(newest: EventRow | null) {
    const event = newest && this.#weightiestUpTo(newest);
    if (event && (this.#stood || this.#interrupts(event))) this.tell(event);
    else if (event && event.n !== this.current.event?.n) this.#isBehind = true;
    else if (this.#stood) this.catchUp();
    this.#played = newest?.n ?? this.#played;
  }

  /** A lesson's violation is read first. Equal events share a sentence, but a second leader or a second action is news. */
  #interrupts(event: EventRow) {
    if (!event.weighty || (this.current.verdict && !this.run.traits.isLive)) return false;
    const isEqual = this.isUnreadEvent && event.key === this.current.event?.key;
    return !isEqual || event.elects || event.key.startsWith("world.");
  }

  /** Shows the newest event, unless that would hide a key event such as the refusal of a forgery. Users know their own action. */
  catchUp() {
    if (!this.#isBehind || this.isUnreadEvent) return;
    const [event] = this.run.need().recentEvents("story", 1);
    if (event) this.tell(event);
  }

  /** The last key event of a frame, or else its newest event. In a playground, the lab has already chosen. */
  #weightiestUpTo(newest: EventRow) {
    if (newest.weighty || this.run.traits.isLive) return newest;
    const recent = this.run.need().recentEvents("story", FRAME_EVENTS_MAX);
    return recent.findLast(({ n, weighty }) => weighty && n > this.#played) ?? newest;
  }

  /** Leader changes and user actions take priority over other captions. */
  #weighs(event: EventRow | null) {
    return event !== null && (event === this.#lastAction || event.weighty);
  }

  /** Whether a key event's caption still needs time to be read. The user's own action does not count. */
  get isUnreadEvent() {
    const { event } = this.current;
    return Boolean(event?.weighty) && event !== this.#lastAction && !this.#stood;
  }

  /** Whether the caption has been shown long enough to read. */
  get #stood() {
    const { event, verdict } = this.current;
    return this.#stands >= (verdict || this.#weighs(event) ? WEIGHTY_MS_MIN : CAPTION_MS_MIN);
  }

  /** How long the caption has been shown, in milliseconds. */
  get #stands() {
    return performance.now() - this.#captionSince;
  }

  /** Shows the last event up to the cursor. */
  tellLatest(level: "story" | "everything" = "story") {
    const event = this.run.need().recentEvents(level, 1).at(-1);
    if (event) this.tell(event);
    else this.show({ text: "", event: null, verdict: null });
    this.countViolations();
  }

  /** Tells the moment at which a link opens: the lesson's sentence, a violation by the last event, or else that event. */
  tellLinkedMoment() {
    this.tellLatest("everything");
    const last = this.run.need().cursor().event - 1;
    const violation = this.run.verdicts().find(({ witness }) => witness?.event_n === last);
    if (violation) this.tellViolation(violation.property);
    this.tellPicture();
  }

  /**
   * Shows the lesson's own sentence on the stopped picture, if it has one. A finished lesson closes with what was measured.
   * That replaces a checker's sentence, but keeps the way to the evidence.
   */
  tellPicture() {
    if (this.run.hidesAnswers) return;
    const lab = this.run.need();
    const { caption, ending } = lab.story() ?? {};
    const challenge = lab.goal() ? lab.challenge() : null;
    const isOver = challenge ? challenge.status === "solved" : ending?.event === lab.cursor().event;
    const subject = isOver && (lab.lessonParts()?.violates ?? this.current.verdict?.property);
    const violated = this.run.verdicts().find(({ property, status }) => property === subject && status === "violated");
    if (violated) this.tellViolation(violated.property, caption ?? undefined);
    else if (challenge) this.say(challenge.sentence);
    else if (caption) this.show({ text: caption, event: null, verdict: null, at_us: lab.cursor().at_us });
  }

  /**
   * Shows the latest violation, of one property or of all.
   * @param text replaces the checker's sentence
   */
  tellViolation(property?: string, text?: string) {
    if (this.run.hidesAnswers) return;
    const violated = this.run
      .verdicts()
      .filter((verdict) => verdict.status === "violated" && verdict.property === (property ?? verdict.property));
    this.countViolations();
    const last = violated.reduce((a, b) => (a && lead(b, a) <= 0 ? a : b), violated[0]);
    if (last?.run) this.run.setFocus(last.run);
    if (last) this.show({ text: text ?? last.text, event: null, verdict: last });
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
    if (this.run.hidesAnswers) return 0;
    return this.run.verdicts().filter((verdict) => verdict.status === "violated").length;
  }

  show(caption: Caption) {
    this.#isBehind = false;
    this.current = caption;
    this.#captionSince = performance.now();
    this.frames.changed("caption");
  }

  /**
   * Unwraps a result.
   * @param again retried once the compared branch has caught up
   * @returns null after reporting the error or the delay
   */
  accept<T>(result: Result<T>, again?: () => void): { value: T } | null {
    if (result.ok) return { value: result.value };
    // The request that replaced this one reports its own result.
    if (["replaced", "aborted"].includes(result.error.code)) return null;
    if (again && this.run.comparing?.postpones(result.error, again)) return null;
    this.refuse(refusal(result.error));
    return null;
  }
}
