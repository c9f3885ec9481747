//! The nodes of a plan, with their locations, parameters and names.

use super::core::config::{CheckerConfig, Config, REGIONS_MAX, RegionConfig, UsersConfig};
use super::core::places::{COUNT, PLACES, round_trip_us};
use super::core::policy::Policy;
use super::core::rules::Rules;
use crate::core::config::OldRules;
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, mix};
use netsplit_base::time::SECOND;
use netsplit_contract::inspect::Scope;
use netsplit_contract::settings::{self, HOUR_US, OneOf, SettingOf, setting};
use netsplit_contract::validate::OpenError;
use netsplit_sim::links::Distances;
use netsplit_sim::plan::Plan;
use netsplit_words::{Lang, exact_time};

/// The figures of a plan, as they are at one node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Figures {
    /// How many regions there are.
    regions: u16,
    /// Where the node is: 0 for anywhere, otherwise one more than the number of its place.
    place: u32,
    policy: Policy,
    ttl_us: u64,
    /// Geolocation has a default record.
    default_record: bool,
    healthy_percent: u32,
    timeout_us: u64,
    attempts: u32,
    region: RegionConfig,
    checker: CheckerConfig,
    users: UsersConfig,
}

impl Default for Figures {
    /// Route 53's defaults, and small regions with a hundred requests from each place.
    fn default() -> Figures {
        Figures {
            regions: 3,
            place: 0,
            policy: Policy::Latency,
            ttl_us: 60 * SECOND,
            default_record: true,
            healthy_percent: 18,
            timeout_us: 2 * SECOND,
            attempts: 2,
            region: RegionConfig {
                place: 0,
                weight: 100,
                bias: 0,
                capacity: 1_000,
                queue: 1_000,
                service_us: 20_000,
                deep_check: true,
            },
            checker: CheckerConfig {
                place: 0,
                interval_us: 30 * SECOND,
                connect_timeout_us: 4 * SECOND,
                timeout_us: 2 * SECOND,
                threshold: 3,
            },
            users: UsersConfig {
                place: 0,
                requests: 100,
                resolvers: 10,
                late_resolvers: 0,
                least_ttl_us: 300 * SECOND,
                connection_us: 0,
            },
        }
    }
}

impl OneOf for Policy {
    const ALL: &'static [Policy] = &Policy::ALL;
}

/// Settings of a plan and their ranges.
pub(super) const SETTINGS: &[SettingOf<Figures>] = &[
    setting("regions", 1..=REGIONS_MAX as i64, |at| &mut at.regions),
    setting("place", 0..=COUNT as i64, |at| &mut at.place),
    setting("policy", 0..=Policy::ALL.len() as i64 - 1, |at| &mut at.policy),
    setting("ttl_us", 0..=24 * HOUR_US, |at| &mut at.ttl_us),
    setting("default_record", 0..=1, |at| &mut at.default_record),
    setting("weight", 0..=255, |at| &mut at.region.weight),
    setting("bias", -99..=99, |at| &mut at.region.bias),
    setting("capacity", 1..=1_000_000, |at| &mut at.region.capacity),
    setting("queue_capacity", 0..=1_000_000, |at| &mut at.region.queue),
    setting("service_us", 0..=HOUR_US, |at| &mut at.region.service_us),
    setting("deep_check", 0..=1, |at| &mut at.region.deep_check),
    setting("check_interval_us", 1_000_000..=HOUR_US, |at| &mut at.checker.interval_us),
    setting("connect_timeout_us", 1_000..=HOUR_US, |at| &mut at.checker.connect_timeout_us),
    setting("check_timeout_us", 1_000..=HOUR_US, |at| &mut at.checker.timeout_us),
    setting("check_threshold", 1..=10, |at| &mut at.checker.threshold),
    setting("healthy_percent", 0..=99, |at| &mut at.healthy_percent),
    setting("requests", 0..=1_000_000, |at| &mut at.users.requests),
    setting("resolvers", 1..=100, |at| &mut at.users.resolvers),
    setting("late_resolvers", 0..=100, |at| &mut at.users.late_resolvers),
    setting("least_ttl_us", 0..=24 * HOUR_US, |at| &mut at.users.least_ttl_us),
    setting("connection_us", 0..=24 * HOUR_US, |at| &mut at.users.connection_us),
    setting("timeout_us", 1_000..=HOUR_US, |at| &mut at.timeout_us),
    setting("attempts", 1..=REGIONS_MAX as i64, |at| &mut at.attempts),
];

/// Settings that single nodes can have otherwise than all.
pub(super) const SCOPES: &[(&str, Scope)] = &[
    ("place", Scope::Node),
    ("weight", Scope::Node),
    ("bias", Scope::Node),
    ("capacity", Scope::Node),
    ("queue_capacity", Scope::Node),
    ("service_us", Scope::Node),
    ("deep_check", Scope::Node),
    ("check_interval_us", Scope::Node),
    ("connect_timeout_us", Scope::Node),
    ("check_timeout_us", Scope::Node),
    ("check_threshold", Scope::Node),
    ("requests", Scope::Node),
    ("resolvers", Scope::Node),
    ("late_resolvers", Scope::Node),
    ("least_ttl_us", Scope::Node),
    ("connection_us", Scope::Node),
];

/// Settings whose values have names.
pub(super) const CHOICES: &[(&str, &[&str])] = &[("place", &PLACE_NAMES), ("policy", Policy::NAMES)];

/// The values of the setting `place`.
pub const PLACE_NAMES: [&str; COUNT + 1] = {
    let mut names = ["any"; COUNT + 1];
    let mut at = 0;
    while at < COUNT {
        names[at + 1] = PLACES[at].name;
        at += 1;
    }
    names
};

/// The AWS code of each place, with its name.
pub const PLACE_CODES: [(&str, &str); COUNT] = {
    let mut codes = [("", ""); COUNT];
    let mut at = 0;
    while at < COUNT {
        codes[at] = (PLACES[at].code, PLACES[at].name);
        at += 1;
    }
    codes
};

/// Where regions stand if nothing is said: first one for each corner of the world.
const REGIONS_AT: [u8; COUNT] = [0, 6, 15, 3, 5, 14, 13, 8, 12, 11, 4, 1, 2, 7, 9, 10, 16, 17, 18, 19, 20];
/// From where Route 53 checks.
const CHECKERS_AT: [u8; 8] = [0, 2, 3, 6, 13, 14, 15, 5];
/// Where users live if nothing is said.
const USERS_AT: [u8; COUNT] = [18, 1, 12, 4, 16, 5, 7, 2, 13, 11, 9, 10, 20, 19, 8, 17, 3, 0, 6, 15, 14];

/// The deployment of a plan. Name and payment service come first, then the regions; all other servers are checkers.
pub fn config(plan: &Plan) -> Result<Config, OpenError> {
    let all: Figures = settings::config(SETTINGS, plan);
    let (regions, servers) = (all.regions, plan.cluster.servers);
    if servers < regions + 3 {
        let message = format!("{servers} servers are too few for {regions} regions");
        let hint = format!("at least {}: DNS, payments, the regions, and a checker", regions + 3);
        return Err(OpenError::new("cluster.servers", "no-checker", message, hint));
    }
    let at = |node: u16| settings::config_at(SETTINGS, plan, NodeId(node));
    let checker = |(n, node)| {
        let Figures { place, checker, .. } = at(node);
        CheckerConfig { place: chosen(place).unwrap_or(CHECKERS_AT[n % CHECKERS_AT.len()]), ..checker }
    };
    let checkers: Vec<CheckerConfig> = (regions + 2..servers).enumerate().map(|(n, node)| checker((n, node))).collect();
    if let Some(checker) = checkers.iter().find(|checker| checker.timeout_us > checker.interval_us) {
        let hint = format!("no more than the interval of {}", exact_time(Lang::En, checker.interval_us));
        let message = "the health check timeout is longer than the interval";
        return Err(OpenError::new("settings.check_timeout_us", "checks-overlap", message, hint));
    }
    let users = |(n, node)| {
        let Figures { place, users, .. } = at(node);
        UsersConfig { place: chosen(place).unwrap_or(USERS_AT[n % COUNT]), ..users }
    };
    Ok(Config {
        policy: all.policy,
        ttl_us: all.ttl_us,
        has_default: all.default_record,
        healthy_percent: all.healthy_percent,
        timeout_us: all.timeout_us,
        attempts: all.attempts,
        regions: placed((2..regions + 2).map(at).collect())?,
        checkers,
        users: (servers..servers + plan.cluster.clients).enumerate().map(users).collect(),
        seed: mix(plan.seed, Purpose::Answer, 0, 0),
        rules: Rules::named(&plan.mutants),
        old: if plan.predates(2) { OldRules::VERSION_1 } else { OldRules::default() },
    })
}

/// The regions, each at a place of its own: where the plan says, or at the first that is free.
fn placed(figures: Vec<Figures>) -> Result<Vec<RegionConfig>, OpenError> {
    let mut taken: Vec<u8> = Vec::new();
    for place in figures.iter().filter_map(|figures| chosen(figures.place)) {
        if taken.contains(&place) {
            let message = format!("two regions are in {}", PLACES[usize::from(place)].name);
            return Err(OpenError::new("settings.place", "place-taken", message, "give each region its own location"));
        }
        taken.push(place);
    }
    let mut free = REGIONS_AT.into_iter().filter(|place| !taken.contains(place));
    let place = |figures: &Figures| chosen(figures.place).or_else(|| free.next()).unwrap_or(0);
    let places: Vec<u8> = figures.iter().map(place).collect();
    Ok(places.into_iter().zip(figures).map(|(place, figures)| RegionConfig { place, ..figures.region }).collect())
}

/// The place that a setting names, if it names one.
fn chosen(place: u32) -> Option<u8> {
    place.checked_sub(1).map(|place| place as u8)
}

/// A node's name: `DNS`, `Ireland`, `checker Tokyo`, `users in Paris`.
pub fn name(config: &Config, node: NodeId) -> String {
    let place = PLACES[usize::from(config.place(node))].name;
    if let Some(at) = config.checker_at(node) {
        return numbered("checker", place, config.checkers.iter().map(|checker| checker.place), at);
    }
    if let Some(at) = config.users_at(node) {
        let kind = |users: &UsersConfig| match users.requests {
            0 => "operator in",
            1 => "user in",
            _ => "users in",
        };
        let own = kind(&config.users[at]);
        let places = config.users.iter().map(|users| if kind(users) == own { users.place } else { u8::MAX });
        return numbered(own, place, places, at);
    }
    match node {
        Config::DNS => "DNS".to_owned(),
        Config::PAYMENTS => "payments".to_owned(),
        _ => place.to_owned(),
    }
}

/// A name with a number if it is not the first of its kind at its place.
fn numbered(kind: &str, place: &str, places: impl Iterator<Item = u8>, at: usize) -> String {
    let places: Vec<u8> = places.take(at + 1).collect();
    match places.iter().filter(|other| **other == places[at]).count() {
        1 => format!("{kind} {place}"),
        n => format!("{kind} {place} {n}"),
    }
}

/// The delays between the nodes.
pub fn distances(config: &Config) -> Distances {
    // Name servers answer from near everybody.
    const NEAR: u16 = COUNT as u16;
    let nodes = (0..config.users(config.users.len()).0).map(NodeId);
    let places = nodes.map(|node| if node == Config::DNS { NEAR } else { config.place(node).into() }).collect();
    let delay_us = |from: u16, to: u16| {
        let trip_us = if from == NEAR || to == NEAR { 10_000 } else { round_trip_us(from as u8, to as u8) };
        // Half a round trip, and a tenth more or less.
        (trip_us * 9 / 20, trip_us * 11 / 20)
    };
    Distances::new(places, NEAR + 1, delay_us)
}
