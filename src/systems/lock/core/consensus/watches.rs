//! Watches on queue entries. Only the leader keeps them, so clients register again with a new leader.

use crate::core::rules::Rules;
use netsplit_base::{NodeId, encode_fields};
use netsplit_replicated::locks::command::{Lease, Mode, Revision};
use netsplit_replicated::locks::table::Table;

/// A client's request to be notified when an entry is removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Watch {
    /// The key that names the lock.
    pub name: u32,
    /// The lease that the queue entry belongs to.
    pub lease: Lease,
    /// For which entry to go; [`netsplit_replicated::locks::command::DELAY`] for the delay.
    pub watched: Revision,
    /// The revision of the waiting client's own entry.
    pub created: Revision,
    /// Exclusive or shared.
    pub mode: Mode,
}

encode_fields!(Watch { name, lease, watched, created, mode });

/// All watches, each with the client to notify.
#[derive(Clone, Debug, Default)]
pub struct Watches(Vec<(NodeId, Watch)>);

encode_fields!(Watches(watches));

impl Watches {
    /// The number of waiters.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether there are no waiters.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn clear(&mut self) {
        self.0.clear();
    }

    /// Adds a watch, replacing the waiter's previous one.
    pub(super) fn add(&mut self, client: NodeId, watch: Watch) {
        self.0.retain(|(_, other)| (other.lease, other.name) != (watch.lease, watch.name));
        self.0.push((client, watch));
    }

    /// Takes out those that are woken now; `freed`: whether entries have gone since it was asked last.
    pub(super) fn take_woken(&mut self, table: &Table, freed: bool, rules: Rules) -> Vec<(NodeId, Watch)> {
        let woken = |watch: &Watch| rules.wakes(table.wakes(watch.name, watch.watched, watch.created, watch.mode), freed);
        let (woken, waiting) = self.0.iter().copied().partition(|(_, watch)| woken(watch));
        self.0 = waiting;
        woken
    }
}
