//! The command line, the readers of files and links, the judge, and the checks of the source text.

#![cfg(not(target_arch = "wasm32"))]

mod command;
mod foreign;
mod histories;
mod judge;
mod links;
mod patterns;
mod slides;
mod sources;

#[path = "../support/mod.rs"]
mod support;

// It links all systems.
use netsplit as _;
