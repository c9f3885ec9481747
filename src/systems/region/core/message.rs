//! Messages, timers, disk records and requests.

use super::database::Database;
use netsplit_base::{NodeId, OpId, encode_fields};
use netsplit_node::{RecordSummary, Slot, kind_enum, messages, timers};
use netsplit_raft::core as raft;
use netsplit_replicated::kv::{KvResult, Op};
use netsplit_router::core::config::Regions;
use netsplit_router::core::message as routing;
use netsplit_store::core::ap::{Actor, Dot, Object, Vector};
use std::sync::Arc;

/// The expected value with which a conditional write demands that the key has no value.
pub(crate) const ABSENT: u64 = 0;

/// A request to a user, or an operator's order to the controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    /// An operation, sent to the target or else to the region that DNS names. The result of a generated one is routine.
    Data { op: Op, target: Option<NodeId>, is_generated: bool },
    /// Makes this region the writer at once.
    Failover(u8),
    /// Makes this region the writer when it has caught up.
    Switchover(u8),
}

encode_fields!(enum Request { 0 => Data { op, target; skip is_generated }, 1 => Failover(region), 2 => Switchover(region) });

/// A user's operation on its way to a region.
#[derive(Clone, Debug)]
pub(crate) struct Call {
    pub(crate) id: OpId,
    pub(crate) op: Op,
    /// The session token: the writes to this key that the user has made or read.
    pub(crate) token: Vector<Actor>,
    /// The siblings that the user has read, which a write replaces.
    pub(crate) read: Vec<Dot>,
}

encode_fields!(Call { id, op, token, read });

/// The result of a call, with the copy that it came from.
#[derive(Clone, Debug)]
pub(crate) struct Reply {
    pub(crate) id: OpId,
    pub(crate) result: KvResult,
    pub(crate) object: Arc<Object>,
    /// The region that executed the call, which another one may have forwarded. Only notes read it.
    pub(crate) executor: NodeId,
}

encode_fields!(Reply { id, result, object; skip executor });

/// An entry of a replication log: a key's copy after a write.
#[derive(Clone, Debug)]
pub(crate) struct Entry {
    pub(crate) id: OpId,
    pub(crate) key: u32,
    /// `None` if the write's condition failed. A repeated request must fail again, even after a restart or at a new writer.
    pub(crate) object: Option<Arc<Object>>,
}

encode_fields!(Entry { id, key, object });

/// Consecutive entries of a replication log. Positions count entries from the start of the epoch.
#[derive(Clone, Debug)]
pub(crate) struct Batch {
    pub(crate) epoch: u64,
    /// The position up to which the sender no longer keeps entries for the receiver.
    pub(crate) acknowledged: u64,
    /// The position before the first entry.
    pub(crate) after: u64,
    pub(crate) entries: Arc<[Entry]>,
}

encode_fields!(Batch { epoch, acknowledged, after, entries });

/// The controller's decision on the writer region.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Assignment {
    /// The number of the decision. A region follows the highest that it has seen.
    pub(crate) revision: u32,
    /// The number of the writer, from 1. Each epoch starts from the database that its writer has then.
    pub epoch: u64,
    pub writer: u8,
    /// The target of a switchover in progress, during which the writer is read-only.
    pub(crate) successor: Option<u8>,
    /// Whether a failover began the epoch.
    pub(crate) is_forced: bool,
}

encode_fields!(Assignment { revision, epoch, writer, successor, is_forced });

impl Assignment {
    pub(crate) const FIRST: Assignment = Assignment { revision: 0, epoch: 1, writer: 0, successor: None, is_forced: false };
}

/// A new writer's whole database, and the position in its log that the database reflects.
#[derive(Clone, Debug)]
pub(crate) struct Snapshot {
    pub(crate) assignment: Assignment,
    pub(crate) position: u64,
    pub(crate) database: Database,
}

encode_fields!(Snapshot { assignment, position, database });

/// A message between nodes.
#[derive(Clone, Debug)]
pub enum Message {
    Call(Arc<Call>),
    Reply(Arc<Reply>),
    /// A call that one region passes to the writer, the key's home or Raft's leader.
    Forward(Arc<Call>),
    ForwardReply(Arc<Reply>),
    Replicate(Batch),
    Rebuild(Arc<Snapshot>),
    /// The position in the receiver's log up to which the sender has all entries on disk.
    Replicated {
        epoch: u64,
        position: u64,
    },
    Assign(Assignment),
    /// A region's confirmation that it follows a revision: it has the writer's database or, as the writer in a switchover, has
    /// sent every write to its successor.
    Assigned {
        revision: u32,
    },
    /// The regions that DNS finds healthy.
    Health(Regions),
    /// The index up to which all regions have Raft's committed log on disk.
    Trim(u64),
    Routing(routing::Message),
    Raft(raft::Message),
}

encode_fields!(enum Message by netsplit_node::Message::kind {
    Call(call),
    Reply(reply),
    Forward(call),
    ForwardReply(reply),
    Replicate(batch),
    Rebuild(snapshot),
    Replicated { epoch, position },
    Assign(assignment),
    Assigned { revision },
    Health(regions),
    Trim(index),
    Routing(message),
    Raft(message),
});

impl netsplit_node::Message for Message {
    messages! {
        Message::Call(_) => Call, Request, Data;
        Message::Reply(_) => Reply, Reply, Data;
        Message::Forward(_) => Forward, Request, Data;
        Message::ForwardReply(_) => ForwardReply, Reply, Data;
        Message::Replicate(_) => Replicate, Request, Data;
        Message::Rebuild(_) => Rebuild, Request, Data;
        Message::Replicated { .. } => Replicated, Reply, Control;
        Message::Assign(_) => Assign, Request, Election;
        Message::Assigned { .. } => Assigned, Reply, Election;
        Message::Health(_) => Health, OneWay, Control;
        Message::Trim(_) => Trim, OneWay, Control;
        // The router and Raft have more kinds, which no node sends here.
        Message::Routing(routing::Message::Query { .. }) => Query, Request, Control;
        Message::Routing(routing::Message::Answer { .. }) => Answer, Reply, Control;
        Message::Routing(routing::Message::Connect { .. }) => Connect, Request, Control;
        Message::Routing(routing::Message::Connected { .. }) => Connected, Reply, Control;
        Message::Routing(routing::Message::Check { .. }) => Check, Request, Control;
        Message::Routing(routing::Message::Checked { .. }) => Checked, Reply, Control;
        Message::Routing(_) => Report, OneWay, Control;
        Message::Raft(raft::Message::RequestVote { pre: true, .. }) => PreVote, Request, Election;
        Message::Raft(raft::Message::RequestVoteResponse { pre: true, .. }) => PreVoteResponse, Reply, Election;
        Message::Raft(raft::Message::RequestVote { .. }) => RequestVote, Request, Election;
        Message::Raft(raft::Message::RequestVoteResponse { .. }) => RequestVoteResponse, Reply, Election;
        Message::Raft(raft::Message::AppendEntries { entries, .. }) if !entries.is_empty() => AppendEntries, Request, Data;
        Message::Raft(raft::Message::AppendEntries { .. }) => Heartbeat, Request, Control;
        Message::Raft(raft::Message::AppendEntriesAccepted { .. }) => AppendEntriesResponse, Reply, Control;
        Message::Raft(_) => AppendEntriesRejection, Reply, Control;
    }

    fn size_bytes(&self) -> u32 {
        const ITEM: u32 = 100;
        match self {
            Message::Routing(message) => message.size_bytes(),
            Message::Raft(message) => message.size_bytes(),
            Message::Replicate(_) | Message::Rebuild(_) => ITEM.saturating_mul(self.figure().saturating_add(1)),
            _ => ITEM,
        }
    }

    fn figure(&self) -> u32 {
        match self {
            Message::Call(call) | Message::Forward(call) => call.op.key().0,
            Message::Replicate(batch) => batch.entries.len() as u32,
            Message::Rebuild(snapshot) => snapshot.database.items().len() as u32,
            Message::Replicated { position, .. } | Message::Trim(position) => *position as u32,
            Message::Health(regions) => regions.len(),
            Message::Routing(message) => message.figure(),
            Message::Raft(message) => message.figure(),
            Message::Reply(_) | Message::ForwardReply(_) | Message::Assign(_) | Message::Assigned { .. } => 1,
        }
    }
}

kind_enum! {
    /// The message kinds that checks and views tell apart.
    enum Kind of Message { Forward, ForwardReply, Replicate, Rebuild, AppendEntries, AppendEntriesResponse }
}

timers! {
    /// The timers of all nodes.
    pub enum Timer {
        /// A region sends new entries of its log, or old ones again.
        Replicate = "replicate",
        /// A new writer is ready.
        Promotion = "promotion",
        /// A user or the controller repeats a request, or gives up.
        Retry = "retry",
        /// A user's DNS answer expires.
        Resolve = "resolve",
        // The router's timers.
        Check = "check",
        Reply = "reply",
        Report = "report",
        Silence = "silence",
        // Raft's timers.
        Election = "election",
        Heartbeat = "heartbeat",
        CheckQuorum = "check quorum",
    }
}

/// A record on disk.
#[derive(Clone, Debug)]
pub enum Record {
    /// The first record of a region or the controller. Its absence shows that the disk was lost.
    Installed,
    /// A write of this region. One record holds it for both the database and the log, so no crash can separate them.
    Write(Entry),
    /// A peer's log up to a position, as the copies that resulted here.
    Applied {
        from: u8,
        position: u64,
        entries: Arc<[Entry]>,
    },
    Rebuilt(Arc<Snapshot>),
    Assigned(Assignment),
    /// The epoch whose promotion is complete.
    Promoted(u64),
    /// Whether DNS has found the writer of an epoch healthy. Only a writer that began unhealthy has such records.
    Trusted(u64, bool),
    /// The position up to which every peer has this region's log.
    Trimmed(u64),
    Routing(routing::Record),
    Raft(raft::Record),
}

encode_fields!(enum Record {
    0 => Installed,
    1 => Write(entry),
    2 => Applied { from, position, entries },
    3 => Rebuilt(snapshot),
    4 => Assigned(assignment),
    5 => Trimmed(position),
    6 => Routing(record),
    7 => Raft(record),
    8 => Promoted(epoch),
    9 => Trusted(epoch, is_trusted),
});

impl Record {
    /// The kinds that nodes write, by number. The last three are Raft's.
    pub(crate) const KINDS: &'static [&'static str] =
        &["write", "applied", "rebuilt", "assigned", "trimmed", "health", "vote", "term", "entries"];

    pub(super) fn summary(&self) -> RecordSummary {
        match self {
            Record::Installed => RecordSummary::plain(0, 0),
            Record::Write(entry) => RecordSummary { kind: 0, node: entry.id.client, figure: entry.key },
            Record::Applied { entries, .. } => RecordSummary::plain(1, entries.len() as u32),
            Record::Rebuilt(snapshot) => RecordSummary::plain(2, snapshot.database.items().len() as u32),
            Record::Assigned(assignment) => RecordSummary::plain(3, assignment.epoch as u32),
            Record::Promoted(epoch) | Record::Trusted(epoch, _) => RecordSummary::plain(3, *epoch as u32),
            Record::Trimmed(position) => RecordSummary::plain(4, *position as u32),
            Record::Routing(record) => RecordSummary { kind: 5, ..record.summary() },
            Record::Raft(record) => RecordSummary { kind: 6 + record.summary().kind, ..record.summary() },
        }
    }

    /// The records of a disk that has lost none. A torn record was never acknowledged, so it does not count.
    pub(super) fn of_complete(disk: Vec<Slot<Record>>) -> Option<Vec<Record>> {
        let is_installed = matches!(disk.first(), Some(Slot::Intact(Record::Installed)));
        let is_damaged = disk.iter().any(|slot| matches!(slot, Slot::Corrupt));
        (is_installed && !is_damaged).then(|| disk.into_iter().filter_map(Slot::intact).collect())
    }
}
