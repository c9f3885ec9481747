//! No model passes a read of a value that no client stored.

use crate::histories::{judged, script};
use netsplit_base::random::{Purpose, Sequence};
use netsplit_judge::{Isolation, Model};
use netsplit_shared_views::history::Check;
use netsplit_words::Lang;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Kind {
    Register,
    Cas,
    List,
    Set,
    Contains,
    Counter,
    Queue,
    RegisterTransactions,
    ListTransactions,
    Kafka,
}

use Kind::*;

impl Kind {
    /// The update that stores `value` as the next after `stored`. All values are multiples of 4.
    fn update(self, value: u64, stored: &[u64]) -> String {
        match self {
            Register | Cas => format!("write {value}"),
            List => format!("append {value}"),
            Set | Contains => format!("broadcast {value}"),
            Counter => format!("increment {value}"),
            Queue => format!("enqueue {value}"),
            RegisterTransactions => format!("txn [[:w x {value}] [:w y {value}]]"),
            ListTransactions => format!("txn [[:append x {value}] [:append y {value}]]"),
            Kafka => format!("send [[:send k {value}]] > [[:send k [{} {value}]]]", stored.len()),
        }
    }

    /// A read of an object that holds `stored`, which is not empty.
    fn read(self, stored: &[u64]) -> String {
        let (last, list) = (stored[stored.len() - 1], format!("{stored:?}"));
        match self {
            Register => format!("read nil > {last}"),
            Cas => format!("cas [{last} {last}]"),
            List | Set => format!("read nil > {list}"),
            Contains => format!("contains {last} > true"),
            Counter => format!("read nil > {}", stored.iter().sum::<u64>()),
            Queue => format!("drain nil > {list}"),
            RegisterTransactions => format!("txn [[:r z nil] [:r x {last}]]"),
            ListTransactions => format!("txn [[:r z nil] [:r x {list}]]"),
            Kafka => {
                let messages: String = stored.iter().enumerate().map(|(offset, value)| format!("[{offset} {value}]")).collect();
                format!("poll [[:poll]] > [[:poll {{k [{messages}]}}]]")
            }
        }
    }
}

/// A correct history that ends in a final read, and the same with one read that also finds a value which no client stored.
fn histories(kind: Kind, random: &mut Sequence) -> [String; 2] {
    let (rounds, mut stored) = (random.range(1, 5), Vec::new());
    let (wrong_round, mut versions) = (random.range(0, rounds), [Vec::new(), Vec::new()]);
    for round in 0..=rounds {
        let value = 4 * (round + 1);
        let end = if round == rounds { "" } else { ["", "", " ?"][random.range(0, 2) as usize] };
        let update = format!("w{round} {}{end}", kind.update(value, &stored));
        stored.push(value);
        // Zero is the value that an unwritten register has in many languages. It would not change a count.
        let invented = if kind == Counter { 1 } else { [0, 1, 99][random.range(0, 2) as usize] };
        let wrong = if round == wrong_round { [&stored[..], &[invented]].concat() } else { stored.clone() };
        let mark = if round == rounds && random.range(0, 2) > 0 { " ." } else { "" };
        for (operations, found) in versions.iter_mut().zip([&stored, &wrong]) {
            operations.extend([update.clone(), format!("r{round} {}{mark}", kind.read(found))]);
        }
        if kind == Queue {
            stored.clear();
        }
    }
    let last = if matches!(kind, Cas | Contains) {
        format!(" | f {} .", if kind == Cas { Register } else { Set }.read(&stored))
    } else {
        String::new()
    };
    versions.map(|operations| script(&(operations.join(" | ") + &last)))
}

#[test]
fn no_check_passes_an_invented_value_in_any_read() {
    let levels = Isolation::names().map(|name| Check::Isolation(Isolation::parse(name).unwrap()));
    let checks: Vec<Check> =
        Model::ALL.map(Check::Model).into_iter().chain([Check::Promised, Check::Eventual, Check::Kafka]).chain(levels).collect();
    let (mut random, mut passing) = (Sequence::new(1, Purpose::Workload, 0), Vec::new());
    for kind in [Register, Cas, List, Set, Contains, Counter, Queue, RegisterTransactions, ListTransactions, Kafka] {
        for _ in 0..12 {
            let [right, wrong] = histories(kind, &mut random);
            for &check in &checks {
                let [of_right, of_wrong] = [&right, &wrong].map(|text| judged(text, check).report(Lang::En).status);
                assert!(of_right != "violated" && of_wrong != "passes", "{check:?}: {of_right}, {of_wrong}\n{wrong}");
                assert!(check != Check::Promised || [of_right, of_wrong] == ["passes", "violated"], "{wrong}");
                passing.extend((of_right == "passes").then_some(check));
            }
        }
    }
    assert!(checks.iter().all(|check| passing.contains(check)));
}

#[test]
fn an_early_read_may_miss_updates_but_not_invent_them() {
    for (operations, status, says) in [
        ("0 add 1 | 1 read nil > [99] | 1 read nil > [1] .", "violated", "found 99 in the set, but no client had added it"),
        ("1 read nil > [1] | 0 add 1 | 1 read nil > [1] .", "violated", "no client had added it"),
        ("0 add 1 | 0 add 2 ! | 1 read nil > [2] | 1 read nil > [1] .", "violated", "which was refused"),
        ("0 add 1 | 0 add 2 | 0 remove 2 | 1 read nil > [2] | 1 read nil > [1] .", "passes", "final read"),
        ("0 add 2 | 0 add 5 | 0 add -1 | 1 read nil > 4 | 1 read nil > 6 .", "passes", "final read"),
        ("0 add 2 | 0 add 5 | 1 read nil > 3 | 1 read nil > 7 .", "violated", "no combination of the additions"),
        ("0 add 20 | 0 add 50 | 1 read nil > 50 | 0 add 1 | 1 read nil > 51 | 1 read nil > 71 .", "passes", "final read"),
        ("0 write 1 | 1 read nil | 1 read nil > 1 .", "passes", "final read"),
        ("0 write 1 | 2 cas [7 8] ? | 1 read nil > 8 | 1 read nil > 1 .", "violated", "read 8"),
        ("2 cas [1 8] ? | 0 write 1 | 1 read nil > 8 | 0 write 2 | 1 read nil > 2 .", "passes", "final read"),
        ("0 write [x 1] | 1 read [y nil] > [y 1] | 1 read [x nil] > [x 1] .", "violated", "no client had written"),
    ] {
        let report = judged(&script(operations), Check::Eventual).report(Lang::En);
        assert!(report.status == status && report.sentence.contains(says), "{operations}: {report:?}");
    }
}
