//! The events at which the playground slows down.

use crate::EventBus;
use crate::core::jobs::Job;
use crate::core::notes;
use crate::core::rules::MUTANTS;
use crate::journal::itinerary::Place;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::key_events::{Argument, KeyEventKind, Occurrence, has_reader_acted};

const ORDER: Argument = Argument::of(&[&notes::CHARGES, &notes::TRACKS_CANCELED], "order");

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new(&notes::CHARGES, "bus.meaning.charged-again").when(has_charged_before),
    KeyEventKind::new(&notes::SKIPS, "bus.meaning.skipped"),
    KeyEventKind::new(&notes::DEAD_LETTERS, "bus.meaning.dead-letter"),
    KeyEventKind::new(&notes::VISIBLE_AGAIN, "bus.meaning.redelivered"),
    KeyEventKind::new(&notes::STILL_UNSENT, "bus.meaning.outbox"),
    KeyEventKind::new(&notes::RETRIES, "bus.meaning.retry").about("queue"),
    KeyEventKind::new(&notes::GIVES_UP, "bus.meaning.unknown"),
    KeyEventKind::new(&notes::SAVES_ORDER, "bus.meaning.in-memory")
        .if_broken("commit_then_publish", MUTANTS)
        .when(has_reader_acted),
    KeyEventKind::new(&notes::FAILS, "bus.meaning.hidden").when(tracks_status),
    KeyEventKind::new(&notes::TRACKS_CANCELED, "bus.meaning.overtakes").when(lacks_first_event),
    KeyEventKind::new(&notes::ASSUMES_REFUSAL, "bus.meaning.assumed").if_broken("timeout_is_refusal", MUTANTS),
    KeyEventKind::new(&notes::TIMES_OUT, "bus.meaning.overdue"),
];

/// The order of events matters only to a consumer that tracks a status.
fn tracks_status(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<EventBus>::of(occurrence.run) else { return false };
    live.world().deployment().design.node_with(Job::Track) == Some(occurrence.node)
}

/// Whether the consumer has yet to handle the event that placed the note's order.
fn lacks_first_event(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<EventBus>::of(occurrence.run) else { return false };
    let Some(order) = occurrence.number(ORDER) else { return false };
    let Some(placed) = live.checks().ledger.traces_of(order as u32).next() else { return false };
    !placed.at(occurrence.node).is_consumed()
}

/// Whether the consumer has already saved an effect of the event that placed the note's order.
fn has_charged_before(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<EventBus>::of(occurrence.run) else { return false };
    let Some(order) = occurrence.number(ORDER) else { return false };
    let checks = live.checks();
    let Some(placed) = checks.ledger.traces_of(order as u32).next() else { return false };
    let stays = checks.itineraries.stays.of(occurrence.node, order as u32);
    stays.iter().any(|stay| stay.place == Place::Effects && stay.item.id == placed.event.id && stay.event != occurrence.event.id)
}
