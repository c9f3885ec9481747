//! A client's positions in the logs of the workload `kafka`, and that workload's maps. In messages, a key is a string.

use super::workload::{Op, Response, integer, items};
use netsplit_base::encode::when;
use netsplit_base::{encode_fields, key_names};
use netsplit_json::{Value, json};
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
    /// The request to send in place of the randomly drawn one, so that the client acts as a Kafka consumer. It first commits the
    /// offsets that it has polled, and a poll continues from its positions. Otherwise the drawn request stays.
    pub fn next(&self, drawn: Op) -> Op {
        if !self.uncommitted.is_empty() {
            return Op::Commit(self.uncommitted[..].into());
        }
        if matches!(drawn, Op::Poll { .. }) && !self.positions.is_empty() {
            return Op::Poll { from: self.positions[..].into(), is_final: false };
        }
        drawn
    }

    /// The next of the polls that read every log at the end of a run. It continues the unfinished keys and adds new ones from
    /// `keys`, which must ascend. `None` once all keys have had an empty poll. Unused if the policy repeats final polls.
    pub fn final_poll(&self, keys: impl Iterator<Item = u32>) -> Option<Op> {
        // Final polls read every log from its start, so the positions of ordinary polls do not count.
        let begun: &[(u32, i64)] = if self.last_final_key.is_some() { &self.positions } else { &[] };
        let fresh = keys.filter(|key| Some(*key) > self.last_final_key).map(|key| (key, 0));
        let from: Offsets = begun.iter().copied().chain(fresh).take(FINAL_KEYS_MAX).collect();
        if from.is_empty() {
            return None;
        }
        Some(Op::Poll { from, is_final: true })
    }

    /// Updates the consumer for a request that its client sends. A poll or a listing of committed offsets replaces the assigned
    /// keys, and a commit leaves nothing to commit. The keys of sends and final polls determine which final polls are still due.
    pub fn on_request(&mut self, op: &Op) {
        match op {
            Op::Send { key, .. } => self.remember_sent_key(*key),
            Op::Poll { from, is_final } => {
                self.positions = from.to_vec();
                if *is_final && let Some((key, _)) = from.last() {
                    self.last_final_key = self.last_final_key.max(Some(*key));
                }
            }
            Op::Commit(_) => self.uncommitted.clear(),
            Op::ListCommitted(keys) => self.positions = keys.iter().map(|key| (*key, self.next_offset(*key))).collect(),
            _ => {}
        }
    }

    /// Records a key that the final polls must read. They read all numbered keys up to the highest, so only named keys are
    /// listed.
    fn remember_sent_key(&mut self, key: u32) {
        if self.named_keys.contains(&key) {
            return;
        }
        if key_names::name_of(key).is_some() {
            self.named_keys.push(key);
        } else {
            self.last_sent_key = self.last_sent_key.max(Some(key));
        }
    }

    /// The offset from which to poll a key. A newly assigned key starts at 0.
    fn next_offset(&self, key: u32) -> i64 {
        find(&self.positions, key).copied().unwrap_or(0)
    }

    /// Moves each position past the messages that a poll has returned, and keeps their last offsets for the next commit.
    pub fn on_response(&mut self, op: &Op, response: &Response) {
        let (Op::Poll { is_final, .. }, Response::Batches(batches)) = (op, response) else { return };
        self.uncommitted.clear();
        for (key, next) in &mut self.positions {
            let Some(batch) = find(batches, *key) else { continue };
            let Some(last) = batch.iter().map(|(offset, _)| *offset).max() else { continue };
            if last >= *next {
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
    Value::Object(entries.iter().map(|(key, value)| (key_text(*key), json!(value))).collect())
}

pub fn offsets(map: &Value, asked: &[u32]) -> Option<Offsets> {
    entries(map, asked, Value::as_i64)
}

/// Reads the messages in the reply to a poll of the positions `from`; `None` if they are malformed.
pub fn batches(map: &Value, from: &[(u32, i64)]) -> Option<Batches> {
    let asked = Vec::from_iter(from.iter().map(|(key, _)| *key));
    entries(map, &asked, |pairs| items(pairs, offset_and_message))
}

fn offset_and_message(pair: &Value) -> Option<(i64, i64)> {
    let [first, second] = &pair.as_array()?[..] else { return None };
    Some((offset(first)?, integer(second)?))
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
        match parse_key(text, asked) {
            Some(key) => entries.push((key, read(value)?)),
            None if has_names => {}
            None => return None,
        }
    }
    Some(entries.into())
}

/// A key in a reply: any number, or the name of a key that the request asked for.
fn parse_key(text: &str, asked: &[u32]) -> Option<u32> {
    match text.parse() {
        Ok(number) => Some(number),
        Err(_) => key_names::key_of(text).filter(|key| asked.contains(key)),
    }
}
