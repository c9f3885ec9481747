//! Text descriptions of the map and its elements.

use super::{MapInput, sum};
use crate::conditions;
use crate::failover::Wait;
use crate::traffic::{PLACES, Rate, RegionTraffic, UsersTraffic};
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_drawing::frame::ViewFrame;
use netsplit_words as words;
use netsplit_words::render::count;

/// The sentence with this key, after what has been said.
fn add(input: &MapInput<'_>, said: &mut String, key: &str, args: &[(&str, &str)]) {
    if !said.is_empty() {
        said.push(' ');
    }
    said.push_str(&words::format_sentence(input.options.lang, key, args));
}

/// If a node does not run: what it does instead.
fn add_status(input: &MapInput<'_>, said: &mut String, node: NodeId, status: NodeStatus) {
    if status != NodeStatus::Running {
        let args = [("node", &*input.name(node)), ("status", words::status(input.options.lang, status))];
        add(input, said, "router.map.says.status", &args);
    }
}

fn add_errors(input: &MapInput<'_>, said: &mut String, errors: u32) {
    if errors > 0 {
        add(input, said, "router.map.says.errors", &[("errors", &errors.to_string())]);
    }
}

/// The whole picture.
pub(super) fn map(input: &MapInput<'_>) -> String {
    let regions = &input.traffic.regions;
    let healthy = regions.iter().filter(|region| region.is_healthy).count().to_string();
    let all = sum(input.traffic.users.iter().map(UsersTraffic::rate));
    let (at, requests) = (words::time(input.options.lang, input.now_us as u64), all.requests.to_string());
    let args = [("at", &*at), ("healthy", &*healthy), ("regions", &regions.len().to_string()), ("requests", &*requests)];
    let mut said = words::format_sentence(input.options.lang, "router.map.says", &args);
    add_errors(input, &mut said, all.errors);
    said
}

/// A region: its load, its health, and what keeps users away.
pub(crate) fn region(input: &MapInput<'_>, region: &RegionTraffic, status: NodeStatus) -> String {
    let mut said = String::new();
    add_status(input, &mut said, region.node, status);
    let (requests, capacity) = (region.rate.requests.to_string(), count(input.options.lang, region.capacity.into()));
    let args = [
        ("region", &*input.name(region.node)),
        ("code", PLACES[usize::from(region.place)].code),
        ("requests", &*requests),
        ("capacity", &*capacity),
    ];
    add(input, &mut said, "router.map.says.region", &args);
    add_errors(input, &mut said, region.rate.errors);
    if region.queue.0 > 0 {
        add(input, &mut said, "router.map.says.queue", &[("n", &region.queue.0.to_string())]);
    }
    let health = [("votes", &*region.votes().to_string()), ("checkers", &*region.voters.to_string())];
    add(input, &mut said, "router.map.says.health", &health);
    if region.is_drained {
        add(input, &mut said, "router.map.says.drained", &[]);
    } else if !region.is_healthy {
        add(input, &mut said, "router.map.says.unhealthy", &[]);
    }
    let mut sentences = vec![said];
    // A drain has had its sentence.
    let conditions = conditions::sentences(input.options.lang, region, &input.name(region.node));
    sentences.extend(conditions.into_iter().skip(region.is_drained.into()));
    sentences.extend(share(input, "router.map.says.share", region));
    if let Some(failover) = input.traffic.failover.filter(|failover| failover.region == region.node) {
        let key = if failover.is_over { "router.map.says.moved" } else { "router.map.says.moving" };
        sentences.push(wait(input, key, failover.elapsed, failover.cause));
        sentences.push(wait(input, "router.map.says.limit", failover.limit, failover.cause));
    }
    sentences.join(" ")
}

/// A text about the duration of a failover and its parts.
fn wait(input: &MapInput<'_>, key: &str, wait: Wait, cause: &str) -> String {
    let [checks, caches, total] =
        [wait.checks_s, wait.caches_s, wait.total_s()].map(|seconds| format!("{} s", count(input.options.lang, seconds)));
    let cause = words::word(input.options.lang, cause);
    words::format(input.options.lang, key, &[("checks", &*checks), ("caches", &*caches), ("total", &*total), ("cause", cause)])
}

/// Under weighted routing, a region's actual and expected share of requests.
pub(super) fn shares(input: &MapInput<'_>, region: &RegionTraffic) -> Option<[String; 2]> {
    let all = sum(input.traffic.regions.iter().map(|region| region.rate)).requests;
    let ppm = u64::from(region.rate.requests) * 1_000_000 / u64::from(all.max(1));
    Some([ppm, region.expected_ppm?].map(|ppm| words::render::per_cent(input.options.lang, (ppm + 500) / 1_000 * 1_000)))
}

/// A text with the [`shares`] of a region.
pub(super) fn share(input: &MapInput<'_>, key: &str, region: &RegionTraffic) -> Option<String> {
    let [share, expected] = shares(input, region)?;
    Some(words::format(input.options.lang, key, &[("share", &*share), ("expected", &*expected)]))
}

/// Users: where their requests go.
pub(crate) fn users(input: &MapInput<'_>, users: &UsersTraffic, status: NodeStatus) -> String {
    let mut said = String::new();
    add_status(input, &mut said, users.node, status);
    let all = users.rate();
    let args = [
        ("users", &*input.name(users.node)),
        ("flows", &*flows(input, users).join(", ")),
        ("requests", &*all.requests.to_string()),
    ];
    add(input, &mut said, if users.flows.is_empty() { "router.map.says.no-users" } else { "router.map.says.users" }, &args);
    add_errors(input, &mut said, all.errors);
    said
}

/// A text for each region that some users send requests to, such as `60 to Ireland`.
pub(super) fn flows(input: &MapInput<'_>, users: &UsersTraffic) -> Vec<String> {
    let regions = &input.traffic.regions;
    let flow = |(at, rate): &(u8, Rate)| {
        let region = input.name(regions.get(usize::from(*at))?.node);
        let args = [("requests", &*count(input.options.lang, rate.requests.into())), ("region", &*region)];
        Some(input.say("flow", &args))
    };
    users.flows.iter().filter_map(flow).collect()
}

/// The requests of some users to a region.
pub(super) fn stream(input: &MapInput<'_>, users: NodeId, region: NodeId, rate: Rate) -> String {
    let args = [("requests", &*rate.requests.to_string()), ("users", &*input.name(users)), ("region", &*input.name(region))];
    let mut said = words::format_sentence(input.options.lang, "router.map.says.stream", &args);
    add_errors(input, &mut said, rate.errors);
    said
}

/// A health checker, by its place among them: which regions it reaches.
pub(crate) fn checker(input: &MapInput<'_>, at: usize, status: NodeStatus) -> String {
    let (node, regions) = (input.traffic.checkers[at].node, &input.traffic.regions);
    let mut said = String::new();
    add_status(input, &mut said, node, status);
    let missed: Vec<String> =
        regions.iter().filter(|region| region.health.get(at) != Some(&true)).map(|region| input.name(region.node)).collect();
    let args = [("checker", &*input.name(node)), ("regions", &*missed.join(", "))];
    let key = match missed.len() {
        _ if !input.traffic.checkers[at].has_vote => "router.map.says.no-vote",
        0 => "router.map.says.sees-all",
        _ => "router.map.says.misses",
    };
    add(input, &mut said, key, &args);
    said
}

/// The DNS service with its policy, or the payment service: `DNS: by weight, TTL 60 s`.
pub(super) fn service_in_short(input: &MapInput<'_>, node: NodeId) -> String {
    let (lang, traffic) = (input.options.lang, input.traffic);
    if node != traffic.dns {
        return words::word(lang, "router.map.payments").to_owned();
    }
    let ttl = words::duration(lang, traffic.ttl_us);
    words::format(lang, "router.map.dns", &[("policy", words::word(lang, traffic.policy)), ("ttl", &*ttl)])
}

/// The DNS service or the payment service.
pub(crate) fn service(input: &MapInput<'_>, node: NodeId, status: NodeStatus) -> String {
    let (lang, traffic) = (input.options.lang, input.traffic);
    let mut said = String::new();
    add_status(input, &mut said, node, status);
    let ttl = words::duration(lang, traffic.ttl_us);
    let args = [("policy", words::word(lang, traffic.policy)), ("ttl", &*ttl)];
    add(input, &mut said, if node == traffic.dns { "router.map.says.dns" } else { "router.map.says.payments" }, &args);
    said
}
