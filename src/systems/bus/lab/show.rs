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
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Field, FieldKind, FieldValue, Fill, RoleView, field, int};
use netsplit_contract::system::{Description, NodeDisplay};
use netsplit_sim::World;
use netsplit_words::{self as words, Lang};

const SERVICE: RoleView = RoleView { key: "bus.role.service", letter: 'O', fill: Fill::Outline };
const RELAY: RoleView = RoleView { key: "bus.role.relay", letter: 'Y', fill: Fill::Outline };
const BUS: RoleView = RoleView { key: "bus.role.bus", letter: 'E', fill: Fill::Outline };
const QUEUE: RoleView = RoleView { key: "bus.role.queue", letter: 'Q', fill: Fill::Diamond };
const CONSUMER: RoleView = RoleView { key: "bus.role.consumer", letter: 'W', fill: Fill::Outline };
const CLIENT: RoleView = RoleView { key: "bus.role.client", letter: ' ', fill: Fill::Outline };

pub(super) const ROLES: &[RoleView] = &[SERVICE, RELAY, BUS, QUEUE, CONSUMER, CLIENT];

const STATUSES: [&str; 3] = ["bus.status.none", "bus.status.placed", "bus.status.canceled"];

pub(super) const FIELDS: &[(&str, FieldKind)] = &[
    ("bus.field.unsent", FieldKind::Int),
    ("bus.field.publishing", FieldKind::Int),
    ("bus.field.archived", FieldKind::Int),
    ("bus.field.pending", FieldKind::Int),
    ("bus.field.dead", FieldKind::Int),
    ("bus.field.dropped", FieldKind::Int),
    ("bus.field.waiting", FieldKind::Int),
    ("bus.field.hidden", FieldKind::Int),
    ("bus.field.delivered", FieldKind::Int),
    ("bus.field.effects", FieldKind::Int),
    ("bus.field.skipped", FieldKind::Int),
    ("bus.field.failed", FieldKind::Int),
    ("bus.field.tracked", FieldKind::Word(&STATUSES)),
    ("bus.field.reserved", FieldKind::Int),
    ("bus.field.charged", FieldKind::Int),
    ("bus.field.shipped", FieldKind::Int),
    ("bus.field.sagas", FieldKind::Int),
    ("bus.field.half-done", FieldKind::Duration),
];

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
        Role::Orders(orders) => {
            NodeDisplay::plain(SERVICE, vec![count("bus.field.unsent", orders.outbox.rows.len())], Some(Timer::Unsent))
        }
        Role::Relay(relay) => {
            let publishing = count("bus.field.publishing", relay.waiting.len() + relay.published.len());
            NodeDisplay::plain(RELAY, vec![publishing], Some(Timer::Publish))
        }
        Role::Bus(bus) => {
            let fields = [
                ("bus.field.archived", bus.archive.len()),
                ("bus.field.pending", bus.pending.len()),
                ("bus.field.dead", bus.dead.len()),
            ];
            NodeDisplay::plain(BUS, fields.map(|(key, n)| count(key, n)).to_vec(), Some(Timer::Backoff))
        }
        Role::Queue(queue) => {
            let fields = [
                ("bus.field.waiting", queue.waiting.len()),
                ("bus.field.hidden", queue.in_flight.len()),
                ("bus.field.dead", queue.dead.len()),
            ];
            NodeDisplay::plain(QUEUE, fields.map(|(key, n)| count(key, n)).to_vec(), Some(Timer::Visibility))
        }
        Role::Consumer(consumer) => NodeDisplay::plain(CONSUMER, Vec::from_iter(state_field(consumer)), Some(Timer::Work)),
        Role::Client(_) => NodeDisplay::plain(CLIENT, Vec::new(), None::<Timer>),
    }
}

/// A participant's balance, or the status of the newest order that a tracking consumer knows.
fn state_field(consumer: &Consumer) -> Option<Field> {
    let balance = |key| Some(field(key, FieldValue::Int(consumer.state.balance)));
    match consumer.state.job {
        Job::Stock => balance("bus.field.reserved"),
        Job::Payment => balance("bus.field.charged"),
        Job::Shipping => balance("bus.field.shipped"),
        Job::Track => {
            let status = match consumer.state.orders.newest_first().next() {
                Some((_, Change::Status(Kind::ORDER_CANCELED, _))) => 2,
                newest => usize::from(newest.is_some()),
            };
            Some(field("bus.field.tracked", FieldValue::Word(STATUSES[status])))
        }
        _ => None,
    }
}

/// The ledger's sums for a node.
pub(super) fn measured(world: &World<EventBus>, checks: &Checks, node: NodeId) -> Vec<Field> {
    let design = &world.deployment().design;
    match design.part(node) {
        Part::Orders if design.has_saga() => {
            [field("bus.field.sagas", int(checks.open_sagas().into()))].into_iter().chain(half_done(checks)).collect()
        }
        Part::Bus => vec![field("bus.field.dropped", int(checks.deliveries.count().dropped))],
        Part::Consumer(_) => {
            let sums = checks.ledger.totals[node.index()];
            let sums = [
                ("bus.field.delivered", sums.delivered),
                ("bus.field.effects", sums.effects),
                ("bus.field.skipped", sums.skipped),
                ("bus.field.failed", sums.failed),
            ];
            sums.map(|(key, sum)| field(key, int(sum.into()))).to_vec()
        }
        _ => Vec::new(),
    }
}

/// The time for which the newest order was half done, once that is over.
fn half_done(checks: &Checks) -> Option<Field> {
    let &(from_us, to_us) = checks.journal().orders.get(*checks.ledger.known.last()?)?.half_done_us.last()?;
    Some(field("bus.field.half-done", FieldValue::DurationUs(to_us? - from_us)))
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
