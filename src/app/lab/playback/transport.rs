//! Moves the cursor: by playing at a speed, or by one job at a time.

use super::pacing::Pacer;
use super::rows::TickRow;
use crate::playground::OpenPlayground;
use crate::playground::famous_failures::FamousFailures;
use crate::run::{OpenRun, SLICE, Spent};
use netsplit_timeline::{BranchId, Progress, Stop};
use serde::Serialize;

/// The slowest speed, in virtual microseconds per real millisecond: one microsecond in ten seconds.
pub const SPEED_MIN: f64 = 0.0001;
/// The fastest speed: a little more than a virtual day per real second.
pub const SPEED_MAX: f64 = 1e8;
/// Maximum number of events that a synchronous call plays: about 50 ms in the page.
pub(super) const CALL_EVENTS: u64 = 50_000;
/// The real time between events when playing one event at a time, milliseconds.
pub const EVENT_MS: f64 = 800.0;

/// The id of a job: a seek or a *run until*, done in slices. Never reused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct JobId(u64);

/// The state of a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum JobState {
    /// The job has more to do.
    Working,
    /// The job has ended, for this reason.
    Ended(Stop),
}

/// The reason that playback paused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum PausedBy {
    /// A property was violated.
    Violation,
    /// A step of the scenario was done for the first time.
    Step,
    /// The goal was reached for the first time, or a famous failure has reached its last frame.
    Goal,
    /// No more events are pending.
    Quiet,
    /// A traitor's draft waits for the user.
    Turn,
    /// The event to which the reader has asked to play has happened.
    Event,
}

/// The conditions that pause playback.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PauseOn {
    /// When a property is violated.
    pub violation: bool,
    /// When a step of the scenario is done for the first time.
    pub step: bool,
    /// When the goal is reached for the first time.
    pub goal: bool,
}

impl Default for PauseOn {
    fn default() -> Self {
        PauseOn { violation: true, step: false, goal: false }
    }
}

/// How far one frame plays.
#[derive(Clone, Copy)]
pub(super) struct Stride {
    /// The real time to play at the chosen speed.
    pub(super) elapsed_ms: f64,
    pub(super) limit_us: u64,
    /// It tells apart the events of one instant.
    pub(super) position_max: u64,
}

pub(crate) struct Transport {
    pub(crate) playing: bool,
    /// In virtual microseconds per real millisecond.
    pub(crate) speed: f64,
    pub(super) pacer: Option<Pacer>,
    /// True while playing one event at a time, however far apart the events are.
    pub(super) by_event: bool,
    /// Real milliseconds since the last event was played.
    pub(super) waited_ms: f64,
    pub(crate) pause_on: PauseOn,
    /// The number of events after which playback pauses. An action or a seek cancels that.
    pub(crate) stop_position: Option<u64>,
    pub(super) job: Option<JobId>,
    /// The job that `start_job` left unfinished, for `settle` to finish.
    pub(super) begun: Option<JobId>,
    /// The job that seeks to the cursor of the opened link.
    pub(super) following: Option<JobId>,
    ended: Option<(JobId, Stop)>,
    jobs: u64,
    /// The story event that the latest tick has reported.
    pub(crate) last_reported: Option<(BranchId, u64)>,
}

impl Transport {
    pub(super) fn new(speed: f64) -> Transport {
        Transport {
            playing: false,
            speed: speed.clamp(SPEED_MIN, SPEED_MAX),
            pacer: None,
            by_event: false,
            waited_ms: 0.0,
            pause_on: PauseOn::default(),
            stop_position: None,
            job: None,
            begun: None,
            following: None,
            ended: None,
            jobs: 0,
            last_reported: None,
        }
    }

    pub(super) fn play(
        &mut self,
        run: &mut OpenRun,
        Stride { elapsed_ms, limit_us, position_max }: Stride,
        spent: Spent<'_>,
    ) -> TickRow {
        self.waited_ms += elapsed_ms;
        if self.by_event && self.waited_ms < EVENT_MS {
            return TickRow::default();
        }
        self.waited_ms = 0.0;
        let cursor = run.session().cursor();
        let advance_us = elapsed_ms * self.speed + f64::from(cursor.fraction_ppm) / 1e6;
        let until_us = if self.by_event { u64::MAX } else { cursor.moment.at_us.saturating_add(advance_us as u64).min(limit_us) };
        let slice = if self.by_event { 1 } else { SLICE };
        let position_max = position_max.min(self.stop_position.unwrap_or(u64::MAX));
        let mut row = TickRow { moved: true, ..TickRow::default() };
        run.session_mut().play_begin(until_us);
        loop {
            let events_left = position_max.saturating_sub(cursor.position + row.events);
            if events_left == 0 {
                run.session_mut().drop_job();
                break;
            }
            let Progress { events, stop } = run.session_mut().slice(slice.min(events_left));
            row.events += events;
            match stop {
                None if self.by_event && row.events > 0 => run.session_mut().drop_job(),
                None if spent(run.session().cursor().position) => {
                    row.behind = true;
                    run.session_mut().drop_job();
                }
                None => continue,
                Some(Stop::Goal(n))
                    if self.pause_on.step && n < run.session().lesson().step_count() || run.session().lesson().is_held() =>
                {
                    row.paused_by = Some(PausedBy::Step);
                }
                // The last step may be the goal itself.
                Some(Stop::Goal(_)) if self.pause_on.goal && run.steps().goal_is_new() => {
                    row.paused_by = Some(PausedBy::Goal);
                }
                Some(Stop::Goal(_)) if self.by_event => {}
                Some(Stop::Goal(_)) => {
                    run.session_mut().play_begin(until_us);
                    continue;
                }
                // A famous failure plays on to the frame that proves its result.
                Some(Stop::Violation) if !self.by_event && FamousFailures::of(run).end_ahead_us().is_some() => {
                    run.focus_on_latest();
                    run.session_mut().play_begin(until_us);
                    continue;
                }
                Some(Stop::Violation) => {
                    row.paused_by = Some(PausedBy::Violation);
                    run.focus_on_latest();
                }
                Some(Stop::Quiet) if self.by_event || !OpenPlayground::of(run).is_endless() => {
                    row.paused_by = Some(PausedBy::Quiet)
                }
                Some(Stop::Reached | Stop::Quiet) => run.session_mut().set_fraction((advance_us.fract() * 1e6) as u32),
                Some(Stop::Limit) => row.paused_by = Some(PausedBy::Turn),
                Some(Stop::Dropped) => {}
            }
            break;
        }
        if self.stop_position.take_if(|position| *position <= run.session().cursor().position).is_some() {
            row.paused_by.get_or_insert(PausedBy::Event);
        }
        self.playing &= row.paused_by.is_none();
        row
    }

    /// Gives an id to the job that the session has just begun.
    pub(crate) fn begin(&mut self) -> JobId {
        self.stop_position = None;
        self.jobs += 1;
        let id = JobId(self.jobs);
        self.job = Some(id);
        id
    }

    pub(super) fn work(&mut self, run: &mut OpenRun, spent: Spent<'_>) {
        let Some(job) = self.job else { return };
        loop {
            if let Some(stop) = run.session_mut().slice(SLICE).stop {
                self.job = None;
                self.ended = Some((job, stop));
                if self.following == Some(job) {
                    run.check_link();
                }
                return;
            }
            if spent(run.session().cursor().position) {
                return;
            }
        }
    }

    pub(super) fn state_of(&self, id: JobId) -> JobState {
        match (self.job, self.ended) {
            (Some(job), _) if job == id => JobState::Working,
            (_, Some((job, stop))) if job == id => JobState::Ended(stop),
            _ => JobState::Ended(Stop::Dropped),
        }
    }
}
