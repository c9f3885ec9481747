//! The items that can come next in a run that is stepped by hand, if no timer may be late or early.

use super::{Deployment, World};
use crate::kernel::Process;
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, NodeId};

impl<D: Deployment> World<D> {
    /// The items that can come next, by id, each with a time at which it can, microseconds.
    ///
    /// A write can come at once, and so can a message unless its link is stalled. A timer can fire when its range begins, and a
    /// planned fault at its time. A client's next request is listed twice: now and at its time. Nothing can overtake an item whose
    /// time ends before that. Only held messages can wait forever.
    pub fn next_items(&self) -> Vec<(EventId, u64)> {
        let (kernel, now_us) = (&self.kernel, self.kernel.now_us());
        let mut items: Vec<(EventId, u64)> = Vec::new();
        let mut limit_us = u64::MAX;
        for (_, flight) in kernel.flights().filter(|(_, flight)| flight.lost.is_none()) {
            let link = (flight.envelope.from, flight.envelope.to);
            if self.process(link.1) == Process::Running && !kernel.links.is_cut(link) {
                items.push((flight.id, kernel.links.unclogged(link, now_us)));
                limit_us = if flight.held { limit_us } else { limit_us.min(flight.due_us) };
            }
        }
        // These come in the order of their times, so the first request of each client is its next one.
        for (due_us, item) in kernel.enabled_beside_messages() {
            let place = item.place();
            let is_asking =
                |(other, _): &(EventId, u64)| other.place().kind() == PlaceKind::Workload && other.place().node() == place.node();
            let earliest_us = match place.kind() {
                PlaceKind::Timer => kernel.timer_earliest_us(place.node(), item.n() as u8),
                PlaceKind::Plan => Some(due_us),
                PlaceKind::Workload if items.iter().any(is_asking) => None,
                PlaceKind::Workload if due_us > now_us => {
                    items.push((item, now_us));
                    Some(due_us)
                }
                _ => Some(now_us),
            };
            items.extend(earliest_us.map(|earliest_us| (item, earliest_us.max(now_us))));
            limit_us = limit_us.min(due_us);
        }
        items.retain(|(_, at_us)| *at_us <= limit_us.max(now_us));
        netsplit_base::sorted::sort_few(&mut items, |a, b| a < b);
        items
    }

    /// The messages that were sent without draws on a channel that loses everything, and are still in flight.
    pub fn certain_losses(&self) -> Vec<EventId> {
        let flights = self.kernel.flights().filter(|(_, flight)| flight.is_certain_loss && flight.lost.is_none());
        flights.map(|(_, flight)| flight.id).collect()
    }

    /// Whether a crash of this node can lose its unsynced writes.
    pub fn can_lose_writes(&self, node: NodeId) -> bool {
        self.hosts.get(node.index()).is_some_and(|host| host.disk.settings().lose_unsynced_ppm > 0)
    }
}
