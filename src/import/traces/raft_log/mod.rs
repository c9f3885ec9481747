//! Reads the debug output of Raft homework: lines with a server, free text and usually a time. See `docs/reference/raft-logs.md`.
//!
//! The facts parsed from a line become fields of its event, so the user can see how the line was interpreted.

pub mod check;
pub(super) mod libraries;
mod messages;
mod order;
mod phrases;
mod prefix;
mod test_output;
mod tokens;
mod unclear;
pub mod unread;
pub mod wording;

use super::format::{FormatReader, Skipped};
use super::trace::{Entry, Executions};
use super::{Event, Finding, Trace};
use crate::text::Text;
use messages::{End, Pending};
use netsplit_base::sorted;
use phrases::Facts;
use prefix::{Line, is_topic};
use std::collections::{BTreeMap, VecDeque};
use test_output::{heading, is_result, without_colors};

pub const TERM: &str = "raft_term";
pub const ROLE: &str = "raft_role";
pub const VOTE: &str = "raft_vote";
/// The server that a line in unknown words may announce as the leader.
const MAYBE_LEADER: &str = "raft_maybe_leader";
/// The candidate to which a line in unknown words may grant a vote; `?` if the line does not name one.
const MAYBE_VOTE: &str = "raft_maybe_vote";
const TOPIC: &str = "raft_topic";
const COMMIT: &str = "raft_commit";
const APPENDED: &str = "raft_appended";
const APPLIED: &str = "raft_applied";
const COMMAND: &str = "raft_command";
const LAST_INDEX: &str = "raft_last_index";
/// The library that wrote a line. Its wording is known, so its facts are exact.
pub const LIBRARY: &str = "raft_library";
/// A server that has voted for the one that logs the line.
const VOTER: &str = "raft_voter";
/// The leader that a server has heard from.
const LEADER: &str = "raft_leader";
/// Marks a term that was loaded from disk at a start.
const RESTART: &str = "raft_restart";

/// The number of lines at the start that decide whether a text is a Raft log.
const HEAD: u32 = 500;
/// The number of lines read between checks of the time budget.
const SLICE: usize = 32;
/// The most by which goroutines print out of order, in microseconds. A larger step back in time starts a new run.
const DISORDER_US: u64 = 50_000;
/// The distance between two lines without times, in microseconds. It serves to order and match them and is never shown.
const LINE_US: u64 = 1_000;

pub fn has_facts(trace: &Trace) -> bool {
    trace.fields.iter().any(|name| name.starts_with("raft_") && name != "raft_id")
}

pub fn field<'a>(trace: &'a Trace, event: &Event, name: &str) -> Option<&'a str> {
    trace.details(event).find(|(field, _)| *field == name).map(|(_, value)| value)
}

/// Whether a text is a Raft log: an early line has a tick count and a topic, or reports a role, a vote or an applied entry.
/// Without times it takes two such reports, and a term or a test's heading.
pub(super) fn recognizes(text: &Text) -> bool {
    let (mut reports, mut confirmed) = (0, false);
    (1..=text.lines().min(HEAD)).any(|number| {
        let written = without_colors(text.line(number));
        confirmed |= heading(&written).is_some();
        let Some(line) = Line::parse(&written) else { return false };
        let fields = Facts::read(&line).fields;
        let is_report = fields.iter().any(|(name, _)| [ROLE, VOTE, APPLIED].contains(name));
        reports += u32::from(is_report);
        confirmed |= is_report && fields.iter().any(|(name, _)| *name == TERM);
        (line.ticks && is_topic(line.topic)) || (is_report && line.at_us.is_some()) || (reports >= 2 && confirmed)
    })
}

/// Whether at least a third of the first lines start with a numbered server.
pub(super) fn numbers_servers(text: &Text) -> bool {
    let head = || text.head(text.all());
    head().filter(|(_, line)| Line::parse(&without_colors(line)).is_some()).count() * 3 >= head().count()
}

/// The first lines from this one onward in its file.
fn lines_from(text: &Text, first: u32) -> impl Iterator<Item = &str> {
    let own = move |number: &u32| *number == first || text.source(*number).1 > 1;
    (first..=text.lines()).take(HEAD as usize).take_while(own).map(|number| text.line(number))
}

/// Whether at least half of the servers' lines have a time, among the first lines from this one onward in its file.
fn has_times(text: &Text, first: u32) -> bool {
    let timed: Vec<bool> =
        lines_from(text, first).filter_map(|line| Some(Line::parse(&without_colors(line))?.at_us.is_some())).collect();
    timed.iter().filter(|timed| **timed).count() * 2 >= timed.len()
}

/// The lines of one test, which become one execution.
#[derive(Debug, Default)]
struct Test {
    name: String,
    /// The number of headings with this name in the test's file, up to its own; 0 without a heading.
    occurrence: u32,
    /// True if `=== RUN` named the test, so its own heading may still follow.
    awaits_title: bool,
    /// The time in microseconds and the number of each line.
    lines: Vec<(u64, u32)>,
    /// The latest time and line of each host.
    latest: BTreeMap<(char, u64), (u64, u32)>,
    spans_files: bool,
}

/// The state of converting one test's lines into events.
#[derive(Debug, Default)]
struct Replay {
    name: String,
    /// The remaining times and line numbers, latest first.
    lines: Vec<(u64, u32)>,
    counts: BTreeMap<(char, u64), u32>,
    pending: Pending,
    /// True if the lines are from several files without times, so no receipt is known to follow a send.
    unordered: bool,
}

/// Collects the lines of all tests, then adds them in the order of their times, because each server may have its own file.
#[derive(Debug, Default)]
pub(super) struct Reader {
    /// The number of lines scanned so far.
    line: u32,
    test: Test,
    /// The tests that have ended and are not replayed yet.
    ended: VecDeque<Test>,
    /// The index in `ended` of the latest test with each name and occurrence.
    places: BTreeMap<(String, u32), usize>,
    /// The number of headings with each name in the current file.
    headings: BTreeMap<String, u32>,
    /// The number of lines that are collected and not replayed yet.
    waiting: u32,
    replay: Replay,
    /// The number of tests seen with each name.
    names: BTreeMap<String, u32>,
    skipped: Skipped,
    /// The skipped lines that seem to report a leader or a vote.
    unread: Vec<u32>,
    /// Whether the current file has times; `None` before its first line from a server.
    timed: Option<bool>,
    /// True if some file has no times.
    untimed: bool,
    ticks: bool,
}

impl FormatReader for Reader {
    fn read(&mut self, text: &Text, into: &mut Executions, spent: &mut dyn FnMut() -> bool) -> bool {
        loop {
            for _ in 0..SLICE {
                if let Some((order_us, number)) = self.replay.lines.pop() {
                    self.waiting -= 1;
                    self.replay.add(text, number, order_us, into);
                } else if self.line < text.lines() {
                    self.line += 1;
                    self.collect(text, into);
                } else if !self.test.lines.is_empty() {
                    self.end_test();
                } else if let Some(test) = self.ended.pop_front() {
                    self.begin_replay(test);
                } else {
                    self.report(text, into);
                    return true;
                }
            }
            if spent() {
                return false;
            }
        }
    }

    fn position(&self, text: &Text) -> u32 {
        text.line_start((self.line - self.waiting).max(1))
    }
}

impl Reader {
    fn collect(&mut self, text: &Text, into: &mut Executions) {
        let written = without_colors(text.line(self.line));
        if text.source(self.line).1 == 1 {
            self.begin_file(text);
        }
        if let Some(name) = heading(&written) {
            self.begin_test(name, written.contains("=== RUN"));
        } else if is_result(&written) {
            self.end_test();
        } else if let Some(line) = Line::parse(&written)
            && let Some(at_us) = self.place(text, &line)
        {
            self.keep(text, &line, at_us, into);
        } else if !written.trim().is_empty() {
            self.skipped.add(self.line);
            self.unread.extend(unread::looks_relevant(&written).then_some(self.line));
        }
    }

    fn begin_file(&mut self, text: &Text) {
        self.timed = None;
        self.headings.clear();
        // A file without headings continues the previous file's test.
        if !self.test.name.is_empty() && lines_from(text, self.line).any(|line| heading(&without_colors(line)).is_some()) {
            self.end_test();
        }
    }

    /// The time by which a line is ordered. Among lines with times, one without is usually the rest of a longer text: it is kept
    /// only if it reports a leader or a vote.
    fn place(&mut self, text: &Text, line: &Line<'_>) -> Option<u64> {
        if !*self.timed.get_or_insert_with(|| has_times(text, self.line)) {
            self.untimed = true;
            return Some(u64::from(self.line) * LINE_US);
        }
        let reports =
            || unread::looks_relevant(line.text) || Facts::read(line).fields.iter().any(|(name, _)| [ROLE, VOTE].contains(name));
        line.at_us.or_else(|| reports().then(|| self.test.lines.last().map_or(0, |(at_us, _)| *at_us)))
    }

    fn keep(&mut self, text: &Text, line: &Line<'_>, at_us: u64, into: &mut Executions) {
        let file_start = self.line + 1 - text.source(self.line).1;
        let again = |&(earlier_us, number): &(u64, u32)| earlier_us.saturating_sub(at_us) > DISORDER_US || number < file_start;
        // In a file that servers share, the first line of a new run may come from any of them.
        let shared =
            self.test.lines.last().filter(|(_, number)| *number >= file_start && self.test.latest.contains_key(&line.host));
        if self.test.latest.get(&line.host).into_iter().chain(shared).any(again) {
            self.end_test();
            into.findings.push(text.locate(Finding::notice("raft-again", &[]), text.line_start(self.line)));
        }
        self.ticks |= line.ticks;
        self.test.spans_files |= self.test.lines.first().is_some_and(|(_, number)| *number < file_start);
        self.test.latest.insert(line.host, (at_us, self.line));
        self.test.lines.push((at_us, self.line));
        self.waiting += 1;
    }

    fn begin_test(&mut self, name: &str, run: bool) {
        if std::mem::take(&mut self.test.awaits_title) && !run {
            return;
        }
        // A test starts its servers just before it prints its title.
        let ends = self.test.lines.first().zip(self.test.lines.last());
        if run || !self.test.name.is_empty() || ends.is_some_and(|(first, last)| first.0.abs_diff(last.0) > DISORDER_US) {
            self.end_test();
        }
        let count = self.headings.entry(name.to_owned()).or_default();
        *count += 1;
        (self.test.name, self.test.occurrence, self.test.awaits_title) = (name.to_owned(), *count, run);
    }

    /// Ends the current test. It joins the same test of an earlier file if that has only other servers.
    fn end_test(&mut self) {
        let test = std::mem::take(&mut self.test);
        if test.lines.is_empty() {
            return;
        }
        let place = self.places.entry((test.name.clone(), test.occurrence)).or_insert(self.ended.len());
        let shares_server = |earlier: &Test| test.latest.keys().any(|host| host.0 == 'S' && earlier.latest.contains_key(host));
        if let Some(earlier) = self.ended.get_mut(*place).filter(|earlier| test.occurrence > 0 && !shares_server(earlier)) {
            earlier.lines.extend(test.lines);
            earlier.latest.extend(test.latest);
            earlier.spans_files = true;
        } else {
            *place = self.ended.len();
            self.ended.push_back(test);
        }
    }

    fn begin_replay(&mut self, Test { name, mut lines, latest, spans_files, .. }: Test) {
        let count = self.names.entry(name.clone()).or_default();
        *count += 1;
        let name = if *count == 1 { name } else { format!("{name} #{count}").trim_start().to_owned() };
        sorted::sort_by(&mut lines, |a, b| b.cmp(a));
        self.replay = Replay {
            name,
            lines,
            counts: sorted::map_of(latest.into_keys().map(|host| (host, 0))),
            pending: Pending::default(),
            unordered: spans_files && self.untimed,
        };
    }

    /// Reports the assumptions and the skipped lines.
    fn report(&self, text: &Text, into: &mut Executions) {
        if into.drafts.is_empty() {
            return into.findings.push(Finding::error("raft-no-lines", &[]));
        }
        into.findings.push(Finding::notice(if self.untimed { "raft-untimed" } else { "raft-log" }, &[]));
        into.findings.extend(self.ticks.then(|| Finding::notice("raft-ticks", &[])));
        into.findings.extend(self.skipped.finding_as("raft-skipped", text));
        unread::report(&self.unread, text, &mut into.drafts);
    }
}

impl Replay {
    fn add(&mut self, text: &Text, number: u32, order_us: u64, into: &mut Executions) {
        let written = without_colors(text.line(number));
        let Some(line @ Line { at_us, topic, host: (letter, id), text: said, .. }) = Line::parse(&written) else { return };
        let facts = if letter == 'S' { Facts::read(&line) } else { Facts::default() };
        let values = [(TOPIC, topic)].into_iter().chain(facts.fields.iter().map(|(name, value)| (*name, value.as_str())));
        let fields: Vec<_> =
            values.filter(|(_, value)| !value.is_empty()).map(|(name, value)| (name, into.texts.make(value))).collect();
        let (message, host, start) = (into.texts.make(said.trim_end()), format!("{letter}{id}"), text.line_start(number));
        let draft = into.draft(&self.name);
        if draft.is_empty() {
            self.counts.keys().for_each(|(letter, id)| draft.host(&format!("{letter}{id}")));
        }
        let count = self.counts.entry((letter, id)).or_default();
        *count += 1;
        draft.begin(&host);
        if let Some(end) = facts.received.filter(|_| !self.unordered)
            && let Some((from, n)) = self.pending.receive(id, end)
        {
            if !end.reply {
                self.pending.imply_reply(id, *count, order_us, End { peer: Some(from), ..end });
            }
            draft.clock(&format!("S{from}"), n);
        }
        if let Some(end) = facts.sent {
            self.pending.send(id, *count, order_us, end);
        }
        fields.into_iter().for_each(|(name, value)| draft.detail(text, name, value, start));
        draft.event_after(Entry { host: &host, line: number, clock_at: start, message, at_us });
    }
}
