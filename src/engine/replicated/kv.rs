//! The replicated key-value store that consensus and quorum systems serve: operations, answers, and the state machine.
//!
//! Keys are numbers; their names stand in the plan. Values are lists of numbers: `put` writes a list of one, `append` adds
//! to the end. Workloads write unique values, so that histories stay cheap to check. A key can also serve as a counter (a list of
//! one), a queue (oldest first) or a set (in order of insertion).

use netsplit_base::{Encode, Encoder, encode_fields};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A key: its number in the plan's list of key names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Key(pub u32);

encode_fields!(Key(number));

/// An operation on one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Op {
    /// Read the value.
    Get(Key),
    /// Replace the value by one number.
    Put(Key, u64),
    /// Remove the value.
    Delete(Key),
    /// Replace the value by `new` if it is exactly the one number `expected`.
    CompareAndSwap {
        /// The key to compare and set.
        key: Key,
        /// The value required for the swap.
        expected: u64,
        /// The value to write on a match.
        new: u64,
    },
    /// Add a number to the end of the value.
    Append(Key, u64),
    /// Increase a counter.
    Add(Key, u32),
    /// Read a counter, which starts at 0.
    Sum(Key),
    /// Add a number to the end of a queue.
    Enqueue(Key, u64),
    /// Remove and return the first number of a queue, if there is one.
    Dequeue(Key),
    /// Add a number to a set, unless it is there.
    Insert(Key, u64),
    /// Read a set.
    Members(Key),
}

impl Op {
    /// The key that the operation reads or writes.
    pub fn key(&self) -> Key {
        match *self {
            Op::Get(key) | Op::Put(key, _) | Op::Delete(key) | Op::Append(key, _) | Op::CompareAndSwap { key, .. } => key,
            Op::Add(key, _) | Op::Sum(key) | Op::Enqueue(key, _) | Op::Dequeue(key) | Op::Insert(key, _) | Op::Members(key) => {
                key
            }
        }
    }

    /// Whether it only reads.
    pub fn is_read(&self) -> bool {
        matches!(self, Op::Get(_) | Op::Sum(_) | Op::Members(_))
    }

    /// The operation's name as scenarios write it.
    pub fn verb(&self) -> &'static str {
        match self {
            Op::Get(_) => "get",
            Op::Put(..) => "put",
            Op::Delete(_) => "delete",
            Op::CompareAndSwap { .. } => "cas",
            Op::Append(..) => "append",
            Op::Add(..) => "add",
            Op::Sum(_) => "sum",
            Op::Enqueue(..) => "enqueue",
            Op::Dequeue(_) => "dequeue",
            Op::Insert(..) => "insert",
            Op::Members(_) => "members",
        }
    }

    /// The tag and arguments for encodings and hashes. No command of the lock table has one of these tags.
    #[inline]
    pub(super) fn parts(&self) -> (u8, u64, u64) {
        match *self {
            Op::Get(_) => (0, 0, 0),
            Op::Put(_, value) => (1, value, 0),
            Op::Delete(_) => (2, 0, 0),
            Op::CompareAndSwap { expected, new, .. } => (3, expected, new),
            Op::Append(_, value) => (4, value, 0),
            Op::Add(_, amount) => (5, amount.into(), 0),
            Op::Sum(_) => (6, 0, 0),
            Op::Enqueue(_, value) => (7, value, 0),
            Op::Dequeue(_) => (8, 0, 0),
            Op::Insert(_, value) => (9, value, 0),
            Op::Members(_) => (10, 0, 0),
        }
    }
}

impl Encode for Op {
    fn encode(&self, to: &mut Encoder) {
        let (tag, a, b) = self.parts();
        to.put(&(tag, self.key(), a, b));
    }
}

/// A stored value; `None` where the key has none. Shared, because answers and sessions keep copies.
pub type Value = Option<Arc<Vec<u64>>>;

/// The result of an operation on the store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum KvResult {
    /// A write, delete or append took effect.
    Done,
    /// The value read.
    Value(Value),
    /// Whether the comparison held and the swap was made.
    Swapped(bool),
}

encode_fields!(enum KvResult { 0 => Done, 1 => Value(value), 2 => Swapped(swapped) });

/// The state machine: a deterministic function of the operations applied to it, in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Store {
    /// Sorted by key.
    values: Arc<Vec<(Key, Arc<Vec<u64>>)>>,
}

encode_fields!(Store { values });

impl Store {
    /// Applies one operation and answers it.
    pub fn apply(&mut self, op: &Op) -> KvResult {
        match *op {
            Op::Get(key) | Op::Members(key) => KvResult::Value(self.get(key)),
            Op::Put(key, value) => {
                let list = self.value_mut(key);
                match Arc::get_mut(list).map(Vec::as_mut_slice) {
                    Some([only]) => *only = value,
                    _ => *list = Arc::new(vec![value]),
                }
                KvResult::Done
            }
            Op::Delete(key) => {
                if let Ok(at) = self.place(key) {
                    Arc::make_mut(&mut self.values).remove(at);
                }
                KvResult::Done
            }
            Op::CompareAndSwap { key, expected, new } => {
                let holds = self.get(key).is_some_and(|value| value.as_slice() == [expected]);
                if holds {
                    *self.value_mut(key) = Arc::new(vec![new]);
                }
                KvResult::Swapped(holds)
            }
            Op::Insert(key, value) if self.get(key).is_some_and(|set| set.contains(&value)) => KvResult::Done,
            Op::Append(key, value) | Op::Enqueue(key, value) | Op::Insert(key, value) => {
                Arc::make_mut(self.value_mut(key)).push(value);
                KvResult::Done
            }
            Op::Add(key, amount) => self.apply(&Op::Put(key, self.sum(key).saturating_add(amount.into()))),
            Op::Sum(key) => KvResult::Value(Some(Arc::new(vec![self.sum(key)]))),
            Op::Dequeue(key) => KvResult::Value(self.dequeue(key).map(|first| Arc::new(vec![first]))),
        }
    }

    fn sum(&self, key: Key) -> u64 {
        self.get(key).map_or(0, |list| list.iter().copied().fold(0, u64::saturating_add))
    }

    /// An emptied queue is removed, so no stored list is empty.
    fn dequeue(&mut self, key: Key) -> Option<u64> {
        let at = self.place(key).ok()?;
        let values = Arc::make_mut(&mut self.values);
        let first = Arc::make_mut(&mut values[at].1).remove(0);
        if values[at].1.is_empty() {
            values.remove(at);
        }
        Some(first)
    }

    /// The value of a key.
    pub fn get(&self, key: Key) -> Value {
        self.place(key).ok().and_then(|at| self.values.get(at)).map(|(_, value)| Arc::clone(value))
    }

    /// Keys and values, in key order.
    pub fn iter(&self) -> impl Iterator<Item = (Key, &[u64])> + '_ {
        self.values.iter().map(|(key, value)| (*key, value.as_slice()))
    }

    /// Gives a key the value that a snapshot has for it.
    pub fn restore(&mut self, key: Key, value: Arc<Vec<u64>>) {
        *self.value_mut(key) = value;
    }

    fn place(&self, key: Key) -> Result<usize, usize> {
        self.values.binary_search_by(|(known, _)| known.cmp(&key))
    }

    /// The value of a key, empty if it had none.
    fn value_mut(&mut self, key: Key) -> &mut Arc<Vec<u64>> {
        let place = self.place(key);
        let values = Arc::make_mut(&mut self.values);
        let at = place.unwrap_or_else(|at| {
            values.insert(at, (key, Arc::default()));
            at
        });
        &mut values[at].1
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn operations_do_what_their_names_say() {
        let (x, mut store) = (Key(0), Store::default());
        let value = |items: &[u64]| KvResult::Value(Some(Arc::new(items.to_vec())));
        assert_eq!(store.apply(&Op::Get(x)), KvResult::Value(None));
        assert_eq!(store.apply(&Op::Put(x, 1)), KvResult::Done);
        assert_eq!(store.apply(&Op::CompareAndSwap { key: x, expected: 2, new: 3 }), KvResult::Swapped(false));
        assert_eq!(store.apply(&Op::CompareAndSwap { key: x, expected: 1, new: 3 }), KvResult::Swapped(true));
        assert_eq!(store.apply(&Op::Append(x, 4)), KvResult::Done);
        assert_eq!(store.apply(&Op::Get(x)), value(&[3, 4]));
        // A list of two is not "exactly the one number 3".
        assert_eq!(store.apply(&Op::CompareAndSwap { key: x, expected: 3, new: 5 }), KvResult::Swapped(false));
        assert_eq!(store.apply(&Op::Delete(x)), KvResult::Done);
        assert_eq!(store.apply(&Op::Get(x)), KvResult::Value(None));
    }

    #[test]
    fn a_cloned_store_keeps_its_own_state() {
        let mut store = Store::default();
        store.apply(&Op::Append(Key(0), 1));
        let before = store.clone();
        store.apply(&Op::Append(Key(0), 2));
        assert_eq!(before.get(Key(0)).unwrap().as_slice(), [1]);
    }
}
