//! Messages in flight: sending, link faults, and actions on individual messages.

use super::Kernel;
use crate::fault_counts::FaultKind;
use crate::links::{Link, message_id};
use crate::plan::Channel;
use crate::trace::Loss;
use crate::traitor::Face;
use netsplit_base::ids::PlaceKind;
use netsplit_base::random::{Purpose, Sequence, chance, in_range, mix};
use netsplit_base::{EventId, NodeId, Place};
use netsplit_node::Class;

/// The message metadata visible to the network.
#[derive(Clone, Copy, Debug)]
pub struct Envelope {
    /// The sending node.
    pub from: NodeId,
    /// The receiving node.
    pub to: NodeId,
    /// Number of its kind in the system's table.
    pub kind: u8,
    /// Request, reply, one-way.
    pub class: Class,
    /// Size on the wire, bytes.
    pub size_bytes: u32,
    /// How many identical requests it stands for.
    pub count: u32,
}

/// A message in flight.
#[derive(Clone, Copy, Debug)]
pub struct Flight {
    /// The message's id: its link and sequence number.
    pub id: EventId,
    /// The event in which it was sent.
    pub cause: EventId,
    /// Sender, receiver and message type.
    pub envelope: Envelope,
    /// When it was sent, microseconds.
    pub sent_us: u64,
    /// When it arrives or vanishes, microseconds.
    pub due_us: u64,
    /// The due time if the link were not stalled, microseconds.
    base_due_us: u64,
    /// Why it will be lost, if it will.
    pub lost: Option<Loss>,
    /// Kept until released.
    pub held: bool,
    /// Waits in a slow node's queue.
    pub queued: bool,
    /// Delayed by the user, on top of the link's delay.
    pub delayed: bool,
    /// Delivered by the user or a search, even across a partition.
    pub(super) forced: bool,
    /// The face that sends and receives a message between two traitors with two faces.
    pub(crate) face: Option<Face>,
    /// Sent without draws on a channel that loses everything. The search drops it by an action, so recorded runs that deliver it
    /// still replay.
    pub(crate) is_certain_loss: bool,
}

/// Slots beyond these are used last, and removed once all are free. So a backlog costs nothing after it has been delivered.
const USUAL_SLOTS: usize = 256;

// Fields of the draws about one send. Each send has all of them, used or not.
const DELAY: u64 = 0;
const LOSE: u64 = 1;
const DUPLICATE: u64 = 2;
const REORDER: u64 = 3;
const REORDER_BY: u64 = 4;
const COPY_DELAY: u64 = 5;

impl Kernel {
    /// Sends a message. Returns its slot, and the slot of a second copy if the link made one.
    #[inline]
    pub fn send(&mut self, envelope: Envelope, cause: EventId) -> (u32, Option<u32>) {
        let link = (envelope.from, envelope.to);
        let channel = self.links.channel(link, envelope.class, envelope.kind);
        let state = self.links.state(link);
        let id = message_id(link, state.sends);
        state.sends += 1;
        let delay = self.draw_delay(&channel, id, DELAY);
        let mut base_due_us = self.now_us.saturating_add(delay);
        let mut lost = None;
        if self.links.is_cut(link) {
            lost = Some(Loss::Cut);
        } else if self.draw_chance(id, LOSE, channel.loss_ppm) {
            lost = Some(Loss::Chance);
        }
        if lost.is_some() {
            // It vanishes half-way.
            base_due_us = self.now_us.saturating_add(delay / 2);
        } else if self.draw_chance(id, REORDER, channel.reorder_ppm) {
            let by = self.seed.map_or(0, |seed| match mix(seed, Purpose::Send, id.0, REORDER_BY) {
                draw if self.has_exponential_delays => {
                    Sequence::new(draw, Purpose::Send, id.0).exponential(channel.reorder_us_max / 2)
                }
                draw => in_range(draw, 0, channel.reorder_us_max),
            });
            base_due_us = base_due_us.saturating_add(by);
        } else {
            let state = self.links.state(link);
            base_due_us = base_due_us.max(state.last_due_us);
            state.last_due_us = base_due_us;
        }
        let first = self.launch(id, cause, envelope, base_due_us, lost);
        if self.is_drawing_suspended
            && let Some(flight) = self.flights[first as usize].as_mut()
        {
            flight.is_certain_loss = channel.loss_ppm >= 1_000_000;
        }
        let second = self.draw_chance(id, DUPLICATE, channel.duplicate_ppm).then(|| {
            let copy = EventId::new(Place::of_link(PlaceKind::Copy, link.0, link.1), id.n());
            let due_us = self.now_us.saturating_add(self.draw_delay(&channel, id, COPY_DELAY));
            let lost = self.links.is_cut(link).then_some(Loss::Cut);
            self.launch(copy, cause, envelope, due_us, lost)
        });
        (first, second)
    }

    #[inline]
    fn draw_delay(&self, channel: &Channel, id: EventId, field: u64) -> u64 {
        match self.seed {
            Some(seed) => in_range(mix(seed, Purpose::Send, id.0, field), channel.delay_us_min, channel.delay_us_max),
            None => channel.delay_us_min,
        }
    }

    #[inline]
    fn draw_chance(&self, id: EventId, field: u64, ppm: u32) -> bool {
        ppm > 0 && self.seed.is_some_and(|seed| chance(mix(seed, Purpose::Send, id.0, field), ppm))
    }

    #[inline]
    fn launch(&mut self, id: EventId, cause: EventId, envelope: Envelope, base_due_us: u64, lost: Option<Loss>) -> u32 {
        let link = (envelope.from, envelope.to);
        let due_us = self.links.unclogged(link, base_due_us);
        if due_us > base_due_us {
            self.fired.count(FaultKind::Clog);
        }
        let held = self.links.is_held(link) && lost.is_none();
        if held {
            self.fired.count(FaultKind::Hold);
        }
        let flight = Flight {
            id,
            cause,
            envelope,
            sent_us: self.now_us,
            due_us,
            base_due_us,
            lost,
            held,
            queued: false,
            delayed: false,
            forced: false,
            face: None,
            is_certain_loss: false,
        };
        let slot = match self.free.pop().or_else(|| self.free_extra.pop()) {
            Some(slot) => {
                self.flights[slot as usize] = Some(flight);
                slot
            }
            None => {
                self.flights.push(Some(flight));
                self.flights.len() as u32 - 1
            }
        };
        if !held {
            self.push(due_us, id, slot);
        }
        slot
    }

    /// Addresses a message to one face of its receiver.
    pub(crate) fn address_to_face(&mut self, slot: u32, face: Face) {
        if let Some(flight) = self.flights[slot as usize].as_mut() {
            flight.face = Some(face);
        }
    }

    /// A message in flight, by slot.
    #[inline]
    pub fn flight(&self, slot: u32) -> Option<&Flight> {
        self.flights.get(slot as usize)?.as_ref()
    }

    /// All messages in flight and their slots, in no particular order. Messages for a paused node pile up without limit, so a
    /// checker must not read them all after each event.
    pub fn flights(&self) -> impl DoubleEndedIterator<Item = (u32, &Flight)> + '_ {
        let slots = self.flights.iter().enumerate();
        let slots = slots.inspect(|_| netsplit_base::visits::add(1));
        slots.filter_map(|(slot, flight)| Some((slot as u32, flight.as_ref()?)))
    }

    /// The slot of a message.
    pub fn find(&self, id: EventId) -> Option<u32> {
        self.flights().find(|(_, flight)| flight.id == id).map(|(slot, _)| slot)
    }

    /// Takes a message out of flight: it arrived or was lost.
    #[inline]
    pub fn land(&mut self, slot: u32, lost: Option<Loss>) -> Flight {
        let flight = self.flights[slot as usize].take().expect("the slot of a message in flight");
        self.free_slot(slot);
        match lost {
            Some(reason) => self.count_loss(reason, flight.envelope.class),
            None => self.count_arrival(&flight),
        }
        flight
    }

    #[inline]
    fn free_slot(&mut self, slot: u32) {
        if (slot as usize) < USUAL_SLOTS {
            self.free.push(slot);
            return;
        }
        self.free_extra.push(slot);
        if USUAL_SLOTS + self.free_extra.len() == self.flights.len() {
            self.flights.truncate(USUAL_SLOTS);
            self.free_extra.clear();
        }
    }

    /// Whether reading all messages in flight costs more than usual.
    pub fn has_backlog(&self) -> bool {
        self.flights.len() > USUAL_SLOTS
    }

    /// The number of slots, free or not.
    #[inline]
    pub(crate) fn slot_count(&self) -> usize {
        self.flights.len()
    }

    fn count_loss(&mut self, reason: Loss, class: Class) {
        let kind = match (reason, class) {
            (Loss::Chance, Class::Request) => FaultKind::LossOfRequest,
            (Loss::Chance, Class::Reply) => FaultKind::LossOfReply,
            (Loss::Chance, Class::OneWay) => FaultKind::LossOfOneWay,
            (Loss::Cut, _) => FaultKind::LostInCut,
            (Loss::QueueFull, _) => FaultKind::QueueFull,
            (Loss::Hand, _) => FaultKind::MessageDropped,
            (Loss::ReceiverDown, _) => return,
        };
        self.fired.count(kind);
    }

    #[inline]
    fn count_arrival(&mut self, flight: &Flight) {
        if flight.id.place().kind() != PlaceKind::Link {
            self.fired.count(FaultKind::Duplication);
            return;
        }
        let state = self.links.state((flight.envelope.from, flight.envelope.to));
        if flight.id.n() < state.arrived {
            self.fired.count(FaultKind::Reordering);
        } else {
            state.arrived = flight.id.n() + 1;
        }
    }

    pub(super) fn reschedule(&mut self, slot: u32, due_us: u64, change: impl FnOnce(&mut Flight)) {
        let Some(flight) = self.flights[slot as usize].as_mut() else { return };
        flight.due_us = due_us;
        change(flight);
        let (id, held) = (flight.id, flight.held);
        if !held {
            self.push(due_us, id, slot);
        }
    }

    /// Delivers the message now, regardless of link faults.
    pub fn deliver_now(&mut self, slot: u32) {
        let now = self.now_us;
        self.reschedule(slot, now, |flight| {
            (flight.base_due_us, flight.lost, flight.held, flight.forced) = (now, None, false, true);
        });
    }

    /// Drops the message now.
    pub fn drop_now(&mut self, slot: u32) {
        let now = self.now_us;
        self.reschedule(slot, now, |flight| {
            (flight.base_due_us, flight.lost, flight.held) = (now, Some(Loss::Hand), false);
        });
    }

    /// Drops all messages on a link now.
    pub(crate) fn drop_all(&mut self, link: Link) {
        self.slots_on(&[link]).into_iter().for_each(|slot| self.drop_now(slot));
    }

    /// Postpones the message's arrival.
    pub fn delay(&mut self, slot: u32, by_us: u64) {
        let Some(flight) = self.flight(slot) else { return };
        let due_us = flight.due_us.max(self.now_us).saturating_add(by_us);
        self.reschedule(slot, due_us, |flight| (flight.base_due_us, flight.delayed) = (due_us, true));
    }

    /// Makes a message that has just been sent travel for at least this long. Unlike [`Kernel::delay`], this is no fault.
    pub(crate) fn prolong(&mut self, slot: u32, delay_us: u64) {
        let Some(flight) = self.flight(slot).copied() else { return };
        let travel_us = if flight.lost.is_some() { delay_us / 2 } else { delay_us };
        let base_due_us = flight.base_due_us.max(self.now_us + travel_us);
        let due_us = self.links.unclogged((flight.envelope.from, flight.envelope.to), base_due_us);
        if due_us > flight.due_us {
            self.reschedule(slot, due_us, |flight| flight.base_due_us = base_due_us);
        }
    }

    /// Two messages change arrival times.
    pub fn swap(&mut self, a: u32, b: u32) {
        let (Some(first), Some(second)) = (self.flight(a).copied(), self.flight(b).copied()) else { return };
        for (slot, other) in [(a, second), (b, first)] {
            self.reschedule(slot, other.due_us, |flight| {
                (flight.base_due_us, flight.delayed) = (other.base_due_us, true);
            });
        }
    }

    /// Duplicates the message and returns the copy's slot.
    pub fn duplicate(&mut self, slot: u32) -> Option<u32> {
        let original = *self.flight(slot)?;
        let link = (original.envelope.from, original.envelope.to);
        let state = self.links.state(link);
        let id = EventId::new(Place::of_link(PlaceKind::HandCopy, link.0, link.1), state.hand_copies);
        state.hand_copies += 1;
        let copy = self.launch(id, original.cause, original.envelope, original.base_due_us, original.lost);
        if let Some(flight) = self.flights[copy as usize].as_mut() {
            (flight.sent_us, flight.face) = (original.sent_us, original.face);
        }
        Some(copy)
    }

    /// Applies new stalls to the messages in flight on these links.
    pub fn reclog(&mut self, links: &[Link]) {
        for slot in self.slots_on(links) {
            let Some(flight) = self.flight(slot).copied() else { continue };
            let link = (flight.envelope.from, flight.envelope.to);
            let due_us = self.links.unclogged(link, flight.due_us.max(self.now_us));
            if due_us > flight.due_us && !flight.queued && !flight.forced {
                self.fired.count(FaultKind::Clog);
                self.reschedule(slot, due_us, |_| ());
            }
        }
    }

    /// After stalls end early, their messages arrive at the original time, or now if that has passed.
    pub fn unclog(&mut self) {
        let now = self.now_us;
        for slot in 0..self.flights.len() as u32 {
            let Some(flight) = self.flight(slot).copied() else { continue };
            let due_us = self.links.unclogged((flight.envelope.from, flight.envelope.to), flight.base_due_us.max(now));
            if due_us < flight.due_us && !flight.queued {
                self.reschedule(slot, due_us, |_| ());
            }
        }
    }

    /// Holds the messages in flight on these links.
    pub fn hold(&mut self, links: &[Link]) {
        for slot in self.slots_on(links) {
            if let Some(flight) = self.flights[slot as usize].as_mut() {
                flight.held = flight.lost.is_none() && !flight.queued;
            }
        }
    }

    /// Releases held messages, in order.
    pub fn release(&mut self, links: &[Link]) {
        for slot in self.slots_on(links) {
            let Some(flight) = self.flight(slot).copied().filter(|flight| flight.held) else { continue };
            let due_us = self.links.unclogged((flight.envelope.from, flight.envelope.to), flight.base_due_us.max(self.now_us));
            self.reschedule(slot, due_us, |flight| flight.held = false);
        }
    }

    fn slots_on(&self, links: &[Link]) -> Vec<u32> {
        let on = |flight: &Flight| links.contains(&(flight.envelope.from, flight.envelope.to));
        self.flights().filter(|(_, flight)| on(flight)).map(|(slot, _)| slot).collect()
    }
}
