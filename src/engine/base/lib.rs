//! Basic types that all other modules use.
//!
//! Ids, virtual time, stateless random draws, the canonical encoding behind fingerprints, cheaply cloned lists, a JSON reader, and the
//! notes with which cores explain events. Nothing here depends on protocols, worlds or screens.

// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod chunked;
pub mod encode;
pub mod ids;
pub mod json_reader;
pub mod key_names;
pub mod linked;
pub mod names;
pub mod note;
mod pair;
pub mod random;
pub mod renaming;
pub mod sorted;
mod stamp_args;
pub mod time;
mod variant;
pub mod visits;

pub use chunked::Chunked;
pub use encode::{Encode, Encoder, Fingerprint, RunHash, digest};
pub use ids::{EventId, NoSuchId, NodeId, OpId, Place, WriteId};
pub use note::{ArgType, Fill, Level, Milestone, NodesArg, Note, NoteKind, OrderBreak, Side};
pub use pair::RunSide;
pub use sorted::NodeMap;
pub use sorted::Sorted;
pub use stamp_args::{HybridArg, VectorArg, VectorEntry};
pub use time::LocalTime;
pub use variant::Variant;

/// Whether the crates check their own invariants. It replaces `debug_assertions`, which the profile `test` turns off.
pub const SELF_CHECKS: bool = cfg!(self_checks);

/// How much a slow unit test tries: a sample, unless `NETSPLIT_ALL_CASES` is set.
pub fn sample_or_all<T>(sample: T, all: T) -> T {
    if std::env::var_os("NETSPLIT_ALL_CASES").is_some() { all } else { sample }
}
