//! Servers that show scripted states, for the cases that random faults rarely reach.

use super::{played, raft_plan, reboot, verdicts};
use crate::own::kit::{engine, play};
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{Milestone, Note};
use netsplit_contract::inspect::Status;
use netsplit_json::{Value, json};
use netsplit_sim::plan::Plan;
use netsplit_sim::trace::{Event, Sink};
use netsplit_toolkit::open;

/// A time in milliseconds, a server, and its answer at that time.
pub(super) type Cue = (u64, u16, Value);

/// The answer that shows `ROLE TERM VOTE COMMIT LOG`, such as `leader 2 n0 1 1a,2b`. An entry is a term and a letter.
pub(super) fn shows(state: &str) -> Value {
    let [role, term, vote, commit, log] = Vec::from_iter(state.split(' '))[..] else { panic!("{state}") };
    let number = |text: &str| text.parse::<u64>().unwrap();
    let entry = |text: &str| json!({"term": number(&text[..1]), "key": 0, "value": text.as_bytes()[1] - b'a' + 1});
    let log = Vec::from_iter(log.split(',').filter(|text| *text != "-").map(entry));
    let vote = Some(vote).filter(|vote| *vote != "-");
    json!({"show": {"role": role, "term": number(term), "vote": vote, "commit": number(commit), "log": log}, "line": 9})
}

/// A server starts with its cue at that time, or else as an empty follower.
pub(super) fn perform(cues: Vec<Cue>) {
    engine(move |start| {
        let own = Vec::from_iter(cues.iter().filter(|(_, node, _)| start["id"] == format!("n{node}")).cloned());
        move |input: &Value| {
            let (now_ms, is_start) = (input["now_us"].as_u64().unwrap() / MS, input["start"].is_object());
            let cue = own.iter().find(|(at_ms, ..)| *at_ms == now_ms && (is_start || input["wake"] == true));
            let idle = if is_start { shows("follower 0 - 0 -") } else { json!({}) };
            let mut answer = cue.map_or(idle, |(.., answer)| answer.clone());
            answer["wake_us"] = own.iter().find(|(at_ms, ..)| *at_ms > now_ms).map(|(at_ms, ..)| at_ms * MS).into();
            answer
        }
    });
}

/// One cue every 10 ms, each from a text such as `n0 leader 1 n0 0 -`.
pub(super) fn script(states: &[&str]) -> Vec<Cue> {
    (1..).zip(states).map(|(n, state)| (10 * n, state[1..2].parse().unwrap(), shows(&state[3..]))).collect()
}

/// The violations within a second, before progress is due.
fn violations(plan: &Plan, cues: Vec<Cue>) -> String {
    perform(cues);
    let mut run = open(plan).unwrap();
    play(&mut run, SECOND);
    verdicts(&*run, Status::Violated)
}

/// n0 leads term 1 with the vote of n1, and has committed an entry that both have.
const COMMITTED: [&str; 4] = ["n1 follower 1 n0 0 -", "n0 leader 1 n0 0 1a", "n1 follower 1 n0 0 1a", "n0 leader 1 n0 1 1a"];

/// Scripts that follow [`COMMITTED`], each with the start of its first violation.
pub(super) const CASES: [(&[&str], &str); 14] = [
    (&["n2 leader 2 n2 0 1a"], "elected-by-majority: n2 leads term 2 without a majority. It has 1 of 3 votes"),
    (&["n0 candidate 2 n0 1 1a", "n0 leader 2 n0 1 1a"], "elected-by-majority: n0 leads term 2"),
    (&["n2 leader 1 n2 0 1a"], "election-safety: Election Safety is violated at 0.050 s: n0 and n2 both lead term 1."),
    (&["n1 follower 1 - 0 1a"], "monotonic-term: n1 forgets its vote for n0 in term 1."),
    (&["n1 follower 1 n2 0 1a"], "monotonic-term: n1 changes its vote in term 1 from n0 to n2."),
    (&["n1 follower 0 - 0 1a"], "n1 goes back from term 1 to 0."),
    (&["n0 leader 1 n0 1 1a,1b", "n0 leader 1 n0 1 1a"], "leader-append-only: "),
    (&["n2 follower 1 - 0 1b"], "log-matching: "),
    (&["n1 follower 2 n2 0 1a", "n2 leader 2 n2 0 -"], "n2 leads term 2 without entry 1, committed in term 1."),
    (&["n1 follower 1 n0 0 -"], "committed-kept: n1 deletes committed entry 1."),
    (&["n0 leader 1 n0 2 1a,1b"], "electable-complete: n1 could be elected without committed entry 2."),
    (&["n2 follower 2 - 1 2b"], "state-machine-safety: "),
    (&["n0 leader 1 n0 2 1a"], "raft-state: n0 commits entries that it does not have."),
    // Figure 8: the old entry is on a majority, but n2's log ends in a later term.
    (
        &[
            "n0 leader 1 n0 1 1a,1b",
            "n1 follower 2 n2 0 1a",
            "n2 leader 2 n2 0 1a,2c",
            "n1 follower 3 n0 0 1a,1b",
            "n0 leader 3 n0 1 1a,1b",
            "n0 leader 3 n0 2 1a,1b",
        ],
        "electable-complete: n2 could be elected without committed entry 2.",
    ),
];

pub(super) fn after_commit(states: &[&str]) -> Vec<Cue> {
    script(&[&COMMITTED, states].concat())
}

#[test]
fn each_scripted_violation_fails_with_its_last_state_and_not_before() {
    for (states, words) in CASES {
        let said = violations(&raft_plan("lin-kv", 3), after_commit(states));
        assert!(said.contains(words), "{states:?}: {said}");
        assert_eq!(violations(&raft_plan("lin-kv", 3), after_commit(&states[..states.len() - 1])), "", "{states:?}");
    }
}

#[test]
fn a_deletion_below_the_commit_index_is_reported_as_that_deletion() {
    let said = violations(&raft_plan("lin-kv", 3), after_commit(&["n1 follower 1 n0 1 -"]));
    assert!(said.starts_with("committed-kept: "), "{said}");
}

#[test]
fn an_older_leader_may_overwrite_a_copy_of_an_entry_that_a_later_one_has_committed() {
    let states = [
        ["n1 follower 1 n0 0 -", "n2 follower 1 n0 0 -", "n0 leader 1 n0 0 1a", "n3 follower 1 - 0 1a"],
        ["n1 follower 2 n4 0 -", "n2 follower 2 n4 0 -", "n4 leader 2 n4 0 2b", "n1 follower 3 n0 0 1a,3c"],
        ["n2 follower 3 n0 0 1a,3c", "n0 leader 3 n0 0 1a,3c", "n0 leader 3 n0 2 1a,3c", "n3 follower 2 - 0 2b"],
    ];
    assert_eq!(violations(&raft_plan("lin-kv", 5), script(states.as_flattened())), "");
}

#[test]
fn a_crash_may_take_back_a_vote_only_until_it_is_sent() {
    let plan = Plan { faults: reboot(20, 1).into(), ..raft_plan("election", 3) };
    for (receiver, is_violated) in [(None, false), (Some("n2"), false), (Some("n0"), true)] {
        let mut vote = shows("follower 1 n0 0 -");
        vote["send"] = receiver.map(|dest| json!([{"dest": dest, "body": {"type": "vote"}}])).into();
        assert_eq!(
            violations(&plan, vec![(10, 1, vote)]).contains("n1 goes back from term 1 to 0."),
            is_violated,
            "{receiver:?}"
        );
    }
}

#[test]
fn a_message_at_the_end_of_an_earlier_save_is_not_the_vote() {
    let mut plan = Plan { faults: reboot(50, 1).into(), ..raft_plan("election", 3) };
    (plan.disk.fsync_us_min, plan.disk.fsync_us_max) = (20 * MS, 20 * MS);
    // n1 votes at 10 ms, and sends a message to the candidate when its only save ends.
    for (save_us, is_violated) in [(0, false), (10 * MS, true)] {
        engine(move |start| {
            let is_voter = start["id"] == "n1";
            move |input: &Value| {
                let mut answer = shows(if input["start"].is_object() { "follower 0 - 0 -" } else { "follower 1 n0 0 -" });
                answer["wake_us"] = (is_voter && input["now_us"] == 0).then_some(10 * MS).into();
                answer["save"] = (is_voter && input["now_us"] == save_us).then_some(vec![1]).into();
                answer["send"] = (input["persisted"] == true).then(|| json!([{"dest": "n0", "body": {"type": "any"}}])).into();
                answer
            }
        });
        let mut run = open(&plan).unwrap();
        play(&mut run, SECOND);
        assert_eq!(verdicts(&*run, Status::Violated).contains("n1 goes back from term 1 to 0."), is_violated, "{save_us}");
    }
}

#[test]
fn a_crash_may_take_back_a_leaders_entry_and_commit_index_but_not_its_term() {
    let plan = Plan { faults: reboot(60, 0).into(), ..raft_plan("lin-kv", 3) };
    let restarted = |state| violations(&plan, [after_commit(&["n0 leader 1 n0 1 1a,1b"]), vec![(61, 0, shows(state))]].concat());
    assert_eq!(restarted("follower 1 n0 0 1a"), "");
    assert!(restarted("follower 1 - 0 1a").contains("n0 forgets that it voted for itself in term 1."));
}

#[test]
fn a_malformed_state_is_named() {
    let flaws = [
        ("role", json!(2), "shows no role."),
        ("term", json!("1"), "shows no valid term."),
        ("vote", json!(0), "shows no valid vote."),
        ("vote", json!("c1"), "shows no valid vote."),
        ("commit", json!(-1), "shows no valid commit index."),
        ("log", json!(3), "shows no log. Expected an array of entries in the field \"log\" of node.show."),
        ("log", json!([{"term": 1}, [1, 7]]), "malformed entry in log[1]."),
        ("log", json!([{"term": 0}]), "show log.slice(1)."),
    ];
    for (field, value, words) in flaws {
        let mut answer = shows("follower 1 - 0 -");
        answer["show"][field] = value;
        let said = violations(&raft_plan("lin-kv", 3), vec![(10, 0, answer)]);
        assert!(said.starts_with("raft-state: n0") && said.contains(words), "{said}");
    }
    engine(|_| |_: &Value| json!({}));
    assert!(verdicts(&*played(&raft_plan("election", 3)), Status::Violated).contains("shows no state."));
}

#[test]
fn the_order_of_an_entrys_keys_does_not_matter() {
    crate::own::kit::text_engine(|| {
        |input: &str| {
            let entry = if input.contains(r#""id":"n0""#) { r#"{"term":1,"x":2}"# } else { r#"{"x":2,"term":1}"# };
            format!(r#"{{"show":{{"role":"follower","term":1,"commit":0,"log":[{entry}]}}}}"#)
        }
    });
    assert_eq!(verdicts(&*played(&raft_plan("lin-kv", 3)), Status::Violated), "");
}

#[test]
fn votes_elections_and_commits_are_milestones() {
    struct Notes(Vec<(&'static str, Option<Milestone>)>);
    impl Sink for Notes {
        fn event(&mut self, _: &Event) {}
        fn note(&mut self, note: &Note) {
            self.0.push((note.kind.key, note.kind.mark));
        }
    }
    perform(after_commit(&["n1 follower 1 n0 1 1a"]));
    let (mut run, mut notes) = (open(&raft_plan("lin-kv", 3)).unwrap(), Notes(Vec::new()));
    while run.next_due_us().is_some() {
        run.step(&mut notes);
    }
    assert_eq!(notes.0, [("own.votes", None), ("own.leads", Some(Milestone::Epoch)), ("own.commits", Some(Milestone::Commit))]);
}
