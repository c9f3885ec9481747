//! The events that the bus of a declared design has routed, with its patterns at that moment. No verdict depends on them.

use crate::checks::Case;
use crate::core::config::BUS;
use crate::core::design::RulePattern;
use crate::core::node::Role;
use crate::core::record::{Record, Routed};
use netsplit_base::{Chunked, EventId};
use std::sync::Arc;

/// An entry for each step of the bus, by the number in its id.
#[derive(Clone, Debug, Default)]
pub(crate) struct RoutingLog {
    steps: Chunked<Option<Arc<Routing>>>,
    /// The number of writes that were on their way to the bus's disk after its previous step.
    unsynced: usize,
}

#[derive(Debug)]
pub(crate) struct Routing {
    pub(crate) events: Arc<[Routed]>,
    pub(crate) patterns: Vec<Arc<RulePattern>>,
}

impl RoutingLog {
    /// Enters the events that the bus has accepted in this step.
    pub(crate) fn enter(&mut self, case: &Case<'_>) {
        if case.world.plan().design.is_none() {
            return;
        }
        let writes = case.world.hosts()[BUS.index()].disk.pending();
        let earlier = std::mem::replace(&mut self.unsynced, writes.len());
        for write in writes.skip(earlier) {
            let (Record::Accepted { events, .. }, Some(Role::Bus(bus))) = (&write.record, case.memory(BUS)) else { continue };
            self.steps.extend((self.steps.len()..case.event.id.n() as usize).map(|_| None));
            self.steps.push(Some(Arc::new(Routing { events: events.clone(), patterns: bus.patterns.clone() })));
        }
    }

    pub(crate) fn of(&self, step: EventId) -> Option<&Routing> {
        self.steps.get(step.n() as usize)?.as_deref()
    }
}
