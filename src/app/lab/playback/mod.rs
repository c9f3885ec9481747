//! Interactive playback of a session: speed, one job at a time, and rows and pictures at the cursor.
//!
//! This is the Lab handle without its JavaScript. It has no clock: the caller says when a time slice is used up. No call panics,
//! whatever its arguments and whatever came before.

mod actions;
mod by_hand;
mod lesson;
mod opening;
mod pacing;
mod parts;
mod rows;
mod transport;

pub use crate::run::origin::stated_origin;
pub use crate::run::{Goals, OpenRun, Spent};
pub use crate::stage::Stage;
pub use opening::open;
pub use pacing::PacingRow;
pub use rows::{CursorRow, StoryStepRow, TickRow};
pub use transport::{EVENT_MS, JobId, JobState, PauseOn, PausedBy, SPEED_MAX, SPEED_MIN};

use crate::compare::ComparedCaches;
use crate::diagram::LiveDiagram;
use crate::experiment::LastExperiment;
use crate::moves::MoveState;
use crate::narrator::NarratorState;
use crate::requests::progress::RequestProgress;
use crate::run::SLICE;
use netsplit_base::Level;
use netsplit_scenario::{Compiled, OriginKind};
use netsplit_share::link::Link;
use netsplit_shared_views::rows::EventRow;
use netsplit_sim::plan::Moment;
use netsplit_timeline::{Predicate, Session, StepKind, Stop};
use netsplit_toolkit::given::Answers;
use netsplit_words as words;
use transport::{CALL_EVENTS, Transport};

/// The maximum real time that one tick plays, in milliseconds, so that a hidden tab does not jump ahead when shown again.
const TICK_MS_MAX: f64 = 100.0;

/// A session with playback controls. It moves the cursor, takes actions and changes branches. Every other subject has a type that
/// borrows it, such as its [`presser`](Playback::presser), [`narrator`](Playback::narrator) or [`mover`](Playback::mover).
pub struct Playback {
    pub(crate) run: OpenRun,
    pub(crate) transport: Transport,
    pub(crate) compared: ComparedCaches,
    pub(crate) narrator: NarratorState,
    pub(crate) moves: MoveState,
    pub(crate) last_experiment: Option<LastExperiment>,
    /// The space-time graph and diagram, created on first use.
    pub(crate) space_time: Option<Box<LiveDiagram>>,
}

impl Playback {
    /// A paused playback of a plain run; `speed` is in virtual microseconds per real millisecond. [`open`] takes any origin.
    pub fn new(session: Session, lang: words::Lang, goals: Goals, speed: f64) -> Playback {
        Playback::of_run(OpenRun::new(session, lang, goals, OriginKind::Plain), speed)
    }

    /// Plays a lesson or its fix in a session whose plan may differ from the scenario's. The cursor stays where it is.
    pub fn of_lesson(session: Session, lang: words::Lang, scenario: Compiled) -> Playback {
        let origin = OriginKind::of_script(&scenario);
        open(session, lang, Some(scenario), origin)
    }

    fn of_run(run: OpenRun, speed: f64) -> Playback {
        let transport = Transport::new(speed);
        let mut playback = Playback {
            run,
            transport,
            compared: ComparedCaches::default(),
            narrator: NarratorState::default(),
            moves: MoveState::default(),
            last_experiment: None,
            space_time: None,
        };
        playback.set_pause_on(PauseOn::default());
        playback
    }

    /// The cursor's position.
    pub fn cursor(&self) -> CursorRow {
        let cursor = self.run.session().cursor();
        CursorRow {
            at_us: cursor.moment.at_us,
            event: cursor.position,
            events: cursor.events,
            end_us: self.moves().shown_end_us(),
            branch: cursor.branch.0,
            playing: self.transport.playing,
            speed: self.transport.speed,
            by_event: self.transport.by_event,
            at_end: cursor.at_end,
            fraction: f64::from(cursor.fraction_ppm) / 1e6,
            busy: self.transport.job.is_some() || !self.run.session().second_cursor().follows(),
        }
    }

    /// Starts or pauses playback.
    pub fn set_playing(&mut self, playing: bool) {
        self.transport.playing = playing;
    }

    /// Sets the speed. Returns false and changes nothing if it is out of range.
    pub fn set_speed(&mut self, us_per_ms: f64) -> bool {
        let fine = (SPEED_MIN..=SPEED_MAX).contains(&us_per_ms);
        if fine {
            self.transport.speed = us_per_ms;
            self.transport.by_event = false;
        }
        fine
    }

    /// Plays one event every [`EVENT_MS`] of real time, until a speed is set.
    pub fn set_by_event(&mut self) {
        self.transport.by_event = true;
        self.transport.waited_ms = EVENT_MS;
    }

    /// The conditions that pause playback.
    pub fn pause_on(&self) -> PauseOn {
        self.transport.pause_on
    }

    /// Sets the conditions that pause playback.
    pub fn set_pause_on(&mut self, on: PauseOn) {
        self.transport.pause_on = on;
        let pauses = on.violation && !self.run.hides_answers();
        self.run.session_mut().pause_on_violation(pauses);
    }

    /// Does one frame's work: continues the job if there is one, otherwise plays `elapsed_ms` of real time unless paused.
    pub fn tick(&mut self, elapsed_ms: f64, spent: Spent<'_>) -> TickRow {
        let position = self.run.session().cursor().position;
        let from_us = self.run.session().cursor().moment.at_us;
        let mut row = if self.transport.job.is_some() {
            self.work(spent);
            TickRow {
                moved: self.run.session().cursor().position != position || self.transport.job.is_none(),
                ..TickRow::default()
            }
        } else if self.transport.playing && elapsed_ms > 0.0 {
            self.play_up_to_famous_failure_end(elapsed_ms.min(TICK_MS_MAX), spent)
        } else {
            TickRow::default()
        };
        self.comparison().advance(&mut row, spent);
        let mut newest = self.unreported_story();
        if let Some(routine) = &mut newest
            && self.pacer().is_some()
        {
            // A lesson's key event, such as a commit, is steady traffic in a playground.
            routine.is_major &= routine.elects;
        }
        let mut update = None;
        if row.events > 0 {
            update = RequestProgress::of(&self.run).update_since(position, from_us);
            if update.is_none() && newest.is_some() {
                update = RequestProgress::of(&self.run).outcome_since(position);
            }
            // Both results of the reader's request say more than a key event, which is about one run.
            if update.is_some() && self.run.is_pair() {
                row.story = None;
            }
        }
        row.story = row.story.or(update).or(newest);
        row
    }

    /// The newest story event, if it has not been reported yet.
    fn unreported_story(&mut self) -> Option<EventRow> {
        let n = *self.run.session().log().recent(Level::Story, 1).last()?;
        let now = Some((self.run.session().cursor().branch, n));
        if self.transport.last_reported == now {
            return None;
        }
        self.transport.last_reported = now;
        self.run.event_log().row(n)
    }

    /// Executes one event and returns its row; `None` if no more events are pending.
    pub fn step(&mut self) -> Option<EventRow> {
        self.halt();
        if !self.run.session_mut().wait_until_due(u64::MAX) && self.run.session_mut().step() != Stop::Reached {
            return None;
        }
        self.run.event_log().latest()
    }

    /// Starts a job that runs to just after the next story event, or to the last event at or before `limit_us` if there is none.
    pub fn step_story(&mut self, limit_us: u64) -> JobId {
        self.settle();
        self.run.session_mut().step_story_begin(limit_us);
        self.transport.begin()
    }

    /// Goes one step back. Returns false at the start of the run.
    pub fn step_back(&mut self, kind: StepKind) -> bool {
        self.halt();
        let from_us = self.cursor().at_us;
        let has_moved = self.run.session_mut().step_back(kind);
        // A lesson starts between two events, and offers its steps only from there.
        let start_us = self.run.lesson().map_or(0, |lesson| lesson.start_us);
        let next_us = self.run.session().log().event(self.cursor().event).map_or(0, |next| next.at_us);
        if self.cursor().at_us < start_us && start_us < from_us && start_us < next_us {
            self.run.session_mut().seek_time(start_us);
        }
        has_moved
    }

    /// Begins a seek to just after `position` events.
    pub fn seek_event(&mut self, position: u64) -> JobId {
        self.run.session_mut().seek_begin(position);
        self.transport.begin()
    }

    /// Begins a seek to a time, microseconds.
    pub fn seek_time(&mut self, at_us: u64) -> JobId {
        self.run.session_mut().seek_time_begin(at_us);
        self.transport.begin()
    }

    /// Begins a seek to a moment.
    pub fn seek_moment(&mut self, moment: Moment) -> JobId {
        self.run.session_mut().seek_moment_begin(moment);
        self.transport.begin()
    }

    /// Starts a job that runs until the predicate holds or the time reaches `limit_us`.
    pub fn run_until(&mut self, predicate: Predicate, limit_us: u64) -> JobId {
        self.settle();
        self.run.session_mut().run_until_begin(predicate, limit_us);
        self.transport.begin()
    }

    /// Continues the current job until it ends or the time budget is spent.
    pub fn work(&mut self, spent: Spent<'_>) {
        self.transport.work(&mut self.run, spent);
    }

    /// Runs the current job for a fixed number of events, the same on every machine. Later ticks continue an unfinished job, or
    /// [`settle`](Playback::settle) finishes it before the next call's own work.
    pub fn start_job(&mut self) {
        let mut slices = CALL_EVENTS / SLICE;
        self.work(&mut |_| {
            slices -= 1;
            slices == 0
        });
        self.transport.begun = self.transport.job;
    }

    /// Finishes the job that [`start_job`](Playback::start_job) left unfinished. A seek need not call this: its target is absolute.
    pub fn settle(&mut self) {
        if self.transport.begun.take().is_some_and(|begun| self.transport.job == Some(begun)) {
            self.work(&mut |_| false);
        }
    }

    /// The state of a job. A job that another call replaced has ended with [`Stop::Dropped`].
    pub fn job(&self, id: JobId) -> JobState {
        self.transport.state_of(id)
    }

    /// Drops the current job if it has this id.
    pub fn cancel(&mut self, id: JobId) {
        if self.transport.job == Some(id) {
            self.drop_job();
        }
    }

    /// Keeps a preview, finishes a job left by `start_job` and drops any other. Call this before moving the cursor directly.
    pub(crate) fn halt(&mut self) {
        self.transport.stop_position = None;
        self.mover().keep();
        self.settle();
        self.drop_job();
    }

    pub(crate) fn drop_job(&mut self) {
        if self.transport.job.take().is_some() {
            self.run.session_mut().drop_job();
        }
    }

    /// Leaves only the question in the `question_views`, or brings the answers back. While they are hidden,
    /// a violation gets no chip, no mark on the time bar and no pause, and a run's summary has no counts. Queries such as
    /// `verdicts` still report everything.
    pub fn hide_answers(&mut self, hidden: bool) {
        self.run.set_answers(if hidden { Answers::Hidden } else { Answers::Shown });
        self.set_pause_on(self.transport.pause_on);
    }

    /// Starts the seek to a link's cursor, in a session opened from its plan. Also names the branch, and checks the fingerprint
    /// on arrival. A run whose code waits stays at time 0 and is not checked.
    pub fn follow(&mut self, link: &Link) -> JobId {
        self.run.remember_link(link);
        self.mover().learn(link);
        let seek = if self.run.code_waits() { self.seek_time(0) } else { self.seek_moment(link.cursor) };
        self.transport.following = Some(seek);
        seek
    }

    /// A link to this branch at the cursor, with the moves that made it. `scenario` is the id of the lesson that it shows.
    pub fn link(&mut self, scenario: Option<&str>) -> Link {
        Link { moves: self.moves().linked(), ..self.run.link(scenario) }
    }

    /// The job that seeks to the cursor of the opened link; `None` if the run was not opened from a link.
    pub fn following(&self) -> Option<JobId> {
        self.transport.following
    }
}
