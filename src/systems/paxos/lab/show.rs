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
use crate::{fields, roles};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Detail, Field, FieldValue, field, int};
use netsplit_contract::keys;
use netsplit_contract::system::{Description, NodeDisplay};
use netsplit_node::TimerName;
use netsplit_raft as raft;
use netsplit_sim::World;
use netsplit_toolkit::replicated::text::{label_of, store_text};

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
        NodeKind::Learner(learned) => NodeDisplay::plain(roles::LEARNER.view, learned_fields(*learned).collect(), None::<Timer>),
        NodeKind::Proposer(proposer) => describe_proposer(proposer),
        NodeKind::Server(server) => {
            NodeDisplay { log: Some(log::summary(world, node, server)), ..describe_server(server, detail) }
        }
        NodeKind::Client(client) => {
            let client = client.as_client().map(raft::show::describe_client);
            let client = client.unwrap_or_else(|| NodeDisplay::plain(roles::CLIENT.view, Vec::new(), None::<Timer>));
            NodeDisplay { main_timer: client.main_timer.map(|_| Timer::Retry.index()), ..client }
        }
    }
}

fn learned_fields(learned: Option<Value>) -> impl Iterator<Item = Field> {
    let has_learned = field(fields::HAS_LEARNED.key, FieldValue::Bool(learned.is_some()));
    [has_learned].into_iter().chain(value_field(fields::LEARNED.key, learned))
}

fn describe_acceptor(acceptor: &Acceptor) -> NodeDisplay {
    let vote = acceptor.votes.get(DECREE);
    let mut fields = vec![
        field(fields::PROMISED.key, int(acceptor.promised)),
        field(fields::VOTED_IN.key, int(vote.map_or(0, |vote| vote.ballot))),
    ];
    fields.extend(value_field(fields::VOTED_FOR.key, vote.map(|vote| vote.value)));
    let role = if acceptor.is_voter { roles::ACCEPTOR.view } else { roles::NON_VOTER.view };
    NodeDisplay { epoch: Some(acceptor.promised), ..NodeDisplay::plain(role, fields, None::<Timer>) }
}

fn describe_proposer(proposer: &Proposer) -> NodeDisplay {
    let mut fields = vec![
        field(fields::PHASE.key, FieldValue::Word(fields::PHASES[proposer.phase as usize])),
        field(fields::BALLOT.key, int(proposer.ballot)),
    ];
    fields.extend(value_field(fields::WANTS.key, proposer.wanted.map(Value::Word)));
    fields.push(field(fields::PROMISES.key, FieldValue::Nodes(proposer.promises.iter().collect())));
    fields.extend(value_field(fields::PROPOSES.key, proposer.proposal));
    fields.push(field(fields::VOTES.key, FieldValue::Nodes(proposer.voters().iter().collect())));
    fields.extend(learned_fields(proposer.learned));
    let timer = if proposer.phase == Phase::BackingOff { Timer::Backoff } else { Timer::Ballot };
    NodeDisplay {
        epoch: Some(proposer.ballot).filter(|ballot| *ballot > 0),
        ..NodeDisplay::plain(roles::PROPOSER.view, fields, Some(timer))
    }
}

fn describe_server(server: &Server, detail: Detail) -> NodeDisplay {
    let (role, timer, votes) = match &server.role {
        Role::Follower { .. } => {
            (if server.acceptor.is_voter { roles::FOLLOWER.view } else { roles::NON_VOTER.view }, Timer::Election, Vec::new())
        }
        Role::Candidate { promises, .. } => (roles::CANDIDATE.view, Timer::Election, promises.iter().collect()),
        Role::Leader(_) => (roles::LEADER.view, Timer::Heartbeat, Vec::new()),
    };
    let mut fields = Vec::new();
    if detail == Detail::Whole {
        fields.push(field(fields::BALLOT.key, int(server.ballot)));
        fields.push(field(fields::PROMISED.key, int(server.acceptor.promised)));
        fields.push(field(fields::LEADER.key, FieldValue::Node(server.leader())));
        fields.push(field(fields::EXECUTED.key, int(server.executed)));
        match &server.role {
            Role::Follower { .. } => {}
            Role::Candidate { .. } => fields.push(field(fields::PROMISES.key, FieldValue::Nodes(votes.clone()))),
            Role::Leader(leader) => fields.push(field(fields::OPEN_SLOTS.key, int(leader.open.len() as u64))),
        }
        fields.push(field(raft::fields::STORE.key, FieldValue::Data(store_text(&server.store))));
    }
    NodeDisplay { epoch: Some(server.ballot), votes, ..NodeDisplay::plain(role, fields, Some(timer)) }
}

pub(super) fn checked_fields(world: &World<Paxos>, checks: &Checks, node: NodeId) -> Vec<Field> {
    if world.core(node).server().is_some() {
        return vec![field(fields::HOLE_WAIT.key, FieldValue::DurationUs(checks.votes.holes.waited_us(world.kernel().now_us())))];
    }
    let NodeKind::Acceptor(acceptor) = &world.core(node).kind else { return Vec::new() };
    let values = acceptor.votes.get(DECREE).zip(checks.votes.chosen(DECREE));
    let is_chosen = values.is_some_and(|(vote, chosen)| vote.value == chosen.proposal.value);
    vec![field(fields::IS_CHOSEN.key, FieldValue::Bool(is_chosen))]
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
            values(fields::PROPOSES.key, proposals.iter().map(|it| (it.slot, it.value, None))),
            slot("paxos.field.chosen-up-to", *chosen_up_to, 0),
        ],
        Message::Accepted { proposals, .. } => {
            [values(fields::VOTED_FOR.key, proposals.iter().map(|it| (it.slot, it.value, None))), None]
        }
        Message::Reject { higher, .. } => [Some(field("paxos.field.higher-ballot", int(*higher))), None],
        Message::Heartbeat { chosen_up_to, .. } => [slot("paxos.field.chosen-up-to", *chosen_up_to, 0), None],
        Message::Fetch { first } => [slot("paxos.field.first-slot", *first, 0), None],
        Message::Chosen { first, votes } => {
            [values("paxos.field.chosen", votes.iter().enumerate().map(|(n, vote)| (first + n as u64, vote.value, None))), None]
        }
    };
    let ballot = message.ballot().map(|ballot| field(fields::BALLOT.key, int(ballot)));
    Description { fields: ballot.into_iter().chain(details.into_iter().flatten()).collect(), ..describe_briefly(message) }
}
