//! The two maps: their rift, and what their users get.

use super::presses::{open, press};
use crate::support::lab::{lab_of, seek};
use crate::support::legibility::assert_legible;
use crate::support::scenes::{text_of, texts};
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::rift;
use netsplit_drawing::scene::{Dash, Scene};
use netsplit_lab::playback::Playback;
use netsplit_lab::playground::OpenPlayground;
use netsplit_scenario::famous_failure::{famous_failures, run_famous_failure};
use netsplit_scenario::library;
use netsplit_words::Lang;

const SIZES: [(f64, f64); 3] = [(1026.0, 434.0), (360.0, 430.0), (470.0, 350.0)];

fn picture(lab: &Playback, view: &str, (width, height): (f64, f64)) -> Scene {
    lab.stage().bare_scene(view, &ViewOptions::sized(width, height)).expect("the view exists")
}

fn largest_texts(scene: &Scene) -> Vec<String> {
    let all = Vec::from_iter(scene.shapes.iter().filter_map(text_of));
    let size = all.iter().map(|text| text.size).fold(0.0, f64::max);
    all.iter().filter(|text| text.size == size).map(|text| text.content.replace('\u{a0}', " ")).collect()
}

fn wait(lab: &mut Playback, seconds: u64) {
    let at_us = lab.cursor().at_us + seconds * SECOND;
    seek(lab, at_us);
}

fn ending(system: &str, id: &str) -> Playback {
    let playground = library::find(&format!("{system}/play")).expect("it exists");
    let famous_failure = famous_failures(playground).iter().find(|known| known.id == id).expect(id);
    let run = run_famous_failure(playground, famous_failure, false, Lang::En).expect(id);
    let mut lab = lab_of(run.plan);
    seek(&mut lab, run.end_us);
    lab
}

#[test]
fn a_split_opens_a_rift_and_harms_users_in_the_largest_text() {
    for (id, view, seconds, harm) in [("region/play", "world", 0, "Cut off"), ("router/play", "map", 3, "50 % fail")] {
        let mut lab = open(id, None, Lang::En);
        press(&mut lab, "split");
        wait(&mut lab, seconds);
        for size in SIZES {
            let scene = picture(&lab, view, size);
            assert!(scene.find(rift::ID).is_some(), "{id} at {size:?}");
            assert!(largest_texts(&scene).iter().any(|text| text == harm), "{id} at {size:?}: {:?}", largest_texts(&scene));
            assert_legible(&scene, id);
        }
    }
}

#[test]
fn a_split_names_no_node_that_the_map_lacks() {
    let mut lab = open("region/play", None, Lang::En);
    press(&mut lab, "split");
    let run = lab.run();
    let cut = run.row_context().cut(&run.session().run().cuts()[0]);
    assert_eq!(cut.spoken, "The network is partitioned: Virginia versus all other nodes.");
}

#[test]
fn a_draft_is_a_dashed_line_and_no_rift_yet() {
    let lab = open("region/play", None, Lang::En);
    let west = [2, 6].map(NodeId);
    let east = [0, 1, 3, 4, 5, 7].map(NodeId);
    let options = ViewOptions {
        draft: Some(vec![west.into(), east.into()]),
        cut_line: Some((Point::new(0.25, 0.0), Point::new(0.25, 1.0))),
        ..ViewOptions::sized(470.0, 350.0)
    };
    let scene = lab.scene("world", &options).expect("the view exists");
    assert!(scene.find(rift::ID).is_none());
    assert!(
        scene.shapes.iter().any(|shape| shape.stroke.is_some_and(|it| it.dash == Dash::Dashed) && shape.area().height > 300.0)
    );
}

#[test]
fn each_famous_failure_of_the_regions_ends_on_its_harm() {
    for (id, harm) in [("conflict", "Lost"), ("clock", "Lost"), ("own-write", "Stale"), ("failover", "Lost")] {
        let lab = ending("region", id);
        for size in SIZES {
            let scene = picture(&lab, "world", size);
            assert!(largest_texts(&scene).iter().any(|text| text == harm), "{id} at {size:?}: {:?}", texts(&scene));
            assert_legible(&scene, id);
        }
    }
}

#[test]
fn a_gray_failure_shows_the_counts_of_the_checkers() {
    let scene = picture(&ending("router", "gray"), "map", SIZES[0]);
    let counts = Vec::from_iter(texts(&scene).into_iter().filter(|text| ["0", "1", "2", "3"].contains(text)));
    assert!(counts.len() == 16 && counts.contains(&"0") && counts.contains(&"1"), "{counts:?}");
}

#[test]
fn a_phone_closes_in_on_a_region_in_trouble() {
    let mut lab = open("router/play", None, Lang::En);
    let shows_tokyo = |lab: &Playback, size| picture(lab, "map", size).find("node:4").is_some();
    assert!(shows_tokyo(&lab, SIZES[1]));
    press(&mut lab, "crash Virginia");
    assert!(shows_tokyo(&lab, SIZES[0]) && !shows_tokyo(&lab, SIZES[1]));
}

#[test]
fn the_first_tab_of_the_regions_is_the_map_and_every_view_has_one() {
    let lab = open("region/play", None, Lang::En);
    let tabs = OpenPlayground::of(lab.run()).row().expect("a playground").tabs;
    let views = lab.run().session().run().info().views;
    assert_eq!(tabs[0], "world");
    assert!(tabs.len() == views.len() && views.iter().all(|view| tabs.contains(view)), "{views:?}");
}
