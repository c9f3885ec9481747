//! Makes evidence small, and adds the operations that help to read it.

use super::entry::sorted_by;
use super::fuel::{Exhausted, Fuel};
use super::{Call, Evidence, Judgment, Model, Operation, Outcome, Value};
use rustc_hash::FxHashSet;
use std::cell::LazyCell;

/// Whether the operations in a sorted list contradict each other when all others are optional.
pub(super) type Refutes<'a> = &'a dyn Fn(&[u32], &mut Fuel) -> Result<bool, Exhausted>;

/// One attempt at shrinking may spend the remaining fuel divided by this.
const ATTEMPT_SHARE: u64 = 8;

/// Leaves out halves, quarters and finally single operations of a sorted list, as long as the rest is still refuted.
pub(super) fn shrink(mut operations: Vec<u32>, refutes: Refutes<'_>, fuel: &mut Fuel) -> Evidence {
    let mut chunk = operations.len();
    let mut minimal = true;
    while chunk > 1 {
        chunk = chunk.min(operations.len()).div_ceil(2);
        minimal = true;
        let mut end = operations.len();
        while end > 0 {
            if fuel.spend(operations.len()).is_err() {
                return Evidence { operations, sources: Vec::new(), minimal: false };
            }
            let start = end.saturating_sub(chunk);
            let rest = [&operations[..start], &operations[end..]].concat();
            let is_still_refuted = fuel.share(ATTEMPT_SHARE, |fuel| Ok(!rest.is_empty() && refutes(&rest, fuel)?));
            match is_still_refuted {
                Ok(true) => operations = rest,
                Ok(false) => {}
                Err(Exhausted) => minimal = false,
            }
            end = start;
        }
    }
    Evidence { operations, sources: Vec::new(), minimal }
}

/// Sources are looked up for this many operations, the last ones of the evidence.
const EXPLAINED: usize = 8;

/// Puts evidence into the order of answers and adds its sources from a history of `count` operations.
pub(super) fn with_sources<'a>(
    judgment: Judgment,
    model: Model,
    initial: &[Value],
    count: usize,
    operation: impl Fn(usize) -> &'a Operation,
) -> Judgment {
    let Judgment::Violated(Evidence { operations, minimal, .. }) = judgment else { return judgment };
    let by_answer = sorted_by(operations.len(), |at| operation(operations[at] as usize).returned);
    let operations: Vec<u32> = by_answer.map(|at| operations[at]).collect();
    // Two counts contradict each other without a sum of all additions.
    let counts = operations.iter().filter(|index| matches!(operation(**index as usize).call, Call::ReadCounter(_))).count();
    if counts > 1 {
        return Judgment::Violated(Evidence { operations, sources: Vec::new(), minimal });
    }
    let mut is_listed = vec![false; count];
    for &index in &operations {
        is_listed[index as usize] = true;
    }
    let mut sources = Vec::new();
    for &index in &operations[operations.len().saturating_sub(EXPLAINED)..] {
        let reader = operation(index as usize);
        if returned_value(&reader.call).is_none() && !reader.call.is_read() {
            continue;
        }
        let all = (0..count).map(|index| Update { index: index as u32, operation: operation(index) });
        let visible: Vec<Update<'_>> = all.filter(|update| may_see(reader, update.operation, model)).collect();
        for source in sources_of(reader, &visible, initial) {
            if !is_listed[source as usize] {
                is_listed[source as usize] = true;
                sources.push(source);
            }
        }
    }
    Judgment::Violated(Evidence { operations, sources, minimal })
}

/// An operation that may be the source of what a reader found.
struct Update<'a> {
    /// Its index in the history.
    index: u32,
    operation: &'a Operation,
}

impl Update<'_> {
    fn has_failed(&self) -> bool {
        self.operation.outcome == Outcome::Fail
    }
}

/// How likely it is that a write took effect, from least to most.
#[derive(PartialEq, PartialOrd)]
enum Likelihood {
    Refused,
    UnansweredCas,
    Likely,
}

/// Whether `writer` is another operation that updates the reader's key, and the model may order it before the reader.
fn may_see(reader: &Operation, writer: &Operation, model: Model) -> bool {
    if writer.key != reader.key || writer.call.is_read() || std::ptr::eq(writer, reader) {
        return false;
    }
    // Only linearizability orders different clients by real time. In other models, a read may see another client's later write.
    writer.invoked < reader.returned || (model != Model::Linearizable && writer.client != reader.client)
}

/// The history indexes of the updates that explain a reader's result, to be shown with the evidence: all additions to a counter
/// that did not fail, a failed insertion that shows in a set, or the likeliest writer of a value.
fn sources_of(reader: &Operation, updates: &[Update<'_>], initial: &[Value]) -> Vec<u32> {
    let source = match &reader.call {
        Call::ReadCounter(_) => return updates.iter().filter(|update| !update.has_failed()).map(|update| update.index).collect(),
        Call::ReadSet(found) => refused_insert(found, updates, initial),
        _ => likeliest_writer(reader, updates, initial),
    };
    source.into_iter().collect()
}

/// The history index of a failed insertion that took effect anyway. It looks at the first element in `found` that neither the
/// initial set nor another update explains. `None` if there is no such element, or no client tried to insert it.
fn refused_insert(found: &[Value], updates: &[Update<'_>], initial: &[Value]) -> Option<u32> {
    if found.is_empty() {
        return None;
    }
    let stored = stored_values(updates);
    let foreign = found.iter().find(|element| !stored.contains(element) && !initial.contains(element))?;
    let refused = updates.iter().find(|update| update.operation.call == Call::Insert(*foreign))?;
    Some(refused.index)
}

/// The history index of the update that most likely wrote the value that a reader returned; `None` if none can have. Among
/// equally likely ones, an update called before the reader returned wins, and then the latest.
fn likeliest_writer(reader: &Operation, updates: &[Update<'_>], initial: &[Value]) -> Option<u32> {
    let value = returned_value(&reader.call)?;
    // An empty or initial value can be read without any write, so a failed write is not blamed for it.
    let needs_writer = !value.is_empty() && value != initial;
    let stored = LazyCell::new(|| stored_values(updates));
    let mut best = None;
    let mut best_rank = (Likelihood::Refused, false);
    for &Update { index, operation: writer } in updates {
        if !writes(writer, value) {
            continue;
        }
        let likelihood = match (&writer.call, writer.outcome) {
            (_, Outcome::Fail) if needs_writer => Likelihood::Refused,
            (_, Outcome::Fail) => continue,
            (Call::Cas { expected, .. }, Outcome::Unknown) => {
                // An unanswered compare-and-set cannot have succeeded if the value that it expects never existed.
                if expected.as_list() != initial && !stored.contains(expected) {
                    continue;
                }
                Likelihood::UnansweredCas
            }
            _ => Likelihood::Likely,
        };
        let is_in_time = writer.invoked < reader.returned;
        let rank = (likelihood, is_in_time);
        if rank >= best_rank {
            best = Some(index);
            best_rank = rank;
        }
    }
    best
}

/// The values of all updates that may have taken effect.
fn stored_values(updates: &[Update<'_>]) -> FxHashSet<Value> {
    let effective = updates.iter().filter(|update| !update.has_failed());
    effective.filter_map(|update| stored_value(update.operation)).collect()
}

/// The value that an operation puts into a register, queue or set if it takes effect.
fn stored_value(operation: &Operation) -> Option<Value> {
    match operation.call {
        Call::Write(value) | Call::Enqueue(value) | Call::Insert(value) => Some(value),
        Call::Cas { new, swapped, .. } if swapped || operation.outcome != Outcome::Ok => Some(new),
        _ => None,
    }
}

fn returned_value(call: &Call) -> Option<&[Value]> {
    match call {
        Call::Read(value) | Call::Dequeue(value) | Call::Contains(value, true) => Some(value.as_list()),
        Call::Cas { expected, swapped: true, .. } => Some(expected.as_list()),
        Call::ReadList(list) => Some(list),
        _ => None,
    }
}

fn writes(operation: &Operation, wanted: &[Value]) -> bool {
    match &operation.call {
        Call::WriteList(list) => **list == *wanted,
        Call::Append(suffix) => wanted.ends_with(suffix),
        _ => stored_value(operation).is_some_and(|value| value.as_list() == wanted),
    }
}
