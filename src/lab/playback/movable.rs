//! The reader's actions that can move to another time, and how far.

use super::Playback;
use netsplit_contract::program::unchangeable;
use netsplit_contract::run::Run;
use netsplit_scenario::Lesson;
use netsplit_sim::plan::{Action, Intervention};
use netsplit_timeline::BranchId;
use netsplit_timeline::moving::{Press, is_movable, range_of};
use netsplit_toolkit::controls::Change;
use netsplit_view::problem::Problem;
use netsplit_view::rows::lesson_text;
use netsplit_words as words;
use serde::Serialize;
use std::ops::{Range, RangeInclusive};

/// A press of more actions, such as the repair of everything, is named after its first one.
const NAMED_MAX: usize = 5;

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

impl Playback {
    /// The movable actions of the current branch, in time order. A recording and a run whose code waits have none.
    pub fn movable(&self) -> Vec<MovableRow> {
        let mut rows = Vec::new();
        let script = self.session.script_on(self.session.cursor().branch);
        if script.is_empty() || self.check_can_move().is_err() {
            return rows;
        }
        let mut start = 0;
        while start < script.len() {
            let count = self.press_length(&script[start..]);
            if count > 0 {
                rows.push(self.movable_row(script, start..start + count));
            }
            start += count.max(1);
        }
        rows
    }

    /// The number of actions at the start of a nonempty script that came from one button press, and so move in time together.
    /// It is 0 if the first action cannot be moved.
    fn press_length(&self, script: &[Intervention]) -> usize {
        let alone = [script[0].n];
        let groups = self.groups.on(self.move_source());
        let pressed: &[u32] = match groups.iter().find(|group| group.contains(&script[0].n)) {
            Some(group) => group,
            None => &alone,
        };
        movable_together(script).iter().take_while(|done| pressed.contains(&done.n)).count()
    }

    /// Records in `groups` which of the opened plan's actions move in time together. A plan does not say which came from one
    /// button press, so simultaneous actions that match one of the lesson's steps form a group, and all others stand alone.
    pub(super) fn group_by_steps(&mut self, lesson: &Lesson) {
        let branch = self.session.cursor().branch;
        let mut rest = &self.interventions[..];
        while !rest.is_empty() {
            let ungrouped = movable_together(rest).iter().take_while(|done| !self.is_grouped(branch, done.n)).count();
            let count = matching_step_length(lesson, &rest[..ungrouped], self.session.whole()).unwrap_or(1);
            let (press, later) = rest.split_at(count);
            self.groups.add(branch, press.iter().map(|done| done.n).collect());
            rest = later;
        }
    }

    /// Whether the action with the number `n` belongs to a group that is undone and moved together.
    fn is_grouped(&self, branch: BranchId, n: u32) -> bool {
        self.groups.on(branch).iter().any(|group| group.contains(&n))
    }

    /// Describes the actions of one button press, at these indexes in the script, so that the reader can move them in time:
    /// their time, the allowed range, and their previous time if they were moved last.
    fn movable_row(&self, script: &[Intervention], indexes: Range<usize>) -> MovableRow {
        let press = &script[indexes.clone()];
        let first = &press[0];
        let branch = self.session.cursor().branch;
        let range = self.move_range(script, indexes, self.horizon_us());
        let was_us = match self.latest_move() {
            Some(latest) if latest.n == first.n => Some(latest.was_us),
            _ => None,
        };
        MovableRow {
            ids: press.iter().map(|done| done.n).collect(),
            name: self.press_name(press),
            actions: press.iter().map(|done| done.action.clone()).collect(),
            at_us: first.at.at_us,
            from_us: *range.start(),
            to_us: *range.end(),
            was_us,
            missed: press.iter().any(|done| self.session.is_missed_on(branch, done.n)),
            invitation: self.invitation(first),
        }
    }

    /// The words with which the lesson's ending invites the reader to move the press that begins with this action.
    fn invitation(&self, first: &Intervention) -> Option<String> {
        if !self.is_invited(first) {
            return None;
        }
        let lesson = self.lesson()?;
        let what_if = lesson.story.written.what_if.as_ref()?;
        Some(lesson_text(self.row_context().lang, lesson, "what_if.lead", &what_if.lead).to_owned())
    }

    /// The titles of the actions of one press or, if they are many, the first title and the number of the others.
    pub(super) fn press_name(&self, press: &[Intervention]) -> String {
        let mut titles = Vec::new();
        for done in press {
            // The messages that are lost with a fault do not lengthen its name.
            if done.n == press[0].n || done.action.emptied_link().is_none() {
                titles.push(self.action_title(&done.action));
            }
        }
        if titles.len() > NAMED_MAX {
            let more = titles.split_off(1).len().to_string();
            titles.push(words::format(self.row_context().lang, "board.more-actions", &[("n", &more)]));
        }
        titles.join(", ")
    }

    /// Whether the lesson's ending invites the reader to move the press that begins with this action.
    pub(super) fn is_invited(&self, first: &Intervention) -> bool {
        let Some(lesson) = self.lesson() else { return false };
        lesson.invited_action(self.session.whole()).is_some_and(|invited| first.action == invited)
    }

    /// The plan's end, or the end of what was played if that is later.
    pub(super) fn horizon_us(&self) -> u64 {
        let planned_us = self.kind.scenario().map_or(0, |scenario| scenario.lesson.end_us);
        planned_us.max(self.session.end_us_on(self.move_source()))
    }

    /// The times up to `to_us` to which some actions of a script may move.
    pub(super) fn move_range(&self, script: &[Intervention], indexes: Range<usize>, to_us: u64) -> RangeInclusive<u64> {
        let switched = self.switched_keys(&script[indexes.clone()]);
        range_of(script, indexes, self.move_bounds(to_us), &switched)
    }

    /// The keys of the requests that the switches of a system's boards send. They matter only if these actions have a request.
    fn switched_keys(&self, own: &[Intervention]) -> Vec<String> {
        if !own.iter().any(|done| matches!(done.action, Action::Request { .. })) {
            return Vec::new();
        }
        let mut keys = Vec::new();
        for switch in self.board_switches(self.session.run(), &self.session.plan()) {
            if let Some(Change::Action(Action::Request { operation, .. })) = switch.change {
                keys.push(operation.key);
            }
        }
        keys
    }

    /// The times to which the lesson lets the reader move an action, up to `to_us` or a challenge's earlier time limit.
    fn move_bounds(&self, to_us: u64) -> RangeInclusive<u64> {
        let Some(lesson) = self.lesson() else { return 0..=to_us };
        let last_us = if lesson.challenge.is_some() { lesson.end_us.min(to_us) } else { to_us };
        lesson.first_move_us()..=last_us
    }

    /// The actions with these numbers on a branch, if they can move.
    pub(super) fn press(&self, branch: BranchId, ids: &[u32]) -> Result<Press, Problem> {
        self.check_can_move()?;
        let Some(press) = Press::find(self.session.script_on(branch).to_vec(), ids) else {
            return Err(Problem::new(self.row_context().lang, "not-movable", "ids", &[]));
        };
        Ok(Press { switched: self.switched_keys(press.actions()), ..press })
    }

    /// Fails if this run's actions cannot be moved in time. A move plays the run again, which neither a recording nor code
    /// without an engine can do.
    fn check_can_move(&self) -> Result<(), Problem> {
        let lang = self.row_context().lang;
        if self.is_recording() {
            return Err(Problem::of_plan(lang, unchangeable()));
        }
        if self.code_waits() {
            return Err(Problem::new(lang, "code-waits", "", &[]));
        }
        Ok(())
    }
}

/// The movable actions at the start of a script that have the same time.
fn movable_together(script: &[Intervention]) -> &[Intervention] {
    let count = script.iter().take_while(|done| done.at.at_us == script[0].at.at_us && is_movable(&done.action)).count();
    &script[..count]
}

/// Finds the first step of several actions with which `actions` begin, and returns the number of its actions.
fn matching_step_length(lesson: &Lesson, actions: &[Intervention], run: &dyn Run) -> Option<usize> {
    for (index, step) in lesson.steps.iter().enumerate() {
        let count = step.action_count();
        if (2..=actions.len()).contains(&count) && matches_step(lesson, index, &actions[..count], run) {
            return Some(count);
        }
    }
    None
}

/// Whether these actions are of the same kinds as a step's, in the same order.
fn matches_step(lesson: &Lesson, step: usize, actions: &[Intervention], run: &dyn Run) -> bool {
    for (n, done) in actions.iter().enumerate() {
        // An action that names a role or a message cannot be resolved before the run has one.
        let Some(Ok(scripted)) = lesson.nth_action(step, n, run) else { continue };
        if scripted.number() != done.action.number() {
            return false;
        }
    }
    true
}
