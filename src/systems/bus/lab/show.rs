//! How nodes and messages are shown.

use super::EventBus;
use super::checks::Checks;
use super::core::consumer::Consumer;
use super::core::design::Part;
use super::core::event::Kind;
use super::core::jobs::{Change, Job};
use super::core::message::{Message, Timer};
use super::core::node::Role;
use super::requests;
use crate::{fields, roles};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Field, FieldValue, field, int};
use netsplit_contract::system::{Description, NodeDisplay};
use netsplit_sim::World;
use netsplit_words::{self as words, Lang};

fn count(key: &'static str, count: usize) -> Field {
    field(key, int(count as u64))
}

/// A rule with a built-in name is translated in any design, as a node is.
pub(super) fn rule_name(world: &World<EventBus>, lang: Lang, rule: usize) -> &str {
    let name = &world.deployment().design.rules[rule].name;
    words::text(lang, &format!("bus.name.{name}")).unwrap_or(name)
}

pub(super) fn describe_node(world: &World<EventBus>, node: NodeId) -> NodeDisplay {
    match &world.core(node).0 {
        Role::Orders(orders) => NodeDisplay::plain(
            roles::SERVICE.view,
            vec![count(fields::UNSENT.key, orders.outbox.rows.len())],
            Some(Timer::Unsent),
        ),
        Role::Relay(relay) => {
            let publishing = count(fields::PUBLISHING.key, relay.waiting.len() + relay.published.len());
            NodeDisplay::plain(roles::RELAY.view, vec![publishing], Some(Timer::Publish))
        }
        Role::Bus(bus) => {
            let fields = [
                (fields::ARCHIVED.key, bus.archive.len()),
                (fields::PENDING.key, bus.pending.len()),
                (fields::DEAD.key, bus.dead.len()),
            ];
            NodeDisplay::plain(roles::BUS.view, fields.map(|(key, n)| count(key, n)).to_vec(), Some(Timer::Backoff))
        }
        Role::Queue(queue) => {
            let fields = [
                (fields::WAITING.key, queue.waiting.len()),
                (fields::HIDDEN.key, queue.in_flight.len()),
                (fields::DEAD.key, queue.dead.len()),
            ];
            NodeDisplay::plain(roles::QUEUE.view, fields.map(|(key, n)| count(key, n)).to_vec(), Some(Timer::Visibility))
        }
        Role::Consumer(consumer) => {
            NodeDisplay::plain(roles::CONSUMER.view, Vec::from_iter(state_field(consumer)), Some(Timer::Work))
        }
        Role::Client(_) => NodeDisplay::plain(roles::CLIENT.view, Vec::new(), None::<Timer>),
    }
}

/// A participant's balance, or the status of the newest order that a tracking consumer knows.
fn state_field(consumer: &Consumer) -> Option<Field> {
    let balance = |key| Some(field(key, FieldValue::Int(consumer.state.balance)));
    match consumer.state.job {
        Job::Stock => balance(fields::RESERVED.key),
        Job::Payment => balance(fields::CHARGED.key),
        Job::Shipping => balance(fields::SHIPPED.key),
        Job::Track => {
            let status = match consumer.state.orders.newest_first().next() {
                Some((_, Change::Status(Kind::ORDER_CANCELED, _))) => 2,
                newest => usize::from(newest.is_some()),
            };
            Some(field(fields::TRACKED.key, FieldValue::Word(fields::STATUSES[status])))
        }
        _ => None,
    }
}

/// The ledger's sums for a node.
pub(super) fn measured(world: &World<EventBus>, checks: &Checks, node: NodeId) -> Vec<Field> {
    let design = &world.deployment().design;
    match design.part(node) {
        Part::Orders if design.has_saga() => {
            [field(fields::SAGAS.key, int(checks.open_sagas().into()))].into_iter().chain(half_done(checks)).collect()
        }
        Part::Bus => vec![field(fields::DROPPED.key, int(checks.deliveries.count().dropped))],
        Part::Consumer(_) => {
            let sums = checks.ledger.totals[node.index()];
            let sums = [
                (fields::DELIVERED.key, sums.delivered),
                (fields::EFFECTS.key, sums.effects),
                (fields::SKIPPED.key, sums.skipped),
                (fields::FAILED.key, sums.failed),
            ];
            sums.map(|(key, sum)| field(key, int(sum.into()))).to_vec()
        }
        _ => Vec::new(),
    }
}

/// The time for which the newest order was half done, once that is over.
fn half_done(checks: &Checks) -> Option<Field> {
    let &(from_us, to_us) = checks.journal().orders.get(*checks.ledger.known.last()?)?.half_done_us.last()?;
    Some(field(fields::HALF_DONE.key, FieldValue::DurationUs(to_us? - from_us)))
}

/// A message lists the orders that it is about. Long polls are routine.
pub(super) fn describe(message: &Message) -> Description {
    let orders: Vec<String> = message.events().iter().map(|event| event.order.to_string()).collect();
    let (answer, field) = match message {
        Message::Order(_, purchase) => (None, Some(field("bus.field.request", FieldValue::Data(requests::text(purchase))))),
        Message::Confirm(_, is_saved) => (Some(*is_saved), None),
        _ => {
            let answer =
                if let Message::PutResult(results) = message { Some(results.iter().all(|(_, is_ok)| *is_ok)) } else { None };
            (answer, (!orders.is_empty()).then(|| field("bus.field.orders", FieldValue::Data(orders.join(", ")))))
        }
    };
    let faint =
        matches!(message, Message::Receive(_) | Message::Ready) || matches!(message, Message::Batch(batch) if batch.is_empty());
    Description { faint, answer, fields: Vec::from_iter(field), ..Description::default() }
}
