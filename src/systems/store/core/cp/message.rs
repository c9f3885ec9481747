//! Tags, and the messages of the two phases.

use netsplit_base::{Encode, Encoder, NodeId, encode_fields};
use netsplit_node::{self as node, messages};

/// The version of a value, ordered field by field. A key that was never written has the default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Tag {
    /// One more than the highest counter that the writer found.
    pub counter: u64,
    /// Breaks ties between clients.
    pub writer: NodeId,
    /// Breaks ties between one client's writes, which may overlap or outlive a restart.
    pub request: u32,
}

encode_fields!(Tag { counter, writer, request });

/// A value with its version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tagged {
    /// The version.
    pub tag: Tag,
    /// `None` if the key was deleted or never written.
    pub value: Option<u64>,
}

encode_fields!(Tagged { tag, value });

/// One of a request's two round trips.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// Finds the highest tag, and changes nothing.
    Query,
    /// Stores a tagged value.
    Update,
}

/// A message between a client and a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Message {
    /// The client's request id, which a reply repeats.
    pub request: u32,
    /// The key's number.
    pub key: u32,
    /// What is asked or answered.
    pub body: Body,
}

impl Encode for Message {
    fn encode(&self, to: &mut Encoder) {
        let Message { request, key, body: _ } = self;
        to.put(&(node::Message::kind(self), request, key, self.tagged()));
    }
}

/// The content of a [`Message`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Body {
    /// Asks for the replica's copy.
    Query,
    /// The copy, which is on disk.
    QueryOk(Tagged),
    /// Offers a value.
    Update(Tagged),
    /// That value or a newer one is on disk.
    UpdateOk,
}

impl Message {
    /// The value that it carries.
    pub fn tagged(&self) -> Option<Tagged> {
        match self.body {
            Body::QueryOk(tagged) | Body::Update(tagged) => Some(tagged),
            Body::Query | Body::UpdateOk => None,
        }
    }
}

impl node::Message for Message {
    messages! {
        Message { body: Body::Query, .. } => Query, Request, Control;
        Message { body: Body::QueryOk(_), .. } => QueryOk, Reply, Data;
        Message { body: Body::Update(_), .. } => Update, Request, Data;
        Message { body: Body::UpdateOk, .. } => UpdateOk, Reply, Control;
    }

    /// The length of its encoding, without allocating one for every message sent.
    fn size_bytes(&self) -> u32 {
        10 + self.tagged().map_or(0, |tagged| if tagged.value.is_some() { 23 } else { 15 })
    }
}
