//! The events at which the playground slows down.

use super::Clocks;
use super::core::config::Mode;
use crate::contract::system::CheckedWorld;
use crate::systems::decisive::{Decisive, Occurrence, has_reader_acted};

pub(super) static EVENTS: &[Decisive] = &[
    Decisive::new("clock.pulled-ahead", "clock.meaning.pulled").when(has_reader_acted),
    Decisive::new("clock.refuses-time", "clock.meaning.refused"),
    Decisive::new("clock.receives", "clock.meaning.vector").when(|occurrence| is_watched(occurrence) && has_vectors(occurrence)),
    Decisive::new("clock.receives", "clock.meaning.receipt").when(is_watched),
];

/// Receipts are the steady traffic here. So only the first one is explained, and then those of the reader's own messages.
fn is_watched(occurrence: &Occurrence<'_>) -> bool {
    occurrence.action.is_none_or(|action| occurrence.event.cause == action.id)
}

fn has_vectors(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Clocks>::of(occurrence.run) else { return false };
    matches!(live.world().deployment().config.mode, Mode::Processes(carried) if carried.vector)
}
