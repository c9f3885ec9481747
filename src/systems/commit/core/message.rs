//! Messages, records and timers. A `u32` in a message or a record is the number of a transaction.

use netsplit_base::{NodeId, OpId, encode_fields};
use netsplit_node::{self as node, RecordSummary, kind_enum, messages, timers};

/// A client's request to write a key at every participant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    pub key: u32,
    pub value: u64,
    /// A participant that cannot do its part, as when a constraint fails there.
    pub veto: Option<NodeId>,
}

encode_fields!(Request { key, value, veto });

/// A request that the coordinator has accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Transaction {
    /// Counts from 1.
    pub(crate) number: u32,
    pub(crate) op: OpId,
    pub(crate) request: Request,
}

encode_fields!(Transaction { number, op, request });

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    Commit,
    Abort,
}

encode_fields!(enum Decision { 0 => Commit, 1 => Abort });

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Message {
    Begin(OpId, Request),
    Prepare(Transaction),
    Yes(u32),
    No(u32),
    /// From the coordinator, or from a participant that answers an inquiry.
    Decision(u32, Decision),
    /// The participant has saved the commit. Aborts are not acknowledged.
    Ack(u32),
    Inquire(u32),
    /// A participant cannot answer an inquiry, because it is in doubt too.
    InDoubt(u32),
    /// The coordinator's reply to the client.
    Outcome(Transaction, Decision),
}

encode_fields!(enum Message by node::Message::kind {
    Begin(op, request), Prepare(transaction), Yes(number), No(number), Decision(number, decision), Ack(number), Inquire(number),
    InDoubt(number), Outcome(transaction, decision)
});

impl node::Message for Message {
    messages! {
        Message::Begin(..) => Begin, Request, Data;
        Message::Prepare(_) => Prepare, Request, Data;
        Message::Yes(_) => Yes, Reply, Election;
        Message::No(_) => No, Reply, Election;
        Message::Decision(_, Decision::Commit) => Commit, Request, Control;
        Message::Decision(_, Decision::Abort) => Abort, OneWay, Control;
        Message::Ack(_) => Ack, Reply, Control;
        Message::Inquire(_) => Inquire, Request, Control;
        Message::InDoubt(_) => InDoubt, Reply, Control;
        Message::Outcome(..) => Outcome, Reply, Data;
    }

    /// The number of the transaction, or 0 before it has one.
    fn figure(&self) -> u32 {
        match *self {
            Message::Begin(..) => 0,
            Message::Prepare(transaction) | Message::Outcome(transaction, _) => transaction.number,
            Message::Yes(number)
            | Message::No(number)
            | Message::Decision(number, _)
            | Message::Ack(number)
            | Message::Inquire(number)
            | Message::InDoubt(number) => number,
        }
    }
}

kind_enum! {
    /// The message kinds that checks and views tell apart.
    enum Kind of Message { Yes }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Record {
    /// The first record of every server. A log without it was lost.
    Installed,
    /// At the coordinator: neither the number nor the client's request may be used again.
    Started(Transaction),
    /// At the coordinator: the point of no return.
    Committed(Transaction),
    /// At the coordinator: all participants have acknowledged the commit.
    Ended(u32),
    /// At a participant: its yes vote, with the write that it must be able to commit.
    Prepared(Transaction),
    /// At a participant: its no vote, which aborts the transaction there.
    Refused(u32),
    /// At a participant.
    Decided(u32, Decision),
}

encode_fields!(enum Record {
    0 => Installed, 1 => Started(transaction), 2 => Committed(transaction), 3 => Ended(number), 4 => Prepared(transaction),
    5 => Refused(number), 6 => Decided(number, decision)
});

impl Record {
    /// The kinds that nodes write, as [`Record::summary`] numbers them.
    pub(crate) const KINDS: &[&str] = &["started", "committed", "ended", "prepared", "refused", "commit", "abort"];

    pub(crate) fn summary(&self) -> RecordSummary {
        let (kind, number) = match *self {
            Record::Installed => (u8::MAX, 0),
            Record::Started(transaction) => (0, transaction.number),
            Record::Committed(transaction) => (1, transaction.number),
            Record::Ended(number) => (2, number),
            Record::Prepared(transaction) => (3, transaction.number),
            Record::Refused(number) => (4, number),
            Record::Decided(number, Decision::Commit) => (5, number),
            Record::Decided(number, Decision::Abort) => (6, number),
        };
        RecordSummary::plain(kind, number)
    }
}

timers! {
    pub enum Timer {
        /// The coordinator waits for votes or acknowledgments.
        Votes = "votes",
        /// A participant waits for the decision.
        Doubt = "doubt",
        /// A client waits for the outcome.
        Outcome = "outcome",
    }
}
