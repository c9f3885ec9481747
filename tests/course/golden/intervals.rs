//! The Intervals view: its figures are those of the run, and no text covers another.

use super::pictures::golden;
use crate::support::lab::lab_at;
use crate::support::legibility::assert_legible;
use crate::support::scenarios::plan_with_steps;
use crate::support::scenes::texts;
use netsplit_base::NodeId;
use netsplit_base::time::MS;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_lab::playback::Playback;
use netsplit_sim::plan::{Action, ClockAct, ClockPlan, Generator, Plan, PlannedAction, Setting};
use netsplit_sim::trace::NoTrace;
use netsplit_words::Lang;

/// A scenario's plan, with its steps performed.
fn performed(name: &str) -> Plan {
    plan_with_steps(&format!("clock/{name}"))
}

fn set(mut plan: Plan, name: &str, value: i64) -> Plan {
    plan.settings.retain(|setting| setting.name != name);
    plan.settings.push(Setting { name: name.to_owned(), value });
    plan
}

fn with_fault(mut plan: Plan, at_ms: u64, action: Action) -> Plan {
    plan.faults.push(PlannedAction { at_us: at_ms * MS, action });
    plan
}

/// Five servers, two of them with skewed clocks, and fifty busy clients.
fn crowd(mode: &str, verb: &str) -> Plan {
    let mut plan = set(Plan::new("clock", 5, 1), mode, 1);
    plan.cluster.clients = 50;
    plan.clocks = [(0, 6_000), (1, -6_000)].map(|(n, us)| ClockPlan { node: NodeId(n), wall_offset_us: us, rate_ppm: 0 }).into();
    let (every_us_min, every_us_max, mix) = (20 * MS, 60 * MS, vec![(verb.to_owned(), 1)]);
    plan.workload.generator = Some(Generator { start_us: 10 * MS, end_us: 900 * MS, every_us_min, every_us_max, keys: 1, mix });
    plan
}

fn at(plan: &Plan, at_us: u64) -> Playback {
    lab_at(plan.clone(), at_us)
}

fn draw(run: &Playback, options: &ViewOptions) -> Scene {
    run.scene("intervals", &ViewOptions { verdicts_elsewhere: true, ..options.clone() }).expect("there is such a view")
}

fn desktop(plan: &Plan, at_ms: u64) -> Scene {
    draw(&at(plan, at_ms * MS), &ViewOptions::sized(1100.0, 600.0))
}

fn is_red(scene: &Scene) -> bool {
    scene.shapes.iter().any(|shape| shape.fill == Some(Role::Violated))
}

#[track_caller]
fn assert_shows(scene: &Scene, wanted: &[&str]) {
    let all: Vec<&str> = texts(scene);
    for wanted in wanted {
        assert!(all.iter().any(|text| text.starts_with(wanted)), "{wanted} is not in {all:?}");
    }
}

#[test]
fn a_missing_wait_reverses_the_timestamps() {
    let plan = performed("no-commit-wait");
    let scene = desktop(&plan, 109);
    assert_shows(&scene, &["115", "107", "8 ms earlier", "Wrong order", "Missing wait: 14 ms", "arrives at 102 ms"]);
    assert!(is_red(&scene) && scene.label.contains("8 ms earlier"), "{}", scene.label);
    let said = scene.find("commit:2").and_then(|shape| shape.label.as_deref());
    assert_eq!(said, Some("Commit 2, from client 1 to S2: acknowledged. Its timestamp is 107 ms."));
    assert!(!is_red(&desktop(&plan, 107)), "commit 2 is not acknowledged yet");
    assert_shows(&draw(&at(&plan, 109 * MS), &ViewOptions::sized(360.0, 180.0)), &["115", "107", "8 ms earlier"]);
    golden("intervals-missing-wait", &scene, Theme::Light);
}

#[test]
fn commit_wait_keeps_the_order() {
    let plan = Plan { mutants: Vec::new(), ..performed("no-commit-wait") };
    assert_shows(&desktop(&plan, 110), &["Commit wait: 8 ms", "Commit 1: open"]);
    let scene = desktop(&plan, 140);
    assert_shows(&scene, &["115", "121", "6 ms later", "Correct order", "Commit wait: 14 ms"]);
    assert!(!is_red(&scene));
}

#[test]
fn a_crash_ends_the_wait_and_leaves_the_order_open() {
    let plan = with_fault(set(performed("commit-wait"), "deadline_us", 30_000), 107, Action::Crash(NodeId(0)));
    assert_shows(&desktop(&plan, 150), &["waits 5 ms", "Commit 1: no reply", "crashed", "Any order is valid"]);
}

#[test]
fn an_interval_that_misses_the_true_time_says_so() {
    let scene = desktop(&set(performed("commit-wait"), "epsilon_us", 2_000), 103);
    assert_shows(&scene, &["±2 ms", "Actual error: 6 ms", "misses true time"]);
    assert!(is_red(&scene));
}

#[test]
fn a_crowd_shows_the_two_commits_of_the_violation() {
    let plan = Plan { mutants: vec!["no_commit_wait".to_owned()], ..crowd("truetime", "commit") };
    let mut run = netsplit_toolkit::open(&plan).expect("it opens");
    while run.violation_count() == 0 && run.step(&mut NoTrace).is_some() {}
    let verdict = run.verdicts().into_iter().find(|verdict| verdict.evidence.is_some()).expect("a violation");
    let earlier = format!("{} earlier", netsplit_words::duration(Lang::En, verdict.note.args[3]));
    let scene = draw(&at(&plan, run.now_us()), &ViewOptions::sized(1100.0, 600.0));
    assert_shows(&scene, &[&earlier, "Wrong order", "2 of "]);
    assert!(desktop(&plan, 800).shapes.len() < 150);
}

#[test]
fn an_estimate_is_red_only_beyond_its_bound() {
    let (honest, boastful) = (desktop(&performed("asymmetric-link"), 300), desktop(&performed("claimed-bound"), 300));
    assert_shows(&honest, &["request 10 ms", "reply 90 ms", "off by 40 ms", "Within its ±50 ms"]);
    assert_shows(&boastful, &["off by 40 ms", "It claims ±42 µs"]);
    assert_eq!((is_red(&honest), is_red(&boastful)), (false, true));
}

#[test]
fn a_hybrid_timestamp_shows_whose_clock_it_came_from() {
    let plan = performed("hybrid-skew");
    let scene = desktop(&plan, 660);
    assert_shows(&scene, &["560", "220", "660", "340 ms", "S2's clock reaches 560."]);
    let said: Vec<String> = scene.targets().into_iter().map(|target| target.label).collect();
    assert!(said.contains(&"S2's clock reads 420 ms, and its event gets the timestamp (560, 3).".to_owned()), "{said:?}");
    golden("intervals-hybrid-360", &draw(&at(&plan, 660 * MS), &ViewOptions::sized(360.0, 330.0)), Theme::Dark);
    let limited = desktop(&set(plan, "max_offset_us", 250_000), 660);
    assert_shows(&limited, &["S2 rejects the message.", "340 ms", "limit: 250 ms"]);
    assert!(!is_red(&scene) && !is_red(&limited) && is_red(&desktop(&performed("hybrid-unbounded"), 500)));
}

#[test]
fn logical_clocks_show_their_wall_clocks() {
    assert_shows(&desktop(&crowd("vector", "event"), 50), &["12 ms", "clock 6 ms ahead", "clock 6 ms behind"]);
}

#[test]
fn no_text_overlaps_another_or_leaves_the_stage() {
    let names = ["no-commit-wait", "commit-wait", "earliest-timestamp", "asymmetric-link", "hybrid-skew", "hybrid-unbounded"];
    let jump = |by_us| Action::Clock { node: NodeId(0), act: ClockAct::Jump(by_us) };
    let far_off =
        [-3_600_000_000, 3_600_000_000].into_iter().flat_map(|us| names.map(|name| with_fault(performed(name), 1, jump(us))));
    let crowds = [crowd("truetime", "commit"), crowd("hybrid", "send"), crowd("vector", "event")];
    for (n, plan) in names.map(performed).into_iter().chain(crowds).chain(far_off).enumerate() {
        for at_ms in [0, 101, 105, 119, 140, 230, 700] {
            let run = at(&plan, at_ms * MS);
            for (width, height) in [(1100.0, 600.0), (768.0, 420.0), (360.0, 330.0), (320.0, 280.0), (360.0, 180.0)] {
                for lang in Lang::ALL {
                    let scene = draw(&run, &ViewOptions { lang, ..ViewOptions::sized(width, height) });
                    assert_legible(&scene, &format!("plan {n} at {at_ms} ms"));
                }
            }
        }
    }
}
