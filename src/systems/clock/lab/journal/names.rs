//! The names that requests and actions give to events. They are no part of any message, so they change no run.

use crate::core::message::{Act, Ask};
use crate::core::node::Node;
use netsplit_base::EventId;
use netsplit_sim::plan::Plan;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};
use std::sync::Arc;

/// Every request needs a key, and this one stands for none, unless the plan names other events.
const UNNAMED: &str = "x";

/// The names of the events that have been asked for.
#[derive(Clone, Debug, Default)]
pub(crate) struct EventNames {
    /// By the event that sent a message, the name of its arrival.
    awaited: Vec<(EventId, Arc<str>)>,
}

/// Whether the plan's requests name an event.
pub(crate) fn are_planned(plan: &Plan) -> bool {
    plan.workload.operations.iter().any(|planned| planned.operation.verb == "event" && planned.operation.key != UNNAMED)
}

/// The names in an action's text: that of its event and, after an arrow, that of the receipt.
pub(crate) fn split(text: &str) -> (&str, Option<&str>) {
    match text.split_once("->").or_else(|| text.split_once('→')) {
        Some((send, receipt)) => (send.trim(), Some(receipt.trim())),
        None => (text.trim(), None),
    }
}

impl EventNames {
    /// Records a step, and returns the name that it was given.
    pub(crate) fn step(&mut self, event: &Event, world: &World<impl Deployment<Node = Node>>) -> Option<Arc<str>> {
        if event.kind == EventKind::Delivered {
            let index = self.awaited.iter().position(|(sent_by, _)| *sent_by == event.cause)?;
            return Some(self.awaited.swap_remove(index).1);
        }
        let text = world.typed_text(event)?;
        if event.kind == EventKind::Invoked {
            let is_local = world.history().operations().last()?.request.ask == Ask::Act(Act::Local);
            if is_local && (text != UNNAMED || are_planned(world.plan())) {
                self.awaited.push((event.id, text.into()));
            }
            return None;
        }
        let (own, receipt) = split(text);
        if let Some(receipt) = receipt {
            self.awaited.push((event.id, receipt.into()));
        }
        Some(own.into())
    }
}
