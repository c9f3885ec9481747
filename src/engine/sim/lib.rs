//! The world in which nodes run: deterministic, breakable, cloneable.
//!
//! [`kernel`] knows what is due when and is compiled once; [`world`] puts a system's nodes around it. [`links`], [`disk`] and
//! [`clock`] are what nodes run on, and everything in them can be broken. [`plan`] is the whole input of a run, [`trace`] and
//! [`history`] what comes out of it. This module does not depend on any checker.
//!
//! Simultaneous items run in the order of their ids, never in the order of insertion. The one exception is that a node starts
//! before a planned action at time zero that needs it.

// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod action;
pub mod action_facts;
pub mod clock;
pub mod disk;
pub mod fault;
pub mod fault_counts;
pub mod history;
pub mod kernel;
pub mod links;
pub mod naming;
pub mod pair;
pub mod panics;
pub mod plan;
pub mod repairs;
pub mod repartition;
pub mod resize;
pub mod trace;
pub mod traitor;
pub mod world;

pub use world::{Deployment, World};
