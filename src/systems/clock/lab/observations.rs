//! The lines of the algorithm that no process runs: timestamps from the wall clock, and comparisons of two events.
//!
//! An event is compared with the last events of the other processes. Of several that fit a line, the latest by its clock is shown.

use super::Clocks;
use super::algorithm::stamps_by_wall_clock;
use crate::core::node::Node;
use crate::core::order::Order;
use crate::core::process::Process;
use crate::core::{decisions, notes, report};
use netsplit_base::{NodeId, Note, NoteKind, note_kinds};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::World;
use netsplit_sim::trace::Event;

note_kinds! {
    /// The wall clock at a local event.
    WALL_LOCAL = "clock.wall-local", ["time": TimeUs];
    /// The same at a send.
    WALL_SEND = "clock.wall-send", ["time": TimeUs];
    /// The same at a receipt whose sender has had further events.
    WALL_RECEIPT = "clock.wall-receipt", ["time": TimeUs];
    /// The wall clocks at a receipt and at its send.
    WALL_MESSAGE = "clock.wall-message", ["from": Node, "sent": TimeUs, "time": TimeUs];
    /// The Lamport times of a send and its receipt, which are in this order.
    LAMPORT_ORDERS = "clock.lamport-orders", ["from": Node, "message": Int, "after": Int];
    /// An event has a lower Lamport time than an earlier one.
    LAMPORT_LOWER = "clock.lamport-lower", ["other": Node, "own": Int, "theirs": Int];
    /// The hybrid timestamps of a send and its receipt.
    HYBRID_ORDERS = "clock.hybrid-orders", ["message": Hybrid, "after": Hybrid];
    /// Another process's last event happened before this one.
    VECTOR_BEFORE = "clock.vector-before", ["other": Node, "own": Vector, "theirs": Vector];
    /// The same for timestamps that a note cannot show.
    STAMP_BEFORE = "clock.stamp-before", ["other": Node];
    /// Neither timestamp is within the other. The flag is the verdict of the rule.
    VECTORS_CROSS = "clock.vectors-cross", ["other": Node, "own": Vector, "theirs": Vector, "is_concurrent": Int];
    /// The same for timestamps that a note cannot show.
    STAMPS_CROSS = "clock.stamps-cross", ["other": Node];
}

/// A process that has just had an event.
struct Observed<'a> {
    world: &'a World<Clocks>,
    process: &'a Process,
    notes: &'a [Note],
}

pub(super) fn of(run: &dyn Run, event: &Event, notes: &[Note]) -> Vec<Note> {
    let (Some(live), Some(node)) = (CheckedWorld::<Clocks>::of(run), event.node()) else { return Vec::new() };
    let Node::Process(process) = live.world().core(node) else { return Vec::new() };
    let observed = Observed { world: live.world(), process, notes };
    if [&notes::ACTS, &notes::SENDS, &notes::RECEIVES].iter().all(|kind| observed.note(kind).is_none()) {
        return Vec::new();
    }
    let found = [
        observed.wall_clock(),
        observed.lamport_order(),
        observed.lower_lamport(),
        observed.hybrid_order(),
        observed.earlier_event(),
        observed.concurrent_event(),
    ];
    found.into_iter().flatten().collect()
}

impl Observed<'_> {
    fn note(&self, kind: &NoteKind) -> Option<&Note> {
        self.notes.iter().find(|note| note.kind.key == kind.key)
    }

    /// The other processes that have had an event.
    fn others(&self) -> impl Iterator<Item = &Process> {
        self.world.hosts().iter().filter_map(|host| match &host.core {
            Node::Process(other) if other.events() > 0 && other.actor().node != self.process.actor().node => Some(other),
            _ => None,
        })
    }

    fn wall_clock(&self) -> Option<Note> {
        if !stamps_by_wall_clock(self.world.plan()) {
            return None;
        }
        let time = self.process.last_wall_us();
        let Some(receipt) = self.note(&notes::RECEIVES) else {
            return Some(Note::new(if self.note(&notes::SENDS).is_some() { &WALL_SEND } else { &WALL_LOCAL }, [time]));
        };
        let from = NodeId(receipt.arg("from")? as u16);
        let sender = self.others().find(|other| other.actor().node == from);
        match sender.filter(|sender| Some(sender.events()) == receipt.arg("theirs")) {
            Some(sender) => Some(Note::new(&WALL_MESSAGE, [number(sender), sender.last_wall_us(), time])),
            None => Some(Note::new(&WALL_RECEIPT, [time])),
        }
    }

    fn lamport_order(&self) -> Option<Note> {
        let receipt = self.note(&decisions::LAMPORT_RECEIPT)?;
        let message = receipt.arg("message")?;
        let after = receipt.arg("after")?;
        (message < after).then_some(Note::new(&LAMPORT_ORDERS, [receipt.arg("from")?, message, after]))
    }

    fn lower_lamport(&self) -> Option<Note> {
        let own = self.process.stamp().lamport?;
        let other = self.others().max_by_key(|other| other.stamp().lamport)?;
        let theirs = other.stamp().lamport?;
        (own < theirs).then(|| Note::new(&LAMPORT_LOWER, [number(other), own.0, theirs.0]))
    }

    fn hybrid_order(&self) -> Option<Note> {
        let receipt = self.note(&decisions::HYBRID_RECEIPT)?;
        Some(Note::new(&HYBRID_ORDERS, [receipt.arg("message")?, receipt.arg("after")?]))
    }

    fn earlier_event(&self) -> Option<Note> {
        let other = self.latest_in(Order::Before)?;
        Some(match (self.whole_vector(self.process), self.whole_vector(other)) {
            (Some(own), Some(theirs)) => Note::new(&VECTOR_BEFORE, [number(other), own, theirs]),
            _ => Note::new(&STAMP_BEFORE, [number(other)]),
        })
    }

    fn concurrent_event(&self) -> Option<Note> {
        let other = self.latest_in(Order::Concurrent)?;
        let is_concurrent = self.process.config().rules.verdict(false, false) == Order::Concurrent;
        Some(match (self.whole_vector(self.process), self.whole_vector(other)) {
            (Some(own), Some(theirs)) => Note::new(&VECTORS_CROSS, [number(other), own, theirs, is_concurrent.into()]),
            _ => Note::new(&STAMPS_CROSS, [number(other)]),
        })
    }

    /// Of the processes whose last event is in this order to the observed one, that whose vector counts the most events.
    fn latest_in(&self, order: Order) -> Option<&Process> {
        let fitting = self.others().filter(|other| order_of(other, self.process) == Some(order));
        fitting.max_by_key(|other| other.stamp().vector.as_ref().map(|vector| vector.iter().map(|(_, count)| count).sum::<u64>()))
    }

    /// `None` after a restart, because a comparison then also depends on older entries, which the packed vector lacks.
    fn whole_vector(&self, process: &Process) -> Option<u64> {
        let vector = process.stamp().vector.as_ref()?;
        if vector.iter().any(|(actor, _)| actor.incarnation > 0) {
            return None;
        }
        report::vector(vector, process.config().servers).packed()
    }
}

/// The order of two processes' last events, by their vectors or else by their interval trees.
fn order_of(a: &Process, b: &Process) -> Option<Order> {
    if let (Some(a), Some(b)) = (&a.stamp().vector, &b.stamp().vector) {
        return Some(a.compare(b));
    }
    Some(a.stamp().itc.as_ref()?.compare(b.stamp().itc.as_ref()?))
}

fn number(process: &Process) -> u64 {
    process.actor().node.0.into()
}
