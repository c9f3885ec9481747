//! Moves in links. A link has only one branch, so it notes where the actions were, and Undo makes that branch again.

use super::{Mover, Moves};
use crate::run::NodesBefore;
use crate::run::replica::all_of;
use netsplit_base::sorted;
use netsplit_share::link::{Link, LinkedMove};
use netsplit_sim::plan::Intervention;
use netsplit_timeline::BranchName;

/// The number of moves that a link can take back.
const LINKED_MAX: usize = 8;

/// A move that came with a link.
pub(super) struct EarlierMove {
    /// The number of the moved press's first action.
    n: u32,
    before: Vec<Intervention>,
    after: Vec<Intervention>,
}

impl EarlierMove {
    /// The moved press's first action, at its earlier time.
    pub(super) fn unmoved(&self) -> Option<&Intervention> {
        self.before.iter().find(|done| done.n == self.n)
    }
}

impl Moves<'_> {
    /// The moves that made the current branch, latest first, as a link has them.
    pub(crate) fn linked(&self) -> Vec<LinkedMove> {
        let mut moves = Vec::new();
        let mut branch = self.run.session().cursor().branch;
        let mut script = self.run.interventions();
        while let Some(record) = self.kept(branch) {
            let Some(before) = self.run.session().branch_tree().script_on(record.source).get(..record.actions) else { break };
            moves.push(linked(record.n, before, script));
            script = before;
            branch = record.source;
        }
        for earlier in &self.state.earlier {
            if script.starts_with(&earlier.after) {
                moves.push(linked(earlier.n, &earlier.before, script));
                script = &earlier.before;
            }
        }
        moves.truncate(LINKED_MAX);
        moves
    }

    /// The index of the link's move that Undo would take back.
    pub(super) fn earlier(&self) -> Option<usize> {
        self.state.earlier.iter().position(|earlier| earlier.after == self.run.interventions() && earlier.unmoved().is_some())
    }
}

impl Mover<'_> {
    /// Lets Undo take back the moves of a link whose actions this run has, or is about to get as a branch.
    pub fn learn(&mut self, link: &Link) {
        let mut script = link.plan.interventions.clone();
        for LinkedMove { n, actions, before } in link.moves.iter().take(LINKED_MAX) {
            script.truncate(*actions);
            let after = script.clone();
            for done in &mut script {
                if let Some((_, at)) = before.iter().find(|(n, _)| *n == done.n) {
                    done.at = *at;
                }
            }
            sorted::sort_by(&mut script, |a, b| a.at.cmp(&b.at));
            self.playback.moves.earlier.push(EarlierMove { n: *n, before: script.clone(), after });
        }
    }

    /// Begins a seek on the branch from before a link's move; false if there is no such move.
    pub(crate) fn undo_earlier(&mut self) -> bool {
        let Some(index) = self.playback.moves().earlier() else { return false };
        let earlier = self.playback.moves.earlier.remove(index);
        self.playback.halt();
        let cursor = self.playback.run.session().cursor();
        // A reload brings back all branches.
        let session = self.playback.run.session();
        if let Some(source) =
            session.branch_tree().branch_ids().find(|branch| session.branch_tree().script_on(*branch) == earlier.before)
        {
            let _ = self.playback.switch_branch(source.0);
        } else {
            let Some(first) = earlier.unmoved() else { return false };
            let name = BranchName::Acted { action: first.action.clone(), at_us: first.at.at_us };
            let Some(trial) = self.playback.run.session_mut().edit().trial(cursor.branch, earlier.before, name) else {
                return false;
            };
            self.leave_preview(trial.shared());
            self.playback.run.session_mut().edit().visit_trial(trial);
            self.playback.run.replace_before(NodesBefore::default());
            self.playback.run.branch_changed();
            // The time bar keeps its length, and so the flags after the cursor.
            self.playback.run.session_mut().seek_time(cursor.end_us);
        }
        self.playback.run.session_mut().seek_moment_begin(all_of(cursor.moment.at_us));
        true
    }
}

fn linked(n: u32, before: &[Intervention], after: &[Intervention]) -> LinkedMove {
    let shifted = before.iter().filter(|done| !after.contains(done));
    LinkedMove { n, actions: before.len(), before: shifted.map(|done| (done.n, done.at)).collect() }
}
