//! Readers for the files of other programs.
//!
//! [`traces`] reads logs and traces of events, and [`histories`] reads client operations for the judge. The other modules are
//! their tools. No input makes a reader panic.

// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod binary;
pub mod finding;
pub mod histories;
pub mod regex;
pub mod text;
mod time;
pub mod traces;

#[doc(inline)]
pub use netsplit_base::json_reader as json;
