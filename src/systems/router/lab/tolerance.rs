//! What the router's properties survive.

use super::core::config::Config;
use crate::lab::checks::property;
use netsplit_contract::tolerance::Tolerance;

pub(super) fn limit(property: &str, tolerance: &mut Tolerance) {
    match property {
        // The payment service keeps its idempotency keys on its disk only.
        property::ChargedOnce => tolerance.disks = vec![Config::PAYMENTS],
        // So does DNS with drains, weights and the last known health of regions.
        property::AnswersByPolicy | property::HealthByVotes => tolerance.disks = vec![Config::DNS],
        _ => {}
    }
}
