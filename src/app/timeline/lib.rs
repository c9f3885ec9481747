//! The timeline: a session with one run, its past, its forks.
//!
//! A run is determined by its [`Plan`](netsplit_sim::plan::Plan), so its past can be recomputed. The session keeps *checkpoints*
//! (evenly spaced clones of the world) and replays from the nearest one. The stored trace is only a cache: its segments can be
//! evicted and restored by replay.
//!
//! - A *position* counts the events executed on a branch: position 0 is the start, and the event with index `i` leads from
//!   position `i` to `i + 1`. A *moment* is (time, number of events executed at exactly that time); the cursor may also stand
//!   at a time between two events.
//! - *Branches* are append-only and form a tree; each stores its own suffix. Acting at the end of a branch continues it,
//!   acting before the end makes a new one, and the old branch stays as it was.
//! - Long work (a seek, playing, *run until*) is a job that callers cut into slices of as many events as they have time for:
//!   [`Session::slice`]. A job may be dropped at any time; the session is then at a moment of its run like any other.
//!
//! This module knows nothing about protocols, wall clocks or screens. It never panics, whatever the order of calls.

// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod branch;
pub mod causal_graph;
pub mod compare;
pub mod decisions;
pub mod halving;
pub mod moving;
pub mod outages;
mod passing;
pub mod player;
pub mod predicate;
pub mod replay;
pub mod session;
pub mod shown;
pub mod shrink;
pub mod spans;
pub mod steps;
pub mod text_values;
pub mod trace;
mod unprompted;
pub mod watch;

#[cfg(test)]
mod fake;
#[cfg(test)]
mod tests;

pub use branch::{BranchId, BranchInfo, BranchName, Divergence, Missed};
pub use causal_graph::{CausalGraph, RunGraph};
pub use compare::SavedCursors;
pub use player::{Opened, Stepped};
pub use predicate::Predicate;
pub use replay::Replay;
pub use session::{Acted, Before, Config, Cursor, Error, Graft, Memory, NextMove, Progress, Session, StepKind, Stop, Undone};
pub use steps::StepMark;
pub use trace::{Mark, MarkShape, mark_note};
pub use watch::Watch;

#[cfg(test)]
use netsplit_registry as _;
