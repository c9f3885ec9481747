//! The Plot view agrees with the run, and its labels fit every size.

use crate::support::lab::{seek, session_of};
use crate::support::legibility::{Fault, assert_legible_except};
use crate::support::scenarios::plan_of;
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::{Dash, Form, Role, Scene, Shape};
use netsplit_lab::playback::{Goals, Playback};
use netsplit_rpc::requests::{load_of, requests_of};
use netsplit_scenario::library;
use netsplit_sim::plan::{Action, Plan, PlannedAction, Setting};
use netsplit_words::Lang;

const S1: NodeId = NodeId(0);

/// 80 calls per second for a capacity of 100, with up to four attempts each. The server is paused from 10 s to 13 s.
fn storm(settings: &[(&str, i64)]) -> Plan {
    let mut plan = plan_of("rpc/no-retries");
    let settings = [("attempts", 4), ("trigger_for_us", 0)].iter().chain(settings);
    plan.settings.extend(settings.map(|(name, value)| Setting { name: (*name).to_owned(), value: *value }));
    let faults = [(10, Action::Pause(S1)), (13, Action::Resume(S1))];
    plan.faults = faults.map(|(second, action)| PlannedAction { at_us: second * SECOND, action }).to_vec();
    plan
}

fn played(plan: Plan, lang: Lang, at_us: u64) -> Playback {
    let mut lab = Playback::new(session_of(plan), lang, Goals::default(), 33.0);
    seek(&mut lab, at_us);
    lab
}

fn plot(lab: &Playback) -> Scene {
    lab.scene("plot", &ViewOptions::sized(1100.0, 600.0)).expect("there is such a view")
}

fn text_of(shape: &Shape) -> Option<&str> {
    if let Form::Text(text) = &shape.form { Some(&text.content) } else { None }
}

fn says(scene: &Scene, start: &str) -> bool {
    scene.shapes.iter().filter_map(text_of).any(|text| text.starts_with(start))
}

fn told<'a>(scene: &'a Scene, id: &str) -> &'a str {
    scene.find(id).and_then(|shape| shape.label.as_deref()).unwrap_or_default()
}

fn numbers(text: &str) -> Vec<u32> {
    text.split([' ', ',', '.']).filter_map(|word| word.parse().ok()).collect()
}

#[test]
fn a_storm_shows_its_retries_its_queue_and_no_recovery() {
    assert_eq!(plot(&played(storm(&[]), Lang::En, 0)).label, "No data yet.");
    let lab = played(storm(&[]), Lang::En, 40 * SECOND + 500 * MS);
    let (scene, last) = (plot(&lab), load_of(lab.run().session().run())[39]);
    let [second, demand, goodput, offered, retries] = numbers(told(&scene, "plot"))[..] else { panic!("{}", scene.label) };
    assert_eq!((second, demand, goodput, offered - retries), (40, last.demand, 0, last.demand));
    assert!(offered.abs_diff(last.offered) <= 2 && offered > 280, "{offered} were sent, and {} arrived", last.offered);
    assert_eq!(told(&scene, "figure"), "Goodput: 0. No recovery. 27 s after the pause.");
    assert_eq!(told(&scene, "fault:0"), "Pause, 3 s: S1 does no work");
    let waiting = requests_of(lab.run().session().run()).and_then(|requests| requests.server).expect("a server").waiting.0;
    assert!(told(&scene, "queue").starts_with(&format!("{waiting} requests are waiting at S1. Full: a request waits ")));
    for label in ["Offered load", "Retries", "Capacity", "New calls", "Goodput: calls", "Calls succeed"] {
        assert!(says(&scene, label), "{label}");
    }
    assert!(!says(&scene, "Calls succeed again") && !says(&scene, "The budget") && scene.find("fault:1").is_none());
}

#[test]
fn requests_wait_at_a_paused_server() {
    let waiting = |at_us| numbers(told(&plot(&played(storm(&[]), Lang::En, at_us)), "queue"))[0];
    let (paused, resumed) = (waiting(13 * SECOND - MS), waiting(13 * SECOND + MS));
    assert!(paused > 500 && paused.abs_diff(resumed) < 10, "{paused} {resumed}");
}

#[test]
fn a_budget_is_named_only_where_it_stops_retries() {
    let scene = plot(&played(storm(&[("budget_capacity_mtok", 100_000)]), Lang::En, 40 * SECOND));
    assert!(told(&scene, "figure").contains("Recovery time: 14 s.") && says(&scene, "The queue drains"));
    assert!(says(&scene, "The budget stops the retries") && says(&scene, "Calls succeed again"));
    let unchecked = plot(&played(plan_of("rpc/token-budget"), Lang::En, 30 * SECOND));
    assert!(!says(&unchecked, "The budget") && !says(&unchecked, "Budget"));
}

#[test]
fn a_storm_and_its_cure_have_the_same_scales() {
    let ticks = |budget| {
        let mut plan = Plan { faults: storm(&[]).faults, ..plan_of("rpc/metastable") };
        plan.settings.push(Setting { name: "budget_capacity_mtok".to_owned(), value: budget });
        let scene = plot(&played(plan, Lang::En, 40 * SECOND));
        let is_tick = |shape: &Shape, text| text_of(shape) == Some(text) && shape.bounds().0 < 200.0;
        ["100", "300", "1000"].map(|text| scene.shapes.iter().find(|shape| is_tick(shape, text)).expect(text).bounds())
    };
    assert_eq!(ticks(0), ticks(100_000));
}

#[test]
fn a_lossy_period_is_shaded_from_its_start_to_its_end() {
    let scene = plot(&played(plan_of("rpc/challenge-loss-and-stall"), Lang::En, 20 * SECOND));
    let [pause, loss] = ["fault:0", "fault:1"].map(|id| scene.find(id).expect(id).bounds());
    let tenths = |x: f64| (110.0 + 30.0 * (x - pause.0) / (pause.2 - pause.0)).round();
    assert_eq!((tenths(loss.0), tenths(loss.2)), (10.0, 90.0));
    assert!(scene.find("fault:2").is_none());
}

#[test]
fn the_successful_calls_so_far_are_counted_on_wide_and_narrow_stages() {
    let lab = played(storm(&[]), Lang::En, 8_500 * MS);
    let total = load_of(lab.run().session().run()).iter().map(|second| second.goodput).sum::<u32>().to_string();
    for (width, height) in [(360.0, 280.0), (1000.0, 300.0), (1100.0, 600.0)] {
        let scene = lab.scene("plot", &ViewOptions::sized(width, height)).expect("there is such a view");
        assert!(says(&scene, &total) && says(&scene, "succeeded"), "{width}");
        assert!(scene.label.ends_with(&format!("{total} calls have succeeded so far.")), "{}", scene.label);
    }
}

#[test]
fn the_capacity_falls_by_the_factor_of_a_slowdown() {
    let scene = plot(&played(plan_of("rpc/no-retries"), Lang::En, 20 * SECOND));
    assert_eq!(told(&scene, "fault:0"), "Slowdown, 3 s: S1 is 8 times slower");
    let is_capacity = |shape: &&Shape| shape.stroke.is_some_and(|stroke| (stroke.role, stroke.dash) == (Role::Ink, Dash::Dashed));
    let (_, healthy, _, slow) = scene.shapes.iter().find(is_capacity).expect("a line").bounds();
    let is_goodput = |shape: &&Shape| shape.fill == Some(Role::epoch(1)) && matches!(shape.form, Form::Polygon { .. });
    let zero = scene.shapes.iter().find(is_goodput).expect("an area").bounds().3;
    assert!(((zero - healthy) / (zero - slow) - 8.0).abs() < 1e-6);
    assert!(!says(&scene, "Retries"), "there are none");
}

#[test]
fn open_breakers_and_their_trials_are_counted() {
    let breakers = |at_us| plot(&played(storm(&[("breaker_percent", 50), ("breaker_window_us", 5_000_000)]), Lang::En, at_us));
    let open = "4 of 4 circuit breakers are open or half-open. Trials so far: 0 failed, 0 succeeded.";
    assert_eq!(told(&breakers(14 * SECOND), "breakers"), open);
    let closed = "0 of 4 circuit breakers are open or half-open. Trials so far: 4 failed, 4 succeeded.";
    assert_eq!(told(&breakers(30 * SECOND), "breakers"), closed);
}

#[test]
fn a_lightly_loaded_run_shows_latency_even_between_events() {
    let lab = played(plan_of("rpc/hedged-reads"), Lang::En, 10 * SECOND);
    let scene = plot(&lab);
    assert!(says(&scene, "p99") && scene.label.contains("99% at most") && scene.find("queue").is_none(), "{}", scene.label);
}

#[test]
fn no_text_covers_another_or_leaves_the_picture() {
    let mut crowd = storm(&[("breaker_percent", 50), ("breaker_least", 4), ("queue", 2)]);
    crowd.cluster.clients = 50;
    crowd.workload.generator.as_mut().expect("a generator").every_us_max = 1_250 * MS;
    let variants = ["rpc/controlled-delay", "rpc/hedged-reads", "rpc/throttled-retries", "rpc/three-tiers"].map(plan_of);
    for (n, plan) in [storm(&[]), crowd].into_iter().chain(variants).enumerate() {
        for (lang, at_us) in [(Lang::En, 12_500 * MS), (Lang::De, 36 * SECOND)] {
            let lab = played(plan.clone(), lang, at_us);
            for (width, height) in [(320.0, 150.0), (360.0, 330.0), (700.0, 190.0), (740.0, 440.0), (1100.0, 600.0)] {
                let scene = lab.scene("plot", &ViewOptions::sized(width, height)).expect("there is such a view");
                assert_legible_except(&[Fault::Shortened], &scene, &format!("plan {n}"));
            }
        }
    }
}

#[test]
fn a_card_names_recovery_first_only_if_its_scenario_violates_it() {
    let violated = |id| library::cards().into_iter().find(|card| card.id == id).expect("a card").falls;
    assert_eq!(violated("rpc/metastable"), ["recovers", "clean-end", "no-late-work"]);
    assert_eq!(violated("rpc/below-the-boundary"), ["clean-end", "no-late-work"]);
}
