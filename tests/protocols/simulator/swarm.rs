//! The random faults that the other tests use.

use crate::support::swarm::{Spec, generate};
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_sim::plan::{Action, DiskAct, Plan, PlannedAction};

fn spec() -> Spec {
    Spec { start_us: SECOND, end_us: 30 * SECOND, damaged_disks_max: 1, amnesia: false }
}

fn faults(seed: u64) -> Vec<PlannedAction> {
    let mut plan = Plan::new("raft", 3, seed);
    plan.cluster.clients = 2;
    generate(&plan, &spec())
}

#[test]
fn a_seed_gives_one_schedule_in_order_of_time() {
    assert_eq!(faults(4), faults(4));
    assert_ne!(faults(4), faults(5));
    assert!(faults(4).is_sorted_by_key(|planned| planned.at_us));
}

#[test]
fn servers_keep_their_memory_unless_amnesia_is_allowed() {
    let empty = |planned: &PlannedAction| matches!(planned.action, Action::Restart { node, empty: true } if node.0 < 3);
    assert!(!(0..200).flat_map(faults).any(|planned| empty(&planned)));
}

#[test]
fn damage_is_confined_to_the_victims() {
    for seed in 0..200 {
        let damaged: std::collections::BTreeSet<NodeId> = faults(seed)
            .into_iter()
            .filter_map(|planned| match planned.action {
                Action::Disk { node, act: DiskAct::Corrupt(_) | DiskAct::Misdirect(_) } => Some(node),
                _ => None,
            })
            .collect();
        assert!(damaged.len() <= 1, "seed {seed}: {damaged:?}");
    }
}
