//! An AP store with more than N replicas: forwarded writes and stand-ins.

use crate::support::runs::{Planned, at, field, others, quiet, restart, rough, run, trouble};
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::verdict::Status;
use netsplit_sim::plan::{Action, Cluster, Cut, Plan};
use netsplit_toolkit::corrections::as_of;

const R1: NodeId = NodeId(0);
const R2: NodeId = NodeId(1);
const R3: NodeId = NodeId(2);
const R4: NodeId = NodeId(3);
const NO_SYNC: (&str, i64) = ("sync_us", 60_000_000);

/// The time in milliseconds, the verb, its numbers, and the replica to ask.
type Request<'a> = (u64, &'a str, &'a [u64], Option<NodeId>);

/// The only client follows the replicas.
fn ring(servers: u16, settings: &[(&str, i64)], requests: &[Request<'_>]) -> Plan {
    let operations: Vec<Planned<'_>> = requests.iter().map(|(ms, verb, args, _)| (*ms, NodeId(servers), *verb, *args)).collect();
    let mut plan = quiet("store", Cluster { servers, clients: 1 }, &[&[("mode", 1)], settings].concat(), &operations);
    plan.workload.operations.iter_mut().zip(requests).for_each(|(planned, request)| planned.operation.target = request.3);
    plan
}

fn results(plan: &Plan) -> Vec<String> {
    let run = run(plan, 6 * SECOND);
    assert_eq!(run.violation_count(), 0, "{:?}", others(&*run, Status::Holds));
    run.operations(20).into_iter().map(|operation| operation.response.unwrap_or(operation.outcome.to_owned())).collect()
}

/// The last result, in version 1 and today.
fn then_and_now(plan: &Plan) -> [String; 2] {
    [&as_of(plan.clone(), 1), plan].map(|plan| results(plan).pop().expect("a request"))
}

#[test]
fn a_replica_that_is_no_home_forwards_a_write() {
    for (conflicts, first, second, read, expected) in [
        (1, ("add", &[5][..]), ("add", &[1][..]), "sum", ["1", "6"]),
        (2, ("add", &[5]), ("subtract", &[1]), "sum", ["-1", "4"]),
        (2, ("insert", &[1]), ("insert", &[2]), "members", ["2", "1, 2"]),
        (1, ("assign", &[1, 5]), ("assign", &[2, 6]), "fields", ["2=6", "1=5, 2=6"]),
    ] {
        let requests = [(100, first.0, first.1, None), (1_000, second.0, second.1, Some(R4)), (2_000, read, &[], None)];
        assert_eq!(then_and_now(&ring(4, &[("conflicts", conflicts), ("r", 3), ("w", 3)], &requests)), expected);
    }
}

#[test]
fn a_forwarded_write_needs_only_one_home_and_no_link_from_it_to_the_client() {
    let requests = [(100, "add", &[5][..], None), (1_000, "add", &[1], Some(R4)), (2_000, "sum", &[], Some(R4))];
    let mut plan = ring(4, &[("conflicts", 2)], &requests);
    let links = vec![(R3, NodeId(4)), (NodeId(4), R3)];
    plan.faults = vec![at(500, Action::Crash(R1)), at(500, Action::Crash(R2)), at(500, Action::Cut(Cut::Links(links)))];
    assert_eq!(results(&plan), ["done", "done", "6"]);
}

#[test]
fn without_any_home_a_replica_applies_the_write_to_its_hint() {
    let requests = [(100, "add", &[5][..], Some(R1)), (1_000, "add", &[1], Some(R3)), (3_000, "sum", &[], Some(R3))];
    let mut plan = ring(3, &[("n", 2), ("conflicts", 2), NO_SYNC], &requests);
    plan.faults = vec![at(50, Action::Crash(R2)), at(900, Action::Crash(R1))];
    assert_eq!(then_and_now(&plan), ["1", "6"]);
}

#[test]
fn a_forwarded_addition_counts_once_although_its_answer_is_lost_and_the_forwarder_restarts() {
    for restarts in [false, true] {
        let mut plan = ring(4, &[], &[(100, "add", &[1], Some(R4)), (4_000, "sum", &[3], None)]);
        plan.faults = vec![at(107, Action::Cut(Cut::Links(vec![(R1, R4), (R2, R4), (R3, R4)]))), at(700, Action::Heal(vec![]))];
        plan.faults.extend([at(200, Action::Crash(R4)), at(210, restart(R4))].into_iter().filter(|_| restarts));
        assert_eq!(results(&plan), [if restarts { "unknown" } else { "done" }, "1"]);
    }
}

#[test]
fn additions_through_any_replica_count_once_under_random_faults() {
    for seed in 0..40 {
        let requests: Vec<Request<'_>> = (0..60).map(|n| (80 * n, "add", &[1][..], Some(NodeId(n as u16 % 5)))).collect();
        let mut plan = ring(5, &[("n", 2), ("w", 1 + seed as i64 % 2), ("sync_us", 200_000)], &requests);
        (plan.seed, plan.network.default) = (seed, rough(50_000));
        plan.faults = trouble(&plan, 5 * SECOND);
        let run = run(&plan, 14 * SECOND);
        assert_eq!(others(&*run, Status::Holds), Vec::<String>::new(), "seed {seed}");
        let [ok, unknown] = ["ok", "unknown"].map(|outcome| run.operations_with(outcome) as i64);
        let Some(FieldValue::Int(sum)) = field(&*run, R1, "value") else { panic!("R1 has a value") };
        assert!((ok..=ok + unknown).contains(&sum), "seed {seed}: {sum} of {ok} and {unknown}");
    }
}

#[test]
fn a_waiting_read_asks_the_stand_in_that_has_the_write() {
    for r1_is_down in [true, false] {
        let requests = [(100, "put", &[1, 2][..], Some(R1)), (2_000, "get", &[], Some(R2))];
        let mut plan = ring(3, &[("n", 2), ("sessions", 1), NO_SYNC], &requests);
        plan.faults = vec![at(50, Action::Crash(R2)), at(1_500, Action::Crash(R1)), at(1_500, restart(R2))];
        plan.faults.extend((!r1_is_down).then(|| at(1_600, Action::Restart { node: R1, empty: true })));
        assert_eq!(then_and_now(&plan), ["fail", "1"]);
    }
}

#[test]
fn a_quorum_finds_the_only_reachable_stand_in_of_a_large_ring() {
    for (verb, args, expected) in [("put", &[1, 2][..], ["unknown", "done"]), ("get", &[2], ["fail", "nothing"])] {
        for (servers, target, client_is_cut_off) in [(12, None, true), (40, Some(R1), true), (40, Some(R1), false)] {
            let mut plan = ring(servers, &[], &[(100, verb, args, target)]);
            let (last, client) = (NodeId(servers - 1), NodeId(servers));
            let links = (1..last.0).map(|other| (R1, NodeId(other))).collect();
            let cut = if client_is_cut_off { Cut::Islands(vec![vec![R1, last, client]]) } else { Cut::Links(links) };
            plan.faults = vec![at(50, Action::Cut(cut))];
            assert_eq!(then_and_now(&plan), expected, "{verb} with {servers} replicas");
        }
    }
}
