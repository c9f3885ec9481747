//! Lock nodes, the resource and clients behind one type, as a world runs them.

use super::client::Client;
use super::config::{Config, Variant};
use super::consensus::contender::Contender;
use super::consensus::replica::Replica;
use super::message::{LockResponse, Message, Record, Request, Timer};
use super::node::LockNode;
use super::resource::Resource;
use super::session::{Session, SessionEvent};
use netsplit_base::{LocalTime, NodeId, encode_fields};
use netsplit_node::{Core, Effects, Input, RecordSummary};
use std::sync::Arc;

/// A read-only view of a client of either variant.
#[derive(Clone, Copy, Debug)]
pub struct Holder<'a> {
    /// Its locks, in the order in which they were asked for.
    pub sessions: &'a [Session],
    /// Observations from its last step.
    pub deeds: &'a [SessionEvent],
    /// The settings.
    pub config: &'a Config,
    /// Number of its writes that the resource has not answered.
    pub writing: usize,
}

/// A node of any kind.
#[derive(Clone, Debug)]
pub enum Role {
    /// Keeps keys.
    Node(LockNode),
    /// Takes writes.
    Resource(Resource),
    /// Acquires and holds.
    Client(Client),
    /// Consensus: keeps the table of locks, with others.
    Replica(Box<Replica>),
    /// Consensus: queues and holds.
    Contender(Contender),
}

encode_fields!(enum Role {
    0 => Node(node),
    1 => Resource(resource),
    2 => Client(client),
    3 => Replica(replica),
    4 => Contender(client),
});

impl Role {
    /// The server with this number, before its first start.
    pub fn server(id: NodeId, config: &Arc<Config>) -> Role {
        match config.variant {
            _ if id == config.resource() => Role::Resource(Resource::new(config.clone())),
            Variant::Redlock => Role::Node(LockNode::new(config.clone())),
            Variant::Raft => Role::Replica(Box::new(Replica::new(id, config.clone()))),
        }
    }

    /// The client with this number, before its first start.
    pub fn client(id: NodeId, config: &Arc<Config>) -> Role {
        match config.variant {
            Variant::Redlock => Role::Client(Client::new(id, config.clone())),
            Variant::Raft => Role::Contender(Contender::new(id, config.clone())),
        }
    }

    /// The value of a client's pending write, counted back from the latest one.
    pub(crate) fn pending_value(&self, back: usize) -> Option<u64> {
        match self {
            Role::Client(client) => client.writes.value(back),
            Role::Contender(client) => client.writes.value(back),
            Role::Node(_) | Role::Resource(_) | Role::Replica(_) => None,
        }
    }

    /// A client's locks that expired before their release. A job may still run under one.
    pub(crate) fn expired(&self) -> &[Session] {
        match self {
            Role::Client(client) => client.expired.sessions(),
            Role::Contender(client) => client.expired.sessions(),
            Role::Node(_) | Role::Resource(_) | Role::Replica(_) => &[],
        }
    }

    /// The node's client state, if it is a client.
    pub fn holder(&self) -> Option<Holder<'_>> {
        match self {
            Role::Client(client) => Some(Holder {
                sessions: client.sessions(),
                deeds: client.observations(),
                config: client.config(),
                writing: client.writing(),
            }),
            Role::Contender(client) => Some(Holder {
                sessions: client.sessions(),
                deeds: client.observations(),
                config: client.config(),
                writing: client.writing(),
            }),
            Role::Node(_) | Role::Resource(_) | Role::Replica(_) => None,
        }
    }
}

impl Core for Role {
    type Message = Message;
    type Record = Record;
    type Timer = Timer;
    type Request = Request;
    type Response = LockResponse;

    const COMPARES_LOCAL_TIME: bool = true;

    fn handle(&mut self, now: LocalTime, input: Input<Role>, out: &mut Effects<Role>) {
        match self {
            Role::Node(node) => node.handle(now, input, out),
            Role::Resource(resource) => resource.handle(now, input, out),
            Role::Client(client) => client.handle(now, input, out),
            Role::Replica(replica) => replica.handle(now, input, out),
            Role::Contender(client) => client.handle(now, input, out),
        }
    }

    fn told(record: &Record) -> RecordSummary {
        record.summary()
    }
}
