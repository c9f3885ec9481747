//! The Cluster view of locks, compared with the state of the nodes.

use super::famous_failures::playground;
use super::presses::{open, press};
use super::random_play::{assert_always_legible, assert_nodes_stay, edges, ending, field, picture, play, texts_within};
use super::service::{wait, with};
use crate::support::lab::{lab_at, lab_of};
use crate::support::legibility::text_faults;
use crate::support::scenarios::{from_toml, plan_of};
use crate::support::scenes::{assert_shows, label_of, text_of, texts};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{FieldValue, NodeStatus, NodeView};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_lab::playback::Playback;
use netsplit_scenario::famous_failure::{famous_failures, run_famous_failure};
use netsplit_sim::plan::{Action, Cluster, Plan};
use netsplit_words::Lang;

const STEP_US: u64 = 2_500_000;

fn redlock(nodes: u16, clients: u16) -> Plan {
    Plan { cluster: Cluster { servers: nodes + 1, clients }, ..plan_of("lock/play") }
}

fn on_raft(nodes: u16, clients: u16) -> Plan {
    with(redlock(nodes, clients), "raft", 1)
}

fn with_three_locks(mut plan: Plan) -> Plan {
    plan.workload.generator.as_mut().expect("the traffic is steady").keys = 3;
    plan
}

fn with_long_names() -> Plan {
    let text = "system = 'lock'\n[plan]\nend = '9 s'\ncluster = { servers = 6, clients = 2 }\noperations = [\
        { at = '1 s', client = 'client 1', ask = 'use balance 4000 1200' },\
        { at = '1 s', client = 'client 2', ask = 'use monthly_invoice_numbers 8000 7' }]";
    from_toml(text).plan
}

/// The numbers of the clients in a node's key or queue, according to its fields.
fn clients_in_state(node: &NodeView) -> Vec<&str> {
    let mut clients = Vec::new();
    for key in ["lock.field.stored", "lock.field.held", "lock.field.queue"] {
        if let Some(FieldValue::Data(text)) = field(node, key) {
            clients.extend(text.split("client ").skip(1).map(|rest| &rest[..1]));
        }
    }
    clients
}

fn clients_beside(scene: &Scene, node: NodeId) -> Vec<&str> {
    let (_, top, right, bottom) = edges(scene, node);
    let texts = texts_within(scene, (right, top, scene.width, bottom));
    texts.into_iter().filter_map(|text| text.strip_prefix("Client ").or(text.strip_prefix('c'))).collect()
}

/// Returns whether the client holds the lock.
fn assert_client_agrees(scene: &Scene, client: &NodeView, is_first: bool, running: &[NodeView]) -> bool {
    let holds = field(client, "lock.field.believes") == Some(&FieldValue::Bool(true));
    let (left, top, right, bottom) = edges(scene, client.id);
    // The first of the round clients has its texts above it, and the others have them below.
    let caption = if right - left > bottom - top + 1.0 { 0.0 } else { 68.0 };
    let (above, below) = if is_first { (caption, 0.0) } else { (0.0, caption) };
    let own = texts_within(scene, (left - caption, top - above, right + caption, bottom + below));
    let says_it_holds = ["holds the lock", "cannot write"].iter().any(|text| own.contains(text));
    assert_eq!(says_it_holds, holds, "{client:?}");
    let Some(FieldValue::Int(token)) = field(client, "lock.field.own-fence").filter(|_| holds) else { return false };
    let shown = own.join("|");
    let spoken = label_of(scene, &format!("node:{}", client.id.0));
    let mut facts = vec![format!("token {token}")];
    if running.iter().any(|node| field(node, "lock.field.keys").is_some()) {
        let keys = running.iter().filter(|node| field(node, "lock.field.stored") == field(client, "lock.field.holds"));
        facts.push(format!("{} of ", keys.count()));
    }
    assert!(facts.iter().all(|fact| shown.contains(fact) && spoken.contains(fact)), "{facts:?} in {shown} and {spoken}");
    true
}

#[test]
fn keys_queues_holders_and_values_agree_with_the_run() {
    for plan in [redlock(5, 2), redlock(9, 3), on_raft(5, 3)] {
        let mut holders = 0;
        play(&plan, STEP_US, &mut |lab| {
            let scene = picture(lab);
            let mut running = lab.run().session().run().nodes();
            running.retain(|node| node.status != NodeStatus::Crashed);
            for node in &running {
                if node.client {
                    holders += u32::from(assert_client_agrees(&scene, node, node.id.0 == plan.cluster.servers, &running));
                } else if node.id.0 + 1 < plan.cluster.servers {
                    assert_eq!(clients_beside(&scene, node.id), clients_in_state(node), "{node:?}");
                } else if let Some(FieldValue::Int(value)) = field(node, "lock.field.value") {
                    assert!(texts_within(&scene, edges(&scene, node.id)).join(" ").contains(&format!("x = {value}")));
                }
            }
        });
        assert!(holders > 0, "{:?}", plan.cluster);
    }
}

#[test]
fn a_lease_runs_out_while_no_event_happens() {
    let mut lab = lab_at(from_toml(include_str!("../../../src/systems/lock/lab/free-play.toml")).plan, 1_000_000);
    lab.act_all(vec![Action::Pause(NodeId(6)), Action::Pause(NodeId(7))]).expect("both clients run");
    wait(&mut lab, 2_000_000);
    assert_shows(&picture(&lab), &["7.5 s left", "5 of 5 keys, token 1", "holds the lock"]);
    wait(&mut lab, 8_000_000);
    assert_shows(&picture(&lab), &["free", "0 of 5 keys, token 1", "The lease has expired."]);
}

#[test]
fn the_callout_tells_of_two_holders_and_of_a_lost_value() {
    assert_shows(
        &picture(&ending("lock/clock-jump")),
        &["x has 2 holders.", "2 of 5 keys left, token 1", "3 of 5 keys, token 2"],
    );
    assert!(picture(&ending("lock/pause-unfenced")).label.contains("The newer value 34 is lost."));
    assert!(picture(&ending("lock/raft-semaphore")).find("callout").is_none());
}

/// A famous failure of the playground at the start of a step or, after its last step, at its end.
fn famous_failure_at(id: &str, with_remedy: bool, step: usize) -> Playback {
    let playground = playground("lock");
    let famous_failure = famous_failures(&playground).iter().find(|famous_failure| famous_failure.id == id).expect(id);
    let run = run_famous_failure(&playground, famous_failure, with_remedy, Lang::En).expect(id);
    lab_at(run.plan, run.steps.get(step).map_or(run.end_us, |step| step.at_us))
}

#[test]
fn a_paused_client_says_so_and_an_idle_one_names_its_last_write() {
    assert_shows(&picture(&famous_failure_at("paused-holder", false, 2)), &["Client 1, paused"]);
    assert_shows(&picture(&famous_failure_at("paused-holder", false, 4)), &["wrote x = 1", "wrote x = 2"]);
    assert_shows(&picture(&famous_failure_at("paused-holder", true, 4)), &["sent x = 1, token 1", "wrote x = 2, token 2"]);
}

#[test]
fn a_release_has_one_pill_and_none_if_it_frees_nothing() {
    let most_pills = |mut lab: Playback| {
        let mut most = 0;
        for _ in 0..60 {
            wait(&mut lab, 50_000);
            most = most.max(texts(&picture(&lab)).into_iter().filter(|text| *text == "release").count());
        }
        most
    };
    assert_eq!(most_pills(famous_failure_at("paused-holder", false, 2)), 1);
    assert_eq!(most_pills(famous_failure_at("crash", false, 1)), 0);
}

#[test]
fn a_holder_is_safe_while_the_node_that_lost_its_key_abstains() {
    let [unsafe_run, safe_run] = [false, true].map(|with_remedy| picture(&famous_failure_at("forgets", with_remedy, 3)));
    assert!(unsafe_run.label.contains("Too few keys are left."));
    assert!(!safe_run.label.contains("Too few keys are left."));
    assert_shows(&safe_run, &["2 of 5 keys left, token 1", "lost its keys, does not vote yet"]);
}

#[test]
fn what_the_clients_get_is_the_largest_text() {
    let mut lab = open("lock/play", None, Lang::En);
    wait(&mut lab, 1_000_000);
    press(&mut lab, "split S1, S2, client 1");
    assert_shows(&picture(&lab), &["cannot write", "5 of 5 keys, token 1"]);
    let has_holder = (0..100).any(|_| {
        wait(&mut lab, 250_000);
        ["holds the lock", "locked out"].iter().all(|text| texts(&picture(&lab)).contains(text))
    });
    assert!(has_holder, "client 2 gets the lock while client 1 is cut off");
    for (width, height) in [(1026.0, 434.0), (360.0, 430.0), (470.0, 350.0)] {
        let scene = lab.scene("cluster", &ViewOptions::sized(width, height)).expect("it exists");
        let mut shown = Vec::from_iter(scene.shapes.iter().filter_map(text_of));
        shown.sort_by(|a, b| b.size.total_cmp(&a.size));
        let mut largest = [&shown[0].content, &shown[1].content];
        largest.sort();
        assert!(largest[0].starts_with("hold") && largest[1] == "locked out", "{width}: {largest:?}");
        assert!(shown[1].size > shown[2].size, "{width}: {:?}", shown[2]);
    }
}

#[test]
fn a_node_says_how_far_its_wall_clock_has_jumped() {
    assert_shows(&picture(&famous_failure_at("clock", true, 3)), &["wall clock +10 s"]);
}

#[test]
fn the_holders_of_every_violated_lock_are_marked() {
    let text = "system = 'lock'\n[plan]\nend = '9 s'\ncluster = { servers = 4, clients = 5 }\nmutants = ['wall_clock_expiry']\n\
        operations = [{ at = '1 s', client = 'client 1', ask = 'acquire x' },\
        { at = '1 s', client = 'client 2', ask = 'acquire y' },\
        { at = '3 s', client = 'client 3', ask = 'acquire x' },\
        { at = '3 s', client = 'client 4', ask = 'acquire y' },\
        { at = '3 s', client = 'client 5', ask = 'acquire z' }]\n\
        faults = [{ at = '2 s', do.clock-jump = { node = 'S1', by = '60 s' } },\
        { at = '2 s', do.clock-jump = { node = 'S2', by = '60 s' } }]";
    let scene = picture(&lab_at(from_toml(text).plan, 4_000_000));
    let marks =
        Vec::from_iter(scene.shapes.iter().filter(|shape| shape.stroke.as_ref().is_some_and(|it| it.role == Role::Violated)));
    for client in 4..9 {
        let (left, top, ..) = edges(&scene, NodeId(client));
        let is_marked = marks.iter().any(|mark| (mark.bounds().0 - left).abs() < 8.0 && (mark.bounds().1 - top).abs() < 8.0);
        assert_eq!(is_marked, client < 8, "node {client}");
    }
}

#[test]
fn the_highest_token_does_not_pass_for_that_of_the_value() {
    let scene = ending("lock/pause-unfenced").scene("cluster", &ViewOptions::sized(340.0, 300.0)).expect("it exists");
    assert!(texts_within(&scene, edges(&scene, NodeId(5))).contains(&"max. 2"));
}

#[test]
fn a_link_that_is_cut_both_ways_has_one_label() {
    let scene = picture(&ending("lock/clock-jump"));
    let labels = Vec::from_iter(texts(&scene).into_iter().filter(|text| text.starts_with("Cut")));
    assert_eq!(labels, ["Cut, S4 and client 1", "Cut, S5 and client 1"]);
}

#[test]
fn every_message_travels_on_a_line() {
    let mut seen = 0;
    let mut lab = lab_at(on_raft(5, 3), 3_000_000);
    // A paused server's messages wait while their senders try other servers.
    lab.act_all((0..5).map(|node| Action::Pause(NodeId(node))).collect()).expect("they run");
    for _ in 0..8 {
        wait(&mut lab, STEP_US);
        let scene = picture(&lab);
        for message in lab.run().session().run().messages() {
            let line = format!("link:{}:{}", message.from.min(message.to).0, message.from.max(message.to).0);
            assert!(scene.find(&line).is_some(), "{message:?}");
            seen += 1;
        }
    }
    assert!(seen > 0);
}

#[test]
fn a_partition_drafted_before_the_start_counts_its_nodes() {
    let sides = vec![Vec::from([0, 1, 2, 5, 6].map(NodeId)), Vec::from([3, 4, 7].map(NodeId))];
    let options = ViewOptions { draft: Some(sides), ..ViewOptions::sized(1066.0, 430.0) };
    let scene = lab_of(redlock(5, 2)).scene("cluster", &options).expect("it exists");
    let shown = texts(&scene).join("|");
    assert!(shown.contains("3 of 5") && shown.contains("2 of 5"), "{shown}");
}

#[test]
fn a_low_stage_keeps_the_columns() {
    for (nodes, height) in [(9, 216.0), (5, 152.0)] {
        let scene = lab_at(redlock(nodes, 2), 0).scene("cluster", &ViewOptions::sized(640.0, height)).expect("it exists");
        assert_eq!(edges(&scene, NodeId(0)).0, edges(&scene, NodeId(nodes - 1)).0);
        assert!(text_faults(&scene).is_empty(), "{nodes} nodes");
    }
}

#[test]
fn selecting_a_client_brings_up_a_lock_that_had_no_room() {
    let lab = lab_at(with_long_names(), 2_000_000);
    for (selected, number) in [("node:6", "1"), ("node:7", "2")] {
        let options = ViewOptions { selected: Some(selected.to_owned()), ..ViewOptions::sized(640.0, 288.0) };
        assert_eq!(clients_beside(&lab.scene("cluster", &options).expect("it exists"), NodeId(0)), [number]);
    }
}

#[test]
fn no_node_moves_with_the_locks() {
    assert_nodes_stay(with_three_locks(on_raft(3, 3)), 1_000_000);
}

#[test]
fn every_text_is_legible() {
    let plans = [
        redlock(5, 2),
        redlock(3, 6),
        with_three_locks(redlock(9, 4)),
        on_raft(7, 4),
        with_three_locks(on_raft(3, 2)),
        with_long_names(),
    ];
    let lessons =
        ["lock/clock-jump", "lock/pause-unfenced", "lock/raft-readers", "lock/raft-one-permit-more", "lock/raft-lock-delay"];
    assert_always_legible(&plans, STEP_US, &lessons);
}
