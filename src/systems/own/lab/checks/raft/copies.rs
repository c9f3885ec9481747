//! Counts the copies of each request, and their refusals.
//!
//! A server cannot know that the network has duplicated a request. It may refuse one copy as a candidate, and commit the other as
//! leader. So a request must have no effect only if all its copies were refused, or if a leader has refused one copy
//! after it accepted another in the same term.

use super::super::{Operation, Own};
use super::votes::request_id;
use crate::core::answer::Role;
use crate::core::client::{REDIRECT, op_number};
use crate::core::message::Message;
use netsplit_base::ids::PlaceKind;
use netsplit_base::{Chunked, Encoder, EventId, NodeId, OpId};
use netsplit_node::Outcome;
use netsplit_sim::World;
use netsplit_sim::trace::{Event, EventKind};

#[derive(Clone, Default)]
pub(super) struct Copies {
    /// In the order of the history's operations.
    requests: Chunked<Tally>,
    /// The time of the last message between servers that the network has duplicated.
    duplicated_us: Option<u64>,
    /// The refusals of all requests.
    pub(super) refusals: usize,
}

#[derive(Clone, Default)]
struct Tally {
    arrived: u32,
    refused: u32,
    /// The first arrival at a server that was not leader, and so may have forwarded the request.
    forwarded_us: Option<u64>,
    /// The term of the leader that got the last copy.
    term: Option<u64>,
    /// The copies that arrived in that term, and were not refused.
    accepted_in_term: u32,
    /// Whether that leader has refused one copy although it had accepted another.
    is_refused_knowingly: bool,
}

impl Copies {
    pub(super) fn step(&mut self, event: &Event, world: &World<Own>) {
        let cluster = world.plan().cluster;
        while self.requests.len() < world.history().operations().len() {
            self.requests.push(Tally::default());
        }
        if event.kind == EventKind::Delivered && cluster.is_client(event.peer) {
            self.count_arrival(event, world);
        }
        for &slot in world.launched() {
            let Some((flight, message)) = world.kernel().flight(slot).zip(world.payload(slot)) else { continue };
            let is_original = flight.id.place().kind() == PlaceKind::Link;
            let is_reply = cluster.is_client(flight.envelope.to);
            if is_reply && is_original && flight.cause == event.id && matches!(message.type_name(), "error" | REDIRECT) {
                self.count_error(event, world, flight.envelope.to, message);
            } else if !is_reply && !is_original && !cluster.is_client(flight.envelope.from) {
                self.duplicated_us = self.duplicated_us.max(Some(flight.sent_us));
            }
        }
    }

    /// Whether refusals cover all copies of a request that have arrived so far.
    pub(super) fn are_refused(&self, world: &World<Own>, op: OpId) -> bool {
        let tally = place_of(world, op).and_then(|place| self.requests.get(place));
        tally.is_none_or(|tally| tally.refused >= tally.arrived || tally.is_refused_knowingly)
    }

    /// Whether a copy of a request was accepted, or is still on its way.
    pub(super) fn may_take_effect(&self, world: &World<Own>, operation: &Operation) -> bool {
        let may_be_redirected = world.deployment().design.policy.has_file;
        let is_in_flight = world.kernel().flights().any(|(_, flight)| {
            let is_copy = flight.id.place().kind() == PlaceKind::Copy && flight.envelope.from == operation.op.client;
            flight.cause == operation.invoked.1 || (may_be_redirected && is_copy)
        });
        is_in_flight || !self.are_refused(world, operation.op)
    }

    pub(super) fn encode_state(&self, to: &mut Encoder) {
        for tally in self.requests.iter() {
            to.u32(tally.arrived.saturating_sub(tally.refused));
            to.put(&(tally.term, tally.accepted_in_term, tally.is_refused_knowingly));
            to.u8(tally.may_be_forwarded_twice(self.duplicated_us).into());
        }
    }

    fn count_arrival(&mut self, event: &Event, world: &World<Own>) {
        // A redirected request has another cause than its invocation.
        let place = if world.deployment().design.policy.has_file {
            place_of_request(event, world)
        } else {
            place_of_cause(world, event.cause)
        };
        let Some(tally) = place.and_then(|place| self.requests.get_mut(place)) else { return };
        tally.arrived += 1;
        let term = leading_term(event, world);
        if term.is_none() {
            tally.forwarded_us.get_or_insert(event.at_us);
        } else if term == tally.term {
            tally.accepted_in_term += 1;
        } else {
            tally.term = term;
            tally.accepted_in_term = 1;
        }
    }

    fn count_error(&mut self, event: &Event, world: &World<Own>, client: NodeId, error: &Message) {
        let body = error.body();
        let Some(n) = body["in_reply_to"].as_u64().and_then(op_number) else { return };
        let Some(place) = place_of(world, OpId { client, n }) else { return };
        let outcome = world.history().operations()[place].request.op.outcome(error, &body);
        if error.type_name() != REDIRECT && !matches!(outcome, Ok(Outcome::Fail)) {
            return;
        }
        let Some(tally) = self.requests.get_mut(place) else { return };
        // Another server's refusal covers only one copy of the forwarded message.
        let is_relayed = event.kind == EventKind::Delivered && !world.plan().cluster.is_client(event.peer);
        if is_relayed && tally.may_be_forwarded_twice(self.duplicated_us) {
            return;
        }
        if tally.term.is_some() && tally.term == leading_term(event, world) {
            tally.accepted_in_term = tally.accepted_in_term.saturating_sub(1);
            tally.is_refused_knowingly = tally.accepted_in_term > 0;
        }
        tally.refused += 1;
        self.refusals += 1;
    }
}

impl Tally {
    /// The messages between servers have no fixed form, so any duplicate since the request's arrival may contain it.
    fn may_be_forwarded_twice(&self, duplicated_us: Option<u64>) -> bool {
        self.forwarded_us.is_some() && self.forwarded_us <= duplicated_us
    }
}

/// The term of the event's server, if it is leader.
fn leading_term(event: &Event, world: &World<Own>) -> Option<u64> {
    let server = world.core(event.node()?).server()?;
    if server.role() == Role::Leader { server.term() } else { None }
}

/// Searches backward, because a long run has many operations, and a message is about a recent one.
fn place_of(world: &World<Own>, op: OpId) -> Option<usize> {
    let operations = world.history().operations();
    (0..operations.len()).rfind(|place| operations[*place].op == op)
}

/// The operation whose request a server has just handled.
fn place_of_request(event: &Event, world: &World<Own>) -> Option<usize> {
    let msg_id = request_id(world.core(event.node()?).server()?)?.parse().ok()?;
    place_of(world, OpId { client: event.peer, n: op_number(msg_id)? })
}

/// The operation that a client's event has invoked. The search ends at an earlier event of that client.
fn place_of_cause(world: &World<Own>, cause: EventId) -> Option<usize> {
    let operations = world.history().operations();
    let invocation = |place: usize| operations[place].invoked.1;
    let latest =
        (0..operations.len()).rfind(|place| invocation(*place).place() == cause.place() && invocation(*place) <= cause)?;
    (invocation(latest) == cause).then_some(latest)
}
