//! Lets a node speak the lab's inputs and answers. A test and a wasm file share this code, so they give the same answers.
//!
//! So a user's node has one run in a test and in the page. A test's invariants only judge, and change no event and no link.

use crate::answer::Answer;
use crate::context::Context;
use crate::from_test::{config_in, read};
use crate::given::{Address, Given};
use crate::{Command, Input, Node, NodeId, Op, Workload, body};
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};
use std::any::Any;

/// The version of the inputs and answers.
const VERSION: u32 = 1;
/// The beginning of the input that asks for a description.
const DESCRIBE: &str = r#"{"describe""#;

/// A [`Runner`] of any node.
pub trait Answers {
    /// Handles one input of a run. `value` may be the sender's clone of a message. The caller may take parts out of the answer.
    fn step(&mut self, given: &Given<'_>, value: Option<Box<dyn Any>>) -> &mut Answer;

    /// The answer to the input `describe`.
    fn description(&self) -> String;

    /// Handles any input. Both texts are JSON.
    fn answer(&mut self, input: &str) -> String {
        if input.starts_with(DESCRIBE) {
            return self.description();
        }
        self.step(&Given::read(input).expect("an input has the clocks, and comes from a server or a client"), None).json()
    }
}

/// One server, from a start to a crash.
pub struct Runner<N: Node> {
    started: Option<(N, Context<N>)>,
    is_lean: bool,
    /// The JSON of the fields that the lab has.
    shown: Vec<u8>,
    /// Room for the JSON of the present fields, which most inputs leave as they are.
    fields: Vec<u8>,
}

#[derive(Deserialize)]
struct Start<Record> {
    id: NodeId,
    ids: Vec<NodeId>,
    neighbors: Vec<NodeId>,
    seed: u64,
    config: Option<IgnoredAny>,
    disk: Vec<Record>,
}

#[derive(Deserialize)]
struct Numbered {
    msg_id: u64,
}

impl<N: Node> Default for Runner<N> {
    fn default() -> Self {
        Runner { started: None, is_lean: false, shown: b"null".to_vec(), fields: Vec::new() }
    }
}

impl<N: Node> Answers for Runner<N> {
    fn step(&mut self, given: &Given<'_>, value: Option<Box<dyn Any>>) -> &mut Answer {
        if self.started.is_none() {
            self.start(given)
        } else {
            self.handle(given, value)
        }
        self.effects()
    }

    fn description(&self) -> String {
        format!(r#"{{"version":{VERSION},"workload":"{}","servers":{},"raft":{}}}"#, N::Request::NAME, N::SERVERS, N::IS_RAFT)
    }
}

impl<N: Node> Runner<N> {
    /// A server of a lean run, which sends clones of its messages along if the node can make them.
    pub fn lean() -> Runner<N> {
        Runner { is_lean: true, ..Runner::default() }
    }

    fn start(&mut self, given: &Given<'_>) {
        let text = given.text.strip_prefix(r#""start":"#).expect("the first input is a start");
        let start = match serde_json::from_str::<Start<N::Record>>(text) {
            Ok(start) => start,
            Err(why) => panic!("A record cannot be read back from its JSON: {why}"),
        };
        let mut cx = Context::new(start.id, start.ids.len() as u16, start.neighbors, start.seed);
        cx.is_lean = self.is_lean;
        cx.config = start.config.and_then(|_| config_in(text));
        (cx.now_us, cx.wall_us) = (given.now_us, given.wall_us);
        if N::IS_RAFT {
            cx.show_log(1, [(); 0]);
        }
        self.started = Some((N::start(start.disk, &mut cx), cx));
    }

    fn handle(&mut self, given: &Given<'_>, value: Option<Box<dyn Any>>) {
        let (node, cx) = self.started.as_mut().expect("the first input is a start");
        (cx.now_us, cx.wall_us) = (given.now_us, given.wall_us);
        cx.effects.clear();
        let input = match (given.ends, given.text) {
            (Some((Address::Server(from), _)), body) => {
                Some(Input::Message { from: NodeId(from), message: message_in(body, value) })
            }
            (Some((Address::Client(0), _)), body) => return node.command(op_of(0, body), Command::in_body(body), cx),
            (Some((Address::Client(client), _)), body) => {
                Some(Input::Request { op: op_of(client, body), request: read(body, "The message") })
            }
            (None, r#""wake":true"#) => cx.take_timer().map(Input::Timer),
            (None, r#""persisted":true"#) => Some(Input::Persisted(cx.end_write(true))),
            (None, r#""persisted":false"#) => Some(Input::WriteFailed(cx.end_write(false))),
            (None, member) => panic!("The lab has given an unknown input: {member}"),
        };
        if let Some(input) = input {
            node.handle(input, cx);
        }
    }

    /// The answer to the input that was just handled.
    fn effects(&mut self) -> &mut Answer {
        let (node, cx) = self.started.as_mut().expect("the first input is a start");
        self.fields.clear();
        if let Err(why) = serde_json::to_writer(&mut self.fields, &node.show()) {
            panic!("The result of `show` cannot be written as JSON: {why}");
        }
        if self.fields != self.shown {
            let shown = String::from_utf8(self.fields.clone()).expect("JSON is UTF-8");
            assert!(shown.starts_with('{'), "`show` must return a struct or a map, and not {shown}");
            std::mem::swap(&mut self.shown, &mut self.fields);
            cx.effects.shown = Some(shown);
        }
        cx.effects.wake_us = cx.wake_us();
        cx.effects.measure();
        &mut cx.effects
    }
}

/// The message of a server.
fn message_in<Message: DeserializeOwned + 'static>(body: &str, value: Option<Box<dyn Any>>) -> Message {
    match value {
        Some(value) => *value.downcast().expect("all servers run one node"),
        None => read(&body::to_variant(body).expect("a node has made this body"), "The message"),
    }
}

fn op_of(client: u16, body: &str) -> Op {
    Op { client, number: read::<Numbered>(body, "The message").msg_id }
}
