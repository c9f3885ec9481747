//! The record of past roles, entries and changes of members, which the views show.
//!
//! The checker feeds it, so every checkpoint has it. No verdict and no fingerprint depends on it.

pub(crate) mod changes;
pub(crate) mod decisions;
pub(crate) mod entries;
pub(crate) mod roles;
