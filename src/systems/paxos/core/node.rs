//! All kinds of node behind one type.

use super::acceptor::Acceptor;
use super::config::Config;
use super::message::{Message, Record, Request, Response, Timer};
use super::output::{Observation, Output};
use super::proposer::Proposer;
use super::server::Server;
use super::value::{DECREE, Value};
use super::{client, notes};
use netsplit_base::{LocalTime, NodeId, Note, encode_fields};
use netsplit_node::{Core, Effects, Input, RecordSummary};
use netsplit_raft::core as raft;
use netsplit_replicated::quorum::NodeSet;
use std::sync::Arc;

/// A node of either mode.
#[derive(Clone, Debug)]
pub struct Node {
    pub(crate) kind: NodeKind,
    /// The observations of the last step.
    pub(crate) observed: Vec<Observation>,
}

encode_fields!(Node { kind; skip observed });

/// The state of a node, by its job.
#[derive(Clone, Debug)]
pub(crate) enum NodeKind {
    Acceptor(Acceptor),
    /// A learner, with the value that it was told. It has no disk.
    Learner(Option<Value>),
    Proposer(Box<Proposer>),
    Server(Box<Server>),
    Client(Box<raft::Node>),
}

encode_fields!(enum NodeKind {
    0 => Acceptor(acceptor), 1 => Learner(value), 2 => Proposer(proposer), 3 => Server(server), 4 => Client(client)
});

impl Node {
    pub fn new(id: NodeId, config: &Arc<Config>) -> Node {
        let kind = match (config.is_single(), id.0 < config.servers()) {
            (true, true) if id.0 < config.acceptors => NodeKind::Acceptor(Acceptor::new(config.clone())),
            (true, true) => NodeKind::Learner(None),
            (true, false) => NodeKind::Proposer(Box::new(Proposer::new(id, config.clone()))),
            (false, true) => NodeKind::Server(Box::new(Server::new(id, config.clone()))),
            (false, false) => {
                let client = raft::Client::new(id, NodeSet::first(config.acceptors), config.client.clone());
                NodeKind::Client(Box::new(raft::Node::Client(client)))
            }
        };
        Node { kind, observed: Vec::new() }
    }

    /// The node's acceptor, in either mode.
    pub(crate) fn acceptor(&self) -> Option<&Acceptor> {
        match &self.kind {
            NodeKind::Acceptor(acceptor) => Some(acceptor),
            NodeKind::Server(server) => Some(&server.acceptor),
            _ => None,
        }
    }

    pub(crate) fn server(&self) -> Option<&Server> {
        if let NodeKind::Server(server) = &self.kind { Some(server) } else { None }
    }
}

impl Core for Node {
    type Message = Message;
    type Record = Record;
    type Timer = Timer;
    type Request = Request;
    type Response = Response;

    fn handle(&mut self, now: LocalTime, input: Input<Node>, effects: &mut Effects<Node>) {
        self.observed.clear();
        if matches!(input, Input::WriteFailed(_)) {
            return effects.exit(Note::new(&notes::CANNOT_WRITE, []));
        }
        let out = &mut Output { effects, observed: &mut self.observed };
        match &mut self.kind {
            NodeKind::Acceptor(acceptor) => handle_at_acceptor(acceptor, input, out),
            NodeKind::Learner(learned) => handle_at_learner(learned, input, out),
            NodeKind::Proposer(proposer) => proposer.handle(input, out),
            NodeKind::Server(server) => server.handle(input, out),
            NodeKind::Client(client) => client::handle(client, now, input, out),
        }
    }

    fn told(record: &Record) -> RecordSummary {
        record.summary()
    }
}

fn handle_at_acceptor(acceptor: &mut Acceptor, input: Input<Node>, out: &mut Output<'_>) {
    match input {
        Input::Started { disk } => acceptor.recover(disk, out),
        Input::Persisted(write) => acceptor.on_persisted(write),
        Input::Message { from, message } => {
            if let Some(reply) = acceptor.reply_to(from, &message, out) {
                let write = acceptor.write_before(&reply);
                out.send_after(from, reply, write);
            }
        }
        _ => {}
    }
}

fn handle_at_learner(learned: &mut Option<Value>, input: Input<Node>, out: &mut Output<'_>) {
    if let Input::Message { from, message: Message::Chosen { votes, .. } } = input
        && let Some(vote) = votes.first().filter(|vote| Some(vote.value) != *learned)
    {
        out.say(&notes::IS_TOLD, [from.0.into(), vote.value.word()]);
        out.learn(DECREE, *vote);
        *learned = Some(vote.value);
    }
}
