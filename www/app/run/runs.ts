/** The open run, and earlier runs that were saved because the user acted in them. */

import { checksum } from "../../base/checksum.ts";
import type { Module } from "../../base/download/modules.ts";
import { language, t } from "../../base/language.ts";
import { tracked } from "../../base/settled.ts";
import { list, refusal, time } from "../../base/words.ts";
import type { Lab, LessonSwitch, RunKind, ScenarioText, TraceFile } from "../../netsplit.js";
import { alone } from "../address/address.ts";
import { asksToHideAnswers } from "../address/address-bar.ts";
import type { Parts } from "../app.ts";
import type { Basics, Source } from "../wasm/instance.ts";
import { currentBranchOf, type StoredTree } from "./branches.ts";
import { introductionOf, TRAITS, unchangedIntroduction } from "./kinds.ts";
import { branchRestorer } from "./on-demand.ts";
import { recordingTexts } from "./recording.ts";
import type { Kept } from "./run.ts";
import { changedRun } from "./second-run.ts";

type App = Parts<"settings" | "run" | "caption" | "time" | "look" | "address" | "wasm">;

/** An imported trace and its source files. */
export type OpenTrace = {
  /** A serial number, because names need not be unique. */
  n: number;
  file: TraceFile;
  sources: Blob[];
  name: string;
  execution: number;
  /** The selected event. It belongs to the compared execution if `side` is 1. */
  event: number | null;
  /** The compared execution. */
  beside?: { trace: OpenTrace; execution: number } | null;
  side?: number;
  /** The user's patterns for a Raft log in other words. */
  wording?: Record<string, string>;
};

/** A saved run: a live Lab, or the data to rebuild one. */
export type Run = {
  /** The run's serial number. */
  n: number;
  lab: Lab | null;
  module: Module;
  kept: Kept;
  kind: RunKind["name"];
  scenario: ScenarioText;
  hash: string;
  /** The scenario's title, or the settings and rules that differ from it. */
  name: string;
  /** Whether it has the settings and rules with which it opened. Its name is then only a title. */
  isUnchanged: boolean;
  /** The user's last action. */
  actions: string;
};

/** Limits on saved runs, and on how many keep their Lab in memory. The others are rebuilt on demand. */
const RUNS_MAX = 12;
const LABS_MAX = 2;

export class Runs {
  /** Whether scenarios autoplay. Links never do. */
  opensPlaying = true;
  /** Whether an embed hides the answers of each scenario that its host opens. */
  opensWithoutAnswers = false;
  /** The number of runs opened so far. */
  #runs = 0;
  /** Saved runs with user actions, newest last. */
  saved: Run[] = [];
  /** The imported trace shown instead of the run. The run keeps its position. */
  trace: OpenTrace | null = null;
  /** All imported traces. */
  traces: OpenTrace[] = [];
  /** The resolvers of `nextOpen`. */
  #awaitingOpen: (() => void)[] = [];
  /** Called before the open run is left. */
  onLeave = () => {};
  /** Whether the run is still seeking to its opening position. */
  #opening = false;
  /** Whether to autoplay after that. */
  #plays = false;

  constructor(private readonly app: App) {}

  /** Resolves when the next run is open. */
  nextOpen() {
    return new Promise<void>((resolve) => this.#awaitingOpen.push(resolve));
  }

  /** Returns false after reporting an error. */
  async open(
    source: Source,
    {
      event,
      at_us,
      instance = this.app.wasm.instance,
      play = this.opensPlaying && !this.app.settings.reducedMotion && !this.app.settings.values.present,
    }: { event?: number; at_us?: number; instance?: Basics | null; play?: boolean } = {},
  ): Promise<boolean> {
    if (!instance) return false;
    const opened = instance.open(source);
    if (!opened.ok) {
      this.app.caption.say(refusal(opened.error));
      return false;
    }
    const scenario = toldOf(opened.value);
    this.#leave();
    this.app.address.hash = this.app.address.opened;
    this.#adopt(opened.value, scenario);
    if (event !== undefined) void this.app.run.onceRunning(() => this.app.time.seekEvent(event, at_us));
    if (event === undefined || this.app.run.awaitsRun) {
      this.#startNodes();
      this.#plays = play && !this.app.run.awaitsRun && !this.app.run.given;
    }
    this.title();
    return true;
  }

  /** Opens a run that has no URL, at its start. */
  async openWithoutAddress(source: Source) {
    if (await this.open(source, { play: false })) this.app.run.hasNoAddress = true;
  }

  /** Updates the window title. */
  title() {
    const title = this.trace?.name ?? this.app.run.scenario?.title;
    document.title = title ? `${title} - Netsplit` : "Netsplit";
  }

  /**
   * Opens the plan of a saved run or a scenario file.
   * @param name the file name
   * @returns an error message, or null
   */
  async openPlan(plan: object, name: string): Promise<string | null> {
    if (!(await this.app.wasm.loadTools()) || !this.app.wasm.instance) return null;
    const named = "scenario" in plan && plan.scenario;
    const exercise = this.app.wasm.catalogue.find(({ id, kind }) => id === named && kind === "exercise");
    const opened = this.app.wasm.instance.open(exercise ? { scenario: exercise.id, plan } : { plan });
    if (!opened.ok) return refusal(opened.error);
    const scenario = toldOf(opened.value);
    this.#leave();
    this.app.address.hash = this.app.address.opened;
    this.#adopt(opened.value, scenario, "hide_answers" in plan && plan.hide_answers === true ? { hidesAnswers: true } : {});
    this.#startNodes();
    this.app.run.hasNoAddress = true;
    this.app.run.file = name;
    this.app.caption.say(t("Opened {file} at the start of the run.", { file: name }));
    document.title = `${name} - Netsplit`;
    return null;
  }

  /**
   * Opens another run of the same scenario, with the same view and playback state.
   * @param saves whether to save the open run. Back then returns to it.
   * @returns false after reporting an error
   */
  openBeside(source: Source, saves = true): boolean {
    const opened = this.app.caption.accept((this.app.wasm.instance as Basics).open(source));
    if (!opened || !this.app.run.scenario) return false;
    this.showBeside(opened.value, saves);
    return true;
  }

  /** Like `openBeside`, for a lab that is open already. */
  showBeside(lab: Lab, saves: boolean) {
    const { view } = this.app.look;
    const { playing, speed, by_event } = this.app.run.need().cursor();
    if (this.app.run.isPair) lab.setFocus(changedRun(this.app.run.need().plan(), lab.plan()) ?? this.app.run.focus);
    const wasWalkthrough = this.app.run.traits.panel === "walkthrough";
    this.#leave(saves ? "always" : "never");
    // The scenario's texts depend on the settings and rules.
    this.#adopt(lab, toldOf(lab), { hidesAnswers: this.app.look.hidesAnswers });
    this.#startNodes();
    this.app.run.hasNoAddress = true;
    // To the reader, a walkthrough and its playground are two places.
    const isWalkthrough = this.app.run.traits.panel === "walkthrough";
    if (saves || isWalkthrough !== wasWalkthrough) this.app.address.pushRun();
    if (this.app.run.views.includes(view)) this.app.look.setView(view);
    lab.setSpeed(speed);
    if (by_event) lab.playByEvent();
    if (playing) this.app.time.play();
  }

  /**
   * Makes `lab` the open run.
   * @param n the run's serial number, when reopening
   */
  #adopt(lab: Lab, scenario: ScenarioText, { n = ++this.#runs, hidesAnswers = this.#opensHidden(lab, scenario) } = {}) {
    this.trace = null;
    this.app.run.lab = lab;
    this.app.run.module = this.app.wasm.follow(lab);
    this.app.run.describe();
    this.app.run.hideEmptyViews();
    this.app.run.file = null;
    for (const resolve of this.#awaitingOpen.splice(0)) resolve();
    this.app.run.n = n;
    this.app.look.forgetNodes(scenario.id);
    this.app.run.scenario = scenario;
    lab.pauseOn("violation", this.app.settings.values.stopAtViolation);
    this.app.run.hasNoAddress = this.app.run.isPreview = this.app.run.awaitsBranches = false;
    this.app.run.kept = {
      scenario: scenario.id,
      seed: lab.seed(),
      link: null,
      plan: null,
      event: 0,
      branch: 0,
      branches: new Map(),
    };
    this.app.run.provenance = lab.provenance();
    this.app.run.hasSharedActions = this.app.run.provenance !== null && Boolean(currentBranchOf(lab)?.interventions.length);
    this.app.look.selected = this.app.look.hovered = this.app.look.pin = null;
    if (this.app.look.cut) this.app.look.endCut();
    this.app.look.viewport.reset();
    this.app.look.followProgram();
    this.app.look.followPlayground();
    // A setting may have changed the mode, and with it the views.
    this.app.look.view = this.app.run.views.includes(scenario.view) ? scenario.view : (this.app.run.views[0] ?? "cluster");
    this.app.look.applyHiding(hidesAnswers);
    this.app.time.startAnew();
    if (!this.app.run.busy) this.app.caption.tell("story");
    this.app.run.moved();
    this.app.run.keepPlan();
    this.app.changed("open", "branches", "look", "mode");
    this.#opening = true;
    this.#plays = false;
  }

  /** Unless the scenario hides its answers, the URL decides for the first run and for a link. The same scenario keeps the choice. */
  #opensHidden(lab: Lab, { id, title, hides_answers }: ScenarioText) {
    if (hides_answers) return true;
    const before = this.app.run.scenario;
    if (!before || lab.provenance()) return asksToHideAnswers();
    if (id === before.id && title === before.title) return this.app.look.hidesAnswers;
    return this.opensWithoutAnswers;
  }

  /** Plays time 0, when the nodes start, unless the run opens later or a link names its cursor. */
  #startNodes() {
    const lab = this.app.run.need();
    if (this.app.run.busy || this.app.run.provenance || lab.cursor().event > 0) return;
    void lab.seekTime(0).then(() => lab === this.app.run.lab && this.app.run.moved());
  }

  /** Called when the run reaches its opening position, which can take a few frames. */
  opened() {
    if (!this.#opening) return;
    this.#opening = false;
    this.app.look.followChallenge();
    if (this.app.caption.current.text === "") this.app.caption.tell("story");
    const { event, text } = this.app.caption.current;
    if (event || text === "") this.app.caption.tell("picture");
    if (this.#plays && (this.app.run.invitesActions || isReadyToAct(this.app.run.need()))) this.app.time.play();
    document.documentElement.dataset.lab = "ready";
  }

  /** Leaves the open run. */
  #leave(saves: "always" | "with-actions" | "never" = "with-actions") {
    const { lab, kept, scenario } = this.app.run;
    if (lab) this.app.run.keepPlan();
    if (lab && saves !== "never") this.onLeave();
    this.app.run.lab = null;
    if (!lab || !kept || !scenario) return;
    lab.pause();
    lab.compare(null);
    const branches = lab.branches();
    const hasActions = branches.length > 1 || Boolean(branches[0]?.interventions.length);
    if (saves === "never" || (saves === "with-actions" && !hasActions)) {
      lab.free();
      return;
    }
    // A saved run reopens without its comparison.
    const hash = alone(this.app.address.hash);
    this.saved.push({ n: this.app.run.n, lab, module: this.app.run.module, kept, scenario, hash, ...describe(lab, scenario) });
    if (this.saved.length > RUNS_MAX) this.#dropSaved();
    for (const run of this.saved.filter((run) => run.lab && run.kept.link).slice(0, -LABS_MAX)) {
      run.lab?.free();
      run.lab = null;
    }
  }

  /** Drops the oldest saved run without actions, or else the oldest of all. The one that was just saved stays. */
  #dropSaved() {
    const older = this.saved.slice(0, -1);
    const untouched = older.findIndex(({ kept }) => kept.plan?.interventions.length === 0 && kept.branches.size < 2);
    const [dropped] = this.saved.splice(Math.max(untouched, 0), 1);
    dropped?.lab?.free();
  }

  /** Renames the saved runs in the page's language. */
  translate() {
    for (const run of this.saved) {
      const lab = run.lab ?? this.#made(run);
      if (!lab) continue;
      lab.setLanguage(language());
      run.scenario = toldOf(lab);
      Object.assign(run, describe(lab, run.scenario));
      if (!run.lab) lab.free();
    }
  }

  /**
   * Swaps the open run for a saved one.
   * @param hash the history entry's hash, if reached by Back or Forward
   */
  backTo(run: Run, hash: string | null = null) {
    if (!this.saved.includes(run)) return;
    const { kept } = run;
    const lab = run.lab ?? this.#made(run);
    if (!lab) return;
    this.saved = this.saved.filter((each) => each !== run);
    this.#leave(hash === null ? "always" : "with-actions");
    lab.setLanguage(language());
    // A rebuilt run has new branch ids, so it gets a new serial number.
    this.#adopt(lab, toldOf(lab), run.lab ? { n: run.n } : {});
    if (run.lab && this.app.run.kept) this.app.run.kept.branches = kept.branches;
    else void this.restoreBranches(kept);
    this.app.address.enterLink(hash ?? run.hash, hash === null && run.hash !== location.hash ? { state: null, push: true } : {});
    this.title();
  }

  /** Rebuilds a saved run at its cursor. Returns null after reporting an error. */
  #made({ module, kept: { scenario, link, plan } }: Run): Lab | null {
    const sources = [link && { link }, plan && { plan, ...(scenario && { scenario }) }].filter((source) => source !== null);
    for (const [n, source] of sources.entries()) {
      const opened = this.app.wasm.instanceFor(module)?.open(source);
      if (opened?.ok) return opened.value;
      if (opened && n === sources.length - 1) this.app.caption.say(refusal(opened.error));
    }
    return null;
  }

  /** Restores the open run's tree of branches. */
  restoreBranches(stored: StoredTree) {
    return this.app.run.onceRunning(async () => {
      const [{ lab, n }, { instance }] = [this.app.run, this.app.wasm];
      if (lab && instance && stored.branches.size > 1)
        await branchRestorer.use(async ({ restoreBranches }) => {
          await tracked(restoreBranches(instance, this.app.run, this.app.caption, lab, stored));
          if (n === this.app.run.n) this.app.run.awaitsBranches = false;
          this.app.run.lab?.pauseOn("violation", this.app.settings.values.stopAtViolation);
        });
    });
  }
}

/** Whether a lesson's first action is right at any time. */
function isReadyToAct(lab: Lab) {
  const story = lab.story();
  return story?.next === "act" && !story.waits;
}

/** The name and the last action of a run that is being saved. */
function describe(lab: Lab, { title }: ScenarioText) {
  const changes = lab.changes().map(({ text }) => text);
  const last = currentBranchOf(lab)?.interventions.at(-1);
  return {
    name: changes.length > 0 ? t("the run with {changes}", { changes: list(changes) }) : title,
    kind: lab.kind().name,
    isUnchanged: changes.length === 0,
    actions: last ? t("{action} at {time}", { action: last.text, time: time(last.at_us) }) : t("no actions"),
  };
}

/** The scenario's texts, or generic ones. */
export function toldOf(lab: Lab): ScenarioText {
  const kind = lab.kind();
  switch (kind.name) {
    case "playground":
      return {
        ...(lab.scenario() ?? untold(lab, kind)),
        // The steps and the pace of a walkthrough no longer apply.
        ...(kind.playground.from_stop !== null && { steps: [], pace: lab.cursor().speed }),
        title: kind.playground.title,
        sentences: kind.playground.about,
      };
    case "recording":
      return { ...untold(lab, kind), ...recordingTexts(kind.program) };
    default:
      return lessonOf(lab, kind) ?? untold(lab, kind);
  }
}

/** The scenario's texts, without those that describe other settings or rules. A file may have no question or introduction. */
function lessonOf(lab: Lab, kind: RunKind): ScenarioText | null {
  const lesson = lab.scenario();
  if (!lesson) return null;
  const invitation =
    lesson.steps.length > 0 ? "" : t("Press Play to watch the run. You can add faults and requests at any time.");
  const texts = {
    ...lesson,
    checksum: lesson.id ? 0 : checksum(lab.plan().lesson ?? ""),
    question: lesson.question || t("What happens in this run?"),
    sentences: lesson.sentences || (lab.lessonParts()?.is_fix ? t("This is the lesson's second run.") : invitation),
  };
  const changes = lab.changes();
  // A task asks for changes.
  if (changes.length === 0 || TRAITS[kind.name].isTask) return texts;
  // The switches show their own positions, and the question stays.
  const position = lab.lessonParts()?.has_result && lab.lessonParts()?.switches;
  if (position) return { ...texts, prediction: null, sentences: `${positionOf(position).join(". ")}.` };
  if (changes.every(({ rule }) => rule))
    return {
      ...texts,
      prediction: null,
      sentences: t("You changed the rules of this run. Finish the steps to see which checks pass."),
    };
  return {
    ...texts,
    prediction: null,
    question: t("What happens with the changed settings?"),
    sentences: t("Settings changed. Unlike the scenario, this run has {changes}.", {
      changes: list(changes.map(({ text }) => text)),
    }),
  };
}

/** Each switch with its chosen option. */
export const positionOf = (switches: LessonSwitch[]) =>
  switches.flatMap(({ label, options, chosen }) => (chosen === null ? [] : `${label}: ${options[chosen]}`));

/** Texts for a run that belongs to no scenario. */
function untold(lab: Lab, kind: RunKind): ScenarioText {
  const { id: system, name: system_name, views } = lab.system();
  const texts = unchangedIntroduction(lab, kind);
  return {
    id: "",
    system,
    system_name,
    title: texts ? t("Playground") : t("Custom run"),
    question: t("What happens in this run?"),
    sentences:
      texts?.about ??
      t(
        "This run is not part of a scenario. Play it, send requests and add faults. The algorithm and the settings are under Details.",
      ),
    looks_for: "",
    steps: [],
    prediction: null,
    happened: "",
    next: [],
    sources: [],
    level: "first",
    minutes: 0,
    view: introductionOf(kind)?.view ?? views[0] ?? "cluster",
    pace: lab.cursor().speed,
    start_us: 0,
    end_us: lab.cursor().end_us,
    other_rules: false,
    hides_answers: false,
  };
}
