//! How calls are drawn.

pub(super) mod cluster;
pub mod plot;
pub mod requests;
