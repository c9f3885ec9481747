//! Counts the calls that have reached a paused or slow server, but not yet its queue.

use crate::core::message::Message;
use crate::core::role::Role;
use netsplit_base::{EventId, NodeId, sorted};
use netsplit_sim::{Deployment, World};

/// A count that can be kept up without reading the waiting calls again, until the server takes a step or an action interferes.
#[derive(Clone, Debug, Default)]
pub(super) struct Backlog {
    pub(super) arrived: u32,
    /// The slots of the calls that are still on their way.
    approaching: Vec<u32>,
}

impl Backlog {
    pub(super) fn of<D: Deployment<Node = Role>>(world: &World<D>, server: NodeId) -> Backlog {
        let mut backlog = Backlog::default();
        for (slot, _) in world.kernel().flights() {
            backlog.add(slot, world, server);
        }
        backlog
    }

    /// Notes the messages of the last step.
    pub(super) fn watch<D: Deployment>(&mut self, event: EventId, world: &World<D>) {
        for &slot in world.launched() {
            if world.kernel().flight(slot).is_some_and(|flight| flight.cause == event) {
                self.approaching.push(slot);
            }
        }
    }

    /// Counts the calls that have arrived since the last count.
    pub(super) fn update<D: Deployment<Node = Role>>(&mut self, world: &World<D>, server: NodeId) {
        // A slot is listed once for each use.
        for slot in sorted::distinct(std::mem::take(&mut self.approaching)) {
            self.add(slot, world, server);
        }
    }

    fn add<D: Deployment<Node = Role>>(&mut self, slot: u32, world: &World<D>, server: NodeId) {
        let Some(flight) = world.kernel().flight(slot) else { return };
        if flight.envelope.to != server || flight.held || !matches!(world.payload(slot), Some(Message::Call(_))) {
            return;
        }
        if flight.queued || flight.due_us < world.kernel().now_us() {
            self.arrived += 1;
        } else {
            self.approaching.push(slot);
        }
    }
}
