//! A partition in the picture: its rift, its sides, and the places of the nodes.

use super::presses::{open, press, seek};
use crate::support::legibility::assert_legible;
use crate::support::scenes::assert_shows;
use netsplit_base::RunSide;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::rift;
use netsplit_drawing::scene::Scene;
use netsplit_lab::inspect::availability::Availability;
use netsplit_lab::playback::Playback;
use netsplit_lab::press::named_node;
use netsplit_words::Lang;

const LAPTOP: (f64, f64) = (1060.0, 434.0);
const PHONE: (f64, f64) = (360.0, 300.0);

fn picture(lab: &Playback, (width, height): (f64, f64)) -> Scene {
    lab.scene("cluster", &ViewOptions::sized(width, height)).expect("every system has a cluster view")
}

fn bounds(scene: &Scene, id: &str) -> (f64, f64, f64, f64) {
    scene.find(id).unwrap_or_else(|| panic!("the picture lacks {id}")).bounds()
}

#[test]
fn a_split_opens_a_rift_and_a_heal_closes_it() {
    for system in ["raft", "lock", "clock", "store", "rpc", "commit", "bus", "region", "paxos", "pbft", "hotstuff"] {
        let mut lab = open(&format!("{system}/play"), None, Lang::De);
        press(&mut lab, "split");
        assert!(picture(&lab, LAPTOP).find(rift::ID).is_some(), "{system}");
        for size in [LAPTOP, PHONE] {
            assert_legible(&picture(&lab, size), system);
        }
        press(&mut lab, "heal");
        assert!(picture(&lab, LAPTOP).find(rift::ID).is_none(), "{system}");
    }
}

#[test]
fn the_rift_closes_around_a_node_that_cannot_leave_its_place() {
    let cases = [("router", "map", "Virginia"), ("router", "cluster", "Virginia"), ("pbft", "replicas", "R2")];
    for (system, view, name) in cases {
        let mut lab = open(&format!("{system}/play"), None, Lang::En);
        press(&mut lab, &format!("split {name}"));
        let node = named_node(name, lab.run()).expect("the node exists");
        for (width, height) in [LAPTOP, (360.0, 430.0), (470.0, 350.0)] {
            let scene = lab.scene(view, &ViewOptions::sized(width, height)).expect("the system has this view");
            let crack = scene.find(rift::ID).unwrap_or_else(|| panic!("{view} has no rift at {width}")).area();
            let body = scene.find(&format!("node:{}", node.0)).expect("it is drawn").area();
            assert!(crack.contains(body) && crack.height < height / 2.0, "{view} at {width}: {crack:?}");
            assert_legible(&scene, view);
        }
    }
}

#[test]
fn a_split_moves_no_server_of_raft_the_locks_or_the_clocks() {
    for (id, servers) in [("raft/play", 5), ("lock/play", 5), ("clock/play", 3)] {
        let mut lab = open(id, None, Lang::En);
        let whole = picture(&lab, LAPTOP);
        press(&mut lab, "split");
        let split = picture(&lab, LAPTOP);
        for node in (0..servers).map(|n| format!("node:{n}")) {
            assert_eq!(bounds(&split, &node), bounds(&whole, &node), "{id}: {node}");
        }
    }
}

#[test]
fn a_split_opens_a_rift_in_the_flow_of_the_bus() {
    let flow = |lab: &Playback, (width, height)| lab.scene("flow", &ViewOptions::sized(width, height)).expect("the bus has it");
    let mut lab = open("bus/play", None, Lang::En);
    press(&mut lab, "split");
    for size in [LAPTOP, PHONE] {
        let scene = flow(&lab, size);
        assert!(scene.find(rift::ID).is_some() && scene.label.contains("Fraud check."), "{}", scene.label);
        assert_legible(&scene, "the flow");
    }
    press(&mut lab, "heal");
    assert!(flow(&lab, LAPTOP).find(rift::ID).is_none());
}

#[test]
fn a_split_holds_the_orders_at_the_bus_and_says_so_at_every_size() {
    for (lang, figure) in [(Lang::En, "1 order waits"), (Lang::De, "1 Bestellung")] {
        let mut lab = open("bus/play", None, lang);
        press(&mut lab, "split");
        let later_us = lab.cursor().at_us + 2_000_000;
        seek(&mut lab, later_us);
        for (width, height) in [LAPTOP, PHONE, (360.0, 430.0), (470.0, 350.0)] {
            let scene = lab.scene("flow", &ViewOptions { lang, ..ViewOptions::sized(width, height) }).expect("the bus has it");
            assert!(scene.find(rift::ID).is_some(), "{width} x {height}");
            assert_shows(&scene, &[figure]);
            assert_legible(&scene, "the flow");
        }
        let status = Availability::of(lab.run()).service(RunSide::First).expect("it has one");
        assert!(lang == Lang::De || status.headline == "Events wait at the bus", "{}", status.headline);
    }
}

#[test]
fn a_split_soon_shows_a_refusal_in_a_store_that_has_half_of_a_phone() {
    let mut lab = open("store/play", None, Lang::En);
    press(&mut lab, "split");
    let later_us = lab.cursor().at_us + 1_400_000;
    seek(&mut lab, later_us);
    for size in [(360.0, 160.0), (360.0, 170.0), (360.0, 215.0), (235.0, 350.0)] {
        let scene = picture(&lab, size);
        assert_shows(&scene, &["Refused"]);
        assert_legible(&scene, "the CP store");
    }
}

#[test]
fn a_split_leaves_the_leader_and_one_client_in_the_minority() {
    let mut lab = open("raft/play", None, Lang::En);
    press(&mut lab, "split");
    let scene = picture(&lab, LAPTOP);
    assert!(scene.label.contains("S1, S2, client 1 (2 of 5 servers: no majority)."), "{}", scene.label);
    assert!(scene.label.contains("S3, S4, S5, client 2 (3 of 5 servers: a majority)."), "{}", scene.label);
    assert_shows(&scene, &["3 of 5 servers"]);
}

#[test]
fn the_logs_of_one_side_stand_together() {
    let mut lab = open("raft/play", None, Lang::En);
    press(&mut lab, "split S1, S4");
    let scene = picture(&lab, LAPTOP);
    let mut servers = [0, 1, 2, 3, 4];
    servers.sort_by_key(|n| bounds(&scene, &format!("log:{n}")).1 as u32);
    assert_eq!(servers, [0, 3, 1, 2, 4]);
    assert!(bounds(&scene, "log:1").1 - bounds(&scene, "log:3").3 >= 10.0, "a crack runs between the sides");
}
