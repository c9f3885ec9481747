//! Whether clients are served: a value needs a quorum of acceptors.

use super::Paxos;
use crate::contract::system::CheckedWorld;
use crate::systems::service::{Expectation, Probe, Quorum, Route, Service};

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
    Quorum { members, needed: config.accept_quorum(), route: Route::Relayed }.service(probe, &expectation)
}
