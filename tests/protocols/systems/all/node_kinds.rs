//! Compares each system's declaration with what its nodes do in the built-in scenarios, with and without random faults.

use crate::support::swarm::{Spec, generate, system_actions};
use netsplit_base::NodeId;
use netsplit_base::sample_or_all;
use netsplit_base::time::SECOND;
use netsplit_contract::byzantine;
use netsplit_contract::fields::STORED_KEY;
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::roles::RoleFact;
use netsplit_contract::run::Run;
use netsplit_scenario::library;
use netsplit_scenario::predicate::parse_in;
use netsplit_sim::plan::Plan;
use netsplit_sim::trace::{EventKind, NoTrace};
use netsplit_timeline::watch::{Watch, field_of};
use netsplit_toolkit as toolkit;
use std::collections::{BTreeMap, BTreeSet};

/// All that conditions can read of a node, by name.
type Fields = BTreeMap<&'static str, String>;

fn fields_of(run: &dyn Run, id: NodeId) -> Fields {
    let node = run.node(id).expect("a node");
    let mut fields = Fields::from([("role", node.role.name().to_owned())]);
    for (key, _) in run.info().fields {
        let name = key.rsplit('.').next().expect("a name");
        if let Some(value) = field_of(&node, name).filter(|_| !byzantine::is_field(name)) {
            fields.insert(name, format!("{value:?}"));
        }
    }
    let mut items = run.stored(id).items;
    items.retain(|item| matches!(item.key, FieldValue::Data(_)) && !item.pending && !item.deleted);
    if !items.is_empty() {
        fields.insert(STORED_KEY, format!("{items:?}"));
    }
    fields
}

fn all_fields(run: &dyn Run) -> Vec<Fields> {
    (0..run.cluster().nodes() as u16).map(|node| fields_of(run, NodeId(node))).collect()
}

fn is_out_of_bounds(run: &dyn Run, id: NodeId, name: &str) -> bool {
    match field_of(&run.node(id).expect("a node"), name).as_deref() {
        Some(FieldValue::Int(number)) => *number < 0,
        Some(FieldValue::Nodes(nodes)) => nodes.len() > usize::from(run.cluster().servers),
        _ => false,
    }
}

/// Adds all that the plan's run does although its system's declaration rules it out.
fn add_surprises(plan: &Plan, events: u64, surprises: &mut BTreeSet<String>) {
    let mut run = toolkit::open(plan).expect("the plan opens");
    let info = run.info();
    let first = all_fields(&*run);
    let mut before = first.clone();
    while run.executed() < events
        && let Some(due_us) = run.next_due_us()
    {
        let event = if run.now_us() + 1 < due_us {
            run.advance_to(due_us - 1);
            None
        } else {
            run.step(&mut NoTrace)
        };
        let now = all_fields(&*run);
        for (index, fields) in now.iter().enumerate().filter(|(index, fields)| **fields != before[*index]) {
            let (first_role, role) = (&first[index]["role"], &fields["role"]);
            if role != first_role && !info.can_become(first_role, role, plan) {
                surprises.insert(format!("{}: {first_role} becomes {role}", info.id));
            }
            for name in fields.keys().filter(|name| !info.is_unbounded(name)) {
                if is_out_of_bounds(&*run, NodeId(index as u16), name) {
                    surprises.insert(format!("{}: {name} is out of bounds", info.id));
                }
            }
            let is_prompted = event.is_some_and(|event| match event.node() {
                Some(node) => node.index() == index,
                None => event.kind == EventKind::Acted,
            });
            for name in fields.keys().chain(before[index].keys()) {
                if !first[index].contains_key(name) && !info.can_gain(first_role, name, plan) {
                    surprises.insert(format!("{}: {first_role} gains {name}", info.id));
                }
                if !fields.contains_key(name) && first[index].contains_key(name) && !info.can_gain(first_role, name, plan) {
                    surprises.insert(format!("{}: {first_role} loses {name}", info.id));
                }
                if !is_prompted && fields.get(name) != before[index].get(name) && !info.is_unprompted(name) {
                    surprises.insert(format!("{}: {name} changes unprompted", info.id));
                }
                if event.is_none() && fields.get(name) != before[index].get(name) && !info.is_timed(name) {
                    surprises.insert(format!("{}: {name} changes as time passes", info.id));
                }
            }
        }
        before = now;
    }
}

pub(super) fn with_random_faults(plan: &Plan, seed: u64) -> Plan {
    let mut rough = Plan { seed, ..plan.clone() };
    let run = toolkit::open(plan).expect("the plan opens");
    let spec = Spec { start_us: SECOND / 10, end_us: 5 * SECOND, damaged_disks_max: 1, amnesia: true };
    let mut faults = generate(&rough, &spec);
    faults.extend(system_actions(&rough, &spec, run.action_verbs(), |action| run.accepts(action).is_ok()));
    rough.faults.extend(faults);
    rough
}

#[test]
fn nodes_do_only_what_their_system_declares() {
    let mut surprises = BTreeSet::new();
    let scenarios = library::all().iter().step_by(sample_or_all(5, 1)).chain(library::playgrounds());
    for (scenario, seed) in scenarios.zip(1..) {
        let compiled = library::compiled(&scenario.id).expect("built in").expect("it compiles");
        let plan = compiled.plan.alone(netsplit_base::RunSide::First);
        if plan.cluster.nodes() > 40 {
            continue;
        }
        add_surprises(&plan, sample_or_all(300, 600), &mut surprises);
        add_surprises(&with_random_faults(&plan, seed), sample_or_all(300, 600), &mut surprises);
    }
    assert!(surprises.is_empty(), "{surprises:#?}");
}

#[test]
fn nodes_gain_only_fields_that_their_system_lists() {
    for info in toolkit::systems() {
        assert!(!info.role_specs.is_empty(), "{} declares no roles", info.id);
        for fact in info.role_specs.iter().flat_map(|role| role.facts) {
            let RoleFact::Of(kind) = fact else { continue };
            for gained in kind.gains {
                assert!(info.field_specs.iter().any(|listed| listed.key == gained.key), "{}: {}", info.id, gained.key);
            }
        }
    }
}

#[test]
fn a_watch_of_both_sorts_of_fields_agrees_with_a_fresh_look_after_each_event() {
    let compiled = library::compiled("raft/play").expect("built in").expect("it compiles");
    let mut run = toolkit::open(&with_random_faults(&compiled.plan, 1)).expect("the plan opens");
    // A role changes only with an event at its node, but a commit at the leader can leave a follower behind.
    let condition = parse_in("1 server with role = follower, has-committed = no", &*run).expect("a valid condition");
    let mut watch = Watch::new(condition.clone());
    let mut held = false;
    let mut changes_at_a_leader = 0;
    while run.now_us() < 10 * SECOND {
        let event = run.step(&mut NoTrace).expect("a playground never ends");
        watch.event(&event, event.class().key);
        let holds = watch.holds(&*run, run.now_us());
        assert_eq!(holds, Watch::new(condition.clone()).holds(&*run, run.now_us()), "after {event:?}");
        let is_at_leader = event.node().is_some_and(|node| fields_of(&*run, node)["role"] == "leader");
        if holds != held && is_at_leader {
            changes_at_a_leader += 1;
        }
        held = holds;
    }
    assert!(changes_at_a_leader > 0);
}
