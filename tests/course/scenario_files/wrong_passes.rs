//! A lesson passes only if it could have failed, and its judge sees what happens between two events.

use super::read;
use netsplit_lab::verification::{VerifyOptions, verify_file};
use netsplit_scenario::verify;
use netsplit_timeline::Session;
use netsplit_toolkit as toolkit;

const RAFT: &str = "system = 'raft'\nstart_at = '1 s'\n[plan]\ncluster = { servers = 3, clients = 1 }\nend = '4 s'\n";
const WRITE: &str = "operations = [{ at = '800 ms', client = 'c1', ask = 'put x 7' }]\n";
/// The lease of the crashed holder expires shortly after 11 s. No event follows.
const LOCK: &str = "system = 'lock'\n[plan]\ncluster = { servers = 3, clients = 2 }\nend = '30 s'\nsettings = { ttl_us = '10 s' }
operations = [{ at = '1 s', client = 'c1', ask = 'acquire x' }]\nfaults = [{ at = '2 s', do = { crash = 'c1' } }]\n";

fn failures(text: &str) -> Vec<String> {
    let result = verify_file("a.toml", text, VerifyOptions::default()).unwrap();
    assert!(result.errors.is_empty() && result.passed == result.failures.is_empty(), "{text}{result:?}");
    result.failures.iter().map(ToString::to_string).collect()
}

/// An empty reason demands a pass.
#[track_caller]
fn assert_result(text: &str, reason: &str) {
    let found = failures(text);
    let is_right = if reason.is_empty() { found.is_empty() } else { matches!(&found[..], [one] if one.contains(reason)) };
    assert!(is_right, "{text}\n{found:#?}");
}

fn step(action: &str, until: &str) -> String {
    format!("[[steps]]\ntext = 'Go on'\ndo = {{ {action} }}\nuntil = '{until}'\n")
}

#[test]
fn a_step_does_not_pass_on_an_old_count_or_a_stopped_node() {
    for (action, until, reason) in [
        ("crash", "event raft.becomes-leader", "before the step began"),
        ("crash", "1 s after event raft.becomes-leader", "before the step began"),
        ("crash", "event raft.becomes-leader and event world.crashed", "before the step began"),
        ("crash", "event raft.becomes-leader and time >= 2 s", "before the step began"),
        ("crash", "1 operation ok or 2 x event raft.becomes-leader", "before the step began"),
        ("crash", "2 x event raft.becomes-leader", ""),
        ("crash", "1 operation ok and 1 server with role = leader, status = running", ""),
        ("crash", "1 server with role = leader", "which is crashed"),
        ("crash", "not no server with role = leader", "which is crashed"),
        ("crash", "2 servers with role = leader", "which is crashed"),
        ("pause", "exactly 1 server with role = leader", "which is paused"),
        ("crash", "1 server with role = leader, status = crashed", ""),
        ("crash", "1 server with role = leader, term >= 2", ""),
    ] {
        assert_result(&format!("{RAFT}{WRITE}{}", step(&format!("{action} = 'leader'"), until)), reason);
    }
}

#[test]
fn an_expectation_does_not_pass_on_a_crashed_node_unless_it_says_so() {
    let faults = "faults = [{ at = '1 ms', do.choose = 'timer election of S1' }, { at = '2 s', do.crash = 'S1' }]\n";
    for (claim, reason) in [
        ("S1.role = leader", "counts S1"),
        ("1 server with term = 1", "counts S1"),
        ("S1.role = leader and S1.status = crashed", ""),
        ("S1.term = 1 and all servers: stored.x = 7", ""),
    ] {
        assert_result(&format!("{RAFT}{WRITE}{faults}[[expect]]\nthat = '{claim}'"), reason);
    }
}

#[test]
fn a_goal_is_not_reached_before_the_lesson_starts() {
    for (goal, reason) in [
        ("event raft.becomes-leader", "before the lesson starts"),
        ("no event world.crashed", "before the lesson starts"),
        ("no event world.crashed and time >= 3 s", ""),
    ] {
        assert_result(&format!("goal = '{goal}'\n{RAFT}"), reason);
    }
}

#[test]
fn a_claim_fails_if_its_fault_never_takes_place() {
    let claim = "[[expect]]\nthat = '1 server with role = leader'";
    assert_result(&format!("{RAFT}{}", step("crash = 'candidate'", "after 1 s")), "An action of step 1 is skipped");
    assert_result(&format!("{RAFT}faults = [{{ at = '2 s', do.restart = 'S1' }}]\n{claim}"), "is skipped");
    assert_result(&format!("{RAFT}faults = [{{ at = '2 s', do.heal = [] }}]\n{claim}"), "");
}

#[test]
fn a_claim_fails_if_its_event_value_or_subject_cannot_or_does_not_occur() {
    let no_leader = "faults = [{ at = '0 s', do.crash = 'S1' }, { at = '0 s', do.crash = 'S2' }]\n";
    let read = "operations = [{ at = '800 ms', client = 'c1', ask = 'get x' }]\n";
    for (plan, claim, reason) in [
        (WRITE, "no event raft.installs-snapshot", "cannot occur"),
        ("settings.snapshot_entries = 50\n", "no event raft.installs-snapshot", ""),
        (WRITE, "no event raft.becomes-leader at c1", "cannot occur"),
        (WRITE, "no client with role = leader", "role"),
        (no_leader, "verdict election-safety = holds", "nothing to judge"),
        (WRITE, "verdict election-safety = holds", ""),
        (WRITE, "verdict linearizable = holds", "nothing to judge"),
        (read, "verdict linearizable = holds", ""),
        ("", "no operations fail", "no client sent a request"),
        ("mutants = ['even_majority']\n", "verdict election-safety = holds", "`even_majority`"),
    ] {
        assert_result(&format!("{RAFT}{plan}[[expect]]\nthat = '{claim}'"), reason);
    }
    assert_result(&format!("goal = 'no event raft.installs-snapshot and time >= 2 s'\n{RAFT}"), "cannot occur");
}

#[test]
fn a_goal_a_step_and_an_expectation_see_an_expiry_at_its_time() {
    let free = "1 operation ok and no server with role = locked";
    let text = format!(
        "goal = '{free}'\n{LOCK}[[steps]]\ntext = 'Wait'\nuntil = '{free}'\n[[expect]]\nwhen = '{free}'\nthat = 'c1.status = crashed'"
    );
    let scenario = read(&text);
    let mut waiting = Session::open(scenario.plan.clone(), Default::default(), toolkit::open).unwrap();
    let _ = waiting.run_until(scenario.lesson.goal.clone(), scenario.lesson.end_us);
    let expiry_us = waiting.point().at_us;
    assert!((11_000_000..11_100_000).contains(&expiry_us) && waiting.player().is_between_events());

    let report = verify(&scenario).unwrap();
    assert!(report.passed() && report.checks[..3].iter().all(|check| check.at_us == Some(expiry_us)), "{report:#?}");
    let page = scenario.performed(&scenario.plan, usize::MAX).unwrap();
    assert_eq!(page.lesson().completed_at().map(|end| end.at_us), Some(expiry_us));
}

#[test]
fn a_goal_sees_a_state_that_the_next_event_ends() {
    let later = LOCK.replace("'acquire x' }", "'acquire x' }, { at = '25 s', client = 'c2', ask = 'acquire x' }");
    let goal = "1 operation ok and no server with role = locked and not time >= 20 s";
    assert_result(&format!("goal = '{goal}'\n{later}"), "");
}

#[test]
fn a_step_sees_an_outage_when_a_request_becomes_overdue() {
    let text = "system = 'rpc'\ngoal = 'service = down'\n[plan]\ncluster = { servers = 1, clients = 1 }\nend = '30 s'
operations = [{ at = '1 s', client = 'c1', ask = 'read x 20000' }]\nsettings = { timeout_us = '25 s', deadline_us = '25 s' }";
    let scenario = read(text);
    let mut waiting = Session::open(scenario.plan.clone(), Default::default(), toolkit::open).unwrap();
    let _ = waiting.run_until(scenario.lesson.goal.clone(), scenario.lesson.end_us);
    assert!(waiting.player().is_between_events());
    assert_eq!(verify(&scenario).unwrap().checks[0].at_us, Some(waiting.point().at_us));
}
