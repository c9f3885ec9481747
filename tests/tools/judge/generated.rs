//! Generated histories. `NETSPLIT_ALL_CASES=70` tries more small ones.

use crate::judge::brute_force::{explains, has_order, passes};
use crate::judge::generator::{KINDS, Kind, Random, Shape, generate};
use crate::support::cases::case_count;
use netsplit_judge::{
    Budget, Call, History, Judgment, Model, ModelStatus, Monitor, Operation, Outcome, Search, Value, judge, search_only,
};

/// Runs `check` on small histories. It returns whether one passes; both verdicts must be common enough to mean something.
fn on_small_histories(kind: Kind, most: usize, check: impl Fn(&History) -> bool) {
    let count = case_count(100, 3_000);
    let mut passed = 0;
    for seed in 0..count {
        let random = &mut Random(seed);
        let shape = Shape {
            kind,
            operations: most - random.below(4),
            clients: 2 + random.below(3),
            keys: 1 + random.below(3) / 2,
            values: [0, 0, 2, 3][random.below(4)],
            unknown_percent: [0, 10, 35][random.below(3)],
            stale_percent: [20, 50, 90][random.below(3)],
            starts_empty: random.below(4) > 0,
        };
        passed += u64::from(check(&generate(shape, random)));
    }
    assert!(passed > count / 50 && count - passed > count / 50, "{kind:?}: {passed} of {count} pass");
}

fn agrees(history: &History, model: Model) -> bool {
    let expected = passes(history, model);
    match judge(history, model, Budget::default()) {
        Judgment::Passes { order } => {
            assert!(expected, "{model:?} passes wrongly: {history:?}");
            assert!(model > Model::Sequential || explains(history, &order, model), "{order:?} in {history:?}");
        }
        Judgment::Violated(evidence) => {
            assert!(!expected, "{model:?} is violated wrongly: {history:?}");
            assert!(evidence.minimal && is_refuted(history, &evidence.operations, model), "{evidence:?} in {history:?}");
            for left_out in 0..evidence.operations.len() {
                let mut rest = evidence.operations.clone();
                rest.remove(left_out);
                assert!(model != Model::Linearizable || !is_refuted(history, &rest, model), "{evidence:?} in {history:?}");
            }
        }
        Judgment::Unknown(reason) => panic!("{reason:?}: {history:?}"),
    }
    expected
}

/// Whether some operations contradict each other, whether or not the others took effect.
fn is_refuted(history: &History, kept: &[u32], model: Model) -> bool {
    if model <= Model::Sequential {
        return !has_order(history, model, &|at| kept.contains(&(at as u32)));
    }
    let mut relaxed = history.clone();
    for (at, operation) in (0..).zip(&mut relaxed.operations) {
        if operation.outcome == Outcome::Ok && !kept.contains(&at) {
            operation.outcome = Outcome::Unknown;
        }
    }
    !passes(&relaxed, model)
}

#[test]
fn linearizability_agrees_with_brute_force() {
    KINDS.into_iter().for_each(|kind| on_small_histories(kind, 9, |history| agrees(history, Model::Linearizable)));
}

#[test]
fn each_search_alone_agrees_with_brute_force() {
    for kind in KINDS {
        on_small_histories(kind, 10, |history| {
            let expected = passes(history, Model::Linearizable);
            for search in [Search::DepthFirst, Search::Window] {
                let order = search_only(history, search);
                assert_eq!(order.is_some(), expected, "{search:?}: {history:?}");
                assert!(order.is_none_or(|order| explains(history, &order, Model::Linearizable)), "{search:?}: {history:?}");
            }
            expected
        });
    }
}

#[test]
fn sequential_consistency_agrees_with_brute_force() {
    KINDS.into_iter().for_each(|kind| on_small_histories(kind, 8, |history| agrees(history, Model::Sequential)));
}

#[test]
fn causality_and_session_guarantees_agree_with_brute_force() {
    for model in &Model::ALL[2..] {
        on_small_histories(Kind::Register, 12, |history| agrees(history, *model));
    }
}

/// Amounts in units of 2^60 overflow from 8 onward, and the store that answers lets its sum wrap.
#[test]
fn counters_beyond_64_bits_agree_with_brute_force() {
    for (kind, sign) in [(Kind::Counter, 1), (Kind::SignedCounter, 1), (Kind::Counter, -1)] {
        on_small_histories(kind, 8, |history| {
            let in_units = |shift: u32| {
                let mut scaled = History { initial: vec![], ..history.clone() };
                for operation in &mut scaled.operations {
                    if let Call::Add(number) | Call::ReadCounter(number) = &mut operation.call {
                        *number = (sign * 3 * *number) << 60 >> shift;
                    }
                }
                scaled
            };
            let (small, large) = (in_units(60), in_units(0));
            for model in [Model::Linearizable, Model::Sequential] {
                let passed = matches!(judge(&large, model, Budget::default()), Judgment::Passes { .. });
                assert_eq!(passed, passes(&small, model), "{model:?}: {large:?}");
            }
            let followed = *follow(&large, |_| {}).standing(Model::Linearizable) == ModelStatus::Passes;
            assert_eq!(followed, passes(&small, Model::Linearizable), "{large:?}");
            followed
        });
    }
}

/// Feeds a history to a monitor, and calls `answered` after each outcome.
fn follow(history: &History, mut answered: impl FnMut(&Monitor)) -> Monitor {
    let mut moments: Vec<_> = (0..).zip(&history.operations).flat_map(|(at, it)| [(it.invoked, at), (it.returned, at)]).collect();
    moments.sort_unstable();
    let mut monitor = Monitor::default();
    for (moment, at) in moments {
        let Operation { client, key, call, outcome, invoked, .. } = history.operations[at as usize].clone();
        if moment == invoked {
            monitor.invoke(client, key, call);
        } else {
            monitor.complete(at, outcome, call);
            answered(&monitor);
        }
    }
    monitor
}

#[test]
fn the_monitor_agrees_with_the_judge_after_every_answer() {
    for kind in KINDS {
        let models = if kind == Kind::Register { &Model::ALL[..] } else { &Model::ALL[..1] };
        for seed in 0..case_count(12, 150) as usize {
            let shape = Shape { operations: 20, clients: 3, keys: 1 + seed % 2, values: seed % 3 * 2, ..long(kind) };
            let history = generate(Shape { unknown_percent: 15, stale_percent: 10, ..shape }, &mut Random(seed as u64));
            let mut violated = [false; 7];
            follow(&history, |monitor| {
                let so_far = History { operations: monitor.operations().iter().cloned().collect(), initial: vec![] };
                for (model, violated) in models.iter().zip(&mut violated) {
                    *violated = *violated || matches!(judge(&so_far, *model, Budget::default()), Judgment::Violated(_));
                    assert_eq!(matches!(monitor.standing(*model), ModelStatus::Violated(_)), *violated, "{model:?}: {so_far:?}");
                }
                assert!(violated[0] || explains(&so_far, &monitor.order(), Model::Linearizable), "{so_far:?}");
            });
        }
    }
}

fn long(kind: Kind) -> Shape {
    Shape { kind, operations: 2_000, clients: 10, keys: 1, values: 0, unknown_percent: 0, stale_percent: 0, starts_empty: true }
}

#[test]
fn long_histories_of_a_correct_store_pass() {
    for kind in KINDS {
        let history = generate(long(kind), &mut Random(1));
        let Judgment::Passes { order } = judge(&history, Model::Linearizable, Budget::default()) else { panic!("{kind:?}") };
        assert!(explains(&history, &order, Model::Linearizable), "{kind:?}");
    }
}

#[test]
fn a_late_stale_read_among_twenty_clients_has_two_operations_as_evidence() {
    for (kind, values) in [(Kind::Register, 0), (Kind::Cas, 5)] {
        let mut history = generate(Shape { operations: 10_000, clients: 20, values, ..long(kind) }, &mut Random(2));
        assert_eq!(follow(&history, |_| {}).standing(Model::Linearizable), &ModelStatus::Passes);
        let read = (9_000..).find(|at| history.operations[*at].call.is_read()).unwrap();
        history.operations[read].call = Call::Read(Value::NIL);
        let Judgment::Violated(evidence) = judge(&history, Model::Linearizable, Budget::default()) else { panic!("{kind:?}") };
        assert_eq!(evidence.operations[1..], [read as u32]);
    }
}

#[test]
fn no_order_explains_a_set_with_a_repeated_element() {
    for kind in [Kind::Set, Kind::GrowingSet] {
        for seed in 0..40 {
            let mut history = generate(Shape { operations: 12, clients: 3, values: 3, ..long(kind) }, &mut Random(seed));
            let calls = history.operations.iter_mut().filter(|it| it.outcome == Outcome::Ok).map(|it| &mut it.call);
            let mut reads = calls.filter_map(|call| if let Call::ReadSet(elements) = call { Some(elements) } else { None });
            let Some(read) = reads.find(|elements| !elements.is_empty()) else { continue };
            *read = [&read[..], &read[..1]].concat().into();
            assert!(matches!(follow(&history, |_| {}).standing(Model::Linearizable), ModelStatus::Violated(_)), "{history:?}");
            for model in Model::ALL {
                assert!(matches!(judge(&history, model, Budget::default()), Judgment::Violated(_)), "{model:?}: {history:?}");
            }
            assert_eq!([Search::DepthFirst, Search::Window].map(|search| search_only(&history, search)), [None, None]);
        }
    }
}
