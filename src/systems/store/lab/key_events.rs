//! The events at which the playground slows down.

use crate::core::ap::notes as ap_notes;
use crate::core::cp::notes as cp_notes;
use netsplit_toolkit::key_events::{KeyEventKind, has_reader_acted};

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new(&cp_notes::REFUSED, "store.meaning.refused"),
    KeyEventKind::new(&cp_notes::UNKNOWN, "store.meaning.unknown"),
    KeyEventKind::new(&ap_notes::WRITES_AGAIN, "store.meaning.retry"),
    KeyEventKind::new(&ap_notes::FAILS_OVER, "store.meaning.retry"),
    KeyEventKind::new(&ap_notes::DISCARDS, "store.meaning.conflict").when(has_reader_acted),
];
