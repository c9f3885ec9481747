//! The events at which the playground slows down.

use netsplit_toolkit::key_events::KeyEventKind;

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new("pbft.starts-view", "pbft.meaning.new-view"),
    KeyEventKind::new("pbft.times-out", "pbft.meaning.timeout").shared(),
    KeyEventKind::new("pbft.client-retries", "pbft.meaning.retry"),
    KeyEventKind::new("pbft.installs-state", "pbft.meaning.catches-up"),
];
