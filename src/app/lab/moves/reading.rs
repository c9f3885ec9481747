//! Reads the previewed move, and the moves that made the branches.

use super::{Move, MoveState};
use crate::branches::presses::Presses;
use crate::lesson::what_if::is_on_time;
use crate::run::OpenRun;
use netsplit_timeline::BranchId;
use netsplit_timeline::moving::Press;

/// The moves of a run, for reading. A [`Mover`](super::Mover) makes them.
pub struct Moves<'a> {
    pub(crate) run: &'a OpenRun,
    pub(crate) state: &'a MoveState,
}

impl Moves<'_> {
    /// The latest shift of an action in time: the previewed one, or else the one that made the current branch. `None` once the
    /// reader has acted again, because the run's ending is then not that shift's result.
    pub(crate) fn latest(&self) -> Option<Move> {
        let latest = match &self.state.preview {
            Some(preview) => preview.record,
            None => self.kept(self.run.session().cursor().branch)?,
        };
        if latest.actions == self.run.interventions().len() { Some(latest) } else { None }
    }

    /// The branch that the preview replaces, or else the current one.
    pub(crate) fn source(&self) -> BranchId {
        self.state.preview.as_ref().map_or(self.run.session().cursor().branch, |preview| preview.origin.branch())
    }

    /// The furthest time played, microseconds. A preview does not change it, so that time axes hold still.
    pub(crate) fn shown_end_us(&self) -> u64 {
        self.run.session().branch_tree().end_us_on(self.source())
    }

    pub(crate) fn is_previewing(&self) -> bool {
        self.state.preview.is_some()
    }

    pub(super) fn kept(&self, branch: BranchId) -> Option<Move> {
        self.state.kept.iter().find(|(own, _)| *own == branch).map(|(_, record)| *record)
    }

    /// A press as it was before the series of its own moves that made a branch. A repair that it has pushed thus comes back.
    pub(super) fn before_its_moves(&self, mut branch: BranchId, press: &Press) -> Option<Press> {
        let ids: Vec<u32> = press.actions().iter().map(|done| done.n).collect();
        while let Some(record) = self.kept(branch)
            && record.n == ids[0]
            && record.actions == press.script.len()
        {
            branch = record.source;
        }
        let original = Presses::of(self.run).movable(branch, &ids).ok()?;
        let moved = original.moved(press.at_us(), self.run.plans().len());
        let is_same_run = moved.len() == press.script.len() && moved.iter().all(|done| is_on_time(done, &press.script));
        is_same_run.then_some(original)
    }

    /// The number and the earlier time of the action whose move Undo would take back.
    pub(crate) fn to_undo(&self) -> Option<(u32, u64)> {
        if let Some(latest) = self.latest() {
            return Some((latest.n, latest.was_us));
        }
        let unmoved = self.state.earlier[self.earlier()?].unmoved()?;
        Some((unmoved.n, unmoved.at.at_us))
    }

    /// The plan's end, or the end of what was played if that is later.
    pub(crate) fn horizon_us(&self) -> u64 {
        let planned_us = self.run.run_kind().scenario().map_or(0, |scenario| scenario.lesson.end_us);
        planned_us.max(self.run.session().branch_tree().end_us_on(self.source()))
    }
}
