//! The fate of each request and its reply in a test, of which a client sees only the outcome.

use super::election::connected_majority;
use super::{Operation, Own, calls};
use crate::core::client::op_number;
use crate::core::design::Workload;
use crate::core::message::Message;
use crate::core::workload::Op;
use netsplit_base::{Chunked, Encoder, EventId, NodeId, OpId};
use netsplit_sim::World;
use netsplit_sim::trace::{Event, EventKind};

/// A request and its first reply.
#[derive(Clone)]
pub(crate) struct Exchange {
    op: OpId,
    pub(crate) server: NodeId,
    request: EventId,
    pub(crate) reply: Option<(EventId, Message)>,
    /// The time at which the reply reached the client.
    pub(super) arrived_us: Option<u64>,
    /// Whether one of the messages was lost, or the server stopped before it replied.
    pub(super) is_disturbed: bool,
    /// Whether the request failed as correct code may fail it: on a minority's side, or at a taken lock.
    pub(super) is_excused: bool,
}

/// The exchanges in the order of the history's operations.
#[derive(Clone, Default)]
pub(crate) struct Exchanges(Chunked<Exchange>);

impl Exchanges {
    pub(super) fn step(&mut self, event: &Event, world: &World<Own>) {
        let cluster = world.plan().cluster;
        let link = event.item.place();
        match event.kind {
            EventKind::Lost if cluster.is_client(link.node().max(link.to())) => {
                self.change(|it| it.request == event.item || it.has_reply(event.item), |it| it.is_disturbed = true);
            }
            EventKind::Delivered if cluster.is_client(link.to()) => {
                self.change(|it| it.has_reply(event.item), |it| it.arrived_us = Some(event.at_us));
            }
            EventKind::Crashed | EventKind::Paused => {
                let is_open = |place: &usize| world.history().operations()[*place].returned.is_none();
                for place in (0..self.0.len()).filter(is_open) {
                    if let Some(exchange) = self.0.get_mut(place).filter(|it| it.reply.is_none()) {
                        exchange.is_disturbed |= event.node() == Some(exchange.server);
                    }
                }
            }
            _ => {}
        }
        if event.kind.is_step() {
            self.record_sends(world);
        }
    }

    /// Follows the outcome of the operation at this place.
    pub(super) fn returned(&mut self, world: &World<Own>, place: usize, operation: &Operation) {
        let Some(exchange) = self.0.get_mut(place).filter(|_| calls::response(operation).is_none()) else { return };
        exchange.is_excused = match world.deployment().design.workload {
            Workload::LinKv => connected_majority(world).is_none_or(|majority| !majority.contains(&exchange.server)),
            _ => operation.request.op == Op::Acquire && exchange.arrived_us.is_some(),
        };
    }

    pub(crate) fn get(&self, place: usize) -> Option<&Exchange> {
        self.0.get(place)
    }

    /// Encodes what decides `requests-resume`. The other fields only choose the sentence and the moment of a violation.
    pub(super) fn encode_state(&self, to: &mut Encoder) {
        for exchange in self.0.iter() {
            to.put(&(exchange.server, exchange.reply.is_some(), exchange.is_disturbed));
        }
    }

    fn record_sends(&mut self, world: &World<Own>) {
        for &slot in world.launched() {
            let Some((flight, message)) = world.kernel().flight(slot).zip(world.payload(slot)) else { continue };
            let to = flight.envelope.to;
            // After an action, the list still has the messages of the previous step.
            let is_request = |operation: &&Operation| operation.invoked.1 == flight.cause;
            if let Some(operation) = world.history().operations().get(self.0.len()).filter(is_request) {
                let (op, request) = (operation.op, flight.id);
                let (reply, arrived_us) = (None, None);
                self.0.push(Exchange { op, server: to, request, reply, arrived_us, is_disturbed: false, is_excused: false });
            } else if world.plan().cluster.is_client(to)
                && let Some(n) = message.body()["in_reply_to"].as_u64().and_then(op_number)
            {
                let is_first = |it: &Exchange| it.op == OpId { client: to, n } && it.reply.is_none();
                self.change(is_first, |it| it.reply = Some((flight.id, message.clone())));
            }
        }
    }

    fn change(&mut self, is_meant: impl Fn(&Exchange) -> bool, change: impl FnOnce(&mut Exchange)) {
        if let Some(exchange) = (0..self.0.len()).rfind(|place| is_meant(&self.0[*place])).and_then(|place| self.0.get_mut(place))
        {
            change(exchange);
        }
    }
}

impl Exchange {
    fn has_reply(&self, id: EventId) -> bool {
        self.reply.as_ref().is_some_and(|(reply, _)| *reply == id)
    }
}
