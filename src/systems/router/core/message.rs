//! Messages, timers, disk records and client requests.

use super::config::{Config, Regions};
use netsplit_base::{Encode, Encoder, NodeId, encode_fields};
use netsplit_node::{RecordSummary, kind_enum, messages, timers};

/// A payment: the same in every region where it is tried.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Key {
    /// The client that pays.
    pub client: NodeId,
    /// Number of the operation at its client; none is given twice, not even across a restart.
    pub n: u32,
}

encode_fields!(Key { client, n });

/// The details of a payment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Payment {
    /// Identifies the payment in replies, even without an idempotency key.
    pub id: Key,
    /// The idempotency key; `None` if that rule is broken.
    pub key: Option<Key>,
    /// Key number of the account to charge.
    pub account: u32,
    /// The amount, 1 to 1,000,000.
    pub amount: u64,
}

encode_fields!(Payment { id, key, account, amount });

/// An operator's change during a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// Give a region's record this weight.
    Weigh(u8, u32),
    /// Start (`true`) or stop draining a region.
    Drain(u8, bool),
    /// Make the region fail this percentage of requests.
    Fail(u32),
    /// Add this delay to every request, microseconds.
    Slow(u64),
}

impl Encode for Order {
    fn encode(&self, to: &mut Encoder) {
        to.put(&match *self {
            Order::Weigh(region, weight) => (0u8, region, u64::from(weight)),
            Order::Drain(region, on) => (1, region, u64::from(on)),
            Order::Fail(percent) => (2, 0, u64::from(percent)),
            Order::Slow(by_us) => (3, 0, by_us),
        });
    }
}

/// The outcome of a payment in one region.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PaymentResult {
    /// Charged; carries the account's new total.
    Done(u64),
    /// An error; the account may have been charged.
    Failed,
    /// Rejected by a full queue. A second copy of the same message may still be charged.
    Refused,
}

encode_fields!(enum PaymentResult { 0 => Done(value), 1 => Failed, 2 => Refused });

/// A message between nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Message {
    /// A resolver asks for the address of a region.
    Query {
        /// Index of the resolver within its user group.
        resolver: u32,
    },
    /// The DNS answer to a query.
    Answer {
        /// Index of the resolver that asked.
        resolver: u32,
        /// The regions; empty if there is no record for this place.
        regions: Regions,
        /// How long it may be kept, microseconds.
        ttl_us: u64,
    },
    /// The requests of one second.
    Requests {
        /// Sequence number of this batch.
        n: u32,
        /// Number of requests in the batch.
        count: u32,
    },
    /// The replies to a batch of requests.
    Responses {
        /// Sequence number of the batch.
        n: u32,
        /// How many were served.
        served: u32,
        /// How many ended with an error.
        failed: u32,
        /// How many were rejected by a full queue.
        refused: u32,
    },
    /// A payment.
    Pay(Payment),
    /// A region's reply to a payment.
    Paid {
        /// The payment that this replies to.
        id: Key,
        /// The outcome in this region.
        says: PaymentResult,
    },
    /// A region asks the payment service to charge an account.
    Charge(Payment),
    /// The payment service confirms a charge.
    Charged {
        /// The payment that was charged.
        id: Key,
        /// The account's new total.
        value: u64,
    },
    /// A health check.
    Check {
        /// Number of the check.
        n: u32,
    },
    /// The reply to a health check.
    Checked {
        /// Number of the check.
        n: u32,
        /// Whether the check passed.
        well: bool,
    },
    /// Which regions a checker considers healthy.
    Report {
        /// The checker's current votes.
        healthy: Regions,
    },
    /// An operator's change.
    Change {
        /// Number of the operation.
        n: u32,
        /// The change to apply.
        order: Order,
    },
    /// Confirms a change.
    Changed {
        /// Number of the operation.
        n: u32,
    },
    /// A checker opens the connection for a health check.
    Connect {
        /// Number of the check.
        n: u32,
    },
    /// A region accepts the connection. It does so at once, however busy it is.
    Connected {
        /// Number of the check.
        n: u32,
    },
    /// Users ask DNS where else they may try a payment.
    QueryOther {
        /// Number of the operation.
        n: u32,
        /// The regions in which it was tried.
        tried: Regions,
    },
    /// The DNS answer to that query. It is not cached.
    AnswerOther {
        /// Number of the operation.
        n: u32,
        /// Other regions that the records allow for these users; may be empty.
        regions: Regions,
    },
}

encode_fields!(enum Message by netsplit_node::Message::kind {
    Query { resolver },
    Answer { resolver, regions, ttl_us },
    Requests { n, count },
    Responses { n, served, failed, refused },
    Pay(payment),
    Paid { id, says },
    Charge(payment),
    Charged { id, value },
    Check { n },
    Checked { n, well },
    Report { healthy },
    Change { n, order },
    Changed { n },
    Connect { n },
    Connected { n },
    QueryOther { n, tried },
    AnswerOther { n, regions },
});

impl netsplit_node::Message for Message {
    messages! {
        Message::Query { .. } => Query, Request, Control;
        Message::Answer { .. } => Answer, Reply, Control;
        Message::Requests { .. } => Requests, Request, Data;
        Message::Responses { .. } => Responses, Reply, Data;
        Message::Pay(_) => Pay, Request, Data;
        Message::Paid { .. } => Paid, Reply, Data;
        Message::Charge(_) => Charge, Request, Data;
        Message::Charged { .. } => Charged, Reply, Data;
        Message::Check { .. } => Check, Request, Control;
        Message::Checked { .. } => Checked, Reply, Control;
        Message::Report { .. } => Report, OneWay, Control;
        Message::Change { .. } => Change, Request, Control;
        Message::Changed { .. } => Changed, Reply, Control;
        Message::Connect { .. } => Connect, Request, Control;
        Message::Connected { .. } => Connected, Reply, Control;
        Message::QueryOther { .. } => QueryOther, Request, Control;
        Message::AnswerOther { .. } => AnswerOther, Reply, Control;
    }

    fn size_bytes(&self) -> u32 {
        match self {
            Message::Requests { count, .. } => count.saturating_mul(500),
            Message::Responses { served, failed, refused, .. } => {
                served.saturating_mul(2_000).saturating_add(failed.saturating_add(*refused).saturating_mul(200))
            }
            Message::Query { .. } | Message::Answer { .. } | Message::Report { .. } => 80,
            Message::Connect { .. } | Message::Connected { .. } | Message::QueryOther { .. } | Message::AnswerOther { .. } => 80,
            _ => 500,
        }
    }

    fn count(&self) -> u32 {
        match self {
            Message::Requests { count, .. } => *count,
            Message::Responses { served, failed, refused, .. } => served.saturating_add(*failed).saturating_add(*refused),
            _ => 1,
        }
    }

    fn figure(&self) -> u32 {
        match self {
            Message::Requests { count, .. } => *count,
            Message::Responses { served, .. } => *served,
            Message::Answer { regions, .. } | Message::AnswerOther { regions, .. } | Message::Report { healthy: regions } => {
                regions.len()
            }
            Message::Pay(payment) | Message::Charge(payment) => payment.id.n.saturating_add(1),
            Message::Paid { id, .. } | Message::Charged { id, .. } => id.n.saturating_add(1),
            Message::Checked { well, .. } => u32::from(*well),
            Message::Query { .. } | Message::Check { .. } | Message::Change { .. } | Message::Changed { .. } => 1,
            Message::Connect { .. } | Message::Connected { .. } => 1,
            Message::QueryOther { n, .. } => n.saturating_add(1),
        }
    }
}

kind_enum! {
    /// The message kinds that checks and views tell apart.
    enum Kind of Message {
        QueryOther, Connected, Checked, Report, Requests, Responses, Pay, Paid, Charge, Charged, Change, Changed,
    }
}

timers! {
    /// The timers.
    pub enum Timer {
        /// Users send the requests of the next second.
        Second = "second",
        /// A region is done with the oldest request.
        Work = "work",
        /// A checker starts the health checks that are due.
        Check = "check",
        /// Health checks without a reply time out.
        Reply = "reply",
        /// A checker repeats its report.
        Report = "report",
        /// DNS stops counting the votes of a silent checker.
        Silence = "silence",
    }
}

/// A record on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Record {
    /// The payment service has charged an account.
    Charge(Payment),
    /// A region's record has this weight.
    Weight(u8, u32),
    /// A region is drained, or not any more.
    Drain(u8, bool),
    /// DNS considers a region healthy, or not any more.
    Health(u8, bool),
}

encode_fields!(enum Record {
    0 => Charge(payment),
    1 => Weight(region, weight),
    2 => Drain(region, on),
    3 => Health(region, is_healthy),
});

impl Record {
    /// The kinds, by number.
    pub const KINDS: &'static [&'static str] = &["charge", "weight", "drain", "health"];
    /// The number of the kind `weight`.
    pub(crate) const WEIGHT: u8 = 1;
    /// The number of the kind `drain`.
    pub(crate) const DRAIN: u8 = 2;

    /// The record's kind and figure, for event sentences.
    pub fn summary(&self) -> RecordSummary {
        match self {
            Record::Charge(payment) => RecordSummary { kind: 0, node: payment.id.client, figure: payment.id.n.saturating_add(1) },
            Record::Weight(region, weight) => {
                RecordSummary { kind: Record::WEIGHT, node: Config::region_node(*region), figure: *weight }
            }
            Record::Drain(region, on) => {
                RecordSummary { kind: Record::DRAIN, node: Config::region_node(*region), figure: u32::from(*on) }
            }
            Record::Health(region, is) => RecordSummary { kind: 3, node: Config::region_node(*region), figure: u32::from(*is) },
        }
    }
}

/// A workload request to the users.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    /// Charge an account.
    Pay {
        /// Key number of the account.
        account: u32,
        /// The amount, 1 to 1,000,000.
        amount: u64,
    },
    /// Change a region or its DNS record.
    Order {
        /// Index of the region.
        region: u8,
        /// The number of its place.
        place: u8,
        /// The change to apply.
        order: Order,
    },
}

encode_fields!(enum Request { 0 => Pay { account, amount }, 1 => Order { region, order; skip place } });

/// The result of an operation: the account's total, or 0 for a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Response(pub u64);

encode_fields!(Response(value));
