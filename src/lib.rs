//! Netsplit: a distributed-systems laboratory.
//!
//! Real protocol cores run as simulated nodes in a deterministic world that can be stopped, rewound, forked and broken. The
//! same state machines run natively, in the page and under the checkers; seed, scenario and interventions determine every
//! event, bit for bit.
//!
//! ```
//! use netsplit::sim::plan::{Action, Plan};
//! use netsplit::sim::trace::NoTrace;
//! use netsplit::contract::inspect::{NodeStatus, NodeView, Status};
//! use netsplit::systems::open;
//!
//! // Five Raft servers; two virtual seconds later one of them leads.
//! let mut run = open(&Plan::new("raft", 5, 7))?;
//! while run.next_due_us().is_some_and(|due_us| due_us <= 2_000_000) {
//!     run.step(&mut NoTrace);
//! }
//! let leader = run.nodes().into_iter().find(|node| node.role.name() == "leader").expect("a leader").id;
//!
//! // It crashes, and the others elect another one.
//! run.act(0, &Action::Crash(leader), &mut NoTrace).expect("it was running");
//! while run.next_due_us().is_some_and(|due_us| due_us <= 4_000_000) {
//!     run.step(&mut NoTrace);
//! }
//! let leads = |node: &&NodeView| {
//!     node.role.name() == "leader" && node.status == NodeStatus::Running
//! };
//! assert_eq!(run.nodes().iter().filter(leads).count(), 1);
//! assert!(run.verdicts().iter().all(|verdict| verdict.status == Status::Holds));
//! # Ok::<(), netsplit::contract::validate::OpenError>(())
//! ```
//!
//! The layers, from lowest to highest: [`base`], [`judge`], [`node`], [`import`], [`pattern`], [`sim`], [`contract`], [`words`], [`drawing`],
//! [`systems`], [`timeline`], [`search`], [`scenario`], [`share`], [`view`], [`lab`], and `web`, the only one that uses the browser.
//! ARCHITECTURE.md has the map and the invariants.

// The unit tests are native: they need `proptest` and `ts_rs`, and the wasm runner does not run `#[test]`.
#![cfg(not(all(test, target_arch = "wasm32")))]

#[cfg(doctest)]
#[doc = include_str!("../docs/adding-a-system.md")]
mod adding_a_system {}

#[macro_use]
mod released;

pub mod base;
pub mod contract;
pub mod drawing;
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
pub mod timeline;
pub mod view;
pub mod web;
pub mod words;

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
