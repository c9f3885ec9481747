//! Whether clients are served: a value needs a quorum of acceptors.

use super::Paxos;
use crate::contract::system::CheckedWorld;
use crate::sim::World;
use crate::systems::service::{Expectation, Phrase, Probe, Quorum, Route, Service};

pub(super) fn judge(probe: &Probe<'_>, live: &CheckedWorld<Paxos>) -> Service {
    let config = &live.world().deployment().config;
    let members = config.acceptor_ids().collect();
    if config.is_single() {
        let quorum = Quorum { members, needed: config.prepare_quorum().max(config.accept_quorum()), route: Route::Direct };
        return quorum.service(probe, &Expectation::within(probe, 12, config.settings.backoff_us));
    }
    // A wait of several election timeouts is not usual, however slow the links are.
    let mut expectation = Expectation::within(probe, 12, 0);
    expectation.patience_us = expectation.patience_us.min(4 * config.settings.election_timeout_us_max);
    // An established leader skips phase 1.
    let quorum = Quorum { members, needed: config.accept_quorum(), route: Route::Relayed };
    let mut shortage = quorum.shortage(probe);
    if shortage.is_none() && has_lost_leader(probe, live.world(), &quorum) {
        shortage = Some(Phrase::new("paxos.service.no-leader"));
    }
    expectation.judge(probe, shortage, &|client| quorum.obstacle(probe, client))
}

/// Whether a server has the leader's role, but no such server runs and reaches a quorum.
fn has_lost_leader(probe: &Probe<'_>, world: &World<Paxos>, quorum: &Quorum) -> bool {
    let mut has_leader = false;
    for node in probe.servers() {
        let Some(server) = world.core(node).server() else { continue };
        if server.leader() != Some(node) {
            continue;
        }
        if probe.runs(node) && probe.reached(node, &quorum.members).len() >= quorum.needed {
            return false;
        }
        has_leader = true;
    }
    has_leader
}
