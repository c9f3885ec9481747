//! Netsplit is a distributed-systems laboratory. Real protocol cores run as simulated nodes in a deterministic world, natively and
//! in wasm. The scenario, the seed and your actions determine every event.
//!
//! # Test a cluster
//!
//! Start with [`simulate`]. It opens a scenario with your [`Options`], and hands your test a [`Cluster`] for each seed.
//!
//! ```
//! use netsplit::{Options, simulate};
//!
//! simulate("raft/play", Options::new().seeds(10), |cluster| {
//!     cluster.ask("put z 7");
//!     cluster.crash(cluster.one("leader"));
//!     assert_eq!(cluster.ask("get z").response, "7");
//! });
//! ```
//!
//! The system's safety properties are checked after every event. A failure prints its seed, and a link that opens its moment in
//! the lab. The other playgrounds are `SYSTEM/play` for `lock`, `clock`, `router`, `paxos`, `commit`, `pbft`, `hotstuff`, `store`,
//! `region`, `rpc` and `bus`.
//!
//! # Use a core alone
//!
//! A [`Core`] is a state machine without a clock, randomness or I/O. It takes an [`Input`] and appends each [`Effect`] to a list.
//! Each system's front page has an example that runs without the simulator. Start with one of these:
//!
//! | Core | Example |
//! |---|---|
//! | [Raft](systems::raft) | A server times out and asks for votes |
//! | [Locks](systems::lock) | A lock server grants a key once |
//! | [Clocks](systems::clock) | Vector clocks order two events |
//! | [DNS routing](systems::router) | A policy passes over an unhealthy region |
//!
//! # Go further
//!
//! A [`Session`](timeline::Session) rewinds and forks a run, [`scenario`] reads scenario files, and [`judge`] checks histories. To
//! add a system, implement the traits of [`node`] and [`contract`]. ARCHITECTURE.md has the map and the invariants.

#[cfg(doctest)]
#[doc = include_str!("../docs/development/adding-a-system.md")]
mod adding_a_system {}

mod released;

/// The systems of the lab, and the parts that they share. Each system is also a crate of its own, such as `netsplit-raft`.
pub mod systems {
    pub use netsplit_registry::*;
    pub use netsplit_toolkit::*;
}

#[cfg(target_arch = "wasm32")]
#[doc(inline)]
pub use netsplit_web as web;
pub use released::*;
#[doc(inline)]
pub use {
    netsplit_base as base, netsplit_contract as contract, netsplit_import as import, netsplit_judge as judge,
    netsplit_lab as lab, netsplit_node as node, netsplit_pattern as pattern, netsplit_search as search, netsplit_share as share,
    netsplit_sim as sim, netsplit_testing as testing,
};

#[doc(inline)]
pub use {
    base::{LocalTime, NodeId, encode_fields, note_kinds},
    contract::{properties, property_table},
    node::{Core, Effect, Effects, Input, messages, mutants::mutants, timers},
    testing::{Cluster, Options, Reply, Request, Service, Time, simulate},
};
