//! The reader's actions that can move to another time, and how far.

use super::Moves;
use crate::branches::presses::{Presses, movable_together};
use crate::lesson::what_if::WhatIf;
use netsplit_sim::plan::{Action, Intervention};
use serde::Serialize;
use std::ops::Range;

/// The actions of one press, which move together.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Movable"))]
#[non_exhaustive]
pub struct MovableRow {
    /// The numbers of the interventions. Moves and links keep them.
    pub ids: Vec<u32>,
    /// Such as `Resume client 1`.
    pub name: String,
    /// The actions, in plan format.
    pub actions: Vec<Action>,
    /// Their time.
    pub at_us: u64,
    /// The earliest allowed time.
    pub from_us: u64,
    /// The latest allowed time. It may lie beyond what was played.
    pub to_us: u64,
    /// The time before the move that made this branch, as long as Undo takes that move back.
    pub was_us: Option<u64>,
    /// True if one of the actions does not apply at its time.
    pub missed: bool,
    /// The lead-in with which the lesson's ending invites this move, such as `If you resume client 1…`.
    pub invitation: Option<String>,
}

impl Moves<'_> {
    /// The movable actions of the current branch, in time order. A recording and a run whose code waits have none.
    pub fn movable(&self) -> Vec<MovableRow> {
        let mut rows = Vec::new();
        let script = self.run.session().branch_tree().script_on(self.run.session().cursor().branch);
        if script.is_empty() || Presses::of(self.run).check_can_move().is_err() {
            return rows;
        }
        let switched = Presses::of(self.run).switched_keys(script);
        let mut start = 0;
        while start < script.len() {
            let count = Self::press_length(&script[start..]);
            if count > 0 {
                rows.push(self.movable_row(script, start..start + count, &switched));
            }
            start += count.max(1);
        }
        rows
    }

    /// The number of actions at the start of a nonempty script that came from one button press, and so move in time together.
    /// It is 0 if the first action cannot be moved.
    fn press_length(script: &[Intervention]) -> usize {
        let count = script.iter().take_while(|done| done.shares_press(&script[0])).count();
        movable_together(&script[..count]).len()
    }

    /// Describes the actions of one button press, at these indexes in the script, so that the reader can move them in time:
    /// their time, the allowed range, and their previous time if they were moved last.
    fn movable_row(&self, script: &[Intervention], indexes: Range<usize>, switched: &[String]) -> MovableRow {
        let press = &script[indexes.clone()];
        let first = &press[0];
        let branch = self.run.session().cursor().branch;
        let range = Presses::of(self.run).move_range(script, indexes, self.horizon_us(), switched);
        let was_us = self.to_undo().filter(|(n, _)| *n == first.n).map(|(_, was_us)| was_us);
        MovableRow {
            ids: press.iter().map(|done| done.n).collect(),
            name: Presses::of(self.run).name(press),
            actions: press.iter().map(|done| done.action.clone()).collect(),
            at_us: first.at.at_us,
            from_us: *range.start(),
            to_us: *range.end(),
            was_us,
            missed: press.iter().any(|done| self.run.session().branch_tree().is_missed_on(branch, done.n)),
            invitation: WhatIf::of(self.run).invitation(first),
        }
    }
}
