//! Reads, checks and writes traces from other programs.
//!
//! - [`shiviz`]: the format of ShiViz and GoVector; [`jsonl`]: one JSON object per line (docs/trace-format.md);
//! - `clock_lines`: vector clocks without a parser; `timed`: times without clocks; `jaeger`: spans; `detect` tells them apart;
//! - [`trace`]: what they become: hosts, events, vectors, and who knew of whom; checked strictly on the way;
//! - [`importer`]: from bytes to traces, in slices;
//! - [`compare`]: two executions, and where they differ;
//! - [`write`](mod@write): traces as text again.
//!
//! ShiViz: Beschastnikh et al., "Debugging Distributed Systems", CACM 59(8), 2016; the format as its `js/` and GoVector's
//! `govec.go` have it. ShiViz accepts vectors that no run can have: it checks that each host's counters run from 1 without gaps
//! and refer to events that exist. Here, a vector must also be exactly the merge of those it grew from, and its own tick.
//!
//! Nothing here panics or gives up on a file. Each problem becomes a [`Finding`] with line and column, everything readable is
//! read, and an incomplete trace is marked as partial.

mod clock;
mod clock_lines;
pub mod compare;
mod detect;
mod format;
pub mod importer;
mod jaeger;
pub mod jsonl;
pub(crate) mod raft_log;
pub mod shiviz;
mod timed;
pub mod trace;
pub mod write;

pub use super::finding::{Finding, Findings, Weight};
pub use importer::{Format, Imported, Importer, Options, Progress};
pub use trace::{Event, Host, Trace};
