//! Leader Completeness: "if a log entry is committed in a given term, then that entry will be present in the logs of the
//! leaders for all higher-numbered terms" (paper figure 3, 5.4).
//!
//! If a server considers entry e at index i committed in term t, every leader of a term u > t must have `leader.log[i] == e`
//! when elected; Leader Append-Only keeps it there afterward. An entry counts as committed in the term of the first server to
//! claim so, rightly or not, because clients rely on that claim.
//!
//! The check runs in both directions. A new leader is compared with all entries committed in earlier terms. A newly committed
//! entry is compared with the logs that leaders of later terms had when elected. Only the last `REMEMBERED` elections are
//! kept; if the check needs an older one, the verdict becomes unknown.
//!
//! A log has the entries in its snapshot if the snapshot's prefix hash is the one that was committed there. A snapshot with
//! another hash already violates State Machine Safety; only its last entry is compared.
//!
//! A server that is asked to delete a committed entry halts instead. This counts as a violation, because the next leader might
//! lack the entry.
//!
//! Cost: for each entry that is committed for the first time, one entry of a table; for each election and each late
//! commitment, a comparison of prefix hashes for each leader concerned.

use super::notes;
use super::server_change::{CheckedLog, ServerChange, differ, first_difference, recorded};
use crate::core::{Index, Log, Term};
use netsplit_base::{Chunked, Encode, Encoder, EventId, NodeId, Note, encode_fields};
use netsplit_contract::violation::FirstViolation;
use netsplit_sim::trace::Event;
use std::sync::Arc;

/// How many elections are remembered with their logs.
const REMEMBERED: usize = 64;

/// The checker of Leader Completeness.
#[derive(Clone, Debug, Default)]
pub struct LeaderCompleteness<L = Log> {
    /// The first commit of each entry, starting at index 1.
    committed: Chunked<Committed, 256>,
    elections: Arc<Vec<Election<L>>>,
    /// The highest term with a leader.
    highest_term: Term,
    /// The highest term of an election that is forgotten.
    forgotten_term: Term,
    /// Set when a commit could not be checked because the relevant election is no longer remembered.
    pub lost: bool,
    pub violation: FirstViolation,
}

#[derive(Clone, Copy, Debug)]
struct Committed {
    hash: u64,
    /// The term in which the entry was committed.
    term: Term,
    event: EventId,
    node: NodeId,
}

encode_fields!(Committed { hash, term; skip event, node });

/// An election, and the log with which it was won.
#[derive(Clone, Debug)]
struct Election<L> {
    term: Term,
    node: NodeId,
    event: EventId,
    log: L,
}

impl<L: Encode> Encode for Election<L> {
    fn encode(&self, to: &mut Encoder) {
        let Election { term, node, log, event: _ } = self;
        to.put(&(term, node, log));
    }
}

impl<L: CheckedLog> LeaderCompleteness<L> {
    pub fn step(&mut self, change: &ServerChange<'_, L>) {
        if self.violation.has_happened() {
            return;
        }
        if change.is_elected() {
            self.check_leader(change);
            self.remember(change);
        }
        if change.after.commit_index > change.before.map_or(0, |before| before.commit_index) {
            self.check_commitment(change);
        }
    }

    /// Whether a log has everything that was committed.
    pub(super) fn is_in(&self, log: &L) -> bool {
        let last = self.committed.len() as Index;
        self.has(log, last, self.committed_hash(last))
    }

    /// Records that a server halted after being asked to delete committed entries from `from` onward.
    pub(super) fn removal(&mut self, event: &Event, node: NodeId, leader: u64, from: Index, commit_index: Index) {
        let args = [event.at_us, node.0 as u64, leader, from, commit_index];
        let note = Note::new(&notes::LEADER_COMPLETENESS_VIOLATED_BY_REMOVAL, args);
        let earlier: Vec<EventId> = self.committed(from).map(|committed| committed.event).into_iter().collect();
        self.violation.at(event, note, &earlier, &[node, NodeId(leader as u16)], &[from]);
    }

    /// Encodes the commits with their terms and the elections with their logs. The order of elections matters only when one is
    /// about to be evicted.
    pub fn encode_state(&self, to: &mut Encoder) {
        let Self { committed, elections, highest_term, forgotten_term, lost, violation } = self;
        violation.encode_with(to, |to| {
            to.put(committed);
            to.len(elections.len());
            match elections.len() {
                REMEMBERED => to.put(elections),
                _ => to.unordered(elections.iter(), |to, election| to.put(election)),
            }
            to.u64(*highest_term);
            if *forgotten_term > 0 {
                to.u64(*forgotten_term);
                to.bool(*lost);
            }
        });
    }

    /// A new leader has everything that was committed in earlier terms.
    fn check_leader(&mut self, change: &ServerChange<'_, L>) {
        let term = change.after.term;
        let earlier = |index: &Index| self.committed(*index).is_some_and(|committed| committed.term < term);
        let Some(last) = (1..=self.committed.len() as Index).rev().find(earlier) else { return };
        let agree = |index: Index| self.has(change.log, index, self.committed_hash(index));
        if agree(last) {
            return;
        }
        let first = first_difference(last, agree);
        let Some(index) = (first..=last).find(earlier) else { return };
        let committed = self.committed[index as usize - 1];
        let args = [change.event.at_us, change.node.0 as u64, term, index, committed.term];
        let note = Note::new(&notes::LEADER_COMPLETENESS_VIOLATED, args);
        self.violation.at(change.event, note, &[committed.event], &[committed.node, change.node], &[index]);
    }

    fn remember(&mut self, change: &ServerChange<'_, L>) {
        let elections = Arc::make_mut(&mut self.elections);
        if elections.len() == REMEMBERED {
            self.forgotten_term = self.forgotten_term.max(elections.remove(0).term);
        }
        let (term, log) = (change.after.term, change.log.clone());
        elections.push(Election { term, node: change.node, event: change.id(), log });
        self.highest_term = self.highest_term.max(term);
    }

    /// Checks that leaders of later terms had the newly committed entries when they were elected.
    fn check_commitment(&mut self, change: &ServerChange<'_, L>) {
        let (term, commit_index) = (change.after.term, change.after.commit_index.min(change.after.last_index));
        if term < self.highest_term {
            // Earlier commits from this term or before were already checked against leaders of later terms.
            let known = self.committed(commit_index).filter(|known| known.term <= term);
            let is_known = known.is_some_and(|known| self.hash_in(change.log, commit_index) == Some(known.hash));
            self.lost |= term < self.forgotten_term && !is_known;
            let agree = |log: &L, index| self.has(log, index, self.hash_in(change.log, index));
            let lacks = |election: &&Election<L>| election.term > term && !agree(&election.log, commit_index);
            if let Some(leader) = self.elections.iter().find(lacks) {
                let index = first_difference(commit_index, |index| agree(&leader.log, index));
                let args = [change.event.at_us, leader.node.0 as u64, leader.term, index, term];
                let note = Note::new(&notes::LEADER_COMPLETENESS_VIOLATED, args);
                return self.violation.at(change.event, note, &[leader.event], &[change.node, leader.node], &[index]);
            }
        }
        for index in self.committed.len() as Index + 1..=commit_index {
            let hash = change.log.prefix_hash(index).unwrap_or(0);
            self.committed.push(Committed { hash, term, event: change.id(), node: change.node });
        }
    }

    /// Whether a log reaches an index, and has this prefix hash there as far as both are known.
    fn has(&self, log: &L, index: Index, hash: Option<u64>) -> bool {
        index <= log.last_index() && !differ(self.hash_in(log, index), hash)
    }

    /// A log's prefix hash. Inside a snapshot of committed entries, it comes from the table of commits.
    fn hash_in(&self, log: &L, index: Index) -> Option<u64> {
        let end = log.snapshot_index();
        let is_covered = || index < end && self.committed_hash(end) == log.prefix_hash(end);
        log.prefix_hash(index).or_else(|| self.committed_hash(index).filter(|_| is_covered()))
    }

    fn committed_hash(&self, index: Index) -> Option<u64> {
        recorded(self.committed(index)?.hash)
    }

    fn committed(&self, index: Index) -> Option<&Committed> {
        self.committed.get(index.checked_sub(1)? as usize)
    }
}
