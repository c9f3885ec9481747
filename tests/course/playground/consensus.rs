//! The opening pictures of Paxos, PBFT and HotStuff show what sets each apart from Raft.

use super::famous_failures::playground;
use super::presses::{open, press};
use crate::support::lab::seek;
use crate::support::legibility::assert_legible;
use crate::support::scenes::{assert_shows, text_of, texts};
use netsplit_base::time::{MS, SECOND};
use netsplit_drawing::geometry::Area;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::Playback;
use netsplit_scenario::famous_failure::{FamousFailureRun, famous_failures, run_famous_failure};
use netsplit_words::Lang;

const LAPTOP: (f64, f64) = (1026.0, 434.0);
const STAGES: [(f64, f64); 3] = [LAPTOP, (360.0, 430.0), (470.0, 350.0)];

fn picture(lab: &Playback, view: &str, (width, height): (f64, f64)) -> Scene {
    lab.scene(view, &ViewOptions::sized(width, height)).expect(view)
}

fn label<'a>(scene: &'a Scene, id: &str) -> &'a str {
    scene.find(id).and_then(|shape| shape.label.as_deref()).expect(id)
}

fn famous_failure(system: &str, id: &str) -> FamousFailureRun {
    let playground = playground(system);
    let famous_failure = famous_failures(&playground).iter().find(|known| known.id == id).expect(id);
    run_famous_failure(&playground, famous_failure, false, Lang::En).expect(id)
}

fn at_end_of(system: &str, id: &str) -> Playback {
    let run = famous_failure(system, id);
    let mut lab = open(&format!("{system}/play"), Some(run.plan), Lang::En);
    seek(&mut lab, run.end_us);
    lab
}

#[test]
fn paxos_shows_what_each_acceptor_has_promised_and_accepted() {
    let lab = at_end_of("paxos", "hole");
    for size in STAGES {
        let scene = picture(&lab, "cluster", size);
        assert!(label(&scene, "promises").starts_with("Acceptors, promised, S1: 1, S2: "));
        assert_eq!(label(&scene, "slot:1"), "Acceptors, slot 1: hole, S1: x=1");
        assert_eq!(label(&scene, "slot:2"), "Acceptors, slot 2, S1: y=2, S2: y=2, S3: y=2");
    }
}

#[test]
fn pbfts_tally_shows_what_the_honest_replicas_have_executed() {
    let lab = at_end_of("pbft", "traitors");
    for size in STAGES {
        assert_eq!(label(&picture(&lab, "cluster", size), "tally:3"), "Number 1, executed, R0: ?, R1: ?, R2: x=1, R3: x=2");
    }
}

#[test]
fn pbfts_replicas_keep_their_places_after_a_view_change() {
    let before = open("pbft/play", None, Lang::En);
    let after = at_end_of("pbft", "primary");
    for view in ["cluster", "replicas"] {
        for size in STAGES {
            let order = |lab| {
                let [r0, r1] = ["node:0", "node:1"].map(|id| picture(lab, view, size).find(id).expect(id).area().middle());
                (r0.x < r1.x, r0.y < r1.y)
            };
            assert_eq!(order(&before), order(&after), "{view} at {size:?}");
        }
    }
}

#[test]
fn a_famous_failure_opens_its_own_view_or_else_the_playgrounds() {
    assert_eq!(famous_failure("pbft", "primary").view, "replicas");
    assert_eq!(famous_failure("pbft", "liar").view, "cluster");
}

#[test]
fn hotstuff_marks_certificates_and_the_chain_of_three() {
    let mut lab = open("hotstuff/play", None, Lang::En);
    seek(&mut lab, SECOND);
    assert_shows(&picture(&lab, "cluster", LAPTOP), &["certificate"]);
    for size in STAGES {
        let scene = picture(&lab, "cluster", size);
        assert!(label(&scene, "reason:0").contains("certifi"), "{:?}", texts(&scene));
    }
}

#[test]
fn the_pictures_are_legible_after_a_split() {
    for system in ["paxos", "pbft", "hotstuff"] {
        for lang in Lang::ALL {
            let mut lab = open(&format!("{system}/play"), None, lang);
            press(&mut lab, "split");
            let later_us = lab.cursor().at_us + 600 * MS;
            seek(&mut lab, later_us);
            for size in STAGES {
                assert_legible(&picture(&lab, "cluster", size), system);
            }
        }
    }
}

/// A phone held upright, the same below a browser's bars, and a turned one.
const PHONES: [(f64, f64); 3] = [(360.0, 430.0), (360.0, 360.0), (470.0, 350.0)];

fn servers(lab: &Playback, scene: &Scene) -> Vec<Area> {
    let count = lab.run().session().run().cluster().servers;
    (0..count).map(|n| scene.find(&format!("node:{n}")).expect("it is drawn").area()).collect()
}

/// The number of servers with a box for `x` just below them.
fn servers_with_values(lab: &Playback, size: (f64, f64)) -> usize {
    let scene = picture(lab, "cluster", size);
    let keys = Vec::from_iter(scene.shapes.iter().filter(|shape| text_of(shape).is_some_and(|text| text.content == "x")));
    let has_value =
        |server: &Area| keys.iter().any(|key| Area { top: server.bottom(), height: 40.0, ..*server }.overlaps(key.area()));
    servers(lab, &scene).into_iter().filter(has_value).count()
}

#[test]
fn on_a_phone_servers_show_their_values_only_beside_a_traitor() {
    for (system, id, wanted) in
        [("paxos", "leader", 0), ("pbft", "primary", 0), ("hotstuff", "leader", 0), ("hotstuff", "two-blocks", 4)]
    {
        let lab = at_end_of(system, id);
        for size in PHONES {
            assert_eq!(servers_with_values(&lab, size), wanted, "{system}, {id}, {size:?}");
        }
    }
}

#[test]
fn on_a_phone_a_split_moves_no_server() {
    let mut moved = Vec::new();
    for system in ["paxos", "pbft", "hotstuff"] {
        let mut lab = open(&format!("{system}/play"), None, Lang::En);
        let places =
            |lab: &Playback, size| Vec::from_iter(servers(lab, &picture(lab, "cluster", size)).into_iter().map(Area::middle));
        let before = PHONES.map(|size| places(&lab, size));
        press(&mut lab, "split");
        for (size, before) in PHONES.into_iter().zip(before) {
            if places(&lab, size) != before {
                moved.push((system, size));
            }
        }
    }
    assert!(moved.is_empty(), "{moved:?}");
}

#[test]
fn on_a_phone_each_block_of_a_fork_has_its_label() {
    let lab = at_end_of("hotstuff", "two-blocks");
    for size in PHONES {
        let scene = picture(&lab, "cluster", size);
        assert!(scene.find("block:1").is_some() && scene.find("block:11b").is_some(), "{size:?}");
        for block in scene.shapes.iter().filter(|shape| shape.id.as_ref().is_some_and(|id| id.starts_with("block:"))) {
            let has_label =
                scene.shapes.iter().any(|shape| text_of(shape).is_some() && block.area().overlaps(shape.area().inset(5.0)));
            assert!(has_label, "{:?} at {size:?}", block.id);
        }
    }
}
