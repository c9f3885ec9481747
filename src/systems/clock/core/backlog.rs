//! An index over a list of broadcasts. While a process is down such lists grow without limit, so no event may scan them.

use super::causal::Broadcast;
use std::collections::VecDeque;
use std::ops::Deref;
use std::sync::Arc;

/// Counts a look at one broadcast of such a list, for the test of a run's cost.
pub(super) fn count_visit() {
    netsplit_base::visits::add(1);
}

/// A kept copy of a broadcast. Every look at it counts as a visit.
#[derive(Clone, Debug)]
pub(super) struct BroadcastCopy(pub(super) Arc<Broadcast<u64>>);

impl Deref for BroadcastCopy {
    type Target = Broadcast<u64>;

    fn deref(&self) -> &Broadcast<u64> {
        count_visit();
        &self.0
    }
}

/// Finds the broadcasts of a list by origin and number. Its owner keeps the list, and repeats each change here.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct BacklogIndex {
    /// A rising ticket for each item of the list. Unlike a position, it stays the same when others are removed.
    tickets: VecDeque<u64>,
    /// By origin: sequence numbers with their tickets, in ascending order.
    by_origin: Vec<VecDeque<(u64, u64)>>,
}

impl BacklogIndex {
    pub(super) fn new(origins: usize) -> BacklogIndex {
        BacklogIndex { tickets: VecDeque::new(), by_origin: vec![VecDeque::new(); origins] }
    }

    pub(super) fn push(&mut self, origin: usize, n: u64) {
        let ticket = self.tickets.back().map_or(0, |last| last + 1);
        self.tickets.push_back(ticket);
        let at = self.count_up_to(origin, n);
        self.by_origin[origin].insert(at, (n, ticket));
    }

    pub(super) fn remove(&mut self, position: usize, origin: usize, n: u64) {
        let Some(ticket) = self.tickets.remove(position) else { return };
        if let Ok(at) = self.by_origin[origin].binary_search(&(n, ticket)) {
            self.by_origin[origin].remove(at);
        }
    }

    /// How many broadcasts of an origin have a number up to `n`.
    pub(super) fn count_up_to(&self, origin: usize, n: u64) -> usize {
        self.by_origin[origin].partition_point(|(number, _)| *number <= n)
    }

    /// The positions in the list of an origin's broadcasts with numbers above `n`, lowest number first.
    pub(super) fn after(&self, origin: usize, n: u64) -> impl Iterator<Item = usize> {
        let later = self.by_origin[origin].range(self.count_up_to(origin, n)..);
        later.inspect(|_| count_visit()).map(|(_, ticket)| self.tickets.partition_point(|other| other < ticket))
    }
}
