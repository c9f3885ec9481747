//! Hands out the seeds of a guided search and adds up their results in order, whatever the order of their arrival.

use super::finding::Finding;
use super::guided::Ended;
use super::query::Seeds;
use std::collections::VecDeque;

/// The seeds of one shard, with the totals of those that are done.
#[derive(Debug)]
pub(super) struct SeedQueue {
    seeds: Seeds,
    /// The number of seeds that are done, with none missing before them.
    pub(super) done: u64,
    /// The sums over those seeds, and the finding of the last one.
    pub(super) total: Ended,
    /// The results of the seeds that were handed out after them.
    open: VecDeque<Option<Ended>>,
}

impl SeedQueue {
    pub(super) fn new(seeds: Seeds) -> SeedQueue {
        let total = Ended { runs: 0, events: 0, faults: 0, states: 0, finding: None };
        SeedQueue { seeds, done: 0, total, open: VecDeque::new() }
    }

    /// The number of the next seed within the shard, and the seed. There is none once any seed has a finding.
    pub(super) fn next(&mut self) -> Option<(u64, u64)> {
        let n = self.done + self.open.len() as u64;
        let seed = self.seeds.nth(n).filter(|_| self.any_finding().is_none())?;
        self.open.push_back(None);
        Some((n, seed))
    }

    /// Takes the result of the seed with the number `n`.
    pub(super) fn report(&mut self, n: u64, ended: Ended) {
        let place = n.checked_sub(self.done).and_then(|place| usize::try_from(place).ok());
        if let Some(slot) = place.and_then(|place| self.open.get_mut(place)) {
            *slot = Some(ended);
        }
        while self.total.finding.is_none()
            && let Some(Ended { runs, events, faults, states, finding }) = self.open.front_mut().and_then(Option::take)
        {
            self.open.pop_front();
            self.done += 1;
            let total = &mut self.total;
            (total.runs, total.events) = (total.runs + runs, total.events + events);
            (total.faults, total.states, total.finding) = (total.faults + faults, total.states + states, finding);
        }
    }

    /// The finding of the lowest seed so far. A lower seed that is still running may replace it.
    pub(super) fn any_finding(&self) -> Option<&Finding> {
        [&self.total].into_iter().chain(self.open.iter().flatten()).find_map(|ended| ended.finding.as_ref())
    }

    /// Whether all seeds of the shard are done.
    pub(super) fn is_used_up(&self) -> bool {
        self.seeds.nth(self.done).is_none()
    }
}
