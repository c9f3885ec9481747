//! What the properties of PBFT and HotStuff survive.

use super::core::config::Group;
use netsplit_contract::tolerance::Tolerance;

/// The limit of every property: f traitors among at least 3f + 1 replicas.
pub(super) fn limit(group: &Group, tolerance: &mut Tolerance) {
    tolerance.traitors_max = group.tolerated.min((group.replicas - 1) / 3).into();
}
