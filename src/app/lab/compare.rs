//! Compares the current branch with another one, which a second cursor keeps at the same time.

use crate::playback::{PausedBy, Playback, TickRow};
use crate::run::{SLICE, Spent};
use netsplit_base::Level;
use netsplit_shared_views::rows::EventRow;
use netsplit_sim::plan::{Action, Intervention};
use netsplit_timeline::{Acted, BranchId, Error, Progress, Stop};
use netsplit_toolkit::fault_log::FaultLog;
use serde::Serialize;

/// The maximum number of slices that the compared branch plays to catch up before a user action: 4,096 events, about 10 ms on a
/// phone.
const NEAR_SLICES: u32 = 64;

/// The compared branch at its own cursor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Compared"))]
pub struct ComparedRow {
    /// The branch's id.
    pub branch: u32,
    /// The display name.
    pub name: String,
    /// True if the branch has caught up with the main cursor's time.
    pub there: bool,
    /// The time that the branch has reached, microseconds.
    pub at_us: u64,
    /// Number of executed events before that time.
    pub event: u64,
    /// The newest story event before that time.
    pub latest: Option<EventRow>,
}

/// The results of acting on both compared branches.
#[derive(Clone, Debug)]
pub struct ActedInBoth {
    /// The result on the current branch.
    pub here: Result<Vec<Acted>, Error>,
    /// The result on the compared branch.
    pub there: Result<Vec<Acted>, Error>,
}

/// The compared branch's own caches. They change places with those of the open run when the cursors do.
#[derive(Default)]
pub(crate) struct ComparedCaches {
    interventions: Vec<Intervention>,
    fault_log: Option<FaultLog>,
}

/// Keeps a second branch at the time of the cursor, and reads or changes it there.
pub struct Comparison<'a> {
    pub(crate) playback: &'a mut Playback,
}

impl Comparison<'_> {
    /// Starts a comparison with another branch, or ends it. That branch gets a second cursor, which follows the main one.
    pub fn set(&mut self, branch: Option<u32>) -> Result<(), Error> {
        self.playback.mover().keep();
        self.playback.run.session_mut().comparer().compare(branch.map(BranchId))?;
        self.playback.compared = ComparedCaches::default();
        if self.swap_cursors() {
            self.playback.run.branch_changed();
            self.swap_cursors();
        }
        Ok(())
    }

    /// The compared branch at its own cursor.
    pub fn row(&mut self) -> Option<ComparedRow> {
        let branch = self.playback.run.session().compared()?;
        let there = self.playback.run.session().second_cursor().follows();
        let at_us = self.playback.run.session().second_cursor().followed_us();
        let (event, latest) = self.on_other(|lab| {
            let latest = lab.run().event_log().recent(Level::Story, 1).pop();
            (lab.run().session().cursor().position, latest)
        })?;
        Some(ComparedRow { branch: branch.0, name: self.playback.run.branch_list().name(branch), there, at_us, event, latest })
    }

    /// Calls `read` with the compared branch as the current one. `None` without a comparison.
    pub fn on_other<T>(&mut self, read: impl FnOnce(&mut Playback) -> T) -> Option<T> {
        if !self.swap_cursors() {
            return None;
        }
        let read = read(self.playback);
        self.swap_cursors();
        Some(read)
    }

    fn swap_cursors(&mut self) -> bool {
        let changed = self.playback.run.session_mut().comparer().change_places();
        if changed {
            self.swap_branch_caches();
        }
        changed
    }

    /// Keeps each branch's script and fault log with it when the current and the compared branch change places.
    pub(crate) fn swap_branch_caches(&mut self) {
        self.playback.run.swap_caches(&mut self.playback.compared.interventions, &mut self.playback.compared.fault_log);
    }

    /// Advances the compared branch to the main cursor's time, until the time budget is spent.
    pub(crate) fn advance(&mut self, row: &mut TickRow, spent: Spent<'_>) {
        row.moved |= !self.playback.run.session().second_cursor().follows();
        while self.playback.run.session().compared().is_some() {
            let Progress { events, stop } = self.playback.run.session_mut().comparer().follow(SLICE);
            row.moved |= events > 0;
            match stop {
                Some(Stop::Violation) if self.playback.transport.playing => {
                    self.playback.transport.playing = false;
                    row.paused_by = Some(PausedBy::Violation);
                    row.paused_there = true;
                }
                Some(Stop::Goal(_) | Stop::Violation) => {}
                Some(_) => return,
                None => {}
            }
            if spent(self.playback.run.session().cursor().position) {
                row.behind = true;
                return;
            }
        }
    }

    /// Advances the compared branch to the main cursor's time, so that a user action reaches both branches at the same moment.
    /// Fails with `Error::Behind` if that takes more than `NEAR_SLICES` slices; later ticks then finish catching up.
    pub(crate) fn catch_up(&mut self) -> Result<(), Error> {
        let mut slices = 0;
        self.advance(&mut TickRow::default(), &mut |_| {
            slices += 1;
            slices == NEAR_SLICES
        });
        if self.playback.run.session().second_cursor().follows() { Ok(()) } else { Err(Error::Behind) }
    }

    /// Applies actions at the cursor on both compared branches. An action refused on one branch still applies to the other. Fails
    /// and changes nothing while the compared branch is far behind.
    pub fn act_in_both(&mut self, actions: Vec<Action>) -> Result<ActedInBoth, Error> {
        self.playback.settle();
        self.catch_up()?;
        self.playback.halt();
        let here = self.playback.act_all(actions.clone());
        let there = self.on_other(|lab| lab.act_all(actions));
        let there = there.unwrap_or(Err(Error::NothingToUndo));
        Ok(ActedInBoth { here, there })
    }

    /// Undoes on the compared branch the actions that were undone on the current one.
    pub(crate) fn undo(&mut self, undone: &[Intervention]) {
        if self.playback.run.session().compared().is_some()
            && self.playback.run.session_mut().comparer().undo_there(undone)
            && self.swap_cursors()
        {
            self.playback.run.branch_changed();
            self.swap_cursors();
        }
    }

    /// Calls `read` with the cursor at the end of a branch, then restores the cursor.
    pub fn glance<T>(&mut self, branch: u32, read: impl FnOnce(&mut Playback) -> T) -> Result<T, Error> {
        let saved = self.playback.run.session_mut().look_at_end(BranchId(branch))?;
        let playing = std::mem::take(&mut self.playback.transport.playing);
        let (mut interventions, mut fault_log) = (Vec::new(), None);
        self.playback.run.swap_caches(&mut interventions, &mut fault_log);
        self.playback.run.branch_changed();
        let seen = read(self.playback);
        self.playback.run.session_mut().look_back(saved);
        self.playback.run.swap_caches(&mut interventions, &mut fault_log);
        self.playback.transport.playing = playing;
        Ok(seen)
    }
}
