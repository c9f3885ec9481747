//! The events at which the playground slows down.

use netsplit_toolkit::decisive::{Decisive, has_reader_acted};

pub(super) static EVENTS: &[Decisive] = &[
    Decisive::new("store.cp.refused", "store.meaning.refused"),
    Decisive::new("store.cp.unknown", "store.meaning.unknown"),
    Decisive::new("store.ap.writes-again", "store.meaning.retry"),
    Decisive::new("store.ap.fails-over", "store.meaning.retry"),
    Decisive::new("store.ap.discards", "store.meaning.conflict").when(has_reader_acted),
];
