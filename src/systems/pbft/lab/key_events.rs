//! The events at which the playground slows down.

use crate::byzantine::core::notes as byzantine_notes;
use crate::core::notes;
use netsplit_toolkit::key_events::KeyEventKind;

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new(&notes::STARTS_VIEW, "pbft.meaning.new-view"),
    KeyEventKind::new(&notes::TIMES_OUT, "pbft.meaning.timeout").shared(),
    KeyEventKind::new(&byzantine_notes::CLIENT_RETRIES, "pbft.meaning.retry"),
    KeyEventKind::new(&notes::INSTALLS_STATE, "pbft.meaning.catches-up"),
];
