//! The views common to all systems, and the rows, sentences and pictures that the page and the command line show.
//!
//! A view is a pure function from plain data to a scene (see [`drawing`](netsplit_drawing)) and knows no protocol. System-specific
//! views live in that system's folder.
//!
//! Drawing a frame computes only what is visible. Painters get a reduced state without the fields that only panels read, a canvas
//! gets shapes without ids or sentences, and nothing outside the camera is drawn. Painters get facts as types: an event through
//! its accessors, and a message through its system's `Kind`. A text's short form comes from the catalog, because a translator
//! cannot know where a painter would cut a sentence.

// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]
#![cfg_attr(not(feature = "files"), allow(dead_code, reason = "only the views of files use some parts of the others"))]

pub mod cluster;
#[cfg(feature = "files")]
pub mod findings;
pub mod foreign_text;
pub mod help;
pub mod history;
pub mod notices;
#[cfg(feature = "files")]
pub mod pattern_match;
pub mod problem;
pub mod rows;
pub mod sentences;
pub mod skipped;
pub mod space_time;
#[cfg(feature = "files")]
pub mod trace_checks;
#[cfg(feature = "files")]
pub mod trace_diff;
#[cfg(feature = "files")]
pub mod trace_report;

pub use cluster::{Chip, ClusterInput, cluster_scene};

#[cfg(test)]
use netsplit_registry as _;
