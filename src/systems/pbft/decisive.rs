//! The events at which the playground slows down.

use netsplit_toolkit::decisive::Decisive;

pub(super) static EVENTS: &[Decisive] = &[
    Decisive::new("pbft.starts-view", "pbft.meaning.new-view"),
    Decisive::new("pbft.times-out", "pbft.meaning.timeout").shared(),
    Decisive::new("pbft.client-retries", "pbft.meaning.retry"),
    Decisive::new("pbft.installs-state", "pbft.meaning.catches-up"),
];
