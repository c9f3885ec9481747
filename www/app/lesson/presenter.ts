/**
 * Performs a lesson's steps where the reader has no buttons for them: in presentation mode and in embeds. Play performs all
 * steps, and a clicker one per press. Each action comes when its step's turn begins, as in `netsplit verify`.
 */

import type { Settings } from "../../base/preferences.ts";
import type { Lab } from "../../netsplit.js";
import type { SearchLesson } from "../explorer/lesson.ts";
import type { Frames } from "../frames.ts";
import type { Actions } from "../run/actions.ts";
import { currentBranchOf } from "../run/branches.ts";
import type { Captions } from "../run/caption.ts";
import type { OpenRun } from "../run/run.ts";
import type { Time } from "../run/time.ts";
import { stepsUntilPrediction } from "./prediction.ts";
import type { Walk } from "./walkthrough.ts";

/** How long Play shows a finished step before the next one, at the lesson's own speed. */
const REST_MS = 1400;
/** A press during a step plays the rest of it this many times faster. */
const HASTE = 8;

/** The cursor at the start of a step. */
type Start = { step: number; event: number; at_us: number };

/** A step's index, where the one after the last step is the goal, and how far it has come. */
export type Progress = { step: number; state: "next" | "playing" | "done" | "stalled" };

export class Presenter {
  /** True in an embed without the story. */
  hidesStory = false;
  /** False in an embed that leaves the steps to its reader or its page. */
  mayPerform = true;
  /** Whether the explanation is open, one press after the takeaway. */
  explains = false;
  /** Performs the steps of a lesson that has a search. */
  search: SearchLesson | null = null;
  /** The step that is playing. `all` goes on to the end of the lesson. `leadsIn` plays up to the lesson's start first. */
  #playing: { step: number; all: boolean; haste: number; limit_us: number; leadsIn?: boolean } | null = null;
  /** The time left before Play performs the next step. The run counts as playing meanwhile, so that Pause works. */
  #restMs = 0;
  /** Where the latest press or step left the cursor. */
  #stop: (Progress & { place: string }) | null = null;
  /** The starts of the steps performed so far, for each run. */
  #startsOf = new WeakMap<Lab, Start[]>();

  constructor(
    private readonly settings: Settings,
    private readonly frames: Frames,
    private readonly run: OpenRun,
    private readonly caption: Captions,
    private readonly time: Time,
    private readonly actions: Actions,
    private readonly walk: Walk,
  ) {
    time.waitsOnlyIf.push(() => this.mayPerform && (!this.isOn || this.hasSteps));
    frames.on(["open", "moment", "settings"], () => {
      if (!run.playing && !run.busy) this.#playing = null;
      this.explains &&= this.isComplete;
    });
  }

  /** Whether Play and the page keys stand in for the story's buttons. */
  get isOn() {
    return this.settings.values.present || (this.hidesStory && this.mayPerform);
  }

  /** Elsewhere the page keys scroll, or turn the slides around an embed. */
  get takesPageKeys() {
    if (this.mayPerform && this.walk.isOpen) return true;
    return this.settings.values.present || (this.isOn && (this.hasSteps || this.#search !== null));
  }

  /** Whether a class sees the prediction, and Play waits for it. An embed has no room for it, and its page may expect an ending. */
  get asksClass() {
    return this.settings.values.present && !document.documentElement.hasAttribute("data-embed");
  }

  /** Whether the lesson's question is answered. */
  get isComplete() {
    return this.search?.isOn ? this.search.isComplete : Boolean(this.run.lab?.goal() && this.run.lab.story()?.ending !== null);
  }

  get #search() {
    return this.mayPerform && this.search?.isOn ? this.search : null;
  }

  /** False for a challenge, a run without steps, and a link with its author's actions, to which nothing may be added. */
  get hasSteps() {
    const { lab, scenario, hasSharedActions } = this.run;
    return (
      this.mayPerform &&
      lab !== null &&
      Boolean(scenario?.steps.length) &&
      !hasSharedActions &&
      this.run.traits.allowsShowingSteps
    );
  }

  get progress(): Progress {
    if (this.#stop?.place === this.#place && (this.#restMs > 0 || !this.run.playing)) return this.#stop;
    const step = this.#open;
    // Playback that the presenter did not start takes no action.
    const isWaiting = this.#playing ? this.#playing.leadsIn : this.actions.due?.step === step;
    return { step, state: this.run.playing && !isWaiting ? "playing" : "next" };
  }

  /** @param byHost true for a command of an embed's page */
  async play(byHost = false) {
    if (this.run.playing) return;
    const { place } = this.walk;
    if (place) {
      if (place.off_route || !this.mayPerform || !this.walk.forward()) this.time.play(byHost);
    } else if (this.isOn && this.#search && !this.isComplete) this.#search.play();
    else if (this.isOn && this.hasSteps && !this.isComplete && !this.time.isAtLimit) await this.#perform(true);
    else this.time.play(byHost);
  }

  togglePlay() {
    if (this.run.playing) this.time.pauseForReader();
    else void this.play();
  }

  /** Pauses, and returns a function that resumes the same playback: plain, one step, or all steps. */
  hold(): () => void {
    const [lab, playing, restMs] = [this.run.need(), this.#playing, this.#restMs];
    lab.pause();
    this.frames.changed("moment");
    return () => {
      if (lab !== this.run.lab) return;
      if (this.isOn) [this.#playing, this.#restMs] = [playing, restMs];
      this.time.resume();
    };
  }

  /** Plays the next step, or hurries the one that is playing. Returns false at the end. */
  forward(): boolean {
    if (this.run.needsRun()) return false;
    if (this.walk.isOpen) return this.walk.forward();
    if (this.#search) return this.#search.forward();
    if (this.time.isAtLimit) return false;
    if (!this.hasSteps) return this.#toKeyEvent();
    if (this.isComplete || this.progress.state === "stalled") return false;
    if (this.#playing && this.run.playing && this.#restMs === 0) Object.assign(this.#playing, { all: false, haste: HASTE });
    else if (!this.run.busy) void this.#perform(false);
    return true;
  }

  /** Goes back to the start of the current or previous step. Returns false at the start of the lesson. */
  back(): boolean {
    if (this.walk.isOpen) return this.walk.back();
    if (this.#search) return this.#search.back();
    if (!this.hasSteps) {
      this.time.stepBack("story");
      return true;
    }
    const { event, at_us } = this.run.need().cursor();
    const start = this.#starts.findLast((each) => each.event < event || (each.event === event && each.at_us < at_us));
    if (!start) return this.#starts[0]?.step !== 0 && this.#returnToOpening();
    void this.#returnTo(start);
    return true;
  }

  explain(explains: boolean) {
    this.explains = explains && !this.walk.place;
    this.frames.changed("moment");
  }

  /** Does one frame's playback. */
  advance(elapsedMs: number) {
    const playing = this.run.playing && !this.run.busy ? this.#playing : null;
    if (!playing) {
      this.#restMs = 0;
      return this.walk.advance(elapsedMs);
    }
    if (this.#restMs > 0) {
      const { speed } = this.run.need().cursor();
      this.#restMs -= elapsedMs * Math.max(1, speed / (this.run.scenario?.pace ?? speed));
      if (this.#restMs <= 0) void this.#perform(true);
      return;
    }
    for (let n = 0; n < playing.haste && this.run.playing; n++) {
      const { at_us, speed } = this.run.need().cursor();
      if (playing.leadsIn && at_us + elapsedMs * speed >= this.#start_us) return void this.#performAtStart(playing.all);
      this.time.advance(elapsedMs);
    }
    if (playing.leadsIn && !this.run.playing && this.time.isWaiting) return void this.#perform(playing.all);
    // After an action of the reader, a step's result may never come.
    if (this.run.playing && this.run.need().cursor().at_us > playing.limit_us) this.time.pause();
    if (!this.run.playing) this.#stopped(playing.step, playing.all);
  }

  async #perform(all: boolean) {
    const lab = this.run.need();
    this.#restMs = 0;
    this.time.pause();
    const { step: shown, state } = this.progress;
    const step = state === "next" ? shown : this.#open;
    if (this.actions.due?.is_late) lab.returnToStep();
    const { event, at_us } = lab.cursor();
    if (!this.#starts.some((start) => start.step === step && start.event <= event))
      this.#startsOf.set(lab, [...this.#starts.filter((start) => start.step < step), { step, event, at_us }]);
    const isReplay =
      (at_us < this.#start_us || this.actions.due?.step !== step) && this.#recorded.some((done) => done.at_us >= at_us);
    const leadsIn = !isReplay && at_us < this.#start_us;
    if (isReplay || leadsIn) this.time.playUntilStep(step);
    else this.actions.press({ step });
    if (lab !== this.run.lab) return;
    // A step whose action is refused may be met without it.
    if (!this.run.playing && !this.#isDone(step) && !this.run.waits) this.time.playUntilStep(step);
    const { start_us = 0, end_us = 0 } = this.run.scenario ?? {};
    // With changed settings, the lab itself gives a step up.
    const limit_us = lab.changes().length > 0 ? Infinity : Math.max(at_us, start_us) + end_us - start_us;
    if (this.run.playing) this.#playing = { step, all, haste: 1, limit_us, leadsIn };
    else this.#stopped(step, all);
  }

  async #performAtStart(all: boolean) {
    const { lab } = this.run;
    await this.time.seekTime(this.#start_us);
    if (lab === this.run.lab && !this.time.isAtLimit) await this.#perform(all);
  }

  #stopped(step: number, all: boolean) {
    const isDone = this.#isDone(step);
    this.#stop = { step, state: isDone ? "done" : "stalled", place: this.#place };
    this.#playing = null;
    this.frames.changed("moment");
    if (!isDone || !all || this.run.need().goal()) return;
    if (this.asksClass && stepsUntilPrediction(this.run) === 0) return;
    this.#playing = { step, all, haste: 1, limit_us: Infinity };
    this.#restMs = REST_MS;
    this.run.need().play();
  }

  #isDone(step: number) {
    const lab = this.run.need();
    return lab.steps()[step]?.done ?? lab.goal();
  }

  async #returnTo({ step, event, at_us }: Start) {
    this.time.pause();
    // A seek to a time includes the actions at that time.
    await this.time.seekEvent(event, this.#recorded.some((done) => done.at_us === at_us) ? at_us - 1 : at_us);
    if (!this.run.lab) return;
    this.#stop = { step, state: "next", place: this.#place };
    this.caption.tell("picture");
    this.frames.changed("moment");
  }

  /** For a lesson that was begun elsewhere, such as before a reload. */
  #returnToOpening() {
    const start_us = this.#start_us;
    const opening_us = this.run.limits.clamp(this.#recorded[0]?.at_us === start_us ? start_us - 1 : start_us);
    if (this.run.need().cursor().at_us <= opening_us) return false;
    this.time.pause();
    void this.time.seekTime(opening_us);
    return true;
  }

  /** Without steps, a press goes to the next key event, and no further than the goal or the scenario's end. */
  #toKeyEvent() {
    const lab = this.run.need();
    const { at_us } = lab.cursor();
    if (lab.goal() && !this.#recorded.some((done) => done.at_us > at_us)) return false;
    const end_us = this.run.traits.isLive ? 0 : (this.run.scenario?.end_us ?? 0);
    if (end_us > 0 && at_us === end_us && !this.#recorded.some((done) => done.at_us >= at_us)) return false;
    void this.time.step("story", { limit_us: end_us > at_us ? end_us : Infinity });
    return true;
  }

  /** The lesson's start, as far as an embed's time range includes it. */
  get #start_us() {
    return this.run.limits.clamp(this.run.scenario?.start_us ?? 0);
  }

  get #starts() {
    return this.#startsOf.get(this.run.need()) ?? [];
  }

  /** The index of the first step that is not done. */
  get #open() {
    const lab = this.run.need();
    const open = [...lab.steps(), { done: false }].findIndex(({ done }) => !done);
    return Math.min(open, lab.story()?.marks.length ?? open);
  }

  get #recorded() {
    return currentBranchOf(this.run.need())?.interventions ?? [];
  }

  get #place() {
    const { branch, event, at_us } = this.run.need().cursor();
    return `${this.run.n} ${branch} ${event} ${at_us}`;
  }
}
