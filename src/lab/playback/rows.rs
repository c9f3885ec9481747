//! The rows that a playback returns.

use super::{PausedBy, Playback};
use netsplit_sim::plan::Action;
use netsplit_timeline::Stop;
use netsplit_view::rows::EventRow;
use serde::Serialize;

/// Node counts by status, and whether the network is partitioned.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Census {
    /// Number of running nodes.
    pub running: usize,
    /// Number of paused nodes.
    pub paused: usize,
    /// Number of crashed or halted nodes.
    pub down: usize,
    /// Number of nodes that have never started.
    pub not_started: usize,
    /// Whether a partition is in effect.
    pub cut: bool,
}

/// The visible part of the log grid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "LogPart"))]
pub struct LogPartRow {
    /// The first visible log index.
    pub first: u64,
    /// The last visible log index.
    pub last: u64,
    /// The value of `first` when the view shows the newest entries.
    pub newest: u64,
    /// The number of rows scrolled out at the top.
    pub row: usize,
    /// The number of visible rows.
    pub rows: usize,
    /// The total number of rows.
    pub of: usize,
}

/// The result of one tick.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "TickResult"))]
pub struct TickRow {
    /// True if the picture may have changed.
    pub moved: bool,
    /// Number of events executed.
    pub events: u64,
    /// The reason, if playback paused by itself.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub paused_by: Option<PausedBy>,
    /// True if the reason for the pause is on the compared branch.
    pub paused_there: bool,
    /// True if the time budget ran out before the cursor reached its target.
    pub behind: bool,
    /// The newest story event before the cursor, if it changed since the last tick. The end of a user's request takes priority,
    /// and so does a change of its server. With pacing, a decisive event comes before both.
    pub story: Option<EventRow>,
}

/// How a step to the next story event ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "StoryStep"))]
pub struct StoryStepRow {
    /// `reached`: at a story event; `quiet`: no more events are pending; `limit`: the time limit came first.
    #[cfg_attr(feature = "ts", ts(type = "'reached' | 'quiet' | 'limit'"))]
    pub ended: &'static str,
    /// The event that was reached.
    pub event: Option<EventRow>,
}

impl StoryStepRow {
    /// The row of a step that has ended.
    pub fn new(playback: &mut Playback, stop: Stop) -> StoryStepRow {
        let ended = match stop {
            Stop::Quiet => "quiet",
            Stop::Limit => "limit",
            _ => "reached",
        };
        StoryStepRow { ended, event: if ended == "reached" { playback.latest() } else { None } }
    }
}

/// The cursor's position.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Cursor"))]
pub struct CursorRow {
    /// Virtual time, microseconds.
    pub at_us: u64,
    /// Number of executed events before the cursor.
    pub event: u64,
    /// Number of events executed on this branch.
    pub events: u64,
    /// The furthest time played on this branch, microseconds.
    pub end_us: u64,
    /// Id of the current branch.
    pub branch: u32,
    /// Whether `tick` moves the cursor.
    pub playing: bool,
    /// Virtual microseconds for each real millisecond.
    pub speed: f64,
    /// True while playing one event at a time; `speed` is then ignored.
    pub by_event: bool,
    /// True if the cursor is at the end of the branch, so that an action does not fork it.
    pub at_end: bool,
    /// The fraction of a microsecond past `at_us`, 0 to 1; for drawing only.
    pub fraction: f64,
    /// True while a seek or a *run until* is in progress, or the compared branch is catching up.
    pub busy: bool,
}

/// A branch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Branch"))]
pub struct BranchRow {
    /// Unique within the session; 0 is the original.
    pub id: u32,
    /// The display name.
    pub name: String,
    /// The id of the branch that it forked from.
    pub parent: Option<u32>,
    /// Index of its first own event.
    pub from_event: u64,
    /// The time of the fork, microseconds.
    pub from_us: u64,
    /// Number of events executed on it, the parent's included.
    pub events: u64,
    /// The furthest time played on it.
    pub end_us: u64,
    /// True for the branch with the cursor.
    pub current: bool,
    /// The user's actions on the branch, in order.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub interventions: Vec<InterventionRow>,
}

/// A user action.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct InterventionRow {
    /// Identifies the action on its branch.
    pub n: u32,
    /// Virtual time, microseconds.
    pub at_us: u64,
    /// The action in the form that `act` takes.
    pub action: Action,
    /// The action's display text.
    pub text: String,
    /// True if the action had no effect because its target was missing.
    pub missed: bool,
}

/// A mark on the time bar.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Mark"))]
pub struct MarkRow {
    /// Virtual time, microseconds.
    pub at_us: u64,
    /// Index of its event.
    pub event: u64,
    /// `epoch`, `commit`, `fault`, `violation`, `intervention`, `difference`.
    #[cfg_attr(feature = "ts", ts(type = "'epoch' | 'commit' | 'fault' | 'violation' | 'intervention' | 'difference'"))]
    pub shape: &'static str,
    /// A description of what happened.
    pub label: String,
}

/// The comparison of a run with the link that it was opened from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Provenance"))]
pub struct ProvenanceRow {
    /// Version of the system's behavior with which the link was made.
    pub behaviour: u32,
    /// Version of the system's behavior in this build.
    pub behaviour_here: u32,
    /// The fingerprint that the link records for its cursor.
    pub expected: String,
    /// The run's fingerprint at that cursor; `None` until the run reaches it.
    pub actual: Option<String>,
    /// Whether the two fingerprints are equal.
    pub matches: Option<bool>,
    /// On a mismatch: the number of events for which the runs are known to be equal; `None` if the link has no marks.
    pub same_until: Option<u64>,
    /// On a mismatch: the number of events within which the runs are known to differ.
    pub differs_before: Option<u64>,
    /// Describes the mismatch, if there is one.
    pub text: Option<String>,
    /// A sentence that lists the rules corrected since the link was made, which this run keeps in their old form; `None` if there
    /// are none.
    pub keeps: Option<String>,
}
