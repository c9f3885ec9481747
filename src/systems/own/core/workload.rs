//! The clients' requests and the replies that they expect, in Maelstrom's format.

use crate::base::json::SAFE_INTEGER_MAX;
use crate::base::{Encode, Encoder, NodeId, encode_fields, sorted};
use crate::node::Outcome;
use serde_json::{Value, json};
use std::rc::Rc;

/// The error codes that promise that a request had no effect.
pub(crate) mod code {
    pub(crate) const UNSUPPORTED: i64 = 10;
    pub(crate) const UNAVAILABLE: i64 = 11;
    pub(crate) const MALFORMED: i64 = 12;
    pub(crate) const NO_SUCH_KEY: i64 = 20;
    pub(crate) const PRECONDITION: i64 = 22;
    /// The others mean "no such node", "aborted", "key exists" and "conflict".
    pub(super) const DEFINITE: [i64; 9] = [UNSUPPORTED, UNAVAILABLE, MALFORMED, NO_SUCH_KEY, PRECONDITION, 1, 14, 21, 30];
}

/// An operation of any workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Op {
    Echo(i64),
    Generate,
    Broadcast(i64),
    ReadMessages,
    Insert(i64),
    ReadSet,
    Add(i64),
    ReadCounter,
    Read { key: u32 },
    Write { key: u32, value: i64 },
    Cas { key: u32, from: i64, to: i64 },
    Acquire,
    Release,
}

encode_fields!(enum Op {
    0 => Echo(value), 1 => Generate, 2 => Broadcast(value), 3 => ReadMessages, 4 => Insert(value), 5 => ReadSet, 6 => Add(delta),
    7 => ReadCounter, 8 => Read { key }, 9 => Write { key, value }, 10 => Cas { key, from, to }, 11 => Acquire, 12 => Release,
});

/// An operation and the server to ask.
#[derive(Clone, Copy, Debug)]
pub struct Request {
    pub(crate) op: Op,
    /// `None` stands for the client's own server.
    pub(crate) target: Option<NodeId>,
}

encode_fields!(Request { op, target });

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
    /// A value, a sum or a fencing token.
    Number(i64),
    /// Distinct values in rising order.
    Set(Rc<[i64]>),
    /// An echo or an id, as JSON.
    Json(Rc<str>),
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
        }
    }
}

/// The reason why a client cannot read a message.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Flaw {
    /// The message has no `in_reply_to`.
    NoReply,
    /// The type is neither `error` nor the request's with `_ok`.
    Type,
    /// An error has no code.
    Code,
    /// The result of this operation is absent or of another type.
    Result(Op),
}

impl Op {
    /// The `type` of its message.
    pub(crate) fn type_name(self) -> &'static str {
        match self {
            Op::Echo(_) => "echo",
            Op::Generate => "generate",
            Op::Broadcast(_) => "broadcast",
            Op::Insert(_) | Op::Add(_) => "add",
            Op::ReadMessages | Op::ReadSet | Op::ReadCounter | Op::Read { .. } => "read",
            Op::Write { .. } => "write",
            Op::Cas { .. } => "cas",
            Op::Acquire => "acquire",
            Op::Release => "release",
        }
    }

    pub(crate) fn is_read(self) -> bool {
        self.type_name() == "read"
    }

    pub(super) fn body(self, msg_id: u64) -> Value {
        let fields: &[(&str, i64)] = match self {
            Op::Echo(value) => &[("echo", value)],
            Op::Broadcast(value) => &[("message", value)],
            Op::Insert(value) => &[("element", value)],
            Op::Add(delta) => &[("delta", delta)],
            Op::Read { key } => &[("key", key.into())],
            Op::Write { key, value } => &[("key", key.into()), ("value", value)],
            Op::Cas { key, from, to } => &[("key", key.into()), ("from", from), ("to", to)],
            _ => &[],
        };
        let mut body = json!({ "type": self.type_name() });
        fields.iter().for_each(|(name, number)| body[*name] = (*number).into());
        body["msg_id"] = msg_id.into();
        body
    }

    /// The outcome that the body of a reply reports.
    pub(super) fn outcome(self, reply: &Value) -> Result<Outcome<Response>, Flaw> {
        match reply["type"].as_str().unwrap_or_default() {
            "error" => integer(&reply["code"]).map(|code| self.outcome_of_error(code)).ok_or(Flaw::Code),
            name if name.strip_suffix("_ok") != Some(self.type_name()) => Err(Flaw::Type),
            _ => self.response(reply).map(Outcome::Ok).ok_or(Flaw::Result(self)),
        }
    }

    /// Some errors describe a key's value, so they are results that the judge must see.
    fn outcome_of_error(self, code: i64) -> Outcome<Response> {
        match (self, code) {
            (Op::Read { .. }, code::NO_SUCH_KEY) => Outcome::Ok(Response::Nothing),
            (Op::Cas { .. }, code::NO_SUCH_KEY | code::PRECONDITION) => Outcome::Ok(Response::NotSwapped),
            _ if code::DEFINITE.contains(&code) => Outcome::Fail,
            _ => Outcome::Unknown,
        }
    }

    fn response(self, reply: &Value) -> Option<Response> {
        let json = |value: &Value| (!value.is_null()).then(|| Response::Json(value.to_string().into()));
        match self {
            Op::Echo(_) => json(&reply["echo"]),
            Op::Generate => json(&reply["id"]),
            Op::ReadMessages => set(&reply["messages"]),
            Op::ReadSet => set(&reply["value"]),
            Op::Read { .. } if reply.get("value")?.is_null() => Some(Response::Nothing),
            Op::Read { .. } | Op::ReadCounter => integer(&reply["value"]).map(Response::Number),
            Op::Acquire => integer(&reply["token"]).map(Response::Number),
            _ => Some(Response::Done),
        }
    }
}

fn integer(value: &Value) -> Option<i64> {
    value.as_i64().filter(|number| number.unsigned_abs() <= SAFE_INTEGER_MAX)
}

fn set(list: &Value) -> Option<Response> {
    let mut values = list.as_array()?.iter().map(integer).collect::<Option<Vec<i64>>>()?;
    sorted::sort_by(&mut values, Ord::cmp);
    values.dedup();
    Some(Response::Set(values.into()))
}
