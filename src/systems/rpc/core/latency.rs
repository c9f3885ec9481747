//! A client's recent latencies, used for the hedging delay and for display.

use netsplit_base::encode_fields;
use std::collections::VecDeque;

/// Number of samples kept.
const MOST: usize = 128;
/// Minimum number of samples for a percentile.
const LEAST: usize = 20;

/// Times of the last calls that were done, oldest first, microseconds.
#[derive(Clone, Debug, Default)]
pub struct Latencies(VecDeque<u32>);

encode_fields!(Latencies(samples));

impl Latencies {
    /// Records the latency of a successful call.
    pub fn add(&mut self, took_us: u64) {
        if self.0.len() == MOST {
            self.0.pop_front();
        }
        self.0.push_back(u32::try_from(took_us).unwrap_or(u32::MAX));
    }

    /// A latency percentile, microseconds; none with fewer than 20 samples.
    pub fn percentile_us(&self, percent: u64) -> Option<u64> {
        if self.0.len() < LEAST {
            return None;
        }
        let mut sorted: Vec<u32> = self.0.iter().copied().collect();
        sorted.sort_unstable();
        let rank = (sorted.len() as u64 * percent).div_ceil(100).max(1) as usize;
        sorted.get(rank.min(sorted.len()) - 1).map(|us| u64::from(*us))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentiles_are_by_rank() {
        let mut latencies = Latencies::default();
        (1..=19).for_each(|ms| latencies.add(ms * 1_000));
        assert_eq!(latencies.percentile_us(50), None, "too few");
        (20..=100).rev().for_each(|ms| latencies.add(ms * 1_000));
        assert_eq!([1, 50, 95, 99, 100].map(|p| latencies.percentile_us(p)), [1, 50, 95, 99, 100].map(|ms| Some(ms * 1_000)));
        (0..MOST).for_each(|_| latencies.add(u64::MAX));
        assert_eq!(latencies.percentile_us(1), Some(u32::MAX.into()), "the oldest are forgotten");
    }
}
