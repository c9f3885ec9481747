//! Grafts: branches that are made from a script, such as that of a link.

use super::editor::carry_less;
use super::{BranchCursor, BranchEditor, BranchTree, Error, Progress, Target};
use crate::branch::{BranchId, BranchName};
use netsplit_sim::plan::Intervention;

/// Maximum number of events played for a graft: about a second of work.
const GRAFT_EVENTS_MAX: u64 = 2_000_000;

/// A branch that is on its way into the tree: see [`BranchTree::graft_begin`].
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

impl BranchTree<'_> {
    /// Starts a new branch with this script of interventions. It forks from the current branch where their scripts first differ,
    /// and [`graft_slice`](BranchEditor::graft_slice) plays up to that point. Neither cursor moves.
    pub fn graft_begin(self, script: Vec<Intervention>, name: Option<BranchName>) -> Result<Graft, Error> {
        let current = self.here.branch;
        let ours = self.tree.branch(current).script.clone();
        let common = ours.iter().zip(&script).take_while(|(a, b)| a == b).count();
        let parting = [ours.get(common), script.get(common)].into_iter().flatten().map(|done| done.at).min();
        let place = self.place_on(current, Target::Moment(parting.unwrap_or(self.here.player.moment())))?;
        Ok(Graft { script, name, ours, common, place, events: 0 })
    }
}

impl BranchEditor<'_> {
    /// Continues a graft for at most `budget` events. Returns the branch once it exists, and fails if the fork is too far away.
    pub fn graft_slice(&mut self, graft: &mut Graft, budget: u64) -> Result<Option<BranchId>, Error> {
        let parent = graft.place.branch;
        if self.session.tree.branch(parent).script != graft.ours {
            // Something was done there meanwhile.
            let saved = std::mem::replace(&mut self.session.here, graft.place.clone());
            let anew = self.session.branch_tree().graft_begin(std::mem::take(&mut graft.script), graft.name.take());
            self.session.here = saved;
            *graft = Graft { events: graft.events, ..anew? };
        }
        std::mem::swap(&mut self.session.here, &mut graft.place);
        let Progress { events, stop } = self.session.slice(budget.min(GRAFT_EVENTS_MAX));
        std::mem::swap(&mut self.session.here, &mut graft.place);
        graft.events += events;
        let player = &graft.place.player;
        if stop.is_none() {
            return if graft.events < GRAFT_EVENTS_MAX { Ok(None) } else { Err(Error::NotPlayed(player.position())) };
        }
        let player = carry_less(player.clone(), graft.common);
        let name = graft.name.take().unwrap_or_else(|| self.name_of_graft(player.moment().at_us));
        Ok(Some(self.session.tree.add(parent, &player, name, std::mem::take(&mut graft.script))))
    }

    /// A link says what its branch is called, unless that is the original: which may be the one that comes, and not the open one.
    fn name_of_graft(&self, at_us: u64) -> BranchName {
        let original = self.session.tree.branches.iter().any(|branch| branch.name == BranchName::Original);
        if original { BranchName::Forked { at_us } } else { BranchName::Original }
    }
}
