//! Commit index and applied index never go back: both are "initialized to 0, increases monotonically" (paper figure 2).
//!
//! Within an incarnation: `after.commit_index >= before.commit_index`, `after.last_applied >= before.last_applied`. Both are
//! volatile: a server that restarts starts at 0.
//!
//! Cost: a comparison.

use super::notes;
use super::server_change::{Digest, ServerChange};
use crate::core::Index;
use netsplit_base::{Encoder, Note, NoteKind};
use netsplit_contract::violation::FirstViolation;

/// Checks that one index (commit or applied) never decreases on any server.
#[derive(Clone, Debug)]
pub(super) struct MonotonicIndex {
    index: fn(&Digest) -> Index,
    violated: &'static NoteKind,
    pub(super) violation: FirstViolation,
}

impl MonotonicIndex {
    pub(super) fn commit() -> MonotonicIndex {
        let violated = &notes::MONOTONIC_COMMIT_VIOLATED;
        MonotonicIndex { index: |digest| digest.commit_index, violated, violation: FirstViolation::default() }
    }

    pub(super) fn applied() -> MonotonicIndex {
        let violated = &notes::MONOTONIC_APPLIED_VIOLATED;
        MonotonicIndex { index: |digest| digest.last_applied, violated, violation: FirstViolation::default() }
    }

    pub(super) fn step(&mut self, change: &ServerChange<'_>) {
        let (before, after) = (change.before.map_or(0, |before| (self.index)(&before)), (self.index)(&change.after));
        if after < before {
            let note = Note::new(self.violated, [change.event.at_us, change.node.0 as u64, before, after]);
            self.violation.at(change.event, note, &[], &[change.node], &[before, after]);
        }
    }

    /// Encodes only whether the property is violated; the check needs no history beyond the server's previous state.
    pub(super) fn encode_state(&self, to: &mut Encoder) {
        let MonotonicIndex { violation, index: _, violated: _ } = self;
        violation.encode_with(to, |_| ());
    }
}
