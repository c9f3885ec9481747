//! State fingerprints of every system under the search's steps: states with equal fingerprints have equal violations, offer equal
//! steps and reach equal successors. The search expands only one of them, so it would miss whatever tells them apart.

use super::{Bounds, Continuations, State, Step, is_message};
use crate::breadth::Model;
use crate::goal::Goal;
use crate::origin::Origin;
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::Status;
use netsplit_sim::plan::{Moment, Operation, Plan, PlannedOperation, Setting};
use netsplit_toolkit::systems;
use std::collections::{BTreeMap, BTreeSet};

/// Raise it after changing what a system encodes. Some omissions show only in one walk of eight.
const WALKS: u64 = 2;
const ROUNDS: usize = 25;

pub(super) type Request = (&'static str, &'static [u64]);
pub(super) const PUT: Request = ("put", &[7]);
const GET: Request = ("get", &[]);
const CHARGE: Request = ("charge", &[5]);
const USE: Request = ("use", &[1, 7]);

/// A system, its number of servers, its settings and its requests.
pub(super) type Case = (&'static str, u16, &'static [(&'static str, i64)], &'static [Request]);

const CASES: &[Case] = &[
    ("raft", 3, &[], &[PUT, GET]),
    ("raft", 3, &[("reads", 2), ("snapshot_entries", 1)], &[PUT, GET]),
    ("raft", 3, &[("pre_vote", 0)], &[]),
    ("raft", 5, &[("reads", 2), ("snapshot_entries", 1), ("spare_servers", 1)], &[]),
    ("paxos", 4, &[("learners", 1)], &[("propose", &[])]),
    ("paxos", 3, &[("mode", 1)], &[PUT, GET]),
    ("clock", 2, &[("vector", 1), ("hybrid", 1), ("itc", 1), ("every_us_max", 20_000)], &[("event", &[])]),
    ("clock", 2, &[("broadcast", 1)], &[("broadcast", &[7])]),
    ("clock", 2, &[("versions", 1)], &[PUT, GET]),
    ("clock", 2, &[("truetime", 1)], &[("commit", &[])]),
    ("clock", 2, &[("sync", 1)], &[]),
    ("lock", 3, &[], &[USE, ("acquire", &[]), ("extend", &[])]),
    ("lock", 2, &[("raft", 1), ("sequencers", 1)], &[USE]),
    ("rpc", 1, &[("queue_capacity", 1)], &[CHARGE, ("read", &[])]),
    ("rpc", 2, &[("tiers", 2)], &[CHARGE]),
    ("router", 5, &[("regions", 2)], &[("pay", &[5])]),
    ("store", 3, &[("mode", 0)], &[PUT, GET]),
    ("store", 3, &[("mode", 1)], &[PUT, GET]),
    ("region", 5, &[("regions", 2), ("batch_us", 0), ("sessions", 1)], &[PUT, GET]),
    ("region", 6, &[("mode", 1)], &[PUT, GET]),
    ("region", 5, &[("regions", 2), ("mode", 2), ("batch_us", 0)], &[PUT, GET]),
    ("commit", 4, &[], &[PUT, PUT, ("veto", &[1])]),
    ("pbft", 4, &[("checkpoint_period", 1)], &[PUT, GET]),
    ("hotstuff", 4, &[("views_per_leader", 4)], &[PUT, GET]),
    ("bus", 9, &[("queue_type", 1)], &[("order", &[80]), ("poison", &[])]),
    ("bus", 11, &[("saga", 1)], &[("order", &[80])]),
];

#[test]
fn equal_states_have_equal_futures() {
    let mut wrong = Vec::new();
    for case in CASES {
        // The second search begins in a running cluster, between two requests.
        for (first_us, from_us) in [(0, 0), (SECOND, SECOND + 4 * MS)] {
            let plan = if first_us == 0 { at_once(plan(*case, 0, 4)) } else { plan(*case, first_us, 4) };
            let mut model = model(&plan, from_us, Bounds { crashes: 2, losses: 1, ..Bounds::default() });
            let mut results = vec![walk(&model, WALKS, &|state| model.fingerprint(state))];
            if !std::mem::take(&mut model.interchangeable).is_empty() {
                results.push(walk(&model, WALKS, &|state| model.fingerprint(state)));
            }
            wrong.extend(results.into_iter().filter_map(Result::err).map(|why| format!("{case:?} from {from_us}: {why}")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    let walked: BTreeSet<&str> = CASES.iter().map(|case| case.0).collect();
    assert_eq!(
        walked,
        systems().iter().map(|info| info.id).filter(|id| !netsplit_toolkit::runs_programs(id)).collect(),
        "every system needs a case"
    );
}

#[test]
fn a_fingerprint_that_ignores_a_timer_is_noticed() {
    let model = model(&plan(("raft", 3, &[], &[]), 0, 0), 0, Bounds::default());
    let without_timers = |state: &State| {
        let run = state.player.run();
        let nodes: Vec<_> = run.nodes().into_iter().map(|node| (node.role.name(), node.status, node.epoch, node.votes)).collect();
        let messages: BTreeSet<_> = run.messages().into_iter().map(|message| message.id).collect();
        netsplit_base::digest(format!("{nodes:?} {messages:?} {}", state.crashes_left).as_bytes()).into()
    };
    assert!(walk(&model, WALKS, &without_timers).is_err_and(|why| why.contains("differ")));
}

#[test]
fn a_false_symmetry_is_noticed() {
    // Clients try the servers in order.
    let mut model = model(&at_once(plan(("raft", 3, &[], &[PUT]), 0, 4)), 0, Bounds::default());
    model.interchangeable = (0..3).map(NodeId).collect();
    assert!(walk(&model, 8 * WALKS, &|state| model.fingerprint(state)).is_err_and(|why| why.contains("differ")));
}

/// Two clients make up to `count` requests in turn, 3 ms apart.
pub(super) fn plan((system, servers, settings, requests): Case, first_us: u64, count: u16) -> Plan {
    let mut plan = Plan::new(system, servers, 1);
    plan.cluster.clients = 2;
    plan.settings = settings.iter().map(|(name, value)| Setting { name: (*name).to_owned(), value: *value }).collect();
    for (n, (verb, args)) in (0..count).zip(requests.iter().cycle()) {
        let operation = Operation { verb: (*verb).to_owned(), key: "x".to_owned(), args: args.to_vec(), target: None };
        let (at_us, client) = (first_us + u64::from(n) * 3 * MS, plan.cluster.client(n % 2));
        plan.workload.operations.push(PlannedOperation { at_us, client, operation });
    }
    plan
}

/// The plan with all requests at the start. Each then has only one time, so more orders of steps end in one state.
fn at_once(mut plan: Plan) -> Plan {
    plan.workload.operations.iter_mut().for_each(|planned| planned.at_us = 0);
    plan
}

/// A search that never reaches its goal, so that it also goes on after a violation.
pub(super) fn model(plan: &Plan, from_us: u64, bounds: Bounds) -> Continuations {
    let origin = Origin::new(plan, Moment { at_us: from_us, executed: 0 }, &Goal::Violation(String::new()));
    Continuations::new(origin.expect("the plan opens"), bounds).expect("the cluster is small")
}

/// A state with its fingerprint and the step that led to it.
struct Successor {
    print: u64,
    step: Step,
    state: State,
}

/// Walks at random with a pair of states that have equal fingerprints. Wherever it can, the two take their steps in different
/// orders or change places with an earlier state, so that whatever the fingerprint omits differs more and more.
fn walk(model: &Continuations, walks: u64, fingerprint: &dyn Fn(&State) -> u64) -> Result<(), String> {
    let successors = |state: &State| {
        let mut steps = Vec::new();
        model.steps(state, &mut steps);
        let taken = steps.into_iter().filter_map(|step| Some((step, model.take(state, &step)?)));
        taken.map(|(step, state)| Successor { print: fingerprint(&state), step, state }).collect::<Vec<_>>()
    };
    let (mut seen, mut merges) = (BTreeMap::new(), 0);
    for walk in 0..walks {
        let draws = &mut Sequence::new(walk, Purpose::Search, 0);
        let (mut one, mut other) = (model.start(), model.start());
        for round in 0..ROUNDS {
            let (ours, theirs) = (successors(&one), successors(&other));
            compare([&one, &other], [&ours, &theirs]).map_err(|why| format!("walk {walk}, round {round}: {why}"))?;
            let Some((first, second)) = pick(&ours, draws).zip(pick(&theirs, draws)) else { break };
            let (after_first, after_second) = (successors(&first.state), successors(&second.state));
            let common = after_first.iter().find_map(|ours| Some((ours, equal(&after_second, ours)?)));
            let (next, twin) = match common.filter(|_| first.print != second.print) {
                Some(pair) => {
                    merges += 1;
                    pair
                }
                None => (first, equal(&theirs, first).unwrap_or(first)),
            };
            one = next.state.clone();
            other = seen.insert(next.print, one.clone()).filter(|_| draws.chance(500_000)).unwrap_or_else(|| twin.state.clone());
        }
    }
    if merges < 3 { Err(format!("only {merges} orders of steps ended in one state")) } else { Ok(()) }
}

/// The last successor with the same fingerprint. Under symmetry it is often a renamed one.
fn equal<'a>(among: &'a [Successor], to: &Successor) -> Option<&'a Successor> {
    among.iter().rfind(|other| other.print == to.print)
}

/// A random successor. Deliveries are the most likely and faults the least, so that the protocol gets somewhere.
fn pick<'a>(among: &'a [Successor], draws: &mut Sequence) -> Option<&'a Successor> {
    let rarity = |next: &Successor| match next.step {
        Step::Item(item, _) if is_message(item) => 0,
        Step::Item(..) | Step::Restart(_) => 1,
        _ => 2,
    };
    let allowed = *draws.pick(&[0, 0, 0, 1, 1, 1, 1, 2])?;
    let allowed = allowed.max(among.iter().map(rarity).min()?);
    draws.pick(&among.iter().filter(|next| rarity(next) <= allowed).collect::<Vec<_>>()).copied()
}

fn compare(states: [&State; 2], successors: [&[Successor]; 2]) -> Result<(), String> {
    let [ours, theirs] = states.map(|state| {
        let verdicts = state.player.run().verdicts().into_iter();
        verdicts.filter(|verdict| verdict.status == Status::Violated).map(|verdict| verdict.property).collect::<Vec<_>>()
    });
    if ours != theirs {
        return Err(format!("the violations differ: {ours:?} and {theirs:?}"));
    }
    let [ours, theirs] = [0, 1].map(|side| {
        let now_us = states[side].player.run().now_us();
        let outcome = |next: &Successor| (next.print, next.state.player.run().now_us() - now_us);
        let mut outcomes: Vec<_> = successors[side].iter().map(outcome).collect();
        outcomes.sort_unstable();
        outcomes
    });
    if ours == theirs {
        return Ok(());
    }
    let unmatched: Vec<_> =
        successors[0].iter().filter(|next| equal(successors[1], next).is_none()).map(|next| next.step).collect();
    Err(format!("{} and {} steps lead to states that differ: {unmatched:?}", ours.len(), theirs.len()))
}
