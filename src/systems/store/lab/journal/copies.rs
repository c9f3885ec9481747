//! The recent past of the replicas' copies and of the messages that carry them, for the views.

use crate::checks::AnyStore;
use crate::core::ap::{self, Object};
use crate::core::cp::{self, Tagged};
use crate::core::node::{Either, Message, Node};
use netsplit_base::{Chunked, EventId, NodeId, OpId};
use netsplit_sim::World;
use netsplit_sim::kernel::Flight;
use netsplit_sim::trace::{Event, EventKind};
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

    /// A message among the latest entries.
    pub(crate) fn sent(&self, id: EventId) -> Option<&Sent> {
        const SEARCHED: usize = 256;
        (0..self.entries.len()).rev().take(SEARCHED).find_map(|n| match &self.entries[n].fact {
            Fact::Sent(sent) if sent.id == id => Some(sent),
            _ => None,
        })
    }

    /// Adds an event to the journal: a message's delivery or loss, and the stored copies that the handling node changed and the
    /// messages that it sent. Old entries are trimmed in batches.
    pub(crate) fn step(&mut self, event: &Event, world: &World<impl AnyStore>) {
        if matches!(event.kind, EventKind::Delivered | EventKind::Lost) {
            self.push(event, Fact::Ended(event.item, event.kind == EventKind::Delivered));
        }
        if event.kind.is_step()
            && let Some(node) = event.node()
        {
            self.record_copies(event, node, world.core(node));
            self.record_sends(event, node, world);
        }
        if self.entries.len() >= 2 * KEPT {
            self.trim();
        }
    }

    /// Bounds the journal by folding its oldest entries into the base. Their copies remain, and their messages are dropped.
    fn trim(&mut self) {
        self.complete_from_us = self.entries[KEPT].at_us;
        let base = Arc::make_mut(&mut self.base);
        for entry in self.entries.iter().take(KEPT) {
            match entry.fact {
                Fact::Started(node) => {
                    base.retain(|(owner, _), _| *owner != node);
                    base.insert((node, None), entry.clone());
                }
                Fact::Holds(node, key, _) => {
                    base.insert((node, Some(key)), entry.clone());
                }
                Fact::Sent(_) | Fact::Ended(..) => {}
            }
        }
        for entry in base.values_mut() {
            entry.at_us = self.complete_from_us;
        }
        self.entries.remove_front(KEPT);
    }

    fn push(&mut self, event: &Event, fact: Fact) {
        self.entries.push(Entry { at_us: event.at_us, event: event.id, fact });
    }

    /// Records the copies that a replica's step may have changed.
    fn record_copies(&mut self, event: &Event, id: NodeId, node: &Node) {
        if event.kind == EventKind::Started {
            self.record_start(event, id, node);
            return;
        }
        match node {
            Node::Ap(ap::Node::Replica(replica)) => {
                for change in replica.changes() {
                    self.record_copy(event, id, node, change.key);
                }
            }
            Node::Cp(cp::Node::Replica(replica)) => {
                // A value is recorded when it is pending, and again when it is on disk. A disk event's figure is the key.
                let changed_key =
                    if event.kind == EventKind::Persisted { Some(event.figure()) } else { replica.last_unsaved_key() };
                if let Some(key) = changed_key {
                    self.record_copy(event, id, node, key);
                }
            }
            _ => {}
        }
    }

    /// Records a node's start, followed by all copies and hints that it has read from its disk.
    fn record_start(&mut self, event: &Event, id: NodeId, node: &Node) {
        self.push(event, Fact::Started(id));
        match node {
            Node::Ap(ap::Node::Replica(replica)) => {
                for (key, _) in replica.objects() {
                    self.record_copy(event, id, node, key);
                }
                for (_, key, _) in replica.hints() {
                    self.record_copy(event, id, node, key);
                }
            }
            Node::Cp(cp::Node::Replica(replica)) => {
                for (key, _) in replica.entries() {
                    self.record_copy(event, id, node, key);
                }
            }
            _ => {}
        }
    }

    fn record_copy(&mut self, event: &Event, id: NodeId, node: &Node, key: u32) {
        self.push(event, Fact::Holds(id, key, held(node, key)));
    }

    /// Records each message that a node has sent in this step.
    fn record_sends(&mut self, event: &Event, sender: NodeId, world: &World<impl AnyStore>) {
        let slots = world.launched();
        for (index, &slot) in slots.iter().enumerate() {
            let Some(flight) = world.kernel().flight(slot) else { continue };
            // After a user's action, the list still has the messages of the previous step, which are recorded already.
            if flight.envelope.from != sender || flight.sent_us != event.at_us {
                continue;
            }
            // A slot is listed once for each use, but holds only its latest message.
            if slots[..index].contains(&slot) {
                continue;
            }
            if let Some(message) = world.payload(slot) {
                self.record_message(event, flight, message);
            }
        }
    }

    /// Records a message once for each key whose request or copy it carries.
    fn record_message(&mut self, event: &Event, flight: &Flight, message: &Message) {
        let sender = flight.envelope.from;
        let mut record = |key, content| self.push(event, Fact::Sent(Sent { id: flight.id, key, content }));
        match message {
            Message::Cp(message) => {
                // One end of the link is the client, and clients are numbered after the replicas.
                let client = sender.max(flight.envelope.to);
                record(message.key, Content::Phase(OpId { client, n: message.request }, message.body));
            }
            Message::Ap(ap::Message(body)) => match body {
                ap::Body::Call(call) => record(call.request.key, Content::Call(OpId { client: sender, n: call.n })),
                ap::Body::Replicate { key, object, .. }
                | ap::Body::Repair { key, object }
                | ap::Body::Handoff { key, object } => {
                    record(*key, Content::Copy(object.clone()));
                }
                ap::Body::Exchange { objects, .. } => {
                    for (key, object) in objects.iter() {
                        record(*key, Content::Copy(object.clone()));
                    }
                }
                _ => {}
            },
        }
    }
}
