//! The simulator and the systems that run in it.

#![cfg(not(target_arch = "wasm32"))]

mod nemesis;
mod own;
mod programs;
mod simulator;
mod stories;
mod systems;

#[path = "../support/mod.rs"]
mod support;

// It links all systems.
use netsplit as _;
