//! The application without a browser. `web` and the command line only convert its arguments and results.
//!
//! A [`Playback`](playback::Playback) owns a session, plays it, and returns the rows and pictures at the cursor. Each other module
//! adds one feature to it.

// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]

#[doc(hidden)]
pub mod call_rows;
mod cards;
pub mod compare;
pub mod diagram;
#[doc(hidden)]
pub mod explore;
pub mod failure;
#[doc(hidden)] // Public only for the command line.
pub mod file_notices;
mod groups;
#[cfg(feature = "cli")]
#[doc(hidden)]
pub mod narration;
pub mod pair;
#[doc(hidden)] // Public only for the command line.
pub mod pictures;
pub mod playback;
pub mod recorder;
mod released;
#[doc(hidden)] // Public only for the command line.
pub mod request_results;
#[cfg(feature = "cli")]
#[doc(hidden)]
pub mod status;
#[doc(hidden)]
pub mod testing;
#[doc(hidden)] // Public only for the command line and the tests.
pub mod verification;
#[doc(hidden)] // Public only for the command line.
pub mod verified_runs;

#[cfg(test)]
use netsplit_registry as _;
