//! The events at which the playground slows down.

use super::Locks;
use super::checks::clock;
use super::core::message::Message;
use super::core::role::Role;
use netsplit_base::NodeId;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::key_events::{KeyEventKind, Occurrence};

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new("lock.asks", "lock.meaning.expired").when(have_keys_expired),
    KeyEventKind::new("lock.stores", "lock.meaning.expired").when(have_keys_expired),
    KeyEventKind::new("lock.expires", "lock.meaning.lease-expired").about("client"),
    KeyEventKind::new("lock.holds", "lock.meaning.next-holder").after(&["lock.meaning.expired", "lock.meaning.lease-expired"]),
    KeyEventKind::new("lock.rejects", "lock.meaning.rejected"),
    KeyEventKind::new("lock.accepts", "lock.meaning.accepted-late").when(is_from_former_holder),
    KeyEventKind::new("lock.accepts", "lock.meaning.overtaken").when(overtakes_a_write),
    KeyEventKind::new("lock.writes-not", "lock.meaning.noticed").when(|occurrence| !is_write_in_flight(occurrence)),
    KeyEventKind::new("lock.too-late", "lock.meaning.too-late"),
    KeyEventKind::new("lock.stays-silent", "lock.meaning.abstains").shared(),
    KeyEventKind::new("raft.becomes-leader", "raft.meaning.leader"),
];

fn is_from_former_holder(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Locks>::of(occurrence.run) else { return false };
    let mut holds = live.checks().leases().beliefs().filter(|hold| hold.until_us > occurrence.event.at_us);
    !holds.any(|hold| Some(hold.client) == occurrence.named("client"))
}

/// Whether the write of another client than the note's is still on its way.
fn overtakes_a_write(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Locks>::of(occurrence.run) else { return false };
    let world = live.world();
    let mut others = world.kernel().flights().filter(|(_, flight)| Some(flight.envelope.from) != occurrence.named("client"));
    others.any(|(slot, _)| matches!(world.payload(slot), Some(Message::Write { .. })))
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
