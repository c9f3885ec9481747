//! The periods that the time bar paints: a node leads or holds a lock, or the network is partitioned.
//!
//! Spans are recorded as a branch grows, and stay when trace segments are dropped.

use netsplit_base::sorted::Sorted;
use netsplit_base::{Fill, NodeId};
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::run::Run;
use netsplit_sim::trace::{Event, EventKind};

/// The condition that lasts for a span.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    /// A node believes that it has an exclusive role. Such spans overlap when a leader is cut off or a lock is held twice.
    Role {
        /// The leader or holder.
        node: NodeId,
        /// The role's key in the catalog of words.
        key: &'static str,
        /// Term, ballot or view, if the node has one.
        epoch: Option<u64>,
    },
    /// At least one link is cut.
    Partition,
}

/// The start or end of a span.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Edge {
    /// Index of the event.
    pub position: u64,
    /// Virtual time, microseconds.
    pub at_us: u64,
}

/// A period on a branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    /// True from `from` until `to`.
    pub condition: Condition,
    /// The event that made the condition true.
    pub from: Edge,
    /// `None` if it still lasts at the end of the branch.
    pub to: Option<Edge>,
    /// The position of the holder's last pause, and the time at which its lease would then expire.
    expiry: Option<Edge>,
}

/// The spans of a branch, including inherited ones.
#[derive(Debug, Default)]
pub(super) struct Spans {
    /// In the order of their starts.
    all: Vec<Span>,
    /// Indexes of the spans that have not ended.
    open: Vec<usize>,
    /// Nodes that have lost a lease. A late renewal can bring it back without announcing a role.
    lapsed: Sorted<NodeId>,
}

impl Condition {
    fn node(self) -> Option<NodeId> {
        match self {
            Condition::Role { node, .. } => Some(node),
            Condition::Partition => None,
        }
    }
}

impl Spans {
    pub(super) fn all(&self) -> &[Span] {
        &self.all
    }

    /// The number of starts and ends so far.
    pub(super) fn edge_count(&self) -> usize {
        2 * self.all.len() - self.open.len()
    }

    /// The spans of a fork that shares the first `position` events.
    pub(super) fn before(&self, position: u64) -> Spans {
        let shared = self.all.iter().take_while(|span| span.from.position < position);
        let past = |edge: &Edge| edge.position < position;
        let all: Vec<Span> =
            shared.map(|span| Span { to: span.to.filter(past), expiry: span.expiry.filter(past), ..*span }).collect();
        Spans { open: (0..all.len()).filter(|n| all[*n].to.is_none()).collect(), all, lapsed: self.lapsed.clone() }
    }

    /// Records the event that `run` has just executed. `noted` is the fill of the role that its notes announced. Inspecting a
    /// node is expensive, so leaders are inspected only after such notes, crashes and halts.
    pub(super) fn record(&mut self, run: &dyn Run, event: &Event, position: u64, noted: Option<Fill>) {
        let edge = Edge { position, at_us: event.at_us };
        if event.kind == EventKind::Acted {
            self.set(None, (!run.cuts().is_empty()).then_some(Condition::Partition), edge);
        }
        self.expire_leases(run, event, edge, noted.is_some());
        let Some(node) = event.node() else { return };
        let may_end = || noted.is_some() || matches!(run.status(node), Some(NodeStatus::Crashed | NodeStatus::Halted));
        let may_start = noted == Some(Fill::Solid) || event.kind == EventKind::Delivered && self.lapsed.contains(node);
        if may_start || self.open_at(Some(node)).is_some() && may_end() {
            self.set(Some(node), exclusive_role(run, node), edge);
        }
    }

    /// A role without an epoch is a lease, which can end without a note, even while its holder is paused. If a broken
    /// rule leaves a lease without a timer, its span ends late: at the next event of its holder or the next change of any role.
    fn expire_leases(&mut self, run: &dyn Run, event: &Event, edge: Edge, roles_changed: bool) {
        self.open.retain(|n| {
            let span = &mut self.all[*n];
            let Condition::Role { node, epoch: None, .. } = span.condition else { return true };
            let here = event.node() == Some(node);
            let paused = run.status(node) == Some(NodeStatus::Paused) || here && event.kind == EventKind::Resumed;
            let Some(view) = (here || paused || roles_changed).then(|| run.node(node)).flatten() else { return true };
            if here && event.kind == EventKind::Paused {
                span.expiry = view.timers.iter().find(|timer| timer.main).map(|timer| Edge { at_us: timer.due_us, ..edge });
            }
            if view.role.fill != Fill::Solid {
                let at_us = span.expiry.filter(|_| paused).map_or(edge.at_us, |expiry| expiry.at_us.min(edge.at_us));
                span.to = Some(Edge { at_us, ..edge });
                self.lapsed.insert(node);
            }
            span.to.is_none()
        });
    }

    /// The index of the open span of a node, or of the network.
    fn open_at(&self, node: Option<NodeId>) -> Option<usize> {
        self.open.iter().copied().find(|n| self.all[*n].condition.node() == node)
    }

    fn set(&mut self, node: Option<NodeId>, condition: Option<Condition>, edge: Edge) {
        if let Some(n) = self.open_at(node) {
            if Some(self.all[n].condition) == condition {
                return;
            }
            self.all[n].to = Some(edge);
            self.open.retain(|open| *open != n);
        }
        if let Some(condition) = condition {
            self.open.push(self.all.len());
            self.all.push(Span { condition, from: edge, to: None, expiry: None });
        }
    }
}

fn exclusive_role(run: &dyn Run, node: NodeId) -> Option<Condition> {
    let view = run.node(node).filter(|view| view.status == NodeStatus::Running && view.role.fill == Fill::Solid)?;
    Some(Condition::Role { node, key: view.role.key, epoch: view.epoch })
}
