// Generated from the Rust types: NETSPLIT_REWRITE=1 cargo test declarations

/** The result of the user's actions. */
export interface Acted {
  /** The number of actions applied. */
  done: number;
  branched: boolean;
  branch: number;
  /** The event of the last action. */
  event: EventRow | null;
  /** During a comparison, the reason why nothing was done on the current branch. */
  refused: string | null;
  /** The result on the compared branch. */
  there: {
    branched: boolean;
    refused: string | null;
  } | null;
}

/** Everything that the plan, the nemesis or the user can do to a world. `redraw` takes a new seed below 2^32. */
export type Action = {
  "crash": NodeId;
} | {
  "restart": {
    /** The node to restart. */
    node: NodeId;
    /** Whether the node loses its disk. */
    empty: boolean;
  };
} | {
  "pause": NodeId;
} | {
  "resume": NodeId;
} | {
  "slow": {
    /** The node to slow down. */
    node: NodeId;
    /** Time per message, microseconds. */
    service_us: Microseconds;
    /** How many messages may wait. */
    queue: number;
  };
} | {
  "cut": Cut;
} | {
  "heal": Array<[NodeId, NodeId]>;
} | {
  "channel": ChannelRule;
} | "reset-channels" | {
  "clog": {
    /** The directed links to stall. */
    links: Array<[NodeId, NodeId]>;
    /** Duration of the stall, microseconds. */
    for_us: Microseconds;
  };
} | {
  "swizzle-clog": {
    /** The nodes, in the order in which they stall. */
    nodes: Array<NodeId>;
    /** Time between two steps, microseconds. */
    step_us: Microseconds;
    /** The order of freeing, as positions in `nodes`. */
    free_order: Array<number>;
  };
} | {
  "hold": Array<[NodeId, NodeId]>;
} | {
  "release": Array<[NodeId, NodeId]>;
} | {
  "message": {
    /** The message's id: its link and sequence number. With the number 4294967295, `drop` applies to all messages on the link. */
    message: Id;
    /** What to do with it. */
    act: "deliver" | "drop" | "duplicate" | {
      "delay": number;
    } | {
      "swap": Id;
    };
  };
} | {
  "clock": {
    /** The node that owns the clocks. */
    node: NodeId;
    /** The jump or drift to apply. */
    act: {
      "jump": number;
    } | {
      "rate": number;
    };
  };
} | {
  "disk": {
    /** The node that owns the disk. */
    node: NodeId;
    /** The disk fault to apply. */
    act: {
      "fsync": [number, number];
    } | {
      "lose-unsynced": number;
    } | {
      "torn-tail": number;
    } | {
      "corrupt": number;
    } | {
      "misdirect": number;
    } | {
      "full": boolean;
    };
  };
} | {
  "request": {
    /** The client that sends the request. */
    client: NodeId;
    /** The operation to perform. */
    operation: Operation;
  };
} | {
  "choose": Id;
} | {
  "redraw": number;
} | {
  "system": {
    /** One of the verbs that the system declares. */
    verb: string;
    /** The node that the action is about. */
    node: NodeId;
    /** At most 8 numbers, whose meaning depends on the verb. */
    args: Array<number>;
    /** At most 16 KB of text, whose meaning depends on the verb. Most verbs take none. */
    text?: string;
  };
} | {
  "traitor": {
    /** The server that lies. */
    node: NodeId;
    /** What it does. */
    act: {
      "behave": {
        /** `truth`, `silent`, or the id of one of the system's lies. */
        lie: string;
        /** The nodes that hear the lie. An empty list means all; for an equivocation, the later half of the other servers. */
        to: Array<NodeId>;
      };
    } | {
      "split": Array<NodeId>;
    } | "write" | {
      "tell": Array<[NodeId, string]>;
    };
  };
} | "stop-drawing";

/** A variant of an action, for controls and limits. */
export interface ActionKind {
  /** What it acts on. */
  family: "nodes" | "messages" | "links" | "partitions" | "time" | "disks" | "order" | "other";
  /** Its names in scenario files. */
  names: Array<string>;
  /** The names of the actions that can repair it. */
  repairs: Array<string>;
}

/** A fault at the cursor. */
export interface ActiveFault {
  /** Tells it from the other faults while it lasts, in any language. */
  id: string;
  /** The sentence about it. */
  text: string;
  /** Whether the switches and sliders already show it. */
  has_control: boolean;
  /** Ends it. */
  repair: Press;
}

/** A system's algorithm under a run's settings and broken rules. */
export interface AlgorithmRow {
  system: string;
  /** The first screen. */
  handlers: Array<HandlerRow>;
  /** The lines of rarer features, and those that can be broken but need another setting. */
  folded: Array<HandlerRow>;
}

/** All that the page loads for one system's algorithm, apart from the functions' code. */
export interface AlgorithmTexts {
  /** Pairs of a key and its text. */
  texts: Array<[string, string]>;
  sources: Array<{
    line: string;
    /** The functions that run it. Each is `FILE#NAME`, with a path from the system's `core/`. */
    rust: Array<string>;
    /** The translated citation. */
    paper: string;
  }>;
}

/** A kind of request that clients accept. */
export interface Ask {
  /** The operation, such as `put`. */
  verb: string;
  /** Minimum number of numeric arguments. */
  least: number;
  /** Maximum number of numeric arguments. */
  most: number;
  /** Whether its key names a server. */
  names_server: boolean;
  /** Whether the user can choose the target server. */
  target: boolean;
  /** Whether the request form preselects it. */
  usual: boolean;
  /** The numeric arguments that the request form asks for. */
  numbers: Array<AskedNumber>;
}

/** A numeric argument of a request. */
export interface AskedNumber {
  /** The label in the request form. */
  name: string;
  /** The initial value: a number, `new` (a value that no request has written yet) or `last` (the last value sent). */
  usual: "new" | "last" | number;
}

/** A panel of switches that a toolbar button opens. */
export interface Board {
  /** The argument for `switches`. */
  id: string;
  /** The view whose toolbar offers it. */
  view: ViewName;
  /** The label of its button. */
  title: string;
  /** A description of what its switches do. */
  about: string;
}

/** A branch. */
export interface Branch {
  /** Unique within the session; 0 is the original. */
  id: number;
  /** The display name. */
  name: string;
  /** The id of the branch that it forked from. */
  parent: number | null;
  /** Index of its first own event. */
  from_event: number;
  /** The time of the fork, microseconds. */
  from_us: Microseconds;
  /** Number of events executed on it, the parent's included. */
  events: number;
  /** The furthest time played on it. */
  end_us: Microseconds;
  /** True for the branch with the cursor. */
  current: boolean;
  /** The user's actions on the branch, in order. */
  interventions: Array<{
    /** Identifies the action on its branch. */
    n: number;
    /** Virtual time, microseconds. */
    at_us: Microseconds;
    /** The action in the form that `act` takes. */
    action: Action;
    /** The action's display text. */
    text: string;
    /** True if the action had no effect because its target was missing. */
    missed: boolean;
  }>;
}

/** A broken version of a line. */
export interface BrokenLineRow {
  /** The id of the broken rule. */
  mutant: string;
  text: string;
  /** Whether it replaces the right line in this run. */
  is_on: boolean;
}

/** The sentence below the picture. */
export interface Caption {
  text: string;
  /** The event that it tells. */
  event: EventRow | null;
  /** The violation that it tells. */
  verdict: VerdictRow | null;
  /** The time that it is about, if it describes the state of the run. */
  at_us: Microseconds | null;
  /** Whether it is a famous failure's result, which the panel shows. Only screen readers get it from the caption. */
  is_result: boolean;
}

/** A challenge, and its result at the cursor. */
export interface Challenge {
  /** `solved`; `open` while there is time; `missed` after the time limit; `forbidden` if the run breaks the challenge's rules. */
  status: "open" | "solved" | "missed" | "forbidden";
  /** The result as a sentence. */
  sentence: string;
  /** The time at which the challenge was solved, microseconds. */
  solved_us: Microseconds | null;
  /** The time limit, microseconds. */
  end_us: Microseconds;
  /** The names of the allowed actions. */
  may: Array<string>;
  /** The actions to offer at the cursor. */
  offers: ChallengeOffers;
  /** The number of actions that count. */
  actions: number;
  /** The limit on actions. */
  actions_max: number | null;
  /** The number of switches that were moved. */
  changes: number;
  /** The limit on moved switches. */
  changes_max: number | null;
  /** The hints, from the slightest to the strongest. */
  hints: Array<string>;
  /** How the attempt on this branch ended, once it was played to the goal or the time limit. It stays while the cursor is earlier. */
  result: ChallengeResult | null;
  /** The parts of the goal at the moment of `result`, or else at the cursor. Empty if the run breaks the rules. */
  parts: Array<ChallengePart>;
}

/** The actions that a challenge still allows, by their names in scenario files. */
export interface ChallengeOffers {
  /** Includes those in `once`. Empty at the limit on actions. */
  names: Array<string>;
  /** The actions that are allowed one more time. */
  once: Array<string>;
  /** Whether `cut` includes a heal directly before it. */
  cut_heals: boolean;
}

/** A part of a challenge's goal. */
export interface ChallengePart {
  text: string;
  /** Unknown until the attempt has ended. */
  met: boolean | null;
  /** Its number; empty if the run has none. */
  figure: string;
  /** The words that follow that number. */
  figure_label: string;
  /** Why it was met or missed; may be empty. */
  reason: string;
}

/** The end of an attempt at a challenge. */
export interface ChallengeResult {
  status: "solved" | "missed" | "forbidden";
  sentence: string;
}

/** A setting or rule in which a run differs from its scenario. */
export interface Change {
  /** True for a broken or corrected rule, false for a setting. */
  rule: boolean;
  /** True for a setting that the page offers beside the run's name. */
  featured: boolean;
  /** Its name and its value in this run. */
  text: string;
}

/** A channel setting for some messages. Later rules win, field by field. */
export interface ChannelRule {
  /** The messages that the rule applies to. */
  select: {
    /** Senders to match; empty means all. */
    from?: Array<NodeId>;
    /** Receivers to match; empty means all. */
    to?: Array<NodeId>;
    /** Requests, replies or one-way messages only. */
    class?: "request" | "reply" | "oneway" | null;
    /** Number of one message kind in the system's table. */
    kind?: number | null;
  };
  /** The channel settings that it overrides. */
  set: {
    /** Minimum and maximum delay, microseconds. */
    delay_us?: [number, number] | null;
    /** Loss probability, parts per million. */
    loss_ppm?: number | null;
    /** Duplication probability, parts per million. */
    duplicate_ppm?: number | null;
    /** Reordering probability, parts per million. */
    reorder_ppm?: number | null;
    /** Maximum extra delay of a reordered message, microseconds. */
    reorder_us_max?: number | null;
  };
}

/** One thing that a traitor can tell a receiver. */
export interface Choice {
  /** The id of the lie. */
  lie: string;
  /** The lie's name. */
  name: string;
  /** The name with the asserted value: `Another request: B`. */
  text: string;
  /** The value's hue, 1 to 4. */
  hue: number | null;
  /** True if the message needs another node's signature. */
  forged: boolean;
}

/** An action that the user can take. Unlike a `Switch`, it has no state. */
export interface Command {
  /** The menu item: `Redrive Fraud queue`. */
  label: string;
  /** A few words on what it would affect, or the reason why it is disabled; may be empty. */
  note: string;
  /** Whether it can be used at the cursor. The lab disables it if the node that handles its action is not running. */
  enabled: boolean;
  /** The node whose menu offers it. Another node may handle its action. */
  node: NodeId;
  /** The action for `act`. */
  action: Action;
}

/** Commands of one kind, such as a redrive of each queue. The page offers several as a menu, and a single one directly. */
export interface CommandGroup {
  /** A name that does not change with the language. */
  id: string;
  /** The title of its menu or dialog. */
  title: string;
  /** Whether it has a toolbar button of its own, where there is room for one. If no group has, the usual buttons stay, and one more opens all groups. */
  featured: boolean;
  /** If set, the text of each action is an event pattern. The user first edits it, and tests it against this JSON event. */
  sample_event: string | null;
  /** The commands, in display order. */
  commands: Array<Command>;
}

/** The compared branch at its own cursor. */
export interface Compared {
  /** The branch's id. */
  branch: number;
  /** The display name. */
  name: string;
  /** True if the branch has caught up with the main cursor's time. */
  there: boolean;
  /** The time that the branch has reached, microseconds. */
  at_us: Microseconds;
  /** Number of executed events before that time. */
  event: number;
  /** The newest story event before that time. */
  latest: EventRow | null;
}

/** A finding in words. */
export interface Counterexample {
  /** The id of the violated property; null if the goal is a condition. */
  property: string | null;
  /** The heading, such as `Election Safety is violated`. */
  title: string;
  /** The checker's sentence, or the time at which the condition is met. */
  verdict: string;
  /** The cluster's size, the broken rules, and the settings that differ from their defaults, as short phrases. */
  setup: Array<string>;
  /** The story of the run, oldest first. The last step reaches the goal. */
  steps: Array<FindingStep>;
}

/** The built-in lessons in teaching order. */
export interface Course {
  /** The ids of a few lessons across the tracks, for a short introduction. The page does not list them. */
  tour: Array<string>;
  /** The tracks, in teaching order. */
  tracks: Array<Track>;
  /** The systems' playgrounds, the featured ones first. */
  playgrounds: Array<PlaygroundEntry>;
  /** The ids of the scenarios that lists leave out. They still open. */
  unlisted: Array<string>;
  /** The ids of former walkthroughs. Finishing one counts for its card's `parent`. */
  replaced: Array<string>;
}

/** What the page should show after a cue, a frame or a press. */
export interface Cued {
  /** The new caption; null if the previous one stays. */
  caption: Caption | null;
  /** Whether a playground's picture has moved on from a routine caption, which stays until it has been read. */
  is_overtaken: boolean;
  /** Whether a frame or the performance of a step has changed the picture. */
  has_moved: boolean;
  /** Whether a frame has ended in a pause. */
  has_paused: boolean;
  /** Whether playback was asked to go on. */
  has_resumed: boolean;
  /** Whether time does not go on, because a lesson's step is due. */
  is_held: boolean;
  /** Whether the reader must take a traitor's turn first. */
  asks_turn: boolean;
  /** The step whose button the narrator has pressed. */
  performed: Performed | null;
  /** The cursor afterward. */
  cursor: Cursor;
  /** The focused run of a pair. */
  focus: Which | null;
}

/** The cursor's position. */
export interface Cursor {
  /** Virtual time, microseconds. */
  at_us: Microseconds;
  /** Number of executed events before the cursor. */
  event: number;
  /** Number of events executed on this branch. */
  events: number;
  /** The furthest time played on this branch, microseconds. */
  end_us: Microseconds;
  /** Id of the current branch. */
  branch: number;
  /** Whether `tick` moves the cursor. */
  playing: boolean;
  /** Virtual microseconds for each real millisecond. */
  speed: number;
  /** True while playing one event at a time; `speed` is then ignored. */
  by_event: boolean;
  /** True if the cursor is at the end of the branch, so that an action does not fork it. */
  at_end: boolean;
  /** The fraction of a microsecond past `at_us`, 0 to 1; for drawing only. */
  fraction: number;
  /** True while a seek or a *run until* is in progress, or the compared branch is catching up. */
  busy: boolean;
}

/** The shape of a partition: which directed links are cut. */
export type Cut = {
  "islands": Array<Array<NodeId>>;
} | {
  "bridge": {
    /** The node in the middle. */
    bridge: NodeId;
    /** The nodes on side A. */
    left: Array<NodeId>;
    /** The nodes on side B. */
    right: Array<NodeId>;
  };
} | {
  "ring": Array<NodeId>;
} | {
  "one-way": {
    /** The nodes whose messages are dropped. */
    from: Array<NodeId>;
    /** The nodes that no longer receive their messages. */
    to: Array<NodeId>;
  };
} | {
  "isolate": NodeId;
} | {
  "links": Array<[NodeId, NodeId]>;
};

/** An active partition. */
export interface CutRow {
  /** The partition in the form that actions take. */
  cut: Cut;
  /** The accessible label. */
  spoken: string;
}

/** An event, and the line that has decided it. */
export interface DecisionRow {
  event: EventRow;
  /** The earlier event that has caused it. */
  cause: EventRow | null;
  /** The lit line; null if no line decides the event, as with a crash. */
  line: LineRow | null;
  /** The ids of the other lines that took part. */
  marked: Array<string>;
  /** The name of the deciding node; empty if the event happened at none. */
  node_name: string;
  /** That node's hue in the picture, 1 to 4. */
  hue: number | null;
  /** The node, the values and the outcome. Without a line, it is the event's sentence. */
  text: string;
  /** A second sentence; may be empty. */
  detail: string;
  /** Whether a broken version of the line has decided, instead of the right one. */
  is_broken: boolean;
  /** For a violation, the index of the first event in which the right line would have decided otherwise. */
  first_deviation: number | null;
}

/** The slides of a run. */
export interface Deck {
  /** The title of the whole deck. */
  title: string;
  /** A sentence or two for a title page. */
  about: string;
  /** The earliest time of a slide. */
  from_us: Microseconds;
  /** The latest time of a slide. */
  to_us: Microseconds;
  /** The number of slides in that range. */
  count: number;
  /** Their times. A shorter range of a played run has those within it, and a first and a last slide of its own. */
  moments_us: Array<number>;
  /** Empty if there are more than 60. */
  slides: Array<Slide>;
}

/** One error. */
export interface Diagnostic {
  /** The location of the error. */
  place: {
    /** The file's name, or empty. */
    file: string;
    /** The path to the value, e.g. `plan.faults[2].at`; empty if unknown. */
    path: string;
    /** Line from 1; 0 if it is not known. */
    line: number;
    /** Column from 1, in characters: of the line, or of the value itself while the line is not known. 0 if it is not known. */
    column: number;
  };
  /** The error message. */
  message: string;
  /** A suggested fix; may be empty. */
  hint: string;
}

/** The first request with different results in the two runs. */
export interface Difference {
  /** The time of the later of the two results, microseconds. */
  at_us: Microseconds;
  /** Index of that event. */
  event: number;
  /** One sentence with both results. */
  text: string;
}

/** The point at which two branches first differ. */
export interface Divergence {
  /** Number of events that they share. */
  position: number;
  /** The first branch's event at that position, if it has been played. */
  event_a: EventRow | null;
  /** The second branch's event at that position, if it has been played. */
  event_b: EventRow | null;
  /** The time of the earlier of the two events, microseconds. */
  at_us: Microseconds;
  /** A sentence about the difference, which names the branches by their letters. */
  text: string;
}

/** The step whose button takes its actions now. */
export interface DueStep {
  /** Its index. */
  step: number;
  /** Whether the button first goes back to the step's moment. */
  is_late: boolean;
}

/** A pending event that can be triggered now. */
export interface EnabledRow {
  /** The id to pass in the action `{choose: item}`. */
  item: Id;
  /** The time at which it is due, microseconds. */
  due_us: Microseconds;
  /** The kind of event it will be. */
  kind: EventKind;
  /** The node at which it happens. */
  node: NodeId;
  /** Describes the pending event. */
  text: string;
}

/** What a completed lesson says about its run. */
export interface Ending {
  /** The number of events before the ending. */
  event: number;
  /** The time of the ending, microseconds. */
  at_us: Microseconds;
  /** True if the lesson's explanation and the answer to its prediction are true of this run. */
  as_written: boolean;
  /** The index of the written result that is true of this run instead. */
  result: number | null;
  /** True if no text is true of this run because of the reader's own actions, so that starting over leads to one. */
  off_path: boolean;
  /** The short explanation; empty if none is written for this run. */
  summary: Array<Array<Phrase>>;
  /** The conclusion in one line; empty if none is written for this run. */
  takeaway: string;
  /** The lesson's own outcome in a few words; may be empty. */
  verdict: string;
  /** True if that is the lesson's bad outcome. */
  harm: boolean;
  /** One sentence on what was measured. */
  measured: string;
  figure: EndingFigure | null;
  /** A sentence on the action that came at another time than in the lesson; empty if none did. */
  moved: string;
  /** True if such a run does no harm, but fails a check that matters. */
  warning: boolean;
}

/** A part of a lesson's decisive number. */
export interface EndingBar {
  text: string;
  /** A count, or microseconds. */
  length: number;
  hue: number | null;
}

/** A lesson's decisive number. */
export interface EndingFigure {
  text: string;
  /** The words that follow it. */
  label: string;
  /** Its parts, or the whole as one bar. There are none unless it is a quantity that the verdict quotes, or there is no verdict. */
  bars: Array<EndingBar>;
  /** The run of a pair in which it is measured. */
  run: Which;
}

/** An entry of a log. */
export interface EntryRow {
  /** The log index, from 1. */
  index: number;
  /** The term, ballot or view in which the entry was created. */
  epoch: number;
  /** A short form of the command. */
  label: string;
  /** `appended`, `committed`, `applied`. */
  state: "appended" | "committed" | "applied";
  /** True if another running node holds a different entry at this index. */
  conflict: boolean;
  /** The accessible label. */
  spoken: string;
}

/** An executed event. */
export interface EventRow {
  /** The event's index on the branch, from 0. */
  n: number;
  /** The event's id, serialized as text. */
  id: Id;
  /** Virtual time, microseconds. */
  at_us: Microseconds;
  /** The id of the message, timer, write, operation or action that was executed, if there is one. */
  item: Id | null;
  /** The node at which the event happened, if any. */
  node: NodeId | null;
  /** The kind of event, e.g. `delivered`. */
  kind: EventKind;
  /** Key of the headline in the catalog, e.g. `raft.becomes-leader`. */
  key: string;
  /** The level of detail at which the text is shown. */
  level: Level;
  /** The headline. */
  text: string;
  /** The protocol rule that made the decision, if any. */
  rule: string | null;
  /** A key event, which captions prefer to others of the same level. */
  weighty: boolean;
  /** Whether the event is part of a leader election. */
  elects: boolean;
  /** The notes made during the event. */
  notes: Array<{
    /** Key in the catalog. */
    key: string;
    /** The level of detail at which the text is shown. */
    level: Level;
    /** The rendered, translated sentence. */
    text: string;
    /** The protocol rule that made the decision, if any. */
    rule: string | null;
  }>;
  /** Index of the event that caused it, where that is known. */
  cause_n: number | null;
}

/** A task for the reader's code. In its texts, backticks enclose code. */
export interface Exercise {
  goal: string;
  hints: Array<string>;
  messages: Array<TaskMessage>;
  /** The id of the built-in lesson that explains the idea. */
  follows: string | null;
  /** The id of the exercise whose code the reader may go on with. */
  continues: string | null;
  /** The rules that the code must follow. `[text](#ID)` is a link to a built-in lesson. */
  rules: Array<string>;
  /** The starting code. */
  code: string;
  /** The tests, before any run. */
  tests: Array<TestResult>;
  /** The number of messages per operation that the code must stay below. */
  messages_limit: number | null;
}

/** What the reader did in a lesson besides its steps. */
export interface Experiment {
  /** The sentence that names the actions: `You also crashed A1.` */
  text: string;
  /** The actions, oldest first. */
  actions: Array<Action>;
  /** The time of the first action, microseconds. */
  from_us: Microseconds;
  /** True if the actions came after the lesson's ending. */
  after_ending: boolean;
  /** One sentence on the run at the cursor. It is empty unless the lesson is stuck, or the actions came after its ending. */
  measured: string;
  /** The action that ends the latest of the faults that are still active. */
  repair: Action | null;
  /** The repair's name; empty if there is none. */
  repair_text: string;
  /** True if the lesson is stuck, and the repair gets it going again. */
  repair_leads_on: boolean;
}

/** The choices for a search of a run, with the default bounds. */
export interface Explorable {
  /** The number of servers in the run. */
  servers: number;
  /** The usual values for the option `servers`, in order. Empty if the number follows from the settings. */
  sizes: Array<number>;
  /** The system's word for an epoch, such as `term`; null if the option `terms` bounds nothing. */
  epoch: string | null;
  /** The default of this option. By default, the depth and the terms have no bound. */
  crashes: number;
  losses: number;
  symmetry: boolean;
}

/** What a search has covered so far. */
export interface Explored {
  /** The number of new states at each depth, from 1. Those beyond `complete_depth` may be incomplete. */
  levels: Array<number>;
  /** The greatest depth at which all states were checked. The search is complete to that depth only if it has no `gaps`. */
  complete_depth: number;
  /** The number of distinct states. A guided search counts the protocol states of each seed separately. */
  states: number;
  /** The number of steps that a systematic search has taken, including those to known states. */
  steps: number;
  /** The number of nodes whose renamings count as one state. */
  interchangeable: number;
  /** Whether a systematic search has no client request in any of its runs. */
  is_without_requests: boolean;
  /** What this plan can do and a systematic search does not try. With a gap, a shorter or unfound run may exist. */
  gaps: Array<SearchGap>;
  /** The number of seeds that are done, from the shard's first. */
  seeds: number;
  /** The number of runs of those seeds. */
  runs: number;
  /** The number of events in those runs. */
  events: number;
  /** The number of faults in those runs. */
  faults: number;
  /** Whether the goal was reached and the finding is being made ready. */
  is_shrinking: boolean;
  /** Why the search has ended, if it has. */
  end: SearchEnd | null;
  /** Whether the search has neither found a run nor covered all that was asked: it was stopped, ran out of memory, or has gaps. */
  is_undecided: boolean;
}

/** The line of the code that is closest to a failed check. */
export interface FailedLine {
  /** The line of the code, from 1. */
  line: number;
  /** The check's sentence. */
  text: string;
}

/** A property violation and its place in the session. */
export interface Failure {
  /** The id of the branch with the violation. */
  branch: number;
  /** Number of events up to and including the violating event. Seek here to show it. */
  event: number;
  /** Virtual time, microseconds. */
  at_us: Microseconds;
  /** The property's id. */
  property: string;
  /** The property's name. */
  name: string;
}

/** A failure that a playground can show with one press. */
export interface FamousFailure {
  /** The argument for `rehearse`. */
  id: string;
  /** Its name. */
  title: string;
  /** What to do, and what to look for. */
  question: string;
  /** The id of the lesson on the same subject. */
  lesson: string;
  /** The label of its remedy, if it has one. */
  remedy: string | null;
  /** Whether it has a button. Otherwise, only its address opens it. */
  is_listed: boolean;
}

/** A famous failure's run, ready to be played. */
export interface FamousFailureRun {
  /** The playground's plan, with the famous failure's settings and actions. */
  plan: Plan;
  /** The view that shows the point. */
  view: ViewName;
  /** Virtual time at which to start playing. */
  start_us: Microseconds;
  /** Virtual time at which the point is made. */
  end_us: Microseconds;
  /** The steps, in order. */
  steps: Array<FamousFailureStep>;
  /** What the run shows at its end. */
  result: string;
  /** The run of a pair that its last callout is about. */
  focus: Which;
  /** The amount of harm by then, if the famous failure has a remedy. */
  harm: number | null;
}

/** A step of a famous failure's run. */
export interface FamousFailureStep {
  /** Virtual time of its actions. */
  at_us: Microseconds;
  /** What they do. */
  text: string;
}

/** The outcome of a message that is no longer in flight. */
export interface Fate {
  /** A sentence that says where and when the message was delivered or lost. */
  text: string;
  /** The event that delivered or lost the message. */
  event: EventRow;
}

/** The faults at the cursor, and the controls that start and end them. */
export interface FaultBoard {
  /** The switches. */
  rows: Array<FaultSwitchRow>;
  /** Whether each row is a node. Otherwise each row is a kind of fault. */
  by_node: boolean;
  /** Whether the cluster is so large that only one node has switches. */
  is_partial: boolean;
  /** The delay and the loss of all links, where they matter. */
  sliders: Array<FaultSlider>;
  /** The first 20 active faults. */
  faults: Array<ActiveFault>;
  /** The number of further active faults. */
  unlisted: number;
}

/** An active fault. */
export interface FaultRow {
  /** A sentence that describes the fault. */
  spoken: string;
  /** True if healing all links ends the fault. */
  cut: boolean;
}

/** A quantity of all links. */
export interface FaultSlider {
  /** Its name: `Delay`. */
  label: string;
  /** Its values in ascending order, including the present one. */
  stops: Array<SliderStop>;
  /** The index of the present value. */
  chosen: number;
}

/** One fault of one node. */
export interface FaultSwitch {
  /** `down`, `paused`, `cut-off`, `skewed`, or a name that the system gives. */
  kind: string;
  /** The node that has the fault. */
  node: NodeId;
  /** Its name within the row: `S1` or `Crashed`. */
  label: string;
  /** Its whole name: `S1: Crashed`. */
  spoken: string;
  /** A sentence that explains this kind of fault. */
  about: string;
  /** Whether the fault is active. */
  on: boolean;
  /** The action that turns it on, as scenario files name it. */
  needs: string;
  /** Flips it. */
  press: Press;
}

/** The switches of one node, or of one kind of fault. */
export interface FaultSwitchRow {
  /** The row's heading. */
  name: string;
  /** The switches, in display order. */
  switches: Array<FaultSwitch>;
}

/** A setting with named values that the system offers beside the run's name. */
export interface FeaturedSetting {
  /** The setting's name in plans. */
  name: string;
  /** The display name. */
  label: string;
  /** The current value, as an index into `choices`. */
  value: number;
  /** The names of its values, from 0. */
  choices: Array<string>;
}

/** A labeled value of a node or a message. */
export interface Field {
  /** Key in the catalog. */
  key: string;
  /** The label. */
  label: string;
  /** The value as shown. */
  value: string;
}

/** A new value of a shown field. */
export interface FieldChangeRow {
  /** Virtual time, microseconds. */
  at_us: Microseconds;
  /** The index of the event; null in a part of a very long run whose trace was dropped. */
  event_n: number | null;
  /** The JSON, abridged if it is long. It is empty if the server no longer shows the field. */
  value: string;
}

/** A page of the changes of one shown field, up to the furthest moment that was played. */
export interface FieldChanges {
  /** At most 10 changes, oldest first. The field's first value counts as one. */
  changes: Array<FieldChangeRow>;
  /** The number of changes before them. */
  earlier: number;
  /** The number of all changes. */
  total: number;
  /** The number of changes up to the cursor. */
  passed: number;
}

/** The names that a page can use for a figure's sliders and outputs. */
export interface FigureNames {
  /** The settings and broken rules, with their values in this run. */
  settings: Array<NamedSetting>;
  /** The measured numbers that have a name. */
  outputs: Array<string>;
  /** The fields that a node can have. */
  fields: Array<string>;
}

/** An error or notice about a file. */
export interface FindingRow {
  /** A stable code, such as `clock-gap`. */
  code: string;
  /** `error` or `notice`. */
  weight: "error" | "notice";
  /** The name of its file, if several were read. */
  file?: string;
  /** Line from 1; 0 if it concerns the whole file, or a pattern that was given separately. */
  line: number;
  /** Character from 1; 0 if it concerns the whole line. */
  column: number;
  /** The line, or the part of it around the column. */
  excerpt: string;
  /** The error message. */
  message: string;
  /** A hint about the expected input. */
  hint: string;
}

/** One numbered sentence of a finding. */
export interface FindingStep {
  /** The sentence. */
  text: string;
  /** The position to seek to: the number of events up to the end of the step. */
  event: number;
  /** Virtual time at that position, microseconds. */
  at_us: Microseconds;
  /** The node at which the step happens, if any. */
  node: NodeId | null;
}

/** The decision that the reader wants to see. */
export type Followed = "caption" | {
  "event": number;
} | {
  "node": NodeId;
} | {
  "line": {
    id: string;
    from: number;
  };
} | {
  "violation": string;
};

/** The form for a system's starting point: given logs, or a given diagram. */
export interface Given {
  /** The form's heading. */
  title: string;
  /** A line on how to write the text. */
  hint: string;
  /** A text to begin with. */
  example: string;
  /** This run's starting point, if it has one. */
  text: string | null;
  /** The view that shows the question. */
  view: ViewName;
  /** The time at which this run's whole question is in the picture. */
  start_us: Microseconds;
}

/** The answer to the question about a starting point. While answers are hidden, its texts only ask. */
export interface GivenAnswer {
  /** One line that stands alone: `S1, S2 or S3 can win`. */
  headline: string;
  /** The rest of the answer, in full sentences. */
  reason: string;
  /** A sentence about the selected server or event; may be empty. */
  caption: string;
  /** The label and the action of a button that puts the answer to the test. */
  trial: [string, Action] | null;
}

/** The state of another branch at the time of the cursor. */
export interface Glance {
  /** The newest story event there. */
  latest: EventRow | null;
}

/** A term of a system, from the text `glossary.<system>.<id>`, which reads `Term: Definition.` */
export interface GlossaryRow {
  /** The term. */
  term: string;
  /** The definition. */
  text: string;
}

/** A branch created from a link. */
export interface Grafted {
  branch: number;
  /** The number of events before the link's cursor. */
  event: number;
}

/** Nodes with the same job. */
export interface GroupRow {
  /** The display name, such as `Clients`. */
  name: string;
  /** Its members. */
  nodes: Array<NodeId>;
}

/** A heading with its lines. */
export interface HandlerRow {
  text: string;
  lines: Array<LineRow>;
}

/** What Help explains about a system. */
export interface HelpText {
  /** The symbols of all views except a ring of nodes, whose legend depends on the run. */
  legend: Array<LegendRow>;
  /** The system's terms, basic ones first. */
  glossary: Array<GlossaryRow>;
}

/** The verdict of a workload's check on a history. */
export interface HistoryCheck {
  /** The id of the property. */
  property: string;
  /** `passes`, `violated` or `unknown`. */
  status: "passes" | "violated" | "unknown";
  /** Whether the view marks any operation. */
  has_evidence: boolean;
  /** The property's name with its status. */
  verdict: string;
  /** The reason for the verdict. */
  sentence: string;
}

/** The result of reading a history file. */
export interface HistoryContents {
  /** null if the file is unusable. */
  data_type: DataType | null;
  /** The error that makes the file unusable, or else notices about what was assumed. */
  findings: Array<FindingRow>;
}

/** A fault that a history's nemesis injected. */
export interface HistoryFault {
  /** Its kind in the file's words, such as `partition`. */
  name: string;
  /** The line of its start. */
  line: number;
  /** The line of its end, unless it is never repaired. */
  end_line: number | null;
  /** Kind, targets, times and lines, on one line. */
  text: string;
}

/** An operation of a history. */
export interface HistoryOperation {
  /** Its place in the order of calls, from 0. */
  index: number;
  /** The client's name. */
  client: string;
  /** `write x = 1`. */
  label: string;
  /** `ok`, `fail` or `unknown`. */
  outcome: "ok" | "fail" | "unknown";
  /** The line of the call in the file. */
  line: number | null;
  /** Client, label, times, lines and part in the verdict, on one line. */
  text: string;
}

/** The content of one picture of the lanes. */
export interface HistoryPage {
  /** The length of the history. */
  operations: number;
  /** `Operations 1 to 12 of 480`. */
  caption: string;
  /** The visible operations, in the order of their calls. */
  shown: Array<HistoryOperation>;
  /** Left, top, width and height of each one's bar. */
  boxes: Array<[number, number, number, number]>;
  /** The visible faults of a file; at most 20 of each kind. */
  faults: Array<HistoryFault>;
  /** While the answers are hidden: `Is this history linearizable?` */
  question: string | null;
}

/** A verdict with its evidence. */
export interface HistoryReport {
  /** The name of the consistency model or isolation level, `eventual` or `kafka`. */
  model: ConsistencyModel | "eventual" | "kafka" | IsolationLevel;
  /** `passes`, `violated` or `unknown`. */
  status: "passes" | "violated" | "unknown";
  /** `not linearizable`. */
  verdict: string;
  /** The reason for the verdict. */
  sentence: string;
  /** The length of the history. */
  operations: number;
  /** The operations that contradict each other, in the order of their answers; at most the last 50. */
  evidence: Array<HistoryOperation>;
  /** The operations that wrote what those returned; at most the last 50. */
  sources: Array<HistoryOperation>;
  /** How many operations the two lists leave out. */
  unlisted: number;
  /** False if the evidence may contain operations that it does not need. */
  minimal: boolean;
  /** The search reached its limit, so a larger budget may decide. */
  exhausted: boolean;
  /** Likely causes of a violation that lie in the test or its record. */
  causes: Array<FindingRow>;
  /** The faults of a file that overlap the evidence and its sources; at most the last 20. */
  faults: Array<HistoryFault>;
}

/** An event, a message in flight or an armed item: (place, n). Ordered by place, then n: the order in which simultaneous items run. As text it names nodes by number: `n0#12` (at a node), `n0>n1#3` (on a link), `n0.timer#1`, `n3.work.1#0` (the other part of a client's workload), `plan#0`. Formats for people (JSON, the page) write that text; packed ones write the 64 bits. */
export type Id = string;

/** A published outage or test. */
export interface Incident {
  /** What happened. */
  report: string;
  /** The publisher and title of the original report. */
  source: string;
  /** The original's address. */
  url: string;
  /** What the model leaves out. */
  leaves_out: string;
}

/** Interview questions of one kind. */
export interface InterviewGroup {
  /** The group's id, the same in every language. */
  id: string;
  /** The heading. */
  name: string;
  /** The reader's task with these questions. */
  about: string;
  /** The questions, in display order. */
  questions: Array<InterviewQuestion>;
}

/** An interview question with its model answer and its experiment. */
export interface InterviewQuestion {
  /** The question's id, the same in every language. */
  id: string;
  /** A question, or a quoted remark to respond to. */
  question: string;
  /** The model answer. */
  answer: string;
  /** A common misconception; empty if the question has none. */
  often_said: string;
  /** The correction of `often_said`. */
  in_fact: string;
  /** The interviewer's next question. */
  follow_up: string;
  /** The answer to `follow_up`. */
  follow_up_answer: string;
  /** The id of the scenario that serves as the experiment. */
  scenario: string;
  /** The result of that scenario and its fix, in one sentence. */
  experiment: string;
}

/** The first view, the description and the things to try of a built-in plan without a lesson. */
export interface Introduction {
  view: ViewName;
  about: string;
  suggestions: Array<string>;
}

/** An error as a value. A call that returns one has changed nothing. */
export interface LabError {
  /** The kind of error: does not change with the language. */
  code: string;
  /** The name of an argument or the path to a value (`plan.faults[2].at`); may be empty. */
  place: string;
  /** The error message. */
  message: string;
  /** A suggested fix; may be empty. */
  hint: string;
}

/** A symbol of a view, from the text with the key `legend.<view>.<symbol>`, or with `<system>.` before it. */
export interface LegendRow {
  /** The id of the view. */
  view: ViewName;
  /** A shape that the page can draw, such as `dashed-bar`. */
  symbol: string;
  /** What the shape means in this view. */
  text: string;
}

/** A lesson's explanation, fix and switches. */
export interface LessonParts {
  /** The explanation of what happened. */
  paragraphs: Array<Array<Phrase>>;
  /** The conclusion in one line; may be empty. */
  takeaway: string;
  /** What the model leaves out; may be empty. */
  leaves_out: string;
  /** The number of steps that are over when the prediction is asked. */
  asks_after: number;
  /** The indexes of the prediction's answers, in the order in which they are shown. */
  answer_order: Array<number>;
  /** The text of the button that starts the run with the fix; null if there is no fix, or this is that run. */
  fix: string | null;
  /** True if this is the run with the fix. */
  is_fix: boolean;
  /** True if the switches are in another position, for which a result is written. */
  has_result: boolean;
  /** True if the explanation may be shown only where `story().ending` says that it is true. */
  has_condition: boolean;
  /** The id of the property whose violation ends the lesson, if any. */
  violates: string | null;
  /** The ids of the properties whose violation is beside the lesson's point. */
  incidental: Array<string>;
  switches: Array<LessonSwitch>;
  /** The published outage or test that the scenario replays. */
  incident: Incident | null;
  /** The systematic search that takes the place of steps. */
  search: LessonSearch | null;
}

/** The goal and the bounds of a lesson's search. */
export interface LessonSearch {
  /** The id of the property to violate; null if the goal is another condition. */
  property: string | null;
  /** The goal as a condition. */
  until: string;
  depth: number;
  crashes: number;
  losses: number;
  terms: number | null;
}

/** A choice that the page offers beside the stage. */
export interface LessonSwitch {
  label: string;
  options: Array<string>;
  /** The index of the option that this run has; null if it has other values. */
  chosen: number | null;
}

/** The level of detail at which a note is shown. Each level includes those before it. */
export type Level = "story" | "protocol" | "everything";

/** One thing that a traitor can do to a message. */
export interface Lie {
  /** The id that actions take. */
  id: string;
  /** Its name as a choice for one message. */
  name: string;
  /** Its name as a standing behavior; null if it is offered only in a turn. */
  behavior: string | null;
  /** A sentence that explains it. */
  about: string;
}

/** A line of pseudocode. */
export interface LineRow {
  id: string;
  /** The right line. */
  text: string;
  /** Whether the settings that it needs are on. */
  is_in_use: boolean;
  broken: Array<BrokenLineRow>;
}

/** A directed link with an active fault. */
export interface LinkRow {
  /** Sender. */
  from: NodeId;
  /** Receiver. */
  to: NodeId;
  /** True if the link drops all messages. */
  cut: boolean;
  /** The link is stalled until this time. */
  clogged_until_us: Microseconds | null;
  /** True if the link holds all messages until it is released. */
  held: boolean;
  /** Probability of loss for requests, replies and one-way messages, parts per million. */
  loss_ppm: [number, number, number];
  /** Probability of duplication, parts per million. */
  duplicate_ppm: number;
  /** Probability of reordering, parts per million. */
  reorder_ppm: number;
  /** The minimum and maximum delay in microseconds, if they differ from the plan's. */
  delay_us: [number, number] | null;
  /** The accessible label. */
  spoken: string;
}

/** The visible part of the log grid. */
export interface LogPart {
  /** The first visible log index. */
  first: number;
  /** The last visible log index. */
  last: number;
  /** The value of `first` when the view shows the newest entries. */
  newest: number;
  /** The number of rows scrolled out at the top. */
  row: number;
  /** The number of visible rows. */
  rows: number;
  /** The total number of rows. */
  of: number;
}

/** A lesson that replays a run. */
export interface MadeLesson {
  /** The verified scenario file (TOML). */
  file: string;
  /** Its title. */
  title: string;
  /** Its question. */
  question: string;
  /** Its first step, and all others with actions. */
  steps: Array<MadeStep>;
  /** Its outages, and the service and the verdicts that it expects at its end, in sentences. */
  expected: string;
  /** The actions that the run refused, or that come after the cursor. */
  left_out: Array<string>;
  /** The moments at which it waits for the reader: before actions, at key moments, inside outages, and at its end. */
  stops: Array<MadeStop>;
  /** The author's explanation. */
  explanation: string;
  /** The author's conclusion. */
  takeaway: string;
  /** Whether the open run has other actions or settings than this lesson, which only a revision can have. */
  differs: boolean;
}

/** A step of a lesson that replays a run. */
export interface MadeStep {
  /** Its instruction. */
  text: string;
  /** The time of its actions. */
  at_us: Microseconds;
}

/** A moment at which a made lesson waits for the reader. */
export interface MadeStop {
  /** The sentence below the picture. */
  caption: string;
  /** The name of the step that begins here. It is empty at the end. */
  name: string;
  /** Virtual time. */
  at_us: Microseconds;
  /** The number of events before it. */
  event: number;
  /** The index in `steps` of the step that begins here, if one does. */
  step: number | null;
}

/** A mark on the time bar. */
export interface Mark {
  /** Virtual time, microseconds. */
  at_us: Microseconds;
  /** Index of its event. */
  event: number;
  /** `epoch`, `commit`, `fault`, `violation`, `intervention`, `difference`. */
  shape: "epoch" | "commit" | "fault" | "violation" | "intervention" | "difference";
  /** A description of what happened. */
  label: string;
}

/** A message in flight. */
export interface MessageRow {
  /** The id by which actions refer to the message. */
  id: Id;
  /** Sender. */
  from: NodeId;
  /** Receiver. */
  to: NodeId;
  /** Number of its kind in the system's table. */
  kind: number;
  /** The protocol's name for this kind of message. */
  kind_name: string;
  /** The send time, microseconds. */
  sent_us: Microseconds;
  /** The time at which it arrives or is lost, microseconds; null while it is held or queued. */
  due_us: Microseconds | null;
  /** True if the link will lose the message. */
  lost: boolean;
  /** True for a duplicate of another message. */
  copy: boolean;
  /** True if the message is held, stalled, or in a slow node's queue. */
  waiting: boolean;
  /** True if the message is delayed beyond its link's normal delay. */
  delayed: boolean;
  /** The number of identical requests that the message represents. */
  count: number;
  /** Size on the wire. */
  size_bytes: number;
  /** The term, ballot or view number that the message carries. */
  epoch: number | null;
  /** True for routine traffic, which is drawn faint. */
  faint: boolean;
  /** For a reply: whether it says yes or no. */
  answer: boolean | null;
  /** The payload fields. */
  fields: Array<Field>;
  /** The accessible label. */
  spoken: string;
}

/** The actions of one press, which move together. */
export interface Movable {
  /** The numbers of the interventions. Moves and links keep them. */
  ids: Array<number>;
  /** Such as `Resume client 1`. */
  name: string;
  /** The actions, in plan format. */
  actions: Array<Action>;
  /** Their time. */
  at_us: Microseconds;
  /** The earliest allowed time. */
  from_us: Microseconds;
  /** The latest allowed time. It may lie beyond what was played. */
  to_us: Microseconds;
  /** The time before the move that made this branch, as long as Undo takes that move back. */
  was_us: Microseconds | null;
  /** True if one of the actions does not apply at its time. */
  missed: boolean;
  /** The lead-in with which the lesson's ending invites this move, such as `If you resume client 1…`. */
  invitation: string | null;
}

/** The result of a move or its preview. */
export interface Moved {
  /** The new time: the nearest allowed one. */
  at_us: Microseconds;
  /** True if the move was kept as a new branch. */
  branched: boolean;
  /** A sentence for each action that no longer applies. */
  missed: Array<string>;
  /** The outcome at the cursor, if that has gone to the ending of a moved run. */
  sample: Sample | null;
}

/** A broken rule (mutant). */
export interface MutantRow {
  /** The id that plans use to enable it. */
  id: string;
  /** The function that it replaces. */
  rule: string;
  /** Id of the property that it violates. */
  falls: string;
  /** Whether a checker reports that violation during the run. */
  checked: boolean;
  /** A short label. */
  name: string;
  /** One sentence on what the node does instead. */
  about: string;
  /** The scenario that shows the violation; empty if there is none. */
  scenario: string;
  /** Whether it is on in this run. */
  on: boolean;
}

/** A setting or a broken rule that a figure's page can change. */
export interface NamedSetting {
  /** Its name in plans without the unit, or an everyday name. */
  name: string;
  /** The unit of the numbers: microseconds, parts per million, thousandths of a token, or none. */
  unit: "us" | "ppm" | "mtok" | '';
  /** The least value. */
  min: number;
  /** The greatest value. */
  max: number;
  /** The value in this run. */
  value: number;
  /** The names of its values, from 0; empty for a number. */
  choices: Array<string>;
  /** Whether it is a rule, which 1 breaks. */
  is_rule: boolean;
}

/** The names that a page's text can use for a run. A pair has those of both runs. */
export interface Names {
  /** The nodes by number, with the servers first. */
  nodes: Array<string>;
  /** The number of servers. */
  servers: number;
  /** Other spellings within a node's name, each with the one that it stands for. */
  aliases: Array<[string, string]>;
  roles: Array<string>;
  /** The ids of the algorithm's lines. */
  lines: Array<string>;
  views: Array<string>;
  /** The first words of requests. */
  verbs: Array<string>;
  /** The ids of a playground's famous failures. */
  famous_failures: Array<string>;
  /** The ids of those that have a remedy. */
  remedies: Array<string>;
}

/** What a lesson's main button does. */
export type NextMove = "act" | "back" | "play" | "stuck" | "end";

/** Node counts by status, and whether the network is partitioned. */
export interface NodeCounts {
  /** Number of running nodes. */
  running: number;
  /** Number of paused nodes. */
  paused: number;
  /** Number of crashed or halted nodes. */
  down: number;
  /** Number of nodes that have never started. */
  not_started: number;
  /** Whether a partition is in effect. */
  cut: boolean;
}

/** A node of the cluster: server, client or resource, counted from 0 in the order of the plan. */
export type NodeId = number;

/** A node at the cursor. */
export interface NodeRow {
  /** Node number, from 0. */
  id: NodeId;
  /** Display name, such as `S1`. */
  name: string;
  /** True for clients. */
  client: boolean;
  /** A node's role in the protocol. */
  role: {
    /** Key in the catalog. */
    key: string;
    /** The translated role name. */
    name: string;
    /** The letter that replaces the name on small nodes. */
    letter: string;
  };
  /** The node's term, ballot or view number, if the system has one. */
  epoch: number | null;
  /** `running`, `crashed`, `paused`, `halted` or `not-started`. */
  status: "running" | "crashed" | "paused" | "halted" | "not-started";
  /** A slow node's queue length and capacity; null if the node is not slow. */
  queue: [number, number] | null;
  /** Clock skew: wall clock minus true time, microseconds. */
  wall_skew_us: Microseconds;
  /** Clock drift, parts per million; positive is fast. */
  rate_ppm: number;
  /** Protocol state, as panels show it. */
  fields: Array<Field>;
  /** The node's armed timers. */
  timers: Array<{
    /** The display name. */
    name: string;
    /** The id to pass in the action `{choose: item}`, which fires the timer now. */
    item: Id;
    /** The expiry time, microseconds. */
    due_us: Microseconds;
    /** The time at which the timer was set, microseconds. */
    set_us: Microseconds;
    /** True for the timer that is drawn as a ring around the node. */
    main: boolean;
  }>;
  /** A summary of the node's log, if it keeps one. */
  log: {
    /** The index of the first entry. */
    first: number;
    /** The index of the last entry; `first - 1` if the log is empty. */
    last: number;
    /** The highest index that the node knows to be committed. */
    committed: number;
    /** The highest index applied to the state machine. */
    applied: number;
    /** The first index at which another running node holds a different entry. */
    conflict: number | null;
  } | null;
  /** A leader's replication progress for each follower; empty for other nodes. */
  peers: Array<{
    /** The follower. */
    node: NodeId;
    /** The next log index to send. */
    next: number;
    /** The highest log index known to match the leader's. */
    matched: number;
    /** Unacknowledged messages in flight to the follower. */
    inflight: number;
  }>;
  /** The nodes that voted for it while it is a candidate. */
  votes: Array<NodeId>;
  /** Counts of the records on its disk. */
  disk: {
    /** The number of undamaged records. */
    intact: number;
    /** The number of torn or corrupt records. */
    damaged: number;
    /** The number of records that a crash may still lose. */
    unsynced: number;
  };
  /** The accessible label. */
  spoken: string;
}

/** A part of a plan that has no effect, or its setting `behaviour`. */
export interface NoticeRow {
  /** Its path in a scenario file, such as `plan.faults[2]`. */
  path: string;
  /** The name of the setting or the id of the broken rule; null for a fault. */
  name: string | null;
  /** Says that it has no effect, and what it would need. */
  text: string;
  /** The change that it would need in a scenario file, in English; empty if none would help. */
  hint: string;
}

/** A client operation in a generic form, which each system parses into its own request type. */
export interface Operation {
  /** The kind of operation: `get`, `put`, `delete`, `cas`, `append`, ... */
  verb: string;
  /** The key's name, such as `x` or `balance`, of at most 24 characters. */
  key: string;
  /** Numeric arguments, such as the value to put, or the expected and new values. */
  args: Array<number>;
  /** The server to try first, even if it is not the leader. */
  target?: NodeId | null;
}

/** An operation of the history. */
export interface OperationRow {
  /** The client. */
  client: NodeId;
  /** The client's display name. */
  name: string;
  /** The operation's number among those of its client. */
  n: number;
  /** The process number in the history. A client gets a new one after an unknown outcome. */
  process: number;
  /** The request as text. */
  request: string;
  /** Invocation time, microseconds. */
  invoked_us: Microseconds;
  /** The operation's return time in microseconds. */
  returned_us: Microseconds | null;
  /** `ok`, `fail`, `unknown`, `pending`. */
  outcome: "ok" | "fail" | "unknown" | "pending";
  /** The response as text, if there is one. */
  response: string | null;
}

/** The famous failure or shown solution that a run came from. Runs that are made from it, such as with another setting, keep it. */
export interface Origin {
  /** The id of a playground's famous failure. Links and saved runs store it as `film`. */
  film?: string;
  /** The reader's own plan from before the famous failure, as the JSON text of a saved run. It is missing if that was the built-in one. */
  before?: string;
  /** Whether it is a challenge's shown solution, which earns no progress. */
  is_solution: boolean;
}

/** A period in which the service is `partial` or `down`. */
export interface Outage {
  /** Virtual time of the start. */
  from_us: Microseconds;
  /** Virtual time of the end; null if the outage lasts at the end of the branch. */
  to_us: Microseconds | null;
  /** The state throughout the period. */
  state: ServiceState;
  /** Whether the system has users. */
  harm: boolean;
  /** Alternative labels with the outage's length, longest first. */
  labels: Array<string>;
}

/** How playback departs from the chosen speed at the cursor. */
export interface Pacing {
  /** The multiple of the chosen speed at which the latest frame played. */
  factor: number;
  /** The callout of the key event on which playback dwells. */
  callout: string | null;
  /** The callout of a famous failure's last frame, while the cursor is there. */
  ending: string | null;
}

/** A second run of another system that the page can offer. */
export interface Partner {
  /** The heading that the run would have, such as `Multi-Paxos`. */
  title: string;
  /** The value for the plan's `second`. */
  second: object;
}

/** Whether an event matches a pattern, and which field decided. */
export interface PatternMatch {
  /** Whether the event matches. */
  matches: boolean;
  /** The path of the deciding field, such as `detail.total`. */
  field: string;
  /** Why that field matches or fails: a code that does not change with the language. */
  reason: string;
  /** The result and its reason in sentences. */
  text: string;
  /** The part of an envelope that was used as the pattern, such as `Rules[0].EventPattern (orders)`. */
  rule?: string;
  /** The part of an envelope that was used as the event, such as `Records[0].body (SQS)`. */
  event?: string;
  /** The pattern as JSON, if an envelope held exactly one, and all its values are known. */
  pattern?: string;
  /** Warnings, such as a test without effect. */
  notices?: Array<string>;
  /** With several rules or events, the result of each pair. `matches` then says whether any pair matches. */
  results?: Array<PatternMatch>;
}

/** The press of a step's button that the narrator has made for the reader. */
export interface Performed {
  /** The step's index. */
  step: number;
  /** Whether it has applied an action. */
  has_acted: boolean;
  /** Why it was refused. */
  refusal: LabError | null;
}

/** A part of a paragraph in one color. */
export interface Phrase {
  text: string;
  /** One of the picture's four hues, from 1; null for ink. */
  hue: number | null;
}

/** The whole input of a run, as `Lab.plan` and the other calls return it. They declare it as `object`, so write `lab.plan() as Plan`. */
export interface Plan {
  /** The text of the lesson, unless it is built in. */
  lesson?: string;
  /** The version of the engine that ran the plan's code. */
  engine?: string;
  /** The famous failure or shown solution that the run came from. */
  origin?: Origin;
  /** The version of the system's behavior that made the run. */
  behaviour: number;
  /** The system's name in the catalog, e.g. `raft`. */
  system: string;
  /** The seed of every random draw. Human-readable formats write it as text if a JavaScript number cannot hold it. */
  seed: number | string;
  /** The numbers of servers and clients. */
  cluster: {
    /** Number of servers: nodes 0 to servers - 1, named S1, S2, ... */
    servers: number;
    /** Number of clients: the nodes after them, named client 1, client 2, ... */
    clients: number;
  };
  /** The system's settings by name. An unlisted setting keeps its default. */
  settings: Array<Setting>;
  /** Ids of the enabled broken rules. */
  mutants: Array<string>;
  /** Link behavior in the absence of faults. */
  network: {
    /** Applies to every link unless a rule overrides it. */
    default: {
      /** Minimum delay, microseconds. */
      delay_us_min: number;
      /** Maximum delay, microseconds. */
      delay_us_max: number;
      /** Probability that a message is lost. */
      loss_ppm: number;
      /** Probability that a message arrives twice. */
      duplicate_ppm: number;
      /** Probability that a message is reordered: it gets an extra delay of up to `reorder_us_max`, and later messages may overtake it. All other messages on a link arrive in the order in which they were sent. */
      reorder_ppm: number;
      /** Maximum extra delay of a reordered message, microseconds. */
      reorder_us_max: number;
    };
    /** Exceptions, in order. */
    rules: Array<ChannelRule>;
  };
  /** The clocks with skew or drift. Unlisted nodes have perfect clocks. */
  clocks: Array<{
    /** The node that owns the clocks. */
    node: NodeId;
    /** Wall clock minus true time at time zero, microseconds. */
    wall_offset_us: Microseconds;
    /** The drift of both clocks, parts per million; positive is fast. Must be above -1,000,000. */
    rate_ppm: number;
  }>;
  /** Disk latency and behavior in a crash. */
  disk: {
    /** Minimum time until a write is on disk, microseconds. */
    fsync_us_min: number;
    /** Maximum time until a write is on disk, microseconds. */
    fsync_us_max: number;
    /** Probability that a crash loses an unsynced write. All writes after the first lost one are lost too. */
    lose_unsynced_ppm: number;
    /** Chance that the first lost write leaves a torn record behind. */
    torn_tail_ppm: number;
  };
  /** The clients' requests. */
  workload: {
    /** Operations at fixed times. */
    operations: Array<{
      /** Virtual time since the start of the run, microseconds. */
      at_us: Microseconds;
      /** The client that invokes the operation. */
      client: NodeId;
      /** The operation to perform. */
      operation: Operation;
    }>;
    /** Random operations of every client. */
    generator: {
      /** The earliest time of an invocation, microseconds. */
      start_us: Microseconds;
      /** The time at which invocations stop (exclusive), microseconds. */
      end_us: Microseconds;
      /** Minimum time between two invocations of one client, microseconds. */
      every_us_min: number;
      /** Maximum time between two invocations of one client, microseconds. */
      every_us_max: number;
      /** Number of keys. */
      keys: number;
      /** Verbs and their weights. */
      mix: Array<[string, number]>;
    } | null;
  };
  /** Scheduled faults, in any order. */
  faults: Array<{
    /** Virtual time since the start of the run, microseconds. */
    at_us: Microseconds;
    /** The fault or other action to apply. */
    action: Action;
  }>;
  /** The user's actions, in order. */
  interventions: Array<{
    /** The point in the run at which to replay it. */
    at: {
      /** Virtual time, microseconds. */
      at_us: Microseconds;
      /** Number of events executed at exactly this time before the moment. */
      executed: number;
    };
    /** The intervention's number. It identifies the event and stays the same when another intervention is undone. */
    n: number;
    /** The action that the user took. */
    action: Action;
    /** Actions with the same value came from one press, and are undone, moved and told together. An action that is alone at its time needs none, and plans of earlier versions have none. */
    press?: number;
  }>;
  /** Nodes that have a name or settings of their own. */
  nodes: Array<{
    /** The node they apply to. */
    node: NodeId;
    /** A name to use instead of `S1` or `client 1`. */
    name: string | null;
    /** The settings that this node overrides. */
    settings: Array<Setting>;
  }>;
  /** Pairs of nodes that have settings of their own. */
  pairs: Array<{
    /** The sending node. */
    from: NodeId;
    /** The receiving node. */
    to: NodeId;
    /** The settings that this pair overrides. */
    settings: Array<Setting>;
  }>;
  /** A second run beside this one, under the same faults, requests and user actions. */
  second?: SecondRun;
  /** The structure of the system that settings cannot express: the JSON text of an object, which the system defines and validates. */
  design?: string;
}

/** A playground's texts, and the controls that start a new run. */
export interface Playground {
  /** The system's id. */
  system: string;
  /** The heading. */
  title: string;
  /** A description that is true under all settings. */
  about: string;
  /** The questions of the `famous_failures`. */
  questions: Array<string>;
  /** The famous failures, which `rehearse` can perform. */
  famous_failures: Array<FamousFailure>;
  /** Size, traffic and settings. */
  controls: Array<SetupControl>;
  /** The views that have a tab, in order. The others are under a menu. If it is empty, all have a tab. */
  tabs: ViewName[];
  /** The index of the stop at which the reader took over a walkthrough. Such a run has no famous failures or controls. */
  from_stop: number | null;
  /** The label of the button that leads to a typed starting point. A run that has one has no famous failures or controls. */
  given: string | null;
  /** The famous failure with which the run opened, as its id and whether it has its remedy. */
  famous_failure: [string, boolean] | null;
}

/** A playground in a list. */
export interface PlaygroundEntry {
  /** The id of its scenario. */
  id: string;
  /** The id of its system. */
  system: string;
  /** Its name among the other playgrounds. */
  name: string;
  /** Whether a short list shows it. */
  featured: boolean;
  /** The id of its system's walkthrough. */
  walkthrough: string | null;
}

/** What some words point at in one run, at the cursor. */
export interface Pointed {
  /** The nodes' names, in the reader's language. */
  nodes: Array<string>;
  /** The first node's color in the light theme, as CSS writes it. */
  light: string;
  /** The same in the dark theme. */
  dark: string;
}

/** What one press of a control does. */
export interface Press {
  /** The actions for `actAll`; empty if the control cannot be used at the cursor. */
  actions: Array<Action>;
  /** What the actions do, or why there are none. It is empty if the last action's own sentence says enough. */
  caption: string;
}

/** What a press has done. */
export interface Pressed {
  /** What to tell the reader; empty if nothing has happened yet. */
  caption: string;
  /** The actions that were applied. */
  actions: Array<Action>;
  /** The event of the last of them. */
  event: EventRow | null;
  /** Whether a new branch began, because the cursor was in the past. */
  branched: boolean;
  /** Whether playback was asked to go on, to show their effect. */
  plays: boolean;
  /** Whether the fault's moment has yet to come, so that the press must be repeated then. */
  is_early: boolean;
  /** What the page should show. */
  cued: Cued;
  /** The plan of the run that the press asks for, for `Lab.open`. This run stays as it is. */
  opens: Plan | null;
  /** The steps and the result of the famous failure that it opens. */
  famous_failure: FamousFailureRun | null;
}

/** An error that halted one or more servers. */
export interface ProgramError {
  /** Virtual time of its first occurrence, microseconds. */
  at_us: Microseconds;
  /** The names of the servers. */
  nodes: Array<string>;
  /** The reason in a word, such as `syntax`, `thrown` or `time`. */
  kind: string;
  /** The reason in a sentence, followed by the engine's text. */
  text: string;
  /** The line of the code, from 1. */
  line: number | null;
}

/** A failed check of the user's Raft, with the steps that led to it. */
export interface ProgramFailure {
  /** The id of the violated property. */
  property: string;
  /** The failure in a sentence or two. */
  title: string;
  /** Virtual time, microseconds. */
  at_us: Microseconds;
  /** The index of the event. */
  event_n: number | null;
  /** The decisive steps, in order of time. */
  steps: Array<ProgramStep>;
}

/** A field that a server shows. */
export interface ProgramField {
  /** The name in the code. */
  name: string;
  /** The value as JSON. */
  value: string;
}

/** The end of the log. */
export interface ProgramLog {
  /** At most 200 lines, oldest first. */
  lines: Array<ProgramLogLine>;
  /** The number of lines before them. */
  earlier: number;
}

/** A text that the code printed. */
export interface ProgramLogLine {
  /** Virtual time, microseconds. */
  at_us: Microseconds;
  /** The server's name. */
  node: string;
  /** Plain text, which may have several lines. */
  text: string;
  /** The line of the code, from 1. */
  line: number | null;
}

/** A message of a run with a program. */
export interface ProgramMessage {
  /** The id by which actions refer to the message. */
  id: Id;
  /** The sender's name. */
  from: string;
  /** The receiver's name. */
  to: string;
  /** The body's type, shortened if it is very long. */
  type: string;
  /** The body as JSON. */
  body: string;
  /** The line of the code that sent it, from 1. Clients and services have none. */
  line: number | null;
  /** The send time, microseconds. */
  sent_us: Microseconds;
  /** The time of its loss, even if that lies after the cursor. */
  lost_us: Microseconds | null;
}

/** The state of a server's program. */
export interface ProgramNode {
  /** The shown fields, in the program's order. */
  shown: Array<ProgramField>;
  /** The saved value as JSON. For a program file, it is a list of the latest records. */
  disk: string | null;
  /** The number of records before those in `disk`. */
  earlier_records: number;
  /** The error that has halted the server. */
  error: ProgramError | null;
}

/** The code that a run's servers execute. */
export interface ProgramRow {
  /** The source text. */
  code: string;
  /** The name of the compiled program that runs instead of a source text. It is empty until the playground is given a file. */
  file: string | null;
  /** The name of the clients' workload. */
  workload: string;
  /** The names of all workloads. */
  workloads: Array<string>;
  /** True if no engine accepted the code, or the file was missing, when the run was opened. Its servers then do nothing. */
  waits: boolean;
  /** The version of the engine that runs the code. A waiting run has the one that its link or file names, if any. */
  engine: string | null;
  /** A sentence that names both versions, if the run was made with another engine. */
  engine_change: string | null;
  /** The number of servers that run the program, without services. */
  servers: number;
  /** True if the program saves nothing, and was written only for Maelstrom's faults. */
  is_diskless: boolean;
  /** The end of a recording of `netsplit test`, microseconds. A recording has no code, and refuses all actions. */
  recorded_until_us: Microseconds | null;
  /** The numbers of the services that a recording never addresses. */
  unused: Array<number>;
}

/** The sending of the message that a step handled. */
export interface ProgramSend {
  /** The server's action in words. */
  text: string;
  /** The text of a link to the line and the time. */
  link: string;
  /** Virtual time, microseconds. */
  at_us: Microseconds;
  /** The index of the event. */
  event_n: number | null;
  /** The line of the code, from 1. */
  line: number;
}

/** A decisive step of a server. */
export interface ProgramStep {
  /** The server's action in words. */
  text: string;
  /** A few words for the margin of the editor. */
  label: string;
  /** The text of a link to the line and the time. */
  link: string;
  /** Virtual time, microseconds. */
  at_us: Microseconds;
  /** The index of the event. */
  event_n: number | null;
  /** The line that sent the vote or the reply, or else that of the handler, call or timer that ran. */
  line: number | null;
  /** The message that the step handled, if the code sent it. */
  sent: ProgramSend | null;
}

/** The comparison of a run with the link that it was opened from. */
export interface Provenance {
  /** Version of the system's behavior with which the link was made. */
  behaviour: number;
  /** Version of the system's behavior in this build. */
  behaviour_here: number;
  /** The fingerprint that the link records for its cursor. */
  expected: string;
  /** The run's fingerprint at that cursor; null until the run reaches it. */
  actual: string | null;
  /** Whether the two fingerprints are equal. */
  matches: boolean | null;
  /** On a mismatch: the number of events for which the runs are known to be equal; null if the link has no marks. */
  same_until: number | null;
  /** On a mismatch: the number of events within which the runs are known to differ. */
  differs_before: number | null;
  /** Describes the mismatch, if there is one. */
  text: string | null;
  /** A sentence that lists the rules corrected since the link was made, which this run keeps in their old form; null if there are none. */
  keeps: string | null;
}

/** A button of the playground's toolbar. */
export interface QuickAction {
  /** The argument for `quickPress`. */
  id: "fault" | "request" | "demonstration" | "repair";
  /** Its text, which stays the same throughout a run. */
  label: string;
  /** The actions that it takes, as scenario files name them. Those of a repair depend on the faults, and are not listed. */
  needs: Array<string>;
  /** Why it cannot be used at the cursor. */
  obstacle: string | null;
  /** If playback can end the obstacle, the caption of a press that waits for that. */
  waiting: string | null;
}

/** The request form's contents for one operation. */
export interface RequestForm {
  /** A sentence on what the operation does; may be empty. */
  about: string;
  /** The initial key, unless the key names a server. */
  key: string;
  /** Initial keys that the clients get in turn, in place of `key`; may be empty. */
  client_keys: Array<string>;
  /** The servers that the request may be sent to. */
  targets: Array<NodeId>;
  /** Whether the verb has no use for a key, so that the form sends `key` without asking. */
  fixed_key: boolean;
  /** Initial values in place of the usual ones of the numeric arguments; may be empty. */
  numbers: Array<number>;
  /** Says that the run's settings ignore this verb, if they do. */
  verb_notice: string | null;
  /** The same for its optional last number. */
  number_notice: string | null;
  /** The same for the choice of a server. */
  target_notice: string | null;
}

/** The route from a client to the server that a request names. */
export interface Route {
  /** Why the server will not respond now, and what the client does then. null if nothing is in the way. */
  warning: string | null;
  /** If a partition is in the way: a running client that it does not affect. */
  other_client: NodeId | null;
  /** If the server is on another side of a partition: the actions that move the client to that side. */
  moves: Array<Action>;
}

/** The system's broken rules, settings and properties. */
export interface RulesText {
  /** The properties checked for this system. */
  properties: Array<{
    /** The id that predicates and verdicts use. */
    id: string;
    /** The property's display name. */
    name: string;
    /** A one-sentence definition. */
    about: string;
  }>;
  /** The rules that can be broken. */
  mutants: Array<MutantRow>;
  /** The settings that the system accepts. */
  settings: Array<{
    /** The setting's name, ending in its unit. */
    name: string;
    /** The value that applies if the plan does not set one. */
    default: number;
    /** The minimum value. */
    min: number;
    /** The maximum value. A range of 0 to 1 is a switch. */
    max: number;
    /** The display name. */
    label: string;
    /** An explanation; empty if the label is enough. */
    about: string;
    /** The scope: `all`, or overridable per `node` or per `pair` of nodes. */
    scope: "all" | "node" | "pair";
    /** The names of the values 0, 1, …; empty for a numeric setting. */
    choices: Array<string>;
  }>;
}

/** The kind of the open run, with those of its data that do not depend on the cursor. */
export type RunKind = {
  "name": "custom";
  introduction: Introduction | null;
} | {
  "name": "recording";
  program: ProgramRow;
} | {
  "name": "playground";
  playground: Playground;
  introduction: Introduction | null;
  omitted: Array<string>;
} | {
  "name": "lesson";
  is_made: boolean;
} | {
  "name": "walkthrough";
} | {
  "name": "challenge";
} | {
  "name": "exercise";
};

/** One run at the cursor. */
export interface RunSummary {
  /** Whether this is the first or the second run. */
  run: Which;
  /** The id of its system. */
  system: string;
  /** The heading above its stage, such as `CP store`. */
  title: string;
  /** The broken rules that are on. */
  broken: Array<MutantRow>;
  /** Whether its history is linearizable; null if the system has no History view. */
  standing: StandingRow | null;
  /** The settings to offer beside its name. */
  featured: Array<FeaturedSetting>;
  /** Such as `CP` or `Run 1`. */
  name: string;
  /** One line that sets it apart from the other run. */
  about: string;
  /** The number of violated properties. */
  violated: number;
  /** The results of its requests. */
  tally: Array<{
    /** `served`, `refused`, `unknown`, `stale-reads`, `conflicts`, `lost` or `median`; beside another system also `messages`, `all-messages` and `decision-time`. */
    id: string;
    /** The heading of its column. */
    label: string;
    /** A count, microseconds, or thousandths of a message. null if it is not known, such as the median without a served request. */
    value: number | null;
    /** The value with its unit, or a dash. */
    text: string;
  }>;
}

/** How the run ends for one time of an action. */
export interface Sample {
  /** The action's time. */
  at_us: Microseconds;
  /** The outcome in the lesson's words, or else the violated checks. */
  name: string;
  /** True if the name is one of the lesson's outcomes. */
  written: boolean;
  /** True for a bad outcome of the lesson or, without its words, a violation. */
  harm: boolean;
  /** True if there is no harm, but a check fails that the outcome names or the lesson does not expect. */
  warning: boolean;
  /** The first quantity in the name: a count, or microseconds. */
  amount: number | null;
  /** The ids of the violated properties. */
  violated: Array<string>;
}

/** A scenario's entry in the catalog. */
export interface ScenarioCard {
  /** The scenario's id, e.g. `raft/leader-crash`. */
  id: string;
  /** The system it runs. */
  system: string;
  /** The system's name. */
  system_name: string;
  /** The title, at most 40 characters. */
  title: string;
  /** The one question that it asks. */
  question: string;
  /** A one-line summary for lists. */
  looks_for: string;
  /** Phrases that people type to find it, in English. */
  keywords: Array<string>;
  /** The difficulty: beginner, intermediate or advanced. */
  level: "first" | "second" | "deep";
  /** The time that a newcomer needs. */
  minutes: number;
  /** Its position among the scenarios recommended to newcomers, from 1. */
  start: number | null;
  /** Ids of its broken rules. */
  mutants: Array<string>;
  /** Ids of the properties that the broken rules violate. */
  falls: Array<string>;
  /** The display names of those properties, in the same order. */
  falls_names: Array<string>;
  /** The kinds of faults in its plan and steps: `crash`, `pause`, `cut`, `messages`, `clock`, `disk`. */
  faults: Array<FaultKind>;
  /** `lesson`, `variant` for a further case of a lesson, `challenge`, `incident` or `exercise`. */
  kind: "lesson" | "variant" | "challenge" | "incident" | "exercise";
  /** The id of a variant's lesson. */
  parent: string | null;
  /** A lesson's position in its track's teaching order, from 1. */
  lesson: number | null;
  /** The id of its track in the course. */
  track: string;
  /** The conclusion in one line; may be empty. */
  takeaway: string;
  /** Further phrases that people type to find it, in the card's language. */
  local_keywords: Array<string>;
}

/** The result of reading a scenario file. */
export interface ScenarioFile {
  /** null if the file has errors. */
  plan: object | null;
  diagnostics: Array<{
    /** The location of the error. */
    place: {
      /** The file's name, or empty. */
      file: string;
      /** The path to the value, e.g. `plan.faults[2].at`; empty if unknown. */
      path: string;
      /** Line from 1; 0 if it is not known. */
      line: number;
      /** Column from 1, in characters: of the line, or of the value itself while the line is not known. 0 if it is not known. */
      column: number;
    };
    /** The error message. */
    message: string;
    /** A suggested fix; may be empty. */
    hint: string;
  }>;
}

/** A scenario's texts and presentation settings. */
export interface ScenarioText {
  /** The scenario's id, as used in URLs; empty for a lesson from a file. */
  id: string;
  /** The id of the scenario's system. */
  system: string;
  /** The system's name. */
  system_name: string;
  /** The title; at most 40 characters in a built-in scenario. */
  title: string;
  /** The question that the scenario answers. */
  question: string;
  /** Two sentences that describe what the reader sees. */
  sentences: string;
  /** A one-line summary for lists. */
  looks_for: string;
  /** The instructions for the reader, in order. */
  steps: Array<string>;
  /** A question that the reader answers before the run. */
  prediction: {
    /** The question that the reader is asked. */
    question: string;
    /** At least two answers. */
    answers: Array<string>;
    /** The position of the right answer, from 0. */
    right: number;
  } | null;
  /** The explanation of what happened, as plain text. A blank line separates paragraphs. */
  happened: string;
  /** Ids of scenarios to try next. */
  next: Array<string>;
  /** The cited sources. */
  sources: Array<string>;
  /** The difficulty: beginner, intermediate or advanced. */
  level: "first" | "second" | "deep";
  /** The minutes that a newcomer needs. */
  minutes: number;
  /** The view that the stage opens with. */
  view: ViewName;
  /** Speed of playback: virtual microseconds for each real millisecond. */
  pace: number;
  /** Initial cursor time, microseconds. */
  start_us: Microseconds;
  /** The length of the run without a viewer, microseconds. */
  end_us: Microseconds;
  /** True if the run's broken rules differ from the scenario's, so that `happened` does not describe it. */
  other_rules: boolean;
  /** Whether the scenario asks to be shown with `hideAnswers`. */
  hides_answers: boolean;
}

/** The reason why a search ended. */
export type SearchEnd = "found" | "exhausted" | "depth" | "memory" | "seeds";

/** A reason why a systematic search of one plan may miss a run. A search with a gap is not complete, and its finding may not be the shortest. */
export type SearchGap = "drafts" | "duplicates" | "partial-writes" | "clocks" | "later-actions" | "timing" | "own-run";

/** The system, settings and broken rules that replace the plan's in its second run. */
export interface SecondRun {
  /** The second run's settings. An unlisted setting has its default, whatever the first run uses. */
  settings: Array<Setting>;
  /** Ids of the enabled broken rules. */
  mutants: Array<string>;
  /** The second run's system, if it is not the plan's. The settings of single nodes and links then apply only to the first run. */
  system?: string;
  /** The version of that system's behavior that made the run. Only saved runs and links have it; opening them removes it. */
  behaviour?: number;
}

/** What the clients of one run get at the cursor. */
export interface Service {
  /** Whether the service works. */
  state: ServiceState;
  /** One line that stands alone. In a pair, it starts with the run's name. */
  headline: string;
  /** The cause, in full sentences. */
  reason: string;
  /** Whether this is an outage of a system that has users. */
  harm: boolean;
}

/** Whether a service works. */
export type ServiceState = "up" | "partial" | "down" | "idle";

/** One of the system's settings. */
export interface Setting {
  /** The setting's name, ending in its unit, e.g. `heartbeat_us`. */
  name: string;
  /** Its value; switches are 0 and 1. */
  value: number;
}

/** A control that starts a new run. */
export interface SetupControl {
  /** `size`, `traffic`, or one of the system's own. */
  id: string;
  /** Its name. */
  label: string;
  /** A sentence that explains it; empty if its name says enough. */
  about: string;
  /** The form that suits its options. */
  kind: "stepper" | "choice" | "slider";
  /** The labels of its options, in order. */
  options: Array<string>;
  /** The index of the run's option, unless the run has another value. */
  chosen: number | null;
  /** The run's value in words. */
  value: string;
  /** Whether a change keeps the reader's actions, because it shows the same run in another way. */
  keeps_actions: boolean;
}

/** The result of shrinking a failure. */
export interface Shortest {
  /** The violation in the shrunk run. */
  failure: Failure;
  /** The titles of the actions that remain. */
  kept: Array<string>;
  /** The titles of the actions that were removed. */
  left_out: Array<string>;
  /** The number of finished trials. */
  runs: number;
  /** The number of events executed in all trials. */
  events: number;
}

/** One moment of a run. */
export interface Slide {
  /** One line. */
  title: string;
  /** Plain text, with a line break between paragraphs. */
  text: string;
  /** The possible answers, if the slide asks for a prediction. */
  choices: Array<string>;
  /** The view at that moment. */
  picture: Still;
  /** The view's id. */
  view: ViewName;
  /** Virtual time, microseconds. */
  at_us: Microseconds;
  /** A packed link that opens this moment, unless the run is too large for one. */
  link: Uint8Array | null;
}

/** One value of a slider. */
export interface SliderStop {
  /** The value with its unit. */
  label: string;
  /** Sets it. */
  press: Press;
}

/** The causal relation of one event to another. */
export interface SpaceTimeBetween {
  relation: "same" | "before" | "after" | "concurrent";
  chain: Array<number>;
  messages: number;
  /** The relation in a sentence. */
  text: string;
}

export interface SpaceTimeDiff {
  first: number | null;
  only_here: number;
  only_there: number;
}

export interface SpaceTimeEvent {
  n: number;
  lane: number | null;
  text: string;
  place: number;
  /** The vector timestamp: per lane, how many events happened before this one, counting itself. Empty if it is on no lane. */
  stamp: Array<number>;
  past: number;
  future: number;
  heard: Array<number>;
  sent: Array<number>;
}

export interface SpaceTimeFound {
  index: number;
  events: Array<number>;
  text: string;
}

/** The part of a diagram under a point. */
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

export interface SpaceTimeLane {
  name: string;
  kind: "server" | "client" | "process";
  events: number;
}

/** A summary of the painted diagram. */
export interface SpaceTimePainted {
  /** The start of the axis. */
  from: number;
  /** The end of the axis. */
  to: number;
  /** The left edge of the window in the picture, pixels. */
  left: number;
  right: number;
  by_time: boolean;
  detail: "single" | "marks" | "density";
  /** False while paths through hidden lanes are still being computed; paint again. */
  whole: boolean;
}

/** The progress of reading events into a diagram. */
export interface SpaceTimeRead {
  read: number;
  all: number;
  /** The number of events that can be drawn so far. */
  drawn: number;
  /** The progress of the branch comparison in thousandths; 1000 if there is none. */
  compared: number;
}

/** The progress of a search in a diagram. */
export interface SpaceTimeSearch {
  read: number;
  all: number;
  found: number;
  /** The number of events at which the pattern search gave up because it was too expensive. */
  undecided: number;
  done: boolean;
}

/** An event's position along the axis and in the picture; `x` and `y` are null if its lane is not drawn. */
export interface SpaceTimeWhere {
  place: number;
  x: number | null;
  y: number | null;
}

/** A history's verdict for one consistency model. */
export interface StandingRow {
  /** The name of the consistency model. In the summary of a run that its workload judges, the id of a property. */
  model: ConsistencyModel;
  /** `passes`, `violated` or `unknown`. */
  status: "passes" | "violated" | "unknown";
  /** Whether the system promises this model or one that implies it. Otherwise it is only measured. */
  promised: boolean;
  /** `not linearizable; the AP store does not promise it`. */
  verdict: string;
  /** The reason for the verdict. */
  sentence: string;
}

/** How a step went. */
export type StepMark = "done" | "different" | "impossible" | "missed";

/** How far the performance of a lesson has come. */
export interface StepProgress {
  /** The step's index. One past the last step means the goal. */
  step: number;
  state: "next" | "playing" | "done" | "stalled";
}

/** A step of the lesson at the cursor. */
export interface StepState {
  done: boolean;
  text: string;
  /** The predicate that completes the step, as `runUntil` takes it. */
  until: string;
  /** The action that performs the step now; null if no action can, or if the step is only to watch. Of several actions it is the first. */
  action: Action | null;
  /** The actions that are due, for `actAll`; empty unless it is this step's turn. */
  actions: Array<Action>;
  /** It is this step's turn, and its action has yet to be taken. */
  due: boolean;
  /** When the step was given up, if `until` did not come true in time. This happens only with a modified plan. */
  missed_us: Microseconds | null;
}

/** A picture for a slide or for paper: on white, with large text, and without instructions. */
export interface Still {
  /** A whole SVG document. */
  svg: string;
  /** In logical pixels. */
  width: number;
  /** In logical pixels. */
  height: number;
  /** The text alternative. */
  description: string;
}

/** What playback waits for. */
export interface Stops {
  /** The step to whose end playback goes. One past the last step means the goal. */
  watched: number | null;
  /** Whether the latest playback would stop at the cursor, because a step is due. */
  is_waiting: boolean;
  /** Whether Play or a single step has stopped at the cursor for that reason. */
  is_held: boolean;
}

/** How far the reader has come in a lesson. */
export interface Story {
  /** The marks of the steps that are over. The next step is the open one. */
  marks: Array<StepMark>;
  /** What the main button does. */
  next: NextMove;
  /** True if the open step is due exactly at the cursor. */
  waits: boolean;
  /** The lesson's sentence on the picture at the cursor, if it has one. */
  caption: string | null;
  /** The view of the open step, or of the ending after the last step. */
  view: string;
  /** The ending of this branch. It stays while the cursor is earlier. */
  ending: Ending | null;
}

/** How a step to the next story event ended. */
export interface StoryStep {
  /** `reached`: at a story event; `quiet`: no more events are pending; `limit`: the time limit came first. */
  ended: "reached" | "quiet" | "limit";
  /** The event that was reached. */
  event: EventRow | null;
}

/** Adjacent times whose samples have the same outcome. */
export interface Stretch {
  /** The time of the first sample. */
  from_us: Microseconds;
  /** The start of the next stretch, or the end of the range. */
  to_us: Microseconds;
  /** The outcome in the lesson's words, or else the violated checks. */
  name: string;
  /** True for a bad outcome of the lesson or, without its words, a violation. */
  harm: boolean;
  /** True if there is no harm, but a check fails that the outcome names or the lesson does not expect. */
  warning: boolean;
  /** The ids of the properties that any of the samples violates. */
  violated: Array<string>;
  /** The times in words, such as `before 10.2 s`. */
  when: string;
  /** True if the name is one of the lesson's outcomes. */
  written: boolean;
}

/** How a run ends for each time of an action, as far as that was sampled. */
export interface Sweep {
  /** The whole range in order. Each stretch ends where the next one begins. */
  stretches: Array<Stretch>;
  /** The number of runs so far. */
  samples: number;
  /** The time at which a run is judged, unless it has its lesson's ending. */
  until_us: Microseconds;
  /** False for a partial result. */
  done: boolean;
  /** The runs, in the order of the action's times. */
  points: Array<Sample>;
  /** True if the outcome is a quantity or keeps alternating. Only the points then name outcomes, and there is one stretch. */
  varies: boolean;
}

/** A toggle that one click turns on or off. */
export interface Switch {
  /** Its name within the group: `Down`. */
  label: string;
  /** What a click does now, as a menu item: `Take Virginia down`. */
  command: string;
  /** The state at the cursor. */
  on: boolean;
  /** The nodes whose menus offer it. */
  nodes: Array<NodeId>;
  /** An action for `act`, or the plan of a new run; null while it cannot be switched. */
  change: {
    "action": Action;
  } | {
    "plan": object;
  } | null;
}

/** One row of a board. */
export interface SwitchGroup {
  /** The row's heading, such as a node's name. */
  name: string;
  /** The current state in a few words; may be empty. */
  status: string;
  /** The switches, in display order. */
  switches: Array<Switch>;
}

/** The system's description. */
export interface SystemText {
  /** The system's id in plans. */
  id: string;
  /** The display name. */
  name: string;
  /** The system's word for an epoch, such as `term`. */
  epoch_name: string;
  /** The recipient of a request for which no server is named. */
  asked: string;
  /** The version of the system's behavior. */
  behaviour: number;
  /** Message kinds by number. */
  messages: Array<{
    /** Its number in a channel rule. */
    number: number;
    /** The protocol's name for this kind of message. */
    name: string;
    /** `request`, `reply`, `oneway`. */
    class: "request" | "reply" | "oneway";
    /** `data`, `control`, `election`. */
    shape: "data" | "control" | "election";
  }>;
  /** Timer names by number. */
  timers: Array<string>;
  /** The broken rules that are on in this run. */
  broken: Array<MutantRow>;
  /** The operations that its clients accept, such as `put`. */
  verbs: Array<string>;
  /** Views of the stage, by id. */
  views: Array<ViewName>;
  /** Descriptions of those views, in the same order. */
  view_texts: Array<ViewText>;
  /** The nodes of this run. */
  nodes: Array<{
    /** Node number, from 0. */
    id: NodeId;
    /** Display name, such as `S1`. */
    name: string;
    /** The name that requests and predicates use, in every language. */
    key: string;
    /** True for clients. */
    client: boolean;
  }>;
}

/** An interactive shape and its bounding box, mirrored in the DOM for keyboards and screen readers. */
export interface Target {
  /** The shape's id, such as `node:0`. */
  id: string;
  /** The accessible label. */
  label: string;
  /** Left edge. */
  x: number;
  /** Upper edge. */
  y: number;
  /** In logical pixels. */
  width: number;
  /** In logical pixels. */
  height: number;
}

/** A request that the code of an exercise must answer. */
export interface TaskMessage {
  /** The request's type and fields. */
  request: string;
  /** The reply's fields. */
  reply: string;
  /** The request's meaning. */
  text: string;
}

/** The first run of a test that failed. */
export interface TestFailure {
  seed: number;
  /** The id of the violated property; null if a check is undecided. */
  property: string | null;
  reason: string;
  /** The line of the code that is closest to the failure, from 1. */
  line: number | null;
  /** The engine's text for the error that halted a server. */
  error: string | null;
}

/** The results of an exercise's tests so far. */
export interface TestReport {
  /** True if all runs have passed, within the limit of messages. */
  passed: boolean;
  /** The number of finished runs. */
  done: number;
  total: number;
  tests: Array<TestResult>;
  /** Messages between servers, rounded down to a tenth; null without operations. */
  messages_per_operation: number | null;
  within_limit: boolean;
  /** That number and its limit in words; empty without a limit. */
  cost: string;
}

/** A test, with the numbers of all its runs, the finished ones and the passed ones. */
export interface TestResult {
  name: string;
  seeds: number;
  done: number;
  passed: number;
  failure: TestFailure | null;
}

/** A signed message that an honest node has received. */
export interface Testimony {
  /** The subject of the message. */
  about: string;
  /** The value that it asserts, such as `A`. It may be empty. */
  label: string;
  /** The value's hue, 1 to 4. */
  hue: number | null;
  /** The receiver's display name. */
  receiver: string;
  /** The time of the delivery, microseconds. */
  at_us: Microseconds;
  /** The index of the delivery; null if that part of the trace was dropped. */
  event_n: number | null;
}

/** The result of one tick. */
export interface TickResult {
  /** True if the picture may have changed. */
  moved: boolean;
  /** Number of events executed. */
  events: number;
  /** The reason, if playback paused by itself. */
  paused_by: "violation" | "step" | "goal" | "quiet" | "turn" | "event" | null;
  /** True if the reason for the pause is on the compared branch. */
  paused_there: boolean;
  /** True if the time budget ran out before the cursor reached its target. */
  behind: boolean;
  /** The newest story event before the cursor, if it changed since the last tick. The end of a user's request takes priority, and so does a change of its server. With pacing, a decisive event comes before both. */
  story: EventRow | null;
}

/** The time bar of the current branch, as far as it has been played. */
export interface TimeBar {
  /** Leaders and lock holders, in the order of their starts. */
  roles: Array<{
    /** Virtual time of the start. */
    from_us: Microseconds;
    /** Virtual time of the end; null if the period has not ended. */
    to_us: Microseconds | null;
    /** One of the four epoch hues, from 1, or 0 for the gray of epoch 0. Lock holders have the hue of their leases. */
    hue: number;
    /** Alternative labels, longest first. */
    labels: Array<string>;
  }>;
  /** Start and end of each partition, microseconds. The last one may not have ended. */
  partitions: Array<[number, number | null]>;
  /** Times of commits. */
  commits_us: Array<number>;
  /** Faults, user actions and violations, except for the starts and ends of partitions. */
  marks: Array<{
    /** Virtual time of the event. */
    at_us: Microseconds;
    /** `fault`, `violation`, `intervention` or `difference`. */
    shape: "fault" | "violation" | "intervention" | "difference";
    /** Such as `Crash S2`. */
    label: string;
  }>;
  /** The phases and the curve that the system adds, if any. */
  overlay: {
    /** Periods such as the parts of an outage. They may overlap. One without length and hue marks a moment. */
    phases: Array<{
      /** Virtual time of the start. */
      from_us: Microseconds;
      /** Virtual time of the end; null if the period has not ended. */
      to_us: Microseconds | null;
      /** One of the four hues, from 1; null for gray. */
      hue: number | null;
      /** Alternative labels, longest first. */
      labels: Array<string>;
    }>;
    /** A quantity over time: each change with its time in microseconds. The quantity starts at 0. */
    curve: Array<[number, number]>;
    /** The quantity's name and its greatest value; empty if the system has no curve. */
    curve_label: string;
  } | null;
}

/** What the lines of a log show about one property. */
export interface TraceCheckRow {
  /** The property's id, such as `election-safety`. */
  property: string;
  /** `passes`, `violated` or `unknown`. */
  status: "passes" | "violated" | "unknown";
  /** The property and its status in words. */
  title: string;
  /** The reason for the status. */
  text: string;
  /** The events that violate the property or leave it in doubt. */
  evidence: Array<TraceEventRow>;
}

/** A summary of the comparison of two executions. */
export interface TraceDiff {
  /** The names of both executions. */
  names: [string, string];
  /** A sentence about the first difference, or that there is none. */
  text: string;
  /** Number of differences. */
  differences: number;
  /** The number of events that are in both executions. */
  same: number;
  /** For each side, the number of events that only it has. */
  only: [number, number];
  /** The number of events that are in both but have other fields or causes. */
  otherwise: number;
  /** For each side, the hosts that have events only there. */
  hosts: [Array<string>, Array<string>];
  /** True if a host differs so much that some matching events may have been missed. */
  rough: boolean;
}

/** A stretch of a host in which two executions differ. */
export interface TraceDifference {
  /** Its first event in the diagram. */
  event: number | null;
  /** Its number, from 0. */
  n: number;
  /** A one-sentence description. */
  text: string;
  /** The host at which the executions differ. */
  host: string;
  /** True if the event is in both executions but has other fields or causes. */
  otherwise: boolean;
  /** The trace indexes of the difference's events on each side. */
  events: [Array<number>, Array<number>];
}

/** An event of a trace. */
export interface TraceEventRow {
  /** The event's index in the trace, from 0. */
  n: number;
  /** Name of the host that logged the event. */
  host: string;
  /** Its number among its host's events, from 1. */
  host_n: number;
  /** The name of its file, if several were read. */
  file?: string;
  /** Line in the file, from 1. */
  line: number;
  /** The event's time in microseconds, if the file gives one. */
  at_us: Microseconds | null;
  /** Microseconds since the first event; negative if the hosts' clocks disagree. */
  since_us: Microseconds | null;
  /** The event's text. */
  text: string;
  /** The vector clock, as host names and counts. */
  clock: Array<[string, number]>;
  /** The event's other fields, as names and values. */
  fields: Array<[string, string]>;
  /** The indexes of its direct causes on other hosts. */
  parents: Array<number>;
  /** The index of the previous event on its host. */
  before: number | null;
}

/** The source of an event in the diagram of two executions. */
export interface TraceOrigin {
  /** 0 is the first execution, 1 the compared one. */
  side: 0 | 1;
  /** The event's index in that trace. */
  n: number;
}

/** A summary of an imported file. */
export interface TraceText {
  /** True if some of the data is missing or inconsistent. */
  partial: boolean;
  /** The executions, by descending number of events. */
  executions: Array<{
    /** The name that the delimiter captured; may be empty. */
    name: string;
    /** Number of events. */
    events: number;
    /** The number of events that were dropped. */
    left_out: number;
    /** Its hosts: names and numbers of events. */
    hosts: Array<[string, number]>;
    /** True if some of the data is missing or inconsistent. */
    partial: boolean;
  }>;
  /** The errors and notices. */
  findings: Array<FindingRow>;
  /** The number of findings that are not listed. */
  unlisted: number;
}

/** The verdicts on one execution, and what they amount to. */
export interface TraceVerdict {
  /** `passes` only if a leader was recognized and no line leaves a property in doubt. */
  status: "passes" | "violated" | "unknown";
  /** The status and its reason in words. */
  text: string;
  /** True if the only reason for `unknown` is that no line looks like a new leader. */
  leaderless: boolean;
  /** True if a pattern for new leaders or for votes may decide more. */
  needs_wording: boolean;
  /** The verdict on each property, most serious first. */
  rows: Array<TraceCheckRow>;
}

/** A few lessons on one subject, and a challenge. */
export interface Track {
  /** The track's id, as used in URLs. */
  id: string;
  /** The display name. */
  name: string;
  /** The question that its lessons answer. */
  question: string;
  /** The ids of its lessons, in teaching order. */
  lessons: Array<string>;
  /** The id of its challenge. */
  challenge: string | null;
}

/** A traitor at the cursor. */
export interface Traitor {
  /** Node number, from 0. */
  node: NodeId;
  /** Display name, such as `S1`. */
  name: string;
  /** `behave`: it tells a standing lie; `split`: it has two faces; `write`: it holds its messages as drafts. */
  conduct: "behave" | "split" | "write";
  /** The id of the standing lie. */
  lie: string | null;
  /** The nodes that talk to the second face, or those that hear the standing lie; then an empty list means all. */
  audience: Array<NodeId>;
  /** The behavior in a sentence. */
  spoken: string;
  /** The role and protocol state of the second face. */
  second_face: Array<Field> | null;
  /** Two signed messages that contradict each other, if honest nodes have received such a pair. */
  conviction: Array<Testimony> | null;
  /** A sentence that says whether there is a proof of misbehavior. */
  verdict: string;
}

/** A traitor's oldest draft. */
export interface Turn {
  /** The traitor. */
  node: NodeId;
  /** True if playback stops for it, because no later action of the branch or the plan sends or drops it. */
  waits: boolean;
  /** The number of the traitor's drafts, including this one. */
  drafts: number;
  /** The question to the user. */
  question: string;
  /** The sender and the subject of the message. */
  about: string;
  /** The receivers of the true message. */
  receivers: Array<{
    /** Node number, from 0. */
    node: NodeId;
    /** Display name, such as `S2`. */
    name: string;
    /** The truth, every lie that applies, and silence. */
    choices: Array<Choice>;
  }>;
}

/** An event that a line will decide. */
export interface UseRow {
  /** The event's index. */
  n: number;
  at_us: Microseconds;
}

/** A property and its verdict at the cursor. */
export interface VerdictRow {
  /** Id of the property. */
  property: string;
  /** The property's display name. */
  name: string;
  /** `holds`, `violated`, `unknown`. */
  status: "holds" | "violated" | "unknown";
  /** The rendered, translated sentence. */
  text: string;
  /** The evidence, if the property is violated. */
  witness: {
    /** Time of the violation, microseconds. */
    at_us: Microseconds;
    /** Index of the violating event. */
    event_n: number | null;
    /** Indexes of the events that show the violation. */
    events: Array<number>;
    /** The nodes involved. */
    nodes: Array<NodeId>;
    /** The log indexes involved. */
    indexes: Array<number>;
  } | null;
}

/** The result of verifying a scenario file. */
export interface Verification {
  /** True if the file has no errors and no failures. */
  passed: boolean;
  /** The number of checks, with those of a twin and a fix. */
  checks: number;
  /** Why only the form was checked: `code` for an exercise or code that may not run, `length` beyond `max_events`. */
  skipped: "code" | "length" | null;
  /** The errors that keep the file from being played. */
  errors: Array<Diagnostic>;
  /** The checks that failed, and the parts of the file that make a pass meaningless. */
  failures: Array<Diagnostic>;
  /** The parts of the file that have no effect. */
  notices: Array<Diagnostic>;
}

/** A view of the stage. */
export interface ViewText {
  /** Such as `cluster` or `log`. */
  id: ViewName;
  /** The display name. */
  name: string;
  /** The axis along which the view pans and zooms: `stage`, `positions` (log indexes), `time`, or `ahead` (time, by default the span after the cursor). null if the whole view is always visible. */
  axis: "stage" | "positions" | "time" | "ahead" | null;
  /** The minimum time span that the view shows, microseconds. */
  least_us: Microseconds;
}

/** The reader's place in a walkthrough. */
export interface Walkthrough {
  /** The time of each stop, microseconds. */
  stops_us: Array<number>;
  /** The view of each stop. */
  views: Array<ViewName>;
  /** The index of the last stop that the run has passed as scripted, or 0. */
  stop: number;
  /** The stop's text, if the cursor is exactly there. */
  text: string | null;
  /** True if the run up to the cursor differs from the scripted one. */
  off_route: boolean;
  /** True if the plan differs, so that only opening the scenario again leads back. */
  other_plan: boolean;
}

/** One of the two runs of a plan. A plan's only run is the first. */
export type Which = "first" | "second";
