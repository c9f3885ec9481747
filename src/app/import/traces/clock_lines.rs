//! Reads logs that have vector clocks but no parser.
//!
//! A *clock line* has a host and then a clock that names this host. The event's text is on the same line, on the next (GoVector)
//! or on the previous one (ShiViz). The wrong side would move every text to a neighboring event, so a first pass over the whole
//! file counts the clock lines that would be left without a text on either side.

use super::format::{FormatReader, Lines, Skipped};
use super::trace::{EXECUTIONS_MAX, Entry, Executions, ValueKind};
use super::{clock, clock_pairs, shiviz};
use crate::finding::Finding;
use crate::regex::{Outcome, Program, Search};
use crate::text::{File, Text};
use crate::time::{self, Unit};
use std::collections::HashMap;
use std::ops::Range;

/// The parts of a clock line.
#[derive(Clone, Copy)]
pub(super) struct ClockLine<'a> {
    /// The text before the host.
    prefix: &'a str,
    host: &'a str,
    clock: &'a str,
    /// The text after the clock or, if there is none, between the host and the clock.
    message: &'a str,
}

/// Maximum number of words before a clock that are tried as its host.
const WORDS_MAX: usize = 8;

impl<'a> ClockLine<'a> {
    pub(super) fn of(line: &'a str) -> Option<ClockLine<'a>> {
        let (place, keys) = find_clock(line)?;
        let (before, clock, after) = (&line[..place.start], &line[place.clone()], &line[place.end..]);
        let ends_word = |sign: char| is_separator(sign) || matches!(sign, '[' | ']' | '"' | '/' | '=');
        let host_until = |end: usize| {
            let words = before[..end].trim_end_matches(ends_word);
            let prefixes = keys.iter().filter_map(|key| words.strip_suffix(*key));
            let prefix =
                prefixes.filter(|prefix| prefix.is_empty() || prefix.ends_with(ends_word)).min_by_key(|prefix| prefix.len())?;
            let has_text = |part: &&str| !part.trim_matches(ends_word).is_empty();
            let message = [after, &before[end..]].into_iter().find(has_text).unwrap_or(&after[..0]);
            let message = message.trim_start_matches(is_separator).trim_end();
            Some(ClockLine { prefix: prefix.trim_matches(is_separator), host: &words[prefix.len()..], clock, message })
        };
        let mut word_ends = before.match_indices([' ', '\t']).map(|(at, _)| at).take(WORDS_MAX);
        // The host next to the clock may only be the end of a text: `a sends to b {..}`.
        let first_word = |line: &ClockLine<'_>| line.prefix.is_empty() || line.at_us().is_some();
        let next_to_clock = host_until(before.len());
        next_to_clock.filter(first_word).or_else(|| word_ends.find_map(host_until)).or(next_to_clock)
    }

    /// The time in microseconds, if the prefix is exactly one timestamp.
    fn at_us(&self) -> Option<u64> {
        time::whole(self.prefix)
    }

    /// True if the line has only a host, a clock and optionally a leading timestamp or number.
    pub(super) fn is_plain(&self) -> bool {
        self.message.is_empty() && (self.prefix.is_empty() || self.at_us().or(Unit::NS.read(self.prefix)).is_some())
    }
}

/// The place of what may be a line's clock, and the hosts that it names.
fn find_clock(line: &str) -> Option<(Range<usize>, Vec<&str>)> {
    let mut hosts = Vec::new();
    if let Some((place, pairs)) = clock_pairs::find(line)
        && !line[..place.start].contains('{')
    {
        for (host, _) in pairs {
            hosts.push(host.strip_prefix(':').unwrap_or(host));
        }
        return Some((place, hosts));
    }
    let start = line.find('{')?;
    let end = start + line[start..].find('}')? + 1;
    for entry in line[start + 1..end].split(',') {
        let key = entry.rsplit_once(':').unwrap_or_default().0.trim();
        let host = key.trim_matches(['"', '\'', '\\']);
        if key.ends_with(['"', '\'']) && !host.is_empty() {
            hosts.push(host);
        }
    }
    Some((start..end, hosts))
}

pub(super) fn is_separator(sign: char) -> bool {
    sign.is_whitespace() || matches!(sign, ':' | ',' | ';' | '|')
}

enum Kind<'a> {
    Blank,
    Clock(ClockLine<'a>),
    /// A delimiter line, with the name of the execution that it begins.
    Delimiter(&'a str),
    Text,
}

/// The line that holds an event's text, relative to its clock line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Side {
    Same,
    Next,
    Previous,
}

/// The evidence that event texts are on one side of their clock lines. Fields are compared in order, strongest first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Evidence {
    /// True if the first clock line has "Initialization Complete", GoVector's first message, on this side.
    initialization: bool,
    /// The number of clock lines with a text on this side; `adjacent` counts those with no blank line in between.
    texts: u32,
    adjacent: u32,
}

#[derive(Debug, Default)]
pub(super) struct Reader {
    file: File,
    lines: Lines,
    delimiter: Option<Program>,
    /// True if only plain clock lines count, so that `put x {"x":1}` is an event's text.
    plain: bool,
    /// The chosen side; `None` during the first pass.
    side: Option<Side>,
    clocks: u32,
    with_message: u32,
    next: Evidence,
    previous: Evidence,
    /// The number of the last nonblank line, if it is a clock line (`open_clock`) or text line (`open_text`) that is still unpaired.
    open_clock: Option<u32>,
    open_text: Option<u32>,
    /// The current execution's name; `draft` is its index in the drafts once it has an event.
    name: String,
    draft: Option<usize>,
    repeats: HashMap<String, u32>,
    skipped: Skipped,
}

impl Reader {
    pub(super) fn new(text: &Text, file: File, delimiter: Option<Program>) -> Reader {
        let plain: Vec<bool> = text.head(file).filter_map(|(_, line)| Some(ClockLine::of(line)?.is_plain())).collect();
        Reader {
            file,
            lines: Lines::of(file),
            delimiter,
            plain: plain.iter().filter(|plain| **plain).count() * 2 >= plain.len(),
            ..Reader::default()
        }
    }

    fn kind<'a>(&self, line: &'a str) -> Kind<'a> {
        if line.trim().is_empty() {
            return Kind::Blank;
        }
        let clock = || ClockLine::of(line).filter(|clock| !self.plain || clock.is_plain()).map(Kind::Clock);
        self.execution(line).map(Kind::Delimiter).or_else(clock).unwrap_or(Kind::Text)
    }

    /// The name of the execution that this line begins.
    fn execution<'a>(&self, line: &'a str) -> Option<&'a str> {
        let Some(program) = &self.delimiter else {
            let name = line.trim_end().strip_prefix("=== ")?.strip_suffix(" ===")?;
            let is_text = self.side == Some(Side::Next) && self.open_clock.is_some();
            // GoVector names an execution by the time at which each process started, which differs between the files.
            return (!is_text).then_some(if name.starts_with("Execution #") { "" } else { name });
        };
        let fuel = (line.len() as u64 + 8) * shiviz::STEPS_MAX;
        let Outcome::Found(found) = Search::new(program, 0, line.len()).next(program, line, fuel) else { return None };
        Some(program.group("trace").and_then(|group| found.group(group)).map_or("", |(from, to)| &line[from..to]))
    }

    /// First pass: adds one line to the evidence for each side.
    fn survey(&mut self, text: &Text, line: u32) {
        let kind = self.kind(text.line(line));
        if matches!(kind, Kind::Blank) {
            return;
        }
        let (open_clock, open_text) = (self.open_clock.take(), self.open_text.take());
        let (evidence, pair) = match kind {
            Kind::Clock(clock) => {
                self.clocks += 1;
                self.with_message += u32::from(!clock.message.is_empty());
                self.open_clock = Some(line);
                (&mut self.previous, open_text.zip(Some(line)))
            }
            Kind::Text => {
                self.open_text = Some(line);
                (&mut self.next, Some(line).zip(open_clock))
            }
            Kind::Blank | Kind::Delimiter(_) => return,
        };
        if let Some((message, clock)) = pair {
            evidence.initialization |= self.clocks == 1 && text.line(message).contains("Initialization Complete");
            evidence.texts += 1;
            evidence.adjacent += u32::from(message.abs_diff(clock) == 1);
        }
    }

    /// Chooses the side, reports the choice, and begins the second pass.
    fn decide(&mut self, text: &Text, into: &mut Executions) {
        // Two empty lines are ShiViz's way to ask for its default parser.
        let asked = text.slice((self.file.from, self.file.to)).starts_with("\n\n");
        let (side, code, won, lost) = match self.previous > self.next || (asked && self.previous == self.next) {
            _ if self.with_message * 2 > self.clocks => (Side::Same, "text-same-line", self.next, Evidence::default()),
            true => (Side::Previous, "text-previous-line", self.previous, self.next),
            false => (Side::Next, "text-next-line", self.next, self.previous),
        };
        let file = text.source(self.file.first).0;
        into.findings.push(Finding::notice(code, &[]).in_file(file));
        if !won.initialization && lost.adjacent >= won.adjacent.max(1) {
            let other = if side == Side::Next { shiviz::PARSER } else { shiviz::PARSER_GO };
            let unsure = Finding { args: vec![("parser", other.to_owned())], ..Finding::notice("text-unsure", &[]) };
            into.findings.push(unsure.in_file(file));
        }
        (self.side, self.lines, self.open_clock, self.open_text) = (Some(side), Lines::of(self.file), None, None);
    }

    /// Second pass: pairs one line with its clock or text line, and adds the event.
    fn pair(&mut self, text: &Text, into: &mut Executions, line: u32, side: Side) {
        match (self.kind(text.line(line)), side) {
            (Kind::Blank, _) => {}
            (Kind::Delimiter(name), _) => {
                self.close(text, into);
                if into.drafts.len() < EXECUTIONS_MAX as usize {
                    (self.name, self.draft) = (name.to_owned(), None);
                } else {
                    self.skipped.add(line);
                }
            }
            (Kind::Clock(_), Side::Next) => {
                self.close(text, into);
                self.open_clock = Some(line);
            }
            (Kind::Clock(_), _) => {
                let message = self.open_text.take();
                self.event(text, into, line, message);
            }
            (Kind::Text, Side::Previous) => {
                self.close(text, into);
                self.open_text = Some(line);
            }
            (Kind::Text, _) => match self.open_clock.take() {
                Some(clock) => self.event(text, into, clock, Some(line)),
                None => self.skipped.add(line),
            },
        }
    }

    /// Flushes the unpaired line: a clock line becomes an event on its own, and a text line is skipped.
    fn close(&mut self, text: &Text, into: &mut Executions) {
        if let Some(line) = self.open_clock.take() {
            self.event(text, into, line, None);
        }
        if let Some(line) = self.open_text.take() {
            self.skipped.add(line);
        }
    }

    fn event(&mut self, text: &Text, into: &mut Executions, line: u32, message: Option<u32>) {
        let Some(parts) = ClockLine::of(text.line(line)) else { return };
        let number = *self.draft.get_or_insert_with(|| {
            let repeats = self.repeats.entry(self.name.clone()).and_modify(|repeats| *repeats += 1).or_default();
            into.number(&self.name, *repeats)
        });
        let (draft, span) = (&mut into.drafts[number], text.span(parts.clock));
        if clock::skip_initial(draft, text, span) {
            return;
        }
        draft.begin(parts.host);
        if parts.prefix.contains(char::is_alphanumeric) {
            let (name, kind) =
                if parts.at_us().is_some() { ("timestamp", ValueKind::Ignored) } else { ("prefix", ValueKind::Untyped) };
            draft.detail_of_kind(text, name, text.span(parts.prefix), span.0, kind);
        }
        let entry = Entry {
            host: parts.host,
            line: message.unwrap_or(line).min(line),
            clock_at: span.0,
            message: text.span(message.map_or(parts.message, |line| text.line(line).trim_end())),
            at_us: time::leading(parts.prefix).map(|(us, _)| into.days.place(us)),
        };
        clock::add_event(draft, text, span, entry);
    }
}

impl FormatReader for Reader {
    fn read(&mut self, text: &Text, into: &mut Executions, spent: &mut dyn FnMut() -> bool) -> bool {
        while !self.lines.pause(spent) {
            match (self.lines.next(text), self.side) {
                (Some(line), None) => self.survey(text, line),
                (None, None) => self.decide(text, into),
                (Some(line), Some(side)) => self.pair(text, into, line, side),
                (None, Some(_)) => {
                    self.close(text, into);
                    into.findings.extend(self.skipped.finding(text));
                    return true;
                }
            }
        }
        false
    }

    fn position(&self, text: &Text) -> u32 {
        self.lines.position(text).min(self.file.to).midpoint(if self.side.is_some() { self.file.to } else { self.file.from })
    }
}
