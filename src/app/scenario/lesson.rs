//! A scenario's texts, steps and expectations: everything except the input of the run.

use super::challenge::Challenge;
use super::diagnostic::Diagnostic;
use super::exercise::Exercise;
use super::fix::Fix;
use super::library;
use super::schema;
pub use super::schema::Level;
use super::story::Story;
use super::switch::Switch;
use netsplit_base::sorted::sort_few;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::{NodeStatus, NodeView};
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Action, Plan};
use netsplit_sim::trace::NoTrace;
use netsplit_timeline::predicate::Predicate;
use netsplit_timeline::steps::{Step, Steps, TRIAL_N};
use netsplit_toolkit as toolkit;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The real time for which a lesson plays on after an extra action has blocked its step, milliseconds.
const GLANCE_MS: u64 = 5_000;

/// The scenario's texts, steps and expectations.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lesson {
    /// The scenario's id, e.g. `raft/leader-crash`.
    pub id: String,
    /// The system it runs.
    pub system: String,
    /// The heading.
    pub title: String,
    /// The one question that it asks.
    pub question: String,
    /// Two sentences that say what one sees.
    pub about: String,
    /// A one-line summary for lists.
    pub looks_for: String,
    /// The difficulty: beginner, intermediate or advanced.
    pub level: Level,
    /// How long it takes a newcomer.
    pub minutes: u32,
    /// The view that the stage opens with.
    pub view: String,
    /// The nodes that the lane view shows from the start; empty if the run decides.
    #[serde(default)]
    pub lanes: Vec<NodeId>,
    /// Speed of playback: virtual microseconds per real millisecond.
    pub pace_us_per_ms: u64,
    /// Where the page opens, microseconds.
    pub start_us: u64,
    /// How long it runs without a viewer, microseconds.
    pub end_us: u64,
    /// The steps for the reader, in order.
    pub steps: Vec<LessonStep>,
    /// When the question is answered.
    pub goal: Predicate,
    /// Ids of properties that are violated on the way to the goal. These violations do not pause playback.
    pub plays_on: Vec<String>,
    /// Whether the run opens with its answers hidden.
    #[serde(default)]
    pub hides_answers: bool,
    /// A prediction that the reader makes before the run.
    pub prediction: Option<Prediction>,
    /// The explanation shown once the goal is reached.
    pub happened: String,
    /// Ids of scenarios to try next.
    pub next: Vec<String>,
    /// References: papers, sections, reports.
    pub sources: Vec<String>,
    /// The expectations that the run must meet.
    pub expect: Vec<Expectation>,
    /// The same run with broken rules fixed.
    pub twin: Option<Twin>,
    /// True if the run's broken rules differ from the scenario's, so that `happened` may not apply.
    pub other_rules: bool,
    /// The conclusion in one line; may be empty.
    #[serde(default)]
    pub takeaway: String,
    /// The second run, with the fix.
    #[serde(default)]
    pub fix: Option<Box<Fix>>,
    /// True if this is the lesson of such a second run.
    #[serde(default)]
    pub is_fix: bool,
    /// The choices that the page offers beside the stage.
    #[serde(default)]
    pub switches: Vec<Switch>,
    /// The rules under which the reader must reach the goal, if this is a challenge.
    #[serde(default)]
    pub challenge: Option<Challenge>,
    /// The published outage or test that it replays.
    #[serde(default)]
    pub incident: Option<schema::Incident>,
    /// The bounds of the systematic search that reaches the goal, in place of steps.
    #[serde(default)]
    pub search: Option<schema::Search>,
    /// The texts that depend on how the run went.
    #[serde(default)]
    pub story: Story,
    /// The task and the tests for the reader's code, if this is an exercise.
    #[serde(default)]
    pub exercise: Option<Exercise>,
}

/// A step for the reader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LessonStep {
    /// The instruction, in the imperative.
    pub text: String,
    /// The action that a button offers, in the words of the scenario; see [`Lesson::action`].
    pub action: Option<schema::Action>,
    /// The step is done when this holds after the previous step has ended, however that came about.
    pub until: Predicate,
    /// The time from then until the step ends, microseconds.
    #[serde(default)]
    pub wait_us: u64,
}

/// A prediction that the reader makes before the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Prediction {
    /// The question that the reader is asked.
    pub question: String,
    /// At least two answers.
    pub answers: Vec<String>,
    /// The position of the right answer, from 0.
    pub right: u32,
}

/// An assertion about the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Expectation {
    /// When the expectation is checked.
    pub when: When,
    /// What must hold then.
    pub that: Predicate,
    /// What the expectation demonstrates; `netsplit verify` prints it on failure.
    pub why: String,
}

/// When the expectation is checked.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum When {
    /// At the end of the run.
    End,
    /// When everything due at this time, in microseconds, has happened.
    At(u64),
    /// At the first moment at which this holds. If that never comes, the expectation fails.
    First(Predicate),
}

/// The same run with broken rules fixed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Twin {
    /// Mutants that are switched off.
    pub without: Vec<String>,
    /// The expectations that it must meet, in addition to passing all checks.
    pub expect: Vec<Expectation>,
    /// The design that replaces the scenario's.
    #[serde(default)]
    pub design: Option<String>,
}

impl Twin {
    /// The twin's plan, given the scenario's.
    pub fn plan(&self, scenario: &Plan) -> Plan {
        let mut plan = Plan { design: self.design.clone().or_else(|| scenario.design.clone()), ..scenario.clone() };
        plan.fix(&self.without);
        plan
    }
}

impl LessonStep {
    /// The number of its actions.
    pub fn action_count(&self) -> usize {
        self.action.as_ref().map_or(0, |action| action.parts().len())
    }
}

impl Lesson {
    /// A step's action in the current state, where `leader` means the current leader. `None` if the step has no action.
    /// Of several actions it is the first.
    pub fn action(&self, step: usize, run: &dyn Run) -> Option<Result<Action, Diagnostic>> {
        self.nth_action(step, 0, run)
    }

    /// The action of a step with index `n`, in the current state.
    pub fn nth_action(&self, step: usize, n: usize, run: &dyn Run) -> Option<Result<Action, Diagnostic>> {
        let action = self.steps.get(step)?.action.as_ref()?.parts().get(n)?;
        Some(super::written_action::resolve(action, run))
    }

    /// A step's actions from index `from` on. Each is resolved in the state that the earlier ones leave, so `follower` can name
    /// another node each time.
    pub fn actions(&self, step: usize, from: usize, run: &dyn Run) -> Vec<Action> {
        let count = self.steps.get(step).map_or(0, LessonStep::action_count);
        let (mut actions, mut later): (Vec<Action>, Option<Box<dyn Run>>) = (Vec::new(), None);
        for n in from..count {
            let Some(Ok(action)) = self.nth_action(step, n, later.as_deref().unwrap_or(run)) else { break };
            if n + 1 < count {
                let _ = later.get_or_insert_with(|| run.boxed_clone()).act(TRIAL_N + n as u32, &action, &mut NoTrace);
            }
            actions.push(action);
        }
        actions
    }

    /// The first property whose violation the goal or the last step asks for.
    pub fn violates(&self) -> Option<&str> {
        let conditions = [&self.goal].into_iter().chain(self.steps.last().map(|step| &step.until));
        conditions.flat_map(|condition| super::verify::violations(condition, true)).map(|name| RunSide::split(name).1).next()
    }

    /// The properties whose violation is beside the point of a built-in lesson: the lesson expects it, and it comes from rules
    /// that stay broken in the second run.
    pub fn incidental(&self) -> Vec<&'static str> {
        let keeps_rules = |written: &&schema::Scenario| written.fix.as_ref().is_some_and(|fix| fix.plan.mutants.is_none());
        let Some((written, info)) = library::find(&self.id).filter(keeps_rules).zip(toolkit::info(&self.system)) else {
            return Vec::new();
        };
        let mut properties = info.falls_with(&written.plan.mutants);
        properties.retain(|id| written.plays_on.iter().any(|known| known == id) && self.violates() != Some(*id));
        properties
    }

    /// The steps and the goal as their judge takes them.
    pub(crate) fn judged(&self) -> Steps {
        let lesson = Lesson { fix: None, ..self.clone() };
        let step =
            |step: &LessonStep| Step { until: step.until.clone(), wait_us: step.wait_us, action_count: step.action_count() };
        Steps {
            list: self.steps.iter().map(step).collect(),
            goal: Some(self.goal.clone()),
            start_us: self.start_us,
            limit_us: None,
            is_automatic: self.is_fix,
            length_us: self.end_us.saturating_sub(self.start_us),
            retimed_end_us: self.what_if_end_us(),
            glance_us: self.pace_us_per_ms.saturating_mul(GLANCE_MS),
            is_untimed: self.story.written.any_time,
            is_strict: self.has_condition() && !self.story.written.any_time,
            stops_when_due: false,
            action_of: Some(Arc::new(move |step, n, run| lesson.nth_action(step, n, run)?.ok())),
        }
    }
}

/// The node with this name, or the first that now has this role, as an action chooses it.
pub fn node_named(name: &str, run: &dyn Run) -> Option<NodeId> {
    let by_role = || roles(&run.nodes()).into_iter().find(|(role, _)| role.eq_ignore_ascii_case(name)).map(|(_, node)| node);
    run.naming().node(name).or_else(by_role)
}

/// The roles of running nodes: servers first, latest epoch first.
pub fn roles(nodes: &[NodeView]) -> Vec<(&'static str, NodeId)> {
    let mut running: Vec<&NodeView> = nodes.iter().filter(|node| node.status == NodeStatus::Running).collect();
    sort_few(&mut running, |a, b| (a.client, std::cmp::Reverse(a.epoch), a.id) < (b.client, std::cmp::Reverse(b.epoch), b.id));
    running.iter().map(|node| (node.role.name(), node.id)).collect()
}
