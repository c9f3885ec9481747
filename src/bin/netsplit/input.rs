//! Reads files and standard input (`-`), unpacks gzip, and refuses what is no text or would not fit in memory.

use super::memory::{self, Gauge, size};
use super::output::one_line;
use flate2::read::MultiGzDecoder;
use netsplit_import::binary::{GZIP, check_text};
use netsplit_import::text::{BYTES_MAX, Decoder};
use netsplit_scenario::{Diagnostic, Location};
use netsplit_shared_views::findings;
use netsplit_words::Lang;
use std::fs::File;
use std::io::{self, Read};
use std::path::Path;
use std::sync::LazyLock;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering::Relaxed};

/// Bytes read at a time. The first piece is the sample by which a large file is refused.
const PIECE: u64 = 1 << 18;

/// Bytes of memory that no earlier file of this command has claimed.
static UNCLAIMED: LazyLock<AtomicU64> = LazyLock::new(|| memory::available().into());
static STDIN_READ: AtomicBool = AtomicBool::new(false);

/// What a file contains, which decides how much memory it takes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Scenario,
    Trace,
    History,
    Json,
}

impl Kind {
    /// Estimated peak address space for a piece of such a file, bytes.
    fn cost(self, piece: &[u8]) -> u64 {
        let count = |sign: u8| piece.iter().filter(|byte| **byte == sign).count();
        // An array may have all its records on one line.
        let records = match count(b'\n') {
            0..=2 => count(b'{').max(count(b'\r')),
            lines => lines,
        };
        let (per_byte, per_record) = match self {
            Kind::Scenario => (150, 0),
            Kind::Trace => (5, 400),
            Kind::History => (1, 150),
            Kind::Json => (30, 0),
        };
        let collections = if self == Kind::History { 80 * count(b'[') + 30 * listed_numbers(piece) } else { 0 };
        (piece.len() * per_byte + records * per_record + collections) as u64
    }
}

/// About the count of numbers in lists: those that follow another number.
fn listed_numbers(piece: &[u8]) -> usize {
    let words = || piece.split(|byte| b" ,\n".contains(byte)).filter(|word| !word.is_empty());
    words().zip(words().skip(1)).filter(|(word, next)| word[word.len() - 1].is_ascii_digit() && next[0].is_ascii_digit()).count()
}

/// Whether a path stands for standard input or output.
pub(super) fn is_dash(path: &Path) -> bool {
    path.as_os_str() == "-"
}

/// A file's name in messages.
pub(super) fn name(path: &Path) -> String {
    one_line(&path.to_string_lossy())
}

/// A whole file.
pub(super) fn read(path: &Path, kind: Kind) -> Result<Vec<u8>, Diagnostic> {
    let mut bytes = Vec::new();
    stream(path, kind, |piece| {
        bytes.extend_from_slice(piece);
        Ok(())
    })?;
    bytes.shrink_to_fit();
    Ok(bytes)
}

/// A whole file in UTF-8 or UTF-16, with `\n` as its line end.
pub(super) fn text(path: &Path, kind: Kind) -> Result<String, Diagnostic> {
    decode(path, &read(path, kind)?, Lang::En)
}

/// The text in a file's bytes. An error has the place of the first invalid ones.
pub(super) fn decode(path: &Path, bytes: &[u8], lang: Lang) -> Result<String, Diagnostic> {
    let mut decoder = Decoder::default();
    decoder.push(bytes);
    let refusal = match decoder.finish() {
        Ok((text, _)) => return Ok(text.as_str().to_owned()),
        Err(refusal) => refusal,
    };
    let (message, hint) = findings::finding(lang, &refusal);
    let place = Location { file: name(path), line: refusal.line, column: refusal.column, ..Location::default() };
    Err(Diagnostic { place, message, hint })
}

/// Hands a file to `take` in pieces.
pub(super) fn stream(path: &Path, kind: Kind, mut take: impl FnMut(&[u8]) -> Result<(), Diagnostic>) -> Result<(), Diagnostic> {
    let name = name(path);
    if is_dash(path) && STDIN_READ.swap(true, Relaxed) {
        return Err(Diagnostic::at(name, "standard input can be read only once", "give the other input as a file"));
    }
    let failure = |error: io::Error| Diagnostic::at(&name, error.to_string(), "check that the file exists and is readable");
    let Source { mut bytes, length, is_gzip } = open(path).map_err(failure)?;
    let damaged = |error| Diagnostic::at(&name, format!("the gzip file is damaged or cut off: {error}"), "copy the file again");
    let unreadable = |error| if is_gzip { damaged(error) } else { failure(error) };
    let (room, mut gauge) = (UNCLAIMED.load(Relaxed), Gauge::new());
    let (mut piece, mut seen, mut cost) = (Vec::new(), 0, 0);
    while bytes.by_ref().take(PIECE).read_to_end(&mut piece).map_err(unreadable)? > 0 {
        if seen == 0
            && let Err(finding) = check_text(&piece)
        {
            let (message, hint) = findings::finding(Lang::En, &finding);
            return Err(Diagnostic::at(&name, message, hint));
        }
        let earlier = seen;
        seen += piece.len() as u64;
        cost += kind.cost(&piece);
        let fits = if gauge.is_low() { earlier } else { (room as f64 / cost as f64 * seen as f64) as u64 };
        // The readers of histories and of JSON have limits of their own.
        if matches!(kind, Kind::Scenario | Kind::Trace) && length.max(seen).min(fits) > BYTES_MAX as u64 {
            return Err(Diagnostic::at(name, "the file is too large: at most 1 GB fits", "split the file"));
        }
        if length.max(seen) > fits {
            // Free memory varies, so the advice leaves a margin.
            return Err(too_large(&name, room, &format!("about {} of it would fit", size(fits / 10 * 9))));
        }
        take(&piece)?;
        piece.clear();
    }
    UNCLAIMED.store(room.saturating_sub(cost), Relaxed);
    Ok(())
}

/// The content of a file, unpacked.
pub(super) struct Source {
    pub(super) bytes: Box<dyn Read>,
    /// The length of the file in bytes, which is 0 for a pipe.
    length: u64,
    is_gzip: bool,
}

pub(super) fn open(path: &Path) -> io::Result<Source> {
    let (mut raw, length): (Box<dyn Read>, u64) = if is_dash(path) {
        (Box::new(io::stdin().lock()), 0)
    } else {
        let file = File::open(path)?;
        let length = file.metadata()?.len();
        (Box::new(file), length)
    };
    let mut start = Vec::new();
    raw.by_ref().take(GZIP.len() as u64).read_to_end(&mut start)?;
    let is_gzip = start == GZIP;
    let whole = io::Cursor::new(start).chain(raw);
    let bytes: Box<dyn Read> = if is_gzip { Box::new(MultiGzDecoder::new(whole)) } else { Box::new(whole) };
    Ok(Source { bytes, length, is_gzip })
}

/// Does work that may outgrow the estimate for its input. The work must stop when its argument returns true.
pub(super) fn within_memory(name: &str, work: impl FnOnce(&mut dyn FnMut() -> bool)) -> Result<(), Diagnostic> {
    let (mut gauge, mut stopped) = (Gauge::new(), false);
    work(&mut || {
        stopped = gauge.is_low();
        stopped
    });
    if stopped { Err(too_large(name, gauge.initial, "its events and their clocks do not fit")) } else { Ok(()) }
}

fn too_large(name: &str, room: u64, fits: &str) -> Diagnostic {
    let message = format!("the file is too large for the available memory ({}): {fits}", size(room));
    Diagnostic::at(name, message, "use a part of the file, or allow more memory")
}
