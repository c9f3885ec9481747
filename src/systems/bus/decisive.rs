//! The events at which the playground slows down.

use netsplit_toolkit::decisive::Decisive;

pub(super) static EVENTS: &[Decisive] = &[
    Decisive::new("bus.dead-letters", "bus.meaning.dead-letter"),
    Decisive::new("bus.visible-again", "bus.meaning.redelivered"),
    Decisive::new("bus.still-unsent", "bus.meaning.outbox"),
    Decisive::new("bus.retries", "bus.meaning.retry").about("queue"),
    Decisive::new("bus.gives-up", "bus.meaning.unknown"),
];
