//! Middle tiers forward deadlines, ids and rejections so that a chain behaves like one server. Also covers rejected hedges.

use crate::support::cases::case_count;
use crate::support::runs::{self, Planned, at, field, others, rough, run, trouble, workload};
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Status;
use netsplit_sim::plan::{Action, Channel, ChannelPatch, ChannelRule, ClockAct, Cluster, Cut, DiskAct, Plan, Selector};

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const S3: NodeId = NodeId(2);

/// So many tiers and two clients, on a quiet network with a delay of 2 ms.
fn quiet(tiers: u16, settings: &[(&str, i64)], operations: &[(u64, u16, &str, &[u64])]) -> Plan {
    let all = [&[("tiers", i64::from(tiers))], settings].concat();
    let operations: Vec<Planned<'_>> =
        operations.iter().map(|(at_ms, client, verb, args)| (*at_ms, client_of(tiers, *client), *verb, *args)).collect();
    runs::quiet("rpc", Cluster { servers: tiers, clients: 2 }, &all, &operations)
}

fn client_of(tiers: u16, n: u16) -> NodeId {
    NodeId(tiers + n - 1)
}

fn number(run: &dyn Run, node: NodeId, name: &str) -> u64 {
    match field(run, node, name) {
        Some(FieldValue::Int(n)) => u64::try_from(n).expect("a count"),
        None => 0,
        other => panic!("{name}: {other:?}"),
    }
}

/// All checks pass, except that recovery may not be due while a fault is active.
fn assert_holds(run: &dyn Run) {
    let told = others(run, Status::Holds).into_iter().filter(|told| told != "recovers: Unknown rpc.recovers.not-due");
    assert_eq!(told.collect::<Vec<_>>(), Vec::<String>::new());
}

/// The last tier remembers a result while the caller may retry, and not only while the tier before it may.
#[test]
fn a_tier_remembers_a_result_while_its_caller_may_retry() {
    let settings = [("timeout_us", 500_000), ("backoff", 1), ("backoff_base_us", 2_000_000), ("dedup_window_us", 0)];
    for tiers in [1, 2, 4] {
        let mut plan = quiet(tiers, &settings, &[(100, 1, "charge", &[5])]);
        let reply = vec![(S1, client_of(tiers, 1))];
        plan.faults = vec![at(104, Action::Cut(Cut::Links(reply))), at(1_000, Action::Heal(Vec::new()))];
        let run = run(&plan, 12 * SECOND);
        assert_eq!((run.operations_with("ok"), number(&*run, NodeId(tiers - 1), "value")), (1, 5), "{tiers} tiers");
        assert_holds(&*run);
    }
}

/// A cancellation stops every tier, however slow its clock is.
#[test]
fn cancellation_reaches_every_tier() {
    let settings = [("timeout_us", 500_000), ("deadline_us", 500_000), ("attempts", 1)];
    let mut plan = quiet(3, &settings, &[(100, 1, "charge", &[5, 900])]);
    plan.faults = [S1, S2, S3].map(|node| at(0, Action::Clock { node, act: ClockAct::Rate(-500_000) })).to_vec();
    let before = run(&plan, 590 * MS);
    assert_eq!([S1, S2].map(|tier| number(&*before, tier, "open")), [1, 1]);
    let after = run(&plan, 610 * MS);
    assert_eq!([S1, S2].map(|tier| number(&*after, tier, "open")), [0, 0]);
    assert_eq!(number(&*after, S3, "known"), 0, "nor does the last one work on it");
    let end = run(&plan, 5 * SECOND);
    assert_eq!(number(&*end, S3, "charges"), 0);
    assert_holds(&*end);
}

/// A tier reports an unreachable next tier before the caller times out, and the caller's breaker counts it.
#[test]
fn a_tier_reports_a_downstream_timeout_before_the_deadline() {
    let settings =
        [("timeout_us", 500_000), ("deadline_us", 2_000_000), ("breaker_percent", 50), ("breaker_least", 2), ("attempts", 1)];
    let charge: &[u64] = &[5, 2_000];
    let calls = [1_000, 2_000, 3_000, 4_000].map(|at_ms| (at_ms, 1, "charge", charge));
    let mut plan = quiet(2, &settings, &calls);
    plan.faults = vec![at(900, Action::Crash(S2))];
    let run = run(&plan, 20 * SECOND);
    let client = client_of(2, 1);
    assert_eq!((number(&*run, client, "timeouts"), number(&*run, client, "kept-back")), (0, 2));
    assert_holds(&*run);
}

/// A read that times out downstream is not reported as overload.
#[test]
fn a_downstream_timeout_is_not_throttling() {
    let mut plan = quiet(2, &[("timeout_us", 500_000), ("adaptive", 1), ("attempts", 2)], &[(100, 1, "read", &[])]);
    plan.faults = vec![at(50, Action::Crash(S2))];
    let run = run(&plan, 5 * SECOND);
    assert_eq!((field(&*run, client_of(2, 1), "rate"), run.operations_with("fail")), (None, 1));
}

/// The last tier's Retry-After reaches the client.
#[test]
fn retry_after_propagates_from_the_last_tier() {
    let settings = [("retry_after_us", 2_000_000), ("queue_capacity", 1), ("backoff", 1), ("attempts", 2)];
    let calls: [(u64, u16, &str, &[u64]); 3] = [(100, 2, "read", &[900]), (150, 2, "read", &[900]), (200, 1, "charge", &[5])];
    let run = run(&quiet(2, &settings, &calls), 208 * MS);
    assert_eq!(field(&*run, client_of(2, 1), "retries-in"), Some(FieldValue::DurationUs(2 * SECOND)));
}

/// A restarted tier forwards the retry, which joins the request in progress.
#[test]
fn a_retry_through_a_tier_that_crashed_joins_the_work() {
    let mut plan = quiet(2, &[("backoff", 0)], &[(100, 1, "charge", &[5, 1_500])]);
    plan.faults = vec![at(300, Action::Crash(S1)), at(400, Action::Restart { node: S1, empty: false })];
    let run = run(&plan, 5 * SECOND);
    assert_eq!((run.operations_with("ok"), number(&*run, S2, "charges"), number(&*run, S2, "recognised")), (1, 1, 1));
    assert_holds(&*run);
}

/// A late reply from before a restart completes no new call, even after a torn record or an empty disk.
#[test]
fn a_tier_uses_no_id_twice() {
    let (c1, c2) = (client_of(2, 1), client_of(2, 2));
    let act = |act| at(50, Action::Disk { node: S1, act });
    let torn = [act(DiskAct::Fsync(50 * MS, 50 * MS)), act(DiskAct::TornTail(1_000_000))];
    let restarts =
        [100, 120].map(|at_ms| [at(at_ms, Action::Crash(S1)), at(at_ms + 10, Action::Restart { node: S1, empty: false })]);
    let torn = [&torn[..], &restarts.concat()].concat();
    for (before, empty) in [(torn, false), (Vec::new(), true)] {
        let mut plan = quiet(2, &[], &[(300, 1, "charge", &[5]), (420, 2, "charge", &[7])]);
        let late = ChannelPatch { delay_us: Some((300 * MS, 300 * MS)), ..ChannelPatch::default() };
        let replies = Selector { from: vec![S2], to: vec![S1], ..Selector::default() };
        plan.faults = before;
        plan.faults.extend([
            at(299, Action::Channel(ChannelRule { select: replies, set: late })),
            at(320, Action::Crash(S1)),
            at(330, Action::Restart { node: S1, empty }),
            at(419, Action::Cut(Cut::Links(vec![(S1, S2)]))),
        ]);
        // Nobody has heard of the first charge, and the second was not made.
        let told = |plan: &Plan| [c1, c2].map(|client| number(&*run(plan, SECOND), client, "ok"));
        assert_eq!(told(&plan), [0, 0], "empty: {empty}");
        plan.mutants = vec!["starts_counted".to_owned()];
        assert_eq!(told(&plan), [0, 1], "empty: {empty}");
    }
}

/// An unreachable tier counts as a transient error rather than throttling (AWS SDKs since November 2026).
#[test]
fn a_downstream_timeout_costs_the_retry_tokens_of_a_timeout() {
    let tokens = |settings: &[(&str, i64)]| {
        let mut plan = quiet(2, &[&[("timeout_us", 500_000)], settings].concat(), &[(100, 1, "read", &[])]);
        plan.faults = vec![at(50, Action::Crash(S2))];
        let run = run(&plan, 601 * MS);
        assert_eq!(number(&*run, client_of(2, 1), "timeouts"), 0, "it was told");
        number(&*run, client_of(2, 1), "tokens")
    };
    assert_eq!(tokens(&[]), 486);
    assert_eq!(tokens(&[("budget_retry_all", 1)]), 495);
}

/// A tier does not forward a duplicate of an attempt it rejected, even once the next tier has room.
#[test]
fn a_request_rejected_downstream_has_no_later_effect() {
    let mut turned_away = 0;
    for seed in 0..8 {
        let mut plan = quiet(2, &[("attempts", 1), ("queue_capacity", 1), ("work_us", 30_000)], &[]);
        plan.seed = seed;
        plan.network.default = Channel { delay_us_max: 200 * MS, duplicate_ppm: 1_000_000, ..plan.network.default };
        plan.workload.generator = Some(workload(10 * MS, 100 * MS, &[("charge", 1)]));
        let run = run(&plan, 20 * SECOND);
        assert_eq!(others(&*run, Status::Holds), Vec::<String>::new(), "seed {seed}");
        turned_away += run.operations_with("fail");
    }
    assert!(turned_away > 400, "{turned_away}");
}

/// Hedges pass through all tiers, separately if they have no side effects. All checks pass with breakers, rate limits, crashes
/// and network duplicates.
#[test]
fn callers_of_every_kind_are_served_through_tiers() {
    let copies = quiet(2, &[("hedge_us", 50_000)], &[(100, 1, "read", &[200])]);
    assert_eq!(number(&*run(&copies, SECOND), S2, "arrived"), 3);
    let copies = quiet(2, &[("hedge_us", 50_000)], &[(100, 1, "charge", &[5, 200])]);
    assert_eq!(number(&*run(&copies, SECOND), S2, "arrived"), 1, "they wait with the first");
    let kinds: [&[(&str, i64)]; 3] = [
        &[("timeout_us", 300_000), ("hedge_us", 40_000), ("attempts", 4), ("work_us", 30_000), ("collapse", 1)],
        &[("timeout_us", 150_000), ("breaker_percent", 30), ("breaker_least", 5), ("breaker_rest_us", 300_000), ("adaptive", 1)],
        &[("timeout_us", 200_000), ("queue", 1), ("queue_capacity", 2), ("work_us", 30_000), ("tier_margin_us", 0)],
    ];
    for settings in kinds {
        for seed in 0..case_count(1, 8) {
            let mut plan = quiet(3, &[settings, &[("work", 2), ("max_receives", 3)]].concat(), &[]);
            (plan.seed, plan.cluster.clients, plan.network.default) = (seed, 4, rough(50_000));
            let mix = [("charge", 12), ("read", 6), ("poison", 2), ("faulty", 1)];
            plan.workload.generator = Some(workload(20 * MS, 300 * MS, &mix));
            plan.faults = trouble(&plan, 25 * SECOND);
            let run = run(&plan, 40 * SECOND);
            assert_eq!(others(&*run, Status::Holds), Vec::<String>::new(), "{settings:?}, seed {seed}");
            assert!(run.operations_with("ok") > 100, "{settings:?}, seed {seed}: {}", run.operations_with("ok"));
        }
    }
}

/// A rejected hedge says nothing about the first attempt, which is still running.
#[test]
fn a_rejected_hedge_does_not_end_the_original_attempt() {
    for attempts in [2, 3] {
        let settings = [("hedge_us", 50_000), ("attempts", attempts), ("queue_capacity", 1), ("backoff", 0)];
        let plan = quiet(1, &settings, &[(100, 2, "read", &[300]), (110, 1, "read", &[10])]);
        let run = run(&plan, SECOND);
        assert_eq!(run.operations_with("ok"), 2);
        assert_eq!([1, 2].map(|n| number(&*run, client_of(1, n), "attempts")), [attempts as u64; 2]);
        assert_holds(&*run);
    }
    // The other copies leave at once, as far as there may be any, and not after a delay each.
    let settings = [("hedge_us", 50_000), ("attempts", 3), ("queue_capacity", 1), ("backoff", 0)];
    let plan = quiet(1, &settings, &[(100, 2, "read", &[300]), (110, 1, "read", &[10])]);
    assert_eq!(number(&*run(&plan, 156 * MS), client_of(1, 2), "attempts"), 3);
}
