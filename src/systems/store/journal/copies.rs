//! The recent past of the replicas' copies and of the messages that carry them, for the lane view.
//!
//! It is saved in every checkpoint, but enters no verdict and no fingerprint.

use crate::base::{Chunked, EventId, NodeId, OpId};
use crate::sim::World;
use crate::sim::trace::{Event, EventKind};
use crate::systems::store::checks::AnyStore;
use crate::systems::store::core::ap::{self, Object};
use crate::systems::store::core::cp::{self, Tagged};
use crate::systems::store::core::node::{Either, Message, Node};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The number of entries to keep, at least.
const KEPT: usize = 2048;

/// A replica's copy of a key.
pub(crate) type Value = Either<Arc<Object>, Tagged>;

#[derive(Clone, Debug, Default)]
pub(crate) struct Journal {
    /// The state that the removed entries led to: each replica's last start, and its last copy of each key since then.
    base: Arc<BTreeMap<(NodeId, Option<u32>), Entry>>,
    entries: Chunked<Entry, 32>,
    /// The time from which the entries are complete.
    pub(crate) complete_from_us: u64,
}

#[derive(Clone, Debug)]
pub(crate) struct Entry {
    pub(crate) at_us: u64,
    pub(crate) event: EventId,
    pub(crate) fact: Fact,
}

#[derive(Clone, Debug)]
pub(crate) enum Fact {
    /// A replica starts without copies. Those on its disk follow.
    Started(NodeId),
    /// A replica has handled a change to a key.
    Holds(NodeId, u32, Held),
    Sent(Sent),
    /// A message has been delivered (true) or lost.
    Ended(EventId, bool),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Held {
    /// `None` if the replica has no trace of the key.
    pub(crate) value: Option<Value>,
    /// True for a hint, and for a value that is not on disk yet.
    pub(crate) is_pending: bool,
}

/// A message about one key. Its id names its link.
#[derive(Clone, Debug)]
pub(crate) struct Sent {
    pub(crate) id: EventId,
    pub(crate) key: u32,
    pub(crate) content: Content,
}

#[derive(Clone, Debug)]
pub(crate) enum Content {
    /// A request to its coordinator in the AP store.
    Call(OpId),
    /// A copy between replicas of the AP store.
    Copy(Arc<Object>),
    /// A message of a request's phases in the CP store.
    Phase(OpId, cp::Body),
}

/// A replica's copy of a key, or else its hint.
pub(crate) fn held(node: &Node, key: u32) -> Held {
    match node {
        Node::Ap(ap::Node::Replica(replica)) => {
            let value = replica.copies(key).next().cloned().map(Value::Ap);
            Held { is_pending: value.is_some() && !replica.is_home(key), value }
        }
        Node::Cp(cp::Node::Replica(replica)) => {
            let newest = replica.newest(key);
            Held { value: (newest != Tagged::default()).then_some(Value::Cp(newest)), is_pending: newest != replica.saved(key) }
        }
        _ => Held::default(),
    }
}

impl Journal {
    pub(crate) fn entries(&self) -> impl Iterator<Item = &Entry> {
        self.base.values().chain(self.entries.iter())
    }

    pub(crate) fn step(&mut self, event: &Event, world: &World<impl AnyStore>) {
        if matches!(event.kind, EventKind::Delivered | EventKind::Lost) {
            self.push(event, Fact::Ended(event.item, event.kind == EventKind::Delivered));
        }
        if let Some(node) = event.node().filter(|_| event.kind.is_step()) {
            self.record_copies(event, node, world.core(node));
            self.record_sends(event, world);
        }
        if self.entries.len() >= 2 * KEPT {
            self.trim();
        }
    }

    /// Folds the oldest entries into the base.
    fn trim(&mut self) {
        self.complete_from_us = self.entries[KEPT].at_us;
        let base = Arc::make_mut(&mut self.base);
        for entry in self.entries.iter().take(KEPT) {
            match entry.fact {
                Fact::Started(node) => {
                    base.retain(|(owner, _), _| *owner != node);
                    base.insert((node, None), entry.clone());
                }
                Fact::Holds(node, key, _) => _ = base.insert((node, Some(key)), entry.clone()),
                _ => {}
            }
        }
        base.values_mut().for_each(|entry| entry.at_us = self.complete_from_us);
        self.entries.remove_front(KEPT);
    }

    fn push(&mut self, event: &Event, fact: Fact) {
        self.entries.push(Entry { at_us: event.at_us, event: event.id, fact });
    }

    fn record_copies(&mut self, event: &Event, id: NodeId, node: &Node) {
        if event.kind == EventKind::Started {
            self.push(event, Fact::Started(id));
        }
        let record = |key| self.push(event, Fact::Holds(id, key, held(node, key)));
        match (node, event.kind) {
            (Node::Ap(ap::Node::Replica(replica)), EventKind::Started) => {
                replica.objects().map(|(key, _)| key).chain(replica.hints().map(|(_, key, _)| key)).for_each(record);
            }
            (Node::Ap(ap::Node::Replica(replica)), _) => replica.changes().iter().map(|change| change.key).for_each(record),
            (Node::Cp(cp::Node::Replica(replica)), EventKind::Started) => replica.entries().map(|(key, _)| key).for_each(record),
            (Node::Cp(cp::Node::Replica(_)), EventKind::Persisted) => [event.detail].into_iter().for_each(record),
            (Node::Cp(cp::Node::Replica(replica)), _) => replica.last_unsaved_key().into_iter().for_each(record),
            _ => {}
        }
    }

    fn record_sends(&mut self, event: &Event, world: &World<impl AnyStore>) {
        for (index, &slot) in world.launched().iter().enumerate() {
            // A slot is listed once for each use, and a user's action adds to the list of the previous step.
            let is_new = |sent_us| sent_us == event.at_us && !world.launched()[..index].contains(&slot);
            let flight = world.kernel().flight(slot).filter(|it| Some(it.envelope.from) == event.node() && is_new(it.sent_us));
            let (Some(flight), Some(message)) = (flight, world.payload(slot)) else { continue };
            let (from, to) = (flight.envelope.from, flight.envelope.to);
            let mut record = |key, content| self.push(event, Fact::Sent(Sent { id: flight.id, key, content }));
            match message {
                Message::Cp(message) => {
                    record(message.key, Content::Phase(OpId { client: from.max(to), n: message.request }, message.body));
                }
                Message::Ap(ap::Message(body)) => match body {
                    ap::Body::Call(call) => record(call.request.key, Content::Call(OpId { client: from, n: call.n })),
                    ap::Body::Replicate { key, object, .. }
                    | ap::Body::Repair { key, object }
                    | ap::Body::Handoff { key, object } => {
                        record(*key, Content::Copy(object.clone()));
                    }
                    ap::Body::Exchange { objects, .. } => {
                        objects.iter().for_each(|(key, object)| record(*key, Content::Copy(object.clone())));
                    }
                    _ => {}
                },
            }
        }
    }
}
