//! Healing, then silence: no new request wakes the cluster up, and whatever waits must still complete. Clients that repeat their
//! requests never give up here, so a deadline cannot end a stall.

use crate::nemesis::plans::{FAULTS_END_US, draw};
use crate::nemesis::play::unsettled;
use crate::nemesis::settings::Edge;
use crate::nemesis::{EVENTS_MAX, SEEDS, chosen_systems, first_seed, link, seed_count, swarm};
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Status;
use netsplit_sim::plan::{Action, Cut, DiskAct, Plan, PlannedAction, Setting};
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit::open;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

/// By this time, the nemesis has restarted the last server.
const CALM_US: u64 = FAULTS_END_US + 1_100 * MS;
/// The time for what waits. It covers the longest default backoff and a region's failover.
const PATIENCE_US: u64 = 180 * SECOND;
/// A deadline that no run reaches.
const NEVER_US: i64 = 3_600_000_000;
/// The properties that are open while servers still owe each other something.
const OWED: [&str; 4] = ["doubt-ends", "convergence", "hints-drain", "delivery"];
/// The properties that a stall violates.
const PROGRESS: [&str; 3] = ["paxos-progress", "bft-progress", "majority-serves"];

/// The settings with which a client repeats its request forever. Empty if there are none.
fn patience(system: &str) -> &'static [(&'static str, i64)] {
    match system {
        "raft" | "paxos" | "pbft" | "hotstuff" => &[("client_deadline_us", NEVER_US)],
        "region" => &[("timeout_us", NEVER_US)],
        "rpc" => &[("deadline_us", NEVER_US), ("attempts", 1_000), ("budget_capacity_mtok", 0)],
        _ => &[],
    }
}

/// The swarm's plan with default settings, but in each mode in turn, with intact disks and with an outage at the very end.
fn plan(info: &SystemInfo, n: u64) -> Plan {
    let modes = info.settings.iter().filter(|own| ["mode", "raft"].contains(&own.name));
    let modes = modes.map(|own| (own.name, own.min + n as i64 % (own.max - own.min + 1)));
    let edge: Edge =
        modes.chain(patience(info.id).iter().copied()).map(|(name, value)| Setting { name: name.to_owned(), value }).collect();
    let mut plan = draw(info, 3 * n, &edge, EVENTS_MAX).expect("every mode opens").plan;
    plan.workload.operations.clear();
    // A lock that is only acquired may be held forever, and a faulty call can never succeed.
    let verb = [("lock", "use"), ("rpc", "charge")].into_iter().find(|(system, _)| *system == info.id);
    if let (Some(generator), Some((_, verb))) = (&mut plan.workload.generator, verb) {
        generator.mix = vec![(verb.to_owned(), 1)];
    }
    plan.faults.retain(|fault| !matches!(fault.action, Action::Disk { act: DiskAct::Corrupt(_) | DiskAct::Misdirect(_), .. }));
    let draws = &mut Sequence::new(n, Purpose::Search, 2);
    for node in (0..plan.cluster.servers).map(NodeId) {
        let action = if draws.chance(500_000) { Action::Crash(node) } else { Action::Cut(Cut::Isolate(node)) };
        let at_us = FAULTS_END_US - draws.range(1, 2 * SECOND);
        plan.faults.extend(draws.chance(500_000).then_some(PlannedAction { at_us, action }));
    }
    plan
}

fn pass_until(run: &mut dyn Run, at_us: u64) {
    while run.next_due_us().is_some_and(|due_us| due_us <= at_us) {
        run.step(&mut NoTrace);
    }
}

/// What has not completed yet.
fn waiting(run: &dyn Run) -> Option<String> {
    if run.operations_with("pending") > 0 {
        return Some(format!("{:?}", run.operations(usize::MAX).iter().find(|operation| operation.outcome == "pending")));
    }
    let is_open = |property, status| match status {
        Status::Holds => false,
        Status::Violated => OWED.contains(&property) || PROGRESS.contains(&property),
        _ => OWED.contains(&property),
    };
    let open = run.verdicts().into_iter().find(|verdict| is_open(verdict.property, verdict.status));
    open.map(|verdict| format!("{}: {:?}", verdict.property, verdict.note)).or_else(|| unsettled(run))
}

/// Plays a plan, and returns the number of requests that were waiting when the faults ended.
fn play(plan: &Plan) -> Result<usize, (u64, String)> {
    let run = &mut *open(plan).expect("it opened before");
    pass_until(run, FAULTS_END_US);
    let (waited, unknown) = (run.operations_with("pending"), run.operations_with("unknown"));
    let mut at_us = CALM_US;
    pass_until(run, at_us);
    while let Some(what) = waiting(run) {
        if at_us > CALM_US + PATIENCE_US {
            return Err((at_us, what));
        }
        at_us += 500 * MS;
        pass_until(run, at_us);
    }
    let given_up = run.operations_with("unknown") - unknown;
    if given_up > 0 && !patience(&plan.system).is_empty() {
        return Err((at_us, format!("{given_up} requests ended without a result after the last fault")));
    }
    Ok(waited)
}

#[test]
fn pending_requests_complete_after_healing_without_new_requests() {
    let (first, runs) = (first_seed(), seed_count().div_ceil(8));
    let mut wrong = Vec::new();
    for info in chosen_systems() {
        let (stalls, waited) = (Mutex::new(Vec::new()), AtomicUsize::new(0));
        swarm(first..first + runs, |n| match play(&plan(info, n)) {
            Ok(count) => drop(waited.fetch_add(count, Ordering::Relaxed)),
            Err(stall) => stalls.lock().expect("nobody panics with it").push((n, stall)),
        });
        let (mut stalls, waited) = (stalls.into_inner().expect("nobody panics with it"), waited.into_inner());
        println!("{}: {waited} requests waited for the healing, and {} of {runs} runs stalled", info.id, stalls.len());
        stalls.sort();
        wrong.extend(stalls.iter().take(4).map(|(n, (_, what))| format!("{}: run {n}: {what}", info.id)));
        wrong.extend(stalls.first().map(|(n, (at_us, _))| link(&plan(info, *n), *at_us)));
        wrong.extend(
            (waited == 0 && runs >= SEEDS / 8 && !patience(info.id).is_empty())
                .then(|| format!("{}: no request ever waited", info.id)),
        );
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Without this, the test above could pass by demanding nothing.
#[test]
fn a_participant_that_never_asks_and_servers_that_stay_down_are_stalls() {
    for info in chosen_systems().filter(|info| info.id == "commit") {
        assert!((0..50).any(|n| play(&Plan { mutants: vec!["never_asks".to_owned()], ..plan(info, n) }).is_err()));
    }
    for info in chosen_systems().filter(|info| info.id == "paxos") {
        let mut down = plan(info, 0);
        down.faults =
            (0..down.cluster.servers).map(|node| PlannedAction { at_us: SECOND, action: Action::Crash(NodeId(node)) }).collect();
        assert!(play(&down).is_err_and(|(_, what)| what.contains("pending")));
    }
}
