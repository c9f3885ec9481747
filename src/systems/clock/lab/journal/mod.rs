//! The record of past commands, events and clock readings, which the views show.
//!
//! The checker feeds it, so every checkpoint has it. No verdict and no fingerprint depends on it.

pub(crate) mod commands;
pub(crate) mod event_log;
pub(crate) mod names;
pub(crate) mod readings;
