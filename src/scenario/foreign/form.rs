//! Detects the form of each file and reads all files into the same executions.

use super::finding::Finding;
use super::import::{Format, Options};
use super::text::{File, Text};
use super::trace::Executions;
use super::{jsonl, shiviz};
use std::fmt::Debug;

/// The reader of one form of log.
pub(super) trait Form: Debug + Send + Sync {
    /// Continues until all is read, or until `spent` returns true. True when all is read.
    fn read(&mut self, text: &Text, into: &mut Executions, spent: &mut dyn FnMut() -> bool) -> bool;

    /// How far it has got, in bytes of the text.
    fn position(&self, text: &Text) -> u32;
}

/// Reads the files of a text one after the other, in slices.
#[derive(Debug, Default)]
pub(super) struct Reading {
    text: Text,
    executions: Executions,
    form: Option<Box<dyn Form>>,
    /// The number of files begun.
    begun: usize,
    /// Files without a parser, JSON or vector clocks, and whether there is any other.
    unknown: Vec<File>,
    any_known: bool,
    position: u32,
}

impl Reading {
    pub(super) fn new(text: Text) -> Reading {
        Reading { text, ..Reading::default() }
    }

    /// How far it has got, in bytes of the text.
    pub(super) fn position(&self) -> u32 {
        self.position
    }

    /// Continues until all is read, or until `spent` returns true. True when all is read.
    pub(super) fn work(&mut self, options: &Options, spent: &mut dyn FnMut() -> bool) -> bool {
        loop {
            if let Some(form) = &mut self.form {
                let done = form.read(&self.text, &mut self.executions, spent);
                self.position = self.position.max(form.position(&self.text));
                if !done {
                    return false;
                }
                self.form = None;
            } else if let Some(file) = self.text.file(self.begun) {
                self.begun += 1;
                self.begin(file, options);
            } else if self.unknown.is_empty() {
                return true;
            } else {
                self.begin_unknown();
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
        match detect(&self.text, file, options) {
            Ok(None) => return self.unknown.push(file),
            Ok(form) => self.form = form,
            Err(wrong) => self.executions.findings.extend(wrong),
        }
        self.any_known = true;
    }

    fn begin_unknown(&mut self) {
        let unknown = std::mem::take(&mut self.unknown);
        if !self.any_known {
            self.form = without_clocks(&self.text);
        }
        if self.form.is_none() {
            let refusal = |file: &File| self.text.locate(Finding::error("unknown-form", &[]), file.from);
            self.executions.findings.extend(unknown.iter().map(refusal));
        }
    }
}

/// The reader for a file that has a parser, JSON or vector clocks.
fn detect(text: &Text, file: File, options: &Options) -> Result<Option<Box<dyn Form>>, Vec<Finding>> {
    let first = text.head(file).next().map_or("", |(_, line)| line);
    let parser = options.parser.is_some() || ["(?<host>", "(?<clock>", "(?<event>"].iter().all(|group| first.contains(group));
    if options.format.map_or(first.starts_with('{') && !parser, |format| format == Format::JsonLines) {
        return Ok(Some(Box::new(jsonl::Reader::of(file))));
    }
    if options.format.is_none() && !parser && !first.contains("(?") && !text.line(file.first).is_empty() {
        return Ok(None);
    }
    let layout = shiviz::Layout::at(
        text,
        file,
        options.parser.is_none().then_some(file.first),
        options.parser.as_deref(),
        options.delimiter.as_deref(),
    )?;
    Ok(Some(Box::new(shiviz::Reader::until(layout, file.to))))
}

// Logs without clocks are read all at once, because a message is sent in one file and received in another.

/// The reader for a text whose lines tell of messages but have no clocks.
fn without_clocks(_text: &Text) -> Option<Box<dyn Form>> {
    None
}
