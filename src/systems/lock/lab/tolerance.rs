//! What the properties of locks survive.

use super::core::config::Variant;
use super::{Locks, SETTINGS, VERBS};
use crate::lab::checks::property;
use netsplit_base::names::listed;
use netsplit_contract::promises::{Premise, Promises, Recovery};
use netsplit_contract::settings::setting_name;
use netsplit_contract::tolerance::{Tolerance, first_nodes};
use netsplit_raft as raft;

pub(super) const PROMISES: Promises = Promises {
    survives_damaged_disks: false,
    premises: &[
        (property::Belief, Premise::EqualRates),
        (property::Covered, Premise::EqualRates),
        (property::Effect, Premise::Default(setting_name("fencing", SETTINGS))),
        (property::NoLivelock, Premise::Defaults),
    ],
    // Nodes without memory wait for the duration of a lease.
    recovery: Some(Recovery { verb: listed("acquire", VERBS), args: &[], after_us: 12_000_000 }),
};

/// What locks lose with a committed entry of Raft's log.
const ON_THE_LOG: [&str; 6] = [
    property::Belief,
    property::Effect,
    property::UniqueTokens,
    property::QueueOrder,
    property::SameTable,
    property::ValidSequencer,
];

pub(super) fn limit(Locks { config, .. }: &Locks, property: &str, tolerance: &mut Tolerance) {
    if config.variant == Variant::Raft && (raft::tolerance::ON_DISK.contains(&property) || ON_THE_LOG.contains(&property)) {
        tolerance.disks = first_nodes(config.nodes());
    }
    if property == property::Effect {
        // The resource keeps the highest fencing token on its disk only.
        tolerance.disks.push(config.resource());
    }
    if property == property::NoLivelock {
        // A node saves its vote before it replies. If that outlasts an attempt, late votes keep blocking the next ones.
        tolerance.write_us_max = config.node_timeout_us / 2;
    }
    if PROMISES.assumes(property, Premise::EqualRates) {
        // The allowance is for the drift between two clocks.
        tolerance.drift_ppm_max = config.drift_ppm * 49 / 100;
    }
}
