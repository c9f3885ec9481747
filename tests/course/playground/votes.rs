//! The Votes view of two-phase commit: its texts agree with each other.

use super::famous_failures::playground;
use crate::support::lab::{lab_of, seek};
use crate::support::scenarios::plan_of;
use crate::support::scenes::{label_of, texts};
use netsplit_drawing::layout::ViewOptions;
use netsplit_scenario::famous_failure::{famous_failures, run_famous_failure};
use netsplit_sim::plan::Plan;
use netsplit_words::Lang;

/// Asserts that exactly the participants whose cell says `in doubt` must wait, and that no other is blocked. Returns the number
/// of pictures in which a participant saves a decision.
fn assert_waiting_agrees(plan: Plan, end_us: u64) -> usize {
    let mut lab = lab_of(plan);
    let mut saving = 0;
    for at_us in (0..end_us).step_by(20_000) {
        seek(&mut lab, at_us);
        let scene = lab.scene("votes", &ViewOptions::sized(1026.0, 434.0)).expect("a view");
        let shown = texts(&scene);
        // The table is about a later transaction than the time in doubt.
        if shown.iter().any(|text| text.starts_with("Decision on")) {
            continue;
        }
        let count = |wanted: &str| shown.iter().filter(|text| **text == wanted).count();
        let waiting = shown.iter().find_map(|text| text.strip_suffix(" of 3 must wait")).unwrap_or("0");
        assert_eq!(waiting, count("in doubt").to_string(), "{at_us} µs: {shown:?}");
        assert!(count("blocked") <= count("in doubt"), "{at_us} µs: {shown:?}");
        saving += usize::from(label_of(&scene, "doubt").ends_with("decision received"));
    }
    saving
}

#[test]
fn a_participant_that_has_heard_the_decision_neither_waits_nor_is_blocked() {
    let playground = playground("commit");
    let mut saving = assert_waiting_agrees(plan_of("commit/play"), 4_000_000);
    for famous_failure in famous_failures(&playground) {
        let run = run_famous_failure(&playground, famous_failure, false, Lang::En).expect("it runs");
        saving += assert_waiting_agrees(run.plan, run.end_us + 2_000_000);
    }
    assert!(saving > 0);
}
