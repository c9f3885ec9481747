//! Checks timestamps against true causality (Lamport 1978; Fidge 1988; Mattern 1989; Kulkarni et al. 2014; Almeida et al. 2008).
//!
//! Let V(e) be the stamp of event e, and e -> f true happens-before among the events of all processes.
//! - Exact Order, of vectors and interval trees: `V(e) < V(f) <=> e -> f`, for any two events.
//! - Clock Condition, of Lamport's and hybrid clocks: `e -> f => C(e) < C(f)`.
//! - Own Entry: `V(e)[own] == V(before e)[own] + 1`. Monotonicity: `V(before e) <= V(e)`.
//! - Dot Uniqueness: no two events have the same process id and number.
//! - Hybrid Bound: `pt <= l <= most + max_offset` and `c < 2^16`, where `most` is the greatest time that the process's own clock
//!   has shown. It differs from `pt` only after that clock was set back.
//! - Ownership: the parts of the interval that processes own are disjoint, and together with what is on its way or was lost
//!   they are the whole.
//!
//! Every pair is covered, at a cost linear in the number of processes. A new event is compared with its predecessor and with the
//! send it received, which covers its past by transitivity. For each other process, it is compared with the first and last event
//! outside its past, which bound all the rest.

use super::happens_before::{Around, HappensBefore, Seen};
use super::notes;
use super::{PropertyId, Violations};
use crate::core::Order;
use crate::core::hlc::Hlc;
use crate::core::itc::Id;
use crate::core::process::Process;
use crate::core::rules::Rules;
use crate::core::stamp::{Actor, Stamp};
use netsplit_base::encode::{items, list};
use netsplit_base::{EventId, NodeId, Note, NoteKind, encode_fields};
use netsplit_sim::trace::{Event, EventKind};
use std::collections::BTreeMap;

/// State of the timestamp checks.
#[derive(Clone, Debug)]
pub(super) struct Processes {
    happens_before: HappensBefore,
    /// Indexed by node.
    known: Vec<Known>,
    /// The greatest number that was given under each name, and in which event.
    dots: BTreeMap<Actor, (u64, EventId)>,
    /// Unowned shares of the interval, in flight or lost.
    loose: Option<Id>,
    /// The union of the initial shares of the processes started so far, and their count.
    first: (Id, usize),
    /// Number of events that were compared.
    pub(super) compared: u64,
    /// A process has restarted after an event. Its later events are not ordered after that one.
    pub(super) has_restarted: bool,
}

encode_fields!(Processes {
    happens_before,
    dots => list(dots.iter().map(|(actor, (n, _))| (actor, n))),
    known => items(known.iter().map(|known| known.most_us)),
    loose => loose.is_some(),
    first => first.1;
    skip compared, has_restarted
});

#[derive(Clone, Debug, Default)]
struct Known {
    events: u64,
    stamp: Stamp,
    /// The greatest time that its clock has shown, microseconds.
    most_us: u64,
}

impl Processes {
    pub(super) fn new(servers: u16) -> Processes {
        Processes {
            happens_before: HappensBefore::new(servers as usize),
            known: vec![Known::default(); servers as usize],
            dots: BTreeMap::new(),
            loose: None,
            first: (Id::None, 0),
            compared: 0,
            has_restarted: false,
        }
    }

    /// Not every pair of events could be compared.
    pub(super) fn is_lost(&self) -> bool {
        self.happens_before.lost
    }

    /// Not every event could be compared with those that caused it.
    pub(super) fn is_over(&self) -> bool {
        self.happens_before.over
    }

    /// Something happened at a process; `wall_us` is what its clock shows. `server`: whether a node is a process.
    pub(super) fn step(
        &mut self,
        event: &Event,
        node: NodeId,
        process: &Process,
        wall_us: i64,
        server: impl Fn(NodeId) -> bool,
        violations: &mut Violations,
    ) {
        if event.kind == EventKind::Started {
            self.begin(event, node, process, violations);
        }
        let Some(known) = self.known.get_mut(node.index()) else { return };
        if process.events() == known.events {
            return;
        }
        let physical = u64::try_from(wall_us).unwrap_or(0);
        let before = std::mem::replace(&mut known.stamp, process.stamp().clone());
        known.events = process.events();
        known.most_us = known.most_us.max(physical);
        let most = known.most_us.saturating_add(process.config().max_offset_us);
        self.compared += 1;
        check_hybrid(event, node, process.stamp().hybrid, physical, most, violations);
        check_entries(event, node, process.actor(), &before, process.stamp(), violations);
        self.check_dot(event, node, process, violations);
        self.check_parts(event, node, owned(&before), owned(process.stamp()), violations);
        let cause = Some(event.cause).filter(|_| event.kind == EventKind::Delivered && server(event.peer));
        if let Some(around) = self.happens_before.add(node, (event.id, event.at_us), cause, process.stamp().clone()) {
            check_order(event, &around, process.config().rules, violations);
        }
    }

    /// A restart loses the old share. At its first start, a process owns its initial share.
    fn begin(&mut self, event: &Event, node: NodeId, process: &Process, violations: &mut Violations) {
        self.happens_before.begin(node, event.id);
        let Some(known) = self.known.get_mut(node.index()) else { return };
        let before = std::mem::take(known);
        self.has_restarted |= before.events > 0;
        known.stamp = process.stamp().clone();
        if event.is_restart() {
            self.check_parts(event, node, owned(&before.stamp), owned(process.stamp()), violations);
        } else {
            self.check_first(event, node, process, violations);
        }
    }

    /// Initial shares are disjoint, and cover the interval once all processes have started.
    fn check_first(&mut self, event: &Event, node: NodeId, process: &Process, violations: &mut Violations) {
        if !process.carried().itc {
            return;
        }
        let (others, started) = &mut self.first;
        *started += 1;
        let all = *started == self.known.len();
        let together = others.sum(owned(process.stamp()));
        let right = together.as_ref().is_some_and(|together| !all || *together == Id::All);
        *others = together.unwrap_or(Id::All);
        if !right {
            let note = Note::new(&notes::IDENTITIES_VIOLATED, [event.at_us, u64::from(node.0)]);
            violations.at(PropertyId::Identities, event, note, &[], &[node]);
        }
    }

    fn check_dot(&mut self, event: &Event, node: NodeId, process: &Process, violations: &mut Violations) {
        let Some(vector) = &process.stamp().vector else { return };
        let (actor, n) = (process.actor(), vector.get(&process.actor()));
        let (most, given) = self.dots.get(&actor).copied().unwrap_or((0, EventId::NONE));
        if n > most {
            self.dots.insert(actor, (n, event.id));
        } else if !violations.has(PropertyId::UniqueDots) {
            let same = |seen: &&Seen| seen.stamp.vector.as_ref().is_some_and(|vector| vector.get(&actor) == n);
            let first = self.happens_before.of(node).find(same).map_or(given, |seen| seen.event);
            let note = Note::new(&notes::UNIQUE_DOTS_VIOLATED, [event.at_us, u64::from(node.0), n]);
            violations.at(PropertyId::UniqueDots, event, note, &[first], &[node]);
        }
    }

    /// A process's share has changed. Anything it gained must have been unowned.
    fn check_parts(&mut self, event: &Event, node: NodeId, before: &Id, after: &Id, violations: &mut Violations) {
        if before == after || violations.has(PropertyId::Identities) {
            return;
        }
        let loose = self.loose.take().unwrap_or(Id::None);
        let (lost, gained) = (before.without(after), after.without(before));
        self.loose = loose.sum(&lost).filter(|loose| gained.without(loose) == Id::None).map(|loose| loose.without(&gained));
        if self.loose.is_none() {
            let others = self
                .known
                .iter()
                .enumerate()
                .filter(|(at, known)| *at != node.index() && owned(&known.stamp).sum(after).is_none());
            let nodes: Vec<NodeId> = std::iter::once(node).chain(others.map(|(at, _)| NodeId(at as u16))).collect();
            let note = Note::new(&notes::IDENTITIES_VIOLATED, [event.at_us, u64::from(node.0)]);
            violations.at(PropertyId::Identities, event, note, &[], &nodes);
        }
    }
}

fn owned(stamp: &Stamp) -> &Id {
    stamp.itc.as_ref().map_or(&Id::None, |stamp| &stamp.id)
}

fn check_hybrid(event: &Event, node: NodeId, hybrid: Option<Hlc>, physical: u64, most: u64, violations: &mut Violations) {
    let Some(Hlc { l, c }) = hybrid else { return };
    let (at, who) = (event.at_us, u64::from(node.0));
    let note = if l < physical {
        Note::new(&notes::HYBRID_BOUNDS_VIOLATED_BEHIND, [at, who, physical - l])
    } else if l > most {
        Note::new(&notes::HYBRID_BOUNDS_VIOLATED_AHEAD, [at, who, l - physical, most.saturating_sub(physical)])
    } else if c > Hlc::C_MAX {
        Note::new(&notes::HYBRID_BOUNDS_VIOLATED_COUNTER, [at, who, c])
    } else {
        return;
    };
    violations.at(PropertyId::HybridBounds, event, note, &[], &[node]);
}

fn check_entries(event: &Event, node: NodeId, actor: Actor, before: &Stamp, after: &Stamp, violations: &mut Violations) {
    let (Some(before), Some(after)) = (&before.vector, &after.vector) else { return };
    let (old, new) = (before.get(&actor), after.get(&actor));
    if new != old + 1 {
        let note = Note::new(&notes::OWN_ENTRY_VIOLATED, [event.at_us, u64::from(node.0), old, new]);
        violations.at(PropertyId::OwnEntry, event, note, &[], &[node]);
    }
    if !before.is_within(after) {
        let note = Note::new(&notes::MONOTONE_STAMPS_VIOLATED, [event.at_us, u64::from(node.0)]);
        violations.at(PropertyId::MonotoneStamps, event, note, &[], &[node]);
    }
}

fn check_order(event: &Event, around: &Around<'_>, rules: Rules, violations: &mut Violations) {
    for earlier in around.before.iter().chain(&around.cause) {
        for said in verdicts(&earlier.stamp, &around.event.stamp, rules) {
            let kind = match said {
                Order::Before => continue,
                Order::Equal => &notes::EXACT_ORDER_VIOLATED_EQUAL,
                Order::After | Order::Concurrent => &notes::EXACT_ORDER_VIOLATED,
            };
            violated(event, PropertyId::ExactOrder, kind, earlier, around.event, violations);
        }
        if !numbers_grow(&earlier.stamp, &around.event.stamp) {
            violated(event, PropertyId::ClockCondition, &notes::CLOCK_CONDITION_VIOLATED, earlier, around.event, violations);
        }
    }
    for other in &around.concurrent {
        for said in verdicts(&other.stamp, &around.event.stamp, rules) {
            let kind = match said {
                Order::Concurrent => continue,
                Order::Equal => &notes::EXACT_ORDER_VIOLATED_EQUAL,
                Order::Before | Order::After => &notes::EXACT_ORDER_VIOLATED_ORDERED,
            };
            violated(event, PropertyId::ExactOrder, kind, other, around.event, violations);
        }
    }
}

/// The order of two events according to each clock that claims to be exact.
fn verdicts(a: &Stamp, b: &Stamp, rules: Rules) -> impl Iterator<Item = Order> {
    let vectors = a.vector.as_ref().zip(b.vector.as_ref()).map(|(a, b)| rules.verdict(a.is_within(b), b.is_within(a)));
    let trees = a.itc.as_ref().zip(b.itc.as_ref());
    let trees = trees.map(|(a, b)| rules.verdict(a.event.is_within(&b.event), b.event.is_within(&a.event)));
    vectors.into_iter().chain(trees)
}

fn numbers_grow(a: &Stamp, b: &Stamp) -> bool {
    a.lamport.zip(b.lamport).is_none_or(|(a, b)| a < b) && a.hybrid.zip(b.hybrid).is_none_or(|(a, b)| a < b)
}

fn violated(event: &Event, property: PropertyId, kind: &'static NoteKind, a: &Seen, b: &Seen, violations: &mut Violations) {
    let (a_node, b_node) = (a.event.place().node(), b.event.place().node());
    let note = Note::new(kind, [event.at_us, u64::from(a_node.0), u64::from(b_node.0), a.at_us]);
    let nodes = if a_node == b_node { vec![a_node] } else { vec![a_node, b_node] };
    violations.at(property, event, note, &[a.event], &nodes);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::config::{Config, Mode};
    use crate::core::node::Node;
    use crate::core::stamp::Carried;
    use netsplit_base::ids::PlaceKind;
    use netsplit_base::{LocalTime, Place};
    use netsplit_node::{Core, Effects, Input};
    use std::sync::Arc;

    /// Whether `identities` is violated when each process starts with the given member count.
    fn is_violated(members: &[u16]) -> bool {
        let servers = members.len() as u16;
        let (mut memory, mut violations) = (Processes::new(servers), Violations::default());
        for (node, members) in (0..servers).zip(members) {
            let mode = Mode::Processes(Carried { itc: true, ..Carried::NONE });
            let config = Arc::new(Config { mode, servers, members: *members, ..Config::default() });
            let mut core = Node::server(NodeId(node), &config);
            core.handle(LocalTime::default(), Input::Started { disk: Vec::new() }, &mut Effects::default());
            let Node::Process(process) = &core else { panic!("a process") };
            let id = EventId::new(Place::of_node(PlaceKind::Node, NodeId(node)), 0);
            let (cause, item, peer) = (EventId::NONE, EventId::NONE, NodeId(0));
            let event = Event { id, at_us: 0, cause, item, kind: EventKind::Started, sub: 0, peer, detail: 0 };
            memory.step(&event, NodeId(node), process, 0, |_| true, &mut violations);
        }
        violations.has(PropertyId::Identities)
    }

    #[test]
    fn initial_ids_partition_the_interval() {
        assert!(!is_violated(&[2, 2]) && !is_violated(&[2, 2, 2]) && !is_violated(&[1, 1]), "the others join later");
        assert!(is_violated(&[1, 2]), "the second one's half is the first one's, too");
        assert!(is_violated(&[4, 4]), "nobody has the other half");
    }
}
