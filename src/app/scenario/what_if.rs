//! The move that a lesson's ending invites, and the names of its outcomes.

use super::lesson::Lesson;
use super::measure::Reading;
use super::schema::WhatIfOutcome;
use netsplit_contract::run::Run;
use netsplit_sim::plan::Action;

impl Lesson {
    /// The first action of the step that the reader is invited to move.
    pub fn invited_action(&self, run: &dyn Run) -> Option<Action> {
        self.action((self.story.written.what_if.as_ref()?.step as usize).checked_sub(1)?, run)?.ok()
    }

    /// The invitation's `end` in microseconds, or 0.
    pub fn what_if_end_us(&self) -> u64 {
        self.story.written.what_if.as_ref().and_then(|what_if| what_if.end).map_or(0, |end| end.us)
    }

    /// The earliest time to which an action can move. Steps that are right at any moment may come before the lesson's start.
    pub fn first_move_us(&self) -> u64 {
        if self.story.written.any_time && self.challenge.is_none() { 0 } else { self.start_us }
    }

    /// The first outcome of a move that holds, with its index.
    pub fn what_if_outcome(&self, reading: &Reading<'_>) -> Option<(usize, &WhatIfOutcome)> {
        self.story.written.what_if.as_ref()?.outcomes.iter().enumerate().find(|(_, own)| reading.holds(&own.condition))
    }
}
