//! The clients' requests and the replies that they expect, in Maelstrom's format.

use super::command::Command;
use super::kafka::{self, Batches, Offsets};
use super::message::Message;
use super::raw::{Members, push_number};
use super::table::canonical;
use super::txn::{self, TxnStep};
use netsplit_base::{Encode, Encoder, NodeId, encode_fields, key_names, sorted};
use netsplit_json::SAFE_INTEGER_MAX;
use netsplit_json::{Value, json};
use netsplit_node::{Class, Outcome};
use std::rc::Rc;
use std::sync::Arc;

/// Room for the body of a usual request.
const REQUEST_BYTES: usize = 64;

/// The error codes that promise that a request had no effect.
pub(crate) mod code {
    pub(crate) const UNSUPPORTED: i64 = 10;
    pub(crate) const UNAVAILABLE: i64 = 11;
    pub(crate) const NO_SUCH_KEY: i64 = 20;
    pub(crate) const PRECONDITION: i64 = 22;
    /// The others mean "no such node", "malformed", "aborted", "key exists" and "conflict".
    pub(super) const DEFINITE: [i64; 9] = [UNSUPPORTED, UNAVAILABLE, NO_SUCH_KEY, PRECONDITION, 1, 12, 14, 21, 30];
}

/// An operation of any workload.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Op {
    Echo(i64),
    Generate,
    Broadcast(i64),
    ReadMessages,
    Insert(i64),
    ReadSet,
    Add(i64),
    ReadCounter,
    Read {
        key: u32,
    },
    Write {
        key: u32,
        value: i64,
    },
    Cas {
        key: u32,
        from: i64,
        to: i64,
    },
    Acquire,
    Release,
    /// No operation, but the order to send the request with this id again.
    Retry(u64),
    EchoText(i64),
    Send {
        key: u32,
        message: i64,
    },
    Poll {
        from: Offsets,
        is_final: bool,
    },
    Commit(Offsets),
    ListCommitted(Arc<[u32]>),
    Txn(Arc<[TxnStep]>),
    /// It goes straight to a server, and is in no history.
    Command(Command),
    /// The action that ends an open-ended run. No server sees it.
    Finish,
}

encode_fields!(enum Op {
    0 => Echo(value), 1 => Generate, 2 => Broadcast(value), 3 => ReadMessages, 4 => Insert(value), 5 => ReadSet, 6 => Add(delta),
    7 => ReadCounter, 8 => Read { key }, 9 => Write { key, value }, 10 => Cas { key, from, to }, 11 => Acquire, 12 => Release,
    13 => EchoText(value), 14 => Send { key, message }, 15 => Poll { from, is_final }, 16 => Commit(offsets), 17 => ListCommitted(keys),
    18 => Txn(steps), 19 => Command(command), 20 => Finish, 21 => Retry(msg_id),
});

/// An operation and the server to ask.
#[derive(Clone, Debug)]
pub struct Request {
    pub(crate) op: Op,
    /// `None` stands for the client's own server.
    pub(crate) target: Option<NodeId>,
    pub(crate) probe: Option<Probe>,
}

encode_fields!(Request { op, target; skip probe });

/// The place of a request among those with which a client ends an open-ended run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Probe {
    /// The number of the client's finished rounds. Each final read counts as a further one.
    pub(crate) round: u32,
    /// The place in the round.
    pub(crate) step: u8,
    /// The number of servers at which the round has failed after the time for recovery.
    pub(crate) misses: u16,
    /// The start of that time.
    pub(crate) since_us: u64,
}

/// The content of a reply.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Response {
    /// An acknowledgment.
    Done,
    /// The answer for a key without a value.
    Nothing,
    /// The answer to a compare-and-set that found another value.
    NotSwapped,
    /// A value, a sum, an offset or a fencing token.
    Number(i64),
    /// Distinct values in rising order.
    Set(Rc<[i64]>),
    /// An echo or an id, as JSON.
    Json(Rc<str>),
    /// The messages of a poll.
    Batches(Batches),
    /// Committed offsets.
    Offsets(Offsets),
    /// The steps of a transaction, with the values that it read.
    Txn(Arc<[TxnStep]>),
}

impl Encode for Response {
    fn encode(&self, to: &mut Encoder) {
        match self {
            Response::Done => to.u8(0),
            Response::Nothing => to.u8(1),
            Response::NotSwapped => to.u8(2),
            Response::Number(number) => to.put(&(3_u8, number)),
            Response::Set(values) => to.put(&(4_u8, &values[..])),
            Response::Json(text) => to.put(&(5_u8, text.as_bytes())),
            Response::Batches(batches) => to.put(&(6_u8, batches)),
            Response::Offsets(offsets) => to.put(&(7_u8, offsets)),
            Response::Txn(steps) => to.put(&(8_u8, steps)),
        }
    }
}

/// The reason why a client cannot read a message.
#[derive(Clone, Debug)]
pub(crate) enum Flaw {
    /// The message has no `in_reply_to`.
    NoReply,
    /// The type is neither `error` nor the request's with `_ok`.
    Type,
    /// An error's code is no whole number.
    Code,
    /// The result of this operation is absent or of another type.
    Result(Op),
}

impl Op {
    /// The `type` of its message.
    pub(crate) fn type_name(&self) -> &'static str {
        match self {
            Op::Echo(_) | Op::EchoText(_) => "echo",
            Op::Generate => "generate",
            Op::Broadcast(_) => "broadcast",
            Op::Insert(_) | Op::Add(_) => "add",
            Op::ReadMessages | Op::ReadSet | Op::ReadCounter | Op::Read { .. } => "read",
            Op::Write { .. } => "write",
            Op::Cas { .. } => "cas",
            Op::Acquire => "acquire",
            Op::Release => "release",
            Op::Retry(_) => "retry",
            Op::Send { .. } => "send",
            Op::Poll { .. } => "poll",
            Op::Commit(_) => "commit_offsets",
            Op::ListCommitted(_) => "list_committed_offsets",
            Op::Txn(_) => "txn",
            Op::Command(_) => "command",
            Op::Finish => "finish",
        }
    }

    /// Its key, or its first one.
    pub(crate) fn key(&self) -> Option<u32> {
        match self {
            Op::Read { key } | Op::Write { key, .. } | Op::Cas { key, .. } | Op::Send { key, .. } => Some(*key),
            Op::Poll { from: offsets, .. } | Op::Commit(offsets) => offsets.first().map(|(key, _)| *key),
            Op::ListCommitted(keys) => keys.first().copied(),
            Op::Txn(steps) => steps.first().map(TxnStep::key),
            _ => None,
        }
    }

    pub(crate) fn is_read(&self) -> bool {
        match self {
            Op::Txn(steps) => steps.iter().all(TxnStep::is_read),
            _ => matches!(self.type_name(), "read" | "poll"),
        }
    }

    /// The fields of its message, without `type` and `msg_id`.
    pub(crate) fn fields(&self) -> Vec<(&'static str, Value)> {
        match self {
            Op::Echo(value) => vec![("echo", json!(value))],
            Op::EchoText(value) => vec![("echo", format!("Please echo {value}").into())],
            Op::Broadcast(value) => vec![("message", json!(value))],
            Op::Insert(value) => vec![("element", json!(value))],
            Op::Add(delta) => vec![("delta", json!(delta))],
            Op::Read { key } => vec![("key", key_json(*key))],
            Op::Write { key, value } => vec![("key", key_json(*key)), ("value", json!(value))],
            Op::Cas { key, from, to } => vec![("key", key_json(*key)), ("from", json!(from)), ("to", json!(to))],
            Op::Send { key, message } => vec![("key", kafka::key_text(*key).into()), ("msg", json!(message))],
            Op::Poll { from: offsets, .. } | Op::Commit(offsets) => vec![("offsets", kafka::json(offsets))],
            Op::ListCommitted(keys) => vec![("keys", keys.iter().copied().map(kafka::key_text).collect())],
            Op::Txn(steps) => vec![("txn", txn::json(steps))],
            _ => Vec::new(),
        }
    }

    pub(super) fn message(&self, msg_id: u64) -> Message {
        let mut body = String::with_capacity(REQUEST_BYTES);
        body.extend([r#"{"type":""#, self.type_name(), "\""]);
        for (key, value) in self.fields().into_iter().chain([("msg_id", msg_id.into())]) {
            body.extend([",\"", key, "\":"]);
            match value.as_u64() {
                Some(number) => push_number(&mut body, number),
                None => body.push_str(&value.to_string()),
            }
        }
        body.push('}');
        Message::of_class(body, Class::Request)
    }

    /// The outcome that the body of a reply reports. Go leaves out the error code 0.
    pub(crate) fn outcome(&self, reply: &Message, body: &Value) -> Result<Outcome<Response>, Flaw> {
        match reply.type_name() {
            "error" => body.get("code").map_or(Some(0), integer).map(|code| self.outcome_of_error(code)).ok_or(Flaw::Code),
            name if !self.is_answered_by(name) => Err(Flaw::Type),
            _ => self.response(body, reply.text()).map(Outcome::Ok).ok_or_else(|| Flaw::Result(self.clone())),
        }
    }

    pub(super) fn is_answered_by(&self, type_name: &str) -> bool {
        type_name.strip_suffix("_ok") == Some(self.type_name())
    }

    /// Some errors describe a key's value, so they are results that the judge must see.
    fn outcome_of_error(&self, code: i64) -> Outcome<Response> {
        match (self, code) {
            (Op::Read { .. }, code::NO_SUCH_KEY) => Outcome::Ok(Response::Nothing),
            (Op::Cas { .. }, code::NO_SUCH_KEY | code::PRECONDITION) => Outcome::Ok(Response::NotSwapped),
            _ if code::DEFINITE.contains(&code) => Outcome::Fail,
            _ => Outcome::Unknown,
        }
    }

    fn response(&self, reply: &Value, text: &str) -> Option<Response> {
        let json = |name| Members::of(text)?.get(name).map(canonical).map(Response::Json);
        match self {
            Op::Echo(_) | Op::EchoText(_) => json("echo"),
            Op::Generate => json("id"),
            Op::ReadMessages => set(reply.get("messages")?),
            Op::ReadSet => set(reply.get("value")?),
            Op::Read { .. } if reply.get("value")?.is_null() => Some(Response::Nothing),
            Op::Read { .. } | Op::ReadCounter => integer(&reply["value"]).map(Response::Number),
            Op::Acquire => integer(&reply["token"]).map(Response::Number),
            Op::Send { .. } => kafka::offset(&reply["offset"]).map(Response::Number),
            Op::Poll { from, .. } => kafka::batches(reply.get("msgs")?, from).map(Response::Batches),
            Op::ListCommitted(keys) => kafka::offsets(reply.get("offsets")?, keys).map(Response::Offsets),
            Op::Txn(steps) => txn::completed(steps, &reply["txn"]).map(Response::Txn),
            _ => Some(Response::Done),
        }
    }
}

/// A key in a message: its name if it has one, otherwise its number.
pub(crate) fn key_json(key: u32) -> Value {
    key_names::name_of(key).map_or(Value::from(key), Value::String)
}

pub(super) fn integer(value: &Value) -> Option<i64> {
    value.as_i64().filter(|number| number.unsigned_abs() <= SAFE_INTEGER_MAX)
}

/// The items of a list. Go writes an empty one as `null`.
pub(super) fn items<T>(list: &Value, read: impl Fn(&Value) -> Option<T>) -> Option<Vec<T>> {
    if list.is_null() { Some(Vec::new()) } else { list.as_array()?.iter().map(read).collect() }
}

fn set(list: &Value) -> Option<Response> {
    let mut values = items(list, integer)?;
    sorted::sort_by(&mut values, Ord::cmp);
    values.dedup();
    Some(Response::Set(values.into()))
}
