//! The application without a browser. `web` and the command line only convert its arguments and results.
//!
//! `run` has the open run, and reads it at the cursor. `stage` draws it, and `board`, `moments`, `slides` and `authoring` borrow
//! it too. A [`Playback`](playback::Playback) owns the run and moves its cursor. It is the only public way in, so
//! `forwarding` gives it the methods of the others.

// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod authoring;
mod board;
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
mod forwarding;
#[doc(hidden)] // Public only for the command line.
pub mod moments;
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
mod run;
mod slides;
mod stage;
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
