//! Messages, disk records, client requests and responses.

use super::causal::Broadcast;
use super::dvv::Siblings;
use super::matrix::Matrix;
use super::stamp::{Actor, Stamp};
use super::version::VersionVector;
use netsplit_base::{Encode, Encoder, NodeId, encode_fields};
use netsplit_node::{RecordSummary, kind_enum, messages, timers};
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
        /// In a given diagram, the index of the event that receives the message.
        receipt: Option<usize>,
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

/// Fingerprints count an event's number and its receipt as one word, with the receipt in the top byte.
fn one_word(n: u64, receipt: Option<usize>) -> u64 {
    n | (receipt.map_or(0, |index| index as u64 + 1) << 56)
}

encode_fields!(enum Message by netsplit_node::Message::kind {
    Command(act),
    Event { n => one_word(*n, *receipt), receipt => (), stamp },
    Join { actor, stamp },
    Share { to, from, n, stamp },
    Leave { to, from, n, stamp },
    Broadcast(message),
    Gossip(matrix),
    Get { seq, key },
    Put { seq, key, context, value },
    Values { seq, key, values, context },
    Stored { seq },
    Sync { key, object },
    Commit { seq },
    Committed { seq, at_us },
    TimeRequest { t1_us },
    TimeReply { t1_us, t2_us, t3_us },
});

impl netsplit_node::Message for Message {
    messages! {
        Message::Command(_) => Command, Request, Control;
        Message::Event { .. } => Message, OneWay, Data;
        Message::Join { .. } => Join, Request, Election;
        Message::Share { .. } => Share, Reply, Election;
        Message::Leave { .. } => Leave, OneWay, Election;
        Message::Broadcast(_) => Broadcast, OneWay, Data;
        Message::Gossip(_) => Gossip, OneWay, Control;
        Message::Get { .. } => Get, Request, Control;
        Message::Put { .. } => Put, Request, Data;
        Message::Values { .. } => Values, Reply, Data;
        Message::Stored { .. } => Stored, Reply, Control;
        Message::Sync { .. } => Sync, OneWay, Data;
        Message::Commit { .. } => Commit, Request, Data;
        Message::Committed { .. } => Committed, Reply, Data;
        Message::TimeRequest { .. } => TimeRequest, Request, Control;
        Message::TimeReply { .. } => TimeReply, Reply, Control;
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

kind_enum! {
    /// The message kinds that checks and views tell apart.
    enum Kind of Message { Get, Gossip, Sync, TimeReply }
}

impl Encode for Matrix {
    fn encode(&self, to: &mut Encoder) {
        to.len(self.processes());
        (0..self.processes()).for_each(|by| to.list(self.row(by).iter()));
    }
}

impl Encode for Act {
    fn encode(&self, to: &mut Encoder) {
        to.put(&match self {
            Act::Local => (0u8, 0),
            Act::Send(node) => (1, u64::from(node.0)),
            Act::Join(node) => (2, u64::from(node.0)),
            Act::Leave(node) => (3, u64::from(node.0)),
            Act::Broadcast(value) => (4, *value),
        });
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

encode_fields!(enum Record { 0 => Start, 1 => Delivered(message), 2 => Object { key, object, by }, 3 => StartAs(incarnation) });

impl Record {
    /// The kinds, by number: the catalog has a sentence for each.
    pub const KINDS: &'static [&'static str] = &["start", "delivered", "object"];

    /// The record's summary for the trace.
    pub(crate) fn summary(&self) -> RecordSummary {
        match self {
            Record::Start | Record::StartAs(_) => RecordSummary::plain(0, 0),
            Record::Delivered(message) => {
                RecordSummary { kind: 1, node: NodeId(message.origin as u16), figure: message.n as u32 }
            }
            Record::Object { key, .. } => RecordSummary::plain(2, *key),
        }
    }
}

timers! {
    /// The timers of all nodes.
    pub enum Timer {
        /// Process: the next thing that it does by itself.
        Act = "act",
        /// Broadcast and versions: time to gossip with a peer.
        Gossip = "gossip",
        /// TrueTime: a commit's wait is over.
        CommitWait = "commit wait",
        /// Sync: time to ask for the time.
        Poll = "poll",
        /// Client: the request timed out.
        Deadline = "deadline",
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

encode_fields!(enum Ask { 0 => Act(act), 1 => Get(key), 2 => Put(key, value), 3 => Commit });

/// A request with the server that it goes to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// The operation to perform.
    pub ask: Ask,
    /// The server to contact; defaults to the client's own.
    pub target: Option<NodeId>,
}

encode_fields!(Request { ask, target });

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

encode_fields!(enum ClockResponse { 0 => Sent, 1 => Values(values), 2 => Stored, 3 => Committed(at_us) });
