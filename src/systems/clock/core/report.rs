//! Turns timestamps into the operands of [`decisions`]. It runs only in a replay that asks for them.

use super::causal::Broadcast;
use super::decisions;
use super::hlc::Hlc;
use super::itc::{self, Id};
use super::node::Node;
use super::stamp::{Actor, Stamp};
use super::vector::Vector;
use netsplit_base::{HybridArg, NodeId, NoteKind, VectorArg, VectorEntry};
use netsplit_node::Effects;

/// The whole interval in parts per million, which can be halved six times without a remainder.
const INTERVAL_PPM: u64 = 1_000_000;

/// The decisions of each clock at one kind of event that receives nothing.
pub(super) struct Tick {
    lamport: &'static NoteKind,
    vector: &'static NoteKind,
    entry: &'static NoteKind,
    hybrid: &'static NoteKind,
}

pub(super) static LOCAL: Tick = Tick {
    lamport: &decisions::LAMPORT_LOCAL,
    vector: &decisions::VECTOR_LOCAL,
    entry: &decisions::ENTRY_LOCAL,
    hybrid: &decisions::HYBRID_LOCAL,
};

pub(super) static SEND: Tick = Tick {
    lamport: &decisions::LAMPORT_SEND,
    vector: &decisions::VECTOR_SEND,
    entry: &decisions::ENTRY_SEND,
    hybrid: &decisions::HYBRID_SEND,
};

/// A process just before an event.
pub(super) struct Before {
    pub(super) actor: Actor,
    pub(super) servers: u16,
    pub(super) stamp: Stamp,
    pub(super) wall_us: u64,
}

impl Before {
    pub(super) fn report_tick(&self, tick: &Tick, after: &Stamp, out: &mut Effects<Node>) {
        if let (Some(before), Some(after)) = (self.stamp.lamport, after.lamport) {
            out.decision(tick.lamport, [before.0, after.0]);
        }
        if let (Some(before), Some(after)) = (self.hybrid(self.stamp.hybrid), self.hybrid(after.hybrid)) {
            out.decision(tick.hybrid, [before, self.wall_us, after]);
        }
        let (Some(before), Some(after)) = (&self.stamp.vector, &after.vector) else { return };
        match (self.own_vector(before), self.own_vector(after)) {
            (Some(before), Some(after)) => out.decision(tick.vector, [self.actor.node.0.into(), before, after]),
            _ => out.decision(tick.entry, [before.get(&self.actor), after.get(&self.actor)]),
        }
    }

    /// Reports a receipt at the Lamport clock and the hybrid clock.
    pub(super) fn report_receipt(&self, from: NodeId, message: &Stamp, after: &Stamp, out: &mut Effects<Node>) {
        let stamps = [&self.stamp, message, after];
        if let [Some(before), Some(message), Some(after)] = stamps.map(|stamp| stamp.lamport) {
            out.decision(&decisions::LAMPORT_RECEIPT, [from.0.into(), before.0, message.0, after.0]);
        }
        if let [Some(before), Some(message), Some(after)] = stamps.map(|stamp| self.hybrid(stamp.hybrid)) {
            out.decision(&decisions::HYBRID_RECEIPT, [before, message, self.wall_us, after]);
        }
    }

    /// Reports a receipt at the vector clock, before any entry is dropped.
    pub(super) fn report_merge(&self, from: NodeId, message: &Vector<Actor>, after: &Vector<Actor>, out: &mut Effects<Node>) {
        let Some(before) = &self.stamp.vector else { return };
        let whole = [self.own_vector(before), vector(message, self.servers).packed(), self.own_vector(after)];
        if let [Some(before), Some(message), Some(after)] = whole {
            return out.decision(&decisions::VECTOR_RECEIPT, [self.actor.node.0.into(), before, message, after]);
        }
        let sender = newest_actor(message, from);
        out.decision(&decisions::SENDERS_ENTRY, [from.0.into(), before.get(&sender), message.get(&sender), after.get(&sender)]);
        out.decision(&decisions::ENTRY_RECEIPT, [before.get(&self.actor), message.get(&self.actor), after.get(&self.actor)]);
    }

    pub(super) fn report_kept(&self, whole: &Vector<Actor>, kept: &Vector<Actor>, out: &mut Effects<Node>) {
        match (self.own_vector(whole), self.own_vector(kept)) {
            (Some(whole), Some(kept)) => out.decision(&decisions::KEEPS_VECTOR, [whole, kept]),
            _ => out.decision(&decisions::KEEPS_ENTRIES, [whole.len() as u64, kept.len() as u64]),
        }
    }

    /// A vector with the entry under which the process counts; `None` if it does not fit, or if that entry is not the newest.
    fn own_vector(&self, own: &Vector<Actor>) -> Option<u64> {
        if newest_actor(own, self.actor.node) > self.actor {
            return None;
        }
        let mut shown = vector(own, self.servers);
        *shown.0.get_mut(self.actor.node.index())? = entry(own, self.actor);
        shown.packed()
    }

    /// `None` unless both the timestamp and the wall clock fit.
    fn hybrid(&self, stamp: Option<Hlc>) -> Option<u64> {
        HybridArg { time_us: self.wall_us, count: 0 }.packed()?;
        let Hlc { l, c } = stamp?;
        HybridArg { time_us: l, count: c }.packed()
    }
}

/// A process counts under a new id after each restart. This is the newest one that the vector knows.
pub(crate) fn newest_actor(vector: &Vector<Actor>, node: NodeId) -> Actor {
    let known = vector.iter().map(|(actor, _)| *actor).filter(|actor| actor.node == node);
    known.max().unwrap_or(Actor { node, incarnation: 0 })
}

/// A vector as the picture shows it, with the newest entry of each node.
pub(crate) fn vector(vector: &Vector<Actor>, servers: u16) -> VectorArg {
    VectorArg((0..servers).map(|node| entry(vector, newest_actor(vector, NodeId(node)))).collect())
}

fn entry(vector: &Vector<Actor>, actor: Actor) -> VectorEntry {
    VectorEntry { restarts: actor.incarnation.into(), count: vector.get(&actor) }
}

/// Reports a split, unless a share is too small to be shown exactly.
pub(super) fn fork(to: NodeId, before: &itc::Stamp, given: &itc::Stamp, kept: &itc::Stamp, out: &mut Effects<Node>) {
    if let [Some(before), Some(given), Some(kept)] = [before, given, kept].map(|stamp| share(&stamp.id, INTERVAL_PPM)) {
        out.decision(&decisions::FORKS, [to.0.into(), before, given, kept]);
    }
}

/// The size of a share of an interval with this width; `None` if it is no whole number.
fn share(id: &Id, width: u64) -> Option<u64> {
    match id {
        Id::None => Some(0),
        Id::All => Some(width),
        Id::Halves(halves) if width.is_multiple_of(2) => Some(share(&halves.0, width / 2)? + share(&halves.1, width / 2)?),
        Id::Halves(_) => None,
    }
}

/// Reports that a message is held back, or else each message that its arrival has made ready. `delivered` is from before that.
pub(super) fn arrival(message: &Broadcast<u64>, ready: &[Broadcast<u64>], mut delivered: Vec<u64>, out: &mut Effects<Node>) {
    if ready.is_empty() {
        delivery(message, &delivered, false, out);
    }
    for next in ready {
        delivery(next, &delivered, true, out);
        delivered[next.origin] = delivered[next.origin].max(next.n);
    }
}

fn delivery(message: &Broadcast<u64>, delivered: &[u64], delivers: bool, out: &mut Effects<Node>) {
    let mut needed = message.after.clone();
    needed[message.origin] = message.n;
    if let (Some(needed), Some(delivered)) = (counts(&needed), counts(delivered)) {
        out.decision(&decisions::CHECKS_CAUSES, [message.origin as u64, needed, delivered, delivers.into()]);
    }
}

fn counts(counts: &[u64]) -> Option<u64> {
    VectorArg(counts.iter().map(|&count| VectorEntry { restarts: 0, count }).collect()).packed()
}
