//! The itineraries of the latest orders: the places that have held their events, and the messages that have carried them.
//! No verdict depends on them.

use crate::checks::Case;
use crate::checks::ledger::Ledger;
use crate::core::config::{BATCH_MAX, BUS, ORDERS, RELAY};
use crate::core::design::Part;
use crate::core::event::{BusinessEvent, BusinessId, Envelope, Queued};
use crate::core::jobs::Change;
use crate::core::message::Message;
use crate::core::node::Role;
use crate::core::record::{Fate, Handled, Handling, Record, Routed};
use crate::core::rules::Publishing;
use crate::core::table::Table;
use netsplit_base::{Chunked, EventId, NodeId};
use netsplit_node::Slot;
use netsplit_sim::trace::EventKind;
use std::collections::BTreeMap;

/// The number of entries that a log keeps at least.
const KEPT: usize = 32_768;
/// The most entries of one node and order that are read.
const READ_MAX: usize = 96;

/// One copy of a business event at a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Item {
    pub(crate) order: u32,
    /// The event's publisher and its number there.
    pub(crate) id: BusinessId,
    /// The bus's id of the copy; 0 before the bus.
    pub(crate) copy: u32,
    /// The index of the target at the bus, and from then on the id of the queue's message.
    pub(crate) slot: u32,
}

impl Item {
    /// Whether both are of one event, and the same copy of it if both have an id from the bus.
    pub(crate) fn is_like(self, other: Item) -> bool {
        self.id == other.id && (self.copy == other.copy || self.copy == 0 || other.copy == 0)
    }

    fn of(event: &BusinessEvent) -> Item {
        Item { order: event.order, id: event.id, copy: 0, slot: 0 }
    }

    fn in_envelope(envelope: &Envelope, slot: impl Into<u32>) -> Item {
        Item { copy: envelope.id, slot: slot.into(), ..Item::of(&envelope.event) }
    }

    fn queued(message: &Queued) -> Item {
        Item::in_envelope(&message.envelope, message.id)
    }
}

/// A part of a node's state. All but the memory are on its disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Place {
    /// An order's row in the order service's database, or its status at a tracking consumer. The next event replaces it.
    Row,
    Unsent,
    Sent,
    /// The memory of the process that publishes the order service's events.
    Memory,
    /// The events that the bus has accepted, replays included.
    Accepted,
    /// The deliveries that the bus still tries.
    Pending,
    Queue,
    DeadLetters,
    /// A consumer's effects, such as charges.
    Effects,
}

/// A period in which a node holds a copy.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Stay {
    pub(crate) item: Item,
    pub(crate) place: Place,
    pub(crate) from_us: u64,
    /// The event that began it.
    pub(crate) event: EventId,
    /// `None` while it lasts.
    pub(crate) to_us: Option<u64>,
    /// Whether a crash, a lost disk or an exhausted retry policy ended it.
    pub(crate) is_erased: bool,
}

/// A message's purpose for one of its events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Leg {
    /// The message takes the event one node further.
    Forward,
    /// The bus has accepted the event, or the relay has its row marked.
    Acknowledgment,
    /// The bus has failed the event's entry.
    Rejection,
    Delete,
}

/// A copy in a message.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Hop {
    pub(crate) item: Item,
    pub(crate) leg: Leg,
    pub(crate) message: EventId,
    /// The receive count of a queue's message.
    pub(crate) receives: u32,
    pub(crate) sent_us: u64,
    /// The time of the message's delivery or loss; `None` while it is in flight.
    pub(crate) end_us: Option<u64>,
    pub(crate) ended_by: EventId,
    pub(crate) is_lost: bool,
    /// The time at which the receiving consumer finished the copy, and its result.
    pub(crate) result: Option<(u64, Handled)>,
}

impl Hop {
    pub(crate) fn from(&self) -> NodeId {
        self.message.place().node()
    }

    pub(crate) fn to(&self) -> NodeId {
        self.message.place().to()
    }

    pub(crate) fn has_effect(&self) -> bool {
        matches!(self.result, Some((_, Handled::Done(change))) if change != Change::None)
    }
}

/// The latest entries of all nodes. Entries are numbered from 1, and each has the number of the previous one of its node and order.
#[derive(Clone, Debug)]
pub(crate) struct Log<T> {
    entries: Chunked<(T, u32)>,
    forgotten: u32,
    /// The number of the latest entry, by node and order.
    latest: Vec<Table<u32>>,
}

impl<T: Clone> Log<T> {
    fn new(servers: usize) -> Log<T> {
        Log { entries: Chunked::new(), forgotten: 0, latest: vec![Table::default(); servers] }
    }

    fn push(&mut self, node: NodeId, order: u32, entry: T) -> u32 {
        self.forgotten += self.entries.remove_front(self.entries.len().saturating_sub(KEPT)) as u32;
        let number = self.forgotten + self.entries.len() as u32 + 1;
        self.entries.push((entry, std::mem::replace(self.latest[node.index()].row(order), number)));
        number
    }

    fn get(&self, number: u32) -> Option<&(T, u32)> {
        self.entries.get(number.checked_sub(self.forgotten + 1)? as usize)
    }

    fn get_mut(&mut self, number: u32) -> Option<&mut T> {
        self.entries.get_mut(number.checked_sub(self.forgotten + 1)? as usize).map(|(entry, _)| entry)
    }

    /// The entries of a node and an order with their numbers, newest first.
    fn chain(&self, node: NodeId, order: u32) -> impl Iterator<Item = (u32, &T)> {
        let numbers = std::iter::successors(Some(self.latest[node.index()].value(order)), |number| Some(self.get(*number)?.1));
        numbers.map_while(|number| Some((number, &self.get(number)?.0)))
    }

    fn find_mut(&mut self, node: NodeId, order: u32, is_meant: &dyn Fn(&T) -> bool) -> Option<&mut T> {
        let number = self.chain(node, order).find(|(_, entry)| is_meant(entry))?.0;
        self.get_mut(number)
    }

    /// The latest entries of a node and an order, oldest first. A hop belongs to its sender.
    pub(crate) fn of(&self, node: NodeId, order: u32) -> Vec<T> {
        let mut entries: Vec<T> = self.chain(node, order).take(READ_MAX).map(|(_, entry)| entry.clone()).collect();
        entries.reverse();
        entries
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Itineraries {
    pub(crate) stays: Log<Stay>,
    pub(crate) hops: Log<Hop>,
    /// The messages in flight, each with the numbers of its first and last hop.
    in_flight: BTreeMap<EventId, (u32, u32)>,
    /// The events in the publisher's memory.
    in_memory: Vec<Item>,
    disks: Vec<Disk>,
}

/// What is needed to read a server's records, which name events only by their ids there.
#[derive(Clone, Debug, Default)]
struct Disk {
    /// The number of records that have reached it.
    records: usize,
    /// The order of each of the bus's ids, or of a queue's message ids.
    orders: Table<u32>,
    last_id: u32,
    dead: Chunked<Item>,
}

impl Itineraries {
    pub(crate) fn new(servers: usize) -> Itineraries {
        let (in_flight, in_memory, disks) = (BTreeMap::new(), Vec::new(), vec![Disk::default(); servers]);
        Itineraries { stays: Log::new(servers), hops: Log::new(servers), in_flight, in_memory, disks }
    }

    /// The time up to which stays may be forgotten, microseconds; `None` while all are kept.
    pub(crate) fn forgotten_until_us(&self) -> Option<u64> {
        self.stays.entries.get(0).filter(|_| self.stays.forgotten > 0).map(|(stay, _)| stay.from_us)
    }

    /// Enters a step, in which these records have reached its node's disk.
    pub(crate) fn enter(&mut self, case: &Case<'_>, records: &[Record], ledger: &Ledger) {
        if matches!(case.event.kind, EventKind::Delivered | EventKind::Lost) {
            self.land(case);
        }
        if let Some(node) = case.event.node().filter(|node| node.index() < self.disks.len()) {
            if case.event.kind == EventKind::Started {
                self.reread(case, node, ledger);
            }
            records.iter().for_each(|record| self.on_record(case, node, record, ledger));
            self.watch_memory(case, node);
            self.watch_work(case, node);
        }
        case.world.launched().iter().for_each(|slot| self.launch(case, *slot, ledger));
    }

    fn begin(&mut self, case: &Case<'_>, node: NodeId, place: Place, item: Item) {
        let stay = Stay { item, place, from_us: case.event.at_us, event: case.event.id, to_us: None, is_erased: false };
        self.stays.push(node, item.order, stay);
    }

    /// Ends the latest lasting stay of an order whose copy passes a test, and returns it.
    fn end(&mut self, case: &Case<'_>, at: (NodeId, Place), order: u32, is_meant: &dyn Fn(Item) -> bool) -> Option<&mut Stay> {
        let stay = self.stays.find_mut(at.0, order, &|stay| stay.place == at.1 && stay.to_us.is_none() && is_meant(stay.item))?;
        stay.to_us = Some(case.event.at_us);
        Some(stay)
    }

    fn replace_row(&mut self, case: &Case<'_>, node: NodeId, item: Item) {
        self.end(case, (node, Place::Row), item.order, &|_| true);
        self.begin(case, node, Place::Row, item);
    }

    fn on_record(&mut self, case: &Case<'_>, node: NodeId, record: &Record, ledger: &Ledger) {
        self.disks[node.index()].records += 1;
        match record {
            Record::Saved { event, in_outbox } => {
                self.replace_row(case, node, Item::of(event));
                in_outbox.then(|| self.begin(case, node, Place::Unsent, Item::of(event)));
            }
            Record::Marked(ids) => {
                for item in ids.iter().filter_map(|id| Some(Item::of(&ledger.trace(*id)?.event))) {
                    if self.end(case, (node, Place::Unsent), item.order, &|own| own == item).is_some() {
                        self.begin(case, node, Place::Sent, item);
                    }
                }
            }
            Record::Accepted { events, .. } => {
                for Routed { envelope, matched, .. } in events.iter() {
                    *self.disks[node.index()].orders.row(envelope.id) = envelope.event.order;
                    self.begin(case, node, Place::Accepted, Item::in_envelope(envelope, 0_u8));
                    for (_, target) in case.design.targets.iter().zip(0_u8..).filter(|(own, _)| matched >> own.rule & 1 == 1) {
                        self.begin(case, node, Place::Pending, Item::in_envelope(envelope, target));
                    }
                }
            }
            Record::Settled(fates) => {
                for &(key, fate) in fates.iter() {
                    let (copy, target) = ((key >> 8) as u32, key as u32 & 0xff);
                    let is_meant = |own: Item| (own.copy, own.slot) == (copy, target);
                    let order = self.disks[node.index()].orders.value(copy);
                    let Some(stay) = self.end(case, (node, Place::Pending), order, &is_meant) else { continue };
                    stay.is_erased = fate == Fate::Dropped;
                    let item = stay.item;
                    (fate == Fate::DeadLettered).then(|| self.dead_letter(case, node, item));
                }
            }
            Record::Enqueued { deliveries, .. } => {
                let saved = deliveries.iter().filter_map(|(delivery, id)| Some(Item::in_envelope(&delivery.envelope, (*id)?)));
                saved.for_each(|item| self.enqueue(case, node, item));
            }
            Record::Deleted(ids) => ids.iter().for_each(|id| _ = self.dequeue(case, node, *id)),
            Record::DeadLettered(ids) => {
                ids.iter().for_each(|id| _ = self.dequeue(case, node, *id).map(|item| self.dead_letter(case, node, item)));
            }
            Record::Redriven { .. } => self.redrive(case, node),
            Record::Handled { messages, .. } => {
                for handling in messages.iter() {
                    match handling.result {
                        Handled::Done(Change::Status(..)) => self.replace_row(case, node, Item::queued(&handling.message)),
                        Handled::Done(Change::Effect) => self.begin(case, node, Place::Effects, Item::queued(&handling.message)),
                        _ => {}
                    }
                }
            }
            _ => {}
        }
    }

    fn enqueue(&mut self, case: &Case<'_>, queue: NodeId, item: Item) {
        let disk = &mut self.disks[queue.index()];
        (*disk.orders.row(item.slot), disk.last_id) = (item.order, item.slot);
        self.begin(case, queue, Place::Queue, item);
    }

    fn dequeue(&mut self, case: &Case<'_>, queue: NodeId, id: u32) -> Option<Item> {
        let order = self.disks[queue.index()].orders.value(id);
        self.end(case, (queue, Place::Queue), order, &|own| own.slot == id).map(|stay| stay.item)
    }

    fn dead_letter(&mut self, case: &Case<'_>, node: NodeId, item: Item) {
        self.disks[node.index()].dead.push(item);
        self.begin(case, node, Place::DeadLetters, item);
    }

    fn redrive(&mut self, case: &Case<'_>, node: NodeId) {
        for &item in std::mem::take(&mut self.disks[node.index()].dead).iter() {
            self.end(case, (node, Place::DeadLetters), item.order, &|own| own == item);
            if node == BUS {
                self.begin(case, node, Place::Pending, item);
            } else {
                self.enqueue(case, node, Item { slot: self.disks[node.index()].last_id + 1, ..item });
            }
        }
    }

    /// Compares the stays with the records that a restarted server finds, if it has lost any.
    fn reread(&mut self, case: &Case<'_>, node: NodeId, ledger: &Ledger) {
        let slots = case.world.hosts()[node.index()].disk.slots();
        let intact = || slots.iter().filter_map(|slot| if let Slot::Intact(record) = slot { Some(record) } else { None });
        if intact().count() == self.disks[node.index()].records {
            return;
        }
        let mut replay = Itineraries::new(self.disks.len());
        intact().for_each(|record| replay.on_record(case, node, record, ledger));
        for (number, Stay { item, place, .. }) in self.lasting(node) {
            let is_recreated = replay.end(case, (node, place), item.order, &|own| own == item).is_some();
            if let Some(stay) = self.stays.get_mut(number).filter(|_| !is_recreated) {
                (stay.to_us, stay.is_erased) = (Some(case.event.at_us), true);
            }
        }
        replay.lasting(node).iter().rev().for_each(|(_, stay)| self.begin(case, node, stay.place, stay.item));
        self.disks[node.index()] = replay.disks.swap_remove(node.index());
    }

    /// A node's lasting stays with their numbers, newest first within each order.
    fn lasting(&self, node: NodeId) -> Vec<(u32, Stay)> {
        let orders = self.stays.latest[node.index()].newest_first().map(|(order, _)| order);
        let stays = orders.flat_map(|order| self.stays.chain(node, order));
        stays.filter(|(_, stay)| stay.to_us.is_none()).map(|(number, stay)| (number, *stay)).collect()
    }

    /// Compares the publisher's memory with its previous contents.
    fn watch_memory(&mut self, case: &Case<'_>, node: NodeId) {
        let has_outbox = case.world.deployment().configs[ORDERS.index()].rules.publishing() == Publishing::Outbox;
        if node != if has_outbox { RELAY } else { ORDERS } {
            return;
        }
        let memory = case.memory(node);
        let held: Vec<Item> = match memory {
            Some(Role::Relay(relay)) => relay.published.iter().chain(&relay.waiting).map(Item::of).collect(),
            Some(Role::Orders(orders)) => orders.outbox.rows.iter().take(BATCH_MAX * BATCH_MAX).map(Item::of).collect(),
            _ => Vec::new(),
        };
        for item in std::mem::take(&mut self.in_memory) {
            if held.contains(&item) {
                self.in_memory.push(item);
            } else if let Some(stay) = self.end(case, (node, Place::Memory), item.order, &|own| own == item) {
                stay.is_erased = memory.is_none();
            }
        }
        for item in held {
            if !self.in_memory.contains(&item) {
                self.in_memory.push(item);
                self.begin(case, node, Place::Memory, item);
            }
        }
    }

    /// Gives the hops of a batch their results, as soon as its consumer starts to save them.
    fn watch_work(&mut self, case: &Case<'_>, node: NodeId) {
        let Part::Consumer(consumer) = case.design.part(node) else { return };
        let queue = case.design.queue_node(case.design.consumers[consumer].queue);
        for write in case.world.hosts()[node.index()].disk.pending().filter(|write| write.cause == case.event.id) {
            let Record::Handled { messages, .. } = &write.record else { continue };
            for Handling { message, result, .. } in messages.iter() {
                let (item, receives) = (Item::queued(message), message.receives);
                let is_meant = |hop: &Hop| {
                    let has_arrived = hop.end_us.is_some() && !hop.is_lost && hop.to() == node;
                    (hop.item, hop.receives) == (item, receives) && has_arrived && hop.result.is_none()
                };
                let Some(hop) = self.hops.find_mut(queue, item.order, &is_meant) else { continue };
                hop.result = Some((case.event.at_us, *result));
            }
        }
    }

    /// Enters a message that has just been sent. After an action the world lists some messages again.
    fn launch(&mut self, case: &Case<'_>, slot: u32, ledger: &Ledger) {
        let (Some(flight), Some(message)) = (case.world.kernel().flight(slot), case.world.payload(slot)) else { return };
        if self.in_flight.contains_key(&flight.id) {
            return;
        }
        let mut numbers = None;
        let mut add = |leg, item: Item, receives| {
            let (message, sent_us) = (flight.id, flight.sent_us);
            let hop = Hop {
                item,
                leg,
                message,
                receives,
                sent_us,
                end_us: None,
                ended_by: EventId::NONE,
                is_lost: false,
                result: None,
            };
            let number = self.hops.push(flight.envelope.from, item.order, hop);
            numbers.get_or_insert((number, number)).1 = number;
        };
        match message {
            Message::Rows(events) | Message::PutEvents(events) => {
                events.iter().for_each(|own| add(Leg::Forward, Item::of(own), 0))
            }
            Message::PutResult(results) => {
                let leg = |is_accepted| if is_accepted { Leg::Acknowledgment } else { Leg::Rejection };
                results.iter().for_each(|(event, is_accepted)| add(leg(*is_accepted), Item::of(event), 0));
            }
            Message::Mark(ids) => {
                ids.iter().filter_map(|id| ledger.trace(*id)).for_each(|own| add(Leg::Acknowledgment, Item::of(&own.event), 0));
            }
            Message::Deliver(all) => {
                all.iter().for_each(|own| add(Leg::Forward, Item::in_envelope(&own.envelope, own.target), 0))
            }
            Message::Batch(all) => all.iter().for_each(|own| add(Leg::Forward, Item::queued(own), own.receives)),
            Message::Delete(all) => all.iter().for_each(|own| add(Leg::Delete, Item::queued(own), own.receives)),
            _ => {}
        }
        self.in_flight.extend(numbers.map(|numbers| (flight.id, numbers)));
    }

    fn land(&mut self, case: &Case<'_>) {
        let Some((first, last)) = self.in_flight.remove(&case.event.item) else { return };
        for number in first..=last {
            let Some(hop) = self.hops.get_mut(number) else { continue };
            (hop.end_us, hop.ended_by, hop.is_lost) = (Some(case.event.at_us), case.event.id, case.event.kind == EventKind::Lost);
        }
    }
}
