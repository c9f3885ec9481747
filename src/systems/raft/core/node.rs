//! The nodes of a Raft system: servers and clients behind one type, as a world runs them.

use super::client::Client;
use super::message::Message;
use super::record::Record;
use super::server::Server;
use crate::base::{Encode, Encoder, LocalTime, NodeId};
use crate::node::{Core, Effects, Input, RecordSummary, TimerName};
use crate::systems::replicated::{kv, machine};

/// A server or a client.
#[derive(Clone, Debug)]
pub enum Node {
    /// A server of the cluster.
    Server(Server),
    /// One of its clients.
    Client(Client),
}

/// A workload request to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// The operation to apply to the state machine.
    pub op: machine::Op,
    /// The server that the client asks first, instead of the one it believes is the leader. Later attempts go where redirects
    /// and timeouts lead.
    pub target: Option<NodeId>,
    /// Whether the client sends it at once, and gives up on its earlier requests to do so.
    pub urgent: bool,
}

impl Request {
    /// A request to whichever server the client believes is the leader.
    pub fn new(op: kv::Op) -> Request {
        Request { op: op.into(), target: None, urgent: false }
    }
}

impl Encode for Request {
    /// Leaves out `urgent`, which has no effect once the client has taken the request.
    fn encode(&self, to: &mut Encoder) {
        to.put(&self.op);
        to.option(self.target.as_ref());
    }
}

/// The timers of servers and clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Timer {
    /// Server, unless it leads: no leader has been heard from, nor a vote given, for an election timeout.
    Election = 0,
    /// Leader: the next heartbeats are due.
    Heartbeat = 1,
    /// Leader: time to see whether a majority still answers.
    CheckQuorum = 2,
    /// Client: the latest attempt timed out.
    Retry = 3,
    /// Client: the operation's deadline has passed.
    Deadline = 4,
}

impl TimerName for Timer {
    const NAMES: &'static [&'static str] = &["election", "heartbeat", "check quorum", "retry", "deadline"];

    fn index(self) -> u8 {
        self as u8
    }

    fn from_index(index: u8) -> Option<Timer> {
        [Timer::Election, Timer::Heartbeat, Timer::CheckQuorum, Timer::Retry, Timer::Deadline].get(index as usize).copied()
    }
}

impl Node {
    /// The server, if it is one.
    pub fn as_server(&self) -> Option<&Server> {
        match self {
            Node::Server(server) => Some(server),
            Node::Client(_) => None,
        }
    }

    /// The client, if it is one.
    pub fn as_client(&self) -> Option<&Client> {
        match self {
            Node::Server(_) => None,
            Node::Client(client) => Some(client),
        }
    }
}

impl Core for Node {
    type Message = Message;
    type Record = Record;
    type Timer = Timer;
    type Request = Request;
    type Response = machine::ApplyResult;

    /// Whether a leader blocks elections depends on when the election timer was set.
    const COMPARES_LOCAL_TIME: bool = true;
    const USES_ONLY_DURATIONS: bool = true;

    fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        match self {
            Node::Server(server) => server.handle(now, input, out),
            Node::Client(client) => client.handle(input, out),
        }
    }

    fn told(record: &Record) -> RecordSummary {
        record.told()
    }
}

impl Encode for Node {
    fn encode(&self, to: &mut Encoder) {
        match self {
            Node::Server(server) => {
                to.u8(0);
                to.put(server);
            }
            Node::Client(client) => {
                to.u8(1);
                to.put(client);
            }
        }
    }
}
