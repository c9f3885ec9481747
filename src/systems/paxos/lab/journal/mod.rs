//! The record of past ballots, holes and node states, which the views show.
//!
//! The checker feeds it, so every checkpoint has it. No verdict and no fingerprint depends on it.

pub(crate) mod ballots;
pub(crate) mod holes;
pub(crate) mod states;
