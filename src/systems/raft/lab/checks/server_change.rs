//! The checkers' input: the state of one server before and after an event.

use crate::core::{Index, Log, Server, Term};
use netsplit_base::{Encode, EventId, NodeId};
use netsplit_replicated::kv::Store;
use netsplit_sim::trace::Event;

/// A log as the checkers read it. The methods mean the same as those of [`Log`].
pub trait CheckedLog: Clone + Encode {
    fn last_index(&self) -> Index;

    fn prefix_hash(&self, index: Index) -> Option<u64>;

    fn terms_from(&self, first: Index) -> impl Iterator<Item = Term>;

    fn first_changed(&self) -> Option<Index>;

    fn first_index(&self) -> Index {
        1
    }

    fn snapshot_index(&self) -> Index {
        0
    }

    /// The index, term and prefix hash that the snapshot claims for its last entry.
    fn snapshot_end(&self) -> Option<(Index, Term, u64)> {
        None
    }
}

impl CheckedLog for Log {
    #[inline]
    fn last_index(&self) -> Index {
        Log::last_index(self)
    }

    #[inline]
    fn prefix_hash(&self, index: Index) -> Option<u64> {
        Log::prefix_hash(self, index)
    }

    fn terms_from(&self, first: Index) -> impl Iterator<Item = Term> {
        self.iter_from(first).map(|entry| entry.term)
    }

    fn first_changed(&self) -> Option<Index> {
        Log::first_changed(self)
    }

    fn first_index(&self) -> Index {
        Log::first_index(self)
    }

    fn snapshot_index(&self) -> Index {
        Log::snapshot_index(self)
    }

    fn snapshot_end(&self) -> Option<(Index, Term, u64)> {
        self.snapshot().map(|snapshot| (snapshot.header.index, snapshot.header.term, snapshot.header.prefix_hash))
    }
}

/// The part of a server's state that the checkers keep from one event to the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Digest {
    pub term: Term,
    pub voted_for: Option<NodeId>,
    pub leads: bool,
    pub commit_index: Index,
    pub last_applied: Index,
    pub last_index: Index,
    /// Index of the last entry in the snapshot; 0 without one.
    pub snapshot_index: Index,
    /// The number of log truncations since the last start. With the last index, it shows whether the log has changed.
    pub truncations: u32,
    /// Prefix hash of the last entry.
    pub last_hash: u64,
}

impl Digest {
    pub(super) fn of(server: &Server) -> Digest {
        let log = server.log();
        Digest {
            term: server.term(),
            voted_for: server.voted_for(),
            leads: server.is_leader(),
            commit_index: server.commit_index(),
            last_applied: server.last_applied(),
            last_index: log.last_index(),
            snapshot_index: log.snapshot_index(),
            truncations: log.truncations(),
            last_hash: log.prefix_hash(log.last_index()).unwrap_or(0),
        }
    }

    /// Whether the server is unchanged. Skips the hash, which cannot change on its own.
    #[inline]
    pub(super) fn is_of(&self, server: &Server) -> bool {
        let log = server.log();
        self.last_index == log.last_index()
            && self.commit_index == server.commit_index()
            && self.last_applied == server.last_applied()
            && self.snapshot_index == log.snapshot_index()
            && self.term == server.term()
            && self.leads == server.is_leader()
            && self.voted_for == server.voted_for()
            && self.truncations == log.truncations()
    }
}

/// A running server that an event has changed.
pub struct ServerChange<'a, L = Log> {
    pub event: &'a Event,
    pub node: NodeId,
    /// The state before the event; `None` if the server starts in this event.
    pub before: Option<Digest>,
    pub after: Digest,
    pub log: &'a L,
    pub store: Option<&'a Store>,
}

impl<L: CheckedLog> ServerChange<'_, L> {
    /// Whether the server becomes the leader of a term in this event.
    pub(super) fn is_elected(&self) -> bool {
        self.after.leads && !self.before.is_some_and(|before| before.leads && before.term == self.after.term)
    }

    /// The lowest index at which this event changed the server's log, if any.
    pub(super) fn first_changed(&self) -> Option<Index> {
        let same = |before: Digest| (before.last_index, before.truncations) == (self.after.last_index, self.after.truncations);
        match self.before {
            Some(before) if same(before) => None,
            Some(_) => self.log.first_changed(),
            None => Some(1),
        }
    }

    /// Whether the server takes, installs or loads a snapshot in this event.
    pub(super) fn has_new_snapshot(&self) -> bool {
        self.after.snapshot_index != self.before.map_or(0, |before| before.snapshot_index)
    }

    pub(super) fn id(&self) -> EventId {
        self.event.id
    }
}

/// Whether two prefix hashes are known and differ. An entry inside a snapshot has no hash to compare.
pub(super) fn differ(one: Option<u64>, other: Option<u64>) -> bool {
    one.zip(other).is_some_and(|(one, other)| one != other)
}

/// A prefix hash from a checker's table, where 0 stands for an entry that no honest server has shown.
pub(super) fn recorded(hash: u64) -> Option<u64> {
    (hash != 0).then_some(hash)
}

/// The first index at which two logs differ, given that they differ at `last`. `agree` compares prefix hashes, so a binary
/// search works.
pub fn first_difference(last: Index, agree: impl Fn(Index) -> bool) -> Index {
    let (mut low, mut high) = (0, last);
    while high - low > 1 {
        let middle = low + (high - low) / 2;
        match agree(middle) {
            true => low = middle,
            false => high = middle,
        }
    }
    high
}
