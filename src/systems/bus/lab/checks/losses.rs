//! Finds the events that will never reach a consumer. A dropped or deleted copy loses an event only if it was the last one.

use super::Case;
use super::handling::is_in_progress;
use super::ledger::Ledger;
use super::publishing::may_be_published;
use crate::core::design::Part;
use crate::core::event::{BusinessId, Delivery};
use crate::core::message::Message;
use crate::core::record::Record;
use netsplit_base::NodeId;

/// Marks the endangered events of which no copy is left as lost, and returns their orders.
pub(super) fn find(case: &Case<'_>, ledger: &mut Ledger) -> Vec<u32> {
    let mut orders = Vec::new();
    for (consumer, id) in std::mem::take(&mut ledger.endangered) {
        let Some(trace) = ledger.trace(id) else { continue };
        let deliveries = trace.at(consumer);
        if deliveries.handled > 0 || deliveries.stored > 0 {
            continue;
        }
        if trace.in_outbox || may_be_published(case, id) || is_on_its_way(case, consumer, id) {
            ledger.endangered.push((consumer, id));
        } else {
            orders.push(trace.event.order);
            ledger.lose(id, consumer);
        }
    }
    orders
}

/// Whether a message, a write or a process behind the bus has a copy for the consumer.
fn is_on_its_way(case: &Case<'_>, consumer: NodeId, id: BusinessId) -> bool {
    let Part::Consumer(index) = case.design.part(consumer) else { return false };
    let queue = case.design.consumers[index].queue;
    let is_meant = |own: &Delivery| own.envelope.event.id == id && case.design.targets[usize::from(own.target)].queue == queue;
    let is_sent = case.world.kernel().flights().any(|(slot, flight)| match case.world.payload(slot) {
        Some(Message::Deliver(deliveries)) => deliveries.iter().any(is_meant),
        Some(Message::Batch(batch)) => flight.envelope.to == consumer && batch.iter().any(|own| own.envelope.event.id == id),
        _ => false,
    });
    let is_written = |record: &Record| matches!(record, Record::Enqueued { deliveries, .. } if deliveries.iter().any(|(own, _)| is_meant(own)));
    is_sent || case.unsynced(case.design.queue_node(queue)).any(is_written) || is_in_progress(case, consumer, id)
}
