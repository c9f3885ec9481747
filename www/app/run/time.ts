/** Playing, pausing, stepping and seeking. The lab decides where playback stops for the reader (`src/app/lab/narrator/`). */

import { t } from "../../base/language.ts";
import type { Settings } from "../../base/preferences.ts";
import { duration, nextSpeed, speeds, time } from "../../base/words.ts";
import type { Cue, Cued, EventRow, PressOptions } from "../../netsplit.js";
import type { Frames } from "../frames.ts";
import { answerTo } from "../lesson/prediction.ts";
import { currentBranchOf } from "./branches.ts";
import type { Captions } from "./caption.ts";
import type { OpenRun } from "./run.ts";

/** How far ahead a step searches for an event, in virtual microseconds. */
const FAR_US = 60_000_000;
/** Maximum number of queued steps. */
const STEPS_MAX = 3;

/** Pacing is offered up to this multiple of a playground's own speed. Beyond it, the reader wants to skip ahead. */
const PACED_MULTIPLE_MAX = 4;

export class Time {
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
  /** The time of the next event in the chain that is playing. */
  #nextDue: (() => number) | null = null;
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

  /** The scenario step to play to. One past the last step means the goal. */
  get watched() {
    return this.run.lab && !this.run.failure ? this.run.lab.stops().watched : null;
  }

  /** What the lab needs to know to decide where playback stops. */
  get options(): PressOptions {
    const { scenario } = this.run;
    return {
      waits_for_steps: this.waitsOnlyIf.every((holds) => holds()),
      asks_prediction: Boolean(scenario?.prediction && answerTo(scenario) === null),
    };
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
    this.pause();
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

  /**
   * Hands one frame's time to the lab.
   * @param elapsed milliseconds
   * @param asksClass whether the performance of all steps waits for a prediction
   */
  advance(elapsed: number, asksClass = false): Cued | undefined {
    const lab = this.run.need();
    // A lesson may end within the last frame, so that frame is played. With pacing, ever shorter frames would never arrive.
    if (this.#msUntilLimit() <= (this.isPaced ? elapsed : 0)) return void this.#stopAtLimit();
    // A chain of events ends in a pause of its own.
    lab.setPacing(this.isPaced && !this.#nextDue);
    const cued = lab.advance(Math.min(elapsed, this.#msUntilDue()), this.run.embedLimits.limit_us, asksClass);
    if (cued.has_moved) this.run.moved(cued);
    this.run.keepPlanIfDue();
    this.follow(cued);
    if (cued.has_paused) this.frames.changed("moment", "caption");
    if (cued.cursor.playing && this.#nextDue?.() === Infinity) {
      this.pause();
      this.caption.tell("story");
    }
    return cued;
  }

  /**
   * Plays a chain of events, and pauses after the last one.
   * @param nextDue the time of the chain's next event, or Infinity if there is none
   */
  playThrough(nextDue: () => number) {
    if (this.isPausedByReader && this.run.traits.isLive) return;
    this.pause();
    this.#nextDue = nextDue;
    this.play();
  }

  /** The playing time up to the chain's next event. A chain that has ended, or that a step has replaced, is forgotten. */
  #msUntilDue() {
    const due_us = this.#nextDue && this.watched === null ? this.#nextDue() : Infinity;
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

  /** Shows the result of a cue, a frame or a press. */
  follow(cued: Cued) {
    this.caption.follow(cued);
    if (cued.has_resumed) this.isPausedByReader = false;
    if (!cued.asks_turn) return;
    this.run.asked = true;
    this.frames.changed("turn", "caption");
  }

  #cue(cue: Cue, is_by_host = false) {
    const cued = this.run.need().cue(cue, { ...this.options, is_by_host });
    this.follow(cued);
    this.frames.changed("moment");
    return cued;
  }

  /** Code that waits for *Run* does not play. */
  #start(cue: Cue, byHost = false) {
    if (this.run.needsRun()) this.isPausedByReader = false;
    else this.#cue(cue, byHost);
  }

  /** @param byHost true for a command of an embed's page, which does not wait for a lesson's steps */
  play(byHost = false) {
    if (!byHost || !this.run.awaitsRun) this.#start("play", byHost);
  }

  /** Plays on with the same stops as before. */
  resume() {
    this.#start("resume");
  }

  /** Plays on after a turn. A lesson stops at the end of its open step. */
  playOn() {
    this.#start("play-on");
  }

  /** Plays until a step of the scenario is done. */
  playUntilStep(n: number) {
    this.#start(n);
  }

  /** Plays until the event with this index has happened. A lesson's due step still stops playback before that. */
  playToEvent(event: number) {
    if (this.run.needsRun()) return;
    this.pause();
    this.follow(this.run.need().cue("play-to-event", { ...this.options, event }));
    this.frames.changed("moment");
  }

  pause() {
    this.#cue("pause");
  }

  /** Whether the latest playback would stop at the cursor, because a step is due. */
  get isWaiting() {
    return this.run.need().stops().is_waiting;
  }

  /** Whether Play or a single step has stopped at the cursor, because a step is due. */
  get isHeld() {
    return this.run.need().stops().is_held;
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
    if (this.run.needsRun() || this.#cue("before-step", byHost).is_held) return;
    if (this.#nextIsBeyond) return this.#stopAtLimit();
    if (kind === "story") return this.#stepStory(Math.min(limit_us, this.run.embedLimits.to_us));
    const stepped = this.caption.accept(lab.step());
    if (stepped) this.#stepped(stepped.value, null);
    await this.#keepInRange();
  }

  /** @param none the caption if there is no event; null if the run has no more events */
  #stepped(event: EventRow | null, none: string | null) {
    if (event || none === null) this.caption.tell(event ? "stepped" : "quiet");
    else {
      this.caption.say(none);
      this.caption.tell("new-violation");
    }
    this.run.moved();
  }

  stepBack(kind: "event" | "story") {
    if (this.run.needsRun()) return;
    const lab = this.run.need();
    lab.pause();
    this.isPausedByReader = true;
    if (this.caption.accept(lab.stepBack(kind))) this.caption.tell(kind === "event" ? "everything" : "story");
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
        if (this.caption.accept(reached)) this.caption.tell("story");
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
    if (this.caption.accept(reached)) this.caption.tell("everything");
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

  /** Clears pending work for a new run. */
  startAnew() {
    this.#nextSeek = this.#nextDue = this.#stood = null;
    this.caption.tell("reset");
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
    this.#stepped(event, ended === "quiet" ? null : none);
    if (ended !== "reached" && this.isAtLimit) await this.#stopAtLimit();
    return ended === "reached" && !this.isWaiting;
  }
}
