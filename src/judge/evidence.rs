//! Makes evidence small, and adds the operations that help to read it.

use super::entry::sorted_by;
use super::fuel::{Exhausted, Fuel};
use super::{Call, Evidence, Judgment, Operation, Outcome, Value};

/// Whether the operations in a sorted list contradict each other when all others are optional.
pub(super) type Refutes<'a> = &'a dyn Fn(&[u32], &mut Fuel) -> Result<bool, Exhausted>;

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
            match fuel.share(8, |fuel| if rest.is_empty() { Ok(false) } else { refutes(&rest, fuel) }) {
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
pub(super) fn with_sources<'a>(judgment: Judgment, count: usize, operation: impl Fn(usize) -> &'a Operation) -> Judgment {
    let Judgment::Violated(Evidence { operations, minimal, .. }) = judgment else { return judgment };
    let by_answer = sorted_by(operations.len(), |at| operation(operations[at] as usize).returned);
    let operations: Vec<u32> = by_answer.map(|at| operations[at]).collect();
    let mut sources = Vec::new();
    for reader in operations[operations.len().saturating_sub(EXPLAINED)..].iter().map(|index| operation(*index as usize)) {
        let Some(value) = returned_value(&reader.call) else { continue };
        let wrote = |index: &usize| {
            let writer = operation(*index);
            writer.key == reader.key && !std::ptr::eq(writer, reader) && writes(writer, value)
        };
        // The latest write that could have been read; failing that, one that came too late or failed.
        let fitness = |index: &usize| (operation(*index).outcome != Outcome::Fail, operation(*index).invoked < reader.returned);
        let source = (0..count).filter(wrote).max_by_key(fitness);
        let source = source.filter(|index| !value.is_empty() || fitness(index) == (true, true)).map(|index| index as u32);
        sources.extend(source.filter(|index| !operations.contains(index) && !sources.contains(index)));
    }
    Judgment::Violated(Evidence { operations, sources, minimal })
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
        Call::Write(value) | Call::Enqueue(value) | Call::Insert(value) => value.as_list() == wanted,
        Call::Cas { new, swapped, .. } => (*swapped || operation.outcome != Outcome::Ok) && new.as_list() == wanted,
        Call::WriteList(list) => **list == *wanted,
        Call::Append(suffix) => wanted.ends_with(suffix),
        _ => false,
    }
}
