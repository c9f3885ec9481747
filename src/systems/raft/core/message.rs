//! The messages between servers and clients (paper, figure 2).
//!
//! A response carries its sender's term and the log position it refers to, so a delayed response cannot be mistaken for the
//! response to a later request.

use super::entry::{Entries, Index, Term};
use crate::base::{NodeId, encode_fields};
use crate::node::messages;
use crate::systems::replicated::machine;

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
}

// The kind already tells a pre-vote from a vote.
encode_fields!(enum Message by crate::node::Message::kind {
    RequestVote { term, last_index, last_term; skip pre },
    RequestVoteResponse { term, granted; skip pre },
    AppendEntries { term, prev_index, prev_term, commit, entries },
    AppendEntriesAccepted { term, match_index },
    AppendEntriesRejected { term, prev_index, hint_index, hint_term },
    ClientRequest { seq, op },
    ClientAnswer { seq, answer },
    ClientRedirect { seq, leader },
});

impl Message {
    /// The sender's term; `None` for what clients and servers say to each other.
    pub fn term(&self) -> Option<Term> {
        match *self {
            Message::RequestVote { term, .. }
            | Message::RequestVoteResponse { term, .. }
            | Message::AppendEntries { term, .. }
            | Message::AppendEntriesAccepted { term, .. }
            | Message::AppendEntriesRejected { term, .. } => Some(term),
            Message::ClientRequest { .. } | Message::ClientAnswer { .. } | Message::ClientRedirect { .. } => None,
        }
    }
}

impl crate::node::Message for Message {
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
    }

    fn size_bytes(&self) -> u32 {
        match self {
            Message::RequestVote { .. } => 25,
            Message::RequestVoteResponse { .. } => 10,
            Message::AppendEntries { entries, .. } => 41 + entries.iter().map(|entry| entry.size_bytes()).sum::<u32>(),
            Message::AppendEntriesAccepted { .. } => 17,
            Message::AppendEntriesRejected { .. } => 33,
            Message::ClientRequest { .. } => 26,
            Message::ClientAnswer { answer, .. } => 5 + answer.size_bytes(),
            Message::ClientRedirect { .. } => 8,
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
            _ => 0,
        }
    }
}
