//! Benchmark of two-phase commit.

use super::Work;
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_sim::plan::{Action, Generator, Plan, PlannedAction};
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit::open;

/// Ten minutes with four participants and forty transactions per second. The coordinator is down for ten seconds of each minute.
pub fn ten_minutes() -> Work {
    let length_us = 600 * SECOND;
    let mut plan = Plan::new("commit", 5, 7);
    plan.cluster.clients = 4;
    let mix = vec![("put".to_owned(), 19), ("veto".to_owned(), 1)];
    plan.workload.generator =
        Some(Generator { start_us: 0, end_us: length_us, every_us_min: 50 * MS, every_us_max: 150 * MS, keys: 100, mix });
    let node = NodeId(0);
    let outage =
        |minute: u64| [(minute * 60 + 30, Action::Crash(node)), (minute * 60 + 40, Action::Restart { node, empty: false })];
    plan.faults = (0..10).flat_map(outage).map(|(at_s, action)| PlannedAction { at_us: at_s * SECOND, action }).collect();
    let mut run = open(&plan).expect("the plan opens");
    while run.next_due_us().is_some_and(|due_us| due_us <= length_us) {
        run.step(&mut NoTrace);
    }
    Work { amount: run.executed(), fingerprint: run.run_fingerprint().0 }
}
