//! The share of the users' requests that fail, and what DNS and the caches have to do with it.

use super::Router;
use super::traffic::{RegionTraffic, Traffic, slowest, traffic_of};
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::service::{Phrase, Probe, Service, ServiceState};

pub(super) fn judge(probe: &Probe<'_>, _: &CheckedWorld<Router>) -> Service {
    // The figures change with the first event of each second.
    probe.judge_again_at((probe.run.now_us() / SECOND + 1) * SECOND);
    let service = match traffic(probe) {
        Some(traffic) => of_traffic(probe, &traffic),
        None => idle(probe, Phrase::new("service.all-running")),
    };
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

fn of_traffic(probe: &Probe<'_>, traffic: &Traffic) -> Service {
    if traffic.regions.iter().all(|region| !probe.runs(region.node)) {
        return Service::new(ServiceState::Down, Phrase::new("service.rate.down"), Phrase::new("router.service.no-region"));
    }
    let requests = Requests::of(traffic);
    if requests.all == 0 {
        return idle(probe, answers(probe, traffic));
    }
    if requests.failed == 0
        && let Some((region, latency_us)) = slowest(probe.run, traffic)
    {
        let headline = Phrase::new("router.service.latency").time(latency_us);
        let key = if is_dropped(region) { "router.service.cached" } else { "router.service.latency.why" };
        return Service::new(ServiceState::Up, headline, Phrase::new(key).node("region", region.node));
    }
    // A new fault shows in the figures only after a full second.
    let is_failing = |region: &&RegionTraffic| region.fails_percent > 0 && region.rate.requests > 0 && !is_dropped(region);
    if let (0, Some(region)) = (requests.failed, traffic.regions.iter().find(is_failing)) {
        let reason = Phrase::new("router.service.errors").node("region", region.node);
        return Service::new(ServiceState::Up, Phrase::new("router.service.is-failing").node("region", region.node), reason);
    }
    let reason = match traffic.regions.iter().max_by_key(|region| region.rate.errors) {
        Some(region) if u64::from(region.rate.errors) > requests.unresolved => cause(probe, traffic, region),
        _ if requests.failed > 0 => Phrase::new("router.service.unresolved"),
        _ => answers(probe, traffic),
    };
    Service::of_rate(requests.failed, requests.all, reason)
}

fn idle(probe: &Probe<'_>, reason: Phrase) -> Service {
    Service::new(ServiceState::Idle, Phrase::new(probe.lack_of_clients().unwrap_or("service.waiting")), reason)
}

/// The regions that DNS offers.
fn answers(probe: &Probe<'_>, traffic: &Traffic) -> Phrase {
    if !probe.runs(traffic.dns) {
        return Phrase::new("router.service.no-dns");
    }
    let dropped: Vec<NodeId> = traffic.regions.iter().filter(|region| is_dropped(region)).map(|region| region.node).collect();
    match dropped.len() {
        0 => Phrase::new("router.service.all-healthy"),
        count if count == traffic.regions.len() => none_healthy(probe),
        _ => Phrase::new("router.service.dropped").nodes(&dropped),
    }
}

/// Why requests to this region fail.
fn cause(probe: &Probe<'_>, traffic: &Traffic, region: &RegionTraffic) -> Phrase {
    if traffic.regions.iter().all(is_dropped) {
        return none_healthy(probe);
    }
    let key = if is_dropped(region) {
        "router.service.cached"
    } else if !region.runs {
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

fn none_healthy(probe: &Probe<'_>) -> Phrase {
    let fails_closed = probe.plan.mutants.iter().any(|id| id == "fails_closed");
    Phrase::new(if fails_closed { "router.service.none-healthy" } else { "router.service.fails-open" })
}

fn is_dropped(region: &RegionTraffic) -> bool {
    !region.is_healthy || region.is_drained
}
