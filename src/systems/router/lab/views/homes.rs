//! Where users go while all regions are healthy.

use crate::core::config::{Config, UsersConfig};
use crate::core::policy::{self, Policy, Records};

/// The usual region of the users at a place. They have none if the policy spreads them over all regions.
pub(super) fn home(config: &Config, place: u8) -> Option<u8> {
    if matches!(config.policy, Policy::Weighted | Policy::Multivalue) {
        return None;
    }
    let all = config.all_regions();
    policy::answer(config, &Records { listed: all, healthy: all, weights: &[] }, place, 0).iter().next()
}

/// The requests per second of the users whose home is this region.
pub(super) fn usual_requests(config: &Config, region: u8) -> u32 {
    let is_own = |users: &&UsersConfig| home(config, users.place) == Some(region);
    config.users.iter().filter(is_own).map(|users| users.requests).fold(0, u32::saturating_add)
}
