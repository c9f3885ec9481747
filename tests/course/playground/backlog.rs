//! Messages and writes that pile up behind a fault do not make a long run quadratic. The tests count the messages that are read.

use super::traffic::systems;
use netsplit_base::time::SECOND;
use netsplit_base::{NodeId, visits};
use netsplit_lab::status::Monitor;
use netsplit_scenario::library;
use netsplit_sim::plan::{Action, DiskAct, Plan, PlannedAction};
use netsplit_timeline::{Config, Session};
use netsplit_toolkit::open;

const EVENTS: usize = 2_000;

fn playground_with(system: &str, faults: &[(u64, Action)]) -> Plan {
    let mut plan = library::compiled(&format!("{system}/play")).expect(system).expect(system).plan;
    for (seconds, action) in faults {
        plan.faults.push(PlannedAction { at_us: seconds * SECOND, action: action.clone() });
    }
    plan
}

fn session(plan: Plan) -> Session {
    Session::open(plan, Config::default(), open).expect("the plan opens")
}

/// The work of the checks and the status card in each of four equal parts of a run.
fn work(plan: &Plan) -> [usize; 4] {
    let mut run = open(plan).expect("the plan opens");
    let mut monitor = Monitor::new(u64::MAX);
    let mut play = || {
        for _ in 0..EVENTS {
            run.step(&mut monitor);
            monitor.record(&*run);
        }
    };
    std::array::from_fn(|_| visits::during(&mut play))
}

#[test]
fn the_work_for_an_event_does_not_grow_with_a_backlog() {
    if !netsplit_base::SELF_CHECKS {
        return;
    }
    let mut growing = Vec::new();
    for system in systems() {
        let cluster = playground_with(system, &[]).cluster;
        let server = NodeId(2.min(cluster.servers - 1));
        let others = (0..cluster.nodes() as u16).map(NodeId).filter(|node| *node != server);
        for fault in [
            Action::Pause(NodeId(0)),
            Action::Pause(NodeId(cluster.servers - 1)),
            Action::Pause(NodeId(cluster.nodes() as u16 - 1)),
            Action::Hold(others.map(|other| (server, other)).collect()),
            Action::Disk { node: server, act: DiskAct::Fsync(36_000 * SECOND, 36_000 * SECOND) },
        ] {
            let [_, early, _, late] = work(&playground_with(system, &[(3, fault.clone())]));
            if late > early * 3 / 2 + EVENTS {
                growing.push(format!("{system}, {fault:?}: {early}, then {late}"));
            }
        }
    }
    assert!(growing.is_empty(), "{growing:#?}");
}

#[test]
fn a_delivered_backlog_leaves_nothing_to_read_or_copy() {
    if !netsplit_base::SELF_CHECKS {
        return;
    }
    let mut session = session(playground_with("lock", &[(1, Action::Pause(NodeId(2))), (1_500, Action::Resume(NodeId(2)))]));
    let [paused, resumed] = [1_499, 1_530].map(|seconds| {
        session.seek_time(seconds * SECOND);
        (visits::during(|| drop(session.run().messages())), session.run().memory_bytes())
    });
    assert!(3 * resumed.0 < paused.0 && resumed.1 < paused.1, "{paused:?}, then {resumed:?}");
}

#[test]
fn a_seek_into_the_future_does_not_copy_the_world_for_each_slice() {
    if !netsplit_base::SELF_CHECKS {
        return;
    }
    let [whole, sliced] = [u64::MAX, 64].map(|budget| {
        let mut session = session(playground_with("store", &[(1, Action::Pause(NodeId(2)))]));
        session.seek_time_begin(60 * SECOND);
        while session.slice(budget).stop.is_none() {}
        session.memory().checkpoints
    });
    assert_eq!(whole, sliced);
}
