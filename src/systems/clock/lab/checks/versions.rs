//! Siblings are exact (Preguiça et al. 2010): a value stays until a write that has read it replaces it, and no longer.
//!
//! Let r(w) be the values that the writer of w had read, and those that their writers had read, and so on. At every replica:
//! - no sibling is in r of another, and none is there twice;
//! - what was there and is gone, or was acknowledged and is not there, is in r of a sibling.
//!
//! A writer's reads are recorded at the client when it sends. A replica is checked when an object changes and on restart, when
//! its acknowledged writes must still be there unless its disk lost data.

use super::notes;
use super::{PropertyId, Violations};
use crate::core::client::Client;
use crate::core::message::{Ask, ClockResponse, Object};
use crate::core::replica::Replica;
use netsplit_base::encode::items;
use netsplit_base::{EventId, NodeId, NodeMap, Note, NoteKind, OpId, encode_fields, sorted};
use netsplit_sim::trace::{Event, EventKind};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// More writes are not followed.
const WRITES_MAX: usize = 2_000;

#[derive(Clone, Debug)]
struct Write {
    event: EventId,
    /// The values that this write replaces: r(w) in the module docs.
    replaces: Arc<BTreeSet<u64>>,
}

encode_fields!(Write { replaces; skip event });

/// State of the sibling check.
#[derive(Clone, Debug)]
pub(super) struct Versions {
    /// By key and value: values are unique.
    writes: BTreeMap<(u32, u64), Write>,
    /// The keys and values that any writer had read. Only these can be replaced.
    read: BTreeSet<(u32, u64)>,
    /// By client: the operation that it is at.
    open: NodeMap<(OpId, Ask, NodeId)>,
    /// By replica: its objects, and how often they have changed.
    replicas: Vec<(u64, BTreeMap<u32, Arc<Object>>)>,
    /// By replica: keys and values that it has acknowledged.
    acknowledged: Vec<BTreeSet<(u32, u64)>>,
    /// Replicas whose disks lost data, so their acknowledgments no longer bind them.
    spoiled: BTreeSet<NodeId>,
    /// A value was written twice, or there are too many.
    pub(super) lost: bool,
    /// A disk has lost a value that its replica had acknowledged.
    pub(super) spoiled_values: bool,
}

encode_fields!(Versions { lost, spoiled_values, writes, acknowledged => items(acknowledged), spoiled; skip read, open, replicas });

impl Versions {
    pub(super) fn new(servers: u16) -> Versions {
        let replicas = vec![Default::default(); servers as usize];
        let acknowledged = vec![BTreeSet::new(); servers as usize];
        let (writes, open, spoiled) = (BTreeMap::new(), NodeMap::new(), BTreeSet::new());
        Versions { writes, read: BTreeSet::new(), open, replicas, acknowledged, spoiled, lost: false, spoiled_values: false }
    }

    /// Something happened at a client: it may have sent a write, or had it acknowledged.
    pub(super) fn client(
        &mut self,
        event: &Event,
        node: NodeId,
        client: &Client,
        object: impl Fn(NodeId, u32) -> Option<Arc<Object>>,
        violations: &mut Violations,
    ) {
        let now = client.open().map(|(op, request, server)| (*op, request.ask, *server));
        let before = self.open.get(&node).copied();
        if before == now {
            return;
        }
        if let Some((op, Ask::Put(key, value), asked)) = before
            && client.done().is_some_and(|done| *done == (op, ClockResponse::Stored))
        {
            if let Some(known) = self.acknowledged.get_mut(asked.index()).filter(|known| known.len() < WRITES_MAX) {
                known.insert((key, value));
            }
            self.check_kept(event, asked, key, value, object(asked, key).as_deref(), violations);
        }
        match now {
            Some(open) => drop(self.open.insert(node, open)),
            None => drop(self.open.remove(&node)),
        }
        if let Some((_, Ask::Put(key, value), _)) = now {
            self.write(event, key, value, client);
        }
    }

    fn write(&mut self, event: &Event, key: u32, value: u64, client: &Client) {
        if self.writes.len() > WRITES_MAX {
            return;
        }
        let mut replaces = BTreeSet::new();
        for read in client.read(key).iter().flat_map(|read| &read.values) {
            replaces.insert(*read);
            self.read.insert((key, *read));
            replaces.extend(self.writes.get(&(key, *read)).iter().flat_map(|write| write.replaces.iter()));
        }
        let write = Write { event: event.id, replaces: Arc::new(replaces) };
        let twice = self.writes.insert((key, value), write).is_some();
        self.lost |= twice || self.writes.len() > WRITES_MAX;
    }

    /// The siblings of an object here, or a write that has read this value.
    fn has(&self, object: &Object, key: u32, value: u64) -> bool {
        object.iter().any(|(_, sibling)| *sibling == value || self.replaced_by(key, value, *sibling))
    }

    /// Whether the writer of `by` had read `value`, or a value that replaces it.
    pub(super) fn replaced_by(&self, key: u32, value: u64, by: u64) -> bool {
        self.writes.get(&(key, by)).is_some_and(|write| write.replaces.contains(&value))
    }

    fn check_kept(
        &mut self,
        event: &Event,
        node: NodeId,
        key: u32,
        value: u64,
        object: Option<&Object>,
        violations: &mut Violations,
    ) {
        if object.is_some_and(|object| self.has(object, key, value)) {
            return;
        }
        match self.spoiled.contains(&node) {
            true => self.spoiled_values = true,
            false => self.lost_value(event, node, key, value, violations),
        }
    }

    /// Something happened at a replica. `spoiled`: its disk has lost something.
    pub(super) fn replica(&mut self, event: &Event, node: NodeId, replica: &Replica, spoiled: bool, violations: &mut Violations) {
        if node.index() >= self.replicas.len() {
            return;
        }
        let starts = event.kind == EventKind::Started;
        if spoiled && event.is_restart() {
            self.spoiled.insert(node);
        }
        if starts {
            for (key, value) in self.acknowledged[node.index()].clone() {
                self.check_kept(event, node, key, value, replica.object(key).map(|object| &**object), violations);
            }
        }
        let (changes, known) = &self.replicas[node.index()];
        if *changes == replica.changes() && !starts {
            return;
        }
        let known = known.clone();
        let keys: Vec<u32> = replica.objects().map(|(key, _)| key).collect();
        let mut now = BTreeMap::new();
        for key in keys {
            let Some(object) = replica.object(key) else { continue };
            now.insert(key, object.clone());
            let before = known.get(&key).filter(|_| !starts).cloned().unwrap_or_default();
            if !Arc::ptr_eq(&before, object) && !self.lost && !violations.has(PropertyId::Siblings) {
                self.check(event, node, key, &before, object, violations);
            }
        }
        self.replicas[node.index()] = (replica.changes(), now);
    }

    /// `before` has passed this check, so only the siblings that came or went can fail it.
    fn check(&self, event: &Event, node: NodeId, key: u32, before: &Object, now: &Object, violations: &mut Violations) {
        let added: Vec<u64> = now.without(before).map(|(_, value)| *value).collect();
        if let Some(value) = self.false_sibling(key, now, &added) {
            self.violation(event, &notes::SIBLINGS_VIOLATED_FALSE, node, key, value, violations);
        }
        if let Some((_, gone)) = before.without(now).find(|(_, value)| !self.has(now, key, *value)) {
            self.lost_value(event, node, key, *gone, violations);
        }
    }

    /// The first sibling that is there twice, or that another has replaced. One of the two must be among the added values.
    fn false_sibling(&self, key: u32, object: &Object, added: &[u64]) -> Option<u64> {
        let values: Vec<u64> = object.iter().map(|(_, value)| *value).collect();
        let writes = added.iter().filter_map(|value| self.writes.get(&(key, *value)));
        let replaced_by_added = sorted::set_of(writes.flat_map(|write| write.replaces.iter().copied()));
        for (at, value) in values.iter().enumerate() {
            if replaced_by_added.contains(value) {
                return Some(*value);
            }
            if !added.contains(value) {
                continue;
            }
            let is_replaced = self.read.contains(&(key, *value)) && values.iter().any(|by| self.replaced_by(key, *value, *by));
            if is_replaced || values[..at].contains(value) {
                return Some(*value);
            }
        }
        None
    }

    fn lost_value(&self, event: &Event, node: NodeId, key: u32, value: u64, violations: &mut Violations) {
        if !self.lost {
            self.violation(event, &notes::SIBLINGS_VIOLATED_LOST, node, key, value, violations);
        }
    }

    fn violation(&self, event: &Event, kind: &'static NoteKind, node: NodeId, key: u32, value: u64, violations: &mut Violations) {
        let note = Note::new(kind, [event.at_us, u64::from(node.0), value, u64::from(key)]);
        let written: Vec<EventId> = self.writes.get(&(key, value)).iter().map(|write| write.event).collect();
        violations.at(PropertyId::Siblings, event, note, &written, &[node]);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::config::{Config, Mode};
    use crate::core::message::Record;
    use crate::core::node::Node;
    use netsplit_base::ids::PlaceKind;
    use netsplit_base::{LocalTime, Place};
    use netsplit_node::{Core, Effects, Input, Slot};

    #[test]
    fn losing_an_acknowledged_write_in_a_restart_is_a_violation() {
        for (kept, spoiled, is_violated) in [(true, false, false), (false, false, true), (false, true, false)] {
            let (mut memory, mut violations) = (Versions::new(1), Violations::default());
            memory.writes.insert((0, 7), Write { event: EventId::NONE, replaces: Arc::default() });
            memory.acknowledged[0].insert((0, 7));
            let config = Arc::new(Config { mode: Mode::Versions, servers: 1, ..Config::default() });
            let mut core = Node::server(NodeId(0), &config);
            let mut object = Object::default();
            let dot = crate::core::dvv::Dot { server: NodeId(0), n: 1 };
            object.add(crate::core::dvv::Dotted { dot, context: Default::default() }, 7, |_| false);
            let record = Slot::Intact(Record::Object { key: 0, object: Arc::new(object), by: None });
            let disk = if kept { vec![record] } else { Vec::new() };
            core.handle(LocalTime::default(), Input::Started { disk }, &mut Effects::default());
            let Node::Replica(replica) = &core else { panic!("a replica") };
            let id = EventId::new(Place::of_node(PlaceKind::Node, NodeId(0)), 3);
            let (cause, item, peer) = (EventId::NONE, EventId::NONE, NodeId(0));
            let event = Event { id, at_us: 0, cause, item, kind: EventKind::Started, sub: 0, peer, detail: 1 };
            memory.replica(&event, NodeId(0), replica, spoiled, &mut violations);
            assert_eq!(violations.has(PropertyId::Siblings), is_violated, "kept: {kept}, spoiled: {spoiled}");
            assert_eq!(memory.spoiled_values, !kept && spoiled, "a disk that has lost it leaves it unknown");
        }
    }
}
