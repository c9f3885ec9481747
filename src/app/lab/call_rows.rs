//! The rows that only the JavaScript API returns. This file also compiles natively, for the generator of `rows.d.ts`.

use netsplit_scenario::Diagnostic;
use netsplit_share::{Origin, SavedRun};
use netsplit_shared_views::rows::EventRow;
#[cfg(feature = "files")]
use netsplit_shared_views::{trace_diff::DifferenceRow, trace_report::FindingRow};
use netsplit_sim::plan::Action;
use serde::Serialize;

/// The whole input of a run, as `Lab.plan` and the other calls return it. They declare it as `object`, so write `lab.plan() as Plan`.
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Plan"))]
pub struct RunWithLesson {
    #[serde(flatten)]
    pub run: SavedRun,
    /// The text of the lesson, unless it is built in.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub lesson: Option<String>,
    /// The version of the engine that ran the plan's code.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub engine: Option<String>,
    /// The famous failure or shown solution that the run came from.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub origin: Option<Origin>,
}

/// The result of reading a scenario file.
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ScenarioFile {
    /// `None` if the file has errors.
    #[cfg_attr(feature = "ts", ts(type = "object | null"))]
    pub plan: Option<RunWithLesson>,
    #[cfg_attr(feature = "ts", ts(inline))]
    pub diagnostics: Vec<Diagnostic>,
}

/// A step of the lesson at the cursor.
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct StepState {
    pub done: bool,
    pub text: String,
    /// The predicate that completes the step, as `runUntil` takes it.
    pub until: String,
    /// The action that performs the step now; `None` if no action can, or if the step is only to watch. Of several
    /// actions it is the first.
    pub action: Option<Action>,
    /// The actions that are due, for `actAll`; empty unless it is this step's turn.
    pub actions: Vec<Action>,
    /// It is this step's turn, and its action has yet to be taken.
    pub due: bool,
    /// When the step was given up, if `until` did not come true in time. This happens only with a modified plan.
    pub missed_us: Option<u64>,
}

/// The result of the user's actions.
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Acted {
    /// The number of actions applied.
    pub done: usize,
    pub branched: bool,
    pub branch: u32,
    /// The event of the last action.
    pub event: Option<EventRow>,
    /// During a comparison, the reason why nothing was done on the current branch.
    pub refused: Option<String>,
    /// The result on the compared branch.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub there: Option<ActedThere>,
}

#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ActedThere {
    pub branched: bool,
    pub refused: Option<String>,
}

/// The state of another branch at the time of the cursor.
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Glance {
    /// The newest story event there.
    pub latest: Option<EventRow>,
}

/// A branch created from a link.
#[derive(Clone, Copy, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Grafted {
    pub branch: u32,
    /// The number of events before the link's cursor.
    pub event: u64,
}

/// The result of reading a history file.
#[cfg(feature = "files")]
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct HistoryContents {
    /// `None` if the file is unusable.
    #[cfg_attr(feature = "ts", ts(type = "DataType | null"))]
    pub data_type: Option<&'static str>,
    /// The error that makes the file unusable, or else notices about what was assumed.
    pub findings: Vec<FindingRow>,
}

/// A stretch of a host in which two executions differ.
#[cfg(feature = "files")]
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct TraceDifference {
    #[serde(flatten)]
    pub difference: DifferenceRow,
    /// Its first event in the diagram.
    pub event: Option<u32>,
}

/// The source of an event in the diagram of two executions.
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct TraceOrigin {
    /// 0 is the first execution, 1 the compared one.
    #[cfg_attr(feature = "ts", ts(type = "0 | 1"))]
    pub side: usize,
    /// The event's index in that trace.
    pub n: u32,
}

/// The progress of reading events into a diagram.
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SpaceTimeRead {
    pub read: u64,
    pub all: u64,
    /// The number of events that can be drawn so far.
    pub drawn: u64,
    /// The progress of the branch comparison in thousandths; 1000 if there is none.
    pub compared: u32,
}

#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SpaceTimeLane<'a> {
    pub name: &'a str,
    #[cfg_attr(feature = "ts", ts(type = "'server' | 'client' | 'process'"))]
    pub kind: &'static str,
    pub events: usize,
}

/// A summary of the painted diagram.
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SpaceTimePainted {
    /// The start of the axis.
    pub from: f64,
    /// The end of the axis.
    pub to: f64,
    /// The left edge of the window in the picture, pixels.
    pub left: f64,
    pub right: f64,
    pub by_time: bool,
    #[cfg_attr(feature = "ts", ts(type = "'single' | 'marks' | 'density'"))]
    pub detail: &'static str,
    /// False while paths through hidden lanes are still being computed; paint again.
    pub whole: bool,
}

/// The part of a diagram under a point.
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SpaceTimeHit {
    #[cfg_attr(feature = "ts", ts(type = "'event' | 'message' | 'lane' | 'minimap' | 'place'"))]
    pub kind: &'static str,
    /// For a message, the event in which it ends.
    pub event: Option<u32>,
    pub lane: Option<u16>,
    /// The position along the axis.
    pub place: Option<f64>,
    /// The number of events before that position.
    pub n: Option<u32>,
    pub text: String,
}

#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SpaceTimeEvent {
    pub n: u32,
    pub lane: Option<u16>,
    pub text: String,
    pub place: f64,
    /// The vector timestamp: per lane, how many events happened before this one, counting itself. Empty if it is on no lane.
    pub stamp: Vec<u32>,
    pub past: u64,
    pub future: u64,
    pub heard: Vec<u32>,
    pub sent: Vec<u32>,
}

/// An event's position along the axis and in the picture; `x` and `y` are `None` if its lane is not drawn.
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SpaceTimeWhere {
    pub place: f64,
    pub x: Option<f64>,
    pub y: Option<f64>,
}

/// The causal relation of one event to another.
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SpaceTimeBetween {
    #[cfg_attr(feature = "ts", ts(type = "'same' | 'before' | 'after' | 'concurrent'"))]
    pub relation: &'static str,
    pub chain: Vec<u32>,
    pub messages: usize,
    /// The relation in a sentence.
    pub text: String,
}

/// The progress of a search in a diagram.
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SpaceTimeSearch {
    pub read: u32,
    pub all: u32,
    pub found: usize,
    /// The number of events at which the pattern search gave up because it was too expensive.
    pub undecided: usize,
    pub done: bool,
}

#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SpaceTimeFound {
    pub index: u64,
    pub events: Vec<u32>,
    pub text: String,
}

#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SpaceTimeDiff {
    pub first: Option<u32>,
    pub only_here: usize,
    pub only_there: usize,
}

/// A lesson's run after a switch was moved, and its cursor.
#[derive(Serialize)]
pub struct SwitchedRun {
    pub plan: RunWithLesson,
    pub event: u64,
    pub at_us: u64,
}
