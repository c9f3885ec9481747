//! The system in the lab: its deployment, its settings and its entry in the registry.

pub mod algorithm;
pub(crate) mod board;
pub mod checks;
pub(crate) mod fields;
pub mod journal;
pub(crate) mod key_events;
mod note_needs;
pub(crate) mod playground;
pub(crate) mod readings;
pub mod requests;
pub(crate) mod requirements;
pub(crate) mod roles;
pub(crate) mod service;
pub(crate) mod show;
pub(crate) mod tolerance;
pub mod views;
pub(crate) mod words;

use crate::checks::{PROPERTIES, RpcChecks};
use crate::core;
use crate::core::backoff::Backoff;
use crate::core::config::OldRules;
use crate::core::config::{Config, ConfigError, Work};
use crate::core::message::{Ask, Balance, Message, Request, Timer};
use crate::core::notes;
use crate::core::queue::Order;
use crate::core::role::Role;
use crate::core::rules::{self, MUTANTS, Rules};
use crate::show::{describe, describe_node, request_text, response_text};
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence, mix};
use netsplit_contract::corrections::Correction;
use netsplit_contract::inspect::{Field, Mutant, SystemInfo};
use netsplit_contract::keys;
use netsplit_contract::requirements::Requirement;
use netsplit_contract::settings::{self, HOUR_US, OneOf, SettingOf, setting};
use netsplit_contract::stored::Stored;
use netsplit_contract::system::{Description, NodeDisplay, System};
use netsplit_contract::tolerance::Tolerance;
use netsplit_contract::validate::{OpenError, check_operations};
use netsplit_node::{Message as _, TimerName};
use netsplit_sim::plan::{Cluster, Generator, KEPT_BEHAVIOUR, Operation, Plan};
use netsplit_sim::{Deployment, World};
use netsplit_toolkit::figure::{Alias, Output};
use netsplit_toolkit::service::Probe;
use netsplit_toolkit::view::{CLUSTER, SPACE_TIME};
use netsplit_toolkit::{DefaultValue, Entry, Narration, Number, Pictures, Playground, live, tabs};
use std::sync::{Arc, OnceLock};

netsplit_toolkit::rows!();
#[cfg(test)]
netsplit_base::link![rows::PACKAGE, rows::ENGLISH];

const AMOUNT: Number = Number { key: "rpc.ask.amount", usual: DefaultValue::Is(5) };
const CALL: Number = Number { key: "rpc.ask.call", usual: DefaultValue::Is(1) };

/// This system's registry entry.
pub static ENTRY: Entry = Entry {
    corrections: CORRECTIONS,
    records: self::core::message::Record::KINDS,
    algorithm: algorithm::ALGORITHM,
    says: checks::notes::ALL,
    words: words::TEXTS,
    note_needs: note_needs::ALL,
    judged_by: checks::judged_by,
    service: |run, at_us| Probe::judge(run, at_us, service::judge),
    teaching_order: 6,
    harm_scenarios: &[
        (id_of(rules::Mutant::LateReplyIgnored), "rpc/slow-server"),
        (id_of(rules::Mutant::NoCancel), "rpc/slow-server"),
        (id_of(rules::Mutant::IgnoresDeadline), "rpc/metastable"),
        (id_of(rules::Mutant::NoBudget), "rpc/token-budget"),
        (id_of(rules::Mutant::NoDeadLetters), "rpc/head-of-the-line"),
        (id_of(rules::Mutant::HedgesFree), "rpc/hedge-storm"),
    ],
    template: "rpc/first-call",
    usual_verb: "charge",
    numbers: &[("charge", &[AMOUNT]), ("faulty", &[AMOUNT]), ("reuse", &[AMOUNT, CALL])],
    playground: Playground { setup: Some(&playground::SETUP), board: board::spec, ..Playground::NONE },
    pictures: Pictures {
        views: &[views::requests::VIEW, views::plot::VIEW],
        cluster: views::cluster::of,
        topology: views::cluster::topology,
        ..Pictures::NONE
    },
    narration: Narration {
        key_events: key_events::EVENTS,
        failures: &[&notes::FAILS, &notes::GIVES_UP],
        refusals: &[&notes::NOTHING_TO_REDRIVE],
        ..Narration::NONE
    },
    aliases: &[Alias::RETRIES],
    outputs: &[
        ("charges", Output::Measure("servers.charges")),
        ("attempts", Output::Measure("clients.attempts")),
        ("acknowledged", Output::Measure("operations ok")),
        ("failed", Output::Measure("operations fail")),
        ("queue", Output::Measure("servers.queue")),
    ],
    ..Entry::new("rpc", info, live::<Calls>)
};

const _: () = ENTRY.check_verbs(VERBS);

const fn id_of(mutant: rules::Mutant) -> &'static str {
    MUTANTS[mutant as usize].id
}

/// Version of the behavior: bumped whenever a pinned fingerprint changes.
pub const BEHAVIOUR: u32 = 5;
/// Differences from earlier versions.
pub(crate) const CORRECTIONS: &[Correction] = &[
    // Only middle tiers pass calls on under ids of their own.
    Correction { since: 4, mutant: Some("starts_counted"), settings: &[], concerns: |plan| plan.cluster.servers > 1 },
    Correction { since: 4, mutant: None, settings: &[("budget_failure_all", 1)], concerns: Correction::all },
    // The AWS SDKs' figures before November 2026.
    Correction {
        since: 4,
        mutant: None,
        settings: &[
            ("backoff_base_us", 100_000),
            ("backoff_throttled_us", 0),
            ("budget_timeout_mtok", 10_000),
            ("budget_retry_all", 1),
        ],
        concerns: Correction::all,
    },
    Correction { since: 5, mutant: None, settings: &[(KEPT_BEHAVIOUR, 4)], concerns: Correction::all },
];

/// A server, and clients.
#[derive(Clone, Debug)]
pub struct Calls {
    cluster: Cluster,
    config: Arc<Config>,
}

impl Calls {
    /// The settings.
    pub fn config(&self) -> &Config {
        &self.config
    }
}

impl Deployment for Calls {
    type Node = Role;

    const LISTS_SENDS: bool = true;

    fn boot(&self, node: NodeId) -> Role {
        match node {
            _ if self.cluster.is_client(node) => Role::client(node, &self.config),
            _ if node == self.config.worker() => Role::server(&self.config),
            _ => Role::relay(node, &self.config),
        }
    }

    fn generate(&self, generator: &Generator, _: NodeId, _: u32, draws: &mut Sequence) -> Request {
        let verb = generator.verb(draws);
        let account = draws.range(0, u64::from(generator.keys).saturating_sub(1)) as u32;
        let work_us = self.config.work.time_us(self.config.work_us, draws.next_u64());
        let ask = match verb.unwrap_or("read") {
            "charge" => Ask::Charge { account, amount: draws.range(1, 9) },
            "poison" => Ask::Charge { account, amount: 0 },
            "faulty" => Ask::Faulty { account, amount: draws.range(1, 9) },
            "redrive" => Ask::Redrive { account },
            "update" => Ask::Update { account, seen: 0 },
            _ => Ask::Read { account },
        };
        Request::new(ask, work_us)
    }

    fn parse(&self, operation: &Operation) -> Result<Request, String> {
        let (verb, args) = (operation.verb.as_str(), &operation.args);
        let account = keys::number(&operation.key, "account")?;
        let (own, what) = match verb {
            "charge" | "faulty" => (1, "an amount and an optional work time in milliseconds"),
            "redrive" if !args.is_empty() => return Err(format!("redrive takes no number, found {}", args.len())),
            "redrive" => (0, ""),
            "reuse" => (2, "an amount, the number of the call whose id is reused, and an optional work time in milliseconds"),
            "update" if self.config.tiers > 1 => {
                return Err("update needs a single server; with several tiers, use charge".to_owned());
            }
            "read" | "poison" | "update" => (0, "at most one number, the work time in milliseconds"),
            _ => return Err(format!("\"{verb}\" means nothing to this server; it knows {}", VERBS.join(", "))),
        };
        if args.len() < own || args.len() > own + 1 {
            return Err(format!("{verb} takes {what}, found {}", args.len()));
        }
        let ask = match (verb, args.first()) {
            ("faulty", Some(0)) => return Err("a charge of 0 is rejected before it reaches the worker".to_owned()),
            ("faulty", Some(amount)) => Ask::Faulty { account, amount: *amount },
            ("redrive", _) => Ask::Redrive { account },
            ("charge" | "reuse", Some(0)) => {
                return Err("a charge of 0 is invalid; use poison to send an invalid request".to_owned());
            }
            ("charge" | "reuse", Some(amount)) => Ask::Charge { account, amount: *amount },
            ("update", _) => Ask::Update { account, seen: 0 },
            ("poison", _) => Ask::Charge { account, amount: 0 },
            _ => Ask::Read { account },
        };
        let work_us = match args.get(own) {
            None => self.config.work_us,
            Some(ms) => match ms.checked_mul(1_000).filter(|work_us| *work_us <= HOUR_US as u64) {
                Some(work_us) => work_us,
                None => return Err(format!("work of {ms} ms is too long; at most one hour")),
            },
        };
        let key_of = match (verb, args.get(1)) {
            ("reuse", Some(n)) => match u32::try_from(*n).ok().and_then(|n| n.checked_sub(1)) {
                Some(seq) => Some(seq),
                None => return Err(format!("there is no call {n}; calls of a client are counted from 1")),
            },
            _ => None,
        };
        if operation.target.is_some() {
            return Err(format!("{verb} goes to the only server; leave it out"));
        }
        Ok(Request { key_of, ..Request::new(ask, work_us) })
    }
}

const VERBS: &[&str] = &["charge", "read", "poison", "faulty", "redrive", "reuse", "update"];
/// Verbs that middle tiers support. They forward messages one by one, and an update needs two.
const BEHIND_TIERS: &[&str] = &["charge", "read", "poison", "faulty", "redrive", "reuse"];

impl System for Calls {
    type Checks = RpcChecks;

    const REQUIREMENTS: &[Requirement] = requirements::ALL;

    fn info() -> &'static SystemInfo {
        info()
    }

    fn deploy(plan: &Plan) -> Result<Calls, OpenError> {
        let calls = Calls { cluster: plan.cluster, config: Arc::new(config(plan)?) };
        let verbs = if calls.config.tiers > 1 { BEHIND_TIERS } else { VERBS };
        check_operations(plan, verbs, |operation| calls.parse(operation))?;
        Ok(calls)
    }

    fn checks(&self, _: Cluster) -> RpcChecks {
        RpcChecks::new(self.config.clone())
    }

    fn limit(&self, property: &str, tolerance: &mut Tolerance) {
        tolerance::limit(self, property, tolerance);
    }

    fn stored(world: &World<Calls>, node: NodeId) -> Stored {
        show::stored(world, node)
    }

    fn portray(world: &World<Calls>, node: NodeId) -> NodeDisplay {
        describe_node(world, node)
    }

    fn checked_fields(_: &World<Calls>, checks: &RpcChecks, node: NodeId) -> Vec<Field> {
        show::checked(checks, node)
    }

    fn describe(message: &Message) -> Description {
        describe(message)
    }

    fn is_chain(world: &World<Calls>) -> bool {
        world.plan().cluster.servers > 1
    }

    fn request_text(request: &Request) -> String {
        request_text(request)
    }

    fn response_text(response: &Balance) -> String {
        response_text(response)
    }
}

/// The catalog description of requests and replies.
pub fn info() -> &'static SystemInfo {
    static INFO: OnceLock<SystemInfo> = OnceLock::new();
    INFO.get_or_init(|| SystemInfo {
        id: "rpc",
        behaviour: BEHAVIOUR,
        messages: Message::KINDS,
        timers: Timer::NAMES,
        properties: PROPERTIES,
        mutants: Mutant::catalog(MUTANTS),
        settings: settings::catalog(SETTINGS),
        scopes: &[],
        choices: &[
            ("backoff", &["none", "exponential", "equal-jitter", "full-jitter", "decorrelated-jitter"]),
            ("work", &["constant", "uniform", "exponential"]),
            ("queue", &["oldest-first", "newest-first", "controlled-delay"]),
        ],
        verbs: VERBS,
        views: tabs!(ENTRY, [CLUSTER, SPACE_TIME]),
        promises: tolerance::PROMISES,
        notes: notes::ALL,
        message_fields: &[fields::STAMP],
        ..SystemInfo::of_nodes(roles::ALL, &[fields::ALL])
    })
}

impl OneOf for Backoff {
    const ALL: &'static [Backoff] = &Backoff::ALL;
}

impl OneOf for Work {
    const ALL: &'static [Work] = &Work::ALL;
}

impl OneOf for Order {
    const ALL: &'static [Order] = &Order::ALL;
}

const MILLITOKENS: i64 = 1_000_000_000;

const SETTINGS: &[SettingOf<Config>] = &[
    setting("tiers", 1..=5, |config| &mut config.tiers),
    setting("tier_margin_us", 0..=HOUR_US, |config| &mut config.margin_us),
    setting("timeout_us", 1..=HOUR_US, |config| &mut config.timeout_us),
    setting("deadline_us", 1..=HOUR_US, |config| &mut config.deadline_us),
    setting("attempts", 1..=1_000, |config| &mut config.attempts),
    setting("backoff", 0..=4, |config| &mut config.backoff),
    setting("backoff_base_us", 1..=HOUR_US, |config| &mut config.base_us),
    setting("backoff_throttled_us", 0..=HOUR_US, |config| &mut config.throttled_base_us),
    setting("backoff_cap_us", 1..=HOUR_US, |config| &mut config.cap_us),
    setting("budget_capacity_mtok", 0..=MILLITOKENS, |config| &mut config.budget.capacity),
    setting("budget_retry_mtok", 0..=MILLITOKENS, |config| &mut config.budget.retry),
    setting("budget_timeout_mtok", 0..=MILLITOKENS, |config| &mut config.budget.timeout),
    setting("budget_retry_all", 0..=1, |config| &mut config.budget.retry_all),
    setting("budget_failure_mtok", 0..=MILLITOKENS, |config| &mut config.budget.failure),
    setting("budget_failure_all", 0..=1, |config| &mut config.budget.failure_all),
    setting("budget_success_mtok", 0..=MILLITOKENS, |config| &mut config.budget.success),
    setting("budget_returns", 0..=1, |config| &mut config.budget.returns),
    setting("budget_call_mtok", 0..=MILLITOKENS, |config| &mut config.budget.call),
    setting("budget_floor_mtok", 0..=MILLITOKENS, |config| &mut config.budget.floor),
    setting("hedge_us", 0..=HOUR_US, |config| &mut config.hedge.after_us),
    setting("hedge_percentile", 0..=99, |config| &mut config.hedge.percentile),
    setting("breaker_percent", 0..=100, |config| &mut config.breaker.percent),
    setting("breaker_least", 1..=1_000_000, |config| &mut config.breaker.least),
    setting("breaker_window_us", 10..=HOUR_US, |config| &mut config.breaker.window_us),
    setting("breaker_rest_us", 1..=HOUR_US, |config| &mut config.breaker.rest_us),
    setting("breaker_probes", 1..=1_000, |config| &mut config.breaker.probes),
    setting("collapse", 0..=1, |config| &mut config.collapses),
    setting("adaptive", 0..=1, |config| &mut config.adaptive),
    setting("work_us", 0..=HOUR_US, |config| &mut config.work_us),
    setting("work", 0..=2, |config| &mut config.work),
    setting("queue", 0..=2, |config| &mut config.order),
    setting("codel_target_us", 1..=HOUR_US, |config| &mut config.codel.target_us),
    setting("codel_interval_us", 1..=HOUR_US, |config| &mut config.codel.interval_us),
    setting("queue_capacity", 1..=100_000, |config| &mut config.capacity),
    setting("retry_after_us", 0..=HOUR_US, |config| &mut config.retry_after_us),
    setting("dedup_window_us", 0..=24 * HOUR_US, |config| &mut config.window_us),
    setting("max_receives", 1..=1_000, |config| &mut config.max_receives),
    setting("mended_at_us", 0..=24 * HOUR_US, |config| &mut config.mended_at_us),
    setting("trigger_at_us", 0..=24 * HOUR_US, |config| &mut config.trigger.at_us),
    setting("trigger_for_us", 0..=24 * HOUR_US, |config| &mut config.trigger.for_us),
    setting("trigger_factor", 1..=1_000_000, |config| &mut config.trigger.factor),
    setting("recovery_us", 1..=HOUR_US, |config| &mut config.recovery_us),
];

fn refuse(error: ConfigError) -> OpenError {
    let (place, hint) = match error {
        ConfigError::NoAttempt => ("settings.attempts", "at least 1: the first attempt counts"),
        ConfigError::NoQueue => ("settings.queue_capacity", "at least 1"),
        ConfigError::TimeoutEatsDeadline => ("settings.timeout_us", "no more than deadline_us"),
        ConfigError::BaseAboveCap => ("settings.backoff_base_us", "no more than backoff_cap_us"),
        ConfigError::ThrottledAboveCap => ("settings.backoff_throttled_us", "no more than backoff_cap_us"),
        ConfigError::RetryAboveBudget => {
            ("settings.budget_capacity_mtok", "at least budget_retry_mtok, and the cost after a timeout; 0 for no budget")
        }
        ConfigError::FloorAboveBudget => ("settings.budget_floor_mtok", "below budget_capacity_mtok"),
        ConfigError::NoDelivery => ("settings.max_receives", "at least 1"),
        ConfigError::HedgeAfterTimeout => ("settings.hedge_us", "below timeout_us; 0 for no hedging"),
        ConfigError::HedgeWithoutAttempt => ("settings.attempts", "at least 2: a hedge counts as an attempt"),
        ConfigError::NotOneServer => ("cluster.servers", "as many as settings.tiers, which defaults to 1"),
    };
    OpenError::new(place, "bad-value", error.to_string(), hint)
}

fn config(plan: &Plan) -> Result<Config, OpenError> {
    let mut config = Config {
        seed: mix(plan.seed, Purpose::Backoff, 0, 0),
        rules: Rules::named(&plan.mutants),
        old: if plan.predates(5) { OldRules::VERSION_4 } else { OldRules::default() },
        ..settings::config(SETTINGS, plan)
    };
    // Keep the base delay after throttling between the normal base delay and the cap.
    if plan.setting("backoff_throttled_us").is_none() {
        config.throttled_base_us = config.throttled_base_us.max(config.base_us).min(config.cap_us);
    }
    // Keep the retry cost within the budget's capacity, unless the plan sets it.
    if plan.setting("budget_timeout_mtok").is_none() && config.budget.capacity > 0 {
        config.budget.timeout = config.budget.timeout.min(config.budget.capacity);
    }
    config.validate(plan.cluster.servers).map_err(refuse)?;
    Ok(config)
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::plan::Setting;

    fn plan(settings: &[(&str, i64)]) -> Plan {
        let mut plan = Plan::new("rpc", 1, 1);
        plan.settings = settings.iter().map(|(name, value)| Setting { name: (*name).to_owned(), value: *value }).collect();
        plan
    }

    #[test]
    fn bad_settings_are_reported_with_their_position_and_a_hint() {
        let refused = |settings: &[(&str, i64)]| netsplit_toolkit::open(&plan(settings)).err().expect("it cannot work");
        for (settings, place) in [
            (&[("attempts", 0)][..], "settings.attempts"),
            (&[("attempts", -1)], "settings.attempts"),
            (&[("queue_capacity", 0)], "settings.queue_capacity"),
            (&[("timeout_us", 0)], "settings.timeout_us"),
            (&[("timeout_us", i64::MAX)], "settings.timeout_us"),
            (&[("timeout_us", 2_000), ("deadline_us", 1_000)], "settings.timeout_us"),
            (&[("backoff", 5)], "settings.backoff"),
            (&[("backoff_base_us", 2_000), ("backoff_cap_us", 1_000)], "settings.backoff_base_us"),
            (&[("backoff_throttled_us", 20_000_001)], "settings.backoff_throttled_us"),
            (&[("retry_after_us", -1)], "settings.retry_after_us"),
            (&[("budget_capacity_mtok", 4_999)], "settings.budget_capacity_mtok"),
            (&[("budget_floor_mtok", 500_000)], "settings.budget_floor_mtok"),
            (&[("hedge_us", 1_000_000)], "settings.hedge_us"),
            (&[("hedge_us", -1)], "settings.hedge_us"),
            (&[("hedge_percentile", 100)], "settings.hedge_percentile"),
            (&[("hedge_percentile", 95), ("attempts", 1)], "settings.attempts"),
            (&[("breaker_percent", 101)], "settings.breaker_percent"),
            (&[("breaker_least", 0)], "settings.breaker_least"),
            (&[("breaker_window_us", 0)], "settings.breaker_window_us"),
            (&[("breaker_rest_us", i64::MAX)], "settings.breaker_rest_us"),
            (&[("breaker_probes", -1)], "settings.breaker_probes"),
            (&[("collapse", 2)], "settings.collapse"),
            (&[("adaptive", 2)], "settings.adaptive"),
            (&[("dedup_window_us", -1)], "settings.dedup_window_us"),
            (&[("trigger_factor", 0)], "settings.trigger_factor"),
            (&[("work_us", i64::MIN)], "settings.work_us"),
            (&[("tiers", 0)], "settings.tiers"),
            (&[("tiers", 6)], "settings.tiers"),
            (&[("tier_margin_us", -1)], "settings.tier_margin_us"),
            (&[("tiers", 3)], "cluster.servers"),
            (&[("max_receives", 0)], "settings.max_receives"),
            (&[("max_receives", i64::MAX)], "settings.max_receives"),
            (&[("codel_target_us", 0)], "settings.codel_target_us"),
            (&[("codel_interval_us", -1)], "settings.codel_interval_us"),
            (&[("mended_at_us", -1)], "settings.mended_at_us"),
            (&[("queue", 3)], "settings.queue"),
        ] {
            let wrong = refused(settings);
            assert_eq!((wrong.place.as_str(), wrong.code), (place, "bad-value"), "{settings:?}");
            assert!(!wrong.hint.is_empty());
        }
        let mut crowd = plan(&[]);
        crowd.cluster.servers = 2;
        assert_eq!(config(&crowd).unwrap_err().place, "cluster.servers");
    }

    #[test]
    fn operations_validate_their_arguments() {
        let calls = Calls::deploy(&plan(&[])).unwrap();
        let parse = |verb: &str, args: &[u64]| {
            calls.parse(&Operation { verb: verb.into(), key: "x".into(), args: args.to_vec(), target: None })
        };
        let charge = |amount| Ask::Charge { account: 0, amount };
        assert_eq!(parse("charge", &[5]).unwrap(), Request::new(charge(5), 10_000));
        assert_eq!(parse("charge", &[5, 150]).unwrap(), Request::new(charge(5), 150_000));
        assert_eq!(parse("poison", &[]).unwrap(), Request::new(charge(0), 10_000));
        assert_eq!(parse("read", &[7]).unwrap(), Request::new(Ask::Read { account: 0 }, 7_000));
        assert_eq!(parse("reuse", &[5, 1]).unwrap(), Request { key_of: Some(0), ..Request::new(charge(5), 10_000) });
        for (verb, args) in [
            ("charge", &[][..]),
            ("charge", &[0]),
            ("charge", &[1, 2, 3]),
            ("read", &[1, 2]),
            ("read", &[u64::MAX]),
            ("reuse", &[5]),
            ("reuse", &[5, 0]),
            ("reuse", &[5, u64::MAX]),
            ("reuse", &[0, 1]),
            ("put", &[1]),
        ] {
            assert!(!parse(verb, args).unwrap_err().is_empty(), "{verb}");
        }
    }
}
