//! The record of past leases, grants and writes, which the views show.
//!
//! The checker feeds it, so every checkpoint has it. No verdict and no fingerprint depends on it.

pub(crate) mod history;
pub mod leases;
