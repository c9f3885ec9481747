//! Causal consistency and the session guarantees beyond plain registers. There the judge may answer *unknown*, but each violation
//! that it reports must be one.

use crate::judge::brute_force::{execute, has_order, passes};
use crate::judge::generator::{KINDS, Kind, Random, Shape, generate};
use crate::support::cases::case_count;
use netsplit_judge::{Budget, Call, History, Judgment, Model, Operation, Outcome, Value, judge};

fn is_ok(operation: &Operation) -> bool {
    operation.outcome == Outcome::Ok
}

fn in_session(a: &Operation, b: &Operation) -> bool {
    is_ok(a) && a.client == b.client && a.returned < b.invoked
}

/// A replica that receives the result of a compare-and-set does not compare again.
fn without_comparisons(history: &History) -> History {
    let mut plain = history.clone();
    plain
        .operations
        .retain(|it| it.outcome != Outcome::Fail && !(is_ok(it) && matches!(it.call, Call::Cas { swapped: false, .. })));
    for operation in &mut plain.operations {
        if let Call::Cas { new, .. } = operation.call {
            operation.call = Call::Write(new);
        }
    }
    plain
}

fn orders<'a>(updates: &[&'a Operation]) -> Vec<Vec<&'a Operation>> {
    let Some((first, rest)) = updates.split_first() else { return vec![Vec::new()] };
    orders(rest).iter().flat_map(|order| (0..=order.len()).map(|at| [&order[..at], &[*first], &order[at..]].concat())).collect()
}

/// The sets of updates, as bits, that give a read its answer if they are applied in this order.
fn views(history: &History, order: &[&Operation], read: &Operation) -> Vec<u32> {
    let explains = |view: &u32| {
        let mut seen = order.iter().enumerate().filter(|(at, _)| view >> at & 1 == 1);
        let mut state = history.initial.clone();
        seen.all(|(_, update)| !in_session(read, update) && execute(&mut state, &update.call).is_some())
            && execute(&mut state, &read.call).as_ref() == Some(&read.call)
    };
    (0..1 << order.len()).filter(explains).collect()
}

/// Whether some views of one key explain a client's reads (Terry et al. 1994). Other clients' updates may come in any order.
fn allows(history: &History, client: u32, model: Model) -> bool {
    let updates: Vec<_> = history.operations.iter().filter(|it| !it.call.is_read()).collect();
    let reads: Vec<_> = history.operations.iter().filter(|it| it.client == client && is_ok(it) && it.call.is_read()).collect();
    let orders = orders(&updates);
    match model {
        Model::Causal => {
            let mut alone = history.clone();
            alone.operations.iter_mut().filter(|it| it.client != client).for_each(|it| it.outcome = Outcome::Unknown);
            has_order(&alone, Model::Sequential, &|at| is_ok(&alone.operations[at]))
        }
        Model::ReadYourWrites => reads.iter().all(|read| {
            // An own update must not be undone by an earlier one. Appends undo nothing.
            let appends = |it: &Operation| matches!(it.call, Call::Append(_));
            let reversed = |a: &Operation, b: &Operation| a.client == client && in_session(b, a) && !(appends(a) && appends(b));
            let is_possible = |order: &&Vec<&Operation>| (0..order.len()).all(|b| (0..b).all(|a| !reversed(order[a], order[b])));
            orders.iter().filter(is_possible).any(|order| {
                let own: u32 = (0..order.len()).filter(|at| in_session(order[*at], read)).map(|at| 1 << at).sum();
                views(history, order, read).iter().any(|view| view & own == own)
            })
        }),
        Model::MonotonicReads => orders.iter().any(|order| {
            let grow = |earlier: Vec<u32>, read: &&Operation| {
                views(history, order, read).into_iter().filter(|view| earlier.iter().any(|old| view & old == *old)).collect()
            };
            !reads.iter().fold(vec![0], grow).is_empty()
        }),
        _ => reads.iter().all(|read| orders.iter().any(|order| !views(history, order, read).is_empty())),
    }
}

#[test]
fn every_violation_on_any_data_type_is_one_by_brute_force() {
    let count = case_count(300, 1_500);
    for kind in KINDS.into_iter().filter(|kind| *kind != Kind::Register) {
        let mut violations = [0; 5];
        for seed in 0..count {
            let random = &mut Random(seed);
            let (values, unknown_percent) = ([0, 0, 2, 3][random.below(4)], [0, 20][random.below(2)]);
            let starts_empty = random.below(4) > 0;
            let shape =
                Shape { kind, operations: 7, clients: 2, keys: 1, values, unknown_percent, stale_percent: 70, starts_empty };
            let history = generate(shape, random);
            let plain = without_comparisons(&history);
            let is_register = plain.operations.iter().all(|it| matches!(it.call, Call::Read(_) | Call::Write(_)));
            let is_list = plain.operations.iter().any(|it| matches!(it.call, Call::Append(_)));
            if matches!(kind, Kind::Map | Kind::MapWithCas) && !is_list && !is_register {
                continue;
            }
            for (model, violations) in Model::ALL[2..].iter().zip(&mut violations) {
                if matches!(judge(&history, *model, Budget::default()), Judgment::Violated(_)) {
                    let fits = if is_register { passes(&plain, *model) } else { (0..2).all(|it| allows(&plain, it, *model)) };
                    assert!(!fits, "{model:?} is violated wrongly: {history:?}");
                    *violations += 1;
                }
            }
        }
        // Queues and locks have no reads.
        assert!(matches!(kind, Kind::Queue | Kind::Lock) || !violations[..3].contains(&0), "{kind:?}: {violations:?}");
    }
}

/// Operations one after another, each as client, verb and digits: `1a2` appends, `1w23` writes and `1r23` reads a list, and
/// `1c23` swaps 2 for 3.
fn lists(text: &str) -> History {
    let operation = |(at, word): (u32, &str)| {
        let list: Vec<Value> = word.bytes().skip(2).map(|digit| Value((digit - b'0').into())).collect();
        let call = match word.as_bytes()[1] {
            b'a' => Call::Append(list.into()),
            b'w' => Call::WriteList(list.into()),
            b'c' => Call::Cas { expected: list[0], new: list[1], swapped: true },
            _ => Call::ReadList(list.into()),
        };
        Operation { client: word.as_bytes()[0].into(), key: 0, call, outcome: Outcome::Ok, invoked: 2 * at, returned: 2 * at + 1 }
    };
    History { operations: (0..).zip(text.split(' ')).map(operation).collect(), initial: vec![] }
}

#[test]
fn a_list_violates_a_guarantee_only_if_a_write_has_gone_missing() {
    // A letter for each violated model from causal consistency onward.
    for (text, expected) in [
        ("1a1 2a2 3r2 3r12", "C...."),
        ("1a1 2a2 3r12 3r21", "C...."),
        ("1a1 1a2 1r21", "C...."),
        ("1a1 2a2 3r12 3r2", "C.R.."),
        ("1a1 2a2 3r2 3r12 3r1", "C.R.."),
        ("1a1 1a2 1r2", "CY..."),
        ("1a1 1a1 1r1", "CY..."),
        ("1a1 1a2 1r21 1a3 1r21", "CY..."),
        ("1a1 1w2 1r1", "CY..."),
        ("1w1 1a2 2r12 2r1", "C.R.."),
        ("1a1 2w2 1r1 1r2", "....."),
        ("1a1 1r11", "CYRWF"),
        ("1a1 1r2", "CYRWF"),
        ("1w1 2r1 1w2 2c13 1r2 1r3", "....."),
        ("1w1 1c12 1r1", "CY..."),
    ] {
        let is_violated = |model: &Model| matches!(judge(&lists(text), *model, Budget::default()), Judgment::Violated(_));
        let letters = Model::ALL[2..].iter().zip("CYRWF".chars()).map(|(model, it)| if is_violated(model) { it } else { '.' });
        assert_eq!(letters.collect::<String>(), expected, "{text}");
    }
}
