//! The move that a lesson's ending invites, and the names of its outcomes.

use super::lesson::Lesson;
use super::measure::Reading;
use super::schema::WhatIfOutcome;
use crate::contract::run::Run;
use crate::sim::plan::Action;

impl Lesson {
    /// The first action of the step that the reader is invited to move.
    pub(crate) fn invited_action(&self, run: &dyn Run) -> Option<Action> {
        self.action((self.story.written.what_if.as_ref()?.step as usize).checked_sub(1)?, run)?.ok()
    }

    /// The first outcome of a move that holds, with its index.
    pub(crate) fn what_if_outcome(&self, reading: &Reading<'_>) -> Option<(usize, &WhatIfOutcome)> {
        self.story.written.what_if.as_ref()?.outcomes.iter().enumerate().find(|(_, own)| reading.holds(&own.condition))
    }
}
