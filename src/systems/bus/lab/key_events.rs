//! The events at which the playground slows down.

use crate::EventBus;
use crate::journal::itinerary::Place;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::key_events::{KeyEventKind, Occurrence};

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new("bus.charges", "bus.meaning.charged-again").when(has_charged_before),
    KeyEventKind::new("bus.skips", "bus.meaning.skipped"),
    KeyEventKind::new("bus.dead-letters", "bus.meaning.dead-letter"),
    KeyEventKind::new("bus.visible-again", "bus.meaning.redelivered"),
    KeyEventKind::new("bus.still-unsent", "bus.meaning.outbox"),
    KeyEventKind::new("bus.retries", "bus.meaning.retry").about("queue"),
    KeyEventKind::new("bus.gives-up", "bus.meaning.unknown"),
];

/// Whether the consumer has already saved an effect of the event that placed the note's order.
fn has_charged_before(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<EventBus>::of(occurrence.run) else { return false };
    let Some(order) = occurrence.number("order") else { return false };
    let checks = live.checks();
    let Some(placed) = checks.ledger.traces_of(order as u32).next() else { return false };
    let stays = checks.itineraries.stays.of(occurrence.node, order as u32);
    stays.iter().any(|stay| stay.place == Place::Effects && stay.item.id == placed.event.id && stay.event != occurrence.event.id)
}
