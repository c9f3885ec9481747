//! The events at which the playground slows down.

use crate::EventBus;
use crate::core::notes;
use crate::journal::itinerary::Place;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::key_events::{Argument, KeyEventKind, Occurrence};

const ORDER: Argument = Argument::of(&[&notes::CHARGES], "order");

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new(&notes::CHARGES, "bus.meaning.charged-again").when(has_charged_before),
    KeyEventKind::new(&notes::SKIPS, "bus.meaning.skipped"),
    KeyEventKind::new(&notes::DEAD_LETTERS, "bus.meaning.dead-letter"),
    KeyEventKind::new(&notes::VISIBLE_AGAIN, "bus.meaning.redelivered"),
    KeyEventKind::new(&notes::STILL_UNSENT, "bus.meaning.outbox"),
    KeyEventKind::new(&notes::RETRIES, "bus.meaning.retry").about("queue"),
    KeyEventKind::new(&notes::GIVES_UP, "bus.meaning.unknown"),
];

/// Whether the consumer has already saved an effect of the event that placed the note's order.
fn has_charged_before(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<EventBus>::of(occurrence.run) else { return false };
    let Some(order) = occurrence.number(ORDER) else { return false };
    let checks = live.checks();
    let Some(placed) = checks.ledger.traces_of(order as u32).next() else { return false };
    let stays = checks.itineraries.stays.of(occurrence.node, order as u32);
    stays.iter().any(|stay| stay.place == Place::Effects && stay.item.id == placed.event.id && stay.event != occurrence.event.id)
}
