//! What Raft's properties survive.

use super::Raft;
use super::checks::PROPERTIES;
use super::core::{Reads, notes};
use netsplit_base::names::listed;
use netsplit_contract::promises::{Promises, Recovery};
use netsplit_contract::tolerance::{Tolerance, first_nodes};
use netsplit_judge::Model;
use netsplit_toolkit::replicated::requests::VERBS;

pub(super) const PROMISES: Promises = Promises {
    survives_damaged_disks: true,
    premises: &[],
    recovery: Some(Recovery { verb: listed("put", VERBS), args: &[1_000_000], after_us: 4_000_000 }),
};

/// What Raft loses with the votes and acknowledgments of one server, and the notes with which another server then halts.
pub const ON_DISK: [&str; 7] = [
    listed("election-safety", PROPERTIES),
    listed("log-matching", PROPERTIES),
    listed("leader-completeness", PROPERTIES),
    listed("state-machine-safety", PROPERTIES),
    Model::Linearizable.name(),
    notes::TRUNCATES_COMMITTED.key,
    notes::COMMIT_BEYOND_LOG.key,
];

pub(super) fn limit(Raft { cluster, config, .. }: &Raft, property: &str, tolerance: &mut Tolerance) {
    if ON_DISK.contains(&property) {
        tolerance.disks = first_nodes(cluster.servers);
    }
    if property == Model::Linearizable.name() && config.reads == Reads::Lease {
        // The slowest clock must reach `lease_percent` of the speed of the fastest.
        let percent = u64::from(config.lease_percent);
        tolerance.drift_ppm_max = 100u64.saturating_sub(percent) * 1_000_000 / (100 + percent);
    }
}
