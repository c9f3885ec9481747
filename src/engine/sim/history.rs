//! The history: client requests and their outcomes, in order of invocation.
//!
//! Three outcomes, never two. After *unknown* the client continues under a new process id, so that no process ever has two
//! operations open and an open one stays open to the end.

use netsplit_base::{Chunked, Encoder, EventId, NodeId, OpId};
use netsplit_node::Outcome;

/// The outcome label of an operation that has not returned.
pub const PENDING: &str = "pending";

/// One operation.
#[derive(Clone, Debug)]
pub struct Operation<Q, A> {
    /// The client and its operation number.
    pub op: OpId,
    /// The process under which it was invoked.
    pub process: u32,
    /// The operation to perform.
    pub request: Q,
    /// Invocation time in microseconds, and the event.
    pub invoked: (u64, EventId),
    /// Return time, event and outcome; `None` while pending.
    pub returned: Option<(u64, EventId, Outcome<A>)>,
}

/// All operations of a run.
#[derive(Clone, Debug)]
pub struct History<Q, A> {
    operations: Chunked<Operation<Q, A>>,
    /// By client: operations invoked, the current process, and places of those still open.
    clients: Vec<Client>,
    first_client: u16,
    /// Operations that have returned, by [`Outcome::number`].
    returned: [usize; 3],
    returns: Chunked<u32, 256>,
}

#[derive(Clone, Debug)]
struct Client {
    invoked: u32,
    process: u32,
    open: Vec<(u32, usize)>,
    /// The place of the operation that returned last.
    returned: Option<usize>,
}

impl<Q: Clone, A: Clone> History<Q, A> {
    /// An empty history for clients `first_client..first_client + clients`.
    pub fn new(first_client: u16, clients: u16) -> History<Q, A> {
        let client = |n| Client { invoked: 0, process: u32::from(n), open: Vec::new(), returned: None };
        History {
            operations: Chunked::new(),
            clients: (0..clients).map(client).collect(),
            first_client,
            returned: [0; 3],
            returns: Chunked::new(),
        }
    }

    /// Appends the number of each client's next operation, which its messages will carry.
    pub(super) fn encode_next_numbers(&self, to: &mut Encoder) {
        self.clients.iter().for_each(|client| to.u32(client.invoked));
    }

    /// Records an invocation and names it. `None` if the node is no client.
    pub fn invoke(&mut self, client: NodeId, request: Q, at_us: u64, event: EventId) -> Option<OpId> {
        let place = self.operations.len();
        let entry = self.clients.get_mut(client.0.checked_sub(self.first_client)? as usize)?;
        let op = OpId { client, n: entry.invoked };
        entry.invoked += 1;
        entry.open.push((op.n, place));
        let process = entry.process;
        self.operations.push(Operation { op, process, request, invoked: (at_us, event), returned: None });
        Some(op)
    }

    /// Records an outcome. False if the operation is not open: an answer that comes twice changes nothing.
    pub fn complete(&mut self, op: OpId, outcome: Outcome<A>, at_us: u64, event: EventId) -> bool {
        let clients = self.clients.len() as u32;
        let index = op.client.0.wrapping_sub(self.first_client) as usize;
        let Some(entry) = self.clients.get_mut(index) else { return false };
        // During an outage, a full queue fails the newest request.
        let Some(open) = entry.open.iter().rposition(|(n, _)| *n == op.n) else { return false };
        let (_, place) = entry.open.swap_remove(open);
        entry.returned = Some(place);
        if matches!(outcome, Outcome::Unknown) {
            entry.process += clients;
        }
        self.returned[outcome.number()] += 1;
        self.returns.push(place as u32);
        if let Some(operation) = self.operations.get_mut(place) {
            operation.returned = Some((at_us, event, outcome));
        }
        true
    }

    /// The client forgets its open operations: they are *unknown* from now on.
    pub fn abandon(&mut self, client: NodeId, at_us: u64, event: EventId) {
        let index = client.0.wrapping_sub(self.first_client) as usize;
        let open = self.clients.get(index).map(|entry| entry.open.clone()).unwrap_or_default();
        for (n, _) in open {
            self.complete(OpId { client, n }, Outcome::Unknown, at_us, event);
        }
    }

    /// Whether a node is a client without an open operation.
    pub(super) fn is_idle(&self, node: NodeId) -> bool {
        self.clients.get(node.0.wrapping_sub(self.first_client) as usize).is_some_and(|client| client.open.is_empty())
    }

    /// The operation of a client that returned last, then its oldest open one.
    pub fn latest(&self, client: NodeId) -> impl Iterator<Item = &Operation<Q, A>> {
        let entry = self.clients.get(client.0.wrapping_sub(self.first_client) as usize);
        let places = entry.map(|entry| [entry.returned, entry.open.iter().map(|(_, place)| *place).min()]);
        places.into_iter().flatten().filter_map(|place| self.operations.get(place?))
    }

    /// All operations, in order of invocation.
    pub fn operations(&self) -> &Chunked<Operation<Q, A>> {
        &self.operations
    }

    /// An operation that was invoked before this time. The search goes back from there.
    pub fn find_before(&self, op: OpId, at_us: u64) -> Option<&Operation<Q, A>> {
        let earlier = (0..self.invoked_before(at_us)).rev().map(|place| &self.operations[place]);
        let mut own = earlier.filter(|operation| operation.op.client == op.client);
        own.find(|operation| operation.op.n <= op.n).filter(|operation| operation.op == op)
    }

    /// The operations invoked at exactly this time.
    pub fn invoked_at(&self, at_us: u64) -> impl Iterator<Item = &Operation<Q, A>> {
        self.operations.iter_from(self.invoked_before(at_us)).take_while(move |operation| operation.invoked.0 == at_us)
    }

    /// The number of operations invoked before this time.
    pub fn invoked_before(&self, at_us: u64) -> usize {
        let (mut low, mut high) = (0, self.operations.len());
        while low < high {
            let middle = low.midpoint(high);
            if self.operations[middle].invoked.0 < at_us { low = middle + 1 } else { high = middle }
        }
        low
    }

    /// The places of the operations that have returned, in the order in which they did.
    pub fn returns(&self) -> &Chunked<u32, 256> {
        &self.returns
    }

    /// How many operations have this outcome, by its name; [`PENDING`] is the name of having none yet.
    pub fn count(&self, outcome: &str) -> usize {
        match Outcome::<A>::NAMES.iter().position(|name| *name == outcome) {
            Some(number) => self.returned[number],
            None if outcome == PENDING => self.operations.len() - self.returned.iter().sum::<usize>(),
            None => 0,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn operations_are_counted_by_outcome() {
        let (client, other) = (NodeId(3), NodeId(4));
        let mut history: History<u8, u8> = History::new(3, 2);
        let ops: Vec<OpId> = (0..5).map(|n| history.invoke(client, n, 0, EventId::NONE).unwrap()).collect();
        history.invoke(other, 9, 0, EventId::NONE);
        let counts = |history: &History<u8, u8>| ["ok", "fail", "unknown", PENDING, "lost"].map(|name| history.count(name));
        assert_eq!(counts(&history), [0, 0, 0, 6, 0]);
        history.complete(ops[0], Outcome::Ok(1), 1, EventId::NONE);
        history.complete(ops[1], Outcome::Fail, 1, EventId::NONE);
        assert!(!history.complete(ops[1], Outcome::Ok(2), 2, EventId::NONE), "it has returned");
        assert_eq!(counts(&history), [1, 1, 0, 4, 0]);
        history.abandon(client, 3, EventId::NONE);
        assert_eq!(counts(&history), [1, 1, 3, 1, 0]);
    }
}
