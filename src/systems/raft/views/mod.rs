//! Raft's own views.

pub(super) mod log;
pub(super) mod members;
pub(super) mod offer;
pub(super) mod snapshot;
