//! State fingerprints of every system: states with equal fingerprints offer equal choices and reach equal successors. A search
//! expands only one of them, so it would miss whatever tells them apart.

#![allow(deprecated, reason = "the older searches keep their results")]

use crate::support::cases::{all_cases, case_count};
use netsplit::base::random::{Purpose, Sequence};
use netsplit::base::time::MS;
use netsplit::base::{Fingerprint, NodeId};
use netsplit::contract::run::Run;
use netsplit::contract::system::{CheckedWorld, System};
use netsplit::sim::choices::{Budgets, Choice};
use netsplit::sim::plan::{Action, ClockAct, Operation, Plan, PlannedAction, PlannedOperation, Setting};
use netsplit::sim::trace::NoTrace;
use netsplit::systems::bus::EventBus;
use netsplit::systems::clock::Clocks;
use netsplit::systems::commit::TwoPhaseCommit;
use netsplit::systems::hotstuff::HotStuff;
use netsplit::systems::lock::Locks;
use netsplit::systems::paxos::Paxos;
use netsplit::systems::pbft::Pbft;
use netsplit::systems::raft::Raft;
use netsplit::systems::region::GlobalTable;
use netsplit::systems::router::Router;
use netsplit::systems::rpc::Calls;
use netsplit::systems::store::Store;
use netsplit::systems::systems;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

const WALKS: u64 = 4;
const STEPS: usize = 50;
const ORDERS: [[usize; 3]; 6] = [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]];

#[test]
fn equal_states_offer_equal_choices_and_reach_equal_successors() {
    let (put, get) = (("put", &[7][..]), ("get", &[][..]));
    let (charge, work) = (("charge", &[5][..]), ("use", &[1, 7][..]));
    let results = [
        explore::<Raft>(3, &[], &[put, get]),
        explore::<Paxos>(4, &[("learners", 1)], &[("propose", &[])]),
        explore::<Paxos>(3, &[("mode", 1)], &[put, get]),
        explore::<Clocks>(2, &[("vector", 1), ("hybrid", 1), ("itc", 1), ("every_us_max", 20_000)], &[("event", &[])]),
        explore::<Clocks>(2, &[("broadcast", 1)], &[("broadcast", &[7])]),
        explore::<Clocks>(2, &[("versions", 1)], &[put, get]),
        explore::<Clocks>(2, &[("truetime", 1)], &[("commit", &[])]),
        explore::<Clocks>(2, &[("sync", 1)], &[]),
        explore::<Locks>(3, &[], &[work, ("acquire", &[]), ("extend", &[])]),
        explore::<Locks>(2, &[("raft", 1), ("sequencers", 1)], &[work]),
        explore::<Calls>(1, &[("queue_capacity", 1)], &[charge, ("read", &[])]),
        explore::<Calls>(2, &[("tiers", 2)], &[charge]),
        explore::<Router>(5, &[("regions", 2)], &[("pay", &[5])]),
        explore::<Store>(3, &[("mode", 0)], &[put, get]),
        explore::<Store>(3, &[("mode", 1)], &[put, get]),
        explore::<GlobalTable>(5, &[("regions", 2), ("batch_us", 0), ("sessions", 1)], &[put, get]),
        explore::<GlobalTable>(6, &[("mode", 1)], &[put, get]),
        explore::<GlobalTable>(5, &[("regions", 2), ("mode", 2), ("batch_us", 0)], &[put, get]),
        explore::<TwoPhaseCommit>(3, &[], &[put, put, ("veto", &[1])]),
        explore::<Pbft>(4, &[("checkpoint_period", 1)], &[put, get]),
        explore::<HotStuff>(4, &[("views_per_leader", 4)], &[put, get]),
        explore::<EventBus>(9, &[("queue_type", 1)], &[("order", &[80]), ("poison", &[])]),
        explore::<EventBus>(11, &[("saga", 1)], &[("order", &[80])]),
    ];
    let wrong: Vec<&str> = results.iter().filter_map(|(_, result)| result.as_ref().err().map(String::as_str)).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    let explored: BTreeSet<&str> = results.iter().map(|(system, _)| *system).collect();
    assert_eq!(
        explored,
        systems().iter().map(|info| info.id).filter(|id| !netsplit::systems::runs_programs(id)).collect(),
        "every system needs a line above"
    );
}

/// Two clients invoke the operations in turn, and a wall clock jumps.
fn plan(system: &str, servers: u16, settings: &[(&str, i64)], operations: &[(&str, &[u64])]) -> Plan {
    let mut plan = Plan::new(system, servers, 1);
    plan.cluster.clients = 2;
    plan.settings = settings.iter().map(|(name, value)| Setting { name: (*name).to_owned(), value: *value }).collect();
    for (n, (verb, args)) in (0..4).zip(operations.iter().cycle()) {
        let operation = Operation { verb: (*verb).to_owned(), key: "x".to_owned(), args: args.to_vec(), target: None };
        let (at_us, client) = (u64::from(n) * 3 * MS, plan.cluster.client(n % 2));
        plan.workload.operations.push(PlannedOperation { at_us, client, operation });
    }
    plan.faults = vec![PlannedAction { at_us: 0, action: Action::Clock { node: NodeId(0), act: ClockAct::Jump(5_000) } }];
    plan
}

/// Walks at random. At each step it takes three choices in every order, because such orders often end in one state.
fn explore<S: System>(
    servers: u16,
    settings: &[(&str, i64)],
    operations: &[(&str, &[u64])],
) -> (&'static str, Result<(), String>) {
    let system = S::info().id;
    let mut start = CheckedWorld::<S>::open(&plan(system, servers, settings, operations)).expect("the plan opens");
    start.begin_search(Budgets { losses: 2, duplicates: 2, crashes: 2, torn_tails: 1 });
    let mut seen = Seen { states: BTreeMap::new(), compared: 0 };
    let walks = case_count(1, WALKS);
    let result = (0..walks).try_for_each(|walk| seen.walk(start.clone(), &mut Sequence::new(walk, Purpose::Search, 0)));
    let least = if all_cases() { 50 } else { 1 };
    let result = result.and_then(|()| match seen.compared {
        compared if compared < least => Err(format!("only {} pairs of equal states were compared", seen.compared)),
        _ => Ok(()),
    });
    (system, result.map_err(|wrong| format!("{system} {settings:?}: {wrong}")))
}

/// The first state with each fingerprint, and the choices that led to it.
struct Seen<S: System> {
    states: BTreeMap<Fingerprint, (CheckedWorld<S>, Vec<Choice>)>,
    compared: usize,
}

impl<S: System> Seen<S> {
    fn walk(&mut self, mut state: CheckedWorld<S>, draws: &mut Sequence) -> Result<(), String> {
        let mut path = Vec::new();
        self.meet(&state, &path)?;
        let steps = if all_cases() { STEPS } else { STEPS / 4 };
        for _ in 0..steps {
            let mut choices = state.world().choices();
            draws.shuffle(&mut choices);
            let Some(any) = choices.first().copied() else { break };
            for order in ORDERS {
                let (mut state, mut path) = (state.clone(), path.clone());
                for choice in order.iter().filter_map(|at| choices.get(*at)) {
                    if state.world().choices().contains(choice) {
                        state.take(*choice, &mut NoTrace).expect("it is offered");
                        path.push(*choice);
                        self.meet(&state, &path)?;
                    }
                }
            }
            // Most steps take the item that is due first, so that the protocol gets somewhere.
            let due = state.enabled().first().map(|enabled| Choice::Item(enabled.item));
            let next = due.filter(|_| draws.chance(800_000)).unwrap_or(any);
            state.take(next, &mut NoTrace).expect("it is offered");
            path.push(next);
            self.meet(&state, &path)?;
        }
        Ok(())
    }

    fn meet(&mut self, state: &CheckedWorld<S>, path: &[Choice]) -> Result<(), String> {
        let (first, first_path) = match self.states.entry(state.state_fingerprint()) {
            Entry::Vacant(vacant) => &*vacant.insert((state.clone(), path.to_vec())),
            Entry::Occupied(occupied) => &*occupied.into_mut(),
        };
        if first_path == path {
            return Ok(());
        }
        self.compared += 1;
        let (one, other) = (successors(first), successors(state));
        if one.iter().map(|(next, _)| next).eq(other.iter().map(|(next, _)| next))
            && first.violation_count() == state.violation_count()
        {
            return Ok(());
        }
        let shared = first_path.iter().zip(path).take_while(|(a, b)| a == b).count();
        let differing: Vec<_> =
            one.iter().filter(|(next, _)| other.iter().all(|(theirs, _)| theirs != next)).map(|(_, by)| by).collect();
        let (a, b, counts) = (&first_path[shared..], &path[shared..], (one.len(), other.len()));
        Err(format!(
            "after {shared} equal steps, {a:?} and {b:?} seem equal, with {counts:?} choices; these differ: {differing:?}"
        ))
    }
}

/// The fingerprint after each choice, sorted. Equal states may have other ids for their messages.
fn successors<S: System>(state: &CheckedWorld<S>) -> Vec<(Fingerprint, Choice)> {
    let after = |choice| {
        let mut next = state.clone();
        next.take(choice, &mut NoTrace).expect("it is offered");
        (next.state_fingerprint(), choice)
    };
    let mut all: Vec<_> = state.world().choices().into_iter().map(after).collect();
    all.sort();
    all
}
