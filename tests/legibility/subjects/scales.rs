//! A lesson's fixed time axis.

use crate::moments::{follow, opened, seek};
use netsplit::drawing::layout::ViewOptions;
use netsplit::lab::playback::Playback;
use netsplit::scenario::{Compiled, library};

fn at_start(scenario: &Compiled) -> Playback {
    let mut lab = opened(scenario, scenario.plan.clone());
    seek(&mut lab, scenario.lesson.start_us);
    lab
}

fn lesson(id: &str) -> Compiled {
    library::compiled(id).expect("it is built in").expect("it compiles")
}

#[test]
fn a_lesson_keeps_one_axis_in_both_runs_and_it_grows_with_a_longer_run() {
    let scenario = lesson("lock/pause-unfenced");
    let mut lab = at_start(&scenario);
    let (from_us, to_us) = lab.lesson_span("leases").expect("a span");
    assert_eq!(lab.lesson_span("cluster"), None);
    let scene = |span| lab.scene("leases", &ViewOptions { span, ..ViewOptions::sized(800.0, 400.0) });
    assert_eq!(scene(None), scene(Some((from_us as f64, to_us as f64))));
    assert_ne!(scene(None), scene(Some((0.0, 1e6))));
    for steps in 1..=scenario.lesson.steps.len() {
        follow(&mut lab, steps);
        assert_eq!(lab.lesson_span("leases"), Some((from_us, to_us)));
    }
    assert!((to_us / 10 * 8..to_us).contains(&lab.cursor().at_us), "the ending is near the right edge");
    assert_eq!(at_start(&scenario.lesson.fix.expect("a fix").scenario).lesson_span("leases"), Some((from_us, to_us)));
    seek(&mut lab, 2 * to_us);
    assert!(lab.lesson_span("leases").is_some_and(|span| span.0 == from_us && span.1 > lab.cursor().at_us));
    seek(&mut lab, 4 * to_us);
    assert_eq!(lab.lesson_span("leases"), None);
}

#[test]
fn the_shorter_run_has_the_axis_of_the_longer_one() {
    let scenario = lesson("lock/first-lock");
    let mut first = at_start(&scenario);
    follow(&mut first, scenario.lesson.steps.len());
    let (_, to_us) = first.lesson_span("leases").expect("a span");
    assert!(first.cursor().at_us < to_us / 100 * 85);
    assert_eq!(at_start(&scenario.lesson.fix.expect("a fix").scenario).lesson_span("leases"), Some((0, to_us)));
}

#[test]
fn a_late_lesson_begins_with_its_requests_or_shortly_before_its_start() {
    let mut scenario = lesson("lock/raft-leader-crash");
    assert_eq!(at_start(&scenario).lesson_span("leases").map(|span| span.0), Some(1_000_000), "client 1 asks for the lock");
    scenario.plan.workload.operations[0].at_us = 500_000;
    let start_us = scenario.lesson.start_us;
    let mut lab = at_start(&scenario);
    let (from_us, to_us) = lab.lesson_span("leases").expect("a span");
    assert!((1..=(to_us - from_us) / 8).contains(&(start_us - from_us)) && from_us > 0);
    seek(&mut lab, from_us - 1);
    assert_eq!(lab.lesson_span("leases"), None);
    scenario = lesson("lock/challenge-two-holders");
    assert_eq!(at_start(&scenario).lesson_span("leases"), None, "an axis would give the solution's length away");
}
