//! The session: a run with its past, and the cursor that moves through it.

mod branch_tree;
mod editor;
mod graft;
mod guide;
mod jobs;
mod progress;
mod recorded_events;
mod retimed;
mod trial;

pub use branch_tree::BranchTree;
pub use editor::{BranchEditor, new_cut};
pub use graft::Graft;
pub use guide::{Guide, NextMove};
pub use progress::LessonProgress;
pub use recorded_events::{Before, RecordedEvents};
pub use trial::{Place, Trial};

use crate::branch::{BranchId, Tree};
use crate::compare::{Comparer, SecondCursor};
use crate::player::{Opened, Player, Stepped};
use crate::predicate::Predicate;
use crate::steps::Point;
use crate::trace::Reading;
use crate::watch::Watch;
use netsplit_base::{Fingerprint, Level, Note, RunSide};
use netsplit_contract::mixed::Systems;
use netsplit_contract::pair::{Pair, part, systems_of};
use netsplit_contract::run::Run;
use netsplit_sim::plan::{ClockPlan, Intervention, Moment, Plan, Refusal};
use netsplit_sim::trace::Event;
use std::cell::Cell;
use std::fmt;

/// A session's memory limits, and how it classifies events.
#[derive(Clone, Copy, Debug)]
pub struct Config {
    /// Distance of checkpoints at the start, in events: a power of two. Smaller: faster seeks, more memory.
    pub checkpoint_gap: u64,
    /// Memory for checkpoints, bytes. Beyond it every other one goes and the gap doubles.
    pub checkpoint_bytes: usize,
    /// Memory for the trace, bytes. Beyond it the segments that were not read for longest are dropped.
    pub trace_bytes: usize,
    /// The mark that a note makes, besides those that events make by themselves.
    pub mark: fn(&Note) -> Option<super::MarkShape>,
}

/// The cursor's position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cursor {
    /// The current branch.
    pub branch: BranchId,
    /// Number of events executed before the cursor.
    pub position: u64,
    /// Time, microseconds; may lie between two events.
    pub moment: Moment,
    /// How far into the microsecond after it, in parts per million: for drawing only.
    pub fraction_ppm: u32,
    /// Number of events executed on this branch so far.
    pub events: u64,
    /// The furthest time played on this branch, microseconds.
    pub end_us: u64,
    /// True if nothing that was executed on this branch lies after the cursor: acting continues the run.
    pub at_end: bool,
}

/// How far one step back goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepKind {
    /// One event.
    Event,
    /// To an event at the story level.
    Story,
}

/// Why a job ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    /// The job reached its target.
    Reached,
    /// The limit of *run until*, or of a step to the next story event, came first. Or playback came to a traitor's turn.
    Limit,
    /// No more events are pending.
    Quiet,
    /// A property was violated; the cursor stands just after the event, and nothing beyond it has been played.
    Violation,
    /// A goal was reached for the first time: its number.
    Goal(usize),
    /// The job was dropped by another call, or there was none.
    Dropped,
}

/// What a slice of work did.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// Events executed in this slice.
    pub events: u64,
    /// `None` while there is more to do.
    pub stop: Option<Stop>,
}

/// The result of an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Acted {
    /// True if a new branch was made.
    pub branched: bool,
    /// The branch on which it happened: now the current one.
    pub branch: BranchId,
    /// The event that executed the action.
    pub event: Event,
    /// That event's index on the branch.
    pub position: u64,
    /// The intervention's number.
    pub n: u32,
}

/// The result of an undo.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Undone {
    /// The new branch: now the current one. A seek to the old cursor's time is under way.
    pub branch: BranchId,
    /// Number of the intervention that it lacks.
    pub n: u32,
}

/// Why a call changed nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// The world refused the action.
    Refused(Refusal),
    /// No branch has this number.
    NoSuchBranch(BranchId),
    /// This branch has no user action, or none with this number.
    NothingToUndo,
    /// The position is beyond the end of what was played.
    NotPlayed(u64),
    /// The compared branch has not come to the cursor's time yet.
    Behind,
}

/// What a session holds in memory, bytes. Rough.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Memory {
    /// Events and notes.
    pub trace: usize,
    /// Checkpoints and the worlds near the cursor.
    pub checkpoints: usize,
    /// Number of checkpoints.
    pub checkpoint_count: usize,
    /// Distance of checkpoints, events.
    pub checkpoint_gap: u64,
}

/// A run with its past and its forks, the cursor in it, and the jobs that move the cursor.
pub struct Session {
    plan: Plan,
    pub(super) tree: Tree,
    pub(super) here: BranchCursor,
    /// The second cursor, on the compared branch.
    pub(super) there: Option<BranchCursor>,
    /// The furthest world that the cursor has left by seeking back, and its branch.
    furthest: Option<(BranchId, Player)>,
    pause_on_violation: bool,
    keeps_later_actions: bool,
    /// Properties whose violation does not pause playback.
    plays_on: Vec<String>,
    /// A cell, because one picture reads both runs of a pair.
    focus: Cell<RunSide>,
    last_outlook: guide::LastOutlook,
    scripted_run: Option<retimed::ScriptedRun>,
}

/// A cursor: a moment of a branch.
#[derive(Clone)]
pub(super) struct BranchCursor {
    pub(super) branch: BranchId,
    /// The world there.
    pub(super) player: Player,
    /// Worlds just before it on this branch, by position: they make stepping back instant.
    recent: Vec<Player>,
    pub(super) job: Option<Job>,
    pub(super) fraction_ppm: u32,
}

impl BranchCursor {
    pub(super) fn new(branch: BranchId, player: Player) -> BranchCursor {
        BranchCursor { branch, player, recent: Vec::new(), job: None, fraction_ppm: 0 }
    }
}

#[derive(Clone, Debug)]
pub(super) enum Job {
    Seek { target: Target, worker: Player, recent: Vec<Player> },
    Play { until_us: u64 },
    Until { watch: Box<Watch>, limit_us: u64 },
    Story { limit_us: u64 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Target {
    Position(u64),
    Moment(Moment),
}

impl Target {
    /// Everything that happens up to and at a time.
    pub(super) fn time(at_us: u64) -> Target {
        Target::Moment(Moment { at_us, executed: u32::MAX })
    }

    /// True if the target can be reached from a player by going forward.
    pub(super) fn is_ahead_of(self, player: &Player) -> bool {
        match self {
            Target::Position(position) => {
                player.position() < position || player.position() == position && !player.is_between_events()
            }
            Target::Moment(moment) => player.moment() <= moment,
        }
    }

    pub(super) fn wants_step(self, player: &Player, script: &[Intervention]) -> bool {
        match self {
            Target::Position(position) => player.position() < position,
            Target::Moment(moment) => player.is_before(moment, script),
        }
    }
}

/// The number of worlds kept near the cursor, and their spacing in events.
const RECENT: usize = 16;
const RECENT_GAP: u64 = 32;

impl Session {
    /// Opens a run. `open` makes the world from the plan; the plan's interventions are carried out by the session, in their
    /// order, each when its moment comes. A plan taken from [`plan`](Session::plan) gives the same run again, with the same
    /// fingerprint.
    pub fn open<E>(plan: Plan, config: Config, open: impl FnOnce(&Plan) -> Opened<E>) -> Result<Session, E> {
        let player = Player::new(open(&plan)?);
        let reading = Reading { mark: config.mark };
        let budgets = (config.checkpoint_gap, config.checkpoint_bytes, config.trace_bytes);
        let script = plan.interventions.clone();
        Ok(Session {
            tree: Tree::new(player.clone(), script, reading, budgets),
            plan,
            here: BranchCursor::new(BranchId(0), player),
            there: None,
            furthest: None,
            pause_on_violation: true,
            keeps_later_actions: true,
            plays_on: Vec::new(),
            focus: Cell::default(),
            last_outlook: None,
            scripted_run: None,
        })
    }

    // ---- readers and editors

    /// The recorded events of the current branch.
    pub fn log(&self) -> RecordedEvents<'_> {
        RecordedEvents { session: self }
    }

    /// All branches, for reading.
    pub fn branch_tree(&self) -> BranchTree<'_> {
        BranchTree { tree: &self.tree, here: &self.here }
    }

    /// Acts, undoes, and makes or switches branches.
    pub fn edit(&mut self) -> BranchEditor<'_> {
        BranchEditor { session: self }
    }

    /// The reader's progress through the lesson's steps.
    pub fn lesson(&self) -> LessonProgress<'_> {
        LessonProgress { session: self }
    }

    /// Leads the reader through the lesson's steps.
    pub fn guide(&mut self) -> Guide<'_> {
        Guide { session: self }
    }

    /// The cursor on the compared branch.
    pub fn second_cursor(&self) -> SecondCursor<'_> {
        SecondCursor { tree: &self.tree, here: &self.here, there: self.there.as_ref() }
    }

    /// Compares branches.
    pub fn comparer(&mut self) -> Comparer<'_> {
        Comparer { session: self }
    }

    // ---- where it stands

    /// The cursor's position.
    pub fn cursor(&self) -> Cursor {
        let branch = self.tree.branch(self.here.branch);
        Cursor {
            branch: self.here.branch,
            position: self.here.player.position(),
            moment: self.here.player.moment(),
            fraction_ppm: self.here.fraction_ppm,
            events: branch.trace.end(),
            end_us: branch.end_us,
            at_end: self.at_end(),
        }
    }

    /// The cursor as a point of its branch.
    pub fn point(&self) -> Point {
        self.here.player.point()
    }

    /// The number of this branch's interventions that come before a past point or, without one, before the cursor.
    pub fn interventions_before(&mut self, point: Option<Point>) -> usize {
        let at_cursor = self.here.player.next_intervention();
        let Some(point) = point else { return at_cursor };
        let script = &self.tree.branch(self.here.branch).script[..at_cursor];
        let earlier = script.partition_point(|done| done.at.at_us < point.at_us);
        if script.get(earlier).is_none_or(|done| done.at.at_us > point.at_us) {
            return earlier;
        }
        // Only a replay tells the order within one microsecond.
        let player = point.position.checked_sub(1).and_then(|index| self.player_after(index));
        player.map_or(earlier, |player| player.next_intervention())
    }

    /// The world at the cursor; in a pair, the one with the focus.
    pub fn run(&self) -> &dyn Run {
        self.part(self.focus())
    }

    /// Like [`Session::run`], but at the furthest point that the cursor has reached since it came to this branch.
    pub fn furthest_run(&self) -> &dyn Run {
        part(self.furthest_player().run(), self.focus())
    }

    fn furthest_player(&self) -> &Player {
        match &self.furthest {
            Some((branch, player)) if *branch == self.here.branch && player.position() > self.here.player.position() => player,
            _ => &self.here.player,
        }
    }

    /// One run of a pair at the cursor, or the only run.
    pub fn part(&self, which: RunSide) -> &dyn Run {
        part(self.here.player.run(), which)
    }

    /// The run at the cursor as a whole: both runs of a pair, whatever the focus.
    pub fn whole(&self) -> &dyn Run {
        self.here.player.run()
    }

    pub fn systems(&self) -> Systems<'static> {
        systems_of(self.whole())
    }

    /// Both runs at the cursor, if the plan has a second one.
    pub fn pair(&self) -> Option<&Pair> {
        self.here.player.run().pair()
    }

    /// The run that is being read. The focus has no effect on what is executed.
    pub fn focus(&self) -> RunSide {
        self.focus.get()
    }

    /// Moves the focus; false if there is no such run.
    pub fn set_focus(&self, which: RunSide) -> bool {
        let exists = self.plan.runs().contains(&which);
        if exists {
            self.focus.set(which);
        }
        exists
    }

    /// Fingerprint of everything executed up to the cursor.
    pub fn fingerprint(&self) -> Fingerprint {
        self.here.player.fingerprint()
    }

    /// Fingerprint of a prefix of the current branch; `None` if those events have not been executed.
    pub fn fingerprint_at(&mut self, events: u64) -> Option<Fingerprint> {
        let recorded = self.tree.branch(self.owner_of(events)).fingerprint_at(events);
        recorded.or_else(|| self.tree.player_at(self.here.branch, events).map(|player| player.fingerprint()))
    }

    /// The branch that executed the last event of a prefix of the current branch. It is the same for all branches that share the
    /// prefix.
    pub fn owner_of(&self, events: u64) -> BranchId {
        self.tree.owner(self.here.branch, events.saturating_sub(1))
    }

    /// The current branch's plan, including all user actions. A shared link carries this plan.
    pub fn plan(&self) -> Plan {
        let interventions = self.tree.branch(self.here.branch).script.clone();
        netsplit_base::visits::add_past(interventions.len());
        Plan { interventions, ..self.plan.clone() }
    }

    /// The clocks that start with skew or drift.
    pub fn clocks(&self) -> &[ClockPlan] {
        &self.plan.clocks
    }

    /// Turns the live checkers on or off, from the cursor on. Switch before playing: verdicts of the past stay as they are.
    pub fn set_checking(&mut self, on: bool) {
        self.here.player.set_checking(on);
        if self.here.player.position() == self.tree.branch(BranchId(0)).from {
            self.tree.restart(&self.here.player);
        }
    }

    /// What the session holds in memory.
    pub fn memory(&self) -> Memory {
        let (checkpoint_count, bytes) = self.tree.checkpoints();
        let places = || [&self.here].into_iter().chain(&self.there);
        let near = places().flat_map(|place| place.recent.iter().chain([&place.player]));
        let near = near.map(|player| player.run().memory_bytes()).sum::<usize>();
        Memory { trace: self.tree.trace_bytes(), checkpoints: bytes + near, checkpoint_count, checkpoint_gap: self.tree.gap }
    }

    // ---- moving

    /// One event forward: `Reached`, or `Quiet` if there is none.
    pub fn step(&mut self) -> Stop {
        self.drop_job();
        self.here.fraction_ppm = 0;
        if self.here.player.position().is_multiple_of(RECENT_GAP) {
            self.remember();
        }
        loop {
            match self.tree.step(self.here.branch, &mut self.here.player, None) {
                Stepped::Quiet => return Stop::Quiet,
                Stepped::Missed { .. } => {}
                Stepped::Event(_) | Stepped::Acted(_) => return Stop::Reached,
            }
        }
    }

    /// Begins to go on to just after the next story event: `Reached`. `Limit` if none comes up to `limit_us`; the cursor then
    /// stands after the last event before. `Quiet` if nothing at all will happen any more. One that was played already is known,
    /// whatever the limit.
    pub fn step_story_begin(&mut self, limit_us: u64) {
        let known = self.tree.first_at(self.here.branch, Level::Story, self.here.player.position());
        // A seek would pass the moment of a lesson's step.
        match known.filter(|_| !self.tree.steps.stops_when_due || self.has_actions_ahead()) {
            Some(index) => self.seek_begin(index + 1),
            None => {
                self.here.fraction_ppm = 0;
                self.here.job = Some(Job::Story { limit_us });
            }
        }
    }

    /// Goes on to the next story event, in one call.
    pub fn step_story(&mut self, limit_us: u64) -> Stop {
        self.step_story_begin(limit_us);
        self.finish()
    }

    /// One step back: to before the last event, or to just after the story event before. False at the beginning.
    pub fn step_back(&mut self, kind: StepKind) -> bool {
        self.drop_job();
        let Some(last) = self.here.player.position().checked_sub(1) else { return false };
        if last < self.tree.branch(BranchId(0)).from {
            return false;
        }
        let position = match kind {
            StepKind::Event => last,
            StepKind::Story => self.tree.last_at(self.here.branch, Level::Story, last).map_or(0, |index| index + 1),
        };
        self.seek(position) == Stop::Reached
    }

    /// Begins a seek to just after `position` events; beyond the end, the run is played up to there.
    pub fn seek_begin(&mut self, position: u64) {
        self.begin_seek(Target::Position(position));
    }

    /// Begins a seek to a time in microseconds: everything due up to then is executed.
    pub fn seek_time_begin(&mut self, at_us: u64) {
        self.begin_seek(Target::time(at_us));
    }

    /// Begins a seek to a moment.
    pub fn seek_moment_begin(&mut self, moment: Moment) {
        self.begin_seek(Target::Moment(moment));
    }

    /// Begins to play up to a time in microseconds. Unlike a seek it shows every slice, and it stops at a violation (if
    /// [`pause_on_violation`](Session::pause_on_violation)) and at a goal reached for the first time. It ends with
    /// [`Stop::Limit`] while a traitor's draft waits for the user.
    pub fn play_begin(&mut self, until_us: u64) {
        self.remember();
        self.here.job = Some(Job::Play { until_us });
    }

    /// Begins to run until the predicate holds; it is looked at now, after every event, and whenever time alone changes it.
    /// Stops at `limit_us` at the latest.
    pub fn run_until_begin(&mut self, predicate: Predicate, limit_us: u64) {
        self.remember();
        let watch = Box::new(self.watch(predicate));
        self.here.job = Some(Job::Until { watch, limit_us });
    }

    /// Continues with the job, for at most `budget` executed events (at least one). A seek moves the cursor only when it is done.
    pub fn slice(&mut self, budget: u64) -> Progress {
        let budget = budget.max(1);
        match self.here.job.take() {
            None => Progress { events: 0, stop: Some(Stop::Dropped) },
            Some(Job::Seek { target, worker, recent }) => self.seek_slice(target, worker, recent, budget),
            Some(Job::Play { until_us }) => {
                let progress = self.play_slice(until_us, budget, true);
                if progress.stop.is_none() {
                    self.here.job = Some(Job::Play { until_us });
                }
                progress
            }
            Some(Job::Story { limit_us }) => {
                let progress = self.story_slice(limit_us, budget);
                if progress.stop.is_none() {
                    self.here.job = Some(Job::Story { limit_us });
                }
                progress
            }
            Some(Job::Until { mut watch, limit_us }) => {
                let progress = self.until_slice(&mut watch, limit_us, budget);
                if progress.stop.is_none() {
                    self.here.job = Some(Job::Until { watch, limit_us });
                }
                progress
            }
        }
    }

    /// Drops the job.
    pub fn drop_job(&mut self) {
        self.here.job = None;
    }

    /// True while there is a job.
    pub fn busy(&self) -> bool {
        self.here.job.is_some()
    }

    /// Continues with the job until it ends.
    pub fn finish(&mut self) -> Stop {
        loop {
            if let Some(stop) = self.slice(u64::MAX).stop {
                return stop;
            }
        }
    }

    /// Seeks to a position, in one call.
    pub fn seek(&mut self, position: u64) -> Stop {
        self.seek_begin(position);
        self.finish()
    }

    /// Seeks to a time in microseconds, in one call.
    pub fn seek_time(&mut self, at_us: u64) -> Stop {
        self.seek_time_begin(at_us);
        self.finish()
    }

    /// Runs until the predicate holds, in one call.
    #[must_use = "the limit may come before the predicate holds"]
    pub fn run_until(&mut self, predicate: Predicate, limit_us: u64) -> Stop {
        self.run_until_begin(predicate, limit_us);
        self.finish()
    }

    /// Sets the fraction of the microsecond that the cursor has gone, for drawing: parts per million, below a million.
    pub fn set_fraction(&mut self, ppm: u32) {
        self.here.fraction_ppm = ppm.min(999_999);
    }

    /// Whether playing stops when a property is violated. It does at the start.
    pub fn pause_on_violation(&mut self, on: bool) {
        self.pause_on_violation = on;
    }

    /// Sets whether an action at the end of a branch keeps the actions that have yet to be played there, such as those of a link.
    /// It does at the start. Otherwise it forks without them, as in the past.
    pub fn keep_later_actions(&mut self, on: bool) {
        self.keeps_later_actions = on;
    }

    /// Sets the ids of properties that are expected to be violated, so that playback does not stop for them.
    pub fn play_on(&mut self, properties: Vec<String>) {
        self.plays_on = properties;
    }

    /// True if the predicate holds at the cursor.
    pub fn holds(&self, predicate: &Predicate) -> bool {
        self.watch(predicate.clone()).holds(self.here.player.run(), self.here.player.moment().at_us)
    }

    // ---- inside

    /// The player at the cursor.
    pub fn player(&self) -> &Player {
        &self.here.player
    }

    /// The world just after an event of the current branch.
    pub fn player_after(&mut self, index: u64) -> Option<Player> {
        self.tree.player_at(self.here.branch, index + 1)
    }

    pub(super) fn has_actions_ahead(&self) -> bool {
        self.here.player.next_intervention() < self.tree.branch(self.here.branch).script.len()
    }

    fn at_end(&self) -> bool {
        self.here.player.position() == self.tree.end(self.here.branch)
    }

    fn watch(&self, predicate: Predicate) -> Watch {
        let mut watch = Watch::new(predicate);
        self.tree.recount(self.here.branch, self.here.player.position(), &mut watch);
        watch
    }

    /// Keeps a copy of the world at the cursor for stepping back.
    pub(super) fn remember(&mut self) {
        if !self.here.player.is_between_events() {
            jobs::keep_recent(&mut self.here.recent, &self.here.player);
        }
    }
}

impl Default for Config {
    /// A million events of a five-node cluster in less than half of 256 MB, and no seek in it longer than 50 ms, in a browser.
    fn default() -> Config {
        Config { checkpoint_gap: 4_096, checkpoint_bytes: 64 << 20, trace_bytes: 128 << 20, mark: super::trace::mark_note }
    }
}

impl fmt::Debug for Session {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Session").field("cursor", &self.cursor()).field("job", &self.here.job).finish_non_exhaustive()
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Error::Refused(refusal) => refusal.fmt(f),
            Error::NoSuchBranch(id) => write!(f, "there is no branch {}", id.0),
            Error::NothingToUndo => f.write_str("there is no action to undo on this branch"),
            Error::NotPlayed(position) => write!(f, "event {position} has not been played"),
            Error::Behind => f.write_str("the other branch has not reached this time yet"),
        }
    }
}

impl std::error::Error for Error {}
