//! Messages, timers, disk records and client requests.

use super::config::{Config, Regions};
use crate::base::{Encode, Encoder, NodeId};
use crate::node::{Class, MessageKind, RecordSummary, Shape, TimerName};

/// A payment: the same in every region where it is tried.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Key {
    /// The client that pays.
    pub client: NodeId,
    /// Number of the operation at its client; none is given twice, not even across a restart.
    pub n: u32,
}

impl Encode for Key {
    fn encode(&self, to: &mut Encoder) {
        to.put(&self.client);
        to.u32(self.n);
    }
}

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

impl Encode for Payment {
    fn encode(&self, to: &mut Encoder) {
        to.put(&self.id);
        to.option(self.key.as_ref());
        to.u32(self.account);
        to.u64(self.amount);
    }
}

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
        let (kind, region, value) = match *self {
            Order::Weigh(region, weight) => (0, region, u64::from(weight)),
            Order::Drain(region, on) => (1, region, u64::from(on)),
            Order::Fail(percent) => (2, 0, u64::from(percent)),
            Order::Slow(by_us) => (3, 0, by_us),
        };
        to.u8(kind);
        to.u8(region);
        to.u64(value);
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

const fn kind(name: &'static str, class: Class, shape: Shape) -> MessageKind {
    MessageKind { name, class, shape }
}

impl crate::node::Message for Message {
    const KINDS: &'static [MessageKind] = &[
        kind("Query", Class::Request, Shape::Control),
        kind("Answer", Class::Reply, Shape::Control),
        kind("Requests", Class::Request, Shape::Data),
        kind("Responses", Class::Reply, Shape::Data),
        kind("Pay", Class::Request, Shape::Data),
        kind("Paid", Class::Reply, Shape::Data),
        kind("Charge", Class::Request, Shape::Data),
        kind("Charged", Class::Reply, Shape::Data),
        kind("Check", Class::Request, Shape::Control),
        kind("Checked", Class::Reply, Shape::Control),
        kind("Report", Class::OneWay, Shape::Control),
        kind("Change", Class::Request, Shape::Control),
        kind("Changed", Class::Reply, Shape::Control),
        kind("Connect", Class::Request, Shape::Control),
        kind("Connected", Class::Reply, Shape::Control),
        kind("QueryOther", Class::Request, Shape::Control),
        kind("AnswerOther", Class::Reply, Shape::Control),
    ];

    fn kind(&self) -> u8 {
        match self {
            Message::Query { .. } => 0,
            Message::Answer { .. } => 1,
            Message::Requests { .. } => 2,
            Message::Responses { .. } => 3,
            Message::Pay(_) => 4,
            Message::Paid { .. } => 5,
            Message::Charge(_) => 6,
            Message::Charged { .. } => 7,
            Message::Check { .. } => 8,
            Message::Checked { .. } => 9,
            Message::Report { .. } => 10,
            Message::Change { .. } => 11,
            Message::Changed { .. } => 12,
            Message::Connect { .. } => 13,
            Message::Connected { .. } => 14,
            Message::QueryOther { .. } => 15,
            Message::AnswerOther { .. } => 16,
        }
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

impl Encode for Message {
    fn encode(&self, to: &mut Encoder) {
        to.u8(crate::node::Message::kind(self));
        match self {
            Message::Query { resolver } => to.u32(*resolver),
            Message::Answer { resolver, regions, ttl_us } => {
                to.u32(*resolver);
                to.u32(regions.0);
                to.u64(*ttl_us);
            }
            Message::Requests { n, count } => {
                to.u32(*n);
                to.u32(*count);
            }
            Message::Responses { n, served, failed, refused } => {
                [n, served, failed, refused].into_iter().for_each(|n| to.u32(*n))
            }
            Message::Pay(payment) | Message::Charge(payment) => to.put(payment),
            Message::Paid { id, says } => {
                to.put(id);
                match says {
                    PaymentResult::Done(value) => {
                        to.u8(0);
                        to.u64(*value);
                    }
                    PaymentResult::Failed => to.u8(1),
                    PaymentResult::Refused => to.u8(2),
                }
            }
            Message::Charged { id, value } => {
                to.put(id);
                to.u64(*value);
            }
            Message::Check { n } | Message::Changed { n } | Message::Connect { n } | Message::Connected { n } => to.u32(*n),
            Message::QueryOther { n, tried: regions } | Message::AnswerOther { n, regions } => {
                to.u32(*n);
                to.u32(regions.0);
            }
            Message::Checked { n, well } => {
                to.u32(*n);
                to.bool(*well);
            }
            Message::Report { healthy } => to.u32(healthy.0),
            Message::Change { n, order } => {
                to.u32(*n);
                to.put(order);
            }
        }
    }
}

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// Users send the requests of the next second.
    Second,
    /// A region is done with the oldest request.
    Work,
    /// A checker starts the health checks that are due.
    Check,
    /// Health checks without a reply time out.
    Reply,
    /// A checker repeats its report.
    Report,
    /// DNS stops counting the votes of a silent checker.
    Silence,
}

impl TimerName for Timer {
    const NAMES: &'static [&'static str] = &["second", "work", "check", "reply", "report", "silence"];

    fn index(self) -> u8 {
        self as u8
    }

    fn from_index(index: u8) -> Option<Timer> {
        [Timer::Second, Timer::Work, Timer::Check, Timer::Reply, Timer::Report, Timer::Silence].get(usize::from(index)).copied()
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

impl Record {
    /// The kinds, by number.
    pub const KINDS: &'static [&'static str] = &["charge", "weight", "drain", "health"];

    /// The record's kind and figure, for event sentences.
    pub fn told(&self) -> RecordSummary {
        match self {
            Record::Charge(payment) => RecordSummary { kind: 0, node: payment.id.client, figure: payment.id.n.saturating_add(1) },
            Record::Weight(region, weight) => RecordSummary { kind: 1, node: Config::region_node(*region), figure: *weight },
            Record::Drain(region, on) => RecordSummary { kind: 2, node: Config::region_node(*region), figure: u32::from(*on) },
            Record::Health(region, is) => RecordSummary { kind: 3, node: Config::region_node(*region), figure: u32::from(*is) },
        }
    }
}

impl Encode for Record {
    fn encode(&self, to: &mut Encoder) {
        match self {
            Record::Charge(payment) => {
                to.u8(0);
                to.put(payment);
            }
            Record::Weight(region, weight) => {
                to.u8(1);
                to.u8(*region);
                to.u32(*weight);
            }
            Record::Drain(region, on) => {
                to.u8(2);
                to.u8(*region);
                to.bool(*on);
            }
            Record::Health(region, is_healthy) => {
                to.u8(3);
                to.u8(*region);
                to.bool(*is_healthy);
            }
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

impl Encode for Request {
    fn encode(&self, to: &mut Encoder) {
        match self {
            Request::Pay { account, amount } => {
                to.u8(0);
                to.u32(*account);
                to.u64(*amount);
            }
            Request::Order { region, order, .. } => {
                to.u8(1);
                to.u8(*region);
                to.put(order);
            }
        }
    }
}

/// The result of an operation: the account's total, or 0 for a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Response(pub u64);

impl Encode for Response {
    fn encode(&self, to: &mut Encoder) {
        to.u64(self.0);
    }
}

released_names!(router_message);
