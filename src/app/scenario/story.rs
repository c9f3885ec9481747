//! Chooses the texts that are true of a lesson's run. The page and `verify` both choose with [`Compiled::explanation`].
//!
//! An explanation appears only if its condition is true of the reader's run. Only a user's file may have one without a condition.
//! All texts presume the run up to the lesson's start, which no condition repeats. So none applies if the reader has changed that.

use super::changes::changes;
use super::compile::Compiled;
use super::fix::is_same_plan;
use super::lesson::{Lesson, LessonStep};
use super::measure::Reading;
use super::{library, schema, verify};
use netsplit_contract::validate::OpenError;
use netsplit_sim::plan::{Intervention, Plan};
use netsplit_timeline::{Predicate, Session};
use netsplit_toolkit as toolkit;
use netsplit_words::Lang;
use serde::{Deserialize, Serialize};

/// A lesson's texts that depend on how the run went.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Story {
    pub written: schema::Story,
    /// One for each written result.
    pub(super) positions: Vec<Position>,
    /// The index of the result whose steps have replaced the lesson's.
    pub position: Option<usize>,
    /// Whether the lesson was made of a played run. Its id says so too, but the page removes the id of a user's file.
    #[serde(default)]
    pub is_made: bool,
}

/// The position of the switches that a result is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Position {
    /// The index of an option for each switch; `None` for any.
    pub(super) options: Vec<Option<usize>>,
    pub(super) steps: Vec<LessonStep>,
}

/// A written text that explains a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Explanation {
    /// The lesson's own, with the answer to its prediction.
    Lesson,
    /// The result with this index.
    Result(usize),
}

impl Lesson {
    /// Whether the explanation has a condition. A built-in scenario without `happened_if` has its expectations as one, and a made
    /// lesson needs the author's run.
    pub fn has_condition(&self) -> bool {
        !self.story.written.happened_if.is_empty() || self.story.is_made || library::find(&self.id).is_some()
    }
}

impl Compiled {
    /// The text that is true of the session's completed lesson, if there is one.
    pub fn explanation(&self, session: &mut Session) -> Option<Explanation> {
        let end = session.lesson().completed_at().filter(|_| session.lesson().findings().ends().all(|(_, end)| end.met))?;
        if !self.keeps_opening(session) {
            return None;
        }
        let (mut plan, story) = (session.plan(), &self.lesson.story.written);
        plan.interventions.retain(|done| done.at.at_us <= end.at_us);
        let is_verified = self.is_verified_run(session);
        let reading = Reading::at(session, end, Lang::En)?;
        let is_true = |condition: &str, summary: &str| reading.holds(condition) && reading.fill(summary).is_some();
        let needs_expectations = story.happened_if.is_empty() && self.lesson.has_condition() && !is_verified;
        let needs_authors_run = needs_expectations && self.lesson.story.is_made;
        if changes(&self.plan, &plan).is_empty()
            && !needs_authors_run
            && is_true(&story.happened_if, &story.summary)
            && (!needs_expectations || verify::meets_expectations(&Compiled { plan: plan.clone(), lesson: self.lesson.clone() }))
        {
            return Some(Explanation::Lesson);
        }
        let mut results = self.results_for(&plan).into_iter();
        results.find(|n| is_true(&story.results[*n].condition, &story.results[*n].summary)).map(Explanation::Result)
    }

    /// Whether the lab has written the scenario from a played run or a finding, so that it describes that run as it was.
    pub fn is_recorded(&self) -> bool {
        let has_own_id = [verify::FINDING_PREFIX, verify::PLAYED_PREFIX].iter().any(|prefix| self.lesson.id.starts_with(prefix));
        has_own_id || self.lesson.story.is_made || !self.plan.interventions.is_empty()
    }

    /// Whether the reader has left the run up to the lesson's start as it is. A search may act at any time.
    pub fn keeps_opening(&self, session: &Session) -> bool {
        let is_early = |done: &&Intervention| done.at.at_us < self.lesson.start_us;
        let script = session.branch_tree().script_on(session.cursor().branch);
        self.lesson.search.is_some() || script.iter().filter(is_early).all(|done| self.plan.interventions.contains(done))
    }

    /// Whether the session has so far gone exactly like the run that `verify` checks.
    pub fn is_verified_run(&self, session: &Session) -> bool {
        session.lesson().is_scripted() && self.keeps_opening(session) && is_same_plan(&self.plan, &session.plan())
    }

    /// Whether `verify` checks a text for this very plan.
    pub fn has_text_for(&self, plan: &Plan) -> bool {
        let position = self.lesson.story.position.and_then(|_| self.chosen(plan)).unwrap_or_default();
        is_same_plan(&self.plan_at(&position), plan)
    }

    /// The indexes of the results for a plan, if it differs from the lesson's only in its switches.
    pub(super) fn results_for(&self, plan: &Plan) -> Vec<usize> {
        if plan.network.default != self.plan.network.default {
            return Vec::new();
        }
        let is_own = changes(&self.plan, plan).is_empty();
        let is_position = |chosen: &Vec<usize>| is_own || !self.lesson.is_fix && changes(&self.plan_at(chosen), plan).is_empty();
        let Some(chosen) = self.chosen(plan).filter(is_position) else { return Vec::new() };
        let matches =
            |position: &Position| position.options.iter().zip(&chosen).all(|(own, n)| own.map_or(!is_own, |own| own == *n));
        self.lesson.story.positions.iter().enumerate().filter(|(_, position)| matches(position)).map(|(n, _)| n).collect()
    }

    /// The scenario with the steps of the first result for a plan's switches. That run ends with its steps.
    pub(super) fn in_position_of(mut self, plan: &Plan) -> Compiled {
        if let Some(&n) = self.results_for(plan).first().filter(|_| !changes(&self.plan, plan).is_empty()) {
            self.lesson.steps = self.lesson.story.positions[n].steps.clone();
            self.lesson.story.position = Some(n);
            if !self.lesson.steps.is_empty() {
                self.lesson.goal = Predicate::Time { at_us: 0 };
            }
        }
        self
    }

    /// A session of a plan in which this many steps have been performed.
    pub fn performed(&self, plan: &Plan, steps: usize) -> Result<Session, OpenError> {
        self.performed_within(plan, steps, u64::MAX)
    }

    /// Like [`performed`](Compiled::performed), but it gives up after this many events.
    pub fn performed_within(&self, plan: &Plan, steps: usize, events: u64) -> Result<Session, OpenError> {
        let mut session = Session::open(Plan { interventions: Vec::new(), ..plan.clone() }, Default::default(), toolkit::open)?;
        session.guide().set_steps(self.steps_of(plan));
        session.guide().perform_steps(steps, events);
        Ok(session)
    }
}
