//! The steps of a transaction, in requests and replies.

use super::workload::{integer, items, key_json};
use netsplit_base::encode_fields;
use netsplit_json::{Value, json};
use std::sync::Arc;

/// A step on a key. The reads of a request have no values yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TxnStep {
    Read(u32, Option<i64>),
    ReadList(u32, Option<Arc<[i64]>>),
    Write(u32, i64),
    Append(u32, i64),
}

encode_fields!(enum TxnStep { 0 => Read(key, value), 1 => ReadList(key, list), 2 => Write(key, value), 3 => Append(key, value) });

impl TxnStep {
    pub fn key(&self) -> u32 {
        let (TxnStep::Read(key, _) | TxnStep::ReadList(key, _) | TxnStep::Write(key, _) | TxnStep::Append(key, _)) = self;
        *key
    }

    /// A step of a request on a list or a register. Without a value, it reads.
    pub fn new(is_list: bool, key: u32, value: Option<i64>) -> TxnStep {
        match (is_list, value) {
            (false, None) => TxnStep::Read(key, None),
            (true, None) => TxnStep::ReadList(key, None),
            (false, Some(value)) => TxnStep::Write(key, value),
            (true, Some(value)) => TxnStep::Append(key, value),
        }
    }

    pub fn is_read(&self) -> bool {
        matches!(self, TxnStep::Read(..) | TxnStep::ReadList(..))
    }

    fn json(&self) -> Value {
        match self {
            TxnStep::Read(key, value) => json!(["r", key_json(*key), value]),
            TxnStep::ReadList(key, list) => json!(["r", key_json(*key), list.as_deref()]),
            TxnStep::Write(key, value) => json!(["w", key_json(*key), value]),
            TxnStep::Append(key, value) => json!(["append", key_json(*key), value]),
        }
    }

    fn completed(&self, reply: &Value) -> Option<TxnStep> {
        let step = match (self, &reply[2]) {
            (_, Value::Null) => self.clone(),
            (TxnStep::Read(key, _), value) => TxnStep::Read(*key, Some(integer(value)?)),
            (TxnStep::ReadList(key, _), list) => TxnStep::ReadList(*key, Some(items(list, integer)?.into())),
            _ => self.clone(),
        };
        (step.json() == *reply).then_some(step)
    }
}

pub fn json(steps: &[TxnStep]) -> Value {
    steps.iter().map(TxnStep::json).collect()
}

/// The steps of a reply, if it repeats those of the request and changes only the values of reads.
pub fn completed(request: &[TxnStep], reply: &Value) -> Option<Arc<[TxnStep]>> {
    let replies = reply.as_array().filter(|replies| replies.len() == request.len())?;
    request.iter().zip(replies).map(|(step, reply)| step.completed(reply)).collect()
}
