//! Maelstrom's services: three key-value stores and a timestamp oracle. Each is one node, which saves a change before it replies.

use super::design::ServiceKind;
use super::message::{Message, Record};
use super::node::Node;
use super::notes;
use super::server::saved;
use super::workload::code;
use crate::base::random::{Purpose, Sequence};
use crate::base::{NodeId, Note, WriteId, encode_fields};
use crate::node::{Effects, Input};
use serde_json::{Value, json};

/// The number of recent states that a stale request may see.
const STATES_KEPT: usize = 32;
/// The number of replicas that `lww-kv` imitates.
const REPLICAS: u64 = 3;
/// The greatest size of a service's data as JSON, bytes.
const DATA_BYTES_MAX: usize = 64 * 1024;

/// An error's code and text.
type Error = (i64, &'static str);

/// A service. A state is a JSON object, whose names are the keys as JSON.
#[derive(Clone, Debug)]
pub struct Service {
    kind: ServiceKind,
    seed: u64,
    requests: u64,
    /// The recent states, newest first; never empty.
    states: Vec<Record>,
    /// For each sender, or each replica of `lww-kv`, the index of the newest state that it has seen.
    lags: Vec<usize>,
    /// The write that replies wait for.
    last_write: Option<WriteId>,
}

encode_fields!(Service { requests, states, lags; skip kind, seed, last_write });

impl Service {
    pub(crate) fn new(kind: ServiceKind, seed: u64) -> Service {
        Service { kind, seed, requests: 0, states: vec![Record("{}".into())], lags: Vec::new(), last_write: None }
    }

    /// The keys as JSON, with their newest values.
    pub(crate) fn entries(&self) -> impl Iterator<Item = (String, Value)> + use<> {
        self.state(0).as_object_mut().map(std::mem::take).unwrap_or_default().into_iter()
    }

    pub(crate) fn handle(&mut self, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Started { disk } => self.states[0] = saved(&disk).unwrap_or(&self.states[0]).clone(),
            Input::Message { from, message } => self.on_request(from, &message, out),
            Input::WriteFailed(_) => out.exit(Note::new(&notes::SERVICE_STOPS, [])),
            _ => {}
        }
    }

    fn on_request(&mut self, from: NodeId, message: &Message, out: &mut Effects<Node>) {
        let (name, request) = (message.type_name(), message.body());
        let mut reply = json!({ "type": format!("{name}_ok") });
        let result = match (self.kind == ServiceKind::LinTso, name) {
            (true, "ts") => self.next_timestamp(out).map(|ts| reply["ts"] = ts.into()),
            (true, _) => Err((code::UNSUPPORTED, "this service takes only ts")),
            (false, "read") => self.read(from, &request).map(|value| reply["value"] = value),
            (false, "write") => field(&request, "value").and_then(|value| self.write(from, &request, value, out)),
            (false, "cas") => self.compare_and_set(from, &request, out),
            (false, _) => Err((code::UNSUPPORTED, "this service takes read, write and cas")),
        };
        if let Err((code, text)) = result {
            reply = json!({ "type": "error", "code": code, "text": text });
        }
        self.requests += 1;
        if let Some(msg_id) = request.get("msg_id") {
            reply["in_reply_to"] = msg_id.clone();
            out.send_after(from, Message::new(&reply), self.last_write);
        }
    }

    fn next_timestamp(&mut self, out: &mut Effects<Node>) -> Result<u64, Error> {
        let ts = self.state(0)["ts"].as_u64().map_or(0, |last| last + 1);
        self.store("ts", ts.into(), out).map(|()| ts)
    }

    fn read(&mut self, from: NodeId, request: &Value) -> Result<Value, Error> {
        let lag = if self.kind == ServiceKind::LinKv { 0 } else { self.draws(0).range(0, *self.lag(from) as u64) as usize };
        *self.lag(from) = lag;
        self.state(lag).get(key(request)?).cloned().ok_or((code::NO_SUCH_KEY, "the key does not exist"))
    }

    fn write(&mut self, from: NodeId, request: &Value, value: &Value, out: &mut Effects<Node>) -> Result<(), Error> {
        self.store(&key(request)?, value.clone(), out)?;
        *self.lag(from) = 0;
        Ok(())
    }

    /// Only `lww-kv` may compare with a stale value, and so overwrite a newer one.
    fn compare_and_set(&mut self, from: NodeId, request: &Value, out: &mut Effects<Node>) -> Result<(), Error> {
        let (expected, new) = (field(request, "from")?, field(request, "to")?);
        if self.kind != ServiceKind::LwwKv {
            *self.lag(from) = 0;
        }
        match self.read(from, request) {
            Ok(value) if value == *expected => self.write(from, request, new, out),
            Ok(_) => Err((code::PRECONDITION, "the key has another value")),
            Err((code::NO_SUCH_KEY, _)) if request["create_if_not_exists"] == true => self.write(from, request, new, out),
            Err(error) => Err(error),
        }
    }

    fn store(&mut self, key: &str, value: Value, out: &mut Effects<Node>) -> Result<(), Error> {
        let mut state = self.state(0);
        state[key] = value;
        let record = Record(state.to_string().into());
        if record.0.len() > DATA_BYTES_MAX {
            return Err((code::UNAVAILABLE, "a service holds at most 64 KB"));
        }
        self.last_write = Some(out.persist(record.clone()));
        self.states.insert(0, record);
        self.states.truncate(STATES_KEPT);
        self.lags.iter_mut().for_each(|lag| *lag = (*lag + 1).min(STATES_KEPT - 1));
        Ok(())
    }

    fn state(&self, lag: usize) -> Value {
        serde_json::from_str(&self.states[lag].0).unwrap_or_default()
    }

    /// The lag of the sender, or of the replica that handles the current request.
    fn lag(&mut self, from: NodeId) -> &mut usize {
        let at = if self.kind == ServiceKind::LwwKv { self.draws(1).range(0, REPLICAS - 1) as usize } else { from.index() };
        self.lags.resize(self.lags.len().max(at + 1), self.states.len() - 1);
        &mut self.lags[at]
    }

    /// One of the current request's two sequences of draws.
    fn draws(&self, which: u64) -> Sequence {
        Sequence::new(self.seed, Purpose::Answer, 2 * self.requests + which)
    }
}

fn field<'a>(request: &'a Value, name: &str) -> Result<&'a Value, Error> {
    request.get(name).ok_or((code::MALFORMED, "expected read {key}, write {key, value} or cas {key, from, to}"))
}

fn key(request: &Value) -> Result<String, Error> {
    field(request, "key").map(Value::to_string)
}
