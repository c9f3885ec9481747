//! The workloads' operations as the judge's calls.

use crate::contract::consistency::Meaning;
use crate::judge::{Call, Value};
use crate::systems::own::core::workload::{Op, Response};

/// An operation with its result, if it has one yet.
pub(crate) fn meaning(op: Op, response: Option<&Response>) -> Meaning {
    let number = if let Some(Response::Number(number)) = response { Some(*number) } else { None };
    let set = if let Some(Response::Set(values)) = response { &values[..] } else { &[] };
    match op {
        Op::Broadcast(value) | Op::Insert(value) => Meaning::Call(0, Call::Insert(Value(value))),
        Op::ReadMessages | Op::ReadSet => Meaning::Call(0, Call::ReadSet(set.iter().copied().map(Value).collect())),
        Op::Add(delta) => Meaning::Call(0, Call::Add(delta)),
        Op::ReadCounter => Meaning::Call(0, Call::ReadCounter(number.unwrap_or(0))),
        Op::Read { key } => Meaning::Call(key, Call::Read(number.map_or(Value::NIL, Value))),
        Op::Write { key, value } => Meaning::Call(key, Call::Write(Value(value))),
        Op::Cas { key, from, to } => {
            let swapped = response != Some(&Response::NotSwapped);
            Meaning::Call(key, Call::Cas { expected: Value(from), new: Value(to), swapped })
        }
        Op::Echo(_) | Op::Generate | Op::Acquire | Op::Release => Meaning::Irrelevant,
    }
}
