/** Virtual time in microseconds. */
export type Microseconds = number;
/** A node's number. */
export type NodeId = number;
/** Id of an event, a message in flight or an item that can happen next: `n0#12`, `n0>n1#3`, `n0.timer#1`. */
export type Id = string;
/** Level of detail. `protocol` includes `story`, and `everything` includes both. */
export type Level = "story" | "protocol" | "everything";
export type StepKind = "event" | "story";
/** Every system has `cluster` and `space-time`; others are what `SystemText.views` lists. */
export type ViewName = "cluster" | "log" | "leases" | "requests" | "plot" | "space-time" | "history" | string;

/** The result of every call that can fail. After an error, nothing has changed. */
export type Result<T> = { ok: true; value: T } | { ok: false; error: LabError };
export interface LabError {
  /** For programs: does not change with the language. */
  code: string;
  /** The name of an argument or the path to a value; may be empty. */
  place: string;
  message: string;
  /** May be empty. */
  hint: string;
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

export type LabSource =
  | { scenario: string; seed?: number | bigint | string; plan?: object }
  | { plan: object; seed?: number | bigint | string }
  | { system: string; seed?: number | bigint | string }
  | { link: Uint8Array };
/** A language code. Languages other than English must be added with `addLanguage`. */
export type Lang = "en" | "de";
export interface LabOptions { lang?: Lang }
export interface JobOptions { signal?: AbortSignal }
export interface RunUntilOptions extends JobOptions { limit_us?: Microseconds }
/** Limits on how many more timelines to try and how many more events to execute. With `property`, other violations are ignored. */
export interface SearchOptions extends JobOptions { runs?: number; events?: number; property?: string }

export type FaultKind = "crash" | "pause" | "cut" | "messages" | "clock" | "disk";
export interface ScenarioCard {
  id: string;
  system: string;
  system_name: string;
  title: string;
  question: string;
  looks_for: string;
  /** Phrases that people type to find it, in English. */
  keywords: string[];
  level: "first" | "second" | "deep";
  minutes: number;
  /** Its position among the scenarios recommended to newcomers, from 1. */
  start: number | null;
  mutants: string[];
  /** Ids of the properties that its broken rules violate. */
  falls: string[];
  /** Their names, in the same order. */
  falls_names: string[];
  /** The kinds of faults in its plan and steps. */
  faults: FaultKind[];
}
/** A section of the catalog, with the ids of its scenarios in order. */
export interface Shelf { id: string; name: string; scenarios: string[] }
/** `plan` is null if the file has errors. Lines and columns count from 1. */
export interface ScenarioFile {
  plan: object | null;
  diagnostics: { place: { file: string; path: string; line: number; column: number }; message: string; hint: string }[];
}
/** A setting, broken rule or fault that has no effect. */
export interface NoticeRow {
  /** Its path in a scenario file, such as `plan.faults[2]`. */
  path: string;
  /** The name of the setting or the id of the broken rule; null for a fault. */
  name: string | null;
  text: string;
  /** The change that it would need in a scenario file, in English; may be empty. */
  hint: string;
}
export interface ScenarioText {
  /** Empty for a lesson from a file. */
  id: string;
  system: string;
  system_name: string;
  title: string;
  question: string;
  sentences: string;
  looks_for: string;
  /** Instructions for the reader; `steps()` reports which are done. */
  steps: string[];
  /** `right` is a position in `answers`, from 0. */
  prediction: { question: string; answers: string[]; right: number } | null;
  happened: string;
  next: string[];
  sources: string[];
  level: "first" | "second" | "deep";
  minutes: number;
  view: ViewName;
  /** Virtual microseconds for each real millisecond. */
  pace: number;
  start_us: Microseconds;
  end_us: Microseconds;
  /** The run's broken rules differ from the scenario's, so `happened` does not describe it. */
  other_rules: boolean;
}
export interface SystemText {
  id: string;
  name: string;
  /** What it calls its epochs: `term`. */
  epoch_name: string;
  /** The recipient of a request that names no server. */
  asked: string;
  behaviour: number;
  messages: { name: string; class: "request" | "reply" | "oneway"; shape: "data" | "control" | "election" }[];
  timers: string[];
  /** The active broken rules. */
  broken: MutantRow[];
  verbs: string[];
  views: ViewName[];
  /** Descriptions of the views, in the same order. */
  view_texts: ViewText[];
  /** `key` is the name that requests and predicates use, in every language. */
  nodes: { id: NodeId; name: string; key: string; client: boolean }[];
}
/**
 * A view of the stage. `axis` is what it pans along: the stage, log positions, time, or time ahead of the cursor (unless
 * a span is given). `least_us` is the shortest time span that it can show.
 */
export interface ViewText { id: ViewName; name: string; axis: "stage" | "positions" | "time" | "ahead" | null; least_us: Microseconds }

/** What the symbols of a system's views mean (except the cluster's), and what its terms mean. */
export interface HelpText { legend: LegendRow[]; glossary: GlossaryRow[] }
export interface LegendRow { view: ViewName; symbol: string; text: string }
export interface GlossaryRow { term: string; text: string }

/** A system's breakable rules, settings and properties. */
export interface RulesText {
  properties: { id: string; name: string; about: string }[];
  mutants: MutantRow[];
  /**
   * A `name` ends in its unit: `_us`, `_ppm`, `_percent`. A range of 0 to 1 is a switch. `scope` says whether a node or a pair can have its
   * own value. `choices` names the values, from 0, if they have names.
   */
  settings: {
    name: string;
    default: number;
    min: number;
    max: number;
    label: string;
    /** May be empty. */
    about: string;
    scope: "all" | "node" | "pair";
    choices: string[];
  }[];
}

/** The rules of a core, cut out of the source that runs. */
export interface Excerpts {
  source: string;
  rules: RuleSource[];
}

/**
 * A rule in words and code. `about` marks code with backticks and emphasis with asterisks. `line` is the line number
 * of the signature, `head`. `right` is the correct body, and `wrong` has the body of each broken version.
 */
export interface RuleSource {
  name: string;
  topic: string;
  about: string[];
  sources: string[];
  line: number;
  head: string[];
  right: string[];
  wrong: { mutant: string; lines: string[] }[];
}

/**
 * A broken rule. `rule` is the function it replaces, `name` is a short label, and `about` says what it does instead.
 * `falls` is the property it violates, and `checked` says whether a live check covers it. None covers liveness.
 */
export interface MutantRow {
  id: string;
  rule: string;
  falls: string;
  checked: boolean;
  name: string;
  about: string;
  scenario: string;
  on: boolean;
}

/** Whether a run matches the link it was opened from. */
export interface Provenance {
  /** The version of the system's behavior that made the link. */
  behaviour: number;
  behaviour_here: number;
  expected: string;
  /** null until the run reaches the link's cursor. */
  actual: string | null;
  matches: boolean | null;
  /** On a mismatch, the event counts between which the runs start to differ; null if the link lacks that information. */
  same_until: number | null;
  differs_before: number | null;
  /** A description of the mismatch, if there is one. */
  text: string | null;
  /** A description of the rules that were corrected since the link was made, and that this run keeps in their old form; null if none. */
  keeps: string | null;
}

export interface Cursor {
  at_us: Microseconds;
  /** Number of executed events before the cursor. */
  event: number;
  events: number;
  end_us: Microseconds;
  branch: number;
  playing: boolean;
  /** Virtual microseconds for each real millisecond. */
  speed: number;
  /** Playback advances event by event instead of at a fixed speed. */
  by_event: boolean;
  /** Acting here continues the branch. */
  at_end: boolean;
  /** How far into the microsecond after `at_us`, 0 to 1. */
  fraction: number;
  /** A seek or a `runUntil` is under way. */
  busy: boolean;
}
/** A failure, and where it is. */
export interface Failure {
  branch: number;
  /** Seek to this event to see the failure. */
  event: number;
  at_us: Microseconds;
  /** The property's id, and its name. */
  property: string;
  name: string;
}
/** The progress of a search for a failure. */
export interface Searched {
  /** The number of timelines tried to their end. */
  runs: number;
  events: number;
  /** The faults injected in all timelines together, and the length of the longest timeline. */
  tried: { crashes: number; pauses: number; partitions: number; link_faults: number; disk_faults: number; ahead_us: Microseconds };
  found: Failure | null;
}
/** A minimized failure. */
export interface Shortest {
  failure: Failure;
  /** Your actions that the failure needs, and those that were dropped. */
  kept: string[];
  left_out: string[];
  runs: number;
  events: number;
}
/** A step to the next story event. */
export interface StoryStep {
  /** quiet: no more events are pending; limit: the limit was reached without a story event. */
  ended: "reached" | "quiet" | "limit";
  /** The event that was reached. */
  event: EventRow | null;
}
export interface TickResult {
  /** The picture may have changed. */
  moved: boolean;
  events: number;
  paused_by: "violation" | "step" | "goal" | "quiet" | null;
  /** The pause was triggered on the compared branch. */
  paused_there: boolean;
  /** This tick ran out of time before the cursor reached its target. */
  behind: boolean;
  /** The newest story event, if it changed since the last tick. In stores and pairs, the end of a user's request takes priority. */
  story: EventRow | null;
}

export interface EventRow {
  /** Index on the branch, from 0. */
  n: number;
  id: Id;
  at_us: Microseconds;
  /** What was executed: the message, the timer, the write, the operation, the action; null where there is none. */
  item: Id | null;
  node: NodeId | null;
  kind: EventKind;
  key: string;
  level: Level;
  text: string;
  rule: string | null;
  /** A key event, which captions prefer over others of its level. */
  weighty: boolean;
  /** The event is part of a leader election. */
  elects: boolean;
  notes: { key: string; level: Level; text: string; rule: string | null }[];
  cause_n: number | null;
}
/** What happened to a message: whether it was delivered or lost, where, when and in which event. */
export interface Fate { text: string; event: EventRow }
export type EventKind =
  | "started" | "delivered" | "timer-fired" | "persisted" | "write-failed" | "invoked"
  | "crashed" | "paused" | "resumed" | "lost" | "acted" | "missed";

export interface Branch {
  id: number;
  name: string;
  parent: number | null;
  /** Index of its first own event. */
  from_event: number;
  from_us: Microseconds;
  events: number;
  end_us: Microseconds;
  current: boolean;
  /** Your actions on this branch, in order. `missed` means that the action's target did not exist. */
  interventions: { n: number; at_us: Microseconds; action: Action; text: string; missed: boolean }[];
}
/** Where two branches diverge. They share their first `position` events. */
export interface Divergence { position: number; event_a: EventRow | null; event_b: EventRow | null; at_us: Microseconds; text: string }
/** The cursor on the compared branch. `there` is true once it has caught up with the current one; until then `at_us` is its progress. */
export interface Compared { branch: number; name: string; there: boolean; at_us: number; event: number; latest: EventRow | null }
/** A branch created from a link, and the event at the link's cursor. */
export interface Grafted { branch: number; event: number }
export interface Glance { latest: EventRow | null }
/**
 * `done` counts the actions applied, and `event` belongs to the last one. During a comparison, `refused` says why nothing was done
 * on the current branch, and `there` is the result on the other.
 */
export interface Acted {
  done: number;
  branched: boolean;
  branch: number;
  event: EventRow | null;
  refused: string | null;
  there: { branched: boolean; refused: string | null } | null;
}

/** One run of a plan that has two. */
export type Which = "first" | "second";
export interface RunSummary {
  run: Which;
  name: string;
  /** One line on how it works; may be empty. */
  about: string;
  /** The number of violated properties. */
  violated: number;
  broken: MutantRow[];
  tally: { id: string; label: string; value: number | null; text: string }[];
  /** Whether its history is linearizable; null if the system has no History view. */
  standing: StandingRow | null;
  featured: FeaturedSetting[];
}
/** A setting that the system offers beside the run's name. `value` is a position in `choices`. */
export interface FeaturedSetting { name: string; label: string; value: number; choices: string[] }
export interface Difference { at_us: Microseconds; event: number; text: string }

export interface Field { key: string; label: string; value: string }
export interface NodeRow {
  id: NodeId;
  name: string;
  client: boolean;
  role: { key: string; name: string; letter: string };
  epoch: number | null;
  status: "running" | "crashed" | "paused" | "halted" | "not-started";
  /** Queue length and capacity; null if the node is not slow. */
  queue: [number, number] | null;
  wall_skew_us: number;
  rate_ppm: number;
  fields: Field[];
  timers: { name: string; item: Id; due_us: Microseconds; set_us: Microseconds; main: boolean }[];
  /** `conflict` is the first position at which another running node holds a different entry. */
  log: { first: number; last: number; committed: number; applied: number; conflict: number | null } | null;
  peers: { node: NodeId; next: number; matched: number; inflight: number }[];
  votes: NodeId[];
  disk: { intact: number; damaged: number; unsynced: number };
  spoken: string;
}
export interface MessageRow {
  id: Id;
  from: NodeId;
  to: NodeId;
  kind: number;
  kind_name: string;
  sent_us: Microseconds;
  /** null while it is held or queued. */
  due_us: Microseconds | null;
  lost: boolean;
  copy: boolean;
  waiting: boolean;
  delayed: boolean;
  count: number;
  size_bytes: number;
  epoch: number | null;
  faint: boolean;
  answer: boolean | null;
  fields: Field[];
  spoken: string;
}
export interface LinkRow {
  from: NodeId;
  to: NodeId;
  cut: boolean;
  clogged_until_us: Microseconds | null;
  held: boolean;
  /** Requests, replies, one-way messages. */
  loss_ppm: [number, number, number];
  duplicate_ppm: number;
  reorder_ppm: number;
  delay_us: [Microseconds, Microseconds] | null;
  spoken: string;
}
export interface CutRow { cut: Cut; spoken: string }
export interface EntryRow {
  index: number;
  epoch: number;
  label: string;
  state: "appended" | "committed" | "applied";
  conflict: boolean;
  spoken: string;
}
export interface Mark {
  at_us: Microseconds;
  event: number;
  shape: "epoch" | "commit" | "fault" | "violation" | "intervention" | "difference";
  label: string;
}
/** The contents of the time bar. An end is null if the period still lasts at the end of the branch. */
export interface TimeBar {
  /** Leaders and lock holders. `hue` is 1 to 4, and `labels` are alternatives, longest first. */
  roles: { from_us: Microseconds; to_us: Microseconds | null; hue: number; labels: string[] }[];
  partitions: [Microseconds, Microseconds | null][];
  commits_us: Microseconds[];
  marks: { at_us: Microseconds; shape: "fault" | "violation" | "intervention" | "difference"; label: string }[];
}
export interface OperationRow {
  client: NodeId;
  name: string;
  n: number;
  process: number;
  request: string;
  invoked_us: Microseconds;
  returned_us: Microseconds | null;
  outcome: "ok" | "fail" | "unknown" | "pending";
  response: string | null;
}
export interface VerdictRow {
  property: string;
  name: string;
  status: "holds" | "violated" | "unknown";
  text: string;
  witness: { at_us: Microseconds; event_n: number | null; events: number[]; nodes: NodeId[]; indexes: number[] } | null;
}
/**
 * `until` is the predicate that completes the step, as `runUntil` takes it. `action` performs the step in the current state;
 * it is null if no action can, or if the step is only to watch.
 */
export interface StepState {
  done: boolean;
  text: string;
  until: string;
  action: Action | null;
  /** It is this step's turn, and its action has yet to be taken. */
  due: boolean;
  /** When the step was given up, if `until` did not come true in time. Only a run with a modified plan gives steps up. */
  missed_us: Microseconds | null;
}
/** A setting, or a broken or corrected rule, with its value in this run. */
export interface Change { rule: boolean; featured: boolean; text: string }
export interface EnabledRow { item: Id; due_us: Microseconds; kind: EventKind; node: NodeId; text: string }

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
  /** The sides of a partition that the user is drawing and has not yet applied. */
  islands?: NodeId[][] | null;
  layout?: "ring" | "row" | "two-sites";
  /** Positions of nodes that the user dragged, as fractions (0 to 1) of width and height. */
  moved?: [NodeId, number, number][];
  /** Nodes that are selected together. */
  chosen?: NodeId[];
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
  /** Draws the compared branch. */
  there?: boolean;
  /** The run of a pair to draw; by default the one with the focus. */
  run?: Which;
  /** Draws both runs of a pair side by side, with their names and results. */
  both?: boolean;
}
export interface Target { id: string; label: string; x: number; y: number; width: number; height: number }

export type ConsistencyModel =
  | "linearizable" | "sequential" | "causal" | "read-your-writes" | "monotonic-reads" | "monotonic-writes" | "writes-follow-reads";
/** A key-value map is a register per key. */
export type DataType = "register" | "counter" | "queue" | "set" | "lock";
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
export interface StandingRow {
  model: ConsistencyModel;
  status: "passes" | "violated" | "unknown";
  /** Whether the system promises this model or one that implies it. Otherwise it is only measured. */
  promised: boolean;
  /** `not linearizable`. */
  verdict: string;
  /** The reason for the verdict. */
  sentence: string;
}
export interface HistoryOperation {
  /** Its place in the order of calls, from 0. */
  index: number;
  client: string;
  /** `write x = 1`. */
  label: string;
  outcome: "ok" | "fail" | "unknown";
  /** The line of the call in the file. */
  line: number | null;
  /** Client, label, times, lines and part in the verdict. */
  text: string;
}
export interface HistoryPage {
  /** The length of the history. */
  operations: number;
  caption: string;
  shown: HistoryOperation[];
  /** Left, top, width and height of each shown operation. */
  boxes: [number, number, number, number][];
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
export interface HistoryContents {
  /** Null if the file is unusable. */
  data_type: DataType | null;
  /** The error that makes the file unusable, or else notices about what was assumed. */
  findings: FindingRow[];
}
export interface HistoryReport {
  model: ConsistencyModel;
  status: "passes" | "violated" | "unknown";
  verdict: string;
  sentence: string;
  /** The length of the history. */
  operations: number;
  /** The operations that contradict each other; at most the last 50. */
  evidence: HistoryOperation[];
  /** The operations that wrote what those returned; at most the last 50. */
  sources: HistoryOperation[];
  /** How many operations the two lists leave out. */
  unlisted: number;
  /** False if the evidence may contain operations that it does not need. */
  minimal: boolean;
  /** The search reached its limit, so more `steps` may decide. */
  exhausted: boolean;
}

/** How many nodes are running, paused, down (crashed or halted) or not started, and whether there is a partition. */
export interface Census { running: number; paused: number; down: number; not_started: number; cut: boolean }
/** The visible log positions and rows. `newest` is the value of `first` when the view shows the newest entries. */
export interface LogPart { first: number; last: number; newest: number; row: number; rows: number; of: number }

/** A directed link: sender, receiver. */
export type Link = [NodeId, NodeId];
export type Cut =
  | { islands: NodeId[][] }
  | { bridge: { bridge: NodeId; left: NodeId[]; right: NodeId[] } }
  | { ring: NodeId[] }
  | { "one-way": { from: NodeId[]; to: NodeId[] } }
  | { isolate: NodeId }
  | { links: Link[] };
/**
 * An operation that clients support. It takes `least` to `most` numbers and names a key or a server. With `target`, you can choose the recipient.
 * A request form starts with the `usual` operation and asks for its `numbers`.
 */
export interface Ask { verb: string; least: number; most: number; names_server: boolean; target: boolean; usual: boolean; numbers: AskedNumber[] }
/** `usual` is the initial value: a number, `new` (a value that no request has written yet) or `last` (the last value sent). */
export interface AskedNumber { name: string; usual: number | "new" | "last" }
/**
 * `warning` says why the server will not respond now. If a partition is in the way, `other_client` is a client that it does not
 * affect, and `moves` are the actions that move this client to the server's side.
 */
export interface Route { warning: string | null; other_client: NodeId | null; moves: Action[] }
/** An active fault. Healing all links ends it if it is a `cut`. */
export interface FaultRow { spoken: string; cut: boolean }
/** A list of switches in the system's own terms, offered in the toolbar of `view`. */
export interface Board { id: string; view: ViewName; title: string; about: string }
export interface SwitchGroup { name: string; status: string; switches: Switch[] }
export interface Switch {
  label: string;
  /** What a click does now, as an item in the menus of `nodes`. */
  command: string;
  on: boolean;
  nodes: NodeId[];
  /** An action for `act`, or fields that replace those of `plan()` in a new run. Null while it cannot be switched. */
  change: { action: Action } | { plan: object } | null;
}
export interface Operation { verb: string; key: string; args: number[]; target?: NodeId | null }
export interface ChannelRule {
  select: { from?: NodeId[]; to?: NodeId[]; class?: "request" | "reply" | "oneway" | null; kind?: number | null };
  set: {
    delay_us?: [Microseconds, Microseconds] | null;
    loss_ppm?: number | null;
    duplicate_ppm?: number | null;
    reorder_ppm?: number | null;
    reorder_us_max?: Microseconds | null;
  };
}
/** Everything that can be done to a world. */
export type Action =
  | { crash: NodeId }
  | { restart: { node: NodeId; empty: boolean } }
  | { pause: NodeId }
  | { resume: NodeId }
  | { slow: { node: NodeId; service_us: Microseconds; queue: number } }
  | { cut: Cut }
  | { heal: Link[] }
  | { channel: ChannelRule }
  | "reset-channels"
  | { clog: { links: Link[]; for_us: Microseconds } }
  | { "swizzle-clog": { nodes: NodeId[]; step_us: Microseconds; free_order: number[] } }
  | { hold: Link[] }
  | { release: Link[] }
  | { message: { message: Id; act: "deliver" | "drop" | "duplicate" | { delay: Microseconds } | { swap: Id } } }
  | { clock: { node: NodeId; act: { jump: number } | { rate: number } } }
  | {
      disk: {
        node: NodeId;
        act:
          | { fsync: [Microseconds, Microseconds] }
          | { "lose-unsynced": number }
          | { "torn-tail": number }
          | { corrupt: number }
          | { misdirect: number }
          | { full: boolean };
      };
    }
  | { request: { client: NodeId; operation: Operation } }
  | { choose: Id }
  /** Reseeds all later random choices with a whole number below 2^32. */
  | { redraw: number };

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
/** A summary of an imported trace file. */
export interface TraceText {
  /** Part of the file was unusable or inconsistent. */
  partial: boolean;
  /** Largest execution first. Each host comes with its number of events. */
  executions: { name: string; events: number; left_out: number; hosts: [string, number][]; partial: boolean }[];
  findings: FindingRow[];
  unlisted: number;
}
export interface FindingRow {
  code: string;
  weight: "error" | "notice";
  /** The name of its file, if several were read. */
  file?: string;
  /** From 1; 0 if the finding concerns the whole file or a pattern that was passed separately. */
  line: number;
  column: number;
  excerpt: string;
  message: string;
  /** What was expected. */
  hint: string;
}
export interface TraceEventRow {
  n: number;
  host: string;
  host_n: number;
  /** The name of its file, if several were read. */
  file?: string;
  line: number;
  at_us: Microseconds | null;
  text: string;
  /** Time since the first event; negative if the hosts' clocks disagree. */
  since_us: number | null;
  clock: [string, number][];
  fields: [string, string][];
  /** Its direct causes on other hosts. */
  parents: number[];
  before: number | null;
}

/** What the lines of a log show about one property. */
export interface TraceCheckRow {
  property: string;
  status: "passes" | "violated" | "unknown";
  title: string;
  text: string;
  evidence: TraceEventRow[];
}

/** The execution that a diagram event belongs to (0 is the first, 1 the compared one), and its index in that trace. */
export interface TraceOrigin { side: 0 | 1; n: number }
/** How two executions differ. Events that are in both may still have different causes. */
export interface TraceDiff {
  names: [string, string];
  /** Where they differ first, or that they do not. */
  text: string;
  differences: number;
  same: number;
  only: [number, number];
  otherwise: number;
  /** Hosts that only one has. */
  hosts: [string[], string[]];
  /** A host differs so much that some matching events may have been missed. */
  rough: boolean;
}
/** A stretch of a host where the executions differ: its event indexes in each trace, and its first event in the diagram. */
export interface TraceDifference {
  n: number;
  text: string;
  host: string;
  otherwise: boolean;
  events: [number[], number[]];
  event: number | null;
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
/** `drawn`: how many events can be drawn so far. `compared`: progress of the branch comparison in thousandths; 1000 if there is none. */
export interface SpaceTimeRead { read: number; all: number; drawn: number; compared: number }
export interface SpaceTimeLane { name: string; kind: "server" | "client" | "process"; events: number }
export interface SpaceTimePainted {
  /** The full range of the axis. */
  from: number;
  to: number;
  /** Where the window lies in the picture, pixels. */
  left: number;
  right: number;
  by_time: boolean;
  detail: "single" | "marks" | "density";
  /** False while paths through hidden lanes are still being computed; paint again. */
  whole: boolean;
}
export interface SpaceTimeHit {
  kind: "event" | "message" | "lane" | "minimap" | "place";
  /** For a message, the event in which it ends. */
  event: number | null;
  lane: number | null;
  /** The position along the axis. */
  place: number | null;
  /** The number of events before that position. */
  n: number | null;
  text: string;
}
export type SpaceTimeWay = "later" | "earlier" | "effect" | "cause" | "above" | "below";
export interface SpaceTimeEvent {
  n: number;
  lane: number | null;
  text: string;
  place: number;
  /** The vector timestamp: per lane, how many events happened before this one, counting itself. Empty if it is on no lane. */
  stamp: number[];
  past: number;
  future: number;
  heard: number[];
  sent: number[];
}
/** An event's position along the axis and in the picture; `x` and `y` are null if its lane is not drawn. */
export interface SpaceTimeWhere { place: number; x: number | null; y: number | null }
export interface SpaceTimeBetween {
  /** The causal relation of the first event to the second. */
  relation: "same" | "before" | "after" | "concurrent";
  chain: number[];
  messages: number;
  /** The relation in a sentence. */
  text: string;
}
/** A pattern: for each event its lane, in order; messages from one event of the list to a later one. */
export type SpaceTimeSought = { words: string } | { lanes: number[]; messages: [number, number][] };
/** `undecided` counts the events at which the pattern search gave up because it was too expensive. */
export interface SpaceTimeSearch { read: number; all: number; found: number; undecided: number; done: boolean }
export interface SpaceTimeFound { index: number; events: number[]; text: string }
export interface SpaceTimeDiff { first: number | null; only_here: number; only_there: number }

/** The source of a diagram: a run, or an execution from an imported trace. */
export type SpaceTimeSource = Pick<
  Lab,
  | "spaceTimeRead" | "spaceTimeLanes" | "spaceTimePaint" | "spaceTimeSvg" | "spaceTimeTargets" | "spaceTimeHit" | "spaceTimeWalk"
  | "spaceTimeEvent" | "spaceTimeWhere" | "spaceTimeBetween" | "spaceTimeSearch" | "spaceTimeSearchOn" | "spaceTimeFound"
>;
