//! Whether users are served: each needs the region that DNS gave it, and writes may need other regions too.

use super::GlobalTable;
use super::core::config::{Config, Mode, RESEND_US};
use super::core::node::Node;
use netsplit_base::NodeId;
use netsplit_contract::system::CheckedWorld;
use netsplit_router::core::config::Config as Routing;
use netsplit_router::core::role::Role;
use netsplit_sim::World;
use netsplit_toolkit::service::{Expectation, Phrase, Probe, Quorum, Route, Service};

pub(super) fn judge(probe: &Probe<'_>, live: &CheckedWorld<GlobalTable>) -> Service {
    let world = live.world();
    let config = &world.deployment().config;
    let mut quorum = Quorum::majority(config.regions().iter().map(|region| config.node(region)).collect(), Route::Relayed);
    if config.settings.mode != Mode::Strong {
        quorum.needed = 1;
    }
    let obstacle = |user: NodeId| {
        let region = region_of(world, user)?;
        if !probe.reaches(user, region) {
            let stranded = Phrase::new("region.service.stranded").node("client", user).node("region", region);
            return Some(old_answer(probe, world, user).unwrap_or(stranded));
        }
        quorum.obstacle(probe, region)
    };
    let users = probe.running(&probe.clients());
    let can_read = users.iter().all(|user| obstacle(*user).is_none());
    if can_read && let Some(service) = without_writes(probe, world, &users) {
        return service;
    }
    let mut service = Expectation::within(probe, 8, 2 * RESEND_US).judge(probe, quorum.shortage(probe), &obstacle);
    if !service.state.is_outage()
        && let Some(reason) = users.iter().find_map(|user| old_answer(probe, world, *user))
    {
        service.reason = vec![reason];
    }
    if service.lacks_cause()
        && let Some(reason) = slow_votes(probe, world, &quorum)
    {
        service.reason = vec![reason];
    }
    service
}

/// Why regions that replicate by consensus elect no leader, if their votes are too slow.
fn slow_votes(probe: &Probe<'_>, world: &World<GlobalTable>, quorum: &Quorum) -> Option<Phrase> {
    let server = |node: NodeId| world.core(node).region()?.raft();
    for region in probe.running(&quorum.members) {
        if server(region)?.is_leader() {
            return None;
        }
    }
    quorum.slow_votes(probe, &|node| server(node).map_or(0, |server| server.config().election_timeout_us_max))
}

/// The unhealthy regions that DNS no longer names. A witness is never named, and without a healthy region all others are.
pub(super) fn dropped_regions(world: &World<GlobalTable>) -> Vec<NodeId> {
    let Node::Routing(Role::Dns(dns), _) = world.core(Routing::DNS) else { return Vec::new() };
    if dns.listed().and(dns.healthy()).is_empty() {
        return Vec::new();
    }
    dns.listed().without(dns.healthy()).iter().map(|region| world.deployment().config.node(region)).collect()
}

/// Why a user stays with a region that DNS has dropped.
fn old_answer(probe: &Probe<'_>, world: &World<GlobalTable>, user: NodeId) -> Option<Phrase> {
    let region = region_of(world, user).filter(|region| dropped_regions(world).contains(region))?;
    let key = if probe.reaches(user, Routing::DNS) { "region.service.cached" } else { "region.service.no-dns" };
    Some(Phrase::new(key).node("client", user).node("region", region))
}

fn region_of(world: &World<GlobalTable>, user: NodeId) -> Option<NodeId> {
    match world.core(user) {
        Node::User(user) => user.region(),
        _ => None,
    }
}

/// The service if some of these users cannot write.
fn without_writes(probe: &Probe<'_>, world: &World<GlobalTable>, users: &[NodeId]) -> Option<Service> {
    let mut blocked = users.to_vec();
    blocked.retain(|user| writer_obstacle(probe, world, *user).is_some());
    let reason = writer_obstacle(probe, world, *blocked.first()?)?;
    let mut service = Service::impaired("service.no-writes", "service.outage.partial", reason);
    if blocked.len() < users.len() {
        service.headline = Phrase::new("region.service.some-writes").nodes(&blocked);
    }
    Some(service)
}

/// Why a user's region cannot forward writes to the only writer.
fn writer_obstacle(probe: &Probe<'_>, world: &World<GlobalTable>, user: NodeId) -> Option<Phrase> {
    let config: &Config = &world.deployment().config;
    if config.settings.mode != Mode::OneWriter {
        return None;
    }
    let region = region_of(world, user)?;
    let writer = config.node(world.core(region).region()?.assignment().writer);
    let is_ready = world.core(writer).region()?.accepts_writes();
    probe.obstacle(region, writer).or_else(|| (!is_ready).then(|| Phrase::new("region.service.read-only").node("region", writer)))
}
