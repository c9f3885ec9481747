//! Empty disks, damaged records and duplicated requests in Raft, clocks, locks and RPC. No checker forgets what a node forgets,
//! no node serves from a damaged disk, and no client is told that a request failed while its duplicate takes effect.

use crate::support::runs::{Planned, at, others, quiet, run, verdict_of};
use netsplit_base::NodeId;
use netsplit_base::time::MS;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::verdict::Status;
use netsplit_sim::plan::{
    Action, ChannelPatch, ChannelRule, ClockPlan, Cluster, Cut, DiskAct, MessageAct, Plan, PlannedAction, Selector,
};
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit::corrections::as_of;
use netsplit_toolkit::open;

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);

/// The node crashes, and is back 10 ms later.
fn restart(at_ms: u64, node: NodeId, empty: bool) -> Vec<PlannedAction> {
    vec![at(at_ms, Action::Crash(node)), at(at_ms + 10, Action::Restart { node, empty })]
}

/// The same, with its newest record damaged.
fn damage(at_ms: u64, node: NodeId) -> Vec<PlannedAction> {
    [restart(at_ms, node, false), vec![at(at_ms + 5, Action::Disk { node, act: DiskAct::Corrupt(0) })]].concat()
}

fn delay(from: NodeId, to: NodeId, delay_ms: u64) -> Action {
    let set = ChannelPatch { delay_us: Some((delay_ms * MS, delay_ms * MS)), ..ChannelPatch::default() };
    Action::Channel(ChannelRule { select: Selector { from: vec![from], to: vec![to], ..Selector::default() }, set })
}

/// Duplicates the one message that is in flight on a link at `at_ms`, and delays the original.
fn duplicate(plan: &mut Plan, at_ms: u64, link: (NodeId, NodeId), delay_ms: u64) {
    let messages = run(plan, at_ms * MS).messages();
    let message = messages.iter().find(|message| (message.from, message.to) == link).expect("a message in flight").id;
    let acts = [MessageAct::Duplicate, MessageAct::Delay(delay_ms * MS)];
    plan.faults.extend(acts.map(|act| at(at_ms, Action::Message { message, act })));
}

#[test]
fn a_raft_server_that_loses_its_term_with_its_disk_does_not_pass() {
    for (empty, status) in [(false, Status::Holds), (true, Status::Unknown)] {
        let mut plan = quiet("raft", Cluster { servers: 3, clients: 0 }, &[], &[]);
        plan.faults = restart(2_000, S2, empty);
        assert_eq!(verdict_of(&*run(&plan, 3_000 * MS), "monotonic-term").status, status);
    }
}

#[test]
fn the_order_of_timestamps_passes_after_a_restart_only_with_a_condition() {
    let mut plan = quiet("clock", Cluster { servers: 2, clients: 1 }, &[], &[(100, NodeId(2), "event", &[])]);
    plan.faults = restart(200, S1, false);
    for property in ["exact-order", "clock-condition"] {
        let keys = [150, 300].map(|until_ms| verdict_of(&*run(&plan, until_ms * MS), property).note.kind.key);
        assert_eq!(keys, [format!("clock.{property}.holds"), format!("clock.{property}.holds-restarted")]);
    }
}

#[test]
fn a_process_whose_name_is_damaged_takes_no_old_one() {
    let event = |at_ms| (at_ms, NodeId(1), "event", &[][..]);
    let mut plan = quiet("clock", Cluster { servers: 1, clients: 1 }, &[], &[event(150), event(350)]);
    plan.faults = [restart(100, S1, false), restart(200, S1, true), damage(300, S1)].concat();
    assert_eq!(others(&*run(&plan, 500 * MS), Status::Holds), Vec::<String>::new());
    assert_eq!(verdict_of(&*run(&as_of(plan, 3), 500 * MS), "unique-dots").status, Status::Violated);
}

#[test]
fn a_replica_with_a_damaged_record_stays_down() {
    let mut plan = quiet("clock", Cluster { servers: 1, clients: 1 }, &[("versions", 1)], &[(100, NodeId(1), "put", &[7])]);
    plan.faults = damage(200, S1);
    let now = run(&plan, 300 * MS);
    assert_eq!((now.status(S1), verdict_of(&*now, "siblings").status), (Some(NodeStatus::Crashed), Status::Holds));
    assert_eq!(verdict_of(&*run(&as_of(plan, 3), 300 * MS), "siblings").status, Status::Unknown, "version 3 lost the value");
}

const RESOURCE: NodeId = NodeId(3);
const OLD: NodeId = NodeId(4);
const NEW: NodeId = NodeId(5);

/// One holder writes at 200 ms. Its lock expires, and the next holder writes at 1.6 s.
fn two_holders() -> Plan {
    let operations: [Planned<'_>; 4] =
        [(100, OLD, "acquire", &[]), (200, OLD, "write", &[1]), (1_500, NEW, "acquire", &[]), (1_600, NEW, "write", &[2])];
    quiet("lock", Cluster { servers: 4, clients: 2 }, &[("ttl_us", 1_000_000), ("deadline_us", 5_000_000)], &operations)
}

/// The same, but the first write arrives at 2.2 s, after these faults.
fn late_write(faults: Vec<PlannedAction>) -> Plan {
    Plan { faults: [vec![at(150, delay(OLD, RESOURCE, 2_000))], faults].concat(), ..two_holders() }
}

#[test]
fn an_old_write_that_an_emptied_resource_accepts_is_a_violation() {
    for (empty, status) in [(false, Status::Holds), (true, Status::Violated)] {
        let run = run(&late_write(restart(1_800, RESOURCE, empty)), 3_000 * MS);
        assert_eq!(verdict_of(&*run, "exclusion-by-effect").status, status);
    }
}

#[test]
fn an_old_write_that_reaches_the_disk_during_a_crash_is_a_violation() {
    for (lose_unsynced_ppm, status) in [(1_000_000, Status::Holds), (0, Status::Violated)] {
        let mut plan = late_write(restart(2_210, RESOURCE, false));
        plan.mutants = vec!["unfenced".to_owned()];
        plan.faults.push(at(2_000, Action::Disk { node: RESOURCE, act: DiskAct::Fsync(50 * MS, 50 * MS) }));
        plan.disk.lose_unsynced_ppm = lose_unsynced_ppm;
        assert_eq!(verdict_of(&*run(&plan, 3_000 * MS), "exclusion-by-effect").status, status);
    }
}

#[test]
fn a_resource_with_a_damaged_record_stays_down() {
    let plan = late_write(damage(1_800, RESOURCE));
    let now = run(&plan, 3_000 * MS);
    assert_eq!((now.status(RESOURCE), now.violation_count()), (Some(NodeStatus::Crashed), 0));
    assert_eq!(verdict_of(&*run(&as_of(plan, 3), 3_000 * MS), "exclusion-by-effect").status, Status::Violated);
}

#[test]
fn a_write_that_took_effect_does_not_fail_because_of_its_duplicate() {
    for faults in [Vec::new(), restart(1_800, RESOURCE, false)] {
        // The acknowledgment of the first copy is lost, and the second copy arrives after the next holder's write.
        let mut plan = Plan { faults, ..two_holders() };
        plan.faults.extend([at(150, Action::Cut(Cut::Links(vec![(RESOURCE, OLD)]))), at(1_000, Action::Heal(Vec::new()))]);
        duplicate(&mut plan, 201, (OLD, RESOURCE), 2_000);
        let outcomes = |plan: &Plan| ["fail", "unknown"].map(|outcome| run(plan, 6_000 * MS).operations_with(outcome));
        assert_eq!((outcomes(&plan), outcomes(&as_of(plan.clone(), 3))), ([0, 1], [1, 0]));
    }
}

/// The client derives the start of its lease from the expiry time, so its own figures always agree.
#[test]
fn a_lease_that_is_too_long_is_a_violation_before_its_first_renewal() {
    let mut plan = quiet("lock", Cluster { servers: 4, clients: 1 }, &[("raft", 1)], &[(1_000, OLD, "acquire", &[])]);
    assert_eq!(verdict_of(&*run(&plan, 1_500 * MS), "valid-grant").note.kind.key, "lock.valid-grant.holds-lease");
    plan.mutants = vec!["no_elapsed".to_owned()];
    assert_eq!(verdict_of(&*run(&plan, 1_500 * MS), "valid-grant").status, Status::Violated);
}

const CALLER: NodeId = NodeId(1);

fn one_server(operations: &[Planned<'_>], faults: Vec<PlannedAction>) -> Plan {
    Plan { faults, ..quiet("rpc", Cluster { servers: 1, clients: 1 }, &[], operations) }
}

#[test]
fn a_read_that_misses_a_charge_lost_with_the_disk_is_a_violation() {
    let plan = one_server(&[(100, CALLER, "charge", &[5]), (400, CALLER, "read", &[])], restart(200, S1, true));
    let statuses = [150, 300, 500].map(|until_ms| verdict_of(&*run(&plan, until_ms * MS), "reads-own-writes").status);
    assert_eq!(statuses, [Status::Holds, Status::Unknown, Status::Violated]);
}

/// The reply to the first attempt is lost.
fn retried_charge(faults: Vec<PlannedAction>) -> Plan {
    let lost = vec![at(50, Action::Cut(Cut::Links(vec![(S1, CALLER)]))), at(500, Action::Heal(Vec::new()))];
    one_server(&[(100, CALLER, "charge", &[5])], [lost, faults].concat())
}

#[test]
fn a_server_with_a_damaged_record_does_not_charge_again() {
    let plan = retried_charge(damage(200, S1));
    let now = run(&plan, 3_000 * MS);
    assert_eq!((now.status(S1), now.violation_count()), (Some(NodeStatus::Crashed), 0));
    assert_eq!(verdict_of(&*run(&as_of(plan, 4), 3_000 * MS), "effect-once").status, Status::Violated);
}

#[test]
fn a_second_charge_counts_if_it_reaches_an_emptied_disk_during_a_crash() {
    let slow_disk = at(300, Action::Disk { node: S1, act: DiskAct::Fsync(10_000 * MS, 10_000 * MS) });
    let mut plan = retried_charge([restart(200, S1, true), vec![slow_disk], restart(8_000, S1, false)].concat());
    plan.disk.lose_unsynced_ppm = 0;
    let statuses = [7_000, 9_000].map(|until_ms| verdict_of(&*run(&plan, until_ms * MS), "effect-once").status);
    assert_eq!(statuses, [Status::Holds, Status::Violated]);
}

#[test]
fn a_charge_cannot_take_the_id_of_a_dead_letter() {
    let plan = one_server(&[(100, CALLER, "faulty", &[5]), (1_000, CALLER, "reuse", &[7, 1])], Vec::new());
    let outcome = |plan: &Plan| run(plan, 2_000 * MS).operations(1)[0].outcome;
    assert_eq!((outcome(&plan), outcome(&as_of(plan.clone(), 4))), ("fail", "ok"));
}

const BEHIND_TIERS: NodeId = NodeId(2);

fn two_tiers(settings: &[(&str, i64)], operations: &[Planned<'_>]) -> Plan {
    quiet("rpc", Cluster { servers: 2, clients: 2 }, &[&[("tiers", 2), ("attempts", 1)], settings].concat(), operations)
}

fn assert_only_version_4_fails_a_charged_call(plan: Plan) {
    let status = |plan: &Plan| verdict_of(&*run(plan, 5_000 * MS), "fail-means-none").status;
    assert_eq!((status(&plan), status(&as_of(plan.clone(), 4))), (Status::Holds, Status::Violated));
}

#[test]
fn a_starting_tier_rejects_no_duplicate_of_a_call_that_it_has_forwarded() {
    let mut plan = two_tiers(&[], &[(100, BEHIND_TIERS, "charge", &[5])]);
    (plan.disk.fsync_us_min, plan.disk.fsync_us_max) = (50 * MS, 50 * MS);
    plan.faults = restart(110, S1, false);
    duplicate(&mut plan, 101, (BEHIND_TIERS, S1), 30);
    assert_only_version_4_fails_a_charged_call(plan);
}

#[test]
fn a_tier_forwards_no_duplicate_of_a_call_that_is_still_on_its_way() {
    // The first copy takes 2 s to the last tier, and S1's report of that is lost. The second one would find a full queue.
    let other = NodeId(3);
    let calls: [Planned<'_>; 3] =
        [(100, BEHIND_TIERS, "charge", &[5]), (640, other, "read", &[200]), (650, other, "read", &[200])];
    let mut plan = two_tiers(&[("queue_capacity", 1), ("tier_margin_us", 500_000)], &calls);
    duplicate(&mut plan, 101, (BEHIND_TIERS, S1), 600);
    let messages = run(&plan, 103 * MS).messages();
    let message = messages.iter().find(|message| message.to == S2).expect("the forwarded call").id;
    plan.faults.extend([
        at(103, Action::Message { message, act: MessageAct::Delay(2_000 * MS) }),
        at(500, Action::Cut(Cut::Links(vec![(S1, BEHIND_TIERS)]))),
        at(680, Action::Heal(Vec::new())),
    ]);
    assert_only_version_4_fails_a_charged_call(plan);
}

#[test]
fn the_attempt_limit_at_the_last_tier_is_the_setting_even_if_its_rule_is_broken() {
    let mut plan = two_tiers(&[("timeout_us", 300_000), ("backoff", 0)], &[(100, BEHIND_TIERS, "faulty", &[5])]);
    plan.mutants = ["retries_for_attempts", "retry_everything"].map(str::to_owned).to_vec();
    let verdict = verdict_of(&*run(&plan, 3_000 * MS), "bounded-work");
    assert_eq!((verdict.status, &verdict.note.args[3..]), (Status::Violated, &[2, 1][..]));
}

#[test]
fn two_calls_that_reuse_one_id_with_one_payload_share_their_effect() {
    let calls: [Planned<'_>; 3] = [(100, CALLER, "read", &[]), (200, CALLER, "reuse", &[5, 1]), (300, CALLER, "reuse", &[5, 1])];
    let run = run(&one_server(&calls, Vec::new()), 1_000 * MS);
    assert_eq!((run.operations_with("ok"), others(&*run, Status::Holds)), (3, Vec::new()));
}

/// Call 2 went out under the id of call 1, so the server has never seen the id that call 3 takes.
#[test]
fn the_unused_id_of_a_call_that_reused_another_is_a_new_request() {
    let calls: [Planned<'_>; 3] = [(100, CALLER, "read", &[]), (200, CALLER, "reuse", &[5, 1]), (300, CALLER, "reuse", &[5, 2])];
    let run = run(&one_server(&calls, Vec::new()), 1_000 * MS);
    assert_eq!((run.operations_with("ok"), others(&*run, Status::Holds)), (3, Vec::new()));
}

/// The hedge is due a microsecond before the timeout. A fast clock may show both times at once.
#[test]
fn a_hedge_just_before_the_timeout_does_not_stop_time() {
    let hangs = |plan: &Plan| {
        let mut run = open(plan).expect("it opens");
        (0..500).all(|_| run.step(&mut NoTrace).is_some())
    };
    let plans = (0..20).map(|n| {
        let settings = [("timeout_us", 100_000 + n), ("hedge_us", 99_999 + n)];
        let mut plan = quiet("rpc", Cluster { servers: 1, clients: 1 }, &settings, &[(100, CALLER, "read", &[500])]);
        plan.clocks = vec![ClockPlan { node: CALLER, wall_offset_us: 0, rate_ppm: 123_457 }];
        plan
    });
    let plans: Vec<Plan> = plans.collect();
    assert!(!plans.iter().any(hangs));
    assert!(plans.into_iter().any(|plan| hangs(&as_of(plan, 4))), "version 4 shows that these runs reach the case");
}
