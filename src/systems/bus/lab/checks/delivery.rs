//! Checks the bus: each pair of an accepted event and a matching target is pending, delivered, dead-lettered or dropped, and none
//! is dropped or overdue.

use super::ledger::{IncidentKind, Ledger};
use super::{Case, PropertyId, notes};
use crate::core::config::BUS;
use crate::core::design::{Design, RulePattern};
use crate::core::event::{BusinessId, Delivery};
use crate::core::node::Role;
use crate::core::record::{Fate, Record, Routed};
use netsplit_base::encode::items;
use netsplit_base::time::SECOND;
use netsplit_base::{NodeId, encode_fields};
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::EventKind;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The time that the bus may take to notice an event's age after a fault: more than its longest attempt and backoff.
const GRACE_US: i64 = 900 * SECOND as i64;

#[derive(Clone, Debug)]
pub(crate) struct Deliveries {
    /// The patterns on the bus's disk.
    patterns: Vec<Arc<RulePattern>>,
    /// By [`Delivery::key`].
    pending: BTreeMap<u64, Pair>,
    dead: BTreeMap<u64, Pair>,
    matched: u64,
    delivered: u64,
    dropped: u64,
    /// The bus's wall clock at the last fault or restart anywhere.
    disturbed_us: i64,
}

// A pair's age counts from its beginning or from the last disturbance, whichever is later. That includes pairs still being saved.
encode_fields!(Deliveries {
    patterns, pending, dead,
    disturbed_us => (*disturbed_us, items(pending.values().map(|pair| pair.since_us.max(*disturbed_us))));
    skip matched, delivered, dropped
});

#[derive(Clone, Copy, Debug)]
struct Pair {
    id: BusinessId,
    order: u32,
    target: u8,
    /// The bus's wall clock when it began.
    since_us: i64,
    /// Whether the queue has it on disk.
    has_arrived: bool,
}

encode_fields!(Pair { order, has_arrived; skip id, target, since_us });

/// The numbers of pairs in each state. The last four add up to the first.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Count {
    pub(crate) matched: u64,
    pub(crate) pending: u64,
    pub(crate) delivered: u64,
    pub(crate) dead: u64,
    pub(crate) dropped: u64,
}

impl Deliveries {
    pub(super) fn new(design: &Design) -> Deliveries {
        let patterns = design.rules.iter().map(|rule| rule.pattern.clone()).collect();
        Deliveries {
            patterns,
            pending: BTreeMap::new(),
            dead: BTreeMap::new(),
            matched: 0,
            delivered: 0,
            dropped: 0,
            disturbed_us: 0,
        }
    }

    pub(crate) fn count(&self) -> Count {
        let Deliveries { matched, delivered, dropped, .. } = *self;
        Count { matched, pending: self.pending.len() as u64, delivered, dead: self.dead.len() as u64, dropped }
    }

    pub(super) fn on_record(&mut self, case: &mut Case<'_>, node: NodeId, record: &Record, ledger: &mut Ledger) {
        match record {
            Record::Rule(rule, pattern) => self.patterns[usize::from(*rule)] = pattern.clone(),
            Record::Accepted { events, wall_us } => events.iter().for_each(|routed| self.route(case, routed, *wall_us, ledger)),
            Record::Enqueued { deliveries, .. } => {
                deliveries.iter().for_each(|(delivery, id)| self.arrive(case, delivery, id.is_some(), ledger));
            }
            Record::Settled(fates) => fates.iter().for_each(|(key, fate)| self.settle(case, *key, *fate, ledger)),
            Record::Redriven { wall_us } if node == BUS => {
                let again = std::mem::take(&mut self.dead).into_iter();
                self.pending.extend(again.map(|(key, pair)| (key, Pair { since_us: *wall_us, ..pair })));
            }
            _ => {}
        }
    }

    /// Finds an event's targets from the patterns, without regard to the bus's own answer.
    fn route(&mut self, case: &Case<'_>, &Routed { envelope, eligible, .. }: &Routed, since_us: i64, ledger: &mut Ledger) {
        let json = case.design.json(&envelope);
        let trace = ledger.open(&envelope.event, case.event.at_us);
        let fitting =
            self.patterns.iter().enumerate().filter(|(rule, own)| eligible >> rule & 1 == 1 && own.pattern.matches(&json));
        for (rule, _) in fitting {
            trace.rules |= 1 << rule;
            for (own, target) in case.design.targets.iter().zip(0..).filter(|(own, _)| own.rule == rule) {
                let pair = Pair { id: envelope.event.id, order: envelope.event.order, target, since_us, has_arrived: false };
                self.pending.insert(Delivery { envelope, target }.key(), pair);
                self.matched += 1;
                case.design.readers_of(own.queue).for_each(|consumer| trace.store(consumer));
            }
        }
    }

    /// A copy that a queue drops has arrived only if that queue has saved the same business event before.
    fn arrive(&mut self, case: &Case<'_>, delivery: &Delivery, is_saved: bool, ledger: &mut Ledger) {
        let (key, queue) = (delivery.key(), case.design.targets[usize::from(delivery.target)].queue);
        let trace = ledger.open(&delivery.envelope.event, case.event.at_us);
        trace.queues |= u16::from(is_saved) << queue;
        case.design.readers_of(queue).filter(|_| is_saved).for_each(|consumer| trace.store(consumer));
        if let Some(pair) = self.pending.get_mut(&key).or_else(|| self.dead.get_mut(&key)) {
            pair.has_arrived = trace.queues >> queue & 1 == 1;
        }
    }

    fn settle(&mut self, case: &mut Case<'_>, key: u64, fate: Fate, ledger: &mut Ledger) {
        let Some(pair) = self.pending.remove(&key) else { return };
        let queue = pair.queue(case.design);
        let args = [pair.order.into(), queue.0.into()];
        match fate {
            Fate::DeadLettered => {
                self.dead.insert(key, pair);
                ledger.report(case.event, pair.order, queue, IncidentKind::DeadLettered);
            }
            Fate::Delivered => self.delivered += 1,
            Fate::Dropped => self.dropped += 1,
        }
        let index = case.design.targets[usize::from(pair.target)].queue;
        if fate != Fate::DeadLettered {
            case.design.readers_of(index).for_each(|consumer| ledger.release(pair.id, consumer));
        }
        // The bus may also give up on an event whose acknowledgments were lost, or of which the queue has saved another copy.
        match fate {
            Fate::Delivered if !pair.has_arrived => {
                case.violates(PropertyId::Accounted, &notes::NOT_ARRIVED, &args, &[], &[BUS, queue])
            }
            Fate::Dropped if ledger.trace(pair.id).is_none_or(|trace| trace.queues >> index & 1 == 0) => {
                ledger.report(case.event, pair.order, queue, IncidentKind::Dropped);
                case.violates(PropertyId::Delivered, &notes::DROPPED, &args, &[], &[BUS, queue])
            }
            _ => {}
        }
    }

    /// Compares the open pairs with those that the bus has.
    pub(super) fn compare(&self, case: &mut Case<'_>) {
        let Some(Role::Bus(bus)) = case.synced_memory(BUS) else { return };
        let (owed, held) = ((self.pending.len() + self.dead.len()) as u64, (bus.pending.len() + bus.dead.len()) as u64);
        if owed != held {
            case.violates(PropertyId::Accounted, &notes::MISCOUNTED, &[BUS.0.into(), owed, held], &[], &[BUS]);
        }
    }

    /// Judges the age of the oldest pending pair whenever a timer fires.
    pub(super) fn find_overdue(&mut self, case: &mut Case<'_>) {
        let wall_us = || case.world.local_time(BUS).wall_us;
        match case.event.kind {
            EventKind::Acted | EventKind::Started | EventKind::Resumed => self.disturbed_us = wall_us(),
            EventKind::TimerFired if case.world.process(BUS) == Process::Running && case.unsynced(BUS).next().is_none() => {
                let Some((_, pair)) = self.pending.first_key_value() else { return };
                let max_age_us = case.design.targets[usize::from(pair.target)].max_age_us;
                if wall_us().saturating_sub(pair.since_us.max(self.disturbed_us)) > max_age_us as i64 + GRACE_US {
                    let queue = pair.queue(case.design);
                    case.violates(
                        PropertyId::Delivered,
                        &notes::OVERDUE,
                        &[pair.order.into(), queue.0.into(), max_age_us],
                        &[],
                        &[BUS, queue],
                    );
                }
            }
            _ => {}
        }
    }
}

impl Pair {
    fn queue(&self, design: &Design) -> NodeId {
        design.queue_node(design.targets[usize::from(self.target)].queue)
    }
}
