//! Rust closures as programs, and plans that run them.

use netsplit_contract::program::{Engine, Program, set_engine};
use netsplit_contract::run::Run;
use netsplit_json::{Value, json};
use netsplit_sim::plan::Plan;
use netsplit_sim::trace::NoTrace;
use std::rc::Rc;

/// The only code that the engines of these tests do not accept.
pub(crate) const REFUSED: &str = "// refused";

struct Closure<F>(F);

impl<F: FnMut(&str) -> String> Program for Closure<F> {
    fn answer(&mut self, input: &str) -> String {
        self.0(input)
    }
}

impl<F: Fn() -> P, P: FnMut(&str) -> String + 'static> Engine for Closure<F> {
    fn accepts(&self, code: &str) -> bool {
        code != REFUSED
    }

    fn start(&self, _: &str) -> Box<dyn Program> {
        Box::new(Closure(self.0()))
    }

    fn version(&self) -> String {
        "closures".to_owned()
    }
}

/// Sets this thread's engine to one whose programs read and write plain text.
pub(crate) fn text_engine<P: FnMut(&str) -> String + 'static>(start: impl Fn() -> P + 'static) {
    set_engine(Some(Rc::new(Closure(start))));
}

/// Sets this thread's engine. `start` gets `{id, ids, ..}`, and returns the handler of all inputs, including the first.
pub(crate) fn engine<P: FnMut(&Value) -> Value + 'static>(start: impl Fn(&Value) -> P + 'static) {
    let start = Rc::new(start);
    text_engine(move || {
        let (start, mut handler) = (start.clone(), None);
        move |input: &str| {
            let input: Value = netsplit_json::parse(input).expect("an input is JSON");
            handler.get_or_insert_with(|| start(&input["start"]))(&input).to_string()
        }
    });
}

/// A plan without requests or faults.
pub(crate) fn plan(workload: &str, servers: u16, clients: u16) -> Plan {
    let mut plan = Plan::new("own", servers, 1);
    plan.cluster.clients = clients;
    plan.design = Some(json!({"workload": workload, "code": ""}).to_string());
    plan
}

/// Executes all events up to a time.
pub(crate) fn play(run: &mut Box<dyn Run>, until_us: u64) {
    while run.next_due_us().is_some_and(|due_us| due_us <= until_us) {
        run.step(&mut NoTrace);
    }
    run.advance_to(until_us);
}

/// The answer that replies to an input's message. A body without a type gets `TYPE_ok`.
pub(crate) fn reply(input: &Value, mut body: Value) -> Value {
    let request = &input["message"]["body"];
    if body["type"].is_null() {
        body["type"] = format!("{}_ok", request["type"].as_str().expect("a type")).into();
    }
    body["in_reply_to"] = request["msg_id"].clone();
    json!({"send": [{"dest": input["message"]["src"], "body": body}]})
}
