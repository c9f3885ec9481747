//! The cluster diagrams with cards, and Raft's ring, under the faults of a playground.

use crate::legibility::write_sheet;
use crate::support::lab::{lab_at, seek};
use crate::support::legibility::{Fault, text_faults_except};
use crate::support::scenarios::{built_in, plan_of, plan_with_steps};
use crate::support::scenes::{assert_shows, label_of, texts};
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::Playback;
use netsplit_scenario::verify::ends_us;
use netsplit_sim::plan::{Action, Cut};
use netsplit_toolkit::topology_of;
use netsplit_words::Lang;

const LAPTOP: (f64, f64) = (1066.0, 434.0);
/// A laptop, half of a pair, an embed and a phone.
const SIZES: [(f64, f64); 4] = [LAPTOP, (530.0, 400.0), (640.0, 288.0), (360.0, 280.0)];
const RUNS: [&str; 7] =
    ["rpc/play", "rpc/three-tiers", "commit/play", "region/play", "bus/play", "paxos/learner", "bus/choreography"];

fn scene(lab: &Playback, lang: Lang, (width, height): (f64, f64)) -> Scene {
    lab.scene("cluster", &ViewOptions { lang, ..ViewOptions::sized(width, height) }).expect("every system has this view")
}

fn act_and_wait(lab: &mut Playback, action: Action, us: u64) {
    lab.act(action).expect("the action is possible");
    seek(lab, lab.cursor().at_us + us);
}

#[test]
fn hotstuffs_ring_and_chain_are_legible_through_a_change_of_leader() {
    for servers in [4, 7] {
        let mut plan = plan_of("hotstuff/play");
        plan.cluster.servers = servers;
        let mut lab = lab_at(plan, 400 * MS);
        for action in [Action::Crash(NodeId(0)), Action::Cut(Cut::Isolate(NodeId(1))), Action::Heal(Vec::new())] {
            act_and_wait(&mut lab, action, 330 * MS);
            for size in [LAPTOP, (360.0, 400.0), (558.0, 308.0), (768.0, 270.0)] {
                for lang in Lang::ALL {
                    let faults = text_faults_except(&[], &scene(&lab, lang, size));
                    assert!(faults.is_empty(), "{servers} replicas, {size:?}: {faults:?}");
                }
            }
        }
    }
}

#[test]
fn cards_are_legible_under_faults_in_every_window() {
    let mut faults = Vec::new();
    for id in RUNS {
        let scenario = built_in(id);
        let cluster = scenario.plan.cluster;
        let nodes = (0..cluster.nodes() as u16).map(NodeId);
        let mut lab = if id.ends_with("/play") {
            lab_at(scenario.plan, 5 * SECOND)
        } else {
            lab_at(plan_with_steps(id), ends_us(&scenario).expect(id))
        };
        let actions = [
            Action::Crash(NodeId(cluster.servers - 1)),
            Action::Cut(Cut::Islands(vec![vec![NodeId(cluster.servers / 3), cluster.client(0)]])),
            Action::Cut(Cut::Islands((0..cluster.servers).map(|node| vec![NodeId(node)]).collect())),
        ];
        for (n, action) in actions.into_iter().enumerate() {
            // A cluster of two nodes has no side with both.
            if n == 1 && cluster.nodes() == 2 {
                continue;
            }
            act_and_wait(&mut lab, action, 130 * MS);
            let scenes = Lang::ALL.map(|lang| SIZES.map(|size| scene(&lab, lang, size))).concat();
            write_sheet(&format!("tiers.{}.{n}", id.replace('/', ".")), &scenes[..SIZES.len()]);
            for scene in &scenes {
                // Three queues in a row keep their backlogs, and their German names give way.
                let known: &[Fault] = if id.starts_with("bus/") && scene.width < 400.0 { &[Fault::Shortened] } else { &[] };
                faults.extend(
                    text_faults_except(known, scene).into_iter().map(|fault| format!("{id}, {n}, {}: {fault}", scene.width)),
                );
                for node in nodes.clone() {
                    let plays_a_part =
                        nodes.clone().any(|other| other != node && topology_of(lab.run().session().run()).talks(node, other));
                    assert_eq!(scene.find(&format!("node:{}", node.0)).is_some(), plays_a_part, "{id}: {node:?}");
                }
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn a_crowd_of_clients_is_a_stack_on_each_side() {
    let mut plan = plan_of("rpc/play");
    plan.cluster.clients = 200;
    let mut lab = lab_at(plan, MS);
    assert_shows(&scene(&lab, Lang::En, LAPTOP), &["Clients (200)"]);
    act_and_wait(&mut lab, Action::Crash(NodeId(100)), MS);
    act_and_wait(&mut lab, Action::Cut(Cut::Islands(vec![(10..60).map(NodeId).collect()])), MS);
    let split = scene(&lab, Lang::En, LAPTOP);
    assert_shows(&split, &["Clients (50)", "Clients (150)", "crashed: 1"]);
    assert!(split.find("rift").is_some() && !texts(&split).iter().any(|text| text.starts_with("Side")), "no quorum matters");
    assert!(label_of(&split, "node:100").contains("crashed"));
}

#[test]
fn a_split_raft_cluster_shows_both_terms_and_the_waiting_client() {
    for servers in 3..=9 {
        let mut plan = plan_of("raft/play");
        plan.cluster.servers = servers;
        let client = plan.cluster.client(0);
        let mut lab = lab_at(plan, 2 * SECOND);
        let nodes = lab.run().session().run().brief_nodes();
        let leader = nodes.iter().find(|node| node.role.name() == "leader").expect("a leader");
        let minority = (0..(servers - 1) / 2).map(|n| NodeId((leader.id.0 + n) % servers));
        act_and_wait(&mut lab, Action::Cut(Cut::Islands(vec![minority.chain([client]).collect()])), 1_500 * MS);
        let scenes = SIZES.map(|size| scene(&lab, Lang::En, size));
        write_sheet(&format!("tiers.raft.{servers}"), &scenes);
        let nodes = lab.run().session().run().brief_nodes();
        let terms = [nodes[leader.id.index()].epoch, nodes.iter().filter_map(|node| node.epoch).max()];
        assert_ne!(terms[0], terms[1], "{servers} servers");
        let shown = texts(&scenes[0]);
        for term in terms.iter().flatten() {
            // Small servers abbreviate their term.
            let wordings = [format!("term {term}"), format!("T{term}")];
            assert!(wordings.iter().any(|text| shown.contains(&text.as_str())), "{servers} servers: {shown:?}");
        }
        assert!(shown.contains(&"No answer"), "{servers} servers: {shown:?}");
        assert!(!shown.contains(&"missing"), "the minority of {servers} shows the awaited write: {shown:?}");
    }
}
