//! What a server stores: its key-value store, and the writes in its log that it has not applied yet.

use super::Raft;
use super::core::{Command, Server};
use netsplit_base::{NodeId, OpId};
use netsplit_contract::inspect::{FieldValue, OperationView};
use netsplit_contract::stored::{AcknowledgedWrite, Item, Stored};
use netsplit_node::Outcome;
use netsplit_replicated::kv::{Op, Store};
use netsplit_replicated::machine;
use netsplit_sim::World;
use netsplit_sim::history::History;
use netsplit_toolkit::replicated::text::op_text;

/// Only this many of the newest entries are read, so a long log costs no more than a short one.
const RECENT: u64 = 32;
/// The number of entries that are searched for an acknowledged write. Many clients can append more than `RECENT` after it.
pub const SEARCHED: u64 = 256;

pub(super) fn of(server: &Server) -> Stored {
    let Some(store) = server.store() else { return Stored::default() };
    let mut stored: Stored = store.iter().map(|(key, list)| Item::new(key.0, [list_value(list)])).collect();
    let last = server.log().last_index();
    let mut newest = None;
    for index in last.saturating_sub(RECENT) + 1..=last {
        let Some(Command::Client { op, .. }) = server.log().get(index).map(|entry| entry.command) else { continue };
        let pending = index > server.last_applied();
        let gone = matches!(op, Op::Delete(key) if store.get(key).is_none());
        if !pending && !gone {
            continue;
        }
        let Some(item) = write(op, store) else { continue };
        if pending {
            newest = Some(index);
            stored.items.push(item.with_pending(pending));
        } else if !stored.items.contains(&item) {
            stored.items.push(item);
        }
    }
    stored.copies = newest.filter(|_| server.is_leader()).and_then(|index| copies(server, index));
    stored
}

/// The last acknowledged write among the latest results, if it is a `put` and this node is its client or a leader.
pub(super) fn last_acknowledged(world: &World<Raft>, node: NodeId, server: Option<&Server>) -> Option<AcknowledgedWrite> {
    if server.is_some_and(|server| !server.is_leader()) {
        return None;
    }
    let has_request = server.map(|leader| |request| has_request(leader, request));
    acknowledged_in(world.history(), node, |request| Some(request.op), has_request)
}

/// The last acknowledged write of a history whose requests carry the operations that `op_of` finds. A leader passes `has_request`,
/// which searches its log.
pub fn acknowledged_in<Q: Clone, A: Clone>(
    history: &History<Q, A>,
    node: NodeId,
    op_of: fn(&Q) -> Option<machine::Op>,
    has_request: Option<impl FnOnce(OpId) -> Option<bool>>,
) -> Option<AcknowledgedWrite> {
    let (operations, returns) = (history.operations(), history.returns());
    let latest = (0..returns.len()).rev().take(RECENT as usize);
    let (write, op) = latest
        .filter_map(|n| operations.get(returns[n] as usize))
        .filter_map(|operation| Some((operation, op_of(&operation.request)?)))
        .find(|(operation, op)| matches!(operation.returned, Some((.., Outcome::Ok(_)))) && !op.is_read())?;
    let machine::Op::Kv(Op::Put(key, value)) = op else { return None };
    let missing = match has_request {
        Some(has_request) => !has_request(write.op)?,
        None if node == write.op.client => false,
        None => return None,
    };
    let operation = OperationView {
        client: write.op.client,
        n: write.op.n,
        process: write.process,
        request: op_text(&op),
        invoked_us: write.invoked.0,
        returned_us: write.returned.as_ref().map(|(at_us, ..)| *at_us),
        outcome: "ok",
        response: Some("acknowledged".to_owned()),
    };
    Some(AcknowledgedWrite { operation, item: Item::new(key.0, [list_value(&[value])]), missing })
}

/// Whether a request is in a server's log or snapshot; `None` if the log is too long to tell, or the snapshot does not say.
fn has_request(server: &Server, request: OpId) -> Option<bool> {
    let last = server.log().last_index();
    let mut newest =
        (last.saturating_sub(SEARCHED) + 1..=last).rev().filter_map(|index| server.log().get(index)?.command.asked());
    let found = newest.any(|(client, seq, _)| (client, seq) == (request.client, request.n));
    let compacted = server.log().snapshot_index();
    if found || compacted == 0 {
        return (found || last <= SEARCHED).then_some(found);
    }
    // Of the requests in a snapshot, only each client's last one is known.
    match server.sessions().iter().find(|(client, _)| *client == request.client).map(|(_, session)| session.seq) {
        Some(seq) if seq >= request.n => (seq == request.n).then_some(true),
        _ => (last - compacted <= SEARCHED && server.config().rules.snapshot_has_sessions()).then_some(false),
    }
}

/// What an operation writes; `None` for a read.
pub fn write(op: Op, store: &Store) -> Option<Item> {
    let text = match op {
        Op::Get(_) | Op::Sum(_) | Op::Members(_) => return None,
        Op::Delete(key) => return Some(Item::new(key.0, store.get(key).map(|list| list_value(&list))).with_deleted(true)),
        Op::Put(_, value) | Op::CompareAndSwap { new: value, .. } => value.to_string(),
        Op::Append(_, value) | Op::Enqueue(_, value) | Op::Insert(_, value) => format!("+{value}"),
        Op::Add(_, amount) => format!("+{amount}"),
        Op::Dequeue(_) => op.verb().to_owned(),
    };
    Some(Item::new(op.key().0, [FieldValue::Data(text)]))
}

/// A list of numbers; only the end of a long one.
pub fn list_value(list: &[u64]) -> FieldValue {
    FieldValue::Data(match list {
        [_, _, _, .., last] => format!("… {last}"),
        _ => list.iter().map(u64::to_string).collect::<Vec<_>>().join(" "),
    })
}

/// Whether a leader knows an entry to be on a voter's disk.
pub(super) fn has_confirmed(leader: &Server, voter: NodeId, index: u64) -> bool {
    match leader.progress(voter) {
        Some(progress) => progress.match_index >= index,
        None => voter == leader.id() && leader.persisted_index() >= index,
    }
}

/// The number of voters on whose disks a leader knows an entry to be, and the number that it needs. In a joint configuration,
/// these are the old or the new voters, whichever lack more.
fn copies(leader: &Server, index: u64) -> Option<(usize, usize)> {
    let has_entry = |voter: &NodeId| has_confirmed(leader, *voter, index);
    let (rules, membership) = (leader.config().rules, leader.membership());
    let electorates = rules.electorates(membership.voters(), membership.outgoing());
    let counts = electorates.iter().filter(|voters| !voters.is_empty());
    let counts = counts.map(|voters| (voters.iter().filter(has_entry).count(), rules.majority(voters.len())));
    counts.max_by_key(|(has, needs)| needs.saturating_sub(*has))
}
