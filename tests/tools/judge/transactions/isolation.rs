//! Read uncommitted and read committed against a search through all commit orders.

use super::database::{Workload, generate};
use super::{long, steps};
use crate::judge::generator::Random;
use crate::support::cases::case_count;
use netsplit_judge::{Budget, Call, History, Isolation, Judgment, Labels, Model, Operation, Outcome, Value, judge};
use netsplit_shared_views::history::{Judged, Report};
use netsplit_words::Lang;
use std::collections::BTreeSet;

fn report(history: &History, level: &str) -> Report {
    Judged::isolated(history.clone(), Labels::default(), Isolation::parse(level).unwrap(), Budget::default()).report(Lang::En)
}

/// Overlapping transactions whose steps interleave without any isolation. A few reads are arbitrary.
fn interleaved(seed: u64, lists: bool) -> History {
    let mut random = Random(seed);
    let (mut all, mut store) = (vec![Vec::new(); 2 + random.below(3)], [Vec::new(), Vec::new()]);
    let script: Vec<(usize, bool)> = (0..4 + random.below(7)).map(|_| (random.below(2), random.below(2) == 0)).collect();
    for (value, &(key, writes)) in (1..).map(Value).zip(&script) {
        let mut seen = store[key].clone();
        match random.below(if lists { 16 } else { 6 }) {
            0 => seen.truncate(random.below(2)),
            1 => seen.reverse(),
            2 => seen.push(Value(1 + random.below(script.len()) as i64)),
            3 | 4 => seen.extend(script.iter().rposition(|step| *step == (key, true)).map(|at| Value(at as i64 + 1))),
            _ => {}
        }
        store[key].extend(writes.then_some(value));
        let call = match (writes, lists) {
            (true, true) => Call::Append([value].into()),
            (true, false) => Call::Write(value),
            (false, true) => Call::ReadList(seen.into()),
            (false, false) => Call::Read(seen.pop().unwrap_or(Value::NIL)),
        };
        let client = random.below(all.len());
        all[client].push((key as u32, call));
    }
    let operation = |(client, steps): (u32, Vec<(u32, Call)>)| {
        let outcome = *[Outcome::Fail, Outcome::Unknown].get(random.below(10)).filter(|_| client > 0).unwrap_or(&Outcome::Ok);
        Operation { client, key: 0, call: Call::Transaction(steps.into()), outcome, invoked: client, returned: 10 + client }
    };
    History { operations: (0..).zip(all).map(operation).collect(), initial: Vec::new() }
}

fn written(steps: &[(u32, Call)], key: u32) -> Vec<Value> {
    let value = |(_, call): &(u32, Call)| match call {
        Call::Write(value) => Some(*value),
        Call::Append(list) => Some(list[0]),
        _ => None,
    };
    steps.iter().filter(|step| step.0 == key).filter_map(value).collect()
}

struct Search {
    transactions: Vec<(Outcome, Vec<(u32, Call)>)>,
    committed: bool,
}

impl Search {
    /// Whether some commit order that begins with `order` explains all reads.
    fn explains(&self, order: &[usize]) -> bool {
        let all = 0..self.transactions.len();
        let is_explained =
            |at| order.contains(&at) && (0..self.transactions[at].1.len()).all(|step| self.allows(order, at, step));
        let mut rest = all.clone().filter(|at| !order.contains(at) && self.transactions[*at].0 != Outcome::Fail);
        all.filter(|at| self.transactions[*at].0 == Outcome::Ok).all(is_explained)
            || rest.any(|next| self.explains(&[order, &[next]].concat()))
    }

    fn lists_agree(&self, key: u32) -> bool {
        let steps = self.transactions.iter().filter(|each| each.0 == Outcome::Ok).flat_map(|each| &each.1);
        let lists = steps
            .filter(|step| step.0 == key)
            .filter_map(|step| if let Call::ReadList(list) = &step.1 { Some(list) } else { None });
        lists.clone().any(|whole| lists.clone().all(|list| whole.starts_with(list)))
    }

    fn allows(&self, order: &[usize], reader: usize, step: usize) -> bool {
        let (before, rest) = self.transactions[reader].1.split_at(step);
        let key = rest[0].0;
        let writes = |at: &usize| written(&self.transactions[*at].1, key);
        let exists = |value: &Value| (0..self.transactions.len()).any(|at| writes(&at).contains(value));
        let rank = |value: &Value| order.iter().position(|at| writes(at).contains(value));
        let (earlier, later) = order.split_at(order.iter().position(|at| *at == reader).unwrap());
        let installs = |writers: &[usize], value: &Value| writers.iter().any(|at| writes(at).last() == Some(value));
        let own = written(before, key);
        match &rest[0].1 {
            Call::Read(value) if self.committed => value == own.last().unwrap_or(&Value::NIL) || installs(earlier, value),
            Call::Read(value) => {
                let overwrites = before.iter().all(|step| step.0 != key) && !writes(&reader).is_empty();
                *value == Value::NIL || (exists(value) && !(overwrites && installs(&later[1..], value)))
            }
            Call::ReadList(list) if list.iter().filter(|value| exists(value)).collect::<BTreeSet<_>>().len() < list.len() => {
                false
            }
            Call::ReadList(_) if !self.lists_agree(key) => !self.committed,
            Call::ReadList(list) if !list.iter().filter_map(rank).is_sorted() => false,
            // An append that the list lacks cannot precede one that it has.
            Call::ReadList(list)
                if order[..list.iter().filter_map(rank).max().unwrap_or(0)]
                    .iter()
                    .flat_map(writes)
                    .any(|it| !list.contains(&it)) =>
            {
                false
            }
            Call::ReadList(list) if self.committed => {
                list.iter().all(|value| own.contains(value) || rank(value).is_some_and(|rank| rank < earlier.len()))
                    && list.last().is_none_or(|last| own.contains(last) || installs(earlier, last))
                    && own.last().is_none_or(|last| list.contains(last))
            }
            _ => true,
        }
    }
}

#[test]
fn weak_levels_agree_with_brute_force() {
    let mut sentences = BTreeSet::new();
    for (level, lists) in ["read-uncommitted", "read-committed"].into_iter().flat_map(|level| [(level, false), (level, true)]) {
        let mut passed = 0;
        let seeds = case_count(3_000, 3_000);
        for seed in 0..seeds {
            let history = interleaved(seed, lists);
            let transactions = history.operations.iter().map(|each| (each.outcome, steps(each))).collect();
            let passes = Search { transactions, committed: level == "read-committed" }.explains(&[]);
            let found = report(&history, level);
            assert_eq!(found.status, if passes { "passes" } else { "violated" }, "{level}, {seed}: {history:?}");
            assert!(
                passes || matches!(judge(&history, Model::Linearizable, Budget::default()), Judgment::Violated(_)),
                "{level}, {seed}"
            );
            passed += u64::from(passes);
            sentences.insert(found.sentence.replace(char::is_numeric, ""));
        }
        assert!((seeds / 10..seeds * 9 / 10).contains(&passed), "{level}: {passed}");
    }
    assert_eq!(sentences.len(), 11, "two passes and nine anomalies: {sentences:#?}");
}

#[test]
fn a_long_correct_run_passes_every_level_without_a_budget() {
    for workload in [Workload::Lists, Workload::Registers] {
        let history = generate(&long(workload, 20_000, 4, 1), 1);
        for level in ["read-uncommitted", "read-committed", "snapshot-isolation"] {
            let judged =
                Judged::isolated(history.clone(), Labels::default(), Isolation::parse(level).unwrap(), Budget { steps: 0 });
            let found = judged.report(Lang::En);
            assert_eq!((found.status, found.sentence.contains("strictly")), ("passes", level == "snapshot-isolation"));
        }
    }
}
