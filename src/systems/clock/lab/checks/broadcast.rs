//! Causal delivery (Birman, Schiper, Stephenson 1991), and copies that are kept as long as they are needed (Wuu, Bernstein 1984).
//!
//! - Causal Delivery: if the sender of m' had sent or delivered m before, no process delivers m' without having delivered m; and
//!   each message is delivered at most once, unaltered.
//! - Delivery: no message is held back once its dependencies are delivered.
//! - Stability: a copy of m is dropped only when every process has delivered m, and none believes that another has delivered
//!   more than it has.
//!
//! The checker tracks each send and delivery itself, across restarts, and does not trust a process's own counts. A peer may
//! still rightly believe that a process has a message that its disk has since lost. Cost: linear in the processes per delivery,
//! and logarithmic in the copies.

use super::notes;
use super::{PropertyId, Violations};
use crate::core::broadcaster::{Broadcaster, Delivered};
use netsplit_base::encode::{items, list};
use netsplit_base::{Chunked, EventId, NodeId, Note, encode_fields};
use netsplit_sim::trace::{Event, EventKind};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Limit on tracked messages that some process still lacks. Beyond it, dependencies are unknown.
const MESSAGES_MAX: usize = 65_536;

/// The sender's delivery count per process, and the send event.
type Sent = (Arc<[u64]>, EventId);

/// State of the broadcast checks.
#[derive(Clone, Debug)]
pub(super) struct Broadcasts {
    /// Each message's dependencies, kept until every process has it.
    sent: BTreeMap<(u16, u64), Sent>,
    /// What each process has broadcast.
    values: Vec<Chunked<u64>>,
    known: Vec<Known>,
    /// The dependencies of a delivered or waiting message are no longer tracked.
    pub(super) lost: bool,
}

encode_fields!(Broadcasts {
    lost,
    sent => list(sent.iter().map(|(id, (before, _))| (id, before))),
    known => items(known);
    skip values
});

#[derive(Clone, Debug)]
struct Known {
    /// Length of its log.
    length: usize,
    /// How many messages of each process it has delivered, without a gap.
    delivered: Vec<u64>,
    /// Deliveries that the process has reported as saved.
    told: Vec<u64>,
    /// Deliveries that it had reported before its disk lost them.
    had: Vec<u64>,
    /// How many of its own messages may have gone out before it started: no other may take their numbers.
    out: u64,
    copies: usize,
}

encode_fields!(Known { delivered, had; skip length, told, out, copies });

impl Known {
    fn new(servers: usize) -> Known {
        let none = || vec![0; servers];
        Known { length: 0, delivered: none(), told: none(), had: none(), out: 0, copies: 0 }
    }

    /// How much of a process it has delivered at some time.
    fn ever(&self, of: usize) -> u64 {
        self.delivered[of].max(self.had[of])
    }

    /// The first process of which it lacks some of `needed`.
    fn lacks(&self, needed: &[u64]) -> Option<usize> {
        needed.iter().zip(&self.delivered).position(|(needed, has)| needed > has)
    }
}

impl Broadcasts {
    pub(super) fn new(servers: u16) -> Broadcasts {
        let servers = servers as usize;
        let (values, known) = (vec![Chunked::new(); servers], vec![Known::new(servers); servers]);
        Broadcasts { sent: BTreeMap::new(), values, known, lost: false }
    }

    /// Something happened at a process; `all` are all processes as they are now. `spoiled`: its disk has lost something.
    pub(super) fn step(&mut self, event: &Event, node: NodeId, all: &[&Broadcaster], spoiled: bool, violations: &mut Violations) {
        let Some(process) = all.get(node.index()).filter(|_| node.index() < self.known.len()) else { return };
        let starts = event.kind == EventKind::Started;
        if starts {
            self.restart(node, spoiled);
        }
        let known = &self.known[node.index()];
        let (copies, length) = (known.copies, known.length);
        let new: Vec<Delivered> = process.log().iter_from(length).copied().collect();
        new.iter().for_each(|message| self.deliver(event, node, *message, violations));
        if starts || event.kind == EventKind::Persisted {
            self.known[node.index()].told = process.matrix().row(node.index()).to_vec();
        }
        if process.kept().len() != copies + new.len() && !self.keeps_all_needed(node, process) {
            self.check_copies(event, node, process, violations);
        }
        self.known[node.index()].copies = process.kept().len();
        if starts || event.kind == EventKind::Delivered {
            self.check_beliefs(event, node, process, violations);
            self.check_waiting(event, node, process, violations);
        }
        if !new.is_empty() || event.kind == EventKind::Persisted {
            self.forget();
        }
    }

    /// A restarted process knows only its disk. Unsaved broadcasts were never sent.
    fn restart(&mut self, node: NodeId, spoiled: bool) {
        let (at, servers) = (node.index(), self.known.len());
        let before = std::mem::replace(&mut self.known[at], Known::new(servers));
        let known = &mut self.known[at];
        known.had = before.had;
        if spoiled {
            known.had.iter_mut().zip(&before.told).for_each(|(had, told)| *had = (*had).max(*told));
        }
        known.out = before.told[at].max(known.had[at]);
    }

    /// A new broadcast. If one was lost before being sent, the next one reuses its number.
    fn send(&mut self, event: &Event, node: NodeId, n: u64, value: u64) {
        let (at, known) = (node.index(), &self.known[node.index()]);
        let earlier = self.values[at].len() as u64;
        if n > known.out && n <= earlier {
            self.values[at].truncate((n - 1) as usize);
            self.sent.retain(|(origin, other), _| *origin != node.0 || *other < n);
        }
        if n == self.values[at].len() as u64 + 1 {
            self.values[at].push(value);
            if self.sent.len() >= MESSAGES_MAX {
                self.sent.pop_first();
            }
            self.sent.insert((node.0, n), (known.delivered.as_slice().into(), event.id));
        }
    }

    fn deliver(&mut self, event: &Event, node: NodeId, message: Delivered, violations: &mut Violations) {
        let Delivered { origin, n, value } = message;
        let servers = self.known.len();
        self.known[node.index()].length += 1;
        if origin.index() >= servers {
            return;
        }
        let starts = event.kind == EventKind::Started;
        let again = event.kind == EventKind::Delivered && event.peer.index() < servers;
        let speaks = origin == node && !again && !starts;
        let twice = speaks && n <= self.known[node.index()].out;
        if speaks {
            self.send(event, node, n, value);
        }
        let known = &mut self.known[node.index()];
        if origin == node && starts {
            known.out = known.out.max(n);
        }
        let values = &self.values[origin.index()];
        let sent = n.checked_sub(1).and_then(|at| values.get(usize::try_from(at).ok()?));
        let has = &mut known.delivered[origin.index()];
        if sent != Some(&value) || n <= *has || twice {
            // It counts as delivered all the same, or Stability would fail for the same cause.
            *has += u64::from(n == *has + 1);
            let args = [event.at_us, u64::from(node.0), u64::from(origin.0), n];
            let note = Note::new(&notes::CAUSAL_DELIVERY_VIOLATED_OTHER, args);
            let earlier: Vec<EventId> = self.sent.get(&(origin.0, n)).iter().map(|(_, event)| *event).collect();
            return violations.at(PropertyId::CausalDelivery, event, note, &earlier, &[node, origin]);
        }
        let gap = n > *has + 1;
        if !gap {
            *has = n;
        }
        let before = self.sent.get(&(origin.0, n)).map(|(before, _)| before.clone()).filter(|_| origin != node);
        // Messages found on disk were delivered before the restart.
        self.lost |= before.is_none() && origin != node && !starts;
        let missing = if gap { Some(origin.index()) } else { before.as_ref().and_then(|before| known.lacks(before)) };
        if let Some(missing) = missing {
            let needed = if gap { n - 1 } else { before.map_or(0, |before| before[missing]) };
            let earlier = [(missing as u16, needed), (origin.0, n)];
            let earlier: Vec<EventId> = earlier.iter().filter_map(|key| self.sent.get(key).map(|(_, event)| *event)).collect();
            let args = [event.at_us, u64::from(node.0), u64::from(origin.0), n, missing as u64];
            let nodes = [node, origin, NodeId(missing as u16)];
            violations.at(PropertyId::CausalDelivery, event, Note::new(&notes::CAUSAL_DELIVERY_VIOLATED, args), &earlier, &nodes);
        }
    }

    /// Whether a process has a copy of each message that it has delivered and another one lacks.
    fn keeps_all_needed(&self, node: NodeId, process: &Broadcaster) -> bool {
        for (of, &delivered) in self.known[node.index()].delivered.iter().enumerate() {
            let by_all = self.known.iter().map(|other| other.ever(of)).fold(delivered, u64::min);
            if process.kept_up_to(of, delivered) - process.kept_up_to(of, by_all) != delivered - by_all {
                return false;
            }
        }
        true
    }

    /// Checks the copies actually kept, not the count that the process reports as dropped.
    fn check_copies(&mut self, event: &Event, node: NodeId, process: &Broadcaster, violations: &mut Violations) {
        let mut dropped = self.known[node.index()].delivered.clone();
        for copy in process.kept().rev() {
            if let Some(newest) = dropped.get_mut(copy.origin).filter(|newest| **newest == copy.n) {
                *newest -= 1;
            }
        }
        for (of, n) in dropped.iter().enumerate() {
            if let Some(lacks) = self.known.iter().position(|other| other.ever(of) < *n) {
                let args = [event.at_us, u64::from(node.0), of as u64, *n, lacks as u64];
                let nodes = [node, NodeId(lacks as u16)];
                violations.at(PropertyId::Stability, event, Note::new(&notes::STABILITY_VIOLATED, args), &[], &nodes);
            }
        }
    }

    fn check_beliefs(&mut self, event: &Event, node: NodeId, process: &Broadcaster, violations: &mut Violations) {
        let believes = |(by, known): (usize, &Known)| {
            (0..known.delivered.len()).any(|of| process.matrix().get(by, of) > known.ever(of)).then_some(by)
        };
        if let Some(by) = self.known.iter().enumerate().find_map(believes) {
            let args = [event.at_us, u64::from(node.0), by as u64];
            let nodes = [node, NodeId(by as u16)];
            violations.at(PropertyId::Stability, event, Note::new(&notes::STABILITY_VIOLATED_BELIEF, args), &[], &nodes);
        }
    }

    fn check_waiting(&mut self, event: &Event, node: NodeId, process: &Broadcaster, violations: &mut Violations) {
        let known = &self.known[node.index()];
        for (origin, has) in known.delivered.iter().enumerate() {
            let Some(message) = process.held_back(origin, has + 1) else { continue };
            let Some((before, sent)) = self.sent.get(&(message.origin as u16, message.n)) else {
                self.lost = true;
                continue;
            };
            let own = |of: usize| of == message.origin;
            let all = before.iter().zip(&known.delivered).enumerate().all(|(of, (needed, has))| own(of) || needed <= has);
            if all {
                let (origin, at) = (NodeId(message.origin as u16), event.at_us);
                let note = Note::new(&notes::DELIVERY_VIOLATED, [at, u64::from(node.0), u64::from(origin.0), message.n]);
                return violations.at(PropertyId::Delivery, event, note, &[*sent], &[node, origin]);
            }
        }
    }

    /// A message saved by every process is delivered again only after a disk loses it.
    fn forget(&mut self) {
        for of in 0..self.known.len() {
            let by_all = self.known.iter().map(|known| known.delivered[of].min(known.told[of])).min().unwrap_or(0);
            let origin = of as u16;
            while let Some((message, _)) = self.sent.range((origin, 0)..=(origin, by_all)).next() {
                let message = *message;
                self.sent.remove(&message);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::config::{Config, Mode};
    use crate::core::message::{Act, Message, Record};
    use crate::core::node::Node;
    use netsplit_base::ids::PlaceKind;
    use netsplit_base::{LocalTime, Place, WriteId};
    use netsplit_node::{Core, Effects, Input, Slot};

    /// Two processes, their checker, and the next event number.
    struct Two(Vec<Node>, Broadcasts, Violations, u32);

    impl Two {
        fn new() -> Two {
            let config = Arc::new(Config { mode: Mode::Broadcast, servers: 2, ..Config::default() });
            let node = |node| Node::server(NodeId(node), &config);
            let mut two = Two(vec![node(0), node(1)], Broadcasts::new(2), Violations::default(), 0);
            (0..2).for_each(|node| two.start(node, &[], false));
            two
        }

        fn broadcaster(&self, node: u16) -> &Broadcaster {
            let Node::Broadcaster(process) = &self.0[node as usize] else { panic!("a broadcaster") };
            process
        }

        /// Passes an input to the core and notifies the checker.
        fn happens(&mut self, node: u16, kind: EventKind, input: Input<Node>, spoiled: bool) {
            let by_itself = matches!(input, Input::Message { message: Message::Command(_), .. });
            let peer = NodeId(if by_itself { 2 } else { 1 - node });
            let mut out = Effects::default();
            out.begin(self.3);
            self.0[node as usize].handle(LocalTime::default(), input, &mut out);
            let id = EventId::new(Place::of_node(PlaceKind::Node, NodeId(node)), self.3);
            self.3 += 1;
            let (cause, item) = (EventId::NONE, EventId::NONE);
            let event = Event { id, at_us: 0, cause, item, kind, sub: 0, peer, detail: 0 };
            let all = [self.broadcaster(0).clone(), self.broadcaster(1).clone()];
            self.1.step(&event, NodeId(node), &[&all[0], &all[1]], spoiled, &mut self.2);
        }

        fn start(&mut self, node: u16, disk: &[Record], spoiled: bool) {
            let disk = disk.iter().cloned().map(Slot::Intact).collect();
            self.happens(node, EventKind::Started, Input::Started { disk }, spoiled);
        }

        fn hears(&mut self, node: u16, message: Message) {
            self.happens(node, EventKind::Delivered, Input::Message { from: NodeId(1 - node), message }, false);
            self.happens(node, EventKind::Persisted, Input::Persisted(WriteId(self.3)), false);
        }

        /// The first process broadcasts, and the second delivers it.
        fn broadcast(&mut self, value: u64) -> Record {
            self.hears(0, Message::Command(Act::Broadcast(value)));
            let message = self.broadcaster(0).kept().next_back().expect("its own").clone();
            self.hears(1, Message::Broadcast(Arc::new(message.clone())));
            Record::Delivered(Arc::new(message))
        }

        fn gossip(&mut self, to: u16) {
            let matrix = Arc::new(self.broadcaster(1 - to).matrix().clone());
            self.hears(to, Message::Gossip(matrix));
        }

        fn violated(&self) -> [bool; 3] {
            [PropertyId::CausalDelivery, PropertyId::Delivery, PropertyId::Stability].map(|property| self.2.has(property))
        }
    }

    #[test]
    fn losing_announced_messages_in_a_restart_is_a_violation_unless_the_disk_was_damaged() {
        for spoiled in [false, true] {
            let mut two = Two::new();
            let first = two.broadcast(1);
            two.broadcast(2);
            two.gossip(0);
            assert_eq!(two.violated(), [false; 3]);
            two.start(1, &[first], spoiled);
            two.gossip(0);
            assert_eq!(two.violated(), [false, false, !spoiled], "nobody is blamed for what a disk loses");
        }
    }

    #[test]
    fn the_causal_past_of_a_pruned_message_is_unknown() {
        for full in [false, true] {
            let mut two = Two::new();
            if full {
                let record = (Arc::from([0, 0]), EventId::NONE);
                two.1.sent.extend((1..=MESSAGES_MAX as u64).map(|n| ((1, n), record.clone())));
            }
            two.hears(0, Message::Command(Act::Broadcast(1)));
            let first = two.broadcaster(0).kept().next_back().expect("its own").clone();
            two.hears(0, Message::Command(Act::Broadcast(2)));
            two.hears(1, Message::Broadcast(Arc::new(first)));
            assert_eq!((two.1.lost, two.violated()), (full, [false; 3]));
        }
    }

    #[test]
    fn a_reused_message_number_is_a_violation() {
        let mut two = Two::new();
        let first = two.broadcast(1);
        two.broadcast(2);
        two.start(0, &[first], true);
        two.hears(0, Message::Command(Act::Broadcast(3)));
        assert_eq!(two.violated(), [true, false, false]);
    }

    #[test]
    fn a_gap_in_the_log_or_an_unsent_message_is_a_violation() {
        let mut two = Two::new();
        two.broadcast(1);
        let (log, event) = (two.broadcaster(1).log().clone(), two.3);
        assert_eq!((log.len(), event > 0), (1, true));
        for (origin, n, value) in [(0, 3, 3), (0, 1, 1), (1, 7, 7)] {
            let (mut memory, mut violations) = (two.1.clone(), two.2.clone());
            memory.values[0].push(2);
            memory.values[0].push(3);
            let id = EventId::new(Place::of_node(PlaceKind::Node, NodeId(1)), event);
            let (cause, item) = (EventId::NONE, EventId::NONE);
            let event = Event { id, at_us: 0, cause, item, kind: EventKind::Delivered, sub: 0, peer: NodeId(0), detail: 0 };
            memory.deliver(&event, NodeId(1), Delivered { origin: NodeId(origin), n, value }, &mut violations);
            assert!(violations.has(PropertyId::CausalDelivery), "S{} {n}: behind a gap, twice, or from nowhere", origin + 1);
        }
    }
}
