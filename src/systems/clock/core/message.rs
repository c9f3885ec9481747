//! Messages, disk records, client requests and responses.

use super::causal::Broadcast;
use super::dvv::Siblings;
use super::matrix::Matrix;
use super::stamp::{Actor, Stamp};
use super::version::VersionVector;
use crate::base::{Encode, Encoder, NodeId};
use crate::node::{Class, MessageKind, RecordSummary, Shape, TimerName};
use std::sync::Arc;

/// A client's command to a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Act {
    /// Something of its own.
    Local,
    /// Send a message to this process.
    Send(NodeId),
    /// Ask this process for a part of the interval.
    Join(NodeId),
    /// Leave, and hand its part over to this process.
    Leave(NodeId),
    /// Broadcast this value.
    Broadcast(u64),
}

/// The siblings of an object, versions named by servers.
pub type Object = Siblings<NodeId, u64>;
/// The versions of an object that a client has read.
pub type Context = VersionVector<NodeId>;

/// A message between nodes.
#[derive(Clone, Debug)]
pub enum Message {
    /// Client to process: do this.
    Command(Act),
    /// Process to process, the sender's event number `n`, and its stamp.
    Event {
        /// The number of the send among the sender's events.
        n: u64,
        /// Timestamp of the send event.
        stamp: Stamp,
    },
    /// A process without a part of the interval asks for one.
    Join {
        /// Under which name it will count.
        actor: Actor,
        /// The sender's causal past, if it was a member before.
        stamp: Stamp,
    },
    /// The answer: a part of the interval.
    Share {
        /// The incarnation that is to receive the share.
        to: Actor,
        /// The member that split its share.
        from: Actor,
        /// The number of the gift among the giver's events.
        n: u64,
        /// The share and the sender's causal past.
        stamp: Stamp,
    },
    /// A process leaves, and hands over its part.
    Leave {
        /// The incarnation that is to receive the share.
        to: Actor,
        /// The departing process.
        from: Actor,
        /// The number of the leaving among its events.
        n: u64,
        /// The share and the sender's causal past.
        stamp: Stamp,
    },
    /// A broadcast message, from its sender or resent by a peer.
    Broadcast(Arc<Broadcast<u64>>),
    /// The sender's matrix clock of deliveries.
    Gossip(Arc<Matrix>),
    /// Client: read an object's values.
    Get {
        /// Number of the operation.
        seq: u32,
        /// The object's key.
        key: u32,
    },
    /// Client: write a value that replaces the versions read.
    Put {
        /// Number of the operation.
        seq: u32,
        /// The object's key.
        key: u32,
        /// The versions that the writer had read.
        context: Context,
        /// The value to write.
        value: u64,
    },
    /// Answer to a get.
    Values {
        /// Number of the operation.
        seq: u32,
        /// The object's key.
        key: u32,
        /// All siblings.
        values: Vec<u64>,
        /// The context to send with the next write.
        context: Context,
    },
    /// Answer to a put.
    Stored {
        /// Number of the operation.
        seq: u32,
    },
    /// Replica to replica: an object as it is here.
    Sync {
        /// The object's key.
        key: u32,
        /// All current versions of the object.
        object: Arc<Object>,
    },
    /// Client: commit a transaction.
    Commit {
        /// Number of the operation.
        seq: u32,
    },
    /// Acknowledges a commit.
    Committed {
        /// Number of the operation.
        seq: u32,
        /// Commit timestamp, microseconds.
        at_us: i64,
    },
    /// Asks the time server for its clock reading.
    TimeRequest {
        /// Send time of the request on the client's clock, microseconds.
        t1_us: i64,
    },
    /// The time server's reply.
    TimeReply {
        /// Send time of the request on the client's clock, microseconds.
        t1_us: i64,
        /// Arrival time of the request on the server's clock, microseconds.
        t2_us: i64,
        /// Send time of the reply on the server's clock, microseconds.
        t3_us: i64,
    },
}

const fn kind(name: &'static str, class: Class, shape: Shape) -> MessageKind {
    MessageKind { name, class, shape }
}

impl crate::node::Message for Message {
    const KINDS: &'static [MessageKind] = &[
        kind("Command", Class::Request, Shape::Control),
        kind("Message", Class::OneWay, Shape::Data),
        kind("Join", Class::Request, Shape::Election),
        kind("Share", Class::Reply, Shape::Election),
        kind("Leave", Class::OneWay, Shape::Election),
        kind("Broadcast", Class::OneWay, Shape::Data),
        kind("Gossip", Class::OneWay, Shape::Control),
        kind("Get", Class::Request, Shape::Control),
        kind("Put", Class::Request, Shape::Data),
        kind("Values", Class::Reply, Shape::Data),
        kind("Stored", Class::Reply, Shape::Control),
        kind("Sync", Class::OneWay, Shape::Data),
        kind("Commit", Class::Request, Shape::Data),
        kind("Committed", Class::Reply, Shape::Data),
        kind("TimeRequest", Class::Request, Shape::Control),
        kind("TimeReply", Class::Reply, Shape::Control),
    ];

    fn kind(&self) -> u8 {
        match self {
            Message::Command(_) => 0,
            Message::Event { .. } => 1,
            Message::Join { .. } => 2,
            Message::Share { .. } => 3,
            Message::Leave { .. } => 4,
            Message::Broadcast(_) => 5,
            Message::Gossip(_) => 6,
            Message::Get { .. } => 7,
            Message::Put { .. } => 8,
            Message::Values { .. } => 9,
            Message::Stored { .. } => 10,
            Message::Sync { .. } => 11,
            Message::Commit { .. } => 12,
            Message::Committed { .. } => 13,
            Message::TimeRequest { .. } => 14,
            Message::TimeReply { .. } => 15,
        }
    }

    fn size_bytes(&self) -> u32 {
        let context = |context: &Context| 8 + 10 * context.0.len() as u32;
        16 + match self {
            Message::Command(_) | Message::Get { .. } | Message::Stored { .. } => 8,
            Message::Commit { .. } | Message::Committed { .. } | Message::TimeRequest { .. } => 12,
            Message::TimeReply { .. } => 24,
            Message::Join { stamp, .. } => 8 + stamp.size_bytes(),
            Message::Event { stamp, .. } | Message::Share { stamp, .. } | Message::Leave { stamp, .. } => stamp.size_bytes(),
            Message::Broadcast(message) => 16 + 8 * message.after.len() as u32,
            Message::Gossip(matrix) => 8 * (matrix.processes() * matrix.processes()) as u32,
            Message::Put { context: read, .. } => 16 + context(read),
            Message::Values { values, context: read, .. } => 8 * values.len() as u32 + context(read),
            Message::Sync { object, .. } => object.iter().map(|(version, _)| 18 + context(&version.context)).sum::<u32>(),
        }
    }

    fn figure(&self) -> u32 {
        match self {
            Message::Broadcast(message) => message.n as u32,
            Message::Sync { key, .. } => *key,
            _ => 0,
        }
    }
}

/// Appends a version vector.
pub(super) fn encode_context(context: &Context, to: &mut Encoder) {
    to.len(context.0.len());
    for (server, n) in context.0.iter() {
        to.put(server);
        to.u64(n);
    }
}

/// Appends an object.
pub(super) fn encode_object(object: &Object, to: &mut Encoder) {
    to.len(object.len());
    for (version, value) in object.iter() {
        to.put(&version.dot.server);
        to.u64(version.dot.n);
        encode_context(&version.context, to);
        to.u64(*value);
    }
}

impl Encode for Broadcast<u64> {
    fn encode(&self, to: &mut Encoder) {
        to.u64(self.origin as u64);
        to.u64(self.n);
        to.list(self.after.iter());
        to.u64(self.value);
    }
}

impl Encode for Matrix {
    fn encode(&self, to: &mut Encoder) {
        to.len(self.processes());
        (0..self.processes()).for_each(|by| to.list(self.row(by).iter()));
    }
}

impl Encode for Act {
    fn encode(&self, to: &mut Encoder) {
        let (code, number) = match self {
            Act::Local => (0, 0),
            Act::Send(node) => (1, u64::from(node.0)),
            Act::Join(node) => (2, u64::from(node.0)),
            Act::Leave(node) => (3, u64::from(node.0)),
            Act::Broadcast(value) => (4, *value),
        };
        to.u8(code);
        to.u64(number);
    }
}

impl Encode for Message {
    fn encode(&self, to: &mut Encoder) {
        to.u8(crate::node::Message::kind(self));
        match self {
            Message::Command(act) => to.put(act),
            Message::Event { n, stamp } => {
                to.u64(*n);
                to.put(stamp);
            }
            Message::Join { actor, stamp } => {
                to.put(actor);
                to.put(stamp);
            }
            Message::Share { to: receiver, from, n, stamp } | Message::Leave { to: receiver, from, n, stamp } => {
                to.put(receiver);
                to.put(from);
                to.u64(*n);
                to.put(stamp);
            }
            Message::Broadcast(message) => to.put(&**message),
            Message::Gossip(matrix) => to.put(&**matrix),
            Message::Get { seq, key } => {
                to.u32(*seq);
                to.u32(*key);
            }
            Message::Put { seq, key, context, value } => {
                to.u32(*seq);
                to.u32(*key);
                encode_context(context, to);
                to.u64(*value);
            }
            Message::Values { seq, key, values, context } => {
                to.u32(*seq);
                to.u32(*key);
                to.list(values.iter());
                encode_context(context, to);
            }
            Message::Stored { seq } | Message::Commit { seq } => to.u32(*seq),
            Message::Sync { key, object } => {
                to.u32(*key);
                encode_object(object, to);
            }
            Message::Committed { seq, at_us } => {
                to.u32(*seq);
                to.i64(*at_us);
            }
            Message::TimeRequest { t1_us } => to.i64(*t1_us),
            Message::TimeReply { t1_us, t2_us, t3_us } => [t1_us, t2_us, t3_us].into_iter().for_each(|us| to.i64(*us)),
        }
    }
}

/// A record on disk.
#[derive(Clone, Debug)]
pub enum Record {
    /// The process has started once more.
    Start,
    /// The process started on an empty disk, with this incarnation number.
    StartAs(u32),
    /// A broadcast message was delivered.
    Delivered(Arc<Broadcast<u64>>),
    /// An object is now this.
    Object {
        /// The object's key.
        key: u32,
        /// All current versions of the object.
        object: Arc<Object>,
        /// The write that made it so, by client and number; `None` if another replica did.
        by: Option<(NodeId, u32)>,
    },
}

impl Encode for Record {
    fn encode(&self, to: &mut Encoder) {
        match self {
            Record::Start => to.u8(0),
            Record::StartAs(incarnation) => {
                to.u8(3);
                to.u32(*incarnation);
            }
            Record::Delivered(message) => {
                to.u8(1);
                to.put(&**message);
            }
            Record::Object { key, object, by } => {
                to.u8(2);
                to.u32(*key);
                encode_object(object, to);
                to.bool(by.is_some());
                if let Some((client, seq)) = by {
                    to.put(client);
                    to.u32(*seq);
                }
            }
        }
    }
}

impl Record {
    /// The kinds, by number: the catalog has a sentence for each.
    pub const KINDS: &'static [&'static str] = &["start", "delivered", "object"];

    /// The record's summary for the trace.
    pub(crate) fn told(&self) -> RecordSummary {
        match self {
            Record::Start | Record::StartAs(_) => RecordSummary::plain(0, 0),
            Record::Delivered(message) => {
                RecordSummary { kind: 1, node: NodeId(message.origin as u16), figure: message.n as u32 }
            }
            Record::Object { key, .. } => RecordSummary::plain(2, *key),
        }
    }
}

/// The timers of all nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Timer {
    /// Process: the next thing that it does by itself.
    Act = 0,
    /// Broadcast and versions: time to gossip with a peer.
    Gossip = 1,
    /// TrueTime: a commit's wait is over.
    CommitWait = 2,
    /// Sync: time to ask for the time.
    Poll = 3,
    /// Client: the request timed out.
    Deadline = 4,
}

impl TimerName for Timer {
    const NAMES: &'static [&'static str] = &["act", "gossip", "commit wait", "poll", "deadline"];

    fn index(self) -> u8 {
        self as u8
    }

    fn from_index(index: u8) -> Option<Timer> {
        [Timer::Act, Timer::Gossip, Timer::CommitWait, Timer::Poll, Timer::Deadline].get(index as usize).copied()
    }
}

/// A workload request to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ask {
    /// Tell a process to do this.
    Act(Act),
    /// Read an object.
    Get(u32),
    /// Write an object, replacing the versions this client has read.
    Put(u32, u64),
    /// Commit a transaction.
    Commit,
}

/// A request with the server that it goes to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// The operation to perform.
    pub ask: Ask,
    /// The server to contact; defaults to the client's own.
    pub target: Option<NodeId>,
}

impl Encode for Request {
    fn encode(&self, to: &mut Encoder) {
        match self.ask {
            Ask::Act(act) => {
                to.u8(0);
                to.put(&act);
            }
            Ask::Get(key) => {
                to.u8(1);
                to.u32(key);
            }
            Ask::Put(key, value) => {
                to.u8(2);
                to.u32(key);
                to.u64(value);
            }
            Ask::Commit => to.u8(3),
        }
        to.option(self.target.as_ref());
    }
}

/// The result of a client's request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClockResponse {
    /// The command is on its way.
    Sent,
    /// These are the siblings.
    Values(Vec<u64>),
    /// The value is stored.
    Stored,
    /// The transaction is committed, with this timestamp in microseconds.
    Committed(i64),
}

impl Encode for ClockResponse {
    fn encode(&self, to: &mut Encoder) {
        match self {
            ClockResponse::Sent => to.u8(0),
            ClockResponse::Values(values) => {
                to.u8(1);
                to.list(values.iter());
            }
            ClockResponse::Stored => to.u8(2),
            ClockResponse::Committed(at_us) => {
                to.u8(3);
                to.i64(*at_us);
            }
        }
    }
}
