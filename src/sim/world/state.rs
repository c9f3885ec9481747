//! The world's state as a whole: its canonical encoding, its symmetry, and the memory that a checkpoint needs.

use super::{Deployment, Host, MessageOf, World};
use crate::base::ids::PlaceKind;
use crate::base::{Encoder, EventId, LocalTime, NodeId};
use crate::node::Core;
use crate::sim::kernel::Flight;
use crate::sim::plan::{Action, MessageAct};

impl<D: Deployment> World<D> {
    /// Appends the canonical state: nodes, disks, messages in flight, armed timers, faults, and what remains of the plan. No event
    /// ids. If the cores compare local times, it includes the remaining time of each pending item, and their clock readings
    /// unless they use only durations.
    ///
    /// After [`Action::StopDrawing`], it has what [`World::next_items`] depends on instead:
    /// the ranges of all timers, and no time of a held message. A message that will be lost counts as gone.
    pub fn encode_state(&self, to: &mut Encoder) {
        let is_stepped = self.kernel.is_drawing_suspended();
        to.per_node(self.hosts.len(), |to, node| self.encode_host(node, to));
        let flights = self.kernel.flights().filter(|(_, flight)| !is_stepped || flight.lost.is_none());
        to.unordered(flights, |to, (slot, flight)| self.encode_flight(slot, flight, to));
        self.encode_schedule(to);
        self.history.encode_next_numbers(to);
        // Nodes are renamed only while all links are alike and stay as they are.
        if to.renaming().is_none() {
            self.kernel.links.encode_faults(self.kernel.now_us(), to);
            if is_stepped {
                self.kernel.links.encode_stalls(self.kernel.now_us(), to);
            }
        }
        to.option(self.budgets.as_ref());
        for (node, host) in self.hosts.iter().enumerate() {
            host.traitor.iter().for_each(|traitor| to.put(&(node, &**traitor)));
        }
    }

    /// Appends the part of the state that usually tells a node from its peers: its host, and the kinds of its messages.
    pub(crate) fn encode_signature(&self, node: NodeId, to: &mut Encoder) {
        self.encode_host(node, to);
        let (mut sent, mut awaited) = (0u64, 0u64);
        for (_, flight) in self.kernel.flights().filter(|(_, flight)| flight.lost.is_none()) {
            let weight = 1u64.rotate_left(4 * u32::from(flight.envelope.kind));
            sent = sent.wrapping_add(if flight.envelope.from == node { weight } else { 0 });
            awaited = awaited.wrapping_add(if flight.envelope.to == node { weight } else { 0 });
        }
        to.put(&(sent, awaited));
    }

    /// Whether all that a renaming leaves in place treats these nodes alike in a search: the links, the settings of disks and the
    /// rest of the plan, apart from its requests. Clocks, slowness and disk faults are part of a host and move with it.
    pub(crate) fn treats_alike(&self, nodes: &[NodeId]) -> bool {
        let disk = |node: &NodeId| self.hosts.get(node.index()).map(|host| host.disk.settings());
        self.kernel.is_drawing_suspended()
            && self.kernel.links.are_only_held(self.kernel.now_us())
            && self.kernel.scheduled().iter().all(|(item, _)| item.place().kind() == PlaceKind::Workload)
            && self.hosts.iter().all(|host| host.traitor.is_none())
            && nodes.iter().all(|node| disk(node) == disk(&nodes[0]))
    }

    /// Whether the workload has requests that no client has made yet.
    pub(crate) fn has_requests_to_come(&self) -> bool {
        self.is_looping() || self.kernel.scheduled().iter().any(|(item, _)| item.place().kind() == PlaceKind::Workload)
    }

    /// Whether a node has handled one of the system's own actions.
    pub(crate) fn has_had_system_actions(&self) -> bool {
        self.has_had_system_actions
    }

    /// An estimate of the bytes that a clone does not share: queue, messages, timers, and pointers to shared chunks.
    pub fn memory_bytes(&self) -> usize {
        use std::mem::size_of;
        let hosts = self.hosts.len() * (size_of::<Host<D::Node>>() + 1024);
        let payloads = self.payloads.len() * (size_of::<Option<MessageOf<D>>>() + size_of::<Flight>());
        let chunks: usize = self.hosts.iter().map(|host| host.disk.counts().0 as usize / 64 * 16).sum();
        hosts + payloads + chunks * 2 + self.kernel.memory_bytes()
    }

    fn encode_host(&self, node: NodeId, to: &mut Encoder) {
        let (host, now_us) = (&self.hosts[node.index()], self.kernel.now_us());
        let timed = <D::Node as Core>::COMPARES_LOCAL_TIME;
        to.u8(self.process(node) as u8);
        to.put(&host.core);
        if timed && !<D::Node as Core>::USES_ONLY_DURATIONS {
            let LocalTime { monotonic_us, wall_us } = self.local_time(node);
            to.u64(monotonic_us);
            to.i64(wall_us);
        }
        host.disk.encode_state(to);
        if timed {
            host.disk.pending().for_each(|pending| to.u64(pending.due_us.saturating_sub(now_us)));
        }
        let outbox = host.outbox.iter();
        to.put_by_id(
            outbox.map(|(after, receiver, message)| (after.0.saturating_sub(host.disk.first_pending()), receiver, message)),
        );
        if let Some(state) = self.kernel.node(node) {
            to.i64(state.clock.rate_ppm());
            to.put(&state.slow.map(|slow| (slow.service_us, slow.capacity, slow.waiting)));
        }
        // A second face has timers of its own.
        for timer in 0..self.kernel.timers() * self.faces(node).count() as u8 {
            let armed = self.kernel.timer(node, timer);
            to.bool(armed.is_some());
            let Some(armed) = armed else { continue };
            let left_us = armed.due_us.saturating_sub(now_us);
            if timed {
                // The full span also determines when the timer was set.
                to.put(&(armed.due_us.saturating_sub(armed.set_us), left_us));
            }
            if self.kernel.is_drawing_suspended() {
                to.put(&(self.kernel.timer_earliest_us(node, timer).map(|at_us| at_us.saturating_sub(now_us)), left_us));
            }
        }
    }

    fn encode_flight(&self, slot: u32, flight: &Flight, to: &mut Encoder) {
        to.put(&flight.envelope.from);
        to.put(&flight.envelope.to);
        to.bool(flight.lost.is_some());
        to.bool(flight.held);
        to.bool(flight.queued);
        // A copy cannot be duplicated again.
        to.bool(flight.id.place().kind() == PlaceKind::Link);
        if if self.kernel.is_drawing_suspended() { !flight.held } else { <D::Node as Core>::COMPARES_LOCAL_TIME } {
            to.u64(flight.due_us.saturating_sub(self.kernel.now_us()));
        }
        to.option(self.payload(slot));
        flight.face.into_iter().for_each(|face| to.u8(face as u8));
    }

    /// Appends which message a planned action means by its number: one in flight, or one that is still to be sent.
    fn encode_named(&self, message: EventId, to: &mut Encoder) {
        let place = message.place();
        if place.kind() == PlaceKind::Link {
            to.u32(message.n().saturating_add(1).saturating_sub(self.kernel.links.sends((place.node(), place.to()))));
        }
        to.option(self.kernel.find(message).and_then(|slot| self.payload(slot)));
    }

    /// Appends the first starts, planned actions and requests that are still to come.
    fn encode_schedule(&self, to: &mut Encoder) {
        let (scheduled, now_us) = (self.kernel.scheduled(), self.kernel.now_us());
        let timed = <D::Node as Core>::COMPARES_LOCAL_TIME || self.kernel.is_drawing_suspended();
        to.len(scheduled.len());
        for (item, due_us) in &scheduled {
            to.u64(item.0);
            if timed {
                to.u64(due_us.saturating_sub(now_us));
            }
            let planned = self.plan.faults.get(item.n() as usize).filter(|_| item.place().kind() == PlaceKind::Plan);
            match planned.map(|planned| &planned.action) {
                Some(Action::Message { message, act: MessageAct::Swap(other) }) => {
                    [*message, *other].into_iter().for_each(|message| self.encode_named(message, to));
                }
                Some(Action::Message { message, .. } | Action::Choose(message)) => self.encode_named(*message, to),
                _ => {}
            }
        }
        if self.is_looping() {
            for n in 0..self.plan.cluster.clients {
                to.u32(self.kernel.next_generated(self.plan.cluster.client(n)));
            }
        }
        let has_more = !scheduled.is_empty() || self.is_looping();
        // A generator's end decides how many requests follow the next one.
        if let Some(generator) = self.plan.workload.generator.as_ref().filter(|_| timed && has_more) {
            to.u64(generator.end_us.saturating_sub(now_us));
        }
    }
}
