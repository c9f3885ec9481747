//! The records on the disks. Each one is a local transaction.

use super::design::RulePattern;
use super::event::{BusinessEvent, BusinessId, Delivery, Envelope, Queued};
use super::inbox::InboxKey;
use super::jobs::Change;
use netsplit_base::encode_fields;
use netsplit_node::RecordSummary;
use std::sync::Arc;

/// A `wall_us` is the writer's wall clock.
#[derive(Clone, Debug)]
pub enum Record {
    /// At the order service: a change of an order, with or without a row in the outbox.
    Saved { event: BusinessEvent, in_outbox: bool },
    /// At a service: these rows of its outbox are sent.
    Marked(Arc<[BusinessId]>),
    /// At the bus: new or replayed events.
    Accepted { events: Arc<[Routed]>, wall_us: i64 },
    /// At the bus: the end of pending deliveries, by [`Delivery::key`].
    Settled(Arc<[(u64, Fate)]>),
    /// At the bus or a queue: all dead letters are taken back.
    Redriven { wall_us: i64 },
    /// At the bus: a rule's new pattern.
    Rule(u8, Arc<RulePattern>),
    /// At a queue: deliveries, each with its message id, or without one if the queue drops it as a duplicate.
    Enqueued { deliveries: Arc<[(Delivery, Option<u32>)]>, wall_us: i64 },
    /// At a queue: the ids of deleted messages.
    Deleted(Arc<[u32]>),
    /// At a queue: the ids of messages that have moved to its dead-letter queue.
    DeadLettered(Arc<[u32]>),
    /// At a consumer: the effects of a batch, the events that follow from them, and usually the new rows of the inbox.
    Handled { messages: Arc<[Handling]>, inbox: Arc<[InboxKey]>, wall_us: i64 },
    /// At a consumer: rows of the inbox that have a transaction of their own.
    Remembered { inbox: Arc<[InboxKey]>, wall_us: i64 },
    /// At the orchestrator: its reaction to a step without a result.
    TimedOut { order: u32, change: Change, publishes: Option<BusinessEvent> },
    /// At a consumer: it can handle poison messages from now on.
    Repaired,
}

encode_fields!(enum Record {
    0 => Saved { event, in_outbox }, 1 => Marked(ids), 2 => Accepted { events, wall_us }, 3 => Settled(fates),
    4 => Redriven { wall_us }, 5 => Rule(rule, pattern), 6 => Enqueued { deliveries, wall_us }, 7 => Deleted(ids),
    8 => DeadLettered(ids), 9 => Handled { messages, inbox, wall_us }, 10 => Remembered { inbox, wall_us },
    11 => TimedOut { order, change, publishes }, 12 => Repaired
});

impl Record {
    /// The kinds, as [`Record::summary`] numbers them.
    pub(crate) const KINDS: &[&str] = &[
        "order",
        "marks",
        "events",
        "deliveries",
        "redrive",
        "rule",
        "messages",
        "deletions",
        "dead-letters",
        "batch",
        "inbox",
        "timeout",
        "repair",
    ];

    pub(crate) fn summary(&self) -> RecordSummary {
        let (kind, figure) = match self {
            Record::Saved { event, .. } => (0, event.order as usize),
            Record::Marked(ids) => (1, ids.len()),
            Record::Accepted { events, .. } => (2, events.len()),
            Record::Settled(fates) => (3, fates.len()),
            Record::Redriven { .. } => (4, 0),
            Record::Rule(rule, _) => (5, usize::from(*rule) + 1),
            Record::Enqueued { deliveries, .. } => (6, deliveries.len()),
            Record::Deleted(ids) => (7, ids.len()),
            Record::DeadLettered(ids) => (8, ids.len()),
            Record::Handled { messages, .. } => (9, messages.len()),
            Record::Remembered { inbox, .. } => (10, inbox.len()),
            Record::TimedOut { order, .. } => (11, *order as usize),
            Record::Repaired => (12, 0),
        };
        RecordSummary::plain(kind, figure as u32)
    }
}

/// An event that the bus has accepted. Sets of rules have a bit for each.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Routed {
    pub(crate) envelope: Envelope,
    /// The rules that are tested against the event: all, those that a replay names, or none at the end of a loop.
    pub(crate) eligible: u32,
    pub(crate) matched: u32,
}

encode_fields!(Routed { envelope, eligible, matched });

/// The end of a delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fate {
    Delivered,
    DeadLettered,
    Dropped,
}

encode_fields!(enum Fate { 0 => Delivered, 1 => DeadLettered, 2 => Dropped });

/// A consumer's work on one message.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Handling {
    pub(crate) message: Queued,
    pub(crate) result: Handled,
    pub(crate) publishes: Option<BusinessEvent>,
}

encode_fields!(Handling { message, result, publishes });

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Handled {
    Failed,
    /// The consumer did not get to the message, because an earlier one failed.
    NotTried,
    /// The inbox lists the event.
    Skipped,
    Done(Change),
}

encode_fields!(enum Handled { 0 => Failed, 1 => NotTried, 2 => Skipped, 3 => Done(change) });

impl Handled {
    pub(crate) fn is_success(self) -> bool {
        matches!(self, Handled::Skipped | Handled::Done(_))
    }
}
