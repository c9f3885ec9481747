//! The Cluster view of clocks, compared with the state of the processes.

use super::random_play::{assert_always_legible, assert_nodes_stay, ending, field, picture, play, texts_within};
use super::service::{wait, with};
use crate::support::lab::lab_at;
use crate::support::scenarios::{from_toml, plan_of};
use crate::support::scenes::{assert_shows, label_of, texts};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{FieldValue, NodeStatus};
use netsplit_drawing::layout::ViewOptions;
use netsplit_sim::plan::{Action, Cluster, Plan};

const STEP_US: u64 = 250_000;

fn processes(servers: u16, clock: &str) -> Plan {
    let plan = Plan { cluster: Cluster { servers, clients: 0 }, ..plan_of("clock/play") };
    with(with(plan, "vector", 0), clock, 1)
}

/// S1, whose wall clock is ahead, has an event and sends to S2. After the arrival at 360 ms, S2 has an event at 500 ms.
/// S1 sends again at 800 ms.
fn one_message(clock: &str) -> Plan {
    let text = "system = 'clock'\n[plan]\nend = '1 s'\ncluster = { servers = 3, clients = 0 }\nnetwork = { delay = '60 ms' }\n\
        faults = [{ at = '100 ms', do.clock-jump = { node = 'S1', by = '400 ms' } },\
        { at = '200 ms', do.system = { verb = 'event', node = 'S1', args = [] } },\
        { at = '300 ms', do.system = { verb = 'send', node = 'S1', args = [2] } },\
        { at = '500 ms', do.system = { verb = 'event', node = 'S2', args = [] } },\
        { at = '800 ms', do.system = { verb = 'send', node = 'S1', args = [2] } }]";
    with(from_toml(text).plan, clock, 1)
}

#[test]
fn a_message_carries_its_stamp_and_marks_what_it_raises() {
    let cases = [
        ("vector", "2 0 0", "S1: 2 (was 0), S2: 1, S3: 0"),
        ("lamport", "2", "counter: 3 (raised from 0)"),
        ("hybrid", "0.700 s 0", "time: 0.700 s (from S1), counter: 1, wall clock 0.400 s"),
        ("itc", "2 0 0", "1/4: 2 (raised from 0)"),
    ];
    for (clock, stamp, merged) in cases {
        let mut lab = lab_at(one_message(clock), 330_000);
        let scene = picture(&lab);
        let message = scene.shapes.iter().find(|shape| shape.id.as_ref().is_some_and(|id| id.starts_with("message:")));
        assert_eq!(texts_within(&scene, message.expect(clock).bounds()).join(" "), stamp);
        wait(&mut lab, 70_000);
        let scene = picture(&lab);
        assert!(label_of(&scene, "node:1").contains(merged), "{}", label_of(&scene, "node:1"));
        assert_shows(&scene, &["S2 has heard from S1."]);
        wait(&mut lab, 101_000);
        let scene = picture(&lab);
        let later = label_of(&scene, "node:1");
        assert!(!later.contains("raised") && !later.contains("(from"), "{later}");
    }
}

#[test]
fn a_process_shows_its_wall_clock_and_how_far_it_is_off() {
    let hybrid = one_message("hybrid");
    for (plan, skewed, exact) in [
        (with(hybrid.clone(), "wall", 1), "wall clock: 0.550 s, 400 ms ahead", "wall clock: 0.150 s"),
        (hybrid, "wall clock 0.550 s, 400 ms ahead", "wall clock 0.150 s"),
    ] {
        let scene = picture(&lab_at(plan, 150_000));
        let first = label_of(&scene, "node:0");
        assert!(first.contains(skewed), "{first}");
        let second = label_of(&scene, "node:1");
        assert!(second.contains(exact) && !second.contains("ms ahead") && !second.contains("counter:"), "{second}");
    }
}

#[test]
fn the_clocks_agree_with_the_run() {
    for plan in [processes(3, "vector"), processes(9, "vector"), processes(4, "lamport")] {
        let mut compared = 0;
        play(&plan, STEP_US, &mut |lab| {
            let scene = picture(lab);
            let numbers = Vec::from_iter(texts(&scene).into_iter().filter(|text| text.parse::<u64>().is_ok()));
            for node in lab.run().session().run().nodes().iter().filter(|node| node.status != NodeStatus::Crashed) {
                let Some(FieldValue::Data(stamp)) = field(node, "clock.field.stamp") else { panic!("{node:?}") };
                let spoken = label_of(&scene, &format!("node:{}", node.id.0));
                // After a restart, the field names its entries.
                if stamp.contains('\'') {
                    assert!(spoken.contains('\''), "{stamp} in {spoken}");
                    continue;
                }
                let entries = Vec::from_iter(stamp.trim_matches(['(', ')']).split(", "));
                assert!(numbers.windows(entries.len()).any(|row| row == entries), "{stamp} in {numbers:?}");
                assert!(entries.iter().all(|entry| spoken.contains(&format!(": {entry}"))), "{stamp} in {spoken}");
                compared += 1;
            }
        });
        assert!(compared > 10);
    }
}

#[test]
fn the_callout_names_the_processes_whose_vectors_are_concurrent() {
    let options = ViewOptions { selected: Some("node:0".to_owned()), ..ViewOptions::sized(1066.0, 430.0) };
    let mut callouts = 0;
    play(&processes(4, "vector"), STEP_US, &mut |lab| {
        let nodes = lab.run().session().run().nodes();
        let Some(FieldValue::Nodes(concurrent)) = field(&nodes[0], "clock.field.concurrent") else { return };
        let label = lab.scene("cluster", &options).expect("it exists").label;
        let named = label.split_once("S1's latest event is concurrent with").map_or("", |(_, rest)| rest);
        for node in &nodes[1..] {
            let are_up = nodes[0].status != NodeStatus::Crashed && node.status != NodeStatus::Crashed;
            assert_eq!(named.contains(&format!("S{}", node.id.0 + 1)), are_up && concurrent.contains(&node.id), "{label}");
        }
        callouts += u32::from(!named.is_empty());
    });
    assert!(callouts > 0);
}

#[test]
fn a_count_after_a_restart_rises_from_zero() {
    let mut lab = lab_at(one_message("vector"), 510_000);
    lab.act(Action::Crash(NodeId(0))).expect("it runs");
    wait(&mut lab, 10_000);
    lab.act(Action::Restart { node: NodeId(0), empty: false }).expect("it is down");
    wait(&mut lab, 360_000);
    let scene = picture(&lab);
    let spoken = label_of(&scene, "node:1");
    assert!(spoken.contains("S1: 1' (was 0')"), "{spoken}");
}

#[test]
fn the_other_modes_show_their_state() {
    assert_shows(&picture(&ending("clock/commit-wait")), &["earliest", "latest", "last commit: 0.115 s"]);
    assert_shows(&picture(&ending("clock/asymmetric-link")), &["estimate off by 40 ms, error bound 50 ms"]);
    assert_shows(&picture(&ending("clock/join-and-leave")), &["owns no share", "owns 1/2"]);
    assert!(label_of(&picture(&ending("clock/siblings")), "node:0").contains("2 siblings"));
}

#[test]
fn no_process_moves_with_its_clock() {
    assert_nodes_stay(processes(5, "vector"), 1_000_000);
}

#[test]
fn every_text_is_legible() {
    let clocks = [(3, "vector"), (6, "vector"), (9, "vector"), (4, "hybrid"), (7, "lamport"), (5, "itc"), (5, "sync")];
    let mut plans = Vec::from(clocks.map(|(servers, clock)| processes(servers, clock)));
    plans.extend(["clock/siblings", "clock/causal-broadcast", "clock/commit-wait"].map(plan_of));
    assert_always_legible(&plans, STEP_US, &["clock/no-commit-wait", "clock/overtaken", "clock/pruned-entries"]);
}
