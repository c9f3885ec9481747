//! The text form of a run: scenarios.
//!
//! - [`schema`]: what is written down, as plain data;
//! - [`toml`]: reads it, and says where it is wrong;
//! - [`predicate`]: the text of predicates;
//! - [`compile`](mod@compile): resolves all names and produces a [`Plan`](crate::sim::plan::Plan) and a [`Lesson`];
//! - [`file`](mod@file): reads and compiles a file, and reports all its errors together;
//! - [`verify`](mod@verify): runs a scenario and checks that it behaves as expected;
//! - [`library`]: the scenarios that come with the laboratory;
//! - `interview`: questions whose answers point to those scenarios;
//! - `exercise`: tests the reader's code, and shrinks a run that fails;
//! - `free_play`: each system's run without a lesson;
//! - `overrides` and `written_action`: a program's changes to a plan, and its actions, in the words of scenario files;
//! - [`write`](mod@write): a run as a scenario file.
//!
//! An error is a [`Diagnostic`] with a location, a message and a hint. No input makes this module panic.

pub(crate) mod challenge;
pub(crate) mod changes;
pub mod compile;
pub(crate) mod course;
#[cfg(test)]
mod design_tests;
#[doc(hidden)] // Public only for tests with programs in Rust.
pub mod exercise;
pub mod file;
mod fix;
pub(crate) mod free_play;
#[allow(dead_code, reason = "only the page shows the questions")]
pub(crate) mod interview;
pub mod lesson;
pub mod library;
pub(crate) mod measure;
mod names;
pub(crate) mod overrides;
pub mod predicate;
mod prediction;
mod recorded;
mod refusal;
mod search;
pub(crate) mod story;
#[doc(hidden)] // Public only for the test that tries other seeds.
pub mod suggestion;
mod switch;
pub mod verify;
pub(crate) mod walkthrough;
mod what_if;
pub mod write;
pub(crate) mod written_action;

#[doc(inline)]
pub use crate::format::{diagnostic, schema, toml};
pub use challenge::Challenge;
pub use compile::{Compiled, compile};
pub use diagnostic::{Diagnostic, Location};
pub use exercise::Exercise;
pub use fix::Fix;
pub use lesson::{Expectation, Lesson, LessonStep, Prediction, Twin, When};
pub use library::Card;
pub use story::Story;
pub use switch::Switch;
pub use verify::{Check, Report, verify, verify_fix, verify_twin};

released_names!(scenario);
#[cfg(feature = "cli")]
released_names!(link_text);
