//! The actions of one press: their name, and the times to which they may move.

use crate::board::controls::SystemControls;
use crate::run::OpenRun;
use netsplit_contract::program::unchangeable;
use netsplit_contract::run::Run;
use netsplit_scenario::Lesson;
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::{Action, Intervention};
use netsplit_sim::repartition::{repartitions, without_renewals};
use netsplit_timeline::moving::{Press, is_movable, range_of};
use netsplit_timeline::{BranchId, Session};
use netsplit_toolkit::controls::Change;
use netsplit_words as words;
use std::ops::{Range, RangeInclusive};

/// A press of more actions, such as the repair of everything, is named after its first one.
const NAMED_MAX: usize = 5;

/// Names the presses that a branch has recorded, and says to which times they may move.
#[derive(Clone, Copy)]
pub(crate) struct Presses<'a> {
    run: &'a OpenRun,
}

impl<'a> Presses<'a> {
    pub(crate) fn of(run: &'a OpenRun) -> Presses<'a> {
        Presses { run }
    }

    /// The titles of the actions of one press.
    pub(crate) fn name(&self, press: &[Intervention]) -> String {
        // The messages that are lost with a fault do not lengthen its name.
        let own = own_actions(press, self.run.interventions());
        let named = own.iter().enumerate().filter(|(index, action)| *index == 0 || action.emptied_link().is_none());
        self.joined_instructions(named.map(|(_, action)| self.run.labels().action_title(action)).collect())
    }

    /// All titles or, if they are many, the first one and the number of the others.
    pub(crate) fn joined_instructions(&self, mut titles: Vec<String>) -> String {
        if titles.len() > NAMED_MAX {
            let more = titles.split_off(1).len().to_string();
            titles.push(words::format(self.run.lang(), "board.more-actions", &[("n", &more)]));
        }
        titles.join(", ")
    }

    /// The times up to `to_us` to which some actions of a script may move. Requests for the `switched` keys count as faults.
    pub(crate) fn move_range(
        &self,
        script: &[Intervention],
        indexes: Range<usize>,
        to_us: u64,
        switched: &[String],
    ) -> RangeInclusive<u64> {
        range_of(script, indexes, self.move_bounds(to_us), switched)
    }

    /// The keys of the requests that the switches of a system's boards send. They matter only if these actions have a request.
    /// Reading the boards is costly.
    pub(crate) fn switched_keys(&self, own: &[Intervention]) -> Vec<String> {
        if !own.iter().any(|done| matches!(done.action, Action::Request { .. })) {
            return Vec::new();
        }
        let mut keys = Vec::new();
        for switch in SystemControls::of(self.run).board_switches(self.run.session().run(), &self.run.session().plan()) {
            if let Some(Change::Action(Action::Request { operation, .. })) = switch.change {
                keys.push(operation.key);
            }
        }
        keys
    }

    /// The times to which the lesson lets the reader move an action, up to `to_us` or a challenge's earlier time limit.
    fn move_bounds(&self, to_us: u64) -> RangeInclusive<u64> {
        let Some(lesson) = self.run.lesson() else { return 0..=to_us };
        let last_us = if lesson.challenge.is_some() { lesson.end_us.min(to_us) } else { to_us };
        lesson.first_move_us()..=last_us
    }

    /// The actions with these numbers on a branch, if they can move.
    pub(crate) fn movable(&self, branch: BranchId, ids: &[u32]) -> Result<Press, Problem> {
        self.check_can_move()?;
        let Some(press) = Press::find(self.run.session().branch_tree().script_on(branch).to_vec(), ids) else {
            return Err(Problem::new(self.run.lang(), "not-movable", "ids", &[]));
        };
        Ok(Press { switched: self.switched_keys(press.actions()), ..press })
    }

    /// Fails if this run's actions cannot be moved in time. A move plays the run again, which neither a recording nor code
    /// without an engine can do.
    pub(crate) fn check_can_move(&self) -> Result<(), Problem> {
        let lang = self.run.lang();
        if self.run.is_recording() {
            return Err(Problem::of_plan(lang, unchangeable()));
        }
        if self.run.code_waits() {
            return Err(Problem::new(lang, "code-waits", "", &[]));
        }
        Ok(())
    }
}

/// A plan that does not name its presses gets one for each partition that replaces another.
pub(crate) fn guess_repartitions(session: &mut Session) {
    let plan = session.plan();
    for range in repartitions(&plan) {
        let actions = &plan.interventions[range];
        if actions.iter().all(|done| done.press.is_none()) {
            session.edit().join_press(&numbers(actions));
        }
    }
}

/// The actions of a press on the branch with this script, without the cuts that only come back after its heal.
pub(crate) fn own_actions(press: &[Intervention], script: &[Intervention]) -> Vec<Action> {
    let actions = Vec::from_iter(press.iter().map(|done| done.action.clone()));
    without_renewals(&actions, press.first().map_or(0, |first| first.at.at_us), script)
}

fn numbers(actions: &[Intervention]) -> Vec<u32> {
    actions.iter().map(|done| done.n).collect()
}

/// The movable actions at the start of a script that have the same time.
pub(crate) fn movable_together(script: &[Intervention]) -> &[Intervention] {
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

/// A plan that does not name its presses gets one for the simultaneous actions that match one of the lesson's steps.
pub(crate) fn guess_step_presses(session: &mut Session, lesson: &Lesson) {
    let script = session.branch_tree().script_on(session.cursor().branch).to_vec();
    let mut rest = &script[..];
    while !rest.is_empty() {
        let unnamed = movable_together(rest).iter().take_while(|done| done.press.is_none()).count();
        let count = matching_step_length(lesson, &rest[..unnamed], session.whole()).unwrap_or(1);
        let (press, later) = rest.split_at(count);
        if count > 1 {
            session.edit().join_press(&numbers(press));
        }
        rest = later;
    }
}
