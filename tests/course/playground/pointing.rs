//! The words of a page's text name nodes, follow the run, and ring what they name.

use super::presses::{open, press, seek};
use netsplit_base::{NodeId, RunSide};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::Role;
use netsplit_lab::playback::Playback;
use netsplit_lab::pointing::{NamesRow, Pointer};
use netsplit_lab::press::Intent;
use netsplit_scenario::library;
use netsplit_sim::plan::Action;
use netsplit_words::Lang;

const SYSTEMS: [&str; 12] =
    ["raft", "lock", "clock", "router", "paxos", "commit", "pbft", "hotstuff", "store", "rpc", "region", "bus"];

fn nodes(lab: &Playback, words: &str) -> Vec<u16> {
    Pointer::of(lab.run()).nodes(words).into_iter().map(|node| node.0).collect()
}

fn wait(lab: &mut Playback, for_us: u64) {
    let later_us = lab.cursor().at_us + for_us;
    seek(lab, later_us);
}

/// The number of rings that words add to a view.
fn rings(lab: &Playback, view: &str, words: &str) -> usize {
    let mut scene = lab.scene(view, &ViewOptions::sized(720.0, 420.0)).expect("the run has the view");
    let before = scene.shapes.len();
    Pointer::of(lab.run()).ring(&mut scene, words);
    (scene.shapes.len() - before) / 2
}

#[test]
fn a_role_follows_the_run_and_has_the_color_of_its_node() {
    let mut lab = open("raft/play", None, Lang::En);
    let first = nodes(&lab, "The Leader");
    assert_eq!((first.len(), nodes(&lab, "followers").len()), (1, 4));
    press(&mut lab, "crash leader");
    assert!(nodes(&lab, "leader").is_empty());
    wait(&mut lab, 2_000_000);
    let second = nodes(&lab, "leader");
    assert!(second.len() == 1 && second != first);
    let term = lab.run().session().run().node(NodeId(second[0])).and_then(|node| node.epoch).expect("a leader has a term");
    let scene = lab.scene("cluster", &ViewOptions::sized(720.0, 420.0)).expect("every run has a cluster");
    let row = Pointer::of(lab.run()).row(&scene, "leader").expect("there is a leader");
    assert_eq!((row.nodes, row.dark), (vec![format!("S{}", second[0] + 1)], Theme::Dark.palette().color(Role::epoch(term))));
}

#[test]
fn a_side_exists_only_in_a_partition_and_can_send_a_request() {
    let mut lab = open("raft/play", None, Lang::En);
    assert!(nodes(&lab, "minority, majority, side A").is_empty());
    assert_eq!(Intent::from_words("minority: put x 7", lab.run()).map_err(|problem| problem.code), Err("cannot-now"));
    press(&mut lab, "split S1, S2, client 2");
    assert_eq!((nodes(&lab, "minority"), nodes(&lab, "the majority")), (vec![0, 1, 6], vec![2, 3, 4, 5]));
    assert_eq!(nodes(&lab, "side A, side B").len(), 7);
    for (words, sender) in [("minority: put x 7", 6), ("Client 1: put x 8", 5)] {
        assert!(matches!(&press(&mut lab, words).actions[..], [Action::Request { client, .. }] if client.0 == sender), "{words}");
    }
    assert_eq!(Intent::from_words("client 9: put x 7", lab.run()).map_err(|problem| problem.code), Err("no-such-name"));
}

#[test]
fn every_opening_view_rings_most_nodes_and_both_sides_in_each_run() {
    for system in SYSTEMS {
        let id = format!("{system}/play");
        let view = library::compiled(&id).expect("it is built in").expect("it compiles").lesson.view.clone();
        let mut lab = open(&id, None, Lang::En);
        let names = NamesRow::of(lab.run());
        for (node, name) in names.nodes.iter().enumerate() {
            assert_eq!(nodes(&lab, name), [node as u16], "{system}: {name}");
        }
        press(&mut lab, "split");
        wait(&mut lab, 500_000);
        let runs = if lab.run().is_pair() { &RunSide::BOTH[..] } else { &[RunSide::First] };
        for &run in runs {
            lab.run_mut().set_focus(run);
            // A map leaves out such nodes as the regions' controller.
            let ringed = names.nodes.iter().filter(|name| rings(&lab, &view, name) == 1).count();
            assert!(2 * ringed > names.nodes.len(), "{system}: {ringed} of {:?}", names.nodes);
            assert!(rings(&lab, &view, "minority") > 0 && rings(&lab, &view, "side A, side B") > 1, "{system}");
        }
    }
}
