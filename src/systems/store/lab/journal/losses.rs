//! Counts the writes that merges have removed from all replicas, although no other write replaced them.

use crate::checks::AnyStore;
use crate::checks::ap::replicas;
use crate::core::ap::{Dot, Version};
use netsplit_base::{NodeMap, OpId};
use netsplit_sim::World;

/// The number of dropped writes that are remembered.
const RECENT: usize = 16;

/// The lost writes of a run. They are measured, and decide no verdict.
#[derive(Clone, Debug, Default)]
pub(crate) struct Losses {
    count: u64,
    /// The request id of each client's latest lost write.
    latest: NodeMap<u32>,
    /// The key, dot and request of each write that one replica has dropped and another still has.
    dropped: Vec<(u32, Dot, OpId)>,
    /// The latest writes that a replica has dropped, oldest first.
    recent: Vec<OpId>,
}

impl Losses {
    pub(crate) fn count(&self) -> u64 {
        self.count
    }

    /// Whether a request is the latest lost write of its client.
    pub(crate) fn is_latest(&self, op: OpId) -> bool {
        self.latest.get(&op.client) == Some(&op.n)
    }

    /// Whether a replica has recently dropped this write.
    pub(crate) fn was_dropped(&self, op: OpId) -> bool {
        self.recent.contains(&op)
    }

    pub(crate) fn dropped(&mut self, key: u32, version: &Version) {
        self.recent.drain(..self.recent.len().saturating_sub(RECENT - 1));
        self.recent.push(version.op);
        self.dropped.push((key, version.dot, version.op));
    }

    /// Counts the dropped writes to a key whose last copy is gone.
    pub(crate) fn confirm(&mut self, world: &World<impl AnyStore>, key: u32) {
        let is_stored = |dot| replicas(world).any(|(_, replica)| replica.copies(key).any(|copy| copy.has(dot)));
        for (_, _, op) in self.dropped.extract_if(.., |(own, dot, _)| *own == key && !is_stored(*dot)) {
            self.count += 1;
            let latest = self.latest.entry(op.client).or_default();
            *latest = op.n.max(*latest);
        }
    }
}
