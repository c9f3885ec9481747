//! The Log view and the cluster's strips of a shown log, and the story of each failure.

use super::program::{APPEND_HANDLER, APPEND_SENT, VOTE_SENT, Variant, raft};
use super::puppets::{CASES, after_commit, perform, script};
use super::{at, busy, isolations, raft_plan, reboot, reboots};
use crate::own::kit::{engine, plan, play, reply};
use crate::own::picture::{assert_view_legible, played};
use crate::support::lab::seek;
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_drawing::layout::ViewOptions;
use netsplit_json::{Value, json};
use netsplit_sim::plan::{Action, Cut, Operation, Plan};
use netsplit_toolkit::open;
use netsplit_words::Lang;

/// The stage beside the editor, a wide one, an embed and a phone.
const SIZES: [(f64, f64); 4] = [(680.0, 440.0), (1026.0, 434.0), (640.0, 288.0), (360.0, 300.0)];

fn assert_log(name: &str, plan: &Plan, ms: u64, decisive: &[&str]) {
    assert_view_legible("log", &SIZES, name, plan, ms, decisive);
}

/// A phone's picture leaves the steps to the page's list of links.
fn assert_steps(name: &str, plan: &Plan, ms: u64, steps: &[&str]) {
    assert_view_legible("log", &SIZES[..3], name, plan, ms, steps);
}

/// The first plan in which a property is violated, with the millisecond after that.
fn failing(variant: Variant, property: &str, plan: impl Fn(u64) -> Plan) -> (Plan, u64) {
    engine(move |start| raft(variant, start));
    let failure = |plan: Plan| {
        let mut run = open(&plan).unwrap();
        play(&mut run, 4 * SECOND);
        let verdict = run.verdicts().into_iter().find(|verdict| verdict.property == property)?;
        Some((plan, verdict.evidence?.at_us.div_ceil(MS)))
    };
    (1..=12).map(plan).find_map(failure).expect("a run fails")
}

/// The label of a shape of the English Log view.
fn spoken(plan: &Plan, ms: u64, id: &str) -> String {
    let scene = played(plan, Lang::En, ms).scene("log", &ViewOptions::sized(680.0, 440.0)).unwrap();
    scene.find(id).unwrap_or_else(|| panic!("no {id}: {}", scene.label)).label.clone().unwrap_or_default()
}

#[test]
fn a_shown_log_is_drawn_in_the_grid_and_the_cluster() {
    engine(|start| raft(Variant::NoOp, start));
    assert_log("empty", &busy(1, isolations()), 0, &["No log entries yet"]);
    assert_log("grid", &busy(1, isolations()), 1_650, &["leader", "term"]);
    assert_view_legible("cluster", &SIZES, "strips", &busy(1, isolations()), 1_650, &["commit"]);
}

#[test]
fn an_overwritten_entry_is_described_with_the_lines_of_the_vote_and_of_the_handler() {
    let (plan, ms) = failing(Variant::VotesForAnyLog, "committed-kept", |seed| busy(seed, isolations()));
    assert_log("overwritten", &plan, ms, &["the committed"]);
    assert_steps("overwritten", &plan, ms, &["which lacked that entry.", "Then it took"]);
    for (id, line) in [("step:0", VOTE_SENT), ("step:1", APPEND_HANDLER)] {
        assert!(spoken(&plan, ms, id).contains(&format!("Go to line {line}, at ")), "{}", spoken(&plan, ms, id));
    }
    let failure = played(&plan, Lang::En, ms).run().user_program().failure().unwrap();
    let (took, sent) = (&failure.steps[1], failure.steps[1].sent.as_ref().unwrap());
    assert_eq!((took.line, took.event_n, sent.line), (Some(APPEND_HANDLER), failure.event_n, APPEND_SENT));
    assert!(sent.event_n.is_some() && sent.event_n < took.event_n && sent.text.ends_with(" sent append"), "{failure:?}");
    assert_eq!(played(&plan, Lang::En, 100).run().user_program().failure(), None);
    let (plan, ms) = failing(Variant::VotesForAnyLog, "leader-completeness", |seed| busy(seed, isolations()));
    assert_log("lacking", &plan, ms, &["leads without the committed", "missing"]);
    assert_steps("lacking", &plan, ms, &["had that entry, but voted for"]);
}

#[test]
fn a_forgotten_vote_and_an_early_reply_are_described() {
    let (plan, ms) = failing(Variant::NeverSavesVote, "monotonic-term", |seed| busy(seed, reboots()));
    assert_log("forgotten", &plan, ms, &["forgot", "no vote"]);
    assert_steps("forgotten", &plan, ms, &["restarted without that vote."]);
    let (plan, ms) = failing(Variant::RepliesBeforeCommit, "commit-before-reply", |seed| busy(seed, []));
    assert_log("early", &plan, ms, &["not committed."]);
    assert!(spoken(&plan, ms, "step:0").contains("that the write was done. Go to line 70"));
}

#[test]
fn a_stale_read_is_sent_by_its_server() {
    engine(|start| raft(Variant::ReadsLocally, start));
    let mut replies = 0;
    for seed in 1..=12 {
        let mut plan = busy(seed, isolations().chain(reboot(2_000, 1)));
        plan.cluster.clients = 3;
        plan.workload.generator.as_mut().unwrap().keys = 1;
        (plan.network.default.loss_ppm, plan.network.default.duplicate_ppm) = (50_000, 300_000);
        let Some(failure) = played(&plan, Lang::En, 6_000).run().user_program().failure() else { continue };
        for step in failure.steps.iter().filter(|step| step.text.contains("the wrong result")) {
            assert!(step.text.starts_with('n') && step.text.contains(" sent client "), "seed {seed}: {}", step.text);
            assert_eq!(step.line, Some(70), "seed {seed}");
            replies += 1;
        }
    }
    assert!(replies > 0);
}

#[test]
fn a_state_that_is_malformed_from_the_start_has_no_step() {
    engine(|_| |_: &Value| json!({"show": {"role": "follower", "term": 0, "commit": 0}, "line": 3}));
    assert_log("no-log", &raft_plan("lin-kv", 3), 1, &["shows no log.", "node.show"]);
    assert_eq!(played(&raft_plan("lin-kv", 3), Lang::En, 1).run().user_program().failure().unwrap().steps, []);
}

#[test]
fn an_entry_that_a_crash_has_lost_is_described() {
    let (plan, ms) =
        failing(Variant::NeverSavesLog, "electable-complete", |seed| busy(seed, (0..3).flat_map(|n| reboot(2_000, n))));
    assert_log("unsaved", &plan, ms, &["lost the committed"]);
    assert_steps("unsaved", &plan, ms, &["restarted without it."]);
}

#[test]
fn the_ends_of_the_logs_stay_in_view_beside_an_entry_far_beyond_them() {
    perform(after_commit(&[
        "n1 follower 1 n0 0 1a,1b,1c,1d,1e,1f,1g,1h",
        "n0 leader 1 n0 1 1a,1b,1c,1d,1e,1f,1g,1h",
        "n0 leader 1 n0 1 1a,1b,1c,1d,1e,1f,1g",
        "n0 leader 1 n0 1 1a",
        "n1 follower 1 n0 0 1a",
    ]));
    assert_log("far", &raft_plan("lin-kv", 3), 500, &["n0 deleted x = 8 while it was leader."]);
    assert!(spoken(&raft_plan("lin-kv", 3), 500, "entry:0:1").contains("x=1"));
}

#[test]
fn every_scripted_violation_has_a_legible_story_with_a_line() {
    for (n, (states, _)) in CASES.into_iter().enumerate() {
        perform(after_commit(states));
        assert_log(&format!("case{n}"), &raft_plan("lin-kv", 3), 500, &[]);
        let step = spoken(&raft_plan("lin-kv", 3), 500, "step:0");
        assert!(step.contains("Go to line 9, at 0.") && !step.contains("own."), "{states:?}: {step}");
    }
}

#[test]
fn an_entry_that_is_edited_in_place_is_told_apart_from_a_replaced_one() {
    for (state, words) in [("n1 follower 1 n0 0 1b", "n1 changed its content."), ("n1 follower 2 - 0 2b", "Then n1 deleted")] {
        perform(after_commit(&[state]));
        assert!(spoken(&raft_plan("lin-kv", 3), 500, "step:1").starts_with(words), "{state}");
    }
}

#[test]
fn five_servers_are_grouped_by_the_sides_of_a_partition() {
    perform(script(
        [
            ["n1 follower 3 n0 0 1a,1b,3g", "n2 follower 3 n0 0 1a,1b,3g", "n0 leader 3 n0 3 1a,1b,3g"],
            ["n3 follower 4 n4 0 1a,1b", "n2 follower 4 n4 2 1a,1b,3g", "n4 leader 4 n4 2 1a,1b,2d,2e"],
            ["n3 follower 4 n4 2 1a,1b,2d,2e", "n3 follower 4 n4 2 1a,1b,2d,2e", "n2 follower 4 n4 2 1a,1b,2d,2e"],
        ]
        .as_flattened(),
    ));
    let links = (0..25).map(|n| (NodeId(n / 5), NodeId(n % 5))).filter(|(from, to)| (from.0 < 2) != (to.0 < 2));
    let plan = Plan { faults: vec![at(35, Action::Cut(Cut::Links(links.collect())))], ..raft_plan("lin-kv", 5) };
    assert_log("five-lacking", &plan, 65, &["n4 leads without the committed x = 7.", "partition", "votes"]);
    assert_log("five", &plan, 500, &["n2 overwrote the committed x = 7.", "partition"]);
}

#[test]
fn entries_of_the_usual_shapes_get_short_labels() {
    let entries = [
        (json!({"op": {"type": "write", "key": 1, "value": 7, "msg_id": 3}, "client": "c1"}), "y=7"),
        (json!({"command": {"type": "read", "key": 0}}), "x?"),
        (json!({"type": "cas", "key": 0, "from": 1, "to": 2}), "x:1>2"),
        (json!({"batch": [{"key": 0, "value": 1}, {"key": 0, "value": 2}]}), "x=1…"),
        (json!({"index": 5, "op": null}), "-"),
        (json!({"type": "noop"}), "-"),
        (json!({"a": "first", "value": 9}), "9"),
        (json!({"text": "inc"}), "inc"),
    ];
    let mut log = Vec::from_iter(entries.iter().map(|(entry, _)| entry.clone()));
    log.iter_mut().for_each(|entry| entry["term"] = 1.into());
    perform(vec![(0, 0, json!({"show": {"role": "follower", "term": 1, "commit": 0, "log": log}}))]);
    let mut run = open(&raft_plan("lin-kv", 1)).unwrap();
    play(&mut run, MS);
    assert_eq!(Vec::from_iter(run.log(NodeId(0), 1, 99).into_iter().map(|entry| entry.label)), entries.map(|(_, label)| label));
}

#[test]
fn a_log_that_is_only_saved_is_drawn_with_the_acknowledged_write_that_it_lost() {
    engine(|_| {
        |input: &Value| {
            let body = &input["message"]["body"];
            let Some(term) = body["msg_id"].as_u64() else { return json!({}) };
            let mut answer = reply(input, json!({"value": null}));
            answer["save"] = json!([{"log": [{"term": term, "value": body["value"]}]}]);
            answer
        }
    });
    let request = |ms, verb: &str, args| {
        let operation = Operation { verb: verb.into(), key: "x".into(), args, target: Some(NodeId(0)) };
        at(ms, Action::Request { client: NodeId(2), operation })
    };
    let plain = Plan { faults: vec![request(10, "write", vec![7]), request(200, "read", vec![])], ..plan("lin-kv", 2, 1) };
    assert_log("saved", &plain, 500, &["n0 deleted the acknowledged write x = 7."]);
}

#[test]
fn the_log_view_is_empty_until_the_code_shows_or_saves_a_log() {
    let state = json!({"log": [{"term": 1}]});
    for answer in [json!({"show": state}), json!({"save": [state]}), json!({"show": {"term": 0, "log": []}})] {
        engine(move |_| {
            let answer = answer.clone();
            move |input: &Value| {
                if input["start"].is_object() {
                    json!({"wake_us": 100 * MS})
                } else if input["wake"] == true {
                    answer.clone()
                } else {
                    json!({})
                }
            }
        });
        let plan = plan("lin-kv", 2, 1);
        let mut lab = played(&plan, Lang::En, 50);
        assert_eq!(lab.run().user_program().empty_views(), ["log"]);
        seek(&mut lab, 200 * MS);
        assert!(lab.run().user_program().empty_views().is_empty());
        seek(&mut lab, 50 * MS);
        assert_eq!(lab.run().user_program().empty_views(), ["log"]);
        assert_log("placeholder", &plan, 50, &["No log entries yet"]);
    }
}

#[test]
fn words_in_the_source_and_other_kinds_of_log_leave_the_log_view_empty() {
    let design = json!({"workload": "lin-kv", "code": "console.log(term);"}).to_string();
    let plan = Plan { design: Some(design), ..plan("lin-kv", 2, 1) };
    for state in [json!({"term": 1}), json!({"log": []}), json!({"term": 1, "log": ["started"]})] {
        perform(vec![(0, 0, json!({"show": state})), (0, 1, json!({}))]);
        assert_eq!(played(&plan, Lang::En, 50).run().user_program().empty_views(), ["log"], "{state}");
    }
}

#[test]
fn a_restart_that_loses_the_log_keeps_the_log_view() {
    let is_first_start = std::cell::Cell::new(true);
    engine(move |_| {
        let state = if is_first_start.replace(false) { json!({"log": [{"term": 1}]}) } else { json!({}) };
        move |_: &Value| json!({"show": state})
    });
    let plan = Plan { faults: Vec::from_iter(reboot(100, 0)), ..plan("lin-kv", 1, 1) };
    assert!(played(&plan, Lang::En, 1_000).run().user_program().empty_views().is_empty());
}

#[test]
fn a_raft_has_the_log_view_before_it_shows_anything() {
    engine(|_| |_: &Value| json!({}));
    let lab = played(&raft_plan("lin-kv", 3), Lang::En, 0);
    assert!(lab.run().user_program().empty_views().is_empty());
    assert!(lab.scene("log", &ViewOptions::sized(680.0, 440.0)).unwrap().find("node:0").is_some());
}
