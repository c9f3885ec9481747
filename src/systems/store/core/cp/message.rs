//! Tags, and the messages of the two phases.

use crate::base::{Encode, Encoder, NodeId};
use crate::node::{self, Class, MessageKind, Shape};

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

/// A value with its version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tagged {
    /// The version.
    pub tag: Tag,
    /// `None` if the key was deleted or never written.
    pub value: Option<u64>,
}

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
    const KINDS: &'static [MessageKind] = &[
        MessageKind { name: "Query", class: Class::Request, shape: Shape::Control },
        MessageKind { name: "QueryOk", class: Class::Reply, shape: Shape::Data },
        MessageKind { name: "Update", class: Class::Request, shape: Shape::Data },
        MessageKind { name: "UpdateOk", class: Class::Reply, shape: Shape::Control },
    ];

    fn kind(&self) -> u8 {
        match self.body {
            Body::Query => 0,
            Body::QueryOk(_) => 1,
            Body::Update(_) => 2,
            Body::UpdateOk => 3,
        }
    }

    /// The length of its encoding, without allocating one for every message sent.
    fn size_bytes(&self) -> u32 {
        10 + self.tagged().map_or(0, |tagged| if tagged.value.is_some() { 23 } else { 15 })
    }
}

impl Encode for Tag {
    fn encode(&self, to: &mut Encoder) {
        to.u64(self.counter);
        to.put(&self.writer);
        to.u32(self.request);
    }
}

impl Encode for Tagged {
    fn encode(&self, to: &mut Encoder) {
        to.put(&self.tag);
        to.option(self.value.as_ref());
    }
}

impl Encode for Message {
    fn encode(&self, to: &mut Encoder) {
        to.u8(node::Message::kind(self));
        to.u32(self.request);
        to.u32(self.key);
        to.option(self.tagged().as_ref());
    }
}
