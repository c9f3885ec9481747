//! The events at which the playground slows down.

use crate::core::notes;
use netsplit_toolkit::key_events::KeyEventKind;

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new(&notes::ASKS_PEERS, "commit.meaning.in-doubt").shared(),
    KeyEventKind::new(&notes::ASKS, "commit.meaning.in-doubt").shared(),
    KeyEventKind::new(&notes::STAYS_IN_DOUBT, "commit.meaning.blocked"),
    KeyEventKind::new(&notes::ABORTS_ON_TIMEOUT, "commit.meaning.missing-vote"),
    KeyEventKind::new(&notes::PRESUMES_ABORT, "commit.meaning.presumed"),
    KeyEventKind::new(&notes::FINDS_LOCK, "commit.meaning.locked"),
];
