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
//! Each of these modules has an example that runs without the simulator:
//!
//! | Core | Example |
//! |---|---|
//! | [Raft](systems::raft::core#example) | A server times out and asks for votes |
//! | [Locks](systems::lock::core#example) | A lock server grants a key once |
//! | [Clocks](systems::clock::core#example) | Vector clocks order two events |
//! | [DNS routing](systems::router::core#example) | A policy passes over an unhealthy region |
//!
//! # Go further
//!
//! A [`Session`](timeline::Session) rewinds and forks a run, [`scenario`] reads scenario files, and [`judge`] checks histories. To
//! add a system, implement the traits of [`node`] and [`contract`]. ARCHITECTURE.md has the map and the invariants.

// The unit tests are native: they need `proptest` and `ts_rs`, and the wasm runner does not run `#[test]`.
#![cfg(not(all(test, target_arch = "wasm32")))]

#[cfg(doctest)]
#[doc = include_str!("../docs/development/adding-a-system.md")]
mod adding_a_system {}

#[macro_use]
mod released;

pub mod base;
pub mod contract;
pub mod drawing;
mod format;
pub mod import;
pub mod judge;
pub mod lab;
pub mod node;
pub mod pattern;
pub mod scenario;
pub mod search;
pub mod share;
pub mod sim;
pub mod systems;
pub mod testing;
pub mod timeline;
mod toolkit;
#[doc(hidden)]
pub mod view;
pub mod web;
pub mod words;

#[doc(inline)]
pub use {
    base::{LocalTime, NodeId},
    node::{Core, Effect, Effects, Input},
    testing::{Cluster, Options, Reply, Request, Service, Time, simulate},
};

/// `web` compiles only to wasm, but its TypeScript declarations are generated natively.
#[cfg(test)]
#[path = "web/tests.rs"]
mod web_tests;

/// How much a slow unit test tries: a sample, unless `NETSPLIT_ALL_CASES` is set.
#[cfg(test)]
fn sample_or_all<T>(sample: T, all: T) -> T {
    if std::env::var_os("NETSPLIT_ALL_CASES").is_some() { all } else { sample }
}

released_names!(root);
