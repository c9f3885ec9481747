//! The events at which the playground slows down.

use crate::Store;
use crate::core::ap::notes as ap_notes;
use crate::core::cp::notes as cp_notes;
use crate::core::rules::MUTANTS;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::key_events::{Argument, KeyEventKind, Occurrence, has_reader_acted};

const COUNT: Argument = Argument::of(&[&ap_notes::CONFLICT], "count");

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new(&cp_notes::REFUSED, "store.meaning.refused"),
    KeyEventKind::new(&cp_notes::UNKNOWN, "store.meaning.unknown"),
    KeyEventKind::new(&ap_notes::WRITES_AGAIN, "store.meaning.retry"),
    KeyEventKind::new(&ap_notes::FAILS_OVER, "store.meaning.retry"),
    KeyEventKind::new(&ap_notes::DISCARDS, "store.meaning.conflict").when(has_reader_acted),
    KeyEventKind::new(&ap_notes::READS, "store.meaning.stale").when(is_stale_read),
    KeyEventKind::new(&ap_notes::PURGES, "store.meaning.purged"),
    KeyEventKind::new(&ap_notes::CONFLICT, "store.meaning.piles-up")
        .if_broken("server_vectors", MUTANTS)
        .when(outnumbers_clients),
];

/// Whether a key has more siblings than there are clients, so that one client has written two of them.
fn outnumbers_clients(occurrence: &Occurrence<'_>) -> bool {
    occurrence.number(COUNT) > Some(occurrence.run.cluster().clients.into())
}

/// Whether the read that has just returned to the note's client missed an acknowledged write.
fn is_stale_read(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Store>::of(occurrence.run) else { return false };
    let history = live.world().history();
    let Some(&place) = history.returns().last() else { return false };
    live.checks().reads().is_stale(history.operations()[place as usize].op)
}
