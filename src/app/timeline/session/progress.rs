//! A reader's progress through a lesson.
//!
//! It is derived from the results of `timeline::steps`, so it survives seeking, undo and links.

use super::Session;
use crate::steps::{End, Findings, Judge, Outlook, Point, StepMark};
use netsplit_sim::plan::{Action, Intervention};

/// How far the reader has come in a lesson's steps on the current branch, and whether they kept to the script.
#[derive(Clone, Copy)]
pub struct LessonProgress<'a> {
    pub(crate) session: &'a Session,
}

impl LessonProgress<'_> {
    /// For each goal, the position at which it was first reached on this branch, if at or before the cursor.
    pub fn goals(self) -> Vec<Option<u64>> {
        self.step_ends().into_iter().map(|end| Some(end?.point.position)).collect()
    }

    /// The number of steps, without the goal.
    pub fn step_count(self) -> usize {
        self.session.tree.steps.list.len()
    }

    /// For each step and the goal, its end if that is at or before the cursor.
    pub fn step_ends(self) -> Vec<Option<End>> {
        let found = self.session.tree.branch(self.session.here.branch).findings.until(self.session.here.player.point());
        (0..self.step_count() + usize::from(self.session.tree.steps.goal.is_some())).map(|index| found.end(index)).collect()
    }

    /// The number of a step's actions that the reader has taken during its turn, at or before the cursor.
    pub fn actions_taken(self, step: usize) -> usize {
        self.session.tree.branch(self.session.here.branch).findings.until(self.session.here.player.point()).acted_in_turn(step)
    }

    /// The open step's action, if the reader has yet to take it.
    pub fn due_action(self) -> Option<Action> {
        let (findings, player) = (&self.session.tree.branch(self.session.here.branch).findings, &self.session.here.player);
        let action = findings.until(player.point()).next_action(&self.session.tree.steps, player.run())?;
        (!self.will_replay(&action)).then_some(action)
    }

    /// Whether taking an action now would make it happen twice, because acting at the end of a branch keeps the rest of its script.
    pub fn will_replay(self, action: &Action) -> bool {
        let mut ahead =
            self.session.tree.branch(self.session.here.branch).script.iter().skip(self.session.here.player.next_intervention());
        self.session.at_end() && ahead.any(|next| next.action == *action)
    }

    /// The findings up to the lesson's ending or, until it has one, up to the cursor.
    pub fn findings(self) -> Findings {
        self.session.tree.branch(self.session.here.branch).findings.until(self.completed_at().unwrap_or(self.session.point()))
    }

    /// The marks of the steps that are over.
    pub fn step_marks(self) -> Vec<StepMark> {
        let mut marks = self.findings().marks(&self.session.tree.steps);
        if self.retimed_end().is_some() {
            marks.resize(self.step_count(), StepMark::Different);
        }
        marks
    }

    /// Whether the reader has only taken the steps' actions, each when it was due.
    pub fn is_scripted(self) -> bool {
        !self.is_mistimed() && !self.findings().is_improvised() && self.step_marks().iter().all(|mark| *mark == StepMark::Done)
    }

    /// Whether this branch has any action but those of the steps, also after the ending.
    pub fn is_improvised(self) -> bool {
        self.session.tree.branch(self.session.here.branch).findings.is_improvised()
    }

    /// The point of this branch at which all steps and the goal were over, wherever the cursor is.
    pub fn completed_at(self) -> Option<Point> {
        self.steps_completed_at().filter(|end| !self.has_moved_action_after(*end)).or_else(|| self.retimed_end())
    }

    fn steps_completed_at(self) -> Option<Point> {
        let findings = &self.session.tree.branch(self.session.here.branch).findings;
        let goal = findings.end(self.step_count())?.point;
        let last = (0..self.step_count()).try_fold(goal, |last, step| Some(last.max(findings.end(step)?.point)))?;
        findings.lacking_action(&self.session.tree.steps).is_none().then_some(last)
    }

    /// Whether the open step comes true if the reader only plays on, or first takes this action.
    pub fn leads_on(self, action: Option<Action>) -> bool {
        let mut outlook = self.outlook();
        action.is_none_or(|action| outlook.act(action)) && outlook.leads_on(&self.session.tree.steps)
    }

    /// Whether each action after the cursor belongs to one of the lesson's steps.
    pub fn has_only_steps_ahead(self) -> bool {
        !self.session.has_actions_ahead()
            || self
                .outlook()
                .takes_only_steps(&self.session.tree.steps, self.session.branch_tree().script_on(self.session.here.branch))
    }

    fn outlook(self) -> Outlook {
        let player = self.session.here.player.clone();
        let mut judge = Judge::new(&self.session.tree.steps);
        judge.watches.iter_mut().for_each(|watch| self.session.tree.recount(self.session.here.branch, player.position(), watch));
        Outlook { player, judge, found: self.findings() }
    }

    /// The reader's actions that belong to no step, up to the cursor or a later ending. If some came after the ending, only those
    /// count, and the flag is true.
    pub fn extra_actions(self) -> (Vec<Intervention>, bool) {
        let ((indexes, is_after_ending), script) =
            (self.extra_indexes(), &self.session.tree.branch(self.session.here.branch).script);
        (indexes.into_iter().map(|index| script[index].clone()).collect(), is_after_ending)
    }

    /// Like [`extra_actions`](LessonProgress::extra_actions), as indexes in the branch's script.
    pub(super) fn extra_indexes(self) -> (Vec<usize>, bool) {
        let (branch, end) = (self.session.tree.branch(self.session.here.branch), self.completed_at());
        let until = end.unwrap_or(self.session.point()).max(self.session.point());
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

    /// Whether the cursor is at the moment of a step whose action only the reader can take.
    pub fn waits_for_step(self) -> bool {
        let found = self.findings();
        let is_due = found
            .lacking_action(&self.session.tree.steps)
            .is_some_and(|(_, due)| found.is_same_moment(due, self.session.point()));
        is_due && !self.session.tree.steps.is_untimed && !self.session.has_actions_ahead()
    }

    /// Whether playback that has arrived at the cursor stops for a step.
    pub fn is_held(self) -> bool {
        self.session.tree.steps.stops_when_due && self.waits_for_step()
    }
}
