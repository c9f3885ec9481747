//! A node without a workload, for the tests of a node's own terms. Its servers spread a list of names by gossip.

use netsplit_program::{Command, Context, Input, Node, NodeId, Op};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::time::Duration;

#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub(super) struct Config {
    /// The bug: a server that finds records on its disk learns nothing more.
    pub(super) is_deaf_after_restart: bool,
    pub(super) salt: Option<u128>,
}

#[derive(Serialize, Deserialize)]
pub(super) enum Admin {
    /// Only `n0` takes it. The answer is the number of names, once they are on disk.
    Add(String),
    Salt,
    Refuse,
    Ignore,
}

/// It is opaque, like the message of a library.
#[derive(Serialize, Deserialize)]
pub(super) enum Message {
    Packet(Vec<u8>),
}

#[derive(Serialize)]
struct Fields<'a> {
    names: &'a BTreeSet<String>,
    count: usize,
    is_deaf: bool,
    status: &'static str,
    first: Option<&'a String>,
    own: Own,
}

#[derive(Serialize)]
struct Own {
    number: u16,
}

pub(super) struct Gossip {
    id: NodeId,
    names: BTreeSet<String>,
    is_deaf: bool,
}

const ROUND: Duration = Duration::from_millis(200);

impl Node for Gossip {
    type Message = Message;
    type Record = BTreeSet<String>;
    type Timer = ();
    type Request = ();

    fn start(mut disk: Vec<Self::Record>, cx: &mut Context<Self>) -> Self {
        let config: Config = cx.config().unwrap_or_default();
        let is_deaf = config.is_deaf_after_restart && !disk.is_empty();
        let names = disk.pop().unwrap_or_default();
        cx.persist(&names);
        cx.set_timer((), ROUND);
        Gossip { id: cx.id(), names, is_deaf }
    }

    fn handle(&mut self, input: Input<Self>, cx: &mut Context<Self>) {
        match input {
            Input::Timer(()) => {
                let packet = Message::Packet(serde_json::to_vec(&self.names).unwrap());
                for peer in cx.peers() {
                    cx.send(peer, &packet);
                }
                cx.set_timer((), ROUND);
            }
            Input::Message { message, .. } if !self.is_deaf => self.names.extend(names_in(&message)),
            _ => {}
        }
    }

    fn command(&mut self, op: Op, command: Command, cx: &mut Context<Self>) {
        match command.read() {
            Admin::Add(_) if self.id != NodeId(0) => cx.redirect(op, NodeId(0)),
            Admin::Add(name) => {
                self.names.insert(name);
                let write = cx.persist(&self.names);
                cx.answer_after(op, &self.names.len(), write);
            }
            Admin::Salt => cx.answer(op, &cx.config::<Config>().and_then(|config| config.salt)),
            Admin::Refuse => cx.refuse(op),
            Admin::Ignore => {}
        }
    }

    fn label(message: &Message) -> Option<String> {
        Some(format!("Rumor of {} names", names_in(message).len()))
    }

    fn show(&self) -> impl Serialize {
        let Gossip { names, is_deaf, .. } = self;
        let status = if names.is_empty() { "empty" } else { "informed" };
        Fields { names, count: names.len(), is_deaf: *is_deaf, status, first: names.first(), own: Own { number: self.id.0 } }
    }
}

fn names_in(Message::Packet(bytes): &Message) -> BTreeSet<String> {
    serde_json::from_slice(bytes).unwrap()
}
