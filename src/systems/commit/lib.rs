#![doc = include_str!("README.md")]
#![cfg_attr(not(feature = "lab"), allow(dead_code, unused_imports, reason = "only checks and views read some parts of the core"))]

#[allow(private_interfaces, unreachable_pub)] // The types inside its nodes and messages stay opaque.
pub mod core;

// With a path, the modules that it declares stand beside it.
#[cfg(feature = "lab")]
#[path = "system.rs"]
mod system;

#[cfg(feature = "lab")]
pub use system::*;

pub use netsplit_node::prelude;
// The crates whose types the core takes and returns.
pub use netsplit_base as base;
pub use netsplit_node as node;
pub use netsplit_replicated as replicated;
