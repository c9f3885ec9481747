//! The conditions of the router's texts.

use super::observer::Observer;
use super::template::Arguments;
use netsplit::systems::router::traffic::{RegionTraffic, traffic_of};

pub(super) fn condition(key: &str, run: &Observer<'_>, said: &Arguments) -> Option<bool> {
    let traffic = traffic_of(run.run)?;
    let regions = &traffic.regions;
    let named = run.list(said, if said.text("me").is_empty() { "region" } else { "me" });
    let region = regions.iter().find(|region| named.contains(&region.node)).unwrap_or(&regions[0]);
    let is_offered = |region: &RegionTraffic| region.is_healthy && !region.is_drained;
    let has_offer = regions.iter().any(is_offered);
    let is_doubted = |region: &RegionTraffic| !region.is_healthy || region.health.contains(&false);
    let is_removed = has_offer && !is_offered(region);
    let is_cut_off = |region: &RegionTraffic| traffic.users.iter().any(|users| !run.reaches(users.node, region.node));
    let requests: u32 = traffic.users.iter().map(|users| users.rate().requests).sum();
    let failed: u32 = traffic.users.iter().map(|users| users.rate().errors).sum();
    // A request that cannot arrive counts as failed only once it has timed out.
    let doomed: u32 = regions.iter().filter(|region| is_cut_off(region)).map(|region| region.rate.requests).sum();
    let percent = |count: u32| (count * 100 / requests.max(1)) as usize;
    let is_unresolved = traffic.users.iter().any(|users| users.unresolved > 0);
    let fails_closed = run.plan.mutants.iter().any(|id| id == "fails_closed");
    let votes = |region: &RegionTraffic| region.health.iter().filter(|vote| **vote).count();
    let needed = region.voters * run.setting("healthy_percent") as usize / 100 + 1;
    let failover = traffic.failover.filter(|failover| failover.region == region.node);
    Some(match key.strip_prefix("router.").unwrap_or(key) {
        "service.rate.up" => failed == 0 && requests > 0,
        "service.rate.partial" => (percent(failed)..=percent(failed + doomed) + 1).contains(&said.number("percent")),
        "service.rate.down" => failed + doomed >= requests || regions.iter().all(|region| !region.runs),
        "service.waiting" => requests == 0,
        "service.no-region" => regions.iter().all(|region| !run.runs(region.node)),
        "service.no-dns" => !run.runs(traffic.dns),
        "service.unresolved" | "headline.unresolved" => is_unresolved,
        "service.all-healthy" => regions.iter().all(is_offered),
        "service.none-healthy" => !has_offer && fails_closed,
        "service.fails-open" => !has_offer && !fails_closed,
        "service.dropped" => {
            has_offer && regions.iter().all(|one| is_offered(one) != run.list(said, "nodes").contains(&one.node))
        }
        "service.cached" => is_removed && region.rate.requests > 0,
        "service.unnoticed" => is_offered(region) && !run.runs(region.node),
        "service.unreachable" => is_offered(region) && is_cut_off(region),
        "service.errors" | "service.is-failing" => is_offered(region) && region.fails_percent > 0,
        "service.overloaded" => region.rate.requests > region.capacity,
        "service.slow" => is_offered(region) && region.slower_us > 0 && region.rate.errors > 0,
        "service.latency" => regions.iter().any(|one| (1..=said.duration_us("time")).contains(&one.slower_us)),
        "service.latency.why" => is_offered(region) && region.slower_us > 0 && failed == 0,
        "service.failing" => run.runs(region.node) && region.rate.errors > 0,
        "meaning.suspected" => run.setting("check_threshold") > 1 && is_offered(region),
        "meaning.none-healthy" | "headline.none-healthy" => !has_offer,
        "meaning.taken-out" | "headline.removed" => is_removed,
        "meaning.put-back" | "headline.kept" => is_offered(region),
        "meaning.moving" => is_offered(region) || !has_offer,
        "meaning.overloaded" => region.queue.0 > 0 || region.rate.requests > region.capacity,
        "headline.no-failures" => failed == 0,
        // A request that cannot be answered has failed, although its timeout is still running.
        "headline.errors-in" => {
            region.rate.errors > 0 || (region.rate.requests > 0 && (!run.runs(region.node) || is_cut_off(region)))
        }
        "headline.lossy" => run.run.links().iter().any(|link| link.loss_ppm != [0; 3]),
        "headline.moving" => failover.is_some_and(|failover| !failover.is_over),
        "headline.moved" => is_removed && failover.is_some_and(|failover| failover.is_over),
        "headline.needed" => said.number("n") == needed,
        "headline.works" => regions.iter().any(|one| is_doubted(one) && run.runs(one.node) && one.fails_percent == 0),
        "headline.slow" => region.slower_us > 0,
        "headline.weight" => region.weight as usize == said.number("n"),
        "headline.served" => said.number("n") == (requests - failed) as usize,
        "headline.failing" => said.number("n") == failed as usize,
        "headline.healthy" => regions.iter().any(|one| votes(one) == said.number("n")),
        "headline.unhealthy" => regions.iter().any(|one| one.voters - votes(one) == said.number("n")),
        "headline.charged.wrong" => run.run.violation_count() > 0,
        // The others are titles and measured figures, which claim nothing.
        title if title.starts_with("headline.") => true,
        _ => return None,
    })
}
