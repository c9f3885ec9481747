//! The results of a lesson's steps and goal at the cursor.

use super::Session;
use crate::predicate::Predicate;
use crate::steps::{End, Point, Steps};
use netsplit_sim::plan::Action;

impl Session {
    /// Predicates to be watched from now on: a scenario's steps, each judged from the end of the previous one, and last its goal.
    pub fn set_goals(&mut self, mut goals: Vec<Predicate>) {
        let goal = goals.pop();
        self.set_steps(Steps::watching(goals, goal));
    }

    pub fn set_steps(&mut self, steps: Steps) {
        self.tree.set_steps(steps);
        self.tree.judge_steps(self.here.branch, &self.here.player);
    }

    /// For each goal, the position at which it was first reached on this branch, if at or before the cursor.
    pub fn goals(&self) -> Vec<Option<u64>> {
        self.step_ends().into_iter().map(|end| Some(end?.point.position)).collect()
    }

    /// The number of steps, without the goal.
    pub fn step_count(&self) -> usize {
        self.tree.steps.list.len()
    }

    /// For each step and the goal, its end if that is at or before the cursor.
    pub fn step_ends(&self) -> Vec<Option<End>> {
        let found = self.tree.branch(self.here.branch).findings.until(self.here.player.point());
        (0..self.step_count() + usize::from(self.tree.steps.goal.is_some())).map(|index| found.end(index)).collect()
    }

    /// The number of this branch's interventions that come before a past point or, without one, before the cursor.
    pub fn interventions_before(&mut self, point: Option<Point>) -> usize {
        let at_cursor = self.here.player.next_intervention();
        let Some(point) = point else { return at_cursor };
        let script = &self.tree.branch(self.here.branch).script[..at_cursor];
        let earlier = script.partition_point(|done| done.at.at_us < point.at_us);
        if script.get(earlier).is_none_or(|done| done.at.at_us > point.at_us) {
            return earlier;
        }
        // Only a replay tells the order within one microsecond.
        let player = point.position.checked_sub(1).and_then(|index| self.player_after(index));
        player.map_or(earlier, |player| player.next_intervention())
    }

    /// The number of a step's actions that the reader has taken during its turn, at or before the cursor.
    pub fn actions_taken(&self, step: usize) -> usize {
        self.tree.branch(self.here.branch).findings.until(self.here.player.point()).acted_in_turn(step)
    }

    /// The open step's action, if the reader has yet to take it.
    pub fn due_action(&self) -> Option<Action> {
        let (findings, player) = (&self.tree.branch(self.here.branch).findings, &self.here.player);
        let action = findings.until(player.point()).next_action(&self.tree.steps, player.run())?;
        (!self.will_replay(&action)).then_some(action)
    }

    /// Whether taking an action now would make it happen twice, because acting at the end of a branch keeps the rest of its script.
    pub fn will_replay(&self, action: &Action) -> bool {
        let mut ahead = self.tree.branch(self.here.branch).script.iter().skip(self.here.player.next_intervention());
        self.at_end() && ahead.any(|next| next.action == *action)
    }
}
