//! Strict serializability against brute force, and on long histories.

mod database;
mod isolation;

use crate::judge::generator::Random;
use crate::support::cases::case_count;
use database::{FAULTS, Fault, Shape, Workload, generate};
use netsplit_judge::{Budget, Call, History, Judgment, Model, ModelStatus, Monitor, Operation, Outcome, Reason, Value, judge};
use std::collections::BTreeMap;

type Store = BTreeMap<u32, Vec<Value>>;

fn steps(operation: &Operation) -> Vec<(u32, Call)> {
    if let Call::Transaction(steps) = &operation.call { steps.to_vec() } else { vec![(operation.key, operation.call.clone())] }
}

fn list_of(value: Value) -> Vec<Value> {
    if value == Value::NIL { Vec::new() } else { vec![value] }
}

/// Applies a step. Returns false if its answer counts and is wrong.
fn apply(list: &mut Vec<Value>, call: &Call, answer_counts: bool) -> bool {
    match call {
        Call::Read(value) => return !answer_counts || *list == list_of(*value),
        Call::ReadList(read) => return !answer_counts || **list == **read,
        Call::Write(value) => *list = list_of(*value),
        Call::Append(suffix) => list.extend(suffix.iter()),
        Call::Cas { expected, new, swapped } => {
            let matches = *list == [*expected];
            if matches {
                *list = vec![*new];
            }
            return !answer_counts || matches == *swapped;
        }
        other => panic!("{other:?}"),
    }
    true
}

fn execute(store: &mut Store, history: &History, operation: &Operation, answer_counts: bool) -> bool {
    steps(operation)
        .iter()
        .all(|(key, call)| apply(store.entry(*key).or_insert_with(|| history.initial.clone()), call, answer_counts))
}

fn precedes(first: &Operation, second: &Operation) -> bool {
    first.outcome == Outcome::Ok && first.returned < second.invoked
}

/// Tries every order of every choice among the operations `rest` that includes the `required` ones.
fn has_order(history: &History, required: &[u32], rest: &[u32], store: &Store) -> bool {
    let operation = |index: u32| &history.operations[index as usize];
    let can_be_next = |next: &u32| {
        let (before, mut after): (Vec<u32>, Vec<u32>) =
            rest.iter().partition(|other| precedes(operation(**other), operation(*next)));
        after.retain(|other| other != next);
        let (mut store, is_required) = (store.clone(), required.contains(next));
        let is_mismatch =
            operation(*next).outcome == Outcome::Ok && matches!(operation(*next).call, Call::Cas { swapped: false, .. });
        (is_required || !(is_mismatch || operation(*next).call.is_read()))
            && !before.iter().any(|skipped| required.contains(skipped))
            && execute(&mut store, history, operation(*next), is_required)
            && has_order(history, required, &after, &store)
    };
    !rest.iter().any(|index| required.contains(index)) || rest.iter().any(can_be_next)
}

fn with_outcome(history: &History, wanted: &[Outcome]) -> Vec<u32> {
    (0..).zip(&history.operations).filter(|(_, operation)| wanted.contains(&operation.outcome)).map(|(index, _)| index).collect()
}

fn explains(history: &History, required: &[u32]) -> bool {
    has_order(history, required, &with_outcome(history, &[Outcome::Ok, Outcome::Unknown]), &Store::new())
}

fn assert_order(history: &History, order: &[u32]) {
    let (mut store, mut latest_call, mut is_placed) = (Store::new(), 0, vec![false; history.operations.len()]);
    for index in order {
        let operation = &history.operations[*index as usize];
        assert!(!std::mem::replace(&mut is_placed[*index as usize], true) && operation.outcome != Outcome::Fail);
        assert!(operation.outcome != Outcome::Ok || operation.returned > latest_call, "{index} comes too late");
        assert!(execute(&mut store, history, operation, operation.outcome == Outcome::Ok), "{index} has a wrong answer");
        latest_call = latest_call.max(operation.invoked);
    }
    assert!(with_outcome(history, &[Outcome::Ok]).iter().all(|index| is_placed[*index as usize]));
}

/// Whether the writer stores a value that the reader returned.
fn is_read_by(writer: &Operation, reader: &Operation) -> bool {
    let values = |operation: &Operation, of_reads: bool| -> Vec<(u32, Value)> {
        let of_step = |(key, call): (u32, Call)| match call {
            Call::Cas { expected, new, .. } => vec![(key, if of_reads { expected } else { new })],
            _ if call.is_read() != of_reads => Vec::new(),
            Call::Read(value) | Call::Write(value) => vec![(key, value)],
            Call::ReadList(list) | Call::Append(list) => list.iter().map(|value| (key, *value)).collect(),
            _ => Vec::new(),
        };
        steps(operation).into_iter().flat_map(of_step).collect()
    };
    values(writer, false).iter().any(|value| values(reader, true).contains(value))
}

fn small(seed: u64) -> History {
    let random = &mut Random(seed ^ 0x5eed);
    let (transactions, first) = (3 + random.below(7), random.below(4));
    let shape = Shape {
        workload: [Workload::Registers, Workload::Lists, Workload::Mixed][random.below(3)],
        transactions,
        clients: 1 + random.below(5),
        keys: 1 + random.below(4),
        values: [0, 0, 2, 3][random.below(4)],
        unknown_percent: [0, 15, 40][random.below(3)],
        initial: if random.below(4) == 0 { vec![Value(1)] } else { Vec::new() },
        fault: Some((FAULTS[random.below(FAULTS.len()).saturating_sub(random.below(3))], first..first + 1 + random.below(9))),
    };
    generate(&shape, seed)
}

#[test]
fn small_histories_agree_with_brute_force() {
    let (mut passed, mut violated) = (0, 0);
    let seeds = case_count(1_200, 12_000);
    for seed in 0..seeds {
        let history = small(seed);
        match judge(&history, Model::Linearizable, Budget::default()) {
            Judgment::Passes { order } => {
                assert_order(&history, &order);
                assert!(explains(&history, &with_outcome(&history, &[Outcome::Ok])), "seed {seed}");
                passed += 1;
            }
            Judgment::Violated(evidence) => {
                let (named, operation) = (&evidence.operations, |index: &u32| &history.operations[*index as usize]);
                assert!(evidence.minimal && named.iter().all(|index| operation(index).outcome == Outcome::Ok), "seed {seed}");
                assert!(!explains(&history, named), "seed {seed}");
                for at in 0..named.len() {
                    assert!(explains(&history, &[&named[..at], &named[at + 1..]].concat()), "seed {seed}");
                }
                let is_source = |writer: &Operation| {
                    writer.call == Call::Write(Value::NIL) || named.iter().any(|reader| is_read_by(writer, operation(reader)))
                };
                assert!(
                    evidence.sources.iter().all(|index| !named.contains(index) && is_source(operation(index))),
                    "seed {seed}"
                );
                violated += 1;
            }
            Judgment::Unknown(reason) => panic!("seed {seed}: {reason:?}"),
        }
    }
    assert!(passed > seeds / 4 && violated > seeds / 6, "{passed} passed, {violated} violated");
}

fn long(workload: Workload, transactions: usize, clients: usize, unknown_percent: usize) -> Shape {
    Shape { workload, transactions, clients, keys: 10, values: 0, unknown_percent, initial: Vec::new(), fault: None }
}

#[test]
fn long_correct_histories_pass() {
    let multi_register = Shape { keys: 3, values: 5, ..long(Workload::Registers, 1_000, 5, 3) };
    let many_keys = Shape { keys: 100, ..long(Workload::Registers, 5_000, 30, 30) };
    for shape in [long(Workload::Lists, 5_000, 30, 30), long(Workload::Registers, 5_000, 30, 10), many_keys, multi_register] {
        let history = generate(&shape, 1);
        let Judgment::Passes { order } = judge(&history, Model::Linearizable, Budget::default()) else { panic!("{shape:?}") };
        assert_order(&history, &order);
    }
}

#[test]
fn a_late_fault_gets_small_evidence() {
    let on_registers = [Fault::StaleSnapshot, Fault::FalseFailure].map(|fault| (Workload::Registers, fault));
    for (workload, fault) in FAULTS.map(|fault| (Workload::Lists, fault)).into_iter().chain(on_registers) {
        let history = generate(&Shape { fault: Some((fault, 2_800..2_860)), ..long(workload, 3_000, 15, 10) }, 2);
        let judgment = judge(&history, Model::Linearizable, Budget::default());
        let Judgment::Violated(evidence) = judgment else { panic!("{workload:?} {fault:?}") };
        assert!(evidence.minimal && evidence.operations.len() <= 6, "{workload:?} {fault:?}: {evidence:?}");
        assert!(evidence.operations.iter().any(|index| *index > 2_750), "{workload:?} {fault:?}: {evidence:?}");
    }
}

#[test]
fn weaker_models_pass_or_stay_unknown() {
    let (mut shape, first) = (long(Workload::Lists, 200, 3, 0), |operation: &Operation| steps(operation).len() > 1);
    assert!(matches!(judge(&generate(&shape, 3), Model::Causal, Budget::default()), Judgment::Passes { .. }));
    shape.fault = Some((Fault::StaleSnapshot, 0..200));
    let history = generate(&shape, 3);
    let reason = Reason::NotReadOrWrite(history.operations.iter().position(first).unwrap() as u32);
    assert_eq!(judge(&history, Model::Sequential, Budget::default()), Judgment::Unknown(reason));
}

#[test]
fn a_monitor_does_not_judge_transactions() {
    let (mut monitor, write) =
        (Monitor::default(), Call::Transaction([(0, Call::Write(Value(1))), (1, Call::Write(Value(1)))].into()));
    for call in [write, Call::Read(Value(1))] {
        let index = monitor.invoke(0, 1, call.clone());
        monitor.complete(index, Outcome::Ok, call);
    }
    assert!(Model::ALL.iter().all(|model| *monitor.standing(*model) == ModelStatus::Unknown(Reason::NotReadOrWrite(0))));
}
