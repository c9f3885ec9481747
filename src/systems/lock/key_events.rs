//! The events at which the playground slows down.

use super::Locks;
use super::checks::clock;
use super::core::message::Message;
use super::core::role::Role;
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::key_events::{KeyEventKind, Occurrence};

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new("lock.asks", "lock.meaning.expired").when(have_keys_expired),
    KeyEventKind::new("lock.stores", "lock.meaning.expired").when(have_keys_expired),
    KeyEventKind::new("lock.expires", "lock.meaning.lease-expired").about("client"),
    KeyEventKind::new("lock.holds", "lock.meaning.next-holder")
        .after(&["lock.meaning.expired", "lock.meaning.lease-expired"])
        .when(follows_silent_holder),
    KeyEventKind::new("lock.rejects", "lock.meaning.rejected"),
    KeyEventKind::new("lock.accepts", "lock.meaning.accepted-late").when(|write| is_harmless(write) && fence(write) > 0),
    KeyEventKind::new("lock.accepts", "lock.meaning.unfenced").when(is_harmless),
    KeyEventKind::new("lock.accepts", "lock.meaning.overtaken").when(overtakes_a_write),
    KeyEventKind::new("lock.writes-not", "lock.meaning.noticed").when(|occurrence| !is_write_in_flight(occurrence)),
    KeyEventKind::new("lock.too-late", "lock.meaning.too-late"),
    KeyEventKind::new("lock.stays-silent", "lock.meaning.abstains").shared(),
    KeyEventKind::new("raft.becomes-leader", "raft.meaning.leader"),
];

/// Whether the previous holder is another client, which does not run or may be cut off.
fn follows_silent_holder(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Locks>::of(occurrence.run) else { return false };
    let holders = Vec::from_iter(live.checks().leases().beliefs().map(|hold| hold.client));
    let [.., previous, _] = holders[..] else { return false };
    let is_silent = occurrence.run.status(previous) != Some(NodeStatus::Running) || !occurrence.run.cuts().is_empty();
    previous != occurrence.node && is_silent
}

/// The fencing token of the latest write; 0 without fencing.
fn fence(occurrence: &Occurrence<'_>) -> u64 {
    let live = CheckedWorld::<Locks>::of(occurrence.run);
    live.and_then(|live| live.checks().leases().writes().last()).map_or(0, |latest| latest.write.fence)
}

/// Whether a former holder's write overwrites none of a later holder. One that does is a violation as soon as it is on disk,
/// and playback must not linger before that.
fn is_harmless(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Locks>::of(occurrence.run) else { return false };
    let leases = live.checks().leases();
    let granted_us = |token| leases.beliefs().find(|hold| hold.token == token).map(|hold| hold.from_us);
    let accepted = Vec::from_iter(leases.writes().filter(|write| write.accepted).map(|write| write.write.token));
    let overwrites = matches!(accepted[..], [.., before, latest] if granted_us(before) > granted_us(latest));
    is_from_former_holder(occurrence) && !overwrites
}

fn is_from_former_holder(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Locks>::of(occurrence.run) else { return false };
    let mut holds = live.checks().leases().beliefs().filter(|hold| hold.until_us > occurrence.event.at_us);
    !holds.any(|hold| Some(hold.client) == occurrence.named("client"))
}

/// Whether the holder has written while the write of another client is still on its way.
fn overtakes_a_write(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Locks>::of(occurrence.run) else { return false };
    let world = live.world();
    let mut others = world.kernel().flights().filter(|(_, flight)| Some(flight.envelope.from) != occurrence.named("client"));
    !is_from_former_holder(occurrence) && others.any(|(slot, _)| matches!(world.payload(slot), Some(Message::Write { .. })))
}

fn is_write_in_flight(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Locks>::of(occurrence.run) else { return false };
    let world = live.world();
    world.kernel().flights().any(|(slot, _)| matches!(world.payload(slot), Some(Message::Write { .. })))
}

/// Whether the latest holder's keys have run out on a majority of the nodes. No event marks that in Redlock, because a node
/// keeps an expired key until another one replaces it.
fn have_keys_expired(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Locks>::of(occurrence.run) else { return false };
    let Some(hold) = live.checks().leases().beliefs().last() else { return false };
    let world = live.world();
    let config = world.deployment().config();
    let mut expired = 0;
    for node in (0..config.nodes()).map(NodeId) {
        let Role::Node(lock) = world.core(node) else { continue };
        let is_expired = lock.keys().any(|(_, key)| key.token == hold.token && lock.left_us(key, clock(world, node)) == 0);
        expired += usize::from(is_expired);
    }
    let just_replaced = usize::from(occurrence.node.0 < config.nodes());
    expired > 0 && expired + just_replaced >= config.rules.quorum(config.nodes()) as usize
}
