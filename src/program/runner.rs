//! Lets a node speak the lab's inputs and answers. A test and a wasm file share this code, so they give the same answers.
//!
//! So a user's node has one run in a test and in the page. A test's invariants only judge, and change no event and no link.

use crate::context::{Context, json};
use crate::from_test::{config_in, read};
use crate::{Command, Input, Node, NodeId, Op, Workload, body};
use serde::Deserialize;
use serde::de::IgnoredAny;
use std::fmt::Write as _;

/// The version of the inputs and answers.
const VERSION: u32 = 1;
/// The sender of a test's commands.
const TEST: &str = "c0";
/// Room for the usual members that follow a list in an answer.
const OTHER_BYTES: usize = 256;

/// A [`Runner`] of any node.
pub trait Answers {
    /// Handles one input. Both texts are JSON.
    fn answer(&mut self, input: &str) -> String;
}

/// One server, from a start to a crash.
pub struct Runner<N: Node> {
    started: Option<(N, Context<N>)>,
    /// The fields that the lab has.
    shown: String,
}

#[derive(Deserialize)]
struct Given<'a, Record> {
    #[serde(default)]
    now_us: u64,
    #[serde(default)]
    wall_us: i64,
    describe: Option<bool>,
    start: Option<Start<Record>>,
    #[serde(borrow)]
    message: Option<Envelope<'a>>,
    persisted: Option<bool>,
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
struct Envelope<'a> {
    src: &'a str,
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
    fn answer(&mut self, input: &str) -> String {
        let mut given: Given<'_, N::Record> = match serde_json::from_str(input) {
            Ok(given) => given,
            Err(why) => panic!("A record cannot be read back from its JSON: {why}"),
        };
        if given.describe.is_some() {
            return description::<N>();
        }
        match given.start.take() {
            Some(start) => self.start(start, &given, input),
            None => self.handle(&given, input),
        }
        self.effects()
    }
}

impl<N: Node> Runner<N> {
    fn start(&mut self, start: Start<N::Record>, given: &Given<'_, N::Record>, text: &str) {
        let mut cx = Context::new(start.id, start.ids.len() as u16, start.neighbors, start.seed);
        cx.config = start.config.and_then(|_| config_in(text));
        (cx.now_us, cx.wall_us) = (given.now_us, given.wall_us);
        if N::IS_RAFT {
            cx.show_log(1, [(); 0]);
        }
        self.started = Some((N::start(start.disk, &mut cx), cx));
    }

    fn handle(&mut self, given: &Given<'_, N::Record>, text: &str) {
        let (node, cx) = self.started.as_mut().expect("the first input is a start");
        (cx.now_us, cx.wall_us) = (given.now_us, given.wall_us);
        let input = match (&given.message, given.persisted) {
            (Some(envelope), _) if envelope.src == TEST => {
                let body = body_in(text);
                return node.command(op_of(0, body), Command::in_body(body), cx);
            }
            (Some(envelope), _) => Some(message(envelope.src, body_in(text))),
            (None, Some(true)) => Some(Input::Persisted(cx.end_write(true))),
            (None, Some(false)) => Some(Input::WriteFailed(cx.end_write(false))),
            (None, None) => cx.take_timer().map(Input::Timer),
        };
        if let Some(input) = input {
            node.handle(input, cx);
        }
    }

    /// The answer to the input that was just handled.
    fn effects(&mut self) -> String {
        let (node, cx) = self.started.as_mut().expect("the first input is a start");
        let effects = std::mem::take(&mut cx.effects);
        let mut answer = String::from("{");
        for (key, list) in
            [("send", effects.sends), ("persist", effects.writes), ("log", effects.notes), ("reached", effects.reached)]
        {
            if !list.is_empty() {
                _ = write!(answer, r#""{key}":"#);
                push_list(&mut answer, list);
                answer.push(',');
            }
        }
        if let Some((from, list)) = effects.entries {
            _ = write!(answer, r#""entries":{{"from":{from},"list":"#);
            push_list(&mut answer, list);
            answer.push_str("},");
        }
        if let Some((index, state)) = effects.snapshot {
            _ = write!(answer, r#""snapshot":{{"index":{index},"state":{state}}},"#);
        }
        let shown = json(&node.show(), "The result of `show`");
        if shown != self.shown {
            assert!(shown.starts_with('{'), "`show` must return a struct or a map, and not {shown}");
            _ = write!(answer, r#""show":{shown},"#);
            self.shown = shown;
        }
        if let Some(wake_us) = cx.wake_us() {
            _ = write!(answer, r#""wake_us":{wake_us},"#);
        }
        answer.truncate(answer.trim_end_matches(',').len());
        answer + "}"
    }
}

/// A restart shows a whole log, so this makes room once and copies each item once.
fn push_list(answer: &mut String, items: Vec<String>) {
    answer.reserve(items.iter().map(|item| item.len() + 1).sum::<usize>() + OTHER_BYTES);
    answer.push('[');
    for (n, item) in items.into_iter().enumerate() {
        if n > 0 {
            answer.push(',');
        }
        answer.push_str(&item);
    }
    answer.push(']');
}

fn description<N: Node>() -> String {
    format!(r#"{{"version":{VERSION},"workload":"{}","servers":{},"raft":{}}}"#, N::Request::NAME, N::SERVERS, N::IS_RAFT)
}

/// The body of a message is the last member of the lab's text.
fn body_in(text: &str) -> &str {
    let (_, rest) = text.split_once(r#","body":"#).expect("a message has a body");
    rest.strip_suffix("}}").expect("the body ends the input")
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
