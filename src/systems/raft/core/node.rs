//! The nodes of a Raft system: servers and clients behind one type, as a world runs them.

use super::admin::Admin;
use super::client::Client;
use super::message::Message;
use super::record::Record;
use super::server::Server;
use netsplit_base::encode::items;
use netsplit_base::{LocalTime, NodeId, encode_fields};
use netsplit_node::{Core, Effects, Input, RecordSummary, timers};
use netsplit_replicated::{kv, machine};

/// A server or a client.
#[derive(Clone, Debug)]
#[allow(clippy::large_enum_variant, reason = "programs match on `Server`, so it cannot be boxed")]
pub enum Node {
    /// A server of the cluster.
    Server(Server),
    /// One of its clients.
    Client(Client),
}

encode_fields!(enum Node { 0 => Server(server), 1 => Client(client) });

/// A workload request to a client, or an operator's request to a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// The operation to apply to the state machine.
    pub op: machine::Op,
    /// The server that the client asks first, instead of the one it believes is the leader. Later attempts go where redirects
    /// and timeouts lead.
    pub target: Option<NodeId>,
    /// Whether the client sends it at once, and gives up on its earlier requests to do so.
    pub urgent: bool,
    /// An operator's request. A server reads only this field, and a client only the others.
    pub admin: Option<Admin>,
}

// Leaves out `urgent`, which has no effect once the client has taken the request.
encode_fields!(Request { op, target, admin => items(admin); skip urgent });

impl Request {
    /// A request to whichever server the client believes is the leader.
    pub fn new(op: kv::Op) -> Request {
        Request { op: op.into(), target: None, urgent: false, admin: None }
    }

    /// A request that goes to `target` first, if there is one.
    pub fn with_target(op: kv::Op, target: Option<NodeId>) -> Request {
        Request { target, ..Request::new(op) }
    }

    /// An operator's request to a server.
    pub fn admin(request: Admin) -> Request {
        Request { admin: Some(request), ..Request::new(kv::Op::Get(kv::Key(0))) }
    }
}

timers! {
    /// The timers of servers and clients.
    pub enum Timer {
        /// Server, unless it leads: no leader has been heard from, nor a vote given, for an election timeout.
        Election = "election",
        /// Leader: the next heartbeats are due.
        Heartbeat = "heartbeat",
        /// Leader: time to see whether a majority still answers.
        CheckQuorum = "check quorum",
        /// Client: the latest attempt timed out.
        Retry = "retry",
        /// Client: the operation's deadline has passed.
        Deadline = "deadline",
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
        record.summary()
    }

    fn supersedes(record: &Record) -> bool {
        matches!(record, Record::Snapshot { .. })
    }
}
