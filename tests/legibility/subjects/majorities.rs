//! The majorities in Raft's cluster view, compared with the servers' logs and votes.

use crate::decisive::shows;
use crate::{WINDOWS, faults, write_sheet};
use netsplit::base::NodeId;
use netsplit::contract::inspect::{FieldValue, NodeStatus, field};
use netsplit::drawing::layout::ViewOptions;
use netsplit::drawing::scene::{Form, Role, Scene};
use netsplit::lab::playback::{Goals, Playback};
use netsplit::scenario::library;
use netsplit::sim::plan::{Action, Cut};
use netsplit::timeline::Session;
use netsplit::words::Lang;

fn opened(servers: u16, seed: u64) -> Playback {
    let mut plan = library::compiled("raft/leader-crash").expect("it is built in").expect("it compiles").plan;
    (plan.cluster.servers, plan.seed) = (servers, seed);
    let session = Session::open(plan, Default::default(), netsplit::systems::open).expect("it opens");
    Playback::new(session, Lang::En, Goals::default(), 1.0)
}

fn seek(lab: &mut Playback, at_us: u64) {
    lab.seek_time(at_us);
    lab.work(&mut |_| false);
}

/// Plays until a leader runs, and returns it with its term.
fn await_leader(lab: &mut Playback) -> (NodeId, u64) {
    let found = (0..500).find_map(|_| {
        seek(lab, lab.cursor().at_us + 20_000);
        let nodes = lab.session().run().nodes();
        let leader = nodes.iter().find(|node| node.role.name() == "leader" && node.status == NodeStatus::Running)?;
        Some((leader.id, leader.epoch?))
    });
    found.expect("a leader within 10 s")
}

fn picture(lab: &Playback, (width, height): (f64, f64), lang: Lang) -> Scene {
    lab.scene("cluster", &ViewOptions { lang, ..ViewOptions::sized(width, height) }).expect("the view exists")
}

fn laptop(lab: &Playback) -> Scene {
    picture(lab, WINDOWS[0].whole, Lang::En)
}

/// The rest of a group's title, and its members, as screen readers get them.
fn group<'a>(scene: &'a Scene, title: &str) -> (&'a str, Vec<NodeId>) {
    let (subject, rest) = scene.label.split_once(title).and_then(|(_, rest)| rest.split_once(':')).expect(&scene.label);
    let numbers = rest.chars().take_while(|c| *c != '(').filter_map(|c| c.to_digit(10));
    (subject, numbers.map(|n| NodeId(n as u16 - 1)).collect())
}

/// The servers whose centers lie within an outline of a term's hue.
fn enclosed(scene: &Scene, servers: u16, term: u64) -> Vec<NodeId> {
    let outlines = scene.shapes.iter().filter(|shape| {
        let has_hue = shape.fill == Some(Role::epoch(term));
        matches!(shape.form, Form::Polygon { .. }) && shape.opacity == 0.12 && has_hue
    });
    let outlines = Scene { shapes: outlines.map(|shape| shape.clone().named("outline", "")).collect(), ..scene.clone() };
    let is_inside = |n: &u16| {
        let (left, top, right, bottom) = scene.find(&format!("node:{n}")).expect("a server").bounds();
        outlines.hit(left.midpoint(right), top.midpoint(bottom)).is_some()
    };
    (0..servers).filter(is_inside).map(NodeId).collect()
}

#[test]
fn both_groups_agree_with_the_run_after_each_of_two_crashes() {
    for (servers, seed, wait_us) in [(5, 152, 30_000_000), (5, 3, 2_100_000), (7, 4, 2_000_000), (9, 5, 2_500_000)] {
        let (mut lab, mut sheet) = (opened(servers, seed), Vec::new());
        for wait_us in [wait_us, 1_500_000] {
            let at_us = lab.cursor().at_us + wait_us;
            seek(&mut lab, at_us);
            let (old, old_term) = await_leader(&mut lab);
            lab.act(Action::Crash(old)).expect("it runs");
            let (new, term) = await_leader(&mut lab);
            let (scene, run) = (laptop(&lab), lab.session().run());
            let ((write, saved), (_, voted)) = (group(&scene, "Saved "), group(&scene, "Voted for "));
            let committed = run.node(old).and_then(|node| node.log).expect("a log").committed;
            let last = run.log(old, 1, committed).into_iter().rfind(|entry| entry.label.contains('=')).expect("a write");
            assert_eq!(write.replace(' ', ""), last.label);
            assert!(saved.iter().chain([&new]).all(|node| run.log(*node, last.index, last.index)[0].label == last.label));
            let vote = field("raft.field.voted-for", FieldValue::Node(Some(new)));
            assert!(voted.iter().all(|node| run.node(*node).is_some_and(|node| node.fields.contains(&vote))));
            assert_eq!([saved.len(), voted.len()], [usize::from(servers / 2 + 1); 2], "{}", scene.label);
            assert!(shows(&scene, &format!("The new leader's log has ✓ {write}"), false), "{}", scene.label);
            for (window, lang) in WINDOWS.iter().flat_map(|window| Lang::ALL.map(|lang| (window, lang))) {
                let scene = picture(&lab, window.whole, lang);
                assert_eq!([&enclosed(&scene, servers, old_term), &enclosed(&scene, servers, term)], [&saved, &voted]);
                assert_eq!(faults::of(&scene), [""; 0], "{servers} servers, {}", window.name);
                sheet.extend((lang == Lang::En).then_some(scene));
            }
        }
        write_sheet(&format!("majorities.{seed}"), &sheet);
    }
}

#[test]
fn the_groups_appear_with_a_failover_and_survive_a_partition() {
    let mut lab = opened(5, 152);
    seek(&mut lab, 800_000);
    lab.act(Action::Crash(NodeId(0))).expect("it runs");
    let shown = |lab: &Playback| ["S3's log", "Saved", "Voted"].map(|text| shows(&laptop(lab), text, false));
    for (at_ms, saved, voted) in [(4_000, false, false), (790, false, false), (1_000, true, false), (1_150, true, true)] {
        seek(&mut lab, at_ms * 1_000);
        assert_eq!(shown(&lab), [true, saved, voted], "at {at_ms} ms");
    }
    lab.act(Action::Cut(Cut::Islands(vec![vec![NodeId(4)]]))).expect("the links are up");
    assert_eq!(["x=1", "saved", "voted", "in both"].map(|text| shows(&laptop(&lab), text, false)), [true; 4]);
    assert_eq!(enclosed(&laptop(&lab), 5, 1), []);
}

#[test]
fn a_phone_explains_the_pre_vote_and_the_ending_omits_the_clients_retries() {
    let mut lab = opened(5, 152);
    seek(&mut lab, 800_000);
    lab.act(Action::Crash(NodeId(0))).expect("it runs");
    while lab.session().run().nodes().iter().all(|node| node.role.name() != "pre-candidate") {
        lab.step().expect("a follower times out");
    }
    let phones = [Lang::En, Lang::De].map(|lang| picture(&lab, (360.0, 280.0), lang));
    write_sheet("majorities.pre-vote", &phones);
    assert!(shows(&phones[0], "a trial election", false) && shows(&phones[1], "Wahl auf Probe", false));
    seek(&mut lab, 1_150_000);
    assert_eq!(["waiting", "did not answer"].map(|text| shows(&laptop(&lab), text, false)), [true, false]);
}
