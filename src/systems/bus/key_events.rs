//! The events at which the playground slows down.

use netsplit_toolkit::key_events::KeyEventKind;

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new("bus.dead-letters", "bus.meaning.dead-letter"),
    KeyEventKind::new("bus.visible-again", "bus.meaning.redelivered"),
    KeyEventKind::new("bus.still-unsent", "bus.meaning.outbox"),
    KeyEventKind::new("bus.retries", "bus.meaning.retry").about("queue"),
    KeyEventKind::new("bus.gives-up", "bus.meaning.unknown"),
];
