//! Log Matching: "if two logs contain an entry with the same index and term, then the logs are identical in all entries up
//! through the given index" (paper figure 3, 5.3).
//!
//! For all servers a, b and indexes i: `a.log.term(i) == b.log.term(i) => a.log.prefix_hash(i) == b.log.prefix_hash(i)`. The
//! check is stronger than that and covers past logs too: an index and a term identify one entry forever, since a term has one
//! leader, which appends once at each index. A server restarted with an empty disk may vote, and lead, twice in one term; the
//! resulting violation is real, but outside Raft's guarantees.
//!
//! A snapshot stands for its last entry, with the term and the prefix hash that it claims.
//!
//! Cost: for each entry that is appended (or read from disk, at a start), a look into a table of the hashes first seen.

use super::notes;
use super::server_change::{CheckedLog, ServerChange};
use crate::core::{Index, Term};
use netsplit_base::{Chunked, Encoder, EventId, NodeId, Note};
use netsplit_contract::violation::FirstViolation;

/// The checker of Log Matching.
#[derive(Clone, Debug, Default)]
pub struct LogMatching {
    /// By index, from 1 on: the first entry seen there.
    first: Chunked<Seen, 256>,
    /// Entries of other terms at an index that has one already.
    others: Chunked<Seen>,
    pub violation: FirstViolation,
}

/// The first occurrence of an entry.
#[derive(Clone, Copy, Debug)]
struct Seen {
    term: Term,
    hash: u64,
    event: EventId,
    node: NodeId,
    /// The next entry of the same index: 1 + its place among the others; 0 if there is none.
    next: u32,
}

impl LogMatching {
    pub fn step(&mut self, change: &ServerChange<'_, impl CheckedLog>) {
        if change.has_new_snapshot()
            && let Some((index, term, hash)) = change.log.snapshot_end()
        {
            self.check(change, index, term, hash);
        }
        let Some(first) = change.first_changed() else { return };
        let first = first.max(change.log.first_index());
        for (index, term) in (first..).zip(change.log.terms_from(first)) {
            self.check(change, index, term, change.log.prefix_hash(index).unwrap_or(0));
        }
    }

    /// Compares an entry with the first one of its index and term.
    #[inline]
    fn check(&mut self, change: &ServerChange<'_, impl CheckedLog>, index: Index, term: Term, hash: u64) {
        if !self.violation.has_happened()
            && let Some(known) = self.look_up(index, Seen { term, hash, event: change.id(), node: change.node, next: 0 })
            && known.hash != hash
        {
            let args = [change.event.at_us, known.node.0 as u64, change.node.0 as u64, index, term];
            let note = Note::new(&notes::LOG_MATCHING_VIOLATED, args);
            self.violation.at(change.event, note, &[known.event], &[known.node, change.node], &[index]);
        }
    }

    /// Encodes the entries seen at each index. The order in which they appeared cannot affect the verdict.
    pub fn encode_state(&self, to: &mut Encoder) {
        self.violation.encode_with(to, |to| {
            to.len(self.first.len());
            for first in self.first.iter() {
                to.unordered(self.chain(first), |to, seen| to.put(&(seen.term, seen.hash)));
            }
        });
    }

    /// All entries seen at the index of this one, which was the first.
    fn chain<'a>(&'a self, first: &'a Seen) -> impl Iterator<Item = &'a Seen> {
        std::iter::successors(Some(first), |seen| self.others.get((seen.next as usize).checked_sub(1)?))
    }

    /// Returns the first occurrence of this index and term, or records this one as the first.
    fn look_up(&mut self, index: Index, seen: Seen) -> Option<Seen> {
        let place = index as usize - 1;
        let Some(mut known) = self.first.get(place).copied() else {
            // A traitor's snapshot can skip entries that no honest server has had. No entry has term 0.
            (self.first.len()..place).for_each(|_| self.first.push(Seen { term: 0, hash: 0, ..seen }));
            self.first.push(seen);
            return None;
        };
        let mut last = None;
        loop {
            if known.term == seen.term {
                return Some(known);
            }
            let Some(next) = (known.next as usize).checked_sub(1) else { break };
            (known, last) = (self.others[next], Some(next));
        }
        self.others.push(seen);
        let next = self.others.len() as u32;
        let slot = match last {
            Some(last) => self.others.get_mut(last),
            None => self.first.get_mut(place),
        };
        slot?.next = next;
        None
    }
}
