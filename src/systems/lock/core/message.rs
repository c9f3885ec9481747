//! The lock system's messages, disk records, timers and client requests.

use super::consensus::watches::Watch;
use netsplit_base::encode::{items, when};
use netsplit_base::{NodeId, encode_fields};
use netsplit_node::{RecordSummary, kind_enum, messages, timers};
use netsplit_raft::core as raft;
use netsplit_replicated::locks::command::{Lease, Mode, Revision, Sequencer};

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

encode_fields!(Token { client, op, attempt });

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

encode_fields!(enum Message by netsplit_node::Message::kind {
    Set { key, token, ttl_us, until_wall_us, nth },
    SetReply { key, token, ok, fence },
    Raise { key, token, fence },
    RaiseReply { key, token, ok },
    Delete { key, token },
    DeleteReply { key, token },
    Extend { key, token, ttl_us, until_wall_us, nth },
    ExtendReply { key, token, nth, ok },
    Write { seq, key, token, fence, value, shown => items(shown) },
    WriteReply { seq, ok },
    Raft(message),
    Watch(watch),
    Gone { lease, watched },
});

/// Number of the kind `Delete`.
pub const DELETE: u8 = 4;
/// Number of Raft's first kind.
pub const RAFT: u8 = 10;
/// Number of the kind `Watch`.
pub const WATCH: u8 = RAFT + raft::Message::BASIC_KINDS;

impl netsplit_node::Message for Message {
    messages! {
        Message::Set { .. } => Set, Request, Election;
        Message::SetReply { .. } => SetReply, Reply, Election;
        Message::Raise { .. } => Raise, Request, Control;
        Message::RaiseReply { .. } => RaiseReply, Reply, Control;
        Message::Delete { .. } => Delete, Request, Control;
        Message::DeleteReply { .. } => DeleteReply, Reply, Control;
        Message::Extend { .. } => Extend, Request, Election;
        Message::ExtendReply { .. } => ExtendReply, Reply, Election;
        Message::Write { .. } => Write, Request, Data;
        Message::WriteReply { .. } => WriteReply, Reply, Data;
        // Raft's basic kinds, in Raft's order. Lock servers send none of the others.
        Message::Raft(raft::Message::RequestVote { pre: true, .. }) => PreVote, Request, Election;
        Message::Raft(raft::Message::RequestVoteResponse { pre: true, .. }) => PreVoteResponse, Reply, Election;
        Message::Raft(raft::Message::RequestVote { .. }) => RequestVote, Request, Election;
        Message::Raft(raft::Message::RequestVoteResponse { .. }) => RequestVoteResponse, Reply, Election;
        Message::Raft(raft::Message::AppendEntries { entries, .. }) if !entries.is_empty() => AppendEntries, Request, Data;
        Message::Raft(raft::Message::AppendEntries { .. }) => Heartbeat, Request, Control;
        Message::Raft(raft::Message::AppendEntriesAccepted { .. }) => AppendEntriesResponse, Reply, Control;
        Message::Raft(raft::Message::AppendEntriesRejected { .. }) => AppendEntriesRejection, Reply, Control;
        Message::Raft(raft::Message::ClientRequest { .. }) => ClientRequest, Request, Data;
        Message::Raft(raft::Message::ClientAnswer { .. }) => ClientResponse, Reply, Data;
        Message::Raft(_) => ClientRedirect, Reply, Control;
        Message::Watch(_) => Watch, Request, Control;
        Message::Gone { .. } => Gone, Reply, Election;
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

kind_enum! {
    /// The message kinds that checks and views tell apart.
    enum Kind of Message { Set, SetReply, Raise, Delete, Extend, ExtendReply, Write }
}

/// A key as a node keeps it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The lock value, which identifies the acquiring attempt.
    pub token: Token,
    /// What the node's clocks showed when it was stored, or renewed.
    pub since: netsplit_base::LocalTime,
    /// The new time to live, microseconds.
    pub ttl_us: u64,
    /// When that ends by the client's wall clock, microseconds.
    pub until_wall_us: i64,
}

encode_fields!(Entry { token, since, ttl_us, until_wall_us });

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

encode_fields!(enum Record {
    0 => Start,
    1 => Fence { key, fence },
    2 => Key { key, entry },
    3 => Accepted(write),
    4 => Raft(record),
});

impl Record {
    /// The kinds, by number: the catalog has a sentence for each.
    pub const KINDS: &'static [&'static str] = &["start", "fence", "key", "accepted", "vote", "term", "entries"];

    /// A summary of the record for event sentences.
    pub(crate) fn summary(&self) -> RecordSummary {
        match self {
            Record::Start => RecordSummary::plain(0, 0),
            Record::Fence { fence, .. } => RecordSummary::plain(1, *fence as u32),
            Record::Key { key, .. } => RecordSummary::plain(2, *key),
            Record::Accepted(write) => RecordSummary { kind: 3, node: write.token.client, figure: write.value as u32 },
            Record::Raft(record) => {
                let summary = record.summary();
                RecordSummary { kind: summary.kind + 4, ..summary }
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

encode_fields!(Accepted { key, token, fence, value });

timers! {
    /// The timers of all nodes.
    pub enum Timer {
        /// Client: a lock has expired by its own clock.
        Validity = "validity",
        /// Client or resource: a request has timed out.
        Reply = "reply",
        /// Client: time for the next attempt.
        Retry = "retry",
        /// Client: the work under a lock is done, its result is to be written.
        Work = "work",
        /// Node: every key that it may have forgotten has expired.
        Away = "away",
        /// Consensus: no leader has been heard from.
        Election = "election",
        /// Consensus, leader: the next heartbeats are due.
        Heartbeat = "heartbeat",
        /// Consensus, leader: time to see whether a majority still answers.
        CheckQuorum = "check quorum",
        /// Consensus, leader: a lease or a delay is over.
        Lease = "lease",
        /// Consensus, client: the next keep-alive is due.
        KeepAlive = "keep-alive",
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

encode_fields!(enum Ask {
    0 => Acquire,
    1 => Release,
    2 => Extend,
    3 => Write(value),
    4 => Use { work_us, value },
});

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

encode_fields!(Request { mode => when(*mode == Mode::Shared, 16u8), ask, key, owner });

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

encode_fields!(enum LockResponse { 0 => Acquired { fence, for_us }, 1 => Released, 2 => Extended(for_us), 3 => Written });

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_node::Message as _;

    #[test]
    fn the_constants_and_rafts_kinds_match_the_table() {
        let name = |kind: u8| Message::KINDS[usize::from(kind)].name;
        assert_eq!([DELETE, WATCH].map(name), ["Delete", "Watch"]);
        assert!(
            (RAFT..WATCH).map(name).eq(raft::Message::KINDS.iter().take(raft::Message::BASIC_KINDS.into()).map(|kind| kind.name))
        );
    }
}
