//! The record of past region states, copies and write latencies, which the views show.
//!
//! The checker feeds it, so every checkpoint has it. No verdict and no fingerprint depends on it.

pub(crate) mod changes;
pub(crate) mod latency;
