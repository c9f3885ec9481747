//! How the nodes of global routing are shown.

use crate::Router;
use crate::checks::RouterChecks;
use crate::core::config::{Config, Regions};
use crate::core::message::{Message, Order, Payment, PaymentResult, Request, Response, Timer};
use crate::core::places::PLACES;
use crate::core::role::Role;
use crate::failover::Wait;
use crate::traffic::policy_key;
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::inspect::{Field, FieldKind, FieldValue, Fill, RoleView, field, int};
use netsplit_contract::keys;
use netsplit_contract::system::{Description, NodeDisplay};
use netsplit_sim::World;

pub const DNS: RoleView = RoleView { key: "router.role.dns", letter: 'D', fill: Fill::Diamond };
const PAYMENTS: RoleView = RoleView { key: "router.role.payments", letter: 'P', fill: Fill::Diamond };
const REGION: RoleView = RoleView { key: "router.role.serving", letter: 'R', fill: Fill::Outline };
const FULL: RoleView = RoleView { key: "router.role.full", letter: '!', fill: Fill::Solid };
pub const CHECKER: RoleView = RoleView { key: "router.role.checker", letter: 'C', fill: Fill::Outline };
const USERS: RoleView = RoleView { key: "router.role.users", letter: ' ', fill: Fill::Outline };

/// All roles.
pub(super) const ROLES: &[RoleView] = &[DNS, PAYMENTS, REGION, FULL, CHECKER, USERS];

/// Fields of nodes, see [`SystemInfo::fields`](netsplit_contract::inspect::SystemInfo::fields).
pub(super) const FIELDS: &[(&str, FieldKind)] = &[
    ("router.field.policy", FieldKind::Word(POLICIES)),
    ("router.field.healthy", FieldKind::Nodes),
    ("router.field.drained", FieldKind::Nodes),
    ("router.field.answers", FieldKind::Int),
    ("router.field.charges", FieldKind::Int),
    ("router.field.recognized", FieldKind::Int),
    ("router.field.value", FieldKind::Int),
    ("router.field.waiting", FieldKind::Int),
    ("router.field.served", FieldKind::Int),
    ("router.field.failed", FieldKind::Int),
    ("router.field.refused", FieldKind::Int),
    ("router.field.load", FieldKind::Int),
    ("router.field.noticed-after", FieldKind::Duration),
    ("router.field.left-after", FieldKind::Duration),
    ("router.field.detection", FieldKind::Duration),
    ("router.field.failover", FieldKind::Duration),
    ("router.field.checks", FieldKind::Int),
    ("router.field.reaches", FieldKind::Nodes),
    ("router.field.requests", FieldKind::Int),
    ("router.field.errors", FieldKind::Int),
    ("router.field.failing", FieldKind::Int),
    ("router.field.paid", FieldKind::Int),
    ("router.field.latency", FieldKind::Duration),
];
const POLICIES: &[&str] = &[
    "router.policy.latency",
    "router.policy.geolocation",
    "router.policy.geoproximity",
    "router.policy.weighted",
    "router.policy.failover",
    "router.policy.multivalue",
];

/// How a node is shown.
pub(super) fn describe_node(world: &World<Router>, node: NodeId) -> NodeDisplay {
    let config = world.deployment().config();
    let nodes = |regions: Regions| FieldValue::Nodes(regions.iter().map(|region| config.region(region)).collect());
    match world.core(node) {
        Role::Dns(dns) => {
            let fields = vec![
                field("router.field.policy", FieldValue::Word(policy_key(config.policy))),
                field("router.field.healthy", nodes(dns.healthy())),
                field("router.field.drained", nodes(dns.drained())),
                field("router.field.answers", int(dns.answers().into())),
            ];
            NodeDisplay::plain(DNS, fields, None::<Timer>)
        }
        Role::Payments(payments) => {
            let mut fields = vec![
                field("router.field.charges", int(payments.charges())),
                field("router.field.recognized", int(payments.recognized())),
            ];
            fields.extend(payments.balances().iter().take(3).map(|(_, value)| field("router.field.value", int(*value))));
            NodeDisplay::plain(PAYMENTS, fields, None::<Timer>)
        }
        Role::Region(region) => {
            let (counts, waiting) = (region.counts(), region.waiting(world.local_time(node)));
            let fields = vec![
                field("router.field.waiting", int(waiting)),
                field("router.field.served", int(counts.served)),
                field("router.field.failed", int(counts.failed)),
                field("router.field.refused", int(counts.refused)),
            ];
            // Its queue shrinks a little between two messages.
            let is_full = waiting > 0 && waiting * 10 >= u64::from(region.config().queue) * 9;
            NodeDisplay::plain(if is_full { FULL } else { REGION }, fields, None::<Timer>)
        }
        Role::Checker(checker) => {
            let fields = vec![
                field("router.field.healthy", nodes(checker.healthy())),
                field("router.field.checks", int(checker.checks().into())),
            ];
            NodeDisplay::plain(CHECKER, fields, Some(Timer::Check))
        }
        Role::Users(users) => {
            let counts = users.counts();
            let fields = vec![
                field("router.field.reaches", nodes(users.reached())),
                field("router.field.requests", int(counts.requests)),
                field("router.field.errors", int(counts.errors)),
                field("router.field.failing", int(counts.failing.into())),
                field("router.field.paid", int(users.paid().into())),
            ];
            NodeDisplay::plain(USERS, fields, None::<Timer>)
        }
    }
}

/// Fields that only the checkers know: the users' request latency, a region's load, and the time until its failure was
/// noticed and its users had left. `detection` and `failover` are these times as the map rounds them.
pub(super) fn checked(config: &Config, checks: &RouterChecks, node: NodeId) -> Vec<Field> {
    let (seconds, users) = (checks.seconds(), 0..config.users.len());
    if let Some(at) = config.users_at(node) {
        let latency_us = seconds.last(config.users[at].place).map(|second| second.latency_us[0]).filter(|us| *us > 0);
        return latency_us.into_iter().map(|us| field("router.field.latency", FieldValue::DurationUs(us.into()))).collect();
    }
    let Some(region) = config.region_at(node) else { return Vec::new() };
    let load = users.map(|users| u64::from(seconds.flow(users, region).requests)).sum();
    let mut fields = vec![field("router.field.load", int(load))];
    let trouble = seconds.trouble(region);
    if let Some(since_us) = trouble.since_us {
        let after = |key, at_us: Option<u64>| Some(field(key, FieldValue::DurationUs(at_us?.checked_sub(since_us)?)));
        fields.extend(after("router.field.noticed-after", trouble.out_since_us));
        fields.extend(after("router.field.left-after", trouble.last_request_us));
        if let Some((noticed_us, last_us)) = trouble.out_since_us.zip(trouble.last_request_us) {
            let wait = Wait::new(noticed_us.saturating_sub(since_us), last_us.saturating_sub(since_us));
            let rounded = [("router.field.detection", wait.checks_s), ("router.field.failover", wait.total_s())];
            fields.extend(rounded.map(|(key, seconds)| field(key, FieldValue::DurationUs(seconds * SECOND))));
        }
    }
    fields
}

/// How a message is shown.
pub fn describe(message: &Message) -> Description {
    let mut described = Description::default();
    let mut add = |key, value| described.fields.push(field(key, value));
    match message {
        Message::Requests { count, .. } => add("router.field.requests", int((*count).into())),
        Message::Responses { served, failed, refused, .. } => {
            add("router.field.served", int((*served).into()));
            add("router.field.failed", int((*failed).into()));
            add("router.field.refused", int((*refused).into()));
            described.answer = Some(*failed + *refused == 0);
        }
        Message::Answer { regions, ttl_us, .. } => {
            add("router.field.ttl", FieldValue::DurationUs(*ttl_us));
            described.answer = Some(!regions.is_empty());
        }
        Message::Pay(payment) | Message::Charge(payment) => {
            add("router.field.payment", FieldValue::Data(payment_text(payment)));
            add("router.field.has-key", FieldValue::Bool(payment.key.is_some()));
        }
        Message::Paid { says, .. } => described.answer = Some(matches!(says, PaymentResult::Done(_))),
        Message::Charged { value, .. } => {
            add("router.field.value", int(*value));
            described.answer = Some(true);
        }
        Message::Checked { well, .. } => {
            described.answer = Some(*well);
            described.faint = true;
        }
        Message::Check { .. } | Message::Report { .. } | Message::Query { .. } => described.faint = true,
        Message::Connect { .. } | Message::Connected { .. } | Message::QueryOther { .. } => described.faint = true,
        Message::AnswerOther { regions, .. } => described.answer = Some(!regions.is_empty()),
        Message::Change { .. } | Message::Changed { .. } => {}
    }
    described
}

fn payment_text(payment: &Payment) -> String {
    format!("pay {} {}", keys::name(payment.account), payment.amount)
}

/// A request in short.
pub(super) fn request_text(request: &Request) -> String {
    let (place, order) = match *request {
        Request::Pay { account, amount } => return format!("pay {} {amount}", keys::name(account)),
        Request::Order { place, order, .. } => (PLACES[usize::from(place)].code, order),
    };
    match order {
        Order::Weigh(_, weight) => format!("weigh {place} {weight}"),
        Order::Drain(_, true) => format!("drain {place}"),
        Order::Drain(_, false) => format!("undrain {place}"),
        Order::Fail(percent) => format!("fail {place} {percent}"),
        Order::Slow(by_us) => format!("slow {place} {}", by_us / 1_000),
    }
}

/// A response in short.
pub(super) fn response_text(response: &Response) -> String {
    response.0.to_string()
}
