//! Leader Append-Only: "a leader never overwrites or deletes entries in its log; it only appends new entries" (paper figure
//! 3, 5.3).
//!
//! While a server leads one term, `after.log[..before.last_index] == before.log` and it removes nothing:
//! `after.truncations == before.truncations`.
//!
//! Cost: a comparison of prefix hashes when a leader's log has changed.

use super::notes;
use super::server_change::{CheckedLog, ServerChange};
use netsplit_base::{Encoder, Note};
use netsplit_contract::violation::FirstViolation;

/// The checker of Leader Append-Only.
#[derive(Clone, Debug, Default)]
pub struct LeaderAppendOnly {
    pub violation: FirstViolation,
}

impl LeaderAppendOnly {
    pub fn step(&mut self, change: &ServerChange<'_, impl CheckedLog>) {
        let (Some(before), after) = (change.before, change.after) else { return };
        if !before.leads || !after.leads || before.term != after.term {
            return;
        }
        let kept = change.log.prefix_hash(before.last_index) == Some(before.last_hash);
        if kept && before.truncations == after.truncations {
            return;
        }
        let index = change.log.first_changed().unwrap_or(after.last_index + 1).min(before.last_index);
        let args = [change.event.at_us, change.node.0 as u64, after.term, index];
        let note = Note::new(&notes::LEADER_APPEND_ONLY_VIOLATED, args);
        self.violation.at(change.event, note, &[], &[change.node], &[index]);
    }

    /// Encodes only whether the property is violated; the check needs no history beyond the server's previous state.
    pub fn encode_state(&self, to: &mut Encoder) {
        let LeaderAppendOnly { violation } = self;
        violation.encode_with(to, |_| ());
    }
}
