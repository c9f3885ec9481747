//! Symmetry: which nodes count as interchangeable, and that their fingerprint merges exactly the renamings of a state.

use super::state_tests::{Case, PUT, model, plan};
use super::{Bounds, Continuations, State, Step, is_message};
use crate::breadth::Model;
use crate::goal::Goal;
use crate::origin::Origin;
use netsplit_base::ids::PlaceKind;
use netsplit_base::time::SECOND;
use netsplit_base::{EventId, NodeId, Place};
use netsplit_sim::plan::{Action, Cut, DiskAct, Moment, Plan, PlannedAction};
use std::collections::{BTreeMap, BTreeSet};

const ELECTION: Case = ("raft", 3, &[("pre_vote", 0)], &[]);
const COMMIT: Case = ("commit", 4, &[], &[PUT]);
const DECREE: Case = ("paxos", 3, &[], &[("propose", &[])]);

#[test]
fn nodes_are_interchangeable_until_something_singles_one_out() {
    let nodes = |plan: &Plan, from_us| -> Vec<u16> {
        model(plan, from_us, Bounds::default()).interchangeable.iter().map(|node| node.0).collect()
    };
    let of = |case, from_us| nodes(&plan(case, 0, 2), from_us);
    assert_eq!(
        [of(ELECTION, 0), of(ELECTION, SECOND), of(COMMIT, 0), of(DECREE, 0)],
        [[0, 1, 2], [0, 1, 2], [1, 2, 3], [0, 1, 2]]
    );
    assert_eq!(of(("raft", 3, &[("spare_servers", 1)], &[]), 0), [0, 1]);
    assert_eq!(of(("commit", 4, &[], &[("veto", &[2])]), 0), [1, 3]);
    assert_eq!(of(("paxos", 3, &[("mode", 1)], &[]), 0), [0; 0]);
    let requests = ("raft", 3, &[][..], &[PUT][..]);
    assert_eq!([of(requests, 0), of(requests, SECOND / 10), of(requests, 2 * SECOND)], [vec![], vec![], vec![0, 1, 2]]);

    let after = |at_us, action| nodes(&Plan { faults: vec![PlannedAction { at_us, action }], ..plan(ELECTION, 0, 0) }, SECOND);
    let node = NodeId(1);
    assert_eq!(after(1, Action::Crash(node)), [0, 1, 2]);
    assert_eq!(after(2 * SECOND, Action::Crash(node)), [0; 0]);
    assert_eq!(after(1, Action::Cut(Cut::Isolate(node))), [0; 0]);
    assert_eq!(after(1, Action::Disk { node, act: DiskAct::Fsync(1, 1) }), [0; 0]);
    assert_eq!(after(1, Action::System { verb: "take-snapshot".to_owned(), node, args: vec![], text: String::new() }), [0; 0]);
}

#[test]
fn a_fingerprint_stands_for_exactly_one_class_of_renamed_runs() {
    let leases = ("raft", 3, &[("pre_vote", 0), ("reads", 2), ("snapshot_entries", 1)][..], &[][..]);
    let cases = [(ELECTION, 0), (leases, 0), (("raft", 4, &[], &[]), 0), (COMMIT, 1), (DECREE, 2)];
    for (case, requests) in cases {
        let model = model(&plan(case, 0, requests), 0, Bounds { losses: 1, ..Bounds::default() });
        let renamings = permutations(&model.interchangeable);
        let (mut by_class, mut by_print) = (BTreeMap::new(), BTreeMap::new());
        // A state, and the states that the same path reaches with renamed nodes.
        let mut level = vec![vec![model.start(); renamings.len()]];
        for depth in 1..14 {
            let mut next_level = Vec::new();
            for orbit in level.iter().flat_map(|orbit| successors(&model, &renamings, orbit)) {
                let plain = |state: &State| (state.player.run().state_fingerprint(), state.crashes_left, state.losses_left);
                let (class, print) = (orbit.iter().map(plain).min(), model.fingerprint(&orbit[0]));
                assert!(orbit.iter().all(|state| model.fingerprint(state) == print), "{case:?}: a class splits at depth {depth}");
                assert_eq!(*by_print.entry(print).or_insert(class), class, "{case:?}: two classes merge at depth {depth}");
                if by_class.insert(class, print).is_none() {
                    next_level.push(orbit);
                }
            }
            // A sample of each level keeps the search narrow enough to get deep.
            let stride = (next_level.len() * renamings.len()).div_ceil(60).max(1);
            level = next_level.into_iter().step_by(stride).collect();
        }
        assert!(by_class.len() > 100, "{case:?}: only {} classes", by_class.len());
    }
}

#[test]
fn symmetry_finds_an_equally_short_counterexample_in_fewer_states() {
    let cases = [(ELECTION, "no_persist_vote", "election-safety"), (COMMIT, "abort_on_timeout", "atomic-commit")];
    for (case, mutant, property) in cases {
        let plan = Plan { mutants: vec![mutant.to_owned()], ..plan(case, 0, 1) };
        let [(depth, all), (reduced_depth, reduced)] = [false, true].map(|symmetry| {
            let origin = Origin::new(&plan, Moment::default(), &Goal::Violation(property.to_owned())).unwrap();
            let bounds = Bounds { symmetry, crashes: u32::from(case == ELECTION), epochs: Some(1), ..Bounds::default() };
            shortest(&Continuations::new(origin, bounds).unwrap())
        });
        assert!(depth == reduced_depth && 3 * reduced < all, "{mutant}: {all} at {depth}, {reduced} at {reduced_depth}");
    }
}

/// The depth of the nearest goal, and the number of states before that depth.
fn shortest(model: &Continuations) -> (usize, usize) {
    let (mut level, mut seen) = (vec![model.start()], BTreeSet::from([model.fingerprint(&model.start())]));
    for depth in 2.. {
        let (before, mut next_level) = (seen.len(), Vec::new());
        for state in &level {
            for next in steps(model, state).iter().filter_map(|step| model.take(state, step)) {
                if model.is_goal(&next) {
                    return (depth, before);
                }
                next_level.extend(seen.insert(model.fingerprint(&next)).then_some(next));
            }
        }
        assert!(!next_level.is_empty(), "no state is a goal");
        level = next_level;
    }
    unreachable!("a depth has no end")
}

fn steps(model: &Continuations, state: &State) -> Vec<Step> {
    let mut steps = Vec::new();
    model.steps(state, &mut steps);
    steps
}

/// Takes each step of an orbit's first state in all its states, under their renamings.
fn successors(model: &Continuations, renamings: &[BTreeMap<NodeId, NodeId>], orbit: &[State]) -> Vec<Vec<State>> {
    let after = |step: Step| {
        let taken: Vec<State> =
            orbit.iter().zip(renamings).filter_map(|(state, to)| model.take(state, &renamed(step, to))).collect();
        assert!(taken.is_empty() || taken.len() == orbit.len(), "{step:?} is possible under some renamings only");
        taken
    };
    steps(model, &orbit[0]).into_iter().map(after).filter(|orbit| !orbit.is_empty()).collect()
}

/// All permutations, the identity first.
fn permutations(nodes: &[NodeId]) -> Vec<BTreeMap<NodeId, NodeId>> {
    nodes.iter().fold(vec![BTreeMap::new()], |partial, node| {
        let pairs = partial.iter().flat_map(|renaming| nodes.iter().map(move |id| (renaming, *id)));
        let free = pairs.filter(|(renaming, id)| renaming.values().all(|taken| taken != id));
        free.map(|(renaming, id)| renaming.clone().into_iter().chain([(*node, id)]).collect()).collect()
    })
}

fn renamed(step: Step, renaming: &BTreeMap<NodeId, NodeId>) -> Step {
    let node = |node: NodeId| renaming.get(&node).copied().unwrap_or(node);
    let item = |item: EventId| match (item.place(), item.place().kind()) {
        (link, kind) if is_message(item) => EventId::new(Place::of_link(kind, node(link.node()), node(link.to())), item.n()),
        (place, PlaceKind::Timer) => EventId::new(Place::of_node(PlaceKind::Timer, node(place.node())), item.n()),
        _ => item,
    };
    match step {
        Step::Item(id, at_us) => Step::Item(item(id), at_us),
        Step::CutOff(id, at_us) => Step::CutOff(item(id), at_us),
        Step::Lose(id) => Step::Lose(item(id)),
        Step::Crash(id) => Step::Crash(node(id)),
        Step::Restart(id) => Step::Restart(node(id)),
        Step::Resume(id) => Step::Resume(node(id)),
        Step::Request => Step::Request,
    }
}
