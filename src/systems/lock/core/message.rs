//! The lock system's messages, disk records, timers and client requests.

use super::consensus::watches::Watch;
use crate::base::{Encode, Encoder, NodeId};
use crate::node::{Class, Message as _, MessageKind, RecordSummary, Shape, TimerName};
use crate::systems::raft::core as raft;
use crate::systems::replicated::locks::command::{Lease, Mode, Revision, Sequencer};

/// A lock value, unique across all clients and attempts. Real clients draw 20 random bytes. Here it consists of the client, the
/// operation number (never reused, even after a restart) and the attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Token {
    /// The client that made the attempt.
    pub client: NodeId,
    /// Number of the operation at its client.
    pub op: u32,
    /// The attempt's number within the operation.
    pub attempt: u32,
}

impl Encode for Token {
    fn encode(&self, to: &mut Encoder) {
        to.put(&self.client);
        to.u32(self.op);
        to.u32(self.attempt);
    }
}

/// A message between clients, servers and the resource.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    /// `SET key token NX PX ttl`: if the key is free.
    Set {
        /// The key that names the lock.
        key: u32,
        /// The lock value, which identifies the acquiring attempt.
        token: Token,
        /// Time to live, microseconds.
        ttl_us: u64,
        /// Expiry time by the client's wall clock, in microseconds. Only a broken rule reads it.
        until_wall_us: i64,
        /// The client's attempt counter, used to recognize duplicated requests.
        nth: u32,
    },
    /// The reply to `Set`.
    SetReply {
        /// The key that names the lock.
        key: u32,
        /// The lock value, which identifies the acquiring attempt.
        token: Token,
        /// Whether the node stored the key.
        ok: bool,
        /// The highest fencing token known for the key.
        fence: u64,
    },
    /// Remember this fencing token, if it is greater than all before.
    Raise {
        /// The key that names the lock.
        key: u32,
        /// The lock value, which identifies the acquiring attempt.
        token: Token,
        /// The proposed fencing token.
        fence: u64,
    },
    /// The reply to `Raise`. A yes is sent only once the fencing token is on disk.
    RaiseReply {
        /// The key that names the lock.
        key: u32,
        /// The lock value, which identifies the acquiring attempt.
        token: Token,
        /// Whether the node recorded the fencing token.
        ok: bool,
    },
    /// Compare and delete: remove the key if this token is stored there.
    Delete {
        /// The key that names the lock.
        key: u32,
        /// The lock value, which identifies the acquiring attempt.
        token: Token,
    },
    /// The key does not hold this token (any more).
    DeleteReply {
        /// The key that names the lock.
        key: u32,
        /// The lock value, which identifies the acquiring attempt.
        token: Token,
    },
    /// Compare and renew: reset the key's time to live if it holds this token.
    Extend {
        /// The key that names the lock.
        key: u32,
        /// The lock value, which identifies the acquiring attempt.
        token: Token,
        /// Time to live from now on, microseconds.
        ttl_us: u64,
        /// Expiry time by the client's wall clock, in microseconds. Only a broken rule reads it.
        until_wall_us: i64,
        /// The number of this renewal request for the token.
        nth: u32,
    },
    /// The reply to `Extend`.
    ExtendReply {
        /// The key that names the lock.
        key: u32,
        /// The lock value, which identifies the acquiring attempt.
        token: Token,
        /// The number of the renewal request being answered.
        nth: u32,
        /// Whether the node renewed the key.
        ok: bool,
    },
    /// A holder writes to the resource.
    Write {
        /// Number of the operation at its client.
        seq: u32,
        /// The key that names the lock.
        key: u32,
        /// The lock value, which identifies the acquiring attempt.
        token: Token,
        /// The holder's fencing token; 0 without fencing.
        fence: u64,
        /// The value to write.
        value: u64,
        /// The sequencer sent with the write as proof of holding the lock.
        shown: Option<Sequencer>,
    },
    /// The reply to `Write`.
    WriteReply {
        /// The `seq` of the write being answered.
        seq: u32,
        /// Whether the write was accepted and saved.
        ok: bool,
    },
    /// Consensus: what Raft's servers, and clients with them, say to each other.
    Raft(raft::Message),
    /// Consensus: asks to be notified when the entry ahead is removed.
    Watch(Watch),
    /// Consensus: notifies a waiting client.
    Gone {
        /// The lease that the queue entry belongs to.
        lease: Lease,
        /// The revision that the client was watching.
        watched: Revision,
    },
}

const fn kind(name: &'static str, class: Class, shape: Shape) -> MessageKind {
    MessageKind { name, class, shape }
}

/// Number of the kind `Delete`.
pub const DELETE: u8 = 4;
/// Number of the first kind of Raft's.
pub const RAFT: u8 = 10;
/// Number of the kind `Watch`.
pub const WATCH: u8 = RAFT + raft::Message::KINDS.len() as u8;

impl crate::node::Message for Message {
    const KINDS: &'static [MessageKind] = &[
        kind("Set", Class::Request, Shape::Election),
        kind("SetReply", Class::Reply, Shape::Election),
        kind("Raise", Class::Request, Shape::Control),
        kind("RaiseReply", Class::Reply, Shape::Control),
        kind("Delete", Class::Request, Shape::Control),
        kind("DeleteReply", Class::Reply, Shape::Control),
        kind("Extend", Class::Request, Shape::Election),
        kind("ExtendReply", Class::Reply, Shape::Election),
        kind("Write", Class::Request, Shape::Data),
        kind("WriteReply", Class::Reply, Shape::Data),
        // Raft's, in its order.
        kind("PreVote", Class::Request, Shape::Election),
        kind("PreVoteResponse", Class::Reply, Shape::Election),
        kind("RequestVote", Class::Request, Shape::Election),
        kind("RequestVoteResponse", Class::Reply, Shape::Election),
        kind("AppendEntries", Class::Request, Shape::Data),
        kind("Heartbeat", Class::Request, Shape::Control),
        kind("AppendEntriesResponse", Class::Reply, Shape::Control),
        kind("AppendEntriesRejection", Class::Reply, Shape::Control),
        kind("ClientRequest", Class::Request, Shape::Data),
        kind("ClientResponse", Class::Reply, Shape::Data),
        kind("ClientRedirect", Class::Reply, Shape::Control),
        kind("Watch", Class::Request, Shape::Control),
        kind("Gone", Class::Reply, Shape::Election),
    ];

    fn kind(&self) -> u8 {
        match self {
            Message::Set { .. } => 0,
            Message::SetReply { .. } => 1,
            Message::Raise { .. } => 2,
            Message::RaiseReply { .. } => 3,
            Message::Delete { .. } => DELETE,
            Message::DeleteReply { .. } => 5,
            Message::Extend { .. } => 6,
            Message::ExtendReply { .. } => 7,
            Message::Write { .. } => 8,
            Message::WriteReply { .. } => 9,
            Message::Raft(message) => RAFT + message.kind(),
            Message::Watch(_) => WATCH,
            Message::Gone { .. } => WATCH + 1,
        }
    }

    fn size_bytes(&self) -> u32 {
        // Keys are short names, tokens 20 bytes.
        match self {
            Message::Set { .. } | Message::Extend { .. } | Message::Write { .. } => 64,
            Message::Raise { .. } | Message::Delete { .. } => 48,
            Message::Raft(message) => message.size_bytes(),
            Message::Watch(_) => 32,
            _ => 16,
        }
    }

    fn figure(&self) -> u32 {
        match self {
            Message::Delete { key, .. } | Message::DeleteReply { key, .. } => *key,
            Message::SetReply { ok, .. }
            | Message::RaiseReply { ok, .. }
            | Message::ExtendReply { ok, .. }
            | Message::WriteReply { ok, .. } => u32::from(*ok),
            Message::Raft(message) => message.figure(),
            _ => 0,
        }
    }
}

impl Encode for Message {
    fn encode(&self, to: &mut Encoder) {
        to.u8(crate::node::Message::kind(self));
        match self {
            Message::Set { key, token, ttl_us, until_wall_us, nth } => {
                to.u32(*key);
                to.put(token);
                to.u64(*ttl_us);
                to.i64(*until_wall_us);
                to.u32(*nth);
            }
            Message::SetReply { key, token, ok, fence } => {
                to.u32(*key);
                to.put(token);
                to.bool(*ok);
                to.u64(*fence);
            }
            Message::Raise { key, token, fence } => {
                to.u32(*key);
                to.put(token);
                to.u64(*fence);
            }
            Message::RaiseReply { key, token, ok } => {
                to.u32(*key);
                to.put(token);
                to.bool(*ok);
            }
            Message::Delete { key, token } | Message::DeleteReply { key, token } => {
                to.u32(*key);
                to.put(token);
            }
            Message::Extend { key, token, ttl_us, until_wall_us, nth } => {
                to.u32(*key);
                to.put(token);
                to.u64(*ttl_us);
                to.i64(*until_wall_us);
                to.u32(*nth);
            }
            Message::ExtendReply { key, token, nth, ok } => {
                to.u32(*key);
                to.put(token);
                to.u32(*nth);
                to.bool(*ok);
            }
            Message::Write { seq, key, token, fence, value, shown } => {
                to.u32(*seq);
                to.u32(*key);
                to.put(token);
                to.u64(*fence);
                to.u64(*value);
                shown.iter().for_each(|shown| to.put(shown));
            }
            Message::WriteReply { seq, ok } => {
                to.u32(*seq);
                to.bool(*ok);
            }
            Message::Raft(message) => to.put(message),
            Message::Watch(watch) => to.put(watch),
            Message::Gone { lease, watched } => {
                to.put(lease);
                to.u64(*watched);
            }
        }
    }
}

/// A key as a node keeps it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The lock value, which identifies the acquiring attempt.
    pub token: Token,
    /// What the node's clocks showed when it was stored, or renewed.
    pub since: crate::base::LocalTime,
    /// How long it lives from then on, microseconds.
    pub ttl_us: u64,
    /// When that ends by the client's wall clock, microseconds.
    pub until_wall_us: i64,
}

impl Encode for Entry {
    fn encode(&self, to: &mut Encoder) {
        to.put(&self.token);
        to.u64(self.since.monotonic_us);
        to.i64(self.since.wall_us);
        to.u64(self.ttl_us);
        to.i64(self.until_wall_us);
    }
}

/// A record on disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Record {
    /// The process has started once more.
    Start,
    /// Node: the highest fencing token of a key; resource: that of a write which it accepted.
    Fence {
        /// The key that names the lock.
        key: u32,
        /// The highest fencing token known for the key.
        fence: u64,
    },
    /// Node, if it keeps its keys: a key is now this; `None` if it is gone.
    Key {
        /// The key that names the lock.
        key: u32,
        /// The stored entry, if any.
        entry: Option<Entry>,
    },
    /// Resource: a write that it accepted.
    Accepted(Accepted),
    /// Consensus: what a Raft server keeps.
    Raft(raft::Record),
}

impl Encode for Record {
    fn encode(&self, to: &mut Encoder) {
        match self {
            Record::Start => to.u8(0),
            Record::Fence { key, fence } => {
                to.u8(1);
                to.u32(*key);
                to.u64(*fence);
            }
            Record::Key { key, entry } => {
                to.u8(2);
                to.u32(*key);
                to.option(entry.as_ref());
            }
            Record::Accepted(write) => {
                to.u8(3);
                to.put(write);
            }
            Record::Raft(record) => {
                to.u8(4);
                to.put(record);
            }
        }
    }
}

impl Record {
    /// The kinds, by number: the catalog has a sentence for each.
    pub const KINDS: &'static [&'static str] = &["start", "fence", "key", "accepted", "vote", "term", "entries"];

    /// A summary of the record for event sentences.
    pub(crate) fn told(&self) -> RecordSummary {
        match self {
            Record::Start => RecordSummary::plain(0, 0),
            Record::Fence { fence, .. } => RecordSummary::plain(1, *fence as u32),
            Record::Key { key, .. } => RecordSummary::plain(2, *key),
            Record::Accepted(write) => RecordSummary { kind: 3, node: write.token.client, figure: write.value as u32 },
            Record::Raft(record) => {
                let told = record.told();
                RecordSummary { kind: told.kind + 4, ..told }
            }
        }
    }
}

/// A write that the resource accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Accepted {
    /// The key that names the lock.
    pub key: u32,
    /// The lock value, which identifies the acquiring attempt.
    pub token: Token,
    /// The holder's fencing token; 0 without fencing.
    pub fence: u64,
    /// The value to write.
    pub value: u64,
}

impl Encode for Accepted {
    fn encode(&self, to: &mut Encoder) {
        to.u32(self.key);
        to.put(&self.token);
        to.u64(self.fence);
        to.u64(self.value);
    }
}

/// The timers of all nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Timer {
    /// Client: a lock has expired by its own clock.
    Validity = 0,
    /// Client or resource: a request has timed out.
    Reply = 1,
    /// Client: time for the next attempt.
    Retry = 2,
    /// Client: the work under a lock is done, its result is to be written.
    Work = 3,
    /// Node: every key that it may have forgotten has expired.
    Away = 4,
    /// Consensus: no leader has been heard from.
    Election = 5,
    /// Consensus, leader: the next heartbeats are due.
    Heartbeat = 6,
    /// Consensus, leader: time to see whether a majority still answers.
    CheckQuorum = 7,
    /// Consensus, leader: a lease or a delay is over.
    Lease = 8,
    /// Consensus, client: the next keep-alive is due.
    KeepAlive = 9,
}

impl Timer {
    const ALL: [Timer; 10] = [
        Timer::Validity,
        Timer::Reply,
        Timer::Retry,
        Timer::Work,
        Timer::Away,
        Timer::Election,
        Timer::Heartbeat,
        Timer::CheckQuorum,
        Timer::Lease,
        Timer::KeepAlive,
    ];
}

impl TimerName for Timer {
    const NAMES: &'static [&'static str] =
        &["validity", "reply", "retry", "work", "away", "election", "heartbeat", "check quorum", "lease", "keep-alive"];

    fn index(self) -> u8 {
        self as u8
    }

    fn from_index(index: u8) -> Option<Timer> {
        Timer::ALL.get(index as usize).copied()
    }
}

/// A workload request to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ask {
    /// Take the lock.
    Acquire,
    /// Release the lock.
    Release,
    /// Renew the lock.
    Extend,
    /// Write a value to the resource, as holder.
    Write(u64),
    /// Take the lock, work for the given microseconds, write a value, release the lock.
    Use {
        /// Duration of the work, in microseconds.
        work_us: u64,
        /// The value to write.
        value: u64,
    },
}

/// A request. One client serves several owners, as one object of a program does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// The operation to perform.
    pub ask: Ask,
    /// The key that names the lock.
    pub key: u32,
    /// The owner's id, meaningful only within this client.
    pub owner: u64,
    /// Exclusive or shared. Redlock supports only exclusive locks.
    pub mode: Mode,
}

impl Encode for Request {
    fn encode(&self, to: &mut Encoder) {
        if self.mode == Mode::Shared {
            to.u8(16);
        }
        match self.ask {
            Ask::Acquire => to.u8(0),
            Ask::Release => to.u8(1),
            Ask::Extend => to.u8(2),
            Ask::Write(value) => {
                to.u8(3);
                to.u64(value);
            }
            Ask::Use { work_us, value } => {
                to.u8(4);
                to.u64(work_us);
                to.u64(value);
            }
        }
        to.u32(self.key);
        to.u64(self.owner);
    }
}

/// The result of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LockResponse {
    /// The lock was acquired.
    Acquired {
        /// The holder's fencing token; 0 without fencing.
        fence: u64,
        /// Validity, microseconds.
        for_us: u64,
    },
    /// The lock was released.
    Released,
    /// The lock was renewed and is valid for this many microseconds.
    Extended(u64),
    /// The resource has accepted the value.
    Written,
}

impl Encode for LockResponse {
    fn encode(&self, to: &mut Encoder) {
        match self {
            LockResponse::Acquired { fence, for_us } => {
                to.u8(0);
                to.u64(*fence);
                to.u64(*for_us);
            }
            LockResponse::Released => to.u8(1),
            LockResponse::Extended(for_us) => {
                to.u8(2);
                to.u64(*for_us);
            }
            LockResponse::Written => to.u8(3),
        }
    }
}
