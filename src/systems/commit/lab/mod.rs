//! The system in the lab: its deployment, its settings and its entry in the registry.

pub mod algorithm;
pub(crate) mod board;
#[allow(unreachable_pub)]
pub(crate) mod checks;
pub(crate) mod fields;
pub(crate) mod key_events;
mod note_needs;
pub(crate) mod playground;
pub(crate) mod requests;
pub(crate) mod roles;
pub(crate) mod service;
pub(crate) mod show;
pub(crate) mod views;
pub(crate) mod words;

use self::checks::Checks;
use self::core::config::{COORDINATOR, Config};
use self::core::message::{Message, Record, Request, Timer};
use self::core::node::Node;
use self::core::rules::{MUTANTS, Rules};
use crate::core;
use crate::lab::checks::property;
use netsplit_base::NodeId;
use netsplit_base::names::listed;
use netsplit_base::random::Sequence;
use netsplit_base::time::SECOND;
use netsplit_contract::inspect::{Field, Mutant, Scope, SystemInfo};
use netsplit_contract::promises::{Premise, Promises, Recovery};
use netsplit_contract::requirements::{Condition, Requirement, Subject, all_nodes};
use netsplit_contract::settings::{self, HOUR_US, SettingOf, setting};
use netsplit_contract::stored::Stored;
use netsplit_contract::system::{Description, NodeDisplay, System};
use netsplit_contract::validate::{OpenError, check_operations};
use netsplit_node::{Message as _, TimerName};
use netsplit_sim::plan::{Cluster, Generator, Operation, Plan};
use netsplit_sim::{Deployment, World};
use netsplit_toolkit::figure::Alias;
use netsplit_toolkit::service::Probe;
use netsplit_toolkit::view::{CLUSTER, SPACE_TIME};
use netsplit_toolkit::{Category, DefaultValue, Entry, Narration, Number, Pictures, Playground, VALUE, live, tabs};
use std::sync::OnceLock;

netsplit_toolkit::rows!();
#[cfg(test)]
netsplit_base::link![rows::ENGLISH];

/// This system's registry entry.
pub static ENTRY: Entry = Entry {
    records: Record::KINDS,
    algorithm: algorithm::ALGORITHM,
    says: checks::notes::ALL,
    words: words::TEXTS,
    uses_setting: |run, node, _| node != COORDINATOR && !run.cluster().is_client(node),
    note_needs: note_needs::ALL,
    judged_by: checks::judged_by,
    service: |run, at_us| Probe::judge(run, at_us, service::judge),
    shelf: Category { id: "paxos", broken_rules: true },
    teaching_order: 9,
    template: "commit/no-vote",
    usual_verb: const { listed("put", requests::VERBS) },
    numbers: &[("put", &[VALUE]), ("veto", &[Number { key: "commit.ask.participant", usual: DefaultValue::Is(1) }])],
    playground: Playground { setup: Some(&playground::SETUP), board: board::spec, faults: show::faults, ..Playground::NONE },
    pictures: Pictures {
        views: &[views::votes::VIEW],
        cluster: views::cluster::of,
        topology: views::cluster::topology,
        overlay: show::overlay,
        ..Pictures::NONE
    },
    narration: Narration { key_events: key_events::EVENTS, ..Narration::NONE },
    aliases: &[Alias::new("timeout", "vote_timeout")],
    ..Entry::new("commit", info, live::<TwoPhaseCommit>)
};

const _: () = ENTRY.check_verbs(requests::VERBS);

/// Version of the behavior: bumped whenever a pinned fingerprint changes.
const BEHAVIOUR: u32 = 1;

/// The greatest number of participants. Each one in doubt asks all others, and each has a column in the picture.
const PARTICIPANTS_MAX: u16 = 12;

const SETTINGS: &[SettingOf<Config>] = &[
    setting("ask_peers", 0..=1, |config| &mut config.asks_peers),
    setting("vote_timeout_us", 1_000..=HOUR_US, |config| &mut config.vote_timeout_us),
    setting("doubt_timeout_us", 1_000..=HOUR_US, |config| &mut config.doubt_timeout_us),
    setting("client_timeout_us", 1_000..=HOUR_US, |config| &mut config.client_timeout_us),
];

/// A coordinator, its participants, and clients that ask for transactions.
#[derive(Clone, Debug)]
pub struct TwoPhaseCommit {
    config: Config,
    /// By server.
    doubt_timeouts_us: Vec<u64>,
    values: requests::Values,
}

impl Deployment for TwoPhaseCommit {
    type Node = Node;

    fn boot(&self, node: NodeId) -> Node {
        let doubt_timeout_us = self.doubt_timeouts_us.get(node.index()).copied().unwrap_or(self.config.doubt_timeout_us);
        Node::new(node, Config { doubt_timeout_us, ..self.config })
    }

    fn installed(&self, node: NodeId) -> Option<Record> {
        (node.0 <= self.config.participants).then_some(Record::Installed)
    }

    fn node_name(&self, node: NodeId) -> Option<String> {
        (node.0 <= self.config.participants).then(|| if node == COORDINATOR { "C".to_owned() } else { format!("P{}", node.0) })
    }

    fn generate(&self, generator: &Generator, client: NodeId, n: u32, draws: &mut Sequence) -> Request {
        requests::generate(&self.config, self.values, generator, client, n, draws)
    }

    fn parse(&self, operation: &Operation) -> Result<Request, String> {
        requests::parse(&self.config, operation)
    }
}

impl System for TwoPhaseCommit {
    type Checks = Checks;

    const REQUIREMENTS: &[Requirement] = &[
        Subject::WallClocks(all_nodes).need(&[]),
        Subject::Disks(Cluster::is_client).need(&[]),
        Subject::messages::<Message>(&["InDoubt"]).need(&[Condition::Is("ask_peers", 1)]),
    ];

    fn info() -> &'static SystemInfo {
        info()
    }

    fn deploy(plan: &Plan) -> Result<TwoPhaseCommit, OpenError> {
        let participants = plan.cluster.servers.saturating_sub(1);
        if !(1..=PARTICIPANTS_MAX).contains(&participants) {
            let message = format!("two-phase commit cannot run with {participants} participants");
            let hint = format!("use 2 to {} servers: the first is the coordinator", PARTICIPANTS_MAX + 1);
            return Err(OpenError::new("cluster.servers", "bad-value", message, hint));
        }
        let config = Config { participants, rules: Rules::named(&plan.mutants), ..settings::config(SETTINGS, plan) };
        check_operations(plan, requests::VERBS, |operation| requests::parse(&config, operation))?;
        let servers = (0..plan.cluster.servers).map(NodeId);
        let doubt_timeouts_us = servers.map(|node| settings::config_at(SETTINGS, plan, node).doubt_timeout_us).collect();
        Ok(TwoPhaseCommit { config, doubt_timeouts_us, values: requests::Values::of(plan) })
    }

    fn checks(&self, cluster: Cluster) -> Checks {
        Checks::new(cluster.servers)
    }

    fn portray(world: &World<TwoPhaseCommit>, node: NodeId) -> NodeDisplay {
        show::describe_node(world, node)
    }

    fn checked_fields(world: &World<TwoPhaseCommit>, checks: &Checks, node: NodeId) -> Vec<Field> {
        show::measured(world, checks, node)
    }

    fn stored(world: &World<TwoPhaseCommit>, node: NodeId) -> Stored {
        show::stored(world.core(node))
    }

    fn describe(message: &Message) -> Description {
        show::describe(message)
    }

    fn interchangeable(world: &World<TwoPhaseCommit>) -> Vec<NodeId> {
        let (config, workload) = (&world.deployment().config, &world.plan().workload);
        let is_singled_out = |node| world.has_requests_to_come() && requests::may_veto(config, workload, node);
        let has_usual_timeout = |node: &NodeId| world.deployment().doubt_timeouts_us[node.index()] == config.doubt_timeout_us;
        config.participants().filter(|node| has_usual_timeout(node) && !is_singled_out(*node)).collect()
    }

    fn request_text(request: &Request) -> String {
        requests::text(request)
    }

    /// The word is that of other systems' writes, so that a pair sees no difference.
    fn response_text((): &()) -> String {
        "done".to_owned()
    }
}

fn info() -> &'static SystemInfo {
    static INFO: OnceLock<SystemInfo> = OnceLock::new();
    INFO.get_or_init(|| SystemInfo {
        id: "commit",
        behaviour: BEHAVIOUR,
        messages: Message::KINDS,
        timers: Timer::NAMES,
        properties: checks::PROPERTIES,
        mutants: Mutant::catalog(MUTANTS),
        settings: settings::catalog(SETTINGS),
        scopes: &[("doubt_timeout_us", Scope::Node)],
        verbs: requests::VERBS,
        views: tabs!(ENTRY, [CLUSTER, SPACE_TIME]),
        promises: Promises {
            premises: &[(property::DoubtEnds, Premise::Delivery)],
            recovery: Some(Recovery { verb: "put", args: &[1], after_us: 3 * SECOND }),
            ..Promises::default()
        },
        notes: core::notes::ALL,
        ..SystemInfo::of_nodes(roles::ALL, &[fields::ALL])
    })
}
