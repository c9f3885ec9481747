//! Trials: branches that are in the tree only while they are played or shown, and leave nothing behind.

use super::{BranchCursor, BranchEditor, Target};
use crate::branch::{Branch, BranchId, BranchName, Detached};
use crate::player::Player;
use netsplit_sim::plan::{Intervention, Moment};
use netsplit_sim::trace::NoTrace;
use std::mem::swap;

/// A branch outside the tree, with a cursor of its own.
pub struct Trial {
    detached: Detached,
    place: Place,
}

/// The place to which [`BranchEditor::leave`] returns. Dropping it keeps the trial as an ordinary branch.
pub struct Place {
    cursor: BranchCursor,
    furthest: Option<(BranchId, Player)>,
}

impl Trial {
    /// The number of events that it shares with its source.
    pub fn shared(&self) -> u64 {
        self.detached.branch.from
    }
}

impl Place {
    pub fn branch(&self) -> BranchId {
        self.cursor.branch
    }

    pub fn moment(&self) -> Moment {
        self.cursor.player.moment()
    }
}

impl BranchEditor<'_> {
    /// A trial of a script. It forks from `source` where their scripts first differ, or at the end of what was played there.
    pub fn trial(&mut self, source: BranchId, script: Vec<Intervention>, name: BranchName) -> Option<Trial> {
        let Branch { script: ours, end_us, .. } = self.session.tree.get(source)?;
        let common = ours.iter().zip(&script).take_while(|(a, b)| a == b).count();
        let parting = [ours.get(common), script.get(common)].into_iter().flatten().map(|done| done.at).min();
        let played = Moment { at_us: *end_us, executed: u32::MAX };
        let parting = parting.map_or(played, |parting| parting.min(played));
        let is_shared = |player: &Player| player.moment() <= parting && player.next_intervention() <= common;
        let mut player = self.session.tree.checkpoint(source, is_shared)?.clone();
        while player.position() < self.session.tree.end(source) && Target::Moment(parting).wants_step(&player, &ours[..common]) {
            player.step(&ours[..common], &mut NoTrace);
        }
        player.advance_to(parting.at_us, &ours[..common]);
        let id = self.session.tree.add(source, &player, name, script);
        Some(Trial { detached: self.session.tree.pop()?, place: Place { cursor: BranchCursor::new(id, player), furthest: None } })
    }

    /// Makes a trial the last and current branch. No branch may be added until it is left or kept.
    pub fn visit_trial(&mut self, Trial { detached, mut place }: Trial) -> Place {
        let id = self.session.tree.push(detached);
        place.cursor.branch = id;
        place.furthest.iter_mut().for_each(|(branch, _)| *branch = id);
        self.change_place(&mut place);
        place
    }

    /// Takes the visited trial out of the tree again.
    pub fn leave(&mut self, mut place: Place) -> Option<Trial> {
        self.change_place(&mut place);
        Some(Trial { detached: self.session.tree.pop()?, place })
    }

    fn change_place(&mut self, place: &mut Place) {
        swap(&mut self.session.here, &mut place.cursor);
        swap(&mut self.session.furthest, &mut place.furthest);
    }
}
