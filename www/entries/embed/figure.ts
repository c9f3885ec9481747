/**
 * Decides when a figure loads and plays. It loads as it comes into view, begins once enough of it is in view, and rests out of view.
 * With reduced motion it waits for a press before it plays, and with data saving before it loads.
 */

import type { App } from "../../app/app.ts";
import { h } from "../../base/dom.ts";
import { preloadFirstModule, SHARES_MODULE } from "../../base/download/modules.ts";
import { savesData } from "../../base/preferences.ts";
import type { Embed } from "./embed.ts";
import type { KeptRun } from "./figure-kept.ts";
import { readFigureOptions } from "./figure-options.ts";

/** The height of a figure that must be in view for it to begin by itself, in pixels. A part of it would not do for a tall one. */
const IN_SIGHT = 180;
/** How long a loop shows its ending. */
const ENDING_MS = 4000;

type Due = "play" | "restart" | null;
/** What the next frame needs to continue. */
type Kept = { run: KeptRun; due: Due };

const isCalm = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

/** A famous failure with other settings has no callout that would tell its ending. */
function showsEnding({ lab, time, presenter }: App) {
  const hasEnded = lab?.isFamousFailure() && lab.famousFailurePhase() === "ended" && !time.isPausedByReader;
  return hasEnded || presenter.isComplete;
}

export class Figure {
  readonly options = readFigureOptions(location.search, location.hash);
  /** The parts of it in view at which it must be told so. */
  readonly thresholds = [0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7];
  /** Tells the page why the figure cannot be shown. */
  onRefusal = (_message: string) => {};
  /** True while *Start over* opens one run after another on the way to the first moment. */
  isRestarting = false;
  readonly #address = location.hash;
  /** The text of the lesson file that takes the address's place. */
  #lesson: string | null = null;
  /** What the figure does as soon as it is in sight. */
  #due: Due = savesData() || isCalm() ? null : "play";
  /** The height of it that is in view, or null for none. */
  #visible: number | null = null;
  /** Whether a style of the page hides it, as on another slide. */
  #isConcealed = false;
  /** Null unless this frame continues the run of an earlier one. */
  #kept: KeptRun | null = null;
  /** Whether the reader has pressed something, and so is looking at it. */
  #isAskedFor = false;
  #hasPreloaded = false;
  #isReady = false;
  #loopTimer = 0;

  constructor(private readonly embed: Embed) {
    const root = document.documentElement;
    root.toggleAttribute("data-figure", true);
    root.toggleAttribute("data-caption", this.options.hasCaption);
    root.toggleAttribute("data-time", this.options.hasTimeBar);
    document.addEventListener("visibilitychange", () => this.#follow());
    // A reader who turns to the ending keeps it.
    for (const type of ["pointerdown", "keydown"]) addEventListener(type, () => clearTimeout(this.#loopTimer));
  }

  look({ isIntersecting, intersectionRect }: IntersectionObserverEntry) {
    this.#visible = isIntersecting ? intersectionRect.height : null;
    this.#follow();
  }

  /** Takes the lesson file for which a figure without an address waits. */
  receive(lesson: string) {
    this.#lesson = lesson;
    this.#follow();
  }

  conceal(isConcealed: boolean) {
    if (isConcealed === this.#isConcealed) return;
    this.#isConcealed = isConcealed;
    this.#follow();
  }

  /** Gives all that another frame needs to continue the run, or null if that is not possible now. */
  async keep() {
    const { app } = this.embed;
    if (!app || !this.#isReady) return null;
    const { keepRun } = await import("./lab.ts");
    const run = keepRun(app);
    return run && JSON.stringify({ run, due: this.#due } satisfies Kept);
  }

  /** Takes what `keep` gave, and shows the run's picture until the figure is in view again. */
  resume(kept: string) {
    const { run, due }: Kept = JSON.parse(kept);
    this.#kept = run;
    this.#due = due;
    const images = Object.entries(run.pictures).map(([use, svg]) =>
      h("img", { "data-kept": use, alt: "", src: `data:image/svg+xml,${encodeURIComponent(svg)}` }),
    );
    document.querySelector(".poster-picture")?.replaceChildren(...images);
    this.#follow();
  }

  /** Arranges the lab's first run, while the poster still covers it. */
  async begin(app: App) {
    const { arrangeRun, prepareEnding, restoreRun } = await import("./lab.ts");
    const problem = this.#kept && app.lab ? await restoreRun(app, this.#kept) : await arrangeRun(app, this.options);
    if (problem) return this.onRefusal(problem);
    this.#isReady = true;
    // The run of given logs would answer their question.
    if (app.run.given && app.run.hidesAnswers && !this.#isAskedFor && !this.#kept) this.#due = null;
    if (this.options.loops && !isCalm()) this.#loop(app);
    this.#follow();
    if (!app.run.playing && (this.#kept?.printsEnding ?? true)) await prepareEnding(app);
  }

  /** Plays now, or as soon as the figure is in view. */
  play() {
    this.#isAskedFor = true;
    this.#due = "play";
    this.#follow();
  }

  pause() {
    this.#due = null;
    clearTimeout(this.#loopTimer);
    if (this.#isReady) this.embed.app?.time.pauseForReader();
  }

  /** Opens the figure's first moment again, and plays from there. */
  async restart() {
    const app = await this.embed.load();
    const { reopen } = await import("./lab.ts");
    const source = this.#lesson === null ? { address: this.#address } : { lesson: this.#lesson };
    this.isRestarting = true;
    await reopen(app, source, this.embed.options, this.options).finally(() => (this.isRestarting = false));
    this.play();
  }

  /** Brings the figure into the state that its place on the screen calls for. */
  #follow() {
    const { app } = this.embed;
    if (this.options.isKept && !this.#kept) return;
    if (!app && !this.#kept && this.embed.loadsForPrint) this.#load();
    if (this.#visible === null || this.#isConcealed || document.hidden) {
      if (!app?.run.playing) return;
      this.#due = "play";
      return app.time.pause();
    }
    if (!app && (this.#kept || !savesData())) this.#load();
    if (!app?.lab || !this.#isReady || (this.#visible < IN_SIGHT && !this.#isAskedFor)) return;
    const due = this.#due;
    this.#due = null;
    if (due === "restart") void this.restart();
    if (due === "play" && !app.run.awaitsRun) app.presenter.play();
  }

  /** The module loads beside the scripts, and even before a lesson file has arrived, if the address tells which one that needs. */
  #load() {
    if (!this.#hasPreloaded && (this.#address !== "" || SHARES_MODULE)) void preloadFirstModule();
    this.#hasPreloaded = true;
    // The poster shows a failure.
    if (this.#address !== "" || this.#lesson !== null) void this.embed.load().catch(() => {});
  }

  #loop(app: App) {
    let wasPlaying = false;
    let shown = app.run.n;
    app.on(["moment"], () => {
      // A slider opens another run at its ending, which is then shown for the whole time.
      const hasArrived = wasPlaying || shown !== app.run.n;
      wasPlaying = app.run.playing;
      shown = app.run.n;
      if (wasPlaying || hasArrived) clearTimeout(this.#loopTimer);
      if (wasPlaying || !hasArrived) return;
      if (showsEnding(app)) this.#loopTimer = window.setTimeout(() => this.#repeat(), ENDING_MS);
    });
  }

  #repeat() {
    this.#due = "restart";
    this.#follow();
  }
}
