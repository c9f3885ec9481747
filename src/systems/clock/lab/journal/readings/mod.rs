//! Recent readings of physical clocks, for the Intervals view. The trace has no clock readings or timestamps.
//!
//! The records are kept beside the checkers, so every checkpoint has them. Their number is bounded, no verdict depends on them,
//! and they are in no fingerprint.

mod commits;

pub(crate) use commits::{Commit, Commits, Timestamp};

use crate::core::config::Mode;
use crate::core::hlc::Hlc;
use crate::core::message::Kind;
use crate::core::node::Node;
use crate::core::process::Process;
use crate::core::time_node::{TIME_SERVER, TimeNode};
use netsplit_base::{EventId, NodeId, NodeMap};
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};
use std::collections::VecDeque;

/// The number of recent hybrid timestamps that are kept.
const HYBRID_KEPT: usize = 12;

/// The records of a run, by its mode.
#[derive(Clone, Debug)]
pub(crate) enum Readings {
    /// The algorithm reads no wall clock.
    Unused,
    Commits(Box<Commits>),
    /// Each time client's estimate after its latest exchange.
    Estimates(NodeMap<Estimate>),
    Hybrid(HybridEvents),
}

impl Readings {
    pub(crate) fn new(mode: Mode) -> Readings {
        match mode {
            Mode::TrueTime => Readings::Commits(Box::default()),
            Mode::Sync => Readings::Estimates(NodeMap::default()),
            Mode::Processes(carried) if carried.hybrid => Readings::Hybrid(HybridEvents::default()),
            _ => Readings::Unused,
        }
    }

    /// Records the event that the world has just executed.
    #[inline]
    pub(crate) fn record<D: Deployment<Node = Node>>(&mut self, event: &Event, world: &World<D>) {
        let Some(node) = event.node() else { return };
        match (self, world.core(node)) {
            (Readings::Commits(commits), Node::Client(client)) => commits.at_client(event, node, client),
            (Readings::Commits(commits), Node::TrueTime(server)) => {
                commits.at_server(event, node, server, world.local_time(node))
            }
            (Readings::Estimates(estimates), Node::Time(client)) => match Estimate::after(event, node, client, world) {
                Some(estimate) => drop(estimates.insert(node, estimate)),
                None if event.kind == EventKind::Started => drop(estimates.remove(&node)),
                None => {}
            },
            (Readings::Hybrid(events), Node::Process(process)) => {
                events.record(event, node, process, world.local_time(node).wall_us);
            }
            _ => {}
        }
    }
}

/// A time client's estimate of the time server's clock when a reply arrived. All times are in microseconds.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Estimate {
    /// The true time of the arrival.
    pub(crate) at_us: u64,
    /// The event in which the time server replied.
    pub(crate) replied_in: EventId,
    pub(crate) estimate_us: i64,
    /// The error bound that the client claims.
    pub(crate) bound_us: u64,
    /// The actual reading of the time server's clock.
    pub(crate) actual_us: i64,
    /// True if the estimate rests on an earlier, faster exchange.
    pub(crate) is_from_earlier: bool,
}

impl Estimate {
    fn after<D: Deployment<Node = Node>>(event: &Event, node: NodeId, client: &TimeNode, world: &World<D>) -> Option<Estimate> {
        if !event.delivers(Kind::TimeReply) {
            return None;
        }
        let (estimate_us, bound_us) = client.estimate(world.local_time(node))?;
        Some(Estimate {
            at_us: event.at_us,
            replied_in: event.cause,
            estimate_us,
            bound_us,
            actual_us: world.local_time(TIME_SERVER).wall_us,
            is_from_earlier: client.best() != client.samples().last().copied(),
        })
    }

    pub(crate) fn error_us(&self) -> u64 {
        self.estimate_us.abs_diff(self.actual_us)
    }
}

/// An event with a hybrid timestamp.
#[derive(Clone, Copy, Debug)]
pub(crate) struct HybridEvent {
    pub(crate) id: EventId,
    pub(crate) node: NodeId,
    /// The true time, microseconds.
    pub(crate) at_us: u64,
    /// The node's physical clock, microseconds; hybrid clocks read a negative time as 0.
    pub(crate) reading_us: u64,
    pub(crate) stamp: Hlc,
    /// The node whose physical clock supplied the time in the timestamp, if that is known.
    pub(crate) source: Option<NodeId>,
}

/// The latest events with hybrid timestamps.
#[derive(Clone, Debug, Default)]
pub(crate) struct HybridEvents {
    /// The events, oldest first.
    pub(crate) recent: VecDeque<HybridEvent>,
    /// Each process's number of events since its start.
    counts: NodeMap<u64>,
    /// The time of the latest event that is no longer kept, microseconds; 0 if all are.
    pub(crate) complete_from_us: u64,
}

impl HybridEvents {
    fn record(&mut self, event: &Event, node: NodeId, process: &Process, wall_us: i64) {
        let before = self.counts.insert(node, process.events()).unwrap_or(0);
        let Some(stamp) = process.stamp().hybrid.filter(|_| process.events() > before) else { return };
        let reading_us = u64::try_from(wall_us).unwrap_or(0);
        let inherited = || self.recent.iter().rfind(|earlier| earlier.stamp.l == stamp.l)?.source;
        let source = if stamp.l == reading_us { Some(node) } else { inherited() };
        if self.recent.len() == HYBRID_KEPT {
            self.complete_from_us = self.recent.pop_front().map_or(0, |oldest| oldest.at_us);
        }
        self.recent.push_back(HybridEvent { id: event.id, node, at_us: event.at_us, reading_us, stamp, source });
    }
}
