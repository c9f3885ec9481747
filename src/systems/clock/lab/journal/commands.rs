//! What has happened to the clients' commands. They get no reply, so the history has each as `ok` from its start. No verdict
//! rests on this record.

use crate::core::message::Ask;
use crate::core::node::Node;
use netsplit_base::EventId;
use netsplit_sim::history::PENDING;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};
use std::collections::BTreeSet;

/// The commands that have not arrived, by the events that sent them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Commands {
    on_the_way: BTreeSet<EventId>,
    lost: BTreeSet<EventId>,
}

impl Commands {
    pub(crate) fn record<D: Deployment<Node = Node>>(&mut self, event: &Event, world: &World<D>) {
        if event.kind == EventKind::Invoked {
            let operation = world.history().operations().last();
            if operation.is_some_and(|operation| matches!(operation.request.ask, Ask::Act(_))) {
                self.on_the_way.insert(event.id);
            }
        } else if event.kind == EventKind::Delivered {
            self.on_the_way.remove(&event.cause);
            // A duplicate can arrive after the original was lost.
            self.lost.remove(&event.cause);
        } else if event.kind == EventKind::Lost && self.on_the_way.remove(&event.cause) {
            self.lost.insert(event.cause);
        }
    }

    pub(crate) fn is_lost(&self, sent_by: EventId) -> bool {
        self.lost.contains(&sent_by)
    }

    /// The number of operations with an outcome, given the history's number.
    pub(crate) fn count(&self, outcome: &str, in_history: usize) -> usize {
        match outcome {
            "ok" => in_history.saturating_sub(self.on_the_way.len() + self.lost.len()),
            "fail" => in_history + self.lost.len(),
            PENDING => in_history + self.on_the_way.len(),
            _ => in_history,
        }
    }
}
