//! A lesson that reaches its goal by a systematic search, in place of steps.

use super::compile::Compiled;
use super::lesson::Lesson;
use netsplit_contract::validate::OpenError;
use netsplit_search::{Bounds, Coordinator, End, Explorer, Goal, Method, Query, Searcher, Worker};
use netsplit_sim::plan::{Moment, Plan};
use netsplit_timeline::Predicate;

/// The number of states at which a lesson's search gives up. Its reader would not wait for more.
pub(super) const STATES_MAX: u64 = 1_000_000;

/// The result of a lesson's search.
pub(super) enum Searched {
    /// The plan of a shortest run that reaches the goal.
    Found(Box<Plan>),
    /// The search has found no such run within the bounds.
    Nothing,
    /// The bounds allow more than [`STATES_MAX`] states.
    TooLarge,
}

impl Lesson {
    /// The goal as a search takes it. A goal that is only a violation names its property.
    pub fn search_goal(&self) -> Goal {
        match &self.goal {
            Predicate::Verdict { property, status } if status == "violated" => Goal::Violation(property.clone()),
            condition => Goal::Condition(condition.clone()),
        }
    }
}

impl Compiled {
    /// Runs the lesson's search from the start. `None` if it has none, or in a saved run, whose actions take its place.
    pub(super) fn searched(&self) -> Result<Option<Searched>, OpenError> {
        let Some(search) = self.lesson.search.filter(|_| self.plan.interventions.is_empty()) else { return Ok(None) };
        let (depth, crashes, losses, epochs) = (search.depth, search.crashes, search.losses, search.terms.map(u64::from));
        let method = Method::Systematic(Bounds { depth, crashes, losses, epochs, states: STATES_MAX, ..Bounds::default() });
        let query = Query { plan: self.plan.clone(), from: Moment::default(), goal: self.lesson.search_goal(), method };
        let (mut explorer, mut searcher) = (Explorer::new(&query)?, Searcher::new(&query)?);
        while let Some(task) = explorer.next_task() {
            searcher.begin(task);
            let report = loop {
                if let Some(report) = searcher.work(&mut || false) {
                    break report;
                }
            };
            explorer.report(report);
        }
        Ok(Some(match (explorer.finding(), explorer.progress().end) {
            (Some(finding), _) => Searched::Found(Box::new(finding.plan.clone())),
            (None, Some(End::Exhausted | End::Depth)) => Searched::Nothing,
            (None, _) => Searched::TooLarge,
        }))
    }

    /// The scenario with the actions that its search finds, as a saved run. `None` if there are none.
    pub(super) fn found(&self) -> Result<Option<Compiled>, OpenError> {
        if self.lesson.is_fix {
            return Ok(None);
        }
        let Some(Searched::Found(plan)) = self.searched()? else { return Ok(None) };
        Ok(Some(self.with_found(*plan)))
    }

    pub(super) fn with_found(&self, plan: Plan) -> Compiled {
        Compiled { plan, lesson: Lesson { search: None, ..self.lesson.clone() } }
    }
}
