//! The order in which honest replicas execute, compared with each other and with what clients asked and accepted.

use super::{PropertyId, ViolationSink, notes};
use crate::byzantine::core::request::{RequestId, SignedRequest};
use crate::byzantine::core::signature::Digest;
use netsplit_base::chunked::Chunked;
use netsplit_base::{EventId, NodeId, Note, OpId, encode_fields};
use netsplit_replicated::kv::KvResult;
use netsplit_replicated::machine::Op;

/// A digest with the honest replica that had it first, and the event.
#[derive(Clone, Copy, Debug)]
struct First {
    digest: Digest,
    by: (NodeId, EventId),
}

encode_fields!(First { digest; skip by });

/// One position of the order.
#[derive(Clone, Debug, Default)]
struct Position {
    content: Option<First>,
    state: Option<First>,
}

encode_fields!(Position { content, state });

#[derive(Clone, Debug, Default)]
struct Client {
    /// The operations, by number.
    requested: Chunked<Op>,
    /// The number of the last request that took effect in the order.
    last_effect: Option<u32>,
    /// The results that honest replicas have computed for the latest request that they executed.
    results: Vec<(u32, KvResult)>,
    /// The results that it has accepted for later requests, oldest first.
    unjudged: Vec<Accepted>,
}

encode_fields!(Client { requested, last_effect, results, unjudged });

/// A result that a client has accepted before any honest replica executed the request.
#[derive(Clone, Debug)]
struct Accepted {
    n: u32,
    result: KvResult,
    by: (NodeId, EventId),
}

encode_fields!(Accepted { n, result; skip by });

#[derive(Clone, Debug)]
pub(crate) struct Execution {
    /// By number. Position 0 is the empty prefix.
    positions: Chunked<Position>,
    /// By replica: the last position that it has executed.
    reached: Vec<u64>,
    clients: Vec<Client>,
}

encode_fields!(Execution { positions, reached, clients });

impl Execution {
    pub(super) fn new(replicas: u16, clients: u16) -> Execution {
        Execution {
            positions: Chunked::new(),
            reached: vec![0; replicas.into()],
            clients: vec![Client::default(); clients.into()],
        }
    }

    fn id(&self, op: OpId) -> RequestId {
        RequestId { client: op.client.0 - self.reached.len() as u16, n: op.n }
    }

    pub(super) fn request(&mut self, id: OpId, op: Op) {
        let client = usize::from(self.id(id).client);
        self.clients[client].requested.push(op);
    }

    /// The operation of a request; `None` if no client has made it.
    pub(crate) fn operation(&self, id: RequestId) -> Option<&Op> {
        self.clients.get(usize::from(id.client))?.requested.get(id.n as usize)
    }

    /// Records a digest unless the position has one, and returns the earlier one.
    fn record(
        &mut self,
        number: u64,
        part: fn(&mut Position) -> &mut Option<First>,
        digest: Digest,
        sink: &ViolationSink<'_>,
    ) -> Option<First> {
        self.reached[sink.node.index()] = number;
        self.positions.extend((self.positions.len()..=number as usize).map(|_| Position::default()));
        let first = part(self.positions.get_mut(number as usize)?);
        let earlier = *first;
        first.get_or_insert(First { digest, by: (sink.node, sink.event.id) });
        earlier
    }

    pub(super) fn execute(
        &mut self,
        number: u64,
        digest: Digest,
        effect: Option<&(SignedRequest, KvResult)>,
        sink: &mut ViolationSink<'_>,
    ) {
        let (node, expected) = (u64::from(sink.node.0), self.reached[sink.node.index()] + 1);
        if number != expected {
            sink.report(PropertyId::SameOrder, &notes::SKIPS_POSITION, [node, number, expected], None);
        }
        let earlier = self.record(number, |position| &mut position.content, digest, sink);
        if let Some(First { digest: other, by }) = earlier.filter(|first| first.digest != digest) {
            if other.request == digest.request {
                sink.report(PropertyId::SameOrder, &notes::BLOCKS_DIFFER, [node, number, by.0.0.into()], Some(by));
            } else {
                sink.report(
                    PropertyId::SameOrder,
                    &notes::ORDERS_DIFFER,
                    [digest.word(), node, other.word(), by.0.0.into()],
                    Some(by),
                );
            }
        }
        if let Some((request, result)) = effect {
            self.take_effect(request, result, earlier.is_none(), sink);
        }
    }

    fn take_effect(&mut self, request: &SignedRequest, result: &KvResult, is_first: bool, sink: &mut ViolationSink<'_>) {
        let (id, node) = (request.id(), sink.node.0.into());
        let has_asked = |client: &&mut Client| client.requested.get(id.n as usize) == Some(&Op::Kv(request.op()));
        let Some(client) = self.clients.get_mut(usize::from(id.client)).filter(has_asked) else {
            return sink.report(PropertyId::RequestedOnce, &notes::NOT_REQUESTED, [node], None);
        };
        // Once the orders differ, the first executions no longer form one order.
        if is_first && client.last_effect.replace(id.n) >= Some(id.n) && !sink.violations.has(PropertyId::SameOrder) {
            sink.report(PropertyId::RequestedOnce, &notes::EXECUTED_AGAIN, [node, id.word()], None);
        }
        // An earlier request can no longer take effect, so no result is true for it.
        for Accepted { n, result: accepted, by } in client.unjudged.extract_if(.., |accepted| accepted.n <= id.n) {
            if (n, &accepted) != (id.n, result) {
                let args = [node, by.0.0.into(), RequestId { n, ..id }.word()];
                sink.report(PropertyId::TrueReplies, &notes::REPLY_PROVES_FALSE, args, Some(by));
            }
        }
        client.results.retain(|(n, _)| *n >= id.n);
        if client.results.iter().all(|(n, known)| *n == id.n && known != result) {
            client.results.push((id.n, result.clone()));
        }
    }

    pub(super) fn reach(&mut self, number: u64, state: Digest, sink: &mut ViolationSink<'_>) {
        let earlier = self.record(number, |position| &mut position.state, state, sink);
        if let Some(First { by, .. }) = earlier.filter(|first| first.digest != state) {
            sink.report(PropertyId::SameOrder, &notes::STATES_DIFFER, [sink.node.0.into(), number, by.0.0.into()], Some(by));
        }
    }

    /// Checks a result that a client has accepted, or keeps it for later: a traitor may be the first to tell the truth.
    pub(super) fn accept(&mut self, op: OpId, result: &KvResult, sink: &mut ViolationSink<'_>) {
        let id = self.id(op);
        let client = &mut self.clients[usize::from(id.client)];
        if client.results.iter().all(|(n, _)| *n < id.n) {
            client.unjudged.push(Accepted { n: id.n, result: result.clone(), by: (op.client, sink.event.id) });
        } else if !client.results.contains(&(id.n, result.clone())) {
            sink.report(PropertyId::TrueReplies, &notes::FALSE_REPLY, [op.client.0.into(), id.word()], None);
        }
    }

    /// The reason why an accepted result cannot be judged yet.
    pub(super) fn why_unknown(&self) -> Option<Note> {
        let Accepted { n, by: (client, _), .. } = *self.clients.iter().find_map(|client| client.unjudged.first())?;
        Some(Note::new(&notes::REPLY_UNJUDGED, [client.0.into(), self.id(OpId { client, n }).word()]))
    }
}
