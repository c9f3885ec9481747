//! One type for all kinds of node, so that a world can run them.

use super::broadcaster::Broadcaster;
use super::client::Client;
use super::config::{Config, Mode};
use super::message::{ClockResponse, Message, Record, Request, Timer};
use super::process::Process;
use super::replica::Replica;
use super::time_node::TimeNode;
use super::truetime_server::TrueTimeServer;
use netsplit_base::{LocalTime, NodeId, encode_fields};
use netsplit_node::{Core, Effects, Input, RecordSummary};
use std::sync::Arc;

/// A server of one kind, or a client.
#[derive(Clone, Debug)]
pub enum Node {
    /// Stamps its events.
    Process(Process),
    /// Broadcasts and delivers in causal order.
    Broadcaster(Broadcaster),
    /// Keeps objects.
    Replica(Replica),
    /// Commits transactions.
    TrueTime(TrueTimeServer),
    /// Has the time, or asks for it.
    Time(TimeNode),
    /// Asks for all that.
    Client(Client),
}

encode_fields!(enum Node {
    0 => Process(process),
    1 => Broadcaster(process),
    2 => Replica(replica),
    3 => TrueTime(server),
    4 => Time(node),
    5 => Client(client),
});

impl Node {
    /// The server with this number, before its first start.
    pub fn server(id: NodeId, config: &Arc<Config>) -> Node {
        match config.mode {
            Mode::Processes(carried) => Node::Process(Process::new(id, carried, config.clone())),
            Mode::Broadcast => Node::Broadcaster(Broadcaster::new(id, config.clone())),
            Mode::Versions => Node::Replica(Replica::new(id, config.clone())),
            Mode::TrueTime => Node::TrueTime(TrueTimeServer::new(config.clone())),
            Mode::Sync => Node::Time(TimeNode::new(id, config.clone())),
        }
    }

    /// The client with this number, before its first start.
    pub fn client(id: NodeId, config: &Arc<Config>) -> Node {
        Node::Client(Client::new(id, config.clone()))
    }
}

impl Core for Node {
    type Message = Message;
    type Record = Record;
    type Timer = Timer;
    type Request = Request;
    type Response = ClockResponse;

    const COMPARES_LOCAL_TIME: bool = true;

    fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        match self {
            Node::Process(process) => process.handle(now, input, out),
            Node::Broadcaster(process) => process.handle(input, out),
            Node::Replica(replica) => replica.handle(input, out),
            Node::TrueTime(server) => server.handle(now, input, out),
            Node::Time(node) => node.handle(now, input, out),
            Node::Client(client) => client.handle(input, out),
        }
    }

    fn told(record: &Record) -> RecordSummary {
        record.summary()
    }
}
