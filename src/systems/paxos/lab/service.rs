//! Whether clients are served: a value needs a quorum of acceptors.

use super::Paxos;
use super::core::node::NodeKind;
use netsplit_base::{NodeId, sorted};
use netsplit_contract::system::CheckedWorld;
use netsplit_raft::service::{FIRST_ELECTION_TIMEOUTS, search};
use netsplit_sim::World;
use netsplit_toolkit::service::{Expectation, Phrase, Probe, Quorum, Route, Service};

pub(super) fn judge(probe: &Probe<'_>, live: &CheckedWorld<Paxos>) -> Service {
    let config = &live.world().deployment().config;
    let members = config.acceptor_ids().collect();
    if config.is_single() {
        let quorum = Quorum { members, needed: config.prepare_quorum().max(config.accept_quorum()), route: Route::Direct };
        let mut service = quorum.service(probe, &Expectation::within(probe, 12, config.settings.backoff_us));
        if service.lacks_cause()
            && let Some(client) = service.reason.first().and_then(Phrase::client)
        {
            let timeout_us = probe.true_us(client, config.settings.ballot_timeout_us);
            if !quorum.can_vote_within(probe, client, timeout_us) {
                service.reason = vec![Phrase::new("paxos.service.slow").node("client", client).time(timeout_us)];
            }
        }
        return service;
    }
    // A wait of several election timeouts is not usual, however slow the links are.
    let mut expectation = Expectation::within(probe, 12, 0);
    expectation.patience_us = expectation.patience_us.min(4 * config.settings.election_timeout_us_max);
    // An established leader skips phase 1.
    let quorum = Quorum { members, needed: config.accept_quorum(), route: Route::Relayed };
    let world = live.world();
    let leaders = leaders(probe, world);
    let leader =
        leaders.iter().copied().rfind(|node| probe.runs(*node) && probe.reached(*node, &quorum.members).len() >= quorum.needed);
    let mut shortage = quorum.shortage(probe);
    if shortage.is_none() && leader.is_none() && !leaders.is_empty() {
        shortage = Some(Phrase::symptom("paxos.service.no-leader"));
    }
    if shortage.is_none() && leader.is_none() && probe.plan.cluster.clients == 0 {
        shortage = election(probe, world);
    }
    let obstacle = |client| quorum.obstacle(probe, client).or_else(|| leader_obstacle(probe, world, client, leader));
    let mut service = expectation.judge(probe, shortage, &obstacle);
    if service.lacks_cause()
        && leader.is_none()
        && let Some(reason) = slow_promises(probe, world)
    {
        service.reason = vec![reason];
    }
    if service.lacks_cause() {
        let timeout_us = |node| world.deployment().config_of(node).settings.election_timeout_us_min;
        let mut fast = probe.disruptors(&quorum.members, &timeout_us);
        fast.retain(|node| Some(*node) != leader);
        if !fast.is_empty() {
            service.reason = vec![Phrase::new("service.disrupts").nodes(&fast)];
        }
    }
    service
}

/// The servers that have the leader's role, running or not, in the order of their ballots.
fn leaders(probe: &Probe<'_>, world: &World<Paxos>) -> Vec<NodeId> {
    let mut leaders = probe.servers();
    leaders.retain(|node| world.core(*node).server().is_some_and(|server| server.leader() == Some(*node)));
    sorted::sort_by_key(&mut leaders, |node| world.core(*node).server().map_or(0, |server| server.ballot));
    leaders
}

/// Why no server can win a ballot, if the promises are too slow.
fn slow_promises(probe: &Probe<'_>, world: &World<Paxos>) -> Option<Phrase> {
    let config = &world.deployment().config;
    let quorum = Quorum { members: config.acceptor_ids().collect(), needed: config.prepare_quorum(), route: Route::Relayed };
    quorum.slow_votes(probe, &|node| world.deployment().config_of(node).settings.election_timeout_us_max)
}

/// Says that a leader must be elected, unless the cluster is still starting.
fn election(probe: &Probe<'_>, world: &World<Paxos>) -> Option<Phrase> {
    let start_us = FIRST_ELECTION_TIMEOUTS * world.deployment().config.settings.election_timeout_us_max;
    let has_served = probe.servers().into_iter().any(|node| world.core(node).server().is_some_and(|server| server.executed > 0));
    (has_served || probe.has_passed(start_us)).then(|| Phrase::symptom("paxos.service.election"))
}

/// Why a client's request does not get to a leader now.
fn leader_obstacle(probe: &Probe<'_>, world: &World<Paxos>, client: NodeId, leader: Option<NodeId>) -> Option<Phrase> {
    let Some(leader) = leader else { return election(probe, world) };
    let NodeKind::Client(node) = &world.core(client).kind else { return None };
    probe.obstacle(client, leader).or_else(|| search(probe, node.as_client()?, leader))
}
