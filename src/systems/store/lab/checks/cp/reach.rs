//! A client is served if it reaches a majority, and only then. Both checks watch the network, not the client's own count.

use super::{Operation, PropertyId, Violations, notes, replicas};
use crate::checks::AnyStore;
use netsplit_base::{Encoder, NodeId, NodeMap, Note, OpId};
use netsplit_replicated::quorum::majority;
use netsplit_sim::World;
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::{Boot, Event, EventKind};
use std::collections::BTreeSet;

/// A client's connection to a replica. Moments are counted in the client's requests: those with lower ids had begun.
#[derive(Clone, Copy, Debug, Default)]
struct Connection {
    /// The last reply.
    heard: u32,
    /// The last lost message or restart of the replica.
    disturbed: u32,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Reach {
    /// By client: the number of its requests, and its connections by replica.
    clients: NodeMap<(u32, Vec<Connection>)>,
    /// The replicas that have started with an emptied or damaged disk.
    lost_records: BTreeSet<NodeId>,
}

impl Reach {
    pub(super) fn observe(&mut self, event: &Event, world: &World<impl AnyStore>) {
        match (event.kind, event.node()) {
            (EventKind::Invoked, Some(client)) => {
                let unused = || (0, vec![Connection::default(); world.plan().cluster.servers.into()]);
                self.clients.entry(client).or_insert_with(unused).0 += 1;
            }
            (EventKind::Delivered, Some(client)) => self.mark(client, event.peer, |connection| &mut connection.heard),
            (EventKind::Lost, _) => {
                let (from, to) = (event.item.place().node(), event.peer);
                self.mark(from.max(to), from.min(to), |connection| &mut connection.disturbed);
            }
            (EventKind::Started, Some(replica)) => {
                let (_, damaged, _) = world.hosts()[replica.index()].disk.counts();
                if event.boot() == Some(Boot::EmptyDisk) || damaged > 0 {
                    self.lost_records.insert(replica);
                }
                for (_, (now, connections)) in self.clients.iter_mut() {
                    if let Some(connection) = connections.get_mut(replica.index()) {
                        connection.disturbed = *now;
                    }
                }
            }
            _ => {}
        }
    }

    fn mark(&mut self, client: NodeId, replica: NodeId, moment: impl Fn(&mut Connection) -> &mut u32) {
        if let Some((now, connections)) = self.clients.get_mut(&client)
            && let Some(connection) = connections.get_mut(replica.index())
        {
            *moment(connection) = *now;
        }
    }

    fn connections(&self, client: NodeId) -> &[Connection] {
        self.clients.get(&client).map_or(&[], |(_, connections)| connections)
    }

    pub(super) fn on_served(
        &self,
        operation: &Operation,
        event: &Event,
        world: &World<impl AnyStore>,
        violations: &mut Violations,
    ) {
        let OpId { client, n } = operation.op;
        let heard = self.connections(client).iter().filter(|connection| connection.heard > n).count();
        if heard < majority(world.plan().cluster.servers) {
            let args = [event.at_us, client.0.into(), heard as u64, world.plan().cluster.servers.into()];
            let note = Note::new(&notes::MINORITY_VIOLATED, args);
            violations.at(PropertyId::MinorityRefuses, event, note, &[operation.invoked.1], &[client]);
        }
    }

    /// A replica excuses a timeout if it was down or has lost records, if a message was lost, or if a message or a disk write is
    /// still on its way.
    pub(super) fn on_timeout(
        &self,
        operation: &Operation,
        event: &Event,
        world: &World<impl AnyStore>,
        violations: &mut Violations,
    ) {
        let OpId { client, n } = operation.op;
        let idle = |id: NodeId| world.process(id) == Process::Running && world.hosts()[id.index()].disk.head().is_none();
        let mut connected: Vec<NodeId> = replicas(world)
            .zip(self.connections(client))
            .filter(|((id, _), connection)| connection.disturbed <= n && !self.lost_records.contains(id) && idle(*id))
            .map(|((id, _), _)| id)
            .collect();
        let mut flights = world.kernel().flights();
        while connected.len() >= majority(world.plan().cluster.servers) {
            let Some((_, flight)) = flights.next() else {
                let args = [event.at_us, client.0.into(), connected.len() as u64, world.plan().cluster.servers.into()];
                let note = Note::new(&notes::MAJORITY_VIOLATED, args);
                connected.insert(0, client);
                return violations.at(PropertyId::MajorityServes, event, note, &[operation.invoked.1], &connected);
            };
            let ends = [flight.envelope.from, flight.envelope.to];
            if ends.contains(&client) {
                connected.retain(|id| !ends.contains(id));
            }
        }
    }

    /// Moments before a client's oldest open request no longer matter.
    pub(super) fn encode_state(&self, world: &World<impl AnyStore>, to: &mut Encoder) {
        to.list(self.lost_records.iter());
        // A search's world omits a message that will be lost, but its loss will excuse a timeout.
        let doomed = world.kernel().flights().filter(|(_, flight)| flight.lost.is_some());
        to.unordered(doomed, |to, (_, flight)| to.put(&(flight.envelope.from, flight.envelope.to)));
        let latest = self.clients.keys().flat_map(|client| world.history().latest(*client));
        for oldest in latest.filter(|operation| operation.returned.is_none()) {
            for connection in self.connections(oldest.op.client) {
                to.u32(connection.heard.saturating_sub(oldest.op.n));
                to.u32(connection.disturbed.saturating_sub(oldest.op.n));
            }
        }
    }
}
