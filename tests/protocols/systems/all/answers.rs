//! A reader's own questions: the run gives the right answer, and its story tells it.

use crate::support::lab::lab_at;
use crate::support::runs::{Planned, at, field, quiet, restart, run, violated};
use crate::support::scenarios::from_toml;
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{Level, NodeId};
use netsplit_contract::inspect::FieldValue;
use netsplit_lab::narration;
use netsplit_sim::plan::{Action, Cluster, Cut, Plan};
use netsplit_words::Lang;

const C1: NodeId = NodeId(4);
const C2: NodeId = NodeId(5);

/// The key events and the closing lines of a run.
fn story(plan: &Plan, seconds: u64) -> String {
    let mut lab = lab_at(plan.clone(), seconds * SECOND);
    let mut lines = Vec::new();
    let end = lab.cursor().event;
    for row in lab.run_mut().events(0..end).iter().filter(|row| row.level == Level::Story) {
        lines.extend(row.lines(Level::Story).into_iter().map(str::to_owned));
    }
    lines.extend(narration::details(Lang::En, lab.run().session().run()));
    lines.push(narration::outcome(Lang::En, lab.run().session().run()));
    lines.join("\n")
}

#[track_caller]
fn assert_tells(plan: &Plan, seconds: u64, parts: &[&str]) {
    let story = story(plan, seconds);
    for part in parts {
        assert!(story.contains(part), "`{part}` is not in:\n{story}");
    }
}

/// Three nodes with locks of 2 s.
fn locks(settings: &[(&str, i64)], operations: &[Planned<'_>]) -> Plan {
    quiet("lock", Cluster { servers: 4, clients: 2 }, &[settings, &[("ttl_us", 2_000_000)]].concat(), operations)
}

/// Client 1 cannot renew its lock, and writes after client 2.
fn late_writer(settings: &[(&str, i64)], requests: &[Planned<'_>]) -> Plan {
    let mut plan = locks(settings, &[requests, &[(4_000, C2, "use", &[100, 2])]].concat());
    plan.faults = vec![at(1_500, Action::Cut(Cut::Links((0..3).map(|node| (C1, NodeId(node))).collect())))];
    plan.mutants = vec!["write_without_recheck".to_owned()];
    plan
}

const LONG_JOB: &[Planned<'_>] = &[(1_000, C1, "use", &[4_000, 1])];
const LATE_WRITE: &[Planned<'_>] = &[(1_000, C1, "acquire", &[]), (5_000, C1, "write", &[1])];

#[test]
fn a_holder_that_never_checks_its_lock_writes_late_in_every_design() {
    for design in [&[][..], &[("raft", 1)], &[("raft", 1), ("zookeeper", 1)]] {
        let both = ["exclusion-by-belief", "exclusion-by-effect"];
        for (requests, failed) in [(LONG_JOB, &both[..]), (LATE_WRITE, &both[1..])] {
            let mut unfenced = late_writer(&[design, &[("fencing", 0)]].concat(), requests);
            assert_eq!(violated(&*run(&unfenced, 6 * SECOND)), failed, "{design:?}");
            assert_tells(&unfenced, 6, &["Storage has x = 1."]);
            assert_tells(&late_writer(design, requests), 6, &["Storage rejects x = 1", "Storage has x = 2."]);
            unfenced.mutants.clear();
            assert_tells(&unfenced, 6, &["has expired", "Storage has x = 2.", "1 failed. No check failed."]);
        }
    }
    assert_tells(&late_writer(&[("raft", 1), ("fencing", 0), ("sequencers", 1)], LONG_JOB), 6, &["is no longer valid"]);
}

#[test]
fn a_client_believes_in_its_expired_lock_until_its_job_is_done() {
    let believes = |seconds: u64| field(&*run(&late_writer(&[], LONG_JOB), seconds * SECOND), C1, "believes");
    assert_eq!([believes(4), believes(6)], [Some(FieldValue::Bool(true)), Some(FieldValue::Bool(false))]);
}

#[test]
fn a_late_release_fails_with_its_reason_and_ends_the_job() {
    let plan = late_writer(&[], &[LONG_JOB[0], (3_500, C1, "release", &[]), (5_500, C1, "write", &[3])]);
    assert_tells(&plan, 6, &["no longer holds x: the lock has expired", "it does not hold x", "1 succeeded, 3 failed"]);
    assert!(!story(&plan, 6).contains("Client 1 writes"));
}

#[test]
fn a_failed_attempt_tells_silence_from_refusal() {
    let mut plan = locks(&[("attempts", 1)], &[(100, C1, "acquire", &[]), (500, C2, "acquire", &[]), (900, C1, "extend", &[])]);
    plan.faults = vec![at(800, Action::Crash(NodeId(0))), at(800, Action::Crash(NodeId(1)))];
    assert_tells(&plan, 1, &["2 of 3 nodes have already refused", "renew x: 2 of 3 nodes did not reply in time"]);
    plan.network.default.delay_us_min = 40 * MS;
    plan.network.default.delay_us_max = 40 * MS;
    assert_tells(&plan, 1, &["3 of 3 nodes did not reply before the timeout, and 0 refused", "gives up on x"]);
}

#[test]
fn a_calls_last_attempt_is_told_with_its_reason() {
    let mut plan = quiet("rpc", Cluster { servers: 1, clients: 1 }, &[], &[(100, NodeId(1), "charge", &[5])]);
    plan.faults = vec![at(50, Action::Crash(NodeId(0)))];
    assert_tells(&plan, 5, &["for a reply to attempt 3", "gives up on call 1"]);
}

#[test]
fn a_command_counts_only_once_it_has_arrived() {
    let mut plan = quiet("clock", Cluster { servers: 4, clients: 1 }, &[], &[(500, C1, "send", &[])]);
    plan.workload.operations[0].operation.key = "S2".to_owned();
    for (fault, told) in [
        (Action::Crash(NodeId(0)), "Requests: 1 lost."),
        (Action::Cut(Cut::Links(vec![(C1, NodeId(0))])), "Requests: 1 lost."),
        (Action::Pause(NodeId(0)), "Requests: 1 still on the way."),
        (Action::Crash(NodeId(1)), "1 message between processes was lost.\nRequests: 1 reached"),
    ] {
        plan.faults = vec![at(100, fault)];
        assert_tells(&plan, 1, &[told]);
    }
}

fn router(policy: &str) -> Plan {
    let plan = format!("cluster = {{ servers = 8, clients = 1 }}\nend = '5 min'\nchoices = {{ policy = '{policy}' }}");
    from_toml(&format!("system = 'router'\n[plan]\n{plan}")).plan
}

fn count(plan: &Plan, seconds: u64, node: u16, name: &str) -> i64 {
    let Some(FieldValue::Int(count)) = field(&*run(plan, seconds * SECOND), NodeId(node), name) else { panic!("no {name}") };
    count
}

#[test]
fn users_leave_the_dead_address_of_a_multivalue_answer_and_return_later() {
    let mut plan = router("multivalue");
    plan.faults = vec![at(60_000, Action::Crash(NodeId(3)))];
    let errors = count(&plan, 300, 8, "errors");
    assert!((1..300).contains(&errors), "{errors} of 30,000 requests fail");
    plan.faults.push(at(70_000, restart(NodeId(3))));
    assert!(count(&plan, 150, 3, "served") > 500);
}

#[test]
fn the_story_gives_each_regions_share() {
    let plan = router("weighted");
    for (node, name) in [(2, "Virginia"), (3, "Ireland"), (4, "Tokyo")] {
        let served = count(&plan, 10, node, "served");
        assert_tells(&plan, 10, &[&format!("{served} requests went to {name} ({} %).", served / 10)]);
    }
}

/// Causal broadcast with a process that crashes and restarts.
fn broadcast() -> Plan {
    let text = r#"system = "clock"
        [plan]
        cluster = { servers = 4, clients = 0 }
        end = "8 s"
        settings = { broadcast = 1, every_us_min = "50 ms", every_us_max = "100 ms" }
        network = { delay = "1 ms to 80 ms", loss = "10 %" }
        faults = [{ at = "1 s", do = { crash = "S4" } }, { at = "4 s", do = { restart = "S4" } }]"#;
    from_toml(text).plan
}

#[test]
fn a_broadcast_backlog_is_resent_and_delivered_in_the_released_order() {
    assert_eq!(run(&broadcast(), 8 * SECOND).run_fingerprint().to_string(), "b6d4d263d6af1bfaa3b47ef19ef441dd");
}

#[test]
fn causal_broadcast_does_linear_work_while_a_process_is_down_and_after_its_return() {
    if !netsplit_base::SELF_CHECKS {
        return;
    }
    let settings = [("broadcast", 1), ("every_us_min", 50_000), ("every_us_max", 100_000)];
    let mut plan = quiet("clock", Cluster { servers: 5, clients: 0 }, &settings, &[]);
    let [short, long] = [4, 20].map(|seconds: u64| {
        plan.faults = vec![at(100, Action::Crash(NodeId(4))), at(seconds * 600, restart(NodeId(4)))];
        netsplit_base::visits::during(|| drop(run(&plan, seconds * SECOND)))
    });
    assert!(short > 1_000 && long < 7 * short, "five times the length took {long} looks at a message instead of {short}");
}
