//! Reads, checks and writes traces from other programs.
//!
//! - [`importer`] turns bytes into traces, in slices; `detect` and `format` choose a reader for each file.
//! - [`shiviz`] reads the format of ShiViz and GoVector, and [`jsonl`] one JSON object per line (docs/reference/trace-format.md).
//! - `clock_lines` reads vector clocks without a parser, `timed` times without clocks, `spans` tracing data, and `raft_log` the
//!   debug output of Raft homework and the logs of Raft libraries.
//! - [`trace`] holds the result: hosts, events, vector clocks and causal order, strictly checked.
//! - [`compare`] finds the differences between two executions, and [`write`](mod@write) exports traces.
//!
//! ShiViz: Beschastnikh et al., "Debugging Distributed Systems", CACM 59(8), 2016; the format follows its `js/` and GoVector's
//! `govec.go`. ShiViz accepts vectors that no run can have: it checks only that each host's counters run from 1 without gaps and
//! refer to events that exist. Here, a vector must also equal the merge of its predecessors' vectors plus its own tick.
//!
//! Nothing here panics. Each problem becomes a [`Finding`] with line and column, everything readable is
//! read, and an incomplete trace is marked as partial. Only a file that is no valid text is refused as a whole.

mod clock;
mod clock_lines;
mod clock_pairs;
pub mod compare;
mod detect;
mod format;
pub mod importer;
pub mod jsonl;
mod prefix_words;
pub mod raft_log;
pub mod shiviz;
pub(super) mod spans;
mod timed;
pub mod trace;
pub mod write;

pub use super::finding::{Finding, Findings, Weight};
pub use importer::{Format, Imported, Importer, Options, Progress};
pub use trace::{Event, Host, Trace};
