//! Moving actions to another time: a preview that replaces the previous one, and the one branch that keeps it.
//!
//! A [`Mover`] makes moves, and [`Moves`] reads them. `movable` lists what can move, `linked` carries moves in links, and `sweep`
//! tries all times of one action.

mod linked;
mod movable;
mod reading;
mod sweep;

pub use movable::MovableRow;
pub use reading::Moves;
pub use sweep::{StretchRow, Sweep, SweepOptions, SweepRow, Sweeper};

use crate::branches::presses::Presses;
use crate::lesson::what_if::{SampleRow, WhatIf, is_on_time};
use crate::playback::Playback;
use crate::run::replica::all_of;
use crate::run::{NodesBefore, SLICE, Spent};
use linked::EarlierMove;
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::{Intervention, Moment};
use netsplit_timeline::moving::Press;
use netsplit_timeline::session::{Place, Trial};
use netsplit_timeline::{BranchId, BranchName};
use netsplit_words as words;
use serde::Serialize;
use std::sync::Arc;

/// The greatest number of events in a scripted run, which is played in one call. A longer lesson never counts as retimed.
const SCRIPTED_EVENTS_MAX: u64 = 200_000;

/// How a move is shown.
#[derive(Clone, Copy, Debug, Default)]
pub struct MoveOptions {
    /// Whether it becomes a new branch, and not only a preview.
    pub is_kept: bool,
    /// If set, the cursor goes to where a sweep judges the moved run: to its lesson's ending or, unless it has exactly the steps'
    /// actions, to this time.
    pub until_us: Option<u64>,
    /// A run that would end after this time is shown and judged there.
    pub limit_us: Option<u64>,
}

/// The result of a move or its preview.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Moved"))]
#[non_exhaustive]
pub struct MovedRow {
    /// The new time: the nearest allowed one.
    pub at_us: u64,
    /// True if the move was kept as a new branch.
    pub branched: bool,
    /// A sentence for each action that no longer applies.
    pub missed: Vec<String>,
    /// The outcome at the cursor, if that has gone to the ending of a moved run.
    pub sample: Option<SampleRow>,
}

/// A preview that is being played. The playback shows the previous run until it is complete.
pub struct PendingMove {
    ticket: Arc<()>,
    record: Move,
    /// `None` if there is nothing to play.
    trial: Option<Trial>,
    /// The moments to which the trial has yet to seek, last first.
    seeks: Vec<Moment>,
    is_kept: bool,
}

/// A move of the press whose first action has the number `n`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Move {
    source: BranchId,
    n: u32,
    was_us: u64,
    at_us: u64,
    /// The number of the source's actions.
    actions: usize,
    /// The cursor on the source.
    cursor: Moment,
    /// Set if the cursor goes to the ending: the time that stands in where the run has none.
    until_us: Option<u64>,
    /// The time at which the cursor stops short of a later ending.
    limit_us: Option<u64>,
}

/// A playback's previewed and kept moves.
#[derive(Default)]
pub(crate) struct MoveState {
    /// Identifies the only [`PendingMove`] that may still complete.
    ticket: Arc<()>,
    preview: Option<Preview>,
    kept: Vec<(BranchId, Move)>,
    /// Those of the opened links, latest first.
    earlier: Vec<EarlierMove>,
    /// True once the scripted run has been played, even if it did not reach its ending.
    has_tried_script: bool,
    /// Tells a sweep whether it is continued in the playback in which it began.
    identity: Arc<()>,
}

/// A move that the playback shows, but has not kept.
struct Preview {
    record: Move,
    /// The branch and the cursor from before the preview.
    origin: Place,
    /// The run's snapshots from before its actions, which meet other states in the preview.
    before: NodesBefore,
}

/// Previews, keeps and undoes moves.
pub struct Mover<'a> {
    pub(crate) playback: &'a mut Playback,
}

impl Mover<'_> {
    /// Pauses, and begins the run in which the actions with these numbers happen at the allowed time nearest to `at_us`.
    /// [`work`](Mover::work) then shows it.
    pub fn begin(&mut self, ids: &[u32], at_us: u64, options: MoveOptions) -> Result<PendingMove, Problem> {
        let MoveOptions { is_kept, until_us, limit_us } = options;
        let source = self.playback.moves().source();
        let press = Presses::of(&self.playback.run).movable(source, ids)?;
        self.playback.settle();
        self.playback.drop_job();
        self.playback.transport.playing = false;
        self.playback.moves.ticket = Arc::default();
        self.load_scripted_run();
        let range = Presses::of(&self.playback.run).move_range(
            &press.script,
            press.indexes.clone(),
            self.playback.moves().horizon_us(),
            &press.switched,
        );
        let at_us = at_us.clamp(*range.start(), *range.end());
        let cursor = self
            .playback
            .moves
            .preview
            .as_ref()
            .map_or(self.playback.run.session().cursor().moment, |preview| preview.origin.moment());
        let record =
            Move { source, n: ids[0], was_us: press.at_us(), at_us, actions: press.script.len(), cursor, until_us, limit_us };
        let is_shown = self.playback.moves.preview.as_ref().is_some_and(|preview| preview.record == record);
        let trial = if is_shown || at_us == record.was_us { None } else { self.trial_of(source, &press, at_us) };
        // A moment counts the events at its time, and that count is only the same before the runs diverge.
        let cursor = if cursor.at_us < at_us.min(record.was_us) { cursor } else { all_of(cursor.at_us) };
        let seeks = vec![cursor, all_of(self.playback.run.session().branch_tree().end_us_on(source))];
        Ok(PendingMove { ticket: Arc::clone(&self.playback.moves.ticket), record, trial, seeks, is_kept })
    }

    /// Prepares a trial: a tentative variant of the branch `source` in which the actions of one button press happen at `at_us`.
    fn trial_of(&mut self, source: BranchId, press: &Press, at_us: u64) -> Option<Trial> {
        let name = BranchName::Acted { action: press.actions()[0].action.clone(), at_us };
        let is_moved = at_us != press.at_us();
        // Starting from the script before this press was first moved brings back a repair that those moves have pushed along.
        let original = if is_moved { self.playback.moves().before_its_moves(source, press) } else { None };
        let mut script = original.as_ref().unwrap_or(press).moved(at_us, self.playback.run.plans().len());
        if is_moved {
            self.restore_scripted_moments(&mut script);
        }
        self.playback.run.session_mut().edit().trial(source, script, name)
    }

    /// If all actions are back at the times of the lesson's steps, returns them to their places among the events of those times.
    fn restore_scripted_moments(&self, script: &mut [Intervention]) {
        let Some(scripted) = self.playback.run.session().lesson().scripted_run() else { return };
        if !scripted.has_actions_of(script) {
            return;
        }
        let are_on_time = script.iter().all(|done| is_on_time(done, &scripted.actions));
        let are_in_order = script.iter().zip(&scripted.actions).all(|(done, step)| done.action == step.action);
        if are_on_time && are_in_order {
            for (done, step) in script.iter_mut().zip(&scripted.actions) {
                done.at = step.at;
            }
        }
    }

    /// Continues a move until the time budget is spent. Returns its row once the playback shows it. Fails with `replaced` after
    /// a later move, a cancellation, or another change of the run.
    pub fn work(&mut self, pending: &mut PendingMove, spent: Spent<'_>) -> Result<Option<MovedRow>, Problem> {
        let Move { source, n, at_us, was_us, until_us, limit_us, .. } = pending.record;
        if !Arc::ptr_eq(&pending.ticket, &self.playback.moves.ticket) {
            return Err(Problem::new(self.playback.run.row_context().lang, "replaced", "", &[]));
        }
        if let Some(trial) = pending.trial.take() {
            let place = self.playback.run.session_mut().edit().visit_trial(trial);
            let is_complete = match until_us {
                Some(until_us) => self.play_to_ending(until_us, limit_us, spent),
                None => self.play_trial(source, &mut pending.seeks, spent),
            };
            pending.trial = self.playback.run.session_mut().edit().leave(place);
            if !is_complete {
                return Ok(None);
            }
        }
        let is_moved = at_us != was_us;
        if let Some(trial) = pending.trial.take() {
            self.show_preview(pending.record, trial);
        } else if !is_moved {
            self.leave_preview(0);
        }
        let sample = if is_moved && until_us.is_some() {
            Some(WhatIf::of(&self.playback.run).sample(n, self.playback.run.row_context().lang))
        } else {
            None
        };
        let row = MovedRow { at_us, branched: pending.is_kept && is_moved, missed: self.newly_missed(source), sample };
        if pending.is_kept {
            self.keep();
        }
        Ok(Some(row))
    }

    /// Shows the completely played trial of a move, in place of the previous preview.
    fn show_preview(&mut self, record: Move, trial: Trial) {
        self.leave_preview(trial.shared());
        self.playback.drop_job();
        let origin = self.playback.run.session_mut().edit().visit_trial(trial);
        self.playback.moves.preview =
            Some(Preview { record, origin, before: self.playback.run.replace_before(NodesBefore::default()) });
        self.playback.run.branch_changed();
    }

    /// Plays the visited trial to its ending, or else to `until_us`. Returns false if the time budget is spent first.
    fn play_to_ending(&mut self, until_us: u64, limit_us: Option<u64>, spent: Spent<'_>) -> bool {
        while !self.playback.run.session_mut().guide().approach_ending(until_us, limit_us.unwrap_or(u64::MAX), SLICE) {
            if spent(self.playback.run.session().cursor().position) {
                return false;
            }
        }
        true
    }

    /// Plays the visited trial as far as its source and to the lesson's ending, and returns to the cursor's time.
    fn play_trial(&mut self, source: BranchId, seeks: &mut Vec<Moment>, spent: Spent<'_>) -> bool {
        loop {
            if !self.playback.run.session().busy() {
                let next = match self.delayed_ending_us(source) {
                    Some(ending_us) => Some(all_of(ending_us)),
                    None => seeks.pop(),
                };
                let Some(moment) = next else { return true };
                self.playback.run.session_mut().seek_moment_begin(moment);
            }
            if self.playback.run.session_mut().slice(SLICE).stop.is_none() && spent(self.playback.run.session().cursor().position)
            {
                return false;
            }
        }
    }

    /// The time of the lesson's ending in the trial being played, if moving an action has delayed it beyond the end of the
    /// branch `source`. The trial plays on to that time, so that a move does not take away an ending that the reader had
    /// reached. `None` until the trial has caught up with `source`, and once it has its ending.
    fn delayed_ending_us(&self, source: BranchId) -> Option<u64> {
        let cursor = self.playback.run.session().cursor();
        let source_end_us = self.playback.run.session().branch_tree().end_us_on(source);
        let has_caught_up = cursor.end_us >= source_end_us;
        let source_reaches_ending = self.playback.run.session().lesson().scripted_run()?.end_us <= source_end_us;
        if !has_caught_up || !source_reaches_ending || self.playback.run.session().lesson().completed_at().is_some() {
            return None;
        }
        let ending_us = self.playback.run.session().lesson().retimed_end_us(cursor.branch)?;
        if ending_us > cursor.end_us { Some(ending_us) } else { None }
    }

    /// A sentence for each action that applies on the source of a move, but not on the current branch.
    fn newly_missed(&self, source: BranchId) -> Vec<String> {
        let lang = self.playback.run.row_context().lang;
        let branch = self.playback.run.session().cursor().branch;
        let mut sentences = Vec::new();
        for done in self.playback.run.interventions() {
            if self.playback.run.session().branch_tree().is_missed_on(branch, done.n)
                && !self.playback.run.session().branch_tree().is_missed_on(source, done.n)
            {
                let action = self.playback.run.labels().action_title(&done.action);
                let at = words::duration(lang, done.at.at_us);
                sentences.push(words::format(lang, "move.missed", &[("action", &action), ("at", &at)]));
            }
        }
        sentences
    }

    /// Ends the preview, and returns to the branch and the cursor from before it.
    pub fn cancel(&mut self) {
        self.playback.moves.ticket = Arc::default();
        if self.playback.moves.preview.is_some() {
            self.leave_preview(0);
        }
    }

    /// Removes the preview and all that was cached for its branch's id. The next branch shares this many events with the source.
    fn leave_preview(&mut self, mut shared: u64) {
        if let Some(preview) = self.playback.moves.preview.take() {
            self.playback.drop_job();
            self.playback.run.replace_before(preview.before);
            shared = self.playback.run.session_mut().edit().leave(preview.origin).map_or(0, |left| left.shared().min(shared));
            self.playback.run.branch_changed();
        }
        if let Some(script) = self.playback.run.run_kind_mut().story_mut() {
            script.last_ending = None;
        }
        self.playback.last_experiment = None;
        self.playback.transport.last_reported = None;
        if let Some(live) = &mut self.playback.space_time {
            live.rewind(shared);
        }
    }

    /// Makes the preview an ordinary branch. Every call that may add a branch does this first.
    pub(crate) fn keep(&mut self) {
        self.playback.moves.ticket = Arc::default();
        let Some(Preview { record, .. }) = self.playback.moves.preview.take() else { return };
        let branch = self.playback.run.session().cursor().branch;
        self.playback.moves.kept.push((branch, record));
        self.playback.last_experiment = None;
    }

    /// Copies the parent's move to the current branch, which is new, as long as no action of that run is gone.
    pub(crate) fn inherit_from(&mut self, parent: BranchId, inherited: &[Intervention]) {
        let branch = self.playback.run.session().cursor().branch;
        let Some(record) = self.playback.moves().kept(parent) else { return };
        let mut moved_run = self.playback.run.session().branch_tree().script_on(record.source).iter().take(record.actions);
        if moved_run.all(|own| inherited.iter().any(|done| done.n == own.n)) {
            self.playback.moves.kept.push((branch, record));
        }
    }

    /// Returns to the source of the move that made this branch; false if there is no such move.
    pub(crate) fn undo(&mut self) -> bool {
        self.keep();
        let Some(Move { source, cursor, until_us, .. }) = self.playback.moves().latest() else { return false };
        let moment = if until_us.is_some() { cursor } else { all_of(self.playback.run.session().cursor().moment.at_us) };
        let is_undone = self.playback.switch_branch(source.0).is_ok();
        self.playback.run.session_mut().seek_moment_begin(moment);
        is_undone
    }

    /// Lets the session recognize a retimed lesson. That costs a replay, so it waits until the run may be one.
    pub(crate) fn recognize_retiming(&mut self) {
        if !self.playback.moves.has_tried_script && self.playback.run.session().lesson().may_be_retimed() {
            self.load_scripted_run();
        }
    }

    /// Plays the lesson as its steps prescribe and gives that run to the session, which needs it to recognize the same actions
    /// at other times. The replay is costly, so it is tried only once, and only when this run has at least as many actions as
    /// the steps.
    fn load_scripted_run(&mut self) {
        if self.playback.moves.has_tried_script {
            return;
        }
        let Some(scenario) = self.playback.run.run_kind().scenario() else { return };
        let scripted_actions: usize = scenario.lesson.steps.iter().map(|step| step.action_count()).sum();
        if scripted_actions == 0 || self.playback.run.interventions().len() < scripted_actions {
            return;
        }
        self.playback.moves.has_tried_script = true;
        if let Ok(scripted) = scenario.performed_within(&self.playback.run.session().plan(), usize::MAX, SCRIPTED_EVENTS_MAX) {
            self.playback.run.session_mut().guide().set_scripted_run(&scripted);
        }
    }
}
