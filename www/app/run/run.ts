/** The open run: its Lab, its texts, and a backup outside the wasm that survives a trap. */

import type { Module } from "../../base/download/modules.ts";
import { fill } from "../../base/language.ts";
import type {
  Action,
  ActionKind,
  Backup,
  Branch,
  Cued,
  Given,
  Lab,
  Plan,
  ProgramRow,
  Provenance,
  RunKind,
  ScenarioText,
  SystemText,
  VerdictRow,
  Which,
} from "../../netsplit.js";
import type { Frames } from "../frames.ts";
import { Stopped } from "../wasm/instance.ts";
import type { Again } from "../wasm/recovery.ts";
import type { Comparison } from "./comparison.ts";
import { introductionOf, TRAITS } from "./kinds.ts";
import { Limits } from "./limits.ts";
import { isRecorded, type Recording } from "./recording.ts";

export type Kept = {
  /** Empty for a run without a scenario. */
  scenario: string;
  seed: string;
  link: Uint8Array | null;
  /** The fallback for the link. */
  plan: Plan | null;
  event: number;
  branch: number;
  /** The last state of each branch, by id. */
  branches: Map<number, KeptBranch>;
};

export type KeptBranch = { name: string; link: Uint8Array | null; place?: BranchPlace | undefined };

/** Where a branch forks, and how far it has been played. `source` is the branch from which to make it again. */
export type BranchPlace = Pick<Branch, "from_event" | "from_us" | "events" | "end_us"> & { source: number | null };

export type Failure = {
  error: unknown;
  kept: Kept | null;
  loading: boolean;
  /** Where to reopen the run once the wasm loads. */
  where?: Again;
  /** How many other runs and traces were open. */
  runs?: number;
  traces?: number;
};

/** `run` is set in a pair. */
export type Verdict = VerdictRow & { run?: Which };

/** Interval between crash backups during playback. */
const KEEP_MS = 2000;

export class OpenRun {
  lab: Lab | null = null;
  /** The wasm module that opened it. */
  module: Module = null;
  failure: Failure | null = null;
  /** The active branch comparison. */
  comparing: Comparison | null = null;
  /** The backup. */
  kept: Kept | null = null;
  /** The scenario's texts. */
  scenario: ScenarioText | null = null;
  /** The page that is still loading opens with a lesson. */
  kind: RunKind = { name: "lesson", is_made: false };
  traits = TRAITS.lesson;
  /** Set if the run has a typed starting point. */
  given: Given | null = null;
  /** The views that can hide their answers. */
  questionViews: string[] = [];
  /** See `Look.hideAnswers`. */
  hidesAnswers = false;
  #actionKinds: ActionKind[] = [];
  #keptAt = 0;
  /** The run's serial number. Distinguishes runs with the same name. */
  n = 0;
  /** The system's description, including its broken rules. */
  system: SystemText | null = null;
  /** True for a run opened from a file or with changed rules. */
  hasNoAddress = false;
  /** Whether the replay matches the shared run. Null unless opened from a link. */
  provenance: Provenance | null = null;
  /** True for a run from a link with actions. */
  hasSharedActions = false;
  /** Whether the branches from before a reload have yet to be restored. */
  awaitsBranches = false;
  /** Whether the plan has a second run. */
  isPair = false;
  /** Whether playback has asked the user for the turn at the cursor. */
  asked = false;
  /** The run of a pair that the Lab's rows describe. */
  focus: Which = "first";
  /** An embed's limits. They apply to every run that it opens. */
  embedLimits = new Limits();
  /** False in an embed that keeps the reader in its scenario. */
  allowsLinks = true;
  #limits: Limits | null = null;
  /** The code that the servers run, if the system takes any. */
  program: ProgramRow | null = null;
  /** Set instead of `program` for a recording of `netsplit test`. */
  recording: Recording | null = null;
  /** The name of the file that the run was opened from. */
  file: string | null = null;
  /** Whether the Lab shows a move that is not kept yet. Nothing saves or reports such a run. */
  isPreview = false;
  /** The number of previews so far. Those of one move share a branch id. */
  previews = 0;
  /** Leads the reader to *Run*. */
  askForRun = () => {};
  /** The views for which the user's code has shown nothing yet. */
  #emptyViews: string[] = [];
  #postponed = new WeakMap<Lab, (() => unknown)[]>();

  constructor(private readonly frames: Frames) {}

  /** Whether the run is a playground whose setup the reader may change. */
  get hasSetup() {
    return Boolean(this.playground?.controls.length) && this.limits.isFree;
  }

  /** Reads what stays the same throughout a run, until the language changes. */
  describe() {
    const lab = this.need();
    const program = lab.program();
    [this.program, this.recording] = isRecorded(program) ? [null, program] : [program, null];
    this.system = lab.system();
    this.kind = lab.kind();
    this.traits = TRAITS[this.kind.name];
    // A scenario file may tell a lesson about a recording.
    if (this.recording) this.traits = { ...this.traits, allowsActions: false };
    // The texts of these runs cannot do without their verdicts.
    const tellsAnswers = program || this.traits.isTask || this.traits.panel === "walkthrough";
    this.questionViews = tellsAnswers ? [] : lab.questionViews();
    this.#actionKinds = lab.actionKinds();
    const given = lab.given();
    this.given = given?.text ? given : null;
  }

  /** The texts and the setup controls of a playground. */
  get playground() {
    return this.kind.name === "playground" ? this.kind.playground : null;
  }

  /** Whether this is a lesson from *Make a lesson*. */
  get isMadeLesson() {
    return this.kind.name === "lesson" && this.kind.is_made;
  }

  /** Whether the run is there only for the reader's own actions. */
  get invitesActions() {
    return introductionOf(this.kind) !== null;
  }

  /** The names of the actions of all systems that act on these things, or on any. */
  actionNames(...families: ActionKind["family"][]) {
    const kinds = this.#actionKinds.filter(({ family }) => families.length === 0 || families.includes(family));
    return kinds.flatMap(({ names }) => names);
  }

  get offersRepairs() {
    return this.#actionKinds.some(({ repairs }) => this.limits.offers(...repairs));
  }

  /** Withholds the views for which a new run's code has shown nothing yet. A change of language must not hide them again. */
  hideEmptyViews() {
    this.#emptyViews = this.program ? this.need().emptyViews() : [];
  }

  /** The embed's limits, and those of a recording or of a challenge at the cursor. */
  get limits() {
    if (!this.lab || this.failure) return this.embedLimits;
    if (!this.traits.allowsActions) return new Limits(this.embedLimits.from_us, this.embedLimits.to_us, []);
    return (this.#limits ??= this.embedLimits.within(this.lab.challenge()));
  }

  /** Whether the limits allow these actions as one press. */
  allows(actions: Action[]) {
    return this.limits.offersAll || this.need().admits(actions, { actions: this.embedLimits.actions });
  }

  /** Whether to offer links to other scenarios. An embed's limits were chosen for its own. */
  get offersLinks() {
    return this.allowsLinks && this.limits.isFree;
  }

  get playing() {
    return this.lab !== null && this.failure === null && this.lab.cursor().playing;
  }

  /** Whether the run is paused until the user sends a traitor's message. */
  get waits() {
    return this.lab !== null && this.failure === null && !this.playing && (this.lab.turn()?.waits ?? false);
  }

  /** Whether the servers run a compiled file instead of code. */
  get hasProgramFile() {
    return typeof this.program?.file === "string";
  }

  /** Whether the run stays at its start until the reader lets its code run. */
  get awaitsRun() {
    return this.lab !== null && Boolean(this.program?.waits);
  }

  /** Like `awaitsRun`, and leads the reader to *Run* if so. */
  needsRun() {
    if (this.awaitsRun) this.askForRun();
    return this.awaitsRun;
  }

  /** The work that restores a waiting run's cursor and branches. */
  get postponed() {
    return this.#postponed.get(this.need()) ?? [];
  }

  /** Does the work now, or after *Run* if the run waits for that. */
  async onceRunning(work: () => unknown) {
    if (this.awaitsRun) this.#postponed.set(this.need(), [...this.postponed, work]);
    else await work();
  }

  /** The ids of the views. A pair has those of both systems. */
  get views() {
    return this.system?.view_texts.map(({ id }) => id) ?? [];
  }

  /** Whether the reader can choose one of the views. A link or a lesson may open it even before that. */
  offersView(view: string) {
    return !this.#emptyViews.includes(view) && !this.omits(view) && !this.withholds(view);
  }

  /** Whether the view would show answers that are hidden. */
  withholds(view: string) {
    return this.hidesAnswers && !this.questionViews.includes(view);
  }

  /** Whether a playground leaves out the view, the panel of switches or the quick button with this id. */
  omits(id: string) {
    return this.kind.name === "playground" && this.kind.omitted.includes(id);
  }

  /** Whether a long task is running. */
  get busy() {
    return this.lab !== null && this.failure === null && this.lab.cursor().busy;
  }

  /** A key for the run and its branch. */
  get branchKey() {
    return `${this.n} ${this.lab?.cursor().branch} ${this.previews}`;
  }

  /** The same with the event at the cursor. */
  get place() {
    return `${this.branchKey} ${this.need().cursor().event}`;
  }

  /** Returns the Lab. A run must be open. */
  need() {
    if (!this.lab) throw new Stopped("no run is open");
    return this.lab;
  }

  /** The words of the run's mode for a term of the page, or null if the usual words apply. */
  term(id: string, args?: Parameters<typeof fill>[1]) {
    const template = this.lab?.term(id);
    return template ? fill(template, args) : null;
  }

  /**
   * The run or the cursor moved.
   * @param cued the result of the call that moved it, if that has one
   */
  moved(cued?: Cued) {
    this.#limits = null;
    this.asked = false;
    if (this.kept) this.kept.event = (cued?.cursor ?? this.need().cursor()).event;
    this.#followFocus(cued ? cued.focus : this.need().focus());
    this.#followEmptyViews();
    this.frames.changed("moment");
  }

  setFocus(run: Which) {
    if (run !== this.focus && this.lab?.setFocus(run).ok) this.moved();
  }

  /** The Lab moves the focus itself when it pauses at a violation. */
  #followFocus(focus: Which | null) {
    this.isPair = focus !== null;
    if (this.focus === (focus ?? "first")) return;
    this.focus = focus ?? "first";
    this.system = this.need().system();
    this.frames.changed("look", "panel");
  }

  /** Offers a view once the code has shown something for it. It stays after seeking back, so that the tabs do not move. */
  #followEmptyViews() {
    if (this.#emptyViews.length === 0) return;
    const empty = this.need().emptyViews();
    if (empty.length >= this.#emptyViews.length) return;
    this.#emptyViews = empty;
    this.frames.changed("look");
  }

  /** The verdicts, of both runs in a pair. */
  verdicts(): Verdict[] {
    const { lab } = this;
    if (!lab?.focus()) return lab?.verdicts() ?? [];
    return (["first", "second"] as const).flatMap((run) => lab.verdictsOf(run).map((verdict) => ({ ...verdict, run })));
  }

  /**
   * Backs up the user's actions as a plan and, if they fit, as a link.
   * @param backup the Lab's backup, if a call has just returned it
   */
  keepPlan(backup?: Backup) {
    const { kept } = this;
    if (this.isPreview) return;
    // A recording is large, and never changes.
    if (kept && this.recording) kept.plan ??= this.need().plan();
    else if (kept) keep(kept, backup ?? this.need().backup());
    this.#keptAt = performance.now();
  }

  /** Continues the run in another Lab, which has these branches. */
  replaceLab(lab: Lab, branches: Kept["branches"]) {
    const old = this.need();
    this.lab = lab;
    lab.hideAnswers(this.hidesAnswers);
    old.free();
    if (this.kept) this.kept.branches = branches;
    this.moved();
    this.keepPlan();
    this.frames.changed("open", "branches", "look");
  }

  keepPlanIfDue() {
    if (performance.now() - this.#keptAt >= KEEP_MS) this.keepPlan();
  }
}

/** Only the current and the compared branch can have new actions. */
function keep(kept: Kept, backup: Backup) {
  kept.link = backup.link;
  kept.plan = backup.plan;
  for (const branch of backup.branches) {
    const { id, name, current } = branch;
    if (current) kept.branch = id;
    const link = current ? backup.link : id === backup.compared ? backup.link_there : kept.branches.get(id)?.link;
    if (link !== undefined) kept.branches.set(id, { name, link, place: placeOf(branch, backup.twins[id] ?? null) });
  }
}

/** @param twin an earlier branch with the same actions */
function placeOf({ parent, from_event, from_us, events, end_us }: Branch, twin: number | null): BranchPlace {
  return { source: twin ?? parent, from_event, from_us, events, end_us };
}
