//! The conditions of the locks' texts.

use super::observer::Observer;
use super::template::Arguments;
use netsplit::base::NodeId;
use netsplit::contract::inspect::FieldValue;
use netsplit::contract::system::CheckedWorld;
use netsplit::systems::lock::Locks;
use netsplit::systems::lock::core::role::Role;
use netsplit::systems::lock::journal::leases::{Belief, Write};

pub(super) fn condition(key: &str, run: &Observer<'_>, said: &Arguments) -> Option<bool> {
    if key.starts_with("raft.") {
        return super::raft::condition(key, run, said);
    }
    let locks = CheckedWorld::<Locks>::of(run.run)?;
    let holds = Vec::from_iter(locks.checks().leases().beliefs().copied());
    let writes = Vec::from_iter(locks.checks().leases().writes().copied());
    let valid = Vec::from_iter(holds.iter().filter(|hold| hold.until_us > run.now_us));
    let holds_lock = |node: NodeId| valid.iter().any(|hold| hold.client == node);
    let [me, client] = ["me", "client"].map(|name| run.node(said, name));
    let nodes = run.list(said, "nodes");
    let holder = valid.first().map_or(client, |hold| hold.client);
    let is_time_left =
        valid.first().is_some_and(|hold| (hold.until_us - run.now_us).abs_diff(said.duration_us("time")) <= 100_000);
    let keys = valid.first().map_or(0, |hold| keys_for(run, locks, hold));
    let storage = NodeId(run.plan.cluster.servers - 1);
    let fences = run.setting("fencing") == 1;
    let latest = writes.last();
    let is_late = latest.is_some_and(|write| write.accepted && !holds_lock(write.write.token.client));
    let is_rejected = latest.is_some_and(|write| !write.accepted);
    let is_fenced_off =
        is_rejected && latest.is_some_and(|write| (write.write.fence as i64) < run.number(storage, "greatest-fence"));
    let has_expired_in_pause =
        |node: NodeId| run.is_paused(node) && !holds_lock(node) && holds.iter().any(|hold| hold.client == node);
    Some(match key.strip_prefix("lock.")? {
        "service.free" => valid.is_empty(),
        "service.holder" | "service.still-held" => holds_lock(client),
        "service.holders" => said.number("count") == valid.len(),
        "service.double" => nodes.len() > said.number("permits") && nodes.iter().all(|node| holds_lock(*node)),
        "service.shared" => nodes.iter().all(|node| holds_lock(*node)) && run.run.violation_count() == 0,
        "service.fast-clocks" => nodes.iter().all(|node| run.view(*node).rate_ppm > 0),
        "service.keys" => is_time_left && said.number("n") == keys && said.number("n") >= run.majority(),
        "service.few-keys" => is_time_left && said.number("n") == keys && keys < run.majority(),
        "service.lease" => is_time_left,
        "service.holder-paused" => is_time_left && run.is_paused(holder),
        "service.expired" => has_expired_in_pause(client),
        "service.asking" => nodes.iter().all(|node| run.runs(*node) && run.open_request(*node).is_some()),
        "service.one" | "service.one-of-two" => !holds_lock(client) && super::shared::is_unserved(run, client),
        "service.no-answer" => super::shared::is_unserved(run, client),
        "service.no-storage" => !run.runs(storage),
        "service.slow" => run.round_trip_us() > said.duration_us("time") || run.view(client).rate_ppm > 0,
        "service.orphaned-lease" => valid.is_empty() && run.is_down(client),
        "service.orphaned-keys" => valid.is_empty() && keys_of(run, client) > 0,
        "meaning.expired" => valid.is_empty() || holds.len() > 1,
        "meaning.lease-expired" => run.setting("raft") == 1 && !holds_lock(client),
        "meaning.next-holder" => holds_lock(me) && holds.iter().nth_back(1).is_some_and(|previous| previous.client != me),
        "meaning.rejected" => fences && is_fenced_off,
        "meaning.accepted-late" => fences && is_late,
        "meaning.unfenced" => !fences && is_late,
        "meaning.overtaken" => !is_late && run.run.messages().iter().any(|message| message.to == storage),
        "meaning.noticed" | "meaning.too-late" => !holds_lock(me),
        "meaning.abstains" => run.list(said, "who").iter().all(|node| run.role(*node) == "away"),
        "cluster.holders" => said.number("n") == valid.len() && valid.len() > 1,
        "cluster.holders.why" => said.number("n") == 1,
        "cluster.overwritten" | "cluster.overwritten.why" => is_overwritten(&holds, &writes),
        "cluster.rejected" => is_rejected && latest.is_some_and(|write| write.write.value as usize == said.number("value")),
        "cluster.rejected.why" => is_fenced_off && said.number("token") < said.number("highest"),
        "cluster.unaware" => run.nodes.iter().any(|node| has_expired_in_pause(node.id)),
        "cluster.unaware.why" => has_expired_in_pause(client),
        "cluster.unaware.writes" => run.run.messages().iter().any(|message| message.from == client && message.to == storage),
        "cluster.minority" | "cluster.minority.why" => valid.iter().any(|hold| keys_for(run, locks, hold) < run.majority()),
        _ => return None,
    })
}

/// The number of nodes that have a key of this client, and are not crashed.
fn keys_of(run: &Observer<'_>, client: NodeId) -> usize {
    run.count_members(|node| !run.is_down(node) && run.field(node, "holder") == Some(&FieldValue::Node(Some(client))))
}

/// The same for the keys of one grant. A node may still have that of an earlier attempt.
fn keys_for(run: &Observer<'_>, locks: &CheckedWorld<Locks>, hold: &Belief) -> usize {
    run.count_members(|node| {
        let Role::Node(lock) = locks.world().core(node) else { return false };
        let entry = lock.entry(hold.key, locks.world().local_time(node));
        !run.is_down(node) && entry.is_some_and(|entry| entry.token == hold.token)
    })
}

/// Whether the stored value is of an earlier holder than the value before it.
fn is_overwritten(holds: &[Belief], writes: &[Write]) -> bool {
    let mut turns = Vec::new();
    for write in writes.iter().filter(|write| write.accepted) {
        turns.push(holds.iter().position(|hold| hold.token == write.write.token));
    }
    matches!(turns[..], [.., before, latest] if latest < before)
}

/// Whether a client cannot use the lock although it reaches the lock nodes.
pub(super) fn is_blocked(run: &Observer<'_>, client: NodeId) -> bool {
    let is_holder = |node: NodeId| !run.is_down(node) && run.role(node) == "holder";
    let has_leftovers = run.nodes.iter().any(|node| node.client && !is_holder(node.id) && keys_of(run, node.id) > 0);
    let has_crashed_owner = run.setting("raft") == 1 && run.nodes.iter().any(|node| node.client && run.is_down(node.id));
    let is_slow = run.round_trip_us() as i64 > run.setting("node_timeout_us") || run.view(client).rate_ppm > 0;
    has_leftovers || has_crashed_owner || is_slow || !run.reaches(client, NodeId(run.plan.cluster.servers - 1))
}
