//! Benchmark of data in many regions.

use super::Work;
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_sim::plan::{Action, Cut, Generator, Plan, PlannedAction, Setting};
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit::open;

/// Ten minutes with ten writes per second in each region. One region is down for a minute, and later another is cut off.
pub fn ten_minutes(regions: u16) -> Work {
    let length_us = 600 * SECOND;
    let mut plan = Plan::new("region", regions + 5, 7);
    plan.cluster.clients = regions;
    plan.settings = vec![Setting { name: "regions".to_owned(), value: regions.into() }];
    let mix = vec![("put".to_owned(), 1)];
    plan.workload.generator =
        Some(Generator { start_us: 0, end_us: length_us, every_us_min: 50 * MS, every_us_max: 150 * MS, keys: 100, mix });
    let (first, second) = (NodeId(2), NodeId(3));
    let faults = [
        (120, Action::Crash(first)),
        (180, Action::Restart { node: first, empty: false }),
        (360, Action::Cut(Cut::Islands(vec![vec![second, plan.cluster.client(1)]]))),
        (420, Action::Heal(Vec::new())),
    ];
    plan.faults = faults.map(|(at_s, action)| PlannedAction { at_us: at_s * SECOND, action }).into();
    let mut run = open(&plan).expect("the plan opens");
    while run.next_due_us().is_some_and(|due_us| due_us <= length_us) {
        run.step(&mut NoTrace);
    }
    Work { amount: length_us, fingerprint: run.run_fingerprint().0 }
}
