//! State Machine Safety: "if a server has applied a log entry at a given index to its state machine, no other server will
//! ever apply a different log entry for the same index" (paper figure 3, 5.4.3).
//!
//! For all servers a, b and indexes `i <= min(a.last_applied, b.last_applied)`: `a.log[i] == b.log[i]`, at the moments at
//! which they apply it. A server that restarts applies its log again, and is compared again.
//!
//! A server halts if it is asked to apply an entry it lacks, or if it fails another internal assertion. Both count as
//! violations.
//!
//! Cost: a comparison of prefix hashes when the applied index moves, and an entry of a table for each index that is applied
//! for the first time.

use super::notes;
use super::server_change::{ServerChange, first_difference};
use crate::base::{Chunked, Encoder, EventId, NodeId, Note, encode_fields};
use crate::contract::violation::FirstViolation;
use crate::sim::trace::Event;
use crate::systems::raft::core::Index;

/// The checker of State Machine Safety.
#[derive(Clone, Debug, Default)]
pub(super) struct StateMachineSafety {
    /// The first application of each entry, starting at index 1.
    applied: Chunked<Applied, 256>,
    pub(super) violation: FirstViolation,
}

#[derive(Clone, Copy, Debug)]
struct Applied {
    hash: u64,
    event: EventId,
    node: NodeId,
}

encode_fields!(Applied { hash; skip event, node });

impl StateMachineSafety {
    pub(super) fn step(&mut self, change: &ServerChange<'_>) {
        let last_applied = change.after.last_applied;
        if last_applied <= change.before.map_or(0, |before| before.last_applied) || self.violation.has_happened() {
            return;
        }
        let known = (self.applied.len() as Index).min(last_applied);
        let agree = |index: Index| match self.applied.get((index as usize).wrapping_sub(1)) {
            Some(applied) => change.log.prefix_hash(index) == Some(applied.hash),
            None => true,
        };
        if !agree(known) {
            let index = first_difference(known, agree);
            let first = self.applied[index as usize - 1];
            let args = [change.event.at_us, first.node.0 as u64, change.node.0 as u64, index];
            let note = Note::new(&notes::STATE_MACHINE_SAFETY_VIOLATED, args);
            return self.violation.at(change.event, note, &[first.event], &[first.node, change.node], &[index]);
        }
        for index in known + 1..=last_applied {
            let hash = change.log.prefix_hash(index).unwrap_or(0);
            self.applied.push(Applied { hash, event: change.id(), node: change.node });
        }
    }

    /// What was applied at each index. Prefix hashes are a chain, but entries are kept as each was first applied, one by one.
    pub(super) fn encode_state(&self, to: &mut Encoder) {
        let StateMachineSafety { applied, violation } = self;
        violation.encode_with(to, |to| to.put(applied));
    }

    /// A server halts: it was asked to apply up to `commit_index`, beyond its log.
    pub(super) fn gap(&mut self, event: &Event, node: NodeId, commit_index: Index, last_index: Index) {
        let args = [event.at_us, node.0 as u64, commit_index, last_index];
        let note = Note::new(&notes::STATE_MACHINE_SAFETY_VIOLATED_BY_GAP, args);
        self.violation.at(event, note, &[], &[node], &[commit_index]);
    }

    /// Records that a server halted on another internal assertion.
    pub(super) fn assertion(&mut self, event: &Event, node: NodeId) {
        let note = Note::new(&notes::STATE_MACHINE_SAFETY_VIOLATED_BY_ASSERTION, [event.at_us, node.0 as u64]);
        self.violation.at(event, note, &[], &[node], &[]);
    }
}
