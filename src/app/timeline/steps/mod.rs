//! Judges a lesson's steps and goal along a run. The page and `netsplit verify` both use this judge.
//!
//! - The first step has its turn once everything due at the lesson's start has happened, or with its action. Every other step has
//!   its turn when the previous one ends.
//! - A step is met at the first moment of its turn at which its condition holds. Counts of events start with the run.
//! - If the condition already holds when the turn comes, the step waits for its action, which later steps may depend on.
//! - A step with several actions that the reader has begun waits for the rest of them.
//! - A step with a wait ends that long after it was met.
//! - A step's action is due when its turn comes. If it is impossible then, it is due once nothing else holds the step up.
//! - The goal is watched from the start of the run.
//! - With a time limit, a step or goal that does not come true in time is missed, and the lesson goes on.
//!
//! Callers [`evaluate`](Judge::evaluate) after every event and at every [alarm](Judge::alarm_us), and at no other time. So the results do
//! not depend on how a run was played.

mod findings;
mod judge;
mod outlook;
mod timing;

pub(crate) use findings::StepAction;
pub use findings::{End, Findings};
pub use judge::Judge;
pub(crate) use outlook::Outlook;
pub use timing::StepMark;

use super::predicate::Predicate;
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Action, MessageAct, Operation};
use netsplit_sim::trace::NoTrace;
use std::sync::Arc;

/// Resolves an action, by the indexes of its step and within that step, in the current state, where `leader` means the current leader.
pub type ActionOf = Arc<dyn Fn(usize, usize, &dyn Run) -> Option<Action> + Send + Sync>;

/// The number of a trial action, above those of recorded actions.
pub const TRIAL_N: u32 = 3 << 29;

/// One step of a lesson.
#[derive(Clone)]
pub struct Step {
    pub until: Predicate,
    /// The wait after the condition was met, microseconds.
    pub wait_us: u64,
    pub action_count: usize,
}

/// The conditions and actions of a lesson.
#[derive(Clone, Default)]
pub struct Steps {
    pub list: Vec<Step>,
    /// Its index is the one after the last step.
    pub goal: Option<Predicate>,
    pub start_us: u64,
    /// The longest wait after the latest met step or step action, microseconds.
    pub limit_us: Option<u64>,
    pub action_of: Option<ActionOf>,
    /// True if the lesson plays by itself, as a fix does.
    pub is_automatic: bool,
    /// The length of the scenario after its start, microseconds.
    pub length_us: u64,
    /// The earliest ending of a retimed run whose steps do not come true, microseconds.
    pub retimed_end_us: u64,
    /// How long a reader watches the effect of an extra action before a step that cannot come true is given up, microseconds.
    pub glance_us: u64,
    /// True if the actions are right at any moment of their turn.
    pub is_untimed: bool,
    /// True if only a step's own actions, taken when they are due, earn its tick.
    pub is_strict: bool,
    /// True if playback stops where an action is due.
    pub stops_when_due: bool,
}

impl Steps {
    /// Steps that have only a condition.
    pub fn watching(conditions: Vec<Predicate>, goal: Option<Predicate>) -> Steps {
        let list = conditions.into_iter().map(|until| Step { until, wait_us: 0, action_count: 0 }).collect();
        Steps { list, goal, ..Steps::default() }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.list.is_empty() && self.goal.is_none()
    }

    pub(super) fn action(&self, step: usize, n: usize, run: &dyn Run) -> Option<Action> {
        self.action_of.as_ref()?(step, n, run)
    }
}

/// A point of a branch. Time may pass between two events.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Point {
    /// Number of events executed.
    pub position: u64,
    pub at_us: u64,
}

/// A copy of the run after an action; `None` if the world refuses it.
pub fn after(run: &dyn Run, action: &Action) -> Option<Box<dyn Run>> {
    let mut copy = run.boxed_clone();
    copy.act(TRIAL_N, action, &mut NoTrace).is_ok().then_some(copy)
}

/// Whether an action from the page's controls does what a step's own action does. A traitor may tell any lie.
pub(super) fn is_equivalent(run: &dyn Run, own: &Action, taken: &Action) -> bool {
    let links_after = |action| after(run, action).map(|run| run.cut_links());
    match (own, taken) {
        _ if own == taken => true,
        (Action::Cut(_), Action::Cut(_)) | (Action::Heal(_), Action::Heal(_)) => links_after(own) == links_after(taken),
        (Action::Request { client, operation }, Action::Request { client: sender, operation: sent }) => {
            client == sender && *operation == Operation { target: None, ..sent.clone() }
        }
        (Action::Message { message, act: MessageAct::Deliver }, Action::Choose(item)) => message == item,
        _ => own.teller().is_some() && own.teller() == taken.teller(),
    }
}
