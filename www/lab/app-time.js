// @ts-check
/** Playing, pausing, stepping and seeking. Also backs up the run outside the wasm, so that it survives a trap. */
import { Telling } from "./app-telling.js";
import { currentBranchOf } from "./branches.js";
import { t } from "./language.js";
import { stepStory } from "./step-story.js";
import { nextSpeed, speeds } from "./words.js";

/** How often the link of a run that plays is taken anew, for the case that the lab stops. */
const KEEP_MS = 2000;

export class Time extends Telling {
  /** What the run is. @type {import("./app.js").Kept | null} */
  kept = null;
  /** What the scenario tells and asks. @type {import("./app.js").ScenarioText | null} */
  scenario = null;
  /** The step of the scenario that is played until; after the last one comes its goal. @type {number | null} */
  watched = null;
  /** @type {number | null} the time to seek to when the seek that runs has ended */
  #nextSeek = null;
  #seeking = false;
  #keptAt = 0;

  /** @override @param {number} elapsed milliseconds */
  advance(elapsed) {
    const lab = this.need();
    const tick = lab.tick(elapsed);
    if (tick.moved) this.moved();
    if (performance.now() - this.#keptAt >= KEEP_MS) this.keepPlan();
    // What it paused at is told now: no later frame will.
    this.tellSoon(tick.story, Boolean(tick.paused_by));
    if (tick.paused_by) this.changed("moment", "caption");
    if (tick.paused_there) this.say(t("A property is violated here in \"{branch}\".", { branch: lab.compared()?.name ?? "" }));
    else if (tick.paused_by === "violation") this.tellViolation();
    if (tick.paused_by === "quiet") this.say(t("Nothing more will happen in this run."));
    if (tick.paused_by === "goal") this.#watch(null);
    if (tick.paused_by === "step") {
      const { watched } = this;
      if (watched !== null && !lab.steps()[watched]?.done) return lab.play();
      this.#watch(null);
      if (watched === null) return;
      // By the event at the cursor, which the story may leave out.
      if (!this.isUnread) this.tellLatest("everything");
      this.show({ ...this.caption, text: `${this.caption.text} ${t("Step {n} is done.", { n: watched + 1 })}` });
    }
  }

  play() {
    this.need().play();
    this.changed("moment");
  }

  pause() {
    this.#watch(null);
    this.need().pause();
    this.tellSoon(null, true);
    this.changed("moment");
  }

  togglePlay() {
    if (this.playing) this.pause();
    else this.play();
  }

  /** @param {number} usPerMs */
  setSpeed(usPerMs) {
    this.accept(this.need().setSpeed(usPerMs));
    this.changed("moment");
  }

  playByEvent() {
    this.accept(this.need().playByEvent());
    this.changed("moment");
  }

  /** @param {1 | -1} way slower than the slowest is event by event */
  changeSpeed(way) {
    const { speed, by_event } = this.need().cursor();
    const pace = this.scenario?.pace ?? speed;
    const slowest = speeds(speed, pace)[0] ?? speed;
    if (by_event) return way > 0 ? this.setSpeed(slowest) : undefined;
    if (way < 0 && speed === slowest) return this.playByEvent();
    this.setSpeed(nextSpeed(speed, pace, way));
  }

  /** @param {"event" | "story"} kind */
  async step(kind) {
    const lab = this.need();
    lab.pause();
    if (kind === "story") return stepStory(this);
    const stepped = this.accept(lab.step());
    if (stepped) this.stepped(stepped.value, t("Nothing more will happen in this run."));
  }

  /** @param {import("./app.js").EventRow | null} event @param {string} none what is said if there is none */
  stepped(event, none) {
    if (event) this.tell(event);
    else this.say(none);
    this.tellNewViolation();
    this.moved();
  }

  /** @param {"event" | "story"} kind */
  stepBack(kind) {
    const lab = this.need();
    lab.pause();
    if (this.accept(lab.stepBack(kind))) this.tellLatest(kind === "event" ? "everything" : "story");
    this.moved();
  }

  /** Seeks; of several calls during one seek only the last counts. @param {number} at_us */
  async seekTime(at_us) {
    this.#nextSeek = at_us;
    if (this.#seeking) return;
    this.#seeking = true;
    try {
      while (this.#nextSeek !== null) {
        const target = this.#nextSeek;
        this.#nextSeek = null;
        const lab = this.need();
        lab.pause();
        const reached = await lab.seekTime(target);
        if (lab !== this.lab) return;
        if (this.accept(reached)) this.tellLatest();
        this.moved();
      }
    } finally {
      this.#seeking = false;
    }
  }

  /** @param {number} n events before the cursor */
  async seekEvent(n) {
    const lab = this.need();
    lab.pause();
    const reached = await lab.seekEvent(n);
    if (lab !== this.lab) return;
    if (this.accept(reached)) this.tellLatest("everything");
    this.moved();
  }

  /** The cursor position before the user went back to look something up. @type {{ branch: number, event: number, at_us: number } | null} */
  #stood = null;

  /** Goes to an event to read about it. @param {number} n events before the cursor */
  async lookUp(n) {
    const { branch, event, at_us } = this.need().cursor();
    if (!this.lookedUpFrom && n < event) this.#stood = { branch, event, at_us };
    await this.seekEvent(n);
  }

  /** Where that was, as long as one is in the past of it. */
  get lookedUpFrom() {
    const cursor = this.lab?.cursor();
    const stood = this.#stood;
    return stood && cursor && cursor.branch === stood.branch && cursor.event < stood.event ? stood : null;
  }

  /** Plays until a step of the scenario is done. @param {number} n */
  playUntilStep(n) {
    this.#watch(n);
    this.play();
  }

  /** @param {number | null} n the step whose doing pauses */
  #watch(n) {
    if (this.watched === n) return;
    this.watched = n;
    const lab = this.need();
    lab.pauseOn("step", n !== null);
    // Once it does it always may: see `long-runs.js`.
    if (n === lab.steps().length) lab.pauseOn("goal", true);
  }

  /** Another run: nothing is on its way in it. */
  startAnew() {
    this.watched = this.#nextSeek = this.#stood = null;
  }

  // ---- keeping

  /** The run or the cursor moved. */
  moved() {
    if (this.kept) this.kept.event = this.need().cursor().event;
    this.changed("moment");
  }

  /** Backs up the user's actions as a plan and, if they fit, as a link. */
  keepPlan() {
    const { kept } = this;
    if (kept) {
      const link = this.need().link();
      kept.link = link.ok ? link.value : null;
      kept.plan = this.need().plan();
      const branch = currentBranchOf(this.need());
      if (branch) {
        kept.branch = branch.id;
        kept.branches.set(branch.id, { name: branch.name, link: kept.link });
      }
    }
    this.#keptAt = performance.now();
  }
}
