//! What the properties of clocks survive.

use super::core::config::Config;
use crate::lab::checks::property;
use netsplit_contract::promises::{Premise, Promises};
use netsplit_contract::tolerance::{Tolerance, first_nodes};

pub(super) const PROMISES: Promises = Promises {
    survives_damaged_disks: false,
    premises: &[(property::Interval, Premise::TrueClocks), (property::ExternalConsistency, Premise::TrueClocks)],
    recovery: None,
};

pub(super) fn limit(config: &Config, processes: u16, property: &str, tolerance: &mut Tolerance) {
    let needs_disks = match property {
        // A broadcaster or a replica without its records uses its message numbers or dots again.
        property::CausalDelivery | property::Delivery | property::Siblings => true,
        property::UniqueDots | property::OwnEntry | property::ExactOrder | property::Identities => config.names_from_disk,
        _ => false,
    };
    if needs_disks {
        tolerance.disks = first_nodes(processes);
    }
    if PROMISES.assumes(property, Premise::TrueClocks) {
        tolerance.skew_us_max = config.epsilon_us;
    }
}
