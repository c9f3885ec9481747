//! The generator's turns for clients that send one request at a time: Maelstrom's, and the consumers of `kafka`.

use super::final_turns;
use crate::Own;
use crate::core::client::Client;
use crate::core::node::Node;
use crate::core::workload::{Op, Request};
use netsplit_base::NodeId;
use netsplit_sim::World;
use netsplit_sim::kernel::Process;

/// The running clients, beginning with `first`.
pub(crate) fn clients(world: &World<Own>, first: NodeId) -> impl Iterator<Item = (NodeId, &Client)> {
    let cluster = world.plan().cluster;
    let nodes = (first.0..cluster.servers + cluster.clients).chain(cluster.servers..first.0).map(NodeId);
    nodes.filter_map(|node| match world.core(node) {
        Node::Client(client) if world.process(node) == Process::Running => Some((node, client)),
        _ => None,
    })
}

/// The request of a client's `n`-th turn. One of Maelstrom's clients that is busy passes the turn on, which keeps the rate.
pub(crate) fn take(world: &World<Own>, node: NodeId, n: u32) -> Option<(NodeId, Request)> {
    let Own { design, operations, .. } = world.deployment();
    let is_final = final_turns::start_us(world).is_some_and(|start_us| start_us <= world.kernel().now_us());
    let (candidates, number) = match design.policy.shares_turns && !is_final {
        true => (design.clients, world.history().operations().len()),
        false => (1, design.turn_number(node, n)),
    };
    let (node, client) = clients(world, node).take(candidates.into()).find(|(_, client)| client.is_idle())?;
    let op = match world.history().latest(node).next() {
        _ if is_final => final_turns::op(world, node)?,
        Some(last) if last.request.op == Op::Acquire => Op::Release,
        _ => client.consumer.next(operations.borrow_mut().op(design, number)),
    };
    Some((node, Request { op, target: Some(client.own_server), probe: None }))
}
