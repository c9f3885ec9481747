//! The events at which the playground slows down.

use crate::core::notes;
use netsplit_toolkit::key_events::{Argument, KeyEventKind, Occurrence, has_reader_acted};

const TIMEOUT: &[&str] = &["hotstuff.meaning.timeout"];

const VIEW: Argument = Argument::of(&[&notes::PROPOSES, &notes::PROPOSES_EMPTY], "view");
const PARENT: Argument = Argument::of(&[&notes::PROPOSES, &notes::PROPOSES_EMPTY], "parent");

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new(&notes::TIMES_OUT, "hotstuff.meaning.timeout").shared(),
    KeyEventKind::new(&notes::PROPOSES, "hotstuff.meaning.resumes").after(TIMEOUT).when(skips_views),
    KeyEventKind::new(&notes::PROPOSES_EMPTY, "hotstuff.meaning.resumes").after(TIMEOUT).when(skips_views),
    KeyEventKind::new(&notes::FETCHES, "hotstuff.meaning.catches-up").when(has_reader_acted),
];

/// Whether a proposal follows views without a certified block. If too few replicas time out, the old leader just goes on.
fn skips_views(proposal: &Occurrence<'_>) -> bool {
    proposal.number(VIEW) > proposal.number(PARENT).map(|parent| parent + 1)
}
