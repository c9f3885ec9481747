//! The events at which the playground slows down.

use netsplit_toolkit::decisive::{Decisive, has_reader_acted};

pub(super) static EVENTS: &[Decisive] = &[
    Decisive::new("router.finds-none-healthy", "router.meaning.none-healthy").about("region"),
    Decisive::new("router.takes-out", "router.meaning.taken-out").about("region"),
    Decisive::new("region.moves", "region.meaning.moved").about("region"),
    Decisive::new("region.resends", "region.meaning.lagging"),
    Decisive::new("region.caught-up", "region.meaning.caught-up").about("peer").when(has_reader_acted),
];
