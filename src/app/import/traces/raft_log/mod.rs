//! Reads the debug output of Raft homework: lines with a server, free text and usually a time. See `docs/reference/trace-format.md`.
//!
//! The facts parsed from a line become fields of its event, so the user can see how the line was interpreted.

pub mod check;
pub(super) mod libraries;
mod messages;
mod order;
mod phrases;
mod prefix;
mod sections;
mod test_output;
mod tokens;
mod unclear;
mod unread;
pub mod wording;

use super::format::{FormatReader, Skipped};
use super::trace::{Entry, Executions, Span};
use super::{Event, Finding, Trace};
use crate::text::Text;
use messages::{End, Pending};
use netsplit_base::sorted;
use phrases::Facts;
use prefix::{Line, is_topic};
use sections::{KeptLine, Relation, Section, TestId};
use std::collections::{BTreeMap, VecDeque};
use test_output::{heading, is_result, may_name_phase, without_colors};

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
/// Marks the first event of an execution whose run may go on in another one. As a field, it survives an export.
const GUESSED_BORDER: &str = "raft_guessed_border";

/// The number of lines at the start that decide whether a text is a Raft log.
const HEAD: u32 = 500;
/// The number of lines read between checks of the time budget.
const SLICE: usize = 32;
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

/// The state of converting one run's lines into events.
#[derive(Debug, Default)]
struct Replay {
    name: String,
    /// The remaining lines, latest first.
    lines: Vec<KeptLine>,
    skipped: Vec<Span>,
    counts: BTreeMap<(char, u64), u32>,
    pending: Pending,
    /// True if the lines are from several files without times, so no receipt is known to follow a send.
    unordered: bool,
    has_guessed_border: bool,
}

/// Collects the lines of all runs, then adds them in the order of their times, because each server may have its own file.
#[derive(Debug, Default)]
pub(super) struct Reader {
    /// The number of lines scanned so far.
    line: u32,
    section: Section,
    /// True if `=== RUN` named the current test, so its own title may still follow.
    awaits_title: bool,
    /// The runs that are not replayed yet.
    runs: VecDeque<Section>,
    /// The index in `runs` of each test's latest run.
    places: BTreeMap<TestId, usize>,
    /// The number of tests with each name in the current file.
    headings: BTreeMap<String, u32>,
    /// The number of lines that are collected and not replayed yet.
    waiting: u32,
    replay: Replay,
    /// The number of runs seen with each name.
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
                if let Some(kept) = self.replay.lines.pop() {
                    self.waiting -= 1;
                    self.replay.add(text, kept, into);
                } else if self.line < text.lines() {
                    self.line += 1;
                    self.collect(text, into);
                    if self.line == text.lines() {
                        self.end_log(text, into);
                    }
                } else if let Some(run) = self.runs.pop_front() {
                    self.begin_replay(run);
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
            self.begin_file(text, into);
        }
        if let Some(name) = heading(&written) {
            self.begin_test(name, written.contains("=== RUN"), text, into);
        } else if is_result(&written) {
            self.section.is_marked = true;
            self.end_section(text, into);
            self.awaits_title = false;
            self.section.test = self.next_test("");
        } else if let Some(line) = Line::parse(&written)
            && !is_candidate_not_client(&line)
            && let Some(kept) = self.place(text, &line, into)
        {
            if self.section.is_after(kept.order_us) {
                self.end_section(text, into);
            }
            self.section.add(&line, kept);
            self.ticks |= line.ticks;
            self.waiting += 1;
        } else if !written.trim().is_empty() {
            self.skipped.add(self.line);
            self.section.skipped.push(text.span(text.line(self.line)));
            self.unread.extend(unread::looks_relevant(&written).then_some(self.line));
        }
    }

    fn begin_file(&mut self, text: &Text, into: &mut Executions) {
        self.end_section(text, into);
        self.timed = None;
        self.awaits_title = false;
        self.headings.clear();
        let is_plain = !lines_from(text, self.line).any(|line| heading(&without_colors(line)).is_some());
        (self.section.file, self.section.is_from_plain_file) = (self.line, is_plain);
        // A file without headings continues the previous file's test.
        if !is_plain || self.section.test.name.is_empty() {
            self.section.test = self.next_test("");
        }
    }

    /// Gives the current line the time by which it is ordered. Among lines with times, one without is usually the rest of a longer
    /// text: it is kept only if a check may need it.
    fn place(&mut self, text: &Text, line: &Line<'_>, into: &mut Executions) -> Option<KeptLine> {
        let number = self.line;
        let at_us = line.at_us.map(|at_us| if line.is_elapsed { at_us } else { into.days.place(at_us) });
        if !*self.timed.get_or_insert_with(|| has_times(text, number)) {
            self.untimed = true;
            return Some(KeptLine { order_us: u64::from(number) * LINE_US, number, at_us });
        }
        if at_us.is_none() && !unread::looks_relevant(line.text) {
            let facts = Facts::read(line);
            facts.get(ROLE).or(facts.get(VOTE)).or(facts.get(COMMAND))?;
        }
        let previous_us = self.section.lines.last().map_or(0, |previous| previous.order_us);
        Some(KeptLine { order_us: at_us.unwrap_or(previous_us), number, at_us })
    }

    fn begin_test(&mut self, name: &str, is_run: bool, text: &Text, into: &mut Executions) {
        if std::mem::replace(&mut self.awaits_title, is_run) && !is_run {
            return;
        }
        let interrupts = !self.section.lines.is_empty();
        // A test starts its servers just before it prints its title.
        if is_run || !self.section.test.name.is_empty() || !self.section.is_brief() {
            self.end_section(text, into);
            self.section.may_be_phase = interrupts && may_name_phase(name);
        }
        self.section.test = self.next_test(name);
        self.section.is_marked = true;
    }

    /// The id of the current file's next test with this name.
    fn next_test(&mut self, name: &str) -> TestId {
        let count = self.headings.entry(name.to_owned()).or_default();
        *count += 1;
        let is_between_tests = name.is_empty() && !self.section.is_from_plain_file;
        TestId { name: name.to_owned(), occurrence: *count, only_in_file: if is_between_tests { self.section.file } else { 0 } }
    }

    /// Adds the current section to its run, or makes it a run of its own. The next section belongs to the same test.
    fn end_section(&mut self, text: &Text, into: &mut Executions) {
        let next = Section::new(self.section.test.clone(), self.section.file, self.section.is_from_plain_file);
        let mut section = std::mem::replace(&mut self.section, next);
        let Some(first) = section.lines.first() else {
            // A whole file may be in another layout. Its lines must still count against some run.
            self.runs.back_mut().unwrap_or(&mut self.section).skipped.extend(section.skipped);
            return;
        };
        let start = text.line_start(first.number);
        if let Some(earlier) = self.places.get(&section.test).and_then(|place| self.runs.get_mut(*place)) {
            match section.relation_to(earlier) {
                Relation::SameRun => return earlier.join(section),
                Relation::Continuation => {
                    section.move_behind(earlier);
                    return earlier.join(section);
                }
                Relation::AnotherRun => {}
                Relation::Guess => (earlier.has_guessed_border, section.has_guessed_border) = (true, true),
            }
        } else if let Some(previous) = self.runs.back_mut()
            && section.may_be_phase
            && section.takes_up_term_of(previous)
        {
            (previous.has_guessed_border, section.has_guessed_border) = (true, true);
        }
        if section.has_guessed_border {
            into.findings.push(text.locate(Finding::notice("raft-again", &[]), start));
        }
        self.places.insert(section.test.clone(), self.runs.len());
        self.runs.push_back(section);
    }

    fn end_log(&mut self, text: &Text, into: &mut Executions) {
        self.end_section(text, into);
        // The elections in a file without headings may belong to any test of another file.
        let is_loose = |run: &Section| run.is_from_plain_file && run.test.name.is_empty() && run.has_reports();
        let Some(loose_file) = self.runs.iter().find(|run| is_loose(run)).map(|run| run.file) else { return };
        if self.runs.iter().any(|run| !run.test.name.is_empty() && run.file != loose_file) {
            for run in &mut self.runs {
                run.has_guessed_border = true;
            }
        }
    }

    fn begin_replay(&mut self, run: Section) {
        let counts = sorted::map_of(run.hosts().map(|host| (host, 0)));
        let Section { test: TestId { name, .. }, mut lines, skipped, spans_files, has_guessed_border, .. } = run;
        let count = self.names.entry(name.clone()).or_default();
        *count += 1;
        let name = if *count == 1 { name } else { format!("{name} #{count}").trim_start().to_owned() };
        sorted::sort_by(&mut lines, |a, b| (b.order_us, b.number).cmp(&(a.order_us, a.number)));
        let unordered = spans_files && self.untimed;
        self.replay = Replay { name, lines, skipped, counts, pending: Pending::default(), unordered, has_guessed_border };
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

/// Whether the `C2` of a line takes a role or votes, which no client does.
fn is_candidate_not_client(line: &Line<'_>) -> bool {
    if line.host.0 != 'C' {
        return false;
    }
    let facts = Facts::read(line);
    facts.get(ROLE) == Some("leader") || facts.get(VOTE).is_some()
}

impl Replay {
    fn add(&mut self, text: &Text, KeptLine { order_us, number, at_us }: KeptLine, into: &mut Executions) {
        let written = without_colors(text.line(number));
        let Some(line @ Line { topic, host: (letter, id), text: said, .. }) = Line::parse(&written) else { return };
        let facts = if letter == 'S' { Facts::read(&line) } else { Facts::default() };
        let values = [(TOPIC, topic)].into_iter().chain(facts.fields.iter().map(|(name, value)| (*name, value.as_str())));
        let mut fields: Vec<_> =
            values.filter(|(_, value)| !value.is_empty()).map(|(name, value)| (name, into.texts.make(value))).collect();
        if std::mem::take(&mut self.has_guessed_border) {
            fields.push((GUESSED_BORDER, into.texts.make("true")));
        }
        let (message, host, start) = (into.texts.make(said.trim_end()), format!("{letter}{id}"), text.line_start(number));
        let draft = into.draft(&self.name);
        if draft.is_empty() {
            draft.skipped.append(&mut self.skipped);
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
