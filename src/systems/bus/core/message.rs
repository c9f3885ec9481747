//! Requests, messages and timers.

use super::design::RulePattern;
use super::event::{Basket, BusinessEvent, BusinessId, Delivery, Kind, Queued};
use netsplit_base::encode_fields;
use netsplit_node::{self as node, messages, timers};
use std::sync::Arc;

/// A client's change to the shop's database.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purchase {
    /// A new order, whose event has this type.
    Place(Kind, Basket),
    /// The cancellation of the order with this number.
    Cancel(u32),
}

encode_fields!(enum Purchase { 0 => Place(kind, basket), 1 => Cancel(order) });

/// A client's operation, or an operator's action at a server.
#[derive(Clone, Debug)]
pub enum Request {
    Purchase(Purchase),
    /// The bus sends its archive again, to these rules (a bit each).
    Replay(u32),
    /// The bus or a queue takes its dead letters back.
    Redrive,
    /// The next PutEvents entry at the bus, or the next message at a consumer, fails.
    Fail,
    /// A participant refuses its next saga step.
    Decline,
    /// A consumer gets a version that can handle poison messages.
    Repair,
    EditRule(u8, Arc<RulePattern>),
}

encode_fields!(enum Request {
    0 => Purchase(purchase), 1 => Replay(rules), 2 => Redrive, 3 => Fail, 4 => Decline, 5 => Repair, 6 => EditRule(rule, pattern)
});

#[derive(Clone, Debug)]
pub enum Message {
    /// A client's request with its number, which is also the number of a new order.
    Order(u32, Purchase),
    /// Whether the request with this number is saved.
    Confirm(u32, bool),
    /// The relay has started and asks for rows.
    Ready,
    /// The oldest unsent rows of the outbox.
    Rows(Vec<BusinessEvent>),
    /// The rows that the database may mark as sent.
    Mark(Vec<BusinessId>),
    PutEvents(Vec<BusinessEvent>),
    /// For each entry, whether the bus has accepted it.
    PutResult(Vec<(BusinessEvent, bool)>),
    Deliver(Vec<Delivery>),
    /// The queue has these deliveries on its disk.
    Accepted(Vec<Delivery>),
    /// A long poll for up to this many messages.
    Receive(u8),
    Batch(Vec<Queued>),
    Delete(Vec<Queued>),
}

encode_fields!(enum Message by node::Message::kind {
    Order(number, purchase), Confirm(number, is_saved), Ready, Rows(events), Mark(ids), PutEvents(events), PutResult(results),
    Deliver(deliveries), Accepted(deliveries => deliveries.iter().map(Delivery::key).collect::<Vec<u64>>()), Receive(count),
    Batch(messages), Delete(messages => messages.iter().map(|message| (message.id, message.receives)).collect::<Vec<(u32, u32)>>())
});

impl node::Message for Message {
    messages! {
        Message::Order(..) => Order, Request, Data;
        Message::Confirm(..) => Confirm, Reply, Control;
        Message::Ready => Ready, OneWay, Control;
        Message::Rows(_) => Rows, Request, Data;
        Message::Mark(_) => Mark, Reply, Control;
        Message::PutEvents(_) => PutEvents, Request, Data;
        Message::PutResult(_) => PutResult, Reply, Control;
        Message::Deliver(_) => Deliver, Request, Data;
        Message::Accepted(_) => Accepted, Reply, Control;
        Message::Receive(_) => Receive, Request, Control;
        Message::Batch(_) => Batch, Reply, Data;
        Message::Delete(_) => Delete, OneWay, Control;
    }

    /// The number of a client's request, or else the number of entries.
    fn figure(&self) -> u32 {
        match self {
            Message::Order(number, _) | Message::Confirm(number, _) => *number,
            _ => self.entries(),
        }
    }

    /// An estimate: a header, and about 50 bytes for an event or 8 for an id.
    fn size_bytes(&self) -> u32 {
        let has_events = matches!(self, Message::Rows(_) | Message::PutEvents(_) | Message::Deliver(_) | Message::Batch(_));
        24 + self.entries() * if has_events { 50 } else { 8 }
    }
}

impl Message {
    fn entries(&self) -> u32 {
        let count = match self {
            Message::Rows(events) | Message::PutEvents(events) => events.len(),
            Message::Mark(ids) => ids.len(),
            Message::PutResult(results) => results.len(),
            Message::Deliver(deliveries) | Message::Accepted(deliveries) => deliveries.len(),
            Message::Batch(messages) | Message::Delete(messages) => messages.len(),
            Message::Order(..) | Message::Confirm(..) | Message::Ready | Message::Receive(_) => 0,
        };
        count as u32
    }

    /// The business events that the message carries or answers for.
    pub(crate) fn events(&self) -> Vec<&BusinessEvent> {
        match self {
            Message::Rows(events) | Message::PutEvents(events) => events.iter().collect(),
            Message::PutResult(results) => results.iter().map(|(event, _)| event).collect(),
            Message::Deliver(deliveries) | Message::Accepted(deliveries) => {
                deliveries.iter().map(|delivery| &delivery.envelope.event).collect()
            }
            Message::Batch(messages) | Message::Delete(messages) => {
                messages.iter().map(|message| &message.envelope.event).collect()
            }
            Message::Order(..) | Message::Confirm(..) | Message::Ready | Message::Mark(_) | Message::Receive(_) => Vec::new(),
        }
    }
}

timers! {
    pub enum Timer {
        /// A client waits for a confirmation.
        Confirmation = "confirmation",
        /// An outbox waits for its rows to be marked as sent.
        Unsent = "unsent",
        /// A relay prepares its call to the bus.
        Publish = "publish",
        /// The bus waits for the acknowledgment of an attempt, and then before its next one.
        Backoff = "backoff",
        /// A queue waits for the oldest message in flight to be deleted.
        Visibility = "visibility",
        /// A consumer's long poll.
        Poll = "long poll",
        /// A consumer works on a batch.
        Work = "work",
        /// The orchestrator waits for the result of a step.
        Step = "saga step",
    }
}
