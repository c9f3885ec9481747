//! The events at which the playground slows down.

use netsplit_toolkit::decisive::{Decisive, has_reader_acted};

const TIMEOUT: &[&str] = &["hotstuff.meaning.timeout"];

pub(super) static EVENTS: &[Decisive] = &[
    Decisive::new("hotstuff.times-out", "hotstuff.meaning.timeout").shared(),
    Decisive::new("hotstuff.proposes", "hotstuff.meaning.resumes").after(TIMEOUT),
    Decisive::new("hotstuff.proposes-empty", "hotstuff.meaning.resumes").after(TIMEOUT),
    Decisive::new("hotstuff.fetches", "hotstuff.meaning.catches-up").when(has_reader_acted),
];
