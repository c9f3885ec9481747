//! A dragged line, the button and the editor make the same partition, and keep the cuts that it does not replace.

use super::presses::{open, playgrounds, press, seek};
use netsplit_base::NodeId;
use netsplit_lab::playback::Playback;
use netsplit_lab::press::{Context, Intent, Limits};
use netsplit_lab::rows::FaultSwitch;
use netsplit_sim::links::Link;
use netsplit_sim::plan::{Action, Cut};
use netsplit_words::Lang;

fn apply(lab: &mut Playback, intent: Intent) {
    lab.presser().press(intent, &Context::default()).expect("it is possible");
}

fn add(lab: &mut Playback, cut: Cut) {
    apply(lab, Intent::Actions(vec![Action::Cut(cut)].into()));
}

fn nodes(lab: &Playback) -> Vec<NodeId> {
    (0..lab.run().session().run().cluster().nodes() as u16).map(NodeId).collect()
}

fn cut_links(lab: &Playback) -> Vec<Link> {
    lab.run().session().run().cut_links()
}

/// The links of a node in both directions and the `others`, in order.
fn around(lab: &Playback, node: NodeId, others: &[Link]) -> Vec<Link> {
    let mut links = others.to_vec();
    for other in nodes(lab).into_iter().filter(|other| *other != node) {
        links.extend([(node, other), (other, node)]);
    }
    links.sort();
    links.dedup();
    links
}

/// The button, a line and the editor's *Isolate*, which all part one node from the others.
fn ways_to_part(lab: &Playback, node: NodeId) -> [Intent; 3] {
    let others = Vec::from_iter(nodes(lab).into_iter().filter(|other| *other != node));
    [Intent::Split(vec![node]), Intent::Partition(Cut::Islands(vec![vec![node], others])), Intent::Partition(Cut::Isolate(node))]
}

#[test]
fn each_way_to_split_replaces_the_partition_and_keeps_a_one_way_cut_and_so_does_a_heal() {
    let link = (NodeId(0), NodeId(1));
    for id in playgrounds() {
        let mut lab = open(&id, None, Lang::En);
        let last = *nodes(&lab).last().expect("it has nodes");
        for one_way in [Cut::Links(vec![link]), Cut::OneWay { from: vec![link.0], to: vec![link.1] }] {
            add(&mut lab, one_way);
            // The cut lies within a side, and then across the partition.
            for node in [last, link.0] {
                for intent in ways_to_part(&lab, node) {
                    apply(&mut lab, intent.clone());
                    assert_eq!(cut_links(&lab), around(&lab, node, &[link]), "{id}: {intent:?}");
                }
            }
            assert_eq!(press(&mut lab, "heal").caption, "You heal the partition. The other cuts stay.");
            assert_eq!(cut_links(&lab), [link], "{id}");
            press(&mut lab, "heal");
            assert_eq!(cut_links(&lab), [], "{id}");
        }
    }
}

/// The first region's switch *Checkers cut off*.
fn checkers_switch(lab: &Playback) -> FaultSwitch {
    let rows = lab.run().board().fault_board(None).expect("it has a board").rows;
    let row = rows.into_iter().find(|row| row.name == "Checkers cut off").expect("the board has that row");
    row.switches.into_iter().next().expect("it has a region")
}

#[test]
fn the_checkers_stay_cut_off_from_a_region() {
    let mut lab = open("router/play", None, Lang::En);
    let switch = checkers_switch(&lab);
    apply(&mut lab, Intent::Actions(switch.press.into()));
    let probes = cut_links(&lab);
    for node in [NodeId(0), probes[0].1] {
        for intent in ways_to_part(&lab, node) {
            apply(&mut lab, intent);
            assert!(checkers_switch(&lab).on);
        }
    }
    press(&mut lab, "heal");
    assert!(checkers_switch(&lab).on);
    assert_eq!(cut_links(&lab), probes);
}

#[test]
fn a_bridge_and_a_ring_are_partitions_too() {
    let [s1, s2, s3, s4, s5] = [0, 1, 2, 3, 4].map(NodeId);
    for shape in [Cut::Bridge { bridge: s3, left: vec![s1, s2], right: vec![s4, s5] }, Cut::Ring(vec![s1, s2, s3, s4, s5])] {
        let mut lab = open("raft/play", None, Lang::En);
        add(&mut lab, Cut::Links(vec![(s1, s2)]));
        apply(&mut lab, Intent::Partition(shape.clone()));
        press(&mut lab, "split S3");
        assert_eq!(cut_links(&lab), around(&lab, s3, &[(s1, s2)]));
        apply(&mut lab, Intent::Partition(shape));
        press(&mut lab, "heal");
        assert_eq!(cut_links(&lab), [(s1, s2)]);
    }
}

#[test]
fn a_node_that_the_picture_lacks_stays_on_the_larger_side() {
    let mut lab = open("raft/play", None, Lang::En);
    apply(&mut lab, Intent::Partition(Cut::Islands(vec![vec![NodeId(0)], vec![NodeId(1), NodeId(2)]])));
    assert_eq!(cut_links(&lab), around(&lab, NodeId(0), &[]));
}

#[test]
fn a_partition_that_cuts_nothing_heals_nothing() {
    let mut lab = open("raft/play", None, Lang::En);
    press(&mut lab, "split S1");
    let nothing = Intent::Partition(Cut::Islands(vec![Vec::new(), nodes(&lab)]));
    assert!(lab.presser().press(nothing, &Context::default()).is_err());
    assert_eq!(cut_links(&lab), around(&lab, NodeId(0), &[]));
}

#[test]
fn the_cuts_that_stay_count_as_no_action_in_a_challenge_an_embed_or_an_undo() {
    let link = (NodeId(0), NodeId(1));
    let only_cuts = Context { limits: Limits { actions: Some(vec!["cut".into()]), ..Limits::default() }, ..Context::default() };
    let mut lab = open("raft/challenge-lost-entry", None, Lang::En);
    add(&mut lab, Cut::Links(vec![link]));
    for node in [NodeId(2), NodeId(1)] {
        lab.presser().press(Intent::Partition(Cut::Isolate(node)), &only_cuts).expect("it is allowed");
    }
    assert_eq!(cut_links(&lab), around(&lab, NodeId(1), &[link]));
    assert_eq!(lab.run_mut().challenge().map(|row| (row.status, row.actions)), Some(("open", 3)));
    assert!(press(&mut lab, "undo").caption.starts_with("Undone: Isolate S2."));
    press(&mut lab, "heal");
    assert!(press(&mut lab, "undo").caption.starts_with("Undone: Heal the network."));
}

#[test]
fn the_readers_partition_replaces_the_one_that_the_plan_would_add() {
    for way in 0..3 {
        let mut lab = open("raft/even-majority", None, Lang::En);
        let intent = ways_to_part(&lab, NodeId(0))[way].clone();
        apply(&mut lab, intent);
        seek(&mut lab, 200_000);
        assert_eq!(cut_links(&lab), around(&lab, NodeId(0), &[]));
    }
}

#[test]
fn a_heal_that_keeps_another_cut_is_judged_and_named_as_a_heal() {
    let only = |name: &str| Limits { actions: Some(vec![name.into()]), ..Limits::default() };
    let within = |name: &str| Context { limits: only(name), ..Context::default() };
    let (from, to) = (NodeId(1), NodeId(2));
    for kept in [Cut::OneWay { from: vec![from], to: vec![to] }, Cut::Links(vec![(from, to)])] {
        for id in ["raft/play", "raft/challenge-lost-entry"] {
            let mut lab = open(id, None, Lang::En);
            add(&mut lab, kept.clone());
            press(&mut lab, "split S1");
            let later_us = lab.cursor().at_us + 1_000;
            seek(&mut lab, later_us);
            assert_eq!(
                lab.presser().check_press(Intent::Heal, &within("cut")).map_err(|problem| problem.code),
                Err("embed-forbids")
            );
            lab.presser().press(Intent::Heal, &within("heal")).expect("it is allowed");
            assert_eq!(cut_links(&lab), [(from, to)], "{id}");
            if let Some(challenge) = lab.run_mut().challenge() {
                assert_eq!((challenge.status, challenge.actions), ("open", 3));
            }
            assert_eq!(lab.moves().movable().pop().expect("it has a flag").name, "Heal the network", "{id}");
            assert!(lab.presser().can_undo(&only("heal")) && !lab.presser().can_undo(&only("cut")), "{id}");
            assert!(press(&mut lab, "undo").caption.starts_with("Undone: Heal the network."), "{id}");
        }
    }
}
