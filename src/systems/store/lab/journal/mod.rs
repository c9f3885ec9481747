//! The record of past copies, quorums, conflicts and reads, which the views show.
//!
//! The checker feeds it, so every checkpoint has it. No verdict and no fingerprint depends on it.

pub(crate) mod conflict;
pub(crate) mod copies;
pub(crate) mod losses;
pub(crate) mod quorums;
pub mod reads;
mod stale;
