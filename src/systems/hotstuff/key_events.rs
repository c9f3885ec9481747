//! The events at which the playground slows down.

use netsplit_toolkit::key_events::{KeyEventKind, has_reader_acted};

const TIMEOUT: &[&str] = &["hotstuff.meaning.timeout"];

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new("hotstuff.times-out", "hotstuff.meaning.timeout").shared(),
    KeyEventKind::new("hotstuff.proposes", "hotstuff.meaning.resumes").after(TIMEOUT),
    KeyEventKind::new("hotstuff.proposes-empty", "hotstuff.meaning.resumes").after(TIMEOUT),
    KeyEventKind::new("hotstuff.fetches", "hotstuff.meaning.catches-up").when(has_reader_acted),
];
