// The options that calls take, and names for sets of strings. The results are in rows.d.ts, which is generated.

/** Virtual time in microseconds. */
export type Microseconds = number;
export type StepKind = "event" | "story";
/** Every system has `cluster` and `space-time`; others are what `SystemText.views` lists. */
export type ViewName = "cluster" | "log" | "leases" | "requests" | "plot" | "space-time" | "history" | string;

/** The result of every call that can fail. After an error, nothing has changed. */
export type Result<T> = { ok: true; value: T } | { ok: false; error: LabError };

/** Executes the code in a plan. Its methods must not call the lab. */
export interface Engine {
  /** Changes whenever the same code may give another run. */
  version: string;
  /** A run whose code is not accepted waits. */
  accepts(code: string): boolean;
  start(code: string): Program;
}

/** A compiled program. Its method must not call the lab. */
export interface ProgramFile {
  /** Whether it is a node that was written for Maelstrom. */
  readonly speaksMaelstrom?: boolean;
  /** Whether it saves nothing, and was written only for Maelstrom's faults. */
  readonly isDiskless?: boolean;
  start(): Program;
}

/** One node's code, from a start to the next crash. Inputs and answers are JSON, as for the Rust trait `Program`. */
export interface Program {
  answer(input: string): string;
  free(): void;
}

/** Passed to the `onPanic` callback before the instance stops. */
export interface PanicReport {
  message: string;
  scenario: string;
  seed: string;
  event: number;
  at_us: Microseconds;
  plan: object | null;
}

/** What `verifyScenario` may do. */
export interface VerifyOptions {
  /** Runs the code in the file, which needs an engine. Default: false. */
  run_code?: boolean;
  /** Skips a file with a search, or whose runs have more events. Default: no limit. */
  max_events?: number;
}

/** The texts of `makeLesson`. The lab fills in a title, a question and instructions that are missing or empty. */
export interface LessonForm {
  title?: string;
  question?: string;
  /** `right` is the number of the right answer, from 1. */
  prediction?: { question: string; answers: string[]; right: number } | null;
  /** The instruction of the first step, and of each other one with actions. */
  steps?: string[];
  /** The name of the step that begins at each stop. It goes before `steps`. */
  names?: string[];
  takeaway?: string;
  /** The view of the ending, and of each step without one. */
  view?: ViewName;
  /** The view of each step. */
  views?: ViewName[];
  /** The caption of each stop. */
  captions?: string[];
  /** The ending's explanation. The lab's own account follows it. */
  explanation?: string;
}

/**
 * `steps: true` adds the actions of the lesson's steps, at the same moments as `netsplit verify`. To find them, `open` simulates the
 * lesson once. It fails with `no-steps` for a challenge, a plan without a lesson, and a plan that already has actions.
 */
export type LabSource =
  | ({ scenario: string; seed?: number | bigint | string; plan?: object; steps?: boolean } & PlanChanges)
  | ({ plan: object; seed?: number | bigint | string; steps?: boolean } & PlanChanges)
  | ({ system: string; seed?: number | bigint | string; free_play?: boolean } & PlanChanges)
  | { link: Uint8Array };
/** Changes to a plan. A name that starts with `second.` belongs to the second run of a pair. */
export interface PlanChanges {
  /** A value is a number, a switch, a time such as `"5 s"`, or the name of a choice. */
  settings?: Record<string, number | boolean | string>;
  /** The ids of further broken rules. */
  mutants?: string[];
  servers?: number;
  clients?: number;
}
/** A node's name, its number from 0, or the role of a running node. */
export type NodeName = string | number;
/** An action as scenario files write it. The manual's page Actions explains the keys. */
export type WrittenAction =
  | { crash: NodeName } | { restart: NodeName } | { "restart-empty": NodeName } | { pause: NodeName } | { resume: NodeName }
  | { slow: { node: NodeName; service: string; queue: number } }
  | { cut: WrittenCut }
  | { heal: string[] } | { hold: string[] } | { release: string[] }
  | { channel: Record<string, unknown> } | "reset-channels"
  | { clog: { links: string[]; lasts: string } }
  | { "swizzle-clog": { nodes: NodeName[]; step: string; free: NodeName[] } }
  | { deliver: string } | { drop: string } | { duplicate: string } | { swap: [string, string] } | { choose: string }
  | { delay: { message: string; by: string } }
  | { "clock-jump": { node: NodeName; by: string } }
  | { "clock-rate": { node: NodeName; ppm: number } }
  | { disk: { node: NodeName; act: Record<string, boolean | number | string> } }
  | { request: { client: NodeName; ask: string; of?: NodeName } }
  | { system: { verb: string; node: NodeName; args?: number[]; text?: string } }
  | { traitor: { node: NodeName; lie: string; to?: NodeName[] } }
  | { "two-faces": { node: NodeName; second: NodeName[] } }
  | { "write-by-hand": NodeName }
  | { tell: { node: NodeName; lies?: Record<string, string> } };
export type WrittenCut =
  | { islands: NodeName[][] } | { isolate: NodeName } | { ring: NodeName[] } | { links: string[] }
  | { bridge: { bridge: NodeName; left: NodeName[]; right: NodeName[] } }
  | { "one-way": { from: NodeName[]; to: NodeName[] } };
/** A language code. Languages other than English must be added with `addLanguage`. */
export type Lang = "en" | "de";
export interface LabOptions { lang?: Lang }
/** What a reader asks for with one press. A text is a few words, such as `crash leader`. A node is a name, a role or a number. */
export type Intent =
  | string
  | { step: number }
  | { button: string }
  | { switch: string; node: string | number }
  | { partition: Cut }
  | { famous_failure: string; remedy?: boolean }
  | { undo: "experiment" }
  | { ask: Operation; client: string | number }
  | { actions: (Action | WrittenAction)[]; caption?: string; note?: string }
  | Action
  | WrittenAction;
/** The first three limit the reader, as in an embed. A request comes from `selected`, if it can. */
export interface PressOptions {
  from_us?: Microseconds;
  to_us?: Microseconds;
  actions?: string[] | null;
  selected?: number | null;
  is_by_host?: boolean;
  stays_paused?: boolean;
  waits_for_steps?: boolean;
  keeps_step_order?: boolean;
  keeps_caption?: boolean;
  asks_prediction?: boolean;
  asks_class?: boolean;
  backs_up?: boolean;
  /** The time on a recording's own clock, in whole milliseconds. See `advance`. */
  clock_ms?: number;
}
export type Cue =
  | number | "reset" | "play" | "resume" | "play-on" | "pause" | "before-step" | "stepped" | "quiet" | "story" | "everything"
  | "picture" | "linked-moment" | "violation" | "new-violation" | "skip-violations" | "retell" | "hurry" | "end-performance"
  | "play-to-event";
export interface CueOptions extends PressOptions { property?: string | undefined; text?: string | undefined; event?: number }
/** `event` is an index, and `property` names a violation at the cursor. The other fields are those of `Caption`. */
export interface PageCaption {
  text: string;
  event?: number | undefined;
  property?: string | undefined;
  at_us?: Microseconds | null;
  is_result?: boolean;
}
/** A link is null if the run does not fit into one. `link_there` is that of the `compared` branch. */
export interface Backup {
  plan: Plan;
  link: Uint8Array | null;
  link_there: Uint8Array | null;
  compared: number | null;
  /** They list no actions. */
  branches: Branch[];
  /** For each branch, the first earlier one with the same actions. */
  twins: (number | null)[];
}
export interface JobOptions { signal?: AbortSignal }
/** `onProgress` gets the results so far after each run. The seeds of each test begin with `firstSeed`, 1 by default. */
export interface TestOptions extends JobOptions { onProgress?: (report: TestReport) => void; firstSeed?: number }
/** With `until_us`, the cursor goes to the moved run's ending, or to that time if the run has none, but not beyond `limit_us`. */
export interface MoveOptions extends JobOptions { until_us?: Microseconds; limit_us?: Microseconds }
/** The range is that of the `Movable` by default. `samples`, 32 by default, does not count those that find the borders. */
export interface SweepOptions extends JobOptions {
  from_us?: Microseconds;
  to_us?: Microseconds;
  samples?: number;
  /** The time at which a run without a lesson's ending is judged. */
  until_us?: Microseconds;
  /** The latest time at which any run is judged, even if its ending comes later. */
  limit_us?: Microseconds;
  /** Gets the result so far, which always covers the whole range. */
  onProgress?: (sweep: Sweep) => void;
}
/** The range is the whole story by default, or a played run from its opening to the furthest time played on this branch. */
export interface SlidesOptions extends JobOptions, AlgorithmOption {
  from_us?: Microseconds;
  to_us?: Microseconds;
  /** The view of a played run. */
  view?: ViewName;
  /** The layout and the moved nodes of a played run, and the model of the History view. */
  paint?: Partial<PaintOptions>;
  /** At most four slides: the question, a turning point, the result, and a lesson's fix or takeaway. */
  summary?: boolean;
  /** Called as slides get done. */
  onProgress?: (progress: { done: number; total: number }) => void;
}
export interface AlgorithmOption {
  /** Adds the system's algorithm as a column beside the picture, with the deciding line lit. A system without one ignores it. */
  algorithm?: boolean;
}
/** A run that fails a test of an exercise, and the point at which it has failed. */
export interface FailingRun { plan: object; event: number; at_us: Microseconds; reason: string; line: number | null; error: string | null }
export interface RunUntilOptions extends JobOptions { limit_us?: Microseconds }

/** What `explore` searches for, and how. Without `property` and `until`, any new violation counts. */
export interface ExploreOptions {
  /** `guided`, the default, tries random runs. `systematic` tries every order of events within the bounds, shortest first, apart from its `gaps`. */
  method?: "guided" | "systematic";
  /** `start`, the default, drops your actions. */
  from?: "start" | "cursor";
  /** The id of the property to violate. */
  property?: string;
  /** The condition to reach, as in scenario files. */
  until?: string;
  /** Another number of servers; only from the start. */
  servers?: number;
  /** Systematic: the most states on a path, counting the start. There is no bound by default. */
  depth?: number | null;
  /** Systematic: the most crashes on a path. `explorable` has the default of this and the next bound. */
  crashes?: number;
  /** Systematic: the most lost messages on a path. */
  losses?: number;
  /** Systematic: the most terms, views or ballots above the highest at the start. There is no bound by default. */
  terms?: number | null;
  /** Systematic: whether states that differ only in the names of servers count as one. */
  symmetry?: boolean;
  /** Systematic: the most states to keep. The default and maximum is 5 million. */
  states?: number;
  /** Guided, only from the start: whether runs may have another size, settings and workload. */
  varies?: boolean;
  /** Guided: the first seed; 0 by default. */
  seed?: number | bigint | string;
  /** Guided: the number of seeds. Without it, the search ends only with a finding. */
  seeds?: number;
}

export type FaultKind = "crash" | "pause" | "cut" | "messages" | "clock" | "disk";

export type EventKind =
  | "started" | "delivered" | "timer-fired" | "persisted" | "write-failed" | "invoked"
  | "crashed" | "paused" | "resumed" | "lost" | "acted" | "missed";

/** Display options for a picture. Sizes are in logical pixels. */
export interface PaintOptions {
  width: number;
  height: number;
  /** Bitmap pixels for each logical pixel. */
  dpr?: number;
  theme?: "light" | "dark" | "forced";
  selected?: string | null;
  hover?: string | null;
  focus?: string | null;
  /** The node whose line of the algorithm is lit. It gets a ring. */
  deciding?: NodeId | null;
  /** Words such as `leader` or `minority`. The nodes that they name get rings. */
  pointed?: string | null;
  /** A playground's logs shrink to strips at the servers, if they have no room beside the ring. */
  beside_algorithm?: boolean;
  /** The sides of a partition that the user is drawing and has not yet applied. */
  islands?: NodeId[][] | null;
  /** Two points of the line along which a rift should open, as fractions (0 to 1) of width and height. */
  cut_line?: [x1: number, y1: number, x2: number, y2: number] | null;
  layout?: "ring" | "row" | "two-sites";
  /** Positions of nodes that the user dragged, as fractions (0 to 1) of width and height. */
  moved?: [NodeId, number, number][];
  /** Nodes that are selected together. */
  chosen?: NodeId[];
  /** The lie that the user has chosen for each receiver of a traitor's draft, and has not sent yet. */
  choices?: [NodeId, string][];
  /** The zoom (from 1) and the center point, as fractions (0 to 1) of width and height. */
  camera?: [number, number, number] | null;
  /** The first position of the log grid; the newest ones if it is null. */
  log_first?: number | null;
  /** How many rows of the log grid are scrolled off the top. */
  log_row?: number;
  history?: HistoryLook;
  /** The visible range in views with a time axis (leases, plot). If null or empty, each view chooses its own. */
  span?: [Microseconds, Microseconds] | null;
  reduced_motion?: boolean;
  /** Hides the chips for violated properties because the page shows them elsewhere. Broken rules are always shown. */
  verdicts_elsewhere?: boolean;
  /** The host shows the text of a walkthrough's stop, so the picture only marks its subjects. */
  callout_elsewhere?: boolean;
  /** Leaves the logs out of a cluster view. */
  without_logs?: boolean;
  /** `paint` leaves the background transparent. */
  transparent?: boolean;
  /** Draws the compared branch. */
  there?: boolean;
  /** The run of a pair to draw; by default the one with the focus. */
  run?: Which;
  /** Draws both runs of a pair side by side, with their names and results. */
  both?: boolean;
}

export type ConsistencyModel =
  | "linearizable" | "sequential" | "causal" | "read-your-writes" | "monotonic-reads" | "monotonic-writes" | "writes-follow-reads";
/** Only the first three have checks of their own. The others pass if the first does, and are otherwise unknown. */
export type IsolationLevel =
  | "strict-serializable" | "read-committed" | "read-uncommitted" | "strong-session-serializable" | "session-serializable"
  | "serializable" | "view-serializable" | "1SR" | "update-serializable" | "strong-snapshot-isolation"
  | "strong-session-snapshot-isolation" | "snapshot-isolation" | "parallel-snapshot-isolation" | "repeatable-read"
  | "forward-consistent-view" | "consistent-view" | "cursor-stability" | "prefix" | "causal-cerone" | "ROLA" | "read-atomic"
  | "monotonic-atomic-view" | "monotonic-snapshot-read" | "monotonic-view" | "strong-read-committed"
  | "strong-session-read-committed" | "strong-read-uncommitted" | "strong-session-read-uncommitted" | "PRAM";
/** A model that a history file can be judged against. */
export type HistoryModel = ConsistencyModel | "eventual" | "kafka" | IsolationLevel;
/** A field for the user's pattern in `TraceFile.verdict`, with the pattern's error or notice. */
export type PatternField = { key: string; label: string; example: string; problem: FindingRow | null };
/** A key-value map is a register per key. */
export type DataType = "register" | "counter" | "queue" | "set" | "lock" | "kafka";
/** What the History view shows. Without `from` and `up_to`: the evidence, or else the start of a file or the end of a run. */
export interface HistoryLook {
  /** For a run; `linearizable` by default. A file shows its last judgment. */
  model?: ConsistencyModel | null;
  /** The index of the first operation. */
  from?: number;
  /** The index of the last operation; may lie beyond the end. */
  up_to?: number;
  /** Leaves out the verdict and the caption. */
  lanes_only?: boolean;
}
export interface HistoryOptions {
  /** Detected by default. */
  data_type?: DataType | null;
  /** The content of every key at the start, written as in the file. */
  initial?: string | null;
  /** Written pairs are `[key value]`, even if no read names its key in the call. */
  keyed?: boolean;
  /** Orders calls and answers by their times instead of their lines. */
  by_time?: boolean;
  lang?: Lang;
}

/** A directed link: sender, receiver. */
export type Link = [NodeId, NodeId];

/** The format of ShiViz and GoVector, or one JSON object per line. */
export type TraceFormat = "shiviz" | "jsonl";
export interface TraceOptions {
  /** Defaults to `shiviz` if a parser is given. Otherwise it is detected from the first line, in any encoding. */
  format?: TraceFormat | null;
  /** The parser, if the file does not begin with one. In that case, pass the delimiter too. */
  parser?: string | null;
  delimiter?: string | null;
  /** The file's size in bytes, if known. */
  size?: number;
}

// ---- the space-time diagram

/** Display options for the diagram. Events are identified by their index on the branch, lanes by number. */
export interface SpaceTimeLook {
  width: number;
  height: number;
  dpr?: number;
  theme?: "light" | "dark" | "forced";
  /** The axis shows time in microseconds or the order of events. */
  axis?: "time" | "order";
  /** The window, in units of the axis; all if `to` is not greater than `from`. */
  from?: number;
  to?: number;
  /** How far the lanes are scrolled, pixels. */
  scroll?: number;
  hidden?: number[];
  collapsed?: boolean;
  /** Events below it are faint. */
  level?: Level;
  selected?: number | null;
  /** A second selected event: the chain between the two is drawn. */
  other?: number | null;
  hover?: number | null;
  lane?: number | null;
  found?: number[];
  minimap?: boolean;
  /** Draws the mandatory labels (broken rule, imported trace). Set it to false only if the page shows them next to the picture. */
  chips?: boolean;
}
export type SpaceTimeWay = "later" | "earlier" | "effect" | "cause" | "above" | "below";
/** A pattern: for each event its lane, in order; messages from one event of the list to a later one. */
export type SpaceTimeSought = { words: string } | { lanes: number[]; messages: [number, number][] };

/** The source of a diagram: a run, or an execution from an imported trace. */
export type SpaceTimeSource = Pick<
  Lab,
  | "spaceTimeRead" | "spaceTimeLanes" | "spaceTimePaint" | "spaceTimeSvg" | "spaceTimeTargets" | "spaceTimeHit" | "spaceTimeWalk"
  | "spaceTimeEvent" | "spaceTimeWhere" | "spaceTimeBetween" | "spaceTimeSearch" | "spaceTimeSearchOn" | "spaceTimeFound"
>;
