//! The AP store's messages, records and timers.

use super::merkle::Branch;
use super::update::Context;
use super::vector::{Dependencies, Dot, Stamp};
use super::{Object, Request};
use crate::base::{Encode, Encoder, NodeId, OpId};
use crate::node::{self, Class, MessageKind, RecordSummary, Shape, TimerName};
use std::sync::Arc;

/// A message of the AP store.
#[derive(Clone, Debug)]
pub struct Message(pub(crate) Body);

/// A client's request, with what its session knows.
#[derive(Clone, Debug)]
pub(crate) struct Call {
    pub(super) n: u32,
    pub(crate) request: Request,
    pub(super) context: Context,
    pub(super) dependencies: Dependencies,
    /// The latest timestamp that the client has seen or, with `client_timestamps`, that of this write.
    pub(super) clock: Stamp,
    /// In a retry: the replicas that missed the client's ping, so that the coordinator finds stand-ins in time.
    pub(super) silent: Vec<NodeId>,
}

#[derive(Clone, Debug)]
pub(crate) enum Body {
    Call(Arc<Call>),
    /// The answer to a call. A write has a dot.
    Answer {
        n: u32,
        object: Arc<Object>,
        dot: Option<Dot>,
    },
    /// A client's write, from a replica that is not a home of its key.
    Forward {
        client: NodeId,
        call: Arc<Call>,
    },
    /// The answer to a forwarded write, which the receiver passes on to the client.
    Relay {
        op: OpId,
        object: Arc<Object>,
        dot: Option<Dot>,
    },
    Fetch {
        op: OpId,
        key: u32,
    },
    Fetched {
        op: OpId,
        object: Arc<Object>,
    },
    /// A receiver other than `home` keeps the object as a hint.
    Replicate {
        op: OpId,
        key: u32,
        object: Arc<Object>,
        home: NodeId,
    },
    Replicated {
        op: OpId,
    },
    Repair {
        key: u32,
        object: Arc<Object>,
    },
    Handoff {
        key: u32,
        object: Arc<Object>,
    },
    /// Repeats the object, because the hint may have changed since.
    HandedOff {
        key: u32,
        object: Arc<Object>,
    },
    Compare(Vec<(Branch, u64)>),
    /// The sender's objects in branches that differ. The receiver returns what the sender lacks in `wanted`.
    Exchange {
        objects: Vec<(u32, Arc<Object>)>,
        wanted: Vec<Branch>,
    },
    Ping,
    Pong,
}

impl node::Message for Message {
    const KINDS: &'static [MessageKind] = &[
        MessageKind { name: "Read", class: Class::Request, shape: Shape::Control },
        MessageKind { name: "Write", class: Class::Request, shape: Shape::Data },
        MessageKind { name: "ReadOk", class: Class::Reply, shape: Shape::Data },
        MessageKind { name: "WriteOk", class: Class::Reply, shape: Shape::Control },
        MessageKind { name: "Fetch", class: Class::Request, shape: Shape::Control },
        MessageKind { name: "FetchOk", class: Class::Reply, shape: Shape::Data },
        MessageKind { name: "Replicate", class: Class::Request, shape: Shape::Data },
        MessageKind { name: "ReplicateOk", class: Class::Reply, shape: Shape::Control },
        MessageKind { name: "Repair", class: Class::OneWay, shape: Shape::Data },
        MessageKind { name: "Handoff", class: Class::Request, shape: Shape::Data },
        MessageKind { name: "HandoffOk", class: Class::Reply, shape: Shape::Control },
        MessageKind { name: "Compare", class: Class::OneWay, shape: Shape::Control },
        MessageKind { name: "Exchange", class: Class::OneWay, shape: Shape::Data },
        MessageKind { name: "Ping", class: Class::Request, shape: Shape::Control },
        MessageKind { name: "Pong", class: Class::Reply, shape: Shape::Control },
    ];

    fn kind(&self) -> u8 {
        match &self.0 {
            Body::Call(call) | Body::Forward { call, .. } => u8::from(!call.request.op.is_read()),
            Body::Answer { dot, .. } | Body::Relay { dot, .. } => 2 + u8::from(dot.is_some()),
            Body::Fetch { .. } => 4,
            Body::Fetched { .. } => 5,
            Body::Replicate { .. } => 6,
            Body::Replicated { .. } => 7,
            Body::Repair { .. } => 8,
            Body::Handoff { .. } => 9,
            Body::HandedOff { .. } => 10,
            Body::Compare(_) => 11,
            Body::Exchange { .. } => 12,
            Body::Ping => 13,
            Body::Pong => 14,
        }
    }
}

pub(super) fn encode_op(op: OpId, to: &mut Encoder) {
    to.put(&op.client);
    to.u32(op.n);
}

pub(super) fn encode_copy(key: u32, object: &Object, to: &mut Encoder) {
    to.u32(key);
    to.put(object);
}

impl Encode for Call {
    fn encode(&self, to: &mut Encoder) {
        to.u32(self.n);
        to.put(&self.request);
        to.put(&self.context);
        to.put(&self.dependencies);
        to.put(&self.clock);
        to.list(self.silent.iter());
    }
}

impl Encode for Message {
    fn encode(&self, to: &mut Encoder) {
        to.u8(node::Message::kind(self));
        match &self.0 {
            Body::Call(call) => to.put(&**call),
            Body::Answer { n, object, dot } => {
                to.u32(*n);
                to.put(&**object);
                to.option(dot.as_ref());
            }
            Body::Forward { client, call } => {
                to.put(&**call);
                to.put(client);
            }
            Body::Relay { op, object, dot } => {
                encode_op(*op, to);
                to.put(&**object);
                to.option(dot.as_ref());
            }
            Body::Fetch { op, key } => {
                encode_op(*op, to);
                to.u32(*key);
            }
            Body::Fetched { op, object } => {
                encode_op(*op, to);
                to.put(&**object);
            }
            Body::Replicate { op, key, object, home } => {
                encode_op(*op, to);
                encode_copy(*key, object, to);
                to.put(home);
            }
            Body::Replicated { op } => encode_op(*op, to),
            Body::Repair { key, object } | Body::Handoff { key, object } | Body::HandedOff { key, object } => {
                encode_copy(*key, object, to)
            }
            Body::Compare(hashes) => {
                to.len(hashes.len());
                for (branch, hash) in hashes {
                    to.put(branch);
                    to.u64(*hash);
                }
            }
            Body::Exchange { objects, wanted } => {
                to.len(objects.len());
                objects.iter().for_each(|(key, object)| encode_copy(*key, object, to));
                to.list(wanted.iter());
            }
            Body::Ping | Body::Pong => {}
        }
    }
}

/// The new state of a copy or a hint. An empty object erases it.
///
/// A record with both `hint_for` and `op` changes neither: it says that the write was forwarded to that home.
#[derive(Clone, Debug)]
pub struct Record {
    pub(super) key: u32,
    pub(super) hint_for: Option<NodeId>,
    pub(super) object: Arc<Object>,
    pub(super) epoch: u64,
    /// The write that the replica coordinated, which it must not apply again.
    pub(super) op: Option<OpId>,
}

impl Record {
    /// The names of the kinds, by number.
    pub const KINDS: &[&str] = &["copy", "hint", "forward"];

    pub(super) fn is_forward(&self) -> bool {
        self.hint_for.is_some() && self.op.is_some()
    }

    pub(super) fn summary(&self) -> RecordSummary {
        let kind = if self.is_forward() { 2 } else { self.hint_for.is_some().into() };
        RecordSummary { kind, node: self.hint_for.unwrap_or_default(), figure: self.key }
    }
}

impl Encode for Record {
    fn encode(&self, to: &mut Encoder) {
        encode_copy(self.key, &self.object, to);
        to.option(self.hint_for.as_ref());
        to.u64(self.epoch);
        to.bool(self.op.is_some());
        self.op.iter().for_each(|op| encode_op(*op, to));
    }
}

/// A timer of the AP store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// An open request has waited for another part of its timeout.
    Retry,
    /// A round of handoff and anti-entropy is due.
    Sync,
}

impl TimerName for Timer {
    const NAMES: &'static [&'static str] = &["retry", "anti-entropy"];

    fn index(self) -> u8 {
        self as u8
    }

    fn from_index(index: u8) -> Option<Timer> {
        [Timer::Retry, Timer::Sync].get(usize::from(index)).copied()
    }
}
