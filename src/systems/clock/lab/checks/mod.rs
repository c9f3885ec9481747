//! Live checks of the clock properties against the simulator's ground truth.
//!
//! Only the properties of the current mode are reported. Each keeps the evidence of its first violation. If events go unchecked,
//! every property not yet violated becomes unknown.
//!
//! - of stamps, in `processes`, against the true order in `happens_before`;
//! - of broadcasts in `broadcast`, of siblings in `versions`, of TrueTime in `truetime`, of offsets in `offsets`.
//!
//! A process that restarts with an empty disk has forgotten its start count and what it sent. Violations after that are real,
//! but the clock algorithm is not at fault. Damaged records violate no property.

mod broadcast;
mod happens_before;
pub mod notes;
mod offsets;
mod processes;
mod truetime;
mod versions;

use crate::core;
use crate::core::Order;
use crate::core::broadcaster::Broadcaster;
use crate::core::config::Mode;
use crate::core::message::Object;
use crate::core::node::Node;
use crate::core::time_node::TIME_SERVER;
use crate::journal::commands;
use crate::journal::event_log::EventLog;
use crate::journal::readings::Readings;
use broadcast::Broadcasts;
use netsplit_base::{Encoder, LocalTime, NodeId, Note, encode_fields};
use netsplit_contract::checker::{Checker, EventsSeen};
use netsplit_contract::verdict::{Status, Verdict};
use netsplit_contract::violation::{Judged, properties};
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};
use offsets::Offsets;
use processes::Processes;
use std::sync::Arc;
use truetime::Transactions;
use versions::Versions;

// The events that the checks judge.
const STAMPED_EVENTS: Judged = Judged::Notes(&[&core::notes::ACTS, &core::notes::SENDS, &core::notes::RECEIVES]);
const SHARES: Judged = Judged::Notes(&[&core::notes::GIVES_SHARE, &core::notes::JOINS, &core::notes::LEAVES]);
const DELIVERIES: Judged = Judged::Notes(&[&core::notes::DELIVERS, &core::notes::HOLDS_BACK]);
const COMMIT_WAITS: Judged = Judged::Notes(&[&core::notes::WAITS, &core::notes::COMMITS]);

properties! {
    "clock";
    ExactOrder, "exact-order", EXACT_ORDER_HOLDS, EXACT_ORDER_UNKNOWN, STAMPED_EVENTS;
    ClockCondition, "clock-condition", CLOCK_CONDITION_HOLDS, CLOCK_CONDITION_UNKNOWN, STAMPED_EVENTS;
    OwnEntry, "own-entry", OWN_ENTRY_HOLDS, OWN_ENTRY_UNKNOWN, STAMPED_EVENTS;
    MonotoneStamps, "monotone-stamps", MONOTONE_STAMPS_HOLDS, MONOTONE_STAMPS_UNKNOWN, STAMPED_EVENTS;
    UniqueDots, "unique-dots", UNIQUE_DOTS_HOLDS, UNIQUE_DOTS_UNKNOWN, STAMPED_EVENTS;
    HybridBounds, "hybrid-bounds", HYBRID_BOUNDS_HOLDS, HYBRID_BOUNDS_UNKNOWN, STAMPED_EVENTS;
    Identities, "identities", IDENTITIES_HOLDS, IDENTITIES_UNKNOWN, SHARES;
    CausalDelivery, "causal-delivery", CAUSAL_DELIVERY_HOLDS, CAUSAL_DELIVERY_UNKNOWN, DELIVERIES;
    Delivery, "delivery", DELIVERY_HOLDS, DELIVERY_UNKNOWN, DELIVERIES;
    Stability, "stability", STABILITY_HOLDS, STABILITY_UNKNOWN, Judged::Notes(&[&core::notes::COLLECTS]);
    Siblings, "siblings", SIBLINGS_HOLDS, SIBLINGS_UNKNOWN, Judged::Notes(&[&core::notes::STORES]);
    ExternalConsistency, "external-consistency", EXTERNAL_CONSISTENCY_HOLDS, EXTERNAL_CONSISTENCY_UNKNOWN, COMMIT_WAITS;
    Interval, "interval", INTERVAL_HOLDS, INTERVAL_UNKNOWN, COMMIT_WAITS;
    OffsetBound, "offset-bound", OFFSET_BOUND_HOLDS, OFFSET_BOUND_UNKNOWN, Judged::Notes(&[&core::notes::SETS_OFFSET]);
}

/// Checker state for each mode.
#[derive(Clone, Debug)]
enum Memory {
    Processes(Box<Processes>),
    Broadcast(Box<Broadcasts>),
    Versions(Box<Versions>),
    TrueTime(Transactions),
    Sync(Offsets),
}

encode_fields! { enum Memory { Processes(memory), Broadcast(memory), Versions(memory), TrueTime(memory), Sync(memory) } }

/// All checkers of clocks.
#[derive(Clone, Debug)]
pub struct ClockChecks {
    mode: Mode,
    events_seen: EventsSeen,
    violations: Violations,
    memory: Memory,
    readings: Readings,
    event_log: EventLog,
    pub(super) commands: commands::Commands,
    /// How many messages of servers were lost.
    pub(super) lost_messages: u64,
}

impl ClockChecks {
    /// Checkers that have seen nothing yet.
    pub fn new(mode: Mode, servers: u16) -> ClockChecks {
        let memory = match mode {
            Mode::Processes(_) => Memory::Processes(Box::new(Processes::new(servers))),
            Mode::Broadcast => Memory::Broadcast(Box::new(Broadcasts::new(servers))),
            Mode::Versions => Memory::Versions(Box::new(Versions::new(servers))),
            Mode::TrueTime => Memory::TrueTime(Transactions::default()),
            Mode::Sync => Memory::Sync(Offsets::default()),
        };
        ClockChecks {
            mode,
            events_seen: EventsSeen::default(),
            violations: Violations::default(),
            memory,
            readings: Readings::new(mode),
            event_log: EventLog::new(servers),
            commands: commands::Commands::default(),
            lost_messages: 0,
        }
    }

    /// The records for the Intervals view.
    pub(super) fn readings(&self) -> &Readings {
        &self.readings
    }

    /// The latest events with their logical clocks.
    pub(crate) fn event_log(&self) -> &EventLog {
        &self.event_log
    }

    /// The true order of two written values of a key, by what their writers had read; `None` if it is not tracked.
    pub(crate) fn order_of_writes(&self, key: u32, a: u64, b: u64) -> Option<Order> {
        let Memory::Versions(memory) = &self.memory else { return None };
        (!memory.lost).then(|| Order::of(a == b || memory.replaced_by(key, a, b), a == b || memory.replaced_by(key, b, a)))
    }

    /// The properties of the current mode.
    fn applying(&self) -> Vec<PropertyId> {
        match self.mode {
            Mode::Processes(carried) => [
                (PropertyId::ExactOrder, carried.vector || carried.itc),
                (PropertyId::ClockCondition, carried.lamport || carried.hybrid),
                (PropertyId::OwnEntry, carried.vector),
                (PropertyId::MonotoneStamps, carried.vector),
                (PropertyId::UniqueDots, carried.vector),
                (PropertyId::HybridBounds, carried.hybrid),
                (PropertyId::Identities, carried.itc),
            ]
            .into_iter()
            .filter_map(|(property, applies)| applies.then_some(property))
            .collect(),
            Mode::Broadcast => vec![PropertyId::CausalDelivery, PropertyId::Delivery, PropertyId::Stability],
            Mode::Versions => vec![PropertyId::Siblings],
            Mode::TrueTime => vec![PropertyId::ExternalConsistency, PropertyId::Interval],
            Mode::Sync => vec![PropertyId::OffsetBound],
        }
    }

    /// Why a property is unknown although every event was checked.
    fn out_of_reach(&self, property: PropertyId) -> Option<Note> {
        match (&self.memory, property) {
            (Memory::Processes(memory), PropertyId::ExactOrder) if memory.is_lost() => {
                Some(Note::new(&notes::EXACT_ORDER_UNKNOWN_FAR, []))
            }
            (Memory::Processes(memory), PropertyId::ClockCondition) if memory.is_over() => {
                Some(Note::new(&notes::CLOCK_CONDITION_UNKNOWN_FAR, []))
            }
            (Memory::Broadcast(memory), PropertyId::CausalDelivery) if memory.lost => {
                Some(Note::new(&notes::CAUSAL_DELIVERY_UNKNOWN_FAR, []))
            }
            (Memory::Broadcast(memory), PropertyId::Delivery) if memory.lost => Some(Note::new(&notes::DELIVERY_UNKNOWN_FAR, [])),
            (Memory::Versions(memory), PropertyId::Siblings) if memory.lost => {
                Some(Note::new(&notes::SIBLINGS_UNKNOWN_VALUES, []))
            }
            (Memory::Versions(memory), PropertyId::Siblings) if memory.spoiled_values => {
                Some(Note::new(&notes::SIBLINGS_UNKNOWN_DISK, []))
            }
            (Memory::Sync(memory), PropertyId::OffsetBound) if memory.void => {
                Some(Note::new(&notes::OFFSET_BOUND_UNKNOWN_CLOCK, []))
            }
            _ => None,
        }
    }

    fn verdict(&self, property: PropertyId, unchecked: u64) -> Verdict {
        let (known, violation) = (&TABLE[property as usize], self.violations.of(property));
        let passes = |note| Verdict { property: known.id, status: Status::Holds, note, evidence: None };
        let verdict = match (&self.memory, property) {
            _ if violation.has_happened() || unchecked > 0 => known.verdict(violation, unchecked),
            (Memory::Processes(memory), PropertyId::ExactOrder) if memory.has_restarted => {
                passes(Note::new(&notes::EXACT_ORDER_HOLDS_RESTARTED, []))
            }
            (Memory::Processes(memory), PropertyId::ExactOrder) => passes(Note::new(known.holds, [memory.compared])),
            (Memory::Processes(memory), PropertyId::ClockCondition) if memory.has_restarted => {
                passes(Note::new(&notes::CLOCK_CONDITION_HOLDS_RESTARTED, []))
            }
            _ => known.verdict(violation, unchecked),
        };
        verdict.open_because(self.out_of_reach(property))
    }
}

/// Whether a node's disk has lost something: a record is damaged, or nothing is left.
fn is_spoiled<D: Deployment>(world: &World<D>, node: NodeId) -> bool {
    world.hosts().get(node.index()).map(|host| host.disk.counts()).is_some_and(|(intact, damaged, _)| damaged > 0 || intact == 0)
}

/// A node's clock readings.
fn clock<D: Deployment>(world: &World<D>, node: NodeId) -> LocalTime {
    world.kernel().node(node).map_or(LocalTime::default(), |state| state.clock.read(world.kernel().now_us()))
}

impl<D: Deployment<Node = Node>> Checker<D> for ClockChecks {
    #[inline]
    fn step(&mut self, event: &Event, world: &World<D>) {
        if !self.events_seen.advance(world) {
            return;
        }
        self.readings.record(event, world);
        if event.kind == EventKind::Lost && !world.plan().cluster.is_client(event.item.place().node()) {
            self.lost_messages += 1;
        }
        self.commands.record(event, world);
        if let Memory::Sync(memory) = &mut self.memory
            && matches!(event.kind, EventKind::Acted | EventKind::Started)
            && let Some(Node::Time(server)) = world.hosts().first().map(|host| &host.core)
        {
            let rates = (0..world.hosts().len() as u16).filter_map(|node| world.kernel().node(NodeId(node)));
            let drift_ppm = server.config().drift_ppm;
            memory.clocks(clock(world, TIME_SERVER), rates.map(|state| state.clock.rate_ppm()), drift_ppm);
        }
        let Some(node) = event.node() else { return };
        if world.process(node) != Process::Running {
            return;
        }
        self.event_log.step(event, node, world);
        let violations = &mut self.violations;
        match (&mut self.memory, world.core(node)) {
            (Memory::Processes(memory), Node::Process(process)) => {
                let servers = world.plan().cluster.servers;
                memory.step(event, node, process, clock(world, node).wall_us, |peer| peer.0 < servers, violations);
            }
            (Memory::Broadcast(memory), Node::Broadcaster(_)) => {
                let cores = world.hosts().iter().map(|host| &host.core);
                let all: Vec<&Broadcaster> = cores
                    .filter_map(|core| match core {
                        Node::Broadcaster(process) => Some(process),
                        _ => None,
                    })
                    .collect();
                memory.step(event, node, &all, is_spoiled(world, node), violations);
            }
            (Memory::Versions(memory), Node::Replica(replica)) => {
                memory.replica(event, node, replica, is_spoiled(world, node), violations);
            }
            (Memory::Versions(memory), Node::Client(client)) => {
                memory.client(event, node, client, |server, key| object(world, server, key), violations);
            }
            (Memory::TrueTime(memory), Node::Client(client)) => memory.client(event, node, client, violations),
            (Memory::TrueTime(memory), Node::TrueTime(server)) => {
                memory.server(event, node, server.interval(clock(world, node)), violations);
            }
            (Memory::Sync(memory), Node::Time(asker)) if !asker.is_server() => {
                if let Some(estimate) = asker.estimate(clock(world, node)) {
                    memory.node(event, node, clock(world, TIME_SERVER), estimate, violations);
                }
            }
            _ => {}
        }
    }

    fn verdicts(&self, world: &World<D>) -> Vec<Verdict> {
        let unchecked = self.events_seen.unchecked(world);
        self.applying().into_iter().map(|property| self.verdict(property, unchecked)).collect()
    }

    fn results_with(&self, outcome: &str, in_history: usize) -> usize {
        self.commands.count(outcome, in_history)
    }

    fn violation_count(&self) -> u32 {
        self.violations.count()
    }

    fn encode_state(&self, world: &World<D>, to: &mut Encoder) {
        let unchecked = !self.events_seen.is_complete(world.kernel().executed());
        to.bool(unchecked);
        self.violations.encode(to);
        if !unchecked {
            to.put(&self.memory);
        }
    }
}

/// An object as a replica has it.
fn object<D: Deployment<Node = Node>>(world: &World<D>, server: NodeId, key: u32) -> Option<Arc<Object>> {
    match world.hosts().get(server.index()).map(|host| &host.core) {
        Some(Node::Replica(replica)) => replica.object(key).cloned(),
        _ => None,
    }
}
