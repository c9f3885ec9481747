//! The ledger of a built-in design, counted again from a run's events and notes. It reads no record and no node's memory.
//!
//! A note announces a result, which counts once a later event reports its write as saved. Each rule has one target.

use netsplit_base::{EventId, NodeId, Note};
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Status;
use netsplit_sim::trace::{Event, EventKind, Sink};
use std::collections::{BTreeMap, VecDeque};

const BUS: NodeId = NodeId(2);
/// The numbers of a kind of message, and of five kinds of record.
const BATCH: u8 = 10;
const ORDER: u8 = 0;
const EVENTS: u8 = 2;
const SETTLED: u8 = 3;
const REDRIVE: u8 = 4;
const DEAD_LETTERS: u8 = 8;
const HANDLED: u8 = 9;

/// A consumer's notes about a message that has an effect, and about one that has none.
const EFFECTS: &str = "handles charges ships checks reserves has-no-stock releases declines refunds cannot-ship leaves-mark \
    starts-saga asks-payment asks-shipping asks-refund asks-release ends-done ends-undone";
const NO_EFFECTS: &str = "fails does-not-try skips ignores finds-mark";

fn is_among(name: &str, names: &str) -> bool {
    names.split(' ').any(|own| own == name)
}

#[derive(Default)]
pub(super) struct Recount {
    /// The key of the notes or events that are misread, and the key for which they are taken.
    misread: Option<(&'static str, &'static str)>,
    event: Option<Event>,
    /// The figures of the bus and of each consumer.
    counts: BTreeMap<(NodeId, &'static str), i64>,
    /// The number of matching rules of each archived event.
    archive: Vec<i64>,
    /// The unsaved events at the bus: the number of matching rules, and whether the event is a replayed one.
    accepted: VecDeque<(i64, bool)>,
    /// The unsaved ends of deliveries without an acknowledgment: the deciding event, and the figure that grows.
    given_up: VecDeque<(EventId, &'static str)>,
    /// The unsaved results of each consumer: the note's name and the order.
    results: BTreeMap<NodeId, VecDeque<(&'static str, u64)>>,
    /// For each order: how many times it is reserved, charged and shipped, less the compensations.
    steps: BTreeMap<u64, [i64; 3]>,
    last_replay_us: u64,
    /// The number of saved requests about each order, and of their effects at each consumer.
    requests: BTreeMap<u64, u32>,
    effects: BTreeMap<(NodeId, u64), u32>,
}

impl Sink for Recount {
    fn event(&mut self, event: &Event) {
        self.event = Some(*event);
        let Some(node) = event.node().filter(|_| !self.read(event.class().key).is_empty()) else { return };
        match (event.kind, event.sub) {
            (EventKind::Delivered, BATCH) => self.add(node, "bus.field.delivered", event.detail.into()),
            (EventKind::Persisted, ORDER) => *self.requests.entry(event.detail.into()).or_default() += 1,
            (EventKind::Persisted, HANDLED) => (0..event.detail).for_each(|_| self.save_result(node)),
            (EventKind::Persisted, EVENTS) => (0..event.detail).for_each(|_| self.save_event(event.at_us)),
            (EventKind::Persisted, SETTLED) => self.save_ends(event),
            (EventKind::Persisted, DEAD_LETTERS) => {
                self.add(node, "dead", event.detail.into());
                self.add(BUS, "moved", event.detail.into());
            }
            (EventKind::Persisted, REDRIVE) => {
                let dead = self.counts.remove(&(node, "dead")).unwrap_or(0);
                self.add(node, "pending", dead);
                self.add(BUS, "redriven", dead);
            }
            (EventKind::Crashed, _) if node == BUS => (self.accepted, self.given_up) = Default::default(),
            (EventKind::Crashed, _) => drop(self.results.remove(&node)),
            _ => {}
        }
    }

    fn note(&mut self, note: &Note) {
        let event = self.event.expect("a note follows its event");
        match self.read(note.kind.key).trim_start_matches("bus.") {
            "matches" => self.accepted.push_back((note.args[2] as i64, false)),
            "matches-none" => self.accepted.push_back((0, false)),
            "replays" => {
                let unsaved = self.accepted.iter().filter(|(_, is_replayed)| !is_replayed).map(|(rules, _)| rules);
                let copies: Vec<_> = self.archive.iter().chain(unsaved).map(|rules| (*rules, true)).collect();
                self.accepted.extend(copies);
            }
            "gives-up-target" | "gives-up-old" => self.given_up.push_back((event.id, "dead")),
            "drops" | "drops-old" => self.given_up.push_back((event.id, "dropped")),
            name if is_among(name, EFFECTS) || is_among(name, NO_EFFECTS) => {
                self.results.entry(event.node().expect("a consumer")).or_default().push_back((name, note.args[0]));
            }
            _ => {}
        }
    }
}

impl Recount {
    /// A recount with a mistake. It overlooks what it reads as the empty key.
    pub(super) fn misreading(key: &'static str, read_as: &'static str) -> Recount {
        Recount { misread: Some((key, read_as)), ..Recount::default() }
    }

    fn read(&self, key: &'static str) -> &'static str {
        self.misread.filter(|(own, _)| *own == key).map_or(key, |(_, read_as)| read_as)
    }

    fn count(&self, node: NodeId, figure: &'static str) -> i64 {
        self.counts.get(&(node, figure)).copied().unwrap_or(0)
    }

    fn add(&mut self, node: NodeId, figure: &'static str, n: i64) {
        *self.counts.entry((node, figure)).or_default() += n;
    }

    fn shift(&mut self, from: &'static str, to: &'static str, n: i64) {
        self.add(BUS, from, -n);
        self.add(BUS, to, n);
    }

    fn save_event(&mut self, at_us: u64) {
        let (rules, is_replayed) = self.accepted.pop_front().expect("a note has announced it");
        self.add(BUS, "all", rules);
        self.add(BUS, "pending", rules);
        if is_replayed { self.last_replay_us = at_us } else { self.archive.push(rules) }
    }

    /// A write ends either the deliveries that its cause has given up, or acknowledged ones.
    fn save_ends(&mut self, write: &Event) {
        for _ in 0..write.detail {
            let given_up = self.given_up.pop_front_if(|(cause, _)| *cause == write.cause);
            self.add(BUS, "moved", matches!(given_up, Some((_, "dead"))).into());
            self.shift("pending", given_up.map_or("delivered", |(_, figure)| figure), 1);
        }
    }

    fn save_result(&mut self, consumer: NodeId) {
        let (name, order) = self.results.entry(consumer).or_default().pop_front().expect("a note has announced it");
        self.add(consumer, "bus.field.effects", is_among(name, EFFECTS).into());
        *self.effects.entry((consumer, order)).or_default() += u32::from(is_among(name, EFFECTS));
        self.add(consumer, "bus.field.skipped", (name == "skips").into());
        self.add(consumer, "bus.field.failed", (name == "fails").into());
        let names = [("reserves", "releases"), ("charges", "refunds"), ("ships", "")];
        for (step, (done, undone)) in self.steps.entry(order).or_default().iter_mut().zip(names) {
            *step += i64::from(name == done) - i64::from(name == undone);
        }
    }

    /// The number of saved requests, whatever their clients have heard.
    pub(super) fn saved(&self) -> u64 {
        self.requests.values().map(|n| u64::from(*n)).sum()
    }

    /// The orders with a saved request that has had no effect at this consumer.
    pub(super) fn unserved(&self, consumer: NodeId) -> Vec<u64> {
        let effects = |order: u64| self.effects.get(&(consumer, order)).copied().unwrap_or(0);
        self.requests.iter().filter(|(order, n)| effects(**order) < **n).map(|(order, _)| *order).collect()
    }

    /// The names of the figures that the run reports otherwise.
    pub(super) fn differences(&self, run: &dyn Run) -> Vec<&'static str> {
        let verdict = run.verdicts().into_iter().find(|verdict| verdict.property == "all-accounted-for").expect("it applies");
        let figures = match verdict.note.kind.key {
            "bus.all-accounted-for.moves" => ["pending", "delivered", "dropped", "moved", "redriven"],
            _ => ["all", "pending", "delivered", "dead", "dropped"],
        };
        let of_bus = figures.into_iter().zip(verdict.note.args);
        let mut reported: Vec<_> = of_bus.map(|(figure, n)| (BUS, figure, n as i64)).collect();
        for node in run.nodes() {
            for figure in ["bus.field.delivered", "bus.field.effects", "bus.field.skipped", "bus.field.failed"] {
                let shown = node.fields.iter().find(|field| field.key == figure).map(|field| &field.value);
                reported.push((node.id, figure, if let Some(FieldValue::Int(n)) = shown { *n } else { 0 }));
            }
        }
        reported.into_iter().filter(|(node, figure, n)| self.count(*node, figure) != *n).map(|(_, figure, _)| figure).collect()
    }

    /// Whether `all-or-nothing` fits the sagas of a run that is at rest. Only a replay can complete one that has ended half done.
    pub(super) fn agrees_on_sagas(&self, run: &dyn Run) -> bool {
        let is_half_done = |steps: &[i64; 3]| *steps != [0; 3] && *steps != [1; 3];
        match run.verdicts().into_iter().find(|verdict| verdict.property == "all-or-nothing") {
            None => true,
            Some(verdict) if verdict.status == Status::Violated => {
                let [at_us, order, ..] = verdict.note.args;
                self.steps.get(&order).is_some_and(is_half_done) || self.last_replay_us > at_us
            }
            Some(_) => !self.steps.values().any(is_half_done),
        }
    }
}
