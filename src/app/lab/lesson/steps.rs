//! The progress of a lesson's steps at the cursor.

use crate::run::OpenRun;
use netsplit_sim::plan::Action;
use netsplit_timeline::steps::{End, Point};
use serde::Serialize;

/// The end of a step, or of the goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct EndRow {
    /// Virtual time, microseconds.
    pub at_us: u64,
    /// False if the condition timed out, which happens only if the plan differs from the scenario's.
    pub met: bool,
}

/// The steps and the goal of an open run's lesson.
#[derive(Clone, Copy)]
pub struct LessonSteps<'a> {
    pub(crate) run: &'a OpenRun,
}

impl LessonSteps<'_> {
    /// The end of each step, followed by that of the goal; `None` for those that have not ended by the cursor.
    pub fn ends(&self) -> Vec<Option<EndRow>> {
        let row = |End { point, met }| EndRow { at_us: point.at_us, met };
        self.run.session().lesson().step_ends().into_iter().map(|end| end.map(row)).collect()
    }

    /// Whether each step has ended at or before the cursor. A step is judged only from the end of the previous one.
    pub fn done(&self) -> Vec<bool> {
        self.run
            .session()
            .lesson()
            .step_ends()
            .iter()
            .take(self.run.session().lesson().step_count())
            .map(Option::is_some)
            .collect()
    }

    /// The action that the current step asks the user to take. `None` if there is none, or it was taken or is about to be replayed.
    pub fn due_action(&self) -> Option<Action> {
        self.run.session().lesson().due_action()
    }

    /// The actions that the lesson's open step still asks the reader to take, in order; empty if none is due. The list ends
    /// before an action that the branch is about to replay, which would otherwise happen twice.
    pub fn due_actions(&self) -> Vec<Action> {
        let Some(lesson) = self.run.lesson() else { return Vec::new() };
        let Some(open_step) = self.done().iter().position(|done| !done) else { return Vec::new() };
        if self.due_action().is_none() {
            return Vec::new();
        }
        let actions = lesson.actions(open_step, self.run.session().lesson().actions_taken(open_step), self.run.session().whole());
        actions.into_iter().take_while(|action| !self.run.session().lesson().will_replay(action)).collect()
    }

    /// Whether all steps and the goal were reached at or before the cursor.
    pub fn goal_reached(&self) -> bool {
        self.completed_at().is_some()
    }

    /// Whether the lesson (all steps and the goal) was completed exactly at the cursor.
    pub(crate) fn goal_is_new(&self) -> bool {
        let cursor = self.run.session().cursor();
        self.completed_at() == Some(Point { position: cursor.position, at_us: cursor.moment.at_us })
    }

    /// The point at which all steps and the goal had ended; `None` without a goal, or if one has not ended by the cursor.
    pub(crate) fn completed_at(&self) -> Option<Point> {
        let ends = self.run.session().lesson().step_ends();
        // The goal's end follows those of the steps.
        let has_goal = ends.len() > self.run.session().lesson().step_count();
        if !has_goal {
            return None;
        }
        let mut latest = None;
        for end in ends {
            let point = end?.point;
            latest = latest.max(Some(point));
        }
        latest
    }
}
