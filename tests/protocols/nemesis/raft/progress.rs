//! What a healed cluster must do, and the one reason for which it may fail to.

use super::plan::HEALED_US;
use super::trial::Trial;
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::{Field, FieldValue};
use netsplit_contract::run::Run;
use netsplit_raft::Raft;
use netsplit_raft::core::Server;
use netsplit_replicated::quorum::NodeSet;
use netsplit_sim::World;
use netsplit_sim::kernel::Process;

/// By this time, the nemesis has restarted the last server, and late messages have arrived.
const CALM_US: u64 = HEALED_US + 1_100 * MS;
/// The time for each demand. Split votes can repeat, so no bound is certain.
const PATIENCE_US: u64 = 10 * SECOND;
/// The time for which a settled cluster must keep its leader: two election timeouts of a removed server.
const STABLE_US: u64 = 600 * MS;
/// A value that no other operation writes.
const VALUE: u64 = 2_000_000;

/// Without a new request, the cluster settles and finishes all that waits. Then it keeps its leader, and completes a write and a
/// read that sees it. Every member applies the write.
pub(super) fn demand(trial: &mut Trial) -> Result<(), String> {
    trial.pass_until(CALM_US);
    wait(trial, |trial| unsettled(trial.run.world()).or_else(|| unfinished(trial)))?;
    let term = |trial: &Trial| leader(trial.run.world()).map(Server::term);
    let (settled_term, settled_us) = (term(trial), trial.run.now_us());
    for (client, verb, args) in [(0, "put", &[VALUE][..]), (1, "get", &[])] {
        trial.act(trial.request(client, verb, args, None));
        wait(trial, |trial| {
            let last = trial.run.operations(1).pop().expect("it was just invoked");
            (last.outcome != "ok" || !last.request.starts_with(verb)).then(|| format!("{last:?}"))
        })?;
    }
    trial.pass_until(trial.run.now_us().max(settled_us + STABLE_US));
    if term(trial) != settled_term {
        return Err(format!("the leader of term {settled_term:?} was deposed without a fault"));
    }
    wait(trial, |trial| unsettled(trial.run.world()))
}

/// A request that a client still waits for, or a read or a transfer that a running server still shows.
fn unfinished(trial: &Trial) -> Option<String> {
    if let pending @ 1.. = trial.run.operations_with("pending") {
        return Some(format!("{pending} requests still wait: {}", summary(trial.run.world())));
    }
    running(trial.run.world()).find_map(|server| {
        let is_open = |field: &Field| match field.key {
            "raft.field.waiting-reads" => field.value != FieldValue::Int(0),
            key => key == "raft.field.transfer-target",
        };
        let open = trial.run.node(server.id())?.fields.into_iter().find(is_open)?;
        Some(format!("{:?} still has {open:?}", server.id()))
    })
}

/// Runs until nothing is `missing`.
fn wait(trial: &mut Trial, missing: impl Fn(&Trial) -> Option<String>) -> Result<(), String> {
    let end_us = trial.run.now_us() + PATIENCE_US;
    while let Some(what) = missing(trial) {
        if trial.run.now_us() >= end_us {
            return Err(what);
        }
        trial.pass_until(trial.run.now_us() + 20 * MS);
    }
    Ok(())
}

/// The running leader with the highest term.
pub(super) fn leader(world: &World<Raft>) -> Option<&Server> {
    running(world).filter(|server| server.is_leader()).max_by_key(|server| server.term())
}

/// What is missing from a cluster at rest: one leader, no open change, and the leader's state at every member. Only a server
/// with a damaged disk may be down, and only a change that waits for such a server may stay open.
pub(crate) fn unsettled(world: &World<Raft>) -> Option<String> {
    if let Some(down) = servers(world).find(|node| world.process(*node) != Process::Running && !is_damaged(world, *node)) {
        return Some(format!("{down:?} is down"));
    }
    let Some(leader) = leader(world) else { return Some(format!("no leader: {}", summary(world))) };
    let members = leader.membership();
    let waits = members.target().iter().any(|node| !members.is_voter(node) && is_damaged(world, node));
    if members.is_changing() && !waits {
        return Some(format!("a change is still open: {}", summary(world)));
    }
    let state = |server| (Server::term(server), server.leader(), server.membership(), server.store());
    let is_behind = |server| state(server) != state(leader) || server.last_applied() != leader.log().last_index();
    let behind = running(world).find(|server| members.is_member(server.id()) && is_behind(*server))?;
    Some(format!("{:?} has not caught up: {}", behind.id(), summary(world)))
}

/// Whether damaged disks leave no server that could be elected: none has, in its own configuration, a majority of running
/// voters whose logs are not ahead of its own.
pub(crate) fn is_blocked_by_damage(world: &World<Raft>) -> bool {
    let end = |server: &Server| (server.log().last_term(), server.log().last_index());
    let can_win = |candidate: &Server| {
        let votes = |voters: &NodeSet| running(world).filter(|it| voters.contains(it.id()) && end(it) <= end(candidate)).count();
        let has_majority = |voters: &NodeSet| voters.is_empty() || 2 * votes(voters) > voters.len();
        let members = candidate.membership();
        members.is_voter(candidate.id()) && has_majority(members.voters()) && has_majority(members.outgoing())
    };
    servers(world).any(|node| is_damaged(world, node)) && !running(world).any(can_win)
}

/// Whether a server is down with a damaged record. It cannot know its vote, so it refuses to start.
fn is_damaged(world: &World<Raft>, node: NodeId) -> bool {
    world.process(node) == Process::Crashed && world.hosts()[node.index()].disk.counts().1 > 0
}

fn servers(world: &World<Raft>) -> impl Iterator<Item = NodeId> {
    (0..world.plan().cluster.servers).map(NodeId)
}

fn running(world: &World<Raft>) -> impl Iterator<Item = &Server> {
    servers(world).filter(|node| world.process(*node) == Process::Running).filter_map(|node| world.core(node).as_server())
}

/// A line for each running server.
fn summary(world: &World<Raft>) -> String {
    let line = |server: &Server| {
        let (id, term, leader, log, members) = (server.id(), server.term(), server.leader(), server.log(), server.membership());
        let sets = [members.voters(), members.outgoing(), members.learners(), members.target()];
        let sets = sets.map(|set| set.iter().map(|node| node.0).collect::<Vec<_>>());
        let (first, last, last_term, applied) = (log.first_index(), log.last_index(), log.last_term(), server.last_applied());
        format!(
            "\n    {id:?}: term {term}, leader {leader:?}, log {first}..={last} of term {last_term}, applied {applied}, {sets:?}"
        )
    };
    running(world).map(line).collect()
}
