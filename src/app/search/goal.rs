//! What a search looks for, and the monitor that recognizes it along a run.

use netsplit_base::{Encoder, Note};
use netsplit_contract::inspect::Status;
use netsplit_contract::run::Run;
use netsplit_sim::trace::{Event, Sink};
use netsplit_timeline::predicate::Predicate;
use netsplit_timeline::watch::Watch;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// What a search looks for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Goal {
    /// A violation of any property that still holds at the start.
    AnyViolation,
    /// A violation of the property with this id.
    Violation(String),
    /// A moment at which a condition is true. Events count from the beginning of the run.
    Condition(Predicate),
}

/// A goal that a run has reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reached {
    /// The property with this id is violated.
    Violation(&'static str),
    /// The condition is true.
    Condition,
}

/// Watches one run for a goal. It must be the sink of every event of that run.
#[derive(Clone, Debug)]
pub(crate) struct GoalMonitor {
    goal: Rc<Goal>,
    watch: Option<Watch>,
    /// The violated properties that it has seen.
    seen: Vec<&'static str>,
}

impl GoalMonitor {
    /// A monitor for a run that has not begun.
    pub(crate) fn new(goal: &Goal) -> GoalMonitor {
        let watch = if let Goal::Condition(predicate) = goal { Some(Watch::new(predicate.clone())) } else { None };
        GoalMonitor { goal: Rc::new(goal.clone()), watch, seen: Vec::new() }
    }

    /// The goal, if the run has reached it. Each violation is reported once. It is cheap enough to call after every event.
    pub(crate) fn look(&mut self, run: &dyn Run) -> Option<Reached> {
        if let Some(watch) = &mut self.watch {
            return watch.holds(run, run.now_us()).then_some(Reached::Condition);
        }
        if run.violation_count() as usize <= self.seen.len() {
            return None;
        }
        for verdict in run.verdicts() {
            if verdict.status == Status::Violated && !self.seen.contains(&verdict.property) {
                self.seen.push(verdict.property);
                if !matches!(&*self.goal, Goal::Violation(wanted) if wanted != verdict.property) {
                    return Some(Reached::Violation(verdict.property));
                }
            }
        }
        None
    }

    /// Whether it has seen a violation of this property.
    pub(crate) fn has_seen(&self, property: &str) -> bool {
        self.seen.contains(&property)
    }

    /// Appends what the monitor knows beyond the state of the run.
    pub(crate) fn encode_state(&self, run: &dyn Run, to: &mut Encoder) {
        self.watch.iter().for_each(|watch| watch.encode_state(run, to));
    }

    /// For each node, a hash of the fields that the goal tests there. It is empty if the goal is a violation.
    pub(crate) fn node_marks(&self, run: &dyn Run) -> Vec<u64> {
        self.watch.as_ref().map_or(Vec::new(), |watch| watch.node_marks(run))
    }
}

impl Sink for GoalMonitor {
    #[inline]
    fn event(&mut self, event: &Event) {
        self.watch.iter_mut().for_each(|watch| watch.event(event, event.class().key));
    }

    #[inline]
    fn note(&mut self, note: &Note) {
        self.watch.iter_mut().for_each(|watch| watch.note(note));
    }
}
