//! Messages, disk records, workload requests and timers.

use super::dead_letters::DeadLetter;
use super::rules::Refusal;
use crate::base::{Encode, Encoder, NodeId};
use crate::node::{Class, MessageKind, RecordSummary, Shape, TimerName};

/// Uniquely identifies a call; all its attempts share it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct CallId {
    /// The client that made the call.
    pub client: NodeId,
    /// Number of the operation at its client; none is given twice, not even across a restart.
    pub seq: u32,
}

impl Encode for CallId {
    fn encode(&self, to: &mut Encoder) {
        to.put(&self.client);
        to.u32(self.seq);
    }
}

/// The request id (idempotency key) by which a server recognizes a retry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Key {
    /// The call that the id was created for.
    pub call: CallId,
    /// Always 0, except under the broken rule `key_per_attempt`.
    pub attempt: u32,
}

impl Encode for Key {
    fn encode(&self, to: &mut Encoder) {
        to.put(&self.call);
        to.u32(self.attempt);
    }
}

/// An operation on the server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ask {
    /// Charge an account. Not idempotent. An amount of 0 is a permanent error.
    Charge {
        /// Index of the account to charge.
        account: u32,
        /// Amount added to the balance.
        amount: u64,
    },
    /// A charge on which the worker fails until its bug is fixed.
    Faulty {
        /// Index of the account to charge.
        account: u32,
        /// Amount added to the balance.
        amount: u64,
    },
    /// Move dead letters back to the queue. Safe to repeat.
    Redrive {
        /// Index of the account whose dead letters are redriven.
        account: u32,
    },
    /// Read an account. Safe to repeat.
    Read {
        /// Index of the account to read.
        account: u32,
    },
    /// Look at an account before it is changed: the first half of an update.
    Look {
        /// Index of the account to read.
        account: u32,
    },
    /// Charge an account with one if it still holds what was seen (optimistic concurrency): the second half.
    Update {
        /// Index of the account to charge.
        account: u32,
        /// The balance that was read; 0 in a workload request, before the read.
        seen: u64,
    },
}

impl Ask {
    /// Whether it changes anything.
    pub fn has_effect(&self) -> bool {
        matches!(self, Ask::Charge { .. } | Ask::Faulty { .. } | Ask::Update { .. })
    }

    /// The part that all attempts share, which excludes the value an update has read.
    pub fn payload(self) -> Ask {
        match self {
            Ask::Update { account, .. } => Ask::Update { account, seen: 0 },
            ask => ask,
        }
    }

    /// Index of the account that the operation targets.
    pub fn account(&self) -> u32 {
        match self {
            Ask::Charge { account, .. }
            | Ask::Faulty { account, .. }
            | Ask::Redrive { account }
            | Ask::Read { account }
            | Ask::Look { account }
            | Ask::Update { account, .. } => *account,
        }
    }
}

impl Encode for Ask {
    fn encode(&self, to: &mut Encoder) {
        match self {
            Ask::Charge { account, amount } => {
                to.u8(0);
                to.u32(*account);
                to.u64(*amount);
            }
            Ask::Read { account } => {
                to.u8(1);
                to.u32(*account);
            }
            Ask::Faulty { account, amount } => {
                to.u8(2);
                to.u32(*account);
                to.u64(*amount);
            }
            Ask::Redrive { account } => {
                to.u8(3);
                to.u32(*account);
            }
            Ask::Look { account } => {
                to.u8(4);
                to.u32(*account);
            }
            Ask::Update { account, seen } => {
                to.u8(5);
                to.u32(*account);
                to.u64(*seen);
            }
        }
    }
}

/// A message between a caller and a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Message {
    /// An attempt.
    Call(Attempt),
    /// The reply to an attempt.
    Reply {
        /// The call that the attempt belongs to.
        id: CallId,
        /// Attempt number, from 1.
        attempt: u32,
        /// The result or rejection in a reply.
        says: ReplyBody,
    },
    /// The caller has stopped waiting.
    Cancel {
        /// The call to cancel.
        id: CallId,
    },
}

/// One attempt of a call, as it is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// The call that the attempt belongs to.
    pub id: CallId,
    /// The client's original call; differs from `id` only behind a middle tier.
    pub origin: CallId,
    /// Number of middle-tier retries that led to this attempt, for the checkers.
    pub retries: u32,
    /// Attempt number, from 1.
    pub attempt: u32,
    /// The request id; none if the call has no side effects or a broken rule omits it.
    pub key: Option<Key>,
    /// The requested operation.
    pub ask: Ask,
    /// How long the work takes, microseconds.
    pub work_us: u64,
    /// Time until the attempt times out, microseconds. It is a duration because clocks may differ.
    pub left_us: u64,
    /// Time until the call's deadline, microseconds.
    pub call_left_us: u64,
}

/// The result or rejection in a reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplyBody {
    /// The request succeeded.
    Done {
        /// The account's balance.
        value: u64,
        /// It was done before: this is the stored result.
        again: bool,
    },
    /// This attempt was rejected.
    Refused(Refusal),
    /// The balance read in the first half of an update.
    Seen(u64),
    /// Rejected as overloaded, with a Retry-After in microseconds.
    Later(u64),
}

impl ReplyBody {
    /// An overload rejection, with a Retry-After in microseconds or 0 for none.
    pub(super) fn overloaded(after_us: u64) -> ReplyBody {
        if after_us == 0 { ReplyBody::Refused(Refusal::Overloaded) } else { ReplyBody::Later(after_us) }
    }
}

const fn kind(name: &'static str, class: Class, shape: Shape) -> MessageKind {
    MessageKind { name, class, shape }
}

impl crate::node::Message for Message {
    const KINDS: &'static [MessageKind] = &[
        kind("Call", Class::Request, Shape::Data),
        kind("Reply", Class::Reply, Shape::Data),
        kind("Cancel", Class::OneWay, Shape::Control),
    ];

    fn kind(&self) -> u8 {
        match self {
            Message::Call(_) => 0,
            Message::Reply { .. } => 1,
            Message::Cancel { .. } => 2,
        }
    }

    fn size_bytes(&self) -> u32 {
        match self {
            Message::Call(_) => 64,
            Message::Reply { .. } => 24,
            Message::Cancel { .. } => 12,
        }
    }

    fn figure(&self) -> u32 {
        match self {
            Message::Call(attempt) => attempt.id.seq.saturating_add(1),
            Message::Reply { id, .. } | Message::Cancel { id } => id.seq.saturating_add(1),
        }
    }
}

impl Encode for Message {
    fn encode(&self, to: &mut Encoder) {
        to.u8(crate::node::Message::kind(self));
        match self {
            Message::Call(attempt) => {
                to.put(&attempt.id);
                to.u32(attempt.attempt);
                put_option(to, attempt.key.as_ref());
                to.put(&attempt.ask);
                to.u64(attempt.work_us);
                to.u64(attempt.left_us);
                to.u64(attempt.call_left_us);
                if attempt.origin != attempt.id {
                    to.put(&attempt.origin);
                }
            }
            Message::Reply { id, attempt, says } => {
                to.put(id);
                to.u32(*attempt);
                match says {
                    ReplyBody::Done { value, again } => {
                        to.u8(if *again { 1 } else { 0 });
                        to.u64(*value);
                    }
                    ReplyBody::Refused(refusal) => to.u8(2 + *refusal as u8),
                    ReplyBody::Seen(value) => {
                        to.u8(u8::MAX);
                        to.u64(*value);
                    }
                    ReplyBody::Later(after_us) => {
                        to.u8(u8::MAX - 1);
                        to.u64(*after_us);
                    }
                }
            }
            Message::Cancel { id } => to.put(id),
        }
    }
}

fn put_option<T: Encode>(to: &mut Encoder, value: Option<&T>) {
    to.bool(value.is_some());
    if let Some(value) = value {
        to.put(value);
    }
}

/// A record on a server's disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Record {
    /// An effect and its request id, in one atomic record.
    Done {
        /// The call that caused the effect, for the checkers.
        id: CallId,
        /// The request id, for recognizing retries.
        key: Option<Key>,
        /// The payload, kept to detect reuse of the id for a different request.
        ask: Ask,
        /// The new balance, which is also the result.
        balance: u64,
        /// Retention time of the request id, microseconds.
        keep_us: u64,
    },
    /// A middle tier has started.
    Start,
    /// A request in the dead-letter queue.
    Dead(DeadLetter),
    /// A request id saved separately from its effect.
    Key {
        /// The request id, for recognizing retries.
        key: Key,
        /// The payload, kept to detect reuse of the id for a different request.
        ask: Ask,
        /// The result to return to duplicates.
        balance: u64,
        /// Retention time of the request id, microseconds.
        keep_us: u64,
    },
}

impl Encode for Record {
    fn encode(&self, to: &mut Encoder) {
        match self {
            Record::Done { id, key, ask, balance, keep_us } => {
                to.u8(0);
                to.put(id);
                put_option(to, key.as_ref());
                to.put(ask);
                to.u64(*balance);
                to.u64(*keep_us);
            }
            Record::Key { key, ask, balance, keep_us } => {
                to.u8(1);
                to.put(key);
                to.put(ask);
                to.u64(*balance);
                to.u64(*keep_us);
            }
            Record::Start => to.u8(3),
            Record::Dead(letter) => {
                to.u8(2);
                to.put(letter);
            }
        }
    }
}

impl Record {
    /// The kinds, by number: the catalog has a sentence for each.
    pub const KINDS: &'static [&'static str] = &["done", "key", "set-aside", "start"];

    /// The summary used in the event sentence.
    pub(crate) fn told(&self) -> RecordSummary {
        let of = |kind, call: &CallId| RecordSummary { kind, node: call.client, figure: call.seq.saturating_add(1) };
        match self {
            Record::Done { id, .. } => of(0, id),
            Record::Key { key, .. } => of(1, &key.call),
            Record::Dead(letter) => of(2, &letter.attempt.origin),
            Record::Start => RecordSummary::plain(3, 0),
        }
    }
}

/// A workload request to a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// The requested operation.
    pub ask: Ask,
    /// How long the work takes, microseconds.
    pub work_us: u64,
    /// The earlier call whose id it takes, by its number at the client from 0; none: its own.
    pub key_of: Option<u32>,
    /// A shorter deadline than the configured one, microseconds; a middle tier sets it from its caller's remaining time.
    pub within_us: Option<u64>,
}

impl Request {
    /// Creates a request with its own id.
    pub fn new(ask: Ask, work_us: u64) -> Request {
        Request { ask, work_us, key_of: None, within_us: None }
    }
}

impl Encode for Request {
    fn encode(&self, to: &mut Encoder) {
        to.put(&self.ask);
        to.u64(self.work_us);
        if let Some(seq) = self.key_of {
            to.u32(seq);
        }
        if let Some(within_us) = self.within_us {
            to.u64(within_us);
        }
    }
}

/// The result of a call: the account's balance.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Balance(pub u64);

impl Encode for Balance {
    fn encode(&self, to: &mut Encoder) {
        to.u64(self.0);
    }
}

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Timer {
    /// Client: the next timeout or deadline.
    Reply = 0,
    /// Client: the next retry.
    Retry = 1,
    /// Server: the work is done.
    Work = 2,
    /// Client: the next hedge.
    Hedge = 3,
}

impl TimerName for Timer {
    const NAMES: &'static [&'static str] = &["reply", "retry", "work", "hedge"];

    fn index(self) -> u8 {
        self as u8
    }

    fn from_index(index: u8) -> Option<Timer> {
        [Timer::Reply, Timer::Retry, Timer::Work, Timer::Hedge].get(usize::from(index)).copied()
    }
}

released_names!(rpc_message);
