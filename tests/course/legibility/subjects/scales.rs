//! A lesson's fixed time axis.

use crate::legibility::moments::{follow, opened, walk};
use crate::legibility::{WINDOWS, pictures};
use crate::support::lab::seek;
use crate::support::scenarios::built_in;
use crate::support::scenes::text_of;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::Playback;
use netsplit_lab::stage::axis::LessonAxis;
use netsplit_scenario::Compiled;
use netsplit_words::Lang;
use std::collections::BTreeMap;

fn at_start(scenario: &Compiled) -> Playback {
    let mut lab = opened(scenario, scenario.plan.clone());
    seek(&mut lab, scenario.lesson.start_us);
    lab
}

#[test]
fn a_lesson_keeps_one_axis_in_both_runs_and_it_grows_with_a_longer_run() {
    let scenario = built_in("lock/pause-unfenced");
    let mut lab = at_start(&scenario);
    let (from_us, to_us) = LessonAxis::of(&lab.stage()).span("leases").expect("a span");
    assert_eq!(LessonAxis::of(&lab.stage()).span("cluster"), None);
    let scene = |span| lab.scene("leases", &ViewOptions { span, ..ViewOptions::sized(800.0, 400.0) });
    assert_eq!(scene(None), scene(Some((from_us as f64, to_us as f64))));
    assert_ne!(scene(None), scene(Some((0.0, 1e6))));
    for steps in 1..=scenario.lesson.steps.len() {
        follow(&mut lab, steps);
        assert_eq!(LessonAxis::of(&lab.stage()).span("leases"), Some((from_us, to_us)));
    }
    assert!((to_us / 10 * 8..to_us).contains(&lab.cursor().at_us), "the ending is near the right edge");
    assert_eq!(
        LessonAxis::of(&at_start(&scenario.lesson.fix.expect("a fix").scenario).stage()).span("leases"),
        Some((from_us, to_us))
    );
    seek(&mut lab, 2 * to_us);
    assert!(LessonAxis::of(&lab.stage()).span("leases").is_some_and(|span| span.0 == from_us && span.1 > lab.cursor().at_us));
    seek(&mut lab, 4 * to_us);
    assert_eq!(LessonAxis::of(&lab.stage()).span("leases"), None);
}

#[test]
fn the_shorter_run_has_the_axis_of_the_longer_one() {
    let scenario = built_in("lock/first-lock");
    let mut first = at_start(&scenario);
    follow(&mut first, scenario.lesson.steps.len());
    let (_, to_us) = LessonAxis::of(&first.stage()).span("leases").expect("a span");
    assert!(first.cursor().at_us < to_us / 100 * 85);
    assert_eq!(LessonAxis::of(&at_start(&scenario.lesson.fix.expect("a fix").scenario).stage()).span("leases"), Some((0, to_us)));
}

#[test]
fn a_late_lesson_begins_with_its_requests_or_shortly_before_its_start() {
    let mut scenario = built_in("lock/raft-leader-crash");
    assert_eq!(
        LessonAxis::of(&at_start(&scenario).stage()).span("leases").map(|span| span.0),
        Some(1_000_000),
        "client 1 asks for the lock"
    );
    scenario.plan.workload.operations[0].at_us = 500_000;
    let start_us = scenario.lesson.start_us;
    let mut lab = at_start(&scenario);
    let (from_us, to_us) = LessonAxis::of(&lab.stage()).span("leases").expect("a span");
    assert!((1..=(to_us - from_us) / 8).contains(&(start_us - from_us)) && from_us > 0);
    seek(&mut lab, from_us - 1);
    assert_eq!(LessonAxis::of(&lab.stage()).span("leases"), None);
    scenario = built_in("lock/challenge-two-holders");
    assert_eq!(
        LessonAxis::of(&at_start(&scenario).stage()).span("leases"),
        None,
        "an axis would give the solution's length away"
    );
}

/// The labels on a picture's time axis, with their places.
fn ticks(scene: &Scene) -> Vec<(String, i64)> {
    let is_time = |text: &str| text.ends_with('s') && text.starts_with(char::is_numeric) && text.split_whitespace().count() == 2;
    let low = scene.shapes.iter().filter(|shape| shape.bounds().1 > scene.height - 30.0);
    low.filter_map(|shape| {
        Some((text_of(shape).filter(|text| is_time(&text.content))?.content.to_string(), shape.bounds().0 as i64))
    })
    .collect()
}

fn laptop(lab: &Playback, scenario: &Compiled) -> Scene {
    pictures(lab, &scenario.lesson, &WINDOWS[0], Lang::En).remove(0)
}

#[test]
fn views_keep_their_ticks_through_both_runs() {
    for id in ["bus/payment-fails", "raft/replace-a-server", "clock/no-commit-wait", "clock/hybrid-skew", "region/strong-seat"] {
        let (scenario, mut first) = (built_in(id), None);
        walk(&scenario, |moment, lab| {
            let ticks = ticks(&laptop(lab, &scenario));
            assert!(ticks.len() > 3, "{id}, {moment}: {ticks:?}");
            assert_eq!(first.get_or_insert_with(|| ticks.clone()), &ticks, "{id}, {moment}");
        });
    }
}

#[test]
fn the_events_of_logical_clocks_keep_their_places() {
    for id in ["clock/lamport-concurrent", "clock/vectors-tell", "clock/overtaken"] {
        let (scenario, mut places) = (built_in(id), BTreeMap::new());
        walk(&scenario, |moment, lab| {
            let events = laptop(lab, &scenario).targets().into_iter().filter(|it| it.id.starts_with("pick:") && moment != "fix");
            for (event, x) in events.map(|it| (it.id, it.x + it.width / 2.0)) {
                assert!((*places.entry(event.clone()).or_insert(x) - x).abs() < 1.0, "{id}, {moment}: {event} has moved to {x}");
            }
        });
        assert!(places.len() > 3, "{id}");
    }
}

#[test]
fn the_axis_reaches_a_timestamp_in_the_near_future() {
    let end_us = |id| LessonAxis::of(&at_start(&built_in(id)).stage()).span("lanes").expect("a span").1;
    assert!(
        (7_000_000..7_500_000).contains(&end_us("region/fast-clock")),
        "Bob writes at 1.2 s, 5 s ahead, and a move may pass that"
    );
    assert!(end_us("store/conflict-rule") < 2_000_000, "a lead of 60 s would leave no room for the run");
}
