//! Reads events in JSON: one object per line, pretty-printed, or in an array. The format is specified in `docs/reference/trace-format.md`.

mod record;

pub(super) use record::names_host;

use super::format::{FormatReader, SLICE, Skipped};
use super::trace::{Draft, Executions};
use crate::finding::Finding;
use crate::text::{File, Text};
use netsplit_base::json_reader::{Json, Unexpected};
use record::{Assumed, Record};

/// An incremental reader for JSON events.
#[derive(Debug, Default)]
pub struct Reader {
    /// The file to read; `None` for the whole text.
    file: Option<File>,
    /// The byte offset to read next; `line` is the line reached by the last slice.
    at: u32,
    line: u32,
    /// The byte offset by which the current object must end, so that a truncated line does not swallow the next one.
    limit: u32,
    /// True if the array of events is a member of an enclosing object.
    wrapped: bool,
    any_event: bool,
    assumed: Assumed,
    comments: Skipped,
    into: Executions,
}

impl Reader {
    /// A reader at the start of a file.
    pub fn new() -> Reader {
        Reader::default()
    }

    /// A reader for one file, which starts with `head`.
    pub(super) fn of(head: &str, file: File) -> Reader {
        let events = |_: &str, value: &str| value.strip_prefix('[').is_some_and(begins_with_event);
        let array = find_value(head, events).filter(|_| !begins_with_event(head));
        Reader { file: Some(file), at: file.from + array.unwrap_or(0) as u32, wrapped: array.is_some(), ..Reader::new() }
    }

    /// The next line to read, from 1.
    pub fn line(&self) -> u32 {
        self.line.max(1)
    }

    /// The executions that were read, and the unescaped strings that they refer to.
    pub fn into_drafts(self) -> (Vec<Draft>, String) {
        (self.into.drafts, self.into.texts.made)
    }

    /// Reads until the file ends or `spent` returns true. Returns true at the end of the file.
    pub fn work(&mut self, text: &Text, spent: &mut dyn FnMut() -> bool) -> bool {
        let file = self.file.unwrap_or(text.all());
        while self.at < file.to {
            let until = file.to.min(self.at + SLICE as u32);
            while self.at < until {
                self.step(text, file);
            }
            if spent() {
                break;
            }
        }
        self.line = text.line_of(self.at) + u32::from(self.at >= file.to);
        self.at >= file.to
    }

    /// Reads an object, or one character between objects.
    fn step(&mut self, text: &Text, file: File) {
        let rest = text.slice((self.at, file.to));
        let line_end = || self.at + rest.find('\n').unwrap_or(rest.len()) as u32;
        self.at = match rest.chars().next() {
            None => file.to,
            // Another array might hold more events, so it is not passed over.
            Some(']') if std::mem::take(&mut self.wrapped) => rest.find('[').map_or(file.to, |at| self.at + at as u32),
            Some('[') if rest[1..].trim_start().starts_with(['{', ']']) => self.at + 1,
            Some(sign) if sign.is_whitespace() || matches!(sign, ',' | ']' | '\u{1e}' | '\u{feff}') => {
                self.at + sign.len_utf8() as u32
            }
            Some('{') => {
                if self.at >= self.limit {
                    self.limit = next_object(text, text.line_of(self.at), file);
                }
                self.record(text, self.limit)
            }
            Some(sign) if matches!(sign, '#' | '`') || rest.starts_with("//") => {
                self.comments.add(text.line_of(self.at));
                line_end()
            }
            Some(_) => self.record(text, line_end()),
        };
    }

    /// Reads an object that ends by offset `limit`. Returns the byte offset at which to continue.
    fn record(&mut self, text: &Text, limit: u32) -> u32 {
        let record = Record::read(text, (self.at, limit), &mut self.into.texts);
        let end = record.end().unwrap_or(limit);
        self.any_event |= record.add(text, &mut self.into, &mut self.assumed);
        end
    }
}

impl FormatReader for Reader {
    fn read(&mut self, text: &Text, into: &mut Executions, spent: &mut dyn FnMut() -> bool) -> bool {
        self.into = std::mem::take(into);
        let done = self.work(text, spent);
        *into = std::mem::take(&mut self.into);
        if done {
            into.findings.extend(self.comments.finding(text));
            if !self.any_event {
                let is_array = self.file.is_some_and(|file| super::raft_log::libraries::is_record_array(text, file));
                let finding = if is_array { Finding::error("raft-array", &[]) } else { Finding::error("no-lines", &[]) };
                into.findings.push(text.locate(finding, self.file.map_or(0, |file| file.from)));
            }
        }
        done
    }

    fn position(&self, _: &Text) -> u32 {
        self.at
    }
}

/// The byte offset at which the object on `line` must end: before the next line that opens an object or array at about the
/// same indentation or less.
fn next_object(text: &Text, line: u32, file: File) -> u32 {
    let indent = |line: &str| line.len() - line.trim_start().len();
    // One more, for an array that opens on the line of its first object.
    let most = indent(text.line(line)) + 1;
    let begins = |line: &str| indent(line) <= most && line.trim_start().starts_with(['{', '[']);
    let end = (line + 1..=file.last).find(|next| begins(text.line(*next))).map_or(file.to, |next| text.line_start(next));
    text.slice((0, end)).trim_end().len() as u32
}

/// True if the text begins with an object that names a host.
pub(super) fn begins_with_event(head: &str) -> bool {
    find_value(head, |key, _| names_host(key)).is_some()
}

/// The byte offset of the first value that `wanted` accepts in a possibly truncated object. `wanted` gets the key and the text
/// from the value onward.
fn find_value(head: &str, wanted: impl Fn(&str, &str) -> bool) -> Option<usize> {
    const FOUND: &str = "";
    let stop = Json::new(head).object(|json, key, _| {
        json.peek();
        let at = json.position();
        if wanted(&key, &head[at..]) { Err(Unexpected { at, expected: FOUND }) } else { json.any().map(drop) }
    });
    stop.err().filter(|stop| stop.expected == FOUND).map(|stop| stop.at)
}
