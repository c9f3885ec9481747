//! The designs that people submit. Whether one is right depends on the workload and the faults. None has a disk.

use super::store::{Store, error};
use Design::*;
use netsplit_base::time::SECOND;
use netsplit_json::{Value, json};
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Design {
    // Sets and counters.
    Gossips,
    SendsOnce,
    SendsAllWithEachUpdate,
    RetriesForASecond,
    TrustsSeqKv,
    WritesBeforeReadingSeqKv,
    // The other workloads.
    Alone,
    AsksFirstNode,
    AsksLinKv,
    CopiesWrites,
    CopiesEachStep,
    /// Like a Raft that applies writes only on its leader. The election takes a second.
    FailsOverEmpty,
    HidesTheNewestMessage,
    RepeatsFirstReply,
    DropsSomeRequests,
    UsesTheClock,
    FailsOnOneKey,
}

pub(super) struct Program {
    design: Design,
    me: String,
    peers: Vec<String>,
    store: Store,
    /// The elements or amounts that each node has accepted, in its order.
    updates: BTreeMap<String, Vec<i64>>,
    is_counter: bool,
    last_update_us: u64,
    /// The requests that wait for `seq-kv`, by the id of their call.
    calls: Vec<Value>,
    heard_us: BTreeMap<String, u64>,
    leads_since_us: Option<u64>,
    first_reply: Option<Value>,
    pub(super) output: Vec<String>,
}

impl Program {
    pub(super) fn new(design: Design, is_counter: bool) -> Program {
        let (me, peers, store, updates, calls, heard_us, output) = Default::default();
        let (last_update_us, leads_since_us, first_reply) = Default::default();
        Program {
            design,
            me,
            peers,
            store,
            updates,
            is_counter,
            last_update_us,
            calls,
            heard_us,
            leads_since_us,
            first_reply,
            output,
        }
    }

    pub(super) fn receive(&mut self, now_us: u64, line: &str) {
        let message: Value = netsplit_json::parse(line).unwrap();
        let body = &message["body"];
        match (body["type"].as_str().unwrap(), self.design) {
            ("init", _) => {
                (self.me, self.peers) = netsplit_json::decode(&json!([body["node_id"], body["node_ids"]])).unwrap();
                self.peers.retain(|peer| *peer != self.me);
                self.reply(&message, json!({}));
            }
            ("topology", _) => self.reply(&message, json!({})),
            ("heartbeat", _) => drop(self.heard_us.insert(message["src"].as_str().unwrap().to_owned(), now_us)),
            (_, Gossips | SendsOnce | SendsAllWithEachUpdate | RetriesForASecond) => self.spread(now_us, &message),
            (_, TrustsSeqKv | WritesBeforeReadingSeqKv) => self.count_in_seq_kv(&message),
            ("read", FailsOnOneKey) if body["key"] == 5 => self.reply(&message, error(13)),
            (_, AsksLinKv | FailsOnOneKey) => self.forward(message, "lin-kv"),
            (_, AsksFirstNode | HidesTheNewestMessage) if self.me != "n0" => self.forward(message, "n0"),
            (_, FailsOverEmpty) if self.leads_since_us.is_none_or(|since_us| now_us < since_us + SECOND) => {
                self.reply(&message, error(11))
            }
            (_, DropsSomeRequests) if body["msg_id"] == 20 => {}
            (_, UsesTheClock) => self.reply(&message, json!({"id": now_us / 1_000})),
            _ => self.serve(&message),
        }
    }

    pub(super) fn tick(&mut self, now_us: u64) {
        let retries = self.design == RetriesForASecond && now_us < self.last_update_us + SECOND;
        if retries || (self.design == Gossips && now_us.is_multiple_of(SECOND)) {
            self.send_all();
        } else if self.design == FailsOverEmpty {
            self.tell_peers(&json!({"type": "heartbeat"}));
            self.heard_us.retain(|_, at_us| now_us < *at_us + SECOND / 2);
            let leads = 2 * self.heard_us.len() >= self.peers.len() && self.heard_us.keys().all(|peer| *peer > self.me);
            self.leads_since_us = self.leads_since_us.or(Some(now_us)).filter(|_| leads);
        }
    }

    fn serve(&mut self, message: &Value) {
        let (body, mut answer) = (&message["body"], self.store.answer(message));
        match self.design {
            _ if body["msg_id"].is_null() => return,
            CopiesWrites => self.tell_peers(&Value::Object(
                body.as_object().unwrap().clone().into_iter().filter(|it| it.0 != "msg_id").collect(),
            )),
            CopiesEachStep => {
                let writes = body["txn"].as_array().unwrap().iter().filter(|step| step[0] != "r");
                writes.for_each(|step| self.tell_peers(&json!({"type": "txn", "txn": [step]})));
            }
            HidesTheNewestMessage => {
                answer["msgs"].as_object_mut().into_iter().flatten().for_each(|(_, it)| drop(it.as_array_mut().unwrap().pop()));
            }
            RepeatsFirstReply => answer = self.first_reply.get_or_insert(answer).clone(),
            _ => {}
        }
        self.reply(message, answer);
    }

    fn spread(&mut self, now_us: u64, message: &Value) {
        let (body, from) = (&message["body"], message["src"].as_str().unwrap().to_owned());
        match body["type"].as_str().unwrap() {
            "all" => drop(self.updates.insert(from, netsplit_json::decode(&body["values"]).unwrap())),
            "one" => self.updates.entry(from).or_default().extend(body["value"].as_i64()),
            "read" => {
                let values = Vec::from_iter(self.updates.values().flatten().copied());
                let value = if self.is_counter { json!(values.iter().sum::<i64>()) } else { json!(values) };
                self.reply(message, json!({"messages": value, "value": value}));
            }
            _ => {
                let value = ["message", "element", "delta"].iter().find_map(|name| body[name].as_i64());
                self.updates.entry(self.me.clone()).or_default().extend(value);
                self.last_update_us = now_us;
                match self.design {
                    SendsOnce => self.tell_peers(&json!({"type": "one", "value": value})),
                    SendsAllWithEachUpdate => self.send_all(),
                    _ => {}
                }
                self.reply(message, json!({}));
            }
        }
    }

    fn send_all(&mut self) {
        self.tell_peers(&json!({"type": "all", "values": self.updates.get(&self.me).cloned().unwrap_or_default()}));
    }

    /// Adds with a read and a `cas`, and tries again if that fails.
    fn count_in_seq_kv(&mut self, message: &Value) {
        let body = &message["body"];
        let Some(id) = body["in_reply_to"].as_u64() else {
            if message["src"] != "seq-kv" {
                self.calls.push(message.clone());
                self.read_sum(self.calls.len() as u64 - 1);
            }
            return;
        };
        let (request, sum) = (self.calls[id as usize].clone(), body["value"].as_i64().unwrap_or(0));
        match request["body"]["delta"].as_i64() {
            _ if body["code"] == 22 => self.read_sum(id),
            Some(delta) if body["type"] != "cas_ok" => {
                let to = sum + delta;
                self.send(
                    "seq-kv",
                    &json!({"type": "cas", "key": "sum", "from": sum, "to": to, "create_if_not_exists": true, "msg_id": id}),
                );
            }
            _ => self.reply(&request, json!({"value": sum})),
        }
    }

    fn read_sum(&mut self, id: u64) {
        if self.design == WritesBeforeReadingSeqKv {
            self.send("seq-kv", &json!({"type": "write", "key": self.me, "value": id}));
        }
        self.send("seq-kv", &json!({"type": "read", "key": "sum", "msg_id": id}));
    }

    /// The receiver replies to the client itself.
    fn forward(&mut self, mut message: Value, dest: &str) {
        message["dest"] = dest.into();
        self.output.push(message.to_string());
    }

    fn reply(&mut self, request: &Value, mut body: Value) {
        if body["type"].is_null() {
            body["type"] = format!("{}_ok", request["body"]["type"].as_str().unwrap()).into();
        }
        body["in_reply_to"] = request["body"]["msg_id"].clone();
        self.send(request["src"].as_str().unwrap(), &body);
    }

    fn tell_peers(&mut self, body: &Value) {
        self.peers.clone().iter().for_each(|peer| self.send(peer, body));
    }

    fn send(&mut self, dest: &str, body: &Value) {
        self.output.push(format!(r#"{{"src":"{}","dest":"{dest}","body":{body}}}"#, self.me));
    }
}
