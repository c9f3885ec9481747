//! Messages, records, timers and requests.

use super::value::{Ballot, Proposal, SlotNumber, Vote};
use netsplit_base::encode_fields;
use netsplit_node::{self as node, RecordSummary, kind_enum, messages, timers};
use netsplit_raft::core as raft;
use netsplit_replicated::machine::ApplyResult;
use std::sync::Arc;

/// A message. Every reply names the ballot that it answers, so a late reply cannot be mistaken for a newer one.
#[derive(Clone, Debug)]
pub enum Message {
    /// Phase 1a: asks for a promise, and for the votes in all slots from `first` onward.
    Prepare { ballot: Ballot, first: SlotNumber },
    /// Phase 1b: the acceptor will vote in no lower ballot. It reports its last vote in each slot.
    Promise { ballot: Ballot, votes: Arc<[(SlotNumber, Vote)]> },
    /// Phase 2a: asks for votes. It also carries a leader's commit notice, as a heartbeat does.
    Accept { ballot: Ballot, proposals: Arc<[Proposal]>, chosen_up_to: SlotNumber },
    /// Phase 2b: the acceptor's votes are on its disk.
    Accepted { ballot: Ballot, proposals: Arc<[Proposal]> },
    /// The sender knows a higher ballot.
    Reject { ballot: Ballot, higher: Ballot },
    /// The leader is alive, and all slots up to `chosen_up_to` are chosen.
    Heartbeat { ballot: Ballot, chosen_up_to: SlotNumber },
    /// Asks for the chosen values from slot `first` onward.
    Fetch { first: SlotNumber },
    /// The chosen values of consecutive slots. Their ballots are only for display.
    Chosen { first: SlotNumber, votes: Arc<[Vote]> },
    /// One of Raft's three messages between a client and a server.
    Client(raft::Message),
}

encode_fields!(enum Message by node::Message::kind {
    Prepare { ballot, first },
    Promise { ballot, votes },
    Accept { ballot, proposals, chosen_up_to },
    Accepted { ballot, proposals },
    Reject { ballot, higher },
    Heartbeat { ballot, chosen_up_to },
    Fetch { first },
    Chosen { first, votes },
    Client(message),
});

impl Message {
    /// The ballot that the message belongs to.
    pub(crate) fn ballot(&self) -> Option<Ballot> {
        match *self {
            Message::Prepare { ballot, .. }
            | Message::Promise { ballot, .. }
            | Message::Accept { ballot, .. }
            | Message::Accepted { ballot, .. }
            | Message::Reject { ballot, .. }
            | Message::Heartbeat { ballot, .. } => Some(ballot),
            Message::Fetch { .. } | Message::Chosen { .. } | Message::Client(_) => None,
        }
    }
}

impl node::Message for Message {
    messages! {
        Message::Prepare { .. } => Prepare, Request, Election;
        Message::Promise { .. } => Promise, Reply, Election;
        Message::Accept { .. } => Accept, Request, Data;
        Message::Accepted { .. } => Accepted, Reply, Control;
        Message::Reject { .. } => Reject, Reply, Control;
        Message::Heartbeat { .. } => Heartbeat, OneWay, Control;
        Message::Fetch { .. } => Fetch, Request, Control;
        Message::Chosen { .. } => Chosen, Reply, Data;
        Message::Client(raft::Message::ClientRequest { .. }) => ClientRequest, Request, Data;
        Message::Client(raft::Message::ClientAnswer { .. }) => ClientResponse, Reply, Data;
        Message::Client(_) => ClientRedirect, Reply, Control;
    }

    /// Numbers take 8 bytes, and a value 28, as a command does in Raft.
    fn size_bytes(&self) -> u32 {
        match self {
            Message::Prepare { .. } | Message::Reject { .. } | Message::Heartbeat { .. } => 17,
            Message::Promise { votes, .. } => 13 + 44 * votes.len() as u32,
            Message::Accept { proposals, .. } => 21 + 36 * proposals.len() as u32,
            Message::Accepted { proposals, .. } => 13 + 36 * proposals.len() as u32,
            Message::Fetch { .. } => 9,
            Message::Chosen { votes, .. } => 13 + 36 * votes.len() as u32,
            Message::Client(message) => message.size_bytes(),
        }
    }

    fn figure(&self) -> u32 {
        match self {
            Message::Fetch { first } | Message::Chosen { first, .. } => *first as u32,
            Message::Client(message) => message.figure(),
            _ => self.ballot().unwrap_or(0) as u32,
        }
    }
}

kind_enum! {
    /// The message kinds that checks and views tell apart.
    #[derive(Debug)]
    enum Kind of Message { Prepare, Promise, Accept, Accepted }
}

/// A record on disk.
#[derive(Clone, Debug)]
pub enum Record {
    /// The first record of every disk. A node that does not find it has lost its disk.
    Installed,
    /// A proposer has used this ballot.
    Ballot(Ballot),
    /// An acceptor has promised this ballot.
    Promise(Ballot),
    /// An acceptor has voted for these values.
    Votes(Ballot, Arc<[Proposal]>),
}

encode_fields!(enum Record { 0 => Installed, 1 => Ballot(ballot), 2 => Promise(ballot), 3 => Votes(ballot, proposals) });

impl Record {
    /// The kinds of record that nodes write, by their number in a summary.
    pub(crate) const KINDS: &[&str] = &["ballot", "promise", "vote"];

    pub(super) fn summary(&self) -> RecordSummary {
        match *self {
            Record::Installed => RecordSummary::plain(0, 0),
            Record::Ballot(ballot) => RecordSummary::plain(0, ballot as u32),
            Record::Promise(ballot) => RecordSummary::plain(1, ballot as u32),
            Record::Votes(ballot, _) => RecordSummary::plain(2, ballot as u32),
        }
    }
}

timers! {
    /// The timers of all roles.
    pub enum Timer {
        /// Proposer: the ballot has taken too long.
        Ballot = "ballot",
        /// Proposer: the wait before the next ballot is over.
        Backoff = "backoff",
        /// Server: no leader was heard for an election timeout.
        Election = "election",
        /// Leader: the next heartbeats are due.
        Heartbeat = "heartbeat",
        /// Client: the latest attempt timed out.
        Retry = "retry",
        /// Client: the operation's deadline has passed.
        Deadline = "deadline",
    }
}

/// A request of the workload.
#[derive(Clone, Copy, Debug)]
pub enum Request {
    /// Asks a proposer to get this word chosen.
    Propose(u64),
    /// An operation on the key-value store.
    Operation(raft::Request),
}

encode_fields!(enum Request { 0 => Propose(word), 1 => Operation(request) });

/// The result of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Response {
    /// The chosen word, which need not be the proposed one.
    Chosen(u64),
    /// The store's result.
    Applied(ApplyResult),
}

encode_fields!(enum Response { 0 => Chosen(word), 1 => Applied(result) });
