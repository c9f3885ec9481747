//! The record of past blocks and decisions, which the views show.
//!
//! The checker feeds it, so every checkpoint has it. No verdict and no fingerprint depends on it.

pub mod blocks;
pub(crate) mod decision_log;
