//! Lets a node speak the lab's inputs and answers. A test and a wasm file share this code, so they give the same answers.
//!
//! So a user's node has one run in a test and in the page. A test's invariants only judge, and change no event and no link.

use crate::answer::Answer;
use crate::context::{Context, json};
use crate::from_test::{config_in, read};
use crate::given::Given;
use crate::{Command, Input, Node, NodeId, Op, Workload, body};
use serde::Deserialize;
use serde::de::IgnoredAny;

/// The version of the inputs and answers.
const VERSION: u32 = 1;
/// The sender of a test's commands.
const TEST: &str = "c0";
/// The beginning of the input that asks for a description.
const DESCRIBE: &str = r#"{"describe""#;

/// A [`Runner`] of any node.
pub trait Answers {
    /// Handles one input of a run, which is JSON.
    fn step(&mut self, input: &str) -> Answer;

    /// The answer to the input `describe`.
    fn description(&self) -> String;

    /// Handles any input. Both texts are JSON.
    fn answer(&mut self, input: &str) -> String {
        if input.starts_with(DESCRIBE) { self.description() } else { self.step(input).json() }
    }
}

/// One server, from a start to a crash.
pub struct Runner<N: Node> {
    started: Option<(N, Context<N>)>,
    /// The fields that the lab has.
    shown: String,
}

#[derive(Deserialize)]
struct First<Record> {
    start: Start<Record>,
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
        Runner { started: None, shown: json(&(), "Nothing") }
    }
}

impl<N: Node> Answers for Runner<N> {
    fn step(&mut self, input: &str) -> Answer {
        let given = Given::read(input).expect("an input begins with the clocks");
        if self.started.is_none() {
            self.start(&given, input)
        } else {
            self.handle(&given)
        }
        self.effects()
    }

    fn description(&self) -> String {
        format!(r#"{{"version":{VERSION},"workload":"{}","servers":{},"raft":{}}}"#, N::Request::NAME, N::SERVERS, N::IS_RAFT)
    }
}

impl<N: Node> Runner<N> {
    fn start(&mut self, given: &Given<'_>, text: &str) {
        let start = match serde_json::from_str::<First<N::Record>>(text) {
            Ok(first) => first.start,
            Err(why) => panic!("A record cannot be read back from its JSON: {why}"),
        };
        let mut cx = Context::new(start.id, start.ids.len() as u16, start.neighbors, start.seed);
        cx.config = start.config.and_then(|_| config_in(text));
        (cx.now_us, cx.wall_us) = (given.now_us, given.wall_us);
        if N::IS_RAFT {
            cx.show_log(1, [(); 0]);
        }
        self.started = Some((N::start(start.disk, &mut cx), cx));
    }

    fn handle(&mut self, given: &Given<'_>) {
        let (node, cx) = self.started.as_mut().expect("the first input is a start");
        (cx.now_us, cx.wall_us) = (given.now_us, given.wall_us);
        let input = match given.member {
            r#""wake":true"# => cx.take_timer().map(Input::Timer),
            r#""persisted":true"# => Some(Input::Persisted(cx.end_write(true))),
            r#""persisted":false"# => Some(Input::WriteFailed(cx.end_write(false))),
            _ => {
                let (src, body) = given.message().expect("any other input is a message");
                if src == TEST {
                    return node.command(op_of(0, body), Command::in_body(body), cx);
                }
                Some(message(src, body))
            }
        };
        if let Some(input) = input {
            node.handle(input, cx);
        }
    }

    /// The answer to the input that was just handled.
    fn effects(&mut self) -> Answer {
        let (node, cx) = self.started.as_mut().expect("the first input is a start");
        let mut answer = std::mem::take(&mut cx.effects);
        let shown = json(&node.show(), "The result of `show`");
        if shown != self.shown {
            assert!(shown.starts_with('{'), "`show` must return a struct or a map, and not {shown}");
            self.shown.clone_from(&shown);
            answer.shown = Some(shown);
        }
        answer.wake_us = cx.wake_us();
        answer.measure();
        answer
    }
}

/// The input for a message of a server or a client.
fn message<N: Node>(src: &str, body: &str) -> Input<N> {
    if let Some(from) = NodeId::parse(src) {
        let variant = body::to_variant(body).expect("a node has made this body");
        return Input::Message { from, message: read(&variant, "The message") };
    }
    let client = src.strip_prefix('c').and_then(|number| number.parse().ok()).expect("only servers and clients send to a node");
    Input::Request { op: op_of(client, body), request: read(body, "The message") }
}

fn op_of(client: u16, body: &str) -> Op {
    Op { client, number: read::<Numbered>(body, "The message").msg_id }
}
