//! What a reader sees: lessons, sessions and pictures.

#![cfg(not(target_arch = "wasm32"))]

mod algorithms;
mod golden;
mod legibility;
mod lessons;
mod playground;
mod scenario_files;
mod sessions;

#[path = "../support/mod.rs"]
mod support;

// It links all systems.
use netsplit as _;
