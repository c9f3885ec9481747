//! How locks are drawn.

pub(super) mod cluster;
pub mod leases;
