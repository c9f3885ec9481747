//! Checks that a change is saved exactly if its event is published, and that no event leads to its own repetition.
//!
//! No timeout decides. An event counts as lost at the moment when no disk, process or message has it any longer.

use super::ledger::{EventTrace, Ledger};
use super::{Case, PropertyId, notes};
use crate::core::config::{BUS, ORDERS, RELAY};
use crate::core::event::{BusinessEvent, BusinessId};
use crate::core::message::Message;
use crate::core::node::Role;
use crate::core::record::Record;
use netsplit_base::encode_fields;
use std::collections::VecDeque;

/// The events that only volatile state can still complete, oldest first. With an outbox both lists stay empty.
#[derive(Clone, Debug, Default)]
pub(crate) struct Publications {
    /// Saved, but neither published nor in an outbox.
    unpublished: VecDeque<BusinessId>,
    /// Published, but not saved.
    unsaved: VecDeque<BusinessId>,
}

encode_fields!(Publications { unpublished, unsaved });

impl Publications {
    /// Whether the event is saved and will never be published.
    pub(crate) fn is_lost(&self, trace: &EventTrace) -> bool {
        trace.saved.is_some() && trace.published == 0 && !trace.in_outbox && !self.unpublished.contains(&trace.event.id)
    }

    /// Whether the event is published and will never be saved.
    pub(crate) fn is_phantom(&self, trace: &EventTrace) -> bool {
        trace.saved.is_none() && trace.published > 0 && !self.unsaved.contains(&trace.event.id)
    }

    pub(super) fn on_record(&mut self, case: &mut Case<'_>, record: &Record, ledger: &Ledger) {
        match record {
            Record::Saved { event, in_outbox: false } => self.unpublished.push_back(event.id),
            Record::Marked(ids) => self.unpublished.extend(ids.iter()),
            Record::Accepted { events, .. } => {
                for trace in events.iter().filter_map(|routed| ledger.trace(routed.envelope.event.id)) {
                    self.unsaved.extend(trace.saved.is_none().then_some(trace.event.id));
                    find_loop(case, trace, ledger);
                }
            }
            _ => {}
        }
    }

    /// Judges the oldest event of each list.
    pub(super) fn find_lost(&mut self, case: &mut Case<'_>, ledger: &Ledger) {
        let trace = |id: &BusinessId| ledger.trace(*id);
        while self.unpublished.pop_front_if(|id| trace(id).is_none_or(|trace| trace.published > 0)).is_some() {}
        while self.unsaved.pop_front_if(|id| trace(id).is_none_or(|trace| trace.saved.is_some())).is_some() {}
        if let Some(EventTrace { event, saved, .. }) =
            self.unpublished.pop_front_if(|id| !may_be_published(case, *id)).as_ref().and_then(trace)
        {
            let args = [event.order.into(), event.id.source.0.into()];
            case.violates(PropertyId::Published, &notes::NEVER_PUBLISHED, &args, saved.as_slice(), &[event.id.source, BUS]);
        }
        if let Some(EventTrace { event, .. }) = self.unsaved.pop_front_if(|id| !may_be_saved(case, *id)).as_ref().and_then(trace)
        {
            case.violates(
                PropertyId::Published,
                &notes::NEVER_SAVED,
                &[event.order.into(), ORDERS.0.into()],
                &[],
                &[ORDERS, BUS],
            );
        }
    }
}

/// Whether a process, a message or a write at the bus still has the event.
pub(super) fn may_be_published(case: &Case<'_>, id: BusinessId) -> bool {
    let is_among = |events: &[BusinessEvent]| events.iter().any(|event| event.id == id);
    let in_memory = |node| match case.memory(node) {
        Some(Role::Orders(orders)) => orders.outbox.has(id),
        Some(Role::Consumer(consumer)) => consumer.outbox.has(id),
        Some(Role::Relay(relay)) => is_among(&relay.waiting),
        _ => false,
    };
    let mut messages = case.world.kernel().flights().filter_map(|(slot, _)| case.world.payload(slot));
    let is_being_accepted = |record: &Record| matches!(record, Record::Accepted { events, .. } if events.iter().any(|own| own.envelope.event.id == id));
    in_memory(id.source)
        || in_memory(RELAY)
        || messages.any(|message| matches!(message, Message::Rows(events) | Message::PutEvents(events) if is_among(events)))
        || case.unsynced(BUS).any(is_being_accepted)
}

/// Whether the order service still has the change in its memory or in a write.
fn may_be_saved(case: &Case<'_>, id: BusinessId) -> bool {
    matches!(case.memory(ORDERS), Some(Role::Orders(orders)) if orders.outbox.has(id))
        || case.unsynced(ORDERS).any(|record| matches!(record, Record::Saved { event, .. } if event.id == id))
}

/// The longest chain of causes that is followed. Without a loop, each consumer adds at most a few links.
const CAUSES_MAX: usize = 128;

/// An event is part of a loop if one of its causes has the same publisher and type: it will have the same consequences.
fn find_loop(case: &mut Case<'_>, trace: &EventTrace, ledger: &Ledger) {
    let BusinessEvent { id: BusinessId { source, .. }, kind, order, .. } = trace.event;
    let causes = std::iter::successors(Some(trace), |effect| ledger.trace(effect.cause?)).skip(1).take(CAUSES_MAX);
    if let Some(twin) = causes.into_iter().find(|cause| cause.event.id.source == source && cause.event.kind == kind) {
        case.violates(PropertyId::NoLoop, &notes::LOOPS, &[order.into(), source.0.into()], twin.saved.as_slice(), &[source, BUS]);
    }
}
