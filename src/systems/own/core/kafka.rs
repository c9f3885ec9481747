//! A client's positions in the logs of the workload `kafka`, and that workload's maps. In messages, a key is a string.

use super::workload::{Op, Response, integer, items};
use crate::base::encode::when;
use crate::base::{encode_fields, key_names};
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
    /// The highest numbered key that it has sent a message to.
    pub last_sent_key: Option<u32>,
    /// The named keys that it has sent a message to.
    pub named_keys: Vec<u32>,
}

encode_fields!(Consumer {
    positions, uncommitted, last_final_key, last_sent_key,
    named_keys => when(!named_keys.is_empty(), named_keys)
});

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
            Op::Send { key, .. } if self.named_keys.contains(key) => {}
            Op::Send { key, .. } if key_names::name_of(*key).is_some() => self.named_keys.push(*key),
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

/// A key's name, or else its digits.
pub fn key_text(key: u32) -> String {
    key_names::name_of(key).unwrap_or_else(|| key.to_string())
}

pub fn json<T: serde::Serialize>(entries: &[(u32, T)]) -> Value {
    entries.iter().map(|(key, value)| (key_text(*key), json!(value))).collect()
}

pub fn offsets(map: &Value, asked: &[u32]) -> Option<Offsets> {
    entries(map, asked, Value::as_i64)
}

pub fn batches(map: &Value, from: &[(u32, i64)]) -> Option<Batches> {
    let pair = |pair: &Value| match &pair.as_array()?[..] {
        [offset, message] => Some((self::offset(offset)?, integer(message)?)),
        _ => None,
    };
    let asked = Vec::from_iter(from.iter().map(|(key, _)| *key));
    entries(map, &asked, |pairs| items(pairs, pair))
}

/// An offset may be as large as a time in nanoseconds.
pub fn offset(value: &Value) -> Option<i64> {
    value.as_i64().filter(|offset| *offset >= 0)
}

/// The entries of a map. Go writes an empty map or list as `null`. A reply to a request with names may hold other names,
/// which are left out.
fn entries<T>(map: &Value, asked: &[u32], read: impl Fn(&Value) -> Option<T>) -> Option<Arc<[(u32, T)]>> {
    if map.is_null() {
        return Some(Arc::new([]));
    }
    let has_names = asked.iter().any(|key| key_names::name_of(*key).is_some());
    let mut entries = Vec::new();
    for (text, value) in map.as_object()?.iter().filter(|(_, value)| !value.is_null()) {
        match text.parse::<u32>().ok().or_else(|| key_names::key_of(text).filter(|key| asked.contains(key))) {
            Some(key) => entries.push((key, read(value)?)),
            None if has_names => {}
            None => return None,
        }
    }
    Some(entries.into())
}
