//! The application without a browser. `web` and the command line only convert its arguments and results.
//!
//! `run` has the open run, and reads it at the cursor. `stage` draws it, and `board`, `steps`, `explore`, `moments`, `slides` and `authoring` borrow
//! it too. A [`Playback`](playback::Playback) owns the run and moves its cursor. Other types borrow the playback:
//! `press` does what the reader asks for, `narrator` plays and tells the run, `moves` moves actions in time, and `compare` follows
//! a second branch.

// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod authoring;
mod board;
pub mod call_rows;
mod cards;
pub mod compare;
pub mod diagram;
pub mod experiment;
pub mod explore;
pub mod failure;
pub mod file_notices;
pub mod graft;
pub mod moments;
pub mod moves;
#[cfg(feature = "cli")]
pub mod narration;
pub mod narrator;
pub mod pair;
pub mod pictures;
pub mod playback;
pub mod press;
pub mod recorder;
pub mod request_results;
pub mod rows;
mod run;
mod slides;
mod stage;
#[cfg(feature = "cli")]
pub mod status;
mod steps;
pub mod stills;
pub mod testing;
pub mod verification;
pub mod verified_runs;

#[cfg(test)]
use netsplit_registry as _;
