//! The CP store: one multi-writer ABD register per key (Attiya, Bar-Noy and Dolev 1995; Lynch and Shvartsman 1997).
//!
//! A [`Client`] first queries a majority for the highest tag. It then updates a majority: a write with a higher tag, a read with
//! what it found. A [`Replica`] keeps the value with the highest tag and never talks to another replica.

mod client;
mod message;
pub mod notes;
mod replica;

pub use client::{Client, Resend};
pub use message::{Body, Message, Phase, Tag, Tagged};
pub use replica::{Record, Replica};

use super::config::Config;
use super::request::{Request, Response};
use netsplit_base::{LocalTime, NodeId, encode_fields};
use netsplit_node::{Core, Effects, Input, RecordSummary};
use std::sync::Arc;

/// A node of the CP store.
#[derive(Clone, Debug)]
pub enum Node {
    /// Stores tagged values.
    Replica(Replica),
    /// Runs both phases of its requests.
    Client(Client),
}

encode_fields! { enum Node { Replica(replica), Client(client) } }

impl Node {
    /// A node before its first or next start.
    pub fn new(id: NodeId, config: &Arc<Config>) -> Node {
        if id.0 < config.replicas { Node::Replica(Replica::new(config.rules)) } else { Node::Client(Client::new(config.clone())) }
    }
}

impl Core for Node {
    type Message = Message;
    type Record = Record;
    type Timer = Resend;
    type Request = Request;
    type Response = Response;

    fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        match self {
            Node::Replica(replica) => replica.handle(input, out),
            Node::Client(client) => client.handle(now, input, out),
        }
    }

    fn told(record: &Record) -> RecordSummary {
        match record {
            Record::Member => RecordSummary::plain(0, 0),
            Record::Tagged(key, _) => RecordSummary::plain(1, *key),
        }
    }
}
