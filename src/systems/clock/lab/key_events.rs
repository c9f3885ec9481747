//! The events at which the playground slows down.

use super::Clocks;
use super::core::config::Mode;
use crate::core::notes;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::key_events::{KeyEventKind, Occurrence, has_reader_acted};

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new(&notes::PULLED_AHEAD, "clock.meaning.pulled").when(has_reader_acted),
    KeyEventKind::new(&notes::REFUSES_TIME, "clock.meaning.refused"),
    KeyEventKind::new(&notes::RECEIVES, "clock.meaning.reversed").when(is_reversed),
    KeyEventKind::new(&notes::RECEIVES, "clock.meaning.wall")
        .when(|occurrence| is_watched(occurrence) && uses_wall_clocks(occurrence)),
    KeyEventKind::new(&notes::RECEIVES, "clock.meaning.vector")
        .when(|occurrence| is_watched(occurrence) && has_vectors(occurrence)),
    KeyEventKind::new(&notes::RECEIVES, "clock.meaning.receipt").when(is_watched),
];

/// Receipts are the steady traffic here. So only the first one is explained, and then those of the reader's own messages.
fn is_watched(occurrence: &Occurrence<'_>) -> bool {
    occurrence.action.is_none_or(|action| occurrence.event.cause == action.id)
}

fn has_vectors(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Clocks>::of(occurrence.run) else { return false };
    matches!(live.world().deployment().config.mode, Mode::Processes(carried) if carried.vector)
}

fn uses_wall_clocks(occurrence: &Occurrence<'_>) -> bool {
    CheckedWorld::<Clocks>::of(occurrence.run).is_some_and(|live| live.world().deployment().uses_wall_clocks())
}

fn is_reversed(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Clocks>::of(occurrence.run) else { return false };
    let log = live.checks().event_log();
    log.entry_of(occurrence.event.id).is_some_and(|receipt| log.later_send(receipt).is_some())
}
