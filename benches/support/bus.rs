//! Benchmarks of the event bus, in the shop with its three rules.

use super::Work;
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::FieldValue;
use netsplit_sim::plan::{Action, Generator, Plan, PlannedAction};
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit::open;

const BUS: NodeId = NodeId(2);
const BILLING_QUEUE: NodeId = NodeId(3);
const BILLING: NodeId = NodeId(6);

/// A plan in which one client places an order every `every_us`.
fn shop(orders: u64, every_us: u64) -> Plan {
    let mut plan = Plan::new("bus", 9, 7);
    plan.cluster.clients = 1;
    let (mix, end_us) = (vec![("order".to_owned(), 3), ("download".to_owned(), 1)], orders * every_us);
    plan.workload.generator =
        Some(Generator { start_us: 0, end_us, every_us_min: every_us, every_us_max: every_us, keys: 6, mix });
    plan
}

/// Plays a plan, and checks that it ends with this value in a field and without a violation.
fn play(plan: &Plan, until_us: u64, (node, key, value): (NodeId, &str, i64)) -> Work {
    let mut run = open(plan).expect("the plan opens");
    while run.next_due_us().is_some_and(|due_us| due_us <= until_us) {
        run.step(&mut NoTrace);
    }
    let found = run.node(node).and_then(|node| node.fields.into_iter().find(|field| field.key == key));
    assert_eq!((found.map(|field| field.value), run.violation_count()), (Some(FieldValue::Int(value)), 0));
    Work { amount: 1, fingerprint: run.run_fingerprint().0 }
}

/// 100,000 orders, 250 each second. The relay then publishes about eight in each request.
pub fn busy() -> Work {
    play(&shop(100_000, 4 * MS), 410 * SECOND, (BILLING, "bus.field.effects", 100_000))
}

/// 100,000 orders, so far apart that no two share a message or a write.
pub fn one_by_one() -> Work {
    play(&shop(100_000, 100 * MS), 10_010 * SECOND, (BILLING, "bus.field.effects", 100_000))
}

/// 100 orders wait for a queue that is down for 25 hours.
pub fn target_down() -> Work {
    let faults = vec![PlannedAction { at_us: 1, action: Action::Crash(BILLING_QUEUE) }];
    play(&Plan { faults, ..shop(100, 100 * MS) }, 25 * 3_600 * SECOND, (BUS, "bus.field.dead", 100))
}
