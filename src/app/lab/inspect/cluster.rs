//! Rows for the nodes, messages, links and operations at the cursor.

use super::events::ROWS_MAX;
use crate::run::{OpenRun, SLICE};
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_shared_views::rows::{CutRow, EnabledRow, EntryRow, GroupRow, LinkRow, MessageRow, NodeRow, OperationRow};
use netsplit_timeline::Before;
use netsplit_toolkit::topology_of;
use netsplit_words as words;
use serde::Serialize;

/// The state of the focused run at the cursor: its nodes, messages, links, logs, operations and active faults.
#[derive(Clone, Copy)]
pub struct Inspector<'a> {
    pub(crate) run: &'a OpenRun,
}

/// Node counts by status, and whether the network is partitioned.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct NodeCounts {
    /// Number of running nodes.
    pub running: usize,
    /// Number of paused nodes.
    pub paused: usize,
    /// Number of crashed or halted nodes.
    pub down: usize,
    /// Number of nodes that have never started.
    pub not_started: usize,
    /// Whether a partition is in effect.
    pub cut: bool,
}

impl Inspector<'_> {
    /// All nodes, by number.
    pub fn nodes(&self) -> Vec<NodeRow> {
        self.run.session().run().nodes().iter().map(|node| self.run.row_context().node(node)).collect()
    }

    /// Replays to just before an event and returns a node's row there. `None` if the time budget ran out first, `Some(None)` if there
    /// is no such node.
    pub fn node_before(&self, id: NodeId, before: &mut Before, spent: &mut dyn FnMut() -> bool) -> Option<Option<NodeRow>> {
        loop {
            if let Some(run) = before.slice(SLICE) {
                return Some(run.node(id).map(|node| self.run.row_context().node(&node)));
            }
            if spent() {
                return None;
            }
        }
    }

    /// The row of one node; `None` if there is no such node.
    pub fn node(&self, id: NodeId) -> Option<NodeRow> {
        self.run.session().run().node(id).map(|node| self.run.row_context().node(&node))
    }

    /// The number of nodes in each state.
    pub fn node_counts(&self) -> NodeCounts {
        let run = self.run.session().run();
        let mut node_counts = NodeCounts { cut: !run.cuts().is_empty(), ..NodeCounts::default() };
        for status in (0..run.cluster().nodes() as u16).filter_map(|node| run.status(NodeId(node))) {
            match status {
                NodeStatus::Running => node_counts.running += 1,
                NodeStatus::Paused => node_counts.paused += 1,
                NodeStatus::Crashed | NodeStatus::Halted => node_counts.down += 1,
                NodeStatus::NotStarted => node_counts.not_started += 1,
            }
        }
        node_counts
    }

    /// Messages in flight.
    pub fn messages(&self) -> Vec<MessageRow> {
        self.run.session().run().messages().iter().map(|message| self.run.row_context().message(message)).collect()
    }

    /// The groups of nodes with the same job. Every node is in one of them.
    pub fn groups(&self) -> Vec<GroupRow> {
        let groups = topology_of(self.run.session().run()).groups.into_iter();
        groups.map(|group| GroupRow::new(words::word(self.run.lang(), group.key), group.nodes)).collect()
    }

    /// The links with an active fault.
    pub fn links(&self) -> Vec<LinkRow> {
        self.run.session().run().links().iter().map(|link| self.run.row_context().link(link)).collect()
    }

    /// Active partitions.
    pub fn cuts(&self) -> Vec<CutRow> {
        self.run.session().run().cuts().iter().map(|cut| self.run.row_context().cut(cut)).collect()
    }

    /// The existing entries of a node's log from index `first` to `last`; at most 10,000.
    pub fn log(&self, node: NodeId, first: u64, last: u64) -> Vec<EntryRow> {
        let entries = self.run.session().run().log(node, first, last.min(first.saturating_add(ROWS_MAX - 1)));
        entries.iter().map(|entry| self.run.row_context().entry(node, entry)).collect()
    }

    /// The last operations, oldest first; at most ten thousand.
    pub fn operations(&self, most: usize) -> Vec<OperationRow> {
        let operations = self.run.session().run().operations(most.min(ROWS_MAX as usize));
        operations.iter().map(|operation| self.run.row_context().operation(operation)).collect()
    }

    /// The pending events that can be triggered now, ordered by due time and id.
    pub fn enabled(&self) -> Vec<EnabledRow> {
        let messages = self.run.session().run().messages();
        self.run.session().run().enabled().iter().map(|item| self.run.row_context().enabled(item, &messages)).collect()
    }
}
