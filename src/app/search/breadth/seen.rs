//! The set of fingerprints that a search has seen.

const SHARD_BITS: u32 = 8;

/// A set of 64-bit values. It is split into shards that grow at different times, so no insertion moves the whole set.
#[derive(Debug)]
pub(super) struct Seen {
    shards: Vec<Shard>,
    /// Zero marks an empty slot, so no shard can hold it.
    has_zero: bool,
}

/// A hash table with linear probing, at most three quarters full.
#[derive(Debug)]
struct Shard {
    slots: Vec<u64>,
    len: usize,
}

impl Seen {
    pub(super) fn new() -> Seen {
        let shards = (0..1 << SHARD_BITS).map(|index| Shard { slots: vec![0; 32 + index % 32], len: 0 }).collect();
        Seen { shards, has_zero: false }
    }

    /// Adds a fingerprint, and returns whether it is new.
    pub(super) fn insert(&mut self, fingerprint: u64) -> bool {
        match scramble(fingerprint) {
            0 => !std::mem::replace(&mut self.has_zero, true),
            key => self.shards[shard_index(key)].insert(key),
        }
    }

    /// Loads the slots of these fingerprints into the CPU's cache. Cache misses overlap here, but hardly in `insert`.
    pub(super) fn prefetch(&self, fingerprints: impl Iterator<Item = u64>) {
        let first_slot = |key| {
            let shard = &self.shards[shard_index(key)];
            shard.slots[shard.home(key)]
        };
        std::hint::black_box(fingerprints.map(scramble).map(first_slot).fold(0, |all, slot| all ^ slot));
    }

    pub(super) fn memory_bytes(&self) -> u64 {
        self.shards.iter().map(|shard| (size_of::<Shard>() + size_of_val(&shard.slots[..])) as u64).sum()
    }
}

impl Shard {
    fn insert(&mut self, key: u64) -> bool {
        let index = self.find(key);
        if self.slots[index] == key {
            return false;
        }
        self.slots[index] = key;
        self.len += 1;
        if self.len * 4 > self.slots.len() * 3 {
            self.grow();
        }
        true
    }

    /// The slot that holds `key`, or else the empty slot where it belongs.
    fn find(&self, key: u64) -> usize {
        let mut index = self.home(key);
        while self.slots[index] != key && self.slots[index] != 0 {
            index = if index + 1 == self.slots.len() { 0 } else { index + 1 };
        }
        index
    }

    /// The first slot to try: the 32 bits below the shard's bits, scaled to the table.
    fn home(&self, key: u64) -> usize {
        (((key << SHARD_BITS >> 32) * self.slots.len() as u64) >> 32) as usize
    }

    #[cold]
    fn grow(&mut self) {
        let larger = vec![0; self.slots.len() * 2];
        for key in std::mem::replace(&mut self.slots, larger).into_iter().filter(|&key| key != 0) {
            let index = self.find(key);
            self.slots[index] = key;
        }
    }
}

fn shard_index(key: u64) -> usize {
    (key >> (64 - SHARD_BITS)) as usize
}

/// A one-to-one mapping that spreads the top bits, because a fingerprint may be a packed state instead of a hash.
pub(super) fn scramble(fingerprint: u64) -> u64 {
    const ODD: u64 = 0x9e37_79b9_7f4a_7c15;
    let product = fingerprint.wrapping_mul(ODD);
    (product ^ (product >> 32)).wrapping_mul(ODD)
}
