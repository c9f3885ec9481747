//! The log: a snapshot or nothing, then entries, each with a hash of everything up to it.

use super::entry::{Command, Entries, Entry, Index, Term};
use super::snapshot::Snapshot;
use netsplit_base::{Chunked, encode_fields};
use std::sync::Arc;
use xxhash_rust::xxh3::xxh3_64_with_seed;

/// The number of deleted entries that a log keeps for pictures.
const DELETED_MAX: usize = 16;

/// A server's log (paper 5.3). Cloning shares its chunks.
///
/// The *prefix hash* of an index is a chain over the entries up to it: two logs agree up to an index exactly if their hashes
/// there are equal (but for a chance of 2^-64), so a checker compares logs in constant time.
#[derive(Clone, Debug, Default)]
pub struct Log {
    slots: Chunked<Slot>,
    snapshot: Option<Arc<Snapshot>>,
    /// The last entry that the snapshot replaces; without one, the empty place before the first entry.
    start: Start,
    /// The number of entries before the first slot: those in the snapshot, or those that [`Log::forget_before`] has dropped.
    forgotten: Index,
    truncations: Truncations,
    first_changed: Option<Index>,
}

// Length and prefix hash identify the entries.
encode_fields!(Log {
    slots => (forgotten + slots.len() as Index, slots.last().map_or(start.prefix_hash, |slot| slot.prefix_hash)),
    snapshot,
    start => start.term;
    skip forgotten, truncations, first_changed
});

/// What checkers and pictures need to know about removed entries. The protocol reads none of it.
#[derive(Clone, Debug, Default)]
struct Truncations {
    count: u32,
    latest: Option<Arc<(Index, Vec<Entry>)>>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Start {
    index: Index,
    term: Term,
    prefix_hash: u64,
}

#[derive(Clone, Copy, Debug)]
struct Slot {
    entry: Entry,
    prefix_hash: u64,
}

impl Log {
    /// An empty log.
    pub fn new() -> Log {
        Log::default()
    }

    /// The snapshot that replaces the log's first entries, if there is one.
    pub fn snapshot(&self) -> Option<&Arc<Snapshot>> {
        self.snapshot.as_ref()
    }

    /// Index of the last entry that the snapshot replaces; 0 without a snapshot.
    pub fn snapshot_index(&self) -> Index {
        self.start.index
    }

    /// Index of the first entry that the log still has, or will have.
    pub fn first_index(&self) -> Index {
        self.forgotten + 1
    }

    /// Index of the last entry, which may be in the snapshot; 0 if there is none.
    pub fn last_index(&self) -> Index {
        self.forgotten + self.slots.len() as Index
    }

    /// Term of the last entry; 0 if there is none.
    pub fn last_term(&self) -> Term {
        self.slots.last().map_or(self.start.term, |slot| slot.entry.term)
    }

    /// The entry at `index`.
    #[inline]
    pub fn get(&self, index: Index) -> Option<&Entry> {
        self.slot(index).map(|slot| &slot.entry)
    }

    /// The term at `index`; 0 at index 0, `None` beyond the end or before the snapshot's last entry.
    #[inline]
    pub fn term(&self, index: Index) -> Option<Term> {
        match index {
            0 => Some(0),
            _ if index == self.start.index => Some(self.start.term),
            _ => self.slot(index).map(|slot| slot.entry.term),
        }
    }

    /// The term that a leader names for an AppendEntries' previous entry. Only a broken rule asks inside the snapshot.
    #[inline]
    pub(super) fn term_for_append(&self, index: Index) -> Term {
        self.term(index).unwrap_or(self.start.term)
    }

    /// The hash of all entries up to and including `index`; 0 at index 0, `None` beyond the end or before the snapshot's last entry.
    #[inline]
    pub fn prefix_hash(&self, index: Index) -> Option<u64> {
        match index {
            0 => Some(0),
            _ if index == self.start.index => Some(self.start.prefix_hash),
            _ => self.slot(index).map(|slot| slot.prefix_hash),
        }
    }

    /// The entries from `from` on, in order.
    pub fn iter_from(&self, from: Index) -> impl Iterator<Item = &Entry> + '_ {
        self.slots.iter_from(from.saturating_sub(self.forgotten + 1) as usize).map(|slot| &slot.entry)
    }

    /// At most `max` entries from `from` on, ready to be sent.
    pub fn entries(&self, from: Index, max: usize) -> Entries {
        if from > self.last_index() {
            return Entries::EMPTY;
        }
        self.iter_from(from).take(max).copied().collect()
    }

    /// The last index up to `index` whose term is at most `term`: where two logs may still agree when one has `term` at
    /// `index` and the other has not. Terms never decrease along a log, so this is a binary search. Inside the snapshot, where
    /// terms are unknown, the result is an upper bound.
    pub fn last_index_of_term_at_most(&self, index: Index, term: Term) -> Index {
        if index < self.start.index || term < self.start.term {
            return index.min(self.start.index.saturating_sub(1));
        }
        // Every server has the first entry that is left after forgetting.
        let (mut low, mut high) = (self.forgotten + Index::from(self.forgotten > self.start.index), index.min(self.last_index()));
        while low < high {
            let middle = low + (high - low).div_ceil(2);
            match self.term(middle).is_some_and(|found| found <= term) {
                true => low = middle,
                false => high = middle - 1,
            }
        }
        low
    }

    /// How often entries were removed since the process started.
    pub fn truncations(&self) -> u32 {
        self.truncations.count
    }

    /// The index from which entries were last removed, and the first few of them.
    pub(crate) fn last_deleted(&self) -> (Index, &[Entry]) {
        self.truncations.latest.as_deref().map_or((0, &[]), |(first, entries)| (*first, entries))
    }

    /// The lowest index that was added or removed while the latest input was handled; `None` if the log is as it was.
    pub fn first_changed(&self) -> Option<Index> {
        self.first_changed
    }

    /// Resets change tracking before the next input.
    pub(super) fn begin_event(&mut self) {
        self.first_changed = None;
    }

    /// Adds entries at the end.
    pub(super) fn extend(&mut self, entries: &[Entry]) {
        if !entries.is_empty() {
            self.changed_at(self.last_index() + 1);
        }
        let mut prefix_hash = self.slots.last().map_or(self.start.prefix_hash, |slot| slot.prefix_hash);
        self.slots.extend(entries.iter().map(|entry| {
            prefix_hash = chain(prefix_hash, entry);
            Slot { entry: *entry, prefix_hash }
        }));
    }

    /// Adds one entry at the end.
    #[cfg(test)]
    pub(super) fn push(&mut self, entry: Entry) {
        self.extend(&[entry]);
    }

    /// Replaces the entries up to the snapshot's last one, which the log must have, and keeps the later ones.
    pub(super) fn compact(&mut self, snapshot: Arc<Snapshot>) {
        let (index, prefix_hash) = (snapshot.header.index, snapshot.header.prefix_hash);
        let kept = self.slots.iter_from(index.saturating_sub(self.forgotten) as usize).copied().collect();
        self.start = Start { index, term: self.term(index).unwrap_or(snapshot.header.term), prefix_hash };
        (self.slots, self.forgotten, self.snapshot) = (kept, index, Some(snapshot));
    }

    /// Replaces the whole log with a snapshot.
    pub(super) fn replace_with(&mut self, snapshot: Arc<Snapshot>) {
        let header = &snapshot.header;
        self.start = Start { index: header.index, term: header.term, prefix_hash: header.prefix_hash };
        (self.slots, self.forgotten, self.snapshot) = (Chunked::new(), self.start.index, Some(snapshot));
        self.truncations.count = self.truncations.count.wrapping_add(1);
        self.changed_at(self.first_index());
    }

    /// Removes the entries from `from` on.
    pub(super) fn truncate_from(&mut self, from: Index) {
        if from > self.last_index() {
            return;
        }
        let deleted = (from..).map_while(|index| self.get(index)).take(DELETED_MAX).copied().collect();
        self.truncations.latest = Some(Arc::new((from, deleted)));
        self.slots.truncate(from.saturating_sub(self.forgotten + 1) as usize);
        self.truncations.count = self.truncations.count.wrapping_add(1);
        self.changed_at(from.max(1));
    }

    /// Frees the memory of most entries before `index`. The two entries up to `index` stay, so that a leader can still probe there.
    pub(super) fn forget_before(&mut self, index: Index) {
        self.forgotten += self.slots.remove_front(index.saturating_sub(self.forgotten + 2) as usize) as Index;
    }

    #[inline]
    fn slot(&self, index: Index) -> Option<&Slot> {
        self.slots.get(usize::try_from(index.checked_sub(self.forgotten + 1)?).ok()?)
    }

    fn changed_at(&mut self, index: Index) {
        self.first_changed = Some(self.first_changed.map_or(index, |first| first.min(index)));
    }
}

/// The next link of the chain of hashes: of the entry's 40 canonical bytes, seeded with the link before.
fn chain(before: u64, entry: &Entry) -> u64 {
    let (head, key, a, b) = match (entry.command, entry.command.asked()) {
        (Command::Configuration { voters, outgoing, learners, target }, _) => {
            (u64::MAX, voters.into(), outgoing.into(), u64::from(learners) << 32 | u64::from(target))
        }
        (_, None) => (0, 0, 0, 0),
        (_, Some((client, seq, op))) => {
            let [tag, key, a, b] = op.words();
            (tag << 48 | (client.0 as u64) << 32 | seq as u64, key, a, b)
        }
    };
    let mut bytes = [0; 40];
    for (at, word) in [entry.term, head, key, a, b].into_iter().enumerate() {
        bytes[at * 8..][..8].copy_from_slice(&word.to_le_bytes());
    }
    xxh3_64_with_seed(&bytes, before)
}

impl PartialEq for Log {
    fn eq(&self, other: &Log) -> bool {
        self.last_index() == other.last_index() && self.prefix_hash(self.last_index()) == other.prefix_hash(other.last_index())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_compacted_log_keeps_its_indexes_and_hashes() {
        let mut whole = Log::new();
        (0..200).for_each(|n| whole.push(Entry { term: 1 + n / 50, command: Command::Noop }));
        let mut short = whole.clone();
        short.forget_before(130);
        assert_eq!((short.get(128), short.term(129), short.last_index()), (None, Some(3), 200));
        for log in [&mut whole, &mut short] {
            log.truncate_from(190);
            log.push(Entry { term: 5, command: Command::Noop });
            assert_eq!((log.last_index_of_term_at_most(190, 3), log.entries(189, 9).len()), (150, 2));
        }
        assert_eq!(short, whole);
    }
}
