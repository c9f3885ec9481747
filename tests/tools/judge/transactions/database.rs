//! Seeded histories of a transactional database that is correct, except for the faults asked for.

use crate::judge::generator::Random;
use netsplit_judge::{Call, History, Operation, Outcome, Value};
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Workload {
    Registers,
    Lists,
    /// Writes, deletes and appends on the same keys, and single operations with compare-and-set.
    Mixed,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Fault {
    /// The transaction reads an earlier state of all keys.
    StaleSnapshot,
    /// Its last step reads an earlier state.
    StaleStep,
    /// It takes effect and is reported as failed.
    FalseFailure,
    /// Its last step has no effect.
    LostStep,
    /// Its last step takes effect twice.
    RepeatedStep,
    /// Its last read returns the list with the first two elements swapped.
    Swapped,
    /// Only its first update of a key takes effect.
    Intermediate,
}

pub(super) const FAULTS: [Fault; 7] = {
    use Fault::*;
    [StaleSnapshot, StaleStep, FalseFailure, LostStep, RepeatedStep, Swapped, Intermediate]
};

#[derive(Clone, Debug)]
pub(super) struct Shape {
    pub(super) workload: Workload,
    pub(super) transactions: usize,
    pub(super) clients: usize,
    /// The number of keys in use. A key is retired after 32 updates if values are unique.
    pub(super) keys: usize,
    /// The number of different values; 0 makes them unique.
    pub(super) values: usize,
    pub(super) unknown_percent: usize,
    pub(super) initial: Vec<Value>,
    /// The fault, and the indexes of the transactions that suffer it.
    pub(super) fault: Option<(Fault, std::ops::Range<usize>)>,
}

struct Database<'a> {
    shape: &'a Shape,
    random: Random,
    /// By key: all its lists, each with the number of the commit.
    versions: BTreeMap<u32, Vec<(usize, Vec<Value>)>>,
    commits: usize,
    /// The keys in use, with the number of their updates.
    keys: Vec<(u32, i64)>,
}

impl Database<'_> {
    fn step(&mut self) -> (u32, Call) {
        let (shape, count) = (self.shape, self.keys.len());
        let slot = self.random.below(count).min(self.random.below(count));
        let (key, updates) = self.keys[slot];
        if self.random.below(2) == 0 {
            return (key, Call::Read(Value::NIL));
        }
        self.keys[slot] = if updates == 31 && shape.values == 0 { (key + count as u32, 0) } else { (key, updates + 1) };
        let value = Value(if shape.values == 0 { updates + 1 } else { self.random.below(shape.values) as i64 });
        let call = match (shape.workload, self.random.below(6)) {
            (Workload::Mixed, 0) => Call::Write(Value::NIL),
            (Workload::Registers, _) | (Workload::Mixed, 1..4) => Call::Write(value),
            _ => Call::Append([value].into()),
        };
        (key, call)
    }

    fn request(&mut self) -> (u32, Call) {
        match self.random.below(4) {
            0 if self.shape.workload == Workload::Mixed && self.random.below(2) == 0 => {
                let [key, expected, new] = [self.keys.len(), 3, 3].map(|count| self.random.below(count));
                (key as u32, Call::Cas { expected: Value(expected as i64), new: Value(new as i64), swapped: true })
            }
            0 => self.step(),
            more => (0, Call::Transaction((0..=more).map(|_| self.step()).collect())),
        }
    }

    fn list(&self, key: u32, age: usize) -> Vec<Value> {
        let found = self.versions.get(&key).and_then(|lists| lists.iter().rfind(|(commit, _)| commit + age <= self.commits));
        found.map_or(&self.shape.initial, |(_, list)| list).clone()
    }

    /// Commits an operation and fills in its answers.
    fn execute(&mut self, operation: &mut Operation, fault: Option<Fault>) {
        let (mut steps, mut written) = (super::steps(operation), BTreeMap::<u32, Vec<Value>>::new());
        let (last, age) = (steps.len() - 1, 1 + self.random.below(3 * self.shape.clients));
        for (at, (key, call)) in steps.iter_mut().enumerate() {
            let fault = fault.filter(|fault| at == last || matches!(fault, Fault::StaleSnapshot | Fault::Intermediate));
            let mut list = written.get(key).cloned().unwrap_or_else(|| self.list(*key, 0));
            if call.is_read() {
                match fault {
                    Some(Fault::StaleSnapshot) if written.contains_key(key) => {}
                    Some(Fault::StaleSnapshot | Fault::StaleStep) => list = self.list(*key, age),
                    Some(Fault::Swapped) if list.len() > 1 => list.swap(0, 1),
                    _ => {}
                }
                *call = if let [value] = list[..] { Call::Read(value) } else { Call::ReadList(list.into()) };
                continue;
            }
            if let Call::Cas { expected, swapped, .. } = call {
                *swapped = list == [*expected];
            }
            let times = match fault {
                Some(Fault::LostStep) => 0,
                Some(Fault::Intermediate) if written.contains_key(key) => 0,
                Some(Fault::RepeatedStep) => 2,
                _ => 1,
            };
            for _ in 0..times {
                super::apply(&mut list, call, false);
            }
            written.insert(*key, list);
        }
        self.commits += 1;
        written.into_iter().for_each(|(key, list)| self.versions.entry(key).or_default().push((self.commits, list)));
        operation.call =
            if let Call::Transaction(_) = operation.call { Call::Transaction(steps.into()) } else { steps.remove(0).1 };
    }
}

pub(super) fn generate(shape: &Shape, seed: u64) -> History {
    let keys = (0..shape.keys as u32).map(|key| (key, 0)).collect();
    let mut database = Database { shape, random: Random(seed), versions: BTreeMap::new(), commits: 0, keys };
    let mut operations: Vec<Operation> = Vec::new();
    // By client: its open operation, and whether the database has handled it.
    let mut open: Vec<Option<(usize, bool)>> = vec![None; shape.clients];
    let mut moment = 0;
    while operations.len() < shape.transactions || open.iter().any(Option::is_some) {
        let client = database.random.below(shape.clients);
        moment += 1;
        open[client] = match open[client] {
            None if operations.len() == shape.transactions => None,
            None => {
                let ((key, call), outcome) = (database.request(), Outcome::Ok);
                operations.push(Operation { client: client as u32, key, call, outcome, invoked: moment, returned: 0 });
                Some((operations.len() - 1, false))
            }
            Some((index, false)) => {
                let fault = shape.fault.as_ref().filter(|(_, range)| range.contains(&index)).map(|(fault, _)| *fault);
                let (operation, seed) = (&mut operations[index], database.random.below(100));
                let is_unknown = seed < shape.unknown_percent;
                if seed < 95 && !(is_unknown && database.random.below(2) == 0) {
                    database.execute(operation, fault);
                }
                if seed >= 95 || fault == Some(Fault::FalseFailure) {
                    operation.outcome = Outcome::Fail;
                } else if is_unknown {
                    operation.outcome = Outcome::Unknown;
                }
                Some((index, true))
            }
            Some((index, true)) => {
                operations[index].returned = moment;
                None
            }
        };
    }
    History { operations, initial: shape.initial.clone() }
}
