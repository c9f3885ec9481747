//! The checks, a test's `order`, the space-time diagram, exported traces and the clocks' time lines have one happens-before relation.

use crate::support::cases::{case_count, one_in};
use crate::support::lab::{lab_at, lab_of};
use crate::support::runs::{at, others, quiet, restart, rough, workload};
use netsplit_base::time::MS;
use netsplit_base::{EventId, NodeId};
use netsplit_clock::Clocks;
use netsplit_clock::core::node::Node;
use netsplit_clock::core::stamp::Actor;
use netsplit_clock::core::{Order, Vector};
use netsplit_contract::system::CheckedWorld;
use netsplit_contract::verdict::Status;
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::playback::Playback;
use netsplit_lab::recorder::Recorder;
use netsplit_sim::plan::{Action, ClockPlan, Cluster, Operation, Plan, PlannedOperation};
use netsplit_testing::{Options, simulate};
use netsplit_timeline::causal_graph::chain;
use netsplit_timeline::causal_graph::cone::{Cones, Relation};
use std::collections::BTreeSet;

const END_US: u64 = 900 * MS;

/// An event of a process.
struct Stamped {
    n: u32,
    id: EventId,
    vector: Vector<Actor>,
}

/// Four busy processes, of which two restart. S1's clock is further ahead than a hybrid clock accepts.
fn busy(clock: &str, seed: u64) -> Plan {
    let mut plan = quiet("clock", Cluster { servers: 4, clients: 1 }, &[("vector", 1), (clock, 1)], &[]);
    plan.seed = seed;
    plan.network.default = rough(50_000);
    plan.clocks = vec![ClockPlan { node: NodeId(0), wall_offset_us: 700_000, rate_ppm: 0 }];
    let mix = [("send", 6), ("event", 1), ("join", 4), ("leave", 1)];
    plan.workload.generator = Some(workload(3 * MS, 9 * MS, if clock == "itc" { &mix } else { &mix[..2] }));
    for (at_ms, node) in [(200, NodeId(1)), (400, NodeId(2)), (550, NodeId(1))] {
        plan.faults.extend([at(at_ms, Action::Crash(node)), at(at_ms + 2, restart(node))]);
    }
    plan
}

/// Plays a run event by event, and returns those that have changed a vector.
fn stamped_events(lab: &mut Playback) -> Vec<Stamped> {
    let mut all: Vec<Stamped> = Vec::new();
    while let Some(row) = lab.step().filter(|row| row.at_us < END_US) {
        let world = CheckedWorld::<Clocks>::of(lab.run().session().run()).expect("it has clocks").world();
        let Some(Node::Process(process)) = row.node.map(|node| world.core(node)) else { continue };
        let vector = process.stamp().vector.as_deref().cloned().unwrap_or_default();
        if process.events() > 0 && all.iter().all(|earlier| earlier.vector != vector) {
            all.push(Stamped { n: row.n as u32, id: row.id, vector });
        }
    }
    all
}

/// The card of the time lines for two picked events.
fn comparison(lab: &Playback, a: EventId, b: EventId) -> String {
    let mut options = ViewOptions::sized(640.0, 400.0);
    options.selected = Some(format!("pick:{a}.0,pick:{b}.0"));
    lab.scene("clocks", &options).expect("the clocks have this view").label
}

/// Tests both cones and the chain of each pair of events.
fn assert_graph_agrees(lab: &mut Playback, events: &[Stamped], case: &str) {
    lab.space_time().read_through(u32::MAX);
    lab.space_time().with_diagram(|graph, _, _, _| {
        let cones = Vec::from_iter(events.iter().map(|event| Cones::of(graph, event.n).expect("it is of a process")));
        for (index, later) in events.iter().enumerate() {
            for (earlier, of_earlier) in events[..index].iter().zip(&cones) {
                let is_before = earlier.vector.compare(&later.vector) == Order::Before;
                let found = [
                    cones[index].relation(graph, earlier.n) == Some(Relation::Before),
                    of_earlier.relation(graph, later.n) == Some(Relation::After),
                    chain::shortest(graph, earlier.n, later.n).is_some(),
                ];
                assert_eq!(found, [is_before; 3], "{case}: {} and {}", earlier.id, later.id);
            }
        }
    });
}

fn assert_export_agrees(lab: &mut Playback, events: &[Stamped], case: &str) {
    let mut recorder = Recorder::new(lab);
    while !recorder.work(lab, &mut || true) {}
    let trace = recorder.trace().expect("it is done");
    assert!(!trace.partial(), "{case}");
    let hosts = Vec::from_iter(trace.hosts.iter().map(|host| host.name.as_str()));
    assert_eq!(hosts[5..], ["S2#2", "S3#2", "S2#3"], "{case}");
    let exported = |event: &Stamped| {
        let node = format!("S{}", event.id.place().node().0 + 1);
        let mut own = trace.hosts.iter().filter(|host| host.name.starts_with(&node)).flat_map(|host| &host.events);
        &trace.events[*own.nth(event.id.n() as usize).expect("it was exported") as usize]
    };
    let all = Vec::from_iter(events.iter().map(exported));
    for (index, later) in events.iter().enumerate() {
        for (earlier, in_trace) in events[..index].iter().zip(&all) {
            let is_before = earlier.vector.compare(&later.vector) == Order::Before;
            assert_eq!(trace.happened_before(in_trace, all[index]), is_before, "{case}: {} and {}", earlier.id, later.id);
        }
    }
}

#[test]
fn every_diagram_orders_events_as_the_checked_vectors_do() {
    let mut keys = BTreeSet::new();
    for clock in ["lamport", "hybrid", "itc"] {
        for seed in 0..case_count(1, 10) {
            let case = format!("{clock}, seed {seed}");
            let mut lab = lab_of(busy(clock, seed));
            let events = stamped_events(&mut lab);
            assert!(events.len() > 9, "{case}");
            assert_eq!(others(lab.run().session().run(), Status::Holds), [""; 0], "{case}");
            keys.extend(lab.run_mut().events(0..u64::MAX).into_iter().flat_map(|row| row.notes).map(|note| note.key));
            assert_graph_agrees(&mut lab, &events, &case);
            assert_export_agrees(&mut lab, &events, &case);
            for pair in one_in(4, events.windows(9)) {
                let (a, b) = (&pair[0], &pair[8]);
                let wanted = if a.vector.compare(&b.vector) == Order::Before { ". A before B." } else { ". Concurrent." };
                let card = comparison(&lab, a.id, b.id);
                assert!(card.contains(wanted), "{case}: {card}");
            }
        }
    }
    for key in ["clock.begins-again", "clock.refuses-time", "clock.owns-nothing", "clock.ignores-share"] {
        assert!(keys.contains(key), "no run has {key}");
    }
}

#[test]
fn a_rejected_message_orders_nothing() {
    simulate("clock/play", Options::new().traffic(false).setting("hybrid", true), |cluster| {
        cluster.act(r#"{ clock-jump = { node = "S1", by = "1 h" } }"#);
        let send = cluster.send("S1", "S2");
        cluster.within("200 ms", "event clock.refuses-time");
        assert_eq!(cluster.order(send, cluster.event("S2")), "concurrent");
    });
}

#[test]
fn a_restarted_process_follows_its_earlier_events_only_through_messages() {
    simulate("clock/play", Options::new().traffic(false), |cluster| {
        let send = cluster.send("S2", "S1");
        let local = cluster.event("S2");
        cluster.crash("S2");
        cluster.restart("S2");
        cluster.run("200 ms");
        assert_eq!(cluster.order(send, cluster.event("S2")), "concurrent");
        cluster.send("S1", "S2");
        cluster.run("200 ms");
        let last = cluster.event("S2");
        assert_eq!([cluster.order(send, last), cluster.order(local, last)], ["before", "concurrent"]);
    });
}

#[test]
fn a_late_join_request_carries_nothing_of_an_earlier_process() {
    let (s1, s2) = (NodeId(0), NodeId(1));
    let mut plan = quiet("clock", Cluster { servers: 2, clients: 1 }, &[("vector", 1), ("itc", 1)], &[]);
    (plan.network.default.delay_us_min, plan.network.default.delay_us_max) = (50 * MS, 50 * MS);
    for (at_ms, verb, key) in [(10, "event", "x"), (200, "join", "S1")] {
        let operation = Operation { verb: verb.to_owned(), key: key.to_owned(), args: Vec::new(), target: Some(s2) };
        plan.workload.operations.push(PlannedOperation { at_us: at_ms * MS, client: NodeId(2), operation });
    }
    // The second restart comes while the request is on its way.
    plan.faults = vec![at(100, Action::Crash(s2)), at(110, restart(s2)), at(260, Action::Crash(s2)), at(270, restart(s2))];
    let mut lab = lab_at(plan, 320 * MS);
    let rows = lab.run_mut().events(0..u64::MAX);
    let find = |key, node| rows.iter().find(|row| row.key == key && row.node == Some(node)).expect(key).id;
    let card = comparison(&lab, find("clock.acts", s2), find("clock.gives-share", s1));
    assert!(card.contains(". Concurrent."), "{card}");
}
