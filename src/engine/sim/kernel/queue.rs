//! The queue: what happens next, in timed mode or by choice.

use super::flights::Flight;
use super::items::{GENERATED, SCRIPTED};
use super::{Armed, Item, Kernel, Process, timer_item};
use crate::fault_counts::FaultKind;
use crate::plan::Refusal;
use crate::trace::Loss;
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, NodeId, sorted};
use std::cmp::Reverse;

/// One entry of the heap. Ordered by due time, then id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Entry {
    pub(super) due_us: u64,
    id: EventId,
    slot: u32,
}

enum Readiness {
    Ready,
    Stale,
    Park(NodeId),
    Later(u64),
}

impl Kernel {
    #[inline]
    pub(super) fn push(&mut self, due_us: u64, id: EventId, slot: u32) {
        self.heap.push(Reverse(Entry { due_us, id, slot }));
    }

    pub(super) fn head(&self) -> Option<Entry> {
        self.heap.peek().map(|Reverse(entry)| *entry)
    }

    /// The id of the item that [`Kernel::pop`] would take.
    pub(crate) fn next_item(&self) -> Option<EventId> {
        self.head().map(|head| head.id)
    }

    /// When the next item is due. True after [`Kernel::settle`].
    pub fn next_due_us(&self) -> Option<u64> {
        self.head().map(|head| head.due_us.max(self.now_us))
    }

    /// Removes stale entries from the head of the queue, parks items for paused nodes, and queues messages for slow ones. Call
    /// it after every change, so that the head is the next event.
    pub fn settle(&mut self) {
        while let Some(entry) = self.head() {
            match self.readiness(entry) {
                Readiness::Ready => return,
                Readiness::Stale => {
                    self.heap.pop();
                }
                Readiness::Park(node) => {
                    self.heap.pop();
                    self.nodes[node.index()].parked.push(entry);
                }
                Readiness::Later(due_us) => {
                    self.heap.pop();
                    self.push(due_us, entry.id, entry.slot);
                }
            }
        }
    }

    #[inline]
    fn readiness(&mut self, entry: Entry) -> Readiness {
        let place = entry.id.place();
        match place.kind() {
            PlaceKind::Link | PlaceKind::Copy | PlaceKind::HandCopy => self.message_readiness(entry),
            PlaceKind::Timer => {
                let state = &mut self.nodes[place.node().index()];
                let slot = &mut state.timers[entry.id.n() as usize];
                if slot.queued_us != Some(entry.due_us) {
                    return Readiness::Stale;
                }
                match slot.armed {
                    None => {
                        slot.queued_us = None;
                        Readiness::Stale
                    }
                    Some(armed) if armed.due_us > entry.due_us => {
                        slot.queued_us = Some(armed.due_us);
                        Readiness::Later(armed.due_us)
                    }
                    Some(_) if state.process == Process::Paused => Readiness::Park(place.node()),
                    Some(_) => Readiness::Ready,
                }
            }
            PlaceKind::Disk => {
                let state = &self.nodes[place.node().index()];
                match state.process {
                    _ if entry.id.n() < state.writes_done => Readiness::Stale,
                    Process::Paused => Readiness::Park(place.node()),
                    _ => Readiness::Ready,
                }
            }
            PlaceKind::Workload => {
                let Some(state) = self.nodes.get(place.node().index()) else { return Readiness::Stale };
                let done = place.to() == GENERATED && entry.id.n() < state.generated;
                if done || self.early.remove(entry.id) {
                    Readiness::Stale
                } else if state.process == Process::Paused {
                    Readiness::Park(place.node())
                } else {
                    Readiness::Ready
                }
            }
            PlaceKind::Plan if self.early.remove(entry.id) => Readiness::Stale,
            PlaceKind::Node if self.nodes[place.node().index()].events > 0 => Readiness::Stale,
            _ => Readiness::Ready,
        }
    }

    fn message_readiness(&mut self, entry: Entry) -> Readiness {
        let Some(Some(flight)) = self.flights.get_mut(entry.slot as usize) else { return Readiness::Stale };
        if flight.id != entry.id || flight.due_us != entry.due_us || flight.held {
            return Readiness::Stale;
        }
        let (from, to) = (flight.envelope.from, flight.envelope.to);
        let Some(state) = self.nodes.get_mut(to.index()) else { return Readiness::Ready };
        if flight.lost.is_some() || (!flight.forced && !flight.queued && self.links.is_cut((from, to))) {
            return Readiness::Ready;
        }
        match state.process {
            Process::Crashed | Process::Halted => Readiness::Ready,
            Process::Paused => Readiness::Park(to),
            Process::Running => match &mut state.slow {
                Some(slow) if !flight.queued && !flight.forced => {
                    let arrival = entry.due_us.max(self.now_us);
                    let start = slow.free_us.max(arrival);
                    if start > arrival && slow.waiting >= slow.capacity {
                        flight.lost = Some(Loss::QueueFull);
                        return Readiness::Ready;
                    }
                    slow.free_us = start.saturating_add(slow.service_us);
                    slow.waiting += 1;
                    if start > arrival {
                        self.fired.count(FaultKind::Slow);
                    }
                    flight.queued = true;
                    flight.due_us = slow.free_us;
                    Readiness::Later(slow.free_us)
                }
                _ => Readiness::Ready,
            },
        }
    }

    /// Ends the run: no item is due any more.
    pub(crate) fn clear_queue(&mut self) {
        self.heap.clear();
    }

    /// Rough number of bytes of the queue.
    pub fn memory_bytes(&self) -> usize {
        let parked: usize = self.nodes.iter().map(|state| state.parked.len()).sum();
        (self.heap.len() + parked) * std::mem::size_of::<Reverse<Entry>>() + std::mem::size_of::<Kernel>()
    }

    /// Takes the earliest due item. The queue is settled before and after.
    #[inline]
    pub fn pop(&mut self) -> Option<Item> {
        let Reverse(entry) = self.heap.pop()?;
        self.now_us = self.now_us.max(entry.due_us);
        Some(self.take(entry.id, entry.slot))
    }

    /// When an enabled item is due, microseconds. A held message is due whenever it is let go.
    pub fn due_us(&self, id: EventId) -> Option<u64> {
        let place = id.place();
        match place.kind() {
            PlaceKind::Link | PlaceKind::Copy | PlaceKind::HandCopy => {
                let flight = self.flight(self.find(id)?)?;
                Some(if flight.held { self.now_us } else { flight.due_us })
            }
            PlaceKind::Timer => Some(self.timer(place.node(), u8::try_from(id.n()).ok()?)?.due_us),
            _ => self.heap.iter().find(|Reverse(entry)| entry.id == id).map(|Reverse(entry)| entry.due_us),
        }
    }

    /// Takes this item now, whatever is due before it. Its time is now: all others keep theirs.
    pub fn choose(&mut self, id: EventId) -> Result<Item, Refusal> {
        if !self.is_enabled(id) {
            return Err(Refusal::NotEnabled(id));
        }
        let place = id.place();
        match place.kind() {
            PlaceKind::Link | PlaceKind::Copy | PlaceKind::HandCopy => {
                let slot = self.find(id).ok_or(Refusal::NotEnabled(id))?;
                if let Some(flight) = self.flights[slot as usize].as_mut() {
                    (flight.held, flight.lost, flight.forced) = (false, None, true);
                }
                Ok(self.take(id, slot))
            }
            kind if kind == PlaceKind::Plan || (kind == PlaceKind::Workload && place.to() == SCRIPTED) => {
                self.early.insert(id);
                Ok(self.take(id, 0))
            }
            _ => Ok(self.take(id, 0)),
        }
    }

    /// Makes an enabled item due now.
    pub fn hasten(&mut self, id: EventId) -> Result<(), Refusal> {
        if !self.is_enabled(id) {
            return Err(Refusal::NotEnabled(id));
        }
        let place = id.place();
        match place.kind() {
            PlaceKind::Timer => {
                let timer = id.n() as u8;
                if let Some(armed) = self.timer(place.node(), timer) {
                    self.arm(place.node(), timer, Armed { due_us: self.now_us, ..armed });
                }
            }
            PlaceKind::Link | PlaceKind::Copy | PlaceKind::HandCopy => {
                if let Some(slot) = self.find(id) {
                    self.deliver_now(slot);
                }
            }
            PlaceKind::Disk => self.push(self.now_us, id, 0),
            PlaceKind::Workload if place.to() == GENERATED => self.push(self.now_us, id, 0),
            // Items scheduled by the plan run only at their time.
            _ => return Err(Refusal::NotEnabled(id)),
        }
        Ok(())
    }

    /// True if the item can happen next.
    pub fn is_enabled(&self, id: EventId) -> bool {
        let place = id.place();
        let node = self.nodes.get(place.node().index());
        let runs = node.is_some_and(|state| state.process == Process::Running);
        match place.kind() {
            PlaceKind::Link | PlaceKind::Copy | PlaceKind::HandCopy => {
                let receiver = self.nodes.get(place.to().index());
                let receives = receiver.is_some_and(|state| state.process == Process::Running);
                receives && self.find(id).is_some()
            }
            PlaceKind::Timer => runs && id.n() <= u8::MAX as u32 && self.timer(place.node(), id.n() as u8).is_some(),
            // Writes complete in order: only the next one is enabled.
            PlaceKind::Disk => runs && self.queued(id) && node.is_some_and(|state| state.writes_done == id.n()),
            PlaceKind::Workload if place.to() == GENERATED => {
                runs && self.queued(id) && node.is_some_and(|state| state.generated == id.n())
            }
            PlaceKind::Workload => runs && self.queued(id),
            PlaceKind::Plan => self.queued(id),
            PlaceKind::Node => self.queued(id) && node.is_some_and(|state| state.events == 0),
            _ => false,
        }
    }

    fn queued(&self, id: EventId) -> bool {
        !self.early.contains(id) && self.heap.iter().any(|Reverse(entry)| entry.id == id)
    }

    /// The first starts, planned actions and operations that are still to come, by id, each with its due time in microseconds.
    pub fn scheduled(&self) -> Vec<(EventId, u64)> {
        let remains = |id: EventId| {
            let (place, node) = (id.place(), self.nodes.get(id.place().node().index()));
            match place.kind() {
                PlaceKind::Node => node.is_some_and(|state| !state.has_started()),
                PlaceKind::Workload if place.to() == GENERATED => node.is_some_and(|state| state.generated == id.n()),
                PlaceKind::Workload | PlaceKind::Plan => !self.early.contains(id),
                _ => false,
            }
        };
        let entries = self.heap.iter().map(|Reverse(entry)| entry).chain(self.nodes.iter().flat_map(|state| &state.parked));
        let pair = |entry: &Entry| u128::from(entry.id.0) << 64 | u128::from(entry.due_us);
        let mut order: Vec<u128> = entries.filter(|entry| remains(entry.id)).map(pair).collect();
        sorted::sort_pairs(&mut order);
        order.into_iter().map(|item| (EventId((item >> 64) as u64), item as u64)).collect()
    }

    /// Everything that can happen next: (due, id), in that order.
    pub fn enabled(&self) -> Vec<(u64, EventId)> {
        self.enabled_with(self.flights().map(|(_, flight)| (flight.due_us, flight.id)).collect())
    }

    /// The same without deliveries.
    pub(crate) fn enabled_beside_messages(&self) -> Vec<(u64, EventId)> {
        self.enabled_with(Vec::new())
    }

    fn enabled_with(&self, mut items: Vec<(u64, EventId)>) -> Vec<(u64, EventId)> {
        for node in (0..self.nodes.len() as u16).map(NodeId) {
            let armed = |timer| self.timer(node, timer).map(|armed| (armed.due_us, timer_item(node, timer)));
            items.extend(self.timers_of(node).filter_map(armed));
        }
        let others = self.heap.iter().map(|Reverse(entry)| (entry.due_us, entry.id));
        items.extend(others.filter(|(_, id)| {
            matches!(id.place().kind(), PlaceKind::Disk | PlaceKind::Workload | PlaceKind::Plan | PlaceKind::Node)
        }));
        items.retain(|(_, id)| self.is_enabled(*id));
        let mut order: Vec<u128> = items.into_iter().map(|(due_us, id)| u128::from(due_us) << 64 | u128::from(id.0)).collect();
        sorted::sort_pairs(&mut order);
        order.dedup();
        order.into_iter().map(|item| ((item >> 64) as u64, EventId(item as u64))).collect()
    }

    fn take(&mut self, id: EventId, slot: u32) -> Item {
        let place = id.place();
        let node = place.node();
        match place.kind() {
            PlaceKind::Node => Item::Start(node),
            PlaceKind::Plan => Item::Planned(id.n()),
            PlaceKind::Timer => {
                let state = &mut self.nodes[node.index()].timers[id.n() as usize];
                let armed = state.armed.take();
                // An entry that is still in the heap is recognized as stale by this.
                state.queued_us = None;
                Item::Timer(node, id.n() as u8, armed.map_or(EventId::NONE, |armed| armed.cause))
            }
            PlaceKind::Disk => {
                self.nodes[node.index()].writes_done = id.n() + 1;
                Item::Write(node)
            }
            PlaceKind::Workload if place.to() == GENERATED => {
                self.nodes[node.index()].generated = id.n() + 1;
                Item::Generated(node, id.n())
            }
            PlaceKind::Workload => Item::Scripted(node, id.n()),
            _ => self.take_message(slot),
        }
    }

    /// Whether a message would be lost if it were due now, because its link is cut or its receiver has crashed or halted.
    pub fn is_blocked(&self, flight: &Flight) -> bool {
        let process = self.nodes[flight.envelope.to.index()].process;
        self.is_cut_off(flight) || matches!(process, Process::Crashed | Process::Halted)
    }

    fn is_cut_off(&self, flight: &Flight) -> bool {
        !flight.forced && !flight.queued && self.links.is_cut((flight.envelope.from, flight.envelope.to))
    }

    fn take_message(&mut self, slot: u32) -> Item {
        let Some(flight) = self.flights[slot as usize] else { return Item::Lose(slot, Loss::Hand) };
        let to = flight.envelope.to;
        let state = &mut self.nodes[to.index()];
        if flight.queued
            && let Some(slow) = &mut state.slow
        {
            slow.waiting = slow.waiting.saturating_sub(1);
        }
        let process = state.process;
        match flight.lost {
            Some(reason) => Item::Lose(slot, reason),
            None if self.is_cut_off(&flight) => Item::Lose(slot, Loss::Cut),
            None if process != Process::Running => Item::Lose(slot, Loss::ReceiverDown),
            None => Item::Deliver(slot),
        }
    }
}
