//! The system in the lab: its deployment, its settings and its entry in the registry.

pub mod algorithm;
pub(crate) mod board;
pub(crate) mod captions;
#[allow(unreachable_pub)]
pub(crate) mod checks;
pub(crate) mod controls;
pub(crate) mod fields;
pub(crate) mod journal;
pub(crate) mod key_events;
pub(crate) mod log;
mod note_needs;
pub(crate) mod playground;
pub(crate) mod requests;
pub(crate) mod requirements;
pub(crate) mod roles;
pub(crate) mod service;
pub(crate) mod setup;
pub(crate) mod show;
pub(crate) mod views;
pub(crate) mod words;

use self::checks::Checks;
use self::core::config::Config;
use self::core::message::{Message, Record, Request, Response, Timer};
use self::core::node::{Node, NodeKind};
use self::core::rules::{MUTANTS, Rules};
use crate::core;
use crate::lab::checks::property;
use netsplit_base::random::Sequence;
use netsplit_base::{NodeId, Note, OpId, rule};
use netsplit_contract::consistency::Meaning;
use netsplit_contract::fields::EPOCH_AND_LOG;
use netsplit_contract::inspect::{Detail, EntryView, Field, Mutant, SystemInfo};
use netsplit_contract::promises::{Premise, Promises};
use netsplit_contract::requirements::Requirement;
use netsplit_contract::stored::Stored;
use netsplit_contract::system::{Description, NodeDisplay, System};
use netsplit_contract::validate::{OpenError, check_operations};
use netsplit_judge::Model;
use netsplit_node::{Message as _, TimerName};
use netsplit_raft::{self as raft, Raft};
use netsplit_sim::plan::{Cluster, Generator, Operation, Plan};
use netsplit_sim::{Deployment, World};
use netsplit_toolkit::figure::Alias;
use netsplit_toolkit::replicated::log_grid;
use netsplit_toolkit::service::Probe;
use netsplit_toolkit::timeouts::{self, Configs};
use netsplit_toolkit::view::{CLUSTER, HISTORY, SPACE_TIME};
use netsplit_toolkit::{Category, Entry, Narration, Pictures, Playground, View, live, tabs};
use std::sync::{Arc, OnceLock};

netsplit_toolkit::rows!();
#[cfg(test)]
netsplit_base::link![rows::ENGLISH];

/// This system's registry entry.
pub static ENTRY: Entry = Entry {
    records: Record::KINDS,
    reuses: &[raft::ENTRY.id],
    algorithm: algorithm::ALGORITHM,
    says: checks::notes::ALL,
    words: words::TEXTS,
    uses_setting: controls::uses_setting,
    mode: controls::mode,
    note_needs: note_needs::ALL,
    judged_by: checks::judged_by,
    quorum_rules: &[rule!(majority), rule!(prepare_quorum)],
    service: |run, at_us| Probe::judge(run, at_us, service::judge),
    shelf: Category { id: "paxos", broken_rules: true },
    teaching_order: 9,
    template: "paxos/one-value",
    usual_verb: "put",
    numbers: netsplit_toolkit::replicated::requests::NUMBERS,
    playground: Playground { setup: Some(&playground::SETUP), board: board::spec, delivers_by_hand: true, ..Playground::NONE },
    pictures: Pictures {
        views: &[views::BALLOTS, views::lanes::VIEW, log_grid::SLOTS_VIEW, views::SLOTS],
        lent_views: &[("raft", View { draw: views::draw_raft, ..views::SLOTS })],
        cluster: views::cluster::of,
        below_ring: views::draw_acceptors,
        topology: views::cluster::topology,
        overlay: views::overlay,
        ..Pictures::NONE
    },
    narration: Narration { key_events: key_events::EVENTS, caption_facts: captions::facts, ..Narration::NONE },
    aliases: &[Alias::new("timeout", "election_timeout")],
    ..Entry::new("paxos", info, live::<Paxos>)
};

const _: () = ENTRY.check_verbs(netsplit_toolkit::replicated::requests::VERBS);

/// Version of the behavior: bumped whenever a pinned fingerprint changes.
const BEHAVIOUR: u32 = 2;

#[allow(unreachable_pub)]
mod labels {
    netsplit_base::note_kinds! {
        /// The heading of a run of the multi mode in a pair.
        MULTI = "paxos.label.multi", ["promises": Int, "votes": Int, "acceptors": Int];
    }
}

/// A cluster of either mode.
#[derive(Clone, Debug)]
pub struct Paxos {
    config: Arc<Config>,
    /// Each server's configuration, if they differ. `config` then covers them all.
    own_configs: Vec<Arc<Config>>,
    /// Whether the request of an action goes before generated ones, as in Raft.
    actions_are_urgent: bool,
}

impl Paxos {
    fn config_of(&self, node: NodeId) -> &Arc<Config> {
        self.own_configs.get(node.index()).unwrap_or(&self.config)
    }
}

impl Deployment for Paxos {
    type Node = Node;

    fn boot(&self, node: NodeId) -> Node {
        Node::new(node, self.config_of(node))
    }

    fn installed(&self, node: NodeId) -> Option<Record> {
        let is_proposer = self.config.is_single() && node.0 >= self.config.servers();
        (node.0 < self.config.acceptors || is_proposer).then_some(Record::Installed)
    }

    fn node_name(&self, NodeId(node): NodeId) -> Option<String> {
        let (letter, first) = match (self.config.acceptors, self.config.servers()) {
            (acceptors, _) if node < acceptors => ('A', 0),
            (acceptors, servers) if node < servers => ('L', acceptors),
            (_, servers) => ('P', servers),
        };
        self.config.is_single().then(|| format!("{letter}{}", node - first + 1))
    }

    fn generate(&self, generator: &Generator, client: NodeId, n: u32, draws: &mut Sequence) -> Request {
        requests::generate(&self.config, generator, client, n, draws)
    }

    fn parse(&self, operation: &Operation) -> Result<Request, String> {
        requests::parse(&self.config, operation)
    }

    fn parse_action(&self, operation: &Operation) -> Result<Request, String> {
        let mut request = self.parse(operation)?;
        if let Request::Operation(request) = &mut request {
            request.urgent = self.actions_are_urgent;
        }
        Ok(request)
    }
}

impl System for Paxos {
    type Checks = Checks;

    const REQUIREMENTS: &[Requirement] = requirements::ALL;

    fn info() -> &'static SystemInfo {
        info()
    }

    fn deploy(plan: &Plan) -> Result<Paxos, OpenError> {
        let Configs { shared, own } = timeouts::configs(plan, info(), setup::config)?;
        let paxos = Paxos { config: shared, own_configs: own, actions_are_urgent: plan.workload.generator.is_some() };
        check_operations(plan, requests::verbs(&paxos.config), |operation| paxos.parse(operation))?;
        Ok(paxos)
    }

    fn checks(&self, _: Cluster) -> Checks {
        Checks::new(self.config.clone())
    }

    fn promised_models(&self) -> Option<&'static [Model]> {
        (!self.config.is_single()).then_some(&[Model::Linearizable])
    }

    fn meaning(request: &Request, response: Option<&Response>) -> Meaning {
        match (request, response) {
            (Request::Operation(request), None) => Raft::meaning(request, None),
            (Request::Operation(request), Some(Response::Applied(result))) => Raft::meaning(request, Some(result)),
            _ => Meaning::Unsupported,
        }
    }

    /// A label brings a heading and a tally of requests, which would take room from the table of ballots.
    fn label(&self) -> Option<(&'static str, Note)> {
        let sizes = [self.config.prepare_quorum() as u64, self.config.accept_quorum() as u64, self.config.acceptors.into()];
        (!self.config.is_single()).then(|| ("Multi-Paxos", Note::new(&labels::MULTI, sizes)))
    }

    fn portray(world: &World<Paxos>, node: NodeId) -> NodeDisplay {
        show::describe_node(world, node, Detail::Whole)
    }

    fn node_displays(world: &World<Paxos>, detail: Detail) -> Vec<NodeDisplay> {
        (0..world.hosts().len() as u16).map(|node| show::describe_node(world, NodeId(node), detail)).collect()
    }

    fn checked_fields(world: &World<Paxos>, checks: &Checks, node: NodeId) -> Vec<Field> {
        show::checked_fields(world, checks, node)
    }

    fn entries(world: &World<Paxos>, node: NodeId, first: u64, last: u64) -> Vec<EntryView> {
        log::entries(world, node, first, last)
    }

    fn stored(world: &World<Paxos>, node: NodeId) -> Stored {
        log::stored(world, node)
    }

    fn detour(world: &World<Paxos>, op: OpId) -> Option<[NodeId; 2]> {
        let NodeKind::Client(client) = &world.hosts().get(op.client.index())?.core.kind else { return None };
        client.as_client()?.detour(op)
    }

    /// With other quorum sizes, a majority means nothing.
    fn is_voter(world: &World<Paxos>, node: NodeId) -> bool {
        let settings = &world.deployment().config.settings;
        world.core(node).acceptor().is_some() && (settings.prepare_quorum, settings.accept_quorum) == (0, 0)
    }

    fn abstains(world: &World<Paxos>, node: NodeId) -> bool {
        world.core(node).acceptor().is_some_and(|acceptor| !acceptor.is_voter)
    }

    fn describe(message: &Message) -> Description {
        show::describe(message)
    }

    fn describe_briefly(message: &Message) -> Description {
        show::describe_briefly(message)
    }

    /// A server of the multi mode has ballots of its own, so only the single mode's acceptors are alike.
    fn interchangeable(world: &World<Paxos>) -> Vec<NodeId> {
        let config = &world.deployment().config;
        config.acceptor_ids().filter(|_| config.is_single()).collect()
    }

    fn request_text(request: &Request) -> String {
        requests::request_text(request)
    }

    fn response_text(response: &Response) -> String {
        requests::response_text(response)
    }
}

fn info() -> &'static SystemInfo {
    static INFO: OnceLock<SystemInfo> = OnceLock::new();
    INFO.get_or_init(|| SystemInfo {
        id: "paxos",
        behaviour: BEHAVIOUR,
        messages: Message::KINDS,
        timers: Timer::NAMES,
        properties: Vec::leak([checks::PROPERTIES, &[Model::Linearizable.name()]].concat()),
        mutants: Mutant::catalog(MUTANTS),
        settings: setup::catalog(),
        scopes: timeouts::ELECTION,
        choices: setup::CHOICES,
        verbs: Vec::leak(requests::all_verbs()),
        views: tabs!(ENTRY, [CLUSTER, SPACE_TIME, HISTORY]),
        promises: Promises {
            premises: &[(property::Progress, Premise::Delivery)],
            survives_damaged_disks: true,
            ..Promises::default()
        },
        notes: Vec::leak([core::notes::ALL, core::client::NOTES, labels::ALL].concat()),
        ..SystemInfo::of_nodes(roles::ALL, &[EPOCH_AND_LOG, fields::ALL, raft::fields::OF_CLIENTS_AND_STORES])
    })
}
