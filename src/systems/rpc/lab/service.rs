//! Whether calls succeed. They pass through every tier, and under load the share of failures counts instead of the last call.

use super::Calls;
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::system::CheckedWorld;
use netsplit_node::Outcome;
use netsplit_sim::World;
use netsplit_toolkit::service::{Expectation, Phrase, Probe, Service};

/// Clients that pause no longer than this between calls model a rate.
const RATE_PAUSE_US: u64 = SECOND / 4;
/// The most calls over which the share of failures is taken. All of them began after the latest repair.
const SAMPLE: usize = 40;

pub(super) fn judge(probe: &Probe<'_>, live: &CheckedWorld<Calls>) -> Service {
    let config = live.world().deployment().config();
    let broken_tier = (1..config.tiers).find_map(|tier| probe.obstacle(NodeId(tier - 1), NodeId(tier)));
    let obstacle = |client| probe.obstacle(client, config.asks);
    let hops = 4 * u64::from(config.tiers);
    // An open circuit breaker fails a call at once. No broken rule gets a call past a cut link.
    let mut expectation = Expectation { refusal_us: 0, may_defy_rules: false, ..Expectation::within(probe, hops, 0) };
    // Work is no wait, however long it takes.
    let work_us = probe.hop_us().saturating_mul(hops).saturating_add(config.work_us.saturating_mul(10));
    expectation.patience_us = expectation.patience_us.max(work_us);
    let is_blocked = broken_tier.is_some() || probe.clients().into_iter().any(|client| obstacle(client).is_some());
    if !is_blocked && let Some(service) = by_rate(probe, live.world(), &expectation) {
        return service;
    }
    expectation.judge(probe, probe.stoppage(&[config.asks]).or(broken_tier), &obstacle)
}

/// `None` without load, or if calls have stopped returning.
fn by_rate(probe: &Probe<'_>, world: &World<Calls>, expectation: &Expectation) -> Option<Service> {
    if probe.pause_us()? > RATE_PAUSE_US {
        return None;
    }
    let history = world.history();
    let mut results = Vec::new();
    for call in history.returns().latest(SAMPLE).filter_map(|place| history.operations().get(*place as usize)) {
        if probe.is_repaired_since(call.invoked.0) {
            results.clear();
        } else {
            results.extend(&call.returned);
        }
    }
    let (latest_us, ..) = results.last()?;
    if probe.has_passed(latest_us.saturating_add(expectation.patience_us.max(SECOND))) {
        return None;
    }
    let failed = results.iter().filter(|(.., outcome)| !matches!(outcome, Outcome::Ok(_))).count();
    let reason = Phrase::symptom("rpc.service.sample").share(results.len() - failed, results.len());
    Some(Service::of_rate(failed as u64, results.len() as u64, reason))
}
