//! The right answers of a single server.

use netsplit_json::{Value, json};
use std::collections::BTreeMap;

#[derive(Default)]
pub(super) struct Store {
    /// By key, all values that were written, appended or sent.
    lists: BTreeMap<String, Vec<Value>>,
    has_appends: bool,
    holder: Option<Value>,
    requests: u64,
}

pub(super) fn error(code: u32) -> Value {
    json!({"type": "error", "code": code})
}

impl Store {
    /// The fields of the reply to a message.
    pub(super) fn answer(&mut self, message: &Value) -> Value {
        let (body, client) = (&message["body"], &message["src"]);
        self.requests += 1;
        match body["type"].as_str().unwrap() {
            "echo" => json!({"echo": body["echo"]}),
            "generate" => json!({"id": [message["dest"], self.requests]}),
            "read" => json!({"value": self.list(&body["key"]).last()}),
            "cas" if self.list(&body["key"]).last() != Some(&body["from"]) => error(22),
            "write" | "cas" | "send" => {
                let list = self.list(&body["key"]);
                list.extend(["value", "to", "msg"].iter().find_map(|name| body.get(name)).cloned());
                json!({"offset": list.len() - 1})
            }
            "poll" => {
                json!({"msgs": Value::Object(body["offsets"].as_object().unwrap().iter().map(|it| self.batch(it)).collect())})
            }
            "txn" => json!({"txn": Value::from_iter(body["txn"].as_array().unwrap().iter().map(|step| self.step(step)))}),
            "acquire" if self.holder.get_or_insert(client.clone()) != client => error(11),
            "acquire" => json!({"token": self.requests}),
            "release" => json!({"was": self.holder.take_if(|holder| holder == client)}),
            _ => json!({"offsets": {}}),
        }
    }

    fn list(&mut self, key: &Value) -> &mut Vec<Value> {
        self.lists.entry(key.as_str().map_or_else(|| key.to_string(), str::to_owned)).or_default()
    }

    fn batch(&self, (key, from): (&String, &Value)) -> (String, Value) {
        let pairs = self.lists.get(key).into_iter().flatten().enumerate().skip(from.as_u64().unwrap() as usize);
        (key.clone(), json!(Vec::from_iter(pairs)))
    }

    fn step(&mut self, step: &Value) -> Value {
        self.has_appends |= step[0] == "append";
        let (has_appends, list) = (self.has_appends, self.list(&step[1]));
        if step[0] == "r" {
            return json!(["r", step[1], if has_appends { json!(list) } else { json!(list.last()) }]);
        }
        list.push(step[2].clone());
        step.clone()
    }
}
