//! Every view with a time axis tells the page where its times are, so that the flags can stand below them.

use super::moves::completed;
use crate::support::lab::{lab_at, seek};
use crate::support::scenarios::{built_in, plan_of};
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::moves::MoveOptions;
use netsplit_lab::playback::Playback;
use netsplit_lab::stage::axis::LessonAxis;
use netsplit_registry::SYSTEMS;
use netsplit_toolkit::Axis;

/// A lesson for each picture with a time axis, and its view.
const LESSONS: &[(&str, &str)] = &[
    ("bus/payment-fails", "saga"),
    ("bus/saved-not-published", "lanes"),
    ("clock/lamport-concurrent", "clocks"),
    ("clock/no-commit-wait", "intervals"),
    ("clock/hybrid-skew", "intervals"),
    ("lock/pause-unfenced", "leases"),
    ("paxos/dueling-proposers", "lanes"),
    ("raft/write-at-risk", "lanes"),
    ("region/fast-clock", "lanes"),
    ("router/nearest", "regions"),
    ("rpc/reply-lost", "requests"),
    ("rpc/reply-lost", "plot"),
    ("store/shopping-cart", "lanes"),
    ("raft/replace-a-server", "members"),
];

type Span = (f64, f64);

/// A time on a picture's axis.
#[derive(Debug)]
struct Knot {
    us: f64,
    x: f64,
}

fn knots(lab: &Playback, view: &str, span: Option<Span>) -> Vec<Knot> {
    let options = ViewOptions { span, focus: Some("time-axis".to_owned()), ..ViewOptions::sized(1026.0, 434.0) };
    let mut knots = Vec::new();
    for target in lab.scene(view, &options).map(|scene| scene.targets()).unwrap_or_default() {
        if let Some(time) = target.id.strip_prefix("axis-time:") {
            knots.push(Knot { us: time.parse().expect("a time"), x: target.x + target.width / 2.0 });
        }
    }
    knots
}

/// Asserts that an axis runs from left to right and covers a span. Returns the pixels of the span's ends.
#[track_caller]
fn assert_covers(knots: &[Knot], span: Span, case: &str) -> [f64; 2] {
    assert!(knots.windows(2).all(|pair| pair[0].us < pair[1].us && pair[0].x <= pair[1].x), "{case}: {knots:?}");
    [span.0, span.1].map(|us| {
        let Some([a, b]) = knots.windows(2).find(|pair| pair[0].us <= us && us <= pair[1].us) else {
            panic!("{case}: {us} is not on the axis {knots:?}");
        };
        (a.x + (b.x - a.x) * (us - a.us) / (b.us - a.us)).round()
    })
}

#[test]
fn a_lesson_shares_its_axis_and_holds_it_still_during_a_move() {
    for (id, view) in LESSONS {
        let case = format!("{id}, {view}");
        let mut lab = completed(&built_in(id));
        let (from_us, to_us) = LessonAxis::of(&lab.stage()).span(view).expect(&case);
        let span = (from_us as f64, to_us as f64);
        assert_covers(&knots(&lab, view, None), span, &case);
        let held = assert_covers(&knots(&lab, view, Some(span)), span, &case);
        let Some(flag) = lab.moves().movable().into_iter().next() else { continue };
        let mut pending = lab
            .mover()
            .begin(
                &flag.ids,
                flag.at_us + (to_us - from_us) / 50,
                MoveOptions { is_kept: false, until_us: Some(0), limit_us: None },
            )
            .expect(&case);
        lab.mover().work(&mut pending, &mut |_| false).expect(&case);
        assert_eq!(assert_covers(&knots(&lab, view, Some(span)), span, &case), held, "{case}");
    }
}

#[test]
fn every_view_with_a_time_axis_takes_the_span_of_a_playground() {
    for system in SYSTEMS.iter().filter(|system| system.id != "own") {
        let id = format!("{}/play", system.id);
        let lab = lab_at(plan_of(&id), 3_000_000);
        for view in system.pictures.views.iter().filter(|view| lab.scene(view.id, &ViewOptions::sized(1026.0, 434.0)).is_some()) {
            let is_declared = matches!(view.axis, Axis::Time(_) | Axis::Ahead);
            if !is_declared && knots(&lab, view.id, None).is_empty() {
                continue;
            }
            let case = format!("{id}, {}", view.id);
            assert!(LESSONS.iter().any(|(_, known)| *known == view.id), "{case} needs a lesson in this test");
            for span in [(0.0, 3e6), (0.5e6, 2e6), (2e6, 9e6)] {
                assert_covers(&knots(&lab, view.id, Some(span)), span, &case);
            }
        }
    }
}

#[test]
fn every_picture_of_the_intervals_takes_a_span_before_or_after_the_cursor() {
    for id in ["clock/asymmetric-link", "clock/hybrid-skew", "clock/no-commit-wait", "clock/lamport-concurrent"] {
        let mut lab = completed(&built_in(id));
        seek(&mut lab, 2_000_000);
        for span in [(-1e5, 1e6), (1e6, 1e6 + 20.0), (5e6, 6e6)] {
            assert_covers(&knots(&lab, "intervals", Some(span)), span, id);
        }
    }
}
