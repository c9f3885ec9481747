//! The past of one key: what each replica held, the messages about it, and the requests for it.

use crate::Store;
use crate::core::cp::Body;
use crate::core::request::{Request as Asked, Response};
use crate::journal::copies::{Content, Fact, Held, Value, held};
use netsplit_base::{EventId, NodeId, OpId};
use netsplit_contract::keys;
use netsplit_contract::system::CheckedWorld;
use netsplit_node::Outcome;
use netsplit_sim::history::Operation;
use std::collections::BTreeMap;

/// Only this many of the latest requests are read.
const REQUESTS_MAX: usize = 64;

pub(super) struct Record<'a> {
    /// The key of the latest request.
    pub(super) key: u32,
    pub(super) span_us: (u64, u64),
    /// For each replica, its copies with the times and events from which it held them, oldest first.
    pub(super) copies: Vec<Vec<(u64, EventId, Held)>>,
    /// The messages that had not ended before the span, in the order of their sending.
    pub(super) transfers: Vec<Transfer<'a>>,
    /// The requests that had not returned before the span, oldest first.
    pub(super) requests: Vec<Request<'a>>,
}

/// A message from its sending to its end.
pub(super) struct Transfer<'a> {
    pub(super) id: EventId,
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    pub(super) content: &'a Content,
    pub(super) sent_us: u64,
    /// In flight: the time at which it is due. A message that waits is always halfway.
    pub(super) end_us: u64,
    pub(super) is_delivered: bool,
    /// Also true in flight, if it will be lost.
    pub(super) is_lost: bool,
}

/// A request, with the replica and the time at which the picture shows it.
pub(super) struct Request<'a> {
    pub(super) operation: &'a Operation<Asked, Response>,
    pub(super) replica: NodeId,
    pub(super) at_us: u64,
    /// Its first message to that replica.
    pub(super) message: Option<EventId>,
    /// True if it was lost on its way to the coordinator.
    pub(super) is_lost: bool,
}

impl Request<'_> {
    pub(super) fn id(&self) -> OpId {
        self.operation.op
    }

    pub(super) fn is_write(&self) -> bool {
        !self.operation.request.op.is_read()
    }

    /// The value that a write to a register stores.
    pub(super) fn value(&self) -> Option<u64> {
        self.operation.request.op.numbers().next()
    }

    pub(super) fn returned_us(&self) -> Option<u64> {
        self.operation.returned.as_ref().map(|(at_us, ..)| *at_us)
    }

    /// The answer, if the request was served.
    pub(super) fn response(&self) -> Option<&Response> {
        if let Some((.., Outcome::Ok(response))) = &self.operation.returned { Some(response) } else { None }
    }
}

impl Transfer<'_> {
    /// The replica at one end of a client's message. Clients have the higher numbers.
    pub(super) fn replica(&self) -> NodeId {
        self.from.min(self.to)
    }

    /// The request that the message is part of.
    pub(super) fn request(&self) -> Option<OpId> {
        match self.content {
            Content::Call(id) | Content::Phase(id, _) => Some(*id),
            Content::Copy(_) => None,
        }
    }
}

/// The requests whose writes a value consists of.
pub(super) fn writes(value: Option<&Value>) -> Vec<OpId> {
    match value {
        Some(Value::Ap(object)) => object.versions.iter().map(|version| version.op).collect(),
        Some(Value::Cp(tagged)) => vec![OpId { client: tagged.tag.writer, n: tagged.tag.request }],
        None => Vec::new(),
    }
}

/// Whether two copies differ at most in what they know about replaced writes.
pub(super) fn is_same(a: Option<&Value>, b: Option<&Value>) -> bool {
    match (a, b) {
        (Some(Value::Ap(a)), Some(Value::Ap(b))) => a.versions == b.versions,
        _ => a == b,
    }
}

impl<'a> Record<'a> {
    pub(super) fn read(live: &'a CheckedWorld<Store>, span_us: (u64, u64)) -> Record<'a> {
        let (history, complete_from_us) = (live.world().history(), live.checks().journal.complete_from_us);
        let end = history.invoked_before(span_us.1.saturating_add(1));
        let key = history
            .operations()
            .get(end.saturating_sub(1))
            .map_or(keys::first_of(live.world().plan()), |operation| operation.request.key);
        let mut record = Record { key, span_us, copies: Vec::new(), transfers: Vec::new(), requests: Vec::new() };
        record.read_journal(live);
        let recent = (end.saturating_sub(REQUESTS_MAX)..end).map(|index| &history.operations()[index]);
        let is_visible = |operation: &&Operation<Asked, Response>| {
            let has_ended = operation.returned.as_ref().is_some_and(|(at_us, ..)| *at_us < span_us.0);
            operation.request.key == key && operation.invoked.0 >= complete_from_us && !has_ended
        };
        record.requests = recent.filter(is_visible).filter_map(|operation| record.request(live, operation)).collect();
        let is_current = |transfer: &Transfer<'_>| transfer.end_us >= span_us.0 && transfer.sent_us <= span_us.1;
        record.transfers.retain(is_current);
        record
    }

    fn read_journal(&mut self, live: &'a CheckedWorld<Store>) {
        let (world, journal, now_us) = (live.world(), &live.checks().journal, live.world().kernel().now_us());
        self.copies = vec![Vec::new(); world.deployment().config().replicas.into()];
        let mut open = BTreeMap::new();
        for entry in journal.entries() {
            match &entry.fact {
                Fact::Started(node) if node.index() < self.copies.len() => {
                    self.copies[node.index()].push((entry.at_us, entry.event, Held::default()));
                }
                Fact::Holds(node, key, held) if *key == self.key => {
                    self.copies[node.index()].push((entry.at_us, entry.event, held.clone()))
                }
                Fact::Sent(sent) if sent.key == self.key && !open.contains_key(&sent.id) => {
                    open.insert(sent.id, self.transfers.len());
                    let (id, content, sent_us, end_us) = (sent.id, &sent.content, entry.at_us, 2 * now_us - entry.at_us + 1);
                    let (from, to) = (id.place().node(), id.place().to());
                    self.transfers.push(Transfer { id, from, to, content, sent_us, end_us, is_delivered: false, is_lost: false });
                }
                Fact::Ended(id, is_delivered) => {
                    if let Some(transfer) = open.get(id).map(|index| &mut self.transfers[*index]) {
                        (transfer.end_us, transfer.is_delivered, transfer.is_lost) = (entry.at_us, *is_delivered, !*is_delivered);
                    }
                }
                _ => {}
            }
        }
        for (_, flight) in world.kernel().flights().filter(|(_, flight)| !flight.held && !flight.queued) {
            if let Some(transfer) = open.get(&flight.id).map(|index| &mut self.transfers[*index]) {
                (transfer.end_us, transfer.is_lost) = (flight.due_us, flight.lost.is_some());
            }
        }
        for (copies, node) in self.copies.iter_mut().zip(0..).filter(|(copies, _)| copies.is_empty()) {
            copies.push((journal.complete_from_us, EventId::NONE, held(world.core(NodeId(node)), self.key)));
        }
    }

    /// An AP request is shown where it reaches its coordinator, and not while it is on its way there.
    fn request(&self, live: &CheckedWorld<Store>, operation: &'a Operation<Asked, Response>) -> Option<Request<'a>> {
        let own = self.transfers.iter().filter(|transfer| transfer.request() == Some(operation.op));
        let at = |replica, at_us, message| Request { operation, replica, at_us, message, is_lost: false };
        let calls = own.clone().filter(|transfer| matches!(transfer.content, Content::Call(_)));
        if let Some(first) = calls.clone().next() {
            return match calls.clone().find(|call| call.is_delivered) {
                Some(call) => Some(at(call.to, call.end_us, Some(call.id))),
                None => (first.is_lost || operation.returned.is_some())
                    .then(|| Request { is_lost: first.is_lost, ..at(first.to, first.sent_us, Some(first.id)) }),
            };
        }
        let store = live.world().deployment();
        let nearest = NodeId((operation.op.client.0 - store.config().replicas) % store.config().replicas);
        let replica = if store.continents { None } else { partner(operation, own.clone(), nearest) }.unwrap_or(nearest);
        Some(at(replica, operation.invoked.0, own.clone().find(|transfer| transfer.to == replica).map(|transfer| transfer.id)))
    }

    /// A replica's value just before and just after the events of a time.
    pub(super) fn around(&self, replica: NodeId, at_us: u64) -> [Option<&Value>; 2] {
        let copies = &self.copies[replica.index()];
        let counts = [copies.partition_point(|(us, ..)| *us < at_us), copies.partition_point(|(us, ..)| *us <= at_us)];
        counts.map(|count| copies[count.checked_sub(1)?].2.value.as_ref())
    }
}

/// A CP client talks to all replicas. Its read is shown at one that reported the result, and its write at one that it reached.
fn partner<'t>(
    operation: &Operation<Asked, Response>,
    own: impl Iterator<Item = &'t Transfer<'t>>,
    nearest: NodeId,
) -> Option<NodeId> {
    let is_decisive = |transfer: &&Transfer<'_>| match (transfer.content, &operation.returned) {
        (Content::Phase(_, Body::QueryOk(found)), Some((.., Outcome::Ok(Response::Values(values))))) => {
            found.value == values.first().copied()
        }
        (Content::Phase(_, Body::Update(_)), _) => !operation.request.op.is_read(),
        _ => false,
    };
    let is_in_time = |transfer: &&Transfer<'_>| operation.returned.as_ref().is_none_or(|(at_us, ..)| transfer.end_us <= *at_us);
    let decisive = own.filter(|transfer| transfer.is_delivered).filter(is_in_time).filter(is_decisive);
    decisive.min_by_key(|transfer| (transfer.replica() != nearest, transfer.end_us)).map(Transfer::replica)
}
