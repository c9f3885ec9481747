//! The rows of Raft's Log view, compared with the servers' logs.

use crate::legibility::decisive::shows;
use crate::legibility::{WINDOWS, write_sheet};
use crate::support::lab::{lab_of, seek};
use crate::support::legibility::text_faults;
use crate::support::scenarios::{built_in, plan_of};
use netsplit_base::NodeId;
use netsplit_contract::inspect::EntryState;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::{Dash, Form, Scene, Shape};
use netsplit_lab::playback::Playback;
use netsplit_scenario::verify::{ends_us, with_steps};
use netsplit_sim::plan::{Action, Cut, Plan};
use netsplit_words::Lang;
use std::collections::BTreeSet;

fn picture(lab: &Playback) -> Scene {
    lab.scene("log", &ViewOptions::sized(1026.0, 434.0)).expect("Raft has logs")
}

/// In the grid, a server is a rectangle.
fn has_rows(scene: &Scene) -> bool {
    scene.find("node:0").is_some_and(|node| matches!(node.form, Form::Circle { .. }))
}

#[track_caller]
fn assert_legible(lab: &Playback, name: &str) {
    for lang in [Lang::De, Lang::En] {
        let sized = |(width, height)| ViewOptions { lang, verdicts_elsewhere: true, ..ViewOptions::sized(width, height) };
        let scenes = WINDOWS.map(|window| lab.scene("log", &sized(window.whole)).expect("Raft has logs"));
        write_sheet(&format!("logs.{name}"), &scenes);
        assert_eq!(Vec::from_iter(scenes.iter().flat_map(text_faults)), [""; 0], "{name} at {}", lab.cursor().at_us);
    }
}

/// Compares the rows with the logs after every change of a log. Returns the number of entries that end up struck through.
fn compare(plan: Plan, end_us: u64, name: &str) -> usize {
    let (servers, mut lab) = (plan.cluster.servers, lab_of(plan));
    let (mut held, mut committed, mut before, mut struck) = (BTreeSet::new(), BTreeSet::new(), Vec::new(), 0);
    while lab.step().is_some() && lab.cursor().at_us <= end_us {
        let log = |node| {
            lab.run().session().run().log(NodeId(node), 1, 99).into_iter().map(move |it| (node, it.index, it.epoch, it.state))
        };
        let entries = Vec::from_iter((0..servers).flat_map(log));
        if entries == std::mem::replace(&mut before, entries.clone()) || entries.is_empty() {
            continue;
        }
        let now = BTreeSet::from_iter(entries.iter().map(|&(node, index, term, _)| (node, index, term)));
        held.extend(now.iter().copied());
        committed.extend(entries.iter().filter(|it| it.3 > EntryState::Appended).map(|it| (it.1, it.2)));
        let scene = picture(&lab);
        assert!(has_rows(&scene), "{name} at {}", lab.cursor().at_us);
        let ids = |kind| BTreeSet::from_iter(scene.targets().into_iter().map(|it| it.id).filter(|id| id.starts_with(kind)));
        assert_eq!(ids("entry:"), now.iter().map(|(node, index, _)| format!("entry:{node}:{index}")).collect());
        assert_eq!(
            ids("deleted:"),
            held.difference(&now).map(|(node, index, term)| format!("deleted:{node}:{index}:{term}")).collect()
        );
        for (node, index, term) in now {
            let place = scene.find(&format!("entry:{node}:{index}")).map(Shape::bounds);
            let is_dashed =
                |shape: &Shape| Some(shape.bounds()) == place && shape.stroke.is_some_and(|it| it.dash == Dash::Dashed);
            assert_eq!(scene.shapes.iter().any(is_dashed), !committed.contains(&(index, term)), "{name}: {node}:{index}");
        }
        struck = ids("deleted:").len();
    }
    assert_legible(&lab, name);
    struck
}

#[test]
fn the_rows_show_each_entry_its_commit_and_its_deletion() {
    let variants = ["figure-8", "fig8", "index-before-term", "no-session-dedup", "no-prev-term-check", "local-leader-read"];
    let struck = variants.map(|name| {
        let scenario = built_in(&format!("raft/{name}"));
        compare(with_steps(&scenario).expect("it runs"), ends_us(&scenario).expect("it ends"), name)
    });
    assert!(struck[0] > 0 && struck[3] == 0, "{struck:?}");
}

#[test]
fn nine_servers_and_sides_that_are_no_neighbors_stay_legible() {
    let mut plan = plan_of("raft/minority-partition");
    plan.cluster.servers = 9;
    let mut lab = lab_of(plan);
    seek(&mut lab, 600_000);
    let sides = [vec![0, 4, 9], vec![1, 2, 3, 5, 6, 7, 8], vec![10]].map(|side| side.into_iter().map(NodeId).collect());
    lab.act(Action::Cut(Cut::Islands(sides.into()))).expect("it is connected");
    for at_ms in [700, 900, 1_000, 1_400] {
        seek(&mut lab, at_ms * 1000);
        assert_legible(&lab, "nine");
    }
    let scene = picture(&lab);
    assert!(["2 of 9: no majority", "7 of 9: a majority", "client 2 Side C"].iter().all(|text| shows(&scene, text, false)));
}

#[test]
fn a_voter_that_compares_logs_refuses() {
    let fix = built_in("raft/no-up-to-date-check").lesson.fix.expect("it has a second run");
    let mut lab = lab_of(with_steps(&fix.scenario).expect("it runs"));
    while !picture(&lab).label.contains("S2 has x = 7, so it refuses S3.") {
        lab.step().expect("S2 refuses");
    }
    assert_legible(&lab, "refusal");
    assert!(shows(&picture(&lab), "no vote", true) && picture(&lab).label.contains("Voted for S3 (1 of 3): S3."));
}

#[test]
fn a_log_that_grows_long_moves_to_the_grid() {
    let mut lab = lab_of(plan_of("raft/leader-crash"));
    let longest = |lab: &Playback| lab.run().session().run().brief_nodes().iter().filter_map(|node| Some(node.log?.last)).max();
    for (length, is_short) in [(8, true), (9, false)] {
        while longest(&lab) < Some(length) {
            lab.step().expect("the client keeps writing");
        }
        assert_eq!(has_rows(&picture(&lab)), is_short);
        assert_legible(&lab, &format!("length-{length}"));
    }
}
