//! The rows that only the JavaScript API returns. This file also compiles natively, for the generator of `rows.d.ts`.

use crate::scenario::Diagnostic;
use crate::share::SavedRun;
use crate::sim::plan::Action;
use crate::view::rows::EventRow;
use crate::view::trace_diff::DifferenceRow;
use crate::view::trace_report::FindingRow;
use serde::Serialize;

/// The whole input of a run, as `Lab.plan` and the other calls return it. They declare it as `object`, so write `lab.plan() as Plan`.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Plan"))]
pub(super) struct RunWithLesson {
    #[serde(flatten)]
    pub(super) run: SavedRun,
    /// The text of the lesson, unless it is built in.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub(super) lesson: Option<String>,
    /// The version of the engine that ran the plan's code.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub(super) engine: Option<String>,
}

/// The result of reading a scenario file.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct ScenarioFile {
    /// `None` if the file has errors.
    #[cfg_attr(test, ts(type = "object | null"))]
    pub(super) plan: Option<RunWithLesson>,
    #[cfg_attr(test, ts(inline))]
    pub(super) diagnostics: Vec<Diagnostic>,
}

/// A step of the lesson at the cursor.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct StepState {
    pub(super) done: bool,
    pub(super) text: String,
    /// The predicate that completes the step, as `runUntil` takes it.
    pub(super) until: String,
    /// The action that performs the step now; `None` if no action can, or if the step is only to watch. Of several
    /// actions it is the first.
    pub(super) action: Option<Action>,
    /// The actions that are due, for `actAll`; empty unless it is this step's turn.
    pub(super) actions: Vec<Action>,
    /// It is this step's turn, and its action has yet to be taken.
    pub(super) due: bool,
    /// When the step was given up, if `until` did not come true in time. This happens only with a modified plan.
    pub(super) missed_us: Option<u64>,
}

/// The result of the user's actions.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct Acted {
    /// The number of actions applied.
    pub(super) done: usize,
    pub(super) branched: bool,
    pub(super) branch: u32,
    /// The event of the last action.
    pub(super) event: Option<EventRow>,
    /// During a comparison, the reason why nothing was done on the current branch.
    pub(super) refused: Option<String>,
    /// The result on the compared branch.
    #[cfg_attr(test, ts(inline))]
    pub(super) there: Option<ActedThere>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct ActedThere {
    pub(super) branched: bool,
    pub(super) refused: Option<String>,
}

/// The state of another branch at the time of the cursor.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct Glance {
    /// The newest story event there.
    pub(super) latest: Option<EventRow>,
}

/// A branch created from a link.
#[derive(Clone, Copy, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct Grafted {
    pub(super) branch: u32,
    /// The number of events before the link's cursor.
    pub(super) event: u64,
}

/// The result of reading a history file.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct HistoryContents {
    /// `None` if the file is unusable.
    #[cfg_attr(test, ts(type = "DataType | null"))]
    pub(super) data_type: Option<&'static str>,
    /// The error that makes the file unusable, or else notices about what was assumed.
    pub(super) findings: Vec<FindingRow>,
}

/// A stretch of a host in which two executions differ.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct TraceDifference {
    #[serde(flatten)]
    pub(super) difference: DifferenceRow,
    /// Its first event in the diagram.
    pub(super) event: Option<u32>,
}

/// The source of an event in the diagram of two executions.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct TraceOrigin {
    /// 0 is the first execution, 1 the compared one.
    #[cfg_attr(test, ts(type = "0 | 1"))]
    pub(super) side: usize,
    /// The event's index in that trace.
    pub(super) n: u32,
}

/// The progress of reading events into a diagram.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct SpaceTimeRead {
    pub(super) read: u64,
    pub(super) all: u64,
    /// The number of events that can be drawn so far.
    pub(super) drawn: u64,
    /// The progress of the branch comparison in thousandths; 1000 if there is none.
    pub(super) compared: u32,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct SpaceTimeLane<'a> {
    pub(super) name: &'a str,
    #[cfg_attr(test, ts(type = "'server' | 'client' | 'process'"))]
    pub(super) kind: &'static str,
    pub(super) events: usize,
}

/// A summary of the painted diagram.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct SpaceTimePainted {
    /// The start of the axis.
    pub(super) from: f64,
    /// The end of the axis.
    pub(super) to: f64,
    /// The left edge of the window in the picture, pixels.
    pub(super) left: f64,
    pub(super) right: f64,
    pub(super) by_time: bool,
    #[cfg_attr(test, ts(type = "'single' | 'marks' | 'density'"))]
    pub(super) detail: &'static str,
    /// False while paths through hidden lanes are still being computed; paint again.
    pub(super) whole: bool,
}

/// The part of a diagram under a point.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct SpaceTimeHit {
    #[cfg_attr(test, ts(type = "'event' | 'message' | 'lane' | 'minimap' | 'place'"))]
    pub(super) kind: &'static str,
    /// For a message, the event in which it ends.
    pub(super) event: Option<u32>,
    pub(super) lane: Option<u16>,
    /// The position along the axis.
    pub(super) place: Option<f64>,
    /// The number of events before that position.
    pub(super) n: Option<u32>,
    pub(super) text: String,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct SpaceTimeEvent {
    pub(super) n: u32,
    pub(super) lane: Option<u16>,
    pub(super) text: String,
    pub(super) place: f64,
    /// The vector timestamp: per lane, how many events happened before this one, counting itself. Empty if it is on no lane.
    pub(super) stamp: Vec<u32>,
    pub(super) past: u64,
    pub(super) future: u64,
    pub(super) heard: Vec<u32>,
    pub(super) sent: Vec<u32>,
}

/// An event's position along the axis and in the picture; `x` and `y` are `None` if its lane is not drawn.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct SpaceTimeWhere {
    pub(super) place: f64,
    pub(super) x: Option<f64>,
    pub(super) y: Option<f64>,
}

/// The causal relation of one event to another.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct SpaceTimeBetween {
    #[cfg_attr(test, ts(type = "'same' | 'before' | 'after' | 'concurrent'"))]
    pub(super) relation: &'static str,
    pub(super) chain: Vec<u32>,
    pub(super) messages: usize,
    /// The relation in a sentence.
    pub(super) text: String,
}

/// The progress of a search in a diagram.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct SpaceTimeSearch {
    pub(super) read: u32,
    pub(super) all: u32,
    pub(super) found: usize,
    /// The number of events at which the pattern search gave up because it was too expensive.
    pub(super) undecided: usize,
    pub(super) done: bool,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct SpaceTimeFound {
    pub(super) index: u64,
    pub(super) events: Vec<u32>,
    pub(super) text: String,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct SpaceTimeDiff {
    pub(super) first: Option<u32>,
    pub(super) only_here: usize,
    pub(super) only_there: usize,
}

/// A lesson's run after a switch was moved, and its cursor.
#[derive(Serialize)]
pub(super) struct SwitchedRun {
    pub(super) plan: RunWithLesson,
    pub(super) event: u64,
    pub(super) at_us: u64,
}
