//! The events at which the playground slows down.

use super::Locks;
use super::core::message::Message;
use super::expiry;
use crate::core::notes;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::system::CheckedWorld;
use netsplit_raft::core::notes as raft_notes;
use netsplit_toolkit::key_events::{Argument, KeyEventKind, Occurrence};

const CLIENT: Argument = Argument::of(&[&notes::ACCEPTS], "client");
const FENCE: Argument = Argument::of(&[&notes::REJECTS], "fence");
const GREATEST: Argument = Argument::of(&[&notes::REJECTS], "greatest");

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new(&notes::STORES, "lock.meaning.expired").when(expiry::has_freed_the_lock),
    KeyEventKind::new(&notes::REVOKES, "lock.meaning.lease-expired").about("client").when(expiry::ends_a_hold),
    KeyEventKind::new(&notes::HOLDS, "lock.meaning.next-holder").when(follows_silent_holder),
    KeyEventKind::new(&notes::REJECTS, "lock.meaning.rejected").when(|write| write.number(FENCE) < write.number(GREATEST)),
    KeyEventKind::new(&notes::ACCEPTS, "lock.meaning.accepted-late").when(|write| is_harmless(write) && fence(write) > 0),
    KeyEventKind::new(&notes::ACCEPTS, "lock.meaning.unfenced").when(is_harmless),
    KeyEventKind::new(&notes::ACCEPTS, "lock.meaning.overtaken").when(overtakes_a_write),
    KeyEventKind::new(&notes::WRITES_NOT, "lock.meaning.noticed").when(|occurrence| !is_write_in_flight(occurrence)),
    KeyEventKind::new(&notes::TOO_LATE, "lock.meaning.too-late"),
    KeyEventKind::new(&notes::STAYS_SILENT, "lock.meaning.abstains").shared(),
    KeyEventKind::new(&raft_notes::BECOMES_LEADER, netsplit_raft::key_events::NEW_LEADER),
];

/// Whether the lock has expired for its previous holder, another client that does not run or may be cut off.
fn follows_silent_holder(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Locks>::of(occurrence.run) else { return false };
    let [.., previous, _] = expiry::holds(live, occurrence)[..] else { return false };
    let is_silent = occurrence.run.status(previous.client) != Some(NodeStatus::Running) || !occurrence.run.cuts().is_empty();
    previous.client != occurrence.node && is_silent && expiry::has_expired(live, previous, occurrence.event.at_us)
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
    !holds.any(|hold| Some(hold.client) == occurrence.named(CLIENT))
}

/// Whether the holder has written while the write of a former holder of that lock is still on its way.
fn overtakes_a_write(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Locks>::of(occurrence.run) else { return false };
    let world = live.world();
    let mut former = expiry::holds(live, occurrence);
    former.retain(|hold| hold.until_us <= occurrence.event.at_us && Some(hold.client) != occurrence.named(CLIENT));
    let is_older =
        |message: &Message| matches!(message, Message::Write { token, .. } if former.iter().any(|hold| hold.token == *token));
    !is_from_former_holder(occurrence) && world.kernel().flights().filter_map(|(slot, _)| world.payload(slot)).any(is_older)
}

fn is_write_in_flight(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Locks>::of(occurrence.run) else { return false };
    let world = live.world();
    world.kernel().flights().any(|(slot, _)| matches!(world.payload(slot), Some(Message::Write { .. })))
}
