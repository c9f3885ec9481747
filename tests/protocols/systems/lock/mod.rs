//! Every lock mutant violates its property, and the correct rules violate none, even under faults.

mod leases;
mod on_raft;

use crate::support::cases::case_count;
use crate::support::runs::{
    self, Planned, assert_unknown_after_a_gap, assert_violates, at, drifting, field, others, rough, run, trouble, workload,
};
use crate::support::scenarios::plan_of;
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{NodeId, Note};
use netsplit_contract::inspect::{FieldValue, NodeStatus};
use netsplit_contract::verdict::Status;
use netsplit_lock::core::rules::MUTANTS;
use netsplit_scenario::library;
use netsplit_sim::plan::{Action, ChannelPatch, ChannelRule, ClockAct, ClockPlan, Cluster, Cut, DiskAct, Plan, Selector};
use netsplit_sim::trace::{Event, NoTrace, Sink};
use netsplit_toolkit::open;

const S3: NodeId = NodeId(2);
const RESOURCE: NodeId = NodeId(5);
const C1: NodeId = NodeId(6);
const C2: NodeId = NodeId(7);

/// Five lock nodes, a resource and two clients.
fn quiet(settings: &[(&str, i64)], operations: &[Planned<'_>]) -> Plan {
    runs::quiet("lock", Cluster { servers: 6, clients: 2 }, settings, operations)
}

fn cut(nodes: &[u16]) -> Action {
    Action::Cut(Cut::Links(nodes.iter().flat_map(|node| [(C1, NodeId(*node)), (NodeId(*node), C1)]).collect()))
}

/// A busy run: four clients compete for two locks, messages are lost, delayed and duplicated, clocks run up to 1 % apart.
fn busy(settings: &[(&str, i64)], seed: u64) -> Plan {
    let mut plan = quiet(settings, &[]);
    plan.seed = seed;
    plan.cluster.clients = 4;
    plan.network.default = rough(50_000);
    plan.clocks = drifting();
    let mix = [("use", 4), ("acquire", 2), ("extend", 2), ("write", 2), ("release", 2)];
    plan.workload.generator = Some(workload(100 * MS, 900 * MS, &mix));
    plan
}

const RUNS: [&[(&str, i64)]; 3] =
    [&[("ttl_us", 2_000_000)], &[("ttl_us", 2_000_000), ("persist", 1)], &[("ttl_us", 600_000), ("attempts", 6)]];

#[test]
fn without_a_mutant_no_property_is_violated() {
    for settings in RUNS {
        let mut granted = 0;
        for seed in 0..8 {
            // Keys that lost deletions have left behind expire after the last attempt.
            let run = run(&busy(settings, seed), 50 * SECOND);
            assert_eq!(others(&*run, Status::Holds), Vec::<String>::new(), "{settings:?}, seed {seed}");
            granted += run.operations_with("ok");
        }
        assert!(granted > 300, "{settings:?}: {granted}");
    }
}

/// Crashes, pauses, partitions, delays and wall clock jumps violate no property while drift stays within the allowance.
#[test]
fn crashes_pauses_partitions_and_jumps_violate_no_property() {
    for settings in RUNS {
        for seed in 0..case_count(1, 12) {
            let mut plan = busy(settings, seed);
            plan.faults = trouble(&plan, 25 * SECOND);
            plan.faults.retain(|fault| !matches!(fault.action, Action::Clock { act: ClockAct::Rate(_), .. }));
            let run = run(&plan, 40 * SECOND);
            assert_eq!(run.violation_count(), 0, "{settings:?}, seed {seed}: {:?}", others(&*run, Status::Holds));
        }
    }
}

/// The run in which a mutant shows, and until when, milliseconds.
fn run_of(mutant: &str) -> (Plan, u64) {
    let pause = |plan: &mut Plan, from_ms, to_ms| {
        plan.faults.extend([at(from_ms, Action::Pause(C1)), at(to_ms, Action::Resume(C1))]);
    };
    match mutant {
        "release_by_resource" => {
            let operations: [Planned<'_>; 3] =
                [(100, C1, "acquire", &[1]), (500, C1, "acquire", &[2]), (2_000, C2, "acquire", &[])];
            (quiet(&[("attempts", 1)], &operations), 3_000)
        }
        "release_ignores_owner" => (quiet(&[], &[(100, C1, "acquire", &[1]), (500, C1, "release", &[2])]), 1_000),
        "stale_timer" => {
            let operations: [Planned<'_>; 4] = [
                (100, C1, "acquire", &[1]),
                (1_000, C1, "release", &[1]),
                (5_000, C1, "acquire", &[2]),
                (11_000, C2, "acquire", &[]),
            ];
            (quiet(&[], &operations), 12_000)
        }
        "timer_not_moved" => (quiet(&[], &[(100, C1, "acquire", &[]), (5_000, C1, "extend", &[])]), 11_000),
        "expired_stays" => {
            let mut plan = quiet(&[], &[(100, C1, "acquire", &[]), (60_000, C2, "acquire", &[])]);
            plan.faults = vec![at(1_000, Action::Crash(C1))];
            (plan, 61_000)
        }
        "no_elapsed" => {
            let mut plan = quiet(&[("attempts", 1)], &[(100, C1, "acquire", &[])]);
            pause(&mut plan, 103, 20_000);
            (plan, 21_000)
        }
        "no_node_timeout" => {
            let mut plan = quiet(&[], &[(100, C1, "acquire", &[])]);
            plan.faults = vec![at(0, cut(&[0, 1, 2])), at(1_000, Action::Heal(Vec::new()))];
            (plan, 2_000)
        }
        "no_release_on_failure" => {
            let mut plan = quiet(&[("attempts", 1)], &[(100, C1, "acquire", &[])]);
            plan.faults = vec![at(0, cut(&[2, 3, 4]))];
            (plan, 1_000)
        }
        "token_from_time" => {
            // The manager is asked twice within a millisecond, and both times fails at once.
            (quiet(&[], &[(100, C1, "acquire", &[1]), (100, C1, "acquire", &[2])]), 1_000)
        }
        "absolute_expiry" => {
            let mut plan = quiet(&[], &[(100, C1, "acquire", &[]), (3_000, C2, "acquire", &[])]);
            plan.clocks = vec![ClockPlan { node: C1, wall_offset_us: -8_000_000, rate_ppm: 0 }];
            (plan, 4_000)
        }
        "extend_forever" => {
            let operations: [Planned<'_>; 3] =
                [(100, C1, "acquire", &[]), (1_000, C1, "extend", &[]), (2_000, C1, "extend", &[])];
            (quiet(&[("extensions", 1)], &operations), 3_000)
        }
        "extend_after_expiry" => {
            // The answers are in flight when the lock has expired, and are waited for.
            let mut plan = quiet(&[("node_timeout_us", 500_000)], &[(100, C1, "acquire", &[]), (9_900, C1, "extend", &[])]);
            let select = Selector { kind: Some(7), ..Selector::default() };
            let set = ChannelPatch { delay_us: Some((300 * MS, 300 * MS)), ..ChannelPatch::default() };
            plan.network.rules = vec![ChannelRule { select, set }];
            (plan, 11_000)
        }
        "unfenced" => {
            let mut plan =
                quiet(&[], &[(100, C1, "use", &[500, 33]), (10_200, C2, "acquire", &[]), (11_000, C2, "write", &[34])]);
            let select = Selector { from: vec![C1], kind: Some(8), ..Selector::default() };
            let set = ChannelPatch { delay_us: Some((12 * SECOND, 12 * SECOND)), ..ChannelPatch::default() };
            plan.network.rules = vec![ChannelRule { select, set }];
            (plan, 14_000)
        }
        "no_delayed_restart" => {
            let mut plan = quiet(&[], &[(100, C1, "acquire", &[]), (2_000, C2, "acquire", &[])]);
            let restart = Action::Restart { node: S3, empty: false };
            plan.faults = vec![at(0, cut(&[3, 4])), at(1_000, Action::Crash(S3)), at(1_200, restart)];
            (plan, 3_000)
        }
        "plain_delete" => (quiet(&[("attempts", 1)], &[(100, C1, "acquire", &[]), (500, C2, "acquire", &[])]), 1_000),
        "no_drift" => {
            let mut plan = quiet(&[], &[(100, C1, "acquire", &[]), (10_020, C2, "acquire", &[])]);
            plan.clocks = (0..5).map(|n| ClockPlan { node: NodeId(n), wall_offset_us: 0, rate_ppm: 10_000 }).collect();
            (plan, 11_000)
        }
        "sequential_acquire" => (quiet(&[], &[(100, C1, "acquire", &[])]), 1_000),
        "half_quorum" => {
            let mut plan = quiet(&[("fencing", 0)], &[(100, C1, "acquire", &[]), (1_000, C2, "acquire", &[])]);
            plan.faults = vec![at(0, cut(&[2, 3, 4]))];
            (plan, 2_000)
        }
        "wall_clock_expiry" => {
            let mut plan = quiet(&[], &[(100, C1, "acquire", &[]), (2_000, C2, "acquire", &[])]);
            let jump = Action::Clock { node: S3, act: ClockAct::Jump(12_000_000) };
            plan.faults = vec![at(0, cut(&[3, 4])), at(1_000, jump)];
            (plan, 3_000)
        }
        "extend_by_minority" => {
            let mut plan = quiet(&[], &[(100, C1, "acquire", &[]), (8_000, C1, "extend", &[])]);
            plan.faults = vec![at(7_900, cut(&[2, 3, 4])), at(10_300, Action::Heal(Vec::new()))];
            (plan, 10_500)
        }
        "late_answers" => {
            // The nodes answer the first extension too late, and never hear of the second one.
            let operations: [Planned<'_>; 4] =
                [(100, C1, "acquire", &[]), (5_000, C1, "extend", &[]), (5_930, C1, "extend", &[]), (15_100, C2, "acquire", &[])];
            let mut plan = quiet(&[], &operations);
            plan.network.rules = vec![late(Vec::new(), vec![C1], 7, 950 * MS)];
            let silence = Action::Cut(Cut::Links((0..5).map(|node| (C1, NodeId(node))).collect()));
            plan.faults = vec![at(5_900, silence), at(8_000, Action::Heal(Vec::new()))];
            (plan, 16_000)
        }
        "fence_above_only" => {
            (quiet(&[], &[(100, C1, "acquire", &[]), (500, C1, "write", &[1]), (600, C1, "write", &[2])]), 1_000)
        }
        "fence_forgotten" => {
            let mut plan =
                quiet(&[], &[(100, C1, "use", &[500, 33]), (10_200, C2, "acquire", &[]), (11_000, C2, "write", &[34])]);
            let select = Selector { from: vec![C1], kind: Some(8), ..Selector::default() };
            let set = ChannelPatch { delay_us: Some((12 * SECOND, 12 * SECOND)), ..ChannelPatch::default() };
            plan.network.rules = vec![ChannelRule { select, set }];
            let restart = Action::Restart { node: RESOURCE, empty: false };
            plan.faults = vec![at(11_500, Action::Crash(RESOURCE)), at(11_600, restart)];
            (plan, 14_000)
        }
        "fixed_retry_delay" => {
            // Each is near two nodes, and far from the others.
            let mut plan = quiet(&[("attempts", 10)], &[(100, C1, "acquire", &[]), (100, C2, "acquire", &[])]);
            plan.cluster.servers = 5;
            for planned in &mut plan.workload.operations {
                planned.client.0 -= 1;
            }
            let near = |client: u16, nodes: [u16; 2]| ChannelRule {
                select: Selector {
                    from: vec![NodeId(client)],
                    to: nodes.map(NodeId).to_vec(),
                    kind: Some(0),
                    ..Selector::default()
                },
                set: ChannelPatch { delay_us: Some((MS, MS)), ..ChannelPatch::default() },
            };
            plan.network.rules = vec![near(5, [0, 1]), near(6, [2, 3])];
            (plan, 3_000)
        }
        "write_without_recheck" => {
            let mut plan = quiet(&[], &[(100, C1, "use", &[500, 33]), (10_200, C2, "acquire", &[])]);
            pause(&mut plan, 300, 12_000);
            (plan, 13_000)
        }
        other => panic!("{other} has no run"),
    }
}

#[test]
fn every_mutant_violates_its_property_with_evidence() {
    // Mutants of the consensus variant are caught by their scenarios, in tests/course/lessons/scenarios.rs.
    let elsewhere = |id: &str| library::of_mutant("lock", id).is_some_and(|scenario| scenario.id.starts_with("lock/raft-"));
    for mutant in MUTANTS.iter().filter(|mutant| !elsewhere(mutant.id)) {
        assert_violates(mutant, run_of(mutant.id), &[]);
    }
}

#[test]
fn unchecked_events_leave_the_verdicts_unknown() {
    assert_unknown_after_a_gap(&busy(RUNS[0], 1));
}

/// The figure from the Redis docs: 9,848 ms of 10 s remain after 50 ms. The fencing round subtracts its own duration.
#[test]
fn validity_is_measured_in_the_world() {
    let valid_for = |fencing: i64| {
        let settings = [("fencing", fencing), ("node_timeout_us", 100_000)];
        let mut plan = quiet(&settings, &[(100, C1, "acquire", &[])]);
        (plan.network.default.delay_us_min, plan.network.default.delay_us_max) = (25 * MS, 25 * MS);
        (plan.disk.fsync_us_min, plan.disk.fsync_us_max) = (MS, MS);
        let mut run = run(&plan, 0);
        while field(&*run, C1, "valid-for").is_none() {
            run.step(&mut NoTrace).expect("it gets the lock");
        }
        (run.now_us() / MS, field(&*run, C1, "valid-for"))
    };
    assert_eq!(valid_for(0), (150, Some(FieldValue::DurationUs(9_848 * MS))));
    assert_eq!(valid_for(1), (201, Some(FieldValue::DurationUs(9_797 * MS))));
}

/// What a failed attempt leaves is gone after the time its deletions take; at nodes that it does not reach, after the time to live.
#[test]
fn a_failed_attempt_leaves_nothing_behind() {
    let mut plan = quiet(&[("attempts", 1)], &[(100, C1, "acquire", &[])]);
    plan.faults = vec![at(0, cut(&[2, 3, 4])), at(101, cut(&[1]))];
    let stored = |until_ms: u64| {
        let run = run(&plan, until_ms * MS);
        [0, 1].map(|node| field(&*run, NodeId(node), "keys") == Some(FieldValue::Int(1)))
    };
    let reached = stored(120);
    assert!(reached[0], "it stored its token at S1");
    assert!(!stored(160)[0], "and deleted it again");
    assert!(stored(10_200).iter().all(|stored| !stored));
}

/// S2 keeps a key of a failed attempt, and never hears that it is to delete it: the key counts, not the request.
#[test]
fn a_key_that_a_lost_deletion_leaves_keeps_the_verdict_open_until_it_expires() {
    let mut plan = quiet(&[("attempts", 1)], &[(100, C1, "acquire", &[])]);
    plan.faults = vec![at(0, cut(&[2, 3, 4])), at(110, cut(&[1]))];
    let status = |until_ms: u64| {
        let verdicts = run(&plan, until_ms * MS).verdicts();
        verdicts.into_iter().find(|verdict| verdict.property == "clean-failure").expect("it is checked").status
    };
    assert_eq!([140, 1_000, 9_000, 10_200].map(status), [Status::Holds, Status::Unknown, Status::Unknown, Status::Holds]);
}

fn late(from: Vec<NodeId>, to: Vec<NodeId>, kind: u8, delay_us: u64) -> ChannelRule {
    let set = ChannelPatch { delay_us: Some((delay_us, delay_us)), ..ChannelPatch::default() };
    ChannelRule { select: Selector { from, to, kind: Some(kind), ..Selector::default() }, set }
}

/// How a node loses what it has promised: its disk, what was not yet on it, or a part of it.
#[test]
fn a_node_that_may_have_lost_its_keys_grants_no_lock() {
    let restart = |empty| Action::Restart { node: S3, empty };
    let operations: [Planned<'_>; 3] = [(100, C1, "acquire", &[]), (2_000, C2, "acquire", &[]), (12_000, C2, "acquire", &[])];
    for settings in [&[][..], &[("fencing", 0)], &[("persist", 1)], &[("persist", 1), ("fencing", 0)]] {
        let emptied = vec![at(1_000, Action::Crash(S3)), at(1_200, restart(true))];
        let twice = [emptied.clone(), vec![at(1_300, Action::Crash(S3)), at(1_400, restart(false))]].concat();
        let unsynced = vec![at(150, Action::Crash(S3)), at(1_200, restart(false))];
        let damaged = |nth| {
            let damage = Action::Disk { node: S3, act: DiskAct::Corrupt(nth) };
            vec![at(1_000, Action::Crash(S3)), at(1_100, damage), at(1_200, restart(false))]
        };
        for (what, faults, fsync_us) in [
            ("emptied", emptied, MS),
            ("twice", twice, MS),
            ("unsynced", unsynced, 200 * MS),
            ("its newest record damaged", damaged(0), MS),
            ("the one before it damaged", damaged(1), MS),
        ] {
            let mut plan = quiet(settings, &operations);
            // The client that wins S3 as well as its own two nodes has a majority.
            let links = [(C1, 3), (C1, 4), (C2, 0), (C2, 1)].map(|(client, node)| (client, NodeId(node)));
            plan.faults = vec![at(0, Action::Cut(Cut::Links(links.to_vec())))];
            plan.faults.extend(faults);
            plan.disk.lose_unsynced_ppm = 1_000_000;
            (plan.disk.fsync_us_min, plan.disk.fsync_us_max) = (fsync_us, fsync_us);
            let run = run(&plan, 13 * SECOND);
            assert_eq!(others(&*run, Status::Holds), Vec::<String>::new(), "{what}, {settings:?}");
            let away = run.node(S3).expect("a node").role.key == "lock.role.away";
            assert_eq!(away, !settings.contains(&("fencing", 0)), "{what}, {settings:?}: fences are never over");
        }
    }
}

#[test]
fn a_full_disk_confirms_nothing() {
    let operations: [Planned<'_>; 3] = [(100, C1, "acquire", &[]), (1_000, C1, "write", &[1]), (1_100, C1, "write", &[2])];
    for (nodes, granted) in [(&[0, 1, 2][..], false), (&[5], true)] {
        let mut plan = quiet(&[], &operations);
        let full =
            |at_ms, full| nodes.iter().map(move |node| at(at_ms, Action::Disk { node: NodeId(*node), act: DiskAct::Full(full) }));
        plan.faults = full(50, true).chain(full(1_050, false)).collect();
        let run = run(&plan, 9 * SECOND);
        let held = matches!(field(&*run, C1, "believes"), Some(FieldValue::Bool(true)));
        assert_eq!((held, run.operations_with("ok")), (granted, usize::from(granted)), "{nodes:?}");
        assert!(nodes.iter().all(|node| run.node(NodeId(*node)).expect("a node").status == NodeStatus::Crashed), "{nodes:?}");
        assert_eq!(others(&*run, Status::Holds), Vec::<String>::new());
    }
}

/// The newer holder's write is accepted, and is gone in a crash before it is on disk: nobody was told that it counts.
#[test]
fn a_write_that_a_crash_takes_with_it_has_had_no_effect() {
    let mut plan = quiet(&[], &[(100, C1, "use", &[500, 33]), (11_200, C2, "use", &[100, 34])]);
    plan.network.rules = vec![late(vec![C1], Vec::new(), 8, 11_800 * MS)];
    plan.disk.lose_unsynced_ppm = 1_000_000;
    (plan.disk.fsync_us_min, plan.disk.fsync_us_max) = (20 * MS, 20 * MS);
    plan.faults = vec![at(11_340, Action::Crash(RESOURCE)), at(11_400, Action::Restart { node: RESOURCE, empty: false })];
    let run = run(&plan, 14 * SECOND);
    assert_eq!(field(&*run, RESOURCE, "value"), Some(FieldValue::Int(33)));
    assert_eq!(others(&*run, Status::Holds), Vec::<String>::new());
}

/// Every message comes twice, and the copies' answers may come first.
#[test]
fn duplicate_requests_get_the_original_reply() {
    for persist in [0, 1] {
        for seed in 0..20 {
            let mut plan = quiet(&[("attempts", 1), ("persist", persist)], &[(100, C1, "acquire", &[])]);
            plan.seed = seed;
            plan.network.default = rough(0);
            plan.network.default.duplicate_ppm = 1_000_000;
            plan.network.default.reorder_ppm = 0;
            let run = run(&plan, 500 * MS);
            assert_eq!(field(&*run, C1, "believes"), Some(FieldValue::Bool(true)), "persist {persist}, seed {seed}");
        }
    }
}

/// When a client asks for locks, milliseconds.
#[derive(Default)]
struct Asked {
    now_us: u64,
    times_ms: Vec<u64>,
}

impl Sink for Asked {
    fn event(&mut self, event: &Event) {
        self.now_us = event.at_us;
    }
    fn note(&mut self, note: &Note) {
        if note.kind.key == "lock.asks" && self.now_us > 60 * MS {
            self.times_ms.push(self.now_us / MS);
        }
    }
}

#[test]
fn each_lock_has_its_own_retry_delay() {
    let operations: [Planned<'_>; 4] =
        [(50, C2, "acquire", &[]), (100, C1, "acquire", &[1]), (150, C1, "acquire", &[2]), (200, C1, "acquire", &[3])];
    let mut run = open(&quiet(&[("retry_us_max", 1_000_000), ("attempts", 2)], &operations)).expect("a plan");
    let mut asked = Asked::default();
    while run.next_due_us().is_some_and(|due| due <= 3 * SECOND) {
        run.step(&mut asked);
    }
    let times = asked.times_ms;
    assert_eq!((times.len(), &times[..3]), (6, &[100, 150, 200][..]), "{times:?}");
    let mut again = times[3..].to_vec();
    again.dedup();
    assert_eq!(again.len(), 3, "each at a time of its own: {times:?}");
}

#[test]
fn a_livelock_does_not_pass_because_the_clients_give_up() {
    let mut plan = plan_of("lock/split-vote");
    plan.settings.iter_mut().filter(|setting| setting.name == "attempts").for_each(|attempts| attempts.value = 3);
    let mut alone = plan.workload.operations[0].clone();
    alone.at_us = 4 * SECOND;
    plan.workload.operations.push(alone);
    let stopped = run(&plan, 3 * SECOND);
    assert_eq!(stopped.operations_with("fail"), 3);
    assert!(others(&*stopped, Status::Holds).concat().starts_with("no-livelock: Unknown"));
    assert_eq!(others(&*run(&plan, 5 * SECOND), Status::Holds), [""; 0]);
}
