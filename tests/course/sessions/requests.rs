//! A request of the user: when it goes, from where, and what is told of its way.

use crate::support::lab::{seek, session_of, stored};
use crate::support::scenarios::plan_of;
use netsplit_base::NodeId;
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::playback::Playback;
use netsplit_lab::requests::form::RequestForms;
use netsplit_sim::plan::{Action, Cut, Intervention, Operation, Plan};
use netsplit_toolkit::corrections::as_of;
use netsplit_words::Lang;

const S1: NodeId = NodeId(0);
const S4: NodeId = NodeId(3);
const CLIENT: NodeId = NodeId(5);

fn opened(plan: Plan, at_us: u64) -> Playback {
    let mut lab = stored(session_of(plan), Lang::En, 100.0);
    seek(&mut lab, at_us);
    lab
}

fn scenario(id: &str, at_us: u64) -> Playback {
    opened(plan_of(id), at_us)
}

/// The opening run with S1 and S2 cut off from the others and the only client, which has built up a backlog.
fn partitioned() -> Playback {
    let mut lab = scenario("raft/leader-crash", 800_000);
    lab.act(Action::Cut(Cut::Islands(vec![vec![S1, NodeId(1)]]))).expect("it can be done");
    seek(&mut lab, 2_000_000);
    assert!(lab.run().session().run().operations_with("pending") > 3);
    lab
}

fn send(lab: &mut Playback, client: NodeId, verb: &str, args: &[u64], target: Option<NodeId>) -> String {
    let operation = Operation { verb: verb.into(), key: "x".into(), args: args.to_vec(), target };
    lab.act(Action::Request { client, operation }).expect("a client");
    lab.run().event_log().latest().expect("it has happened").text
}

/// Plays until the user's request has its result. Returns the captions about it.
fn captions(lab: &mut Playback) -> Vec<String> {
    let mut told: Vec<String> = Vec::new();
    lab.set_playing(true);
    for _ in 0..4_000 {
        told.extend(lab.tick(16.0, &mut |_| false).story.map(|row| row.text).filter(|text| text.contains("your request")));
        if told.last().is_some_and(|text| text.contains("has the result")) {
            break;
        }
    }
    told
}

fn label(lab: &Playback, node: NodeId) -> String {
    let targets = lab.scene("cluster", &ViewOptions::sized(800.0, 600.0)).expect("a picture").targets();
    targets.into_iter().find(|target| target.id == format!("node:{}", node.0)).expect("the node").label
}

#[test]
fn a_request_to_an_unreachable_server_goes_at_once_and_every_change_of_server_is_described() {
    let mut lab = partitioned();
    let backlog = lab.run().session().run().operations_with("pending");
    let warning = RequestForms::of(lab.run()).route(CLIENT, S1).expect("a route").warning.expect("S1 is cut off");
    assert!(warning.starts_with("Client 1 cannot reach S1 because of the partition. After a timeout the client tries"));
    assert_eq!(
        send(&mut lab, CLIENT, "put", &[1_001], Some(S1)),
        format!(
            "You sent \"put x 1001\" from client 1 to S1. It will not reach S1 because of the partition. \
             It displaces {backlog} earlier requests."
        )
    );
    let count = |outcome| lab.run().session().run().operations_with(outcome);
    assert_eq!(["pending", "unknown", "fail"].map(count), [1, 1, backlog - 1], "only one of them was ever sent");
    let told = captions(&mut lab);
    assert_eq!(told[0], "Client 1 has no result from S1 and sends your request to S2 next.");
    assert_eq!(told[1], "Client 1 has no result from S2 and sends your request to S3 next.");
    let leader = lab.run().inspector().nodes().into_iter().find(|node| node.role.letter == 'L').expect("a leader").name;
    let result = format!("put x 1001: done at {leader}, not S1");
    assert_eq!(told.last(), Some(&format!("Client 1 has the result of your request: \"{result}\".")));
    assert!(label(&lab, CLIENT).contains(&result), "{}", label(&lab, CLIENT));
    seek(&mut lab, 6_000_000);
    assert!(lab.run().checks().verdicts().iter().all(|verdict| verdict.status == "holds"));
}

#[test]
fn a_write_from_the_minority_side_is_never_acknowledged() {
    let mut lab = partitioned();
    let route = RequestForms::of(lab.run()).route(CLIENT, S1).expect("a route");
    assert_eq!(route.other_client, None);
    lab.act_all(route.moves).expect("the client moves");
    assert_eq!(RequestForms::of(lab.run()).route(CLIENT, S1).expect("a route").warning, None);
    assert!(RequestForms::of(lab.run()).route(CLIENT, S4).expect("a route").warning.is_some());
    assert!(
        lab.run().inspector().links().iter().any(|link| (link.from, link.to, link.cut) == (S1, S4, true)),
        "the servers stay apart"
    );
    send(&mut lab, CLIENT, "put", &[1_001], Some(S1));
    let told = captions(&mut lab);
    assert_eq!(told.last().expect("a result"), "Client 1 has the result of your request: \"put x 1001: outcome unknown\".");

    lab.act_all(RequestForms::of(lab.run()).route(CLIENT, S4).expect("a route").moves).expect("the client moves back");
    let sent_us = lab.cursor().at_us;
    send(&mut lab, CLIENT, "put", &[1_002], Some(S4));
    assert!(captions(&mut lab).last().expect("a result").contains("put x 1002: done"));
    assert!(lab.cursor().at_us - sent_us < 300_000, "a redirect and a commit, with no wait");
}

#[test]
fn a_route_names_each_obstacle_and_a_client_that_gets_around_it() {
    let warning = |lab: &Playback, client| RequestForms::of(lab.run()).route(client, S1).expect("a route").warning;
    for (fault, why) in [
        (Action::Crash(S1), "S1 has crashed."),
        (Action::Pause(S1), "S1 is paused"),
        (Action::Cut(Cut::OneWay { from: vec![S1], to: vec![CLIENT] }), "S1 will get the request, but its response cannot"),
    ] {
        let mut lab = scenario("raft/minority-partition", 600_000);
        assert_eq!(warning(&lab, CLIENT), None);
        lab.act(fault).expect("it can be done");
        assert!(warning(&lab, CLIENT).expect("an obstacle").starts_with(why), "{why}");
    }
    for (id, then) in [
        ("raft/minority-partition", "tries the other servers"),
        ("clock/siblings", "does not try another server"),
        ("store/one-partition", "An AP client keeps asking this replica"),
    ] {
        let mut lab = scenario(id, 10_000);
        let client = NodeId(lab.run().session().run().cluster().servers);
        lab.act(Action::Cut(Cut::Isolate(client))).expect("it can be done");
        assert!(warning(&lab, client).expect("an obstacle").contains(then), "{id}");
        assert_eq!(
            RequestForms::of(lab.run()).route(client, S1).expect("a route").other_client,
            Some(NodeId(client.0 + 1)),
            "{id}"
        );
        assert_eq!(
            [
                RequestForms::of(lab.run()).route(S1, S1),
                RequestForms::of(lab.run()).route(client, client),
                RequestForms::of(lab.run()).route(NodeId(999), S1)
            ],
            [None, None, None]
        );
    }
}

#[test]
fn a_command_that_gets_no_response_reads_sent_and_not_done() {
    let mut lab = scenario("clock/vectors-tell", 10_000);
    let client = NodeId(3);
    lab.act(Action::Crash(S1)).expect("it runs");
    send(&mut lab, client, "event", &[], Some(S1));
    assert!(label(&lab, client).ends_with(": sent"), "{}", label(&lab, client));
}

#[test]
fn a_command_that_gets_no_response_has_no_caption_about_its_result() {
    let mut lab = scenario("clock/vectors-tell", 10_000);
    send(&mut lab, NodeId(3), "event", &[], Some(S1));
    seek(&mut lab, 0);
    assert_eq!(captions(&mut lab), [""; 0]);
}

#[test]
fn a_request_is_described_in_the_nouns_of_its_system() {
    for (id, verb, args, words) in [
        ("rpc/three-tiers", "read", &[5_000][..], "read account x"),
        ("region/same-seat", "book", &[1], "book seat x"),
        ("store/shopping-cart", "insert", &[2], "add rice to cart x"),
        ("store/shopping-cart", "insert", &[7], "add 7 to cart x"),
    ] {
        let mut lab = scenario(id, 10_000);
        let client = NodeId(lab.run().session().run().cluster().servers);
        let caption = send(&mut lab, client, verb, args, None).replace('\u{a0}', " ");
        assert!(caption.contains(&format!("\"{words}\"")), "{caption}");
    }
}

#[test]
fn a_request_in_a_plan_of_version_2_waits_for_its_turn() {
    let mut lab = partitioned();
    send(&mut lab, CLIENT, "put", &[1_001], Some(S1));
    let plan = lab.run().session().plan();
    let abandoned = |plan| opened(plan, 2_100_000).run().session().run().operations_with("fail");
    assert!(abandoned(plan.clone()) > 0);
    assert_eq!(abandoned(as_of(plan.clone(), 2)), 0);
    let is_cut = |done: &&Intervention| matches!(done.action, Action::Cut(_));
    let without_request = Plan { interventions: plan.interventions.iter().filter(is_cut).cloned().collect(), ..plan };
    assert_eq!(as_of(without_request.clone(), 2), without_request);
}

#[test]
fn a_client_blames_only_the_server_that_did_not_answer() {
    for crash_us in (800_000..1_100_000).step_by(50_000) {
        let mut lab = scenario("raft/leader-crash", crash_us);
        lab.act(Action::Crash(S1)).expect("it runs");
        let mut lines = Vec::new();
        while lab.cursor().at_us < crash_us + 2_000_000 {
            lab.step();
            lines.push(lab.run().inspector().node(CLIENT).expect("the client").spoken);
        }
        assert!(lines.iter().any(|line| line.contains("S1 did not answer; asking S2")), "{crash_us}");
        let blames_another = |line: &&String| line.contains("did not answer") && !line.contains("S1 did not answer");
        assert_eq!(lines.iter().find(blames_another), None, "{crash_us}");
    }
}
