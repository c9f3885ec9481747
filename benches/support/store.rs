//! Time for 100,000 operations on five replicas of each store, under faults, with all checks and the live judge.

use super::{Figure, Place, RUNS};
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_contract::verdict::Status;
use netsplit_sim::plan::{Action, Cut, Generator, Plan, PlannedAction, Setting};
use netsplit_sim::trace::NoTrace;
use netsplit_store::Store;

const OPERATIONS: usize = 100_000;

/// Runs all measurements and passes each result to `say`.
pub fn measure(place: &Place, mut say: impl FnMut(String)) {
    for (mode, store) in [(0, "CP"), (1, "AP")] {
        let plan = plan(mode);
        let fingerprint = run(&plan);
        let mut times_ms = [(); RUNS].map(|()| place.timed(|| assert_eq!(run(&plan), fingerprint)));
        times_ms.sort_by(f64::total_cmp);
        let name = format!("store: {store}, 100,000 operations, 5 replicas, faults, judged live");
        say(place.figure(&Figure { name: &name, value: times_ms[RUNS / 2], unit: "ms", fingerprint }));
    }
}

/// Four clients send 100 requests a second in all. 1 % of messages are lost, and every 20 s bring a partition and a crash.
fn plan(mode: i64) -> Plan {
    let mut plan = Plan::new("store", 5, 7);
    plan.cluster.clients = 4;
    plan.settings = vec![Setting { name: "mode".to_owned(), value: mode }];
    plan.network.default.loss_ppm = 10_000;
    let mix = vec![("put".to_owned(), 1), ("get".to_owned(), 1)];
    plan.workload.generator =
        Some(Generator { start_us: MS, end_us: u64::MAX, every_us_min: 30 * MS, every_us_max: 50 * MS, keys: 16, mix });
    for round in 0..50 {
        let node = NodeId(round % 5);
        let minority = vec![node, NodeId((round + 1) % 5), plan.cluster.client(round % 4)];
        let faults = [
            (5, Action::Cut(Cut::Islands(vec![minority]))),
            (7, Action::Heal(Vec::new())),
            (15, Action::Crash(node)),
            (17, Action::Restart { node, empty: false }),
        ];
        plan.faults
            .extend(faults.map(|(second, action)| PlannedAction { at_us: (20 * u64::from(round) + second) * SECOND, action }));
    }
    plan
}

fn run(plan: &Plan) -> u128 {
    let mut run = CheckedWorld::<Store>::open(plan).expect("the plan opens");
    while run.operation_count() < OPERATIONS {
        run.step_with(&mut NoTrace);
    }
    assert_eq!(run.violation_count(), 0, "{:?}", run.verdicts());
    assert!(run.operations_with("ok") > OPERATIONS * 9 / 10);
    let judged = run.consistency().expect("stores are judged");
    assert!(judged.promised().iter().all(|model| judged.status(*model) == Status::Holds), "the judge keeps up to the end");
    run.run_fingerprint().0
}
