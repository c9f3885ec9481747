//! Whether the shop works: customers need only the order service, but its events need every part up to a consumer.

use super::EventBus;
use super::core::bus::Pending;
use super::core::config::{BUS, ORDERS, RELAY};
use super::core::event::{BusinessEvent, Queued};
use super::core::node::Role;
use netsplit_base::NodeId;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::service::{Expectation, Phrase, Probe, Service};

pub(super) fn judge(probe: &Probe<'_>, live: &CheckedWorld<EventBus>) -> Service {
    // A refused cancellation is the shop's answer. No broken rule gets an order past a cut link.
    let expectation = Expectation { refusal_us: u64::MAX, may_defy_rules: false, ..Expectation::within(probe, 6, 0) };
    let service = expectation.judge(probe, probe.stoppage(&[ORDERS]), &|client| probe.obstacle(client, ORDERS));
    if service.state.is_outage() {
        return service;
    }
    let Some((headline, gap)) = first_gap(probe, live) else { return Service { watched: 0..usize::MAX, ..service } };
    let mut service = Service::impaired(headline, "bus.service.outage.stuck", gap);
    service.reason.push(Phrase::new("bus.service.still-accepted"));
    service
}

/// The first gap at which an event waits, after the key of a headline that names the place. A gap that no event has come to is no
/// outage.
fn first_gap(probe: &Probe<'_>, live: &CheckedWorld<EventBus>) -> Option<(&'static str, Phrase)> {
    if let Some(gap) = before_bus(probe, live) {
        return Some(("bus.service.unpublished", gap));
    }
    for queue in 0..live.world().deployment().design.queues.len() {
        if let Some(gap) = before_queue(probe, live, queue) {
            return Some(("bus.service.at-bus", gap));
        }
        if let Some(gap) = after_queue(probe, live, queue) {
            return Some(("bus.service.in-queue", gap));
        }
    }
    None
}

fn gap(probe: &Probe<'_>, from: NodeId, to: NodeId) -> Option<Phrase> {
    probe.stoppage(&[from]).or_else(|| probe.obstacle(from, to))
}

fn before_bus(probe: &Probe<'_>, live: &CheckedWorld<EventBus>) -> Option<Phrase> {
    let Role::Orders(orders) = &live.world().core(ORDERS).0 else { return None };
    let Role::Relay(relay) = &live.world().core(RELAY).0 else { return None };
    let after_relay = gap(probe, RELAY, BUS);
    let is_passed_on = |event| after_relay.is_none() && (relay.waiting.contains(event) || relay.published.contains(event));
    let is_published = |event: &BusinessEvent| live.checks().ledger.trace(event.id).is_some_and(|trace| trace.published > 0);
    let has_event = orders.outbox.rows.iter().any(|event| !is_published(event) && !is_passed_on(event));
    if has_event { gap(probe, ORDERS, RELAY).or(after_relay) } else { None }
}

fn before_queue(probe: &Probe<'_>, live: &CheckedWorld<EventBus>, queue: usize) -> Option<Phrase> {
    let design = &live.world().deployment().design;
    let gap = gap(probe, BUS, design.queue_node(queue))?;
    let Role::Bus(bus) = &live.world().core(BUS).0 else { return None };
    for &Pending { delivery, .. } in bus.pending.values() {
        let trace = live.checks().ledger.trace(delivery.envelope.event.id);
        let has_arrived = trace.is_some_and(|trace| trace.queues >> queue & 1 == 1);
        if design.targets[usize::from(delivery.target)].queue == queue && !has_arrived {
            return Some(gap);
        }
    }
    None
}

/// One consumer of a queue is enough.
fn after_queue(probe: &Probe<'_>, live: &CheckedWorld<EventBus>, queue: usize) -> Option<Phrase> {
    let design = &live.world().deployment().design;
    let node = design.queue_node(queue);
    if design.readers_of(queue).any(|reader| gap(probe, node, reader).is_none()) {
        return None;
    }
    let Role::Queue(core) = &live.world().core(node).0 else { return None };
    let mut messages = core.waiting.values().chain(core.in_flight.iter().map(|(_, message)| message));
    if messages.all(|message| design.readers_of(queue).any(|reader| has_taken(probe, live, reader, message))) {
        return None;
    }
    gap(probe, node, design.readers_of(queue).next()?)
}

/// Whether a consumer has handled a message's event, or works on it.
fn has_taken(probe: &Probe<'_>, live: &CheckedWorld<EventBus>, reader: NodeId, message: &Queued) -> bool {
    let Role::Consumer(consumer) = &live.world().core(reader).0 else { return false };
    let is_at_work = probe.runs(reader) && consumer.batches().flatten().any(|own| own.id == message.id);
    is_at_work || live.checks().ledger.trace(message.envelope.event.id).is_some_and(|trace| trace.at(reader).is_consumed())
}
