//! The events at which the playground slows down.

use netsplit_toolkit::key_events::{KeyEventKind, has_reader_acted};

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new("router.finds-none-healthy", "router.meaning.none-healthy").about("region"),
    KeyEventKind::new("router.takes-out", "router.meaning.taken-out").about("region"),
    KeyEventKind::new("region.moves", "region.meaning.moved").about("region"),
    KeyEventKind::new("region.resends", "region.meaning.lagging"),
    KeyEventKind::new("region.caught-up", "region.meaning.caught-up").about("peer").when(has_reader_acted),
];
