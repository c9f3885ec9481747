//! The ending of a retimed lesson: one that has exactly its steps' actions, but at other times.
//!
//! A step's result may never come in such a run. So it ends about as long after its last action as the scripted run does, and no
//! earlier than that run or the `end` of the invitation. Steps that are right at any moment get the whole length of the lesson.
//!
//! Dragging, the samples of a sweep and `verify` all use `Guide::approach_ending`, so they judge a run at the same moment.

use super::{Guide, LessonProgress, Session, Stop};
use crate::branch::BranchId;
use crate::steps::Point;
use netsplit_sim::plan::Intervention;

/// The run in which a reader follows a lesson's steps.
pub struct ScriptedRun {
    pub actions: Vec<Intervention>,
    pub end_us: u64,
}

impl ScriptedRun {
    /// The time about as long after a script's last action as this run ends after the same action, and not before this run's end.
    fn end_us_of(&self, script: &[Intervention]) -> Option<u64> {
        let last = script.last()?;
        let own = self.actions.iter().rfind(|own| own.action == last.action)?;
        let delay_us = last.at.at_us.saturating_sub(own.at.at_us);
        // A later action meets the timers in another phase, so its effect may take a little longer.
        let grace_us = if delay_us > 0 { self.end_us.saturating_sub(own.at.at_us) / 3 } else { 0 };
        Some(self.end_us.saturating_add(delay_us).saturating_add(grace_us))
    }

    /// Whether a script has exactly this run's actions, at any times.
    pub fn has_actions_of(&self, script: &[Intervention]) -> bool {
        let count = |script: &[Intervention], done: &Intervention| script.iter().filter(|it| it.action == done.action).count();
        script.len() == self.actions.len() && script.iter().all(|done| count(script, done) == count(&self.actions, done))
    }
}

impl<'a> LessonProgress<'a> {
    /// The scripted run, if this session was given one to compare its branches with.
    pub fn scripted_run(self) -> Option<&'a ScriptedRun> {
        self.session.scripted_run.as_ref()
    }

    /// The latest time of a branch's ending, microseconds; `None` unless it is retimed.
    pub fn retimed_end_us(self, branch: BranchId) -> Option<u64> {
        let scripted @ ScriptedRun { actions, .. } = self.session.scripted_run.as_ref()?;
        let (own, later) = self.session.branch_tree().script_on(branch).split_at_checked(actions.len())?;
        let end_us = scripted.end_us_of(own)?.max(self.session.tree.steps.retimed_end_us);
        let has_same_actions = scripted.has_actions_of(own);
        let has_other_times = own.iter().zip(actions).any(|(ours, theirs)| ours.at.at_us != theirs.at.at_us);
        (has_same_actions && has_other_times && later.first().is_none_or(|next| next.at.at_us >= end_us)).then_some(end_us)
    }

    /// Whether the current branch is retimed.
    pub fn is_retimed(self) -> bool {
        self.retimed_end_us(self.session.here.branch).is_some()
    }

    /// Whether the current branch is retimed in a lesson whose steps each have their moment.
    pub fn is_mistimed(self) -> bool {
        !self.session.tree.steps.is_untimed && self.is_retimed()
    }

    /// False if the findings rule out that the current branch is retimed, without a scripted run to compare it with.
    pub fn may_be_retimed(self) -> bool {
        let (found, steps) = (&self.session.tree.branch(self.session.here.branch).findings, &self.session.tree.steps);
        found.is_improvised() || !(0..steps.list.len()).all(|step| found.is_on_time(steps, step))
    }

    /// The time by which a script's run ends, if it has exactly the steps' actions.
    fn ending_due_us(self, script: &[Intervention]) -> Option<u64> {
        let steps = &self.session.tree.steps;
        let scripted = self.session.scripted_run.as_ref().filter(|scripted| scripted.has_actions_of(script))?;
        let patience_us = if steps.is_strict { 0 } else { script.last()?.at.at_us.saturating_add(steps.length_us) };
        Some(scripted.end_us_of(script)?.max(steps.retimed_end_us).max(patience_us))
    }

    /// Whether a retimed branch has one of the steps' actions after this point. Its steps then came true without that action.
    pub(super) fn has_moved_action_after(self, point: Point) -> bool {
        let count = self.session.scripted_run.as_ref().map_or(0, |scripted| scripted.actions.len());
        let is_later = self
            .session
            .branch_tree()
            .script_on(self.session.here.branch)
            .iter()
            .take(count)
            .any(|done| done.at.at_us > point.at_us);
        is_later && self.session.tree.steps.is_strict && self.is_retimed()
    }

    /// The point at which the current branch ends because it is retimed. Steps that are right at any moment need such an end only
    /// if an action has moved before the lesson's start.
    pub(super) fn retimed_end(self) -> Option<Point> {
        let (branch, steps) = (self.session.tree.branch(self.session.here.branch), &self.session.tree.steps);
        let usual_us = self.retimed_end_us(self.session.here.branch)?;
        let at_us = if steps.is_strict {
            usual_us
        } else if steps.is_untimed && branch.script.first()?.at.at_us < steps.start_us {
            let (own, later) = self
                .session
                .branch_tree()
                .script_on(self.session.here.branch)
                .split_at_checked(self.session.scripted_run.as_ref()?.actions.len())?;
            self.ending_due_us(own).filter(|due_us| later.first().is_none_or(|next| next.at.at_us >= *due_us))?
        } else {
            return None;
        };
        if at_us > branch.end_us {
            return None;
        }
        let later_action = branch.done.get(self.session.scripted_run.as_ref()?.actions.len()).copied().unwrap_or(u64::MAX);
        Some(Point { position: self.session.log().position_at(at_us).min(later_action), at_us })
    }
}

impl Guide<'_> {
    /// Compares branches with a completed session of the same lesson from now on.
    pub fn set_scripted_run(&mut self, scripted: &Session) {
        let actions = scripted.branch_tree().script_on(scripted.here.branch).to_vec();
        self.session.scripted_run = scripted.lesson().completed_at().map(|end| ScriptedRun { actions, end_us: end.at_us });
    }

    /// Moves the cursor toward the lesson's ending by about this many events, and returns whether it has arrived. A branch that
    /// does not have exactly the steps' actions goes to `otherwise_us` instead. Neither goes beyond `limit_us`.
    pub fn approach_ending(&mut self, otherwise_us: u64, limit_us: u64, events: u64) -> bool {
        let Some(due_us) = self.session.lesson().ending_due_us(self.session.branch_tree().script_on(self.session.here.branch))
        else {
            if !self.session.busy() {
                self.session.seek_time_begin(otherwise_us.min(limit_us));
            }
            return self.session.slice(events).stop.is_some();
        };
        let is_over = self.session.lesson().completed_at().is_some()
            || matches!(self.session.play_slice(due_us.min(limit_us), events, false).stop, Some(Stop::Reached | Stop::Quiet));
        let Some(end) = self.session.lesson().completed_at() else { return is_over };
        if end != self.session.point() {
            self.session.seek(end.position);
            self.session.let_time_pass(end.at_us);
        }
        true
    }
}
