//! Replays a branch, independently of the cursors, to compute the payload digests that the trace does not store.

use crate::branch::BranchId;
use crate::player::{Player, Stepped};
use crate::session::BranchTree;
use netsplit_base::{Note, digest};
use netsplit_sim::trace::{Event, Sink};
use std::fmt;

/// A replay in progress. It continues where it stopped when the branch grows.
#[derive(Clone)]
pub struct Replay {
    branch: BranchId,
    from: u64,
    player: Option<Player>,
}

impl Replay {
    /// Prepares to replay a branch from a position; see [`BranchTree::replay`].
    pub fn new(branch: BranchId, from: u64) -> Replay {
        Replay { branch, from, player: None }
    }

    /// The branch being replayed.
    pub fn branch(&self) -> BranchId {
        self.branch
    }

    /// The number of the branch's events replayed so far, plus those before the starting position.
    pub fn position(&self) -> u64 {
        self.player.as_ref().map_or(0, Player::position).max(self.from)
    }
}

impl fmt::Debug for Replay {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Replay").field("branch", &self.branch).field("position", &self.position()).finish_non_exhaustive()
    }
}

impl BranchTree<'_> {
    /// Replays at most `budget` steps of a branch. From the replay's start on, it calls `each` with every event and a digest of
    /// its payload. Returns true at the branch's current end.
    pub fn replay(self, replay: &mut Replay, budget: u32, mut each: impl FnMut(&Event, u32)) -> bool {
        let Some(branch) = self.tree.get(replay.branch) else { return true };
        let end = self.tree.end(replay.branch);
        let from = replay.from;
        if replay.player.is_none() {
            replay.player = self.tree.checkpoint(replay.branch, |player| player.position() <= from).cloned();
        }
        let Some(player) = &mut replay.player else { return true };
        for _ in 0..budget {
            if player.position() >= end {
                return true;
            }
            let is_reported = player.position() >= from;
            let mut carried = Carried::default();
            match player.step(&branch.script, &mut carried) {
                Stepped::Event(event) | Stepped::Acted(event) if is_reported => each(&event, carried.0),
                Stepped::Quiet => return true,
                _ => {}
            }
        }
        player.position() >= end
    }
}

/// A digest of what one event carries; 0 if that is nothing.
#[derive(Default)]
struct Carried(u32);

impl Sink for Carried {
    fn carried(&mut self, bytes: &[u8]) {
        self.0 = digest(bytes);
    }

    fn event(&mut self, _: &Event) {}

    fn note(&mut self, _: &Note) {}
}
