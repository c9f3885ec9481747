//! Turns the bytes of one or more files into traces, in slices.

use super::format::Reading;
use super::trace::{Build, Draft, Executions, Texts, Trace};
use crate::finding::{Finding, Findings, Weight};
use crate::text::{BYTES_MAX, Decoder, Text};
use netsplit_base::sorted;
use std::sync::Arc;

/// The codes of the notices about lines that belong to no event.
const SKIPS: [&str; 4] = ["skipped", "passed-over", "raft-skipped", "raft-no-server"];

/// The format of a trace file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// The format of ShiViz and GoVector; see [`shiviz`](super::shiviz).
    Shiviz,
    /// One JSON object per line; see [`jsonl`](super::jsonl).
    JsonLines,
}

impl Format {
    /// All formats, with their names.
    pub const ALL: [(&'static str, Format); 2] = [("shiviz", Format::Shiviz), ("jsonl", Format::JsonLines)];
}

/// The options of an import.
#[derive(Clone, Debug)]
pub struct Options {
    /// The format. `None` means ShiViz if a parser is given, and otherwise detects it for each file.
    pub format: Option<Format>,
    /// The parser pattern, for a file that has no header lines with a parser and a delimiter.
    pub parser: Option<String>,
    /// A delimiter pattern that overrides the file's.
    pub delimiter: Option<String>,
}

/// The result of an import.
#[derive(Debug, Default)]
pub struct Imported {
    /// The executions, ordered by descending number of events as in ShiViz.
    pub traces: Vec<Trace>,
    /// Findings about the file as a whole.
    pub findings: Findings,
}

impl Imported {
    /// True if part of the file was unusable or inconsistent.
    pub fn partial(&self) -> bool {
        self.findings.errors > 0 || self.traces.iter().any(Trace::partial)
    }

    /// All listed findings: first those about the file, then those of each execution.
    pub fn all_findings(&self) -> impl Iterator<Item = &Finding> {
        self.findings.listed.iter().chain(self.traces.iter().flat_map(|trace| &trace.findings.listed))
    }
}

/// The progress of an import.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// Progress in thousandths.
    pub permille: u32,
    /// The number of events read; 0 until all files are parsed.
    pub events: u64,
    /// True when the import is complete.
    pub done: bool,
}

/// An incremental import: [`push`](Importer::push) the bytes, [`close`](Importer::close), then [`work`](Importer::work) until done.
#[derive(Debug)]
pub struct Importer {
    options: Options,
    stage: Stage,
    imported: Imported,
    /// The name of the current file; `text` holds the earlier files.
    name: Option<String>,
    text: Text,
    events: u64,
    total: u32,
    expects_raft: bool,
}

#[derive(Debug)]
enum Stage {
    Decoding(Decoder),
    Reading(Box<Reading>),
    Building { waiting: Vec<Draft>, build: Option<Box<Build>>, texts: Arc<Texts> },
    Done,
}

impl Importer {
    /// Starts an import with no input yet.
    pub fn new(options: Options) -> Importer {
        let stage = Stage::Decoding(Decoder::default());
        let (imported, text) = (Imported::default(), Text::default());
        Importer { options, stage, imported, name: None, text, events: 0, total: 0, expects_raft: false }
    }

    /// Reads text without vector clocks as a Raft log, even if its first lines do not look like one. Call it before
    /// [`close`](Importer::close).
    pub fn expect_raft_log(&mut self) {
        self.expects_raft = true;
    }

    /// Imports a whole file in one call.
    pub fn read(options: Options, bytes: &[u8]) -> Imported {
        let mut importer = Importer::new(options);
        importer.push(bytes);
        importer.close();
        importer.work(&mut || false);
        importer.into_imported()
    }

    /// Starts the next file of a multi-file import. Call it before pushing each file's bytes, including the first file's.
    pub fn next_file(&mut self, name: &str) {
        let Stage::Decoding(decoder) = &mut self.stage else { return };
        if let Some(previous) = self.name.replace(name.to_owned()) {
            let decoder = std::mem::take(decoder);
            self.end_file(decoder, Some(previous));
        }
    }

    /// Adds a decoded file to the text. `name` is `None` if it is the only file.
    fn end_file(&mut self, decoder: Decoder, name: Option<String>) {
        let (text, mut findings) = decoder.finish().unwrap_or_else(|refusal| (Text::empty(), vec![refusal]));
        match &name {
            None => self.text = text,
            Some(_) if self.text.as_str().len() + text.as_str().len() > BYTES_MAX => {
                findings = vec![Finding::error("file-too-large", &[("max", &(BYTES_MAX >> 20).to_string())])];
            }
            Some(name) => self.text.append(name.clone(), text),
        }
        findings.into_iter().for_each(|finding| self.imported.findings.add(finding.in_file(name.as_deref())));
    }

    /// Decodes the next chunk of the current file. Ignored after [`close`](Importer::close).
    pub fn push(&mut self, bytes: &[u8]) {
        if let Stage::Decoding(decoder) = &mut self.stage {
            decoder.push(bytes);
        }
    }

    /// Reserves memory for a file of this size.
    pub fn reserve(&mut self, bytes: usize) {
        if let Stage::Decoding(decoder) = &mut self.stage {
            decoder.reserve(bytes);
        }
    }

    /// Marks the end of the input.
    pub fn close(&mut self) {
        let Stage::Decoding(decoder) = std::mem::replace(&mut self.stage, Stage::Done) else { return };
        let name = self.name.take();
        self.end_file(decoder, name.clone().filter(|_| self.text.lines() > 0));
        self.total = self.text.as_str().len() as u32;
        self.stage = Stage::Reading(Box::new(Reading::new(std::mem::take(&mut self.text), name, self.expects_raft)));
    }

    /// Continues the import until it is complete or `spent` returns true.
    pub fn work(&mut self, spent: &mut dyn FnMut() -> bool) -> Progress {
        loop {
            let stage = std::mem::replace(&mut self.stage, Stage::Done);
            let (stage, go_on) = self.advance(stage, spent);
            self.stage = stage;
            if !go_on || spent() {
                return self.progress();
            }
        }
    }

    /// The progress so far.
    pub fn progress(&self) -> Progress {
        let part = |done: u32, total: u32| (u64::from(done) * 500 / u64::from(total.max(1))) as u32;
        let permille = match &self.stage {
            Stage::Decoding(_) => 0,
            Stage::Reading(reading) => part(reading.position(), self.total),
            Stage::Building { waiting, build, .. } => {
                let here = build.as_ref().map_or(0, |build| build.done_permille().into());
                let done = self.imported.traces.len() as u64;
                let all = done + waiting.len() as u64 + u64::from(build.is_some());
                500 + ((done * 1000 + here) / all.max(1) / 2) as u32
            }
            Stage::Done => 1000,
        };
        Progress { permille, events: self.events, done: matches!(self.stage, Stage::Done) }
    }

    /// Consumes the importer and returns the result.
    pub fn into_imported(mut self) -> Imported {
        self.take()
    }

    /// Moves the result out of the importer.
    pub fn take(&mut self) -> Imported {
        std::mem::take(&mut self.imported)
    }

    /// Works on one stage. Returns the stage to continue with, and whether it can continue right away.
    fn advance(&mut self, stage: Stage, spent: &mut dyn FnMut() -> bool) -> (Stage, bool) {
        match stage {
            Stage::Decoding(_) | Stage::Done => (stage, false),
            Stage::Reading(mut reading) => {
                if !reading.work(&self.options, spent) {
                    return (Stage::Reading(reading), false);
                }
                (self.build(reading.finish()), true)
            }
            Stage::Building { mut waiting, build, texts } => {
                let mut build = match build {
                    Some(build) => build,
                    None => match waiting.pop() {
                        Some(draft) => Box::new(Build::new(draft, Arc::clone(&texts))),
                        None => {
                            self.finish();
                            return (Stage::Done, false);
                        }
                    },
                };
                if !build.work(spent) {
                    return (Stage::Building { waiting, build: Some(build), texts }, false);
                }
                self.imported.traces.push(build.finish_into());
                (Stage::Building { waiting, build: None, texts }, true)
            }
        }
    }

    fn build(&mut self, executions: Executions) -> Stage {
        let Executions { mut drafts, texts, findings, .. } = executions;
        self.events = drafts.iter().map(|draft| draft.len() as u64).sum();
        for finding in findings {
            // A file that was refused has no text, but it is not empty.
            let is_about_file = |earlier: &Finding| earlier.weight == Weight::Error && earlier.file() == finding.file();
            if finding.code != "empty" || !self.imported.findings.listed.iter().any(is_about_file) {
                self.imported.findings.add(finding);
            }
        }
        drafts.reverse();
        Stage::Building { waiting: drafts, build: None, texts: Arc::new(texts) }
    }

    fn finish(&mut self) {
        // Executions without events have nothing to show; what was found in them concerns the file.
        let (empty, mut full): (Vec<Trace>, Vec<Trace>) =
            std::mem::take(&mut self.imported.traces).into_iter().partition(|trace| trace.events.is_empty());
        empty.into_iter().flat_map(|trace| trace.findings.listed).for_each(|finding| self.imported.findings.add(finding));
        if full.is_empty() && self.imported.findings.errors == 0 {
            self.imported.findings.add(Finding::error("no-lines", &[]));
        }
        // An error about a file may have cost any execution an event.
        let has_error = self.imported.findings.errors > 0;
        let has_skips = |findings: &Findings| findings.listed.iter().any(|finding| SKIPS.contains(&finding.code));
        let has_unread_text =
            has_skips(&self.imported.findings) || full.iter().any(|trace| trace.partial() || has_skips(&trace.findings));
        for trace in &mut full {
            trace.may_lack_events |= has_error;
            trace.has_unread_text = has_unread_text;
        }
        sorted::sort_by_key(&mut full, |trace| std::cmp::Reverse(trace.events.len()));
        self.imported.traces = full;
    }
}
