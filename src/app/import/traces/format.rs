//! Reads all files, each in its own format, into the same executions.

use super::importer::Options;
use super::raft_log::libraries;
use super::trace::Executions;
use super::{detect, raft_log, spans, timed};
use crate::finding::Finding;
use crate::text::{File, Text};
use std::collections::VecDeque;
use std::fmt::Debug;

/// The reader of one log format.
pub(super) trait FormatReader: Debug + Send + Sync {
    /// Reads until the input ends or `spent` returns true. Returns true at the end of the input.
    fn read(&mut self, text: &Text, into: &mut Executions, spent: &mut dyn FnMut() -> bool) -> bool;

    /// The byte offset reached in the text.
    fn position(&self, text: &Text) -> u32;
}

/// The number of bytes read between checks of the time budget.
pub(super) const SLICE: usize = 4_096;

/// Iterates over the lines of a file, in slices.
#[derive(Debug, Default)]
pub(super) struct Lines {
    left: std::ops::Range<u32>,
    /// Work since the last check of the time budget, in bytes.
    cost: usize,
}

impl Lines {
    pub(super) fn of(file: File) -> Lines {
        Lines { left: file.first..file.last + 1, cost: 0 }
    }

    pub(super) fn next(&mut self, text: &Text) -> Option<u32> {
        self.left.next().inspect(|line| self.cost += text.line(*line).len() + 8)
    }

    /// Counts a second visit to a line as work.
    pub(super) fn charge(&mut self, text: &Text, line: u32) {
        self.cost += text.line(line).len() + 8;
    }

    /// True if reading should yield: a full slice was read and the time budget is spent.
    pub(super) fn pause(&mut self, spent: &mut dyn FnMut() -> bool) -> bool {
        if self.cost < SLICE {
            return false;
        }
        self.cost = 0;
        spent()
    }

    pub(super) fn position(&self, text: &Text) -> u32 {
        text.line_start(self.left.start)
    }
}

/// The count of nonblank lines that belong to no event, and the number of the first.
#[derive(Debug, Default)]
pub(super) struct Skipped {
    count: u32,
    first: Option<u32>,
}

impl Skipped {
    pub(super) fn add(&mut self, line: u32) {
        self.count += 1;
        self.first = Some(self.first.map_or(line, |first| first.min(line)));
    }

    pub(super) fn finding(&self, text: &Text) -> Option<Finding> {
        self.finding_as("skipped", text)
    }

    pub(super) fn finding_as(&self, code: &'static str, text: &Text) -> Option<Finding> {
        Some(text.locate(Finding::notice(code, &[("n", &self.count.to_string())]), text.line_start(self.first?)))
    }
}

/// The name of a host that has a file of its own.
pub(super) fn host_of_file(path: &str) -> &str {
    let name = [".log", ".txt", ".json", ".jsonl"].iter().fold(path, |path, ending| path.trim_end_matches(ending));
    if name.is_empty() { "log" } else { name }
}

/// Reads the files of a text one after the other, in slices.
#[derive(Debug, Default)]
pub(super) struct Reading {
    text: Text,
    executions: Executions,
    reader: Option<Box<dyn FormatReader>>,
    /// The number of files that reading has started on.
    begun: usize,
    /// Deferred files without a parser, JSON or vector clocks. `file_by_file` is true once the text cannot be one Raft log.
    unknown: VecDeque<File>,
    file_by_file: bool,
    /// The name of the last file. The text has no name for a single file.
    last_file: String,
    /// True if the user said that the text is a Raft log.
    expects_raft: bool,
    position: u32,
}

impl Reading {
    pub(super) fn new(text: Text, last_file: Option<String>, expects_raft: bool) -> Reading {
        Reading { text, last_file: last_file.unwrap_or_else(|| "log".to_owned()), expects_raft, ..Reading::default() }
    }

    /// The byte offset reached in the text.
    pub(super) fn position(&self) -> u32 {
        self.position
    }

    /// Reads until all files end or `spent` returns true. Returns true when all files are read.
    pub(super) fn work(&mut self, options: &Options, spent: &mut dyn FnMut() -> bool) -> bool {
        loop {
            if let Some(reader) = &mut self.reader {
                let done = reader.read(&self.text, &mut self.executions, spent);
                self.position = self.position.max(reader.position(&self.text));
                if !done {
                    return false;
                }
                self.reader = None;
            } else if let Some(file) = self.text.file(self.begun) {
                self.begun += 1;
                self.begin(file, options);
            } else if let Some(file) = self.unknown.pop_front() {
                self.begin_unknown(file);
            } else if !self.executions.spans.is_empty() {
                self.reader = Some(Box::new(spans::Events::of(std::mem::take(&mut self.executions.spans))));
            } else {
                return true;
            }
            if spent() {
                return false;
            }
        }
    }

    /// The executions, with the text that they refer to.
    pub(super) fn finish(mut self) -> Executions {
        self.executions.texts.file = self.text;
        self.executions
    }

    fn begin(&mut self, file: File, options: &Options) {
        if self.text.slice((file.from, file.to)).trim().is_empty() {
            // One process of several may have logged nothing.
            let finding = if self.text.as_str().trim().is_empty() { Finding::error } else { Finding::notice };
            return self.executions.findings.push(finding("empty", &[]).in_file(self.text.source(file.first).0));
        }
        let detects = options.format.is_none() && options.parser.is_none();
        if detects && !self.file_by_file && libraries::is_logger_json(&self.text, file) && self.begin_library() {
            return;
        }
        match detect::reader_for(&self.text, file, options, &mut self.executions.findings) {
            Ok(None) => return self.unknown.push_back(file),
            Ok(reader) => self.reader = reader,
            Err(wrong) => self.executions.findings.extend(wrong),
        }
        self.file_by_file = true;
    }

    /// Starts reading all files as the log of a Raft library. Returns false if they are none.
    fn begin_library(&mut self) -> bool {
        let Some(reader) = libraries::Reader::detect(&self.text, &self.last_file, self.expects_raft) else { return false };
        self.reader = Some(Box::new(reader));
        self.begun = usize::MAX;
        self.unknown.clear();
        true
    }

    fn begin_unknown(&mut self, file: File) {
        // Raft logs are read all at once, because a message is sent in one file and received in another.
        let together = !std::mem::replace(&mut self.file_by_file, true);
        if together && self.begin_library() {
            return;
        }
        let timed = timed::Reader::detect(&self.text, file, &self.last_file);
        // Servers with names instead of numbers are read as the hosts of a timed log.
        let expected = || self.expects_raft && (timed.is_none() || raft_log::numbers_servers(&self.text));
        if together && (expected() || raft_log::recognizes(&self.text)) {
            self.reader = Some(Box::new(raft_log::Reader::default()));
            self.unknown.clear();
        } else if let Some(reader) = timed {
            self.reader = Some(Box::new(reader));
        } else {
            self.executions.findings.push(self.text.locate(Finding::error("unknown-form", &[]), file.from));
        }
    }
}
