//! A line means that two nodes talk: each system's declaration agrees with its messages and with its picture.

use crate::support::cases::{all_cases, one_in};
use crate::support::lab::lab_of;
use crate::support::runs::run_until;
use crate::support::scenarios::{plan_of, plan_with_steps};
use netsplit_base::{NodeId, Note, RunSide};
use netsplit_drawing::layout::{LayoutKind, ViewOptions};
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::Playback;
use netsplit_registry::SYSTEMS;
use netsplit_scenario::library;
use netsplit_sim::plan::Plan;
use netsplit_sim::trace::{Event, EventKind, Sink};
use netsplit_toolkit as toolkit;
use netsplit_toolkit::topology_of;
use std::collections::{BTreeMap, BTreeSet};

/// A run is followed for this many events after its last action.
const EVENTS_MAX: u32 = 5_000;

type Pairs = BTreeSet<(NodeId, NodeId)>;
type GroupPairs = BTreeSet<(&'static str, &'static str)>;

/// The pairs of nodes between which a message was delivered or lost, the lower one first.
#[derive(Default)]
struct Traffic(Pairs);

impl Sink for Traffic {
    fn event(&mut self, event: &Event) {
        if matches!(event.kind, EventKind::Delivered | EventKind::Lost) {
            let link = event.item.place();
            self.0.insert((link.node().min(link.to()), link.node().max(link.to())));
        }
    }

    fn note(&mut self, _: &Note) {}
}

fn traffic(plan: &Plan) -> Pairs {
    let mut run = toolkit::open(plan).expect("the plan opens");
    let mut traffic = Traffic::default();
    run.set_checking(false);
    for done in &plan.interventions {
        run_until(&mut *run, done.at.at_us, &mut traffic);
        run.advance_to(done.at.at_us);
        // An action of a pair may apply to the other run only.
        let _ = run.act(done.n, &done.action, &mut traffic);
    }
    for _ in 0..EVENTS_MAX {
        run.step(&mut traffic);
    }
    traffic.0.retain(|(a, b)| a != b);
    traffic.0
}

/// The single runs of a system's lessons and of its playground.
fn plans(system: &str, plan_of: fn(&str) -> Plan) -> Vec<(String, Plan)> {
    let mut plans = Vec::new();
    for scenario in library::playgrounds().chain(library::all()).filter(|scenario| scenario.system == system) {
        let plan = plan_of(&scenario.id);
        let runs = if plan.second.is_some() { RunSide::BOTH.map(|run| toolkit::alone(&plan, run)).into() } else { vec![plan] };
        plans.extend(runs.into_iter().map(|plan| (scenario.id.clone(), plan)));
    }
    plans
}

/// Finding a lesson's actions takes longer than its run. A sample does so only for the systems whose lines depend on them.
fn plan_to_follow(id: &str) -> Plan {
    let needs_steps = ["commit/", "paxos/", "region/"].iter().any(|system| id.starts_with(system));
    if all_cases() || needs_steps { plan_with_steps(id) } else { plan_of(id) }
}

fn built_in_systems() -> impl Iterator<Item = &'static str> {
    SYSTEMS.iter().filter(|entry| !entry.runs_programs).map(|entry| entry.id)
}

fn unplayed(plan: &Plan) -> Playback {
    lab_of(Plan { interventions: Vec::new(), ..plan.clone() })
}

/// The declared pairs among the first 30 nodes of each group.
fn declared(lab: &Playback) -> Pairs {
    let nodes: Vec<NodeId> =
        lab.run().inspector().groups().into_iter().flat_map(|group| group.nodes.into_iter().take(30)).collect();
    let mut pairs = Pairs::new();
    for &a in &nodes {
        pairs.extend(nodes.iter().filter(|b| a < **b && topology_of(lab.run().session().run()).talks(a, **b)).map(|b| (a, *b)));
    }
    pairs
}

fn between_groups(lab: &Playback, pairs: &Pairs) -> GroupPairs {
    let groups = lab.run().inspector().groups();
    let name = |node| groups.iter().find(|group| group.nodes.contains(node)).expect("every node is in a group").name;
    pairs.iter().map(|(a, b)| (name(a), name(b))).collect()
}

#[test]
fn declarations_agree_with_the_messages_of_every_built_in_run() {
    let mut problems = Vec::new();
    // Runs with the same declaration are one mode of their system. Together, they must use all of it.
    let mut modes: BTreeMap<(String, GroupPairs), GroupPairs> = BTreeMap::new();
    for (id, plan) in built_in_systems().flat_map(|system| plans(system, plan_to_follow)) {
        let lab = unplayed(&plan);
        let mut members: Vec<usize> =
            lab.run().inspector().groups().iter().flat_map(|group| &group.nodes).map(|node| node.index()).collect();
        members.sort_unstable();
        assert_eq!(members, Vec::from_iter(0..plan.cluster.nodes()), "{id}: every node is in one group");
        let traffic = traffic(&plan);
        problems.extend(
            traffic
                .iter()
                .find(|(a, b)| !topology_of(lab.run().session().run()).talks(*a, *b))
                .map(|pair| format!("{id}: {pair:?} is not declared")),
        );
        modes.entry((plan.system, between_groups(&lab, &declared(&lab)))).or_default().extend(between_groups(&lab, &traffic));
    }
    for ((system, declared), used) in &modes {
        problems.extend(declared.difference(used).map(|pair| format!("{system}: {pair:?} never talk, of {declared:?}")));
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

fn lines(scene: &Scene) -> Pairs {
    let ends = |id: &str| {
        let (a, b) = id.strip_prefix("link:")?.split_once(':')?;
        Some((NodeId(a.parse().ok()?), NodeId(b.parse().ok()?)))
    };
    scene.targets().iter().filter_map(|target| ends(&target.id)).collect()
}

#[test]
fn lines_join_only_nodes_that_talk() {
    for (id, plan) in built_in_systems().flat_map(|system| one_in(4, plans(system, plan_of))) {
        let lab = unplayed(&plan);
        for layout in [LayoutKind::Ring, LayoutKind::TwoSites] {
            let scene = lab.scene("cluster", &ViewOptions { layout, ..ViewOptions::sized(1066.0, 434.0) }).expect("a view");
            assert_eq!(
                lines(&scene).into_iter().find(|(a, b)| !topology_of(lab.run().session().run()).talks(*a, *b)),
                None,
                "{id}, {layout:?}"
            );
        }
    }
}

#[test]
fn tiers_have_a_line_for_each_declared_pair() {
    for id in ["lock/play", "rpc/three-tiers", "commit/play", "region/play", "bus/play"] {
        let lab = unplayed(&plan_of(id));
        let scene = lab.scene("cluster", &ViewOptions::sized(1066.0, 434.0)).expect("a view");
        // The nodes of a stack share their place, and so their lines.
        let place = |node: NodeId| scene.find(&format!("node:{}", node.0)).expect("every node is drawn").bounds();
        let drawn: Vec<_> = lines(&scene).into_iter().map(|(a, b)| (place(a), place(b))).collect();
        for (a, b) in declared(&lab) {
            assert!(drawn.contains(&(place(a), place(b))), "{id}: {a:?} and {b:?}");
        }
    }
}
