//! Reads the format of ShiViz and GoVector.
//!
//! Line 1 of a file is the *parser*: a pattern with the groups `host`, `clock` and `event`. Other groups become fields of the
//! event. Line 2 is empty or the *delimiter*: a pattern that separates executions and may name them in the group `trace`. The log
//! follows. The parser may match anywhere, the delimiter only whole lines. Text that the parser does not match is skipped.
//!
//! A clock is a JSON object from hosts to counts. If it does not parse, `\"` is read as `"`, because TLA+ traces escape quotes.

use super::clock;
use super::clock_lines::ClockLine;
use super::format::FormatReader;
use super::trace::{Draft, EXECUTIONS_MAX, Entry, Executions, ValueKind};
use crate::finding::Finding;
use crate::regex::{Found, Outcome, PatternError, Program, Search};
use crate::text::{File, Text};
use crate::time::{self, Unit};
use std::collections::HashMap;

/// The default parser, used if line 1 is empty.
pub const PARSER: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";
/// The parser for GoVector logs.
pub const PARSER_GO: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";
/// The parser for GoVector logs with time stamps in nanoseconds, as TSViz reads them.
pub const PARSER_TIMES: &str = r"(?<timestamp>\d+) (?<host>\S*) (?<clock>{.*})\n(?<event>.*)";
/// The delimiter that exported logs use.
pub const DELIMITER: &str = r"^=== (?<trace>.*) ===$";

/// The search steps allowed per byte of the log. Parsers of real logs take fewer than ten.
pub(super) const STEPS_MAX: u64 = 32;
/// The extra search steps allowed regardless of the log's length.
const STEPS_FREE: u64 = 1 << 20;
/// The number of search steps between checks of the time budget.
const FUEL: u64 = 1 << 14;

/// A file's parser and delimiter, and the start of its log.
#[derive(Clone, Debug)]
pub struct Layout {
    parser: Parser,
    delimiter: Option<Delimiter>,
    /// The byte offset at which the log starts.
    log_from: u32,
    /// The line number of the delimiter pattern, if it comes from the file.
    delimiter_line: Option<u32>,
}

#[derive(Clone, Debug)]
struct Parser {
    program: Program,
    host: usize,
    clock: Option<usize>,
    event: usize,
    /// The numbers of the groups that become fields.
    others: Vec<usize>,
    /// The number of the timestamp group, and the unit if the group's name gives one.
    timestamp: Option<(usize, Option<Unit>)>,
}

#[derive(Clone, Debug)]
struct Delimiter {
    program: Program,
    name: Option<usize>,
}

/// One of the two patterns in a file's header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pattern {
    /// The parser.
    Parser,
    /// The delimiter.
    Delimiter,
}

impl Layout {
    /// Reads the parser and the delimiter from the first two lines. If a parser is given, the whole file is the log.
    pub fn of(text: &Text, parser: Option<&str>, delimiter: Option<&str>) -> Result<Layout, Vec<Finding>> {
        Layout::at(text, text.all(), parser.is_none().then_some(1), parser, delimiter)
    }

    /// Like [`Layout::of`], for one file whose parser, if it has one, is on line `head`.
    pub(super) fn at(
        text: &Text,
        file: File,
        head: Option<u32>,
        parser: Option<&str>,
        delimiter: Option<&str>,
    ) -> Result<Layout, Vec<Finding>> {
        let program = pattern(Pattern::Parser, parser, text, head);
        let parser = program.map(|program| program.map(Parser::of));
        let is_log = |line: u32| matches!(&parser, Ok(Some(parser)) if parser.matches_at(text, line, file.to));
        let second = head.map(|line| line + 1).filter(|line| *line <= file.last && !is_log(*line));
        let delimiter_line = second.filter(|_| delimiter.is_none());
        match (parser, pattern(Pattern::Delimiter, delimiter, text, second)) {
            (Ok(Some(parser)), Ok(delimiter)) => Ok(Layout {
                parser,
                delimiter: delimiter.map(|program| Delimiter { name: program.group("trace"), program }),
                log_from: second.or(head).map_or(file.from, |line| text.line_start(line + 1).min(file.to)),
                delimiter_line,
            }),
            (parser, delimiter) => Err(parser.err().into_iter().chain(delimiter.err()).flatten().collect()),
        }
    }
}

/// Compiles the `given` pattern, or else the pattern on `line` of the file.
pub(super) fn pattern(
    which: Pattern,
    given: Option<&str>,
    text: &Text,
    line: Option<u32>,
) -> Result<Option<Program>, Vec<Finding>> {
    let (None, Some(line)) = (given, line) else { return check(which, given.unwrap_or_default()) };
    let (written, (file, line)) = (text.line(line), text.source(line));
    let placed = |finding: Finding| Finding { line, excerpt: written.chars().take(200).collect(), ..finding.in_file(file) };
    check(which, written).map_err(|wrong| wrong.into_iter().map(placed).collect())
}

/// Validates and compiles a pattern; `None` for an empty delimiter. The columns of findings refer to the pattern.
pub fn check(which: Pattern, written: &str) -> Result<Option<Program>, Vec<Finding>> {
    let written = written.trim_end();
    let written = match which {
        Pattern::Parser if written.is_empty() => PARSER,
        Pattern::Delimiter if written.is_empty() => return Ok(None),
        // Lines copied from a terminal end in spaces.
        Pattern::Parser if [PARSER_GO, PARSER_TIMES].contains(&written) => &written.replace(r"\n", r"[ \t]*\n"),
        _ => written,
    };
    // A delimiter in the middle of a line is part of what the line says.
    let read = if which == Pattern::Parser { Program::anywhere } else { Program::lines };
    let program = read(written).map_err(|error| vec![pattern_finding(&error)])?;
    let optional = |group: &str| group == "clock" && time_group(&program).is_some();
    let missing = |group: &&str| which == Pattern::Parser && !optional(group) && program.group(group).is_none();
    let wrong: Vec<Finding> = ["host", "clock", "event"]
        .iter()
        .filter(|group| missing(group))
        .map(|group| Finding::error("missing-group", &[("group", group), ("example", &format!("(?<{group}>..)"))]).at(0, 1))
        .collect();
    if wrong.is_empty() { Ok(Some(program)) } else { Err(wrong) }
}

/// The number of the timestamp group, `timestamp` or a name such as `time_ms`, and the unit if the name gives one.
fn time_group(program: &Program) -> Option<(usize, Option<Unit>)> {
    let with_unit = |(suffix, unit): (&str, Option<Unit>)| Some((program.group(&format!("time_{suffix}"))?, Some(unit?)));
    program.group("timestamp").map(|group| (group, None)).or_else(|| Unit::SUFFIXES.into_iter().find_map(with_unit))
}

fn pattern_finding(error: &PatternError) -> Finding {
    Finding::error(error.problem.code(), &[("what", &error.what)]).at(0, error.column)
}

impl Parser {
    fn of(program: Program) -> Parser {
        let group = |name| program.group(name).unwrap_or_default();
        let (host, clock, event) = (group("host"), program.group("clock"), group("event"));
        let others =
            (0..program.names().len()).filter(|number| ![Some(host), clock, Some(event)].contains(&Some(*number))).collect();
        Parser { host, clock, event, others, timestamp: time_group(&program), program }
    }

    /// Infers the unit of the timestamps from the first 16, if it is clearly not TSViz's nanoseconds. Nanoseconds exported by the
    /// lab can look like Unix seconds, but they all end in 000.
    fn other_unit(&self, text: &Text, from: u32, end: u32) -> Option<Unit> {
        let (group, None) = self.timestamp? else { return None };
        let mut search = Search::new(&self.program, from as usize, end as usize);
        let next = |_| match search.next(&self.program, text.as_str(), FUEL) {
            Outcome::Found(found) => found.group(group).map(|(from, to)| &text.as_str()[from..to]),
            _ => None,
        };
        let stamps: Vec<&str> = (0..16).filter_map(next).collect();
        let unit = |stamp: &&str| Unit::of_unix(stamp).or(Unit::S.read(stamp).filter(|_| stamp.contains('.')).and(Some(Unit::S)));
        let first = unit(stamps.first()?).filter(|first| *first != Unit::NS)?;
        let own = stamps.iter().all(|stamp| stamp.ends_with("000") && !stamp.contains('.'));
        (!own && stamps.iter().all(|stamp| unit(stamp) == Some(first))).then_some(first)
    }

    /// True if an event begins on this line, which is then not a delimiter.
    fn matches_at(&self, text: &Text, line: u32, end: u32) -> bool {
        let (written, from) = (text.line(line), text.line_start(line) as usize);
        let outcome = Search::new(&self.program, from, end as usize).next(&self.program, text.as_str(), FUEL);
        !written.contains("(?<") && matches!(outcome, Outcome::Found(found) if found.start < from + written.trim_end().len())
    }
}

/// An incremental reader for a log with a parser pattern.
#[derive(Debug)]
pub struct Reader {
    layout: Layout,
    end: u32,
    /// Each execution's name, and the start and end of its text.
    parts: Vec<(String, u32, u32)>,
    splitting: Option<Search>,
    /// The number of delimiter matches; `first` is the byte offset of the first.
    matches: u32,
    first: u32,
    /// For each execution name, the index of its first use in `parts` and the number of uses.
    named: HashMap<String, (usize, u32)>,
    reading: Option<Search>,
    /// The index in `parts` of the execution being read.
    part: usize,
    into: Executions,
    /// The index of that execution's draft in `into.drafts`.
    draft: Option<usize>,
    /// Whether the parser has matched at least once.
    matched: bool,
    /// The byte range of the latest event's text.
    message: (u32, u32),
    /// The unit assumed for time stamps in place of nanoseconds.
    unit: Option<Unit>,
    /// The byte offset reached; `skipped` is the count of skipped lines and the number of the first.
    read_to: u32,
    skipped: (u64, u32),
    steps: u64,
    stopped: bool,
}

impl Reader {
    /// Starts reading at the beginning of the log.
    pub fn new(layout: Layout, text: &Text) -> Reader {
        Reader::until(layout, text, text.all().to)
    }

    /// Like [`Reader::new`], for a file that ends at this byte offset.
    pub(super) fn until(layout: Layout, text: &Text, end: u32) -> Reader {
        let from = layout.log_from;
        let splitting = layout.delimiter.as_ref().map(|delimiter| Search::new(&delimiter.program, from as usize, end as usize));
        Reader {
            unit: layout.parser.other_unit(text, from, end),
            parts: vec![(String::new(), from, end)],
            layout,
            end,
            splitting,
            matches: 0,
            first: 0,
            named: HashMap::new(),
            reading: None,
            part: 0,
            into: Executions::default(),
            draft: None,
            matched: false,
            message: (0, 0),
            read_to: from,
            skipped: (0, 0),
            steps: 0,
            stopped: false,
        }
    }

    /// The byte offset reached in the file.
    pub fn position(&self) -> u32 {
        self.read_to
    }

    /// The executions that were read.
    pub fn into_drafts(self) -> Vec<Draft> {
        self.into.drafts
    }

    /// Reads until the log ends or `spent` returns true. Returns true when reading is finished.
    pub fn work(&mut self, text: &Text, spent: &mut dyn FnMut() -> bool) -> bool {
        loop {
            let done = if self.splitting.is_some() { self.split(text) } else { self.read(text, spent) };
            if done || self.stopped {
                self.report_delimiter(text);
                self.report_skipped(text);
                return true;
            }
            if spent() {
                return false;
            }
        }
    }

    fn allowed(&self, from: u32) -> u64 {
        u64::from(self.end - from) * STEPS_MAX + STEPS_FREE
    }

    // ---- executions

    fn split(&mut self, text: &Text) -> bool {
        let (Some(delimiter), Some(search)) = (&self.layout.delimiter, &mut self.splitting) else { return false };
        match search.next(&delimiter.program, text.as_str(), FUEL) {
            Outcome::Pending => {
                let (steps, at) = (search.steps(), search.position() as u32);
                if steps > self.allowed(self.layout.log_from) {
                    self.give_up(text, at);
                    self.splitting = None;
                }
            }
            Outcome::Found(found) => {
                let name =
                    delimiter.name.and_then(|group| found.group(group)).map_or("", |(start, end)| &text.as_str()[start..end]);
                let name = name.to_owned();
                if let Some(last) = self.parts.last_mut() {
                    last.2 = found.start as u32;
                }
                self.parts.push((name, found.end as u32, self.end));
                if self.matches == 0 {
                    self.first = found.start as u32;
                }
                self.matches += 1;
                if self.matches == EXECUTIONS_MAX {
                    // The rest stays in the last one.
                    let finding = Finding::error("executions", &[("max", &EXECUTIONS_MAX.to_string())]);
                    self.find(text.locate(finding, found.start as u32));
                    self.end_split(text);
                }
            }
            Outcome::End => self.end_split(text),
        }
        false
    }

    fn end_split(&mut self, text: &Text) {
        self.splitting = None;
        self.parts.retain(|(_, from, to)| !text.slice((*from, *to)).trim().is_empty());
    }

    /// Records a finding about the whole file.
    fn find(&mut self, finding: Finding) {
        let mut draft = Draft::named("");
        draft.find(finding);
        self.into.drafts.push(draft);
    }

    /// Reports a delimiter that never matched, or that matched while the parser found no events.
    fn report_delimiter(&mut self, text: &Text) {
        if self.layout.delimiter.is_some() && self.matches == 0 && !self.stopped {
            let finding = Finding::notice("delimiter-none", &[("example", DELIMITER)]);
            self.find(match self.layout.delimiter_line {
                Some(line) => text.locate(finding, text.line_start(line)),
                None => finding,
            });
        }
        if self.matches > 0 && !self.matched {
            let finding = Finding::notice("delimiter", &[("n", &self.matches.to_string())]);
            self.find(text.locate(finding, self.first));
        }
    }

    /// Stops reading because a pattern takes too many steps.
    fn give_up(&mut self, text: &Text, at: u32) {
        let finding = text.locate(Finding::error("pattern-slow", &[("line", &text.cite(text.line_of(at)))]), at.min(self.end));
        match self.draft.map(|number| &mut self.into.drafts[number]) {
            Some(draft) => draft.find(finding),
            None => self.find(finding),
        }
        self.stopped = true;
    }

    // ---- events

    /// Continues reading the current execution. Returns true when all executions are read.
    fn read(&mut self, text: &Text, spent: &mut dyn FnMut() -> bool) -> bool {
        let Some((name, from, to)) = self.parts.get(self.part) else { return true };
        let (from, to) = (*from, *to);
        if self.reading.is_none() {
            let (first, repeats) = self.named.entry(name.clone()).or_insert((self.part, 0));
            let (first, number) = (*first, self.into.number(name, *repeats));
            *repeats += 1;
            let draft = &mut self.into.drafts[number];
            // Unnamed executions are identified by number.
            if let Some(at) = Some(first).filter(|first| *first < self.part && !name.is_empty()) {
                let line = text.cite(text.line_of(self.parts[at].1));
                draft.find(text.locate(Finding::error("execution-twice", &[("name", name), ("line", &line)]), from));
            }
            self.draft = Some(number);
            self.reading = Some(Search::new(&self.layout.parser.program, from as usize, to as usize));
            self.read_to = from;
        }
        let before = self.reading.as_ref().map_or(0, Search::steps);
        loop {
            let Some(search) = &mut self.reading else { return false };
            let outcome = search.next(&self.layout.parser.program, text.as_str(), FUEL);
            let (steps, at) = (search.steps(), search.position() as u32);
            match outcome {
                Outcome::Found(found) => {
                    self.skip(text, self.read_to, found.start as u32);
                    self.read_to = found.end as u32;
                    self.event(text, &found);
                    if steps - before > FUEL && spent() {
                        return false;
                    }
                }
                Outcome::Pending => {
                    if steps + self.steps > self.allowed(self.layout.log_from) {
                        self.give_up(text, at);
                    }
                    return false;
                }
                Outcome::End => {
                    self.skip(text, self.read_to, to);
                    self.read_to = to;
                    self.steps += steps;
                    self.reading = None;
                    self.part += 1;
                    return false;
                }
            }
        }
    }

    /// Counts the nonblank lines in a byte range that the parser did not match.
    fn skip(&mut self, text: &Text, from: u32, to: u32) {
        let between = text.slice((from, to));
        if between.trim().is_empty() {
            return;
        }
        // An event without a text line takes the next clock line for its text, and that event's text is left over.
        let message = std::mem::take(&mut self.message);
        if let Some(draft) = self.draft
            && ClockLine::of(text.slice(message)).is_some_and(|line| line.is_plain())
        {
            self.into.drafts[draft].find_at(text, message.0, Finding::notice("text-is-clock", &[]));
        }
        if let Some(draft) = self.draft {
            self.into.drafts[draft].skipped.push((from, to));
        }
        let mut at = from;
        for line in between.split_inclusive('\n') {
            if !line.trim().is_empty() {
                if self.skipped.0 == 0 {
                    self.skipped.1 = text.line_of(at);
                }
                self.skipped.0 += 1;
            }
            at += line.len() as u32;
        }
    }

    fn report_skipped(&mut self, text: &Text) {
        let (lines, first) = self.skipped;
        self.skipped = (0, 0);
        if let (1.., Some(draft)) = (lines, self.into.drafts.first_mut()) {
            let args = [("n", &*lines.to_string()), ("line", &*text.cite(first))];
            draft.find(text.locate(Finding::notice("passed-over", &args), text.line_start(first)));
        }
    }

    fn event(&mut self, text: &Text, found: &Found) {
        let Some(draft) = self.draft.map(|number| &mut self.into.drafts[number]) else { return };
        if let (false, Some(unit)) = (std::mem::replace(&mut self.matched, true), self.unit) {
            draft.find_at(text, found.start as u32, Finding::notice("time-unit", &[("key", "timestamp"), ("as", unit.name)]));
        }
        let parser = &self.layout.parser;
        let span = |group: usize| found.group(group).map(|(start, end)| (start as u32, end as u32));
        let nothing = (found.start as u32, found.start as u32);
        let host = text.slice(span(parser.host).unwrap_or(nothing));
        let clock = parser.clock.and_then(span).unwrap_or(nothing);
        if clock::skip_initial(draft, text, clock) {
            return;
        }
        if host.trim().is_empty() {
            return draft.leave_out(text, found.start as u32, Finding::error("no-host", &[]));
        }
        draft.begin(host);
        let at_us = parser.timestamp.and_then(|(group, named)| {
            let written = text.slice(span(group)?);
            named.or(self.unit).unwrap_or(Unit::NS).read(written).or_else(|| Some(self.into.days.place(time::whole(written)?)))
        });
        for group in &parser.others {
            // Skip empty groups.
            if let Some(value) = span(*group).filter(|(from, to)| from < to) {
                let name = &parser.program.names()[*group];
                let is_time = match parser.timestamp {
                    Some((time_group, _)) => time_group == *group && at_us.is_some(),
                    // Many parsers for ShiViz give this name to a line's time.
                    None => *name == "date",
                };
                let kind = if is_time { ValueKind::Ignored } else { ValueKind::Untyped };
                draft.detail_of_kind(text, name, value, value.0, kind);
            }
        }
        let message = span(parser.event).unwrap_or(nothing);
        self.message = message;
        let entry = Entry { host, line: text.line_of(found.start as u32), clock_at: clock.0, message, at_us };
        if parser.clock.is_some() { clock::add_event(draft, text, clock, entry) } else { draft.event_after(entry) }
    }
}

impl FormatReader for Reader {
    fn read(&mut self, text: &Text, into: &mut Executions, spent: &mut dyn FnMut() -> bool) -> bool {
        self.into = std::mem::take(into);
        let done = self.work(text, spent);
        *into = std::mem::take(&mut self.into);
        if done && !self.matched {
            into.findings.push(text.locate(Finding::error("no-events", &[]), self.layout.log_from));
        }
        done
    }

    fn position(&self, _: &Text) -> u32 {
        self.read_to
    }
}
