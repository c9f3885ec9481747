//! Raft's own views.

pub(super) mod lanes;
pub(super) mod log;
pub(super) mod offer;
pub(super) mod snapshot;
