//! The content of one key as a plain list of values, in the form of [`History::initial`](super::History::initial).

use super::{Call, Operation, Outcome, Value};

/// Applies an operation. If its answer does not fit, the content stays as it is and the result is false.
pub(super) fn apply(content: &mut Vec<Value>, operation: &Operation) -> bool {
    let answered = operation.outcome == Outcome::Ok;
    match &operation.call {
        Call::Read(value) => return content == value.as_list(),
        Call::ReadList(list) => return **content == **list,
        Call::ReadCounter(read) => return sum(content) == i128::from(*read),
        Call::ReadSet(elements) => return *content == sorted(elements),
        Call::Contains(element, has) => return content.binary_search(element).is_ok() == *has,
        Call::Cas { expected, swapped: false, .. } if answered => return content != expected.as_list(),
        Call::Cas { expected, .. } if content != expected.as_list() => return false,
        Call::Write(value) | Call::Cas { new: value, .. } => value.as_list().clone_into(content),
        Call::WriteList(list) => list[..].clone_into(content),
        Call::Append(suffix) => content.extend_from_slice(suffix),
        Call::Add(amount) => *content = counter(sum(content) + i128::from(*amount)),
        Call::Enqueue(item) => content.push(*item),
        Call::Dequeue(Value::NIL) if answered => return content.is_empty(),
        Call::Dequeue(item) if content.first().is_none_or(|first| answered && first != item) => return false,
        Call::Dequeue(_) => drop(content.remove(0)),
        Call::Insert(element) => {
            if let Err(at) = content.binary_search(element) {
                content.insert(at, *element);
            }
        }
        Call::Remove(element) => content.retain(|other| other != element),
        Call::Acquire if content.is_empty() => content.push(Value(1)),
        Call::Acquire | Call::Transaction(_) | Call::Send { .. } | Call::Poll(_) => return false,
        Call::Release => return content.pop().is_some(),
    }
    true
}

/// The content after an operation, if the operation alone tells it.
pub(super) fn after(operation: &Operation) -> Option<Vec<Value>> {
    match &operation.call {
        Call::Read(value) | Call::Write(value) | Call::Cas { new: value, swapped: true, .. } => Some(value.as_list().to_vec()),
        Call::ReadList(list) | Call::WriteList(list) => Some(list.to_vec()),
        Call::ReadCounter(sum) => Some(vec![Value(*sum)]),
        Call::ReadSet(elements) => Some(sorted(elements)),
        Call::Dequeue(Value::NIL) if operation.outcome == Outcome::Ok => Some(Vec::new()),
        Call::Release => Some(Vec::new()),
        _ => None,
    }
}

/// A counter's sum. One beyond 64 bits has a second value, which counts multiples of 2^64.
pub(super) fn sum(content: &[Value]) -> i128 {
    content.iter().zip([0, 64]).map(|(part, shift)| i128::from(part.0) << shift).fold(0, i128::wrapping_add)
}

fn counter(sum: i128) -> Vec<Value> {
    let low = sum as i64;
    let high = ((sum - i128::from(low)) >> 64) as i64;
    if high == 0 { vec![Value(low)] } else { vec![Value(low), Value(high)] }
}

pub(super) fn sorted(elements: &[Value]) -> Vec<Value> {
    let mut elements = elements.to_vec();
    elements.sort_unstable();
    elements
}
