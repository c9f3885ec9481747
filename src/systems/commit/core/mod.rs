//! Two-phase commit with presumed abort (Mohan, Lindsay and Obermarck 1986) and the cooperative termination protocol (Bernstein,
//! Hadzilacos and Goodman 1987, section 7.4).
//!
//! A transaction writes one key at every participant. Logs are never truncated, and no node reads a clock.

pub(crate) mod client;
pub(crate) mod config;
pub(crate) mod coordinator;
pub(crate) mod decisions;
pub(crate) mod message;
pub(crate) mod node;
pub(crate) mod notes;
pub(crate) mod participant;
#[allow(dead_code)] // `mutants!` declares more than this system needs.
pub(crate) mod rules;
mod waiting;

pub use config::Config;
pub use message::{Decision, Message, Record, Request};
pub use node::Node;
