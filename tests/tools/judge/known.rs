//! Histories whose verdicts follow from the literature.

use netsplit_judge::{Budget, Call, History, Judgment, Model, Operation, Outcome, Reason, Value, judge};

/// Operations one after another, each as client, `r` or `w`, key and value: `1wx2`. Keys start at 0.
fn history(text: &str) -> History {
    let operation = |(at, word): (u32, &str)| {
        let &[client, verb, key, value] = word.as_bytes() else { panic!("{word}") };
        let call = if verb == b'r' { Call::Read } else { Call::Write }(Value((value - b'0').into()));
        Operation { client: client.into(), key: key.into(), call, outcome: Outcome::Ok, invoked: 2 * at, returned: 2 * at + 1 }
    };
    History { operations: (0..).zip(text.split(' ')).map(operation).collect(), initial: vec![Value(0)] }
}

#[test]
fn small_histories_tell_the_models_apart() {
    // A letter for each violated model, in the order of `Model::ALL`.
    for (text, expected) in [
        ("1wx1 2rx1", "......."),
        ("1wx1 2rx0", "L......"),
        ("1wx1 2wy1 1ry0 2rx0", "LS....."),
        ("1wx1 2wx2 3rx1 3rx2 4rx2 4rx1", "LS....."),
        ("1wz1 1wx1 1wy1 2wx2 2rz0 2ry1 2rx2", "LSC...."),
        ("1wx1 1rx0", "LSCY..."),
        ("1wx1 2rx1 2rx0", "LSC.R.."),
        ("1wx1 1wy1 2ry1 2rx0", "LSC..W."),
        ("1wx1 2rx1 2wy1 3ry1 3rx0", "LSC...F"),
    ] {
        let letter = |(model, letter)| match judge(&history(text), model, Budget::default()) {
            Judgment::Passes { .. } => '.',
            Judgment::Violated(_) => letter,
            Judgment::Unknown(_) => '?',
        };
        assert_eq!(Model::ALL.into_iter().zip("LSCYRWF".chars()).map(letter).collect::<String>(), expected, "{text}");
    }
}

#[test]
fn evidence_of_a_stale_read_names_both_writes() {
    let judgment = judge(&history("1wx1 3wy1 1wx2 3ry1 2rx1 2rx2"), Model::Linearizable, Budget::default());
    let Judgment::Violated(evidence) = judgment else { panic!("{judgment:?}") };
    assert_eq!((evidence.operations, evidence.sources), (vec![2, 4], vec![0]));
}

#[test]
fn operations_may_be_listed_in_any_order() {
    let mut reversed = history("1wx1 1wx1 2rx1");
    reversed.operations.reverse();
    assert_eq!(judge(&reversed, Model::Linearizable, Budget::default()), Judgment::Passes { order: vec![2, 1, 0] });
}

#[test]
fn a_client_must_find_its_own_element_in_a_set() {
    let mut set = History { initial: vec![], ..history("1wx1 1rx0") };
    (set.operations[0].call, set.operations[1].call) = (Call::Insert(Value(1)), Call::ReadSet([].into()));
    assert!(matches!(judge(&set, Model::ReadYourWrites, Budget::default()), Judgment::Violated(_)));
    assert_eq!(judge(&set, Model::MonotonicWrites, Budget::default()), Judgment::Unknown(Reason::NotReadOrWrite(0)));
}

#[test]
fn a_key_that_explodes_the_search_is_unknown_and_hides_no_violation() {
    // No subset of sixty even numbers has an odd sum.
    let calls = (1..=60).map(|n| Call::Add(2 * n * n * n * n)).chain([Call::ReadCounter(100_000_001)]);
    let concurrent = |(at, call)| Operation { client: at, key: 0, call, outcome: Outcome::Ok, invoked: at, returned: 200 - at };
    let mut hard = History { operations: (0..).zip(calls).map(concurrent).collect(), initial: vec![] };
    let budget = Budget { steps: 1_000_000 };
    assert_eq!(judge(&hard, Model::Linearizable, budget), Judgment::Unknown(Reason::TooManyOrders { stuck_at: Some(60) }));
    hard.operations.push(Operation { key: 1, ..concurrent((61, Call::Release)) });
    assert!(matches!(judge(&hard, Model::Linearizable, budget), Judgment::Violated(evidence) if evidence.operations == [61]));
}
