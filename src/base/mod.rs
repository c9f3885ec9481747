//! Basic types that all other modules use.
//!
//! Ids, virtual time, stateless random draws, the canonical encoding behind fingerprints, cheaply cloned lists, JSON, and the
//! notes with which cores explain events. Nothing here depends on protocols, worlds or screens.

pub mod chunked;
pub mod encode;
pub mod ids;
pub mod json;
pub mod json_reader;
pub(crate) mod key_names;
pub(crate) mod linked;
pub(crate) mod names;
pub mod note;
mod pair;
pub mod random;
pub(crate) mod renaming;
pub mod sorted;
pub mod time;
#[cfg(any(test, self_checks))]
#[doc(hidden)]
pub mod visits;

pub use chunked::Chunked;
pub use encode::{Encode, Encoder, Fingerprint, RunHash, digest, encode_fields};
pub use ids::{EventId, NoSuchId, NodeId, OpId, Place, WriteId};
pub use note::{ArgType, Fill, Level, Milestone, NodesArg, Note, NoteKind, note_kinds};
pub use pair::RunSide;
pub(crate) use sorted::NodeMap;
pub use sorted::Sorted;
pub use time::LocalTime;

released_names!(base);
