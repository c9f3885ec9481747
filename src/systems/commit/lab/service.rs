//! Whether transactions can commit: they need the coordinator, every participant, and a key that is not locked.

use super::TwoPhaseCommit;
use super::core::config::COORDINATOR;
use super::core::message::Message;
use super::core::node::Role;
use netsplit_base::NodeId;
use netsplit_contract::keys;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::World;
use netsplit_toolkit::service::{Expectation, Phrase, Probe, Service};

pub(super) fn judge(probe: &Probe<'_>, live: &CheckedWorld<TwoPhaseCommit>) -> Service {
    let config = &live.world().deployment().config;
    let missing = config.servers().find_map(|server| probe.obstacle(COORDINATOR, server));
    // An abort before the timeout is a participant's vote. No broken rule commits without all votes.
    let expectation =
        Expectation { refusal_us: config.vote_timeout_us, may_defy_rules: false, ..Expectation::within(probe, 8, 0) };
    let mut service = expectation.judge(probe, missing, &|client| probe.obstacle(client, COORDINATOR));
    if !service.state.is_outage()
        && let Some(reason) = config.participants().find_map(|participant| stale_lock(live.world(), participant))
    {
        service = Service::impaired("commit.service.locked", "commit.service.outage.locked", reason);
    }
    Service { watched: 0..usize::MAX, ..service }
}

/// A participant that has missed a decision votes no on every transaction with that key, until a timeout lets it catch up.
fn stale_lock(world: &World<TwoPhaseCommit>, node: NodeId) -> Option<Phrase> {
    let Role::Coordinator(coordinator) = &world.core(COORDINATOR).0 else { return None };
    let Role::Participant(participant) = &world.core(node).0 else { return None };
    let mut in_doubt = participant.in_doubt();
    let held =
        in_doubt.find(|held| coordinator.has_announced(held.number) && !is_decision_in_flight(world, node, held.number))?;
    let phrase = Phrase::symptom("commit.service.in-doubt").node("node", node).number("n", held.number.into());
    Some(phrase.literal("key", keys::name(held.request.key)))
}

fn is_decision_in_flight(world: &World<TwoPhaseCommit>, to: NodeId, number: u32) -> bool {
    let mut flights = world.kernel().flights().rev().filter(|(_, flight)| flight.envelope.to == to);
    flights.any(|(slot, _)| matches!(world.payload(slot), Some(Message::Decision(decided, _)) if *decided == number))
}
