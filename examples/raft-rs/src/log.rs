//! The log in memory, as `raft` reads it. The crate's own `MemStorage` cannot keep the data of a snapshot.

use super::wire::Snapshot;
use raft::eraftpb::{self, ConfState, Entry, HardState};
use raft::{Error, GetEntriesContext, RaftState, Result, Storage, StorageError};

#[derive(Default)]
pub struct Log {
    pub hard_state: HardState,
    /// The first one is empty, and has the index 0.
    pub snapshot: Snapshot,
    /// The entries after the snapshot.
    pub entries: Vec<Entry>,
}

impl Log {
    /// The place of an index in `entries`.
    pub fn place(&self, index: u64) -> Result<usize> {
        let place = index.checked_sub(self.snapshot.index + 1).ok_or(Error::Store(StorageError::Compacted))?;
        Ok(place as usize)
    }
}

impl Storage for Log {
    fn initial_state(&self) -> Result<RaftState> {
        Ok(RaftState::new(self.hard_state.clone(), ConfState::from((self.snapshot.voters.clone(), []))))
    }

    fn entries(&self, low: u64, high: u64, max_size: impl Into<Option<u64>>, _: GetEntriesContext) -> Result<Vec<Entry>> {
        let mut entries = self.entries[self.place(low)?..self.place(high)?].to_vec();
        raft::util::limit_size(&mut entries, max_size.into());
        Ok(entries)
    }

    fn term(&self, index: u64) -> Result<u64> {
        if index == self.snapshot.index {
            return Ok(self.snapshot.term);
        }
        let entry = self.entries.get(self.place(index)?).ok_or(Error::Store(StorageError::Unavailable))?;
        Ok(entry.term)
    }

    fn first_index(&self) -> Result<u64> {
        Ok(self.snapshot.index + 1)
    }

    fn last_index(&self) -> Result<u64> {
        Ok(self.snapshot.index + self.entries.len() as u64)
    }

    fn snapshot(&self, _: u64, _: u64) -> Result<eraftpb::Snapshot> {
        Ok(self.snapshot.to_raft())
    }
}
