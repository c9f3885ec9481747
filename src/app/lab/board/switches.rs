//! The switches of the nodes. Each kind of fault is a row, unless long names would make such rows the more crowded ones.

use super::Board;
use super::partition::Partition;
use super::rows::{FaultSwitch, FaultSwitchRow, Press};
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_sim::plan::{Action, ClockAct};
use netsplit_words::{self as words, render};

/// The greatest number of nodes that all have switches.
const NODES_MAX: usize = 12;
/// The longest name that fits on a switch, in characters.
const SHORT_NAME_MAX: usize = 3;
/// The number of labeled switches that fit beside a node's name.
const KINDS_PER_ROW_MAX: usize = 4;

impl Board<'_> {
    /// Keeps only the selected node of a large cluster, or else its first one. Returns whether the cluster is that large.
    pub(super) fn choose_nodes(&mut self, selected: Option<NodeId>) -> bool {
        let is_large = self.spec.nodes.len() > NODES_MAX;
        if is_large {
            let existing = selected.filter(|node| node.index() < self.spec.run.cluster().nodes());
            self.spec.nodes = vec![existing.unwrap_or(self.spec.nodes[0])];
        }
        is_large
    }

    pub(super) fn has_row_per_node(&self, partition: &Partition<'_>) -> bool {
        let nodes = &self.spec.nodes;
        let has_long_names = nodes.iter().any(|node| self.short_name(*node).chars().count() > SHORT_NAME_MAX);
        nodes.len() == 1 || (has_long_names && self.switches_of(nodes[0], partition).len() <= KINDS_PER_ROW_MAX)
    }

    pub(super) fn rows(&self, partition: &Partition<'_>) -> Vec<FaultSwitchRow> {
        let by_node = self.has_row_per_node(partition);
        let mut rows: Vec<FaultSwitchRow> = Vec::new();
        for &node in &self.spec.nodes {
            let switches = self.switches_of(node, partition);
            if by_node {
                let name = render::capital_unless_name(self.name(node), &self.open.row_context().names);
                rows.push(FaultSwitchRow { name, switches });
                continue;
            }
            for mut switch in switches {
                let name = std::mem::replace(&mut switch.label, self.short_name(node));
                match rows.iter_mut().find(|row| row.switches[0].kind == switch.kind) {
                    Some(row) => row.switches.push(switch),
                    None => rows.push(FaultSwitchRow { name, switches: vec![switch] }),
                }
            }
        }
        rows
    }

    fn short_name(&self, node: NodeId) -> String {
        let names = &self.open.row_context().names;
        if names.cluster.is_client(node) && names.nodes.given(node).is_none() {
            return format!("c{}", node.0 - names.cluster.servers + 1);
        }
        self.name(node)
    }

    pub(super) fn switches_of(&self, node: NodeId, partition: &Partition<'_>) -> Vec<FaultSwitch> {
        let status = self.spec.run.status(node).unwrap_or(NodeStatus::NotStarted);
        let mut switches = vec![self.down_switch(node, status)];
        if self.spec.offers_pause {
            switches.push(self.pause_switch(node, status));
        }
        switches.push(self.switch(node, "board.cut-off", "cut", partition.is_cut_off(node), partition.flip(node)));
        switches.extend(self.skew_switch(node));
        for own in self.spec.own_faults.iter().filter(|own| own.node == node) {
            let Some(label) = own.label else { continue };
            let press = match &own.flip {
                Some(action) if !own.is_blocked => Press::of(action.clone()),
                _ => Press::refused(self.sentence("board.unreachable", node, "")),
            };
            switches.push(self.switch(node, label, "request", own.active.is_some(), press));
        }
        for own in self.spec.link_switches.iter().filter(|own| own.node == node) {
            switches.push(self.switch(
                node,
                own.label,
                "cut",
                partition.cuts_individually(&own.links),
                partition.flip_links(own),
            ));
        }
        switches
    }

    fn down_switch(&self, node: NodeId, status: NodeStatus) -> FaultSwitch {
        let is_down = matches!(status, NodeStatus::Crashed | NodeStatus::Halted);
        let action = if is_down { self.restart(node) } else { Action::Crash(node) };
        self.switch(node, "board.down", "crash", is_down, Press::of(action))
    }

    fn pause_switch(&self, node: NodeId, status: NodeStatus) -> FaultSwitch {
        let press = match status {
            NodeStatus::Running | NodeStatus::NotStarted => Press::of(Action::Pause(node)),
            NodeStatus::Paused => self.resume(node),
            NodeStatus::Crashed | NodeStatus::Halted => Press::refused(self.sentence("board.is-down", node, "")),
        };
        self.switch(node, "board.paused", "pause", status == NodeStatus::Paused, press)
    }

    fn skew_switch(&self, node: NodeId) -> Option<FaultSwitch> {
        let act = self.skew(node)?;
        let needs = if matches!(act, ClockAct::Jump(_)) { "clock-jump" } else { "clock-rate" };
        Some(match self.clock_fault(node) {
            Some(fault) => self.switch(node, "board.skewed", needs, true, fault.repair),
            None => self.switch(node, "board.skewed", needs, false, Press::of(Action::Clock { node, act })),
        })
    }

    /// The last part of the label's key is the switch's kind.
    fn switch(&self, node: NodeId, key: &'static str, needs: &'static str, on: bool, press: Press) -> FaultSwitch {
        let label = self.word(key);
        let spoken = format!("{}: {label}", self.name(node));
        let about = words::text(self.lang, &format!("{key}.about")).unwrap_or_default();
        FaultSwitch { kind: key.rsplit('.').next().unwrap_or(key), node, label, spoken, about, on, needs, press }
    }
}
