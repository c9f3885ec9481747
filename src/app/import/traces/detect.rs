//! Detects the format of a file from its first lines.

use super::clock_lines::{self, ClockLine};
use super::format::{FormatReader, Skipped};
use super::importer::{Format, Options};
use super::shiviz::{self, Layout, Pattern};
use super::{jsonl, spans};
use crate::finding::Finding;
use crate::regex::Program;
use crate::text::{File, Text};
use crate::time;

/// The maximum number of nonblank title lines before a parser pattern or JSON.
const TITLE_MAX: usize = 20;
/// The number of bytes of JSON that decide its format.
const JSON_HEAD: usize = 1 << 14;

type Detected = Result<Option<Box<dyn FormatReader>>, Vec<Finding>>;

/// Chooses the reader for a file with a parser pattern, JSON or vector clocks; `None` for any other file. Reports skipped
/// title lines in `findings`.
pub(super) fn reader_for(text: &Text, file: File, options: &Options, findings: &mut Vec<Finding>) -> Detected {
    let (format, delimiter) = (options.format, options.delimiter.as_deref());
    let with_parser = |line: Option<u32>| -> Detected {
        let layout = Layout::at(text, file, line, options.parser.as_deref(), delimiter)?;
        Ok(Some(Box::new(shiviz::Reader::until(layout, text, file.to))))
    };
    let from_line = |first: u32| File { first, from: text.line_start(first), ..file };
    let json_only = format == Some(Format::JsonLines);
    if options.parser.is_some() && !json_only {
        return with_parser(None);
    }
    let delimiter_line = Some(file.first + 1).filter(|_| !json_only && has_only_delimiter(text, file));
    let log = delimiter_line.map_or(file, |line| from_line(line + 1));
    let mut title = Skipped::default();
    for (number, line) in text.head(log).take(TITLE_MAX) {
        if !json_only && is_parser(line) {
            findings.extend(title.finding(text));
            return with_parser(Some(number));
        }
        if format != Some(Format::Shiviz) && begins_json(text, from_line(number)) {
            findings.extend(title.finding(text));
            return Ok(Some(json(text, from_line(number))));
        }
        if ClockLine::of(line).is_some() || time::leading(line).is_some() {
            break;
        }
        title.add(number);
    }
    if json_only {
        return Ok(Some(json(text, file)));
    }
    let broken_parser = || text.line(file.first + 1).is_empty() && Program::anywhere(text.line(file.first)).is_err();
    match has_clocks(text, log) {
        clocks if format.is_some() && (!clocks || broken_parser()) => with_parser(Some(file.first)),
        true => Ok(Some(Box::new(clock_lines::Reader::new(
            text,
            log,
            shiviz::pattern(Pattern::Delimiter, delimiter, text, delimiter_line)?,
        )))),
        false => Ok(None),
    }
}

fn json(text: &Text, file: File) -> Box<dyn FormatReader> {
    let all = text.slice((file.from, file.to));
    match spans::Layout::of(all) {
        Some(layout) => Box::new(spans::Reader::new(layout, file)),
        None => Box::new(jsonl::Reader::of(&all[..all.floor_char_boundary(JSON_HEAD)], file)),
    }
}

/// Whether a line is a parser pattern. A JSON line must have all three groups, because an event may quote part of a pattern.
fn is_parser(line: &str) -> bool {
    let complete = || ["(?<host>", "(?<clock>", "(?<event>"].iter().all(|group| line.contains(group));
    (line.contains("(?<") || line.contains("(?P<"))
        && (!["{", "[{", "[[{"].iter().any(|json| line.starts_with(json)) || complete())
}

/// True if the file begins with a JSON object, alone or in arrays, that is not the event text of a following clock line.
fn begins_json(text: &Text, file: File) -> bool {
    let mut signs = text.slice((file.from, file.to)).chars().filter(|sign| !sign.is_whitespace());
    let opens =
        matches!([(); 3].map(|()| signs.next().unwrap_or(' ')), ['{', '"' | '\'' | '}', _] | ['[', '{', _] | ['[', '[', '{']);
    opens && !ClockLine::of(text.line(file.first + 1)).is_some_and(|line| line.is_plain())
}

/// Whether a log has vector clocks: its first lines include a plain clock line, or over a fifth of them are clock lines.
fn has_clocks(text: &Text, file: File) -> bool {
    let clocks: Vec<_> = text.head(file).filter_map(|(_, line)| ClockLine::of(line)).collect();
    clocks.iter().any(ClockLine::is_plain) || clocks.len() * 5 > text.head(file).count()
}

/// True if line 1 (the parser) is empty and line 2 is a delimiter: it looks like a pattern, or recurs and is not an event's text.
fn has_only_delimiter(text: &Text, file: File) -> bool {
    let [first, second, third] = [0, 1, 2].map(|n| text.line(file.first + n).trim());
    let pattern = second.starts_with('^') || ["(?<", ".*", ".+", "\\d", "=+", "-+"].iter().any(|part| second.contains(part));
    let recurs = || ClockLine::of(third).is_none() && text.head(file).skip(1).any(|(_, line)| line == second);
    let other = second.contains("<host>")
        || second.contains("<event>")
        || second.starts_with(['{', '['])
        || ClockLine::of(second).is_some();
    first.is_empty() && file.first + 2 <= file.last && !other && (pattern || recurs())
}
