//! The share of the users' requests that fail, and what DNS, caches and open connections have to do with it.

use super::Router;
use super::core::config::Regions;
use super::stay::{self, Cause};
use super::traffic::{RegionTraffic, Traffic, slowest, traffic_of};
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::World;
use netsplit_toolkit::service::{Phrase, Probe, Service, ServiceState};

const DROPPED: &str = "router.service.dropped";
const NO_FALLBACK: &str = "router.service.no-fallback";
const CACHED: &str = "router.service.cached";
const CACHED_LATE: &str = "router.service.cached-late";
const CONNECTED: &str = "router.service.connected";
const JUST_LEFT: &str = "router.service.just-left";

pub(super) fn judge(probe: &Probe<'_>, live: &CheckedWorld<Router>) -> Service {
    // The figures change with the first event of each second.
    probe.judge_again_at((probe.run.now_us() / SECOND + 1) * SECOND);
    let Some(traffic) = traffic(probe) else { return idle(probe, Phrase::new("service.all-running")) };
    let mut service = of_traffic(probe, live.world(), &traffic);
    let remaining = remaining_users(probe, live.world(), &traffic);
    if !remaining.is_empty() {
        service.reason.retain(|reason| reason.key != DROPPED);
        service.reason.extend(remaining);
    }
    Service { watched: 0..0, ..service }
}

/// The traffic of the last full second. Requests to a region that cannot answer count as failed at once, before they time out.
pub(super) fn traffic(probe: &Probe<'_>) -> Option<Traffic> {
    let mut traffic = traffic_of(probe.run)?;
    for users in &mut traffic.users {
        for (region, rate) in &mut users.flows {
            let region = &mut traffic.regions[usize::from(*region)];
            if !probe.reaches(users.node, region.node) {
                region.rate.errors = region.rate.errors.saturating_add(rate.requests.saturating_sub(rate.errors));
                rate.errors = rate.requests;
            }
        }
    }
    Some(traffic)
}

/// The requests of the last full second.
#[derive(Default)]
struct Requests {
    all: u64,
    failed: u64,
    /// Those that got no address.
    unresolved: u64,
}

impl Requests {
    fn of(traffic: &Traffic) -> Requests {
        let mut requests = Requests::default();
        for users in &traffic.users {
            requests.all += u64::from(users.rate().requests);
            requests.failed += u64::from(users.rate().errors);
            requests.unresolved += u64::from(users.unresolved);
        }
        requests
    }
}

fn of_traffic(probe: &Probe<'_>, world: &World<Router>, traffic: &Traffic) -> Service {
    if traffic.regions.iter().all(|region| !probe.runs(region.node)) {
        return Service::new(ServiceState::Down, Phrase::new("service.rate.down"), Phrase::new("router.service.no-region"));
    }
    let requests = Requests::of(traffic);
    if requests.all == 0 {
        return idle(probe, answers(probe, world, traffic));
    }
    if requests.failed == 0
        && let Some((region, latency_us)) = slowest(probe.run, traffic)
    {
        let headline = Phrase::new("router.service.latency").time(latency_us);
        let reason = if is_dropped(region) {
            answers(probe, world, traffic)
        } else {
            Phrase::new("router.service.latency.why").node("region", region.node)
        };
        return Service::new(ServiceState::Up, headline, reason);
    }
    // A new fault shows in the figures only after a full second.
    let is_failing = |region: &&RegionTraffic| region.fails_percent > 0 && region.rate.requests > 0 && !is_dropped(region);
    if let (0, Some(region)) = (requests.failed, traffic.regions.iter().find(is_failing)) {
        let reason = Phrase::new("router.service.errors").node("region", region.node);
        return Service::new(ServiceState::Up, Phrase::new("router.service.is-failing").node("region", region.node), reason);
    }
    let reason = match traffic.regions.iter().max_by_key(|region| region.rate.errors) {
        Some(region) if u64::from(region.rate.errors) > requests.unresolved => {
            if is_dropped(region) {
                answers(probe, world, traffic)
            } else {
                cause(probe, traffic, region)
            }
        }
        _ if requests.failed > 0 => Phrase::new("router.service.unresolved"),
        _ => answers(probe, world, traffic),
    };
    Service::of_rate(requests.failed, requests.all, reason)
}

fn idle(probe: &Probe<'_>, reason: Phrase) -> Service {
    Service::new(ServiceState::Idle, Phrase::new(probe.lack_of_clients().unwrap_or("service.waiting")), reason)
}

/// The regions that DNS offers.
fn answers(probe: &Probe<'_>, world: &World<Router>, traffic: &Traffic) -> Phrase {
    if !probe.runs(traffic.dns) {
        let is_connected = relies_on_connections(probe, world);
        return Phrase::new(if is_connected { "router.service.no-dns.connected" } else { "router.service.no-dns" });
    }
    let dropped: Vec<NodeId> = traffic.regions.iter().filter(|region| is_dropped(region)).map(|region| region.node).collect();
    match dropped.len() {
        0 => Phrase::new("router.service.all-healthy"),
        count if count == traffic.regions.len() => none_left(probe, traffic),
        _ => Phrase::new(DROPPED).nodes(&dropped),
    }
}

/// Whether open connections outlast the cached answers.
pub(super) fn relies_on_connections(probe: &Probe<'_>, world: &World<Router>) -> bool {
    stay::longest(probe, world, world.deployment().config().all_regions()) == Some(Cause::Connection)
}

/// Names the dropped regions that still have users, with one sentence for each cause.
fn remaining_users(probe: &Probe<'_>, world: &World<Router>, traffic: &Traffic) -> Vec<Phrase> {
    // Without a healthy alternative DNS drops only drained regions, and another sentence says that.
    let has_alternative = !traffic.regions.iter().all(is_dropped);
    let mut causes = Vec::new();
    for (at, region) in (0..).zip(&traffic.regions) {
        if region.is_drained || (!region.is_healthy && has_alternative) {
            causes.push((region.node, why_users_remain(probe, world, at, region)));
        }
    }
    let mut sentences = Vec::new();
    for key in [NO_FALLBACK, CONNECTED, CACHED_LATE, CACHED, JUST_LEFT] {
        let nodes: Vec<NodeId> = causes.iter().filter(|(_, cause)| *cause == Some(key)).map(|(node, _)| *node).collect();
        if !nodes.is_empty() {
            sentences.push(Phrase::new(key).nodes(&nodes));
        }
    }
    sentences
}

fn why_users_remain(probe: &Probe<'_>, world: &World<Router>, at: u8, region: &RegionTraffic) -> Option<&'static str> {
    if region.lacks_fallback {
        return Some(NO_FALLBACK);
    }
    match stay::longest(probe, world, Regions::only(at)) {
        Some(Cause::Cache) => Some(CACHED),
        Some(Cause::LateCache) => Some(CACHED_LATE),
        Some(Cause::Connection) => Some(CONNECTED),
        None => (region.rate.requests > 0).then_some(JUST_LEFT),
    }
}

/// Why requests fail at a region that DNS offers.
fn cause(probe: &Probe<'_>, traffic: &Traffic, region: &RegionTraffic) -> Phrase {
    let key = if !region.runs {
        "router.service.unnoticed"
    } else if traffic.users.iter().any(|users| !probe.reaches(users.node, region.node)) {
        "router.service.unreachable"
    } else if region.fails_percent > 0 {
        "router.service.errors"
    } else if region.is_overloaded() {
        "router.service.overloaded"
    } else if region.slower_us > 0 {
        "router.service.slow"
    } else {
        return Phrase::symptom("router.service.failing").node("region", region.node);
    };
    Phrase::new(key).node("region", region.node).number("load", region.load_percent())
}

/// What DNS answers if every region is unhealthy or drained.
fn none_left(probe: &Probe<'_>, traffic: &Traffic) -> Phrase {
    Phrase::new(if traffic.regions.iter().all(|region| region.is_drained) {
        "router.service.all-drained"
    } else if probe.plan.mutants.iter().any(|id| id == "fails_closed") {
        "router.service.none-healthy"
    } else if traffic.regions.iter().any(|region| region.is_drained) {
        "router.service.fails-open.drained"
    } else {
        "router.service.fails-open"
    })
}

fn is_dropped(region: &RegionTraffic) -> bool {
    !region.is_healthy || region.is_drained
}
