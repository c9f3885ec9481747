//! Why users stay at a region: a cached answer or an open connection. The remedy depends on it, since a shorter TTL helps
//! neither against a connection nor against a resolver that ignores the TTL.

use super::Router;
use super::core::config::Regions;
use super::core::role::Role;
use super::core::users::resolver::Resolver;
use netsplit_base::NodeId;
use netsplit_sim::World;
use netsplit_toolkit::service::Probe;

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Cause {
    Cache,
    /// A resolver keeps its answer for longer than the TTL.
    LateCache,
    Connection,
}

/// The time for which the users of one resolver stay, microseconds, and its cause.
type Stay = (u64, Cause);

/// The cause that keeps running users at one of these regions for longest; `None` if nothing keeps any.
pub(crate) fn longest(probe: &Probe<'_>, world: &World<Router>, regions: Regions) -> Option<Cause> {
    let mut stays = Vec::new();
    for node in probe.running(&probe.clients()) {
        let Role::Users(users) = world.core(node) else { continue };
        if users.config().requests == 0 {
            continue;
        }
        for region in regions.iter() {
            for resolver in users.resolvers() {
                stays.extend(at_connection(probe, world, node, resolver, region));
                stays.extend(at_cache(probe, world, node, resolver, region));
            }
        }
    }
    stays.into_iter().max_by_key(|(left_us, _)| *left_us).map(|(_, cause)| cause)
}

fn at_cache(probe: &Probe<'_>, world: &World<Router>, users: NodeId, resolver: &Resolver, region: u8) -> Option<Stay> {
    let (left_us, kept_us) = resolver.cache_times_us(region, probe.local_time(users).monotonic_us)?;
    let is_late = kept_us > world.deployment().config().ttl_us;
    Some((left_us, if is_late { Cause::LateCache } else { Cause::Cache }))
}

fn at_connection(probe: &Probe<'_>, world: &World<Router>, users: NodeId, resolver: &Resolver, region: u8) -> Option<Stay> {
    let left_us = resolver.connection_left_us(region, probe.local_time(users).monotonic_us)?;
    let config = world.deployment().config();
    let Role::Region(core) = world.core(config.region(region)) else { return None };
    // The first timeout closes a connection.
    let times_out = !probe.reaches(users, config.region(region)) || core.slower_us() >= config.timeout_us;
    Some((if times_out { 0 } else { left_us }, Cause::Connection))
}
