//! The Clocks view: its verdicts, the reader's choice of two events, and its layout.

use super::pictures::golden;
use crate::support::lab::lab_at;
use crate::support::legibility::{Fault, assert_legible_except};
use crate::support::scenarios::{built_in, from_toml};
use crate::support::scenes::texts;
use netsplit_base::{Level, NodeId};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::Playback;
use netsplit_scenario::library;
use netsplit_scenario::verify::{ends_us, with_steps};
use netsplit_sim::plan::{Action, Plan, PlannedAction};
use netsplit_words::Lang;

/// A scenario after its last step.
fn ended(id: &str) -> Playback {
    let scenario = built_in(id);
    lab_at(with_steps(&scenario).expect("its steps work"), ends_us(&scenario).expect("it ends"))
}

/// Servers that act on their own over a lossy network.
fn busy(servers: u16, clock: &str) -> Plan {
    let text = format!(
        "system = 'clock'\n[plan]\ncluster = {{ servers = {servers}, clients = 1 }}\nend = '60 s'\n\
         settings = {{ {clock} = 1, every_us_min = 50000, every_us_max = 300000 }}\n\
         network = {{ delay = '20 ms to 200 ms', loss = '20 %' }}"
    );
    from_toml(&text).plan
}

fn draw(run: &Playback, options: &ViewOptions) -> Scene {
    run.scene("clocks", options).expect("there is such a view")
}

fn desktop() -> ViewOptions {
    ViewOptions::sized(1100.0, 600.0)
}

/// The ids of the visible events, oldest first.
fn events(scene: &Scene) -> Vec<String> {
    scene.targets().into_iter().map(|target| target.id).filter(|id| id.starts_with("pick:")).collect()
}

fn picked(run: &Playback, ids: &[&str]) -> String {
    draw(run, &ViewOptions { selected: Some(ids.join(",")), ..desktop() }).label
}

#[track_caller]
fn assert_says(label: &str, wanted: &str) {
    assert!(label.contains(wanted), "{wanted} is not in: {label}");
}

#[test]
fn the_last_pictures_of_two_lessons() {
    golden("clocks-vectors", &draw(&ended("clock/vectors-tell"), &desktop()), Theme::Light);
    golden("clocks-overtaken-dark-360", &draw(&ended("clock/overtaken"), &ViewOptions::sized(360.0, 330.0)), Theme::Dark);
}

#[test]
fn the_default_pair_shows_the_point_of_each_scenario() {
    for (id, wanted) in [
        ("lamport-concurrent", "Lamport clock: 2 versus 5. Clocks suggest: A before B. In fact: Concurrent."),
        ("vectors-tell", "Events of S1: 2 versus 1. Events of S2: 0 versus 2. Events of S3: 0 versus 2. Concurrent."),
        ("overtaken", "S3 delivered B before A."),
        ("causal-broadcast", "A before B. B depends on A. S3 held B back and delivered A first."),
        ("held-for-ever", "Delivered at 1 of 3. A is held back at S2"),
        ("dropped-copy", "Delivered at 2 of 3. A has not reached S3, and no copy is left"),
        ("deaf-lamport", "4 versus 1. Clocks suggest: B before A. In fact: A before B."),
        ("deaf-vector", "Clocks say: Concurrent. In fact: A before B."),
        ("pruned-entries", "Events of S1: 1 versus 0."),
        ("null-is-equal", "Clocks say: Equal. In fact: Concurrent."),
        ("reused-dots", "Clocks say: Equal. In fact: Concurrent. S1 restarted"),
        ("fork-keeps-all", "0 to 1: 3 versus 3. Clocks say: Equal. In fact: Concurrent."),
        ("siblings", "A: x = 2, write 2 at S1. B: x = 3, write 3 at S1."),
        ("lost-sibling", "Clocks say: A before B. In fact: Concurrent."),
        ("tick-on-read", "Clocks say: Concurrent. In fact: Equal."),
        ("commit-wait", "no logical clocks"),
    ] {
        assert_says(&draw(&ended(&format!("clock/{id}")), &desktop()).label, wanted);
    }
}

#[test]
fn the_reader_picks_any_two_events() {
    let run = ended("clock/vectors-tell");
    let ids = events(&draw(&run, &desktop()));
    let (first, last) = (&*ids[0], &*ids[ids.len() - 1]);
    assert_says(&picked(&run, &[first]), "Select a second event");
    assert_says(&picked(&run, &[first, last]), "Events of S3: 0 versus 2. A before B.");
    assert_says(&picked(&run, &[last, first]), "Events of S3: 2 versus 0. B before A.");
    assert_eq!(picked(&run, &["pick:nonsense", "pick:.", "node:0"]), draw(&run, &desktop()).label);
}

/// The view finds the true order from the messages alone, so exact clocks must agree with it, also once old events are dropped.
#[test]
fn correct_clocks_agree_with_the_true_order_of_every_pair() {
    for clock in ["vector", "itc", "broadcast"] {
        let run = lab_at(busy(3, clock), 50_000_000);
        let ids = events(&draw(&run, &ViewOptions::sized(2400.0, 600.0)));
        let pairs = ids.iter().enumerate().flat_map(|(n, a)| ids[..n].iter().map(move |b| [&**b, &**a]));
        let labels: Vec<String> = pairs.map(|pair| picked(&run, &pair)).collect();
        for verdict in ["Concurrent.", "A before B."] {
            assert!(labels.iter().any(|label| label.contains(verdict)), "{clock}: no pair is {verdict}");
        }
        assert_eq!(labels.iter().find(|label| label.contains("In fact") || label.contains("delivered B before")), None);
    }
}

#[test]
fn a_command_is_described_in_the_words_of_the_lesson() {
    let told: Vec<String> =
        ended("clock/vectors-tell").run().event_log().recent(Level::Story, 100).into_iter().map(|event| event.text).collect();
    for wanted in ["You added a local event at S3.", "You told S1 to send a message to S3."] {
        assert_says(&told.join(" "), wanted);
    }
}

#[test]
fn a_crash_is_drawn_until_its_planned_restart() {
    let mut plan = busy(3, "vector");
    let restart = Action::Restart { node: NodeId(1), empty: false };
    plan.faults = [(1_000_000, Action::Crash(NodeId(1))), (2_000_000, restart)]
        .map(|(at_us, action)| PlannedAction { at_us, action })
        .into();
    let shows_crash = |at_us| texts(&draw(&lab_at(plan.clone(), at_us), &desktop())).contains(&"crashed");
    assert_eq!([1_900_000, 20_000_000].map(shows_crash), [true, false]);
}

#[test]
fn texts_stay_in_the_picture_and_apart() {
    let ids = library::all().iter().filter(|scenario| scenario.view == "clocks").map(|scenario| &*scenario.id);
    let crowds = [(5, "vector"), (24, "vector"), (4, "broadcast"), (4, "hybrid")];
    let crowds = crowds.map(|(servers, clock)| (clock, lab_at(busy(servers, clock), 20_000_000)));
    for (name, run) in ids.map(|id| (id, ended(id))).chain(crowds) {
        for ((width, height), lang) in [(360.0, 225.0), (360.0, 330.0), (740.0, 440.0), (1100.0, 600.0)]
            .into_iter()
            .flat_map(|size| Lang::ALL.map(|lang| (size, lang)))
        {
            let scene = draw(&run, &ViewOptions { lang, ..ViewOptions::sized(width, height) });
            assert_legible_except(&[Fault::CrossesEdge], &scene, &format!("{name}, {lang:?}"));
            for text in texts(&scene) {
                assert!(text.chars().count() == 1 || !text.ends_with('…'), "{name} at {width}, {lang:?}: {text}");
            }
        }
    }
}
