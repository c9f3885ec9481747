//! What the properties of clocks survive.

use super::core::config::Config;
use netsplit_contract::promises::{Premise, Promises};
use netsplit_contract::tolerance::{Tolerance, first_nodes};

pub(super) const PROMISES: Promises = Promises {
    survives_damaged_disks: false,
    premises: &[("interval", Premise::TrueClocks), ("external-consistency", Premise::TrueClocks)],
    recovery: None,
};

pub(super) fn limit(config: &Config, processes: u16, property: &str, tolerance: &mut Tolerance) {
    let needs_disks = match property {
        // A broadcaster or a replica without its records uses its message numbers or dots again.
        "causal-delivery" | "delivery" | "siblings" => true,
        "unique-dots" | "own-entry" | "exact-order" | "identities" => config.names_from_disk,
        _ => false,
    };
    if needs_disks {
        tolerance.disks = first_nodes(processes);
    }
    if PROMISES.assumes(property, Premise::TrueClocks) {
        tolerance.skew_us_max = config.epsilon_us;
    }
}
