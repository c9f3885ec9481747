//! The live checks. They read each record as it reaches a disk, and enter it in the [`ledger`], which the views show too.

pub(crate) mod delivery;
mod handling;
pub(crate) mod ledger;
mod losses;
pub(crate) mod notes;
pub(crate) mod publishing;
mod saga;
#[cfg(test)]
mod tests;

use self::delivery::Deliveries;
use self::handling::Handlings;
use self::ledger::Ledger;
use self::publishing::Publications;
use self::saga::Sagas;
use super::EventBus;
use super::core::design::{Design, Part};
use super::core::jobs::Job;
use super::core::node::Role;
use super::core::record::Record;
use crate::core;
use crate::journal::itinerary::Itineraries;
use crate::journal::routing::RoutingLog;
use crate::journal::sagas::Journal;
use netsplit_base::ids::PlaceKind;
use netsplit_base::{Encoder, EventId, NodeId, Note, NoteKind};
use netsplit_contract::checker::{Checker, EventsSeen};
use netsplit_contract::verdict::{Status, Verdict};
use netsplit_contract::violation::{Judged, properties};
use netsplit_node::Slot;
use netsplit_sim::World;
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::{Event, EventKind};
use std::sync::Arc;

// The events that the checks judge.
const NEW_EVENTS: Judged = Judged::Notes(&[
    &core::notes::SAVES_BOTH,
    &core::notes::SAVES_CANCELLATION,
    &core::notes::SAVES_ORDER,
    &core::notes::PUBLISHES_FIRST,
    &core::notes::PUBLISHES,
]);
const MATCHES: Judged = Judged::Notes(&[&core::notes::MATCHES, &core::notes::MATCHES_NONE]);
const RECEIPTS: Judged = Judged::Notes(&[&core::notes::RECEIVES]);
const SAGAS: Judged = Judged::Notes(&[&core::notes::RESERVES, &core::notes::HAS_NO_STOCK, &core::notes::STARTS_SAGA]);
const COMPENSATIONS: Judged = Judged::Notes(&[&core::notes::RELEASES, &core::notes::REFUNDS, &core::notes::LEAVES_MARK]);

properties! {
    "bus";
    Published, "saved-is-published", PUBLISHED_HOLDS, PUBLISHED_UNKNOWN, NEW_EVENTS;
    Delivered, "nothing-dropped", DELIVERED_HOLDS, DELIVERED_UNKNOWN, MATCHES;
    Accounted, "all-accounted-for", ACCOUNTED_HOLDS, ACCOUNTED_UNKNOWN, MATCHES;
    Handled, "deleted-is-handled", HANDLED_HOLDS, HANDLED_UNKNOWN, Judged::Notes(&[&core::notes::DELETES]);
    OneEffect, "one-effect", EFFECT_HOLDS, EFFECT_UNKNOWN, RECEIPTS;
    Replay, "replay-is-harmless", REPLAY_HOLDS, REPLAY_UNKNOWN, Judged::Notes(&[&core::notes::REPLAYS]);
    GroupOrder, "group-order", GROUP_HOLDS, GROUP_UNKNOWN, RECEIPTS;
    Status, "newest-status", STATUS_HOLDS, STATUS_UNKNOWN, RECEIPTS;
    NoLoop, "no-rule-loop", LOOP_HOLDS, LOOP_UNKNOWN, MATCHES;
    AllOrNothing, "all-or-nothing", SAGA_HOLDS, SAGA_UNKNOWN, SAGAS;
    StepOnce, "step-once", STEP_HOLDS, STEP_UNKNOWN, SAGAS;
    UndoneWasDone, "undone-was-done", UNDONE_HOLDS, UNDONE_UNKNOWN, COMPENSATIONS;
    Balance, "books-balance", BALANCE_HOLDS, BALANCE_UNKNOWN, SAGAS;
}

/// The checkers of the event bus.
#[derive(Clone, Debug)]
pub struct Checks {
    design: Arc<Design>,
    events_seen: EventsSeen,
    /// Each server's disk after its previous event: the number of slots, and the write that completes next.
    disks: Vec<(usize, Option<Record>)>,
    pub(crate) ledger: Ledger,
    pub(crate) deliveries: Deliveries,
    pub(crate) publications: Publications,
    pub(crate) routing: RoutingLog,
    pub(crate) itineraries: Itineraries,
    handlings: Handlings,
    sagas: Sagas,
    violations: Violations,
}

/// The event under judgment, with the world after it and the place for violations.
pub(crate) struct Case<'a> {
    pub(super) event: &'a Event,
    pub(super) world: &'a World<EventBus>,
    pub(super) design: &'a Design,
    violations: &'a mut Violations,
}

impl Case<'_> {
    /// Records a violation. Its sentence has the time as the first argument, and then these.
    fn violates(&mut self, property: PropertyId, kind: &'static NoteKind, args: &[u64], earlier: &[EventId], nodes: &[NodeId]) {
        let mut note = Note { kind, args: [0; Note::MAX_ARGS] };
        note.args[0] = self.event.at_us;
        note.args[1..=args.len()].copy_from_slice(args);
        self.violations.at(property, self.event, note, earlier, nodes);
    }

    /// The memory of a node whose process exists.
    pub(super) fn memory(&self, node: NodeId) -> Option<&Role> {
        let exists = self.world.has_started(node) && !matches!(self.world.process(node), Process::Crashed | Process::Halted);
        exists.then(|| &self.world.core(node).0)
    }

    /// The records on their way to a node's disk.
    fn unsynced(&self, node: NodeId) -> impl Iterator<Item = &Record> {
        self.world.hosts()[node.index()].disk.pending().map(|pending| &pending.record)
    }

    /// The memory of a node that has nothing but what its disk has.
    fn synced_memory(&self, node: NodeId) -> Option<&Role> {
        self.memory(node).filter(|_| self.unsynced(node).next().is_none())
    }
}

impl Checks {
    pub(super) fn new(design: Arc<Design>) -> Checks {
        Checks {
            events_seen: EventsSeen::default(),
            disks: vec![(0, None); design.servers().into()],
            ledger: Ledger::new(&design),
            deliveries: Deliveries::new(&design),
            publications: Publications::default(),
            routing: RoutingLog::default(),
            itineraries: Itineraries::new(design.servers().into()),
            handlings: Handlings::new(&design),
            sagas: Sagas::default(),
            violations: Violations::default(),
            design,
        }
    }

    /// The number of sagas that are neither all done nor all undone yet.
    pub(crate) fn open_sagas(&self) -> u32 {
        self.sagas.open
    }

    /// The number of dead letters that the bus and the queues hold.
    pub(crate) fn dead_letters(&self) -> u64 {
        self.deliveries.count().dead + self.handlings.dead_letters()
    }

    pub(crate) fn is_saga_open(&self, order: u32) -> bool {
        self.sagas.is_open(order)
    }

    pub(crate) fn journal(&self) -> &Journal {
        &self.sagas.journal
    }

    /// The records that have reached a server's disk in this event.
    fn new_records(&mut self, event: &Event, node: NodeId, world: &World<EventBus>) -> Vec<Record> {
        let disk = &world.hosts()[node.index()].disk;
        let now = (disk.slots().len(), disk.head().map(|pending| pending.record.clone()));
        let (slots, head) = std::mem::replace(&mut self.disks[node.index()], now);
        match event.kind {
            EventKind::Persisted => Vec::from_iter(head),
            // Pending writes may still reach the disk in a crash.
            EventKind::Crashed => disk.slots().iter_from(slots).cloned().filter_map(Slot::intact).collect(),
            _ => Vec::new(),
        }
    }

    /// Whether a property says anything about this design.
    fn applies(&self, property: &str, world: &World<EventBus>) -> bool {
        let consumers = &self.design.consumers;
        match property {
            property::GroupOrder => world.deployment().has_fifo_queue(),
            property::Status => consumers.iter().any(|consumer| consumer.job == Job::Track),
            property::NoLoop => consumers.iter().any(|consumer| consumer.publishes.is_some()),
            property::AllOrNothing | property::StepOnce | property::UndoneWasDone | property::Balance => self.design.has_saga(),
            _ => true,
        }
    }

    /// The sentence of a passing check that has figures to report.
    fn figures(&self, property: &str) -> Option<Note> {
        let (count, moved) = (self.deliveries.count(), self.ledger.dead_lettered);
        match property {
            property::Accounted if moved > count.dead => Some(Note::new(
                &notes::ACCOUNTED_MOVES,
                [count.pending, count.delivered, count.dropped, moved, moved - self.dead_letters()],
            )),
            property::Accounted if count.matched > 0 => Some(Note::new(
                &notes::ACCOUNTED_COUNTS,
                [count.matched, count.pending, count.delivered, count.dead, count.dropped],
            )),
            property::Published if self.ledger.unpublished > 0 => {
                Some(Note::new(&notes::PUBLISHED_WAITING, [self.ledger.unpublished]))
            }
            property::AllOrNothing if self.sagas.open > 0 => Some(Note::new(&notes::SAGA_OPEN, [self.sagas.open.into()])),
            _ => None,
        }
    }
}

impl Checker<EventBus> for Checks {
    fn step(&mut self, event: &Event, world: &World<EventBus>) {
        if !self.events_seen.advance(world) {
            return;
        }
        let server = event.node().filter(|node| node.index() < self.disks.len());
        let records = server.map(|node| self.new_records(event, node, world)).unwrap_or_default();
        let case = &mut Case { event, world, design: &self.design, violations: &mut self.violations };
        if let Some(node) = server {
            self.sagas.on_event(case, node);
            for record in &records {
                self.ledger.enter(case, node, record);
                self.deliveries.on_record(case, node, record, &mut self.ledger);
                self.handlings.on_record(case, node, record, &mut self.ledger);
                self.publications.on_record(case, record, &self.ledger);
                self.sagas.on_record(case, node, record, &self.ledger);
            }
            match self.design.part(node) {
                Part::Bus => {
                    self.deliveries.compare(case);
                    self.routing.enter(case);
                }
                Part::Queue(queue) => self.handlings.compare(case, queue),
                Part::Consumer(_) => self.ledger.count_receipts(case, node),
                _ => {}
            }
            self.ledger.compare(case, node);
        }
        let is_action = matches!(event.item.place().kind(), PlaceKind::Hand | PlaceKind::Plan);
        self.ledger.own_requests.extend((event.kind == EventKind::Invoked && is_action).then_some(event.id));
        self.itineraries.enter(case, &records, &self.ledger);
        self.deliveries.find_overdue(case);
        self.publications.find_lost(case, &self.ledger);
        self.handlings.find_lost(case, &mut self.ledger);
        // A lost event may have ended its saga.
        for order in losses::find(case, &mut self.ledger) {
            self.sagas.judge(case, &[order], &self.ledger);
        }
    }

    fn verdicts(&self, world: &World<EventBus>) -> Vec<Verdict> {
        let verdicts = self.violations.verdicts(&TABLE, self.events_seen.unchecked(world));
        let with_figures = |verdict: Verdict| match self.figures(verdict.property).filter(|_| verdict.status == Status::Holds) {
            Some(note) => Verdict { note, ..verdict },
            None => verdict,
        };
        verdicts.filter(|verdict| self.applies(verdict.property, world)).map(with_figures).collect()
    }

    fn violation_count(&self) -> u32 {
        self.violations.count()
    }

    fn encode_state(&self, _: &World<EventBus>, to: &mut Encoder) {
        self.violations.encode(to);
        to.put(&(&self.ledger, &self.deliveries, &self.publications));
        to.put(&(&self.handlings, &self.sagas));
    }
}
