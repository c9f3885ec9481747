//! What Raft's properties survive.

use super::Raft;
use super::core::Reads;
use netsplit_contract::promises::{Promises, Recovery};
use netsplit_contract::tolerance::{Tolerance, first_nodes};

pub(super) const PROMISES: Promises = Promises {
    survives_damaged_disks: true,
    premises: &[],
    recovery: Some(Recovery { verb: "put", args: &[1_000_000], after_us: 4_000_000 }),
};

/// What Raft loses with the votes and acknowledgments of one server, and the notes with which another server then halts.
pub const ON_DISK: [&str; 7] = [
    "election-safety",
    "log-matching",
    "leader-completeness",
    "state-machine-safety",
    "linearizable",
    "raft.truncates-committed",
    "raft.commit-beyond-log",
];

pub(super) fn limit(Raft { cluster, config, .. }: &Raft, property: &str, tolerance: &mut Tolerance) {
    if ON_DISK.contains(&property) {
        tolerance.disks = first_nodes(cluster.servers);
    }
    if property == "linearizable" && config.reads == Reads::Lease {
        // The slowest clock must reach `lease_percent` of the speed of the fastest.
        let percent = u64::from(config.lease_percent);
        tolerance.drift_ppm_max = 100u64.saturating_sub(percent) * 1_000_000 / (100 + percent);
    }
}
