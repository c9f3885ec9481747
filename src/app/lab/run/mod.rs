//! The open run: a session with its kind, its plans, the reader's actions and a language.
//!
//! [`OpenRun`] only keeps this state and changes it. Each subject has a reader that borrows it: see `readers.rs`.

mod actions;
mod focus;
pub mod kind;
pub mod labels;
mod links;
pub mod origin;
pub mod provenance;
mod readers;
pub(crate) mod replica;

pub(crate) use actions::{NodesBefore, aimed};

use crate::branches::WordedNames;
use crate::branches::presses::guess_repartitions;
use crate::program::VERSION_MAX;
use kind::RunKind;
use netsplit_base::RunSide;
use netsplit_drawing::layout::ViewOptions;
use netsplit_scenario::{Compiled, Lesson, OriginKind};
use netsplit_share::Origin;
use netsplit_shared_views::problem::Problem;
use netsplit_shared_views::rows::RowContext;
use netsplit_sim::plan::{Intervention, Plan};
use netsplit_timeline::steps::Steps;
use netsplit_timeline::{Predicate, Session};
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::fault_log::FaultLog;
use netsplit_toolkit::given::Answers;
use netsplit_toolkit::past::Past;
use netsplit_words::{self as words, Names};
use provenance::OpenedLink;
use std::cell::RefCell;

/// Number of events between checks of the time budget.
pub(crate) const SLICE: u64 = 64;

/// Takes the number of executed events before the cursor and returns whether the time budget is spent.
pub type Spent<'a> = &'a mut dyn FnMut(u64) -> bool;

/// A session as the reader has opened it. A [`Playback`](crate::playback::Playback) owns it and moves its cursor.
pub struct OpenRun {
    session: Session,
    kind: RunKind,
    /// The plan of each run as it was opened, for its settings and broken rules.
    plans: Vec<Plan>,
    /// The user's actions on the current branch, needed for their sentences.
    interventions: Vec<Intervention>,
    before: NodesBefore,
    /// Hiding them turns a picture into a problem for the reader. It never changes the run.
    answers: Answers,
    fault_log: RefCell<Option<FaultLog>>,
    branch_names: RefCell<WordedNames>,
    /// By run.
    row_contexts: [RowContext; 2],
    opened_link: Option<OpenedLink>,
    /// The version of the engine that the opened link or file names.
    original_engine: Option<String>,
    /// The famous failure or shown solution that the opened link or plan names.
    origin: Option<Origin>,
    origin_kind: OriginKind,
}

/// The conditions of a scenario's steps and goal. Use [`of_lesson`](crate::playback::Playback::of_lesson) to also supply its start
/// and actions.
#[derive(Clone, Debug, Default)]
pub struct Goals {
    /// The condition that completes each step.
    pub steps: Vec<Predicate>,
    /// The goal.
    pub goal: Option<Predicate>,
    /// Properties that are expected to be violated. Playback does not pause for them.
    pub plays_on: Vec<String>,
}

impl OpenRun {
    pub(crate) fn new(session: Session, lang: words::Lang, goals: Goals, origin: OriginKind) -> OpenRun {
        let kind = RunKind::of(&session.plan(), session.run(), None, &origin);
        OpenRun::of_kind(kind, origin, session, lang, goals)
    }

    pub(crate) fn of_lesson(session: Session, lang: words::Lang, scenario: Compiled, origin: OriginKind) -> OpenRun {
        let plan = session.plan();
        let goals = Goals { plays_on: scenario.clone().lesson_of(&plan).plays_on, ..Goals::default() };
        let kind = RunKind::of(&plan, session.run(), Some(scenario.clone()), &origin);
        let mut run = OpenRun::of_kind(kind, origin, session, lang, goals);
        if run.kind.scenario().is_some() {
            run.session.guide().set_steps(scenario.steps_of(&plan));
            run.guess_presses_of_steps(&scenario.lesson);
        }
        run
    }

    fn of_kind(kind: RunKind, origin_kind: OriginKind, mut session: Session, lang: words::Lang, goals: Goals) -> OpenRun {
        session.guide().set_steps(Steps::watching(goals.steps, goals.goal));
        session.play_on(goals.plays_on);
        session.record_service(kind.has_status_card());
        guess_repartitions(&mut session);
        let plan = session.plan();
        OpenRun {
            row_contexts: RunSide::BOTH.map(|which| RowContext { lang, names: Names::of(session.part(which)) }),
            plans: plan.runs().iter().map(|which| plan.alone(*which)).collect(),
            interventions: plan.interventions,
            session,
            kind,
            before: NodesBefore::default(),
            answers: Answers::Shown,
            fault_log: RefCell::default(),
            branch_names: RefCell::default(),
            opened_link: None,
            original_engine: None,
            origin: None,
            origin_kind,
        }
    }

    /// The first run, and the second if there is one.
    pub(crate) fn sides(&self) -> &'static [RunSide] {
        &RunSide::BOTH[..self.plans.len()]
    }

    /// An error of the session in the reader's language.
    pub fn problem(&self, error: &netsplit_timeline::Error) -> Problem {
        let context = self.row_context();
        Problem::of_session(context.lang, error, &context.names)
    }

    pub(crate) fn lang(&self) -> words::Lang {
        self.row_contexts[0].lang
    }

    pub fn hides_answers(&self) -> bool {
        self.answers == Answers::Hidden
    }

    /// The session.
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// Call [`branch_changed`](OpenRun::branch_changed) after changing its branch or its actions.
    pub(crate) fn session_mut(&mut self) -> &mut Session {
        &mut self.session
    }

    pub(crate) fn run_kind(&self) -> &RunKind {
        &self.kind
    }

    /// The kind and the session, for a result that takes a replay to find and is then kept in the kind.
    pub(crate) fn kind_and_session(&mut self) -> (&mut RunKind, &mut Session) {
        (&mut self.kind, &mut self.session)
    }

    pub(crate) fn run_kind_mut(&mut self) -> &mut RunKind {
        &mut self.kind
    }

    pub(crate) fn answers(&self) -> Answers {
        self.answers
    }

    pub(crate) fn set_answers(&mut self, answers: Answers) {
        self.answers = answers;
    }

    pub(crate) fn fault_log(&self) -> &RefCell<Option<FaultLog>> {
        &self.fault_log
    }

    /// Exchanges what it has read of the current branch for what was read of another, which is about to be the current one.
    pub(crate) fn swap_caches(&mut self, interventions: &mut Vec<Intervention>, fault_log: &mut Option<FaultLog>) {
        std::mem::swap(&mut self.interventions, interventions);
        std::mem::swap(self.fault_log.get_mut(), fault_log);
    }

    /// Replaces the snapshots from before the reader's actions, and returns the old ones.
    pub(crate) fn replace_before(&mut self, before: NodesBefore) -> NodesBefore {
        std::mem::replace(&mut self.before, before)
    }

    pub(crate) fn plans(&self) -> &[Plan] {
        &self.plans
    }

    /// The reader's actions on the current branch.
    pub(crate) fn interventions(&self) -> &[Intervention] {
        &self.interventions
    }

    /// The language and the names used to build the rows of the focused run.
    pub fn row_context(&self) -> &RowContext {
        self.context_of(self.focus())
    }

    pub(crate) fn context_of(&self, which: RunSide) -> &RowContext {
        &self.row_contexts[which.index()]
    }

    /// Sets the language of all later rows.
    pub fn set_lang(&mut self, lang: words::Lang) {
        for context in &mut self.row_contexts {
            context.lang = lang;
        }
    }

    /// The lesson that is played, if any.
    pub(crate) fn lesson(&self) -> Option<&Lesson> {
        self.kind.scenario().map(|scenario| &scenario.lesson)
    }

    /// The cursor's time in microseconds, including the fraction used for smooth animation.
    pub(crate) fn now_us(&self) -> f64 {
        let cursor = self.session.cursor();
        cursor.moment.at_us as f64 + f64::from(cursor.fraction_ppm) / 1e6
    }

    pub(crate) fn view_input<'a>(&'a self, options: &'a ViewOptions) -> ViewInput<'a> {
        ViewInput {
            run: self.session.run(),
            names: self.row_context().names,
            now_us: self.now_us(),
            options,
            past: Past::default(),
        }
    }

    /// Records the version of the engine that the run's link or file names.
    pub fn set_original_engine(&mut self, version: Option<&str>) {
        self.original_engine = version.map(|version| version.chars().take(VERSION_MAX).collect());
    }

    /// Whether the run replays external programs.
    pub fn is_recording(&self) -> bool {
        self.session.run().program().is_some_and(|program| program.recorded_until_us.is_some())
    }

    pub(crate) fn code_waits(&self) -> bool {
        self.session.run().program().is_some_and(|program| program.waits)
    }

    /// The scenario, if it is an exercise and this run has a program.
    pub fn exercise(&self) -> Option<&Compiled> {
        if let RunKind::Exercise(script) = &self.kind { Some(&script.scenario) } else { None }
    }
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
