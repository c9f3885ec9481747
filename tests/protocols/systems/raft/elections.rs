//! How long a Raft cluster is without a leader after a crash, in virtual time.

use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_node::TimerName;
use netsplit_raft::Raft;
use netsplit_raft::core::Timer;
use netsplit_sim::kernel::{Process, timer_item};
use netsplit_sim::plan::{Action, Plan, PlannedAction};
use netsplit_sim::trace::NoTrace;

const SEEDS: u64 = 200;

/// Microseconds from the crash of the leader until another server leads: default settings, links of 2 ms.
fn without_leader_us(servers: u16, seed: u64, mutants: &[&str]) -> u64 {
    let mut plan = Plan::new("raft", servers, seed);
    plan.mutants = mutants.iter().map(|id| (*id).to_owned()).collect();
    (plan.network.default.delay_us_min, plan.network.default.delay_us_max) = (2 * MS, 2 * MS);
    let elected = Action::Choose(timer_item(NodeId(0), Timer::Election.index()));
    plan.faults.push(PlannedAction { at_us: 5 * MS, action: elected });
    // Spread over the time between two heartbeats.
    let crash_us = SECOND + seed * 997 % (50 * MS);
    plan.faults.push(PlannedAction { at_us: crash_us, action: Action::Crash(NodeId(0)) });
    let mut run = CheckedWorld::<Raft>::open(&plan).expect("the plan is fine");
    while run.now_us() < crash_us || !leads(&run) {
        run.step_with(&mut NoTrace).expect("timers never end");
    }
    run.now_us() - crash_us
}

/// Whether a server that runs is a leader.
fn leads(run: &CheckedWorld<Raft>) -> bool {
    let world = run.world();
    let leads = |node| world.core(node).as_server().is_some_and(|server| server.is_leader());
    (0..world.hosts().len() as u16).map(NodeId).any(|node| world.process(node) == Process::Running && leads(node))
}

/// Median time without a leader, in milliseconds.
fn median(servers: u16, mutants: &[&str]) -> u64 {
    let mut times: Vec<u64> = (0..SEEDS).map(|seed| without_leader_us(servers, seed, mutants)).collect();
    times.sort_unstable();
    times[times.len() / 2] / MS
}

#[test]
fn a_dead_leader_delays_no_election() {
    let medians = |mutants: &[&str]| [3, 5, 7].map(|servers| median(servers, mutants));
    assert_eq!(medians(&[]), [178, 161, 158]);
    assert_eq!(medians(&["dead_leader_bars"]), [238, 227, 224]);
}
