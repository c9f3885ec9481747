//! Messages, disk records, workload requests and timers.

use super::dead_letters::DeadLetter;
use super::rules::Refusal;
use netsplit_base::encode::{items, when};
use netsplit_base::{NodeId, encode_fields};
use netsplit_node::{RecordSummary, messages, timers};

/// Uniquely identifies a call; all its attempts share it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct CallId {
    /// The client that made the call.
    pub client: NodeId,
    /// Number of the operation at its client; none is given twice, not even across a restart.
    pub seq: u32,
}

encode_fields!(CallId { client, seq });

/// The request id (idempotency key) by which a server recognizes a retry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Key {
    /// The call that the id was created for.
    pub call: CallId,
    /// Always 0, except under the broken rule `key_per_attempt`.
    pub attempt: u32,
}

encode_fields!(Key { call, attempt });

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

encode_fields!(enum Ask {
    0 => Charge { account, amount },
    1 => Read { account },
    2 => Faulty { account, amount },
    3 => Redrive { account },
    4 => Look { account },
    5 => Update { account, seen },
});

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

encode_fields!(enum Message by netsplit_node::Message::kind { Call(attempt), Reply { id, attempt, says }, Cancel { id } });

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

encode_fields!(Attempt {
    id, attempt, key, ask, work_us, left_us, call_left_us,
    origin => when(origin != id, origin);
    skip retries
});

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

// `again` serves as the tags 0 and 1, and each refusal has a tag from 2 onward.
encode_fields!(enum ReplyBody {
    Done { again, value },
    Refused(refusal => 2 + *refusal as u8),
    254 => Later(after_us),
    255 => Seen(value),
});

impl ReplyBody {
    /// An overload rejection, with a Retry-After in microseconds or 0 for none.
    pub(super) fn overloaded(after_us: u64) -> ReplyBody {
        if after_us == 0 { ReplyBody::Refused(Refusal::Overloaded) } else { ReplyBody::Later(after_us) }
    }
}

impl netsplit_node::Message for Message {
    messages! {
        Message::Call(_) => Call, Request, Data;
        Message::Reply { .. } => Reply, Reply, Data;
        Message::Cancel { .. } => Cancel, OneWay, Control;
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

encode_fields!(enum Record {
    0 => Done { id, key, ask, balance, keep_us },
    1 => Key { key, ask, balance, keep_us },
    2 => Dead(letter),
    3 => Start,
});

impl Record {
    /// The kinds, by number: the catalog has a sentence for each.
    pub const KINDS: &'static [&'static str] = &["done", "key", "set-aside", "start"];

    /// The summary used in the event sentence.
    pub(crate) fn summary(&self) -> RecordSummary {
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

encode_fields!(Request { ask, work_us, key_of => items(key_of), within_us => items(within_us) });

impl Request {
    /// Creates a request with its own id.
    pub fn new(ask: Ask, work_us: u64) -> Request {
        Request { ask, work_us, key_of: None, within_us: None }
    }
}

/// The result of a call: the account's balance.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Balance(pub u64);

encode_fields!(Balance(amount));

timers! {
    /// The timers.
    pub enum Timer {
        /// Client: the next timeout or deadline.
        Reply = "reply",
        /// Client: the next retry.
        Retry = "retry",
        /// Server: the work is done.
        Work = "work",
        /// Client: the next hedge.
        Hedge = "hedge",
    }
}
