/**
 * Hands Play and a clicker's presses to whatever they drive: a walkthrough, a search, plain playback or a lesson's steps. The lab
 * performs the steps (`src/app/lab/narrator/presenter.rs`).
 */

import type { Settings } from "../../base/preferences.ts";
import type { Cued, PressOptions } from "../../netsplit.js";
import type { SearchLesson } from "../explorer/lesson.ts";
import type { Frames } from "../frames.ts";
import type { Actions } from "../run/actions.ts";
import { currentBranchOf } from "../run/branches.ts";
import type { OpenRun } from "../run/run.ts";
import type { Time } from "../run/time.ts";
import type { Walk } from "./walkthrough.ts";

export class Presenter {
  /** True in an embed without the story. */
  hidesStory = false;
  /** False in an embed that leaves the steps to its reader or its page. */
  mayPerform = true;
  /** Whether the explanation is open, one press after the takeaway. */
  explains = false;
  /** Performs the steps of a lesson that has a search. */
  search: SearchLesson | null = null;

  constructor(
    private readonly settings: Settings,
    private readonly frames: Frames,
    private readonly run: OpenRun,
    private readonly time: Time,
    private readonly actions: Actions,
    private readonly walk: Walk,
  ) {
    time.waitsOnlyIf.push(() => this.mayPerform && (!this.isOn || this.hasSteps));
    frames.on(["open", "moment", "settings"], () => {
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

  get progress() {
    return this.run.need().stepProgress(this.run.embedLimits.options);
  }

  /** @param byHost true for a command of an embed's page */
  play(byHost = false) {
    if (this.run.playing) return;
    const { place } = this.walk;
    if (place) {
      if (place.off_route || !this.mayPerform || !this.walk.forward()) this.time.play(byHost);
    } else if (this.isOn && this.#search && !this.isComplete) this.#search.play();
    else if (this.isOn && this.hasSteps && !this.isComplete && !this.time.isAtLimit) this.#present("play");
    else this.time.play(byHost);
  }

  /** Performs a lesson's steps, even where the story offers them to the reader. */
  playAllSteps() {
    if (this.#search) this.#search.play();
    else if (this.hasSteps) this.#present("play");
    else this.time.play();
  }

  togglePlay() {
    if (this.run.playing) this.time.pauseForReader();
    else this.play();
  }

  /** Pauses, and returns a function that resumes the same playback: plain, one step, or all steps. */
  hold(): () => void {
    const lab = this.run.need();
    lab.pause();
    this.frames.changed("moment");
    return () => {
      if (lab !== this.run.lab) return;
      if (!this.isOn) lab.cue("end-performance");
      this.time.resume();
    };
  }

  /** Plays the next step, or hurries the one that is playing. Returns false at the end. */
  forward(): boolean {
    if (this.run.needsRun()) return false;
    if (this.walk.isOpen) return this.walk.forward();
    if (this.#search) return this.#search.forward();
    if (this.time.isAtLimit) return false;
    if (this.#awaitsFamousFailure) {
      this.time.play();
      return true;
    }
    if (!this.hasSteps) return this.#toKeyEvent();
    return !this.isComplete && this.#present("forward");
  }

  /** Goes back to the start of the current or previous step. Returns false at the start of the lesson. */
  back(): boolean {
    if (this.walk.isOpen) return this.walk.back();
    if (this.#search) return this.#search.back();
    if (this.hasSteps) return this.#present("back");
    this.time.stepBack("story");
    return true;
  }

  explain(explains: boolean) {
    this.explains = explains && !this.walk.place;
    this.frames.changed("moment");
  }

  /** Does one frame's playback. */
  advance(elapsedMs: number) {
    const cued = this.time.advance(elapsedMs, this.#waitsForClass);
    if (cued) this.#followPress(cued);
  }

  /** Returns false if the clicker can go no further in its direction. */
  #present(way: "play" | "forward" | "back") {
    if (way === "back" ? this.run.awaitsRun : this.run.needsRun()) return false;
    const cued = this.run.need().present(way, this.#options);
    if (!cued) return false;
    if (cued.has_moved) this.run.moved(cued);
    this.time.follow(cued);
    this.#followPress(cued);
    return true;
  }

  #followPress({ performed, cursor }: Cued) {
    if (performed) this.actions.followPerformed(performed, cursor.at_us);
  }

  get #options(): PressOptions {
    return {
      ...this.run.embedLimits.options,
      ...this.time.options,
      stays_paused: this.settings.reducedMotion,
      asks_class: this.#waitsForClass,
    };
  }

  get #waitsForClass() {
    return this.asksClass && Boolean(this.run.scenario?.prediction);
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

  /** Whether playback rests before the first step of a famous failure. */
  get #awaitsFamousFailure() {
    const lab = this.run.need();
    const { playing, at_us } = lab.cursor();
    return !playing && lab.famousFailurePhase() === "playing" && this.#recorded.every((done) => done.at_us >= at_us);
  }

  get #recorded() {
    return currentBranchOf(this.run.need())?.interventions ?? [];
  }
}
