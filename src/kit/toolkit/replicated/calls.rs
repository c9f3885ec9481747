//! The key-value store's operations as the judge's calls.

use netsplit_contract::consistency::Meaning;
use netsplit_judge::{Call, Value};
use netsplit_replicated::kv::{KvResult, Op};

/// An operation with its result, if it has one yet.
pub fn meaning(op: Op, result: Option<&KvResult>) -> Meaning {
    call(op, result).map_or(Meaning::Unsupported, |call| Meaning::Call(op.key().0, call))
}

/// `None` if a number is too large for the judge.
fn call(op: Op, result: Option<&KvResult>) -> Option<Call> {
    let value = |number: u64| i64::try_from(number).ok().map(Value);
    let read = match result {
        Some(KvResult::Value(Some(list))) => list.as_slice(),
        _ => &[],
    };
    let first_or = |none: Value| read.first().map_or(Some(none), |number| value(*number));
    let list = || read.iter().copied().map(value).collect::<Option<_>>();
    Some(match op {
        Op::Get(_) if read.len() > 1 => Call::ReadList(list()?),
        Op::Get(_) => Call::Read(first_or(Value::NIL)?),
        Op::Put(_, new) => Call::Write(value(new)?),
        Op::Delete(_) => Call::Write(Value::NIL),
        Op::CompareAndSwap { expected, new, .. } => {
            Call::Cas { expected: value(expected)?, new: value(new)?, swapped: result != Some(&KvResult::Swapped(false)) }
        }
        Op::Append(_, new) => Call::Append([value(new)?].into()),
        Op::Add(_, amount) => Call::Add(amount.into()),
        Op::Sum(_) => Call::ReadCounter(first_or(Value(0))?.0),
        Op::Enqueue(_, new) => Call::Enqueue(value(new)?),
        Op::Dequeue(_) => Call::Dequeue(first_or(Value::NIL)?),
        Op::Insert(_, new) => Call::Insert(value(new)?),
        Op::Members(_) => Call::ReadSet(list()?),
    })
}
