//! Reads the histories of other systems: Jepsen's EDN, Jepsen's log lines and JSON (docs/histories.md).
//!
//! `scan` finds the records in the stream, with `syntax` and `record`. `pairing` joins calls and answers, and keeps their values
//! in `terms`. At the end, `shape` infers the data type and the keys, and `calls` translates each operation for the judge.
//!
//! A verdict on a part of a file would mislead, so the first error ends the reading. Each guess becomes a notice.

mod calls;
mod function;
mod moments;
mod number;
mod pairing;
mod question;
mod record;
mod scan;
mod shape;
mod syntax;
mod terms;

pub use question::Question;

use super::text::Decoder;
use super::traces::Finding;
use crate::judge::{DataType, History, Labels};
use pairing::Pairing;
use scan::Scanner;

/// The size at which a file is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Maximum number of lines of any kind.
    pub lines: u32,
    /// Maximum number of operations. Each usually takes two lines.
    pub operations: u32,
    /// Memory for texts and collections, in MB.
    pub values_mb: u16,
}

impl Limits {
    /// For the command line; the default.
    pub const NATIVE: Limits = Limits { lines: 12_000_000, operations: 6_000_000, values_mb: 768 };
    /// For a browser tab.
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
    /// Treats written pairs as `[key value]`, even if no read names its key in the call.
    pub keyed: bool,
    /// The content of every key at the start, as EDN or JSON.
    pub initial: Option<String>,
    /// Orders calls and answers by their times instead of their lines.
    pub by_time: bool,
    /// The size at which a file is refused.
    pub limits: Limits,
}

/// A file that was read completely.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loaded {
    /// The history, with at least one operation.
    pub history: History,
    /// The labels for display, without control characters.
    pub labels: Labels,
    /// The data type, as given or inferred.
    pub data_type: DataType,
    /// What was assumed or skipped: the first case of each kind.
    pub notices: Vec<Finding>,
}

/// Reads a file in pieces of any size, without keeping its text.
#[derive(Debug)]
pub struct Reader {
    options: Options,
    decoder: Decoder,
    scanner: Scanner,
    pairing: Pairing,
    status: Result<(), Finding>,
}

/// Bytes that are decoded and scanned at a time.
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

    /// Takes the next bytes. After an error, every call repeats that error.
    pub fn push(&mut self, bytes: &[u8]) -> Result<(), Finding> {
        for piece in bytes.chunks(PIECE) {
            self.status.clone()?;
            self.decoder.push(piece);
            self.status = self.scanner.push(&self.decoder.take(), false, &mut self.pairing);
        }
        self.status.clone()
    }

    /// Ends the file.
    pub fn finish(mut self) -> Result<Loaded, Finding> {
        self.status?;
        self.scanner.push(self.decoder.finish().0.as_str(), true, &mut self.pairing)?;
        calls::translate(self.pairing.finish()?, &self.options)
    }
}

/// Whether the start of a file belongs to a history, even a faulty one, rather than a trace or a saved run.
pub fn looks_like_history(start: &[u8]) -> bool {
    let mut decoder = Decoder::default();
    decoder.push(&start[..start.len().min(PIECE)]);
    scan::looks_like_history(&decoder.take())
}

/// The first notice of each kind.
#[derive(Debug, Default)]
struct Notices(Vec<Finding>);

impl Notices {
    fn add(&mut self, code: &'static str, line: u32) {
        if self.0.iter().all(|notice| notice.code != code) {
            self.0.push(Finding::notice(code, &[]).at(line, 0));
        }
    }
}

/// Looks a name up as it is, then in lower case and without punctuation.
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
