//! The world's state as a whole: its canonical encoding, its symmetry, and the memory that a checkpoint needs.

use super::{Deployment, Host, MessageOf, World};
use crate::kernel::Flight;
use crate::plan::{Action, MessageAct};
use netsplit_base::ids::PlaceKind;
use netsplit_base::{Encoder, EventId, LocalTime, NodeId};
use netsplit_node::Core;

/// The bits that a node's signature has for counting the messages of one kind.
const BITS_PER_KIND: u32 = 4;
/// An estimate of the heap memory that a host does not share with its clone.
const HOST_HEAP_BYTES: usize = 1024;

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
        for (node, host) in self.hosts.iter().enumerate() {
            if let Some(traitor) = host.traitor.as_deref() {
                to.put(&(node, traitor));
            }
        }
    }

    /// Appends a summary by which symmetry reduction can usually tell a node from its peers: its host's state, and how many
    /// messages of each kind are in flight from it and to it.
    pub fn encode_signature(&self, node: NodeId, to: &mut Encoder) {
        self.encode_host(node, to);
        let mut sent = 0u64;
        let mut awaited = 0u64;
        for (_, flight) in self.kernel.flights() {
            if flight.lost.is_some() {
                continue;
            }
            // Each kind is counted in a few bits of a sum, which does not depend on the order of the messages.
            let weight = 1u64.rotate_left(BITS_PER_KIND * u32::from(flight.envelope.kind));
            if flight.envelope.from == node {
                sent = sent.wrapping_add(weight);
            }
            if flight.envelope.to == node {
                awaited = awaited.wrapping_add(weight);
            }
        }
        to.put(&(sent, awaited));
    }

    /// Whether all that a renaming leaves in place treats these nodes alike in a search: the links, the settings of disks and the
    /// rest of the plan, apart from its requests. Clocks, slowness and disk faults are part of a host and move with it.
    pub fn treats_alike(&self, nodes: &[NodeId]) -> bool {
        let disk = |node: &NodeId| self.hosts.get(node.index()).map(|host| host.disk.settings());
        self.kernel.is_drawing_suspended()
            && self.kernel.links.are_only_held(self.kernel.now_us())
            && self.kernel.scheduled().iter().all(|(item, _)| item.place().kind() == PlaceKind::Workload)
            && self.hosts.iter().all(|host| host.traitor.is_none())
            && nodes.iter().all(|node| disk(node) == disk(&nodes[0]))
    }

    /// Whether the workload has requests that no client has made yet.
    pub fn has_requests_to_come(&self) -> bool {
        self.is_looping() || self.kernel.scheduled().iter().any(|(item, _)| item.place().kind() == PlaceKind::Workload)
    }

    /// Whether a node has handled one of the system's own actions.
    pub fn has_had_system_actions(&self) -> bool {
        self.has_had_system_actions
    }

    /// An estimate of the bytes that a clone does not share: queue, messages, timers, and pointers to shared chunks.
    pub fn memory_bytes(&self) -> usize {
        use std::mem::size_of;
        let hosts = self.hosts.len() * (size_of::<Host<D::Node>>() + HOST_HEAP_BYTES);
        let payloads = self.payloads.len() * (size_of::<Option<MessageOf<D>>>() + size_of::<Flight>());
        let chunks: usize = self.hosts.iter().map(|host| host.disk.counts().0 as usize / 64 * 16).sum();
        // A stalled disk holds up writes, and the messages that depend on them.
        let mut stalled = 0;
        for host in &self.hosts {
            stalled += host.disk.pending().map(size_of_val).sum::<usize>() + size_of_val(host.outbox.as_slice());
        }
        hosts + payloads + stalled + chunks * 2 + self.kernel.memory_bytes()
    }

    /// The time from now until `due_us`. The encoding uses such spans, so that a state can equal one at another time.
    fn remaining_us(&self, due_us: u64) -> u64 {
        due_us.saturating_sub(self.kernel.now_us())
    }

    /// Appends one node: its process, core, clock, disk, outbox and timers.
    fn encode_host(&self, node: NodeId, to: &mut Encoder) {
        let host = &self.hosts[node.index()];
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
            for pending in host.disk.pending() {
                to.u64(self.remaining_us(pending.due_us));
            }
        }
        // A waiting message names its write by the position among the pending writes, whatever number came before them.
        let first_pending = host.disk.first_pending();
        let outbox = host.outbox.iter();
        to.put_by_id(outbox.map(|(write, receiver, message)| (write.0.saturating_sub(first_pending), receiver, message)));
        if let Some(state) = self.kernel.node(node) {
            to.i64(state.clock.rate_ppm());
            to.put(&state.slow.map(|slow| (slow.service_us, slow.capacity, slow.waiting)));
        }
        // A second face has timers of its own.
        let timers = self.kernel.timers() * self.faces(node).count() as u8;
        for timer in 0..timers {
            self.encode_timer(node, timer, to);
        }
    }

    /// Appends whether a timer is armed, and those of its times that the cores or a systematic search can observe. Other times
    /// are left out, so that states that behave alike have the same encoding.
    fn encode_timer(&self, node: NodeId, timer: u8, to: &mut Encoder) {
        let armed = self.kernel.timer(node, timer);
        to.bool(armed.is_some());
        let Some(armed) = armed else { return };
        let left_us = self.remaining_us(armed.due_us);
        if <D::Node as Core>::COMPARES_LOCAL_TIME {
            // The full span also determines when the timer was set.
            let span_us = armed.due_us.saturating_sub(armed.set_us);
            to.put(&(span_us, left_us));
        }
        if self.kernel.is_drawing_suspended() {
            // A systematic search draws no timeout, so both ends of the timer's range matter.
            let earliest_us = self.kernel.timer_earliest_us(node, timer);
            let least_left_us = earliest_us.map(|at_us| self.remaining_us(at_us));
            to.put(&(least_left_us, left_us));
        }
    }

    /// Appends a message in flight to the state's encoding. Its arrival time counts only where it can affect the run.
    fn encode_flight(&self, slot: u32, flight: &Flight, to: &mut Encoder) {
        to.put(&flight.envelope.from);
        to.put(&flight.envelope.to);
        to.bool(flight.lost.is_some());
        to.bool(flight.held);
        to.bool(flight.queued);
        // This tells an original from a duplicate, which cannot be duplicated again.
        to.bool(flight.id.place().kind() == PlaceKind::Link);
        // A systematic search chooses when a held message arrives.
        let arrival_time_matters =
            if self.kernel.is_drawing_suspended() { !flight.held } else { <D::Node as Core>::COMPARES_LOCAL_TIME };
        if arrival_time_matters {
            to.u64(self.remaining_us(flight.due_us));
        }
        to.option(self.payload(slot));
        if let Some(face) = flight.face {
            to.u8(face as u8);
        }
    }

    /// Appends the messages that a planned action refers to.
    fn encode_targets(&self, action: &Action, to: &mut Encoder) {
        match action {
            Action::Message { message, act: MessageAct::Swap(other) } => {
                self.encode_target(*message, to);
                self.encode_target(*other, to);
            }
            Action::Message { message, .. } | Action::Choose(message) => self.encode_target(*message, to),
            _ => {}
        }
    }

    /// Appends the message that a planned action refers to: the number of sends on its link until it exists, and its payload if
    /// it is in flight. The id alone would not do, because it can mean different messages in otherwise equal states.
    fn encode_target(&self, message: EventId, to: &mut Encoder) {
        let place = message.place();
        if place.kind() == PlaceKind::Link {
            let sent = self.kernel.links.sends((place.node(), place.to()));
            let sends_until_target = message.n().saturating_add(1).saturating_sub(sent);
            to.u32(sends_until_target);
        }
        let in_flight = self.kernel.find(message).and_then(|slot| self.payload(slot));
        to.option(in_flight);
    }

    /// Appends the first starts, planned actions and requests that are still to come.
    fn encode_schedule(&self, to: &mut Encoder) {
        let scheduled = self.kernel.scheduled();
        let timed = <D::Node as Core>::COMPARES_LOCAL_TIME || self.kernel.is_drawing_suspended();
        to.len(scheduled.len());
        for (item, due_us) in &scheduled {
            to.u64(item.0);
            if timed {
                to.u64(self.remaining_us(*due_us));
            }
            if item.place().kind() == PlaceKind::Plan
                && let Some(planned) = self.plan.faults.get(item.n() as usize)
            {
                self.encode_targets(&planned.action, to);
            }
        }
        if self.is_looping() {
            for n in 0..self.plan.cluster.clients {
                to.u32(self.kernel.next_generated(self.plan.cluster.client(n)));
            }
        }
        let has_more = !scheduled.is_empty() || self.is_looping();
        // A generator's end decides how many requests follow the next one.
        if timed
            && has_more
            && let Some(generator) = &self.plan.workload.generator
        {
            to.u64(self.remaining_us(generator.end_us));
        }
    }
}
