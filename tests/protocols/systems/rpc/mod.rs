//! Every RPC mutant violates its property, and the correct rules pass all checks under faults.

mod callers;
mod jitter;
mod metastable;
mod plot;
mod requests;
mod requests_view;
mod tiers;

use crate::support::cases::case_count;
use crate::support::runs::{
    self, Planned, assert_unknown_after_a_gap, assert_violates, at, others, rough, run, trouble, workload,
};
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Status;
use netsplit_node::Class;
use netsplit_rpc::core::rules::MUTANTS;
use netsplit_rpc::requests::load_of;
use netsplit_sim::plan::{
    Action, Channel, ChannelPatch, ChannelRule, ClockAct, Cluster, Cut, Generator, Plan, PlannedAction, Selector,
};

const S1: NodeId = NodeId(0);
const C1: NodeId = NodeId(1);
const C2: NodeId = NodeId(2);

/// One server and two clients on a quiet network with a delay of 2 ms.
fn quiet(settings: &[(&str, i64)], operations: &[Planned<'_>]) -> Plan {
    runs::quiet("rpc", Cluster { servers: 1, clients: 2 }, settings, operations)
}

fn lose_replies() -> Action {
    let select = Selector { class: Some(Class::Reply), ..Selector::default() };
    Action::Channel(ChannelRule { select, set: ChannelPatch { loss_ppm: Some(1_000_000), ..ChannelPatch::default() } })
}

/// Replies are lost up to this moment.
fn losing(mut plan: Plan, until_ms: u64) -> Plan {
    plan.faults.extend([at(50, lose_replies()), at(until_ms, Action::ResetChannels)]);
    plan
}

/// A busy run: four clients charge and read, messages are lost, late and doubled.
fn busy(settings: &[(&str, i64)], seed: u64) -> Plan {
    let mut plan = quiet(settings, &[]);
    plan.seed = seed;
    plan.cluster.clients = 4;
    plan.network.default = rough(100_000);
    let mix = [("charge", 12), ("read", 6), ("poison", 2), ("faulty", 2), ("redrive", 1)];
    plan.workload.generator = Some(workload(20 * MS, 300 * MS, &mix));
    plan
}

/// Settings: long timeouts and a bug fix; short timeouts and a full server; controlled delay; gRPC's throttle with newest first;
/// hedging and collapsing; a breaker and a rate limit; backoff by error type with Retry-After.
const RUNS: [&[(&str, i64)]; 7] = [
    &[("timeout_us", 300_000), ("work", 2), ("mended_at_us", 20_000_000), ("max_receives", 3)],
    &[("timeout_us", 60_000), ("work", 2), ("work_us", 30_000), ("queue_capacity", 3), ("attempts", 5), ("backoff", 4)],
    &[("timeout_us", 150_000), ("work", 2), ("work_us", 30_000), ("queue", 2), ("codel_target_us", 20_000)],
    &[
        ("timeout_us", 80_000),
        ("work", 1),
        ("work_us", 20_000),
        ("queue", 1),
        ("backoff", 2),
        ("budget_capacity_mtok", 10_000),
        ("budget_retry_mtok", 0),
        ("budget_timeout_mtok", 0),
        ("budget_failure_mtok", 1_000),
        ("budget_success_mtok", 100),
        ("budget_returns", 0),
        ("budget_floor_mtok", 5_000),
    ],
    &[
        ("timeout_us", 300_000),
        ("work", 2),
        ("work_us", 20_000),
        ("hedge_us", 30_000),
        ("hedge_percentile", 90),
        ("collapse", 1),
        ("attempts", 4),
    ],
    &[
        ("timeout_us", 80_000),
        ("work", 2),
        ("work_us", 20_000),
        ("queue_capacity", 3),
        ("breaker_percent", 30),
        ("breaker_least", 5),
        ("breaker_window_us", 2_000_000),
        ("breaker_rest_us", 300_000),
        ("breaker_probes", 2),
        ("adaptive", 1),
        ("hedge_us", 50_000),
    ],
    &[
        ("timeout_us", 200_000),
        ("work", 2),
        ("work_us", 30_000),
        ("queue_capacity", 2),
        ("attempts", 5),
        ("backoff", 4),
        ("backoff_base_us", 50_000),
        ("backoff_throttled_us", 300_000),
        ("retry_after_us", 400_000),
        ("budget_timeout_mtok", 14_000),
    ],
];

/// Checks that do not pass at the end, except recovery if it is too early to tell.
fn not_holding(run: &dyn Run) -> Vec<String> {
    others(run, Status::Holds).into_iter().filter(|told| !told.starts_with("recovers: Unknown rpc.recovers.not-yet ")).collect()
}

#[test]
fn without_a_mutant_no_property_is_violated() {
    for settings in RUNS {
        let mut done = 0;
        let seeds = case_count(1, 8);
        for seed in 0..seeds {
            let run = run(&busy(settings, seed), 40 * SECOND);
            assert_eq!(not_holding(&*run), Vec::<String>::new(), "{settings:?}, seed {seed}");
            done += run.operations_with("ok");
        }
        assert!(done as u64 > 1_500 * seeds / 8, "{settings:?}: {done}");
    }
}

#[test]
fn recovery_is_not_required_during_a_fault() {
    let mut plan = busy(RUNS[0], 1);
    plan.faults = vec![PlannedAction { at_us: 2 * SECOND, action: Action::Pause(NodeId(0)) }];
    let told = |until_us| {
        let verdicts = run(&plan, until_us).verdicts();
        let recovers = verdicts.into_iter().find(|verdict| verdict.property == "recovers").expect("it is checked");
        (recovers.status, recovers.note.kind.key)
    };
    assert_eq!(told(SECOND), (Status::Holds, "rpc.recovers.holds"));
    assert_eq!(told(4 * SECOND), (Status::Unknown, "rpc.recovers.not-due"));
}

#[test]
fn a_very_long_idle_period_costs_no_time_or_memory() {
    let late_ms = 9_000_000_000_000;
    let run = run(&quiet(&[], &[(100, C1, "charge", &[1]), (late_ms, C1, "charge", &[1])]), late_ms * MS + SECOND);
    assert_eq!((run.operations_with("ok"), others(&*run, Status::Holds)), (2, Vec::<String>::new()));
}

#[test]
fn crashes_pauses_partitions_and_late_messages_violate_no_property() {
    for settings in RUNS {
        for seed in 0..case_count(1, 12) {
            let mut plan = busy(settings, seed);
            plan.faults = trouble(&plan, 25 * SECOND);
            let run = run(&plan, 40 * SECOND);
            assert_eq!(not_holding(&*run), Vec::<String>::new(), "{settings:?}, seed {seed}");
        }
    }
}

/// A duplicate of a rejected attempt arrives once the queue has room, after the call was reported as failed.
#[test]
fn a_late_duplicate_of_a_rejected_request_has_no_effect() {
    let mut turned_away = 0;
    for seed in 0..8 {
        let mut plan = quiet(&[("attempts", 1), ("queue_capacity", 1), ("work_us", 30_000)], &[]);
        plan.seed = seed;
        plan.network.default = Channel { delay_us_max: 200 * MS, duplicate_ppm: 1_000_000, ..plan.network.default };
        let mix = vec![("charge".into(), 1)];
        plan.workload.generator = Some(Generator {
            start_us: 50 * MS,
            end_us: 10 * SECOND,
            every_us_min: 10 * MS,
            every_us_max: 100 * MS,
            keys: 2,
            mix,
        });
        let run = run(&plan, 20 * SECOND);
        assert_eq!(others(&*run, Status::Holds), Vec::<String>::new(), "seed {seed}");
        turned_away += run.operations_with("fail");
    }
    assert!(turned_away > 400, "{turned_away}");
}

/// Client 2's charge is duplicated while S1 is full, and the copies arrive at different times.
fn doubled(seed: u64) -> Plan {
    let calls: [Planned<'_>; 3] = [(100, C1, "read", &[450]), (110, C1, "read", &[450]), (150, C2, "charge", &[5])];
    let mut plan = quiet(&[("attempts", 1), ("queue_capacity", 1)], &calls);
    plan.seed = seed;
    let select = Selector { class: Some(Class::Request), ..Selector::default() };
    let delay_us = Some((2 * MS, 900 * MS));
    let set = ChannelPatch { duplicate_ppm: Some(1_000_000), delay_us, ..ChannelPatch::default() };
    plan.faults = vec![at(140, Action::Channel(ChannelRule { select, set })), at(160, Action::ResetChannels)];
    plan
}

/// A seed with which the charge is rejected and its duplicate finds room.
fn seed_with_a_late_copy() -> u64 {
    let is_late = |seed: &u64| {
        let mut plan = doubled(*seed);
        plan.mutants = vec!["takes_late_copies".to_owned()];
        let run = run(&plan, 2 * SECOND);
        run.operations_with("fail") == 1 && runs::field(&*run, S1, "charges") == Some(FieldValue::Int(1))
    };
    (0..100).find(is_late).expect("a late copy")
}

/// Rejections live in memory, so a duplicate that outlives a crash is executed. That breaks no rule, and the verdict is unknown.
#[test]
fn a_duplicate_that_outlives_a_crash_leaves_the_effect_of_a_failure_unknown() {
    let mut done_after_all = 0;
    for seed in 0..20 {
        let mut plan = doubled(seed);
        plan.faults.extend([at(600, Action::Crash(S1)), at(610, Action::Restart { node: S1, empty: false })]);
        let run = run(&plan, 2 * SECOND);
        let charged = runs::field(&*run, S1, "charges") == Some(FieldValue::Int(1));
        let done = charged && run.operations_with("fail") == 2;
        let verdicts = run.verdicts().into_iter().filter(|verdict| verdict.status != Status::Holds);
        let open: Vec<&str> = verdicts.map(|verdict| verdict.property).collect();
        assert_eq!(open, if done { vec!["fail-means-none"] } else { Vec::new() }, "seed {seed}");
        assert_eq!(run.violation_count(), 0, "seed {seed}");
        done_after_all += u32::from(done);
    }
    assert!(done_after_all > 2, "{done_after_all}");
}

/// The slowdown follows the server's clock. Its seconds never count as bad, however skewed that clock is.
#[test]
fn seconds_of_the_trigger_are_those_of_the_servers_clock() {
    let settings = [("trigger_at_us", 10_000_000), ("trigger_for_us", 2_000_000), ("trigger_factor", 8)];
    let mut plan = quiet(&settings, &[(100, C1, "read", &[]), (29_900, C1, "read", &[])]);
    plan.faults = vec![at(0, Action::Clock { node: S1, act: ClockAct::Rate(-500_000) })];
    let run = run(&plan, 30 * SECOND);
    let troubled: Vec<u64> =
        load_of(&*run).iter().filter(|second| second.trouble && second.n > 0).map(|second| second.n).collect();
    assert_eq!(troubled, (20..24).collect::<Vec<_>>());
}

/// A second without calls does not interrupt a streak of bad seconds.
#[test]
fn idle_seconds_do_not_count_as_recovery() {
    let calls: Vec<(u64, NodeId, &str, &[u64])> = (0..12).map(|n| (100 + 2_000 * n, C1, "read", &[][..])).collect();
    let mut plan = quiet(&[("recovery_us", 5_000_000), ("attempts", 1), ("work_us", 2_000_000)], &calls);
    plan.mutants = vec!["ignores_deadline".to_owned(), "no_cancel".to_owned()];
    let run = run(&plan, 30 * SECOND);
    let recovers = run.verdicts().into_iter().find(|verdict| verdict.property == "recovers");
    assert_eq!(recovers.map(|verdict| verdict.status), Some(Status::Violated));
}

/// A failing request blocks others only up to the delivery limit. It survives a crash and runs exactly once when redriven after
/// the bug fix.
#[test]
fn a_dead_letter_unblocks_the_queue_and_can_be_redriven() {
    let calls: [Planned<'_>; 5] = [
        (100, C1, "faulty", &[5]),
        (101, C2, "charge", &[1]),
        (1_000, C2, "redrive", &[]),
        (2_500, C2, "redrive", &[]),
        (2_600, C2, "redrive", &[]),
    ];
    let mut plan = quiet(&[("max_receives", 4), ("mended_at_us", 2_000_000), ("attempts", 1), ("work_us", 20_000)], &calls);
    let fails = |run: &dyn Run| runs::field(run, S1, "failed");
    let early = run(&plan, 500 * MS);
    assert_eq!((early.operations_with("ok"), early.operations_with("unknown")), (1, 1), "the other one waited for 4 deliveries");
    assert_eq!((fails(&*early), runs::field(&*early, S1, "set-aside")), (Some(FieldValue::Int(4)), Some(FieldValue::Int(1))));
    plan.faults = vec![at(1_500, Action::Crash(S1)), at(1_600, Action::Restart { node: S1, empty: false })];
    let late = run(&plan, 4 * SECOND);
    assert_eq!(others(&*late, Status::Holds), Vec::<String>::new());
    assert_eq!(runs::field(&*late, S1, "value"), Some(FieldValue::Int(6)), "charged once after the bug fix");
    assert_eq!(runs::field(&*late, S1, "set-aside"), None);
}

/// A redriven request that is pushed out of the queue returns to the dead-letter queue.
#[test]
fn a_redriven_request_survives_a_full_queue() {
    let calls: [Planned<'_>; 5] = [
        (100, C1, "faulty", &[5]),
        (1_000, C2, "read", &[800]),
        (1_100, C2, "redrive", &[]),
        (1_200, C1, "read", &[]),
        (3_000, C2, "redrive", &[]),
    ];
    let settings = [
        ("queue", 1),
        ("queue_capacity", 1),
        ("max_receives", 1),
        ("mended_at_us", 500_000),
        ("attempts", 1),
        ("work_us", 300_000),
    ];
    let plan = quiet(&settings, &calls);
    let between = run(&plan, 2_900 * MS);
    assert_eq!(runs::field(&*between, S1, "set-aside"), Some(FieldValue::Int(1)));
    let late = run(&plan, 5 * SECOND);
    assert_eq!(others(&*late, Status::Holds), Vec::<String>::new());
    assert_eq!(runs::field(&*late, S1, "value"), Some(FieldValue::Int(5)));
}

/// A chain of tiers of which the last one is full when a client charges, without a retry budget.
fn crowded_tiers(tiers: i64, settings: &[(&str, i64)]) -> Plan {
    let own = [("tiers", tiers), ("backoff", 0), ("queue_capacity", 1), ("timeout_us", 10_000_000)];
    let no_budget: &[(&str, i64)] =
        if settings.iter().any(|(name, _)| name.starts_with("budget")) { &[] } else { &[("budget_capacity_mtok", 0)] };
    let servers = tiers as u16;
    let (c1, c2) = (NodeId(servers), NodeId(servers + 1));
    let calls: [Planned<'_>; 3] = [(100, c1, "read", &[5_000]), (200, c1, "read", &[5_000]), (300, c2, "charge", &[5])];
    runs::quiet("rpc", Cluster { servers, clients: 2 }, &[&own, settings, no_budget].concat(), &calls)
}

/// Attempts at the last tier multiply with each tier that retries; not if only the caller does, and hardly with a budget.
#[test]
fn retries_at_every_tier_multiply() {
    let came = |tiers: i64, settings: &[(&str, i64)], mutants: &[&str]| {
        let mut plan = crowded_tiers(tiers, settings);
        plan.mutants = mutants.iter().map(|id| (*id).to_owned()).collect();
        let run = run(&plan, 4 * SECOND);
        assert_eq!(run.operations_with("fail"), 1, "it is certain that nothing was done");
        match runs::field(&*run, NodeId(tiers as u16 - 1), "arrived") {
            Some(FieldValue::Int(came)) => came - 2,
            other => panic!("{other:?}"),
        }
    };
    let each: &[&str] = &["retry_at_every_tier"];
    let powers = [(1, 3), (2, 3), (3, 3), (5, 3), (3, 4)].map(|(tiers, attempts)| came(tiers, &[("attempts", attempts)], each));
    assert_eq!(powers, [3, 9, 27, 243, 64]);
    assert_eq!([1, 3, 5].map(|tiers| came(tiers, &[("attempts", 3)], &[])), [3; 3]);
    let budget = [("attempts", 4), ("budget_capacity_mtok", 14_000)];
    assert!(came(3, &budget, each) <= 9, "each tier has two retries at 5 tokens");
}

/// A charge goes through all tiers and is done once, also if replies are lost and tiers crash.
#[test]
fn a_charge_behind_tiers_is_done_once() {
    let settings = [("tiers", 3), ("timeout_us", 300_000), ("work", 2), ("max_receives", 3), ("mended_at_us", 9_000_000)];
    for seed in 0..12 {
        let mut plan = busy(&settings, seed);
        plan.cluster.servers = 3;
        plan.faults = trouble(&plan, 25 * SECOND);
        let run = run(&plan, 40 * SECOND);
        assert_eq!(others(&*run, Status::Holds), Vec::<String>::new(), "seed {seed}");
        assert!(run.operations_with("ok") > 100, "seed {seed}");
    }
}

/// A late duplicate effect is detected no matter how many calls came in between.
#[test]
fn a_duplicate_effect_is_detected_after_any_number_of_calls() {
    let mut plan = quiet(&[("work_us", 10), ("timeout_us", 100_000), ("attempts", 2), ("backoff", 0)], &[]);
    plan.mutants = vec!["no_key".to_owned()];
    let (mix, every_us) = (vec![("charge".into(), 1)], 500);
    plan.workload.generator =
        Some(Generator { start_us: 10 * MS, end_us: 4 * SECOND, every_us_min: every_us, every_us_max: every_us, keys: 1, mix });
    let late = ChannelPatch { reorder_ppm: Some(1_000_000), delay_us: Some((3 * SECOND, 3 * SECOND)), ..ChannelPatch::default() };
    let select = Selector { class: Some(Class::Request), ..Selector::default() };
    plan.faults = vec![at(5, Action::Channel(ChannelRule { select, set: late })), at(11, Action::ResetChannels)];
    let run = run(&plan, 5 * SECOND);
    assert!(run.operation_count() > 8_000);
    let once = run.verdicts().into_iter().find(|verdict| verdict.property == "effect-once").expect("it is checked");
    assert!(
        once.status == Status::Violated && once.evidence.is_some_and(|evidence| evidence.at_us > 3 * SECOND),
        "{:?}",
        once.note
    );
}
/// A breaker that opens after two failures, and stays open for 300 ms.
const BREAKER: [(&str, i64); 6] = [
    ("timeout_us", 40_000),
    ("attempts", 1),
    ("breaker_percent", 50),
    ("breaker_least", 2),
    ("breaker_rest_us", 300_000),
    ("backoff", 0),
];

/// The run in which a mutant shows, and until when, milliseconds.
fn run_of(mutant: &str) -> (Plan, u64) {
    let down = |mut plan: Plan| {
        plan.faults.push(at(50, Action::Crash(S1)));
        plan
    };
    let charge: &[Planned<'_>] = &[(100, C1, "charge", &[5])];
    match mutant {
        "retries_for_attempts" => (down(quiet(&[], charge)), 5_000),
        "zero_is_silence" => (quiet(&[], &[(100, C1, "read", &[])]), 1_000),
        "no_key" | "key_per_attempt" => (losing(quiet(&[], charge), 500), 3_000),
        "no_cancel" => {
            // The server works on when the client has long given up.
            (quiet(&[("timeout_us", 100_000), ("attempts", 1)], &[(100, C1, "charge", &[5, 300])]), 1_000)
        }
        "late_reply_ignored" => (quiet(&[("timeout_us", 100_000), ("backoff", 0)], &[(100, C1, "read", &[150])]), 1_000),
        "no_jitter" => (down(quiet(&[], charge)), 5_000),
        "no_cap" => (down(quiet(&[("backoff", 1), ("backoff_cap_us", 75_000)], charge)), 5_000),
        "no_deadline" => (down(quiet(&[("deadline_us", 1_500_000)], charge)), 5_000),
        "deadline_restarted" => (down(quiet(&[("deadline_us", 1_500_000)], charge)), 5_000),
        "no_budget" => (down(quiet(&[("budget_capacity_mtok", 14_000)], charge)), 5_000),
        "budget_per_call" => {
            let calls: [Planned<'_>; 2] = [(100, C1, "charge", &[5]), (200, C1, "charge", &[6])];
            (down(quiet(&[("budget_capacity_mtok", 20_000)], &calls)), 5_000)
        }
        "retry_everything" => (quiet(&[], &[(100, C1, "poison", &[])]), 2_000),
        "silence_is_failure" => (losing(quiet(&[("attempts", 1)], charge), 500), 3_000),
        "dedup_apart" => {
            let mut plan = losing(quiet(&[], charge), 500);
            (plan.disk.fsync_us_min, plan.disk.fsync_us_max) = (100 * MS, 100 * MS);
            plan.faults.extend([at(250, Action::Crash(S1)), at(400, Action::Restart { node: S1, empty: false })]);
            (plan, 3_000)
        }
        "dedup_forgotten" => {
            let mut plan = losing(quiet(&[], charge), 500);
            plan.faults.extend([at(250, Action::Crash(S1)), at(400, Action::Restart { node: S1, empty: false })]);
            (plan, 3_000)
        }
        "no_in_progress" => {
            let slow = quiet(&[("timeout_us", 100_000), ("backoff", 0)], &[(100, C1, "charge", &[5, 120])]);
            (losing(slow, 500), 1_000)
        }
        "fixed_window" => (losing(quiet(&[("dedup_window_us", 500_000)], charge), 500), 3_000),
        "result_anew" => {
            let calls: [Planned<'_>; 2] = [(100, C1, "charge", &[5]), (200, C2, "charge", &[6])];
            (losing(quiet(&[], &calls), 150), 3_000)
        }
        "first_come" => {
            let calls: [Planned<'_>; 2] = [(100, C1, "charge", &[5]), (200, C1, "charge", &[6])];
            (losing(quiet(&[], &calls), 150), 3_000)
        }
        "hedges_free" => {
            let calls: [Planned<'_>; 2] = [(100, C1, "read", &[300]), (500, C1, "read", &[300])];
            let budget = [("budget_capacity_mtok", 14_000), ("budget_returns", 0), ("budget_success_mtok", 0)];
            (quiet(&[&budget[..], &[("hedge_us", 100_000)]].concat(), &calls), 2_000)
        }
        "half_open_floods" => {
            let calls: Vec<Planned<'_>> = (0..60).map(|n| (100 + 15 * n, C1, "read", &[][..])).collect();
            (down(quiet(&BREAKER, &calls)), 2_000)
        }
        "never_half_opens" => {
            let calls: Vec<Planned<'_>> = (0..60).map(|n| (100 + 15 * n, C1, "read", &[][..])).collect();
            (down(quiet(&BREAKER, &calls)), 2_000)
        }
        "joins_stale" => {
            // The answer to the first read is from before the charge, and comes after it.
            let calls: [Planned<'_>; 3] = [(100, C1, "read", &[10]), (101, C1, "charge", &[5, 5]), (130, C1, "read", &[10])];
            let mut plan = quiet(&[("collapse", 1)], &calls);
            let (select, late) = (Selector { class: Some(Class::Reply), ..Selector::default() }, Some((60 * MS, 60 * MS)));
            let set = ChannelPatch { delay_us: late, ..ChannelPatch::default() };
            let overtakes = ChannelPatch { reorder_ppm: Some(1_000_000), reorder_us_max: Some(MS), ..ChannelPatch::default() };
            plan.faults = vec![
                at(111, Action::Channel(ChannelRule { select: select.clone(), set })),
                at(114, Action::ResetChannels),
                at(114, Action::Channel(ChannelRule { select, set: overtakes })),
            ];
            (plan, 2_000)
        }
        "payload_ignored" => {
            let calls: [Planned<'_>; 2] = [(100, C1, "charge", &[5]), (200, C1, "reuse", &[7, 1])];
            (quiet(&[], &calls), 2_000)
        }
        "ignores_deadline" => {
            let calls: [Planned<'_>; 2] = [(100, C1, "charge", &[5, 500]), (101, C2, "charge", &[6])];
            (quiet(&[("timeout_us", 100_000), ("attempts", 1)], &calls), 2_000)
        }
        "takes_late_copies" => (doubled(seed_with_a_late_copy()), 2_000),
        "retries_held_only" => {
            let mut plan = quiet(&[("adaptive", 1), ("queue_capacity", 2), ("work_us", 20_000)], &[]);
            plan.workload.generator = Some(workload(5 * MS, 15 * MS, &[("read", 1)]));
            (plan, 5_000)
        }
        "retry_at_every_tier" => (crowded_tiers(3, &[("attempts", 3)]), 2_000),
        "deadline_per_hop" => {
            let settings = [
                ("tiers", 2),
                ("timeout_us", 600_000),
                ("deadline_us", 1_000_000),
                ("attempts", 2),
                ("backoff", 1),
                ("backoff_base_us", 20_000),
            ];
            // The first attempt is lost, the second waits behind a read, and nobody hears that its caller has given up.
            let calls: [Planned<'_>; 2] = [(100, C2, "charge", &[5]), (690, NodeId(3), "read", &[500])];
            let mut plan = runs::quiet("rpc", Cluster { servers: 2, clients: 2 }, &settings, &calls);
            plan.faults = vec![
                at(50, Action::Cut(Cut::Links(vec![(S1, C1)]))),
                at(650, Action::Heal(Vec::new())),
                at(800, Action::Cut(Cut::Links(vec![(C2, S1)]))),
            ];
            (plan, 2_000)
        }
        "starts_counted" => {
            let calls: [Planned<'_>; 2] = [(100, C2, "charge", &[5]), (200, NodeId(3), "charge", &[7])];
            let mut plan = runs::quiet("rpc", Cluster { servers: 2, clients: 2 }, &[("tiers", 2)], &calls);
            let late = ChannelPatch { delay_us: Some((300 * MS, 300 * MS)), ..ChannelPatch::default() };
            let replies = Selector { from: vec![C1], to: vec![S1], ..Selector::default() };
            plan.faults = vec![
                at(90, Action::Channel(ChannelRule { select: replies, set: late })),
                at(120, Action::Crash(S1)),
                at(130, Action::Restart { node: S1, empty: true }),
                at(190, Action::Cut(Cut::Links(vec![(S1, C1)]))),
                at(1_000, Action::Heal(Vec::new())),
            ];
            (plan, 3_000)
        }
        "no_dead_letters" => (quiet(&[("max_receives", 3)], &[(100, C1, "faulty", &[5])]), 1_000),
        other => panic!("{other} has no run"),
    }
}

#[test]
fn every_mutant_violates_its_property_with_evidence() {
    for mutant in MUTANTS {
        let with: &[&str] = if mutant.id == "ignores_deadline" { &["no_cancel"] } else { &[] };
        assert_violates(mutant, run_of(mutant.id), with);
    }
}

#[test]
fn unchecked_events_leave_the_verdicts_unknown() {
    assert_unknown_after_a_gap(&busy(RUNS[0], 1));
}

#[test]
fn only_a_link_that_can_explain_failed_calls_suspends_the_check_of_recovery() {
    let calls: Vec<(u64, NodeId, &str, &[u64])> = (0..12).map(|n| (100 + 2_000 * n, C1, "read", &[][..])).collect();
    let mut dead = quiet(&[("recovery_us", 5_000_000), ("attempts", 1), ("work_us", 2_000_000)], &calls);
    dead.mutants = vec!["ignores_deadline".to_owned(), "no_cancel".to_owned()];
    let delay = |us| ChannelPatch { delay_us: Some((us, us)), ..ChannelPatch::default() };
    let loss = |ppm| ChannelPatch { loss_ppm: Some(ppm), ..ChannelPatch::default() };
    for (kind, set, expected) in [
        (None, delay(MS), Status::Violated),
        (None, delay(20 * MS), Status::Violated),
        (None, loss(0), Status::Violated),
        (None, delay(2 * SECOND), Status::Unknown),
        (None, loss(500_000), Status::Unknown),
        (Some(0), loss(1_000_000), Status::Unknown),
    ] {
        let mut plan = dead.clone();
        plan.network.rules.push(ChannelRule { select: Selector { from: vec![C1], kind, ..Selector::default() }, set });
        let recovers = run(&plan, 30 * SECOND).verdicts().into_iter().find(|verdict| verdict.property == "recovers");
        assert_eq!(recovers.map(|verdict| verdict.status), Some(expected), "{:?}", plan.network.rules);
    }
}
