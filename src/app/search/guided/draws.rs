//! The kinds of random draw that the search uses everywhere.

use netsplit_base::NodeId;
use netsplit_base::random::Sequence;

/// Draws beyond those of a [`Sequence`].
pub(super) trait Draws {
    /// True once in `n` times.
    fn one_in(&mut self, n: u64) -> bool;
    /// A position in a list of this length, which is not empty.
    fn index(&mut self, len: usize) -> usize;
    /// One of these values.
    fn one_of<T: Copy, const N: usize>(&mut self, values: [T; N]) -> T;
    /// A round number in `min..=max`. All orders of magnitude are equally likely.
    fn magnitude(&mut self, min: u64, max: u64) -> u64;
    /// One of the first `count` nodes.
    fn node(&mut self, count: usize) -> NodeId;
}

impl Draws for Sequence {
    fn one_in(&mut self, n: u64) -> bool {
        self.range(1, n) == 1
    }

    fn index(&mut self, len: usize) -> usize {
        self.range(0, (len as u64).saturating_sub(1)) as usize
    }

    fn one_of<T: Copy, const N: usize>(&mut self, values: [T; N]) -> T {
        values[self.index(N)]
    }

    fn magnitude(&mut self, min: u64, max: u64) -> u64 {
        let max = max.max(min);
        let bits = |value: u64| u64::from(u64::BITS - value.leading_zeros());
        let top = u64::MAX.checked_shr((64 - self.range(bits(min), bits(max))) as u32).unwrap_or(0);
        let value = self.range(top.div_ceil(2).max(min), top.min(max));
        let unit = 10u64.pow(value.max(10).ilog10() - 1);
        (value / unit * unit).max(min)
    }

    fn node(&mut self, count: usize) -> NodeId {
        NodeId(self.index(count) as u16)
    }
}
