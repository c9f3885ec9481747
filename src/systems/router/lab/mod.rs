//! The system in the lab: its deployment, its settings and its entry in the registry.

pub mod algorithm;
pub mod checks;
pub(crate) mod conditions;
pub mod controls;
pub mod failover;
pub mod fields;
pub mod journal;
pub mod key_events;
mod note_needs;
pub(crate) mod playground;
pub(crate) mod requirements;
pub mod roles;
pub(crate) mod service;
pub mod setup;
pub mod show;
pub(crate) mod stay;
pub(crate) mod summary;
pub(crate) mod tolerance;
pub(crate) mod topology;
pub mod traffic;
pub mod views;
pub(crate) mod words;

use crate::checks::{PROPERTIES, RouterChecks};
use crate::core;
use crate::core::config::Config;
use crate::core::message::{Message, Order, Record, Request, Response, Timer};
use crate::core::notes;
use crate::core::places::{self, PLACES};
use crate::core::role::Role;
use crate::core::rules::MUTANTS;
use crate::show::{checked, describe, describe_node, request_text, response_text};
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_contract::corrections::Correction;
use netsplit_contract::inspect::{Field, Mutant, SystemInfo};
use netsplit_contract::keys;
use netsplit_contract::promises::Promises;
use netsplit_contract::requirements::Requirement;
use netsplit_contract::settings;
use netsplit_contract::system::{Description, NodeDisplay, System};
use netsplit_contract::tolerance::Tolerance;
use netsplit_contract::validate::{OpenError, check_operations};
use netsplit_node::{Message as _, TimerName};
use netsplit_sim::links::Distances;
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::{Cluster, Generator, KEPT_BEHAVIOUR, Operation, Plan};
use netsplit_sim::{Deployment, World};
use netsplit_toolkit::figure::{Alias, Output};
use netsplit_toolkit::service::Probe;
use netsplit_toolkit::view::{CLUSTER, SPACE_TIME};
use netsplit_toolkit::{DefaultValue, Entry, Narration, Number, Pictures, Playground, live, tabs};
use std::sync::{Arc, OnceLock};

netsplit_toolkit::rows!();
#[cfg(test)]
netsplit_base::link![rows::ENGLISH];

/// This system's registry entry.
pub static ENTRY: Entry = Entry {
    corrections: CORRECTIONS,
    records: Record::KINDS,
    algorithm: algorithm::ALGORITHM,
    says: checks::notes::ALL,
    words: words::TEXTS,
    uses_setting: controls::uses_setting,
    listed_choice,
    note_needs: note_needs::ALL,
    judged_by: checks::judged_by,
    service: |run, at_us| Probe::judge(run, at_us, service::judge),
    teaching_order: 4,
    template: "router/region-down",
    usual_verb: "pay",
    numbers: &[("pay", &[AMOUNT]), ("weigh", &[WEIGHT]), ("fail", &[PERCENT]), ("slow", &[DELAY])],
    playground: Playground {
        setup: Some(&playground::SETUP),
        is_featured: true,
        board: controls::board::spec,
        boards: controls::BOARDS,
        faults: controls::active::faults,
        ..Playground::NONE
    },
    pictures: Pictures {
        views: &[views::map::VIEW, views::load::VIEW, views::health::VIEW, views::regions::VIEW],
        cluster: views::cluster::of,
        topology: topology::of,
        overlay: controls::overlay::overlay,
        ..Pictures::NONE
    },
    narration: NARRATION,
    aliases: &[Alias::RETRIES],
    outputs: &[
        ("outage", Output::Read(failover::outage)),
        ("detection", Output::Read(failover::detection)),
        ("errors", Output::Measure("clients.errors")),
        ("rejected", Output::Measure("servers.refused")),
    ],
    ..Entry::new("router", info, live::<Router>)
};

const _: () = ENTRY.check_verbs(VERBS);

/// A place as the list of choices spells it: `Virginia` for `us-east-1`.
pub fn listed_choice(word: &str) -> Option<&'static str> {
    Some(self::core::places::PLACES[usize::from(self::core::places::named(word)?)].name)
}

/// The system `region` routes its users in the same way, and tells it in the same words.
pub const NARRATION: Narration = Narration {
    key_events: key_events::EVENTS,
    caption_facts: key_events::caption_facts,
    request_words: controls::orders::words,
    summary: summary::of,
    is_always_told: |key| {
        [notes::PAYMENT_HAS_NO_ADDRESS.key, notes::PAYMENT_FAILS.key, notes::PAYMENT_UNKNOWN.key, notes::CHANGE_UNKNOWN.key]
            .contains(&key)
    },
    refusals: &[&notes::HAS_NO_DRAIN, &notes::HAS_NO_ERRORS, &notes::HAS_NO_DELAY],
    ..Narration::NONE
};

const AMOUNT: Number = Number { key: "router.ask.amount", usual: DefaultValue::Is(5) };
const WEIGHT: Number = Number { key: "router.setting.weight", usual: DefaultValue::Is(0) };
const PERCENT: Number = Number { key: "router.ask.percent", usual: DefaultValue::Is(100) };
const DELAY: Number = Number { key: "router.ask.delay", usual: DefaultValue::Is(500) };

/// Version of the behavior: bumped whenever a pinned fingerprint changes.
pub const BEHAVIOUR: u32 = 3;

/// Version 1 gave a health check one limit of 6 s. Its other faults are in [`OldRules`](core::config::OldRules).
/// Version 3 keeps no old rule: users leave a dead address of a multivalue answer.
const CORRECTIONS: &[Correction] = &[Correction {
    since: 2,
    mutant: None,
    settings: &[(KEPT_BEHAVIOUR, 1), ("check_timeout_us", 6_000_000)],
    concerns: Correction::all,
}];

/// Users, regions, and what brings them together.
#[derive(Clone, Debug)]
pub struct Router {
    config: Arc<Config>,
    /// The names that the plan gives.
    names: NodeNames,
}

impl Router {
    /// The nodes, their locations and their parameters.
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// The region that an operation names: by its place, by the name of its AWS region, or as a node.
    fn region(&self, name: &str) -> Result<u8, String> {
        let place = places::named(name);
        if let Some(region) = self.config.regions.iter().position(|region| Some(region.place) == place) {
            return Ok(region as u8);
        }
        if let Some(region) = self.names.node(name).and_then(|node| self.config.region_at(node)) {
            return Ok(region);
        }
        let known: Vec<String> = (0..self.config.regions.len() as u8).map(|region| self.region_word(region)).collect();
        Err(format!("\"{name}\" is not a region in this plan; known: {}", known.join(", ")))
    }

    /// A region as requests write it: its own name, or else that of its AWS region.
    fn region_word(&self, region: u8) -> String {
        let node = self.config.region(region);
        match self.names.given(node) {
            Some(_) => self.names.word(node),
            None => PLACES[usize::from(self.config.place(node))].code.to_owned(),
        }
    }
}

impl Deployment for Router {
    type Node = Role;

    const ALIASES: &'static [(&'static str, &'static str)] = &setup::PLACE_CODES;

    fn boot(&self, node: NodeId) -> Role {
        Role::new(node, &self.config)
    }

    fn node_name(&self, node: NodeId) -> Option<String> {
        Some(setup::name(&self.config, node))
    }

    fn distances(&self) -> Option<Distances> {
        Some(setup::distances(&self.config))
    }

    fn generate(&self, generator: &Generator, _: NodeId, _: u32, draws: &mut Sequence) -> Request {
        let account = draws.range(0, u64::from(generator.keys).saturating_sub(1)) as u32;
        Request::Pay { account, amount: draws.range(1, 9) }
    }

    fn parse(&self, operation: &Operation) -> Result<Request, String> {
        let verb = operation.verb.as_str();
        if operation.target.is_some() {
            return Err(format!("{verb} is routed automatically; do not name a server"));
        }
        let number = |most: u64, what: &str| match operation.args[..] {
            [number] if number <= most => Ok(number),
            _ => Err(format!("{verb} takes {what}, for example `{verb} {} {}`", operation.key, most.min(100))),
        };
        let none = || if operation.args.is_empty() { Ok(()) } else { Err(format!("{verb} takes no number")) };
        if verb == "pay" {
            let account = keys::number(&operation.key, "account")?;
            return match number(1_000_000, "an amount from 1 to 1,000,000")? {
                0 => Err("a payment of 0 charges nothing".to_owned()),
                amount => Ok(Request::Pay { account, amount }),
            };
        }
        if !VERBS.contains(&verb) {
            return Err(format!("\"{verb}\" is not an operation of the router; known: {}", VERBS.join(", ")));
        }
        let region = self.region(&operation.key)?;
        let order = match verb {
            "weigh" => Order::Weigh(region, number(255, "a weight from 0 to 255")? as u32),
            "fail" => Order::Fail(number(100, "the percentage of requests that fail, from 0 to 100")? as u32),
            "slow" => Order::Slow(number(3_600_000, "a delay in milliseconds, up to one hour")? * 1_000),
            _ => {
                none()?;
                Order::Drain(region, verb == "drain")
            }
        };
        let place = self.config.regions[usize::from(region)].place;
        Ok(Request::Order { region, place, order })
    }
}

const VERBS: &[&str] = &["pay", "drain", "undrain", "weigh", "fail", "slow"];

impl System for Router {
    type Checks = RouterChecks;

    const REQUIREMENTS: &[Requirement] = requirements::ALL;

    fn info() -> &'static SystemInfo {
        info()
    }

    fn deploy(plan: &Plan) -> Result<Router, OpenError> {
        let router = Router { config: Arc::new(setup::config(plan)?), names: NodeNames::of(plan, |_| None) };
        check_operations(plan, VERBS, |operation| router.parse(operation))?;
        // Only payments can be asked at random: whom the others are about is not drawn.
        check_operations(plan, &["pay"], |operation| router.parse(operation))?;
        Ok(router)
    }

    fn checks(&self, _: Cluster) -> RouterChecks {
        RouterChecks::new(self.config.clone())
    }

    fn limit(&self, property: &str, tolerance: &mut Tolerance) {
        tolerance::limit(property, tolerance);
    }

    fn portray(world: &World<Router>, node: NodeId) -> NodeDisplay {
        describe_node(world, node)
    }

    fn checked_fields(world: &World<Router>, checks: &RouterChecks, node: NodeId) -> Vec<Field> {
        checked(world.deployment().config(), checks, node)
    }

    fn describe(message: &Message) -> Description {
        describe(message)
    }

    fn request_text(request: &Request) -> String {
        request_text(request)
    }

    fn request_text_in_run(&self, request: &Request) -> String {
        let text = request_text(request);
        let Request::Order { region, place, .. } = *request else { return text };
        text.replace(PLACES[usize::from(place)].code, &self.region_word(region))
    }

    fn response_text(response: &Response) -> String {
        response_text(response)
    }
}

/// The catalog description of the router.
pub fn info() -> &'static SystemInfo {
    static INFO: OnceLock<SystemInfo> = OnceLock::new();
    INFO.get_or_init(|| SystemInfo {
        id: "router",
        behaviour: BEHAVIOUR,
        messages: Message::KINDS,
        timers: Timer::NAMES,
        properties: PROPERTIES,
        mutants: Mutant::catalog(MUTANTS),
        settings: settings::catalog(setup::SETTINGS),
        scopes: setup::SCOPES,
        choices: setup::CHOICES,
        verbs: VERBS,
        views: tabs!(ENTRY, [CLUSTER, SPACE_TIME]),
        promises: Promises::default(),
        notes: notes::ALL,
        ..SystemInfo::of_nodes(roles::ALL, &[fields::ALL])
    })
}
