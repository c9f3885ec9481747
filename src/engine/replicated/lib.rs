//! Quorums, and the state machines that a replicated log can drive. The cores of several systems share them.

// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod command;
pub mod kv;
pub mod locks;
pub mod machine;
pub mod quorum;
