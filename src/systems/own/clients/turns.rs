//! The generator's turns for clients that send one request at a time: Maelstrom's, and the consumers of `kafka`.

use crate::base::NodeId;
use crate::base::time::SECOND;
use crate::sim::World;
use crate::sim::kernel::Process;
use crate::systems::own::Own;
use crate::systems::own::core::client::Client;
use crate::systems::own::core::design::Workload;
use crate::systems::own::core::node::Node;
use crate::systems::own::core::workload::{Op, Request};

/// The time that consumers get for their final polls.
const FINAL_POLLS_US: u64 = 10 * SECOND;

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
    let Own { design, operations, timing, .. } = world.deployment();
    let is_final = design.workload == Workload::Kafka && world.kernel().now_us() >= timing.final_reads_us;
    let (candidates, number) = match design.policy.shares_turns && !is_final {
        true => (design.clients, world.history().operations().len()),
        false => (1, design.turn_number(node, n)),
    };
    let (node, client) = clients(world, node).take(candidates.into()).find(|(_, client)| client.is_idle())?;
    let op = match world.history().latest(node).next() {
        _ if is_final => final_poll(world, node)?,
        Some(last) if last.request.op == Op::Acquire => Op::Release,
        _ => client.consumer.next(operations.borrow_mut().op(design, number)),
    };
    Some((node, Request { op, target: Some(client.own_server) }))
}

/// The time of a consumer's next turn after the generator's end, which is for a final poll.
pub(crate) fn late_us(world: &World<Own>, node: NodeId, due_us: u64) -> Option<u64> {
    let Own { design, timing, .. } = world.deployment();
    let has_more = || world.kernel().now_us() < timing.final_reads_us || final_poll(world, node).is_some();
    (design.workload == Workload::Kafka && due_us.saturating_sub(timing.final_reads_us) < FINAL_POLLS_US && has_more())
        .then(|| due_us.max(timing.final_reads_us))
}

/// The consumers of one server share out all keys, because a message is lost only if no server returns it.
fn final_poll(world: &World<Own>, node: NodeId) -> Option<Op> {
    let design = &world.deployment().design;
    let last = clients(world, node).filter_map(|(_, client)| client.consumer.last_sent_key).max()?;
    let Node::Client(client) = world.core(node) else { return None };
    let first = (node.0 - design.first_client()) / design.servers;
    let consumers = (design.clients - client.own_server.0).div_ceil(design.servers);
    client.consumer.final_poll((u32::from(first)..=last).step_by(consumers.into()))
}
