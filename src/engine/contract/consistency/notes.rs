//! The notes of verdicts on consistency models. All models share them: `{property}` in a sentence is the model's name.

use super::Consistency;
use netsplit_base::{Note, note_kinds};
use netsplit_judge::{Call, Evidence, Operation, Outcome, Value};

note_kinds! {
    /// The history fits the model.
    PASSES = "consistency.passes", [];
    /// Only the start of a long history is judged so far.
    PASSES_UP_TO = "consistency.passes-up-to", ["operations": Int];
    /// Checking was turned off for some events.
    UNCHECKED = "verdict.unchecked", ["events": Int];
    /// No call describes an operation of this client.
    UNSUPPORTED = "consistency.unsupported", ["client": Node];
    /// One key is used as two data types.
    MIXED_TYPES = "consistency.mixed-types", ["key": Key];
    /// The model is defined only for reads and writes.
    NOT_READ_OR_WRITE = "consistency.not-read-or-write", [];
    /// The search used up its budget.
    TOO_MANY_ORDERS = "consistency.too-many-orders", [];
    /// A read returns `value` after `writer` was told that it wrote `written`.
    STALE_READ = "consistency.stale-read", ["at": TimeUs, "key": Key, "value": Signed, "writer": Node, "written": Signed];
    /// The same, but the read returns nothing.
    MISSED_WRITE = "consistency.missed-write", ["at": TimeUs, "key": Key, "writer": Node, "written": Signed];
    /// A list repeats a value that was written once.
    REPEATED = "consistency.repeated", ["at": TimeUs, "key": Key, "value": Signed];
    /// A read or dequeue returns a number that no order explains.
    WRONG_VALUE = "consistency.wrong-value", ["at": TimeUs, "key": Key, "value": Signed];
    /// Any other answer that no order explains.
    WRONG_ANSWER = "consistency.wrong-answer", ["at": TimeUs, "key": Key];
}

/// Describes the last operation of the evidence.
pub(super) fn violation(consistency: &Consistency, evidence: &Evidence, at_us: u64) -> Note {
    let all = consistency.monitor().operations();
    let mut latest_first = evidence.operations.iter().rev().map(|index| &all[*index as usize]);
    let last = latest_first.next().expect("evidence is never empty");
    let key = u64::from(last.key);
    let mut earlier = latest_first.filter(|it| it.key == last.key && it.outcome == Outcome::Ok && it.returned < last.invoked);
    let write = earlier.find_map(|it| Some((u64::from(consistency.client(it.client).0), written(it)?)));
    let written_once = |value: Value| all.iter().filter(|it| it.key == last.key && written(it) == Some(value)).count() == 1;
    let specific = match (&last.call, write) {
        (Call::Read(Value::NIL), Some((writer, new))) => Some(Note::new(&MISSED_WRITE, [at_us, key, writer, new.0 as u64])),
        (Call::Read(Value::NIL) | Call::Dequeue(Value::NIL), _) => None,
        (Call::Read(value), Some((writer, new))) if *value != new => {
            Some(Note::new(&STALE_READ, [at_us, key, value.0 as u64, writer, new.0 as u64]))
        }
        (Call::Read(Value(value)) | Call::Dequeue(Value(value)) | Call::ReadCounter(value), _) => {
            Some(Note::new(&WRONG_VALUE, [at_us, key, *value as u64]))
        }
        (Call::ReadList(list), _) => {
            let repeated = list.windows(2).find(|pair| pair[0] == pair[1]).filter(|pair| written_once(pair[0]));
            repeated.map(|pair| Note::new(&REPEATED, [at_us, key, pair[0].0 as u64]))
        }
        _ => None,
    };
    specific.unwrap_or_else(|| Note::new(&WRONG_ANSWER, [at_us, key]))
}

/// The number that an operation writes to a register, if it takes effect.
fn written(operation: &Operation) -> Option<Value> {
    match &operation.call {
        Call::Cas { swapped: false, .. } if operation.outcome == Outcome::Ok => None,
        Call::Write(value) | Call::Cas { new: value, .. } => Some(*value).filter(|value| *value != Value::NIL),
        Call::Append(list) | Call::WriteList(list) => list.last().copied(),
        _ => None,
    }
}
