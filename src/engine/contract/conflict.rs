//! Two conflicting copies of a key and how a replica resolved them.

use netsplit_base::NodeId;

/// A resolved conflict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conflict {
    pub key: u32,
    /// In the order of their writes.
    pub copies: [ConflictingCopy; 2],
    pub resolution: Resolution,
}

/// A copy before the merge, with the latest write that the other copy lacked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConflictingCopy {
    pub value: String,
    /// The node that gave the write its version.
    pub writer: NodeId,
    /// True time of the write, microseconds.
    pub written_us: u64,
    /// The writer's clock reading in microseconds, and the count of a hybrid clock.
    pub timestamp: (i64, u32),
}

/// The outcome of the merge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Resolution {
    /// The copy with this index replaced the other.
    LastWriter(usize),
    Siblings,
    /// A CRDT made this value of both.
    Merged(String),
}
