//! The format of a scenario: plain data, as its author writes it. Each key is declared once, in the form that [`crate::grammar`]
//! describes. Its doc comment is also its text in the manual and in the JSON Schema.
//!
//! Names are plain strings here, and `scenario::compile` resolves them.

mod action;
mod challenge;
mod exercise;
mod plan;
mod story;

pub use crate::table::Table;
pub use crate::units::{Chance, Pace, Shift, Span, Time};
pub use action::*;
pub use challenge::*;
pub use exercise::*;
pub use plan::*;
pub use story::*;

use crate::grammar::Shape::{List, Number, OneOrList, Text};
use crate::grammar::{CONDITION, MUTANTS, NODE, alternatives, tables};

tables! {
    /// One scenario: its question, its plan and its expectations. Only `system` and `plan` are required.
    #[derive(Default)]
    pub struct Scenario {
        /// The name in reports. Default: the file's name.
        #[serde(default)]
        optional id: String = Text("week-3"),
        /// The system to run.
        required system: String = Text("raft"),
        /// The heading. Default: the file's name.
        #[serde(default)]
        optional title: String,
        /// The question that the lesson asks.
        #[serde(default)]
        optional question: String,
        /// An introduction to what the reader sees.
        #[serde(default)]
        optional about: String,
        /// For the catalog: what to look for.
        #[serde(default)]
        optional looks_for: String,
        /// For the catalog: search phrases.
        #[serde(default)]
        optional keywords: Vec<String> = List(&Text("split brain")),
        /// For the catalog: the difficulty.
        #[serde(default)]
        optional level: Level,
        /// For the catalog: how long a newcomer needs.
        #[serde(default)]
        optional minutes: u32,
        /// For the catalog: the position among those for newcomers.
        optional start: Option<u32>,
        /// The view that opens. Default: the system's first.
        #[serde(default)]
        optional view: String = Text("cluster"),
        /// The nodes that Lanes shows from the start, for `bus` and `region`. Default: the run decides.
        #[serde(default)]
        optional lanes: Vec<String> = List(&NODE),
        /// Speed of playback. Default: real time.
        #[serde(default)]
        optional pace: Pace,
        /// The moment at which the page opens. Default: 0 s.
        #[serde(default)]
        optional start_at: Time,
        /// Things for the reader to do, in order.
        #[serde(default)]
        optional steps: Vec<Step>,
        /// The condition that ends the lesson. Default: the end of the plan.
        #[serde(default)]
        optional goal: String = CONDITION,
        /// Properties that must be violated, and do not pause playback.
        #[serde(default)]
        optional plays_on: Vec<String> = List(&Text("election-safety")),
        /// A question to answer before the outcome is seen.
        optional prediction: Option<Prediction>,
        /// The explanation, shown once the goal is reached.
        #[serde(default)]
        optional happened: String,
        /// Built-in scenarios to try next.
        #[serde(default)]
        optional next: Vec<String> = List(&Text("raft/split-vote")),
        /// Papers and reports.
        #[serde(default)]
        optional sources: Vec<String>,
        /// The input of the run.
        required plan: Plan,
        /// Assertions that `netsplit verify` checks.
        #[serde(default)]
        optional expect: Vec<Expect>,
        /// The same run with broken rules fixed.
        optional twin: Option<Twin>,
        /// For the catalog: a lesson's position in its track's teaching order.
        optional lesson: Option<u32>,
        /// For the catalog: the lesson that a variant belongs to.
        optional parent: Option<String> = Text("raft/acknowledged-write"),
        /// The conclusion in one line.
        #[serde(default)]
        optional takeaway: String,
        /// A second run with its own explanation.
        optional fix: Option<Fix>,
        /// Settings that the reader can change.
        #[serde(default)]
        optional switches: Vec<Switch>,
        /// Makes the goal a task for the reader, with rules instead of steps.
        optional challenge: Option<Challenge>,
        /// The published outage that the scenario replays.
        optional incident: Option<Incident>,
        /// Lets a systematic search reach the goal, instead of steps.
        optional search: Option<Search>,
        /// Texts that depend on how the run went.
        optional story: Option<Story>,
        /// A task and tests for code that the reader writes.
        optional exercise: Option<Exercise>,
        /// Whether the run opens with its answers hidden. Default: false.
        #[serde(default)]
        optional hide_answers: bool,
    }

    /// A step for the reader. It is done when its predicate holds, whether or not the reader used its button.
    pub struct Step {
        /// The instruction.
        required text: String = Text("Crash S1"),
        /// The action that a button offers, or a list of actions. They may name nodes by their roles.
        optional action as "do": Option<Action> = OneOrList(&Action::SHAPE),
        /// The condition that completes the step, `after 2 s`, or `2 s after CONDITION`.
        required until: String = CONDITION,
    }

    /// A prediction that the reader makes before the run.
    pub struct Prediction {
        /// The question.
        required question: String,
        /// At least two answers.
        required answers: Vec<String>,
        /// The number of the right answer, from 1.
        required right: u32,
        without_fields {
            /// The number of the step before which it is asked. Playback waits there. Default: 1.
            optional step = u32::SHAPE,
            /// Whether the page mixes the answers. Their numbers stay. Default: only in built-in scenarios.
            optional shuffle = bool::SHAPE,
        }
    }

    /// An assertion about the run.
    pub struct Expect {
        /// A time, a condition (the first moment at which it holds), or `end`, the default.
        #[serde(default)]
        typical when: String = Text("end"),
        /// The condition that must hold then.
        required that: String = CONDITION,
        /// Printed if it does not.
        #[serde(default)]
        optional why: String,
    }

    /// The same run with broken rules fixed.
    pub struct Twin {
        /// The broken rules to fix. Default: all.
        #[serde(default)]
        optional without: Vec<String> = MUTANTS,
        /// Assertions that `netsplit verify` checks.
        #[serde(default)]
        optional expect: Vec<Expect>,
        /// Replaces the plan's. It must give the same nodes.
        optional design: Option<Design>,
    }

    /// A published outage or test.
    #[derive(Default)]
    #[cfg_attr(feature = "ts", derive(ts_rs::TS))]
    #[non_exhaustive]
    #[serde(default)]
    pub struct Incident {
        /// What happened.
        required report: String,
        /// The publisher and title of the original report.
        required source: String,
        /// The original's address.
        optional url: String = Text("https://status.example/report"),
        /// What the model leaves out.
        optional leaves_out: String,
    }

    /// The bounds of a lesson's systematic search.
    #[derive(Copy, Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct Search {
        /// The greatest depth. The start is depth 1, and each step adds one.
        required depth: u32 = Number(1, u32::MAX as i64),
        /// The greatest number of crashes. Default: 0.
        optional crashes: u32,
        /// The greatest number of lost messages. Default: 0.
        optional losses: u32,
        /// The greatest number of new terms, views or ballots. Default: any.
        optional terms: Option<u32>,
    }

    /// A lesson's second run, with its own explanation.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct Fix {
        /// The text of its button.
        required label: String = Text("Run again with the fix"),
        /// Its explanation.
        optional happened: String,
        /// Its conclusion. Default: the lesson's.
        optional takeaway: String,
        /// The condition that ends it. Default: the end of its steps.
        optional goal: String = CONDITION,
        /// Its steps, which the page performs. Default: the lesson's.
        optional steps: Vec<Step>,
        /// The keys of the plan that differ.
        required plan: FixPlan,
        /// Assertions that `netsplit verify` checks.
        optional expect: Vec<Expect>,
        /// The condition for showing the explanation, takeaway and answer.
        optional happened_if: String = CONDITION,
        /// A short explanation. The reader can expand `happened` below it.
        optional summary: String,
        /// What differs from the first run, in one sentence.
        optional about: String,
    }

    /// The keys of a [`Plan`] that a fix changes. Settings and choices are merged with the lesson's; all other keys replace them.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct FixPlan {
        /// Replaces the plan's.
        optional seed: Option<u64>,
        /// Replaces the plan's.
        optional cluster: Option<Cluster>,
        /// Replaces the plan's.
        optional end: Option<Time>,
        /// The system's settings: numbers, times or named values.
        optional settings: Table<i64>,
        /// Like `settings`, for named values only.
        optional choices: Table<String>,
        /// Replaces the plan's.
        optional nodes: Option<Vec<Node>>,
        /// Replaces the plan's.
        optional pairs: Option<Vec<Pair>>,
        /// The rules that are broken in this run.
        typical mutants: Option<Vec<String>> = MUTANTS,
        /// Replaces the plan's.
        optional network: Option<Network>,
        /// Replaces the plan's.
        optional clocks: Option<Vec<Clock>>,
        /// Replaces the plan's.
        optional disk: Option<Disk>,
        /// Replaces the plan's.
        optional operations: Option<Vec<PlannedOperation>>,
        /// Replaces the plan's.
        optional generator: Option<Generator>,
        /// Replaces the plan's.
        optional faults: Option<Vec<Fault>>,
        /// Replaces the plan's.
        optional second: Option<Second>,
        /// Replaces the plan's.
        optional design: Option<Design>,
    }

    /// A choice between a few values of settings and rules.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct Switch {
        /// Its name.
        required label: String = Text("Pre-vote"),
        /// Two to six positions. One must match the plan.
        required options: Vec<SwitchOption>,
        /// Whether it changes the second run. Default: false.
        optional second: bool,
    }

    /// One position of a switch. Settings that only other options name keep the plan's value; rules that only they name are correct.
    #[derive(Default)]
    #[non_exhaustive]
    #[serde(default)]
    pub struct SwitchOption {
        /// The text of its button.
        required label: String = Text("on"),
        /// The system's settings: numbers, times or named values.
        optional settings: Table<i64>,
        /// Like `settings`, for named values only.
        optional choices: Table<String>,
        /// The rules that it breaks. It restores those of the other options.
        optional mutants: Vec<String> = MUTANTS,
        /// The number of servers, in both runs. Actions on servers that are gone are dropped.
        optional servers: Option<u16>,
    }
}

alternatives! {
    /// The difficulty: beginner, intermediate or advanced.
    #[derive(Copy, Default, PartialOrd, Ord)]
    #[cfg_attr(feature = "ts", derive(ts_rs::TS))]
    pub enum Level as "level" {
        /// Beginner.
        default "first" => First,
        /// Intermediate.
        "second" => Second,
        /// Advanced.
        "deep" => Deep,
    }
}

/// The keys of `[prediction]` that the schema keeps in its story, each with its name there.
pub const PREDICTION_IN_STORY: [(&str, &str); 2] = [("step", "prediction_step"), ("shuffle", "prediction_shuffle")];
