//! Leads a reader through a lesson: the next move from wherever the cursor is, and the way back to a step's moment.
//!
//! The check marks and the next move are derived from the results of `timeline::steps`, so they survive seeking, undo and links.

use super::{Error, Session, Stop, Undone};
use crate::branch::{BranchId, BranchName};
use crate::player::Player;
use crate::steps::{Findings, Judge, Outlook, Point, StepMark, after, is_equivalent};
use netsplit_sim::plan::{Action, Intervention};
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

impl Session {
    /// The findings up to the lesson's ending or, until it has one, up to the cursor.
    pub fn findings(&self) -> Findings {
        self.tree.branch(self.here.branch).findings.until(self.completed_at().unwrap_or(self.point()))
    }

    /// The cursor as a point of its branch.
    pub fn point(&self) -> Point {
        self.here.player.point()
    }

    /// A copy of the player at the cursor.
    pub fn player_here(&self) -> Player {
        self.here.player.clone()
    }

    /// The marks of the steps that are over.
    pub fn step_marks(&self) -> Vec<StepMark> {
        let mut marks = self.findings().marks(&self.tree.steps);
        if self.retimed_end().is_some() {
            marks.resize(self.step_count(), StepMark::Different);
        }
        marks
    }

    /// Whether the reader has only taken the steps' actions, each when it was due.
    pub fn is_scripted(&self) -> bool {
        !self.is_mistimed() && !self.findings().is_improvised() && self.step_marks().iter().all(|mark| *mark == StepMark::Done)
    }

    /// Whether this branch has any action but those of the steps, also after the ending.
    pub fn is_improvised(&self) -> bool {
        self.tree.branch(self.here.branch).findings.is_improvised()
    }

    /// The point of this branch at which all steps and the goal were over, wherever the cursor is.
    pub fn completed_at(&self) -> Option<Point> {
        self.steps_completed_at().filter(|end| !self.has_moved_action_after(*end)).or_else(|| self.retimed_end())
    }

    fn steps_completed_at(&self) -> Option<Point> {
        let findings = &self.tree.branch(self.here.branch).findings;
        let goal = findings.end(self.step_count())?.point;
        let last = (0..self.step_count()).try_fold(goal, |last, step| Some(last.max(findings.end(step)?.point)))?;
        findings.lacking_action(&self.tree.steps).is_none().then_some(last)
    }

    /// The main button's move. The preview of a move does not look ahead: it keeps the outlook of the branch that it `replaces`.
    pub fn next_move(&mut self, replaces: Option<BranchId>) -> NextMove {
        if self.completed_at().is_some() {
            return NextMove::End;
        }
        let (found, steps, run) = (self.findings(), &self.tree.steps, self.whole());
        let Some((step, due)) = found.lacking_action(steps) else {
            // Where the moment does not matter, an action is offered whenever it is possible after the lesson's start.
            if !steps.is_strict && found.has_begun() && self.due_action().is_some_and(|action| after(run, &action).is_some()) {
                return NextMove::Act;
            }
            return if self.is_stuck(&found, replaces) { NextMove::Stuck } else { NextMove::Play };
        };
        let Some(action) = found.next_action(steps, run).filter(|_| found.open(steps) == Some(step)) else {
            return NextMove::Back;
        };
        let mut ahead = self.tree.branch(self.here.branch).script.iter().skip(self.here.player.next_intervention());
        if ahead.any(|recorded| is_equivalent(run, &action, &recorded.action)) {
            NextMove::Play
        } else if (steps.is_untimed || found.is_same_moment(due, self.point())) && after(run, &action).is_some() {
            NextMove::Act
        } else {
            NextMove::Back
        }
    }

    fn is_stuck(&mut self, found: &Findings, replaces: Option<BranchId>) -> bool {
        let branch = self.tree.branch(self.here.branch);
        if self.step_count() == 0 || self.has_actions_ahead() || branch.findings.latest() > found.latest() {
            return false;
        }
        let is_idle = self.here.player.next_us(&branch.script).is_none() && !self.run().has_turn();
        self.point().at_us > found.patience_us(&self.tree.steps)
            || is_idle && self.tree.alarm_us(self.here.branch, &self.here.player).is_none()
            || self.is_blocked(found, replaces)
    }

    /// Whether the reader has watched an extra action's effect for a while, and the open step will not come true.
    fn is_blocked(&mut self, found: &Findings, replaces: Option<BranchId>) -> bool {
        let key = (self.here.branch, found.latest());
        let has_watched =
            key.1.is_some_and(|latest| self.point().at_us >= latest.at_us.saturating_add(self.tree.steps.glance_us));
        if !has_watched || self.extra_indexes().0.is_empty() {
            return false;
        }
        if replaces.is_none() && self.last_outlook.is_none_or(|(known, _)| known != key) {
            self.last_outlook = Some((key, self.leads_on(None)));
        }
        self.last_outlook.is_some_and(|((branch, _), leads_on)| branch == replaces.unwrap_or(key.0) && !leads_on)
    }

    /// Whether the open step comes true if the reader only plays on, or first takes this action.
    pub fn leads_on(&self, action: Option<Action>) -> bool {
        let mut outlook = self.outlook();
        action.is_none_or(|action| outlook.act(action)) && outlook.leads_on(&self.tree.steps)
    }

    /// Whether each action after the cursor belongs to one of the lesson's steps.
    pub fn has_only_steps_ahead(&self) -> bool {
        !self.has_actions_ahead() || self.outlook().takes_only_steps(&self.tree.steps, self.script_on(self.here.branch))
    }

    fn outlook(&self) -> Outlook {
        let player = self.player_here();
        let mut judge = Judge::new(&self.tree.steps);
        judge.watches.iter_mut().for_each(|watch| self.tree.recount(self.here.branch, player.position(), watch));
        Outlook { player, judge, found: self.findings() }
    }

    /// The reader's actions that belong to no step, up to the cursor or a later ending. If some came after the ending, only those
    /// count, and the flag is true.
    pub fn extra_actions(&self) -> (Vec<Intervention>, bool) {
        let ((indexes, is_after_ending), script) = (self.extra_indexes(), &self.tree.branch(self.here.branch).script);
        (indexes.into_iter().map(|index| script[index].clone()).collect(), is_after_ending)
    }

    /// Like [`extra_actions`](Session::extra_actions), as indexes in the branch's script.
    fn extra_indexes(&self) -> (Vec<usize>, bool) {
        let (branch, end) = (self.tree.branch(self.here.branch), self.completed_at());
        let until = end.unwrap_or(self.point()).max(self.point());
        let retimed = self.scripted_run().filter(|_| self.is_retimed()).map_or(0, |scripted| scripted.actions.len());
        let with_index = |point: Point| {
            let index = branch.done.partition_point(|before| *before < point.position).checked_sub(1)?;
            // A traitor's messages are its part in the lesson.
            let is_extra = branch.done[index] + 1 == point.position && branch.script.get(index)?.action.teller().is_none();
            (is_extra && index >= retimed).then_some((index, end.is_some_and(|end| end < point)))
        };
        let all: Vec<_> = branch.findings.extra_actions().take_while(|point| *point <= until).filter_map(with_index).collect();
        let is_after_ending = all.last().is_some_and(|(_, is_after)| *is_after);
        (all.into_iter().filter(|(_, is_after)| *is_after == is_after_ending).map(|(index, _)| index).collect(), is_after_ending)
    }

    /// Makes a branch without the first extra action and all later actions, and begins a seek to that one's moment.
    pub fn undo_extra_actions(&mut self) -> Result<Undone, Error> {
        let first = *self.extra_indexes().0.first().ok_or(Error::NothingToUndo)?;
        self.undo_from(first)
    }

    /// The same for the action with this index in the branch's script, which must have it.
    pub fn undo_from(&mut self, first: usize) -> Result<Undone, Error> {
        let script = &self.tree.branch(self.here.branch).script;
        let (Intervention { at, action, .. }, count) = (script[first].clone(), script.len());
        let undone = self.undo_range(first..count)?;
        self.tree.branch_mut(undone.branch).name = BranchName::Undone { action, at_us: at.at_us };
        self.seek_moment_begin(at);
        Ok(undone)
    }

    /// Moves the cursor to where the action that the lesson lacks was due. Acting there keeps the later events on their own branch.
    pub fn return_to_step(&mut self) {
        if let Some((_, due)) = self.findings().lacking_action(&self.tree.steps) {
            self.seek(due.position);
            self.let_time_pass(due.at_us);
        }
    }

    /// Whether the cursor is at the moment of a step whose action only the reader can take.
    pub fn waits_for_step(&self) -> bool {
        let found = self.findings();
        let is_due = found.lacking_action(&self.tree.steps).is_some_and(|(_, due)| found.is_same_moment(due, self.point()));
        is_due && !self.tree.steps.is_untimed && !self.has_actions_ahead()
    }

    pub(super) fn has_actions_ahead(&self) -> bool {
        self.here.player.next_intervention() < self.tree.branch(self.here.branch).script.len()
    }

    /// Sets whether playing and stepping stop when they arrive at the moment of a step.
    pub fn stop_when_due(&mut self, on: bool) {
        self.tree.steps.stops_when_due = on && self.step_count() > 0;
    }

    /// Whether playback that has arrived at the cursor stops for a step.
    pub fn is_held(&self) -> bool {
        self.tree.steps.stops_when_due && self.waits_for_step()
    }

    /// Lets time pass if a step that stops playback becomes due before the next event, and returns whether one does.
    pub fn wait_until_due(&mut self, until_us: u64) -> bool {
        while self.tree.steps.stops_when_due && self.tree.wait(self.here.branch, &mut self.here.player, until_us).is_some() {
            self.let_time_pass(self.point().at_us);
            if self.waits_for_step() {
                return true;
            }
        }
        false
    }

    /// Follows the main button from the lesson's start until this many steps are over, or the lesson is complete or stuck. It
    /// gives up after this many events.
    pub fn perform_steps(&mut self, count: usize, events: u64) {
        self.stop_when_due(true);
        self.seek_time_begin(self.tree.steps.start_us);
        while self.point().position < events && self.slice(events).stop.is_none() {}
        while self.step_marks().len() < count && self.point().position < events {
            let goes_on = match self.next_move(None) {
                NextMove::Act => self.due_action().is_some_and(|action| self.act(action).is_ok()),
                NextMove::Play => {
                    let until_us = self.findings().patience_us(&self.tree.steps);
                    let budget = events - self.point().position;
                    matches!(self.play_slice(until_us, budget, false).stop, Some(Stop::Goal(_) | Stop::Violation))
                        || self.findings().patience_us(&self.tree.steps) > until_us
                }
                NextMove::Back | NextMove::Stuck | NextMove::End => false,
            };
            if !goes_on {
                break;
            }
        }
    }
}
