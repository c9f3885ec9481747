//! Likely causes of a violation that lie in the test or its record, and not in the system.

use super::explain::{attempted, stored};
use netsplit_import::traces::Finding;
use netsplit_judge::{Call, Evidence, History, Labels, Operation, Outcome, Value};
use rustc_hash::{FxHashMap, FxHashSet};

/// Values are compared for this many operations, the last ones of the evidence.
const COMPARED: usize = 8;
/// A faulty counter may apply each addition this many times. A first count beyond that was probably there at the start.
const REPEATS_MAX: i128 = 10;

/// The values that an operation found in its key, if its answer tells.
fn found(operation: &Operation) -> Option<&[Value]> {
    if operation.outcome != Outcome::Ok {
        return None;
    }
    Some(match &operation.call {
        Call::Read(Value::NIL) | Call::Dequeue(Value::NIL) | Call::Cas { expected: Value::NIL, swapped: true, .. } => &[],
        Call::ReadCounter(_) => &[],
        Call::Read(value)
        | Call::Dequeue(value)
        | Call::Contains(value, true)
        | Call::Cas { expected: value, swapped: true, .. } => std::slice::from_ref(value),
        Call::ReadList(values) | Call::ReadSet(values) => values,
        _ => return None,
    })
}

/// A violated history.
pub(super) struct Violation<'a> {
    pub(super) history: &'a History,
    pub(super) labels: &'a Labels,
    pub(super) evidence: &'a Evidence,
}

impl Violation<'_> {
    /// Notices for likely causes of the violation that lie in the test or its record, and not in the system under test.
    pub(super) fn causes(&self, is_linearizability: bool) -> Vec<Finding> {
        let mut notices = Vec::new();
        // Both explain a value that no client wrote, so one of them is enough.
        let wrong_type = self.suspects().find_map(|reader| self.type_mismatch(reader));
        if let Some(notice) = wrong_type.or_else(|| self.initial_content()) {
            notices.push(notice);
        }
        // Knossos, Jepsen's linearizability checker, lets a read of nil match any value, so its verdict may differ from ours.
        if is_linearizability && let Some(read) = self.suspects().find(|each| each.call == Call::Read(Value::NIL)) {
            notices.push(self.notice("history-nil-read", read, &[]));
        }
        notices.extend(self.expired_lease());
        notices
    }

    /// A notice that a lock which was granted twice may have expired in between, which a history does not record.
    fn expired_lease(&self) -> Option<Finding> {
        let grants = self.suspects().filter(|each| each.call == Call::Acquire && each.outcome == Outcome::Ok);
        let latest = grants.max_by_key(|each| each.returned)?;
        let is_about_release = self.suspects().any(|each| each.call == Call::Release && each.invoked > latest.returned);
        if is_about_release { None } else { Some(self.notice("history-lease", latest, &[])) }
    }

    /// The causes in a history with transactions: those of the first step of the last answer that reads an unwritten value.
    pub(super) fn causes_in_steps(&self) -> Vec<Finding> {
        let Some(last) = self.suspects().next() else { return Vec::new() };
        let history = split_transactions(self.history);
        let Some(step) = first_unwritten_read(&history.operations, last) else { return Vec::new() };
        let evidence = &Evidence { operations: vec![step as u32], sources: Vec::new(), minimal: true };
        Violation { history: &history, labels: self.labels, evidence }.causes(false)
    }

    fn suspects(&self) -> impl Iterator<Item = &Operation> {
        self.evidence.operations.iter().rev().take(COMPARED).map(|index| &self.history.operations[*index as usize])
    }

    fn on_key(&self, key: u32) -> impl Iterator<Item = &Operation> {
        self.history.operations.iter().filter(move |each| each.key == key)
    }

    fn line(&self, moment: u32) -> u32 {
        self.labels.lines.get(moment as usize).copied().unwrap_or(0)
    }

    fn notice(&self, code: &'static str, at: &Operation, args: &[(&'static str, &str)]) -> Finding {
        Finding::notice(code, args).at(self.line(at.returned), 0)
    }

    fn shown(&self, value: Value) -> String {
        let text = value.as_text().and_then(|index| self.labels.texts.get(index as usize).cloned());
        text.unwrap_or_else(|| value.0.to_string())
    }

    /// A notice that `reader` found as a text what was written as a number, or the other way around, which makes a correct read
    /// look wrong. `None` if it found no such value.
    fn type_mismatch(&self, reader: &Operation) -> Option<Finding> {
        let unwritten = self.unwritten_by_spelling(reader);
        if unwritten.is_empty() {
            return None;
        }
        for writer in self.on_key(reader.key) {
            if writer.invoked >= reader.returned {
                continue;
            }
            for &value in stored(writer) {
                let Some(&lookalike) = unwritten.get(&self.unquoted(value)) else { continue };
                let wrote = self.shown(value);
                let read = self.shown(lookalike);
                let line = self.line(writer.invoked).to_string();
                // The two differ only in the quotes that the file has around a text.
                let code = if read.len() > wrote.len() { "history-read-as-text" } else { "history-read-as-number" };
                return Some(self.notice(code, reader, &[("wrote", &wrote), ("read", &read), ("line", &line)]));
            }
        }
        None
    }

    /// The values that a reader found although no operation stores them. They are keyed by their spelling without quotes, so that
    /// a read of `"1"` can be matched with a write of `1`. The characters of an appended string are left out, because they are
    /// not values of their own in the file.
    fn unwritten_by_spelling(&self, reader: &Operation) -> FxHashMap<String, Value> {
        let written: FxHashSet<&Value> = self.on_key(reader.key).flat_map(stored).collect();
        let mut unwritten = FxHashMap::default();
        for value in found(reader).unwrap_or_default() {
            if !written.contains(&value) && value.as_character().is_none() {
                unwritten.insert(self.unquoted(*value), *value);
            }
        }
        unwritten
    }

    fn unquoted(&self, value: Value) -> String {
        self.shown(value).replace('"', "")
    }

    /// A notice that the evidence's key seems to have had content before the test began, although the judge assumes an empty one.
    /// `None` if the history declares initial values, or if the clients' operations can explain the key's first read.
    fn initial_content(&self) -> Option<Finding> {
        if !self.history.initial.is_empty() {
            return None;
        }
        let last = self.suspects().next()?;
        // A read of 0 that is wrong by itself suggests registers that start at 0, where the judge assumes empty ones.
        let is_only_evidence = self.evidence.operations.len() == 1 && self.evidence.sources.is_empty();
        if is_only_evidence && last.call == Call::Read(Value(0)) {
            return Some(self.notice("history-starts-empty", last, &[]));
        }
        let reads = self.on_key(last.key).filter(|each| found(each).is_some());
        let first_read = reads.min_by_key(|each| each.returned)?;
        if self.is_overwritten_before(first_read) {
            return None;
        }
        let what = match first_read.call {
            // A count this small may come from a faulty counter that applies additions more than once.
            Call::ReadCounter(count) if i128::from(count).abs() <= REPEATS_MAX * self.added_before(first_read) => return None,
            Call::ReadCounter(count) => count.to_string(),
            _ => self.shown(self.foreign_value(first_read)?),
        };
        Some(self.notice("history-not-empty", first_read, &[("what", &what)]))
    }

    /// Whether a write replaced the key's content before this read, which then says nothing about the initial content.
    fn is_overwritten_before(&self, read: &Operation) -> bool {
        let mut is_listed_earlier = true;
        for other in self.on_key(read.key) {
            if std::ptr::eq(other, read) {
                is_listed_earlier = false;
            }
            let overwrites = matches!(other.call, Call::Write(_) | Call::WriteList(_) | Call::Cas { .. });
            let is_acknowledged = may_affect(other, read) && other.outcome == Outcome::Ok && other.returned < read.invoked;
            // The steps of a transaction have the same call time, so only their order in the list tells which came first.
            let is_earlier_step = is_listed_earlier && other.invoked == read.invoked;
            if overwrites && (is_acknowledged || is_earlier_step) {
                return true;
            }
        }
        false
    }

    /// The sum of the absolute amounts of all additions that a read of a counter may have seen. A correct counter that starts at
    /// 0 cannot be further from 0 than this.
    fn added_before(&self, read: &Operation) -> i128 {
        let mut sum = 0;
        for other in self.on_key(read.key) {
            if let Call::Add(amount) = other.call
                && may_affect(other, read)
            {
                sum += i128::from(amount).abs();
            }
        }
        sum
    }

    /// The first value that a read found although no client had tried to write it, which suggests that it was there from the
    /// start. Single characters of an appended string do not count.
    fn foreign_value(&self, read: &Operation) -> Option<Value> {
        let earlier = self.on_key(read.key).filter(|other| may_affect(other, read));
        // A refused update counts too. If it shows in an answer, that is the system's fault.
        let tried: FxHashSet<Value> = earlier.flat_map(|other| attempted(&other.call)).copied().collect();
        found(read)?.iter().copied().find(|value| !tried.contains(value) && value.as_character().is_none())
    }
}

/// Whether `other` is another operation, and was called in time for `read` to see it.
fn may_affect(other: &Operation, read: &Operation) -> bool {
    other.invoked < read.returned && !std::ptr::eq(other, read)
}

/// The history with each step of a transaction as an operation of its own, so that the search for causes in plain histories
/// applies. Each step keeps the transaction's call and return times.
fn split_transactions(history: &History) -> History {
    let mut operations = Vec::new();
    for transaction in &history.operations {
        for (key, call) in transaction.steps() {
            operations.push(Operation { key, call: call.clone(), ..*transaction });
        }
    }
    History { operations, initial: history.initial.clone() }
}

/// The index in `steps` of a transaction's first read of a value that no step wrote before the transaction returned, if any. Such
/// a read may come from a mistake in the test, such as data left from an earlier run.
fn first_unwritten_read(steps: &[Operation], transaction: &Operation) -> Option<usize> {
    let mut written = FxHashSet::default();
    for step in steps.iter().filter(|step| step.invoked < transaction.returned) {
        for value in step.call.list_stored().unwrap_or_default() {
            written.insert((step.key, value));
        }
    }
    for (index, step) in steps.iter().enumerate() {
        // The call time identifies the transaction that a step belongs to.
        if step.invoked != transaction.invoked {
            continue;
        }
        let values = found(step).unwrap_or_default();
        if values.iter().any(|value| !written.contains(&(step.key, value))) {
            return Some(index);
        }
    }
    None
}
