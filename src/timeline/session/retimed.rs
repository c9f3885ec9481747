//! The ending of a retimed lesson: one that has exactly its steps' actions, but at other times.
//!
//! A step's result may never come in such a run. So it ends as long after its last action as the scripted run does, and no
//! earlier than that run.

use super::Session;
use crate::sim::plan::Intervention;
use crate::timeline::branch::BranchId;
use crate::timeline::steps::Point;

/// The run in which a reader follows a lesson's steps.
pub(crate) struct ScriptedRun {
    pub(crate) actions: Vec<Intervention>,
    pub(crate) end_us: u64,
}

impl ScriptedRun {
    /// Whether a script has exactly this run's actions, at any times.
    pub(crate) fn has_actions_of(&self, script: &[Intervention]) -> bool {
        let count = |script: &[Intervention], done: &Intervention| script.iter().filter(|it| it.action == done.action).count();
        script.len() == self.actions.len() && script.iter().all(|done| count(script, done) == count(&self.actions, done))
    }
}

impl Session {
    /// The scripted run, if this session was given one to compare its branches with.
    pub(crate) fn scripted_run(&self) -> Option<&ScriptedRun> {
        self.scripted_run.as_ref()
    }

    /// Compares branches with a completed session of the same lesson from now on.
    pub(crate) fn set_scripted_run(&mut self, scripted: &Session) {
        let actions = scripted.script_on(scripted.here.branch).to_vec();
        self.scripted_run = scripted.completed_at().map(|end| ScriptedRun { actions, end_us: end.at_us });
    }

    /// The latest time of a branch's ending, microseconds; `None` unless it is retimed.
    pub(crate) fn retimed_end_us(&self, branch: BranchId) -> Option<u64> {
        let scripted @ ScriptedRun { actions, end_us } = self.scripted_run.as_ref()?;
        let (own, later) = self.script_on(branch).split_at_checked(actions.len())?;
        let end_us = own.last()?.at.at_us.saturating_add(end_us.saturating_sub(actions.last()?.at.at_us)).max(*end_us);
        let has_same_actions = scripted.has_actions_of(own);
        let has_other_times = own.iter().zip(actions).any(|(ours, theirs)| ours.at.at_us != theirs.at.at_us);
        (has_same_actions && has_other_times && later.first().is_none_or(|next| next.at.at_us >= end_us)).then_some(end_us)
    }

    /// Whether the current branch is retimed.
    pub(crate) fn is_retimed(&self) -> bool {
        self.retimed_end_us(self.here.branch).is_some()
    }

    /// Whether the current branch is retimed in a lesson whose steps each have their moment.
    pub(crate) fn is_mistimed(&self) -> bool {
        !self.tree.steps.is_untimed && self.is_retimed()
    }

    /// False if the findings rule out that the current branch is retimed, without a scripted run to compare it with.
    pub(crate) fn may_be_retimed(&self) -> bool {
        let (found, steps) = (&self.tree.branch(self.here.branch).findings, &self.tree.steps);
        found.is_improvised() || !(0..steps.list.len()).all(|step| found.is_on_time(steps, step))
    }

    /// The point at which the current branch ends because it is retimed. Steps that are right at any moment need no such end.
    pub(super) fn retimed_end(&self) -> Option<Point> {
        let branch = self.tree.branch(self.here.branch);
        let at_us = self.retimed_end_us(self.here.branch).filter(|at_us| self.tree.steps.is_strict && *at_us <= branch.end_us)?;
        let later_action = branch.done.get(self.scripted_run.as_ref()?.actions.len()).copied().unwrap_or(u64::MAX);
        Some(Point { position: self.position_at(at_us).min(later_action), at_us })
    }
}
