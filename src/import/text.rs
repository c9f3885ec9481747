//! Decodes a file's bytes into text.
//!
//! Reads UTF-8, or UTF-16 with a byte order mark. Invalid bytes become U+FFFD and are reported. `encoding_rs` would do this in one
//! call, but its tables for other encodings add 120 kB to the compressed module.
//!
//! `\r\n` becomes `\n`, so that patterns with `\n` also match files from Windows. A lone `\r` becomes `\n` only in a text without
//! any `\n`, as old Macs wrote them.

use super::binary::{SAMPLE, check_text};
use super::finding::Finding;
use unicode_bom::Bom;

/// The maximum size of a file, in bytes.
pub const BYTES_MAX: usize = 1 << 30;

/// A text with an index of its lines.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Text {
    text: String,
    /// The byte offset of each line's start.
    lines: Vec<u32>,
    /// The name and first line of each file, if the text joins several files.
    files: Vec<(String, u32)>,
}

/// One file within a text: its first and last line number, and its byte range.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct File {
    pub(super) first: u32,
    pub(super) last: u32,
    pub(super) from: u32,
    pub(super) to: u32,
}

/// The number of lines at the start of a file that decide its format.
const HEAD_LINES: usize = 500;

impl Text {
    /// Indexes the lines of a decoded string.
    pub fn new(text: String) -> Text {
        let mut decoder = Decoder { mark: Some(Bom::Null), lines: vec![0], ..Decoder::default() };
        decoder.text.reserve(text.len());
        decoder.push(text.as_bytes());
        decoder.finish().0
    }

    /// The whole text.
    pub fn as_str(&self) -> &str {
        &self.text
    }

    /// The text in a byte range; empty if the range is invalid.
    pub fn slice(&self, (start, end): (u32, u32)) -> &str {
        self.text.get(start as usize..end as usize).unwrap_or_default()
    }

    /// The byte range of a slice of this text.
    pub(super) fn span(&self, part: &str) -> (u32, u32) {
        let start = part.as_ptr().addr() - self.text.as_ptr().addr();
        (start as u32, (start + part.len()) as u32)
    }

    /// Number of lines.
    pub fn lines(&self) -> u32 {
        self.lines.len() as u32
    }

    /// A line without its line break. Lines count from 1.
    pub fn line(&self, number: u32) -> &str {
        let Some(start) = (number as usize).checked_sub(1).and_then(|n| self.lines.get(n)) else { return "" };
        let end = self.lines.get(number as usize).map_or(self.text.len(), |next| *next as usize - 1);
        self.text.get(*start as usize..end).unwrap_or_default()
    }

    /// The byte offset of a line's start. Lines count from 1.
    pub fn line_start(&self, number: u32) -> u32 {
        let at = (number as usize).checked_sub(1).and_then(|n| self.lines.get(n)).copied();
        at.unwrap_or(self.text.len() as u32)
    }

    /// The line and column of a byte offset, both from 1.
    pub fn place(&self, at: u32) -> (u32, u32) {
        let line = self.line_of(at);
        let start = self.lines.get(line as usize - 1).copied().unwrap_or_default();
        let column = self.text.get(start as usize..at as usize).map_or(0, |before| before.chars().count());
        (line, column as u32 + 1)
    }

    /// The line of a byte offset, from 1.
    pub fn line_of(&self, at: u32) -> u32 {
        (self.lines.partition_point(|start| *start <= at) as u32).max(1)
    }

    /// Adds the file, line, column and excerpt at a byte offset to a finding.
    pub fn locate(&self, finding: Finding, at: u32) -> Finding {
        let (line, column) = self.place(at);
        let (file, own_line) = self.source(line);
        Finding { excerpt: excerpt(self.line(line), column), ..finding.at(own_line, column).in_file(file) }
    }

    /// The name of a line's file, if there are several, and the line's number in that file.
    pub(crate) fn source(&self, line: u32) -> (Option<&str>, u32) {
        let begun = &self.files[..self.files.partition_point(|(_, first)| *first <= line)];
        begun.last().map_or((None, line), |(name, first)| (Some(name), line - first + 1))
    }

    /// Formats a line number for a message: `7`, or `7 in a.log` if there are several files.
    pub(crate) fn cite(&self, line: u32) -> String {
        match self.source(line) {
            (Some(path), line) => format!("{line} in {}", path.rsplit(['/', '\\']).next().unwrap_or(path)),
            (None, line) => line.to_string(),
        }
    }

    /// Appends one of several files, starting on a new line.
    pub(super) fn append(&mut self, name: String, file: Text) {
        self.files.push((name, self.lines() + 1));
        if self.lines.is_empty() {
            (self.text, self.lines) = (file.text, file.lines);
            return;
        }
        self.text.push('\n');
        let from = self.text.len() as u32;
        self.text.push_str(&file.text);
        self.lines.extend(file.lines.iter().map(|start| from + start));
    }

    /// The whole text as one file.
    pub(super) fn all(&self) -> File {
        File { first: 1, last: self.lines(), from: 0, to: self.text.len() as u32 }
    }

    /// The file with this index, from 0.
    pub(super) fn file(&self, number: usize) -> Option<File> {
        let first = if number == 0 { 1 } else { self.files.get(number)?.1 };
        let last = self.files.get(number + 1).map_or(self.lines(), |(_, next)| next - 1);
        Some(File { first, last, from: self.line_start(first), to: self.line_start(last) + self.line(last).len() as u32 })
    }

    /// The nonblank lines at the start of a file, trimmed, with their numbers.
    pub(super) fn head(&self, file: File) -> impl Iterator<Item = (u32, &str)> {
        (file.first..=file.last).take(HEAD_LINES).map(|line| (line, self.line(line).trim())).filter(|(_, line)| !line.is_empty())
    }
}

/// The number of characters that an excerpt shows on each side of its column.
const AROUND: usize = 40;

/// The displayed excerpt of a line: all of it, or the part around a column.
fn excerpt(line: &str, column: u32) -> String {
    let from = (column as usize).saturating_sub(AROUND + 1);
    let mut letters = line.chars().skip(from);
    let part: String = letters.by_ref().take(2 * AROUND).map(|letter| if letter.is_control() { ' ' } else { letter }).collect();
    let (before, after) = (if from > 0 { ".." } else { "" }, if letters.next().is_some() { ".." } else { "" });
    format!("{before}{part}{after}")
}

/// A streaming decoder from bytes to a [`Text`].
#[derive(Debug, Default)]
pub struct Decoder {
    /// The byte order mark, once enough bytes have arrived.
    mark: Option<Bom>,
    /// The first bytes, which show whether the file is text.
    sample: Vec<u8>,
    /// Bytes that cannot be decoded until more arrive.
    rest: Vec<u8>,
    text: String,
    lines: Vec<u32>,
    /// True if the input ends in a `\r` that may be the start of `\r\n`.
    held_return: bool,
    carriage_returns: bool,
    /// The offsets of the first [`LOST_MAX`] invalid sequences or unpaired surrogates; `lost_count` counts all of them.
    lost: Vec<u32>,
    lost_count: u64,
    /// True if the input exceeded the size limit and was truncated.
    cut: bool,
}

const LOST_MAX: usize = 200;

impl Decoder {
    /// Decodes the next chunk of the file.
    pub fn push(&mut self, bytes: &[u8]) {
        self.sample.extend_from_slice(&bytes[..bytes.len().min(SAMPLE - self.sample.len())]);
        if self.mark.is_none() {
            self.rest.extend_from_slice(bytes);
            if self.rest.len() < 4 {
                return;
            }
            let begin = std::mem::take(&mut self.rest);
            self.begin(&begin);
            return;
        }
        self.decode(bytes);
    }

    /// Whether more bytes cannot change the result of [`Decoder::check_text`].
    pub(crate) fn has_sample(&self) -> bool {
        self.sample.len() == SAMPLE
    }

    /// The error for a compressed or binary file.
    pub(crate) fn check_text(&self) -> Result<(), Finding> {
        check_text(&self.sample)
    }

    /// Removes and returns the text decoded so far, for a streaming reader.
    pub(crate) fn take(&mut self) -> String {
        self.lines.truncate(1);
        self.lost.clear();
        std::mem::take(&mut self.text)
    }

    /// Reserves memory for a file of this size.
    pub fn reserve(&mut self, bytes: usize) {
        self.text.reserve(bytes.min(BYTES_MAX));
    }

    /// Ends the input. Returns the text and the findings about its encoding. A binary file has no text.
    pub fn finish(mut self) -> (Text, Vec<Finding>) {
        if let Err(finding) = self.check_text() {
            return (Text { lines: vec![0], ..Text::default() }, vec![finding]);
        }
        if self.mark.is_none() {
            let begin = std::mem::take(&mut self.rest);
            self.begin(&begin);
        }
        if !self.rest.is_empty() {
            self.lose();
        }
        self.put("");
        if self.held_return {
            self.text.push('\r');
        }
        if self.lines.is_empty() {
            self.lines.push(0);
        }
        let returns_only = self.lines.len() == 1 && self.text.contains('\r');
        if returns_only {
            self.end_lines_at_returns();
        }
        let utf16 = matches!(self.mark, Some(Bom::Utf16Le | Bom::Utf16Be));
        let text = Text { text: self.text, lines: self.lines, files: Vec::new() };
        let mut findings = Vec::new();
        if utf16 {
            findings.push(Finding::notice("utf-16", &[]));
        }
        if self.carriage_returns {
            findings.push(Finding::notice("crlf", &[]));
        }
        if returns_only {
            findings.push(Finding::notice("cr", &[]));
        }
        if self.cut {
            findings.push(Finding::error("file-too-large", &[("max", &(BYTES_MAX >> 20).to_string())]));
        }
        let expected = if utf16 { "UTF-16" } else { "UTF-8" };
        findings.extend(self.lost.iter().map(|at| text.locate(Finding::error("not-utf-8", &[("encoding", expected)]), *at)));
        let more = self.lost_count - self.lost.len() as u64;
        if more > 0 {
            findings.push(Finding::error("not-utf-8-more", &[("n", &more.to_string()), ("encoding", expected)]));
        }
        (text, findings)
    }

    fn begin(&mut self, bytes: &[u8]) {
        let mark = Bom::from(bytes);
        self.mark = Some(mark);
        self.lines.push(0);
        // The mark of UTF-7 is also ordinary text.
        let is_known = matches!(mark, Bom::Utf8 | Bom::Utf16Le | Bom::Utf16Be);
        self.decode(if is_known { &bytes[mark.len()..] } else { bytes });
    }

    fn decode(&mut self, bytes: &[u8]) {
        let room = BYTES_MAX.saturating_sub(self.text.len());
        self.cut |= bytes.len() > room;
        let mut bytes = &bytes[..bytes.len().min(room)];
        let mut joined = std::mem::take(&mut self.rest);
        if !joined.is_empty() {
            joined.extend_from_slice(bytes);
            bytes = &joined;
        }
        match self.mark {
            Some(Bom::Utf16Le) => self.utf16(bytes, u16::from_le_bytes),
            Some(Bom::Utf16Be) => self.utf16(bytes, u16::from_be_bytes),
            _ => self.utf8(bytes),
        }
    }

    fn utf8(&mut self, mut bytes: &[u8]) {
        loop {
            let error = match std::str::from_utf8(bytes) {
                Ok(text) => return self.put(text),
                Err(error) => error,
            };
            let (good, bad) = bytes.split_at(error.valid_up_to());
            self.put(std::str::from_utf8(good).unwrap_or_default());
            let Some(length) = error.error_len() else {
                self.rest = bad.to_vec();
                return;
            };
            self.lose();
            bytes = &bad[length..];
        }
    }

    fn utf16(&mut self, bytes: &[u8], unit: fn([u8; 2]) -> u16) {
        let mut pairs = bytes.as_chunks().0;
        // A high surrogate waits for its partner.
        if let [before @ .., last] = pairs
            && (0xd800..0xdc00).contains(&unit(*last))
        {
            pairs = before;
        }
        for letter in char::decode_utf16(pairs.iter().map(|pair| unit(*pair))) {
            match letter {
                Ok(letter) => self.put(letter.encode_utf8(&mut [0; 4])),
                Err(_) => self.lose(),
            }
        }
        self.rest = bytes[2 * pairs.len()..].to_vec();
    }

    /// Appends U+FFFD for undecodable input and records its offset.
    fn lose(&mut self) {
        self.put("");
        if self.lost.len() < LOST_MAX {
            self.lost.push(self.text.len() as u32 + u32::from(self.held_return));
        }
        self.lost_count += 1;
        self.put("\u{fffd}");
    }

    fn put(&mut self, text: &str) {
        let mut left = text;
        if self.held_return && !left.is_empty() {
            self.held_return = false;
            if left.starts_with('\n') { self.carriage_returns = true } else { self.text.push('\r') }
        }
        while let Some(at) = left.bytes().position(|byte| byte == b'\n' || byte == b'\r') {
            let (before, rest) = left.split_at(at);
            self.text.push_str(before);
            if let Some(after) = rest.strip_prefix('\n') {
                self.end_line();
                left = after;
            } else if let Some(after) = rest.strip_prefix("\r\n") {
                self.carriage_returns = true;
                self.end_line();
                left = after;
            } else if rest.len() == 1 {
                self.held_return = true;
                return;
            } else {
                self.text.push('\r');
                left = &rest[1..];
            }
        }
        self.text.push_str(left);
    }

    /// Treats each `\r` as a line break. Byte offsets do not change.
    fn end_lines_at_returns(&mut self) {
        self.text = self.text.replace('\r', "\n");
        let ends = self.text.bytes().enumerate().filter(|(_, byte)| *byte == b'\n');
        self.lines.extend(ends.map(|(at, _)| at as u32 + 1));
    }

    fn end_line(&mut self) {
        self.text.push('\n');
        self.lines.push(self.text.len() as u32);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(bytes: &[u8], piece: usize) -> (Text, Vec<Finding>) {
        let mut decoder = Decoder::default();
        bytes.chunks(piece).for_each(|piece| decoder.push(piece));
        decoder.finish()
    }

    #[test]
    fn any_chunk_size_gives_the_same_text() {
        let crlf = "a\r\nb\rc\r\r\nñ🦀\r\n";
        let utf16 = |big: bool, mark: bool| -> Vec<u8> {
            let mark = if mark { "\u{feff}" } else { "" };
            let units: Vec<u16> = format!("{mark}{crlf}").encode_utf16().collect();
            units.iter().flat_map(|unit| if big { unit.to_be_bytes() } else { unit.to_le_bytes() }).collect()
        };
        let broken = b"good\nbad \xff\xc3( tail\xe2\x82";
        let files: [Vec<u8>; 8] = [
            crlf.into(),
            crlf.replace('\n', "").into(),
            format!("\u{feff}{crlf}").into(),
            utf16(false, true),
            utf16(true, true),
            [vec![b'x', 0], utf16(false, false)].concat(),
            broken.to_vec(),
            Vec::new(),
        ];
        for file in files {
            let whole = read(&file, usize::MAX);
            for piece in [1, 2, 3, 5, 7] {
                assert_eq!(read(&file, piece), whole, "{file:?}, {piece}");
            }
        }
        assert_eq!(read(crlf.as_bytes(), 9).0.as_str(), "a\nb\rc\r\nñ🦀\n");
        assert_eq!(read(&utf16(true, true), 9).0.as_str(), "a\nb\rc\r\nñ🦀\n");
    }

    #[test]
    fn carriage_returns_end_lines_only_without_line_feeds() {
        let (text, findings) = read(b"a\rb\r\rc \xff\r", 2);
        assert_eq!((text.as_str(), text.lines(), text.line(2), text.line(4)), ("a\nb\n\nc \u{fffd}\n", 5, "b", "c \u{fffd}"));
        let places: Vec<_> = findings.iter().map(|finding| (finding.code, finding.line, finding.column)).collect();
        assert_eq!(places, [("cr", 0, 0), ("not-utf-8", 4, 3)]);
        let (text, findings) = read(b"a\rb\nc", 9);
        assert_eq!((text.as_str(), text.lines(), findings.len()), ("a\rb\nc", 2, 0));
    }

    #[test]
    fn invalid_bytes_are_replaced_and_reported_with_their_position() {
        let (text, findings) = read(b"good\nbad \xff\xc3( tail\xe2\x82", 100);
        assert_eq!(text.as_str(), "good\nbad \u{fffd}\u{fffd}( tail\u{fffd}");
        let places: Vec<_> = findings.iter().map(|finding| (finding.code, finding.line, finding.column)).collect();
        assert_eq!(places, [("not-utf-8", 2, 5), ("not-utf-8", 2, 6), ("not-utf-8", 2, 13)]);
    }

    #[test]
    fn lines_and_places_are_counted_from_one() {
        let text = Text::new("äb\n\ncd".to_owned());
        assert_eq!((text.lines(), text.line(1), text.line(2), text.line(3), text.line(4)), (3, "äb", "", "cd", ""));
        assert_eq!([0, 2, 3, 4, 5, 6].map(|at| text.place(at)), [(1, 1), (1, 2), (1, 3), (2, 1), (3, 1), (3, 2)]);
        assert_eq!(text.locate(Finding::error("x", &[]), 6).excerpt, "cd");
    }
}
