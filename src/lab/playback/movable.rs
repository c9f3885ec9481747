//! The reader's actions that can move to another time, and how far.

use super::Playback;
use crate::contract::program::unchangeable;
use crate::scenario::Lesson;
use crate::sim::plan::{Action, Intervention};
use crate::systems::controls::Change;
use crate::timeline::BranchId;
use crate::timeline::moving::{Press, is_movable, range_of};
use crate::view::problem::Problem;
use crate::view::rows::lesson_text;
use crate::words;
use serde::Serialize;
use std::ops::{Range, RangeInclusive};

/// A press of more actions, such as the repair of everything, is named after its first one.
const NAMED_MAX: usize = 5;

/// The actions of one press, which move together.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Movable"))]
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
        let (mut rows, mut start) = (Vec::new(), 0);
        let script = self.session.script_on(self.session.cursor().branch);
        while start < script.len() && self.check_can_move().is_ok() {
            let count = self.press_length(&script[start..]);
            rows.extend((count > 0).then(|| self.movable_row(script, start..start + count)));
            start += count.max(1);
        }
        rows
    }

    /// The number of movable actions at the start of a script that one press took.
    fn press_length(&self, script: &[Intervention]) -> usize {
        let group = self.groups.on(self.move_source()).iter().find(|group| group.contains(&script[0].n));
        let together = &script[..movable_together(script)];
        together.iter().take_while(|done| group.map_or(done.n == script[0].n, |group| group.contains(&done.n))).count()
    }

    /// Groups the opened plan's actions as the lesson's steps do, since a plan records no presses.
    pub(super) fn group_by_steps(&mut self, lesson: &Lesson) {
        let (branch, run, mut rest) = (self.session.cursor().branch, self.session.whole(), &self.interventions[..]);
        while !rest.is_empty() {
            let is_single = |done: &&Intervention| self.groups.on(branch).iter().all(|group| !group.contains(&done.n));
            let together = rest[..movable_together(rest)].iter().take_while(is_single).count();
            // An action that names a role or a message cannot be resolved before the run has one.
            let fits = |step, n: usize| {
                lesson.nth_action(step, n, run).and_then(Result::ok).is_none_or(|own| own.number() == rest[n].action.number())
            };
            let mut counts = lesson.steps.iter().map(|step| step.action_count()).enumerate();
            let taken = counts.find(|&(step, count)| (2..=together).contains(&count) && (0..count).all(|n| fits(step, n)));
            let (press, later) = rest.split_at(taken.map_or(1, |(_, count)| count));
            self.groups.add(branch, press.iter().map(|done| done.n).collect());
            rest = later;
        }
    }

    fn movable_row(&self, script: &[Intervention], indexes: Range<usize>) -> MovableRow {
        let (own, branch, lang) = (&script[indexes.clone()], self.session.cursor().branch, self.row_context().lang);
        let range = self.move_range(script, indexes, self.horizon_us());
        let inviting = self.scenario.as_ref().filter(|_| self.is_invited(&own[0])).map(|scenario| &scenario.lesson);
        MovableRow {
            ids: own.iter().map(|done| done.n).collect(),
            name: self.press_name(own),
            actions: own.iter().map(|done| done.action.clone()).collect(),
            at_us: own[0].at.at_us,
            from_us: *range.start(),
            to_us: *range.end(),
            was_us: self.latest_move().filter(|latest| latest.n == own[0].n).map(|latest| latest.was_us),
            missed: own.iter().any(|done| self.session.is_missed_on(branch, done.n)),
            invitation: inviting.and_then(|lesson| {
                Some(lesson_text(lang, lesson, "what_if.lead", &lesson.story.written.what_if.as_ref()?.lead).to_owned())
            }),
        }
    }

    pub(super) fn press_name(&self, own: &[Intervention]) -> String {
        // The messages that are lost with a fault do not lengthen its name.
        let named = own.iter().filter(|done| done.n == own[0].n || done.action.emptied_link().is_none());
        let mut titles: Vec<String> = named.map(|done| self.action_title(&done.action)).collect();
        if titles.len() > NAMED_MAX {
            let more = titles.split_off(1).len().to_string();
            titles.push(words::format(self.row_context().lang, "board.more-actions", &[("n", &more)]));
        }
        titles.join(", ")
    }

    /// Whether the lesson's ending invites the reader to move the press that begins with this action.
    pub(super) fn is_invited(&self, first: &Intervention) -> bool {
        let invited = self.scenario.as_ref().and_then(|scenario| scenario.lesson.invited_action(self.session.whole()));
        invited.is_some_and(|invited| first.action == invited)
    }

    /// The plan's end, or the end of what was played if that is later.
    pub(super) fn horizon_us(&self) -> u64 {
        let planned_us = self.scenario.as_ref().map_or(0, |scenario| scenario.lesson.end_us);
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
        let switches = self.board_switches(self.session.run(), &self.session.plan());
        let keys = switches.into_iter().filter_map(|switch| match switch.change? {
            Change::Action(Action::Request { operation, .. }) => Some(operation.key),
            _ => None,
        });
        keys.collect()
    }

    /// The times that the lesson allows, up to `to_us` or a challenge's time limit.
    fn move_bounds(&self, to_us: u64) -> RangeInclusive<u64> {
        let Some(lesson) = self.scenario.as_ref().map(|scenario| &scenario.lesson) else { return 0..=to_us };
        lesson.first_move_us()..=if lesson.challenge.is_some() { lesson.end_us.min(to_us) } else { to_us }
    }

    /// The actions with these numbers on a branch, if they can move.
    pub(super) fn press(&self, branch: BranchId, ids: &[u32]) -> Result<Press, Problem> {
        self.check_can_move()?;
        let press = Press::find(self.session.script_on(branch).to_vec(), ids);
        let press = press.ok_or_else(|| Problem::new(self.row_context().lang, "not-movable", "ids", &[]))?;
        Ok(Press { switched: self.switched_keys(press.actions()), ..press })
    }

    fn check_can_move(&self) -> Result<(), Problem> {
        match self.row_context().lang {
            lang if self.is_recording() => Err(Problem::of_plan(lang, unchangeable())),
            lang if self.code_waits() => Err(Problem::new(lang, "code-waits", "", &[])),
            _ => Ok(()),
        }
    }
}

/// The number of movable actions at the start of a script that have the same time.
fn movable_together(script: &[Intervention]) -> usize {
    script.iter().take_while(|done| done.at.at_us == script[0].at.at_us && is_movable(&done.action)).count()
}
