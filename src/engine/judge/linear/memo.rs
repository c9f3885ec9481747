//! The search states that have been reached.
//!
//! A state *covers* another one with the same position and value if its owed and its spent tasks are subsets of the
//! other's. Whatever can follow the other one can follow it too, so only states that nothing covers are kept.

use super::moves::{Config, FLAGS, STATE, USED};
use crate::arrays::{Array, Arrays};
use rustc_hash::FxHashMap;

const END: u32 = u32::MAX;
const COVERED: u32 = u32::MAX - 1;

pub(super) struct Memo {
    /// The length of a state.
    stride: usize,
    configs: Vec<u64>,
    /// Links the states of one position and value.
    next: Vec<u32>,
    heads: FxHashMap<(u32, u64), u32>,
}

impl Memo {
    pub(super) fn new(stride: usize) -> Memo {
        Memo { stride, configs: Vec::new(), next: Vec::new(), heads: FxHashMap::default() }
    }

    pub(super) fn clear(&mut self) {
        self.configs.clear();
        self.next.clear();
        self.heads.clear();
    }

    pub(super) fn bytes(&self) -> usize {
        self.configs.len() * 8 + self.next.len() * 4 + self.heads.len() * 48
    }

    /// The state that was added as number `at`, unless a later one covers it.
    pub(super) fn get(&self, at: usize) -> Option<&Config> {
        (self.next[at] != COVERED).then(|| self.config(at as u32))
    }

    pub(super) fn covers(&self, position: usize, config: &Config, arrays: &mut Arrays) -> bool {
        let mut at = self.heads.get(&(position as u32, config[STATE])).copied().unwrap_or(END);
        while at != END && !covers(self.config(at), config, arrays) {
            at = self.next[at as usize];
        }
        at != END
    }

    /// Adds a state, and drops those that it covers.
    pub(super) fn add(&mut self, position: usize, config: &Config, arrays: &mut Arrays) {
        let mut last = self.next.len();
        self.next.push(self.heads.insert((position as u32, config[STATE]), last as u32).unwrap_or(END));
        self.configs.extend_from_slice(config);
        while self.next[last] != END {
            let at = self.next[last];
            if covers(config, self.config(at), arrays) {
                self.next[last] = std::mem::replace(&mut self.next[at as usize], COVERED);
            } else {
                last = at as usize;
            }
        }
    }

    fn config(&self, at: u32) -> &Config {
        &self.configs[at as usize * self.stride..][..self.stride]
    }
}

#[inline]
fn covers(a: &Config, b: &Config, arrays: &mut Arrays) -> bool {
    arrays.work += 1 + a.len() / 8;
    a[FLAGS..].iter().zip(&b[FLAGS..]).all(|(a, b)| a & !b == 0) && arrays.at_most(a[USED] as Array, b[USED] as Array)
}
