//! The lock table as a replicated state machine: its commands, and what they do.

pub mod command;
pub mod table;
