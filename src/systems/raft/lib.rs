#![doc = include_str!("README.md")]
// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]
#![cfg_attr(not(feature = "lab"), allow(dead_code, unused_imports, reason = "only checks and views read some parts of the core"))]

pub mod core;

#[cfg(feature = "lab")]
mod lab;

#[cfg(feature = "lab")]
pub use lab::*;

/// The checkers that can also judge another implementation of Raft.
#[cfg(all(feature = "checks", not(feature = "lab")))]
#[path = "lab/checks"]
pub mod checks {
    pub mod election_safety;
    pub mod leader_append_only;
    pub mod leader_completeness;
    pub mod log_matching;
    pub mod monotonic_term;
    pub mod notes;
    pub mod server_change;
    pub mod state_machine_safety;
}

/// The texts of those checkers, as a row of the linked table.
#[cfg(all(feature = "checks", not(feature = "lab")))]
#[path = "lab"]
pub mod rows {
    mod words;

    pub static ENGLISH: netsplit_words::index::Texts = netsplit_words::index::Texts(words::TEXTS);
}

pub use netsplit_node::prelude;
// The crates whose types the core takes and returns.
pub use netsplit_base as base;
pub use netsplit_node as node;
pub use netsplit_replicated as replicated;
