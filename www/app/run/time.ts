/** Playing, pausing, stepping and seeking. */

import { t } from "../../base/language.ts";
import type { Settings } from "../../base/preferences.ts";
import { duration, nextSpeed, speeds, time } from "../../base/words.ts";
import type { EventRow } from "../../netsplit.js";
import type { Frames } from "../frames.ts";
import { answerTo, stepsUntilPrediction } from "../lesson/prediction.ts";
import { currentBranchOf } from "./branches.ts";
import type { Captions } from "./caption.ts";
import type { OpenRun } from "./run.ts";

/** How far ahead a step searches for an event, in virtual microseconds. */
const FAR_US = 60_000_000;
/** Maximum number of queued steps. */
const STEPS_MAX = 3;

/** A rate covers the last full second, so it shows a change up to this many seconds later. */
const RATE_DELAY_S = 2;

/** Pacing is offered up to this multiple of a playground's own speed. Beyond it, the reader wants to skip ahead. */
const PACED_MULTIPLE_MAX = 4;

const second = ({ at_us }: { at_us: number }) => Math.floor(at_us / 1e6);

export class Time {
  /** The scenario step to play to. One past the last step means the goal. */
  watched: number | null = null;
  /** True from a deliberate pause or step until Play. An action does not resume playback then. */
  isPausedByReader = false;
  /** The target of the queued seek. */
  #nextSeek: number | null = null;
  #seeking = false;
  /** Story steps that were requested and are not done yet. */
  #asked = 0;
  #stepping = false;
  /** The cursor position before the user went back to look something up. */
  #stood: { branch: number; event: number; at_us: number } | null = null;
  /** The place at which the reader was told that time waits for a step. */
  #heldAt = "";
  #stopsWhenDue = false;
  /** Whether playback stops at the prediction. The lab then pauses after every step, and is restarted before that one. */
  #awaitsPrediction = false;
  /** The time of the next event in the chain that is playing. */
  #nextDue: (() => number) | null = null;
  /** The number of violations when playback began. */
  #violations = 0;
  /** The conditions under which the reader's playback stops where a lesson's step is due. */
  readonly waitsOnlyIf: (() => boolean)[] = [];

  constructor(
    private readonly settings: Settings,
    private readonly frames: Frames,
    private readonly run: OpenRun,
    private readonly caption: Captions,
  ) {
    // Opening a run or switching branches also moves the cursor.
    frames.on(["open", "moment"], () => void this.#keepInRange());
  }

  /** Whether the cursor is at the end of an embed's time range. */
  get isAtLimit() {
    return this.run.need().cursor().at_us >= this.run.embedLimits.to_us;
  }

  /** Whether the next event lies beyond an embed's time range. */
  get #nextIsBeyond() {
    const { to_us } = this.run.embedLimits;
    const lab = this.run.need();
    const { at_end, event } = lab.cursor();
    return (
      to_us < Infinity &&
      (at_end
        ? lab.enabled().every(({ due_us }) => due_us > to_us)
        : (lab.events(event, event + 1)[0]?.at_us ?? Infinity) > to_us)
    );
  }

  /** Returns a cursor that has left an embed's time range to the nearer end. */
  async #keepInRange() {
    const { lab, embedLimits: limits, playing } = this.run;
    if (!limits.hasRange || !lab || this.run.failure || this.run.busy) return;
    const { at_us } = lab.cursor();
    if (at_us > limits.to_us) return this.#stopAtLimit();
    // An action at the very start of the range can only be undone by standing just before it.
    const hasActionAtStart = currentBranchOf(lab)?.interventions.some((done) => done.at_us === limits.from_us);
    if (at_us >= limits.from_us - (hasActionAtStart ? 1 : 0)) return;
    await this.seekTime(limits.from_us);
    if (playing && lab === this.run.lab) this.resume();
  }

  async #stopAtLimit() {
    const { to_us } = this.run.embedLimits;
    this.#watch(null);
    await this.seekTime(to_us);
    this.caption.say(`${this.caption.current.text} ${t("This embed ends at {time}.", { time: time(to_us) })}`.trim());
  }

  allowsPacingAt(usPerMs: number) {
    return this.run.traits.isLive && usPerMs <= PACED_MULTIPLE_MAX * (this.run.scenario?.pace ?? usPerMs);
  }

  get isPaced() {
    if (!this.settings.values.pacing || !this.run.traits.isLive) return false;
    const { speed, by_event } = this.run.need().cursor();
    return !by_event && this.allowsPacingAt(speed);
  }

  /** @param elapsed milliseconds */
  advance(elapsed: number) {
    const lab = this.run.need();
    const untilLimit = this.#msUntilLimit();
    // A lesson may end within the last frame, so that frame is played. With pacing, ever shorter frames would never arrive.
    if (untilLimit <= (this.isPaced ? elapsed : 0)) return void this.#stopAtLimit();
    // A chain of events ends in a pause of its own.
    lab.setPacing(this.isPaced && !this.#nextDue);
    const [tick, wasWatched] = [lab.tick(Math.min(elapsed, untilLimit, this.#msUntilDue())), this.watched !== null];
    if (tick.paused_by === "step" && this.#isBeforePrediction) {
      tick.paused_by = null;
      lab.play();
    }
    if (tick.moved) this.run.moved();
    this.run.keepPlanIfDue();
    const isTurn = tick.paused_by === "turn";
    const keepsCaption = wasWatched && !tick.paused_by && this.caption.isKept;
    if (!keepsCaption) this.caption.follow(tick.story);
    if (tick.paused_by) this.caption.catchUp();
    if (tick.paused_by) this.frames.changed("moment", "caption");
    if (tick.paused_there) this.caption.say(t('A check fails here in "{branch}".', { branch: lab.compared()?.name ?? "" }));
    else if (tick.paused_by === "violation") this.caption.tellViolation();
    if (tick.paused_by === "violation" && lab.story()?.ending?.event === lab.cursor().event) this.caption.tellPicture();
    if (tick.paused_by === "quiet") this.#tellQuiet();
    if (tick.paused_by === "step" || tick.paused_by === "goal") this.#stepEnded();
    // The user asked to play to a step, so a violation on the way is only reported.
    else if (tick.paused_by === "violation" && wasWatched) this.#stopIfWatchedEnded();
    else if (wasWatched && lab.story()?.next === "stuck") {
      this.pause();
      this.caption.tellPicture();
    }
    if (!wasWatched && tick.paused_by === "step") this.#heldAt = this.#place;
    // A run that opens at a turn leaves the focus with its story.
    const mayAsk = (isTurn || (tick.paused_by === "step" && !lab.goal())) && (tick.events > 0 || wasWatched);
    if (mayAsk && this.run.waits) this.#askForTurn();
    if (this.run.playing && this.#nextDue?.() === Infinity) {
      this.pause();
      this.caption.tellLatest();
    }
  }

  /**
   * Plays a chain of events, and pauses after the last one.
   * @param nextDue the time of the chain's next event, or Infinity if there is none
   */
  playThrough(nextDue: () => number) {
    if (this.isPausedByReader && this.run.traits.isLive) return;
    this.#watch(null);
    this.#nextDue = nextDue;
    this.play();
  }

  /** Whether a step has ended on the way to the prediction, with no other reason to stop. */
  get #isBeforePrediction() {
    if (!this.#awaitsPrediction || this.isWaiting || this.run.need().goal()) return false;
    return this.#hasPredictionAhead || this.#hasLeftSteps;
  }

  /** Whether the reader has skipped or changed a step, so that the prediction's situation may not come. */
  get #hasLeftSteps() {
    const story = this.run.need().story();
    return story?.next === "back" || Boolean(story?.marks.some((mark) => mark !== "done"));
  }

  get #hasPredictionAhead() {
    const { scenario } = this.run;
    return scenario !== null && (stepsUntilPrediction(this.run) ?? 0) > 0 && answerTo(scenario) === null;
  }

  /** The playing time up to the chain's next event. A chain that has ended, or that a step has replaced, is forgotten. */
  #msUntilDue() {
    const due_us = this.watched === null && this.#nextDue ? this.#nextDue() : Infinity;
    if (due_us === Infinity) this.#nextDue = null;
    const { at_us, speed, by_event } = this.run.need().cursor();
    return by_event ? Infinity : Math.max(1, due_us - at_us) / speed;
  }

  /** The playing time up to the end of an embed's time range. */
  #msUntilLimit() {
    const { at_us, speed, by_event, playing, busy } = this.run.need().cursor();
    if (!playing || busy) return Infinity;
    if (by_event) return this.#nextIsBeyond ? 0 : Infinity;
    return (this.run.embedLimits.to_us - at_us) / speed;
  }

  #askForTurn() {
    this.run.asked = true;
    this.frames.changed("turn", "caption");
  }

  get #waitsForDelivery() {
    const lab = this.run.need();
    return lab.byHand() && lab.messages().length > 0;
  }

  /** The caption when no event is due. */
  get #quiet() {
    if (this.run.recording) return t("The recording ends here.");
    if (this.#waitsForDelivery) return t("Nothing more happens until you deliver a message.");
    return this.run.invitesActions ? t("The run waits for your next action.") : t("Nothing more will happen in this run.");
  }

  /** A playground keeps the last event's sentence, which is the result of the user's action. */
  #tellQuiet() {
    if (!this.run.invitesActions) return this.caption.say(this.#quiet);
    this.caption.tellLatest();
    this.caption.say(`${this.caption.current.text} ${this.#quiet}`.trim());
  }

  /** Plays on if the user waits for a later step. Returns whether playback stays paused. */
  #stopIfWatchedEnded() {
    const lab = this.run.need();
    const stops = this.watched === null || (lab.steps()[this.watched]?.done ?? lab.goal()) || this.isWaiting;
    if (stops) this.#watch(null);
    else lab.play();
    return stops;
  }

  /** Describes the picture at which a step has stopped playback. */
  #stepEnded() {
    if (!this.#stopIfWatchedEnded()) return;
    const { caption } = this;
    const story = this.run.need().story();
    if (story?.marks.at(-1) === "missed")
      caption.say(t("Step {n} ended without its expected result.", { n: story.marks.length }));
    else if (caption.violatedCount > this.#violations) caption.tellViolation();
    else if (!caption.isUnreadEvent) caption.tellLatest(this.#levelOfCause());
    caption.tellPicture();
  }

  /**
   * A step is ended by the event at the cursor, which may not be a story event. But rates change with the first event of a second,
   * whatever that is. Then the cause is the story event just before.
   */
  #levelOfCause() {
    const lab = this.run.need();
    const [before = 0, now = 0] = lab.recentEvents("everything", 2).map(second);
    const story = lab.recentEvents("story", 1).map(second)[0];
    return before < now && story !== undefined && now - story <= RATE_DELAY_S ? "story" : "everything";
  }

  /** @param byHost true for a command of an embed's page, which does not wait for a lesson's steps */
  play(byHost = false) {
    if (byHost && this.run.awaitsRun) return;
    if (this.run.waits || !this.#holds(byHost)) this.resume();
  }

  /** Plays on with the same stops as before. */
  resume() {
    this.isPausedByReader = false;
    if (this.run.needsRun()) return;
    if (this.run.waits) return this.#askForTurn();
    this.#violations = this.caption.violatedCount;
    this.#awaitsPrediction = this.#stopsWhenDue && this.watched === null && !this.isWaiting && this.#hasPredictionAhead;
    this.run.need().pauseOn("step", this.#awaitsPrediction || this.watched !== null);
    this.run.need().play();
    this.frames.changed("moment");
  }

  /** Makes playback stop where a step is due. Returns true if one is due now, unless the reader insists by asking again. */
  #holds(byHost: boolean) {
    this.#stopWhenDue(!byHost);
    if (this.isHeld || !this.isWaiting) return false;
    this.#heldAt = this.#place;
    this.frames.changed("moment");
    return true;
  }

  #stopWhenDue(on: boolean) {
    this.#stopsWhenDue = on && this.waitsOnlyIf.every((holds) => holds());
    this.run.need().pauseWhenDue(this.#stopsWhenDue);
  }

  /** Whether the latest playback would stop at the cursor, because a step is due. */
  get isWaiting() {
    return this.#stopsWhenDue && Boolean(this.run.need().story()?.waits);
  }

  /** Whether Play or a single step has stopped at the cursor, because a step is due. */
  get isHeld() {
    return this.#heldAt === this.#place;
  }

  get #place() {
    return `${this.run.place} ${this.run.need().cursor().at_us}`;
  }

  /** Plays on after a turn. A lesson stops at the end of its open step. */
  playOn() {
    const lab = this.run.need();
    const open = [...lab.steps().map(({ done }) => done), lab.steps().length === 0 || lab.goal()].indexOf(false);
    this.playUntilStep(open < 0 ? null : open);
  }

  pause() {
    this.#watch(null);
    this.run.need().pause();
    this.caption.catchUp();
    this.frames.changed("moment");
  }

  /** Pauses until the reader presses Play. */
  pauseForReader() {
    this.isPausedByReader = true;
    this.pause();
  }

  setSpeed(usPerMs: number) {
    this.caption.accept(this.run.need().setSpeed(usPerMs));
    this.frames.changed("moment");
  }

  playByEvent() {
    this.caption.accept(this.run.need().playByEvent());
    this.frames.changed("moment");
  }

  /** Below the slowest speed, playback goes event by event. */
  changeSpeed(way: 1 | -1) {
    const { speed, by_event } = this.run.need().cursor();
    const pace = this.run.scenario?.pace ?? speed;
    const slowest = speeds(speed, pace)[0] ?? speed;
    if (by_event) return way > 0 ? this.setSpeed(slowest) : undefined;
    if (way < 0 && speed === slowest) return this.playByEvent();
    this.setSpeed(nextSpeed(speed, pace, way));
  }

  /** `limit_us` is the latest time for a story event, and `byHost` is as for `play`. */
  async step(kind: "event" | "story", { limit_us = Infinity, byHost = false } = {}) {
    const lab = this.run.need();
    lab.pause();
    this.isPausedByReader = true;
    if (this.run.needsRun() || this.#holds(byHost)) return;
    if (this.#nextIsBeyond) return this.#stopAtLimit();
    if (kind === "story") return this.#stepStory(Math.min(limit_us, this.run.embedLimits.to_us));
    const stepped = this.caption.accept(lab.step());
    if (stepped) this.#stepped(stepped.value, this.#quiet);
    await this.#keepInRange();
  }

  /** @param none the caption if there is no event */
  #stepped(event: EventRow | null, none: string) {
    if (event) this.caption.tell(event);
    else this.caption.say(none);
    this.caption.tellNewViolation();
    this.run.moved();
  }

  stepBack(kind: "event" | "story") {
    if (this.run.needsRun()) return;
    const lab = this.run.need();
    lab.pause();
    this.isPausedByReader = true;
    if (this.caption.accept(lab.stepBack(kind))) this.caption.tellLatest(kind === "event" ? "everything" : "story");
    this.run.moved();
    return this.#keepInRange();
  }

  /** Seeks; of several calls during one seek only the last counts. */
  async seekTime(at_us: number) {
    if (this.run.awaitsRun) return;
    this.#nextSeek = this.run.embedLimits.clamp(at_us);
    if (this.#seeking) return;
    this.#seeking = true;
    try {
      while (this.#nextSeek !== null) {
        const target = this.#nextSeek;
        this.#nextSeek = null;
        const lab = this.run.need();
        lab.pause();
        const reached = await lab.seekTime(target);
        if (lab !== this.run.lab) return;
        if (this.caption.accept(reached)) this.caption.tellLatest();
        this.run.moved();
      }
    } finally {
      this.#seeking = false;
    }
  }

  /**
   * @param n events before the cursor
   * @param at_us a time before the next event to go on to, because time alone may have ended a step
   */
  async seekEvent(n: number, at_us = 0) {
    if (this.run.awaitsRun) return;
    const lab = this.run.need();
    lab.pause();
    const { to_us } = this.run.embedLimits;
    // The time of an event that has not been played is unknown, so look no further than the range goes.
    if (to_us < Infinity && n > lab.cursor().events) {
      await this.seekTime(to_us);
      if (lab !== this.run.lab || n >= lab.cursor().event) return;
    }
    let reached = await lab.seekEvent(n);
    if (reached.ok && lab === this.run.lab && lab.cursor().at_us < at_us) reached = await lab.seekTime(at_us);
    if (lab !== this.run.lab) return;
    if (this.caption.accept(reached)) this.caption.tellLatest("everything");
    this.run.moved();
    await this.#keepInRange();
  }

  /**
   * Goes to an event to read about it.
   * @param n events before the cursor
   */
  async lookUp(n: number) {
    const { branch, event, at_us } = this.run.need().cursor();
    if (!this.lookedUpFrom && n < event) this.#stood = { branch, event, at_us };
    await this.seekEvent(n);
    const row = this.run.isPair && this.run.lab?.events(n - 1, n)[0];
    if (row) this.run.setFocus(row.id.startsWith("second:") ? "second" : "first");
  }

  /** The position before a look-up, while the cursor is still earlier. */
  get lookedUpFrom() {
    const cursor = this.run.lab?.cursor();
    const stood = this.#stood;
    return stood && cursor && cursor.branch === stood.branch && cursor.event < stood.event ? stood : null;
  }

  /** Plays until a step of the scenario is done. */
  playUntilStep(n: number | null) {
    this.#watch(n);
    this.#stopWhenDue(true);
    this.resume();
  }

  /** @param n pause when this step is done */
  #watch(n: number | null) {
    if (this.watched === n) return;
    this.watched = n;
    const lab = this.run.need();
    lab.pauseOn("step", n !== null);
    // Pausing at the goal stays enabled afterward; see `views/time-bar/zoom.ts`.
    if (n === lab.steps().length) lab.pauseOn("goal", true);
  }

  /** Clears pending work for a new run. */
  startAnew() {
    this.watched = this.#nextSeek = this.#nextDue = this.#stood = null;
  }

  /** Calls made during a step are queued. */
  async #stepStory(limit_us: number) {
    this.#asked = Math.min(this.#asked + 1, STEPS_MAX);
    if (this.#stepping) return;
    this.#stepping = true;
    try {
      for (; this.#asked > 0; this.#asked -= 1) if (!(await this.#stepOnce(limit_us))) return;
    } finally {
      this.#asked = 0;
      this.#stepping = false;
    }
  }

  /** Returns whether there was an event to step to. */
  async #stepOnce(limit_us: number): Promise<boolean> {
    const lab = this.run.need();
    const { at_us } = lab.cursor();
    const far_us = Math.min(FAR_US, limit_us - at_us);
    const stepped = await lab.stepStory({ limit_us: at_us + far_us });
    // The user has moved elsewhere.
    if (lab !== this.run.lab || (!stepped.ok && stepped.error.code === "replaced")) return false;
    const done = this.caption.accept(stepped);
    if (!done) return false;
    const { ended, event } = done.value;
    const none = t("No key event happens in the next {time}. The run continues.", { time: duration(far_us) });
    this.#stepped(event, ended === "quiet" ? this.#quiet : none);
    if (ended !== "reached" && this.isAtLimit) await this.#stopAtLimit();
    return ended === "reached" && !this.isWaiting;
  }
}
