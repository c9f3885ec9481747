//! Comparing two branches with a second cursor that keeps to the time of the first, and peeking at other branches.
//!
//! One cursor is *here*: all of the session's methods apply to it. The other cursor follows it.

use crate::branch::{Branch, BranchId, Divergence, Tree};
use crate::session::{BranchCursor, BranchTree, Error, Job, Progress, Session, Stop, Target};
use netsplit_sim::plan::Intervention;
use netsplit_sim::trace::Event;

/// The cursor on the compared branch, if there is one. It follows the time of the session's own cursor.
#[derive(Clone, Copy)]
pub struct SecondCursor<'a> {
    pub(crate) tree: &'a Tree,
    pub(crate) here: &'a BranchCursor,
    pub(crate) there: Option<&'a BranchCursor>,
}

/// Compares branches: it finds where two diverge, and moves the second cursor along the compared one.
pub struct Comparer<'a> {
    pub(crate) session: &'a mut Session,
}

impl Comparer<'_> {
    /// Where two branches first differ; `None` if they are equal as far as both were played. An event on one branch also counts
    /// as a difference if the other was played past its time without it, and so does an action that only one has taken.
    pub fn divergence(&mut self, a: BranchId, b: BranchId) -> Result<Option<Divergence>, Error> {
        for branch in [a, b] {
            self.session.tree.get(branch).ok_or(Error::NoSuchBranch(branch))?;
        }
        Ok(self.session.tree.divergence(a, b).or_else(|| self.lacked(a, b)))
    }

    /// Sets or clears the branch to compare with. The second cursor has caught up once [`follow`](Comparer::follow) reports so.
    pub fn compare(&mut self, branch: Option<BranchId>) -> Result<(), Error> {
        self.session.there = match branch {
            None => None,
            Some(branch) => {
                self.session.tree.get(branch).ok_or(Error::NoSuchBranch(branch))?;
                let mut place =
                    self.session.branch_tree().place_on(branch, self.session.branch_tree().target_on(branch, u64::MAX))?;
                std::mem::swap(&mut self.session.here, &mut place);
                self.session.drop_job();
                std::mem::swap(&mut self.session.here, &mut place);
                Some(place)
            }
        };
        Ok(())
    }

    /// Exchanges the two cursors, if there are two: what was *there* is *here*.
    pub fn change_places(&mut self) -> bool {
        let Some(there) = &mut self.session.there else { return false };
        std::mem::swap(&mut self.session.here, there);
        true
    }

    /// Brings the second cursor to the time of the first, where need be by playing its branch further: at most `budget` executed
    /// events. `Violation` if a property was violated there on the way: then the next call goes on.
    pub fn follow(&mut self, budget: u64) -> Progress {
        let reached = |events| Progress { events, stop: Some(Stop::Reached) };
        let Some(branch) = self.session.compared() else { return reached(0) };
        let target = self.session.branch_tree().target_on(branch, u64::MAX);
        let (at_us, fraction_ppm) = (self.session.here.player.moment().at_us, self.session.here.fraction_ppm);
        if self.session.second_cursor().follows() {
            if let Some(there) = &mut self.session.there {
                there.fraction_ppm = fraction_ppm;
            }
            return reached(0);
        }
        self.change_places();
        let progress = match &self.session.here.job {
            Some(Job::Seek { target: known, .. }) if *known == target => self.session.slice(budget),
            // Playing gets somewhere with every slice, also if the first cursor never waits.
            _ if target == Target::time(at_us) && target.is_ahead_of(&self.session.here.player) => {
                self.session.drop_job();
                self.session.play_slice(at_us, budget, false)
            }
            _ => {
                self.session.begin_seek(target);
                self.session.slice(budget)
            }
        };
        self.session.here.fraction_ppm = fraction_ppm;
        self.change_places();
        progress
    }

    /// Where the longer of two branches, which are equal as far as both were played, has an event that the shorter one lacks: the
    /// shorter one was played past its time, or it is an action that only the longer one has.
    pub(super) fn lacked(&mut self, a: BranchId, b: BranchId) -> Option<Divergence> {
        let (longer, shorter) = if self.session.tree.end(a) > self.session.tree.end(b) { (a, b) } else { (b, a) };
        let (position, event) = self.passed(longer, shorter).or_else(|| self.own_action(longer, shorter))?;
        let of = |branch| (branch == longer).then_some(event);
        Some(Divergence { position, at_us: event.at_us, a: of(a), b: of(b) })
    }

    /// The longer branch's next event, if the shorter one was played past its time.
    fn passed(&mut self, longer: BranchId, shorter: BranchId) -> Option<(u64, Event)> {
        let position = self.session.tree.end(shorter);
        let event = self.recalled(longer, position)?;
        let end = self.session.tree.player_at(shorter, position)?;
        let Branch { script, end_us, .. } = self.session.tree.branch(shorter);
        (*end_us >= event.at_us && end.next_us(script).is_none_or(|next_us| next_us > event.at_us)).then_some((position, event))
    }

    /// The first action that only the longer branch has taken, unless the shorter one has one of its own to take before that.
    fn own_action(&mut self, longer: BranchId, shorter: BranchId) -> Option<(u64, Event)> {
        let (Branch { script, done, missed, .. }, other) =
            (self.session.tree.branch(longer), &self.session.tree.branch(shorter).script);
        let common = script.iter().zip(other).take_while(|(ours, theirs)| ours == theirs).count();
        let was_taken = |action: &Intervention| missed.iter().all(|missed| missed.n != action.n);
        let (action, &position) = script.iter().zip(done).skip(common).find(|(action, _)| was_taken(action))?;
        if other.get(common).is_some_and(|own| own.at < action.at) || position < self.session.tree.end(shorter) {
            return None;
        }
        Some((position, self.recalled(longer, position)?))
    }

    fn recalled(&mut self, branch: BranchId, index: u64) -> Option<Event> {
        self.session.tree.recall(branch, index..index + 1);
        self.session.tree.event(branch, index).copied()
    }

    /// Repeats an undo on the compared branch, if the undone actions before the cursor were the last ones there too.
    pub fn undo_there(&mut self, undone: &[Intervention]) -> bool {
        if !self.change_places() {
            return false;
        }
        let script = &self.session.tree.branch(self.session.here.branch).script;
        let last = self.session.here.player.next_intervention().min(script.len());
        let same = |(a, b): (&Intervention, &Intervention)| (a.at.at_us, &a.action) == (b.at.at_us, &b.action);
        let undone = &undone[..undone.partition_point(|done| done.at.at_us <= self.session.here.player.moment().at_us)];
        let end = script.len();
        let first = last.checked_sub(undone.len()).filter(|first| script[*first..last].iter().zip(undone).all(same));
        let done = !undone.is_empty() && first.is_some_and(|first| self.session.edit().undo_range(first..end).is_ok());
        // The cursor there follows the one here, whenever that arrives.
        self.session.drop_job();
        self.change_places();
        done
    }
}

impl SecondCursor<'_> {
    /// True if the second cursor is at the first one's time, or if there is none.
    pub fn follows(self) -> bool {
        self.there.is_none_or(|there| {
            let branches = BranchTree { tree: self.tree, here: self.here };
            let target = branches.target_on(there.branch, u64::MAX);
            let (ours, theirs) = (self.here.player.moment(), there.player.moment());
            let script = &self.tree.branch(there.branch).script;
            // A run with no pending events never reaches that time and does not need to.
            let quiet = || there.player.next_us(script).is_none() && theirs.at_us <= ours.at_us;
            (target.is_ahead_of(&there.player) && !target.wants_step(&there.player, script) && theirs.at_us == ours.at_us)
                || quiet()
        })
    }

    /// The time to which the second cursor has been followed, microseconds: also while it seeks, and stands where it was.
    pub fn followed_us(self) -> u64 {
        self.there.map_or(0, |there| match &there.job {
            Some(Job::Seek { worker, .. }) => worker.moment().at_us,
            _ => there.player.moment().at_us,
        })
    }
}

impl Session {
    /// The compared branch.
    pub fn compared(&self) -> Option<BranchId> {
        self.there.as_ref().map(|place| place.branch)
    }

    /// Moves the cursor to the end of a branch, until [`look_back`](Session::look_back) restores it.
    pub fn look_at_end(&mut self, branch: BranchId) -> Result<SavedCursors, Error> {
        let end_us = self.tree.get(branch).ok_or(Error::NoSuchBranch(branch))?.end_us;
        let end = self.branch_tree().place_on(branch, Target::time(end_us))?;
        let saved = SavedCursors { here: std::mem::replace(&mut self.here, end), there: self.there.take() };
        self.finish();
        Ok(saved)
    }

    /// Restores both cursors and their jobs.
    pub fn look_back(&mut self, saved: SavedCursors) {
        self.here = saved.here;
        self.there = saved.there;
    }
}

/// The cursors as they were before [`Session::look_at_end`].
pub struct SavedCursors {
    here: BranchCursor,
    there: Option<BranchCursor>,
}
