//! The lit line follows the caption, a node, a line or a violation, wherever the cursor goes.

use crate::support::lab::{lab_at, lab_of, seek};
use crate::support::scenarios::{built_in, plan_of, plan_with_steps};
use netsplit_base::time::SECOND;
use netsplit_base::{Level, NodeId};
use netsplit_lab::algorithm::{DecisionRow, Followed};
use netsplit_lab::narrator::{Cue, Frame};
use netsplit_lab::playback::Playback;
use netsplit_lab::press::Context;
use netsplit_scenario::famous_failure::{famous_failures, run_famous_failure};
use netsplit_scenario::library;
use netsplit_sim::plan::{Action, Plan};
use netsplit_words::Lang;

/// The famous failure "A stale candidate" at its last frame.
fn stale_candidate() -> Playback {
    let playground = library::find("raft/play").expect("Raft has a playground");
    let stale = famous_failures(playground).iter().find(|known| known.id == "stale").expect("it exists");
    let run = run_famous_failure(playground, stale, false, Lang::En).expect("it runs");
    lab_at(run.plan, run.end_us)
}

fn card(lab: &Playback, followed: &Followed) -> DecisionRow {
    lab.algorithm().decision(followed).expect("a card")
}

fn line_of(card: &DecisionRow) -> Option<&str> {
    card.line.as_ref().map(|line| line.id)
}

fn latest_use(lab: &Playback, line: &str) -> Option<DecisionRow> {
    lab.algorithm().decision(&Followed::Line { id: line.to_owned(), from: 0 })
}

fn shown_lines(plan: Plan) -> Vec<&'static str> {
    let handlers = lab_of(plan).algorithm().lines().expect("an algorithm").handlers;
    handlers.iter().flat_map(|handler| &handler.lines).map(|line| line.id).collect()
}

#[test]
fn a_card_has_the_node_its_values_and_the_cause() {
    let lab = stale_candidate();
    let refusals = lab.run().event_log().recent(Level::Protocol, 200);
    let event =
        refusals.iter().find(|event| event.notes.iter().any(|note| note.key == "raft.vote-refused-log")).expect("a refusal");
    let first = card(&lab, &Followed::Event(event.n));
    assert_eq!(line_of(&first), Some("log_behind"));
    assert_eq!(first.text, format!("{}: is entry 4 behind entry 7? Yes, so it refuses.", first.node_name));
    assert_eq!(first.detail, "Both logs end in term 1, so their length decides.");
    assert_eq!(first.marked, ["higher_term"]);
    assert_eq!(first.cause.expect("the request was sent").node, Some(NodeId(2)));
}

#[test]
fn the_end_of_a_famous_failure_shows_the_decision_that_its_result_tells() {
    let ending = card(&stale_candidate(), &Followed::Caption);
    assert_eq!(line_of(&ending), Some("log_behind"));
    assert!(ending.text.ends_with("Yes, so it refuses."), "{}", ending.text);
}

#[test]
fn a_setting_adds_its_lines() {
    let mut plan = plan_of("raft/play");
    assert!(!shown_lines(plan.clone()).contains(&"pre_vote"));
    netsplit_toolkit::playground::set(&mut plan, "pre_vote", 1);
    assert!(shown_lines(plan).contains(&"pre_vote"));
}

#[test]
fn a_crash_lights_no_line_and_nothing_after_the_cursor_is_shown() {
    let mut lab = lab_at(plan_of("raft/play"), 2 * SECOND);
    lab.act(Action::Crash(NodeId(1))).expect("S2 is up");
    let n = lab.cursor().event - 1;
    assert_eq!(line_of(&card(&lab, &Followed::Event(n))), None);
    assert!(latest_use(&lab, "commit").is_some());
    seek(&mut lab, 1_000);
    assert_eq!(lab.algorithm().decision(&Followed::Event(n)), None);
    assert_eq!(latest_use(&lab, "commit"), None);
}

#[test]
fn a_selected_node_is_followed_and_hidden_answers_stay_hidden() {
    let mut lab = lab_at(plan_of("raft/play"), 2 * SECOND);
    for node in (0..5).map(NodeId) {
        let followed = card(&lab, &Followed::Node(node));
        assert!(followed.event.node == Some(node) && followed.line.is_some(), "{followed:?}");
    }
    lab.hide_answers(true);
    assert_eq!(lab.algorithm().decision(&Followed::Node(NodeId(0))), None);
}

#[test]
fn playback_goes_to_the_next_use_of_a_line_and_tells_it() {
    let mut lab = lab_at(plan_of("raft/play"), 2 * SECOND);
    assert_eq!(lab.algorithm().next_use("backtrack"), None);
    let next = lab.algorithm().next_use("commit").expect("the clients go on");
    lab.narrator().cue(Cue::PlayToEvent(next.n), &Context::default());
    for frame in 0..5_000 {
        lab.narrator().advance(
            Frame { elapsed_ms: 16.0, now_ms: f64::from(frame) * 16.0, limit_us: u64::MAX, asks_class: false },
            &mut |_| false,
        );
    }
    assert_eq!((lab.cursor().event, lab.cursor().playing), (next.n + 1, false));
    let told = card(&lab, &Followed::Caption);
    assert_eq!((told.event.n, line_of(&told)), (next.n, Some("commit")));
}

#[test]
fn a_violation_points_back_at_the_broken_line() {
    let plan = plan_with_steps("raft/no-up-to-date-check");
    let lab = lab_at(plan, built_in("raft/no-up-to-date-check").lesson.end_us);
    let blamed = card(&lab, &Followed::Violation("leader-completeness".to_owned()));
    assert_eq!((line_of(&blamed), blamed.is_broken), (Some("log_behind"), true));
    assert!(blamed.text.ends_with("Yes, but it supports the candidate."), "{}", blamed.text);
    assert!(blamed.detail.starts_with("The right line would have decided otherwise"), "{}", blamed.detail);
    assert!(blamed.first_deviation.is_some_and(|first| first <= blamed.event.n));
}
