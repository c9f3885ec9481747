//! The record of past traffic and outages, which the views show.
//!
//! The checker feeds it, so every checkpoint has it. No verdict and no fingerprint depends on it.

pub(crate) mod outages;
pub mod seconds;
