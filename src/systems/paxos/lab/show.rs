//! How nodes and messages are shown.

use super::Paxos;
use super::checks::Checks;
use super::core::acceptor::Acceptor;
use super::core::message::{Message, Timer};
use super::core::node::NodeKind;
use super::core::proposer::{Phase, Proposer};
use super::core::server::{Role, Server};
use super::core::value::{DECREE, SlotNumber, Value, Vote};
use super::log;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Detail, Field, FieldKind, FieldValue, Fill, RoleView, field, int};
use netsplit_contract::keys;
use netsplit_contract::system::{Description, NodeDisplay};
use netsplit_node::TimerName;
use netsplit_raft as raft;
use netsplit_sim::World;
use netsplit_toolkit::replicated::text::{label_of, store_text};

const PROPOSER: RoleView = RoleView { key: "paxos.role.proposer", letter: 'P', fill: Fill::Solid };
const ACCEPTOR: RoleView = RoleView { key: "paxos.role.acceptor", letter: 'A', fill: Fill::Outline };
const LEARNER: RoleView = RoleView { key: "paxos.role.learner", letter: 'E', fill: Fill::Outline };
const NON_VOTER: RoleView = RoleView { key: "paxos.role.non-voter", letter: 'N', fill: Fill::Outline };
const FOLLOWER: RoleView = RoleView { key: "paxos.role.follower", letter: 'F', fill: Fill::Outline };
const CANDIDATE: RoleView = RoleView { key: "paxos.role.candidate", letter: 'C', fill: Fill::Half };
pub(super) const LEADER: RoleView = RoleView { key: "paxos.role.leader", letter: 'L', fill: Fill::Solid };

pub(super) const ROLES: &[RoleView] = &[PROPOSER, ACCEPTOR, LEARNER, NON_VOTER, FOLLOWER, CANDIDATE, LEADER, raft::show::CLIENT];

/// The words for a proposer's phases, in the order of [`Phase`].
const PHASES: &[&str] = &["paxos.phase.idle", "paxos.phase.preparing", "paxos.phase.accepting", "paxos.phase.backing-off"];

/// The fields of all nodes except Raft's client.
pub(super) const FIELDS: &[(&str, FieldKind)] = &[
    ("epoch", FieldKind::Int),
    ("last", FieldKind::Int),
    ("committed", FieldKind::Int),
    ("applied", FieldKind::Int),
    ("paxos.field.promised", FieldKind::Int),
    ("paxos.field.voted-in", FieldKind::Int),
    ("paxos.field.voted-for", FieldKind::Data),
    ("paxos.field.phase", FieldKind::Word(PHASES)),
    ("paxos.field.ballot", FieldKind::Int),
    ("paxos.field.wants", FieldKind::Data),
    ("paxos.field.promises", FieldKind::Nodes),
    ("paxos.field.proposes", FieldKind::Data),
    ("paxos.field.votes", FieldKind::Nodes),
    ("paxos.field.learned", FieldKind::Data),
    ("paxos.field.has-learned", FieldKind::Bool),
    // Whether the acceptor's vote is for the chosen value, which the acceptor itself cannot know.
    ("paxos.field.is-chosen", FieldKind::Bool),
    ("paxos.field.leader", FieldKind::Node),
    ("paxos.field.executed", FieldKind::Int),
    ("paxos.field.open-slots", FieldKind::Int),
    // The latest wait of a chosen slot behind a hole, which is the same for all servers.
    ("paxos.field.hole-wait", FieldKind::Duration),
];

/// A value in the width of a log cell.
pub(super) fn label(value: Value) -> String {
    match value {
        Value::Word(word) => keys::name(word),
        Value::Command(command) => command.asked().map_or_else(|| "no-op".to_owned(), |(.., op)| label_of(&op)),
    }
}

fn value_field(key: &'static str, value: Option<Value>) -> Option<Field> {
    value.map(|value| field(key, FieldValue::Data(label(value))))
}

pub(super) fn describe_node(world: &World<Paxos>, node: NodeId, detail: Detail) -> NodeDisplay {
    match &world.core(node).kind {
        NodeKind::Acceptor(acceptor) => describe_acceptor(acceptor),
        NodeKind::Learner(learned) => NodeDisplay::plain(LEARNER, learned_fields(*learned).collect(), None::<Timer>),
        NodeKind::Proposer(proposer) => describe_proposer(proposer),
        NodeKind::Server(server) => {
            NodeDisplay { log: Some(log::summary(world, node, server)), ..describe_server(server, detail) }
        }
        NodeKind::Client(client) => {
            let client = client.as_client().map(raft::show::describe_client);
            let client = client.unwrap_or_else(|| NodeDisplay::plain(raft::show::CLIENT, Vec::new(), None::<Timer>));
            NodeDisplay { main_timer: client.main_timer.map(|_| Timer::Retry.index()), ..client }
        }
    }
}

fn learned_fields(learned: Option<Value>) -> impl Iterator<Item = Field> {
    let has_learned = field("paxos.field.has-learned", FieldValue::Bool(learned.is_some()));
    [has_learned].into_iter().chain(value_field("paxos.field.learned", learned))
}

fn describe_acceptor(acceptor: &Acceptor) -> NodeDisplay {
    let vote = acceptor.votes.get(DECREE);
    let mut fields = vec![
        field("paxos.field.promised", int(acceptor.promised)),
        field("paxos.field.voted-in", int(vote.map_or(0, |vote| vote.ballot))),
    ];
    fields.extend(value_field("paxos.field.voted-for", vote.map(|vote| vote.value)));
    let role = if acceptor.is_voter { ACCEPTOR } else { NON_VOTER };
    NodeDisplay { epoch: Some(acceptor.promised), ..NodeDisplay::plain(role, fields, None::<Timer>) }
}

fn describe_proposer(proposer: &Proposer) -> NodeDisplay {
    let mut fields = vec![
        field("paxos.field.phase", FieldValue::Word(PHASES[proposer.phase as usize])),
        field("paxos.field.ballot", int(proposer.ballot)),
    ];
    fields.extend(value_field("paxos.field.wants", proposer.wanted.map(Value::Word)));
    fields.push(field("paxos.field.promises", FieldValue::Nodes(proposer.promises.iter().collect())));
    fields.extend(value_field("paxos.field.proposes", proposer.proposal));
    fields.push(field("paxos.field.votes", FieldValue::Nodes(proposer.voters().iter().collect())));
    fields.extend(learned_fields(proposer.learned));
    let timer = if proposer.phase == Phase::BackingOff { Timer::Backoff } else { Timer::Ballot };
    NodeDisplay { epoch: Some(proposer.ballot).filter(|ballot| *ballot > 0), ..NodeDisplay::plain(PROPOSER, fields, Some(timer)) }
}

fn describe_server(server: &Server, detail: Detail) -> NodeDisplay {
    let (role, timer, votes) = match &server.role {
        Role::Follower { .. } => (if server.acceptor.is_voter { FOLLOWER } else { NON_VOTER }, Timer::Election, Vec::new()),
        Role::Candidate { promises, .. } => (CANDIDATE, Timer::Election, promises.iter().collect()),
        Role::Leader(_) => (LEADER, Timer::Heartbeat, Vec::new()),
    };
    let mut fields = Vec::new();
    if detail == Detail::Whole {
        fields.push(field("paxos.field.ballot", int(server.ballot)));
        fields.push(field("paxos.field.promised", int(server.acceptor.promised)));
        fields.push(field("paxos.field.leader", FieldValue::Node(server.leader())));
        fields.push(field("paxos.field.executed", int(server.executed)));
        match &server.role {
            Role::Follower { .. } => {}
            Role::Candidate { .. } => fields.push(field("paxos.field.promises", FieldValue::Nodes(votes.clone()))),
            Role::Leader(leader) => fields.push(field("paxos.field.open-slots", int(leader.open.len() as u64))),
        }
        fields.push(field("raft.field.store", FieldValue::Data(store_text(&server.store))));
    }
    NodeDisplay { epoch: Some(server.ballot), votes, ..NodeDisplay::plain(role, fields, Some(timer)) }
}

pub(super) fn checked_fields(world: &World<Paxos>, checks: &Checks, node: NodeId) -> Vec<Field> {
    if world.core(node).server().is_some() {
        return vec![field(
            "paxos.field.hole-wait",
            FieldValue::DurationUs(checks.votes.holes.waited_us(world.kernel().now_us())),
        )];
    }
    let NodeKind::Acceptor(acceptor) = &world.core(node).kind else { return Vec::new() };
    let values = acceptor.votes.get(DECREE).zip(checks.votes.chosen(DECREE));
    let is_chosen = values.is_some_and(|(vote, chosen)| vote.value == chosen.proposal.value);
    vec![field("paxos.field.is-chosen", FieldValue::Bool(is_chosen))]
}

pub(super) fn describe_briefly(message: &Message) -> Description {
    let answer = match message {
        Message::Client(message) => return raft::show::describe_briefly(message),
        Message::Promise { .. } | Message::Accepted { .. } => Some(true),
        Message::Reject { .. } => Some(false),
        _ => None,
    };
    Description { epoch: message.ballot(), faint: matches!(message, Message::Heartbeat { .. }), answer, fields: Vec::new() }
}

/// The greatest number of values that a message's description lists.
const LISTED_MAX: usize = 16;

/// Values as `Paris`, or with their slots as `3: x=1, 4: no-op`. A vote's ballot follows in parentheses.
fn values(key: &'static str, all: impl ExactSizeIterator<Item = (SlotNumber, Value, Option<u64>)>) -> Option<Field> {
    let more = (all.len() > LISTED_MAX).then(|| "…".to_owned());
    let text = |(slot, value, ballot): (SlotNumber, Value, Option<u64>)| {
        let slot = if matches!(value, Value::Word(_)) { String::new() } else { format!("{slot}: ") };
        format!("{slot}{}{}", label(value), ballot.map(|ballot| format!(" ({ballot})")).unwrap_or_default())
    };
    let texts: Vec<String> = all.take(LISTED_MAX).map(text).chain(more).collect();
    (!texts.is_empty()).then(|| field(key, FieldValue::Data(texts.join(", "))))
}

pub(super) fn describe(message: &Message) -> Description {
    // The single mode has only slot 1, and no commit notices.
    let slot = |key, slot: SlotNumber, usual: SlotNumber| (slot != usual).then(|| field(key, int(slot)));
    let reported = |(slot, Vote { ballot, value }): &(SlotNumber, Vote)| (*slot, *value, Some(*ballot));
    let details = match message {
        Message::Client(message) => return raft::show::describe(message),
        Message::Prepare { first, .. } => [slot("paxos.field.first-slot", *first, DECREE), None],
        Message::Promise { votes, .. } => [values("paxos.field.reports", votes.iter().map(reported)), None],
        Message::Accept { proposals, chosen_up_to, .. } => [
            values("paxos.field.proposes", proposals.iter().map(|it| (it.slot, it.value, None))),
            slot("paxos.field.chosen-up-to", *chosen_up_to, 0),
        ],
        Message::Accepted { proposals, .. } => {
            [values("paxos.field.voted-for", proposals.iter().map(|it| (it.slot, it.value, None))), None]
        }
        Message::Reject { higher, .. } => [Some(field("paxos.field.higher-ballot", int(*higher))), None],
        Message::Heartbeat { chosen_up_to, .. } => [slot("paxos.field.chosen-up-to", *chosen_up_to, 0), None],
        Message::Fetch { first } => [slot("paxos.field.first-slot", *first, 0), None],
        Message::Chosen { first, votes } => {
            [values("paxos.field.chosen", votes.iter().enumerate().map(|(n, vote)| (first + n as u64, vote.value, None))), None]
        }
    };
    let ballot = message.ballot().map(|ballot| field("paxos.field.ballot", int(ballot)));
    Description { fields: ballot.into_iter().chain(details.into_iter().flatten()).collect(), ..describe_briefly(message) }
}
