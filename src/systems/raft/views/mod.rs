//! The views of single features of Raft.

pub(super) mod members;
pub(super) mod offer;
pub(super) mod snapshot;
