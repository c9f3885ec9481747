//! The readers that most of the lab needs. Every other reader is made with its own `of`.
//!
//! A reader cannot replay, so the few queries that may need a replay begin here.

use super::OpenRun;
use super::kind::RunKind;
use super::labels::Labels;
use crate::board::Switchboard;
use crate::branches::BranchList;
use crate::branches::divergence::DivergenceRow;
use crate::inspect::checks::Checks;
use crate::inspect::cluster::Inspector;
use crate::inspect::events::{EventLog, ROWS_MAX};
use crate::lesson::steps::LessonSteps;
use crate::lesson::story::Story;
use crate::program::UserProgram;
use netsplit_shared_views::rows::{ChallengeRow, EventRow};
use netsplit_timeline::{BranchId, Error};
use std::ops::Range;

impl OpenRun {
    /// The events, as rows and sentences.
    pub fn event_log(&self) -> EventLog<'_> {
        EventLog { run: self, before: &self.before }
    }

    /// The nodes, messages and faults at the cursor.
    pub fn inspector(&self) -> Inspector<'_> {
        Inspector { run: self }
    }

    /// The verdicts at the cursor.
    pub fn checks(&self) -> Checks<'_> {
        Checks { run: self }
    }

    /// The names of nodes, runs, actions and settings.
    pub fn labels(&self) -> Labels<'_> {
        Labels { run: self }
    }

    /// The branches.
    pub fn branch_list(&self) -> BranchList<'_> {
        BranchList { run: self, worded: &self.branch_names }
    }

    /// The controls of the faults.
    pub fn board(&self) -> Switchboard<'_> {
        Switchboard { run: self }
    }

    /// The user's code and its output.
    pub fn user_program(&self) -> UserProgram<'_> {
        UserProgram { run: self, original_engine: self.original_engine.as_deref() }
    }

    /// The reader's place in the lesson.
    pub fn story(&self) -> Story<'_> {
        Story { run: self }
    }

    /// The progress of the lesson's steps.
    pub fn steps(&self) -> LessonSteps<'_> {
        LessonSteps { run: self }
    }

    /// The rows of the existing events in a range of indexes; at most 10,000. It replays those that the trace has dropped.
    pub fn events(&mut self, range: Range<u64>) -> Vec<EventRow> {
        let end = range.end.min(self.session.log().event_count()).min(range.start.saturating_add(ROWS_MAX));
        if range.start >= end {
            return Vec::new();
        }
        self.session.recall(range.start..end);
        (range.start..end).filter_map(|n| self.event_log().row(n)).collect()
    }

    /// The point at which two branches first differ; `None` if they are equal as far as they have been played.
    pub fn divergence(&mut self, a: u32, b: u32) -> Result<Option<DivergenceRow>, Error> {
        let (a, b) = (BranchId(a), BranchId(b));
        let Some(found) = self.session.comparer().divergence(a, b)? else { return Ok(None) };
        Ok(Some(self.branch_list().divergence_row(a, b, found.position, found.at_us)))
    }

    /// The challenge's rules and its result at the cursor; `None` if the scenario is not a challenge.
    pub fn challenge(&mut self) -> Option<ChallengeRow> {
        let lang = self.lang();
        let RunKind::Challenge(script, judge) = &mut self.kind else { return None };
        judge.row(&script.scenario, &mut self.session, lang)
    }
}
