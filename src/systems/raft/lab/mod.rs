//! The system in the lab: its deployment, its settings and its entry in the registry.

pub(crate) mod actions;
pub mod algorithm;
pub(crate) mod board;
pub mod captions;
pub mod checks;
pub(crate) mod controls;
pub(crate) mod features;
pub mod fields;
pub mod given;
pub(crate) mod journal;
pub mod key_events;
pub(crate) mod majorities;
pub(crate) mod members;
mod note_needs;
pub(crate) mod playground;
pub(crate) mod remarks;
pub(crate) mod requirements;
pub mod roles;
pub mod service;
pub mod show;
pub(crate) mod split_vote;
pub mod stored;
pub mod tolerance;
pub(crate) mod views;
pub(crate) mod words;

use self::given::logs::GivenLogs;
use crate::checks::{PROPERTIES, RaftChecks};
use crate::core;
use crate::core::{
    Client, Config, MAX_CHANGING_SERVERS, MUTANTS, Message, Node, Reads, Record, Request, Rules, Server, Timer, notes,
};
use netsplit_base::random::Sequence;
use netsplit_base::{NodeId, OpId, rule};
use netsplit_contract::consistency::Meaning;
use netsplit_contract::corrections::Correction;
use netsplit_contract::fields::EPOCH_AND_LOG;
use netsplit_contract::inspect::{Detail, EntryView, Field, Mutant, SystemInfo};
use netsplit_contract::members::Members;
use netsplit_contract::requirements::Requirement;
use netsplit_contract::settings::{self, HOUR_US, OneOf, SettingOf, setting};
use netsplit_contract::stored::Stored;
use netsplit_contract::system::{Description, NodeDisplay, System};
use netsplit_contract::tolerance::Tolerance;
use netsplit_contract::validate::{MAX_NODES, OpenError, check_operations};
use netsplit_judge::Model;
use netsplit_node::{Message as _, TimerName};
use netsplit_replicated::machine::{self, ApplyResult};
use netsplit_replicated::quorum::NodeSet;
use netsplit_sim::plan::{Action, Cluster, Generator, KEPT_BEHAVIOUR, Operation, Plan};
use netsplit_sim::traitor::Lie;
use netsplit_sim::{Deployment, World};
use netsplit_toolkit::figure::{Alias, Output};
use netsplit_toolkit::replicated::calls;
use netsplit_toolkit::replicated::requests::{self, VERBS};
use netsplit_toolkit::replicated::text::{answer_text, op_text};
use netsplit_toolkit::service::Probe;
use netsplit_toolkit::timeouts::{self, Configs};
use netsplit_toolkit::view::{CLUSTER, HISTORY, SPACE_TIME};
use netsplit_toolkit::{BYZANTINE_CATEGORY, Category, Entry, Narration, Pictures, Playground, live, tabs};
use std::sync::{Arc, OnceLock};

netsplit_toolkit::rows!();
#[cfg(test)]
netsplit_base::link![rows::ENGLISH, given::ENGLISH];

/// Raft's entry in the list of systems.
pub static ENTRY: Entry = Entry {
    corrections: CORRECTIONS,
    records: Record::KINDS,
    algorithm: algorithm::ALGORITHM,
    says: checks::notes::ALL,
    words: words::TEXTS,
    uses_setting: |run, node, _| !run.cluster().is_client(node),
    mode: views::offer::mode,
    note_needs: note_needs::ALL,
    judged_by: checks::judged_by,
    quorum_rules: &[rule!(majority)],
    service: |run, at_us| Probe::judge(run, at_us, service::judge),
    shelf: Category { id: "agree", broken_rules: false },
    teaching_order: 1,
    other_categories: &[("raft/two-faced-server", BYZANTINE_CATEGORY.id)],
    unlisted: &["raft/leader-crash", "raft/write-at-risk", "raft/first-election"],
    template: "raft/leader-crash",
    usual_verb: "put",
    numbers: requests::NUMBERS,
    playground: Playground {
        setup: Some(&playground::SETUP),
        is_featured: true,
        question: given::question,
        board: board::spec,
        commands: controls::commands,
        plan_for_command: controls::plan_for_command,
        remove_added_servers: controls::remove_added_servers,
        ..Playground::NONE
    },
    pictures: Pictures {
        views: &[views::lanes::MEMBERS, views::snapshot::VIEW, views::log::VIEW, views::lanes::LANES],
        majorities: majorities::of,
        live_logs: views::log::live::of,
        log_ends: majorities::log_ends::of,
        ..Pictures::NONE
    },
    narration: Narration {
        key_events: key_events::EVENTS,
        caption_facts: captions::facts,
        rule_of: captions::rule_of,
        refusals: &[
            &core::notes::REFUSES_OLD_LEADER,
            &core::notes::REFUSES_GAP,
            &core::notes::REFUSES_CONFLICT,
            &core::notes::REFUSES_NOT_LEADER,
            &core::notes::REFUSES_UNKNOWN_SERVER,
            &core::notes::REFUSES_TOO_MANY_SERVERS,
            &core::notes::REFUSES_CHANGE_OPEN,
            &core::notes::REFUSES_TERM_UNCOMMITTED,
            &core::notes::REFUSES_TRANSFER_OPEN,
            &core::notes::REFUSES_LAST_VOTER,
            &core::notes::REFUSES_NOT_VOTER,
            &core::notes::REFUSES_LEAVING,
            &core::notes::REFUSES_ALREADY_VOTER,
            &core::notes::REFUSES_NO_CHANGE,
            &core::notes::REFUSES_NOTHING_TO_COMPACT,
        ],
        ..Narration::NONE
    },
    aliases: &[Alias::new("timeout", "election_timeout")],
    outputs: &[
        ("term", Output::Measure("leader.term")),
        ("elections-won", Output::Measure("event raft.becomes-leader")),
        ("acknowledged", Output::Measure("operations ok")),
    ],
    ..Entry::new("raft", info, live::<Raft>)
};

const _: () = ENTRY.check_verbs(VERBS);

/// Version of the behavior: bumped whenever a pinned fingerprint changes.
pub const BEHAVIOUR: u32 = 4;
/// The old rules that links keep. Version 4 keeps none: it times catch-up rounds, aborts slow changes and drops overdue reads.
pub(crate) const CORRECTIONS: &[Correction] = &[
    Correction { since: 2, mutant: Some("dead_leader_bars"), settings: &[], concerns: Correction::all },
    Correction { since: 3, mutant: None, settings: &[(KEPT_BEHAVIOUR, 2)], concerns: has_requests_beside_a_generator },
];

fn has_requests_beside_a_generator(plan: &Plan) -> bool {
    let mut actions = plan.faults.iter().map(|planned| &planned.action).chain(plan.interventions.iter().map(|done| &done.action));
    plan.workload.generator.is_some() && actions.any(|action| matches!(action, Action::Request { .. }))
}

/// A Raft cluster and its clients.
#[derive(Clone, Debug)]
pub struct Raft {
    cluster: Cluster,
    config: Arc<Config>,
    /// Each server's configuration, if they differ. `config` then covers them all.
    own_configs: Vec<Arc<Config>>,
    /// Whether the request of an action goes at once. Behind generated requests it could wait for seconds.
    actions_are_urgent: bool,
    given: Option<Arc<GivenLogs>>,
}

impl Deployment for Raft {
    type Node = Node;

    const ACTIONS: &'static [&'static str] = actions::VERBS;

    const LIES: Option<&'static [Lie]> = Some(&[]);

    fn boot(&self, node: NodeId) -> Node {
        let servers = NodeSet::first(self.cluster.servers);
        if self.cluster.is_client(node) {
            Node::Client(Client::new(node, servers, self.config.clone()))
        } else if let Some(own) = self.own_configs.get(node.index()) {
            Node::Server(Server::with_own_timers(node, servers, own, self.config.election_timeout_us_min))
        } else {
            Node::Server(Server::new(node, servers, self.config.clone()))
        }
    }

    fn reboot(&self, node: NodeId, previous: &Node) -> Node {
        match (self.boot(node), previous) {
            (Node::Server(server), Node::Server(previous)) if self.given.is_some() && previous.term() == 0 => {
                Node::Server(server.with_given_disk())
            }
            (node, _) => node,
        }
    }

    fn installed_records(&self, node: NodeId) -> Vec<Record> {
        self.given.as_ref().map(|given| given.records(node)).unwrap_or_default()
    }

    fn generate(&self, generator: &Generator, client: NodeId, n: u32, draws: &mut Sequence) -> Request {
        Request::new(requests::generate(self.cluster, generator, client, n, draws))
    }

    fn parse(&self, operation: &Operation) -> Result<Request, String> {
        Ok(Request::with_target(requests::parse(self.cluster, operation)?, operation.target))
    }

    fn parse_action(&self, operation: &Operation) -> Result<Request, String> {
        Ok(Request { urgent: self.actions_are_urgent, ..self.parse(operation)? })
    }

    fn action(&self, verb: &str, node: NodeId, args: &[u64]) -> Result<(NodeId, Request), String> {
        Ok((node, Request::admin(actions::parse(self.cluster, verb, node, args)?)))
    }

    fn objection(&self, handler: &Node, request: &Request) -> Option<&'static str> {
        Some(handler.as_server()?.objection(request.admin?)?.note().key)
    }

    fn is_routine(message: &Message) -> bool {
        matches!(message, Message::ReadHeartbeat { .. })
            || matches!(message, Message::AppendEntries { entries, .. } if entries.is_empty())
    }
}

impl System for Raft {
    type Checks = RaftChecks;

    const REQUIREMENTS: &[Requirement] = requirements::ALL;

    fn info() -> &'static SystemInfo {
        info()
    }

    fn deploy(plan: &Plan) -> Result<Raft, OpenError> {
        if plan.cluster.servers > MAX_SERVERS {
            return Err(OpenError::new("cluster.servers", "bad-value", "too many servers for Raft", "at most 1,000"));
        }
        let Configs { shared, own } = timeouts::configs(plan, info(), config)?;
        // Up to version 2, every request waited for its turn.
        let actions_are_urgent = plan.workload.generator.is_some() && !plan.predates(3);
        let given = GivenLogs::of(plan)?.map(Arc::new);
        let raft = Raft { cluster: plan.cluster, config: shared, own_configs: own, actions_are_urgent, given };
        check_operations(plan, VERBS, |operation| raft.parse(operation))?;
        Ok(raft)
    }

    fn checks(&self, cluster: Cluster) -> RaftChecks {
        RaftChecks::new(cluster)
    }

    fn has_design(&self) -> bool {
        self.given.is_some()
    }

    fn limit(&self, property: &str, tolerance: &mut Tolerance) {
        tolerance::limit(self, property, tolerance);
    }

    fn promised_models(&self) -> Option<&'static [Model]> {
        Some(&[Model::Linearizable])
    }

    fn meaning(request: &Request, response: Option<&ApplyResult>) -> Meaning {
        match (request.op, response) {
            (machine::Op::Kv(op), None) => calls::meaning(op, None),
            (machine::Op::Kv(op), Some(ApplyResult::Kv(result))) => calls::meaning(op, Some(result)),
            _ => Meaning::Unsupported,
        }
    }

    fn stored(world: &World<Raft>, node: NodeId) -> Stored {
        show::stored(world, node)
    }

    fn detour(world: &World<Raft>, op: OpId) -> Option<[NodeId; 2]> {
        world.hosts().get(op.client.index())?.core.as_client()?.detour(op)
    }

    fn is_voter(world: &World<Raft>, node: NodeId) -> bool {
        members::is_voter(world, node)
    }

    fn members(world: &World<Raft>, among: &[NodeId]) -> Option<Members> {
        members::among(world, among)
    }

    fn portray(world: &World<Raft>, node: NodeId) -> NodeDisplay {
        show::describe_node(world, node)
    }

    fn node_displays(world: &World<Raft>, detail: Detail) -> Vec<NodeDisplay> {
        show::describe_nodes(world, detail)
    }

    fn checked_fields(world: &World<Raft>, checks: &RaftChecks, node: NodeId) -> Vec<Field> {
        show::checked_fields(world, checks, node)
    }

    fn describe_briefly(message: &Message) -> Description {
        show::describe_briefly(message)
    }

    fn entries(world: &World<Raft>, node: NodeId, first: u64, last: u64) -> Vec<EntryView> {
        show::entries(world, node, first, last)
    }

    fn last_write(world: &World<Raft>, node: NodeId) -> Option<Vec<NodeId>> {
        show::last_write(world, node)
    }

    fn describe(message: &Message) -> Description {
        show::describe(message)
    }

    /// A client tries the servers in the order of their ids, and a change of members puts ids into the log's hashes.
    fn interchangeable(world: &World<Raft>) -> Vec<NodeId> {
        let Raft { cluster, config, .. } = world.deployment();
        let is_busy = world.hosts().iter().any(|host| host.core.as_client().is_some_and(|client| client.outstanding().is_some()));
        let timeouts_differ = !world.deployment().own_configs.is_empty();
        if is_busy || timeouts_differ || world.has_requests_to_come() || world.has_had_system_actions() {
            return Vec::new();
        }
        (0..cluster.servers - config.spare_servers).map(NodeId).collect()
    }

    fn request_text(request: &Request) -> String {
        op_text(&request.op)
    }

    fn response_text(response: &ApplyResult) -> String {
        answer_text(response)
    }
}

/// The largest number of servers.
pub const MAX_SERVERS: u16 = MAX_NODES as u16;

/// The catalog's description of Raft.
pub fn info() -> &'static SystemInfo {
    static INFO: OnceLock<SystemInfo> = OnceLock::new();
    INFO.get_or_init(|| SystemInfo {
        id: "raft",
        behaviour: BEHAVIOUR,
        messages: Message::KINDS,
        timers: Timer::NAMES,
        properties: Vec::leak([PROPERTIES, &[Model::Linearizable.name()]].concat()),
        mutants: Mutant::catalog(MUTANTS),
        settings: settings::catalog(SETTINGS),
        scopes: timeouts::ELECTION,
        choices: &[("reads", &["log", "read_index", "lease"])],
        verbs: VERBS,
        views: tabs!(ENTRY, [CLUSTER, SPACE_TIME, HISTORY]),
        promises: tolerance::PROMISES,
        notes: notes::ALL,
        message_fields: fields::OF_MESSAGES,
        ..SystemInfo::of_nodes(
            roles::ALL,
            &[EPOCH_AND_LOG, fields::OF_SERVERS, fields::OF_FEATURES, fields::OF_CLIENTS_AND_STORES],
        )
    })
}

const SETTINGS: &[SettingOf<Config>] = &[
    setting("election_timeout_us_min", 1..=HOUR_US, |config| &mut config.election_timeout_us_min),
    setting("election_timeout_us_max", 1..=HOUR_US, |config| &mut config.election_timeout_us_max),
    setting("heartbeat_us", 1..=HOUR_US, |config| &mut config.heartbeat_us),
    setting("pre_vote", 0..=1, |config| &mut config.pre_vote),
    setting("check_quorum", 0..=1, |config| &mut config.check_quorum),
    setting("max_entries_per_append", 1..=100_000, |config| &mut config.max_entries_per_append),
    setting("max_inflight", 1..=1_000_000, |config| &mut config.max_inflight),
    setting("client_retry_us", 1..=HOUR_US, |config| &mut config.client_retry_us),
    setting("client_backoff_us", 1..=HOUR_US, |config| &mut config.client_backoff_us),
    setting("client_deadline_us", 1..=HOUR_US, |config| &mut config.client_deadline_us),
    setting("client_queue_max", 0..=1_000_000, |config| &mut config.client_queue_max),
    setting("batch_commands", 0..=1, |config| &mut config.batch_commands),
    setting("snapshot_entries", 0..=1_000_000, |config| &mut config.snapshot_entries),
    setting("snapshot_chunk_items", 1..=100_000, |config| &mut config.snapshot_chunk_items),
    setting("spare_servers", 0..=MAX_CHANGING_SERVERS as i64 - 1, |config| &mut config.spare_servers),
    setting("joint_consensus", 0..=1, |config| &mut config.joint_consensus),
    setting("reads", 0..=2, |config| &mut config.reads),
    setting("follower_reads", 0..=1, |config| &mut config.follower_reads),
    setting("lease_percent", 1..=100, |config| &mut config.lease_percent),
];

impl OneOf for Reads {
    const ALL: &'static [Reads] = &[Reads::Log, Reads::ReadIndex, Reads::Lease];
}

fn config(plan: &Plan) -> Result<Config, OpenError> {
    let config = Config { rules: Rules::named(&plan.mutants), ..settings::config(SETTINGS, plan) };
    config.validate().map_err(|error| OpenError::new("settings", "bad-value", error.to_string(), "change one of them"))?;
    let refuse = |why: &str, hint: &str| Err(OpenError::new("settings.spare_servers", "bad-value", why, hint));
    if config.spare_servers > 0 && config.spare_servers >= plan.cluster.servers {
        return refuse("every server is a spare, so none votes", "add servers, or keep fewer spares");
    }
    if config.spare_servers > 0 && plan.cluster.servers > MAX_CHANGING_SERVERS {
        return refuse("this cluster is too large for a spare to join it", &format!("at most {MAX_CHANGING_SERVERS} servers"));
    }
    Ok(config)
}
