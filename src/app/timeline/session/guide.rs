//! Leads a reader through a lesson: the next move from wherever the cursor is, and the way back to a step's moment.

use super::{Error, Session, Stop, Undone};
use crate::branch::BranchId;
use crate::predicate::Predicate;
use crate::steps::{Findings, Point, Steps, after, is_equivalent};
use serde::Serialize;

/// What a lesson's main button does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum NextMove {
    /// The button takes the step's actions at the cursor.
    Act,
    /// The step's moment has passed. The button returns there, and then acts.
    Back,
    /// The button plays to the end of the step.
    Play,
    /// The step's result has not come. The button repairs or undoes an extra action, or else starts the lesson over.
    Stuck,
    /// The lesson is complete on this branch, possibly after the cursor.
    End,
}

/// Whether the open step still comes true, for a branch and its latest finding.
pub(super) type LastOutlook = Option<((BranchId, Option<Point>), bool)>;

/// Sets a lesson's steps, chooses the reader's next move, and moves the cursor to a step or to the ending.
pub struct Guide<'a> {
    pub(crate) session: &'a mut Session,
}

impl Guide<'_> {
    /// Predicates to be watched from now on: a scenario's steps, each judged from the end of the previous one, and last its goal.
    pub fn set_goals(&mut self, mut goals: Vec<Predicate>) {
        let goal = goals.pop();
        self.set_steps(Steps::watching(goals, goal));
    }

    pub fn set_steps(&mut self, steps: Steps) {
        self.session.tree.set_steps(steps);
        self.session.tree.judge_steps(self.session.here.branch, &self.session.here.player);
    }

    /// The main button's move. The preview of a move does not look ahead: it keeps the outlook of the branch that it `replaces`.
    pub fn next_move(&mut self, replaces: Option<BranchId>) -> NextMove {
        if self.session.lesson().completed_at().is_some() {
            return NextMove::End;
        }
        let (found, steps, run) = (self.session.lesson().findings(), &self.session.tree.steps, self.session.whole());
        let Some((step, due)) = found.lacking_action(steps) else {
            // Where the moment does not matter, an action is offered whenever it is possible after the lesson's start.
            if !steps.is_strict
                && found.has_begun()
                && self.session.lesson().due_action().is_some_and(|action| after(run, &action).is_some())
            {
                return NextMove::Act;
            }
            return if self.is_stuck(&found, replaces) { NextMove::Stuck } else { NextMove::Play };
        };
        let Some(action) = found.next_action(steps, run).filter(|_| found.open(steps) == Some(step)) else {
            return NextMove::Back;
        };
        let mut ahead =
            self.session.tree.branch(self.session.here.branch).script.iter().skip(self.session.here.player.next_intervention());
        if ahead.any(|recorded| is_equivalent(run, &action, &recorded.action)) {
            NextMove::Play
        } else if (steps.is_untimed || found.is_same_moment(due, self.session.point())) && after(run, &action).is_some() {
            NextMove::Act
        } else {
            NextMove::Back
        }
    }

    fn is_stuck(&mut self, found: &Findings, replaces: Option<BranchId>) -> bool {
        let branch = self.session.tree.branch(self.session.here.branch);
        if self.session.lesson().step_count() == 0
            || self.session.has_actions_ahead()
            || branch.findings.latest() > found.latest()
        {
            return false;
        }
        let is_idle = self.session.here.player.next_us(&branch.script).is_none() && !self.session.run().has_turn();
        self.session.point().at_us > found.patience_us(&self.session.tree.steps)
            || is_idle && self.session.tree.alarm_us(self.session.here.branch, &self.session.here.player).is_none()
            || self.is_blocked(found, replaces)
    }

    /// Whether the reader has watched an extra action's effect for a while, and the open step will not come true.
    fn is_blocked(&mut self, found: &Findings, replaces: Option<BranchId>) -> bool {
        let key = (self.session.here.branch, found.latest());
        let has_watched = key
            .1
            .is_some_and(|latest| self.session.point().at_us >= latest.at_us.saturating_add(self.session.tree.steps.glance_us));
        if !has_watched || self.session.lesson().extra_indexes().0.is_empty() {
            return false;
        }
        if replaces.is_none() && self.session.last_outlook.is_none_or(|(known, _)| known != key) {
            self.session.last_outlook = Some((key, self.session.lesson().leads_on(None)));
        }
        self.session.last_outlook.is_some_and(|((branch, _), leads_on)| branch == replaces.unwrap_or(key.0) && !leads_on)
    }

    /// Makes a branch without the first extra action and all later actions, and begins a seek to that one's moment.
    pub fn undo_extra_actions(&mut self) -> Result<Undone, Error> {
        let first = *self.session.lesson().extra_indexes().0.first().ok_or(Error::NothingToUndo)?;
        self.session.edit().undo_from(first)
    }

    /// Moves the cursor to where the action that the lesson lacks was due. Acting there keeps the later events on their own branch.
    pub fn return_to_step(&mut self) {
        if let Some((_, due)) = self.session.lesson().findings().lacking_action(&self.session.tree.steps) {
            self.session.seek(due.position);
            self.session.let_time_pass(due.at_us);
        }
    }

    /// Sets whether playing and stepping stop when they arrive at the moment of a step.
    pub fn stop_when_due(&mut self, on: bool) {
        self.session.tree.steps.stops_when_due = on && self.session.lesson().step_count() > 0;
    }

    /// Follows the main button from the lesson's start until this many steps are over, or the lesson is complete or stuck. It
    /// gives up after this many events.
    pub fn perform_steps(&mut self, count: usize, events: u64) {
        self.stop_when_due(true);
        self.session.seek_time_begin(self.session.tree.steps.start_us);
        while self.session.point().position < events && self.session.slice(events).stop.is_none() {}
        while self.session.lesson().step_marks().len() < count && self.session.point().position < events {
            let goes_on = match self.next_move(None) {
                NextMove::Act => self.session.lesson().due_action().is_some_and(|action| self.session.edit().act(action).is_ok()),
                NextMove::Play => {
                    let until_us = self.session.lesson().findings().patience_us(&self.session.tree.steps);
                    let budget = events - self.session.point().position;
                    matches!(self.session.play_slice(until_us, budget, false).stop, Some(Stop::Goal(_) | Stop::Violation))
                        || self.session.lesson().findings().patience_us(&self.session.tree.steps) > until_us
                }
                NextMove::Back | NextMove::Stuck | NextMove::End => false,
            };
            if !goes_on {
                break;
            }
        }
    }
}
