//! The application without a browser. `web` and the command line only convert its arguments and results.
//!
//! `run` has the open run, and reads it at the cursor. `stage` draws it, and `board`, `steps`, `explore`, `moments`, `slides` and `authoring` borrow
//! it too. A [`Playback`](playback::Playback) owns the run and moves its cursor. `press` does what the reader asks for, and
//! `cue` plays and tells the run.

// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod authoring;
mod board;
pub mod call_rows;
mod cards;
pub mod compare;
pub mod cue;
pub mod diagram;
pub mod explore;
pub mod failure;
pub mod file_notices;
pub mod moments;
#[cfg(feature = "cli")]
pub mod narration;
pub mod pair;
pub mod pictures;
pub mod playback;
pub mod press;
pub mod recorder;
pub mod request_results;
mod run;
mod slides;
mod stage;
#[cfg(feature = "cli")]
pub mod status;
mod steps;
pub mod testing;
pub mod verification;
pub mod verified_runs;

#[cfg(test)]
use netsplit_registry as _;
