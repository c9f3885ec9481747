//! The keys of a scenario file and the shapes of their values. The reader's messages, the reference in the manual and the JSON
//! Schema all come from these tables.

use super::schema::{Chance, Pace, Shift, Span, Time};
use Shape::{Design, List, Map, Nothing, Number, OneOf, OneOrList, Seed, Setting, Switch, Table, Text, TextOrTable, Two};

/// The form of a value.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Shape {
    /// No value: an alternative that is only a name.
    Nothing,
    /// `true` or `false`.
    Switch,
    /// A whole number within these bounds.
    Number(i64, i64),
    /// An unsigned 64-bit number, in quotes if it is too large for TOML.
    Seed,
    /// A whole number, a switch, or a time if the setting is in microseconds.
    Setting,
    /// A string, with an example.
    Text(&'static str),
    /// A string with a number and a unit.
    Quantity(&'static Quantity),
    /// Any number of items.
    List(&'static Shape),
    /// One item, or a list of them.
    OneOrList(&'static Shape),
    /// Exactly two items.
    Two(&'static Shape),
    /// A table whose keys depend on the system, with an example of a key.
    Map(&'static str, &'static Shape),
    /// A table with these keys.
    Table(&'static [Key]),
    /// One of several alternatives, with a noun for them.
    OneOf(&'static str, &'static [Key]),
    /// A table of any values that JSON can hold, which the system defines.
    Design,
    /// A table with these keys, or only the string of the first one.
    TextOrTable(&'static [Key]),
}

/// A kind of number with a unit.
#[derive(Debug)]
pub struct Quantity {
    name: &'static str,
    pub(super) example: &'static str,
    pub(super) problem: fn(&str) -> Option<String>,
}

/// A key of a table, or an alternative.
#[derive(Debug)]
#[non_exhaustive]
pub struct Key {
    /// Its spelling in a file.
    pub name: &'static str,
    /// The form of its value.
    pub shape: &'static Shape,
    /// Whether the table needs it.
    pub required: bool,
    /// Its meaning and its default.
    pub about: &'static str,
}

impl Shape {
    /// The keys of a table, or the alternatives.
    pub fn keys(&self) -> &'static [Key] {
        if let Table(keys) | TextOrTable(keys) | OneOf(_, keys) = self { keys } else { &[] }
    }

    /// Completes "this must be ...".
    pub(super) fn describe(&self) -> String {
        match self {
            Nothing => "empty".into(),
            Switch => "true or false".into(),
            Number(i64::MIN, _) | Setting => "a whole number".into(),
            Number(min, max) => format!("a whole number from {min} to {max}"),
            Seed => "a whole number, 0 or more".into(),
            Text(_) => "a string in double quotes".into(),
            Shape::Quantity(quantity) => format!("{} with its unit, in double quotes", quantity.name),
            TextOrTable(_) => "a string in double quotes or a table".into(),
            List(_) => "a list".into(),
            OneOrList(inner) => format!("{} or a list", inner.describe()),
            Two(_) => "a list of two".into(),
            Map(..) | Table(_) | Design => "a table".into(),
            OneOf(what, _) => format!("exactly one {what}"),
        }
    }

    /// A value of this shape, in TOML.
    pub fn example(&self) -> String {
        match self {
            Nothing | Design => "{}".into(),
            Switch => "true".into(),
            Number(..) => "3".into(),
            Seed | Setting => "1".into(),
            Text(example) | Shape::Quantity(Quantity { example, .. }) => format!("\"{example}\""),
            List(inner) => format!("[{}]", inner.example()),
            OneOrList(inner) => inner.example(),
            Two(inner) => format!("[{0}, {0}]", inner.example()),
            Map(key, inner) => format!("{{ {key} = {} }}", inner.example()),
            Table(keys) => {
                let shown = keys.iter().enumerate().filter(|(i, key)| *i == 0 || key.required);
                format!("{{ {} }}", shown.map(|(_, key)| key.example()).collect::<Vec<_>>().join(", "))
            }
            TextOrTable(_) => PROSE.example(),
            OneOf(_, keys) => keys.first().map(Key::as_choice).unwrap_or_default(),
        }
    }
}

impl Key {
    /// An example of this key in its table.
    pub fn example(&self) -> String {
        format!("{} = {}", self.name, self.shape.example())
    }

    /// An example of this alternative.
    pub fn as_choice(&self) -> String {
        if matches!(self.shape, Nothing) { format!("\"{}\"", self.name) } else { format!("{{ {} }}", self.example()) }
    }
}

const fn key(name: &'static str, shape: &'static Shape, about: &'static str) -> Key {
    Key { name, shape, required: false, about }
}

const fn required(name: &'static str, shape: &'static Shape, about: &'static str) -> Key {
    Key { name, shape, required: true, about }
}

fn problem<T: std::str::FromStr<Err = String>>(text: &str) -> Option<String> {
    text.parse::<T>().err()
}

const TIME: Shape = Shape::Quantity(&Quantity { name: "a time", example: "2 s", problem: problem::<Time> });
const SHIFT: Shape = Shape::Quantity(&Quantity { name: "a time", example: "-400 ms", problem: problem::<Shift> });
const SPAN: Shape = Shape::Quantity(&Quantity { name: "a time or range", example: "1 ms to 5 ms", problem: problem::<Span> });
const CHANCE: Shape = Shape::Quantity(&Quantity { name: "a probability", example: "30 %", problem: problem::<Chance> });
const PACE: Shape = Shape::Quantity(&Quantity { name: "a speed", example: "10 x slower", problem: problem::<Pace> });
const COUNT: Shape = Number(0, u32::MAX as i64);
const SIGNED: Shape = Number(i64::MIN, i64::MAX);
const PROSE: Shape = Text("...");
const CONDITION: Shape = Text("S1.status = crashed");
const NODE: Shape = Text("S1");
const NODES: Shape = List(&NODE);
const OTHERS: Shape = List(&Text("S2"));
const LINKS: Shape = List(&Text("S1 -> S2"));
const MESSAGE: Shape = Text("message 3 from S1 to S2");
const MUTANTS: Shape = List(&Text("no_persist_vote"));

const SETTINGS: Key = key("settings", &Map("pre_vote", &Setting), "The system's settings: numbers, times or named values.");
const CHOICES: Key = key("choices", &Map("policy", &Text("latency")), "Like `settings`, for named values only.");
const AFFECTED: Key = required("node", &NODE, "The affected node.");
const AT: Key = required("at", &TIME, "Time since the start of the run.");
const ASK: Key = required("ask", &Text("put x 7"), "A verb, a key and any numbers.");
const OF: Key = key("of", &NODE, "The server that is asked first.");
const DELAY: Key = key("delay", &SPAN, "Delay of a message. The network's default is 1 ms to 5 ms.");
const LOSS: Key = key("loss", &CHANCE, "Probability that a message is lost.");
const DUPLICATE: Key = key("duplicate", &CHANCE, "Probability that a message arrives twice.");
const REORDER: Key = key("reorder", &CHANCE, "Probability that a message is reordered. Needs `reorder_by`.");
const REORDER_BY: Key = key("reorder_by", &TIME, "Longest extra delay of a reordered message.");
const EXPECT: Key = key("expect", &List(&EXPECTATION), "Assertions that `netsplit verify` checks.");

/// A whole file.
pub const SCENARIO: Shape = Table(&[
    required("system", &Text("raft"), "The system to run."),
    required("plan", &PLAN, "The input of the run."),
    key("id", &Text("week-3"), "The name in reports. Default: the file's name."),
    key("title", &PROSE, "The heading. Default: the file's name."),
    key("question", &PROSE, "The question that the lesson asks."),
    key("about", &PROSE, "An introduction to what the reader sees."),
    key("steps", &List(&STEP), "Things for the reader to do, in order."),
    key("goal", &CONDITION, "The condition that ends the lesson. Default: the end of the plan."),
    key("happened", &PROSE, "The explanation, shown once the goal is reached."),
    key("takeaway", &PROSE, "The conclusion in one line."),
    key("story", &STORY, "Texts that depend on how the run went."),
    key("fix", &FIX, "A second run with its own explanation."),
    key("switches", &List(&SWITCH), "Settings that the reader can change."),
    key("challenge", &CHALLENGE, "Makes the goal a task for the reader, with rules instead of steps."),
    key("exercise", &EXERCISE, "A task and tests for code that the reader writes."),
    key("incident", &INCIDENT, "The published outage that the scenario replays."),
    key("search", &SEARCH, "Lets a systematic search reach the goal, instead of steps."),
    key("prediction", &PREDICTION, "A question to answer before the outcome is seen."),
    key("view", &Text("cluster"), "The view that opens. Default: the system's first."),
    key("lanes", &List(&NODE), "The nodes that Lanes shows from the start, for `bus` and `region`. Default: the run decides."),
    key("pace", &PACE, "Speed of playback. Default: real time."),
    key("start_at", &TIME, "The moment at which the page opens. Default: 0 s."),
    key("hide_answers", &Switch, "Whether the run opens with its answers hidden. Default: false."),
    key("plays_on", &List(&Text("election-safety")), "Properties that must be violated, and do not pause playback."),
    key("next", &List(&Text("raft/split-vote")), "Built-in scenarios to try next."),
    key("sources", &List(&PROSE), "Papers and reports."),
    EXPECT,
    key("twin", &TWIN, "The same run with broken rules fixed."),
    key("looks_for", &PROSE, "For the catalog: what to look for."),
    key("keywords", &List(&Text("split brain")), "For the catalog: search phrases."),
    key("level", &LEVEL, "For the catalog: the difficulty."),
    key("minutes", &COUNT, "For the catalog: how long a newcomer needs."),
    key("start", &COUNT, "For the catalog: the position among those for newcomers."),
    key("lesson", &COUNT, "For the catalog: a lesson's position in its track's teaching order."),
    key("parent", &Text("raft/acknowledged-write"), "For the catalog: the lesson that a variant belongs to."),
]);

const MEASURE: Shape = Text("operations ok");
const HAPPENED_IF: Key = key("happened_if", &CONDITION, "The condition for showing the explanation, takeaway and answer.");
const SUMMARY: Key = key("summary", &PROSE, "A short explanation. The reader can expand `happened` below it.");

const STORY: Shape = Table(&[
    HAPPENED_IF,
    SUMMARY,
    key("leaves_out", &PROSE, "What the model leaves out. The ending shows it below the explanation."),
    key("figure", &MEASURE, "The measure that the ending highlights."),
    key("figure_label", &PROSE, "The words after that number."),
    key("bars", &List(&BAR), "The parts of that number."),
    key("outcomes", &List(&OUTCOME), "The ways in which any run can end. The first one that holds is shown."),
    key("results", &List(&RESULT), "Explanations for other positions of the switches."),
    key("what_if", &WHAT_IF, "The action that the ending invites the reader to move to another time."),
    key("captions", &List(&CAPTION), "The captions at the start and after each step. Default: the latest event."),
    key("walkthrough", &Switch, "Whether the captions are stops, with Next and Back between them. Default: false."),
    key("any_time", &Switch, "Whether the reader may take the steps at any time, without a pause. Default: false."),
    key("suggestions", &List(&FAMOUS_FAILURE), "For a built-in playground: its famous failures. Other files do not offer them."),
]);

const SHOWN: Key = required("result", &PROSE, "What the run shows after the last step. It may contain measures.");
const SHOWN_IF: Key = required("claim", &CONDITION, "The condition under which that is true.");
const PROOF: Key = key("callout", &PROSE, "The callout on the last frame, which says what that frame proves.");
const PROOF_AT: Key = key("callout_at", &Text("S1"), "The node or shape at which that callout points.");

const FAMOUS_FAILURE: Shape = Table(&[
    required("id", &Text("minority"), "Its name in calls and translations."),
    required("title", &PROSE, "Its name in the menu."),
    required("question", &PROSE, "What to do, and what to look for."),
    required("lesson", &Text("raft/leader-crash"), "The lesson on the same subject."),
    key("plan", &FIX_PLAN, "The keys of the plan that differ."),
    key("by_hand", &Switch, "Whether the steady traffic is off. Default: false."),
    required("steps", &List(&STEP), "The steps that the page performs."),
    SHOWN,
    SHOWN_IF,
    PROOF,
    PROOF_AT,
    key("remedy", &REMEDY, "The same steps with other settings or rules."),
]);

const REMEDY: Shape = Table(&[
    required("label", &Text("Again with pre-vote"), "The text of its button."),
    required("plan", &FIX_PLAN, "The keys that differ from the famous failure's plan."),
    key("until", &Text("after 300 ms"), "Its ending, if that differs from the last step's."),
    SHOWN,
    SHOWN_IF,
    PROOF,
    PROOF_AT,
    required("harm", &MEASURE, "The measure that it must lower."),
]);

const CAPTION: Shape = TextOrTable(&[
    required("text", &PROSE, "The caption. Without other keys, write just the string."),
    key("about", &NODE, "The node, role or shape at which the picture shows it as a callout. Default: none."),
    key("claim", &CONDITION, "The condition that `netsplit verify` checks at its moment. A walkthrough's stop needs one."),
    key("view", &Text("log"), "The view until the next caption. Default: the scenario's."),
]);

const BAR: Shape = Table(&[required("of", &MEASURE, "Its length."), key("hue", &Number(1, 4), "Its hue. Default: gray.")]);

const OUTCOME: Shape = Table(&[
    required("measured", &PROSE, "One sentence on what was measured."),
    key("if", &CONDITION, "Its condition. Default: always."),
    key("verdict", &PROSE, "A few words for the verdict chip."),
    key("harm", &Switch, "Whether the chip is red. Default: false."),
]);

const WHAT_IF: Shape = Table(&[
    required("step", &COUNT, "The number of the step with that action, from 1."),
    required("lead", &PROSE, "The words before the list of outcomes."),
    key(
        "outcomes",
        &List(&WHAT_IF_OUTCOME),
        "The ways in which a moved run can end. The first true one is shown. Default: the story's.",
    ),
    key("end", &TIME, "The earliest ending of a moved run with incomplete steps. The time axis includes it."),
]);

const WHAT_IF_OUTCOME: Shape = Table(&[
    required("verdict", &PROSE, "Its name, in a few words."),
    key("if", &CONDITION, "Its condition. Default: always."),
    key("harm", &Switch, "Whether it is red. Default: false."),
    key("border", &PROSE, "The words for the time at which it begins."),
    key("example", &TIME, "A time of the action at which `verify` expects it."),
]);

const RESULT: Shape = Table(&[
    key("options", &List(&Text("on")), "The label of one option for each switch, or `*` for any."),
    required("if", &CONDITION, "The condition for showing its texts."),
    required("summary", &PROSE, "Its explanation."),
    key("takeaway", &PROSE, "Its conclusion. Default: the lesson's."),
    key("steps", &List(&STEP_CHANGE), "The differences from the lesson's steps."),
    key("last_step", &COUNT, "The step that ends this run. Default: the lesson's last."),
]);

const STEP_CHANGE: Shape = Table(&[
    required("step", &COUNT, "The step's number, from 1."),
    key("text", &PROSE, "Its instruction. Default: the lesson's."),
    key("until", &CONDITION, "Its condition. Default: the lesson's."),
]);

const CHALLENGE: Shape = Table(&[
    key("may", &List(&Text("crash")), "The allowed actions, named as after `do`, or the system's own verbs. Default: none."),
    key("once", &List(&Text("restart-empty")), "Further actions, each of which is allowed a single time."),
    key("actions", &COUNT, "The greatest number of actions. Default: any."),
    key("changes", &COUNT, "The greatest number of switches that the reader may move. Default: all."),
    key("hints", &List(&PROSE), "Hints, which the reader opens one by one."),
    key("solution", &SOLUTION, "One solution, which `netsplit verify` checks. Links leave it out."),
    key("parts", &List(&GOAL_PART), "The parts of the goal, which the result lists one by one."),
]);

const GOAL_PART: Shape = Table(&[
    required("text", &PROSE, "What the reader must achieve."),
    required("if", &CONDITION, "The condition under which it is met."),
    key("figure", &MEASURE, "Its number."),
    key("figure_label", &PROSE, "The words after that number."),
    key("reasons", &List(&PART_REASON), "Why it was met or missed. The first one that applies is shown."),
]);

const PART_REASON: Shape = Table(&[
    required("text", &PROSE, "A sentence or two."),
    key("if", &CONDITION, "Its condition. Default: always."),
    key("options", &List(&Text("on")), "The label of one option for each switch, or `*` for any. Default: all positions."),
    key("figure", &MEASURE, "A number that replaces the part's."),
    key("figure_label", &PROSE, "The words after that number."),
]);

const SOLUTION: Shape = Table(&[
    key("options", &List(&Text("on")), "The label of one option for each switch. Default: the plan's positions."),
    key("steps", &List(&STEP), "The actions, as the steps of a lesson."),
]);

const SEEDS: Shape = Number(1, 100);

const EXERCISE: Shape = Table(&[
    required("goal", &PROSE, "The task in one sentence."),
    key("hints", &List(&PROSE), "Hints, which the reader opens one by one."),
    key("follows", &Text("store/one-partition"), "The built-in lesson that explains the idea."),
    key("continues", &Text("own/echo"), "The exercise whose code the reader may go on with."),
    key("earlier_tests", &Switch, "Whether the tests of that exercise, a built-in one, follow this one's. Default: false."),
    key(
        "final_requests",
        &List(&Text("write x 901")),
        "Requests that each server gets 500 ms before the end of each test. The tests then have none of the plan's requests.",
    ),
    key("rules", &List(&PROSE), "The rules that the code must follow. `[text](#ID)` links to a built-in lesson."),
    key("messages", &List(&TASK_MESSAGE), "The requests that the code must answer."),
    key("tests", &List(&TEST), "The tests, usually one for each kind of fault."),
    key("seeds", &SEEDS, "The number of runs of each test, with the seeds 1, 2 and so on. Default: 5."),
    key(
        "messages_per_operation",
        &Number(1, u32::MAX as i64),
        "The limit that the messages between servers must stay below, over all runs. Default: none.",
    ),
    key("success", &CHANCE, "The least share of each run's operations that must succeed. Default: 0 %."),
    key("checks", &List(&Text("leader-stays")), "The optional checks that all tests apply. Default: none."),
]);

const TASK_MESSAGE: Shape = Table(&[
    required("request", &Text("echo {echo}"), "The request's type and fields."),
    key("reply", &Text("{echo}"), "The reply's fields."),
    key("text", &PROSE, "The request's meaning."),
]);

const TEST: Shape = Table(&[
    required("name", &Text("A partition"), "The name in the list of results."),
    key("random", &List(&RANDOM_FAULT), "Faults whose times and victims depend on the seed. Each repeats on its own."),
    key("aimed", &List(&AIMED_FAULT), "Faults that an event triggers at its server. Only the first that applies strikes."),
    key("during", &SPAN, "The period of random and aimed faults. Default: the generator's, or else the first half of the run."),
    key("faults", &List(&FAULT), "Actions at fixed times. A test has none of the plan's faults."),
    key("seeds", &SEEDS, "Replaces the exercise's."),
    key("success", &CHANCE, "Replaces the exercise's."),
    key("servers", &Number(1, u16::MAX as i64), "Replaces the plan's `cluster.servers`."),
    key("end", &TIME, REPLACES),
    key("operations", &List(&OPERATION), "Replaces all requests of the plan. `[]` leaves none."),
    key("generator", &GENERATOR, "Replaces all requests of the plan."),
    key("settings", &Map("timeout_us", &Setting), "The settings that differ from the plan's."),
    key("network", &NETWORK, "The keys that differ from the plan's."),
    key("disk", &DISK, "The keys that differ from the plan's."),
]);

const AIMED_FAULT: Shape = Table(&[
    required("on", &TRIGGER, "The kind of event. Its server is the target."),
    key("after", &SPAN, "The time from the event to the strike. Default: 1 us."),
    key("fault", &FAULT_KIND, "The fault that strikes the target. Default: none."),
    key("lasts", &SPAN, "The time until its repair. Default: 500 ms to 2 s."),
    key("faults", &List(&FAULT), "Further actions, timed from the strike. They can name `target`, `next` and `previous`."),
    key("chance", &CHANCE, "Probability that an event triggers it. Default: 100 %."),
    key("times", &Number(1, u32::MAX as i64), "How many times it may be triggered. Default: any."),
    key("gap", &TIME, "The least time between two events that trigger it. Default: 0 s."),
    key("waits", &Switch, "Whether it waits until the one above it has struck all its `times`. Default: false."),
]);

const TRIGGER: Shape = OneOf(
    "event",
    &[
        key("elected", &Nothing, "A server shows the role `leader`."),
        key("campaigned", &Nothing, "A server shows the role `candidate`, or a new term in that role."),
        key("voted", &Nothing, "A server shows a `vote` for another one."),
        key("committed", &Nothing, "A leader shows a higher `commit`."),
        key("saved", &Nothing, "A server's write reaches its disk."),
    ],
);

const RANDOM_FAULT: Shape = Table(&[
    required("fault", &FAULT_KIND, "The kind of fault. It spares clients and services."),
    key("lasts", &SPAN, "The time until its repair. Default: 500 ms to 2 s."),
    key("gap", &SPAN, "The time before each fault. Default: 200 ms to 1 s."),
    key("chance", &CHANCE, "Probability that a message is lost, duplicated or reordered. Default: 30 %."),
    key("reorder_by", &TIME, "Longest extra delay of a reordered message. Default: 300 ms."),
]);

const FAULT_KIND: Shape = OneOf(
    "kind of fault",
    &[
        key("partition", &Nothing, "The servers are split into two sides."),
        key("isolate", &Nothing, "One server is cut off from the others."),
        key("loss", &Nothing, "Messages between servers are lost."),
        key("duplicate", &Nothing, "Messages between servers arrive twice."),
        key("reorder", &Nothing, "Messages between servers arrive up to `reorder_by` late."),
        key("crash", &Nothing, "One server crashes, and restarts with its disk."),
        key("crash-all", &Nothing, "All servers crash, and restart with their disks."),
        key("pause", &Nothing, "One server is paused."),
        key("clock-jump", &Nothing, "One server's wall clock jumps back by `lasts`."),
    ],
);

const INCIDENT: Shape = Table(&[
    required("report", &PROSE, "What happened."),
    required("source", &PROSE, "The publisher and title of the original report."),
    key("url", &Text("https://status.example/report"), "The original's address."),
    key("leaves_out", &PROSE, "What the model leaves out."),
]);

const SEARCH: Shape = Table(&[
    required("depth", &Number(1, u32::MAX as i64), "The greatest depth. The start is depth 1, and each step adds one."),
    key("crashes", &COUNT, "The greatest number of crashes. Default: 0."),
    key("losses", &COUNT, "The greatest number of lost messages. Default: 0."),
    key("terms", &COUNT, "The greatest number of new terms, views or ballots. Default: any."),
]);

const FIX: Shape = Table(&[
    required("label", &Text("Run again with the fix"), "The text of its button."),
    key("about", &PROSE, "What differs from the first run, in one sentence."),
    required("plan", &FIX_PLAN, "The keys of the plan that differ."),
    key("happened", &PROSE, "Its explanation."),
    HAPPENED_IF,
    SUMMARY,
    key("takeaway", &PROSE, "Its conclusion. Default: the lesson's."),
    key("steps", &List(&STEP), "Its steps, which the page performs. Default: the lesson's."),
    key("goal", &CONDITION, "The condition that ends it. Default: the end of its steps."),
    EXPECT,
]);

const REPLACES: &str = "Replaces the plan's.";
const FIX_PLAN: Shape = Table(&[
    key("mutants", &MUTANTS, "The rules that are broken in this run."),
    SETTINGS,
    CHOICES,
    key("cluster", &CLUSTER, REPLACES),
    key("end", &TIME, REPLACES),
    key("seed", &Seed, REPLACES),
    key("faults", &List(&FAULT), REPLACES),
    key("operations", &List(&OPERATION), REPLACES),
    key("generator", &GENERATOR, REPLACES),
    key("network", &NETWORK, REPLACES),
    key("clocks", &List(&CLOCK), REPLACES),
    key("disk", &DISK, REPLACES),
    key("nodes", &List(&OWN_NODE), REPLACES),
    key("pairs", &List(&PAIR), REPLACES),
    key("second", &SECOND, REPLACES),
    key("design", &Design, REPLACES),
]);

const SWITCH: Shape = Table(&[
    required("label", &Text("Pre-vote"), "Its name."),
    required("options", &List(&SWITCH_OPTION), "Two to six positions. One must match the plan."),
    key("second", &Switch, "Whether it changes the second run. Default: false."),
]);

const SWITCH_OPTION: Shape = Table(&[
    required("label", &Text("on"), "The text of its button."),
    SETTINGS,
    CHOICES,
    key("mutants", &MUTANTS, "The rules that it breaks. It restores those of the other options."),
    key(
        "servers",
        &Number(0, u16::MAX as i64),
        "The number of servers, in both runs. Actions on servers that are gone are dropped.",
    ),
]);

const LEVEL: Shape = OneOf(
    "level",
    &[key("first", &Nothing, "Beginner."), key("second", &Nothing, "Intermediate."), key("deep", &Nothing, "Advanced.")],
);

const STEP: Shape = Table(&[
    required("text", &Text("Crash S1"), "The instruction."),
    key("do", &OneOrList(&ACTION), "The action that a button offers, or a list of actions. They may name nodes by their roles."),
    required("until", &CONDITION, "The condition that completes the step, `after 2 s`, or `2 s after CONDITION`."),
]);

const PREDICTION: Shape = Table(&[
    required("question", &PROSE, "The question."),
    required("answers", &List(&PROSE), "At least two answers."),
    required("right", &COUNT, "The number of the right answer, from 1."),
    key("step", &COUNT, "The number of the step before which it is asked. Playback waits there. Default: 1."),
    key("shuffle", &Switch, "Whether the page mixes the answers. Their numbers stay. Default: only in built-in scenarios."),
]);

/// The keys of `[prediction]` that the schema keeps in its story, each with its name there.
pub const PREDICTION_IN_STORY: [(&str, &str); 2] = [("step", "prediction_step"), ("shuffle", "prediction_shuffle")];

const EXPECTATION: Shape = Table(&[
    key("when", &Text("end"), "A time, a condition (the first moment at which it holds), or `end`, the default."),
    required("that", &CONDITION, "The condition that must hold then."),
    key("why", &PROSE, "Printed if it does not."),
]);

const TWIN: Shape = Table(&[
    key("without", &MUTANTS, "The broken rules to fix. Default: all."),
    key("design", &Design, "Replaces the plan's. It must give the same nodes."),
    EXPECT,
]);

pub(super) const PLAN: Shape = Table(&[
    required("cluster", &CLUSTER, "The numbers of nodes."),
    required("end", &TIME, "The length of the run."),
    key("seed", &Seed, "Decides all random choices. In quotes from 2^63 onward. Default: 1."),
    key("faults", &List(&FAULT), "Actions at fixed times."),
    key("operations", &List(&OPERATION), "Client operations at fixed times."),
    key("generator", &GENERATOR, "Random client operations."),
    SETTINGS,
    CHOICES,
    key("mutants", &MUTANTS, "Broken rules."),
    key("network", &NETWORK, "The behavior of links."),
    key("clocks", &List(&CLOCK), "Clocks with skew or drift."),
    key("disk", &DISK, "The behavior of disks."),
    key("nodes", &List(&OWN_NODE), "Nodes with a name or settings of their own."),
    key("pairs", &List(&PAIR), "Pairs of nodes with settings of their own."),
    key("second", &SECOND, "How a second run beside this one differs."),
    key("design", &Design, "The structure of a system that takes one. The system's page lists its keys."),
    key("actions", &List(&RECORDED), "The user's actions in a saved run, in order of time."),
]);

const RECORDED: Shape = Table(&[
    key("do", &ACTION, "The action."),
    AT,
    key("redraw", &COUNT, "In place of `do`: reseeds all later random choices."),
    key("stop_drawing", &Switch, "In place of `do`: ends all random choices until the next `redraw`."),
    key("after", &COUNT, "How many events of the same microsecond come first. Default: 0."),
    key("n", &COUNT, "The number in its event id. Default: its position, from 0."),
]);

pub(super) const CLUSTER: Shape = Table(&[
    key(
        "servers",
        &Number(0, u16::MAX as i64),
        "They are named S1, S2 and so on. Required unless the system derives their number.",
    ),
    key("clients", &Number(0, u16::MAX as i64), "They are named client 1, client 2 and so on. Default: 0."),
]);

pub(super) const FAULT: Shape = Table(&[AT, required("do", &ACTION, "The action.")]);

const OPERATION: Shape = Table(&[AT, required("client", &Text("client 1"), "A client, or `each client`."), ASK, OF]);

const GENERATOR: Shape = Table(&[
    required("from", &TIME, "The time of the first operation."),
    required("until", &TIME, "No operation starts from this time onward."),
    required("every", &SPAN, "Time between two operations of one client."),
    required("keys", &COUNT, "The number of keys."),
    required("mix", &Map("put", &COUNT), "Verbs and their weights."),
]);

const NETWORK: Shape =
    Table(&[DELAY, LOSS, DUPLICATE, REORDER, REORDER_BY, key("rules", &List(&RULE), "Exceptions for some messages, in order.")]);

const RULE: Shape = Table(&[
    LOSS,
    DELAY,
    DUPLICATE,
    REORDER,
    REORDER_BY,
    key("from", &NODES, "Senders. Default: all."),
    key("to", &OTHERS, "Receivers. Default: all."),
    key("class", &CLASS, "Only messages of this class."),
    key("kind", &Text("Heartbeat"), "Only messages of this name."),
]);

const CLASS: Shape = OneOf(
    "class",
    &[
        key("request", &Nothing, "Asks for a reply."),
        key("reply", &Nothing, "Answers a request."),
        key("one-way", &Nothing, "Neither."),
    ],
);

const CLOCK: Shape = Table(&[
    AFFECTED,
    key("ahead", &SHIFT, "How far its wall clock is ahead."),
    key("rate_ppm", &SIGNED, "Drift in parts per million; positive is fast."),
]);

const DISK: Shape = Table(&[
    key("fsync", &SPAN, "Time until a write is on disk. Default: 500 us to 1 ms."),
    key("lose_unsynced", &CHANCE, "Probability that a crash loses a write that is not yet on disk."),
    key("torn_tail", &CHANCE, "Probability that the first lost write leaves a torn record."),
]);

const OWN_NODE: Shape = Table(&[
    AFFECTED,
    key("name", &Text("Ireland"), "The name to use instead, in the file and the page."),
    key("log", &List(&Number(1, 999)), "For `raft`: the terms of up to 60 entries that the server starts with. Default: none."),
    SETTINGS,
    CHOICES,
]);

const PAIR: Shape = Table(&[
    required("from", &NODE, "The source."),
    required("to", &Text("S2"), "The destination."),
    key("both", &Switch, "Applies in both directions."),
    SETTINGS,
    CHOICES,
]);

const SECOND: Shape = Table(&[
    key("system", &Text("store"), "Its system. Default: the first run's. Another system inherits no settings."),
    SETTINGS,
    CHOICES,
    key("mutants", &MUTANTS, "Its broken rules. It inherits none."),
]);

pub const ACTION: Shape = OneOf(
    "action",
    &[
        key("crash", &NODE, "The process crashes and loses its volatile state."),
        key("restart", &NODE, "The process restarts with its disk."),
        key("restart-empty", &NODE, "The process restarts with a wiped disk."),
        key("pause", &NODE, "The process is paused."),
        key("resume", &NODE, "The paused process resumes."),
        key("slow", &SLOW, "The node needs time for each message and has a bounded queue."),
        key("cut", &CUT, "Partitions the network."),
        key("heal", &LINKS, "Heals these links; `[]` heals all."),
        key("channel", &RULE, "Changes the behavior of links."),
        key("reset-channels", &Nothing, "Resets all such changes."),
        key(
            "clog",
            &Table(&[required("links", &LINKS, "The links."), required("lasts", &TIME, "The duration.")]),
            "Stalls links.",
        ),
        key("swizzle-clog", &SWIZZLE, "Stalls nodes one by one, then frees them in another order."),
        key("hold", &LINKS, "Holds back the messages on links."),
        key("release", &LINKS, "Releases held messages. An empty list means all links."),
        key("deliver", &MESSAGE, "The message arrives now. Messages count from 1 on each link."),
        key("drop", &MESSAGE, "The message is lost. `all from S1 to S2` names all that are on that link at the moment."),
        key("duplicate", &MESSAGE, "The message arrives twice."),
        key("delay", &LATER, "The message arrives later."),
        key("swap", &Two(&MESSAGE), "Two messages swap their arrival times."),
        key("clock-jump", &Table(&[AFFECTED, required("by", &SHIFT, "How far forward.")]), "A wall clock jumps."),
        key(
            "clock-rate",
            &Table(&[AFFECTED, required("ppm", &SIGNED, "Parts per million; positive is fast.")]),
            "A clock drifts.",
        ),
        key("disk", &Table(&[AFFECTED, required("act", &DISK_ACT, "The fault.")]), "A disk fails or changes."),
        key("request", &Table(&[required("client", &Text("client 1"), "The client."), ASK, OF]), "A client starts an operation."),
        key("choose", &Text("timer election of S2"), "Triggers a timer, a message or a write (`write 2 of S1`) now."),
        key("system", &SYSTEM_ACTION, "An action in the system's own terms. The system's page lists its verbs."),
        key("traitor", &TRAITOR, "A server becomes a traitor and tells a lie in every message that the lie applies to."),
        key("two-faces", &TWO_FACES, "A server becomes a traitor that runs two honest cores under one name."),
        key("write-by-hand", &NODE, "A server becomes a traitor whose messages wait as drafts for `tell`."),
        key("tell", &TELL, "A traitor sends its oldest draft."),
    ],
);

const LIAR: Key = required("node", &NODE, "The traitor.");

const TRAITOR: Shape = Table(&[
    LIAR,
    required("lie", &Text("silent"), "`truth`, `silent`, or a lie from the system's page."),
    key("to", &OTHERS, "The nodes that hear the lie. Default: all; for an equivocation, the later half of the other servers."),
]);

const TWO_FACES: Shape = Table(&[
    LIAR,
    required("second", &OTHERS, "The servers and clients that talk to the second face. The rest talk to the first."),
]);

const TELL: Shape =
    Table(&[LIAR, key("lies", &Map("S2", &Text("silent")), "The lie for each receiver. Unlisted receivers get the truth.")]);

const SLOW: Shape =
    Table(&[AFFECTED, required("service", &TIME, "Time per message."), required("queue", &COUNT, "How many messages may wait.")]);

const SYSTEM_ACTION: Shape = Table(&[
    required("verb", &Text("failover"), "One of the system's verbs."),
    required("node", &NODE, "The node that the action is about."),
    key("args", &List(&Seed), "The verb's numbers, at most 8. Default: none."),
    key("text", &PROSE, "The verb's text, at most 16 KB. Default: none."),
]);

const LATER: Shape = Table(&[required("message", &MESSAGE, "The message."), required("by", &TIME, "The extra delay.")]);

const SWIZZLE: Shape = Table(&[
    required("nodes", &NODES, "The nodes, in the order in which they stall."),
    required("step", &TIME, "Time between two steps."),
    required("free", &NODES, "The same nodes, in the order in which they are freed."),
]);

const CUT: Shape = OneOf(
    "partition",
    &[
        key("islands", &List(&NODES), "Lists the sides. Unlisted nodes form one more side."),
        key("isolate", &NODE, "One node on its own."),
        key("bridge", &BRIDGE, "Two sides, and one node that reaches both."),
        key("ring", &NODES, "Each node reaches only its two neighbors."),
        key("one-way", &ONE_WAY, "No messages in one direction."),
        key("links", &LINKS, "Exactly these links."),
    ],
);

const ONE_WAY: Shape = Table(&[required("from", &NODES, "Senders."), required("to", &OTHERS, "Receivers.")]);

const BRIDGE: Shape = Table(&[
    required("bridge", &Text("S3"), "The node in the middle."),
    required("left", &NODES, "One side."),
    required("right", &OTHERS, "The other side."),
]);

const DISK_ACT: Shape = OneOf(
    "disk fault",
    &[
        key("full", &Switch, "Writes fail, or succeed again."),
        key("fsync", &SPAN, "Sets the time until a write is on disk."),
        key("lose-unsynced", &CHANCE, "Sets the probability that a crash loses unsynced writes."),
        key("torn-tail", &CHANCE, "Sets the probability of a torn record."),
        key("corrupt", &COUNT, "Damages this record; the newest is 0."),
        key("misdirect", &COUNT, "The next write lands on this record; the newest is 0."),
    ],
);
