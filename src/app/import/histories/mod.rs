//! Reads the histories of other systems: Jepsen's EDN, Jepsen's log lines and JSON (docs/reference/histories.md).
//!
//! `scan` finds the records in the stream, with `syntax` and `record`. `pairing` joins calls and answers, and keeps their values
//! in `terms`. At the end, `shape` infers the data type and the keys, and `calls` translates each operation for the judge.
//! `transactions` lets the steps of a transaction pass through those two as single operations. `kafka` replaces all three
//! for sends and polls. `faults` reads the records of the nemesis.
//!
//! A verdict on part of a file would mislead, so reading stops at the first error. An assumption that could decide a verdict
//! becomes a [`Guess`], and any other a notice.
//!
//! `Judged::of` tests the alternative of each guess, and the command line and the page judge files only through it.

mod calls;
mod faults;
mod function;
mod guess;
mod kafka;
mod moments;
mod number;
mod pairing;
mod question;
mod record;
mod scan;
mod shape;
mod syntax;
mod terms;
mod transactions;

pub use guess::{Alternative, Guess};
pub use question::Question;

use super::text::{Decoder, start_of};
use super::traces::Finding;
use crate::traces::spans;
use netsplit_judge::{DataType, History, Labels};
use pairing::Pairing;
use scan::Scanner;

/// The size limits above which a file is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Maximum number of lines of any kind.
    pub lines: u32,
    /// Maximum number of operations. Each usually takes two lines.
    pub operations: u32,
    /// Maximum memory for strings and collections, in MB.
    pub values_mb: u16,
}

impl Limits {
    /// The limits for the command line; the default.
    pub const NATIVE: Limits = Limits { lines: 12_000_000, operations: 6_000_000, values_mb: 768 };
    /// The limits for a browser tab.
    pub const PAGE: Limits = Limits { lines: 1_000_000, operations: 500_000, values_mb: 128 };

    fn admit(self, operations: usize) -> Result<(), Finding> {
        if operations > self.operations as usize {
            return Err(Finding::error("history-operations", &[("n", &self.operations.to_string())]));
        }
        Ok(())
    }
}

impl Default for Limits {
    fn default() -> Limits {
        Limits::NATIVE
    }
}

/// The options for reading a history.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The data type; inferred from the operations if `None`.
    pub data_type: Option<DataType>,
    /// Treats written pairs as `[key value]`, even if no read's invocation names a key.
    pub keyed: bool,
    /// The initial value of every key, as EDN or JSON.
    pub initial: Option<String>,
    /// Orders invocations and responses by timestamp instead of by line.
    pub by_time: bool,
    /// The size limits above which a file is refused.
    pub limits: Limits,
}

/// The result of reading a history file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loaded {
    /// The history, with at least one operation.
    pub history: History,
    /// The labels for display, without control characters.
    pub labels: Labels,
    /// The data type, as given or inferred.
    pub data_type: DataType,
    /// Notices about assumptions and skipped input; only the first of each code.
    pub notices: Vec<Finding>,
    /// What a verdict must consider beside the operations.
    pub annotations: Annotations,
}

/// What a file says, or leaves open, beside its operations.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Annotations {
    /// The indexes of the reads that it marks as final, in rising order.
    pub final_reads: Vec<u32>,
    /// Only the first of each code.
    pub guesses: Vec<Guess>,
}

impl Loaded {
    /// Whether the history consists of Kafka's sends and polls. Its data type is then the queue.
    pub fn is_kafka(&self) -> bool {
        self.history.is_kafka()
    }

    /// The name of the data type in reports, or `kafka`.
    pub fn type_name(&self) -> &'static str {
        if self.is_kafka() { "kafka" } else { self.data_type.name() }
    }
}

/// A streaming reader for a history file. Accepts chunks of any size and does not keep the text.
#[derive(Debug)]
pub struct Reader {
    options: Options,
    decoder: Decoder,
    scanner: Scanner,
    pairing: Pairing,
    status: Result<(), Finding>,
}

/// The number of bytes decoded and scanned at a time.
const PIECE: usize = 1 << 16;

impl Reader {
    /// A reader at the start of a file.
    pub fn new(options: Options) -> Reader {
        let (scanner, pairing) = (Scanner::new(options.limits.lines), Pairing::new(&options));
        Reader { options, decoder: Decoder::default(), scanner, pairing, status: Ok(()) }
    }

    /// Reads a whole file.
    pub fn read(options: Options, bytes: &[u8]) -> Result<Loaded, Finding> {
        let mut reader = Reader::new(options);
        reader.push(bytes)?;
        reader.finish()
    }

    /// Reads the next chunk of the file. After an error, every call returns that error.
    pub fn push(&mut self, bytes: &[u8]) -> Result<(), Finding> {
        for piece in bytes.chunks(PIECE) {
            self.status.clone()?;
            self.decoder.push(piece);
            if self.decoder.has_sample() {
                self.status =
                    self.decoder.check().and_then(|()| self.scanner.push(&self.decoder.take(), false, &mut self.pairing));
            }
        }
        self.status.clone()
    }

    /// Ends the input and returns the history.
    pub fn finish(mut self) -> Result<Loaded, Finding> {
        self.status?;
        self.scanner.push(self.decoder.finish()?.0.as_str(), true, &mut self.pairing)?;
        let draft = self.pairing.finish()?;
        if kafka::is_kafka(&draft) { kafka::translate(draft, &self.options) } else { calls::translate(draft, &self.options) }
    }
}

/// Whether a file's first bytes look like a history, even a malformed one, rather than a trace or a saved run.
pub fn looks_like_history(start: &[u8]) -> bool {
    let text = start_of(&start[..start.len().min(PIECE)]);
    // The tags of spans can have the names of a history's fields.
    scan::looks_like_history(&text) && text.find('{').and_then(|at| spans::Layout::of(&text[at..])).is_none()
}

/// The first notice and the first guess of each code.
#[derive(Debug, Default)]
struct Notices {
    remarks: Vec<Finding>,
    guesses: Vec<Guess>,
}

impl Notices {
    fn add(&mut self, code: &'static str, line: u32) {
        if self.remarks.iter().all(|notice| notice.code != code) {
            self.remarks.push(Finding::notice(code, &[]).at(line, 0));
        }
    }

    fn guess(&mut self, code: &'static str, line: u32, alternative: Alternative) {
        if self.guesses.iter().all(|guess| guess.finding.code != code) {
            self.guesses.push(Guess { finding: Finding::notice(code, &[]).at(line, 0), alternative });
        }
    }
}

/// Looks a name up as written, then in lower case without punctuation and spaces.
fn lookup<T>(name: &str, table: impl Fn(&[u8]) -> Option<T>) -> Option<T> {
    table(name.as_bytes()).or_else(|| {
        let (mut plain, mut length) = ([0; 32], 0);
        for byte in name.bytes().filter(|byte| !byte.is_ascii_punctuation() && *byte != b' ') {
            *plain.get_mut(length)? = byte.to_ascii_lowercase();
            length += 1;
        }
        table(&plain[..length])
    })
}
