//! Eventual consistency: the final reads of each key agree, and hold every acknowledged update.
//!
//! An earlier read may miss any update, but must not invent a value. The model needs no order of the history. It is no
//! [`Model`](super::Model), because its input also names the final reads.

use super::content::{sorted, sum};
use super::entry::{Entry, by_key, of_another_type};
use super::fuel::{Exhausted, Fuel};
use super::origins::{Totals, invented_read};
use super::{Budget, Call, DataType, Evidence, History, Judgment, Model, Operation, Reason, Value, evidence};
use rustc_hash::FxHashMap;

/// The judge's answer for eventual consistency.
#[derive(Clone, Debug)]
pub struct Convergence {
    /// [`Reason::NotReadOrWrite`] names an operation of a data type that the model does not cover.
    pub judgment: Judgment,
    /// The number of final reads.
    pub reads: usize,
    /// True if the judgment is unknown because the key of its operation has no final read.
    pub lacks_read: bool,
    /// True if the violation is an invented value, and not a wrong final read.
    pub invents: bool,
}

/// Judges a history. `marked` lists its final reads in rising order; if it is empty, each client's last call on a key counts.
pub fn converges(history: &History, marked: &[u32], budget: Budget) -> Convergence {
    let History { operations, initial } = history;
    let unknown = |reason, lacks_read| Convergence { judgment: Judgment::Unknown(reason), reads: 0, lacks_read, invents: false };
    if let Some(index) = operations.iter().position(|operation| !is_covered(&operation.call)) {
        return unknown(Reason::NotReadOrWrite(index as u32), false);
    }
    let is_last = if marked.is_empty() { last_calls(operations) } else { Vec::new() };
    let is_final = |index: u32| is_last.get(index as usize).copied().unwrap_or_else(|| marked.binary_search(&index).is_ok());
    let mut fuel = Fuel::new(budget, operations.len());
    let (mut reads, mut undecided) = (0, None);
    for entries in by_key(operations) {
        if let Some(mismatched) = of_another_type(&entries) {
            return unknown(Reason::MixedTypes(mismatched), false);
        }
        let key = Key::new(&entries, initial, &is_final);
        reads += key.finals.len();
        let mut found = key.contradiction(&mut fuel);
        let mut invents = false;
        if !matches!(found, Ok(Some(_))) {
            match invented_read(&entries, initial, &mut fuel) {
                Ok(Some(read)) => (found, invents) = (Ok(Some(vec![read])), true),
                Ok(None) => {}
                Err(Exhausted) => found = Err(Exhausted),
            }
        }
        match found {
            Ok(Some(found)) => {
                let violated = Judgment::Violated(Evidence { operations: found, sources: Vec::new(), minimal: true });
                let judgment =
                    evidence::with_sources(violated, Model::Linearizable, initial, operations.len(), |at| &operations[at]);
                return Convergence { judgment, reads, lacks_read: false, invents };
            }
            Ok(None) => undecided = undecided.or(key.unread().map(|update| unknown(Reason::NotReadOrWrite(update), true))),
            Err(Exhausted) => undecided = Some(unknown(Reason::TooManyOrders { stuck_at: None }, false)),
        }
    }
    match undecided {
        Some(undecided) => undecided,
        None if reads == 0 && !operations.is_empty() => {
            let update = operations.iter().rposition(|operation| !operation.call.is_read());
            unknown(Reason::NotReadOrWrite(update.unwrap_or(operations.len() - 1) as u32), true)
        }
        None => Convergence { judgment: Judgment::Passes { order: Vec::new() }, reads, lacks_read: false, invents: false },
    }
}

/// Whether a call belongs to a counter, a set or a register of single values.
fn is_covered(call: &Call) -> bool {
    matches!(call, Call::Read(_) | Call::Write(_) | Call::Cas { .. })
        || matches!(call.data_type(), DataType::Counter | DataType::Set)
}

/// By operation, whether it is its client's last call on its key.
fn last_calls(operations: &[Operation]) -> Vec<bool> {
    let mut latest = FxHashMap::default();
    for operation in operations {
        let invoked = latest.entry((operation.client, operation.key)).or_insert(0);
        *invoked = operation.invoked.max(*invoked);
    }
    operations.iter().map(|operation| latest[&(operation.client, operation.key)] == operation.invoked).collect()
}

/// The updates and final reads of one key.
struct Key<'a> {
    initial: &'a [Value],
    updates: Vec<Entry<'a>>,
    finals: Vec<Entry<'a>>,
}

impl<'a> Key<'a> {
    /// A read is final only if it begins after every update has been called, and every acknowledgment has come.
    fn new(entries: &[Entry<'a>], initial: &'a [Value], is_final: &dyn Fn(u32) -> bool) -> Key<'a> {
        let updates: Vec<Entry<'_>> =
            entries.iter().filter(|entry| !entry.call().is_read() && !entry.is_mismatch()).copied().collect();
        let quiet = updates.iter().map(|update| if update.required { update.deadline() } else { update.invoked() }).max();
        let reads_all = |entry: &Entry<'_>| matches!(entry.call(), Call::Read(_) | Call::ReadCounter(_) | Call::ReadSet(_));
        let finals = entries.iter().filter(|entry| reads_all(entry) && Some(entry.invoked()) > quiet && is_final(entry.index));
        Key { initial, updates, finals: finals.copied().collect() }
    }

    /// The last update, if some update was acknowledged and no final read follows.
    fn unread(&self) -> Option<u32> {
        let is_unread = self.finals.is_empty() && self.updates.iter().any(|update| update.required);
        self.updates.last().filter(|_| is_unread).map(|update| update.index)
    }

    /// The operations that show a final read to be wrong, or two of them to differ.
    fn contradiction(&self, fuel: &mut Fuel) -> Result<Option<Vec<u32>>, Exhausted> {
        let Some(first) = self.finals.first() else { return Ok(None) };
        let content = content_of(first);
        let other = self.finals.iter().find(|read| content_of(read) != content);
        for read in [first].into_iter().chain(other) {
            let missed = match read.call() {
                Call::ReadCounter(count) => (!self.can_total(*count, fuel)?).then(|| self.acknowledged()),
                Call::ReadSet(_) => self.wrong_element(&content_of(read)),
                _ => self.wrong_value(&content_of(read)),
            };
            if let Some(missed) = missed {
                return Ok(Some([&missed[..], &[read.index]].concat()));
            }
        }
        Ok(other.map(|other| vec![first.index, other.index]))
    }

    fn acknowledged(&self) -> Vec<u32> {
        self.updates.iter().filter(|update| update.required).map(|update| update.index).collect()
    }

    /// Whether the acknowledged additions and some of the others give a count.
    fn can_total(&self, count: i64, fuel: &mut Fuel) -> Result<bool, Exhausted> {
        let acknowledged = self.amounts(true).map(i128::from).sum::<i128>();
        let mut totals = Totals::new(sum(self.initial) + acknowledged);
        self.amounts(false).for_each(|amount| totals.allow(amount));
        totals.contains(count.into(), fuel)
    }

    fn amounts(&self, required: bool) -> impl Iterator<Item = i64> {
        let updates = self.updates.iter().filter(move |update| update.required == required);
        updates.filter_map(|update| if let Call::Add(amount) = update.call() { Some(*amount) } else { None })
    }

    /// If a register cannot end with this content: the update that it misses, or none if no update gives the content.
    fn wrong_value(&self, content: &[Value]) -> Option<Vec<u32>> {
        wrong_end(&self.updates, self.initial == content, &|update| update.written() == Some(content))
    }

    /// The same for the first element that a set cannot end with, or without.
    fn wrong_element(&self, content: &[Value]) -> Option<Vec<u32>> {
        let mut updates: FxHashMap<Value, Vec<Entry<'_>>> = FxHashMap::default();
        let mut elements = [content, self.initial].concat();
        for update in &self.updates {
            if let Call::Insert(element) | Call::Remove(element) = update.call() {
                updates.entry(*element).or_default().push(*update);
                elements.push(*element);
            }
        }
        let (initial, mut elements) = (sorted(self.initial), sorted(&elements));
        elements.dedup();
        elements.iter().find_map(|element| {
            let [had, has] = [&initial[..], content].map(|set| set.binary_search(element).is_ok());
            let own = updates.get(element).map_or(&[][..], Vec::as_slice);
            wrong_end(own, had == has, &|update| matches!(update.call(), Call::Insert(_)) == has)
        })
    }
}

/// Checks a final state against the updates that replace each other. Of two acknowledged ones in a row, the later counts.
fn wrong_end(updates: &[Entry<'_>], is_initial: bool, gives: &dyn Fn(&Entry<'_>) -> bool) -> Option<Vec<u32>> {
    let latest = updates.iter().filter(|update| update.required).max_by_key(|update| update.invoked());
    let can_be_last = |update: &Entry<'_>| latest.is_none_or(|latest| update.deadline() >= latest.invoked());
    if updates.iter().any(|update| gives(update) && can_be_last(update)) || (is_initial && latest.is_none()) {
        return None;
    }
    let is_known = is_initial || updates.iter().any(gives);
    Some(latest.filter(|_| is_known).map(|latest| latest.index).into_iter().collect())
}

/// The content that a read returned. A set's elements are sorted, and each counts once.
fn content_of(read: &Entry<'_>) -> Vec<Value> {
    let mut content = super::content::after(read.operation).unwrap_or_default();
    content.dedup();
    content
}
