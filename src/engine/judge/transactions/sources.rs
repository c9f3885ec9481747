//! Chooses the writers that help to read a contradiction among transactions.

use super::Group;
use crate::evidence::shrink;
use crate::fuel::Fuel;
use crate::{Evidence, Judgment, Operation, Outcome, Value};
use netsplit_base::sorted;
use rustc_hash::FxHashMap;

/// Sources are looked up for this many operations, the last ones of the evidence.
const EXPLAINED: usize = 8;

/// The test of whether any writer is needed may spend the remaining fuel divided by this.
const TEST_SHARE: u64 = 4;

/// The writers of one value that were called before its reader returned.
#[derive(Clone, Copy, Default)]
struct Writers {
    /// The latest one that did not fail, or else the first one that failed.
    likeliest: Option<u32>,
    /// The number of those that did not fail.
    possible: usize,
}

impl Writers {
    /// Records a writer of the value; writers must come in the order of their calls. The latest one that did not fail is the
    /// likeliest source. A failed one stands in only while there is no other.
    fn add(&mut self, writer: u32, outcome: Outcome) {
        if outcome != Outcome::Fail {
            self.likeliest = Some(writer);
            self.possible += 1;
        } else if self.likeliest.is_none() {
            self.likeliest = Some(writer);
        }
    }
}

/// The origin of one value in an answer.
struct Origin {
    writer: u32,
    /// The value ends the list that was read.
    is_last: bool,
    /// The number of writers that were called in time and did not fail.
    possible: usize,
}

/// The verdict for a violation, with the evidence sorted by return time and with its sources: other transactions that wrote what
/// the evidence read, and so help to understand it. The first of three choices that yields any sources is used.
pub(super) fn added(evidence: Evidence, group: Option<Group<'_>>, history: &[Operation], fuel: &mut Fuel) -> Judgment {
    let Evidence { operations: kept, minimal, .. } = evidence;
    let mut operations = kept.clone();
    sorted::sort_by_key(&mut operations, |index| history[*index as usize].returned);
    let readers = &operations[operations.len().saturating_sub(EXPLAINED)..];
    let origins: Vec<Origin> = readers.iter().flat_map(|reader| origins(&history[*reader as usize], history)).collect();
    // First choice: failed writers of values that no other transaction can have written.
    let mut sources = unlisted_writers(&origins, &operations, |origin| origin.possible == 0);
    if sources.is_empty()
        && minimal
        && let Some(group) = group
    {
        // Second choice: writers whose atomicity or timing the contradiction depends on.
        let sole_writers = unlisted_writers(&origins, &operations, |origin| origin.possible == 1);
        sources = essential_writers(sole_writers, &kept, group, fuel);
    }
    if sources.is_empty() {
        // Third choice: the writer of the last value in each list that was read.
        sources = unlisted_writers(&origins, &operations, |origin| origin.is_last);
    }
    Judgment::Violated(Evidence { operations, sources, minimal })
}

/// The writers of the wanted origins that the evidence does not list already, sorted and without repetitions.
fn unlisted_writers(origins: &[Origin], evidence: &[u32], is_wanted: fn(&Origin) -> bool) -> Vec<u32> {
    let mut writers: Vec<u32> = origins.iter().filter(|origin| is_wanted(origin)).map(|origin| origin.writer).collect();
    sorted::sort_by_key(&mut writers, |writer| *writer);
    writers.dedup();
    writers.retain(|writer| !evidence.contains(writer));
    writers
}

/// The candidates whose atomicity or timing the contradiction among the operations `kept` depends on. The test makes the other
/// candidates loose: each of their keys may be updated separately and at any time. The result is empty if the contradiction
/// remains with all of them loose, or if that test runs out of fuel.
fn essential_writers(candidates: Vec<u32>, kept: &[u32], group: Group<'_>, fuel: &mut Fuel) -> Vec<u32> {
    let refutes = |whole: &[u32], fuel: &mut Fuel| {
        let loose: Vec<u32> = candidates.iter().copied().filter(|index| whole.binary_search(index).is_err()).collect();
        group.refutes(kept, &loose, fuel)
    };
    if candidates.is_empty() {
        return Vec::new();
    }
    let is_refuted_without_them = fuel.share(TEST_SHARE, |fuel| refutes(&[], fuel));
    match is_refuted_without_them {
        Ok(false) => shrink(candidates.clone(), &refutes, fuel).operations,
        Ok(true) | Err(_) => Vec::new(),
    }
}

/// For each value that an operation read, its latest writer that did not fail, or else one that failed. Only writers called
/// before the reader returned count, and a value without any is left out.
fn origins(reader: &Operation, history: &[Operation]) -> Vec<Origin> {
    let writers = writers_by_value(reader, history);
    let mut origins = Vec::new();
    for (key, call) in reader.steps() {
        let Some(list) = call.list_read() else { continue };
        for (position, value) in list.iter().enumerate() {
            let Writers { likeliest, possible } = writers[&(key, *value)];
            if let Some(writer) = likeliest {
                origins.push(Origin { writer, is_last: position + 1 == list.len(), possible });
            }
        }
    }
    origins
}

/// The writers of each key and value that an operation read, found in one pass over the history. A writer that was called after
/// the reader returned cannot be its source.
fn writers_by_value(reader: &Operation, history: &[Operation]) -> FxHashMap<(u32, Value), Writers> {
    let mut by_value = FxHashMap::default();
    for (key, call) in reader.steps() {
        for value in call.list_read().unwrap_or_default() {
            by_value.insert((key, *value), Writers::default());
        }
    }
    for (index, writer) in (0..).zip(history) {
        if writer.invoked >= reader.returned {
            continue;
        }
        for (key, call) in writer.steps() {
            for value in call.list_stored().unwrap_or_default() {
                if let Some(writers) = by_value.get_mut(&(key, *value)) {
                    writers.add(index, writer.outcome);
                }
            }
        }
    }
    by_value
}
