//! A replica's storage. Every message waits for the disk, so a crash cannot take back a dot that another node has seen.

mod coordinator;
mod forward;
mod report;
mod stand_ins;
mod sync;

use super::deadlines::Deadlines;
use super::merkle::Merkle;
use super::message::Call;
use super::vector::{Actor, Dot, Stamp};
use super::{Body, Message, Node, Object, Record, Ring, StoreConfig, Timer, notes};
use crate::core::count::Count;
use coordinator::{Applied, PARTS, Round};
use netsplit_base::encode::{items, list};
use netsplit_base::{Encoder, LocalTime, NodeId, NodeMap, Note, OpId, WriteId, encode_fields};
use netsplit_node::{Effects, Input, Slot};
use report::Copies;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// A replica of the AP store.
#[derive(Clone, Debug)]
pub struct Replica {
    me: Actor,
    config: Arc<StoreConfig>,
    ring: Ring,
    now: LocalTime,
    /// Includes other replicas' keys whose writes it has coordinated, because its next dot must follow its last.
    objects: BTreeMap<u32, Arc<Object>>,
    /// By key and home.
    hints: BTreeMap<(u32, NodeId), Arc<Object>>,
    merkle: Merkle,
    /// The latest timestamp it has stored.
    clock: Stamp,
    applied: NodeMap<Applied>,
    rounds: BTreeMap<OpId, Round>,
    /// Writes to other replicas' keys that wait for a home to answer a ping.
    unforwarded: BTreeMap<OpId, Arc<Call>>,
    deadlines: Deadlines<OpId>,
    /// Replicas that missed a deadline, and have sent nothing since.
    silent: BTreeSet<NodeId>,
    /// The previous partner in anti-entropy.
    partner: NodeId,
    last_write: Option<WriteId>,
    changes: Vec<Change>,
    counts: Vec<Count>,
}

encode_fields!(Replica {
    me => me.epoch,
    objects,
    hints => (list(hints.keys().map(|(_, home)| home)), items(hints.iter().map(|((key, _), object)| (key, object)))),
    clock,
    applied => (list(applied.keys()), list(applied.values())),
    rounds => (list(rounds.values()), items(rounds.keys())),
    unforwarded => (list(unforwarded.values()), items(unforwarded.keys().map(|op| op.client))),
    deadlines, silent, partner;
    skip config, ring, now, merkle, last_write, changes, counts
});

/// A change to a copy or a hint, for the checks.
#[derive(Clone, Debug)]
pub(crate) struct Change {
    pub(crate) key: u32,
    pub(crate) hint_for: Option<NodeId>,
    pub(crate) before: Arc<Object>,
    pub(crate) after: Arc<Object>,
    pub(crate) cause: Cause,
}

#[derive(Clone, Debug)]
pub(crate) enum Cause {
    Write { op: OpId, dot: Dot, intended: Arc<Object> },
    Merge(Arc<Object>),
    Cleanup,
}

/// Accessors.
impl Replica {
    pub(super) fn new(id: NodeId, config: Arc<StoreConfig>) -> Replica {
        Replica {
            me: Actor { node: id, epoch: 0 },
            ring: Ring::new(&config),
            deadlines: Deadlines::new(config.timeout_us / u64::from(PARTS)),
            config,
            now: LocalTime::default(),
            objects: BTreeMap::new(),
            hints: BTreeMap::new(),
            merkle: Merkle::default(),
            clock: Stamp::MIN,
            applied: NodeMap::new(),
            rounds: BTreeMap::new(),
            unforwarded: BTreeMap::new(),
            silent: BTreeSet::new(),
            partner: id,
            last_write: None,
            changes: Vec::new(),
            counts: Vec::new(),
        }
    }

    /// Its copies of the keys whose home it is.
    pub fn objects(&self) -> impl Iterator<Item = (u32, &Object)> {
        self.objects.iter().filter(|(key, _)| self.is_home(**key)).map(|(key, object)| (*key, &**object))
    }

    /// One of [`Replica::objects`].
    pub fn object(&self, key: u32) -> Option<&Object> {
        self.objects.get(&key).filter(|_| self.is_home(key)).map(|object| &**object)
    }

    /// The copies that it keeps for other replicas, with their homes and keys.
    pub fn hints(&self) -> impl Iterator<Item = (NodeId, u32, &Object)> {
        self.hints.iter().map(|((key, home), object)| (*home, *key, &**object))
    }

    /// Its copy of a key, or its hints for that key.
    pub(crate) fn copies(&self, key: u32) -> impl Iterator<Item = &Arc<Object>> {
        let hints = self.hints.range((key, NodeId(0))..=(key, NodeId(u16::MAX))).map(|(_, object)| object);
        self.objects.get(&key).filter(|_| self.is_home(key)).into_iter().chain(hints)
    }

    /// What the latest input changed.
    pub(crate) fn changes(&self) -> &[Change] {
        &self.changes
    }

    /// The counts of unanswered requests that the latest input changed.
    pub(crate) fn counts(&self) -> &[Count] {
        &self.counts
    }

    pub(crate) fn is_home(&self, key: u32) -> bool {
        self.ring.is_home(self.me.node, key)
    }

    fn stored(&self, key: u32, hint_for: Option<NodeId>) -> Arc<Object> {
        hint_for.map_or_else(|| self.objects.get(&key), |home| self.hints.get(&(key, home))).cloned().unwrap_or_default()
    }

    fn merged(&self, ours: &Arc<Object>, theirs: &Arc<Object>) -> Arc<Object> {
        self.config.rules.merged(self.config.ap.conflicts, ours, theirs)
    }

    fn read(&self, key: u32) -> Arc<Object> {
        self.copies(key).cloned().reduce(|a, b| self.merged(&a, &b)).unwrap_or_default()
    }
}

/// Input handling.
impl Replica {
    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        self.now = now;
        self.changes.clear();
        self.counts.clear();
        match input {
            Input::Started { disk } => self.start(disk, out),
            Input::Message { from, message } => self.receive(from, message.0, out),
            Input::Timer(Timer::Retry) => {
                self.deadlines.take_due(now.monotonic_us).into_iter().for_each(|op| self.retry(op, out))
            }
            Input::Timer(Timer::Sync) => self.sync(out),
            Input::WriteFailed(_) => return out.exit(Note::new(&notes::CANNOT_WRITE, [])),
            Input::Request { .. } | Input::Persisted(_) => return,
        }
        self.deadlines.arm(now.monotonic_us, |op| self.rounds.contains_key(op) || self.unforwarded.contains_key(op), out);
    }

    fn start(&mut self, disk: Vec<Slot<Record>>, out: &mut Effects<Node>) {
        let damaged = disk.iter().any(|slot| matches!(slot, Slot::Corrupt));
        let (mut epoch, mut latest) = (None, BTreeMap::new());
        for record in disk.into_iter().filter_map(Slot::intact) {
            epoch = Some(record.epoch);
            if let Some(op) = record.op {
                self.applied.entry(op.client).or_default().close_through(op.n);
            }
            if !record.is_forward() {
                latest.insert((record.key, record.hint_for), record.object);
            }
        }
        self.me.epoch = epoch.filter(|_| !damaged).unwrap_or(self.now.monotonic_us);
        latest.into_iter().for_each(|((key, hint_for), object)| self.set(key, hint_for, object));
        self.arm_sync(out);
    }

    fn receive(&mut self, from: NodeId, body: Body, out: &mut Effects<Node>) {
        self.silent.remove(&from);
        match body {
            Body::Call(call) => self.on_call(from, None, &call, out),
            Body::Forward { client, call } => self.on_call(client, Some(from), &call, out),
            Body::Relay { op, object, dot } => {
                out.note(Note::new(&notes::RELAYS, [from.0.into(), op.client.0.into()]));
                self.send(op.client, Body::Answer { n: op.n, object, dot }, out);
            }
            Body::Fetch { op, key } => self.send(from, Body::Fetched { op, object: self.read(key) }, out),
            Body::Fetched { op, object } => self.count_reply(op, from, Some(object), out),
            Body::Replicate { op, key, object, home } => {
                if home != self.me.node {
                    self.keep_hint(key, home, object, out);
                } else if from != home {
                    self.merge(from, key, object, out);
                }
                self.send(from, Body::Replicated { op }, out);
            }
            Body::Replicated { op } => self.count_reply(op, from, None, out),
            Body::Repair { key, object } => self.merge(from, key, object, out),
            Body::Handoff { key, object } => {
                self.merge(from, key, object.clone(), out);
                self.send(from, Body::HandedOff { key, object }, out);
            }
            Body::HandedOff { key, object } => self.release_hint(key, from, self.hints.get(&(key, from)) == Some(&object), out),
            Body::Compare(hashes) => self.compare(from, &hashes, out),
            Body::Exchange { objects, wanted } => self.exchange(from, objects, &wanted, out),
            Body::Ping => out.send(from, Message(Body::Pong)),
            Body::Pong => {
                self.forward_to(from, out);
                self.recruit(from, out);
            }
            Body::Answer { .. } => {}
        }
    }

    /// A message to itself is handled at once.
    fn send(&mut self, to: NodeId, body: Body, out: &mut Effects<Node>) {
        if to == self.me.node {
            self.receive(to, body, out);
        } else {
            out.send_after(to, Message(body), self.last_write);
        }
    }
}

/// Storage.
impl Replica {
    fn merge(&mut self, from: NodeId, key: u32, theirs: Arc<Object>, out: &mut Effects<Node>) {
        let before = self.stored(key, None);
        let merged = self.merged(&before, &theirs);
        if out.wants_decisions() && from != self.me.node {
            report::merge(self.config.ap.conflicts, Copies { ours: &before, theirs: &theirs, after: &merged }, out);
        }
        let after = self.aged(merged);
        if after != before {
            if from != self.me.node {
                out.note(Note::new(&notes::MERGES, [key.into(), from.0.into()]));
            }
            self.commit(Change { key, hint_for: None, before, after, cause: Cause::Merge(theirs) }, out);
        }
    }

    fn keep_hint(&mut self, key: u32, home: NodeId, theirs: Arc<Object>, out: &mut Effects<Node>) {
        let before = self.stored(key, Some(home));
        let after = self.merged(&before, &theirs);
        if after != before {
            out.note(Note::new(&notes::KEEPS_HINT, [key.into(), home.0.into()]));
            self.commit(Change { key, hint_for: Some(home), before, after, cause: Cause::Merge(theirs) }, out);
        }
    }

    fn aged(&self, object: Arc<Object>) -> Arc<Object> {
        let is_old = object.latest().wall_us.saturating_add_unsigned(self.config.ap.max_age_us) < self.now.wall_us;
        if is_old { self.config.rules.when_old(object) } else { object }
    }

    fn commit(&mut self, change: Change, out: &mut Effects<Node>) {
        let Change { key, hint_for, ref before, ref after, ref cause } = change;
        if after.versions.len() > before.versions.len() && after.has_conflict() {
            out.note(Note::new(&notes::CONFLICT, [key.into(), after.versions.len() as u64]));
        }
        if let Cause::Merge(other) | Cause::Write { intended: other, .. } = cause
            && self.config.ap.conflicts.by_clock()
            && let ([ours], [theirs]) = (&before.versions[..], &other.versions[..])
        {
            let (winner, loser, seen) =
                if after.has(ours.dot) { (ours, theirs, &before.seen) } else { (theirs, ours, &other.seen) };
            if !seen.covers(loser.dot) && winner.op != loser.op {
                out.note(Note::new(&notes::DISCARDS, [key.into(), winner.op.client.0.into(), loser.op.client.0.into()]));
            }
        }
        let op = if let Cause::Write { op, .. } = cause { Some(*op) } else { None };
        self.last_write = Some(out.persist(Record { key, hint_for, object: after.clone(), epoch: self.me.epoch, op }));
        self.set(key, hint_for, after.clone());
        self.changes.push(change);
    }

    fn set(&mut self, key: u32, hint_for: Option<NodeId>, object: Arc<Object>) {
        let erased = *object == Object::default();
        self.clock = self.clock.max(object.latest());
        if hint_for.is_none() {
            let mut bytes = Encoder::new();
            self.config.rules.merkle_leaf(key, &object, &mut bytes);
            self.merkle.set(self.ring, key, if erased { 0 } else { bytes.fingerprint().0 as u64 });
        }
        match (hint_for, erased) {
            (None, false) => self.objects.insert(key, object),
            (None, true) => self.objects.remove(&key),
            (Some(home), false) => self.hints.insert((key, home), object),
            (Some(home), true) => self.hints.remove(&(key, home)),
        };
    }
}
