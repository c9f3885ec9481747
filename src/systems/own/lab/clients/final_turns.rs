//! The turns after the last fault, in which the clients of each server share out all keys and read them again.

use super::turns::clients;
use crate::Own;
use crate::core::client::Client;
use crate::core::design::Workload;
use crate::core::node::Node;
use crate::core::workload::Op;
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_judge::Isolation;
use netsplit_sim::World;

/// The time that a client gets for its final turns. A poll with new messages starts it again.
const PATIENCE_US: u64 = 10 * SECOND;
/// The time after which even new messages do not prolong them.
const LENGTH_US_MAX: u64 = 300 * SECOND;

/// The start of the final turns, if the run has any. Below strict serializability, a read of lost data proves nothing.
pub(crate) fn start_us(world: &World<Own>) -> Option<u64> {
    let Own { design, timing, levels, .. } = world.deployment();
    let is_strict = design.workload == Workload::LinKv || (design.workload.has_transactions() && *levels == Isolation::default());
    let reads_again = is_strict && design.policy.provokes_bugs && !world.plan().faults.is_empty();
    (reads_again || design.workload == Workload::Kafka).then_some(timing.final_reads_us)
}

/// The time of a client's next turn after the generator's end.
pub(crate) fn next_us(world: &World<Own>, node: NodeId, due_us: u64) -> Option<u64> {
    let start_us = start_us(world)?;
    let since_us = client(world, node)?.final_polls.progress_us.clamp(start_us, start_us.saturating_add(LENGTH_US_MAX));
    let has_more = || world.kernel().now_us() < start_us || op(world, node).is_some();
    (due_us.saturating_sub(since_us) < PATIENCE_US && has_more()).then(|| due_us.max(start_us))
}

/// A client's next final read or poll.
pub(super) fn op(world: &World<Own>, node: NodeId) -> Option<Op> {
    let (Own { design, operations, timing, .. }, client) = (world.deployment(), client(world, node)?);
    let first = u32::from((node.0 - design.first_client()) / design.servers);
    let sharers = (design.clients - client.own_server.0).div_ceil(design.servers);
    if design.workload != Workload::Kafka {
        let n = first + client.keys_read_again() * u32::from(sharers);
        return operations.borrow().read_again(design, world.history().invoked_before(timing.final_reads_us), n);
    }
    let last = clients(world, node).filter_map(|(_, client)| client.consumer.last_sent_key).max();
    let numbered = (first..last.map_or(0, |last| last.saturating_add(1))).step_by(sharers.into());
    let keys = numbered.chain(named_keys(world, node));
    if !design.policy.repeats_final_polls {
        return client.consumer.final_poll(keys);
    }
    client.final_polls.next(keys, &Vec::from_iter(clients(world, node).map(|(_, client)| &client.final_polls)))
}

/// The named keys that any client has sent a message to, in rising order.
fn named_keys(world: &World<Own>, node: NodeId) -> Vec<u32> {
    let mut keys: Vec<u32> = Vec::new();
    for (_, client) in clients(world, node) {
        for key in &client.consumer.named_keys {
            if let Err(at) = keys.binary_search(key) {
                keys.insert(at, *key);
            }
        }
    }
    keys
}

fn client(world: &World<Own>, node: NodeId) -> Option<&Client> {
    if let Node::Client(client) = world.core(node) { Some(client) } else { None }
}
