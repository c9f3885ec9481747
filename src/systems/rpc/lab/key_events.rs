//! The events at which the playground slows down.

use crate::core::notes;
use netsplit_toolkit::key_events::KeyEventKind;

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new(&notes::GIVES_UP, "rpc.meaning.gives-up"),
    KeyEventKind::new(&notes::TIMES_OUT, "rpc.meaning.timeout"),
    KeyEventKind::new(&notes::TURNS_AWAY, "rpc.meaning.full"),
    KeyEventKind::new(&notes::REPLAYS, "rpc.meaning.duplicate"),
    KeyEventKind::new(&notes::JOINS, "rpc.meaning.duplicate"),
];
