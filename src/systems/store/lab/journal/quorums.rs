//! Remembers which replies each client's latest requests counted. They are shown, and decide no verdict.

use crate::checks::AnyStore;
use crate::core::count::{Count, NAMED};
use crate::core::node::Kind;
use netsplit_base::{NodeId, NodeMap, OpId};
use netsplit_node::Outcome;
use netsplit_sim::World;
use netsplit_sim::trace::{Event, Loss};

/// The number of counts that are kept for one client's open requests.
const OPEN_MAX: usize = 8;
/// The kinds of messages that carry a request to a replica.
const CARRIERS: [Kind; 6] = [Kind::Query, Kind::Update, Kind::Read, Kind::Write, Kind::Fetch, Kind::Replicate];

/// The quorums of all clients. A large cluster has none, because no view would show them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Quorums {
    clients: NodeMap<Client>,
    /// The numbers of invocations and returns taken from the history.
    invoked: usize,
    returns: usize,
    writes: u64,
}

#[derive(Clone, Debug, Default)]
struct Client {
    /// Oldest first. After a failover, a request has several.
    open: Vec<Counted>,
    /// The count of the request that returned last.
    returned: Option<Counted>,
    stopped: Option<Stopped>,
}

/// A count with the node that made it and its time in microseconds.
#[derive(Clone, Copy, Debug)]
struct Counted {
    count: Count,
    by: NodeId,
    at_us: u64,
}

/// A message of a client or its coordinator that a cut link has stopped.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Stopped {
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
    pub(crate) at_us: u64,
}

impl Quorums {
    pub(crate) fn step(&mut self, event: &Event, world: &World<impl AnyStore>) {
        if world.plan().cluster.nodes() > NAMED {
            return;
        }
        if let Some(by) = event.node().filter(|_| event.kind.is_step()) {
            for &count in world.core(by).counts() {
                let open = &mut self.clients.entry(count.op.client).or_default().open;
                open.retain(|earlier| (earlier.count.op, earlier.by) != (count.op, by));
                open.push(Counted { count, by, at_us: event.at_us });
                open.drain(..open.len().saturating_sub(OPEN_MAX));
            }
        } else if event.loss() == Some(Loss::Cut) {
            self.note_loss(event, world.deployment().config().timeout_us);
        }
        let history = world.history();
        while let Some(operation) = history.operations().get(self.invoked) {
            self.invoked += 1;
            self.writes += u64::from(!operation.request.op.is_read());
            self.clients.entry(operation.op.client).or_default();
        }
        while let Some(&place) = history.returns().get(self.returns) {
            self.returns += 1;
            let operation = &history.operations()[place as usize];
            let is_served = matches!(operation.returned, Some((.., Outcome::Ok(_))));
            let client = self.clients.entry(operation.op.client).or_default();
            // Of two coordinators, the one that answered counts. A forwarded answer comes from neither.
            let rank = |it: &Counted| (is_served && it.count.is_complete(), is_served && it.by == event.peer);
            client.returned = client.open.extract_if(.., |it| it.count.op == operation.op).max_by_key(rank);
        }
    }

    fn note_loss(&mut self, event: &Event, timeout_us: u64) {
        if !Kind::of(event.sub).is_some_and(|kind| CARRIERS.contains(&kind)) {
            return;
        }
        let stopped = Stopped { from: event.item.place().node(), to: event.peer, at_us: event.at_us };
        let coordinates = |it: &Counted| it.by == stopped.from && event.at_us - it.at_us <= timeout_us;
        for (id, client) in self.clients.iter_mut() {
            if *id == stopped.from || client.open.last().or(client.returned.as_ref()).is_some_and(coordinates) {
                client.stopped = Some(stopped);
            }
        }
    }

    /// The count of an open request, or of the one that its client finished last.
    pub(crate) fn count(&self, op: OpId) -> Option<Count> {
        let client = self.clients.get(&op.client)?;
        client.returned.iter().chain(client.open.iter().rev()).map(|it| it.count).find(|count| count.op == op)
    }

    /// The latest message on a client's behalf that a cut has stopped.
    pub(crate) fn stopped(&self, client: NodeId) -> Option<Stopped> {
        self.clients.get(&client)?.stopped
    }

    /// The number of writes that have begun.
    pub(crate) fn writes(&self) -> u64 {
        self.writes
    }
}
