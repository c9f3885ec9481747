//! Builds the chart from a run.

use super::chart::{Chart, Hold, Outcome, Write};
use super::layout::sliding_us;
use crate::Locks;
use crate::checks::LockChecks;
use crate::core::config::Variant;
use crate::core::message::Kind;
use crate::journal::history::{OPEN, Sent};
use crate::journal::leases::{self, Belief, MOST};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::plan::{Action, ClockAct, Plan};
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::partitions;

/// The chart of a run; `None` if it is not one of locks.
pub(super) fn of_run(input: &ViewInput<'_>) -> Option<Chart> {
    let live = CheckedWorld::<Locks>::of(input.run)?;
    let (checks, history) = (live.checks(), &live.checks().history);
    let (actions, failover) = (input.past.actions(), &history.service.failover);
    let jump = |(event, action): &(netsplit_sim::trace::Event, Action)| match *action {
        Action::Clock { node, act: ClockAct::Jump(by_us) } => Some((node, event.at_us, by_us)),
        _ => None,
    };
    let config = live.world().deployment().config();
    let mut chart = Chart {
        lang: input.options.lang,
        names: input.names,
        now_us: input.now_us as u64,
        ttl_us: config.ttl_us,
        slack_us: config.node_timeout_us.min(config.ttl_us / 50),
        permits: config.consensus.permits as usize,
        is_on_raft: config.variant == Variant::Raft,
        has_sequencers: config.consensus.sequencers,
        keys_survive_crashes: config.persist,
        expired_keys_block: !config.rules.may_set(Some(0)),
        complete_from_us: complete_from_us(checks),
        expects_writes: !history.sent.is_empty() || plans_writes(live.world().plan()),
        first_key: netsplit_contract::keys::first_of(live.world().plan()),
        is_live: input.past.attention().is_live,
        link_fault: link_fault(input.run),
        waits: history.waits.all(),
        leaders: history.service.leaders.all(),
        countdowns: failover.countdowns.all(),
        logged: failover.logged.all(),
        logs_from_us: failover.countdowns.forgotten_us.max(failover.logged.forgotten_us),
        delays: history.service.delays.all(),
        values: history.values.all(),
        outages: input.past.outages(),
        jumps: actions.iter().filter_map(jump).collect(),
        partitions: Vec::new(),
        leases: Vec::new(),
        keys: Vec::new(),
        holds: Vec::new(),
        writes: Vec::new(),
    };
    chart.partitions =
        partitions::since(chart.complete_from_us, input.past, chart.names.cluster.nodes(), chart.lang, chart.names);
    if chart.is_on_raft {
        chart.leases = history.service.grants.all();
    } else {
        chart.keys = history.service.grants.all();
        chart.leases = chart.majorities();
    }
    chart.holds = checks.leases().beliefs().map(|belief| hold(&chart, belief)).collect();
    chart.writes = writes(&chart, checks, input.run);
    if chart.is_live
        && chart.expects_writes
        && input.options.span.is_none()
        && input.run.violation_count() == 0
        && !chart.expired_keys_block
    {
        let from_us = chart.now_us.saturating_sub(sliding_us(&chart, input.options.width) as u64 + chart.ttl_us);
        forget_before(&mut chart, from_us);
    }
    Some(chart)
}

/// Drops the records that have left a playground's axis, except each client's last hold.
fn forget_before(chart: &mut Chart, from_us: u64) {
    let last = Vec::from_iter(chart.clients().filter_map(|client| chart.holds_of(client).next_back().map(|hold| hold.token)));
    chart.holds.retain(|hold| hold.until_us >= from_us || last.contains(&hold.token));
    chart.leases.retain(|lease| lease.until_us >= from_us || last.contains(&lease.token));
    chart.keys.retain(|key| key.until_us >= from_us);
    chart.waits.retain(|wait| wait.until_us >= from_us);
    chart.writes.retain(|write| write.until_us >= from_us);
    chart.values.retain(|value| value.until_us >= from_us);
}

fn link_fault(run: &dyn Run) -> Option<&'static str> {
    let links = run.links_beside_cuts();
    if links.iter().any(|link| link.loss_ppm != [0; 3]) {
        Some("lossy")
    } else if links.iter().any(|link| link.delay_us.is_some()) {
        Some("delay-changed")
    } else {
        (!links.is_empty()).then_some("faulty-links")
    }
}

fn complete_from_us(checks: &LockChecks) -> u64 {
    let history = &checks.history;
    let sent_us = history.sent.front().filter(|_| history.sent.len() == MOST).map_or(0, |sent| sent.at_us);
    let held_us =
        checks.leases().beliefs().next().filter(|_| checks.leases().beliefs().count() == MOST).map_or(0, |belief| belief.from_us);
    sent_us.max(held_us).max(history.waits.forgotten_us).max(history.service.grants.forgotten_us)
}

fn plans_writes(plan: &Plan) -> bool {
    let writes = |verb: &str| matches!(verb, "write" | "use");
    plan.workload.generator.is_some() || plan.workload.operations.iter().any(|planned| writes(&planned.operation.verb))
}

fn hold(chart: &Chart, belief: &Belief) -> Hold {
    let &Belief { key, token, fence, shared, from_us, until_us, .. } = belief;
    // Nothing is claimed about a hold whose grants may have been forgotten.
    let unbacked_us = if from_us < chart.complete_from_us { OPEN } else { from_us };
    let backed_until_us = chart.lease_of(token).map_or(unbacked_us, |lease| lease.until_us);
    Hold { key, token, fence, is_shared: shared, from_us, until_us, backed_until_us }
}

/// Pairs each sent write with its arrival at the storage.
fn writes(chart: &Chart, checks: &LockChecks, run: &dyn Run) -> Vec<Write> {
    let mut arrivals: Vec<&leases::Write> = checks.leases().writes().collect();
    let mut messages = None;
    let mut is_under_way = |sent: &Sent| {
        let messages = messages.get_or_insert_with(|| run.brief_messages());
        let is_write = |kind: u8| Kind::of(kind) == Some(Kind::Write);
        let is_queued =
            chart.outage_at(chart.storage(), chart.now_us).is_some_and(|pause| pause.is_pause && pause.from_us <= sent.at_us);
        let own = (sent.write.token.client, sent.at_us);
        is_queued || messages.iter().any(|message| (message.from, message.sent_us) == own && is_write(message.kind))
    };
    let write = |sent: &Sent| {
        let is_same = |arrival: &&leases::Write| {
            (arrival.write.token, arrival.write.value) == (sent.write.token, sent.write.value) && arrival.came_us >= sent.at_us
        };
        let (until_us, outcome) = match arrivals.iter().position(is_same).map(|at| arrivals.remove(at)) {
            Some(arrival) => (arrival.ruled_us.unwrap_or(chart.now_us), outcome(arrival.ruled_us, arrival.accepted)),
            None if is_under_way(sent) => (chart.now_us, Outcome::InFlight),
            None => (sent.at_us, Outcome::Lost),
        };
        Write { write: sent.write, sent_us: sent.at_us, until_us, outcome }
    };
    checks.history.sent.iter().map(write).collect()
}

fn outcome(ruled_us: Option<u64>, is_accepted: bool) -> Outcome {
    match ruled_us {
        None => Outcome::Verifying,
        Some(_) if is_accepted => Outcome::Accepted,
        Some(_) => Outcome::Rejected,
    }
}
