//! The messages and the time that a run spends on its decisions. A decision is a request that a client got served, so the figures
//! mean the same in every system.

use super::inspect::OperationView;
use super::run::Run;
use netsplit_base::chunked::Chunked;
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, NodeId};
use netsplit_sim::plan::Cluster;
use netsplit_sim::trace::{Event, EventKind};

/// The totals of one run, kept up to date event by event.
#[derive(Clone, Debug)]
pub struct Cost {
    cluster: Cluster,
    pub decisions: u64,
    /// The messages from server to server that were delivered or lost. Copies that the network made do not count.
    pub messages: u64,
    /// Those of them whose chain of causes reaches a client's message, and not a timer or a start.
    pub for_requests: u64,
    /// The same by the number of their kind.
    pub by_kind: Vec<u64>,
    /// For each of the first 64 servers, a bit for each lower server with which it has exchanged such a message.
    peers: Vec<u64>,
    /// The sum of all requests' latencies, whatever their outcome, without the time in their clients' queues.
    pub waited_us: u64,
    /// By server and number of its event: whether a client's message caused that event.
    is_for_request: Vec<Chunked<bool, 512>>,
    clients: Vec<Client>,
    returns_seen: usize,
}

#[derive(Clone, Debug, Default)]
struct Client {
    /// The open requests that were not seen to leave at once: the event that invoked each, and its number.
    queued: Vec<(EventId, u32)>,
    /// When the client's latest request returned.
    free_since_us: u64,
}

impl Cost {
    pub(crate) fn new(cluster: Cluster) -> Cost {
        Cost {
            cluster,
            decisions: 0,
            messages: 0,
            for_requests: 0,
            by_kind: Vec::new(),
            peers: vec![0; cluster.servers.min(64).into()],
            waited_us: 0,
            is_for_request: vec![Chunked::new(); cluster.servers.into()],
            clients: vec![Client::default(); cluster.clients.into()],
            returns_seen: 0,
        }
    }

    /// Counts the next event of `run`.
    pub(crate) fn record(&mut self, event: &Event, run: &dyn Run) {
        let is_for_request = match event.kind {
            EventKind::Delivered if self.cluster.is_client(event.peer) => true,
            EventKind::Delivered | EventKind::Lost | EventKind::Persisted | EventKind::WriteFailed => {
                self.follows_request(event.cause)
            }
            _ => false,
        };
        if let Some(events) = event.node().and_then(|node| self.is_for_request.get_mut(node.index())) {
            events.push(is_for_request);
        }
        if matches!(event.kind, EventKind::Delivered | EventKind::Lost) && self.is_between_servers(event.item) {
            self.messages += 1;
            if is_for_request {
                self.record_message(event);
            }
        }
        self.record_queue(event, run);
        while let Some(operation) = run.returned(self.returns_seen) {
            self.returns_seen += 1;
            self.record_return(&operation);
        }
    }

    fn record_message(&mut self, event: &Event) {
        let (kind, from, to) = (usize::from(event.sub), event.item.place().node(), event.item.place().to());
        self.for_requests += 1;
        self.by_kind.resize(self.by_kind.len().max(kind + 1), 0);
        self.by_kind[kind] += 1;
        if let Some(peers) = self.peers.get_mut(from.max(to).index()) {
            *peers |= 1 << from.min(to).0;
        }
    }

    /// The pairs of servers that have exchanged a message for a request.
    pub fn links(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        let pairs = (0..self.peers.len() as u16).flat_map(|high| (0..high).map(move |low| (NodeId(low), NodeId(high))));
        pairs.filter(|(low, high)| self.peers[high.index()] & (1 << low.0) != 0)
    }

    fn follows_request(&self, cause: EventId) -> bool {
        let at_node = cause.some().filter(|cause| cause.place().kind() == PlaceKind::Node);
        at_node.and_then(|cause| self.is_for_request.get(cause.place().node().index())?.get(cause.n() as usize)) == Some(&true)
    }

    fn is_between_servers(&self, message: EventId) -> bool {
        let link = message.place();
        link.kind() == PlaceKind::Link && !self.cluster.is_client(link.node()) && !self.cluster.is_client(link.to())
    }

    fn client(&mut self, node: NodeId) -> Option<&mut Client> {
        self.clients.get_mut(node.index().checked_sub(self.cluster.servers.into())?)
    }

    /// A request waits in its client's queue unless its invocation causes a message.
    fn record_queue(&mut self, event: &Event, run: &dyn Run) {
        match event.kind {
            EventKind::Invoked => {
                if let Some(operation) = run.operations(1).pop().filter(|operation| Some(operation.client) == event.node())
                    && let Some(client) = self.client(operation.client)
                {
                    client.queued.push((event.id, operation.n));
                }
            }
            EventKind::Delivered | EventKind::Lost => {
                if let Some(client) = self.client(event.item.place().node()) {
                    client.queued.retain(|(invocation, _)| *invocation != event.cause);
                }
            }
            _ => {}
        }
    }

    fn record_return(&mut self, operation: &OperationView) {
        let (Some(client), Some(returned_us)) = (self.client(operation.client), operation.returned_us) else { return };
        let was_queued = client.queued.extract_if(.., |(_, n)| *n == operation.n).count() > 0;
        let turn_us = if was_queued { operation.invoked_us.max(client.free_since_us) } else { operation.invoked_us };
        // A request that is refused on the spot never had its turn.
        if returned_us > operation.invoked_us {
            client.free_since_us = returned_us;
        }
        self.decisions += u64::from(operation.outcome == "ok");
        // A queued request that fails was never sent.
        if !(was_queued && operation.outcome == "fail") {
            self.waited_us += returned_us - turn_us;
        }
    }
}
