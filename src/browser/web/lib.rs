//! The public JavaScript API, and the only crate that exports anything to JavaScript.
//!
//! `lab::Lab` is the handle. Its logic is in `netsplit_lab::playback`, which is tested natively; this module
//! only converts values. `rows.d.ts` (generated) declares the results for TypeScript, and `types.d.ts` the options.
//!
//! - **Every call is total.** Arguments arrive as bare JavaScript values and are read by `arguments` before the lab is
//!   touched. A bad argument gives an error value and changes nothing.
//! - **Reads are synchronous.** Long work is a promise that runs in slices of at most 8 ms (`promises`).
//! - **A panic ends the instance, not the page.** `panic` reports the scenario, seed, event and plan before the trap;
//!   afterward each call on the old instance returns `stopped`. A page starts over by importing the glue again with
//!   another query (`netsplit.js?again=1`), which makes a fresh instance.

#![cfg(target_arch = "wasm32")]
#![cfg_attr(not(feature = "testing"), allow(dead_code, unused_imports, reason = "the tools share files with other calls"))]

mod answers;
mod arguments;
mod diagram_calls;
pub mod engine;
mod entropy;
#[cfg(feature = "tools")]
pub mod exploration;
#[cfg(feature = "tools")]
pub mod foreign;
#[cfg(feature = "tools")]
pub mod foreign_diagram;
mod headroom;
#[cfg(feature = "tools")]
pub mod history_file;
#[cfg(feature = "tools")]
pub mod interview;
#[cfg(feature = "testing")]
mod invariants;
pub mod lab;
pub mod lab_algorithm;
mod lab_board;
mod lab_branches;
mod lab_compare;
mod lab_drawing;
mod lab_exercise;
mod lab_explore;
mod lab_figure;
pub mod lab_files;
#[cfg(feature = "tools")]
mod lab_for_programs;
mod lab_given;
mod lab_hiding;
mod lab_history;
mod lab_lesson;
mod lab_moves;
mod lab_pair;
mod lab_playground;
mod lab_press;
mod lab_program_output;
mod lab_reading;
mod lab_search;
mod lab_service;
#[cfg(feature = "tools")]
mod lab_slides;
mod lab_source;
mod lab_space_time;
mod lab_time;
pub mod panic;
#[cfg(feature = "tools")]
pub mod patterns;
#[cfg(feature = "tools")]
mod pictures;
#[cfg(feature = "code")]
pub mod program_file;
mod promises;
#[cfg(feature = "tools")]
mod record;
pub mod stage;
mod stills;
#[cfg(feature = "testing")]
pub mod testing;
pub mod tools;
mod types;
