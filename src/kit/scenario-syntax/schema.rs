//! The text form of a scenario: plain data, as its author writes it.
//!
//! Names are plain strings here; `scenario::compile` resolves them.
//!
//! Every struct refuses unknown keys, and every enum is written as `{ name = value }`. A new key also needs a line in
//! `toml/grammar.rs`.

pub use super::units::{Chance, Pace, Shift, Span, Time};
pub use crate::table::Table;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// One scenario: its question, its plan and its expectations. Only `system` and `plan` are required.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scenario {
    /// The scenario's id, e.g. `raft/leader-crash`.
    #[serde(default)]
    pub id: String,
    /// The system it runs, e.g. `raft`.
    pub system: String,
    /// The heading.
    #[serde(default)]
    pub title: String,
    /// The question that the scenario answers.
    #[serde(default)]
    pub question: String,
    /// Two sentences that describe what the reader sees.
    #[serde(default)]
    pub about: String,
    /// A one-line summary for lists.
    #[serde(default)]
    pub looks_for: String,
    /// Phrases that people type to find it: `split brain`.
    #[serde(default)]
    pub keywords: Vec<String>,
    /// The difficulty: beginner, intermediate or advanced.
    #[serde(default)]
    pub level: Level,
    /// The minutes that a newcomer needs.
    #[serde(default)]
    pub minutes: u32,
    /// Its position among the scenarios recommended to newcomers, from 1.
    #[serde(default)]
    pub start: Option<u32>,
    /// The view that the stage opens with: `cluster`, `log`, ...
    #[serde(default)]
    pub view: String,
    /// The nodes that the lane view shows from the start.
    #[serde(default)]
    pub lanes: Vec<String>,
    /// The playback speed.
    #[serde(default)]
    pub pace: Pace,
    /// The cursor's time when the page opens.
    #[serde(default)]
    pub start_at: Time,
    /// The steps for the reader, in order.
    #[serde(default)]
    pub steps: Vec<Step>,
    /// The predicate that says when the question is answered.
    #[serde(default)]
    pub goal: String,
    /// Ids of properties that are violated on the way to the goal. These violations do not pause playback.
    #[serde(default)]
    pub plays_on: Vec<String>,
    /// A prediction that the reader makes before the run.
    #[serde(default)]
    pub prediction: Option<Prediction>,
    /// The explanation shown once the goal is reached.
    #[serde(default)]
    pub happened: String,
    /// Ids of scenarios to try next.
    #[serde(default)]
    pub next: Vec<String>,
    /// References: papers, sections, reports.
    #[serde(default)]
    pub sources: Vec<String>,
    /// The input of the run.
    pub plan: Plan,
    /// The expectations that the run must meet.
    #[serde(default)]
    pub expect: Vec<Expect>,
    /// The same run with broken rules fixed.
    #[serde(default)]
    pub twin: Option<Twin>,
    /// The position of a built-in lesson in its track's teaching order, from 1.
    #[serde(default)]
    pub lesson: Option<u32>,
    /// The id of the lesson that a built-in variant belongs to.
    #[serde(default)]
    pub parent: Option<String>,
    /// The conclusion in one line, shown below the explanation.
    #[serde(default)]
    pub takeaway: String,
    /// A second run that the reader starts after the explanation.
    #[serde(default)]
    pub fix: Option<Fix>,
    /// The choices that the page offers beside the stage.
    #[serde(default)]
    pub switches: Vec<Switch>,
    /// The rules under which the reader must reach the goal without instructions.
    #[serde(default)]
    pub challenge: Option<Challenge>,
    /// The published outage or test whose mechanism the scenario replays.
    #[serde(default)]
    pub incident: Option<Incident>,
    /// The systematic search that reaches the goal, in place of steps.
    #[serde(default)]
    pub search: Option<Search>,
    /// The texts that depend on how the run went.
    #[serde(default)]
    pub story: Option<Story>,
    /// The task and the tests for code that the reader writes.
    #[serde(default)]
    pub exercise: Option<Exercise>,
    /// Whether the run opens with *Hide the answers* turned on.
    #[serde(default)]
    pub hide_answers: bool,
}

/// A task for the reader's code, which replaces that of the plan's design.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Exercise {
    /// The task in one sentence.
    pub goal: String,
    /// The hints, which the reader opens one by one.
    pub hints: Vec<String>,
    /// The id of the built-in lesson that explains the idea.
    pub follows: Option<String>,
    /// The id of the exercise whose code the reader may go on with.
    pub continues: Option<String>,
    /// Whether the code must also pass all tests of that exercise.
    pub earlier_tests: bool,
    /// The requests that each server gets shortly before the end of each test.
    pub final_requests: Vec<String>,
    /// The rules that the code must follow.
    pub rules: Vec<String>,
    /// The requests that the code must answer.
    pub messages: Vec<TaskMessage>,
    /// The number of runs of each test.
    pub seeds: Option<u32>,
    /// The limit that the messages between servers must stay below, over all runs.
    pub messages_per_operation: Option<u32>,
    /// The least share of a run's operations that must succeed.
    pub success: Option<Chance>,
    /// The ids of the optional checks that all tests apply.
    pub checks: Vec<String>,
    /// The tests, usually one for each kind of fault.
    pub tests: Vec<Test>,
}

/// A request that the code of an exercise must answer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct TaskMessage {
    /// The request's type and fields.
    pub request: String,
    /// The reply's fields; may be empty.
    pub reply: String,
    /// The request's meaning; may be empty.
    pub text: String,
}

/// A series of runs of an exercise's plan, with other seeds and faults.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Test {
    /// The name in the list of results.
    pub name: String,
    /// The faults whose times and victims depend on the seed.
    pub random: Vec<RandomFault>,
    /// The faults that strike the server of an event.
    pub aimed: Vec<AimedFault>,
    /// The period of the random and the aimed faults.
    pub during: Option<Span>,
    /// The faults that are the same with every seed.
    pub faults: Vec<Fault>,
    /// The number of runs; the exercise's by default.
    pub seeds: Option<u32>,
    /// The least share of successful operations; the exercise's by default.
    pub success: Option<Chance>,
    /// The number of servers, including services; the plan's by default.
    pub servers: Option<u16>,
    /// The length of its runs; the plan's by default.
    pub end: Option<Time>,
    /// Operations at fixed times. With these or a generator, the test has none of the plan's requests.
    pub operations: Option<Vec<PlannedOperation>>,
    /// Random operations.
    pub generator: Option<Generator>,
    /// The settings that differ from the plan's.
    pub settings: Table<i64>,
    /// The keys that differ from the plan's network.
    pub network: Network,
    /// The keys that differ from the plan's disks.
    pub disk: Disk,
}

/// A fault, or other actions, that follow an event and are aimed at its server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct AimedFault {
    /// The kind of event.
    pub on: Trigger,
    /// The time from the event to the strike.
    pub after: Option<Span>,
    /// The kind of fault.
    pub fault: Option<FaultKind>,
    /// The time until its repair.
    pub lasts: Option<Span>,
    /// Further actions, with their times since the strike. They can name the servers `target`, `next` and `previous`.
    #[serde(default)]
    pub faults: Vec<Fault>,
    /// The probability that it takes an event.
    pub chance: Option<Chance>,
    /// The greatest number of events that it takes.
    pub times: Option<u32>,
    /// The time after an event in which it takes no other.
    pub gap: Option<Time>,
    /// Whether it takes events only once the previous aim of the list has struck all its `times`.
    #[serde(default)]
    pub waits: bool,
}

/// The kinds of event that set off an [`AimedFault`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Trigger {
    Campaigned,
    Voted,
    Elected,
    Committed,
    Saved,
}

/// A fault that strikes repeatedly, and is repaired each time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct RandomFault {
    /// The kind of fault.
    pub fault: FaultKind,
    /// The time until the repair, or the size of a clock's jump.
    pub lasts: Option<Span>,
    /// The time before each fault.
    pub gap: Option<Span>,
    /// The probability that a message is affected.
    pub chance: Option<Chance>,
    /// The longest extra delay of a reordered message.
    pub reorder_by: Option<Time>,
}

impl RandomFault {
    /// A fault with the default gap and chance.
    pub fn new(fault: FaultKind, lasts: Option<Span>) -> RandomFault {
        RandomFault { fault, lasts, gap: None, chance: None, reorder_by: None }
    }
}

/// The kinds of [`RandomFault`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FaultKind {
    Loss,
    Duplicate,
    Reorder,
    Partition,
    Isolate,
    Crash,
    CrashAll,
    Pause,
    ClockJump,
}

impl FaultKind {
    /// Whether the fault affects each message by chance.
    pub fn has_chance(self) -> bool {
        matches!(self, FaultKind::Loss | FaultKind::Duplicate | FaultKind::Reorder)
    }

    /// Whether the fault cuts links.
    pub fn is_cut(self) -> bool {
        matches!(self, FaultKind::Partition | FaultKind::Isolate)
    }
}

/// A lesson's texts that depend on how the run went. They may contain measures in braces, and are judged at its ending.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Story {
    /// Whether the steps are right at any moment, so that time does not wait for them.
    pub any_time: bool,
    /// The condition under which the explanation, the takeaway and the prediction's answer are true.
    pub happened_if: String,
    /// The explanation in a sentence or two.
    pub summary: String,
    /// The limits of the model, and the conditions under which the lesson's claim is true of real systems.
    pub leaves_out: String,
    /// The number of the step before which the prediction is asked; 1 by default. A file has it as `prediction.step`.
    pub prediction_step: Option<u32>,
    /// Whether the answers are shown in another order. A file has it as `prediction.shuffle`.
    pub prediction_shuffle: Option<bool>,
    /// The measure of the decisive number.
    pub figure: String,
    /// The words that follow that number.
    pub figure_label: String,
    /// The parts of that number.
    pub bars: Vec<Bar>,
    /// The captions at the start and after each step.
    pub captions: Vec<String>,
    /// The subject of each caption, up to the last that has one; empty for none. A file has it in the caption, as `about`.
    pub subjects: Vec<String>,
    /// Likewise the condition that `verify` checks at each caption, its `claim`.
    pub claims: Vec<String>,
    /// Likewise the `view` of each stop.
    pub views: Vec<String>,
    /// Whether the captions are the stops of a walkthrough.
    pub walkthrough: bool,
    /// The ways in which any run can end. The first one that holds is shown.
    pub outcomes: Vec<StoryOutcome>,
    /// The explanations for other positions of the switches.
    pub results: Vec<StoryResult>,
    /// The action that the ending invites the reader to move.
    pub what_if: Option<WhatIf>,
    /// The famous failures of a built-in playground, under the key that released files use.
    pub suggestions: Vec<FamousFailure>,
}

impl Story {
    /// The keys of a caption in a file, besides its text, each with the field that lists its values.
    pub const CAPTION_KEYS: [(&'static str, &'static str); 3] = [("about", "subjects"), ("claim", "claims"), ("view", "views")];
}

/// A failure that a playground can show with one press.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct FamousFailure {
    /// Its name in calls and in the keys of translations.
    pub id: String,
    /// Its name in the menu.
    pub title: String,
    /// What to do, and what to look for.
    pub question: String,
    /// The id of the lesson on the same subject.
    pub lesson: String,
    /// The changes to the playground's plan.
    pub plan: FixPlan,
    /// Whether the steady traffic is off.
    pub by_hand: bool,
    /// The actions, and the conditions between them.
    pub steps: Vec<Step>,
    /// What the run shows after the last step. It may contain measures.
    pub result: String,
    /// The condition under which that is true.
    pub claim: String,
    /// The callout on its last frame, which says what that frame proves.
    pub callout: String,
    /// The node or shape at which that callout points.
    pub callout_at: String,
    /// The same steps with other settings or rules.
    pub remedy: Option<Remedy>,
}

/// The second run of a [`FamousFailure`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Remedy {
    /// The text of its button.
    pub label: String,
    /// The changes to the famous failure's plan.
    pub plan: FixPlan,
    /// What its run shows.
    pub result: String,
    /// The condition under which that is true.
    pub claim: String,
    /// The measure that it must lower.
    pub harm: String,
    /// Its ending, if that differs from the last step's.
    pub until: String,
    /// The callout on its last frame.
    pub callout: String,
    /// The node or shape at which that callout points.
    pub callout_at: String,
}

/// An invitation to move a step's action to another time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct WhatIf {
    /// The step's number, from 1.
    pub step: u32,
    /// The words before the list of outcomes.
    pub lead: String,
    /// The ways in which the run can end. The first one that holds at the moved run's ending counts.
    pub outcomes: Vec<WhatIfOutcome>,
    /// The earliest ending of a moved run whose steps do not come true. The time axis reaches it.
    pub end: Option<Time>,
}

/// One way in which a run with a moved action can end.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct WhatIfOutcome {
    /// Its condition; always true by default.
    #[serde(rename = "if")]
    pub condition: String,
    /// Its name, in a few words.
    pub verdict: String,
    /// Whether it is a bad outcome.
    pub harm: bool,
    /// The words for the time at which it begins.
    pub border: String,
    /// A time of the action at which `verify` expects it.
    pub example: Option<Time>,
}

/// A part of a lesson's decisive number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Bar {
    /// Its measure.
    pub of: String,
    /// One of the picture's four hues, from 1.
    pub hue: Option<u8>,
}

/// One way in which a run of a lesson can end.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct StoryOutcome {
    /// Its condition; always true by default.
    #[serde(rename = "if")]
    pub condition: String,
    /// A few words for the verdict chip.
    pub verdict: String,
    /// Whether it is the lesson's bad outcome.
    pub harm: bool,
    /// One sentence on what was measured.
    pub measured: String,
}

/// The explanation for a position of a lesson's switches.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct StoryResult {
    /// The label of one option for each switch, or `*` for any.
    pub options: Vec<String>,
    /// The condition under which its texts are true.
    #[serde(rename = "if")]
    pub condition: String,
    /// The explanation.
    pub summary: String,
    /// The conclusion; the lesson's by default.
    pub takeaway: String,
    /// The differences from the lesson's steps.
    pub steps: Vec<StepChange>,
    /// The number of the step that ends this run; the lesson's last by default.
    pub last_step: Option<u32>,
}

/// Another text or condition for one of a lesson's steps.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct StepChange {
    /// The step's number, from 1.
    pub step: u32,
    /// Its instruction; the lesson's by default.
    pub text: String,
    /// Its condition; the lesson's by default.
    pub until: String,
}

/// The bounds of a lesson's systematic search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Search {
    /// The greatest number of states on a path. The start is depth 1.
    pub depth: u32,
    /// The greatest number of crashes.
    pub crashes: u32,
    /// The greatest number of lost messages.
    pub losses: u32,
    /// The greatest number of new terms, views or ballots; any by default.
    pub terms: Option<u32>,
}

/// What the reader may do in a challenge, besides moving its switches.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Challenge {
    /// The allowed actions: names of [`Action`]s as a file spells them, or the system's own verbs.
    pub may: Vec<String>,
    /// Further actions, each of which is allowed a single time.
    pub once: Vec<String>,
    /// The greatest number of actions.
    pub actions: Option<u32>,
    /// The greatest number of switches that may leave the plan's position.
    pub changes: Option<u32>,
    /// The hints, which the reader opens one by one.
    pub hints: Vec<String>,
    /// One way to solve it.
    pub solution: Option<Solution>,
    /// The parts of the goal, which the result lists one by one.
    pub parts: Vec<GoalPart>,
}

/// A part of a challenge's goal. It is judged at the moment at which the attempt is decided.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct GoalPart {
    /// What the reader must achieve.
    pub text: String,
    /// The condition under which it is met.
    #[serde(rename = "if")]
    pub condition: String,
    /// The measure of its number.
    pub figure: String,
    /// The words that follow that number.
    pub figure_label: String,
    /// Why it was met or missed. The first one that applies is shown.
    pub reasons: Vec<PartReason>,
}

/// Why a part of a challenge's goal was met or missed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct PartReason {
    /// The label of one option for each switch, or `*` for any. All positions by default.
    pub options: Vec<String>,
    /// Its condition; always true by default.
    #[serde(rename = "if")]
    pub condition: String,
    /// A sentence or two, with measures in braces.
    pub text: String,
    /// A measure that replaces the part's number.
    pub figure: String,
    /// The words that follow that number.
    pub figure_label: String,
}

/// A solution of a challenge.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Solution {
    /// The label of one option for each switch; the plan's positions by default.
    pub options: Vec<String>,
    /// The actions, as the steps of a lesson.
    pub steps: Vec<Step>,
}

/// A published outage or test.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Incident {
    /// An account of what happened.
    pub report: String,
    /// The publisher and title of the original report.
    pub source: String,
    /// The original's address, which starts with `https://`; may be empty.
    pub url: String,
    /// The parts of the incident that the model lacks.
    pub leaves_out: String,
}

/// A lesson's second run, with its own explanation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Fix {
    /// The text of the button that starts it.
    pub label: String,
    /// Its explanation.
    pub happened: String,
    /// Its conclusion; the lesson's by default.
    pub takeaway: String,
    /// The predicate that ends it; the end of its steps by default.
    pub goal: String,
    /// Its steps; the lesson's by default.
    pub steps: Vec<Step>,
    /// The differences from the lesson's plan.
    pub plan: FixPlan,
    /// The expectations that it must meet.
    pub expect: Vec<Expect>,
    /// The condition under which its texts are true.
    pub happened_if: String,
    /// Its explanation in a sentence or two.
    pub summary: String,
    /// What differs from the first run, in one sentence.
    pub about: String,
}

/// The keys of a [`Plan`] that a fix changes. Settings and choices are merged with the lesson's; all other keys replace them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct FixPlan {
    pub seed: Option<u64>,
    pub cluster: Option<Cluster>,
    pub end: Option<Time>,
    pub settings: Table<i64>,
    pub choices: Table<String>,
    pub nodes: Option<Vec<Node>>,
    pub pairs: Option<Vec<Pair>>,
    pub mutants: Option<Vec<String>>,
    pub network: Option<Network>,
    pub clocks: Option<Vec<Clock>>,
    pub disk: Option<Disk>,
    pub operations: Option<Vec<PlannedOperation>>,
    pub generator: Option<Generator>,
    pub faults: Option<Vec<Fault>>,
    pub second: Option<Second>,
    pub design: Option<Design>,
}

/// A choice between a few values of settings and rules.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Switch {
    /// Its name.
    pub label: String,
    /// Its positions, one of which is the plan's.
    pub options: Vec<SwitchOption>,
    /// Whether it changes the second run instead of the first.
    pub second: bool,
}

/// One position of a switch. Settings that only other options name keep the plan's value; rules that only they name are correct.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct SwitchOption {
    /// The text of its button.
    pub label: String,
    /// Settings by name.
    pub settings: Table<i64>,
    /// Settings whose values have names.
    pub choices: Table<String>,
    /// Broken rules.
    pub mutants: Vec<String>,
    /// The number of servers, in both runs.
    pub servers: Option<u16>,
}

/// The difficulty: beginner, intermediate or advanced.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Level {
    /// Beginner: needs no prior knowledge.
    #[default]
    First,
    /// Intermediate: assumes that the reader knows how the system works without faults.
    Second,
    /// Advanced: assumes that the reader knows the paper.
    Deep,
}

/// A step for the reader. It is done when its predicate holds, whether or not the reader used its button.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Step {
    /// The instruction, in the imperative: "Crash the leader".
    pub text: String,
    /// The action that a button offers.
    #[serde(default, rename = "do")]
    pub action: Option<Action>,
    /// The predicate that marks the step as done, `after 2 s`, or `2 s after PREDICATE`.
    pub until: String,
}

/// A prediction that the reader makes before the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Prediction {
    /// The question that the reader is asked.
    pub question: String,
    /// At least two answers.
    pub answers: Vec<String>,
    /// The number of the correct answer, from 1.
    pub right: u32,
}

/// An assertion about the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Expect {
    /// When to check: a time, a predicate (the first moment at which it is true), or `end`.
    #[serde(default)]
    pub when: String,
    /// The predicate that must hold then.
    pub that: String,
    /// What the expectation demonstrates; `netsplit verify` prints it on failure.
    #[serde(default)]
    pub why: String,
}

/// The same run with broken rules fixed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Twin {
    /// The broken rules to fix; all of them by default.
    #[serde(default)]
    pub without: Vec<String>,
    /// The expectations that the run must meet.
    #[serde(default)]
    pub expect: Vec<Expect>,
    /// A design with the same nodes that replaces the plan's.
    #[serde(default)]
    pub design: Option<Design>,
}

/// The input of the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Plan {
    /// The seed for all random choices.
    #[serde(default = "default_seed")]
    pub seed: u64,
    /// The numbers of servers and clients.
    pub cluster: Cluster,
    /// The length of the run without a viewer.
    pub end: Time,
    /// The system's settings by name; switches are 0 and 1.
    #[serde(default)]
    pub settings: Table<i64>,
    /// Settings whose values have names: `policy = "latency"`.
    #[serde(default)]
    pub choices: Table<String>,
    /// Nodes that have a name or settings of their own.
    #[serde(default)]
    pub nodes: Vec<Node>,
    /// Pairs of nodes that have settings of their own.
    #[serde(default)]
    pub pairs: Vec<Pair>,
    /// Broken rules.
    #[serde(default)]
    pub mutants: Vec<String>,
    /// Message delay, loss, duplication and reordering.
    #[serde(default)]
    pub network: Network,
    /// Clocks with skew or drift.
    #[serde(default)]
    pub clocks: Vec<Clock>,
    /// Disk latency and behavior in a crash.
    #[serde(default)]
    pub disk: Disk,
    /// Operations at fixed times.
    #[serde(default)]
    pub operations: Vec<PlannedOperation>,
    /// Random operations.
    #[serde(default)]
    pub generator: Option<Generator>,
    /// The scheduled faults.
    #[serde(default)]
    pub faults: Vec<Fault>,
    /// A second run beside this one.
    #[serde(default)]
    pub second: Option<Second>,
    /// The structure of a system that takes one.
    #[serde(default)]
    pub design: Option<Design>,
}

/// The JSON text of a design. In TOML and JSON it is written as the object itself, not as text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Design(pub String);

impl Serialize for Design {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        match netsplit_json::parse(&self.0) {
            Ok(object) if to.is_human_readable() => object.serialize(to),
            _ => self.0.serialize(to),
        }
    }
}

impl<'de> Deserialize<'de> for Design {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Design, D::Error> {
        let json = if from.is_human_readable() {
            netsplit_json::Value::deserialize(from)?.to_string()
        } else {
            String::deserialize(from)?
        };
        Ok(Design(json))
    }
}

fn default_seed() -> u64 {
    1
}

/// Three servers and a client for ten seconds, without faults.
impl Default for Plan {
    fn default() -> Plan {
        Plan {
            seed: default_seed(),
            cluster: Cluster { servers: 3, clients: 1 },
            end: Time { us: 10_000_000 },
            settings: Table::new(),
            choices: Table::new(),
            nodes: Vec::new(),
            pairs: Vec::new(),
            mutants: Vec::new(),
            network: Network::default(),
            clocks: Vec::new(),
            disk: Disk::default(),
            operations: Vec::new(),
            generator: None,
            faults: Vec::new(),
            second: None,
            design: None,
        }
    }
}

/// How a second run differs from the first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Second {
    /// Its system. Default: that of the first run.
    pub system: Option<String>,
    /// Settings that replace those of the first run. Another system inherits none.
    pub settings: Table<i64>,
    /// Like `settings`, for settings whose values have names.
    pub choices: Table<String>,
    /// Its broken rules. Those of the first run do not carry over.
    pub mutants: Vec<String>,
}

/// The numbers of servers and clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Cluster {
    /// Servers, named S1, S2, ... A system that derives their number from its settings and design needs none.
    #[serde(default)]
    pub servers: u16,
    /// Clients, named client 1, client 2, ...
    #[serde(default)]
    pub clients: u16,
}

/// A node that has a name or settings of its own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Node {
    /// The node's default name: `S1`, `client 2`.
    pub node: String,
    /// The name to use instead, such as `Ireland`.
    #[serde(default)]
    pub name: Option<String>,
    /// Settings by name.
    #[serde(default)]
    pub settings: Table<i64>,
    /// Settings whose values have names.
    #[serde(default)]
    pub choices: Table<String>,
}

/// A pair of nodes that has settings of its own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Pair {
    /// The source node.
    pub from: String,
    /// The destination node.
    pub to: String,
    /// Whether the settings also apply in the opposite direction.
    #[serde(default)]
    pub both: bool,
    /// Settings by name.
    #[serde(default)]
    pub settings: Table<i64>,
    /// Settings whose values have names.
    #[serde(default)]
    pub choices: Table<String>,
}

/// Message delay, loss, duplication and reordering.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Network {
    /// Delay of a message: `1 ms to 5 ms` if it is left out.
    pub delay: Option<Span>,
    /// Probability of loss.
    pub loss: Option<Chance>,
    /// Probability of duplication.
    pub duplicate: Option<Chance>,
    /// Probability of reordering.
    pub reorder: Option<Chance>,
    /// Maximum extra delay of a reordered message.
    pub reorder_by: Option<Time>,
    /// Exceptions, in order.
    pub rules: Vec<Rule>,
}

/// Overrides the network's behavior for some messages.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Rule {
    /// Senders; all if it is left out.
    pub from: Vec<String>,
    /// Receivers; all if it is left out.
    pub to: Vec<String>,
    /// Requests, replies or one-way messages only.
    pub class: Option<Class>,
    /// One kind of message only, by its name.
    pub kind: Option<String>,
    /// Delay of a message.
    pub delay: Option<Span>,
    /// Probability of loss.
    pub loss: Option<Chance>,
    /// Probability of duplication.
    pub duplicate: Option<Chance>,
    /// Probability of reordering.
    pub reorder: Option<Chance>,
    /// Maximum extra delay of a reordered message.
    pub reorder_by: Option<Time>,
}

/// Whether a message is a request, a reply or one-way. Faults can target each class.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Class {
    /// Asks for a reply.
    Request,
    /// Answers a request.
    Reply,
    /// Neither expects nor gives a reply.
    OneWay,
}

/// One node's clocks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Clock {
    /// The node whose clock is affected.
    pub node: String,
    /// How far its wall clock is ahead: `400 ms`, `-2 s`.
    #[serde(default)]
    pub ahead: Shift,
    /// Clock drift in parts per million; positive is faster than true time.
    #[serde(default)]
    pub rate_ppm: i64,
}

/// Disk latency and behavior in a crash.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Disk {
    /// Time until a write is on disk: `500 us to 1 ms` if it is left out.
    pub fsync: Option<Span>,
    /// Chance that a write not yet on disk is lost at a crash.
    pub lose_unsynced: Option<Chance>,
    /// Chance that the first lost write leaves a torn record behind.
    pub torn_tail: Option<Chance>,
}

/// The client name that gives an operation to every client.
pub const EACH_CLIENT: &str = "each client";

/// An operation at a fixed time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PlannedOperation {
    /// The time at which the client invokes it.
    pub at: Time,
    /// The client that invokes it, or [`EACH_CLIENT`].
    pub client: String,
    /// Verb, key and numbers: `put x 7`, `get x`, `cas x 7 8`.
    pub ask: String,
    /// The server to contact first, whether or not it is the leader.
    #[serde(default)]
    pub of: Option<String>,
}

/// Random operations.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Generator {
    /// The earliest time of an invocation.
    pub from: Time,
    /// The time at which invocations stop (exclusive).
    pub until: Time,
    /// Time between two invocations of one client.
    pub every: Span,
    /// Number of keys.
    pub keys: u32,
    /// Verbs and their weights.
    pub mix: Table<u32>,
}

/// An action at a fixed time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Fault {
    /// The time at which the action happens.
    pub at: Time,
    /// The action, written as `do` in TOML.
    #[serde(rename = "do")]
    pub action: Action,
}

/// Everything that can be done to a world. Nodes are named `S1`, `client 2`; in a step's action also by role: `leader`.
/// Links are written `S1 -> S2`, `S1 <-> S2, S3`, `all -> S1`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Action {
    /// The process crashes and loses its volatile state.
    Crash(String),
    /// The process starts again with its disk.
    Restart(String),
    /// The process starts again with an empty disk.
    RestartEmpty(String),
    /// The process is paused.
    Pause(String),
    /// The paused process resumes.
    Resume(String),
    /// The node needs a service time per message and has a bounded queue.
    Slow {
        /// The node to slow down.
        node: String,
        /// Time per message.
        service: Time,
        /// How many messages may wait.
        queue: u32,
    },
    /// Partition the network.
    Cut(Cut),
    /// Heal these links, or all links if the list is empty.
    Heal(Vec<String>),
    /// Change the delay, loss, duplication or reordering of links.
    Channel(Rule),
    /// Reset all such changes.
    ResetChannels,
    /// Stall links for a while.
    Clog {
        /// The links to stall, e.g. `S1 -> S2`.
        links: Vec<String>,
        /// The duration of the stall.
        lasts: Time,
    },
    /// Stall the links of several nodes one by one, then free them in a different order.
    SwizzleClog {
        /// The nodes, in the order in which they stall.
        nodes: Vec<String>,
        /// Time between two steps.
        step: Time,
        /// The same nodes, in the order of freeing.
        free: Vec<String>,
    },
    /// Hold new and in-flight messages on these links.
    Hold(Vec<String>),
    /// Release the messages held on these links.
    Release(Vec<String>),
    /// This message arrives now: `message 3 from S1 to S2`, counted from 1.
    Deliver(String),
    /// This message is lost now.
    Drop(String),
    /// This message is duplicated.
    Duplicate(String),
    /// This message arrives later.
    Delay {
        /// The message to delay, e.g. `message 3 from S1 to S2`.
        message: String,
        /// The extra delay.
        by: Time,
    },
    /// Two messages swap their arrival times.
    Swap(String, String),
    /// A node's wall clock jumps.
    ClockJump {
        /// The node whose clock is affected.
        node: String,
        /// The size of the jump; positive is forward: `400 ms`, `-2 s`.
        by: Shift,
    },
    /// A node's clocks run at another rate.
    ClockRate {
        /// The node whose clock is affected.
        node: String,
        /// Clock drift in parts per million; positive is faster than true time.
        ppm: i64,
    },
    /// Apply a fault or a setting to a node's disk.
    Disk {
        /// The node whose disk is affected.
        node: String,
        /// The fault or setting to apply.
        act: DiskAct,
    },
    /// A client sends a request.
    Request {
        /// The client that sends the request, e.g. `client 1`.
        client: String,
        /// Verb, key and numbers: `put x 7`.
        ask: String,
        /// The server to contact first.
        #[serde(default)]
        of: Option<String>,
    },
    /// Trigger a pending event now: `timer election of S2`, `message 3 from S1 to S2`, `write 2 of S1`.
    Choose(String),
    /// Several actions of one step, in order. A file writes them as a list.
    All(Vec<Action>),
    /// An action in the system's own terms, such as a failover.
    System {
        /// One of the verbs that the system declares.
        verb: String,
        /// The node that the action is about.
        node: String,
        /// The verb's numbers, if it has any.
        #[serde(default)]
        args: Vec<u64>,
        /// The verb's text, if it has one.
        #[serde(default)]
        text: String,
    },
    /// A server becomes a traitor with a standing lie.
    Traitor {
        /// The server that lies.
        node: String,
        /// `truth`, `silent`, or one of the system's lies.
        lie: String,
        /// The nodes that hear the lie.
        #[serde(default)]
        to: Vec<String>,
    },
    /// A server becomes a traitor with two faces.
    TwoFaces {
        /// The server that lies.
        node: String,
        /// The nodes that talk to its second face.
        second: Vec<String>,
    },
    /// A server becomes a traitor that holds its messages as drafts.
    WriteByHand(String),
    /// A traitor sends its oldest draft.
    Tell {
        /// The traitor.
        node: String,
        /// The lie for each receiver that does not get the truth.
        #[serde(default)]
        lies: Table<String>,
    },
}

impl Action {
    /// The actions of a list, or this action alone.
    pub fn parts(&self) -> &[Action] {
        if let Action::All(actions) = self { actions } else { std::slice::from_ref(self) }
    }
}

/// The shape of a partition: which directed links it cuts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Cut {
    /// No links between different sides. Unlisted nodes form one more side.
    Islands(Vec<Vec<String>>),
    /// Two sides, and one node that reaches both.
    Bridge {
        /// The node in the middle.
        bridge: String,
        /// One side.
        left: Vec<String>,
        /// The other side.
        right: Vec<String>,
    },
    /// Each node sees only its two neighbors.
    Ring(Vec<String>),
    /// No messages in one direction.
    OneWay {
        /// The nodes whose messages are dropped.
        from: Vec<String>,
        /// The nodes that no longer receive those messages.
        to: Vec<String>,
    },
    /// One node is cut off from all others.
    Isolate(String),
    /// Exactly these links.
    Links(Vec<String>),
}

/// An action on a node's disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum DiskAct {
    /// Sets how long a write takes from now on.
    Fsync(Span),
    /// Chance that a crash loses unsynced writes.
    LoseUnsynced(Chance),
    /// Chance that the first lost write leaves a torn record.
    TornTail(Chance),
    /// The record at this place, counted from the newest as 0, is damaged.
    Corrupt(u32),
    /// The next write lands on the record at this place, counted from the newest as 0.
    Misdirect(u32),
    /// Writes fail, or succeed again.
    Full(bool),
}
