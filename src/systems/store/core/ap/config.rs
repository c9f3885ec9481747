//! The AP store's settings, and where they place a key.

use super::StoreConfig;
use netsplit_base::NodeId;

/// The settings that only the AP store has.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Config {
    /// The number of home replicas of a key.
    pub n: u16,
    /// The copies that a read waits for.
    pub r: u16,
    /// The acknowledgments that a write waits for.
    pub w: u16,
    /// Other replicas stand in for silent homes, and keep hints.
    pub sloppy: bool,
    /// A read updates the stale copies that it finds.
    pub read_repair: bool,
    /// The four session guarantees are enforced.
    pub sessions: bool,
    /// What happens to concurrent writes.
    pub conflicts: Conflicts,
    /// A write's timestamp comes from its client's clock instead of its coordinator's.
    pub client_timestamps: bool,
    /// The time between a replica's rounds of anti-entropy and handoff, microseconds.
    pub sync_us: u64,
    /// The age at which broken rules purge tombstones and prune vectors, microseconds.
    pub max_age_us: u64,
    /// The corrected rules that an old link still needs.
    pub old: OldRules,
}

/// Rules that were corrected. By default none is in force.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OldRules {
    /// No replica forwards a write.
    pub never_forwards: bool,
    /// A read asks only as many stand-ins as its quorum lacks, and no round searches for further ones.
    pub asks_few_stand_ins: bool,
}

impl OldRules {
    /// The rules up to behavior version 1.
    pub const VERSION_1: OldRules = OldRules { never_forwards: true, asks_few_stand_ins: true };
}

impl Default for Config {
    fn default() -> Config {
        Config {
            n: 3,
            r: 1,
            w: 1,
            sloppy: true,
            read_repair: true,
            sessions: false,
            conflicts: Conflicts::Siblings,
            client_timestamps: false,
            sync_us: 500_000,
            max_age_us: 2_000_000,
            old: OldRules::default(),
        }
    }
}

/// The conflict rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Conflicts {
    /// A write replaces what its client has read or written. Counters, sets and maps are CRDTs.
    Siblings,
    /// The latest timestamp of a coordinator's wall clock wins. A counter, set or map is a single value.
    WallClock,
    /// The same, but a timestamp exceeds all that the coordinator and the client have seen.
    HybridClock,
    /// Every type is a CRDT. A write to a multi-value register replaces what its coordinator has.
    Crdt,
}

impl Conflicts {
    /// Whether the last writer wins.
    pub fn by_clock(self) -> bool {
        matches!(self, Conflicts::WallClock | Conflicts::HybridClock)
    }
}

/// A way in which a replica gets a write that it missed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repair {
    /// From the coordinator of a read.
    Read,
    /// From a stand-in.
    Handoff,
    /// From comparing Merkle trees.
    AntiEntropy,
}

/// Places keys on replicas. Key k belongs to range k modulo the number of replicas, whose homes begin at that replica.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Ring {
    size: u32,
    n: usize,
}

impl Ring {
    pub(crate) fn new(config: &StoreConfig) -> Ring {
        Ring { size: config.replicas.max(1).into(), n: config.ap.n.into() }
    }

    /// All replicas in ring order.
    pub(super) fn walk(self, start: u32) -> impl Iterator<Item = NodeId> + Clone {
        (0..self.size).map(move |step| NodeId(((start % self.size + step) % self.size) as u16))
    }

    pub(crate) fn homes(self, key: u32) -> impl Iterator<Item = NodeId> + Clone {
        self.walk(key).take(self.n)
    }

    pub(super) fn stand_ins(self, key: u32) -> impl Iterator<Item = NodeId> {
        self.walk(key).skip(self.n)
    }

    pub(crate) fn is_home(self, replica: NodeId, key: u32) -> bool {
        (((u32::from(replica.0) + self.size - key % self.size) % self.size) as usize) < self.n
    }

    /// The ranges that two replicas both store.
    pub(super) fn shared(self, a: NodeId, b: NodeId) -> impl Iterator<Item = u32> {
        (0..self.size).filter(move |range| self.is_home(a, *range) && self.is_home(b, *range))
    }

    /// A key's range, and its index in that range.
    pub(super) fn place(self, key: u32) -> (u32, u32) {
        (key % self.size, key / self.size)
    }
}
