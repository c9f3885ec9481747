//! The AP store: convergence and session guarantees under random faults, and each mechanism alone.

use crate::support::cases::{all_cases, case_count, one_in};
use crate::support::runs::{Planned, assert_unknown_after_a_gap, at, field, others, quiet, rough, run, trouble, workload};
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Status;
use netsplit_judge::Model;
use netsplit_sim::plan::{Action, ClockPlan, Cluster, Cut, Generator, Operation, Plan, PlannedOperation, Setting};
use netsplit_store::core::request::Op;
use netsplit_toolkit::corrections::as_of;

const R1: NodeId = NodeId(0);
const R2: NodeId = NodeId(1);
const C1: NodeId = NodeId(3);
const C2: NodeId = NodeId(4);
const NO_SYNC: (&str, i64) = ("sync_us", 60_000_000);
const GUARANTEES: [Model; 4] = [Model::ReadYourWrites, Model::MonotonicReads, Model::MonotonicWrites, Model::WritesFollowReads];

fn three(settings: &[(&str, i64)], operations: &[Planned<'_>]) -> Plan {
    quiet("store", Cluster { servers: 3, clients: 2 }, &[&[("mode", 1)], settings].concat(), operations)
}

/// R1 and client 1 are cut off from 50 ms to 2 s.
fn split(settings: &[(&str, i64)], operations: &[Planned<'_>]) -> Plan {
    let mut plan = three(settings, operations);
    plan.faults = vec![at(50, Action::Cut(Cut::Islands(vec![vec![R1, C1]]))), at(2_000, Action::Heal(Vec::new()))];
    plan
}

fn results(plan: &Plan) -> Vec<String> {
    let operations = run(plan, 6 * SECOND).operations(20);
    operations.into_iter().map(|operation| operation.response.unwrap_or(operation.outcome.to_owned())).collect()
}

/// Five seconds of requests and faults. The seed also picks the cluster, the quorums and the conflict rule.
fn stormy(seed: u64, sessions: bool, verbs: &[&str]) -> Plan {
    let pick = |step: u64, count: u64| (seed / step % count) as i64;
    let settings = [
        ("conflicts", pick(1, 4)),
        ("r", 1 + pick(16, 2)),
        ("w", 1 + pick(8, 2)),
        ("sloppy", pick(1, 5).min(1)),
        ("sessions", sessions.into()),
        ("sync_us", 200_000),
    ];
    let mut plan = three(&settings, &[]);
    (plan.seed, plan.cluster) = (seed, Cluster { servers: 3 + pick(1, 3) as u16, clients: 3 });
    plan.network.default = rough(pick(4, 2) as u32 * 30_000);
    let mix: Vec<_> = verbs.iter().map(|verb| (*verb, 1)).collect();
    plan.workload.generator = Some(Generator { end_us: 5 * SECOND, ..workload(10 * MS, 200 * MS, &mix) });
    plan.faults = trouble(&plan, 5 * SECOND);
    plan
}

/// The same with lagging replicas, and clients that pick a random coordinator for every read and write.
fn roaming(seed: u64, sessions: bool) -> Plan {
    let (mut plan, mut draws) = (stormy(seed, sessions, &[]), Sequence::new(seed, Purpose::Workload, 0));
    plan.workload.generator = None;
    plan.faults.insert(0, at(1, Action::Cut(Cut::Links(vec![(R1, R2), (R2, NodeId(2)), (NodeId(2), R1)]))));
    for n in 1..=96 {
        let (verb, args) = if draws.chance(400_000) { ("put", vec![n]) } else { ("get", Vec::new()) };
        let key = if draws.chance(500_000) { "x" } else { "y" };
        let target = Some(NodeId(draws.range(0, u64::from(plan.cluster.servers) - 1) as u16));
        let operation = Operation { verb: verb.to_owned(), key: key.to_owned(), args, target };
        plan.workload.operations.push(PlannedOperation {
            at_us: n * 30 * MS,
            client: plan.cluster.client(n as u16 % 3),
            operation,
        });
    }
    plan
}

#[test]
fn every_conflict_rule_converges_after_random_faults() {
    let mut conflicts = [0; 4];
    for seed in one_in(9, 0..192) {
        let run = run(&stormy(seed, seed % 7 == 0, if seed < 96 { Op::VERBS } else { &Op::VERBS[..4] }), 14 * SECOND);
        assert_eq!(others(&*run, Status::Holds), Vec::<String>::new(), "seed {seed}");
        conflicts[seed as usize % 4] += run.tally().anomalies.expect("stores count them").conflicts;
    }
    let least = if all_cases() { 50 } else { 0 };
    assert!(conflicts.iter().all(|count| *count > least), "{conflicts:?}");
}

#[test]
fn the_judge_finds_session_anomalies_only_without_the_guarantees() {
    let violated = |run: &dyn Run| GUARANTEES.map(|model| run.consistency().expect("judged").status(model) == Status::Violated);
    let mut without = Vec::new();
    for seed in 0..case_count(64, 64) {
        let [off, on] = [false, true].map(|sessions| run(&roaming(seed, sessions), 6 * SECOND));
        assert_eq!((violated(&*on), on.violation_count()), ([false; 4], 0), "seed {seed}");
        without.push(violated(&*off));
    }
    let counts = [0, 1, 2, 3].map(|model| without.iter().filter(|violated| violated[model]).count());
    assert!(!counts.contains(&0), "{counts:?}");
}

#[test]
fn the_judge_agrees_with_the_session_check_on_every_data_type() {
    for seed in 0..48 {
        let verbs = if seed % 8 < 4 { ["add", "subtract", "sum"] } else { ["insert", "remove", "members"] };
        let mut plan = stormy(seed, true, &verbs);
        plan.workload.generator.iter_mut().for_each(|generator| generator.every_us_max = 600 * MS);
        let client = plan.cluster.client(0);
        plan.faults.extend([at(2_000, Action::Crash(client)), at(2_001, Action::Restart { node: client, empty: false })]);
        let run = run(&plan, 7 * SECOND);
        let check = run.verdicts().into_iter().find(|verdict| verdict.property == "session-guarantees").expect("a verdict");
        assert_eq!(check.status, Status::Holds, "seed {seed}: {:?}", check.note);
    }
}

#[test]
fn version_1_differs_only_with_more_than_n_replicas() {
    for seed in 0..24 {
        let plan = stormy(seed, seed % 2 == 0, &Op::VERBS[..4]);
        assert_eq!(as_of(plan.clone(), 1) == plan, plan.cluster.servers == 3);
        if plan.cluster.servers == 3 {
            let mut old = plan.clone();
            old.settings.push(Setting { name: "behaviour".to_owned(), value: 1 });
            assert_eq!(run(&old, 6 * SECOND).run_fingerprint(), run(&plan, 6 * SECOND).run_fingerprint(), "seed {seed}");
        }
    }
}

#[test]
fn a_read_of_another_data_type_says_so() {
    for (write, own) in [("put", "get"), ("add", "sum"), ("insert", "members")] {
        for read in ["get", "sum", "members", "fields"] {
            let expected = if read == own { "5" } else { "other type" };
            assert_eq!(results(&three(&[], &[(100, C1, write, &[5]), (200, C1, read, &[])]))[1], expected, "{write}, {read}");
        }
    }
    assert_eq!(results(&three(&[], &[(100, C1, "delete", &[]), (200, C1, "sum", &[])]))[1], "0");
}

#[test]
fn a_session_that_read_an_effect_also_reads_its_cause() {
    let mut plan = split(
        &[("sessions", 1), NO_SYNC],
        &[(100, C1, "put", &[1]), (3_000, C1, "put", &[2]), (3_100, C2, "get", &[]), (3_200, C2, "get", &[])],
    );
    plan.workload.operations[1..3].iter_mut().for_each(|planned| planned.operation.key = "y".to_owned());
    assert_eq!(results(&plan)[2..], ["2", "1"]);
    plan.mutants = vec!["first_copy".to_owned()];
    assert!(run(&plan, 4 * SECOND).verdicts().iter().any(|verdict| verdict.note.kind.key == "store.session-guarantees.cause"));
}

#[test]
fn a_counter_counts_acknowledged_additions_once_despite_duplicates_and_restarts() {
    for seed in (3..96).step_by(4) {
        let run = run(&stormy(seed, false, &["add"]), 14 * SECOND);
        let sum = |outcome: &str| -> i64 {
            let operations = run.operations(1_000).into_iter().filter(|operation| operation.outcome == outcome);
            operations.filter_map(|operation| operation.request.strip_prefix("add x ")?.parse::<i64>().ok()).sum()
        };
        let Some(FieldValue::Int(value)) = field(&*run, R1, "value") else { panic!("R1 has a value") };
        assert!((sum("ok")..=sum("ok") + sum("unknown")).contains(&value), "seed {seed}");
    }
}

#[test]
fn siblings_are_not_linearizable_but_violate_no_session_guarantee() {
    let plan = split(
        &[],
        &[
            (100, C1, "put", &[1]),
            (200, C2, "put", &[2]),
            (4_000, C1, "get", &[]),
            (4_100, C2, "resolve", &[3]),
            (4_200, C1, "get", &[]),
        ],
    );
    assert_eq!(results(&plan)[2..], ["1 | 2", "done", "3"]);
    let run = run(&plan, 5 * SECOND);
    let judged = run.consistency().expect("judged");
    assert_eq!(judged.status(Model::Linearizable), Status::Violated);
    assert_eq!(GUARANTEES.map(|model| judged.status(model)), [Status::Unknown; 4]);
    assert_eq!(run.tally().anomalies.map(|anomalies| anomalies.conflicts), Some(1));
}

#[test]
fn a_fast_wall_clock_beats_a_later_write_but_a_hybrid_clock_does_not() {
    for (conflicts, read) in [(1, "1"), (2, "2")] {
        let mut plan =
            three(&[("conflicts", conflicts)], &[(100, C1, "put", &[1]), (200, C2, "put", &[2]), (300, C2, "get", &[])]);
        plan.clocks = vec![ClockPlan { node: R1, wall_offset_us: 500_000, rate_ppm: 0 }];
        assert_eq!(results(&plan)[2], read);
    }
}

#[test]
fn a_map_merges_by_field_unless_a_clock_decides() {
    let operations: &[Planned<'_>] = &[
        (10, C1, "assign", &[1, 5]),
        (100, C1, "unassign", &[1]),
        (200, C1, "assign", &[2, 6]),
        (300, C2, "assign", &[3, 7]),
        (4_000, C1, "fields", &[]),
    ];
    assert_eq!([3, 1].map(|rule| results(&split(&[("conflicts", rule)], operations)).remove(4)), ["2=6, 3=7", "1=5, 3=7"]);
}

#[test]
fn a_request_chooses_its_own_quorum() {
    let plan =
        split(&[], &[(100, C1, "put", &[1, 2]), (200, C1, "get", &[2]), (300, C1, "get", &[1]), (400, C2, "put", &[2, 2])]);
    assert_eq!(results(&plan), ["unknown", "fail", "1", "done"]);
}

#[test]
fn only_a_sloppy_quorum_counts_a_stand_in() {
    for (sloppy, result) in [(0, "unknown"), (1, "done")] {
        assert_eq!(results(&split(&[("n", 2), ("w", 2), ("sloppy", sloppy)], &[(100, C2, "put", &[1])])), [result]);
    }
}

#[test]
fn read_repair_updates_the_stale_copy() {
    for (repair, second) in [(0, "nothing"), (1, "1")] {
        let plan = split(
            &[("read_repair", repair), NO_SYNC],
            &[(100, C1, "put", &[1]), (3_000, C2, "get", &[]), (3_100, C2, "get", &[])],
        );
        assert_eq!(results(&plan)[1..], ["nothing", second]);
    }
}

#[test]
fn a_client_fails_over_to_a_replica_that_answers() {
    let mut plan = three(&[], &[(100, C1, "put", &[1]), (2_000, C1, "get", &[])]);
    plan.faults = vec![at(10, Action::Crash(R1)), at(10, Action::Crash(R2))];
    assert_eq!(results(&plan), ["done", "1"]);
}

#[test]
fn a_replica_that_lost_its_disk_reuses_no_dot() {
    let mut plan = three(&[], &[(10, C1, "add", &[1]), (100, C1, "add", &[2]), (3_000, C2, "sum", &[])]);
    plan.faults = vec![at(50, Action::Crash(R1)), at(60, Action::Restart { node: R1, empty: true })];
    assert_eq!(results(&plan)[2], "3");
}

#[test]
fn a_lost_acknowledgment_is_repeated_but_the_write_is_not() {
    let mut plan = three(&[], &[(100, C1, "add", &[1]), (2_000, C1, "sum", &[])]);
    plan.faults = vec![at(50, Action::Cut(Cut::Links(vec![(R1, C1)]))), at(200, Action::Heal(Vec::new()))];
    assert_eq!(results(&plan), ["done", "1"]);
}

#[test]
fn the_verdict_names_a_write_that_two_coordinators_applied() {
    let twice = |plan: &Plan| run(plan, SECOND).verdicts().iter().any(|it| it.note.kind.key == "store.no-resurrection.twice");
    let mut plan = three(&[], &[(100, C1, "put", &[1])]);
    assert!(!twice(&plan));
    plan.faults = vec![at(50, Action::Cut(Cut::Links(vec![(R1, C1)])))];
    assert!(twice(&plan));
}

#[test]
fn a_read_of_a_tombstone_sibling_shows_it_and_is_not_stale() {
    let plan = three(&[], &[(100, C1, "put", &[1]), (200, C2, "delete", &[]), (300, C2, "get", &[])]);
    assert_eq!(results(&plan)[2], "1 | deleted");
    assert_eq!(run(&plan, SECOND).tally().anomalies.map(|anomalies| anomalies.stale_reads), Some(0));
}

#[test]
fn a_sloppy_write_finds_the_last_stand_ins_of_the_ring() {
    let mut plan = three(&[("w", 2)], &[(100, NodeId(9), "put", &[1])]);
    plan.cluster.servers = 9;
    plan.faults = vec![at(10, Action::Cut(Cut::Islands(vec![(7..=9).map(NodeId).collect()])))];
    assert_eq!(results(&plan), ["done"]);
}

#[test]
fn requests_that_only_ap_serves_leave_cp_linearizable() {
    let operations: &[Planned<'_>] = &[(100, C1, "add", &[1]), (200, C1, "fields", &[]), (300, C1, "delete", &[])];
    let plan = quiet("store", Cluster { servers: 3, clients: 2 }, &[("mode", 0)], operations);
    assert_eq!(others(&*run(&plan, SECOND), Status::Holds), Vec::<String>::new());
}

#[test]
fn unchecked_events_leave_the_verdicts_unknown() {
    assert_unknown_after_a_gap(&stormy(0, true, Op::VERBS));
}

#[test]
fn a_client_whose_clock_is_behind_loses_its_write_only_if_clients_stamp_writes() {
    let last_read = |conflicts, client_timestamps, reads_first: bool| {
        let read: &[Planned<'_>] = if reads_first { &[(300, C2, "get", &[])] } else { &[] };
        let operations = [&[(100, C1, "put", &[1][..])], read, &[(500, C2, "put", &[2]), (900, C1, "get", &[])]].concat();
        let mut plan =
            three(&[("r", 2), ("w", 2), ("conflicts", conflicts), ("client_timestamps", client_timestamps)], &operations);
        plan.clocks = vec![ClockPlan { node: C2, wall_offset_us: -2_000_000, rate_ppm: 0 }];
        results(&plan).pop().expect("a read")
    };
    let (wall, hybrid) = (1, 2);
    assert_eq!([last_read(wall, 0, false), last_read(wall, 1, false), last_read(wall, 1, true)], ["2", "1", "1"]);
    // A hybrid clock helps only the client that has seen the earlier write.
    assert_eq!([last_read(hybrid, 1, false), last_read(hybrid, 1, true)], ["1", "2"]);
}
