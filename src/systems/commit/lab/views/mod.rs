//! The system's own views.

pub(super) mod cluster;
pub(crate) mod votes;
