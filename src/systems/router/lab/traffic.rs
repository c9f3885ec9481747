//! Data for the map and the plots: regions with their load and their health as each checker sees it, the users of each place and
//! where their requests go, and requests, errors and latencies by the second.
//!
//! Numbers are those of the last second that is over. Places are positions in [`PLACES`].

use crate::Router;
use crate::core::config::{Config, Regions};
use crate::core::dns::Dns;
pub use crate::core::places::{Continent, MapPlace, PLACES, SOURCE};
use crate::core::policy::{self, Policy};
use crate::core::role::Role;
use crate::core::rules::Rules;
use crate::failover::{self, Failover};
pub use crate::journal::seconds::{PlaceSecond, Rate, Trouble};
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::kernel::Process;
use netsplit_words::{self as words, Lang};

/// Everything that a map shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Traffic {
    /// Key of the policy's name in the catalog of words.
    pub policy: &'static str,
    /// How long answers may be kept, microseconds.
    pub ttl_us: u64,
    /// The DNS service.
    pub dns: NodeId,
    /// The payment service.
    pub payments: NodeId,
    /// Regions, in the order of their records.
    pub regions: Vec<RegionTraffic>,
    /// Health checkers.
    pub checkers: Vec<CheckerTraffic>,
    /// Users, by their nodes.
    pub users: Vec<UsersTraffic>,
    /// The failover from the region whose outage began last, while that lasts.
    pub failover: Option<Failover>,
}

/// A region.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RegionTraffic {
    /// Node id in the cluster.
    pub node: NodeId,
    /// Index into [`PLACES`].
    pub place: u8,
    /// The process runs.
    pub runs: bool,
    /// The DNS service considers it healthy.
    pub is_healthy: bool,
    /// An operator has removed it from DNS answers.
    pub is_drained: bool,
    /// It is unhealthy, but DNS still names it, because the policy has no healthy region for some users.
    pub lacks_fallback: bool,
    /// For each checker in [`Traffic::checkers`], whether it votes for the region.
    pub health: Vec<bool>,
    /// How many checkers have a vote. One that is not running has none.
    pub voters: usize,
    /// Its record's weight.
    pub weight: u32,
    /// Under weighted routing, the share of requests that it should get, parts per million.
    pub expected_ppm: Option<u64>,
    /// Requests that users sent there, and how many of them fail.
    pub rate: Rate,
    /// How many requests it can serve in a second.
    pub capacity: u32,
    /// How many requests wait, and how many may.
    pub queue: (u64, u32),
    /// So many percent of the requests fail.
    pub fails_percent: u32,
    /// Extra delay of each request, microseconds.
    pub slower_us: u64,
    /// When its trouble began, if it has any, and how it went on.
    pub trouble: Trouble,
}

impl Traffic {
    /// Whether no checker votes for any region.
    pub(super) fn has_no_healthy_vote(&self) -> bool {
        self.regions.iter().all(|region| region.votes() == 0)
    }
}

impl RegionTraffic {
    /// How many checkers vote for it.
    pub(super) fn votes(&self) -> usize {
        self.health.iter().filter(|healthy| **healthy).count()
    }

    /// Its requests as a share of its capacity, rounded to the nearest percent.
    pub(super) fn load_percent(&self) -> u64 {
        let capacity = u64::from(self.capacity.max(1));
        (u64::from(self.rate.requests) * 100 + capacity / 2) / capacity
    }

    /// It runs, and gets more requests than it can serve.
    pub(super) fn is_overloaded(&self) -> bool {
        self.runs && self.rate.requests > self.capacity
    }

    /// Requests to it fail, or will once its queue is full.
    pub(super) fn is_harmful(&self) -> bool {
        self.rate.errors > 0 || self.is_overloaded()
    }
}

/// A health checker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CheckerTraffic {
    /// Node id in the cluster.
    pub node: NodeId,
    /// Index into [`PLACES`].
    pub place: u8,
    /// The process runs.
    pub runs: bool,
    /// It runs, and has reported since its start or is still counted by DNS.
    pub has_vote: bool,
}

/// The users of a place, or a single one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UsersTraffic {
    /// Node id in the cluster.
    pub node: NodeId,
    /// Index into [`PLACES`].
    pub place: u8,
    /// One user only.
    pub is_single: bool,
    /// Where their requests went: positions in [`Traffic::regions`] with requests and errors, without those that got none.
    pub flows: Vec<(u8, Rate)>,
    /// Requests that failed because DNS gave no address.
    pub unresolved: u32,
}

impl UsersTraffic {
    /// All their requests and errors, including requests that reached no region.
    pub fn rate(&self) -> Rate {
        let unresolved = Rate { requests: self.unresolved, errors: self.unresolved };
        self.flows.iter().fold(unresolved, |sum, (_, rate)| sum.and(*rate))
    }
}

/// A second of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Second {
    /// Its number, from 0.
    pub n: u64,
    /// For each region in [`Traffic::regions`].
    pub regions: Vec<Rate>,
    /// For each place where users live, in the order in which [`Traffic::users`] first names it.
    pub places: Vec<(u8, PlaceSecond)>,
}

impl Second {
    /// All requests and errors, including requests that reached no region.
    pub fn rate(&self) -> Rate {
        self.places.iter().fold(Rate::default(), |sum, (_, place)| sum.and(place.rate))
    }
}

/// The number of votes with which DNS keeps a region, if this many checkers vote.
pub(crate) fn votes_needed(run: &dyn Run, voters: u32) -> Option<u32> {
    let config = CheckedWorld::<Router>::of(run)?.world().deployment().config();
    (0..=voters).find(|votes| config.rules.is_healthy(*votes, voters, config.healthy_percent))
}

/// The traffic of a run; `None` if it has none.
pub fn traffic_of(run: &dyn Run) -> Option<Traffic> {
    let live = CheckedWorld::<Router>::of(run)?;
    let (world, seconds) = (live.world(), live.checks().seconds());
    let config = world.deployment().config();
    let Role::Dns(dns) = world.core(Config::DNS) else { return None };
    let runs = |node| world.process(node) == Process::Running;
    let vote = |at| match world.core(config.checker(at)) {
        _ if !runs(config.checker(at)) => None,
        Role::Checker(checker) if checker.has_reported() => Some(checker.healthy()),
        _ => dns.counted_report(at),
    };
    let votes: Vec<Option<Regions>> = (0..config.checkers.len()).map(vote).collect();
    let users = |at: usize| UsersTraffic {
        node: config.users(at),
        place: config.users[at].place,
        is_single: config.users[at].requests == 1,
        unresolved: seconds.unresolved(at),
        flows: config
            .all_regions()
            .iter()
            .map(|region| (region, seconds.flow(at, region)))
            .filter(|(_, rate)| *rate != Rate::default())
            .collect(),
    };
    let users: Vec<UsersTraffic> = (0..config.users.len()).map(users).collect();
    let region = |at: u8| {
        let node = config.region(at);
        let settings = &config.regions[usize::from(at)];
        let Role::Region(region) = world.core(node) else { return None };
        // A crash ends a region's other faults.
        let is_alive = world.process(node) != Process::Crashed;
        let flows = users.iter().flat_map(|users| &users.flows).filter(|(to, _)| *to == at);
        Some(RegionTraffic {
            node,
            place: settings.place,
            runs: runs(node),
            is_healthy: dns.healthy().has(at),
            is_drained: dns.drained().has(at),
            lacks_fallback: !dns.healthy().has(at) && is_named_to_users(config, dns, at),
            health: votes.iter().map(|vote| vote.is_some_and(|healthy| healthy.has(at))).collect(),
            voters: votes.iter().flatten().count(),
            weight: dns.weights()[usize::from(at)],
            expected_ppm: (config.policy == Policy::Weighted).then(|| expected_ppm(dns, at)),
            rate: flows.fold(Rate::default(), |sum, (_, rate)| sum.and(*rate)),
            capacity: settings.capacity,
            queue: (region.waiting(world.local_time(node)), settings.queue),
            fails_percent: if is_alive { region.fails_percent() } else { 0 },
            slower_us: if is_alive { region.slower_us() } else { 0 },
            trouble: seconds.trouble(at),
        })
    };
    let checker = |at| {
        let node = config.checker(at);
        CheckerTraffic { node, place: config.checkers[at].place, runs: runs(node), has_vote: votes[at].is_some() }
    };
    let regions: Vec<RegionTraffic> = config.all_regions().iter().filter_map(region).collect();
    let is_cached = |region: u8| {
        users.iter().filter(|users| runs(users.node)).any(|users| match world.core(users.node) {
            Role::Users(users) => users.config().requests > 0 && users.resolvers().iter().any(|each| each.cached().has(region)),
            _ => false,
        })
    };
    Some(Traffic {
        failover: failover::latest(config, dns, &regions, is_cached, run.now_us()),
        policy: policy_key(config.policy),
        ttl_us: config.ttl_us,
        dns: Config::DNS,
        payments: Config::PAYMENTS,
        regions,
        checkers: (0..config.checkers.len()).map(checker).collect(),
        users,
    })
}

fn is_named_to_users(config: &Config, dns: &Dns, region: u8) -> bool {
    config.users.iter().any(|users| users.requests > 0 && policy::candidates(config, &dns.records(), users.place).has(region))
}

/// The slowed region with the longest measured latency, and that latency in microseconds; `None` if no slow reply has arrived.
pub(super) fn slowest<'a>(run: &dyn Run, traffic: &'a Traffic) -> Option<(&'a RegionTraffic, u64)> {
    let seconds = CheckedWorld::<Router>::of(run)?.checks().seconds();
    let mut slowed = Vec::new();
    for (index, users) in traffic.users.iter().enumerate() {
        for &(to, _) in &users.flows {
            let region = &traffic.regions[usize::from(to)];
            let latency_us = seconds.latency_us(index, to).unwrap_or(0);
            if region.slower_us > 0 && latency_us >= region.slower_us {
                slowed.push((region, latency_us));
            }
        }
    }
    slowed.into_iter().max_by_key(|(_, latency_us)| *latency_us)
}

/// A region's share of weighted answers under the correct rules, parts per million.
fn expected_ppm(dns: &Dns, region: u8) -> u64 {
    let eligible = Rules::RIGHT.eligible(dns.listed().and(dns.healthy()), dns.listed());
    if !eligible.has(region) {
        return 0;
    }
    let weight = |region: u8| dns.weights()[usize::from(region)];
    let sum = eligible.iter().map(weight).sum();
    let share = |region| u64::from(Rules::RIGHT.share(weight(region), sum));
    share(region) * 1_000_000 / eligible.iter().map(share).sum::<u64>()
}

/// The seconds of a run that are over and in which something happened, from the one with this number on, oldest first.
pub fn seconds_of(run: &dyn Run, since: u64) -> Vec<Second> {
    let Some(live) = CheckedWorld::<Router>::of(run) else { return Vec::new() };
    let seconds = live.checks().seconds();
    let places = || seconds.places().iter().copied();
    seconds.since(since).map(|(n, regions, seen)| Second { n, regions, places: places().zip(seen).collect() }).collect()
}

/// The name of a place in a language.
pub fn place_name(lang: Lang, place: u8) -> &'static str {
    let name = PLACES[usize::from(place)].name;
    words::text(lang, &format!("router.setting.place.{name}")).unwrap_or(name)
}

/// The key of a policy's name.
pub(super) fn policy_key(policy: Policy) -> &'static str {
    match policy {
        Policy::Latency => "router.policy.latency",
        Policy::Geolocation => "router.policy.geolocation",
        Policy::Geoproximity => "router.policy.geoproximity",
        Policy::Weighted => "router.policy.weighted",
        Policy::Failover => "router.policy.failover",
        Policy::Multivalue => "router.policy.multivalue",
    }
}
