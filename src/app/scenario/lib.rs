//! The text form of a run: scenarios.
//!
//! - [`schema`]: what is written down, as plain data;
//! - [`toml`]: reads it, and says where it is wrong;
//! - [`predicate`]: the text of predicates;
//! - [`compile`](mod@compile): resolves all names and produces a [`Plan`](netsplit_sim::plan::Plan) and a [`Lesson`];
//! - [`file`](mod@file): reads and compiles a file, and reports all its errors together;
//! - [`verify`](mod@verify): runs a scenario and checks that it behaves as expected;
//! - [`library`]: the scenarios that come with the laboratory;
//! - `interview`: questions whose answers point to those scenarios;
//! - `exercise`: tests the reader's code, and shrinks a run that fails;
//! - `free_play`: each system's run without a lesson;
//! - `famous_failure`: the scripted runs of a playground;
//! - `origin_kind`: what a run is, such as a lesson's fix or free play;
//! - `program_file`: fits a plan to a compiled program;
//! - `overrides` and `written_action`: a program's changes to a plan, and its actions, in the words of scenario files;
//! - [`write`](mod@write): a run as a scenario file.
//!
//! An error is a [`Diagnostic`] with a location, a message and a hint. No input makes this module panic.

// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod challenge;
pub mod changes;
pub mod compile;
pub mod course;
pub mod exercise;
pub mod famous_failure;
pub mod file;
mod fix;
pub mod free_play;
pub mod interview;
pub mod lesson;
pub mod library;
pub mod measure;
mod names;
mod origin_kind;
pub mod overrides;
pub mod predicate;
mod prediction;
pub mod program_file;
mod recorded;
mod refusal;
mod search;
pub mod story;
mod switch;
pub mod verify;
pub mod walkthrough;
mod what_if;
pub mod write;
pub mod written_action;

pub use challenge::Challenge;
pub use compile::{Compiled, compile};
pub use diagnostic::{Diagnostic, Location};
pub use exercise::Exercise;
pub use fix::Fix;
pub use lesson::{Expectation, Lesson, LessonStep, Prediction, Twin, When};
pub use library::Card;
#[doc(inline)]
pub use netsplit_scenario_syntax::{diagnostic, grammar, schema, toml};
pub use origin_kind::OriginKind;
pub use story::Story;
pub use switch::Switch;
pub use verify::{Check, Report, verify, verify_fix, verify_twin};

#[cfg(test)]
use netsplit_registry as _;
