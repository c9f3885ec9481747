//! Checks queues and consumers: no message vanishes or overtakes another of its group, no event has two effects, and no status
//! goes back.

use super::ledger::{IncidentKind, Ledger};
use super::{Case, PropertyId, notes};
use crate::core::config::QueueType;
use crate::core::design::{Design, Part};
use crate::core::event::{BusinessEvent, BusinessId, Queued};
use crate::core::jobs::Change;
use crate::core::node::Role;
use crate::core::record::{Handled, Handling, Record};
use crate::core::table::Table;
use netsplit_base::{NodeId, encode_fields};
use std::collections::{BTreeMap, VecDeque};

#[derive(Clone, Debug)]
pub(super) struct Handlings {
    queues: Vec<Contents>,
    /// For each consumer and order: the highest version that has given the status.
    versions: Vec<Table<u8>>,
    /// The events whose messages were deleted before their consumers had handled them, oldest first.
    unhandled: VecDeque<(NodeId, BusinessId)>,
}

encode_fields!(Handlings { queues, versions, unhandled });

/// The messages on one queue's disk.
#[derive(Clone, Debug, Default)]
struct Contents {
    last_id: u32,
    /// By message id.
    messages: BTreeMap<u64, BusinessEvent>,
    dead: Vec<BusinessEvent>,
    /// In a FIFO queue: the messages that are not handled yet, by their group in the upper half of the key and their id in the lower.
    in_line: BTreeMap<u64, BusinessEvent>,
}

encode_fields!(Contents { last_id, messages, dead, in_line });

/// A message's key in [`Contents::in_line`]; `None` in a standard queue.
fn place_in_line(queue_type: QueueType, id: u32, event: &BusinessEvent) -> Option<u64> {
    let group = if queue_type == QueueType::Fifo { event.order } else { 0 };
    (queue_type != QueueType::Standard).then_some(u64::from(group) << 32 | u64::from(id))
}

impl Contents {
    fn add(&mut self, queue_type: QueueType, id: u32, event: BusinessEvent) {
        self.last_id = id;
        self.messages.insert(id.into(), event);
        self.in_line.extend(place_in_line(queue_type, id, &event).map(|place| (place, event)));
    }
}

impl Handlings {
    pub(super) fn new(design: &Design) -> Handlings {
        let (queues, versions) = (vec![Contents::default(); design.queues.len()], vec![Table::default(); design.consumers.len()]);
        Handlings { queues, versions, unhandled: VecDeque::new() }
    }

    /// The number of dead letters that the queues hold.
    pub(super) fn dead_letters(&self) -> u64 {
        self.queues.iter().map(|contents| contents.dead.len() as u64).sum()
    }

    pub(super) fn on_record(&mut self, case: &mut Case<'_>, node: NodeId, record: &Record, ledger: &mut Ledger) {
        match (case.design.part(node), record) {
            (Part::Queue(queue), _) => self.at_queue(case, queue, record, ledger),
            (Part::Consumer(consumer), Record::Handled { messages, .. }) => {
                for Handling { message, result, .. } in messages.iter() {
                    if matches!(result, Handled::Done(_) | Handled::Skipped) {
                        self.judge_order(case, consumer, message);
                    }
                    if let Handled::Done(change) = *result {
                        self.judge_effect(case, consumer, message, change, ledger);
                    }
                }
            }
            _ => {}
        }
    }

    fn at_queue(&mut self, case: &Case<'_>, queue: usize, record: &Record, ledger: &mut Ledger) {
        let (contents, queue_type) = (&mut self.queues[queue], case.world.deployment().queue_type(queue));
        match record {
            Record::Enqueued { deliveries, .. } => {
                let numbered = deliveries.iter().filter_map(|(delivery, id)| Some(((*id)?, delivery.envelope.event)));
                numbered.for_each(|(id, event)| contents.add(queue_type, id, event));
            }
            Record::Deleted(ids) => {
                for event in ids.iter().filter_map(|id| contents.messages.remove(&u64::from(*id))) {
                    let received = |consumer: &NodeId| ledger.trace(event.id).map(|trace| trace.at(*consumer).delivered);
                    self.unhandled
                        .extend(case.design.readers_of(queue).max_by_key(received).map(|consumer| (consumer, event.id)));
                    case.design.readers_of(queue).for_each(|consumer| ledger.release(event.id, consumer));
                }
            }
            // A dead letter leaves its group, and a redrive puts it at the end.
            Record::DeadLettered(ids) => {
                for id in ids.iter() {
                    let Some(event) = contents.messages.remove(&u64::from(*id)) else { continue };
                    place_in_line(queue_type, *id, &event).and_then(|place| contents.in_line.remove(&place));
                    contents.dead.push(event);
                    ledger.report(case.event, event.order, case.design.queue_node(queue), IncidentKind::DeadLettered);
                }
            }
            Record::Redriven { .. } => {
                std::mem::take(&mut contents.dead)
                    .into_iter()
                    .for_each(|event| contents.add(queue_type, contents.last_id + 1, event));
            }
            _ => {}
        }
    }

    /// The first success with a message must not come before that with an older one of its group.
    fn judge_order(&mut self, case: &mut Case<'_>, consumer: usize, message: &Queued) {
        let (queue, event) = (case.design.consumers[consumer].queue, &message.envelope.event);
        let in_line = &mut self.queues[queue].in_line;
        let place = place_in_line(case.world.deployment().queue_type(queue), message.id, event);
        let Some(place) = place.filter(|place| in_line.remove(place).is_some()) else { return };
        if let Some((_, older)) = in_line.range(place >> 32 << 32..place).next() {
            let nodes = [case.design.consumer_node(consumer), case.design.queue_node(queue)];
            case.violates(
                PropertyId::GroupOrder,
                &notes::OVERTAKES,
                &[event.order.into(), nodes[0].0.into(), older.order.into()],
                &[],
                &nodes,
            );
        }
    }

    fn judge_effect(&mut self, case: &mut Case<'_>, consumer: usize, message: &Queued, change: Change, ledger: &Ledger) {
        let (node, event) = (case.design.consumer_node(consumer), &message.envelope.event);
        let args = [event.order.into(), node.0.into()];
        let deliveries = ledger.trace(event.id).map(|trace| trace.at(node)).unwrap_or_default();
        if change != Change::None && deliveries.effects > 1 {
            case.violates(PropertyId::OneEffect, &notes::SECOND_EFFECT, &args, deliveries.first_effect.as_slice(), &[node]);
            if message.envelope.replay > 0 {
                case.violates(PropertyId::Replay, &notes::REPLAY_HARMS, &args, deliveries.first_effect.as_slice(), &[node]);
            }
        }
        if let Change::Status(_, version) = change {
            let highest = self.versions[consumer].row(event.order);
            if version < *highest {
                case.violates(PropertyId::Status, &notes::STATUS_GOES_BACK, &args, &[], &[node]);
            }
            *highest = version.max(*highest);
        }
    }

    /// Compares the messages on a queue's disk with those that the queue has.
    pub(super) fn compare(&self, case: &mut Case<'_>, queue: usize) {
        let node = case.design.queue_node(queue);
        let Some(Role::Queue(core)) = case.synced_memory(node) else { return };
        let owed = (self.queues[queue].messages.len() + self.queues[queue].dead.len()) as u64;
        let held = (core.waiting.len() + core.in_flight.len() + core.dead.len()) as u64;
        if owed != held {
            case.violates(PropertyId::Accounted, &notes::MISCOUNTED, &[node.0.into(), owed, held], &[], &[node]);
        }
    }

    /// The oldest deleted message is lost once its consumer no longer works on it.
    pub(super) fn find_lost(&mut self, case: &mut Case<'_>, ledger: &mut Ledger) {
        let is_handled =
            |(consumer, id): (NodeId, BusinessId)| ledger.trace(id).is_none_or(|trace| trace.at(consumer).is_consumed());
        while self.unhandled.pop_front_if(|deleted| is_handled(*deleted)).is_some() {}
        let Some((consumer, id)) = self.unhandled.pop_front_if(|(consumer, id)| !is_in_progress(case, *consumer, *id)) else {
            return;
        };
        let order = ledger.trace(id).map_or(0, |trace| trace.event.order);
        ledger.report(case.event, order, consumer, IncidentKind::Lost);
        case.violates(PropertyId::Handled, &notes::NEVER_HANDLED, &[order.into(), consumer.0.into()], &[], &[consumer]);
    }
}

/// Whether a consumer or one of its competitors works on the event.
pub(super) fn is_in_progress(case: &Case<'_>, consumer: NodeId, id: BusinessId) -> bool {
    works_on(case, consumer, id) || case.design.competitors_of(consumer).any(|other| works_on(case, other, id))
}

/// Whether a consumer has the event in a batch or in a write.
fn works_on(case: &Case<'_>, consumer: NodeId, id: BusinessId) -> bool {
    let is_meant = |message: &Queued| message.envelope.event.id == id;
    let is_written =
        |record: &Record| matches!(record, Record::Handled { messages, .. } if messages.iter().any(|own| is_meant(&own.message)));
    matches!(case.memory(consumer), Some(Role::Consumer(core)) if core.batches().flatten().any(is_meant))
        || case.unsynced(consumer).any(is_written)
}
