//! The conditions of the router's texts.

use super::observer::Observer;
use super::template::Arguments;
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_contract::system::CheckedWorld;
use netsplit_lab::rows::ServiceRow;
use netsplit_router::Router;
use netsplit_router::core::policy::{self, Records};
use netsplit_router::core::role::Role;
use netsplit_router::core::users::resolver::Resolver;
use netsplit_router::traffic::{RegionTraffic, traffic_of};
use netsplit_sim::plan::{Action, Operation};
use netsplit_words::{self as words, Lang};

pub(super) fn condition(key: &str, run: &Observer<'_>, said: &Arguments) -> Option<bool> {
    let traffic = traffic_of(run.run)?;
    let regions = &traffic.regions;
    let named = ["nodes", "who", "me", "region"].map(|name| run.list(said, name)).concat();
    let all_named = |fits: &dyn Fn(&RegionTraffic) -> bool| regions.iter().filter(|one| named.contains(&one.node)).all(fits);
    let region = regions.iter().find(|region| named.contains(&region.node)).unwrap_or(&regions[0]);
    let is_offered = |region: &RegionTraffic| region.is_healthy && !region.is_drained;
    let has_offer = regions.iter().any(is_offered);
    let is_doubted = |region: &RegionTraffic| !region.is_healthy || region.health.contains(&false);
    let is_gone = |region: &RegionTraffic| !is_offered(region) && !is_answered(run, region.node);
    let is_removed = is_gone(region);
    let keeps_connections = run.setting("connection_us") > 0;
    let is_connected = |region: &RegionTraffic| keeps_connections && resolvers(run, region.node).iter().any(|it| it.was_used);
    let is_cached = |region: &RegionTraffic| resolvers(run, region.node).iter().any(|it| it.has_it);
    let is_cached_late = |region: &RegionTraffic| resolvers(run, region.node).iter().any(|it| it.has_it && it.is_late);
    let drained = regions.iter().filter(|region| region.is_drained).count();
    let is_cut_off = |region: &RegionTraffic| traffic.users.iter().any(|users| !run.reaches(users.node, region.node));
    let is_reached = |region: &RegionTraffic| traffic.users.iter().any(|users| run.reaches(users.node, region.node));
    let works = |region: &RegionTraffic| is_reached(region) && region.fails_percent == 0 && region.slower_us == 0;
    // A request that cannot be answered has failed, although its timeout is still running.
    let fails_requests = |region: &RegionTraffic| {
        let index = regions.iter().position(|one| one.node == region.node);
        let mut senders = traffic
            .users
            .iter()
            .filter(|users| users.flows.iter().any(|(to, rate)| Some(usize::from(*to)) == index && rate.requests > 0));
        region.rate.errors > 0 || senders.any(|users| !run.runs(region.node) || !run.reaches(users.node, region.node))
    };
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
        "service.no-region" | "headline.all-down" => regions.iter().all(|region| !run.runs(region.node)),
        "service.no-dns" => {
            !run.runs(traffic.dns) && (!keeps_connections || failed > 0 || regions.iter().any(is_cached) || requests == 0)
        }
        "service.no-dns.connected" => !run.runs(traffic.dns) && regions.iter().any(is_connected),
        "service.unresolved" | "headline.unresolved" => is_unresolved,
        "service.all-healthy" | "headline.all-kept" => regions.iter().all(is_offered),
        "service.none-healthy" => !has_offer && fails_closed,
        "service.fails-open" => regions.iter().all(|one| !one.is_healthy) && drained == 0 && !fails_closed,
        "service.fails-open.drained" => !has_offer && (1..regions.len()).contains(&drained) && !fails_closed,
        "service.all-drained" => drained == regions.len(),
        "service.dropped" => {
            has_offer && all_named(&is_gone) && regions.iter().all(|one| is_offered(one) || one.rate.requests == 0)
        }
        "service.cached" => all_named(&|one| is_gone(one) && is_cached(one)),
        "service.cached-late" | "meaning.taken-out-late" => all_named(&|one| is_gone(one) && is_cached_late(one)),
        "service.connected" | "meaning.taken-out-connected" => all_named(&|one| is_gone(one) && is_connected(one)),
        "service.just-left" => all_named(&|one| is_gone(one) && !is_cached(one) && one.rate.requests > 0),
        "service.no-fallback" | "meaning.no-fallback" => all_named(&|one| !one.is_healthy && is_answered(run, one.node)),
        "service.unnoticed" => is_offered(region) && !run.runs(region.node),
        "service.unreachable" => is_offered(region) && is_cut_off(region),
        "service.errors" | "service.is-failing" => is_offered(region) && region.fails_percent > 0,
        "service.overloaded" | "headline.overloaded" => region.rate.requests > region.capacity,
        "headline.percent-fail" => (percent(failed)..=percent(failed + doomed) + 1).contains(&said.number("n")),
        "headline.all-served" => failed == 0 && requests > 0,
        "headline.capacity" => regions.iter().any(|one| one.capacity as usize == said.number("n")),
        "service.slow" => is_offered(region) && region.slower_us > 0 && region.rate.errors > 0,
        "service.latency" => regions.iter().any(|one| (1..=said.duration_us("time")).contains(&one.slower_us)),
        "service.latency.why" => is_offered(region) && region.slower_us > 0 && failed == 0,
        "service.failing" => run.runs(region.node) && region.rate.errors > 0,
        "meaning.suspected" => run.setting("check_threshold") > 1 && is_offered(region),
        "meaning.almost-down" | "meaning.almost-down.title" => run.setting("check_threshold") > 2,
        "meaning.flooded" => regions.iter().any(|one| !one.is_healthy) && region.rate.requests > region.capacity,
        "meaning.none-healthy" | "headline.none-healthy" => regions.iter().all(|one| !one.is_healthy),
        "meaning.taken-out.title" | "meaning.taken-out-connected.title" | "meaning.taken-out-late.title" => {
            all_named(&|one| is_gone(one) && !one.is_drained)
        }
        "meaning.taken-out" => all_named(&|one| is_gone(one) && (is_cached(one) || !is_connected(one) || one.rate.requests == 0)),
        "headline.removed" => is_removed,
        "meaning.put-back.title" | "meaning.put-back-connected.title" => all_named(&is_offered),
        "meaning.put-back" => all_named(&is_offered) && !keeps_connections,
        "meaning.put-back-connected" => all_named(&is_offered) && keeps_connections,
        "headline.kept" => !is_removed,
        "meaning.moving.title" | "meaning.reconnecting.title" => !is_removed,
        "meaning.moving" => !is_removed && !keeps_connections,
        "meaning.reconnecting" => !is_removed && keeps_connections,
        "headline.caches" => match said.text("cause") {
            "DNS caches" => {
                said.number("n") as i64 <= longest_cache_us(run) / 1_000_000 + 2 || run.has_skew() || has_stalled(run)
            }
            _ => keeps_connections,
        },
        "meaning.overloaded" | "meaning.bystanders" => region.queue.0 > 0 || region.rate.requests > region.capacity,
        "headline.no-failures" => failed == 0,
        "headline.errors-in" => fails_requests(region),
        "headline.errors-in-several" => regions.iter().filter(|one| fails_requests(one)).count() == said.number("n"),
        "headline.new-fault" => region.fails_percent > 0,
        "headline.lossy" => run.run.links().iter().any(|link| link.loss_ppm != [0; 3]),
        "headline.moving" => failover.is_some_and(|failover| !failover.is_over),
        "headline.moved" => is_removed && failover.is_some_and(|failover| failover.is_over),
        "headline.needed" => said.number("n") == needed,
        "headline.works" => regions.iter().any(|one| is_doubted(one) && run.runs(one.node) && one.fails_percent == 0),
        "overlay.distrusted" => !region.is_healthy && run.runs(region.node) && is_reached(region),
        "overlay.unnoticed" => regions.iter().any(|one| one.is_healthy && !works(one)),
        "overlay.cached" | "overlay.left" => !region.is_healthy && !works(region),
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

/// While a dropped region has load, the card must name it. If no region is left, DNS drops only the drained ones.
pub(super) fn is_complete(run: &Observer<'_>, card: &ServiceRow) -> bool {
    let regions = traffic_of(run.run).expect("it is a router").regions;
    let has_offer = regions.iter().any(|region| region.is_healthy && !region.is_drained);
    let mut loaded =
        regions.iter().filter(|region| region.rate.requests > 0 && (region.is_drained || (!region.is_healthy && has_offer)));
    loaded.all(|region| {
        let name = words::node_name(Lang::En, region.node, run.run.naming());
        card.reason
            .split(". ")
            .any(|sentence| sentence.contains("still") && (sentence.contains(&name) || sentence.contains("others")))
    })
}

/// The playground's board has no switch for a drain.
pub(super) fn drain(run: &Observer<'_>, draws: &mut Sequence) -> Option<Action> {
    let regions = traffic_of(run.run)?.regions;
    let region = draws.pick(&regions)?;
    let verb = if region.is_drained { "undrain" } else { "drain" }.to_owned();
    let key = words::node_name(Lang::En, region.node, run.run.naming());
    let client = *run.running_clients().first()?;
    draws.chance(200_000).then(|| Action::Request { client, operation: Operation { verb, key, args: Vec::new(), target: None } })
}

/// What one resolver of running users has to do with a region.
struct Link {
    /// Its answer names the region, and has not expired.
    has_it: bool,
    is_late: bool,
    /// Its users went there last.
    was_used: bool,
}

fn resolvers(run: &Observer<'_>, region: NodeId) -> Vec<Link> {
    let world = CheckedWorld::<Router>::of(run.run).expect("it is a router").world();
    let region = world.deployment().config().region_at(region).expect("it is a region");
    let mut links = Vec::new();
    for node in run.running_clients() {
        let Role::Users(users) = world.core(node) else { continue };
        let now_us = world.kernel().node(node).expect("it exists").clock.read(run.now_us).monotonic_us;
        let has_it = |resolver: &Resolver| resolver.cached().has(region) && resolver.known_until_us() > Some(now_us);
        for (n, resolver) in (0..).zip(users.resolvers()) {
            let is_late = n < run.setting("late_resolvers");
            links.push(Link { has_it: has_it(resolver), is_late, was_used: resolver.reached() == Some(region) });
        }
    }
    links
}

/// Whether some draw lets DNS name a region to some users.
fn is_answered(run: &Observer<'_>, region: NodeId) -> bool {
    let world = CheckedWorld::<Router>::of(run.run).expect("it is a router").world();
    let config = world.deployment().config();
    let Role::Dns(dns) = world.core(NodeId(0)) else { return false };
    let records = Records { listed: dns.listed(), healthy: dns.healthy(), weights: dns.weights() };
    let region = config.region_at(region).expect("it is a region");
    config.users.iter().any(|users| (0..16).any(|draw| policy::answer(config, &records, users.place, draw << 60).has(region)))
}

fn longest_cache_us(run: &Observer<'_>) -> i64 {
    run.setting("ttl_us").max(if run.setting("late_resolvers") > 0 { run.setting("least_ttl_us") } else { 0 })
}

/// Whether DNS has had to answer with an unhealthy region at some time, so that its users could not begin to leave.
fn has_stalled(run: &Observer<'_>) -> bool {
    run.noted(&["router.finds-none-healthy", "router.drains", "router.puts-back"]).next().is_some()
}
