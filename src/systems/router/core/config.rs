//! The nodes, their locations and their parameters.

use super::places::PLACES;
use super::policy::Policy;
use super::rules::Rules;
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{NodeId, encode_fields};

/// The greatest number of regions: one for each place.
pub const REGIONS_MAX: u8 = PLACES.len() as u8;

/// The whole deployment. Its nodes are the DNS service, the payment service, the regions, the checkers, and then the users.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    /// How queries are answered.
    pub policy: Policy,
    /// How long resolvers may keep an answer, microseconds.
    pub ttl_us: u64,
    /// Geolocation has a record for everywhere else: the first region.
    pub has_default: bool,
    /// A region is healthy if more than this share of the checkers say so, percent.
    pub healthy_percent: u32,
    /// How long users wait for a reply, microseconds. They look once a second.
    pub timeout_us: u64,
    /// In how many regions a payment is tried.
    pub attempts: u32,
    /// The regions, in the order of their records.
    pub regions: Vec<RegionConfig>,
    /// The health checkers.
    pub checkers: Vec<CheckerConfig>,
    /// The users.
    pub users: Vec<UsersConfig>,
    /// The seed for randomized answers.
    pub seed: u64,
    /// The rules in force.
    pub rules: Rules,
    /// The corrected rules that an old link still needs.
    pub old: OldRules,
}

/// A region.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RegionConfig {
    /// Number of its place.
    pub place: u8,
    /// Its record's weight, 0 to 255.
    pub weight: u32,
    /// By how many percent geoproximity draws users nearer, or pushes them away: -99 to 99.
    pub bias: i32,
    /// How many requests it can serve in a second.
    pub capacity: u32,
    /// How many requests may wait.
    pub queue: u32,
    /// How long a request takes, microseconds.
    pub service_us: u64,
    /// Health checks are served like requests of users. Otherwise they pass whenever the process runs.
    pub deep_check: bool,
}

/// A health checker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CheckerConfig {
    /// Number of its place.
    pub place: u8,
    /// From the result of a region's check to the start of the next one, microseconds.
    pub interval_us: u64,
    /// How long it waits for a connection, microseconds.
    pub connect_timeout_us: u64,
    /// How long it then waits for the reply, microseconds; no longer than the interval.
    pub timeout_us: u64,
    /// After how many results in a row it changes its mind.
    pub threshold: u32,
}

/// The users of a place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UsersConfig {
    /// Number of the place.
    pub place: u8,
    /// How many requests they send in a second; 1 is a single user, 0 an operator who only acts on request.
    pub requests: u32,
    /// How many resolvers they use, each with a cache of its own.
    pub resolvers: u32,
    /// How many of the resolvers keep an answer for `least_ttl_us`, whatever its TTL says.
    pub late_resolvers: u32,
    /// How long those do, microseconds.
    pub least_ttl_us: u64,
    /// How long a connection stays open and is used again, microseconds.
    pub connection_us: u64,
}

/// The defaults of the system's settings, without any regions, checkers or users.
/// Rules that were corrected. By default none is in force.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OldRules {
    /// A health check has one limit for the connection and the reply, and checks start in fixed rounds.
    pub checks_in_rounds: bool,
    /// DNS and payments start without a damaged record.
    pub skips_corrupt_records: bool,
    /// A checker's report counts forever.
    pub reports_never_expire: bool,
    /// DNS does not save which regions are healthy.
    pub forgets_health: bool,
    /// Each copy of an order takes effect.
    pub repeats_orders: bool,
    /// Geolocation has no records for states, and knows only the first region of an area.
    pub knows_one_region_per_area: bool,
    /// A buyer retries in any region, whatever DNS has answered.
    pub retries_in_any_region: bool,
    /// A buyer takes a refusal as proof that the payment had no effect.
    pub trusts_refusals: bool,
}

impl OldRules {
    /// The rules up to behavior version 1.
    pub const VERSION_1: OldRules = OldRules {
        checks_in_rounds: true,
        skips_corrupt_records: true,
        reports_never_expire: true,
        forgets_health: true,
        repeats_orders: true,
        knows_one_region_per_area: true,
        retries_in_any_region: true,
        trusts_refusals: true,
    };
}

impl Default for Config {
    fn default() -> Config {
        Config {
            policy: Policy::Latency,
            ttl_us: 60 * SECOND,
            has_default: true,
            healthy_percent: 18,
            timeout_us: 2 * SECOND,
            attempts: 2,
            regions: Vec::new(),
            checkers: Vec::new(),
            users: Vec::new(),
            seed: 0,
            rules: Rules::default(),
            old: OldRules::default(),
        }
    }
}

/// The defaults of the system's settings, at the first place.
impl Default for RegionConfig {
    fn default() -> RegionConfig {
        RegionConfig { place: 0, weight: 100, bias: 0, capacity: 1_000, queue: 1_000, service_us: 20 * MS, deep_check: true }
    }
}

impl Config {
    /// The DNS service.
    pub const DNS: NodeId = NodeId(0);
    /// The payment service.
    pub const PAYMENTS: NodeId = NodeId(1);
    const FIRST_REGION: u16 = 2;

    /// The node of a region.
    pub fn region(&self, region: u8) -> NodeId {
        Config::region_node(region)
    }

    pub(super) fn region_node(region: u8) -> NodeId {
        NodeId(Config::FIRST_REGION + u16::from(region))
    }

    /// The number of the region that a node is.
    pub fn region_at(&self, node: NodeId) -> Option<u8> {
        let at = node.0.checked_sub(Config::FIRST_REGION)?;
        (usize::from(at) < self.regions.len()).then_some(at as u8)
    }

    /// The number of the checker that a node is.
    pub fn checker_at(&self, node: NodeId) -> Option<usize> {
        let at = node.index().checked_sub(usize::from(Config::FIRST_REGION) + self.regions.len())?;
        (at < self.checkers.len()).then_some(at)
    }

    /// The node of a checker.
    pub fn checker(&self, at: usize) -> NodeId {
        NodeId(Config::FIRST_REGION + (self.regions.len() + at) as u16)
    }

    /// The number of the users that a node is.
    pub fn users_at(&self, node: NodeId) -> Option<usize> {
        let at = node.index().checked_sub(usize::from(Config::FIRST_REGION) + self.regions.len() + self.checkers.len())?;
        (at < self.users.len()).then_some(at)
    }

    /// The node of some users.
    pub fn users(&self, at: usize) -> NodeId {
        NodeId(Config::FIRST_REGION + (self.regions.len() + self.checkers.len() + at) as u16)
    }

    /// All regions, as a set.
    pub fn all_regions(&self) -> Regions {
        Regions((1 << self.regions.len()) - 1)
    }

    /// The place at which a node is; the payment service stands where the first region is, name servers are everywhere.
    pub fn place(&self, node: NodeId) -> u8 {
        let region = self.region_at(node).map(|at| self.regions[usize::from(at)].place);
        let checker = || self.checker_at(node).map(|at| self.checkers[at].place);
        let users = || self.users_at(node).map(|at| self.users[at].place);
        region.or_else(checker).or_else(users).unwrap_or(self.regions.first().map_or(0, |region| region.place))
    }
}

/// A set of regions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Regions(pub u32);

encode_fields!(Regions(bits));

impl Regions {
    /// This region alone.
    pub fn only(region: u8) -> Regions {
        Regions(1 << region)
    }

    /// Whether a region is in it.
    pub fn has(self, region: u8) -> bool {
        self.0 >> region & 1 == 1
    }

    /// The same with a region, or without it.
    pub fn set(self, region: u8, is_in: bool) -> Regions {
        if is_in { Regions(self.0 | 1 << region) } else { Regions(self.0 & !(1 << region)) }
    }

    /// Those that are in both.
    pub fn and(self, other: Regions) -> Regions {
        Regions(self.0 & other.0)
    }

    /// Those that are not in the other set.
    pub fn without(self, other: Regions) -> Regions {
        Regions(self.0 & !other.0)
    }

    /// Those that meet a condition.
    pub fn filter(self, keeps: impl Fn(u8) -> bool) -> Regions {
        self.iter().fold(self, |set, region| set.set(region, keeps(region)))
    }

    /// Whether there is none.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// How many there are.
    pub fn len(self) -> u32 {
        self.0.count_ones()
    }

    /// Their numbers, in order.
    pub fn iter(self) -> impl Iterator<Item = u8> {
        (0..REGIONS_MAX).filter(move |region| self.has(*region))
    }
}
