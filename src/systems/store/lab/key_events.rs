//! The events at which the playground slows down.

use netsplit_toolkit::key_events::{KeyEventKind, has_reader_acted};

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new("store.cp.refused", "store.meaning.refused"),
    KeyEventKind::new("store.cp.unknown", "store.meaning.unknown"),
    KeyEventKind::new("store.ap.writes-again", "store.meaning.retry"),
    KeyEventKind::new("store.ap.fails-over", "store.meaning.retry"),
    KeyEventKind::new("store.ap.discards", "store.meaning.conflict").when(has_reader_acted),
];
