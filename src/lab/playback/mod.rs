//! Interactive playback of a session: speed, one job at a time, and rows and pictures at the cursor.
//!
//! This is the Lab handle without its JavaScript. It has no clock: the caller says when a time slice is used up. No call panics,
//! whatever its arguments and whatever came before.

mod answers;
mod board;
mod by_hand;
mod challenge;
mod chips;
mod cluster_view;
mod code;
mod controls;
mod drawing;
mod experiment;
mod given;
#[doc(hidden)]
pub mod kind;
mod lesson;
mod links;
mod made_lesson;
mod movable;
mod moved_ending;
mod moves;
mod pacing;
mod pair;
mod past;
mod playground;
mod program_output;
mod reading;
mod replica;
mod requests;
mod rows;
mod scale;
mod second_run;
mod service;
mod slides;
mod still;
mod story;
mod sweep;
mod tally;
mod time_bar;
mod traitors;
mod walkthrough;

pub use netsplit_toolkit::service::ServiceState;
pub use still::{Still, StillCaption};
// The rows are the data of the page's panels. `netsplit.d.ts` documents them.
#[doc(hidden)]
pub use {
    board::{ActiveFault, FaultBoard, FaultSlider, FaultSwitch, FaultSwitchRow, Press, QuickAction, SliderStop},
    code::ProgramRow,
    controls::{BoardRow, FaultRow},
    experiment::ExperimentRow,
    given::GivenRow,
    lesson::{ChangeRow, EndRow},
    made_lesson::{LessonForm, MadeLesson, MadeStep, MadeStop},
    movable::MovableRow,
    moved_ending::SampleRow,
    moves::{MovedRow, PendingMove},
    netsplit_toolkit::given::GivenAnswer,
    pacing::PacingRow,
    pair::{DifferenceRow, FigureRow, PairRow, RunRow},
    playground::{PlaygroundRow, SetupControlRow, SuggestionRow},
    program_output::{
        FailedLine, ProgramError, ProgramFailure, ProgramField, ProgramLog, ProgramLogLine, ProgramMessage, ProgramNode,
        ProgramSend, ProgramStep,
    },
    requests::{RequestForm, RouteRow},
    rows::{BranchRow, Census, CursorRow, InterventionRow, LogPartRow, MarkRow, ProvenanceRow, StoryStepRow, TickRow},
    service::{OutageRow, ServiceRow},
    slides::{Deck, DeckOptions, PendingDeck, Slide},
    story::StoryRow,
    sweep::{StretchRow, Sweep, SweepOptions, SweepRow},
    time_bar::{RoleSpanRow, ShortMarkRow, TimeBarRow},
    walkthrough::WalkthroughRow,
};

use super::diagram::LiveDiagram;
use super::groups::Groups;
use kind::RunKind;
use netsplit_base::{EventId, Level, NodeId, RunSide, sorted};
use netsplit_contract::inspect::{NodeBefore, NodeStatus, RequestWay};
use netsplit_contract::run::Run;
use netsplit_scenario::Lesson;
use netsplit_sim::plan::{Action, Intervention, Moment, Plan};
use netsplit_timeline::steps::Steps;
use netsplit_timeline::{Acted, BranchId, BranchInfo, BranchName, Predicate, Progress, Session, StepKind, Stop};
use netsplit_toolkit::fault_log::FaultLog;
use netsplit_toolkit::given::Answers;
use netsplit_view::rows::{EventRow, RowContext};
use netsplit_words::{self as words, Names};
use serde::Serialize;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

/// Takes the number of executed events before the cursor and returns whether the time budget is spent.
pub type Spent<'a> = &'a mut dyn FnMut(u64) -> bool;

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
    /// The goal was reached for the first time.
    Goal,
    /// No more events are pending.
    Quiet,
    /// A traitor's draft waits for the user.
    Turn,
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

/// A session with playback controls.
pub struct Playback {
    pub(super) session: Session,
    /// The space-time graph and diagram, created on first use.
    pub(super) space_time: Option<Box<LiveDiagram>>,
    /// By run.
    row_contexts: [RowContext; 2],
    kind: RunKind,
    answers: Answers,
    /// True while a still is drawn.
    is_still: bool,
    pub(super) fault_log: RefCell<Option<FaultLog>>,
    pub(super) playing: bool,
    speed: f64,
    pacer: Option<pacing::Pacer>,
    /// True while playing one event at a time, however far apart the events are.
    by_event: bool,
    /// Real milliseconds since the last event was played.
    waited_ms: f64,
    pause_on: PauseOn,
    job: Option<JobId>,
    /// The job that `set_out` left unfinished, for `settle` to finish.
    begun: Option<JobId>,
    ended: Option<(JobId, Stop)>,
    jobs: u64,
    /// The plan of each run as it was opened, for its settings and broken rules.
    plans: Vec<Plan>,
    /// The user's actions on the current branch, needed for their sentences.
    pub(super) interventions: Vec<Intervention>,
    /// The user's actions on the compared branch.
    pub(super) compared_interventions: Vec<Intervention>,
    /// The compared branch's fault log, once a view has read it.
    pub(super) compared_fault_log: Option<FaultLog>,
    /// Snapshots of nodes just before a user action affected them.
    before: Vec<(EventId, NodeBefore)>,
    /// Actions that are undone together.
    pub(super) groups: Groups,
    moves: moves::Moves,
    /// Tells a sweep whether it is continued in the playback in which it began.
    identity: Arc<()>,
    last_reported: Option<(BranchId, u64)>,
    opened_link: Option<links::OpenedLink>,
    /// The version of the engine that the opened link or file names.
    original_engine: Option<String>,
}

/// The conditions of a scenario's steps and goal. Use [`Playback::of_lesson`] to also supply the lesson's start and actions.
#[derive(Clone, Debug, Default)]
pub struct Goals {
    /// The condition that completes each step.
    pub steps: Vec<Predicate>,
    /// The goal.
    pub goal: Option<Predicate>,
    /// Properties that are expected to be violated. Playback does not pause for them.
    pub plays_on: Vec<String>,
}

impl From<&Lesson> for Goals {
    fn from(lesson: &Lesson) -> Goals {
        Goals {
            steps: lesson.steps.iter().map(|step| step.until.clone()).collect(),
            goal: Some(lesson.goal.clone()),
            plays_on: lesson.plays_on.clone(),
        }
    }
}

/// How far one frame plays.
#[derive(Clone, Copy)]
struct Stride {
    /// The real time to play at the chosen speed.
    elapsed_ms: f64,
    limit_us: u64,
    /// It tells apart the events of one instant.
    position_max: u64,
}

/// The slowest speed, in virtual microseconds per real millisecond: one microsecond in ten seconds.
pub const SPEED_MIN: f64 = 0.0001;
/// The fastest speed: a little more than a virtual day per real second.
pub const SPEED_MAX: f64 = 1e8;
/// The maximum real time that one tick plays, in milliseconds, so that a hidden tab does not jump ahead when shown again.
const TICK_MS_MAX: f64 = 100.0;
/// Number of events between checks of the time budget.
pub(super) const SLICE: u64 = 64;
/// Maximum number of events that a synchronous call plays: about 50 ms in the page.
const CALL_EVENTS: u64 = 50_000;
/// The real time between events when playing one event at a time, milliseconds.
pub const EVENT_MS: f64 = 800.0;
/// The maximum number of node snapshots kept from just before user actions.
const BEFORE_MAX: usize = 256;
/// The number of recent operations searched for pending ones.
const PENDING_MAX: usize = 10_000;

impl Playback {
    /// A paused playback of a session; `speed` is in virtual microseconds per real millisecond.
    pub fn new(session: Session, lang: words::Lang, goals: Goals, speed: f64) -> Playback {
        let kind = RunKind::of(&session.plan(), session.run(), None);
        Playback::of_kind(kind, session, lang, goals, speed)
    }

    fn of_kind(kind: RunKind, mut session: Session, lang: words::Lang, goals: Goals, speed: f64) -> Playback {
        let row_contexts = RunSide::BOTH.map(|which| RowContext { lang, names: Names::of(session.part(which)) });
        session.set_steps(Steps::watching(goals.steps, goals.goal));
        session.play_on(goals.plays_on);
        let plan = session.plan();
        let mut playback = Playback {
            plans: plan.runs().iter().map(|which| plan.alone(*which)).collect(),
            groups: Groups::of_plan(session.cursor().branch, &plan),
            interventions: plan.interventions,
            session,
            space_time: None,
            row_contexts,
            kind,
            answers: Answers::Shown,
            is_still: false,
            fault_log: RefCell::default(),
            playing: false,
            speed: speed.clamp(SPEED_MIN, SPEED_MAX),
            pacer: None,
            by_event: false,
            waited_ms: 0.0,
            compared_interventions: Vec::new(),
            compared_fault_log: None,
            pause_on: PauseOn::default(),
            job: None,
            begun: None,
            ended: None,
            jobs: 0,
            before: Vec::new(),
            moves: moves::Moves::default(),
            identity: Arc::default(),
            last_reported: None,
            opened_link: None,
            original_engine: None,
        };
        playback.set_pause_on(PauseOn::default());
        playback.session.record_service(playback.is_playground() || playback.kind.is_made_lesson());
        playback
    }

    /// The session.
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// The language and the names used to build the rows of the focused run.
    pub fn row_context(&self) -> &RowContext {
        self.context_of(self.focus())
    }

    pub(super) fn context_of(&self, which: RunSide) -> &RowContext {
        &self.row_contexts[which.index()]
    }

    /// Sets the language of all later rows.
    pub fn set_lang(&mut self, lang: words::Lang) {
        for context in &mut self.row_contexts {
            context.lang = lang;
        }
    }

    /// A node's name in the focused run, in the reader's language.
    fn display_name(&self, node: NodeId) -> String {
        words::node_name(self.row_context().lang, node, self.row_context().names.nodes)
    }

    /// The lesson that is played, if any.
    fn lesson(&self) -> Option<&Lesson> {
        self.kind.scenario().map(|scenario| &scenario.lesson)
    }

    /// The run of a pair that does not have the focus, or the only run.
    fn other_run(&self) -> &dyn Run {
        self.session.part(self.focus().other())
    }

    // ---- time

    /// The cursor's position.
    pub fn cursor(&self) -> CursorRow {
        let cursor = self.session.cursor();
        CursorRow {
            at_us: cursor.moment.at_us,
            event: cursor.position,
            events: cursor.events,
            end_us: self.shown_end_us(),
            branch: cursor.branch.0,
            playing: self.playing,
            speed: self.speed,
            by_event: self.by_event,
            at_end: cursor.at_end,
            fraction: f64::from(cursor.fraction_ppm) / 1e6,
            busy: self.job.is_some() || !self.session.follows(),
        }
    }

    /// The cursor's time in microseconds, including the fraction used for smooth animation.
    pub(super) fn now_us(&self) -> f64 {
        let cursor = self.session.cursor();
        cursor.moment.at_us as f64 + f64::from(cursor.fraction_ppm) / 1e6
    }

    /// Starts or pauses playback.
    pub fn set_playing(&mut self, playing: bool) {
        self.playing = playing;
    }

    /// Sets the speed. Returns false and changes nothing if it is out of range.
    pub fn set_speed(&mut self, us_per_ms: f64) -> bool {
        let fine = (SPEED_MIN..=SPEED_MAX).contains(&us_per_ms);
        if fine {
            self.speed = us_per_ms;
            self.by_event = false;
        }
        fine
    }

    /// Plays one event every [`EVENT_MS`] of real time, until a speed is set.
    pub fn set_by_event(&mut self) {
        self.by_event = true;
        self.waited_ms = EVENT_MS;
    }

    /// The conditions that pause playback.
    pub fn pause_on(&self) -> PauseOn {
        self.pause_on
    }

    /// Sets the conditions that pause playback.
    pub fn set_pause_on(&mut self, on: PauseOn) {
        self.pause_on = on;
        self.session.pause_on_violation(on.violation && !self.hides_answers());
    }

    /// Does one frame's work: continues the job if there is one, otherwise plays `elapsed_ms` of real time unless paused.
    pub fn tick(&mut self, elapsed_ms: f64, spent: Spent<'_>) -> TickRow {
        let position = self.session.cursor().position;
        let from_us = self.session.cursor().moment.at_us;
        let mut row = if self.job.is_some() {
            self.work(spent);
            TickRow { moved: self.session.cursor().position != position || self.job.is_none(), ..TickRow::default() }
        } else if self.playing && elapsed_ms > 0.0 {
            self.play_frame(elapsed_ms.min(TICK_MS_MAX), spent)
        } else {
            TickRow::default()
        };
        self.advance_compared(&mut row, spent);
        let mut newest = self.unreported_story();
        if let Some(routine) = &mut newest
            && self.pacer().is_some()
        {
            // A lesson's key event, such as a commit, is steady traffic in a playground.
            routine.weighty &= routine.elects;
        }
        let mut update = None;
        if row.events > 0 {
            update = self.request_update(position, from_us);
            if update.is_none() && newest.is_some() {
                update = self.outcome_since(position);
            }
        }
        row.story = row.story.or(update).or(newest);
        row
    }

    fn play(&mut self, Stride { elapsed_ms, limit_us, position_max }: Stride, spent: Spent<'_>) -> TickRow {
        self.waited_ms += elapsed_ms;
        if self.by_event && self.waited_ms < EVENT_MS {
            return TickRow::default();
        }
        self.waited_ms = 0.0;
        let cursor = self.session.cursor();
        let advance_us = elapsed_ms * self.speed + f64::from(cursor.fraction_ppm) / 1e6;
        let until_us = if self.by_event { u64::MAX } else { cursor.moment.at_us.saturating_add(advance_us as u64).min(limit_us) };
        let slice = if self.by_event { 1 } else { SLICE };
        let mut row = TickRow { moved: true, ..TickRow::default() };
        self.session.play_begin(until_us);
        loop {
            let events_left = position_max.saturating_sub(cursor.position + row.events);
            if events_left == 0 {
                self.session.drop_job();
                break;
            }
            let Progress { events, stop } = self.session.slice(slice.min(events_left));
            row.events += events;
            match stop {
                None if self.by_event && row.events > 0 => self.session.drop_job(),
                None if spent(self.session.cursor().position) => {
                    row.behind = true;
                    self.session.drop_job();
                }
                None => continue,
                Some(Stop::Goal(n)) if self.pause_on.step && n < self.session.step_count() || self.session.is_held() => {
                    row.paused_by = Some(PausedBy::Step);
                }
                // The last step may be the goal itself.
                Some(Stop::Goal(_)) if self.pause_on.goal && self.goal_is_new() => {
                    row.paused_by = Some(PausedBy::Goal);
                }
                Some(Stop::Goal(_)) if self.by_event => {}
                Some(Stop::Goal(_)) => {
                    self.session.play_begin(until_us);
                    continue;
                }
                Some(Stop::Violation) => {
                    row.paused_by = Some(PausedBy::Violation);
                    self.focus_on_latest();
                }
                Some(Stop::Quiet) if self.by_event || !self.is_endless() => row.paused_by = Some(PausedBy::Quiet),
                Some(Stop::Reached | Stop::Quiet) => self.session.set_fraction((advance_us.fract() * 1e6) as u32),
                Some(Stop::Limit) => row.paused_by = Some(PausedBy::Turn),
                Some(Stop::Dropped) => {}
            }
            break;
        }
        self.playing &= row.paused_by.is_none();
        row
    }

    /// The newest story event, if it has not been reported yet.
    fn unreported_story(&mut self) -> Option<EventRow> {
        let n = *self.session.recent(Level::Story, 1).last()?;
        let now = Some((self.session.cursor().branch, n));
        if self.last_reported == now {
            return None;
        }
        self.last_reported = now;
        self.event(n)
    }

    /// Executes one event and returns its row; `None` if no more events are pending.
    pub fn step(&mut self) -> Option<EventRow> {
        self.halt();
        if !self.session.wait_until_due(u64::MAX) && self.session.step() != Stop::Reached {
            return None;
        }
        self.latest()
    }

    /// Starts a job that runs to just after the next story event, or to the last event at or before `limit_us` if there is none.
    pub fn step_story(&mut self, limit_us: u64) -> JobId {
        self.settle();
        self.session.step_story_begin(limit_us);
        self.begin()
    }

    /// The event just before the cursor.
    pub fn latest(&mut self) -> Option<EventRow> {
        let last = self.session.cursor().position.checked_sub(1)?;
        self.event(last)
    }

    /// Goes one step back. Returns false at the start of the run.
    pub fn step_back(&mut self, kind: StepKind) -> bool {
        self.halt();
        self.session.step_back(kind)
    }

    /// Begins a seek to just after `position` events.
    pub fn seek_event(&mut self, position: u64) -> JobId {
        self.session.seek_begin(position);
        self.begin()
    }

    /// Begins a seek to a time, microseconds.
    pub fn seek_time(&mut self, at_us: u64) -> JobId {
        self.session.seek_time_begin(at_us);
        self.begin()
    }

    /// Begins a seek to a moment.
    pub fn seek_moment(&mut self, moment: Moment) -> JobId {
        self.session.seek_moment_begin(moment);
        self.begin()
    }

    /// Starts a job that runs until the predicate holds or the time reaches `limit_us`.
    pub fn run_until(&mut self, predicate: Predicate, limit_us: u64) -> JobId {
        self.settle();
        self.session.run_until_begin(predicate, limit_us);
        self.begin()
    }

    /// Continues the current job until it ends or the time budget is spent.
    pub fn work(&mut self, spent: Spent<'_>) {
        let Some(job) = self.job else { return };
        loop {
            if let Some(stop) = self.session.slice(SLICE).stop {
                self.job = None;
                self.ended = Some((job, stop));
                self.check_link(job);
                return;
            }
            if spent(self.session.cursor().position) {
                return;
            }
        }
    }

    /// Runs the current job for a fixed number of events, the same on every machine. Later ticks continue an unfinished job, or
    /// [`settle`](Playback::settle) finishes it before the next call's own work.
    pub fn set_out(&mut self) {
        let mut slices = CALL_EVENTS / SLICE;
        self.work(&mut |_| {
            slices -= 1;
            slices == 0
        });
        self.begun = self.job;
    }

    /// Finishes the job that [`set_out`](Playback::set_out) left unfinished. A seek need not call this: its target is absolute.
    pub fn settle(&mut self) {
        if self.begun.take().is_some_and(|begun| self.job == Some(begun)) {
            self.work(&mut |_| false);
        }
    }

    /// The state of a job. A job that another call replaced has ended with [`Stop::Dropped`].
    pub fn job(&self, id: JobId) -> JobState {
        match (self.job, self.ended) {
            (Some(job), _) if job == id => JobState::Working,
            (_, Some((job, stop))) if job == id => JobState::Ended(stop),
            _ => JobState::Ended(Stop::Dropped),
        }
    }

    /// Drops the current job if it has this id.
    pub fn cancel(&mut self, id: JobId) {
        if self.job == Some(id) {
            self.drop_job();
        }
    }

    pub(super) fn begin(&mut self) -> JobId {
        self.jobs += 1;
        let id = JobId(self.jobs);
        self.job = Some(id);
        id
    }

    /// Keeps a preview, finishes a job left by `set_out` and drops any other. Call this before moving the cursor directly.
    pub(crate) fn halt(&mut self) {
        self.keep_move();
        self.settle();
        self.drop_job();
    }

    fn drop_job(&mut self) {
        if self.job.take().is_some() {
            self.session.drop_job();
        }
    }

    // ---- branches and acting

    /// Applies a user action at the cursor, on the current branch only.
    pub fn act(&mut self, action: Action) -> Result<Acted, netsplit_timeline::Error> {
        self.halt();
        let action = if action.reaches(RunSide::First) { action.in_run(self.focus()) } else { action };
        if !action.reaches(RunSide::First) {
            // The second run's events must be reported in the order in which it executed them.
            for _ in 0..self.session.pair().map_or(0, |pair| pair.echoes()) {
                self.session.step();
            }
        }
        self.session.start_nodes_for(&action)?;
        // The sentence of a betrayal does not depend on the earlier state.
        let target = if matches!(action, Action::Traitor { .. }) { None } else { action.node() };
        let mut before = target.and_then(|node| self.session.part(RunSide::First).node_before(node));
        let client = if let Action::Request { client, .. } = &action { Some(*client) } else { None };
        let sent_before = client.map(|client| self.sent_by(client));
        let parent = self.session.cursor().branch;
        let acted = self.session.act(action)?;
        if acted.branched {
            let script = self.session.plan().interventions;
            let inherited: Vec<Intervention> = script.into_iter().filter(|done| done.n != acted.n).collect();
            self.inherit_from(parent, &inherited);
        }
        if let (Some(before), Some(client), Some(known)) = (&mut before, client, sent_before) {
            before.request = self.request_route(client, &known, acted.position);
        }
        if let Some(before) = before
            && acted.event.id.which() == RunSide::First
        {
            self.remember_before(acted.event.id, before);
        }
        self.branch_changed();
        Ok(acted)
    }

    /// Keeps a node's state from just before a user's action, for the sentence of the action's event. When `BEFORE_MAX` states
    /// are kept, the oldest is dropped.
    fn remember_before(&mut self, event: EventId, before: NodeBefore) {
        self.before.retain(|(id, _)| *id != event);
        if self.before.len() == BEFORE_MAX {
            self.before.remove(0);
        }
        self.before.push((event, before));
    }

    /// The messages in flight from a node, with their receivers.
    fn sent_by(&self, node: NodeId) -> Vec<(EventId, NodeId)> {
        let messages = self.session.part(RunSide::First).message_sketches().into_iter().filter(|message| message.from == node);
        messages.map(|message| (message.id, message.to)).collect()
    }

    /// Whether a client sent or queued the request that it got in event `position`. `known` lists its earlier messages in flight.
    fn request_route(&self, client: NodeId, known: &[(EventId, NodeId)], position: u64) -> Option<RequestWay> {
        let run = self.session.part(RunSide::First);
        let mut to: Vec<NodeId> =
            self.sent_by(client).into_iter().filter(|sent| !known.contains(sent)).map(|(_, to)| to).collect();
        sorted::sort_by(&mut to, Ord::cmp);
        to.dedup();
        if !to.is_empty() {
            let links = run.cut_links();
            let is_down = |node: &NodeId| matches!(run.status(*node), Some(NodeStatus::Crashed | NodeStatus::Halted));
            let cut = to.iter().copied().filter(|to| links.contains(&(client, *to))).collect();
            return Some(RequestWay::Sent { cut, down: to.iter().copied().filter(is_down).collect(), to });
        }
        // A client that handles the request differently reports that itself.
        let open = run.operations(PENDING_MAX).iter().filter(|op| op.client == client && op.returned_us.is_none()).count();
        let is_queued = open > 1 && self.session.notes(position).is_empty();
        if is_queued { Some(RequestWay::Queued(open - 1)) } else { None }
    }

    /// Forks a new branch at the cursor and returns its id.
    pub fn fork(&mut self, name: Option<String>) -> u32 {
        self.halt();
        let parent = self.session.cursor().branch;
        let branch = self.session.fork(name);
        self.branch_changed();
        self.inherit_from(parent, &self.interventions.clone());
        branch.0
    }

    /// Applies several actions at the cursor as a group that is undone together. Refused actions are skipped. If all are refused,
    /// the first refusal is the error and nothing changes.
    pub fn act_all(&mut self, actions: Vec<Action>) -> Result<Vec<Acted>, netsplit_timeline::Error> {
        let mut done = Vec::new();
        let mut first_refusal = None;
        for action in actions {
            match self.act(action) {
                Ok(acted) => done.push(acted),
                Err(error) if first_refusal.is_none() => first_refusal = Some(error),
                Err(_) => {}
            }
        }
        if done.is_empty()
            && let Some(error) = first_refusal
        {
            return Err(error);
        }
        self.groups.add(self.session.cursor().branch, done.iter().map(|acted| acted.n).collect());
        Ok(done)
    }

    /// Undoes the last user action or group on a new branch, and starts a seek to the cursor's time there. During a comparison it
    /// undoes on both branches. Undoing a traitor's message returns to that turn, and undoing a move to the branch before it.
    pub fn undo(&mut self) -> Result<JobId, netsplit_timeline::Error> {
        if self.undo_move() {
            return Ok(self.begin());
        }
        self.settle();
        self.catch_up()?;
        let parent = self.session.cursor().branch;
        self.session.undo_among(self.groups.on(parent))?;
        Ok(self.after_undo(parent))
    }

    /// Follows the session to the branch that an undo has made, and starts the seek there.
    fn after_undo(&mut self, parent: BranchId) -> JobId {
        let before = std::mem::take(&mut self.interventions);
        self.branch_changed();
        self.inherit_from(parent, &self.interventions.clone());
        let left: Vec<u32> = self.interventions.iter().map(|done| done.n).collect();
        let gone: Vec<Intervention> = before.into_iter().filter(|done| !left.contains(&done.n)).collect();
        self.undo_on_compared(&gone);
        self.return_to_turn(&gone);
        self.begin()
    }

    /// Makes a branch the current one.
    pub fn switch_branch(&mut self, branch: u32) -> Result<(), netsplit_timeline::Error> {
        self.halt();
        let there = self.session.cursor().branch;
        self.session.switch_branch(BranchId(branch))?;
        if self.session.compared() == Some(there) {
            self.swap_branch_caches();
        }
        self.branch_changed();
        Ok(())
    }

    /// Gives a branch a name.
    pub fn rename_branch(&mut self, branch: u32, name: String) -> Result<(), netsplit_timeline::Error> {
        self.session.rename_branch(BranchId(branch), name)
    }

    /// All branches, ordered by id.
    pub fn branches(&self) -> Vec<BranchRow> {
        let branches = self.session.branches();
        branches.iter().zip(self.branch_names(&branches)).map(|(branch, name)| self.branch(branch, name)).collect()
    }

    /// The branch names. Sentences identify branches only by name, so duplicates get a number appended.
    pub(super) fn branch_names(&self, branches: &[BranchInfo]) -> Vec<String> {
        let mut names: Vec<String> = branches.iter().map(|branch| self.branch_name(&branch.name)).collect();
        if names.len() > 1 {
            number_duplicates(&mut names);
        }
        names
    }

    pub(super) fn branch_changed(&mut self) {
        self.interventions = self.session.plan().interventions;
        self.fault_log.take();
    }

    fn branch(&self, branch: &BranchInfo, name: String) -> BranchRow {
        let intervention = |done: &Intervention| InterventionRow {
            n: done.n,
            at_us: done.at.at_us,
            text: self.action_title(&done.action),
            action: done.action.clone(),
            missed: branch.missed.iter().any(|missed| missed.n == done.n),
        };
        BranchRow {
            id: branch.id.0,
            name,
            parent: branch.parent.map(|parent| parent.0),
            from_event: branch.from_event,
            from_us: branch.from_us,
            events: branch.events,
            end_us: branch.end_us,
            current: branch.current,
            interventions: branch.interventions.iter().map(intervention).collect(),
        }
    }

    fn branch_name(&self, name: &BranchName) -> String {
        let lang = &self.row_context().lang;
        let title = |action: &Action| self.action_title(action);
        let property = |id: &'static str| words::property_name(*lang, id).to_owned();
        let (key, action, at_us) = match name {
            BranchName::Custom(name) => return name.clone(),
            BranchName::Found { property: id, at_us } => ("branch.found", property(id), *at_us),
            BranchName::Shortest { property: id, at_us } => ("branch.shortest", property(id), *at_us),
            BranchName::Original => ("branch.original", String::new(), 0),
            BranchName::Acted { action, at_us } => ("branch.acted", title(action), *at_us),
            BranchName::Forked { at_us } => ("branch.forked", String::new(), *at_us),
            BranchName::Undone { action, at_us } => ("branch.undone", title(action), *at_us),
        };
        words::format(*lang, key, &[("action", &action), ("at", &words::time(*lang, at_us))])
    }
}

/// Appends a number to every name that repeats an earlier one.
fn number_duplicates(names: &mut [String]) {
    let mut taken = BTreeMap::new();
    for name in names {
        let own = name.clone();
        let mut n = taken.get(&own).copied().unwrap_or(0);
        while taken.contains_key(name) {
            n += 1;
            *name = format!("{own} ({})", n + 1);
        }
        taken.insert(own, n);
        taken.entry(name.clone()).or_insert(0);
    }
}
