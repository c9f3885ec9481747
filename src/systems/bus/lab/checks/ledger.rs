//! The ledger: the path of each business event, from its service's disk to each consumer's.

use super::{Case, PropertyId, notes};
use crate::core::design::{Design, Part};
use crate::core::event::{BusinessEvent, BusinessId};
use crate::core::jobs::{Change, Step};
use crate::core::node::Role;
use crate::core::record::{Handled, Handling, Record};
use crate::core::table::Table;
use netsplit_base::{Chunked, EventId, NodeId, encode_fields};
use netsplit_sim::trace::{Event, EventKind};

/// The number of newer orders after which the featured order is replaced, even if it is still on its way.
const FEATURED_FOR: usize = 20;

#[derive(Clone, Debug)]
pub(crate) struct Ledger {
    /// By publishing node and serial number.
    traces: Vec<Table<Option<EventTrace>>>,
    /// The business events of each order, in the order in which they became known.
    pub(crate) orders: Table<Vec<BusinessId>>,
    /// The sums of all deliveries, by node.
    pub(crate) totals: Vec<ConsumerDeliveries>,
    /// The number of saved events that the bus has not accepted yet.
    pub(crate) unpublished: u64,
    /// The number of unsent rows in each node's outbox.
    unsent: Vec<u64>,
    /// The numbers of all orders, in the order in which they became known.
    pub(crate) known: Chunked<u32>,
    /// The order that the views follow when nothing else stands out. It stays until it is handled, so that it can be watched.
    pub(crate) featured: Option<u32>,
    /// The steps in which clients have sent a request that is an action, not part of the workload.
    pub(crate) own_requests: Chunked<EventId>,
    /// The number of moves to a dead-letter queue, by the bus and by the queues.
    pub(super) dead_lettered: u64,
    /// All incidents, oldest first.
    pub(crate) incidents: Chunked<Incident>,
    /// The unhandled events of which the bus and a consumer's queue no longer store a copy, with that consumer.
    pub(super) endangered: Vec<(NodeId, BusinessId)>,
}

encode_fields!(Ledger { traces, endangered; skip orders, totals, unpublished, unsent, known, featured, own_requests, dead_lettered, incidents });

/// A departure of one of an order's events from the usual path.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Incident {
    pub(crate) at_us: u64,
    pub(crate) order: u32,
    /// The publisher, queue or consumer that the incident concerns.
    pub(crate) node: NodeId,
    pub(crate) kind: IncidentKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum IncidentKind {
    PublishedAgain,
    /// The first failure of a consumer on the event.
    Failed,
    /// A participant of a saga refuses its step.
    Refused,
    DeadLettered,
    /// The bus drops the event for a queue that does not have it.
    Dropped,
    /// A consumer's message is deleted without being handled.
    Lost,
}

/// The path of one business event.
#[derive(Clone, Debug)]
pub(crate) struct EventTrace {
    pub(crate) event: BusinessEvent,
    /// The event whose handling published this one.
    pub(crate) cause: Option<BusinessId>,
    /// The time at which the event first reached a disk, microseconds.
    pub(crate) since_us: u64,
    /// The time of its latest step, microseconds.
    pub(crate) latest_us: u64,
    /// The step in which its service's transaction reached the disk.
    pub(crate) saved: Option<EventId>,
    /// Whether an unsent row of an outbox holds it.
    pub(crate) in_outbox: bool,
    /// The numbers of copies that the bus has accepted from PutEvents, and from replays.
    pub(crate) published: u32,
    pub(crate) replayed: u32,
    /// The rules that have matched a copy, a bit each.
    pub(crate) rules: u32,
    /// The queues that have saved a copy, a bit each.
    pub(crate) queues: u16,
    /// The consumers of the queues to which the event was routed.
    pub(crate) consumers: Vec<(NodeId, ConsumerDeliveries)>,
}

encode_fields!(EventTrace { event, cause, saved => saved.is_some(), in_outbox, published, rules, queues, consumers; skip since_us, latest_us, replayed });

/// The copies of an event at one consumer.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ConsumerDeliveries {
    /// The copies on the disks of the bus and the consumer's queue, dead letters included.
    pub(super) stored: u32,
    /// The copies that have reached the consumer's process.
    pub(crate) delivered: u32,
    pub(crate) failed: u32,
    /// The copies that the consumer has finished, with or without an effect.
    pub(crate) handled: u32,
    /// The finished copies that its inbox listed.
    pub(crate) skipped: u32,
    pub(crate) effects: u32,
    /// Whether another consumer of its queue has finished a copy.
    pub(crate) is_taken: bool,
    /// Whether every copy was dropped or deleted before this consumer handled one.
    pub(crate) is_lost: bool,
    /// The step in which the first effect reached the disk.
    pub(crate) first_effect: Option<EventId>,
    /// The latest effect.
    pub(crate) change: Change,
    /// The number of copies that the consumer had finished when its job last saw this event; 0 if it never has.
    pub(crate) turn: u32,
}

encode_fields!(ConsumerDeliveries { stored, handled => *handled > 0, effects, is_lost; skip is_taken, delivered, failed, skipped, first_effect, change, turn });

impl ConsumerDeliveries {
    /// Whether any consumer of the queue has finished a copy.
    pub(crate) fn is_consumed(&self) -> bool {
        self.handled > 0 || self.is_taken
    }
}

impl EventTrace {
    /// Whether the bus or one of the event's consumers still lacks it.
    pub(crate) fn is_on_its_way(&self) -> bool {
        self.published == 0 || self.consumers.iter().any(|(_, own)| !own.is_consumed())
    }

    pub(crate) fn at(&self, consumer: NodeId) -> ConsumerDeliveries {
        self.consumers.iter().find(|(node, _)| *node == consumer).map(|(_, deliveries)| *deliveries).unwrap_or_default()
    }

    pub(super) fn at_mut(&mut self, consumer: NodeId) -> &mut ConsumerDeliveries {
        let at = self.consumers.iter().position(|(node, _)| *node == consumer).unwrap_or_else(|| {
            self.consumers.push((consumer, ConsumerDeliveries::default()));
            self.consumers.len() - 1
        });
        &mut self.consumers[at].1
    }

    /// Counts a copy that the bus or a queue has saved for a consumer.
    pub(super) fn store(&mut self, consumer: NodeId) {
        let deliveries = self.at_mut(consumer);
        (deliveries.stored, deliveries.is_lost) = (deliveries.stored + 1, false);
    }
}

impl Ledger {
    pub(super) fn new(design: &Design) -> Ledger {
        let servers = design.servers().into();
        Ledger {
            traces: vec![Table::default(); servers],
            orders: Table::default(),
            totals: vec![ConsumerDeliveries::default(); servers],
            unpublished: 0,
            unsent: vec![0; servers],
            known: Chunked::new(),
            featured: None,
            own_requests: Chunked::new(),
            dead_lettered: 0,
            incidents: Chunked::new(),
            endangered: Vec::new(),
        }
    }

    pub(crate) fn trace(&self, id: BusinessId) -> Option<&EventTrace> {
        self.traces[id.source.index()].get(id.serial)?.as_ref()
    }

    /// The traces of an order's events.
    pub(crate) fn traces_of(&self, order: u32) -> impl DoubleEndedIterator<Item = &EventTrace> {
        self.orders.get(order).into_iter().flatten().filter_map(|id| self.trace(*id))
    }

    /// The event's trace, which begins now if it is new.
    pub(super) fn open(&mut self, event: &BusinessEvent, now_us: u64) -> &mut EventTrace {
        if self.orders.get(event.order).is_none_or(Vec::is_empty) {
            self.add_order(event.order);
        }
        let trace = self.traces[event.id.source.index()].row(event.id.serial).get_or_insert_with(|| {
            self.orders.row(event.order).push(event.id);
            let (cause, saved, in_outbox, published, replayed, rules, queues, consumers) = Default::default();
            EventTrace {
                event: *event,
                cause,
                since_us: now_us,
                latest_us: 0,
                saved,
                in_outbox,
                published,
                replayed,
                rules,
                queues,
                consumers,
            }
        });
        trace.latest_us = now_us;
        trace
    }

    fn add_order(&mut self, order: u32) {
        let is_recent = |own: &u32| self.known.iter_from(self.known.len().saturating_sub(FEATURED_FOR)).any(|known| known == own);
        let open = self.featured.filter(|own| self.traces_of(*own).any(EventTrace::is_on_its_way)).filter(is_recent);
        self.featured = open.or(Some(order));
        self.known.push(order);
    }

    pub(super) fn report(&mut self, step: &Event, order: u32, node: NodeId, kind: IncidentKind) {
        self.dead_lettered += u64::from(kind == IncidentKind::DeadLettered);
        self.incidents.push(Incident { at_us: step.at_us, order, node, kind });
    }

    /// Counts a stored copy for a consumer as gone.
    pub(super) fn release(&mut self, id: BusinessId, consumer: NodeId) {
        let Some(trace) = self.traces[id.source.index()].row(id.serial) else { return };
        let deliveries = trace.at_mut(consumer);
        deliveries.stored = deliveries.stored.saturating_sub(1);
        if deliveries.stored == 0 && deliveries.handled == 0 && !self.endangered.contains(&(consumer, id)) {
            self.endangered.push((consumer, id));
        }
    }

    /// Notes that an event will not reach a consumer.
    pub(super) fn lose(&mut self, id: BusinessId, consumer: NodeId) {
        self.traces[id.source.index()].row(id.serial).iter_mut().for_each(|trace| trace.at_mut(consumer).is_lost = true);
    }

    /// Enters a record that has just reached a node's disk.
    pub(super) fn enter(&mut self, case: &mut Case<'_>, node: NodeId, record: &Record) {
        let step = case.event;
        match record {
            Record::Saved { event, in_outbox } => self.save(case, event, None, *in_outbox),
            Record::TimedOut { publishes: Some(event), .. } => self.save(case, event, None, true),
            Record::Marked(ids) => {
                for id in ids.iter() {
                    let Some(trace) = self.traces[id.source.index()].row(id.serial) else { continue };
                    self.unsent[id.source.index()] -= u64::from(std::mem::take(&mut trace.in_outbox));
                }
            }
            Record::Accepted { events, .. } => {
                for envelope in events.iter().map(|routed| &routed.envelope) {
                    let trace = self.open(&envelope.event, step.at_us);
                    let was_waiting = envelope.replay == 0 && trace.published == 0 && trace.saved.is_some();
                    *(if envelope.replay == 0 { &mut trace.published } else { &mut trace.replayed }) += 1;
                    if envelope.replay == 0 && trace.published > 1 {
                        self.report(step, envelope.event.order, envelope.event.id.source, IncidentKind::PublishedAgain);
                    }
                    self.unpublished -= u64::from(was_waiting);
                }
            }
            Record::Handled { messages, .. } => messages.iter().for_each(|handling| self.handle(case, node, handling)),
            _ => {}
        }
    }

    fn save(&mut self, case: &mut Case<'_>, event: &BusinessEvent, cause: Option<BusinessId>, in_outbox: bool) {
        let (trace, source) = (self.open(event, case.event.at_us), event.id.source);
        if trace.saved.is_none() {
            (trace.saved, trace.cause, trace.in_outbox) = (Some(case.event.id), cause, in_outbox);
            self.unpublished += u64::from(trace.published == 0);
            self.unsent[source.index()] += u64::from(in_outbox);
        } else if trace.event != *event {
            let args = [source.0.into(), event.order.into(), trace.event.order.into()];
            case.violates(PropertyId::Accounted, &notes::SAME_ID, &args, trace.saved.as_slice(), &[source]);
        }
    }

    /// Compares the unsent rows on a service's disk with those that the service has.
    pub(super) fn compare(&self, case: &mut Case<'_>, node: NodeId) {
        let held = match case.synced_memory(node) {
            Some(Role::Orders(orders)) => orders.outbox.rows.len() as u64,
            Some(Role::Consumer(consumer)) => consumer.outbox.rows.len() as u64,
            _ => return,
        };
        let owed = self.unsent[node.index()];
        if held < owed {
            case.violates(PropertyId::Accounted, &notes::MISCOUNTED, &[node.0.into(), owed, held], &[], &[node]);
        }
    }

    fn handle(&mut self, case: &mut Case<'_>, consumer: NodeId, Handling { message, result, publishes }: &Handling) {
        let (event, step) = (&message.envelope.event, case.event);
        self.count(event, consumer, step.at_us, |deliveries| {
            deliveries.failed += u32::from(*result == Handled::Failed);
            deliveries.skipped += u32::from(*result == Handled::Skipped);
            deliveries.handled += u32::from(matches!(result, Handled::Skipped | Handled::Done(_)));
            if matches!(result, Handled::Done(change) if *change != Change::None) {
                deliveries.effects += 1;
                deliveries.first_effect.get_or_insert(step.id);
            }
        });
        for other in case.design.competitors_of(consumer) {
            self.open(event, step.at_us).at_mut(other).is_taken |= matches!(result, Handled::Skipped | Handled::Done(_));
        }
        let turn = self.totals[consumer.index()].handled;
        let deliveries = self.open(event, step.at_us).at_mut(consumer);
        match *result {
            Handled::Failed if deliveries.failed == 1 => self.report(step, event.order, consumer, IncidentKind::Failed),
            Handled::Done(Change::None) => deliveries.turn = turn,
            Handled::Done(change) => (deliveries.turn, deliveries.change) = (turn, change),
            _ => {}
        }
        if *result == Handled::Done(Change::Step(Step::Refused)) {
            self.report(step, event.order, consumer, IncidentKind::Refused);
        }
        publishes.iter().for_each(|next| self.save(case, next, Some(event.id), true));
    }

    /// Counts the messages of a batch that has just reached a consumer.
    pub(super) fn count_receipts(&mut self, case: &Case<'_>, node: NodeId) {
        let is_from_queue =
            case.event.kind == EventKind::Delivered && matches!(case.design.part(case.event.peer), Part::Queue(_));
        let Some(Role::Consumer(consumer)) = case.memory(node).filter(|_| is_from_queue && case.event.figure() > 0) else {
            return;
        };
        for message in consumer.batches().next_back().into_iter().flatten() {
            self.count(&message.envelope.event, node, case.event.at_us, |deliveries| deliveries.delivered += 1);
        }
    }

    fn count(&mut self, event: &BusinessEvent, consumer: NodeId, now_us: u64, change: impl Fn(&mut ConsumerDeliveries)) {
        change(self.open(event, now_us).at_mut(consumer));
        change(&mut self.totals[consumer.index()]);
    }
}
