//! The conditions of the locks' texts.

use super::observer::Observer;
use super::template::Arguments;
use netsplit_base::random::Sequence;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::system::CheckedWorld;
use netsplit_lab::inspect::availability::Availability;
use netsplit_lab::rows::{ServiceRow, ServiceState};
use netsplit_lock::Locks;
use netsplit_lock::core::role::Role;
use netsplit_lock::journal::leases::{Belief, Write};
use netsplit_raft::core::Command as Logged;
use netsplit_replicated::locks::command::Command;
use netsplit_replicated::locks::table::Table;
use netsplit_sim::plan::{Action, Cut};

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
    let on_raft = run.setting("raft") == 1;
    let running = run.count_members(|node| run.runs(node));
    let latest = writes.last();
    let is_late = latest.is_some_and(|write| write.accepted && !holds_lock(write.write.token.client));
    let is_rejected = latest.is_some_and(|write| !write.accepted);
    let is_fenced_off =
        is_rejected && latest.is_some_and(|write| (write.write.fence as i64) < run.number(storage, "greatest-fence"));
    let has_expired_in_pause =
        |node: NodeId| run.is_paused(node) && !holds_lock(node) && holds.iter().any(|hold| hold.client == node);
    Some(match key.strip_prefix("lock.")? {
        "service.free" => valid.is_empty(),
        "service.holder" | "service.held" => holds_lock(client),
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
        "service.unused-lease" => !holds_lock(client) && holders_in_table(run).contains(&client),
        "service.delay" => is_delayed(run) && said.duration_us("time") as i64 <= run.setting("lock_delay_us"),
        "service.raft.none-running" => on_raft && running == 0,
        "service.raft.few-running" => on_raft && said.number("n") == running && running < run.majority(),
        "service.raft.none-reached" => on_raft && run.reached_by(client) == 0,
        "service.raft.minority" => {
            let lacks_majority = |node: &NodeId| run.reaches(client, *node) && run.reached_by(*node) < run.majority();
            on_raft && (nodes.len() == run.reached_by(client) || nodes.len() == 3) && nodes.iter().all(lacks_majority)
        }
        "meaning.expired" => !on_raft && valid.is_empty() && has_expiry_freed_the_lock(run),
        "meaning.lease-expired" => has_committed_expiry(run, locks, client),
        "meaning.next-holder" => {
            let previous = holds.iter().nth_back(1);
            holds_lock(me) && previous.is_some_and(|previous| previous.client != me && has_run_out(run, previous))
        }
        "meaning.accepted-late.title" | "meaning.unfenced.title" => is_late,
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

/// A card must not use Redlock's words for Raft, and must count a lock delay as an outage.
pub(super) fn is_complete(run: &Observer<'_>, card: &ServiceRow) -> bool {
    let has_words_of_redlock = ["key", "get votes", "lock node", "A lock needs"].iter().any(|words| card.text().contains(words));
    let is_blocked = is_delayed(run) && !run.running_clients().is_empty() && !card.headline.contains("hold the lock");
    run.setting("raft") == 0 || (!has_words_of_redlock && (!is_blocked || card.harm))
}

/// Random faults rarely hit the holder, and only those lead to an expiry.
pub(super) fn fail_the_holder(run: &Observer<'_>, draws: &mut Sequence) -> Option<Action> {
    let holder = run.running_clients().into_iter().find(|client| run.role(*client) == "holder")?;
    let faults = [Action::Crash(holder), Action::Pause(holder), Action::Cut(Cut::Islands(vec![vec![holder, NodeId(0)]]))];
    draws.pick(&faults).cloned().filter(|_| draws.chance(400_000))
}

/// The index of the event that began the hold or the lease whose expiry a title tells.
pub(super) fn expired_hold(title: &str, run: &Observer<'_>, subject: NodeId) -> Option<u64> {
    let beginning = match title {
        "lock.meaning.expired.title" => run.noted(&["lock.holds"]).next(),
        "lock.meaning.lease-expired.title" => run.noted(&["lock.queues", "lock.holds"]).find(|row| row.node == Some(subject)),
        _ => None,
    };
    Some(beginning?.n)
}

/// Whether the latest holder kept its keys for their time, and a client can now get a majority.
fn has_expiry_freed_the_lock(run: &Observer<'_>) -> bool {
    let Some(locks) = CheckedWorld::<Locks>::of(run.run) else { return false };
    let Some(hold) = locks.checks().leases().beliefs().last() else { return false };
    let is_old = run.now_us >= hold.from_us + run.setting("ttl_us") as u64 / 2 || run.has_skew();
    let is_free_for = |client: NodeId| {
        let is_free =
            |node| run.reaches(client, node) && run.role(node) != "away" && owner(run, node).is_none_or(|it| it == client);
        run.count_members(is_free) >= run.majority()
    };
    let is_down = Availability::of(run.lab.run()).service(RunSide::First).is_some_and(|card| card.state == ServiceState::Down);
    is_old && !has_released(run, hold) && run.nodes.iter().any(|node| node.client && is_free_for(node.id)) && !is_down
}

fn owner(run: &Observer<'_>, node: NodeId) -> Option<NodeId> {
    if let Some(FieldValue::Node(owner)) = run.field(node, "holder") { *owner } else { None }
}

fn has_run_out(run: &Observer<'_>, hold: &Belief) -> bool {
    if run.setting("raft") == 0 {
        return !has_released(run, hold);
    }
    run.noted(&["lock.expires"]).next().is_some_and(|row| row.at_us > hold.from_us)
}

/// Whether a Redlock holder has released its lock, and a node has deleted a key for that.
fn has_released(run: &Observer<'_>, hold: &Belief) -> bool {
    let mut releases = run.noted(&["lock.releases"]).take_while(|row| row.at_us >= hold.from_us);
    let Some(release) = releases.find(|row| row.node == Some(hold.client) && row.at_us <= hold.until_us) else { return false };
    let mut effects = run.noted(&["lock.removes"]).take_while(|row| row.at_us >= release.at_us);
    effects.any(|row| row.cause_n == Some(release.n))
}

/// Whether the server of the latest event has applied the expiry of one of this client's leases among its latest entries.
/// With right clocks, the client no longer relies on that lease. It may hold a semaphore's permit under a newer one.
fn has_committed_expiry(run: &Observer<'_>, locks: &CheckedWorld<Locks>, client: NodeId) -> bool {
    let Role::Replica(replica) = locks.world().core(run.latest_node()) else { return false };
    let applied = replica.raft().last_applied();
    (applied.saturating_sub(20)..=applied).filter_map(|index| replica.raft().log().get(index)).any(|entry| {
        let Logged::Lock { command: Command::Expire { lease, .. }, .. } = entry.command else { return false };
        let mut holds = locks.checks().leases().beliefs().filter(|hold| hold.client == client && hold.token.op == lease.op);
        let is_given_up = holds.all(|hold| hold.until_us <= run.now_us) || run.has_skew();
        lease.client == client && is_given_up && replica.table().is_some_and(|table| table.life(lease).is_none())
    })
}

fn table_of_leader<'a>(run: &Observer<'a>) -> Option<&'a Table> {
    match CheckedWorld::<Locks>::of(run.run)?.world().core(run.leader()?) {
        Role::Replica(replica) => replica.table(),
        _ => None,
    }
}

fn is_delayed(run: &Observer<'_>) -> bool {
    table_of_leader(run).is_some_and(|table| table.delayed(0).is_some())
}

fn holders_in_table(run: &Observer<'_>) -> Vec<NodeId> {
    let Some(table) = table_of_leader(run) else { return Vec::new() };
    table.queue(0).iter().take(table.holders(0)).map(|waiter| waiter.lease.client).collect()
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
    let has_absent_owner = holders_in_table(run).into_iter().any(|owner| !is_holder(owner) || !run.runs(owner));
    let is_slow = run.round_trip_us() as i64 > run.setting("node_timeout_us") || run.view(client).rate_ppm > 0;
    has_leftovers || has_absent_owner || is_delayed(run) || is_slow || !run.reaches(client, NodeId(run.plan.cluster.servers - 1))
}
