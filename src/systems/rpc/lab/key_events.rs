//! The events at which the playground slows down.

use netsplit_toolkit::key_events::KeyEventKind;

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new("rpc.gives-up", "rpc.meaning.gives-up"),
    KeyEventKind::new("rpc.times-out", "rpc.meaning.timeout"),
    KeyEventKind::new("rpc.replays", "rpc.meaning.duplicate"),
    KeyEventKind::new("rpc.joins", "rpc.meaning.duplicate"),
];
