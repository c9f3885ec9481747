//! Compares what each system declares about its events and texts with the built-in scenarios, with and without random faults.

use super::node_kinds::with_random_faults;
use netsplit_base::{NodeId, Note, RunSide, sample_or_all};
use netsplit_contract::inspect::{FieldValue, Status};
use netsplit_contract::run::Run;
use netsplit_contract::violation::Judged;
use netsplit_scenario::predicate::possible;
use netsplit_scenario::{library, verify};
use netsplit_sim::plan::Plan;
use netsplit_sim::trace::{Event, Sink};
use netsplit_timeline::Stepped;
use netsplit_timeline::player::Player;
use netsplit_timeline::predicate::{Compare, Count, Operand, Predicate, Test};
use netsplit_toolkit as toolkit;
use std::collections::BTreeSet;

/// The keys of a run's events and notes, each with its node.
#[derive(Default)]
struct Seen {
    node: Option<NodeId>,
    keys: BTreeSet<(&'static str, Option<NodeId>)>,
}

impl Sink for Seen {
    fn event(&mut self, event: &Event) {
        self.node = event.node();
        self.keys.insert((event.class().key, self.node));
    }

    fn note(&mut self, note: &Note) {
        self.keys.insert((note.kind.key, self.node));
    }
}

/// The fields of a node that hold a text, by their names in conditions.
fn texts_of(run: &dyn Run, node: NodeId) -> Vec<(String, String)> {
    let mut texts = Vec::new();
    for field in run.node(node).expect("a node").fields {
        if let FieldValue::Data(text) = field.value {
            texts.push((field.key.rsplit('.').next().expect("a name").to_owned(), text));
        }
    }
    for item in &run.stored(node).items {
        let FieldValue::Data(key) = &item.key else { continue };
        for value in run.stored(node).values_of(key) {
            if let FieldValue::Data(text) = value {
                texts.push((format!("stored.{key}"), text));
            }
        }
    }
    texts
}

/// Adds all that the plan's run does although a condition on it would be refused, and each violation without a subject.
fn add_surprises(plan: &Plan, surprises: &mut BTreeSet<String>) {
    let mut player = Player::new(toolkit::open(plan).expect("the plan opens"));
    let mut seen = Seen::default();
    let mut texts = BTreeSet::new();
    while player.position() < sample_or_all(300, 1_000) && player.step(&plan.interventions, &mut seen) != Stepped::Quiet {
        texts.extend(seen.node.iter().flat_map(|node| texts_of(player.run(), *node)));
    }
    let run = player.run();
    let mut conditions = Vec::new();
    for (key, node) in &seen.keys {
        conditions.push(Predicate::Event { key: (*key).to_owned(), node: *node, times: Count::AtLeast(1) });
    }
    for (field, text) in texts {
        let test = Test { field, compare: Compare::Equal, with: Operand::Name(text) };
        conditions.push(Predicate::Nodes { of: Vec::new(), count: Count::AtLeast(1), tests: vec![test] });
    }
    for condition in conditions {
        if let Err(refusal) = possible::check(&condition, plan, run) {
            surprises.insert(format!("{}: {}", plan.system, refusal.message));
        }
    }
    for verdict in run.verdicts() {
        let subject = toolkit::judged_by(&plan.system, verdict.property).map(Judged::keys).unwrap_or_default();
        let has_occurred = subject.is_empty() || seen.keys.iter().any(|(key, _)| subject.contains(key));
        if verdict.status == Status::Violated && !has_occurred {
            surprises.insert(format!("{}: {} fails without its subject", plan.system, verdict.property));
        }
    }
}

#[test]
fn no_condition_on_what_a_run_does_is_refused() {
    let mut surprises = BTreeSet::new();
    let scenarios = library::all().iter().step_by(sample_or_all(5, 1)).chain(library::playgrounds());
    for (scenario, seed) in scenarios.zip(1..) {
        let compiled = library::compiled(&scenario.id).expect("built in").expect("it compiles");
        if compiled.plan.cluster.nodes() > 40 {
            continue;
        }
        let played = verify::with_own_steps(&compiled).expect("the plan opens");
        for &which in played.runs().iter().filter(|which| **which == RunSide::First || played.other_system().is_none()) {
            add_surprises(&played.alone(which), &mut surprises);
            add_surprises(&with_random_faults(&compiled.plan.alone(which), seed), &mut surprises);
        }
    }
    assert!(surprises.is_empty(), "{surprises:#?}");
}

#[test]
fn declarations_name_only_notes_of_their_own_system() {
    for entry in toolkit::entries() {
        let info = (entry.info)();
        let mut named = Vec::from_iter(entry.note_needs.iter().flat_map(|need| need.notes));
        for property in info.properties {
            if let Some(Judged::Notes(kinds)) = (entry.judged_by)(property) {
                named.extend(kinds);
            }
        }
        named.retain(|kind| info.notes.iter().all(|own| own.key != kind.key));
        assert!(named.is_empty(), "{}: {named:?}", entry.id);
    }
}
