//! Resizing a plan. Clients keep their client numbers, and entries about removed nodes are dropped.

use super::plan::{Action, Cluster, Cut, Plan};
use super::traitor::TraitorAct;
use netsplit_base::{EventId, NodeId};

/// The same plan with this many servers and clients. Actions on single messages and events are left out: there are others now.
pub fn resized(plan: &Plan, cluster: Cluster) -> Plan {
    renumbered(plan, cluster, &same_place(plan, cluster))
}

/// The same plan with a further server that takes no part at first. So the other servers' messages and timers keep their ids, and
/// the actions on them stay.
pub fn with_idle_server(plan: &Plan) -> Plan {
    let cluster = Cluster { servers: plan.cluster.servers + 1, ..plan.cluster };
    Resize { number: &same_place(plan, cluster), keeps_items: true }.plan(plan, cluster)
}

/// Gives each node the same place among the servers or the clients of another cluster.
fn same_place(plan: &Plan, cluster: Cluster) -> impl Fn(NodeId) -> Option<NodeId> {
    move |node| {
        let (first, count, now) = if plan.cluster.is_client(node) {
            (plan.cluster.servers, cluster.clients, cluster.servers)
        } else {
            (0, cluster.servers, 0)
        };
        let n = node.0 - first;
        (n < count).then_some(NodeId(now + n))
    }
}

/// Like [`resized`], with each node's new number given by `number`; `None` removes the node.
pub fn renumbered(plan: &Plan, cluster: Cluster, number: &dyn Fn(NodeId) -> Option<NodeId>) -> Plan {
    Resize { number, keeps_items: false }.plan(plan, cluster)
}

struct Resize<'a> {
    number: &'a dyn Fn(NodeId) -> Option<NodeId>,
    /// Whether actions on single messages and events stay, where their nodes keep their numbers.
    keeps_items: bool,
}

impl Resize<'_> {
    fn plan(&self, plan: &Plan, cluster: Cluster) -> Plan {
        let mut plan = Plan { cluster, ..plan.clone() };
        plan.clocks.retain_mut(|clock| self.moves(&mut clock.node));
        plan.nodes.retain_mut(|own| self.moves(&mut own.node));
        plan.pairs.retain_mut(|pair| self.moves(&mut pair.from) && self.moves(&mut pair.to));
        plan.network.rules.retain_mut(|rule| self.some(&mut rule.select.from) && self.some(&mut rule.select.to));
        plan.faults.retain_mut(|fault| self.action(&mut fault.action));
        plan.interventions.retain_mut(|done| self.action(&mut done.action));
        plan.workload.operations.retain_mut(|planned| self.moves(&mut planned.client));
        for planned in &mut plan.workload.operations {
            planned.operation.target = planned.operation.target.and_then(|node| self.node(node));
        }
        plan
    }

    fn keeps(&self, item: EventId) -> bool {
        self.keeps_items && [item.place().node(), item.place().to()].into_iter().all(|node| self.node(node) == Some(node))
    }

    fn node(&self, node: NodeId) -> Option<NodeId> {
        (self.number)(node)
    }

    /// Gives a node its new number; false if it is no more.
    fn moves(&self, node: &mut NodeId) -> bool {
        self.node(*node).map(|new| *node = new).is_some()
    }

    /// The same for a list, which keeps those that are left; false if none of them is. An empty one means all.
    fn some(&self, nodes: &mut Vec<NodeId>) -> bool {
        let all = nodes.is_empty();
        nodes.retain_mut(|node| self.moves(node));
        all || !nodes.is_empty()
    }

    fn links(&self, links: &mut Vec<(NodeId, NodeId)>) -> bool {
        let all = links.is_empty();
        links.retain_mut(|(from, to)| self.moves(from) && self.moves(to));
        all || !links.is_empty()
    }

    /// The same for an action; false if nothing is left of it.
    fn action(&self, action: &mut Action) -> bool {
        match action {
            Action::Crash(node)
            | Action::Pause(node)
            | Action::Resume(node)
            | Action::Restart { node, .. }
            | Action::Slow { node, .. }
            | Action::Clock { node, .. }
            | Action::Disk { node, .. }
            | Action::System { node, .. } => self.moves(node),
            Action::Traitor { node, act } => self.moves(node) && self.traitor_act(act),
            Action::Cut(cut) => self.cut(cut),
            Action::Heal(links) | Action::Hold(links) | Action::Release(links) | Action::Clog { links, .. } => self.links(links),
            Action::Channel(rule) => self.some(&mut rule.select.from) && self.some(&mut rule.select.to),
            Action::Request { client, operation } => {
                operation.target = operation.target.and_then(|node| self.node(node));
                self.moves(client)
            }
            Action::ResetChannels | Action::Redraw(_) | Action::StopDrawing => true,
            Action::SwizzleClog { nodes, .. } => self.keeps_items && self.some(nodes),
            Action::Message { message: item, .. } | Action::Choose(item) => self.keeps(*item),
        }
    }

    fn traitor_act(&self, act: &mut TraitorAct) -> bool {
        match act {
            TraitorAct::Behave { to: nodes, .. } | TraitorAct::Split(nodes) => self.some(nodes),
            TraitorAct::Write => true,
            // A draft is a single message.
            TraitorAct::Tell(_) => false,
        }
    }

    fn cut(&self, cut: &mut Cut) -> bool {
        match cut {
            Cut::Islands(sides) => {
                sides.retain_mut(|side| !side.is_empty() && self.some(side));
                !sides.is_empty()
            }
            Cut::Bridge { bridge, left, right } => self.moves(bridge) && self.some(left) && self.some(right),
            Cut::Ring(nodes) => self.some(nodes) && nodes.len() > 2,
            Cut::OneWay { from, to } => self.some(from) && self.some(to),
            Cut::Isolate(node) => self.moves(node),
            Cut::Links(links) => self.links(links),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::{Operation, PlannedAction, PlannedOperation};

    #[test]
    fn resizing_renumbers_clients_and_drops_removed_nodes() {
        let mut plan = Plan { cluster: Cluster { servers: 5, clients: 2 }, ..Plan::new("raft", 5, 1) };
        let operation = Operation { verb: "get".into(), key: "x".into(), args: Vec::new(), target: Some(NodeId(4)) };
        plan.workload.operations = vec![PlannedOperation { at_us: 1, client: NodeId(6), operation }];
        let crash = |node| PlannedAction { at_us: 2, action: Action::Crash(NodeId(node)) };
        let isolate =
            PlannedAction { at_us: 3, action: Action::Cut(Cut::Islands(vec![vec![NodeId(0), NodeId(4)], vec![NodeId(3)]])) };
        plan.faults = vec![crash(2), crash(4), isolate];
        let small = resized(&plan, Cluster { servers: 3, clients: 2 });
        let planned = &small.workload.operations[0];
        assert_eq!((planned.client, planned.operation.target), (NodeId(4), None));
        let cut = PlannedAction { at_us: 3, action: Action::Cut(Cut::Islands(vec![vec![NodeId(0)]])) };
        assert_eq!(small.faults, [crash(2), cut]);
        assert_eq!(resized(&plan, plan.cluster), plan);
    }

    #[test]
    fn an_idle_server_keeps_the_actions_on_the_other_servers_items() {
        let mut plan = Plan { cluster: Cluster { servers: 3, clients: 1 }, ..Plan::new("raft", 3, 1) };
        let choose = |node| PlannedAction { at_us: 2, action: Action::Choose(crate::kernel::timer_item(NodeId(node), 0)) };
        plan.faults = vec![choose(2), choose(3)];
        assert_eq!(with_idle_server(&plan).faults, [choose(2)]);
        assert_eq!(resized(&plan, Cluster { servers: 4, clients: 1 }).faults, []);
    }
}
