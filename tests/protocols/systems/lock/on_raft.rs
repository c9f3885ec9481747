//! Locks on a replicated log: the correct rules violate no property under faults, and clients get the lock in turn.

use crate::support::cases::case_count;
use crate::support::runs::{self, Planned, at, drifting, field, others, rough, run, trouble, workload};
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Status;
use netsplit_sim::plan::{Action, ChannelPatch, ChannelRule, ClockAct, Cluster, Cut, Plan, Selector};

const RESOURCE: NodeId = NodeId(5);
const C1: NodeId = NodeId(6);
const C2: NodeId = NodeId(7);
const C3: NodeId = NodeId(8);

/// Five servers, a resource and four clients.
fn quiet(settings: &[(&str, i64)], operations: &[Planned<'_>]) -> Plan {
    runs::quiet("lock", Cluster { servers: 6, clients: 4 }, settings, operations)
}

/// A busy run: four clients compete for two locks, messages are lost, delayed and duplicated, clocks run up to 1 % apart.
fn busy(settings: &[(&str, i64)], seed: u64) -> Plan {
    let mut plan = quiet(settings, &[]);
    plan.seed = seed;
    plan.cluster.clients = 4;
    plan.network.default = rough(50_000);
    plan.clocks = drifting();
    let mix = [("use", 4), ("acquire", 2), ("share", 1), ("read", 2), ("write", 2), ("release", 2)];
    let shares = !settings.iter().any(|(name, _)| *name == "permits");
    let mix: Vec<_> = mix.into_iter().filter(|(verb, _)| shares || !["share", "read"].contains(verb)).collect();
    plan.workload.generator = Some(workload(100 * MS, 900 * MS, &mix));
    plan
}

const RUNS: [&[(&str, i64)]; 5] = [
    &[("raft", 1), ("ttl_us", 2_000_000)],
    &[("raft", 1), ("ttl_us", 3_000_000), ("zookeeper", 1)],
    &[("raft", 1), ("ttl_us", 2_000_000), ("lock_delay_us", 500_000)],
    &[("raft", 1), ("ttl_us", 2_000_000), ("permits", 2), ("fencing", 0)],
    &[("raft", 1), ("ttl_us", 2_000_000), ("sequencers", 1), ("fencing", 0)],
];

#[test]
fn without_a_mutant_no_property_is_violated() {
    for settings in RUNS {
        let mut granted = 0;
        let seeds = case_count(1, 4);
        for seed in 0..seeds {
            let run = run(&busy(settings, seed), 40 * SECOND);
            assert_eq!(others(&*run, Status::Holds), Vec::<String>::new(), "{settings:?}, seed {seed}");
            granted += run.operations_with("ok");
        }
        assert!(granted as u64 > 150 * seeds / 4, "{settings:?}: {granted}");
    }
}

/// Crashes, pauses, partitions, delays and wall clock jumps violate no property while drift stays within the allowance.
#[test]
fn crashes_pauses_partitions_and_jumps_violate_no_property() {
    for settings in RUNS {
        for seed in 0..case_count(1, 6) {
            let mut plan = busy(settings, seed);
            plan.faults = trouble(&plan, 25 * SECOND);
            plan.faults.retain(|fault| !matches!(fault.action, Action::Clock { act: ClockAct::Rate(_), .. }));
            let run = run(&plan, 40 * SECOND);
            assert_eq!(others(&*run, Status::Holds), Vec::<String>::new(), "{settings:?}, seed {seed}");
        }
    }
}

fn holds(run: &dyn Run, client: NodeId) -> bool {
    field(run, client, "believes") == Some(FieldValue::Bool(true))
}

/// Clients get the lock in request order, each as soon as the previous one releases it.
#[test]
fn locks_are_granted_in_turn() {
    for settings in [&[("raft", 1)][..], &[("raft", 1), ("zookeeper", 1)]] {
        let operations: [Planned<'_>; 5] = [
            (1_000, C1, "acquire", &[]),
            (1_100, C2, "acquire", &[]),
            (1_200, C3, "acquire", &[]),
            (60_000, C1, "release", &[]),
            (70_000, C2, "release", &[]),
        ];
        let plan = quiet(settings, &operations);
        let holders = |at_ms: u64| [C1, C2, C3].map(|client| holds(&*run(&plan, at_ms * MS), client));
        assert_eq!(holders(59_000), [true, false, false], "{settings:?}: it lives on, six times over");
        assert_eq!(holders(60_100), [false, true, false]);
        assert_eq!(holders(70_100), [false, false, true]);
    }
}

/// A crashed holder blocks the lock until its lease expires, plus any lock delay.
#[test]
fn a_lock_is_obtainable_again_when_the_lease_is_over_and_the_delay() {
    for (delay_us, free_ms) in [(0, 11_100), (5_000_000, 16_100)] {
        let settings = [("raft", 1), ("lock_delay_us", delay_us)];
        let mut plan = quiet(&settings, &[(1_000, C1, "acquire", &[]), (2_000, C2, "acquire", &[])]);
        plan.faults = vec![at(1_050, Action::Crash(C1))];
        let got = |at_ms: u64| holds(&*run(&plan, at_ms * MS), C2);
        assert!(!got(free_ms - 200) && got(free_ms + 100), "delay {delay_us}");
    }
}

/// Who leads at the first second.
fn leader(plan: &Plan) -> NodeId {
    let run = run(plan, SECOND);
    let leads = |node: &NodeId| run.node(*node).is_some_and(|node| node.role.key == "raft.role.leader");
    (0..5).map(NodeId).find(leads).expect("there is a leader")
}

/// A client that reaches the front after its lease may have expired revokes the lease, so that it blocks no one. Here C1 learns
/// of its entry only after a pause, during which a new leader restarted its lease.
#[test]
fn a_waiter_that_is_granted_the_lock_too_late_blocks_nobody() {
    let mut plan = quiet(&[("raft", 1)], &[(1_000, C1, "acquire", &[]), (13_000, C2, "acquire", &[])]);
    plan.faults = vec![at(1_012, Action::Pause(C1)), at(12_500, Action::Resume(C1))];
    plan.faults.push(at(9_000, Action::Crash(leader(&plan))));
    let expired = |at_ms: u64| field(&*run(&plan, at_ms * MS), C1, "queues-for").is_none();
    assert!(!expired(12_400), "it has not heard of its entry");
    assert!(holds(&*run(&plan, 13_500 * MS), C2));
}

/// A duplicated release frees nothing and wakes no second client. Followers receive both copies together, so both apply in one
/// step.
#[test]
fn a_duplicated_release_wakes_one_waiter() {
    let operations: [Planned<'_>; 4] =
        [(1_000, C1, "acquire", &[]), (1_100, C2, "acquire", &[]), (1_200, C3, "acquire", &[]), (3_000, C1, "release", &[])];
    let mut plan = quiet(&[("raft", 1)], &operations);
    let select = Selector { from: vec![C1], ..Selector::default() };
    let set = ChannelPatch { duplicate_ppm: Some(1_000_000), ..ChannelPatch::default() };
    let leader = leader(&plan);
    let cut = (0..5).map(NodeId).filter(|node| *node != leader).map(|node| (leader, node)).collect();
    let faults = [Action::Channel(ChannelRule { select, set }), Action::Cut(Cut::Links(cut)), Action::Heal(Vec::new())];
    plan.faults = [2_900, 2_999, 3_050].into_iter().zip(faults).map(|(at_ms, action)| at(at_ms, action)).collect();
    let right = run(&plan, 4 * SECOND);
    assert_eq!((others(&*right, Status::Holds), holds(&*right, C2)), (Vec::new(), true));
    plan.mutants = vec!["watch_parent".to_owned()];
    let violated = others(&*run(&plan, 4 * SECOND), Status::Holds);
    assert!(violated.iter().any(|verdict| verdict.starts_with("one-woken")), "{violated:?}");
}

/// The queue order check catches a third holder of a semaphore with two permits.
#[test]
fn an_extra_permit_violates_the_queue_order() {
    let operations: [Planned<'_>; 3] = [(1_000, C1, "acquire", &[]), (1_100, C2, "acquire", &[]), (1_200, C3, "acquire", &[])];
    let mut plan = quiet(&[("raft", 1), ("permits", 2), ("fencing", 0)], &operations);
    let right = run(&plan, 3 * SECOND);
    assert_eq!((others(&*right, Status::Holds), holds(&*right, C3)), (Vec::new(), false));
    plan.mutants = vec!["one_permit_more".to_owned()];
    let violated = others(&*run(&plan, 3 * SECOND), Status::Holds);
    assert!(violated.iter().any(|verdict| verdict.starts_with("queue-order")), "{violated:?}");
}

/// The resource accepts nothing while the lock service is unreachable, and tries the next server if the leader is gone.
#[test]
fn a_write_waits_for_the_lock_service_and_no_longer_than_it_may() {
    let mut plan = quiet(&[("raft", 1), ("sequencers", 1)], &[(1_000, C1, "acquire", &[]), (2_000, C1, "write", &[33])]);
    let counted = |plan: &Plan, at_ms: u64| {
        let run = run(plan, at_ms * MS);
        assert_eq!(others(&*run, Status::Holds), Vec::<String>::new());
        ["accepted", "rejected"].map(|name| field(&*run, RESOURCE, name))
    };
    let ints = |accepted, rejected| [Some(FieldValue::Int(accepted)), Some(FieldValue::Int(rejected))];
    assert_eq!(counted(&plan, 2_100), ints(1, 0));
    let both = |node| [(RESOURCE, NodeId(node)), (NodeId(node), RESOURCE)];
    plan.faults = vec![at(1_900, Action::Cut(Cut::Links((0..5).flat_map(both).collect())))];
    assert_eq!([4_900, 5_100].map(|at_ms| counted(&plan, at_ms)), [ints(0, 0), ints(0, 1)]);
    plan.faults = vec![at(2_003, Action::Crash(leader(&plan)))];
    assert_eq!([2_100, 4_900].map(|at_ms| counted(&plan, at_ms)), [ints(0, 0), ints(1, 0)]);
}
