//! The system in the lab: its deployment, its settings and its entry in the registry.
//!
//! In the catalog, the setting `raft` chooses the variant, and the resource is the last server.

pub mod algorithm;
pub(crate) mod board;
pub mod checks;
pub(crate) mod expiry;
pub(crate) mod fields;
pub mod journal;
pub(crate) mod key_events;
mod note_needs;
pub(crate) mod playground;
pub(crate) mod requirements;
pub(crate) mod roles;
pub(crate) mod service;
pub(crate) mod show;
pub(crate) mod tolerance;
pub mod views;
pub(crate) mod words;

use crate::checks::{LockChecks, PROPERTIES};
use crate::core;
use crate::core::config::OldRules;
use crate::core::config::{Config, ConfigError, Variant};
use crate::core::message::{Ask, LockResponse, Message, Request, Timer};
use crate::core::notes;
use crate::core::role::Role;
use crate::core::rules::{MUTANTS, Rules};
use crate::show::{describe, describe_node, request_text, response_text};
use netsplit_base::random::{Purpose, Sequence, mix};
use netsplit_base::{NodeId, Note, rule};
use netsplit_contract::consistency::Meaning;
use netsplit_contract::corrections::Correction;
use netsplit_contract::fields::EPOCH_AND_LOG;
use netsplit_contract::inspect::{EntryView, Field, Mutant, SystemInfo};
use netsplit_contract::keys;
use netsplit_contract::requirements::Requirement;
use netsplit_contract::run::Run;
use netsplit_contract::settings::{self, HOUR_US, OneOf, SettingOf, setting, special_setting};
use netsplit_contract::stored::Stored;
use netsplit_contract::system::{CheckedWorld, Description, NodeDisplay, System};
use netsplit_contract::tolerance::Tolerance;
use netsplit_contract::validate::{OpenError, check_operations};
use netsplit_judge::{Call, Model};
use netsplit_node::{Message as _, TimerName};
use netsplit_raft::core as raft;
use netsplit_replicated::locks::command::Mode;
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::{Cluster, Generator, KEPT_BEHAVIOUR, Operation, Plan};
use netsplit_sim::trace::Event;
use netsplit_sim::{Deployment, World};
use netsplit_toolkit::figure::{Alias, Output};
use netsplit_toolkit::service::Probe;
use netsplit_toolkit::view::{CLUSTER, HISTORY, SPACE_TIME};
use netsplit_toolkit::{DefaultValue, Entry, Narration, Number, Pictures, Playground, VALUE, live, tabs};
use std::sync::{Arc, OnceLock};

netsplit_toolkit::rows!();
#[cfg(test)]
netsplit_base::link![rows::PACKAGE, rows::ENGLISH];

/// The name of the resource.
const STORAGE: &str = "Storage";
const WORK_MS: Number = Number { key: "lock.ask.work", usual: DefaultValue::Is(100) };

/// This system's registry entry.
pub static ENTRY: Entry = Entry {
    corrections: CORRECTIONS,
    records: self::core::message::Record::KINDS,
    base: Some(netsplit_raft::ENTRY.id),
    algorithm: algorithm::ALGORITHM,
    says: checks::notes::ALL,
    words: words::TEXTS,
    note_needs: note_needs::ALL,
    // Raft's checks need a request for a lock.
    judged_by: |property| checks::judged_by(property).or(Some(checks::ATTEMPTS)),
    quorum_rules: &[rule!(quorum)],
    service: |run, at_us| Probe::judge(run, at_us, service::judge),
    teaching_order: 2,
    template: "lock/holder-crash",
    usual_verb: "acquire",
    numbers: &[("write", &[VALUE]), ("use", &[WORK_MS, VALUE]), ("read", &[WORK_MS])],
    playground: Playground { setup: Some(&playground::SETUP), is_featured: true, board: board::spec, ..Playground::NONE },
    pictures: Pictures {
        views: &[views::leases::VIEW],
        cluster: views::cluster::view,
        topology: views::cluster::topology,
        ..Pictures::NONE
    },
    narration: Narration {
        key_events: key_events::EVENTS,
        failures: &[
            &notes::FAILS,
            &notes::GIVES_UP,
            &notes::NOT_EXTENDED,
            &notes::CANCELS_JOB,
            &notes::WORKS_ON,
            &notes::WRITE_UNKNOWN,
        ],
        is_always_told: |key| [notes::RESTARTS_LEASES.key, notes::RESTARTS_LOGGED_LEASES.key].contains(&key),
        rule_of,
        ..Narration::NONE
    },
    aliases: &[Alias::new("lease", "ttl"), Alias::new("timeout", "node_timeout"), Alias::RETRIES],
    outputs: &[
        ("blocked", Output::Measure("clients.blocked-for")),
        ("holders", Output::Measure("clients with role = holder")),
        ("failures", Output::Measure("event lock.fails")),
        ("value", Output::Measure("Storage.value")),
        ("rejected", Output::Measure("Storage.rejected")),
    ],
    ..Entry::new("lock", info, live::<Locks>)
};

const _: () = ENTRY.check_verbs(VERBS);

/// Only Redlock's client compares owners before it releases a lock.
fn rule_of(run: &dyn Run, _: &Event, note: &Note) -> Option<&'static str> {
    let is_on_raft = CheckedWorld::<Locks>::of(run).is_some_and(|live| live.world().deployment().config.variant == Variant::Raft);
    note.kind.rule.filter(|rule| !is_on_raft || *rule != rule!(may_release))
}

/// Version of the behavior: bumped whenever a pinned fingerprint changes.
pub const BEHAVIOUR: u32 = 5;
/// The old rules that links keep. Version 5 keeps none: a holder that never checks its lock also writes after the expiry.
pub(crate) const CORRECTIONS: &[Correction] = &[
    Correction { since: 3, mutant: None, settings: &[("dead_leader_bars", 1)], concerns: |plan| plan.setting("raft") == Some(1) },
    Correction { since: 4, mutant: None, settings: &[(KEPT_BEHAVIOUR, 3)], concerns: Correction::all },
];

/// Lock nodes, a resource, and clients.
#[derive(Clone, Debug)]
pub struct Locks {
    cluster: Cluster,
    config: Arc<Config>,
    /// False if the plan has given the name [`STORAGE`] to a node.
    names_storage: bool,
    /// True in a playground, where a holder works long enough for a reader to pause it.
    works_long: bool,
}

impl Locks {
    /// The settings.
    pub fn config(&self) -> &Config {
        &self.config
    }
}

impl Deployment for Locks {
    type Node = Role;

    const LISTS_SENDS: bool = true;

    fn boot(&self, node: NodeId) -> Role {
        if self.cluster.is_client(node) { Role::client(node, &self.config) } else { Role::server(node, &self.config) }
    }

    fn node_name(&self, node: NodeId) -> Option<String> {
        (self.names_storage && node.0 + 1 == self.cluster.servers).then(|| STORAGE.to_owned())
    }

    fn generate(&self, generator: &Generator, client: NodeId, n: u32, draws: &mut Sequence) -> Request {
        let verb = generator.verb(draws);
        let key = draws.range(0, u64::from(generator.keys).saturating_sub(1)) as u32;
        let ttl_us = self.config.ttl_us;
        let work_us = if self.works_long { ttl_us / 2 } else { draws.range(0, ttl_us / 4) };
        // Unique among all generated operations.
        let value = u64::from(n) * u64::from(self.cluster.clients) + u64::from(client.0 - self.cluster.servers) + 1;
        let ask = match verb.unwrap_or("use") {
            "acquire" => Ask::Acquire,
            "release" => Ask::Release,
            "extend" => Ask::Extend,
            "write" => Ask::Write(value),
            "share" => Ask::Acquire,
            _ => Ask::Use { work_us, value },
        };
        Request { ask, key, owner: 1, mode: mode(verb.unwrap_or("")) }
    }

    fn parse(&self, operation: &Operation) -> Result<Request, String> {
        let (verb, args) = (operation.verb.as_str(), &operation.args);
        let key = keys::number(&operation.key, "lock")?;
        let (own, what) = match verb {
            "acquire" | "share" | "release" | "extend" => (0, "an optional owner number"),
            "write" => (1, "a value and an optional owner number"),
            "use" => (2, "the work time in milliseconds, a value and an optional owner number"),
            "read" => (1, "the work time in milliseconds and an optional owner number"),
            _ => return Err(format!("\"{verb}\" is not a lock operation; use one of: {}", VERBS.join(", "))),
        };
        if !verbs(&self.config).contains(&verb) {
            return Err(format!(
                "\"{verb}\" is not available with these settings; use one of: {}",
                verbs(&self.config).join(", ")
            ));
        }
        if args.len() < own || args.len() > own + 1 {
            return Err(format!("{verb} takes {what}, found {}", args.len()));
        }
        let number = |at: usize| args.get(at).copied().unwrap_or(1);
        let ask = match verb {
            "acquire" | "share" => Ask::Acquire,
            "release" => Ask::Release,
            "extend" => Ask::Extend,
            "write" => Ask::Write(number(0)),
            _ => match number(0).checked_mul(1_000).filter(|work_us| *work_us <= HOUR_US as u64) {
                Some(work_us) => Ask::Use { work_us, value: number(1) },
                None => return Err(format!("work of {} ms is too long; at most one hour", number(0))),
            },
        };
        if operation.target.is_some() {
            return Err(format!("{verb} goes to all lock nodes; leave the server out"));
        }
        Ok(Request { ask, key, owner: number(own), mode: mode(verb) })
    }
}

const VERBS: &[&str] = &["acquire", "release", "extend", "write", "use", "share", "read"];

/// The operations a variant supports. Redlock and semaphores have no shared mode, and Raft leases renew automatically.
fn verbs(config: &Config) -> &'static [&'static str] {
    match config.variant {
        Variant::Redlock => &["acquire", "release", "extend", "write", "use"],
        Variant::Raft if config.consensus.permits > 1 => &["acquire", "release", "write", "use"],
        Variant::Raft => &["acquire", "release", "write", "use", "share", "read"],
    }
}

fn mode(verb: &str) -> Mode {
    if matches!(verb, "share" | "read") { Mode::Shared } else { Mode::Exclusive }
}

impl System for Locks {
    type Checks = LockChecks;

    const REQUIREMENTS: &[Requirement] = requirements::ALL;

    fn info() -> &'static SystemInfo {
        info()
    }

    fn deploy(plan: &Plan) -> Result<Locks, OpenError> {
        if plan.cluster.servers > MAX_SERVERS {
            return Err(OpenError::new("cluster.servers", "bad-value", "too many servers for locks", "at most 64"));
        }
        let names_storage = NodeNames::of(plan, |_| None).node(STORAGE).is_none();
        let locks =
            Locks { cluster: plan.cluster, config: Arc::new(config(plan)?), names_storage, works_long: plan.is_playground() };
        check_operations(plan, verbs(&locks.config), |operation| locks.parse(operation))?;
        Ok(locks)
    }

    fn checks(&self, _: Cluster) -> LockChecks {
        LockChecks::new(self.config.clone())
    }

    fn limit(&self, property: &str, tolerance: &mut Tolerance) {
        tolerance::limit(self, property, tolerance);
    }

    /// A lease that expires frees its lock without a release, so even correct rules promise no model. A semaphore is not judged.
    fn promised_models(&self) -> Option<&'static [Model]> {
        (self.config.consensus.permits == 1).then_some(&[])
    }

    fn meaning(request: &Request, _: Option<&LockResponse>) -> Meaning {
        match request.ask {
            Ask::Acquire if request.mode == Mode::Exclusive => Meaning::Call(request.key, Call::Acquire),
            Ask::Release => Meaning::Call(request.key, Call::Release),
            Ask::Extend | Ask::Write(_) => Meaning::Irrelevant,
            Ask::Acquire | Ask::Use { .. } => Meaning::Unsupported,
        }
    }

    fn stored(world: &World<Locks>, node: NodeId) -> Stored {
        show::stored(world, node)
    }

    fn is_voter(world: &World<Locks>, node: NodeId) -> bool {
        matches!(world.core(node), Role::Node(_) | Role::Replica(_))
    }

    fn abstains(world: &World<Locks>, node: NodeId) -> bool {
        matches!(world.core(node), Role::Node(lock) if lock.is_away())
    }

    fn portray(world: &World<Locks>, node: NodeId) -> NodeDisplay {
        describe_node(world, node)
    }

    fn checked_fields(world: &World<Locks>, checks: &LockChecks, node: NodeId) -> Vec<Field> {
        let known = match world.core(node) {
            Role::Replica(replica) => {
                checks.raft().and_then(|raft| netsplit_raft::show::has_committed(world, raft, replica.raft()))
            }
            Role::Client(_) | Role::Contender(_) => return show::latest_hold(world, checks, node),
            _ => None,
        };
        known.into_iter().collect()
    }

    fn entries(world: &World<Locks>, node: NodeId, first: u64, last: u64) -> Vec<EntryView> {
        match world.core(node) {
            Role::Replica(replica) => netsplit_raft::show::entries_of(replica.raft(), first, last),
            _ => Vec::new(),
        }
    }

    fn describe(message: &Message) -> Description {
        describe(message)
    }

    fn request_text(request: &Request) -> String {
        request_text(request)
    }

    fn response_text(response: &LockResponse) -> String {
        response_text(response)
    }
}

/// The catalog description of locks.
pub fn info() -> &'static SystemInfo {
    static INFO: OnceLock<SystemInfo> = OnceLock::new();
    INFO.get_or_init(|| SystemInfo {
        id: "lock",
        behaviour: BEHAVIOUR,
        messages: Message::KINDS,
        timers: Timer::NAMES,
        properties: Vec::leak([PROPERTIES, netsplit_raft::checks::PROPERTIES].concat()),
        mutants: Mutant::catalog(MUTANTS),
        settings: settings::catalog(SETTINGS),
        scopes: &[],
        choices: &[],
        verbs: VERBS,
        views: tabs!(ENTRY, [CLUSTER, SPACE_TIME, HISTORY]),
        promises: tolerance::PROMISES,
        notes: Vec::leak([notes::ALL, netsplit_raft::core::notes::basic()].concat()),
        message_fields: [&[fields::STAMP], netsplit_raft::fields::OF_MESSAGES].concat().leak(),
        ..SystemInfo::of_nodes(roles::ALL, &[fields::ALL, EPOCH_AND_LOG, netsplit_raft::fields::OF_SERVERS])
    })
}

impl OneOf for Variant {
    const ALL: &'static [Variant] = &[Variant::Redlock, Variant::Raft];
}

const SETTINGS: &[SettingOf<Config>] = &[
    setting("ttl_us", 1..=HOUR_US, |config| &mut config.ttl_us),
    setting("node_timeout_us", 1..=HOUR_US, |config| &mut config.node_timeout_us),
    setting("attempts", 1..=1_000, |config| &mut config.attempts),
    setting("retry_us_max", 1..=HOUR_US, |config| &mut config.retry_us_max),
    setting("extensions", 0..=1_000_000, |config| &mut config.extensions),
    setting("drift_ppm", 0..=1_000_000, |config| &mut config.drift_ppm),
    setting("drift_us", 0..=HOUR_US, |config| &mut config.drift_us),
    setting("fencing", 0..=1, |config| &mut config.fencing),
    setting("persist", 0..=1, |config| &mut config.persist),
    setting("deadline_us", 1..=HOUR_US, |config| &mut config.deadline_us),
    setting("raft", 0..=1, |config| &mut config.variant),
    setting("zookeeper", 0..=1, |config| &mut config.consensus.zookeeper),
    setting("permits", 1..=1_000, |config| &mut config.consensus.permits),
    setting("lock_delay_us", 0..=HOUR_US, |config| &mut config.consensus.lock_delay_us),
    setting("sequencers", 0..=1, |config| &mut config.consensus.sequencers),
    // Raft's broken rule of the same name; Redlock has no leader and ignores it.
    special_setting("dead_leader_bars", 0, 0..=1),
];

/// The largest number of servers.
pub const MAX_SERVERS: u16 = 64;

fn refuse(error: ConfigError) -> OpenError {
    let (place, hint) = match error {
        ConfigError::TooFewServers => ("cluster.servers", "at least 2: the last server is the resource"),
        ConfigError::DriftEatsTtl(_) => ("settings.ttl_us", "a longer time to live, or a smaller drift allowance"),
        ConfigError::FasterThanHeartbeats(_) => ("settings.ttl_us", "at least 150,000 us (three heartbeats)"),
        ConfigError::FencedSemaphore => ("settings.permits", "1, or fencing = 0"),
        ConfigError::DelayedSemaphore => ("settings.lock_delay_us", "0, or permits = 1"),
        ConfigError::ConsensusOnly("zookeeper") => ("settings.zookeeper", "raft = 1 as well"),
        ConfigError::ConsensusOnly("sequencers") => ("settings.sequencers", "raft = 1 as well"),
        ConfigError::ConsensusOnly("permits") => ("settings.permits", "raft = 1 as well"),
        ConfigError::ConsensusOnly(_) => ("settings.lock_delay_us", "raft = 1 as well"),
        ConfigError::TimeoutEatsTtl => ("settings.node_timeout_us", "much shorter than ttl_us"),
    };
    OpenError::new(place, "bad-value", error.to_string(), hint)
}

fn config(plan: &Plan) -> Result<Config, OpenError> {
    let mut config = Config {
        servers: plan.cluster.servers,
        seed: mix(plan.seed, Purpose::Backoff, 0, 0),
        rules: Rules::named(&plan.mutants),
        old: if plan.predates(4) { OldRules::VERSION_3 } else { OldRules::default() },
        ..settings::config(SETTINGS, plan)
    };
    if plan.setting("dead_leader_bars") == Some(1) {
        let rules = raft::Rules::RIGHT.with(raft::Mutant::DeadLeaderBars);
        config.consensus.raft = Arc::new(raft::Config { rules, ..raft::Config::default() });
    }
    if plan.is_playground() {
        playground::slow_down(Arc::make_mut(&mut config.consensus.raft), plan);
    }
    config.validate().map_err(refuse)?;
    Ok(config)
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::plan::Setting;

    fn plan(settings: &[(&str, i64)]) -> Plan {
        let mut plan = Plan::new("lock", 6, 1);
        plan.settings = settings.iter().map(|(name, value)| Setting { name: (*name).to_owned(), value: *value }).collect();
        plan
    }

    #[test]
    fn bad_settings_are_reported_with_their_position_and_a_hint() {
        let refused = |settings: &[(&str, i64)]| {
            netsplit_toolkit::open(&plan(settings)).err().expect("these settings cannot work together")
        };
        for (settings, place) in [
            (&[("ttl_us", 0)][..], "settings.ttl_us"),
            (&[("ttl_us", i64::MAX)], "settings.ttl_us"),
            (&[("ttl_us", 2_000)], "settings.ttl_us"),
            (&[("ttl_us", 100_000), ("node_timeout_us", 100_000)], "settings.node_timeout_us"),
            (&[("drift_ppm", -1)], "settings.drift_ppm"),
            (&[("drift_us", -1)], "settings.drift_us"),
            (&[("attempts", 0)], "settings.attempts"),
            (&[("retry_us_max", 0)], "settings.retry_us_max"),
            (&[("extensions", -1)], "settings.extensions"),
            (&[("raft", 2)], "settings.raft"),
            (&[("permits", 2)], "settings.permits"),
            (&[("zookeeper", 1)], "settings.zookeeper"),
            (&[("lock_delay_us", 1)], "settings.lock_delay_us"),
            (&[("sequencers", 1)], "settings.sequencers"),
            (&[("raft", 1), ("permits", 0)], "settings.permits"),
            (&[("raft", 1), ("permits", 2)], "settings.permits"),
            (&[("raft", 1), ("permits", 2), ("fencing", 0), ("lock_delay_us", 1)], "settings.lock_delay_us"),
            (&[("raft", 1), ("ttl_us", 2_000)], "settings.ttl_us"),
            (&[("raft", 1), ("ttl_us", 1), ("drift_us", 0), ("drift_ppm", 0)], "settings.ttl_us"),
        ] {
            let wrong = refused(settings);
            assert_eq!((wrong.place.as_str(), wrong.code), (place, "bad-value"), "{settings:?}");
            assert!(!wrong.hint.is_empty());
        }
        let mut lonely = plan(&[]);
        lonely.cluster.servers = 1;
        assert_eq!(config(&lonely).unwrap_err().place, "cluster.servers");
    }

    #[test]
    fn operations_validate_their_arguments() {
        let locks = Locks::deploy(&plan(&[])).unwrap();
        let parse = |verb: &str, args: &[u64]| {
            locks.parse(&Operation { verb: verb.into(), key: "x".into(), args: args.to_vec(), target: None })
        };
        assert_eq!(parse("acquire", &[]).unwrap(), Request { ask: Ask::Acquire, key: 0, owner: 1, mode: Mode::Exclusive });
        let used = Ask::Use { work_us: 500_000, value: 7 };
        assert_eq!(parse("use", &[500, 7, 2]).unwrap(), Request { ask: used, key: 0, owner: 2, mode: Mode::Exclusive });
        for (verb, args) in [
            ("acquire", &[1, 2][..]),
            ("write", &[]),
            ("use", &[1]),
            ("use", &[u64::MAX, 1]),
            ("share", &[]),
            ("put", &[1]),
            ("", &[]),
        ] {
            assert!(!parse(verb, args).unwrap_err().is_empty(), "{verb}");
        }
    }
}
