//! The system in the lab: its deployment, its settings and its entry in the registry.

#[allow(unreachable_pub)]
pub mod algorithm;
pub(crate) mod checks;
pub(crate) mod controls;
pub(crate) mod fields;
pub(crate) mod journal;
pub(crate) mod key_events;
mod note_needs;
pub(crate) mod playground;
pub(crate) mod requests;
pub(crate) mod requirements;
pub(crate) mod roles;
pub(crate) mod service;
pub(crate) mod setup;
pub(crate) mod show;
#[cfg(test)]
mod tests;
pub(crate) mod views;
pub(crate) mod words;

use self::checks::Checks;
use self::core::config::{Config, Mode};
use self::core::message::{Message, Record, Request, Timer};
use self::core::node::Node;
use self::core::rules::MUTANTS;
use crate::core;
use crate::core::rules::Rules;
use netsplit_base::names::listed;
use netsplit_base::random::Sequence;
use netsplit_base::time::SECOND;
use netsplit_base::{NodeId, Note, NoteKind, OpId, Side, rule};
use netsplit_contract::consistency::Meaning;
use netsplit_contract::fields::EPOCH;
use netsplit_contract::inspect::{Field, Mutant, SystemInfo};
use netsplit_contract::promises::{Promises, Recovery};
use netsplit_contract::requirements::Requirement;
use netsplit_contract::run::Run;
use netsplit_contract::stored::Stored;
use netsplit_contract::system::{CheckedWorld, Description, NodeDisplay, System};
use netsplit_contract::tally::Anomalies;
use netsplit_contract::validate::{OpenError, check_operations};
use netsplit_judge::Model;
use netsplit_node::{Message as _, TimerName};
use netsplit_raft as raft;
use netsplit_replicated::kv::KvResult;
use netsplit_router as router;
use netsplit_router::core::config::Config as Routing;
use netsplit_router::core::message::Record as RoutingRecord;
use netsplit_sim::links::Distances;
use netsplit_sim::plan::{Cluster, Generator, Operation, Plan};
use netsplit_sim::trace::Event;
use netsplit_sim::{Deployment, World};
use netsplit_toolkit::figure::Output;
use netsplit_toolkit::replicated::text::answer_text;
use netsplit_toolkit::service::Probe;
use netsplit_toolkit::view::{CLUSTER, HISTORY, SPACE_TIME};
use netsplit_toolkit::{DefaultValue, Entry, Narration, Number, Pictures, Playground, VALUE, live, tabs};
use std::sync::{Arc, OnceLock};

netsplit_toolkit::rows!();
#[cfg(test)]
netsplit_base::link![rows::ENGLISH];

// Its settings name the router's places.

/// This system's registry entry.
pub static ENTRY: Entry = Entry {
    records: Record::KINDS,
    base: Some(router::ENTRY.id),
    reuses: &[raft::ENTRY.id],
    algorithm: algorithm::ALGORITHM,
    says: checks::notes::ALL,
    words: words::TEXTS,
    uses_setting: controls::uses_setting,
    listed_choice: netsplit_router::listed_choice,
    note_needs: note_needs::ALL,
    side_of,
    judged_by: checks::judged_by,
    service: |run, at_us| Probe::judge(run, at_us, service::judge),
    teaching_order: 7,
    template: "region/same-seat",
    usual_verb: const { listed("put", requests::VERBS) },
    numbers: &[("put", &[VALUE]), ("book", &[VALUE]), ("cas", &[EXPECTED, VALUE]), ("add", &[AMOUNT])],
    playground: Playground {
        setup: Some(&playground::SETUP),
        board: controls::board::spec,
        boards: controls::BOARDS,
        faults: controls::faults,
        featured_settings: setup::featured,
        ..Playground::NONE
    },
    pictures: Pictures {
        views: &[views::lanes::VIEW, views::map::VIEW, views::replicas::VIEW],
        cluster: views::cluster::of,
        topology: views::cluster::topology,
        table_rows: views::replicas::rows,
        overlay: controls::overlay::overlay,
        ..Pictures::NONE
    },
    narration: Narration {
        key_events: key_events::EVENTS,
        refusals: &[&core::notes::IS_WRITER, &core::notes::HAS_LOST_DISK],
        rule_of,
        ..netsplit_router::NARRATION
    },
    outputs: &[
        ("lost-writes", Output::Measure("controller.lost")),
        ("stale-reads", Output::Measure("controller.stale-reads")),
        ("missed-own-writes", Output::Measure("controller.missed-own-writes")),
        ("write-latency", Output::Measure("controller.write-latency")),
        ("rpo", Output::Measure("controller.rpo")),
    ],
    ..Entry::new("region", info, live::<GlobalTable>)
};

const _: () = ENTRY.check_verbs(requests::VERBS);

/// The users have no client of Raft, so all of Raft's notes belong to the regions.
fn side_of(kind: &NoteKind) -> Side {
    let is_of_raft = raft::core::notes::basic().iter().any(|known| known.key == kind.key);
    if is_of_raft { Side::Server } else { kind.side }
}

/// With strong consistency, a write waits for Raft's commit and not for its own region's disk.
fn rule_of(run: &dyn Run, _: &Event, note: &Note) -> Option<&'static str> {
    let mode = CheckedWorld::<GlobalTable>::of(run).map(|live| live.world().deployment().config.settings.mode);
    note.kind.rule.filter(|rule| *rule != rule!(acknowledge_after) || mode != Some(Mode::Strong))
}

const EXPECTED: Number = Number { key: "region.ask.expected", usual: DefaultValue::Last };
const AMOUNT: Number = Number { key: "store.ask.amount", usual: DefaultValue::Is(1) };

/// Version of the behavior: bumped whenever a pinned fingerprint changes.
const BEHAVIOUR: u32 = 2;

/// Regions that share one table, with their users and the services that route them.
#[derive(Clone, Debug)]
pub struct GlobalTable {
    config: Arc<Config>,
    /// The least generated value. Outside a playground it is above the small values that readers type.
    first_value: u64,
}

impl Deployment for GlobalTable {
    type Node = Node;

    const ACTIONS: &[&str] = &["failover", "switchover"];

    const ALIASES: &'static [(&'static str, &'static str)] = &router::setup::PLACE_CODES;

    fn boot(&self, node: NodeId) -> Node {
        Node::new(node, &self.config)
    }

    fn installed(&self, node: NodeId) -> Option<Record> {
        if node == Routing::DNS {
            // A witness has no DNS record.
            return self.config.witness().map(|witness| Record::Routing(RoutingRecord::Drain(witness, true)));
        }
        (node == Config::CONTROLLER || self.config.routing.region_at(node).is_some()).then_some(Record::Installed)
    }

    fn node_name(&self, node: NodeId) -> Option<String> {
        Some(if node == Config::CONTROLLER { "controller".to_owned() } else { router::setup::name(&self.config.routing, node) })
    }

    fn distances(&self) -> Option<Distances> {
        Some(router::setup::distances(&self.config.routing))
    }

    fn generate(&self, generator: &Generator, client: NodeId, n: u32, draws: &mut Sequence) -> Request {
        requests::generate(&self.config, self.first_value, generator, client, n, draws)
    }

    fn parse(&self, operation: &Operation) -> Result<Request, String> {
        requests::parse(&self.config, operation)
    }

    fn action(&self, verb: &str, node: NodeId, args: &[u64]) -> Result<(NodeId, Request), String> {
        Ok((Config::CONTROLLER, requests::order(&self.config, verb, node, args)?))
    }
}

impl System for GlobalTable {
    type Checks = Checks;

    const REQUIREMENTS: &[Requirement] = requirements::ALL;
    const READS_SIBLINGS: bool = true;

    fn info() -> &'static SystemInfo {
        info()
    }

    fn deploy(plan: &Plan) -> Result<GlobalTable, OpenError> {
        let first_value = if plan.is_playground() { 1 } else { 101 };
        let table = GlobalTable { config: Arc::new(setup::config(plan)?), first_value };
        check_operations(plan, requests::VERBS, |operation| table.parse(operation))?;
        Ok(table)
    }

    fn checks(&self, _: Cluster) -> Checks {
        Checks::new(self.config.clone())
    }

    fn promised_models(&self) -> Option<&'static [Model]> {
        Some(if self.config.settings.mode == Mode::Strong { &[Model::Linearizable] } else { &[] })
    }

    fn overwrites_concurrent_updates(&self) -> bool {
        self.config.settings.mode != Mode::Strong && self.config.settings.conflicts.by_clock()
    }

    fn meaning(request: &Request, response: Option<&KvResult>) -> Meaning {
        requests::meaning(request, response)
    }

    fn label(&self) -> Option<(&'static str, Note)> {
        Some(show::label(&self.config))
    }

    fn anomalies(_: &World<GlobalTable>, checks: &Checks) -> Option<Anomalies> {
        Some(Anomalies { stale_reads: checks.users.stale_reads, conflicts: checks.ledger.conflicts })
    }

    fn lost_writes(checks: &Checks) -> Option<u64> {
        Some(checks.ledger.lost.len() as u64)
    }

    fn is_stale(checks: &Checks, op: OpId) -> bool {
        checks.users.is_stale(op)
    }

    fn portray(world: &World<GlobalTable>, node: NodeId) -> NodeDisplay {
        show::describe_node(world, node)
    }

    fn checked_fields(world: &World<GlobalTable>, checks: &Checks, node: NodeId) -> Vec<Field> {
        show::measured(world, checks, node)
    }

    fn stored(world: &World<GlobalTable>, node: NodeId) -> Stored {
        show::stored(world.core(node))
    }

    fn is_voter(world: &World<GlobalTable>, node: NodeId) -> bool {
        world.core(node).region().is_some_and(|region| region.raft().is_some())
    }

    fn abstains(world: &World<GlobalTable>, node: NodeId) -> bool {
        world.core(node).region().is_some_and(|region| region.has_lost_disk())
    }

    fn describe(message: &Message) -> Description {
        show::describe(message)
    }

    fn request_text(request: &Request) -> String {
        requests::text(request)
    }

    fn response_text(response: &KvResult) -> String {
        answer_text(&response.clone().into())
    }
}

fn info() -> &'static SystemInfo {
    static INFO: OnceLock<SystemInfo> = OnceLock::new();
    INFO.get_or_init(|| SystemInfo {
        id: "region",
        behaviour: BEHAVIOUR,
        messages: Message::KINDS,
        timers: Timer::NAMES,
        properties: Vec::leak([checks::PROPERTIES, &[Model::Linearizable.name()]].concat()),
        mutants: Mutant::catalog(MUTANTS),
        settings: setup::catalog(),
        scopes: setup::SCOPES,
        choices: setup::CHOICES,
        verbs: requests::VERBS,
        views: tabs!(ENTRY, [HISTORY, SPACE_TIME, CLUSTER]),
        promises: Promises { recovery: Some(Recovery { verb: "put", args: &[1], after_us: 3 * SECOND }), ..Promises::default() },
        notes: Vec::leak([core::notes::ALL, show::labels::ALL, core::ROUTER_NOTES, raft::core::notes::basic()].concat()),
        message_fields: raft::fields::OF_MESSAGES,
        ..SystemInfo::of_nodes(
            roles::ALL,
            &[&[EPOCH], fields::ALL, &[netsplit_router::fields::HEALTHY, netsplit_router::fields::CHECKS]],
        )
    })
}
