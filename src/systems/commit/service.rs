//! Whether transactions can commit: they need the coordinator and every participant.

use super::TwoPhaseCommit;
use super::core::config::COORDINATOR;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::service::{Expectation, Probe, Service};

pub(super) fn judge(probe: &Probe<'_>, live: &CheckedWorld<TwoPhaseCommit>) -> Service {
    let config = &live.world().deployment().config;
    let missing = config.servers().find_map(|server| probe.obstacle(COORDINATOR, server));
    // An abort before the timeout is a participant's vote.
    let expectation = Expectation { refusal_us: config.vote_timeout_us, ..Expectation::within(probe, 8, 0) };
    expectation.judge(probe, missing, &|client| probe.obstacle(client, COORDINATOR))
}
