//! What the properties of the stores survive.

use super::core::config::Config;
use super::core::request::Op;
use crate::lab::checks::ap::property;
use netsplit_base::names::listed;
use netsplit_base::time::SECOND;
use netsplit_contract::promises::{Promises, Recovery};
use netsplit_contract::tolerance::{Tolerance, first_nodes};

pub(super) const PROMISES: Promises = Promises {
    survives_damaged_disks: false,
    premises: &[],
    recovery: Some(Recovery { verb: listed("put", Op::VERBS), args: &[1], after_us: 3 * SECOND }),
};

pub(super) fn limit(config: &Config, property: &str, tolerance: &mut Tolerance) {
    if property == property::Stored {
        // The AP store acknowledges a write that is on W disks. Stand-ins may hand it to one home.
        let copies = if config.ap.sloppy && config.ap.n < config.replicas { 1 } else { usize::from(config.ap.w) };
        (tolerance.disks, tolerance.lost_disks_max) = (first_nodes(config.replicas), copies - 1);
        tolerance.damage_is_loss = true;
    }
}
