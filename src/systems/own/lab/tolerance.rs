//! What the checks expect a program to survive: every fault but the loss of saved data.

use super::core::design::Design;
use crate::lab::checks::property;
use netsplit_contract::promises::{Premise, Promises};
use netsplit_contract::tolerance::{Tolerance, first_nodes};

/// A program's intervals are written for the plan's times, so a search must not shorten those.
pub(super) const PROMISES: Promises = Promises {
    survives_damaged_disks: false,
    premises: &[
        (property::ValuesSpread, Premise::Defaults),
        (property::CounterTotal, Premise::Defaults),
        (property::LeaderElected, Premise::Defaults),
        (property::LogProgress, Premise::Defaults),
        (property::LeaderStays, Premise::Defaults),
        (property::RequestsResume, Premise::Defaults),
    ],
    recovery: None,
};

/// A node has one record, so damage to it is the loss of the disk.
pub(super) fn limit(design: &Design, is_diskless: bool, tolerance: &mut Tolerance) {
    tolerance.disks = first_nodes(design.first_client());
    tolerance.damage_is_loss = true;
    if is_diskless {
        tolerance.memories = first_nodes(design.servers);
    }
}
