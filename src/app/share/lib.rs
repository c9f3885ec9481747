//! The formats for sharing a run: a [`link`] of a few hundred bytes, and a [`saved`] run in JSON.
//!
//! [`link_text`] compresses a link into its text; the page uses the browser's compression.

// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod link;
pub mod link_text;
mod origin;
pub mod saved;

pub use link::{Link, LinkError, Marks};
pub use origin::Origin;
pub use saved::SavedRun;

#[cfg(test)]
use netsplit_registry as _;
