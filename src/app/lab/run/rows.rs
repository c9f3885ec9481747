//! The rows that describe the open run.

use netsplit_sim::plan::Action;
use serde::Serialize;

/// Node counts by status, and whether the network is partitioned.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct NodeCounts {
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
