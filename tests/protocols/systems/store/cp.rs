//! The CP store, and what both stores share: settings, requests and the count of stale reads.

use crate::support::runs::{Planned, assert_unknown_after_a_gap, at, others, quiet, rough, run, workload};
use crate::support::swarm::{Spec, generate};
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{EventId, NodeId};
use netsplit_contract::verdict::Status;
use netsplit_node::Outcome;
use netsplit_sim::history::History;
use netsplit_sim::plan::{Action, Cluster, Cut, Plan};
use netsplit_store::core::request::{Op, Request, Response};
use netsplit_store::journal::reads::Reads;
use netsplit_toolkit::open;

const CLIENT: NodeId = NodeId(3);

fn three(settings: &[(&str, i64)], operations: &[Planned<'_>]) -> Plan {
    quiet("store", Cluster { servers: 3, clients: 1 }, settings, operations)
}

/// Overlapping requests under every kind of fault, lost and damaged disks included.
fn stormy(seed: u64) -> Plan {
    let mut plan = Plan::new("store", 1 + (seed % 6) as u16, seed);
    plan.cluster.clients = 3;
    plan.network.default = rough(50_000);
    plan.workload.generator =
        Some(workload(20 * MS, 300 * MS, &[("put", 4), ("get", 5), ("delete", u32::from(seed.is_multiple_of(5)))]));
    plan.faults = generate(&plan, &Spec { start_us: SECOND, end_us: 8 * SECOND, damaged_disks_max: 1, amnesia: true });
    plan
}

#[test]
fn all_checks_pass_and_no_read_is_stale_under_random_faults() {
    let mut outcomes = [0; 3];
    for seed in 0..120 {
        let run = run(&stormy(seed), 10 * SECOND);
        assert_eq!(others(&*run, Status::Holds), Vec::<String>::new(), "seed {seed}");
        let tally = run.tally();
        assert_eq!(tally.anomalies, Some(Default::default()), "seed {seed}");
        outcomes = [outcomes[0] + tally.served, outcomes[1] + tally.refused, outcomes[2] + tally.unknown];
    }
    assert!(outcomes.iter().all(|count| *count > 100), "{outcomes:?}");
}

#[test]
fn unchecked_events_leave_the_verdicts_unknown() {
    assert_unknown_after_a_gap(&stormy(2));
}

#[test]
fn a_write_takes_two_round_trips_and_a_unanimous_read_one() {
    let mut plan = three(&[], &[(10, CLIENT, "put", &[7]), (50, CLIENT, "get", &[])]);
    plan.disk.fsync_us_min = MS;
    let returns: Vec<_> = run(&plan, SECOND).operations(2).iter().map(|operation| operation.returned_us).collect();
    assert_eq!(returns, [Some(19 * MS), Some(54 * MS)]);
}

#[test]
fn a_write_is_refused_before_its_second_phase_and_unknown_afterward() {
    for (cut_ms, outcome) in [(11, "fail"), (13, "fail"), (15, "unknown"), (17, "unknown"), (20, "ok")] {
        let mut plan = three(&[], &[(10, CLIENT, "put", &[7])]);
        plan.faults = vec![at(cut_ms, Action::Cut(Cut::Isolate(CLIENT)))];
        assert_eq!(run(&plan, 2 * SECOND).operations(1)[0].outcome, outcome, "cut at {cut_ms} ms");
    }
}

#[test]
fn a_replica_that_never_stored_a_value_rejoins_unless_its_disk_is_lost() {
    for (empty, outcome) in [(false, "ok"), (true, "fail")] {
        let (mut plan, node) = (three(&[], &[(10, CLIENT, "get", &[])]), NodeId(0));
        plan.faults = vec![at(1, Action::Crash(NodeId(1))), at(1, Action::Crash(node)), at(2, Action::Restart { node, empty })];
        assert_eq!(run(&plan, 2 * SECOND).operations(1)[0].outcome, outcome);
    }
}

#[test]
fn impossible_settings_and_requests_are_refused_with_the_reason() {
    for (plan, reason) in [
        (Plan::new("store", 0, 1), "needs a server"),
        (three(&[("mode", 1), ("n", 4)], &[]), "N = 4 copies"),
        (three(&[("mode", 1), ("n", 2), ("r", 3)], &[]), "R = 3 of N = 2"),
        (three(&[("mode", 1), ("w", 4)], &[]), "W = 4 of N = 3"),
        (three(&[], &[(1, CLIENT, "get", &[4])]), "4 of N = 3"),
        (three(&[], &[(1, CLIENT, "put", &[])]), "a key and a number"),
        (three(&[], &[(1, CLIENT, "put", &[u64::MAX])]), "numbers up to"),
    ] {
        let message = open(&plan).err().expect(reason).message;
        assert!(message.contains(reason), "{message}");
    }
}

/// Start, end, operation and outcome.
type Span = (u64, u64, Op, Outcome<Response>);

fn stale_reads(spans: &[Span]) -> u64 {
    let (mut history, mut reads, mut ids) = (History::new(CLIENT.0, 1), Reads::default(), vec![None; spans.len()]);
    for now in 0..10 {
        for ((start, end, op, outcome), id) in spans.iter().zip(&mut ids) {
            if now == *start {
                *id = history.invoke(CLIENT, Request { key: 0, op: *op, quorum: None, target: None }, now, EventId::NONE);
            } else if now == *end {
                history.complete(id.unwrap(), outcome.clone(), now, EventId::NONE);
            }
            reads.follow(&history);
        }
    }
    reads.stale_count()
}

#[test]
fn a_read_is_stale_only_if_its_value_was_certainly_overwritten() {
    let done = |start, end, op| (start, end, op, Outcome::Ok(Response::Done));
    let get = |values: &[u64]| (6, 9, Op::Get, Outcome::Ok(Response::Values(values.to_vec())));
    let read = |op, response| (6, 9, op, Outcome::Ok(response));
    for (first, second, read, stale) in [
        (Op::Put(1), done(3, 4, Op::Put(2)), get(&[1]), 1),
        (Op::Put(1), done(3, 4, Op::Put(2)), get(&[]), 1),
        (Op::Put(1), done(3, 4, Op::Put(2)), get(&[1, 2]), 0),
        (Op::Put(1), done(3, 4, Op::Put(1)), get(&[1]), 0),
        (Op::Put(1), done(1, 4, Op::Put(2)), get(&[1]), 0),
        (Op::Put(1), done(3, 7, Op::Put(2)), get(&[1]), 0),
        (Op::Put(1), (3, 4, Op::Put(2), Outcome::Unknown), get(&[1]), 0),
        (Op::Put(1), (3, 4, Op::Put(2), Outcome::Unknown), get(&[2]), 0),
        (Op::Put(1), done(3, 4, Op::Delete), get(&[1]), 1),
        (Op::Add(5), done(3, 4, Op::Subtract(2)), read(Op::Sum, Response::Sum(5)), 1),
        (Op::Add(5), done(3, 7, Op::Subtract(2)), read(Op::Sum, Response::Sum(5)), 0),
        (Op::Insert(1), done(3, 4, Op::Insert(2)), read(Op::Members, Response::Members(vec![2])), 1),
        (Op::Insert(1), done(3, 4, Op::Remove(1)), read(Op::Members, Response::Members(vec![])), 0),
        (Op::Assign(1, 1), done(3, 4, Op::Assign(1, 2)), read(Op::Fields, Response::Fields(vec![(1, 1)])), 1),
    ] {
        let spans = [done(0, 2, first), second, read];
        assert_eq!(stale_reads(&spans), stale, "{spans:?}");
    }
}
