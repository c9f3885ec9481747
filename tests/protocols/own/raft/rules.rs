//! Rules that fail before their damage, and the deadline of an election.

use super::puppets::{Cue, perform, script, shows};
use super::{played, raft_plan, verdicts};
use crate::own::kit::play;
use crate::support::runs::at;
use netsplit_base::time::SECOND;
use netsplit_contract::inspect::Status;
use netsplit_json::json;
use netsplit_sim::plan::{Action, Plan};
use netsplit_toolkit::open;

/// n0 leads term 1, and n1 has its uncommitted entry.
const APPENDED: [&str; 4] = ["n0 candidate 1 n0 0 -", "n1 follower 1 n0 0 -", "n0 leader 1 n0 0 1a", "n1 follower 1 n0 0 1a"];

fn with_rules(is_raft: bool) -> Plan {
    let design = json!({"workload": "lin-kv", "code": "", "raft": is_raft, "test": {"end_us": SECOND, "checks": ["raft-rules"]}});
    Plan { design: Some(design.to_string()), ..raft_plan("lin-kv", 3) }
}

fn violations(plan: &Plan, states: &[&str]) -> String {
    perform(script(&[&APPENDED, states].concat()));
    let mut run = open(plan).unwrap();
    play(&mut run, SECOND);
    verdicts(&*run, Status::Violated)
}

#[test]
fn a_vote_for_an_older_log_fails_at_once_where_the_rules_are_checked() {
    let states = ["n2 candidate 2 n2 0 -", "n1 follower 2 n2 0 1a"];
    assert_eq!(violations(&with_rules(true), &states), "raft-rules: n1 votes for n2, whose log is less up to date.\n");
    assert_eq!(violations(&raft_plan("lin-kv", 3), &states), "");
    assert_eq!(open(&with_rules(false)).err().map(|error| error.place), Some("design.test.checks[0]".to_owned()));
}

#[test]
fn a_follower_with_a_longer_log_may_note_its_leader_as_its_vote() {
    let election = ["n0 leader 1 n0 0 1a,1b", "n1 candidate 2 n1 0 1a", "n2 follower 2 n1 0 -", "n1 leader 2 n1 0 1a"];
    assert_eq!(violations(&with_rules(true), &[&election[..], &["n0 follower 2 n1 0 1a,1b"]].concat()), "");
}

#[test]
fn a_leader_from_before_the_repair_does_not_count_as_elected() {
    let plan = Plan { faults: vec![at(100, Action::Heal(Vec::new()))], ..raft_plan("election", 3) };
    let cue = |at_ms, node, state: &str| -> Cue { (at_ms, node, shows(state)) };
    let deposed = [cue(200, 0, "follower 2 - 0 -"), cue(3_200, 0, "follower 2 - 0 -")];
    let election = [cue(2_000, 1, "candidate 3 n1 0 -"), cue(2_010, 2, "follower 3 n1 0 -"), cue(2_020, 1, "leader 3 n1 0 -")];
    let outcomes = [
        "leader-elected: n0 could become leader, but starts no new election",
        "leader-elected: No leader is elected, and n1 got only 1 of 3 votes in term 3",
        "leader-elected: n1 got 2 of 3 votes in term 3 and does not lead",
        "",
    ];
    for (steps, outcome) in outcomes.into_iter().enumerate() {
        perform([&script(&APPENDED)[..], &deposed[..], &election[..steps]].concat());
        assert_eq!(verdicts(&*played(&plan), Status::Violated).split('.').next(), Some(outcome));
    }
}
