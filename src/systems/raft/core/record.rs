//! A server's disk records, and recovery from them (paper figure 2, "persistent state on all servers").

use super::entry::{Entries, Index, Term};
use super::log::Log;
use super::snapshot::Snapshot;
use netsplit_base::{NodeId, encode_fields};
use netsplit_node::{RecordSummary, Slot};
use std::sync::Arc;

/// Term and vote. One record, so that no crash can come between the two.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct HardState {
    /// The latest term the server has seen.
    pub term: Term,
    /// The candidate it voted for in that term.
    pub voted_for: Option<NodeId>,
}

encode_fields!(HardState { term, voted_for });

/// One record of a server's disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Record {
    /// Replaces the saved term and vote.
    HardState(HardState),
    /// The log ends before `from`, and these entries follow. One record, so that entries are never removed without those
    /// that replace them.
    Append {
        /// Index of the first new entry.
        from: Index,
        /// The new entries.
        entries: Entries,
    },
    /// A snapshot with the rest of the persistent state. It replaces all earlier records (thesis 5.1).
    Snapshot {
        /// The snapshot.
        snapshot: Arc<Snapshot>,
        /// The entries after it.
        entries: Entries,
        /// Term and vote.
        hard: HardState,
    },
}

encode_fields!(enum Record { 0 => HardState(hard), 1 => Append { from, entries }, 2 => Snapshot { snapshot, entries, hard } });

impl Record {
    /// The kinds, by number: the catalog has a sentence for each.
    pub const KINDS: &'static [&'static str] = &["vote", "term", "entries", "snapshot"];

    /// A summary of the record for display.
    pub fn summary(&self) -> RecordSummary {
        match self {
            Record::HardState(HardState { term, voted_for: Some(node) }) => {
                RecordSummary { kind: 0, node: *node, figure: *term as u32 }
            }
            Record::HardState(HardState { term, voted_for: None }) => RecordSummary::plain(1, *term as u32),
            Record::Append { from, entries } => RecordSummary::plain(2, (*from + entries.len() as u64 - 1) as u32),
            Record::Snapshot { snapshot, .. } => RecordSummary::plain(3, snapshot.header.index as u32),
        }
    }
}

/// The state recovered from a disk.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Recovered {
    /// Term and vote.
    pub hard: HardState,
    /// The log rebuilt from the snapshot and the append records.
    pub log: Log,
    /// Number of torn records that were skipped.
    pub torn: usize,
}

/// Why a server cannot trust its disk. The number is the slot, from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplayError {
    /// The record is damaged. It may hold a vote that was given or entries that were acknowledged, so it cannot be passed
    /// over (Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018).
    Corrupt(usize),
    /// The record does not follow from those before it: a gap in the log, or a term that goes back.
    Contradiction(usize),
}

/// Reads a disk from its first record to its last.
///
/// A torn record was never acknowledged: it is skipped. It can only have been the last one when the server next
/// started, so whatever follows it was written by a process that had skipped it as well.
pub fn replay(disk: &[Slot<Record>]) -> Result<Recovered, ReplayError> {
    let mut state = Recovered::default();
    for (at, slot) in disk.iter().enumerate() {
        match slot {
            Slot::Torn => state.torn += 1,
            Slot::Corrupt => return Err(ReplayError::Corrupt(at)),
            Slot::Intact(Record::HardState(hard)) if hard.term >= state.hard.term => state.hard = *hard,
            Slot::Intact(Record::Append { from, entries })
                if (state.log.first_index()..=state.log.last_index() + 1).contains(from) =>
            {
                state.log.truncate_from(*from);
                state.log.extend(entries);
            }
            Slot::Intact(Record::Snapshot { snapshot, entries, hard }) if hard.term >= state.hard.term => {
                state.hard = *hard;
                state.log.replace_with(snapshot.clone());
                state.log.extend(entries);
            }
            Slot::Intact(_) => return Err(ReplayError::Contradiction(at)),
        }
    }
    Ok(state)
}
