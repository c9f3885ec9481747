//! How the nodes of global routing are shown.

use crate::Router;
use crate::checks::RouterChecks;
use crate::core::config::{Config, Regions};
use crate::core::message::{Message, Order, Payment, PaymentResult, Request, Response, Timer};
use crate::core::places::PLACES;
use crate::core::role::Role;
use crate::failover::Wait;
use crate::traffic::policy_key;
use crate::{fields, roles};
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::inspect::{Field, FieldValue, field, int};
use netsplit_contract::keys;
use netsplit_contract::system::{Description, NodeDisplay};
use netsplit_sim::World;

/// How a node is shown.
pub(super) fn describe_node(world: &World<Router>, node: NodeId) -> NodeDisplay {
    let config = world.deployment().config();
    let nodes = |regions: Regions| FieldValue::Nodes(regions.iter().map(|region| config.region(region)).collect());
    match world.core(node) {
        Role::Dns(dns) => {
            let fields = vec![
                field(fields::POLICY.key, FieldValue::Word(policy_key(config.policy))),
                field(fields::HEALTHY.key, nodes(dns.healthy())),
                field(fields::DRAINED.key, nodes(dns.drained())),
                field(fields::ANSWERS.key, int(dns.answers().into())),
            ];
            NodeDisplay::plain(roles::DNS.view, fields, None::<Timer>)
        }
        Role::Payments(payments) => {
            let mut fields = vec![
                field(fields::CHARGES.key, int(payments.charges())),
                field(fields::RECOGNIZED.key, int(payments.recognized())),
            ];
            fields.extend(payments.balances().iter().take(3).map(|(_, value)| field(fields::VALUE.key, int(*value))));
            NodeDisplay::plain(roles::PAYMENTS.view, fields, None::<Timer>)
        }
        Role::Region(region) => {
            let (counts, waiting) = (region.counts(), region.waiting(world.local_time(node)));
            let fields = vec![
                field(fields::WAITING.key, int(waiting)),
                field(fields::SERVED.key, int(counts.served)),
                field(fields::FAILED.key, int(counts.failed)),
                field(fields::REFUSED.key, int(counts.refused)),
            ];
            // Its queue shrinks a little between two messages.
            let is_full = waiting > 0 && waiting * 10 >= u64::from(region.config().queue) * 9;
            NodeDisplay::plain(if is_full { roles::FULL.view } else { roles::SERVING.view }, fields, None::<Timer>)
        }
        Role::Checker(checker) => {
            let fields = vec![
                field(fields::HEALTHY.key, nodes(checker.healthy())),
                field(fields::CHECKS.key, int(checker.checks().into())),
            ];
            NodeDisplay::plain(roles::CHECKER.view, fields, Some(Timer::Check))
        }
        Role::Users(users) => {
            let counts = users.counts();
            let fields = vec![
                field(fields::REACHES.key, nodes(users.reached())),
                field(fields::REQUESTS.key, int(counts.requests)),
                field(fields::ERRORS.key, int(counts.errors)),
                field(fields::FAILING.key, int(counts.failing.into())),
                field(fields::PAID.key, int(users.paid().into())),
            ];
            NodeDisplay::plain(roles::USERS.view, fields, None::<Timer>)
        }
    }
}

/// Fields that only the checkers know: the users' request latency, a region's load, and the time until its failure was
/// noticed and its users had left. `detection` and `failover` are these times as the map rounds them.
pub(super) fn checked(config: &Config, checks: &RouterChecks, node: NodeId) -> Vec<Field> {
    let (seconds, users) = (checks.seconds(), 0..config.users.len());
    if let Some(at) = config.users_at(node) {
        let latency_us = seconds.last(config.users[at].place).map(|second| second.latency_us[0]).filter(|us| *us > 0);
        return latency_us.into_iter().map(|us| field(fields::LATENCY.key, FieldValue::DurationUs(us.into()))).collect();
    }
    let Some(region) = config.region_at(node) else { return Vec::new() };
    let load = users.map(|users| u64::from(seconds.flow(users, region).requests)).sum();
    let mut fields = vec![field(fields::LOAD.key, int(load))];
    let trouble = seconds.trouble(region);
    if let Some(since_us) = trouble.since_us {
        let after = |key, at_us: Option<u64>| Some(field(key, FieldValue::DurationUs(at_us?.checked_sub(since_us)?)));
        fields.extend(after(fields::NOTICED_AFTER.key, trouble.out_since_us));
        fields.extend(after(fields::LEFT_AFTER.key, trouble.last_request_us));
        if let Some((noticed_us, last_us)) = trouble.out_since_us.zip(trouble.last_request_us) {
            let wait = Wait::new(noticed_us.saturating_sub(since_us), last_us.saturating_sub(since_us));
            let rounded = [(fields::DETECTION.key, wait.checks_s), (fields::FAILOVER.key, wait.total_s())];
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
        Message::Requests { count, .. } => add(fields::REQUESTS.key, int((*count).into())),
        Message::Responses { served, failed, refused, .. } => {
            add(fields::SERVED.key, int((*served).into()));
            add(fields::FAILED.key, int((*failed).into()));
            add(fields::REFUSED.key, int((*refused).into()));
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
            add(fields::VALUE.key, int(*value));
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
