//! The application without a browser. `web` and the command line only convert its arguments and results.
//!
//! An [`OpenRun`](run::OpenRun) keeps a session with its kind and its names. Each subject has a reader that borrows it:
//!
//! - `inspect` has the events, nodes, verdicts, settings, outages and the time bar, and `stage` draws the pictures.
//! - `pointing` finds what the words of a page's text name.
//! - `board` and `requests` offer faults and requests, and `branches` and `pair` set timelines and runs side by side.
//! - `lesson`, `playground`, `given`, `program` and `figure` have what only some runs need.
//! - `explore`, `moments`, `slides` and `authoring` work on a copy of the run.
//!
//! A [`Playback`](playback::Playback) owns the run and moves its cursor. Other types borrow the playback:
//! `press` does what the reader asks for, `narrator` plays and tells the run, `moves` moves actions in time, and `compare` follows
//! a second branch.

// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod algorithm;
mod authoring;
pub mod board;
pub mod branches;
pub mod call_rows;
mod cards;
pub mod compare;
pub mod diagram;
pub mod experiment;
pub mod explore;
pub mod failure;
pub mod figure;
pub mod file_notices;
pub mod given;
pub mod graft;
pub mod inspect;
pub mod lesson;
pub mod moments;
pub mod moves;
#[cfg(feature = "cli")]
pub mod narration;
pub mod narrator;
pub mod pair;
pub mod pictures;
pub mod playback;
pub mod playground;
pub mod pointing;
pub mod press;
pub mod program;
#[cfg(feature = "files")]
pub mod recorder;
pub mod request_results;
pub mod requests;
pub mod rows;
pub mod run;
mod slides;
pub mod stage;
#[cfg(feature = "cli")]
pub mod status;

pub mod stills;
pub mod testing;
pub mod verification;
pub mod verified_runs;

#[cfg(test)]
use netsplit_registry as _;
