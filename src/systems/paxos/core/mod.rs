//! Paxos: agreement on one value, and Multi-Paxos, which agrees on a value for each slot of a log.
//!
//! Sources: Lamport, "Paxos Made Simple", 2001; Howard, Malkhi and Spiegelman, "Flexible Paxos", 2016; Chandra, Griesemer and
//! Redstone, "Paxos Made Live", 2007.
//!
//! Both modes have the same `acceptor` and the same messages; a single decree is slot 1. In the single mode a `proposer` runs
//! both phases for each request and tells the learners. In the multi mode each `server` has all three roles, and Raft's
//! `client` sends it requests. Each decision named in the papers is one function in `rules`.

pub(super) mod acceptor;
pub(super) mod client;
pub(super) mod config;
pub(super) mod decisions;
pub(super) mod message;
pub(super) mod node;
pub(super) mod notes;
pub(super) mod output;
pub(super) mod proposer;
pub(super) mod rules;
pub(super) mod server;
pub(super) mod value;

pub use config::{Config, Settings};
pub use message::{Message, Record};
pub use node::Node;
pub use rules::Rules;
