//! The cluster view of real runs: data, results, sides and groups, and that no text covers another.

use super::pictures::golden;
use crate::support::lab::{lab_at, seek};
use crate::support::legibility::{Fault, assert_legible_except};
use crate::support::scenarios::built_in;
use crate::support::scenes::texts;
use netsplit_base::NodeId;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::Playback;
use netsplit_scenario::{compile, library};
use netsplit_sim::plan::{Action, Cut, Operation, PlannedAction};
use netsplit_words::Lang;

const PARTITION: &str = "raft/minority-partition";

/// A scenario at a time, with extra faults at 600 ms.
pub(super) fn run(id: &str, at_ms: u64, faults: &[Action]) -> Playback {
    let scenario = library::find(id).expect("the scenario exists");
    let mut plan =
        compile(scenario, netsplit_toolkit::info(&scenario.system).expect("its system exists")).expect("it compiles").plan;
    if id == PARTITION {
        // These pictures need writes that are under way when the faults begin.
        let writes = "system = 'raft'\n[plan]\ncluster = { servers = 5, clients = 2 }\nend = '5 s'\n\
                      generator = { from = '300 ms', until = '60 s', every = '120 ms to 200 ms', keys = 2, mix = { put = 1 } }";
        let (_, busy) = netsplit_scenario::file::read("busy.toml", writes).expect("it compiles");
        (plan.seed, plan.workload) = (11, busy.plan.workload);
    }
    plan.faults.extend(faults.iter().map(|action| PlannedAction { at_us: 600_000, action: action.clone() }));
    lab_at(plan, at_ms * 1_000)
}

fn minority() -> Action {
    Action::Cut(Cut::Islands(vec![[0, 1, 5].map(NodeId).into()]))
}

fn desktop() -> ViewOptions {
    ViewOptions::sized(1140.0, 600.0)
}

fn cluster(run: &Playback, options: &ViewOptions) -> Scene {
    run.scene("cluster", options).expect("every system has this view")
}

#[track_caller]
pub(super) fn assert_shows(scene: &Scene, wanted: &str) {
    let all: Vec<&str> = texts(scene);
    assert!(all.contains(&wanted), "{wanted} is not in {all:?}");
}

#[track_caller]
pub(super) fn assert_says(scene: &Scene, id: &str, wanted: &str) {
    let label = scene.find(id).and_then(|shape| shape.label.clone()).unwrap_or_default();
    assert!(label.contains(wanted), "{wanted} is not in: {label}");
}

#[test]
fn a_leader_without_a_majority_keeps_its_write_pending() {
    let run = run(PARTITION, 800, &[minority()]);
    let scene = cluster(&run, &desktop());
    golden("stage-partition", &scene, Theme::Light);
    golden("stage-partition-360", &cluster(&run, &ViewOptions::sized(360.0, 280.0)), Theme::Dark);
    for text in
        ["Leader", "2 confirmed, 3 needed", "2 of 5 servers", "Side A, no majority", "3 of 5 servers", "Side B, a majority"]
    {
        assert_shows(&scene, text);
    }
    assert_says(&scene, "node:0", "stores x = 3, y = 1 and x = 5 (pending)");
    assert_says(&scene, "node:5", "put x 3: done, put x 5: waiting");
    assert!(scene.label.contains("Side A: S1, S2, client 1 (2 of 5 servers: no majority)."), "{}", scene.label);
}

#[test]
fn two_leaders_show_which_one_has_the_acknowledged_write() {
    let run = run(PARTITION, 1_400, &[minority()]);
    let scene = cluster(&run, &desktop());
    let count = |wanted: &str| texts(&scene).into_iter().filter(|text| text.starts_with(wanted)).count();
    // Three servers have the write in their logs, and have applied it.
    assert_eq!([count("Leader"), count("lost"), count("y = 4"), count("✓ y = 4")], [2, 1, 6, 1]);
    assert_says(&scene, "node:0", "lacks the acknowledged y = 4");
    assert_says(&scene, "node:3", "has the acknowledged y = 4");
}

#[test]
fn without_steady_traffic_a_message_shows_its_write() {
    let mut run = run("raft/no-up-to-date-check", 250, &[]);
    let put = Operation { verb: "put".into(), key: "x".into(), args: vec![7], target: Some(NodeId(0)) };
    run.act(Action::Request { client: NodeId(3), operation: put }).expect("the client is idle");
    seek(&mut run, 280_000);
    // One is beside its client, one is in the leader's log, and two are on their way.
    assert_eq!(texts(&cluster(&run, &ViewOptions::sized(1026.0, 434.0))).into_iter().filter(|text| *text == "x = 7").count(), 4);
}

#[test]
fn the_evidence_of_two_leaders_includes_their_voters() {
    let scene = cluster(&run("raft/even-majority", 200, &[]), &desktop());
    golden("stage-votes", &scene, Theme::Light);
    assert!(scene.label.ends_with("Votes for S1: S1 and S2. Votes for S3: S3 and S4."), "{}", scene.label);
    let count = |wanted: &str| texts(&scene).into_iter().filter(|text| *text == wanted).count();
    assert_eq!(["vote", "Elected S1: 2 of 4", "Elected S3: 2 of 4"].map(count), [2, 1, 1]);
    assert_eq!(["node:1", "node:3"].map(|voter| scene.find(voter).map(|shape| shape.opacity)), [Some(1.0); 2]);
}

#[test]
fn on_a_phone_every_server_shows_a_write_or_its_gap_and_the_leader_is_named() {
    for at_ms in (700..1_400).step_by(25) {
        let scene = cluster(&run(PARTITION, at_ms, &[minority()]), &ViewOptions::sized(360.0, 300.0));
        let ids = Vec::from_iter(scene.shapes.iter().filter_map(|shape| shape.id.as_deref()));
        let with_entries = (0..5).filter(|server| ids.iter().any(|id| id.starts_with(&format!("entry:{server}:")))).count();
        let gaps = texts(&scene).into_iter().filter(|text| *text == "missing").count();
        assert!(with_entries + gaps >= 5, "at {at_ms} ms");
        assert_shows(&scene, "Leader");
    }
}

#[test]
fn a_majority_counts_a_bridge_but_no_crashed_server() {
    let crashed = run(PARTITION, 700, &[minority(), Action::Crash(NodeId(4))]);
    assert_shows(&cluster(&crashed, &desktop()), "2 of 5 servers up");
    assert_shows(&cluster(&crashed, &desktop()), "Side B, no majority");
    let bridge = Cut::Bridge { bridge: NodeId(2), left: [0, 1, 5].map(NodeId).into(), right: [3, 4, 6].map(NodeId).into() };
    let scene = cluster(&run(PARTITION, 700, &[Action::Cut(bridge)]), &desktop());
    golden("stage-bridge", &scene, Theme::Light);
    assert_shows(&scene, "3 of 5 with the bridge");
    assert_shows(&scene, "Side B, a majority");
    assert!(scene.label.contains("with the bridge: a majority"), "{}", scene.label);
}

#[test]
fn a_failover_shows_both_majorities() {
    let mut run = run("raft/acknowledged-write", 2_752, &[]);
    let lesson = built_in("raft/acknowledged-write").lesson;
    run.act_all(lesson.actions(0, 0, run.run().session().run())).expect("the leader runs");
    while run.run().session().run().nodes().iter().all(|node| node.role.name() != "leader" || node.epoch == Some(1)) {
        run.step().expect("a new leader is elected");
    }
    golden("stage-majorities", &cluster(&run, &ViewOptions::sized(1026.0, 434.0)), Theme::Light);
}

#[test]
fn siblings_conflict() {
    assert_says(&cluster(&run("clock/siblings", 2_000, &[]), &desktop()), "node:0", "x = 2 and 3 (conflicting)");
}

#[test]
fn fifty_clients_are_a_group_that_a_click_opens() {
    let run = run("lock/raft-herd", 2_500, &[]);
    let hit = |scene: &Scene, id: &str| {
        let (left, top, right, bottom) = scene.find(id).expect("every client has a shape").bounds();
        scene.hit((left + right) / 2.0, (top + bottom) / 2.0).map(str::to_owned)
    };
    let closed = cluster(&run, &desktop());
    assert_shows(&closed, "50 clients");
    assert_eq!(hit(&closed, "node:55").as_deref(), Some("node:6"));
    let open = cluster(&run, &ViewOptions { selected: hit(&closed, "node:55"), ..desktop() });
    golden("stage-group-open", &open, Theme::Light);
    for id in (6..56).map(|node| format!("node:{node}")) {
        assert_eq!(hit(&open, &id), Some(id));
    }
}

#[test]
fn no_text_overlaps_another_or_leaves_the_stage() {
    let faults = [[minority()], [Action::Crash(NodeId(0))]];
    let elections = (700..1_300).step_by(50).flat_map(|at_ms| faults.iter().map(move |fault| (PARTITION, at_ms, &fault[..])));
    let others =
        ["lock/raft-herd", "lock/clock-jump", "rpc/three-tiers", "clock/siblings", "clock/hybrid-unbounded", "clock/commit-wait"];
    for (id, at_ms, faults) in elections.chain(others.map(|id| (id, 1_205, &[][..]))) {
        let run = run(id, at_ms, faults);
        for (width, height) in [(1140.0, 600.0), (768.0, 420.0), (640.0, 300.0), (360.0, 280.0), (288.0, 180.0)] {
            for lang in Lang::ALL {
                let scene = cluster(&run, &ViewOptions { lang, ..ViewOptions::sized(width, height) });
                let what = format!("{id} at {at_ms} ms");
                assert!(texts(&scene).contains(&"S1"), "{what}, {width} x {height}: nodes have no names");
                assert_legible_except(&[Fault::Covered], &scene, &what);
            }
        }
    }
}

#[test]
fn odd_sides_and_tiny_stages_give_finite_shapes() {
    let run = run("lock/raft-herd", 1_205, &[]);
    let drafts =
        [vec![], vec![vec![NodeId(0), NodeId(0), NodeId(999)], vec![NodeId(0)]], (0..56).map(|n| vec![NodeId(n)]).collect()];
    for draft in drafts {
        for size in [1.0, 64.0, 600.0] {
            for shape in cluster(&run, &ViewOptions { draft: Some(draft.clone()), ..ViewOptions::sized(size, size) }).shapes {
                let (left, top, right, bottom) = shape.bounds();
                assert!((left + top + right + bottom).is_finite() && left <= right && top <= bottom, "{size}: {shape:?}");
            }
        }
    }
}

#[test]
fn a_low_log_says_that_it_hides_servers() {
    let scene = run(PARTITION, 700, &[]).scene("log", &ViewOptions::sized(420.0, 170.0)).expect("Raft has logs");
    assert_shows(&scene, "servers 1 to 3 of 5");
}
