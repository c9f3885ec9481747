//! A Merkle tree for each key range. A branch's hash is the sum of its keys' hashes, so a write updates one path.

use super::Ring;
use netsplit_base::encode_fields;
use std::collections::BTreeMap;

/// Each level splits the keys by this many further bits of their index.
const BITS: u8 = 4;
const DEPTH: u8 = 3;

/// A subtree, as a span of leaf numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Branch {
    first: u32,
    height: u8,
}

encode_fields!(Branch { first, height });

impl Branch {
    pub(super) fn root(range: u32) -> Branch {
        Branch { first: range << (BITS * DEPTH), height: DEPTH }
    }

    fn width(self) -> u32 {
        1 << (BITS * self.height)
    }
}

/// The trees of one replica.
#[derive(Clone, Debug, Default)]
pub(super) struct Merkle {
    /// Hashes by leaf number and key.
    keys: BTreeMap<(u32, u32), u64>,
    branches: BTreeMap<Branch, u64>,
}

impl Merkle {
    pub(super) fn set(&mut self, ring: Ring, key: u32, hash: u64) {
        let (range, index) = ring.place(key);
        // Reversing the bits spreads consecutive keys evenly.
        let leaf = Branch::root(range).first | (index.reverse_bits() >> (32 - BITS * DEPTH));
        let change = hash.wrapping_sub(self.keys.insert((leaf, key), hash).unwrap_or(0));
        for height in 0..=DEPTH {
            let sum = self.branches.entry(Branch { first: leaf >> (BITS * height) << (BITS * height), height }).or_default();
            *sum = sum.wrapping_add(change);
        }
    }

    pub(super) fn hash(&self, branch: Branch) -> u64 {
        self.branches.get(&branch).copied().unwrap_or(0)
    }

    pub(super) fn keys(&self, branch: Branch) -> impl Iterator<Item = u32> + '_ {
        self.keys.range((branch.first, 0)..(branch.first + branch.width(), 0)).map(|((_, key), _)| *key)
    }

    /// The hashes one level down. `None` for a leaf or a single key, where descending cannot narrow the difference.
    pub(super) fn children(&self, branch: Branch) -> Option<impl Iterator<Item = (Branch, u64)> + '_> {
        let height = branch.height.checked_sub(1)?;
        self.keys(branch).nth(1)?;
        let children = (0..1u32 << BITS).map(move |at| Branch { first: branch.first + at * (branch.width() >> BITS), height });
        Some(children.map(|child| (child, self.hash(child))))
    }
}
