//! A client's positions in the logs of the workload `kafka`, and that workload's maps. In messages, a key is a string of digits.

use super::workload::{Op, Response, integer, items};
use crate::base::encode_fields;
use serde_json::{Value, json};
use std::sync::Arc;

/// An offset for each of some keys.
pub type Offsets = Arc<[(u32, i64)]>;
/// The pairs of offset and message for each of some keys.
pub type Batches = Arc<[(u32, Vec<(i64, i64)>)]>;

/// The most keys in one final poll. A server may need a call to a service for each message.
pub const FINAL_KEYS_MAX: usize = 8;

/// A consumer. It polls each newly assigned key from offset 0, and commits what it has polled.
#[derive(Clone, Debug, Default)]
pub struct Consumer {
    /// The assigned keys, each with the next offset to ask for.
    positions: Vec<(u32, i64)>,
    uncommitted: Vec<(u32, i64)>,
    /// The highest key of its final polls so far.
    last_final_key: Option<u32>,
    /// The highest key that it has sent a message to.
    pub last_sent_key: Option<u32>,
}

encode_fields!(Consumer { positions, uncommitted, last_final_key, last_sent_key });

impl Consumer {
    /// The request that it makes in place of a drawn one.
    pub fn next(&self, drawn: Op) -> Op {
        match drawn {
            _ if !self.uncommitted.is_empty() => Op::Commit(self.uncommitted[..].into()),
            Op::Poll { .. } if !self.positions.is_empty() => Op::Poll { from: self.positions[..].into(), is_final: false },
            drawn => drawn,
        }
    }

    /// Version 1's next final poll of these rising keys; `None` once each has had an empty one.
    pub fn final_poll(&self, keys: impl Iterator<Item = u32>) -> Option<Op> {
        let begun = self.positions.iter().copied().filter(|_| self.last_final_key.is_some());
        let fresh = keys.filter(|key| Some(*key) > self.last_final_key).map(|key| (key, 0));
        let from: Offsets = begun.chain(fresh).take(FINAL_KEYS_MAX).collect();
        (!from.is_empty()).then_some(Op::Poll { from, is_final: true })
    }

    pub fn on_request(&mut self, op: &Op) {
        match op {
            Op::Send { key, .. } => self.last_sent_key = self.last_sent_key.max(Some(*key)),
            Op::Poll { from, is_final } => {
                self.positions = from.to_vec();
                self.last_final_key = self.last_final_key.max(from.last().filter(|_| *is_final).map(|(key, _)| *key));
            }
            Op::Commit(_) => self.uncommitted.clear(),
            Op::ListCommitted(keys) => {
                self.positions = keys.iter().map(|key| (*key, *find(&self.positions, *key).unwrap_or(&0))).collect();
            }
            _ => {}
        }
    }

    pub fn on_response(&mut self, op: &Op, response: &Response) {
        let (Op::Poll { is_final, .. }, Response::Batches(batches)) = (op, response) else { return };
        self.uncommitted.clear();
        for (key, next) in &mut self.positions {
            let offsets = find(batches, *key).into_iter().flatten().map(|(offset, _)| *offset);
            if let Some(last) = offsets.max().filter(|last| last >= next) {
                self.uncommitted.push((*key, last));
                *next = last.saturating_add(1);
            }
        }
        // A server may leave some keys for the next poll.
        if *is_final && self.uncommitted.is_empty() {
            self.positions.clear();
        }
    }
}

/// The value of a key in a short list.
pub fn find<T>(entries: &[(u32, T)], key: u32) -> Option<&T> {
    entries.iter().find(|(other, _)| *other == key).map(|(_, value)| value)
}

pub fn json<T: serde::Serialize>(entries: &[(u32, T)]) -> Value {
    entries.iter().map(|(key, value)| (key.to_string(), json!(value))).collect()
}

pub fn offsets(map: &Value) -> Option<Offsets> {
    entries(map, Value::as_i64)
}

pub fn batches(map: &Value) -> Option<Batches> {
    let pair = |pair: &Value| match &pair.as_array()?[..] {
        [offset, message] => Some((self::offset(offset)?, integer(message)?)),
        _ => None,
    };
    entries(map, |pairs| items(pairs, pair))
}

/// An offset may be as large as a time in nanoseconds.
pub fn offset(value: &Value) -> Option<i64> {
    value.as_i64().filter(|offset| *offset >= 0)
}

/// The entries of a map. Go writes an empty map or list as `null`.
fn entries<T>(map: &Value, read: impl Fn(&Value) -> Option<T>) -> Option<Arc<[(u32, T)]>> {
    if map.is_null() {
        return Some(Arc::new([]));
    }
    let present = map.as_object()?.iter().filter(|(_, value)| !value.is_null());
    present.map(|(key, value)| Some((key.parse().ok()?, read(value)?))).collect()
}
