//! The system in the lab: its deployment, its settings and its entry in the registry.
//!
//! In the catalog, the setting `mode` chooses the store.

pub mod algorithm;
pub(crate) mod board;
pub mod checks;
pub(crate) mod continents;
pub(crate) mod fields;
pub mod journal;
pub(crate) mod key_events;
pub mod label;
mod note_needs;
pub(crate) mod playground;
pub(crate) mod requests;
pub(crate) mod requirements;
pub(crate) mod roles;
pub(crate) mod service;
pub(crate) mod setup;
pub(crate) mod show;
pub(crate) mod tolerance;
pub mod views;
pub(crate) mod words;

use self::checks::StoreChecks;
use self::core::config::{Config, Mode};
use self::core::node::{Message, Node, RECORDS, Record, Timer};
use self::core::request::{Op, Request, Response};
use self::core::rules::{MUTANTS, Rules};
use self::core::{ap, cp, join};
use crate::core;
use netsplit_base::random::Sequence;
use netsplit_base::{NodeId, Note, NoteKind, OpId, rule};
use netsplit_contract::conflict::Conflict;
use netsplit_contract::consistency::{Consistency, Meaning};
use netsplit_contract::corrections::Correction;
use netsplit_contract::inspect::{Field, Mutant, SystemInfo};
use netsplit_contract::requirements::Requirement;
use netsplit_contract::settings;
use netsplit_contract::stored::Stored;
use netsplit_contract::system::{Description, NodeDisplay, System};
use netsplit_contract::tally::Anomalies;
use netsplit_contract::tolerance::Tolerance;
use netsplit_contract::validate::{OpenError, check_operations};
use netsplit_contract::verdict::Verdict;
use netsplit_judge::Model;
use netsplit_node::{Message as _, TimerName};
use netsplit_sim::links::Distances;
use netsplit_sim::plan::{Cluster, Generator, KEPT_BEHAVIOUR, Operation, Plan};
use netsplit_sim::{Deployment, World};
use netsplit_toolkit::figure::Output;
use netsplit_toolkit::service::Probe;
use netsplit_toolkit::view::{CLUSTER, HISTORY, SPACE_TIME};
use netsplit_toolkit::{Category, DefaultValue, Entry, Narration, Number, Pictures, Playground, VALUE, live, tabs};
use std::sync::{Arc, OnceLock};

netsplit_toolkit::rows!();
#[cfg(test)]
netsplit_base::link![rows::ENGLISH];

/// This system's registry entry.
pub static ENTRY: Entry = Entry {
    corrections: &[Correction { since: 2, mutant: None, settings: &[(KEPT_BEHAVIOUR, 1)], concerns: setup::has_spare_replicas }],
    records: RECORDS,
    algorithm: algorithm::ALGORITHM,
    says: join!(label::ALL, checks::cp::notes::ALL, checks::ap::notes::ALL),
    words: words::TEXTS,
    note_needs: note_needs::ALL,
    judged_by: |property| checks::cp::judged_by(property).or_else(|| checks::ap::judged_by(property)),
    quorum_rules: &[rule!(majority_of)],
    service: |run, at_us| Probe::judge(run, at_us, service::judge),
    shelf: Category { id: "stores", broken_rules: true },
    teaching_order: 5,
    template: "store/one-partition",
    usual_verb: "put",
    numbers: &[
        ("get", &[QUORUM]),
        ("put", &[VALUE, QUORUM]),
        ("delete", &[QUORUM]),
        ("resolve", &[VALUE, QUORUM]),
        ("add", &[AMOUNT, QUORUM]),
        ("subtract", &[AMOUNT, QUORUM]),
        ("sum", &[QUORUM]),
        ("insert", &[VALUE, QUORUM]),
        ("remove", &[Number { usual: DefaultValue::Last, ..VALUE }, QUORUM]),
        ("members", &[QUORUM]),
        ("assign", &[FIELD, VALUE, QUORUM]),
        ("unassign", &[FIELD, QUORUM]),
        ("fields", &[QUORUM]),
    ],
    playground: Playground {
        setup: Some(&playground::SETUP),
        board: board::spec,
        featured_settings: setup::featured,
        ..Playground::NONE
    },
    pictures: Pictures {
        views: &[views::lanes::VIEW, views::replicas::VIEW, views::quorums::VIEW, views::order::VIEW],
        cluster: views::cluster::of,
        topology: views::cluster::topology,
        table_rows: views::replicas::rows,
        ..Pictures::NONE
    },
    narration: Narration {
        key_events: key_events::EVENTS,
        is_always_told: |key| key == ap::notes::ANSWERS_FROM.key,
        ..Narration::NONE
    },
    outputs: &[
        // Of two stores, the second is the AP store.
        ("stale-reads", Output::Measure("second clients.stale")),
        ("stale-reads", Output::Measure("clients.stale")),
        ("refused", Output::Measure("event store.cp.refused")),
    ],
    ..Entry::new("store", info, live::<Store>)
};

const _: () = ENTRY.check_verbs(Op::VERBS);

const QUORUM: Number = Number { key: "store.ask.quorum", usual: DefaultValue::Is(0) };
const AMOUNT: Number = Number { key: "store.ask.amount", usual: DefaultValue::Is(1) };
const FIELD: Number = Number { key: "store.ask.field", usual: DefaultValue::Is(1) };

/// Version of the behavior: bumped whenever a pinned fingerprint changes.
pub const BEHAVIOUR: u32 = 2;

/// The replicas and clients of one store.
#[derive(Clone, Debug)]
pub struct Store {
    config: Arc<Config>,
    continents: bool,
    /// The least generated value. Outside a playground it is above the small values that readers type.
    first_value: u64,
}

impl Store {
    /// Its members and settings.
    pub fn config(&self) -> &Config {
        &self.config
    }

    fn is_cp_replica(&self, node: NodeId) -> bool {
        self.config.mode == Mode::Cp && node.0 < self.config.replicas
    }
}

impl checks::AnyStore for Store {
    fn config(&self) -> &Config {
        &self.config
    }
}

impl Deployment for Store {
    type Node = Node;

    const LISTS_SENDS: bool = true;

    fn boot(&self, node: NodeId) -> Node {
        Node::new(node, &self.config)
    }

    fn installed(&self, node: NodeId) -> Option<Record> {
        self.is_cp_replica(node).then_some(Record::Cp(cp::Record::Member))
    }

    fn node_name(&self, node: NodeId) -> Option<String> {
        (node.0 < self.config.replicas).then(|| format!("R{}", node.0 + 1))
    }

    fn distances(&self) -> Option<Distances> {
        self.continents.then(|| continents::distances(&self.config))
    }

    fn generate(&self, generator: &Generator, client: NodeId, n: u32, draws: &mut Sequence) -> Request {
        requests::generate(&self.config, self.first_value, generator, client, n, draws)
    }

    fn parse(&self, operation: &Operation) -> Result<Request, String> {
        requests::parse(&self.config, operation)
    }
}

impl System for Store {
    type Checks = StoreChecks;

    const REQUIREMENTS: &[Requirement] = requirements::ALL;

    const READS_SIBLINGS: bool = true;
    const REFUSES_UNSUPPORTED: bool = true;

    fn info() -> &'static SystemInfo {
        info()
    }

    fn deploy(plan: &Plan) -> Result<Store, OpenError> {
        let first_value = if plan.is_playground() { 1 } else { 101 };
        let store =
            Store { config: Arc::new(setup::config(plan)?), continents: plan.setting("continents") == Some(1), first_value };
        check_operations(plan, Op::VERBS, |operation| store.parse(operation))?;
        Ok(store)
    }

    fn checks(&self, _: Cluster) -> StoreChecks {
        StoreChecks::new(&self.config)
    }

    fn limit(&self, property: &str, tolerance: &mut Tolerance) {
        tolerance::limit(&self.config, property, tolerance);
    }

    fn promised_models(&self) -> Option<&'static [Model]> {
        Some(if self.config.mode == Mode::Cp { &[Model::Linearizable] } else { &[] })
    }

    fn overwrites_concurrent_updates(&self) -> bool {
        self.config.ap.conflicts.by_clock()
    }

    fn reconcile(verdicts: &mut [Verdict], consistency: &Consistency) {
        checks::ap::reconcile(verdicts, consistency);
    }

    fn meaning(request: &Request, response: Option<&Response>) -> Meaning {
        requests::meaning(request, response)
    }

    fn label(&self) -> Option<(&'static str, Note)> {
        Some(label::of(&self.config))
    }

    fn anomalies(_: &World<Store>, checks: &StoreChecks) -> Option<Anomalies> {
        Some(Anomalies { stale_reads: checks.reads().stale_count(), conflicts: checks.conflicts() })
    }

    fn is_stale(checks: &StoreChecks, op: OpId) -> bool {
        checks.reads().is_stale(op)
    }

    fn lost_writes(checks: &StoreChecks) -> Option<u64> {
        Some(checks.losses().map_or(0, journal::losses::Losses::count))
    }

    fn is_lost(checks: &StoreChecks, op: OpId) -> bool {
        checks.losses().is_some_and(|losses| losses.is_latest(op))
    }

    fn conflict(&self, checks: &StoreChecks) -> Option<Conflict> {
        checks.latest_conflict()?.conflict(&self.config)
    }

    fn places(&self) -> Vec<(&'static str, Vec<NodeId>)> {
        if self.continents { continents::places(&self.config) } else { Vec::new() }
    }

    fn portray(world: &World<Store>, node: NodeId) -> NodeDisplay {
        show::describe_node(world, node)
    }

    fn checked_fields(world: &World<Store>, checks: &StoreChecks, node: NodeId) -> Vec<Field> {
        show::results(world, checks, node)
    }

    fn stored(world: &World<Store>, node: NodeId) -> Stored {
        show::stored(world.core(node))
    }

    fn is_voter(world: &World<Store>, node: NodeId) -> bool {
        world.deployment().is_cp_replica(node)
    }

    fn abstains(world: &World<Store>, node: NodeId) -> bool {
        world.core(node).cp_replica().is_some_and(|replica| !replica.is_serving())
    }

    fn describe(message: &Message) -> Description {
        show::describe(message)
    }

    fn request_text(request: &Request) -> String {
        show::request_text(request)
    }

    fn request_text_in_run(&self, request: &Request) -> String {
        show::request_text(&requests::as_heeded(&self.config, *request))
    }

    fn response_text(response: &Response) -> String {
        show::response_text(response)
    }
}

/// The catalog description of the stores.
pub fn info() -> &'static SystemInfo {
    const MODELS: &[&str] = &[Model::Linearizable.name()];
    static PROPERTIES: &[&str] = join!(checks::cp::PROPERTIES, checks::ap::PROPERTIES, MODELS);
    static NOTES: &[&NoteKind] = join!(cp::notes::ALL, ap::notes::ALL);
    static INFO: OnceLock<SystemInfo> = OnceLock::new();
    INFO.get_or_init(|| SystemInfo {
        id: "store",
        behaviour: BEHAVIOUR,
        messages: Message::KINDS,
        timers: Timer::NAMES,
        properties: PROPERTIES,
        mutants: Mutant::catalog(MUTANTS),
        settings: settings::catalog(setup::SETTINGS),
        scopes: &[],
        choices: setup::CHOICES,
        verbs: Op::VERBS,
        views: tabs!(ENTRY, [CLUSTER, SPACE_TIME, HISTORY]),
        promises: tolerance::PROMISES,
        notes: NOTES,
        ..SystemInfo::of_nodes(roles::ALL, &[fields::ALL])
    })
}
