#![doc = include_str!("README.md")]
#![cfg_attr(not(feature = "lab"), allow(dead_code, unused_imports, reason = "only checks and views read some parts of the core"))]

#[allow(private_interfaces, unreachable_pub)] // The types inside its nodes and messages stay opaque.
pub mod core;

#[cfg(feature = "lab")]
mod lab;

#[cfg(feature = "lab")]
pub use lab::*;

pub use netsplit_node::prelude;
// The crates whose types the core takes and returns.
pub use netsplit_base as base;
pub use netsplit_event_patterns as event_patterns;
pub use netsplit_node as node;
