//! The record of past load and latency, which the views show.
//!
//! The checker feeds it, so every checkpoint has it. No verdict and no fingerprint depends on it.

mod backlog;
pub mod latency;
pub(crate) mod load;
