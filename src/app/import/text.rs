//! Decodes a file's bytes into text.
//!
//! Reads UTF-8, or UTF-16 with a byte order mark. A file with any other bytes is refused at the first of them. `encoding_rs`
//! would do this in one call, but its tables for other encodings add 120 kB to the compressed module.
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

    /// The text of a file that was refused.
    pub(super) fn empty() -> Text {
        Text { lines: vec![0], ..Text::default() }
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
    /// In UTF-16, the bytes since the last character of Latin-1. Appended text in another encoding would be among them.
    wide: Vec<u8>,
    text: String,
    lines: Vec<u32>,
    /// The line breaks that [`Decoder::take`] has removed, and the characters after the last of them.
    taken: (u32, u32),
    /// True if the input ends in a `\r` that may be the start of `\r\n`.
    held_return: bool,
    carriage_returns: bool,
    /// Why decoding has stopped at the end of `text`.
    refusal: Option<Finding>,
    /// True if the input exceeded the size limit and was truncated.
    cut: bool,
}

/// The fewest units of UTF-16 that are taken for other text. A shorter stretch of Chinese may look like it by chance.
const APPENDED_MIN: usize = 8;
/// The byte order mark and the line feed in the other byte order. Neither is a character.
const SWAPPED: [u16; 2] = [0xfffe, 0x0a00];

/// Whether a stretch of UTF-16 without Latin-1 is text in another encoding. `www/base/text.ts` has the same rule.
///
/// Almost any bytes are valid UTF-16, and Thai, Russian and much Japanese consist of ASCII bytes. So this looks for the borders of
/// words: three among ASCII bytes, or one in whole lines of UTF-8.
fn is_appended(units: &[u16], bytes: &[u8]) -> bool {
    if units.iter().any(|unit| SWAPPED.contains(unit)) {
        return true;
    }
    let is_lines = bytes.ends_with(b"\n") && std::str::from_utf8(bytes).is_ok();
    if is_lines && has_word_borders(units, 1) {
        return true;
    }
    units.split(|unit| !unit.to_le_bytes().is_ascii()).any(|ascii| has_word_borders(ascii, 3))
}

/// A repeated unit counts once, because it may draw a line.
fn has_word_borders(units: &[u16], least: usize) -> bool {
    units.len() >= APPENDED_MIN && units.chunk_by(u16::eq).filter(|same| is_word_border(same[0])).count() >= least
}

/// Whether one byte of a unit separates words, and the other can stand beside it. Few common characters are like this. A zero is
/// the rest of a character in the other byte order.
fn is_word_border(unit: u16) -> bool {
    let [low, high] = unit.to_le_bytes();
    let separates = |byte: u8| b" \"=".contains(&byte);
    let may_adjoin = |byte: u8| separates(byte) || byte == 0 || byte.is_ascii_alphanumeric();
    (separates(low) && may_adjoin(high)) || (separates(high) && may_adjoin(low))
}

/// The text at the start of a file, up to any invalid byte. It serves to recognize the file's format.
pub fn start_of(bytes: &[u8]) -> String {
    let mut decoder = Decoder::default();
    decoder.push(bytes);
    decoder.take()
}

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

    /// Whether enough bytes have arrived to tell a binary file from a text.
    pub(crate) fn has_sample(&self) -> bool {
        self.sample.len() == SAMPLE
    }

    /// The error for a compressed or binary file, or for the first invalid bytes so far.
    pub(crate) fn check(&self) -> Result<(), Finding> {
        check_text(&self.sample)?;
        let Some(refusal) = self.refusal.clone() else { return Ok(()) };
        let (breaks, characters) = self.end();
        Err(refusal.at(breaks.saturating_add(1), characters.saturating_add(1)))
    }

    /// Removes and returns the text decoded so far, for a streaming reader.
    pub(crate) fn take(&mut self) -> String {
        self.taken = self.end();
        self.lines.truncate(1);
        std::mem::take(&mut self.text)
    }

    /// Reserves memory for a file of this size.
    pub fn reserve(&mut self, bytes: usize) {
        self.text.reserve(bytes.min(BYTES_MAX));
    }

    /// Ends the input. Returns the text and the findings about its form, or the reason why the file is no text.
    pub fn finish(mut self) -> Result<(Text, Vec<Finding>), Finding> {
        if self.mark.is_none() {
            let begin = std::mem::take(&mut self.rest);
            self.begin(&begin);
        }
        if !self.cut {
            self.end_input();
        }
        if self.held_return {
            self.text.push('\r');
        }
        let returns_only = self.lines.len() == 1 && self.text.contains('\r');
        if returns_only {
            self.end_lines_at_returns();
        }
        self.check()?;
        let mut findings = Vec::new();
        if self.is_utf16() {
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
        Ok((Text { text: self.text, lines: self.lines, files: Vec::new() }, findings))
    }

    /// The line breaks up to the end of the decoded text, and the characters after the last of them.
    fn end(&self) -> (u32, u32) {
        let last_line = &self.text[self.lines.last().map_or(0, |start| *start as usize)..];
        let characters = last_line.chars().count() as u32;
        let (taken_breaks, taken_characters) = self.taken;
        match self.lines.len() as u32 {
            0 | 1 => (taken_breaks, taken_characters.saturating_add(characters)),
            lines => (taken_breaks.saturating_add(lines - 1), characters),
        }
    }

    fn is_utf16(&self) -> bool {
        matches!(self.mark, Some(Bom::Utf16Le | Bom::Utf16Be))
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
        if self.refusal.is_some() {
            return;
        }
        let room = BYTES_MAX.saturating_sub(self.text.len() + self.wide.len());
        self.cut |= bytes.len() > room;
        let mut bytes = &bytes[..bytes.len().min(room)];
        let mut joined = std::mem::take(&mut self.rest);
        if !joined.is_empty() {
            joined.extend_from_slice(bytes);
            bytes = &joined;
        }
        if self.is_utf16() { self.utf16(bytes) } else { self.utf8(bytes) }
    }

    fn utf8(&mut self, bytes: &[u8]) {
        let error = match std::str::from_utf8(bytes) {
            Ok(text) => return self.accept(text),
            Err(error) => error,
        };
        let (good, bad) = bytes.split_at(error.valid_up_to());
        self.accept(std::str::from_utf8(good).unwrap_or_default());
        match bad {
            // Both byte order marks of UTF-16 begin like this.
            [0xfe | 0xff, ..] => self.refuse("UTF-16"),
            _ if error.error_len().is_some() => self.refuse("Windows-1252"),
            _ => self.rest = bad.to_vec(),
        }
    }

    fn utf16(&mut self, bytes: &[u8]) {
        let (pairs, rest) = bytes.as_chunks();
        for pair in pairs {
            match u8::try_from(self.unit(*pair)) {
                Ok(latin) => {
                    self.end_wide();
                    self.accept(char::from(latin).encode_utf8(&mut [0; 4]));
                }
                Err(_) => self.wide.extend_from_slice(pair),
            }
        }
        self.rest = rest.to_vec();
    }

    fn unit(&self, pair: [u8; 2]) -> u16 {
        if self.mark == Some(Bom::Utf16Be) { u16::from_be_bytes(pair) } else { u16::from_le_bytes(pair) }
    }

    /// Decodes the bytes in `wide`, unless they are in another encoding.
    fn end_wide(&mut self) {
        if self.wide.is_empty() {
            return;
        }
        let bytes = std::mem::take(&mut self.wide);
        let units: Vec<u16> = bytes.as_chunks().0.iter().map(|pair| self.unit(*pair)).collect();
        match String::from_utf16(&units) {
            Ok(text) if !is_appended(&units, &bytes) => self.accept(&text),
            _ => self.refuse(self.likely_in_utf16(&bytes)),
        }
    }

    /// The likely encoding of bytes that do not belong in a UTF-16 file.
    fn likely_in_utf16(&self, bytes: &[u8]) -> &'static str {
        let is_swapped = matches!(bytes, [0, _, ..] | [_, 0, ..] | [0xfe, 0xff, ..] | [0xff, 0xfe, ..]);
        if is_swapped {
            return if self.mark == Some(Bom::Utf16Be) { "UTF-16LE" } else { "UTF-16BE" };
        }
        if std::str::from_utf8(bytes).is_ok() { "UTF-8" } else { "Windows-1252" }
    }

    fn end_input(&mut self) {
        if self.rest.is_empty() {
            self.end_wide();
        } else if self.is_utf16() {
            self.wide.append(&mut self.rest);
            self.refuse(self.likely_in_utf16(&self.wide));
        } else {
            self.refuse("Windows-1252");
        }
    }

    /// Appends valid text, up to any zero. UTF-16 without its mark is valid UTF-8, in which every other character is a zero.
    fn accept(&mut self, text: &str) {
        if self.refusal.is_some() {
            return;
        }
        let Some((before, _)) = text.split_once('\0') else { return self.put(text) };
        self.put(before);
        self.refusal = Some(Finding::error("unmarked-utf-16", &[]));
    }

    /// Stops at the end of the text so far, where the file probably has this other encoding.
    fn refuse(&mut self, likely: &str) {
        let encoding = match self.mark {
            Some(Bom::Utf16Le) => "UTF-16LE",
            Some(Bom::Utf16Be) => "UTF-16BE",
            _ => "UTF-8",
        };
        self.refusal.get_or_insert_with(|| Finding::error("not-utf-8", &[("encoding", encoding), ("likely", likely)]));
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

    fn read(bytes: &[u8], piece: usize) -> Result<(Text, Vec<Finding>), Finding> {
        let mut decoder = Decoder::default();
        bytes.chunks(piece).for_each(|piece| decoder.push(piece));
        decoder.finish()
    }

    #[test]
    fn carriage_returns_end_lines_only_without_line_feeds() {
        let (text, findings) = read(b"a\rb\r\rc\r", 2).unwrap();
        assert_eq!((text.as_str(), text.lines(), text.line(2), findings[0].code), ("a\nb\n\nc\n", 5, "b", "cr"));
        let (text, findings) = read(b"a\rb\nc", 9).unwrap();
        assert_eq!((text.as_str(), text.lines(), findings.len()), ("a\rb\nc", 2, 0));
    }

    #[test]
    fn lines_and_places_are_counted_from_one() {
        let (text, _) = read("äb\n\ncd".as_bytes(), 9).unwrap();
        assert_eq!((text.lines(), text.line(1), text.line(2), text.line(3), text.line(4)), (3, "äb", "", "cd", ""));
        assert_eq!([0, 2, 3, 4, 5, 6].map(|at| text.place(at)), [(1, 1), (1, 2), (1, 3), (2, 1), (3, 1), (3, 2)]);
        assert_eq!(text.locate(Finding::error("x", &[]), 6).excerpt, "cd");
    }
}
