//! Reads lines that have a time, a host and a text, but no clock. If each host has its own file, the lines need not name it.

use super::clock_lines::is_separator;
use super::format::{FormatReader, Lines, Skipped};
use super::trace::{Entry, Executions};
use crate::import::finding::Finding;
use crate::import::text::{File, Text};
use crate::import::time;
use std::collections::BTreeSet;

const LEVELS: [&str; 9] = ["trace", "debug", "info", "notice", "warn", "warning", "error", "fatal", "critical"];
/// Words that name a host together with the number after them.
const NUMBERED: [&str; 8] = ["node", "server", "client", "process", "peer", "replica", "worker", "rank"];
/// Default names of threads and loggers, which are the same in every process.
const THREADS: [&str; 4] = ["main", "MainThread", "root", "__main__"];
const SOURCE_FILES: [&str; 7] = [".go:", ".py:", ".rs:", ".java:", ".c:", ".cc:", ".cpp:"];

#[derive(Debug)]
pub(super) struct Reader {
    lines: Lines,
    /// The host of all events, if the file's name gives it.
    host: Option<String>,
    notices: Vec<Finding>,
    skipped: Skipped,
}

struct Line<'a> {
    at_us: u64,
    level: Option<&'a str>,
    /// The source location, such as `main.go:12`.
    source: Option<&'a str>,
    /// Everything after the time, the level and the source.
    rest: &'a str,
}

impl<'a> Line<'a> {
    fn of(line: &'a str) -> Option<Line<'a>> {
        let (at_us, length) = time::leading(line)?;
        let (mut level, mut source, mut rest) = (None, None, trim(&line[length..]));
        loop {
            let (word, after) = split(rest);
            let word = name(word);
            if level.is_none() && LEVELS.iter().any(|level| word.eq_ignore_ascii_case(level)) {
                level = Some(word);
            } else if source.is_none() && SOURCE_FILES.iter().any(|ending| word.contains(ending)) {
                source = Some(word);
            } else {
                return (!rest.is_empty()).then_some(Line { at_us, level, source, rest });
            }
            rest = after;
        }
    }
}

fn trim(text: &str) -> &str {
    let text = text.trim_start_matches(is_separator).trim_end();
    text.strip_prefix("- ").unwrap_or(text)
}

/// Splits a text into its first word and the rest. `Node 1` and a bracketed group each count as one word.
fn split(text: &str) -> (&str, &str) {
    let bracket = text.strip_prefix('[').and_then(|inside| inside.find(']')).map(|at| at + 2);
    let word_end = |text: &str| text.find(|sign| sign != ':' && is_separator(sign)).unwrap_or(text.len());
    let numbered = text.split_once(' ').and_then(|(noun, rest)| {
        let number = &rest[..word_end(rest)];
        let is_host = NUMBERED.iter().any(|each| noun.eq_ignore_ascii_case(each)) && name(number).parse::<u32>().is_ok();
        is_host.then_some(noun.len() + 1 + number.len())
    });
    let (word, rest) = text.split_at(bracket.or(numbered).unwrap_or_else(|| word_end(text)));
    (word, trim(rest))
}

fn name(word: &str) -> &str {
    word.trim_matches(['[', ']', ':', '"', ' '])
}

impl Reader {
    /// A reader for a file, if at least a third of its first lines begin with a time and their hosts can be identified.
    pub(super) fn detect(text: &Text, file: File) -> Option<Reader> {
        let words: Vec<&str> = text.head(file).filter_map(|(_, line)| Some(split(Line::of(line)?.rest).0)).collect();
        let first = name(words.first().filter(|_| words.len() * 3 >= text.head(file).count())?);
        let lines = || text.head(file).filter_map(|(_, line)| Line::of(line));
        let no_year = lines().any(|line| time::lacks_year(line.at_us));
        // Syslog names the host, then the program with a colon.
        let syslog = no_year && lines().filter(|line| split(split(line.rest).1).0.ends_with(':')).count() * 2 > words.len();
        // The first word of a sentence is not a host. A host is set apart, has a number, or recurs.
        let marked = syslog || words.iter().all(|word| name(word) != *word || word.contains(|sign: char| sign.is_ascii_digit()));
        let distinct = words.iter().collect::<BTreeSet<_>>().len();
        let path = text.source(file.first).0;
        let host = match path {
            Some(path) if THREADS.contains(&first) || (!marked && (distinct > 1 || !path.contains(first))) => {
                Some(path.trim_end_matches(".log").trim_end_matches(".txt"))
            }
            None if !marked && distinct * 4 > words.len() * 3 => return None,
            _ => None,
        };
        let code = if host.is_some() { "host-is-file" } else { "host-is-word" };
        let mut notices = vec![Finding::notice(code, &[("host", host.unwrap_or(first))]).in_file(path)];
        notices.extend(no_year.then(|| Finding::notice("no-year", &[]).in_file(path)));
        Some(Reader { lines: Lines::of(file), host: host.map(str::to_owned), notices, skipped: Skipped::default() })
    }

    fn event(&mut self, text: &Text, into: &mut Executions, line: u32) {
        let Some(Line { at_us, level, source, rest }) = Line::of(text.line(line)) else { return self.skipped.add(line) };
        let (word, after) = split(rest);
        let (host, message) = self.host.as_deref().map_or((name(word), after), |host| (host, rest));
        let (at_us, clock_at) = (Some(into.days.place(at_us)), text.line_start(line));
        let draft = into.draft("");
        draft.begin(host);
        if let Some(level) = level {
            draft.detail(text, "level", text.span(level), clock_at);
        }
        if let Some(source) = source {
            draft.detail(text, "source", text.span(source), clock_at);
        }
        draft.event_after(Entry { host, line, clock_at, message: text.span(message), at_us });
    }
}

impl FormatReader for Reader {
    fn read(&mut self, text: &Text, into: &mut Executions, spent: &mut dyn FnMut() -> bool) -> bool {
        while !self.lines.pause(spent) {
            let Some(line) = self.lines.next(text) else {
                into.findings.extend(self.notices.drain(..).chain(self.skipped.finding(text)));
                return true;
            };
            if !text.line(line).trim().is_empty() {
                self.event(text, into, line);
            }
        }
        false
    }

    fn position(&self, text: &Text) -> u32 {
        self.lines.position(text)
    }
}
