//! A server's slots as a log for the grid, and the data beside a node.

use super::Paxos;
use super::core::message::Request;
use super::core::node::NodeKind;
use super::core::server::{Role, Server};
use super::core::value::{DECREE, SlotNumber, Value, Vote};
use super::show::label;
use crate::fields;
use netsplit_base::{NodeId, OpId};
use netsplit_contract::inspect::{EntryState, EntryView, FieldValue, LogSummary};
use netsplit_contract::stored::{AcknowledgedWrite, Item, Stored};
use netsplit_raft::stored::{SEARCHED, acknowledged_in, list_value, write};
use netsplit_replicated::command::Command;
use netsplit_sim::World;
use netsplit_sim::kernel::Process;

/// Only this many of the newest slots are read for a summary, so a long log costs no more than a short one.
const RECENT: u64 = 32;
/// A log is compared with this many other running servers at most, so a frame's cost does not grow with the square of the cluster.
const COMPARED_MAX: usize = 15;

/// A slot's cell: the chosen value if the server knows it, otherwise the server's vote. `None` for a hole.
fn cell(server: &Server, slot: SlotNumber) -> Option<Vote> {
    server.chosen.get(slot).or(server.acceptor.votes.get(slot))
}

fn last_slot(server: &Server) -> SlotNumber {
    server.chosen.last().max(server.acceptor.votes.last())
}

fn other_servers(world: &World<Paxos>, but: NodeId) -> Vec<&Server> {
    let running = world.deployment().config.acceptor_ids().filter(|id| *id != but && world.process(*id) == Process::Running);
    running.filter_map(|id| world.core(id).server()).take(COMPARED_MAX).collect()
}

fn differs(server: &Server, others: &[&Server], slot: SlotNumber) -> bool {
    cell(server, slot).is_some_and(|own| others.iter().filter_map(|other| cell(other, slot)).any(|its| its.value != own.value))
}

pub(super) fn summary(world: &World<Paxos>, node: NodeId, server: &Server) -> LogSummary {
    let (last, others) = (last_slot(server), other_servers(world, node));
    let conflict = (last.saturating_sub(RECENT) + 1..=last).find(|slot| differs(server, &others, *slot));
    LogSummary { first: 1, last, committed: server.executed, applied: server.executed, conflict }
}

/// The cells of slots `first..=last`, without the holes.
pub(super) fn entries(world: &World<Paxos>, node: NodeId, first: SlotNumber, last: SlotNumber) -> Vec<EntryView> {
    let Some(server) = world.core(node).server() else { return Vec::new() };
    let others = other_servers(world, node);
    let view = |slot: SlotNumber| {
        let Vote { ballot, value } = cell(server, slot)?;
        let state = match server.chosen.get(slot) {
            Some(_) if slot <= server.executed => EntryState::Applied,
            Some(_) => EntryState::Committed,
            None => EntryState::Appended,
        };
        Some(EntryView { index: slot, epoch: ballot, label: label(value), state, conflict: differs(server, &others, slot) })
    };
    (first.max(1)..=last.min(last_slot(server))).filter_map(view).collect()
}

pub(super) fn stored(world: &World<Paxos>, node: NodeId) -> Stored {
    let word =
        |key, value: Value, pending| Item::number(key, 0).with_values(vec![FieldValue::Data(label(value))]).with_pending(pending);
    let learned = |value| word(fields::LEARNED.key, value, false);
    match &world.core(node).kind {
        NodeKind::Acceptor(acceptor) => {
            acceptor.votes.get(DECREE).map(|vote| word(fields::VOTED_FOR.key, vote.value, false)).into_iter().collect()
        }
        NodeKind::Learner(value) => value.map(learned).into_iter().collect(),
        NodeKind::Proposer(proposer) => {
            let proposes = proposer.proposal.map(|value| word(fields::PROPOSES.key, value, true));
            proposer.learned.map(learned).or(proposes).into_iter().collect()
        }
        NodeKind::Server(server) => {
            let is_leader = matches!(server.role, Role::Leader(_));
            let acknowledged = is_leader.then(|| last_acknowledged(world, node, Some(server))).flatten();
            stored_at_server(server, world.deployment().config.accept_quorum()).with_acknowledged(acknowledged)
        }
        NodeKind::Client(_) => Stored::default().with_acknowledged(last_acknowledged(world, node, None)),
    }
}

/// The last acknowledged write, as its client or a leader shows it.
fn last_acknowledged(world: &World<Paxos>, node: NodeId, leader: Option<&Server>) -> Option<AcknowledgedWrite> {
    let op_of = |request: &Request| if let Request::Operation(request) = request { Some(request.op) } else { None };
    acknowledged_in(world.history(), node, op_of, leader.map(|leader| |request| has_request(leader, request)))
}

/// Whether a request is in a leader's slots; `None` if there are too many to tell, or it is still proposing reported values.
fn has_request(leader: &Server, request: OpId) -> Option<bool> {
    let last = last_slot(leader);
    let is_request = |vote: Vote| match vote.value {
        Value::Command(command) => command.asked().is_some_and(|(client, n, _)| (client, n) == (request.client, request.n)),
        Value::Word(_) => false,
    };
    let found = (last.saturating_sub(SEARCHED) + 1..=last).rev().filter_map(|slot| cell(leader, slot)).any(is_request);
    let is_settled = matches!(&leader.role, Role::Leader(role) if role.open.is_empty());
    (found || last <= SEARCHED && is_settled).then_some(found)
}

/// The store, and the writes in the newest slots that are not executed yet.
fn stored_at_server(server: &Server, quorum: usize) -> Stored {
    let mut stored: Stored = server.store.iter().map(|(key, list)| Item::new(key.0, [list_value(list)])).collect();
    let last = last_slot(server);
    for slot in server.executed.max(last.saturating_sub(RECENT)) + 1..=last {
        let Some(Value::Command(Command::Client { op, .. })) = cell(server, slot).map(|vote| vote.value) else { continue };
        let Some(item) = write(op, &server.store) else { continue };
        stored.items.push(item.with_pending(true));
        if let Role::Leader(leader) = &server.role {
            let open = leader.open.iter().rev().take(RECENT as usize).find(|(proposal, _)| proposal.slot == slot);
            stored.copies = open.map(|(_, voters)| (voters.len(), quorum));
        }
    }
    stored
}
