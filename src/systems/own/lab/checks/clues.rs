//! Facts that may explain a verdict, but decide none: the servers' errors and the services' stale answers.

use super::Own;
use crate::core::message::Message;
use crate::core::node::Node;
use crate::core::service::StaleRead;
use netsplit_base::{Chunked, EventId};
use netsplit_sim::World;
use netsplit_sim::trace::{Event, EventKind};

#[derive(Clone, Default)]
pub(crate) struct Clues {
    /// The errors that ended requests, each with the event of its arrival.
    pub(crate) errors: Chunked<(EventId, Message)>,
    /// The stale reads, each with its event at the service.
    pub(crate) stale_reads: Chunked<(Event, StaleRead)>,
}

impl Clues {
    pub(super) fn step(&mut self, event: &Event, world: &World<Own>) {
        match event.node().filter(|_| event.kind == EventKind::Delivered).map(|node| world.core(node)) {
            Some(Node::Client(client)) => self.errors.extend(client.error.clone().map(|error| (event.id, error))),
            Some(Node::Service(service)) => self.stale_reads.extend(service.stale_read.clone().map(|read| (*event, read))),
            _ => {}
        }
    }
}
