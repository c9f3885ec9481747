//! All entries that the servers have held while their logs were short, for the Log view. No verdict depends on them.

use crate::core::{Entry, Index, Server, Term};
use netsplit_base::NodeId;
use netsplit_replicated::quorum::NodeSet;
use std::sync::Arc;

/// The size of the largest cluster that is recorded.
pub(crate) const SERVERS_MAX: u16 = 9;
/// The length of the longest log that is recorded.
const INDEX_MAX: Index = 8;
/// The greatest number of distinct entries that are recorded.
const RECORDS_MAX: usize = 12;

/// One entry at one index.
#[derive(Clone, Debug)]
pub(crate) struct EntryRecord {
    pub(crate) index: Index,
    pub(crate) entry: Entry,
    /// The servers that have ever had the entry.
    pub(crate) holders: NodeSet,
    pub(crate) commit: Option<Commit>,
}

/// The first time that a server considered an entry committed.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Commit {
    pub(crate) server: NodeId,
    pub(crate) term: Term,
    pub(crate) in_partition: bool,
}

/// The entries in the order of their creation. `None` once a log has been long, or has had a snapshot or a configuration.
pub(crate) type EntryRecords = Option<Arc<Vec<EntryRecord>>>;

/// Follows a change of a running server.
pub(crate) fn follow(records: &mut EntryRecords, server: &Server, in_partition: bool) {
    let log = server.log();
    let is_plain = log.last_index() <= INDEX_MAX && log.snapshot().is_none() && server.membership_index() == 0;
    records.take_if(|records| !is_plain || records.len() > RECORDS_MAX);
    let Some(records) = records else { return };
    for (index, &entry) in (1..).zip(log.iter_from(1)) {
        let commit = (index <= server.commit_index()).then(|| Commit { server: server.id(), term: server.term(), in_partition });
        let place = records.iter().position(|record| (record.index, record.entry) == (index, entry)).unwrap_or_else(|| {
            Arc::make_mut(records).push(EntryRecord { index, entry, holders: NodeSet::new(), commit: None });
            records.len() - 1
        });
        // Checkpoints share the records, so only news may copy them.
        if !records[place].holders.contains(server.id()) || (commit.is_some() && records[place].commit.is_none()) {
            let record = &mut Arc::make_mut(records)[place];
            record.holders.insert(server.id());
            record.commit = record.commit.or(commit);
        }
    }
}
