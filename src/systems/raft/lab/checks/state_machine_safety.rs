//! State Machine Safety: "if a server has applied a log entry at a given index to its state machine, no other server will
//! ever apply a different log entry for the same index" (paper figure 3, 5.4.3).
//!
//! For all servers a, b and indexes `i <= min(a.last_applied, b.last_applied)`: `a.log[i] == b.log[i]`, at the moments at
//! which they apply it. A server that restarts applies its log again, and is compared again.
//!
//! A server that loads or installs a snapshot applies all its entries at once. The snapshot's prefix hash is only a claim, so
//! the server's store is also compared with the first store that a server had at that index. Stores are recorded only where a
//! snapshot is due or is taken. Traitors are not observed, so their snapshots may have nothing to be compared with.
//!
//! A server halts if it is asked to apply an entry it lacks, or if it fails another internal assertion. Both count as
//! violations.
//!
//! Cost: a comparison of prefix hashes when the applied index moves, and an entry of a table for each index that is applied
//! for the first time. With snapshots, a hash of the store for each snapshot.

use super::notes;
use super::server_change::{CheckedLog, ServerChange, differ, first_difference, recorded};
use crate::core::Index;
use netsplit_base::{Chunked, Encoder, EventId, NodeId, Note, encode_fields};
use netsplit_contract::violation::FirstViolation;
use netsplit_replicated::kv::Store;
use netsplit_sim::trace::Event;

/// The checker of State Machine Safety.
#[derive(Clone, Debug, Default)]
pub struct StateMachineSafety {
    /// The first application of each entry, starting at index 1.
    applied: Chunked<Applied, 256>,
    /// The first store that was recorded after each entry, starting at index 1. Empty in a run without snapshots.
    stores: Chunked<Option<Applied>, 256>,
    pub violation: FirstViolation,
}

/// The hash of a log's prefix or of a store, and where it first appeared.
#[derive(Clone, Copy, Debug)]
struct Applied {
    hash: u64,
    event: EventId,
    node: NodeId,
}

encode_fields!(Applied { hash; skip event, node });

impl StateMachineSafety {
    /// A snapshot is due after `snapshot_entries` applied entries, or never if that is 0.
    pub fn step(&mut self, change: &ServerChange<'_, impl CheckedLog>, snapshot_entries: Index, has_traitor: impl Fn() -> bool) {
        if self.violation.has_happened() {
            return;
        }
        let (before, after) = (change.before.map_or(0, |before| before.last_applied), change.after.last_applied);
        let is_at_snapshot = after == change.after.snapshot_index && change.has_new_snapshot();
        if is_at_snapshot && after != before {
            self.check_snapshot(change, has_traitor);
        }
        if after > before {
            self.check_entries(change);
        }
        // The event that takes a due snapshot may apply further entries, so the store is recorded in advance.
        if is_at_snapshot || (snapshot_entries > 0 && after != before && after >= change.after.snapshot_index + snapshot_entries)
        {
            self.record_store(change);
        }
    }

    /// A snapshot stands for the entries that were applied up to its index, and restores the store that they led to.
    fn check_snapshot(&mut self, change: &ServerChange<'_, impl CheckedLog>, has_traitor: impl Fn() -> bool) {
        let index = change.after.last_applied;
        let entries = self.applied.get((index as usize).wrapping_sub(1)).copied();
        let store = self.stores.get((index as usize).wrapping_sub(1)).copied().flatten();
        let first = match (entries, store) {
            (Some(first), _) if differ(recorded(first.hash), change.log.prefix_hash(index)) => Some(first),
            (_, Some(first)) if Some(first.hash) != change.store.map(hash_of) => Some(first),
            (_, None) if !has_traitor() => None,
            _ => return,
        };
        let note =
            Note::new(&notes::STATE_MACHINE_SAFETY_VIOLATED_BY_SNAPSHOT, [change.event.at_us, change.node.0.into(), index]);
        match first {
            Some(first) => self.violation.at(change.event, note, &[first.event], &[first.node, change.node], &[index]),
            None => self.violation.at(change.event, note, &[], &[change.node], &[index]),
        }
    }

    fn record_store(&mut self, change: &ServerChange<'_, impl CheckedLog>) {
        let index = change.after.last_applied as usize;
        (self.stores.len()..index).for_each(|_| self.stores.push(None));
        if matches!(self.stores.get(index.wrapping_sub(1)), Some(None))
            && let Some(slot) = self.stores.get_mut(index - 1)
        {
            *slot = change.store.map(|store| Applied { hash: hash_of(store), event: change.id(), node: change.node });
        }
    }

    fn check_entries(&mut self, change: &ServerChange<'_, impl CheckedLog>) {
        let last_applied = change.after.last_applied;
        let known = (self.applied.len() as Index).min(last_applied);
        let agree = |index: Index| {
            let applied = self.applied.get((index as usize).wrapping_sub(1));
            index <= change.after.last_index
                && !differ(applied.and_then(|applied| recorded(applied.hash)), change.log.prefix_hash(index))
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
    pub fn encode_state(&self, to: &mut Encoder) {
        let StateMachineSafety { applied, stores, violation } = self;
        violation.encode_with(to, |to| {
            to.put(applied);
            if !stores.is_empty() {
                to.put(stores);
            }
        });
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

fn hash_of(store: &Store) -> u64 {
    let mut encoder = Encoder::new();
    encoder.put(store);
    encoder.fingerprint().0 as u64
}
