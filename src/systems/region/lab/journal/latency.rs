//! The latency of acknowledged writes.

use netsplit_base::sorted;
use std::collections::VecDeque;

/// The median covers this many of the latest writes.
const LATEST: usize = 101;

/// The times from request to reply of the latest writes, microseconds.
#[derive(Clone, Debug, Default)]
pub(crate) struct Latencies(VecDeque<u64>);

impl Latencies {
    pub(crate) fn add(&mut self, latency_us: u64) {
        if self.0.len() == LATEST {
            self.0.pop_front();
        }
        self.0.push_back(latency_us);
    }

    /// The latency in the middle; of two, the longer.
    pub(crate) fn median_us(&self) -> Option<u64> {
        let mut all = Vec::from(self.0.clone());
        sorted::sort(&mut all);
        all.get(all.len() / 2).copied()
    }
}
