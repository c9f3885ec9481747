//! A partition in the views with lanes, and the places by which a dragged line cuts them.

use super::presses::{open, press, seek};
use crate::support::legibility::assert_legible;
use crate::support::scenes::assert_shows;
use netsplit_base::NodeId;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::rift;
use netsplit_drawing::scene::{Dash, Form, Role, STAND, Scene};
use netsplit_lab::playback::Playback;
use netsplit_scenario::library;
use netsplit_shared_views::space_time::DiagramOptions;
use netsplit_timeline::causal_graph::Axis;
use netsplit_words::Lang;

/// A playground, one of its views, and two nodes whose lanes are neighbors.
const VIEWS: [(&str, &str, [u16; 2]); 4] =
    [("clock", "clocks", [0, 1]), ("rpc", "requests", [1, 0]), ("lock", "leases", [0, 1]), ("raft", "lanes", [0, 1])];
const LAPTOP: (f64, f64) = (1026.0, 434.0);
const SIZES: [(f64, f64); 3] = [LAPTOP, (360.0, 430.0), (470.0, 350.0)];

fn picture(lab: &Playback, view: &str, (width, height): (f64, f64)) -> Scene {
    lab.scene(view, &ViewOptions::sized(width, height)).expect("the system has this view")
}

fn lane_y(scene: &Scene, node: u16) -> f64 {
    scene.find(&format!("stand:{node}")).expect("the node has a lane").area().top
}

/// The nodes above and below the gap between two lanes.
fn sides_of_gap(scene: &Scene, [upper, _]: [u16; 2]) -> Vec<Vec<NodeId>> {
    let nodes = scene.stands().into_iter().map(|stand| NodeId(stand.id[STAND.len()..].parse().expect("it names a node")));
    let (above, below) = nodes.partition(|node: &NodeId| lane_y(scene, node.0) <= lane_y(scene, upper));
    vec![above, below]
}

fn play(lab: &mut Playback, us: u64) {
    let until_us = lab.cursor().at_us + us;
    seek(lab, until_us);
}

#[test]
fn a_partition_is_a_rift_between_the_lanes_that_a_press_heals_while_it_lasts() {
    for (system, view, [upper, lower]) in VIEWS {
        let mut lab = open(&format!("{system}/play"), None, Lang::En);
        press(&mut lab, "split S1");
        play(&mut lab, 400_000);
        for size in SIZES {
            assert_legible(&picture(&lab, view, size), view);
        }
        let scene = picture(&lab, view, LAPTOP);
        let is_between = |y: f64| lane_y(&scene, upper) < y && y < lane_y(&scene, lower);
        let mut rifts = scene.shapes.iter().filter(|shape| shape.id.as_deref() == Some(rift::ID));
        let area = rifts.find(|shape| is_between(shape.area().middle().y)).unwrap_or_else(|| panic!("{view} has no rift")).area();
        let mut across = (0..area.height as u16).map(|down| scene.hit(area.middle().x, area.top + f64::from(down)));
        assert!(across.any(|id| id == Some(rift::ID)), "{view}");

        press(&mut lab, "heal");
        play(&mut lab, 100_000);
        let scene = picture(&lab, view, LAPTOP);
        assert!(scene.find(rift::ID).is_none() && scene.find("partition:0").is_some(), "{view}");
    }
}

#[test]
fn a_draft_is_a_dashed_line_between_lanes_that_stay_in_place() {
    for (system, view, neighbors) in VIEWS {
        let lab = open(&format!("{system}/play"), None, Lang::En);
        let whole = picture(&lab, view, LAPTOP);
        let options = ViewOptions { draft: Some(sides_of_gap(&whole, neighbors)), ..ViewOptions::sized(LAPTOP.0, LAPTOP.1) };
        let drafted = lab.scene(view, &options).expect("the system has this view");
        assert_eq!(drafted.stands(), whole.stands(), "{view}");
        let gap = lane_y(&whole, neighbors[0])..lane_y(&whole, neighbors[1]);
        let mut dashed = drafted.shapes.iter().filter(|shape| shape.stroke.is_some_and(|stroke| stroke.dash == Dash::Dashed));
        let has_line = dashed.any(|shape| {
            matches!(shape.form, Form::Line { .. }) && gap.contains(&shape.area().middle().y) && shape.area().width > 500.0
        });
        assert!(has_line, "{view}");
    }
}

#[test]
fn every_playground_opens_on_a_view_that_a_line_can_cut_and_that_shows_the_rift() {
    for system in ["raft", "lock", "clock", "router", "paxos", "pbft", "hotstuff", "store", "rpc", "region", "bus", "commit"] {
        let id = format!("{system}/play");
        let view = library::compiled(&id).expect("it is built in").expect("it compiles").lesson.view.clone();
        let mut lab = open(&id, None, Lang::En);
        for size in SIZES {
            assert!(view == "cluster" || picture(&lab, &view, size).stands().len() > 1, "{system}");
        }
        press(&mut lab, "split");
        for size in SIZES {
            assert!(picture(&lab, &view, size).find(rift::ID).is_some(), "{system}");
        }
    }
}

/// The areas of the dark cracks that run along a picture's lanes.
fn level_cracks(scene: &Scene) -> Vec<Area> {
    let dark = scene.shapes.iter().filter(|shape| matches!(shape.form, Form::Polygon { .. }) && shape.fill == Some(Role::Ink));
    dark.map(|shape| shape.area()).filter(|area| area.width > 30.0).collect()
}

#[test]
fn space_time_has_a_rift_from_the_cut_to_the_repair_at_which_lost_messages_end() {
    let mut lab = open("raft/play", None, Lang::En);
    assert!(level_cracks(&picture(&lab, "space-time", LAPTOP)).is_empty());
    let cut_us = lab.cursor().at_us;
    press(&mut lab, "split S1");
    play(&mut lab, 150_000);
    press(&mut lab, "heal");
    play(&mut lab, 50_000);

    let along_time = DiagramOptions {
        window: (cut_us as f64 - 50_000.0, cut_us as f64 + 200_000.0),
        ..DiagramOptions::plain(&ViewOptions::sized(LAPTOP.0, LAPTOP.1))
    };
    let along_order = DiagramOptions { axis: Axis::Order, window: (0.0, 0.0), ..along_time.clone() };
    for options in [&along_time, &along_order] {
        let scene = lab.stage().space_time_scene(options);
        let [crack] = level_cracks(&scene)[..] else { panic!("one crack along {:?}", options.axis) };
        let [upper, lower] = ["node:0", "node:1"].map(|id| scene.find(id).expect("it has a lane").area().middle().y);
        assert!(upper < crack.top && crack.bottom() < lower);
        let actions = scene.shapes.iter().filter(|shape| shape.stroke.is_some_and(|stroke| stroke.dash == Dash::Dashed));
        let xs = Vec::from_iter(actions.filter(|shape| shape.id.is_some()).map(|shape| shape.area().middle().x));
        assert!((crack.left - xs[0]).abs() < 6.0 && (crack.right() - xs[1]).abs() < 6.0, "{crack:?} for {xs:?}");
    }

    let scene = lab.stage().space_time_scene(&along_time);
    assert_shows(&scene, &["S1 cut off"]);
    let rift_y = level_cracks(&scene)[0].middle().y;
    let is_lost = |label: &str| label.contains("from S1") && label.contains("lost");
    let last_lost = scene.shapes.iter().rfind(|shape| shape.label.as_deref().is_some_and(is_lost));
    assert!(last_lost.expect("S1 sends heartbeats").area().bottom() < rift_y);
}
