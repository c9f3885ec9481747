//! The rows that describe the cursor and its movements.

use super::Playback;
use super::transport::PausedBy;
use netsplit_shared_views::rows::EventRow;
use netsplit_timeline::Stop;
use serde::Serialize;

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
        StoryStepRow { ended, event: if ended == "reached" { playback.run_mut().event_log().latest() } else { None } }
    }
}

/// The cursor's position.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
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
