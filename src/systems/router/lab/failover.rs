//! How long users take to leave a region that is down or fails its health checks: first health checks must fail, then cached answers
//! must expire and open connections must close.

use super::core::config::{CheckerConfig, Config, Regions, UsersConfig};
use super::core::dns::Dns;
use super::core::policy::{self, Records};
use super::journal::seconds::{Trouble, fails_checks};
use super::traffic::{RegionTraffic, traffic_of};
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::run::Run;

/// The hues, from 1, of health checks and of DNS caches, on the map and on the time bar.
pub const CHECKS_HUE: u8 = 2;
pub const CACHES_HUE: u8 = 3;

/// A failover, finished or in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Failover {
    /// The region that users are leaving.
    pub region: NodeId,
    /// The time taken so far.
    pub elapsed: Wait,
    /// The worst case that the settings allow if no rule is broken.
    pub limit: Wait,
    /// DNS has noticed, no resolver in use still has the region in its cache, and the last second had no request to it.
    pub is_over: bool,
    /// The key of the words for what has kept users since DNS noticed: caches, open connections, or both.
    pub cause: &'static str,
}

/// The two parts of a failover, rounded to seconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Wait {
    /// From the outage until DNS marks the region unhealthy.
    pub checks_s: u64,
    /// From then until the last request to the region.
    pub caches_s: u64,
}

impl Wait {
    pub(super) fn new(checks_us: u64, total_us: u64) -> Wait {
        Wait { checks_s: rounded_s(checks_us), caches_s: rounded_s(total_us.saturating_sub(checks_us)) }
    }

    /// Both parts together.
    pub fn total_s(self) -> u64 {
        self.checks_s + self.caches_s
    }
}

/// The time of the latest failover as the map shows it, once the last user has moved and no request fails.
pub(super) fn outage(run: &dyn Run) -> Option<FieldValue> {
    let traffic = traffic_of(run)?;
    let failover = traffic.failover?;
    if !failover.is_over || traffic.users.iter().any(|users| users.rate().errors > 0) {
        return None;
    }
    Some(FieldValue::DurationUs(failover.elapsed.total_s() * SECOND))
}

/// The first part of that time, once DNS has marked the region unhealthy.
pub(super) fn detection(run: &dyn Run) -> Option<FieldValue> {
    let traffic = traffic_of(run)?;
    let failover = traffic.failover?;
    let is_noticed = traffic.regions.iter().any(|region| region.node == failover.region && !region.is_healthy);
    is_noticed.then_some(FieldValue::DurationUs(failover.elapsed.checks_s * SECOND))
}

pub(super) fn rounded_s(us: u64) -> u64 {
    (us + SECOND / 2) / SECOND
}

/// The failover from the region whose outage began last. `None` if that region had no users, or DNS has nowhere else to send them.
pub(super) fn latest(
    config: &Config,
    dns: &Dns,
    regions: &[RegionTraffic],
    is_cached: impl Fn(u8) -> bool,
    now_us: u64,
) -> Option<Failover> {
    let numbered = || regions.iter().zip(0u8..);
    let is_out = |(region, at): &(&RegionTraffic, u8)| {
        !region.runs || !region.is_healthy || fails_checks(config, *at, region.fails_percent, region.slower_us)
    };
    let (region, at) = numbered().filter(is_out).max_by_key(|(region, _)| region.trouble.since_us)?;
    let (since_us, last_us) = (region.trouble.since_us?, region.trouble.last_request_us?);
    let healthy = numbered().fold(Regions::default(), |set, each| set.set(each.1, !is_out(&each)));
    let records = Records { listed: dns.listed(), healthy, weights: dns.weights() };
    let fails_open = config.users.iter().any(|users| policy::answer(config, &records, users.place, 0).has(at));
    if healthy.is_empty() || fails_open || last_us + SECOND < since_us {
        return None;
    }
    let noticed_us = region.trouble.out_since_us;
    Some(Failover {
        region: region.node,
        elapsed: Wait::new(noticed_us.unwrap_or(now_us).saturating_sub(since_us), last_us.saturating_sub(since_us)),
        limit: limit(config, region.runs),
        is_over: noticed_us.is_some() && !is_cached(at) && region.rate.requests == 0,
        cause: cause(&region.trouble),
    })
}

fn cause(trouble: &Trouble) -> &'static str {
    let Some(noticed_us) = trouble.out_since_us else { return "router.kept-by.caches" };
    let looked_up_us = trouble.last_lookup_us.unwrap_or(0);
    if trouble.last_request_us <= Some(looked_up_us.max(noticed_us)) {
        "router.kept-by.caches"
    } else if looked_up_us <= noticed_us {
        "router.kept-by.connections"
    } else {
        "router.kept-by.both"
    }
}

/// The worst case for a region that still `runs`, and so accepts connections, or for one that is down.
fn limit(config: &Config, runs: bool) -> Wait {
    let detects_us = |checker: &CheckerConfig| match u64::from(checker.threshold) {
        threshold if config.old.checks_in_rounds => threshold * checker.interval_us + checker.timeout_us,
        threshold => threshold * (checker.interval_us + if runs { checker.timeout_us } else { checker.connect_timeout_us }),
    };
    let stays_us = |users: &UsersConfig| {
        let cached_us = config.ttl_us.max(if users.late_resolvers > 0 { users.least_ttl_us } else { 0 });
        // Errors leave a connection open. One to a region that is down closes at its first timeout.
        cached_us + if runs { users.connection_us } else { 0 }
    };
    let checks_us = config.checkers.iter().map(detects_us).max().unwrap_or(0);
    Wait::new(checks_us, checks_us + config.users.iter().map(stays_us).max().unwrap_or(config.ttl_us))
}
