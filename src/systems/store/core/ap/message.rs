//! The AP store's messages, records and timers.

use super::merkle::Branch;
use super::update::Context;
use super::vector::{Dependencies, Dot, Stamp};
use super::{Object, Request};
use netsplit_base::{Encode, Encoder, NodeId, OpId, encode_fields};
use netsplit_node::{self as node, RecordSummary, messages, timers};
use std::sync::Arc;

/// A message of the AP store.
#[derive(Clone, Debug)]
pub struct Message(pub(crate) Body);

impl Encode for Message {
    fn encode(&self, to: &mut Encoder) {
        to.put(&(node::Message::kind(self), &self.0));
    }
}

/// A client's request, with what its session knows.
#[derive(Clone, Debug)]
pub(crate) struct Call {
    pub(crate) n: u32,
    pub(crate) request: Request,
    pub(super) context: Context,
    pub(super) dependencies: Dependencies,
    /// The latest timestamp that the client has seen or, with `client_timestamps`, that of this write.
    pub(super) clock: Stamp,
    /// In a retry: the replicas that missed the client's ping, so that the coordinator finds stand-ins in time.
    pub(super) silent: Vec<NodeId>,
}

encode_fields!(Call { n, request, context, dependencies, clock, silent });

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

encode_fields!(enum Body {
    Call(call),
    Answer { n, object, dot },
    Forward { call, client },
    Relay { op, object, dot },
    Fetch { op, key },
    Fetched { op, object },
    Replicate { op, key, object, home },
    Replicated { op },
    Repair { key, object },
    Handoff { key, object },
    HandedOff { key, object },
    Compare(hashes),
    Exchange { objects, wanted },
    Ping,
    Pong,
});

impl node::Message for Message {
    messages! {
        Message(Body::Call(call) | Body::Forward { call, .. }) if call.request.op.is_read() => Read, Request, Control;
        Message(Body::Call(_) | Body::Forward { .. }) => Write, Request, Data;
        Message(Body::Answer { dot: None, .. } | Body::Relay { dot: None, .. }) => ReadOk, Reply, Data;
        Message(Body::Answer { .. } | Body::Relay { .. }) => WriteOk, Reply, Control;
        Message(Body::Fetch { .. }) => Fetch, Request, Control;
        Message(Body::Fetched { .. }) => FetchOk, Reply, Data;
        Message(Body::Replicate { .. }) => Replicate, Request, Data;
        Message(Body::Replicated { .. }) => ReplicateOk, Reply, Control;
        Message(Body::Repair { .. }) => Repair, OneWay, Data;
        Message(Body::Handoff { .. }) => Handoff, Request, Data;
        Message(Body::HandedOff { .. }) => HandoffOk, Reply, Control;
        Message(Body::Compare(_)) => Compare, OneWay, Control;
        Message(Body::Exchange { .. }) => Exchange, OneWay, Data;
        Message(Body::Ping) => Ping, Request, Control;
        Message(Body::Pong) => Pong, Reply, Control;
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

encode_fields!(Record { key, object, hint_for, epoch, op });

impl Record {
    /// The names of the kinds, by number.
    pub const KINDS: &[&str] = &["copy", "hint", "forward"];
    /// The number of the kind `copy`.
    pub(crate) const COPY: u8 = 0;
    const HINT: u8 = 1;
    const FORWARD: u8 = 2;

    pub(super) fn is_forward(&self) -> bool {
        self.hint_for.is_some() && self.op.is_some()
    }

    /// The arguments of the sentence that reports this record's disk write: its kind, the replica that a hint is for (else node
    /// 0), and its key.
    pub(super) fn summary(&self) -> RecordSummary {
        let kind = if self.is_forward() {
            Record::FORWARD
        } else if self.hint_for.is_some() {
            Record::HINT
        } else {
            Record::COPY
        };
        RecordSummary { kind, node: self.hint_for.unwrap_or_default(), figure: self.key }
    }
}

timers! {
    /// A timer of the AP store.
    pub enum Timer {
        /// An open request has waited for another part of its timeout.
        Retry = "retry",
        /// A round of handoff and anti-entropy is due.
        Sync = "anti-entropy",
    }
}
