//! Whether the shop works: customers need only the order service, but its events need every part up to a consumer.

use super::EventBus;
use super::core::config::{BUS, ORDERS, RELAY};
use super::core::design::Design;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::service::{Expectation, Phrase, Probe, Service};

pub(super) fn judge(probe: &Probe<'_>, live: &CheckedWorld<EventBus>) -> Service {
    // A refused cancellation is the shop's answer.
    let expectation = Expectation { refusal_us: u64::MAX, ..Expectation::within(probe, 6, 0) };
    let service = expectation.judge(probe, probe.stoppage(&[ORDERS]), &|client| probe.obstacle(client, ORDERS));
    if service.state.is_outage() {
        return service;
    }
    let Some(gap) = first_gap(probe, &live.world().deployment().design) else { return service };
    let mut service = Service::impaired("bus.service.stuck", "bus.service.outage.stuck", gap);
    service.reason.push(Phrase::new("bus.service.still-accepted"));
    service
}

fn first_gap(probe: &Probe<'_>, design: &Design) -> Option<Phrase> {
    let before_bus = probe.obstacle(ORDERS, RELAY).or_else(|| probe.obstacle(RELAY, BUS));
    before_bus.or_else(|| (0..design.queues.len()).find_map(|queue| gap_at(probe, design, queue)))
}

/// One consumer of a queue is enough.
fn gap_at(probe: &Probe<'_>, design: &Design, queue: usize) -> Option<Phrase> {
    let node = design.queue_node(queue);
    if let Some(gap) = probe.obstacle(BUS, node) {
        return Some(gap);
    }
    if design.readers_of(queue).any(|reader| probe.reaches(node, reader)) {
        return None;
    }
    probe.obstacle(node, design.readers_of(queue).next()?)
}
