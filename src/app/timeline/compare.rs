//! Comparing two branches with a second cursor that keeps to the time of the first, and peeking at other branches.
//!
//! One cursor is *here*: all of the session's methods apply to it. The other cursor follows it.

use super::branch::{Branch, BranchId, BranchName, Divergence};
use super::session::{BranchCursor, Error, Job, Progress, Session, Stop, Target};
use netsplit_sim::plan::Intervention;
use netsplit_sim::trace::Event;

/// Maximum number of events played for a graft: about a second of work.
const GRAFT_EVENTS_MAX: u64 = 2_000_000;

/// A branch that is on its way into the tree: see [`Session::graft_begin`].
pub struct Graft {
    script: Vec<Intervention>,
    name: Option<BranchName>,
    /// The script of the branch that it leaves, as it was when that was looked at.
    ours: Vec<Intervention>,
    /// Length of the common prefix of both scripts.
    common: usize,
    /// Advances to the point where the scripts diverge.
    place: BranchCursor,
    events: u64,
}

impl Session {
    /// Sets or clears the branch to compare with. The second cursor has caught up once [`follow`](Session::follow) reports so.
    pub fn compare(&mut self, branch: Option<BranchId>) -> Result<(), Error> {
        self.there = match branch {
            None => None,
            Some(branch) => {
                self.tree.get(branch).ok_or(Error::NoSuchBranch(branch))?;
                let mut place = self.place_on(branch, self.target_on(branch, u64::MAX))?;
                std::mem::swap(&mut self.here, &mut place);
                self.drop_job();
                std::mem::swap(&mut self.here, &mut place);
                Some(place)
            }
        };
        Ok(())
    }

    /// The compared branch.
    pub fn compared(&self) -> Option<BranchId> {
        self.there.as_ref().map(|place| place.branch)
    }

    /// Exchanges the two cursors, if there are two: what was *there* is *here*.
    pub fn change_places(&mut self) -> bool {
        let Some(there) = &mut self.there else { return false };
        std::mem::swap(&mut self.here, there);
        true
    }

    /// True if the second cursor is at the first one's time, or if there is none.
    pub fn follows(&self) -> bool {
        self.there.as_ref().is_none_or(|there| {
            let target = self.target_on(there.branch, u64::MAX);
            let (ours, theirs) = (self.here.player.moment(), there.player.moment());
            let script = &self.tree.branch(there.branch).script;
            // A run with no pending events never reaches that time and does not need to.
            let quiet = || there.player.next_us(script).is_none() && theirs.at_us <= ours.at_us;
            (target.is_ahead_of(&there.player) && !target.wants_step(&there.player, script) && theirs.at_us == ours.at_us)
                || quiet()
        })
    }

    /// The time to which the second cursor has been followed, microseconds: also while it seeks, and stands where it was.
    pub fn followed_us(&self) -> u64 {
        self.there.as_ref().map_or(0, |there| match &there.job {
            Some(Job::Seek { worker, .. }) => worker.moment().at_us,
            _ => there.player.moment().at_us,
        })
    }

    /// Brings the second cursor to the time of the first, where need be by playing its branch further: at most `budget` executed
    /// events. `Violation` if a property was violated there on the way: then the next call goes on.
    pub fn follow(&mut self, budget: u64) -> Progress {
        let reached = |events| Progress { events, stop: Some(Stop::Reached) };
        let Some(branch) = self.compared() else { return reached(0) };
        let target = self.target_on(branch, u64::MAX);
        let (at_us, fraction_ppm) = (self.here.player.moment().at_us, self.here.fraction_ppm);
        if self.follows() {
            if let Some(there) = &mut self.there {
                there.fraction_ppm = fraction_ppm;
            }
            return reached(0);
        }
        self.change_places();
        let progress = match &self.here.job {
            Some(Job::Seek { target: known, .. }) if *known == target => self.slice(budget),
            // Playing gets somewhere with every slice, also if the first cursor never waits.
            _ if target == Target::time(at_us) && target.is_ahead_of(&self.here.player) => {
                self.drop_job();
                self.play_slice(at_us, budget, false)
            }
            _ => {
                self.begin_seek(target);
                self.slice(budget)
            }
        };
        self.here.fraction_ppm = fraction_ppm;
        self.change_places();
        progress
    }

    /// Where the longer of two branches, which are equal as far as both were played, has an event that the shorter one lacks: the
    /// shorter one was played past its time, or it is an action that only the longer one has.
    pub(super) fn lacked(&mut self, a: BranchId, b: BranchId) -> Option<Divergence> {
        let (longer, shorter) = if self.tree.end(a) > self.tree.end(b) { (a, b) } else { (b, a) };
        let (position, event) = self.passed(longer, shorter).or_else(|| self.own_action(longer, shorter))?;
        let of = |branch| (branch == longer).then_some(event);
        Some(Divergence { position, at_us: event.at_us, a: of(a), b: of(b) })
    }

    /// The longer branch's next event, if the shorter one was played past its time.
    fn passed(&mut self, longer: BranchId, shorter: BranchId) -> Option<(u64, Event)> {
        let position = self.tree.end(shorter);
        let event = self.recalled(longer, position)?;
        let end = self.tree.player_at(shorter, position)?;
        let Branch { script, end_us, .. } = self.tree.branch(shorter);
        (*end_us >= event.at_us && end.next_us(script).is_none_or(|next_us| next_us > event.at_us)).then_some((position, event))
    }

    /// The first action that only the longer branch has taken, unless the shorter one has one of its own to take before that.
    fn own_action(&mut self, longer: BranchId, shorter: BranchId) -> Option<(u64, Event)> {
        let (Branch { script, done, missed, .. }, other) = (self.tree.branch(longer), &self.tree.branch(shorter).script);
        let common = script.iter().zip(other).take_while(|(ours, theirs)| ours == theirs).count();
        let was_taken = |action: &Intervention| missed.iter().all(|missed| missed.n != action.n);
        let (action, &position) = script.iter().zip(done).skip(common).find(|(action, _)| was_taken(action))?;
        if other.get(common).is_some_and(|own| own.at < action.at) || position < self.tree.end(shorter) {
            return None;
        }
        Some((position, self.recalled(longer, position)?))
    }

    fn recalled(&mut self, branch: BranchId, index: u64) -> Option<Event> {
        self.tree.recall(branch, index..index + 1);
        self.tree.event(branch, index).copied()
    }

    /// Starts a new branch with this script of interventions. It forks from the current branch where their scripts first differ,
    /// and [`graft_slice`](Session::graft_slice) plays up to that point. Neither cursor moves.
    pub fn graft_begin(&self, script: Vec<Intervention>, name: Option<BranchName>) -> Result<Graft, Error> {
        let current = self.here.branch;
        let ours = self.tree.branch(current).script.clone();
        let common = ours.iter().zip(&script).take_while(|(a, b)| a == b).count();
        let parting = [ours.get(common), script.get(common)].into_iter().flatten().map(|done| done.at).min();
        let place = self.place_on(current, Target::Moment(parting.unwrap_or(self.here.player.moment())))?;
        Ok(Graft { script, name, ours, common, place, events: 0 })
    }

    /// Continues a graft for at most `budget` events. Returns the branch once it exists, and fails if the fork is too far away.
    pub fn graft_slice(&mut self, graft: &mut Graft, budget: u64) -> Result<Option<BranchId>, Error> {
        let parent = graft.place.branch;
        if self.tree.branch(parent).script != graft.ours {
            // Something was done there meanwhile.
            let saved = std::mem::replace(&mut self.here, graft.place.clone());
            let anew = self.graft_begin(std::mem::take(&mut graft.script), graft.name.take());
            self.here = saved;
            *graft = Graft { events: graft.events, ..anew? };
        }
        std::mem::swap(&mut self.here, &mut graft.place);
        let Progress { events, stop } = self.slice(budget.min(GRAFT_EVENTS_MAX));
        std::mem::swap(&mut self.here, &mut graft.place);
        graft.events += events;
        let player = &graft.place.player;
        if stop.is_none() {
            return if graft.events < GRAFT_EVENTS_MAX { Ok(None) } else { Err(Error::NotPlayed(player.position())) };
        }
        let player = self.carry_less(player.clone(), graft.common);
        let name = graft.name.take().unwrap_or_else(|| self.name_of_graft(player.moment().at_us));
        Ok(Some(self.tree.add(parent, &player, name, std::mem::take(&mut graft.script))))
    }

    /// A link says what its branch is called, unless that is the original: which may be the one that comes, and not the open one.
    fn name_of_graft(&self, at_us: u64) -> BranchName {
        let original = self.tree.branches.iter().any(|branch| branch.name == BranchName::Original);
        if original { BranchName::Forked { at_us } } else { BranchName::Original }
    }

    /// Repeats an undo on the compared branch, if the undone actions before the cursor were the last ones there too.
    pub fn undo_there(&mut self, undone: &[Intervention]) -> bool {
        if !self.change_places() {
            return false;
        }
        let script = &self.tree.branch(self.here.branch).script;
        let last = self.here.player.next_intervention().min(script.len());
        let same = |(a, b): (&Intervention, &Intervention)| (a.at.at_us, &a.action) == (b.at.at_us, &b.action);
        let undone = &undone[..undone.partition_point(|done| done.at.at_us <= self.here.player.moment().at_us)];
        let end = script.len();
        let first = last.checked_sub(undone.len()).filter(|first| script[*first..last].iter().zip(undone).all(same));
        let done = !undone.is_empty() && first.is_some_and(|first| self.undo_range(first..end).is_ok());
        // The cursor there follows the one here, whenever that arrives.
        self.drop_job();
        self.change_places();
        done
    }

    /// Moves the cursor to the end of a branch, until [`look_back`](Session::look_back) restores it.
    pub fn look_at_end(&mut self, branch: BranchId) -> Result<SavedCursors, Error> {
        let end_us = self.tree.get(branch).ok_or(Error::NoSuchBranch(branch))?.end_us;
        let end = self.place_on(branch, Target::time(end_us))?;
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
