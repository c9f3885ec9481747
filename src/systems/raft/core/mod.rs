//! Raft: a replicated log, and a key-value store on top of it.
//!
//! Sources: *paper* is Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)", 2014;
//! *thesis* is Ongaro, "Consensus: Bridging Theory and Practice", 2014.
//!
//! What is here, and where it comes from:
//! - leader election (paper 5.2, 5.4.1) in [`election`], with PreVote (thesis 9.6) and CheckQuorum (thesis 6.2, and 4.2.3 for
//!   the followers' half of it), each with its own switch in [`Config`];
//! - log replication (paper 5.3) in [`replication`], with backtracking by terms instead of one index a round trip, and a
//!   window of entries in flight (thesis 10.2.2) in [`progress`];
//! - commitment (paper 5.4.2) and the state machine in [`apply`], with client sessions (thesis 6.3) in [`sessions`];
//! - leadership transfer (thesis 3.10) in `transfer`;
//! - membership changes (thesis 4): the configurations and their steps in `membership`, their majorities in `quorum`, and the
//!   leader's part in `reconfiguration`. An operator's requests are in `admin`;
//! - log compaction (thesis 5.1) in `compaction`, and the data in `snapshot`;
//! - reads by ReadIndex and by lease (thesis 6.4) in `reads`;
//! - what is stored on disk (paper figure 2, "persistent state") in [`record`]. The disk is asynchronous: a message that
//!   promises something names the write it waits for, a candidate counts its own vote and a leader its own entries only when
//!   they are on disk;
//! - the client that finds the leader and repeats its request (paper 8, thesis 6.2) in [`client`].
//!
//! Each decision named in the papers is one function in [`rules`], and each broken version of it is a [`rules::Mutant`].

mod admin;
pub mod apply;
pub mod client;
mod compaction;
pub mod config;
mod configurations;
pub(crate) mod decisions;
pub mod election;
pub mod entry;
pub mod log;
mod membership;
pub mod message;
pub mod node;
pub mod notes;
pub mod persistence;
pub mod progress;
mod quorum;
mod reads;
mod reconfiguration;
pub mod record;
pub mod replication;
pub mod role;
pub mod rules;
pub mod server;
pub mod sessions;
mod snapshot;
mod transfer;

#[cfg(test)]
mod testing;
#[cfg(test)]
mod tests;

pub use admin::{Admin, Objection};
pub use client::{Client, Outstanding};
pub use config::{Config, ConfigError, Reads};
pub use entry::{Command, Entries, Entry, Index, Term};
pub use log::Log;
pub use membership::MAX_CHANGING_SERVERS;
pub use membership::{Change, Membership};
pub use message::Message;
pub use node::{Node, Request, Timer};
pub use progress::{Progress, ProgressState};
pub use record::{HardState, Record};
pub use role::{Leader, Role, Votes};
pub use rules::{MUTANTS, Mutant, Rules};
pub use server::Server;
pub use sessions::{Session, Sessions};
pub(crate) use snapshot::Item;
pub use snapshot::{Chunk, Snapshot};
