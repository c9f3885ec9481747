//! The messages between servers and clients (paper, figure 2).
//!
//! A response carries its sender's term and the log position it refers to, so a delayed response cannot be mistaken for the
//! response to a later request.

use super::entry::{Entries, Index, Term};
use super::snapshot::Chunk;
use netsplit_base::{NodeId, encode_fields};
use netsplit_node::messages;
use netsplit_replicated::machine;
use std::sync::Arc;

/// A message of a Raft cluster. The sender is known from the network.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    /// A candidate, or a server that would like to become one, asks for a vote.
    RequestVote {
        /// True: only asks whether it would get the vote (thesis 9.6).
        pre: bool,
        /// The term of the election: the candidate's, or the one it would enter.
        term: Term,
        /// Index of the candidate's last entry.
        last_index: Index,
        /// Term of the candidate's last entry.
        last_term: Term,
    },
    /// The response to a vote or pre-vote request.
    RequestVoteResponse {
        /// True if this responds to a pre-vote.
        pre: bool,
        /// The voter's term; of a granted pre-vote, the term that was asked for.
        term: Term,
        /// Whether the vote is given.
        granted: bool,
    },
    /// The leader replicates entries; with none, a heartbeat.
    AppendEntries {
        /// The leader's term.
        term: Term,
        /// Index of the entry before the new ones.
        prev_index: Index,
        /// Term of that entry.
        prev_term: Term,
        /// The leader's commit index.
        commit: Index,
        /// The entries from `prev_index + 1` on.
        entries: Entries,
    },
    /// The follower has these entries on disk.
    AppendEntriesAccepted {
        /// The follower's term.
        term: Term,
        /// The last index of the acknowledged request; the logs match up to here.
        match_index: Index,
    },
    /// The follower has no such previous entry, or is in a later term.
    AppendEntriesRejected {
        /// The follower's term.
        term: Term,
        /// The previous index that was refused.
        prev_index: Index,
        /// Where the logs may agree at the latest: the follower's last entry, up to `prev_index`, whose term is no later than
        /// the refused one.
        hint_index: Index,
        /// Term of that entry.
        hint_term: Term,
    },
    /// A client asks for an operation.
    ClientRequest {
        /// Its number in the client's session.
        seq: u32,
        /// The operation to apply to the state machine.
        op: machine::Op,
    },
    /// The operation took effect.
    ClientAnswer {
        /// Sequence number of the completed request.
        seq: u32,
        /// The state machine's result.
        answer: machine::ApplyResult,
    },
    /// The server is not the leader.
    ClientRedirect {
        /// Sequence number of the rejected request.
        seq: u32,
        /// The leader, if the server knows one.
        leader: Option<NodeId>,
    },
    /// The leader sends a part of its snapshot. The follower answers the last part with [`Message::AppendEntriesAccepted`].
    InstallSnapshot {
        /// The leader's term.
        term: Term,
        /// The part, with the snapshot's last index, last term and configuration.
        chunk: Arc<Chunk>,
    },
    /// The follower needs more of a snapshot.
    InstallSnapshotResponse {
        /// The follower's term.
        term: Term,
        /// The snapshot's last index.
        index: Index,
        /// The number of its items that the follower has.
        received: u32,
    },
    /// The leader tells its successor to start an election now (thesis 3.10).
    TimeoutNow {
        /// The leader's term.
        term: Term,
    },
    /// A RequestVote that the leader has asked for, so that voters grant it although they hear from that leader (thesis 4.2.3).
    TransferVote {
        /// The candidate's term.
        term: Term,
        /// Index of the candidate's last entry.
        last_index: Index,
        /// Term of the candidate's last entry.
        last_term: Term,
    },
    /// A numbered heartbeat, with which the leader confirms for reads that it still leads (thesis 6.4).
    ReadHeartbeat {
        /// The leader's term.
        term: Term,
        /// The number of the round in that term.
        round: u64,
    },
    /// The response to a numbered heartbeat.
    ReadHeartbeatResponse {
        /// The voter's term.
        term: Term,
        /// The answered round; 0 if the heartbeat was of an earlier term.
        round: u64,
    },
    /// A follower asks the leader how far it must have applied the log to answer a read.
    ReadIndex {
        /// The client of the read.
        client: NodeId,
        /// The read's number at that client.
        seq: u32,
    },
    /// The leader's confirmed read index.
    ReadIndexResponse {
        /// The client of the read.
        client: NodeId,
        /// The read's number at that client.
        seq: u32,
        /// The index that the follower must have applied.
        index: Index,
    },
}

// The kind already tells a pre-vote from a vote.
encode_fields!(enum Message by netsplit_node::Message::kind {
    RequestVote { term, last_index, last_term; skip pre },
    RequestVoteResponse { term, granted; skip pre },
    AppendEntries { term, prev_index, prev_term, commit, entries },
    AppendEntriesAccepted { term, match_index },
    AppendEntriesRejected { term, prev_index, hint_index, hint_term },
    ClientRequest { seq, op },
    ClientAnswer { seq, answer },
    ClientRedirect { seq, leader },
    InstallSnapshot { term, chunk },
    InstallSnapshotResponse { term, index, received },
    TimeoutNow { term },
    TransferVote { term, last_index, last_term },
    ReadHeartbeat { term, round },
    ReadHeartbeatResponse { term, round },
    ReadIndex { client, seq },
    ReadIndexResponse { client, seq, index },
});

impl Message {
    /// The number of kinds, from the first, that a cluster without snapshots, transfers and fast reads sends.
    pub const BASIC_KINDS: u8 = 11;

    /// The sender's term; `None` for a message on behalf of a client.
    pub fn term(&self) -> Option<Term> {
        match *self {
            Message::RequestVote { term, .. }
            | Message::RequestVoteResponse { term, .. }
            | Message::AppendEntries { term, .. }
            | Message::AppendEntriesAccepted { term, .. }
            | Message::AppendEntriesRejected { term, .. }
            | Message::InstallSnapshot { term, .. }
            | Message::InstallSnapshotResponse { term, .. }
            | Message::TimeoutNow { term }
            | Message::TransferVote { term, .. }
            | Message::ReadHeartbeat { term, .. }
            | Message::ReadHeartbeatResponse { term, .. } => Some(term),
            Message::ReadIndex { .. } | Message::ReadIndexResponse { .. } => None,
            Message::ClientRequest { .. } | Message::ClientAnswer { .. } | Message::ClientRedirect { .. } => None,
        }
    }
}

impl netsplit_node::Message for Message {
    messages! {
        Message::RequestVote { pre: true, .. } => PreVote, Request, Election;
        Message::RequestVoteResponse { pre: true, .. } => PreVoteResponse, Reply, Election;
        Message::RequestVote { .. } => RequestVote, Request, Election;
        Message::RequestVoteResponse { .. } => RequestVoteResponse, Reply, Election;
        Message::AppendEntries { entries, .. } if !entries.is_empty() => AppendEntries, Request, Data;
        Message::AppendEntries { .. } => Heartbeat, Request, Control;
        Message::AppendEntriesAccepted { .. } => AppendEntriesResponse, Reply, Control;
        Message::AppendEntriesRejected { .. } => AppendEntriesRejection, Reply, Control;
        Message::ClientRequest { .. } => ClientRequest, Request, Data;
        Message::ClientAnswer { .. } => ClientResponse, Reply, Data;
        Message::ClientRedirect { .. } => ClientRedirect, Reply, Control;
        Message::InstallSnapshot { .. } => InstallSnapshot, Request, Data;
        Message::InstallSnapshotResponse { .. } => InstallSnapshotResponse, Reply, Control;
        Message::TimeoutNow { .. } => TimeoutNow, OneWay, Election;
        Message::TransferVote { .. } => TransferVote, Request, Election;
        Message::ReadHeartbeat { .. } => ReadHeartbeat, Request, Control;
        Message::ReadHeartbeatResponse { .. } => ReadHeartbeatResponse, Reply, Control;
        Message::ReadIndex { .. } => ReadIndex, Request, Control;
        Message::ReadIndexResponse { .. } => ReadIndexResponse, Reply, Control;
    }

    fn size_bytes(&self) -> u32 {
        match self {
            Message::RequestVote { .. } | Message::TransferVote { .. } => 25,
            Message::RequestVoteResponse { .. } => 10,
            Message::AppendEntries { entries, .. } => 41 + entries.iter().map(|entry| entry.size_bytes()).sum::<u32>(),
            Message::AppendEntriesAccepted { .. } => 17,
            Message::AppendEntriesRejected { .. } => 33,
            Message::ClientRequest { .. } => 26,
            Message::ClientAnswer { answer, .. } => 5 + answer.size_bytes(),
            Message::ClientRedirect { .. } => 8,
            Message::InstallSnapshot { chunk, .. } => 9 + chunk.size_bytes(),
            Message::InstallSnapshotResponse { .. } => 21,
            Message::TimeoutNow { .. } => 9,
            Message::ReadHeartbeat { .. } | Message::ReadHeartbeatResponse { .. } => 17,
            Message::ReadIndex { .. } => 7,
            Message::ReadIndexResponse { .. } => 15,
        }
    }

    fn figure(&self) -> u32 {
        match self {
            Message::RequestVoteResponse { granted, .. } => u32::from(*granted),
            Message::AppendEntries { term, prev_index, entries, .. } => match entries.len() as u64 {
                0 => *term as u32,
                count => (*prev_index + count) as u32,
            },
            Message::AppendEntriesAccepted { match_index, .. } => *match_index as u32,
            Message::ClientAnswer { .. } => 1,
            Message::InstallSnapshot { chunk, .. } => chunk.header.index as u32,
            Message::InstallSnapshotResponse { received, .. } => *received,
            Message::ReadHeartbeat { round, .. } | Message::ReadHeartbeatResponse { round, .. } => *round as u32,
            Message::ReadIndexResponse { index, .. } => *index as u32,
            _ => 0,
        }
    }
}
