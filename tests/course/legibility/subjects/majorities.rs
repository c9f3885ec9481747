//! The tally and the logs in Raft's cluster view, compared with the servers' logs and votes.

use crate::legibility::decisive::shows;
use crate::legibility::moments::ended;
use crate::legibility::{WINDOWS, write_sheet};
use crate::support::lab::{lab_of, seek, session_of};
use crate::support::legibility::text_faults;
use crate::support::scenarios::{built_in, plan_of};
use crate::support::scenes::text_of;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::{FieldValue, NodeStatus, field};
use netsplit_drawing::layout::{Camera, LayoutKind, ViewOptions};
use netsplit_drawing::scene::{Form, Scene, Shape};
use netsplit_lab::inspect::time_bar::TimeBar;
use netsplit_lab::playback::{Goals, Playback};
use netsplit_sim::plan::{Action, Cut};
use netsplit_words::Lang;

fn opened(servers: u16, seed: u64) -> Playback {
    let mut plan = plan_of("raft/leader-crash");
    (plan.cluster.servers, plan.seed) = (servers, seed);
    lab_of(plan)
}

/// Plays until a leader runs, and returns it with its term.
fn await_leader(lab: &mut Playback) -> (NodeId, u64) {
    let found = (0..500).find_map(|_| {
        seek(lab, lab.cursor().at_us + 20_000);
        let nodes = lab.run().session().run().nodes();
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

/// The rest of a row's title, and its members, as screen readers get them.
fn row<'a>(scene: &'a Scene, title: &str) -> (&'a str, Vec<NodeId>) {
    let tally = scene.find("tally").and_then(|tally| tally.label.as_deref()).expect("a tally");
    let (subject, rest) = tally.split_once(title).and_then(|(_, rest)| rest.split_once(" (")).expect(tally);
    let names = rest.split_once("): ").and_then(|(_, rest)| rest.split('.').next()).expect(tally);
    (subject, names.chars().filter_map(|c| c.to_digit(10)).map(|n| NodeId(n as u16 - 1)).collect())
}

/// The number of entries in the grid that have a write.
fn cells_with(scene: &Scene, write: &str) -> usize {
    let cells = scene.shapes.iter().filter(|shape| shape.id.as_ref().is_some_and(|id| id.starts_with("entry:")));
    let has_write = |cell: &&Shape| {
        let mut texts = scene.shapes.iter().filter(|shape| cell.area().contains(shape.area())).filter_map(text_of);
        texts.any(|text| text.content.replace(" = ", "=").split([' ', ',']).next() == Some(&write.replace(' ', "")))
    };
    cells.filter(has_write).count()
}

/// The last acknowledged write, as the history has it: `x = 7`.
fn last_acknowledged(lab: &Playback) -> String {
    let done =
        lab.run().session().run().operations(64).into_iter().filter(|it| it.outcome == "ok" && it.request.starts_with("put "));
    done.max_by_key(|it| it.returned_us).expect("a write").request["put ".len()..].replace(' ', " = ")
}

/// The servers whose logs have a write.
fn holders(lab: &Playback, write: &str) -> Vec<NodeId> {
    let (run, label) = (lab.run().session().run(), write.replace(' ', ""));
    let has = |node: &NodeId| run.log(*node, 1, 10_000).iter().any(|entry| entry.label == label);
    (0..run.cluster().servers).map(NodeId).filter(has).collect()
}

#[test]
fn both_rows_agree_with_the_run_after_each_of_two_crashes() {
    for (servers, seed, wait_us) in [(5, 152, 30_000_000), (5, 3, 2_100_000), (7, 4, 2_000_000), (9, 5, 2_500_000)] {
        let (mut lab, mut sheet) = (opened(servers, seed), Vec::new());
        for wait_us in [wait_us, 1_500_000] {
            let at_us = lab.cursor().at_us + wait_us;
            seek(&mut lab, at_us);
            let (old, _) = await_leader(&mut lab);
            lab.act(Action::Crash(old)).expect("it runs");
            let (new, _) = await_leader(&mut lab);
            let (scene, run) = (laptop(&lab), lab.run().session().run());
            let ((write, saved), (leader, voted)) = (row(&scene, "Has "), row(&scene, "Elected "));
            assert_eq!((write, leader), (&*last_acknowledged(&lab), &*format!("S{}", new.0 + 1)));
            assert_eq!(saved, holders(&lab, write));
            let vote = field("raft.field.voted-for", FieldValue::Node(Some(new)));
            assert!(voted.iter().all(|node| run.node(*node).is_some_and(|node| node.fields.contains(&vote))));
            assert_eq!(voted.len(), usize::from(servers / 2 + 1), "{}", scene.label);
            assert!(shows(&scene, &format!("{leader} has {write}"), true), "{}", scene.label);
            for (window, lang) in WINDOWS.iter().flat_map(|window| Lang::ALL.map(|lang| (window, lang))) {
                let scene = picture(&lab, window.whole, lang);
                sheet.extend((lang == Lang::En).then(|| scene.clone()));
                assert!(scene.find("tally").is_some());
                assert_eq!(text_faults(&scene), [""; 0], "{servers} servers, {}", window.name);
            }
        }
        write_sheet(&format!("majorities.{seed}"), &sheet);
    }
}

#[test]
fn the_second_row_appears_with_a_failover_and_survives_a_partition() {
    let mut lab = opened(5, 152);
    seek(&mut lab, 800_000);
    lab.act(Action::Crash(NodeId(0))).expect("it runs");
    let shown = |lab: &Playback| ["Has", "Elected"].map(|text| shows(&laptop(lab), text, false));
    for (at_ms, elected) in [(4_000, false), (790, false), (1_000, false), (1_150, true)] {
        seek(&mut lab, at_ms * 1_000);
        assert_eq!(shown(&lab), [true, elected], "at {at_ms} ms");
    }
    lab.act(Action::Cut(Cut::Islands(vec![vec![NodeId(4)]]))).expect("the links are up");
    let scenes = WINDOWS.map(|window| picture(&lab, window.whole, Lang::En));
    write_sheet("majorities.partition", &scenes);
    for scene in &scenes {
        assert_eq!(
            (cells_with(scene, "x = 1"), text_faults(scene)),
            (5, Vec::new()),
            "each server has its log at {}",
            scene.width
        );
    }
    assert_eq!(shown(&lab), [true, true]);
}

#[test]
fn a_phone_explains_the_pre_vote() {
    let mut lab = opened(5, 152);
    seek(&mut lab, 800_000);
    lab.act(Action::Crash(NodeId(0))).expect("it runs");
    while lab.run().session().run().nodes().iter().all(|node| node.role.name() != "pre-candidate") {
        lab.step().expect("a follower times out");
    }
    let phones = [Lang::En, Lang::De].map(|lang| picture(&lab, (360.0, 280.0), lang));
    assert!(shows(&phones[0], "a trial election", false) && shows(&phones[1], "Wahl auf Probe", false));
}

/// The opening, with its step performed at a time, either by its button or as a plain crash by hand.
fn crashed_opening(at_us: u64, by_button: bool) -> Playback {
    let scenario = built_in("raft/acknowledged-write");
    let mut lab = Playback::of_lesson(session_of(scenario.plan.clone()), Lang::En, scenario);
    seek(&mut lab, at_us);
    for action in if by_button { lab.run().steps().due_actions() } else { vec![Action::Crash(NodeId(0))] } {
        lab.act(action).expect("it applies");
    }
    lab
}

#[test]
fn in_the_opening_two_servers_lack_the_write_whenever_the_leader_crashes() {
    for (at_us, by_button) in (0..20).flat_map(|n| [true, false].map(|by_button| (2_760_000 + n * 57_000, by_button))) {
        let mut lab = crashed_opening(at_us, by_button);
        let what = format!("at {at_us} us, by the button: {by_button}");
        assert_eq!(holders(&lab, &last_acknowledged(&lab)), [0, 1, 4].map(NodeId), "{what}");
        let caption = lab.story().and_then(|story| story.caption).unwrap_or_default();
        assert_eq!(caption.contains("S1 has crashed") && caption.contains("lost"), by_button, "{what}: {caption}");
        for _ in 0..3 {
            let caption = lab.story().and_then(|story| story.caption).unwrap_or_default();
            assert!(by_button || !caption.contains("lost"), "{what}: {caption}");
            lab.step().expect("the run goes on");
        }
        assert_eq!(shows(&laptop(&lab), "2 copies lost", false), by_button, "{what}");
        seek(&mut lab, at_us + 3_000_000);
        let ending = lab.story().and_then(|story| story.ending).expect(&what);
        assert!(ending.as_written && !ending.harm, "{what}");
        lab.seek_event(ending.event);
        lab.work(&mut |_| false);
        let scene = laptop(&lab);
        assert!(shows(&scene, "Two majorities always share a server", false), "{what}: {}", scene.label);
        assert!(!by_button || row(&scene, "Has ").1.len() == 3, "{what}: {}", scene.label);
    }
}

#[test]
fn the_openings_step_leaves_no_fault_behind() {
    let mut lab = crashed_opening(2_760_000, true);
    seek(&mut lab, 2_760_001);
    assert!(lab.run().session().run().messages().iter().all(|it| it.from != NodeId(0) || ![2, 3].contains(&it.to.0)));
    assert!(lab.run().session().run().cut_links().is_empty() && TimeBar::of(lab.run()).row().partitions.is_empty());
    lab.act(Action::Restart { node: NodeId(0), empty: false }).expect("it is down");
    assert!(!shows(&laptop(&lab), "lost", false));
    lab.act(Action::Crash(NodeId(0))).expect("it runs");
    assert!(!shows(&laptop(&lab), "lost", false), "the second crash drops nothing");
}

#[test]
fn a_cut_link_alone_gives_no_card_with_a_zero() {
    let mut lab = opened(5, 152);
    seek(&mut lab, 800_000);
    lab.act(Action::Cut(Cut::Links(vec![(NodeId(0), NodeId(2))]))).expect("the link is up");
    assert!(!shows(&laptop(&lab), "given up", false));
}

/// The number of logs in the small form: rows of equal cells, at least `cells` long.
fn small_logs(scene: &Scene, cells: usize) -> usize {
    let mut rects = Vec::from_iter(scene.shapes.iter().filter(|it| matches!(it.form, Form::Rect { .. })).map(Shape::bounds));
    rects.dedup();
    let is_next = |a: &(f64, f64, f64, f64), b: &(f64, f64, f64, f64)| {
        (a.1, a.3) == (b.1, b.3) && (0.5..3.5).contains(&(b.0 - a.2)) && ((a.2 - a.0) - (b.2 - b.0)).abs() < 0.01
    };
    rects.chunk_by(is_next).filter(|row| row.len() >= cells).count()
}

#[test]
fn every_server_has_its_log_at_any_size_and_in_any_layout() {
    for (servers, is_split) in [(5, false), (9, true), (13, false), (24, true), (50, false)] {
        let (mut lab, mut sheet) = (opened(servers, 152), Vec::new());
        seek(&mut lab, 2_000_000);
        let write = last_acknowledged(&lab);
        if is_split {
            lab.act(Action::Cut(Cut::Islands(vec![(0..servers / 2).map(NodeId).collect()]))).expect("the links are up");
        }
        for (window, layout) in WINDOWS.iter().flat_map(|window| [LayoutKind::Ring, LayoutKind::Row].map(|it| (window, it))) {
            let options = ViewOptions { layout, ..ViewOptions::sized(window.whole.0, window.whole.1) };
            let scene = lab.scene("cluster", &options).expect("the view exists");
            let logs = cells_with(&scene, &write) + small_logs(&scene, 2);
            sheet.push(scene);
            write_sheet(&format!("logs.{servers}"), &sheet);
            assert!(logs >= usize::from(servers), "{logs} of {servers} in {} as {layout:?}", window.name);
        }
    }
}

#[test]
fn a_crowd_has_logs_only_after_zooming_in() {
    let mut lab = opened(61, 152);
    seek(&mut lab, 2_000_000);
    let options = |zoom| ViewOptions { camera: Camera::new(zoom, 0.5, 0.5), ..ViewOptions::sized(600.0, 400.0) };
    let [whole, near] = [1.0, 2.0].map(|zoom| small_logs(&lab.scene("cluster", &options(zoom)).expect("the view exists"), 2));
    assert!(whole == 0 && near > 0, "{whole} and {near} logs");
}

#[test]
fn logs_are_drawn_in_pairs_and_for_both_faces_of_a_traitor() {
    let compiled = |id| built_in(id);
    let (two_faced, rivals) = (ended(&compiled("raft/two-faced-server")), ended(&compiled("paxos/fill-a-hole")));
    let mut plan = compiled("raft/leader-crash").plan;
    plan.second = compiled("paxos/fill-a-hole").plan.second;
    let session = session_of(plan);
    let (mut twins, mut sheet) = (Playback::new(session, Lang::En, Goals::default(), 1.0), Vec::new());
    seek(&mut twins, 2_000_000);
    for window in &WINDOWS {
        let second = |lab: &Playback| lab.run().with_focus(RunSide::Second, || picture(lab, window.of_pair, Lang::En));
        sheet.extend([picture(&two_faced, window.whole, Lang::En), second(&rivals), second(&twins)]);
    }
    write_sheet("logs.pairs", &sheet);
    for scenes in sheet.chunks(3) {
        assert_eq!(small_logs(&scenes[0], 2), 4, "three servers and a second face, at {}", scenes[0].width);
        for (scene, write, servers) in [(&scenes[1], "z = 3", 3), (&scenes[2], "y = 10", 5)] {
            assert_eq!((cells_with(scene, write), text_faults(scene)), (servers, Vec::new()), "{}", scene.label);
        }
    }
}
