//! The AP store, after Dynamo (DeCandia et al. 2007).
//!
//! A key lives on N *home* replicas. A client asks one replica, the *coordinator*, which answers after R copies or W
//! acknowledgments. Replicas always exchange a key's whole [`Object`], and merging is a semilattice join, so lost, repeated and
//! reordered messages cannot keep copies apart.

mod client;
mod config;
mod deadlines;
mod merkle;
mod message;
pub mod notes;
mod object;
mod replica;
#[cfg(test)]
mod tests;
mod update;
mod vector;

pub use client::Client;
pub(crate) use config::Ring;
pub use config::{Config, Conflicts, OldRules, Repair};
pub(crate) use message::Body;
pub use message::{Message, Record, Timer};
pub use object::{Content, Object, Version};
pub use replica::Replica;
pub(crate) use replica::{Cause, Change};
pub use update::{Context, Update};
pub use vector::{Actor, Dependencies, Dot, Stamp, Vector};

use super::config::Config as StoreConfig;
use super::request::{Request, Response};
use netsplit_base::{LocalTime, NodeId, encode_fields};
use netsplit_node::{Core, Effects, Input, RecordSummary};
use std::sync::Arc;

/// A node of the AP store.
#[derive(Clone, Debug)]
pub enum Node {
    /// Stores copies and coordinates requests.
    Replica(Box<Replica>),
    /// Sends requests.
    Client(Box<Client>),
}

encode_fields! { enum Node { Replica(replica), Client(client) } }

impl Node {
    /// A node before it starts.
    pub fn new(id: NodeId, config: &Arc<StoreConfig>) -> Node {
        if id.0 < config.replicas {
            Node::Replica(Box::new(Replica::new(id, config.clone())))
        } else {
            Node::Client(Box::new(Client::new(id, config.clone())))
        }
    }

    /// The node, if it is a replica.
    pub fn replica(&self) -> Option<&Replica> {
        if let Node::Replica(replica) = self { Some(replica) } else { None }
    }
}

impl Core for Node {
    type Message = Message;
    type Record = Record;
    type Timer = Timer;
    type Request = Request;
    type Response = Response;

    const COMPARES_LOCAL_TIME: bool = true;

    fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        match self {
            Node::Replica(replica) => replica.handle(now, input, out),
            Node::Client(client) => client.handle(now, input, out),
        }
    }

    fn told(record: &Record) -> RecordSummary {
        record.summary()
    }
}
