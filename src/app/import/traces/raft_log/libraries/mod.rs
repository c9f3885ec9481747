//! Reads the logs of servers that use dragonboat, or the Raft of etcd, HashiCorp or TiKV. See `docs/reference/trace-format.md`.
//!
//! The wording is fixed, so the facts are exact. Servers have their own clocks, so nothing here compares times across servers.

mod dragonboat;
mod envelope;
mod etcd;
mod groups;
mod hashicorp;
mod raft_rs;
mod servers;
pub(super) mod slog;

use super::test_output::{heading, without_colors};
use super::{LEADER, LIBRARY, RESTART, ROLE, TERM, VOTE, VOTER, unread};
use crate::finding::Finding;
use crate::text::{File, Text};
use crate::traces::format::{FormatReader, Lines, SLICE, Skipped, host_of_file};
use crate::traces::trace::{Entry, Executions, Span};
use envelope::{Envelope, MESSAGE_KEYS};
use litemap::LiteMap;
use netsplit_base::sorted;
use std::collections::BTreeMap;

/// Detection searches this many bytes, because a server may log for hours between two elections.
const SEARCH_MAX: usize = 4 << 20;
/// Detection parses this many lines for each marker.
const TRIES_MAX: usize = 200;
/// Parts of the lines that detection parses.
const MARKERS: [&str; 6] = [" at term ", "[term: ", "entering ", "lection won", "raft_id", "] t"];
/// The number of lines at the start of a file in which JSON or a test's heading is looked for.
const HEAD: usize = 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Library {
    Dragonboat,
    Etcd,
    Hashicorp,
    RaftRs,
}

/// What one line states.
#[derive(Debug, Default)]
struct Statement {
    /// The server that logs the line.
    server: Option<String>,
    /// True if `server` is the id by which other servers of the crate `raft` know it, and not a tag.
    has_id: bool,
    /// The cluster or the Raft group.
    cluster: Option<String>,
    role: Option<&'static str>,
    /// True if the line reports the count of votes that makes the server leader.
    wins: bool,
    /// True if the server has just loaded its term from disk.
    restarts: bool,
    term: Option<u64>,
    /// The candidate that the server votes for.
    vote: Option<String>,
    /// A server that has voted for this one.
    voter: Option<String>,
    /// The server that this one follows.
    leader: Option<String>,
    received: Option<Ballot>,
    sent: Option<Ballot>,
}

/// A vote request or its reply, as one end logs it.
#[derive(Debug)]
struct Ballot {
    /// Empty for a request to all servers.
    peer: String,
    term: u64,
    reply: bool,
}

#[derive(Debug)]
struct Record {
    line: u32,
    at_us: Option<u64>,
    /// The index of the line's stream.
    stream: u32,
    level: Span,
    component: Span,
    message: Span,
    statement: Statement,
    /// The event that sent what this line receives: a server and a position among its events.
    cause: Option<(String, u32)>,
}

/// The lines of one file that have the same origin.
#[derive(Debug)]
struct Stream {
    /// The number of lines before the file.
    file: u32,
    /// The origin, or else the file's name.
    name: String,
}

/// Collects the lines of all files, finds their servers, and then adds them server by server.
#[derive(Debug)]
pub(in crate::traces) struct Reader {
    library: Library,
    lines: Lines,
    /// The number of each stream, by its file and its origin.
    numbers: BTreeMap<(u32, String), u32>,
    streams: Vec<Stream>,
    /// The name of the file, if there is only one.
    only_file: String,
    collected: Vec<Record>,
    /// The records that are left to add, last first.
    waiting: Vec<Record>,
    headings: slog::Headings,
    skipped: Skipped,
    /// The lines that may hide a leader or a vote, each with its cluster if that is known.
    unread: BTreeMap<u32, Option<String>>,
}

/// Whether a file starts with a logger's JSON lines, which the reader of JSON events would take otherwise.
pub(in crate::traces) fn is_logger_json(text: &Text, file: File) -> bool {
    text.head(file).take(HEAD).find(|(_, line)| line.starts_with('{')).is_some_and(|(_, line)| {
        let has = |key: &str| line[..line.floor_char_boundary(SLICE)].contains(&format!("\"{key}\""));
        MESSAGE_KEYS.into_iter().any(has) && !has("clock") && !has("event")
    })
}

/// Whether a file is a JSON array with the records of a Raft library.
pub(in crate::traces) fn is_record_array(text: &Text, file: File) -> bool {
    let all = text.slice((file.from, file.to)).trim_start();
    let start = &all[..all.floor_char_boundary(SEARCH_MAX)];
    start.starts_with('[')
        && MESSAGE_KEYS.into_iter().any(|key| start.contains(&format!("\"{key}\"")))
        && MARKERS.into_iter().any(|marker| start.contains(marker))
}

impl Reader {
    /// A reader for all files, if they have a line of a known library. `everywhere` lifts the limit of the search.
    pub(in crate::traces) fn detect(text: &Text, only_file: &str, everywhere: bool) -> Option<Reader> {
        let all = text.as_str();
        let searched = if everywhere { all } else { &all[..all.floor_char_boundary(SEARCH_MAX)] };
        let has_tests = text.head(text.all()).any(|(_, line)| heading(line).is_some());
        let marked = MARKERS.iter().flat_map(|marker| {
            let mut previous = 0;
            let lines = searched.match_indices(marker).take(TRIES_MAX).map(|(at, _)| text.line_of(at as u32));
            lines.filter(move |line| std::mem::replace(&mut previous, *line) != *line)
        });
        let library = marked.filter_map(|line| Library::of(&cleaned(text.line(line)), has_tests));
        // The reader of the crate `raft` also reads the lines of etcd among them.
        let library = library.min_by_key(|library| *library != Library::RaftRs)?;
        Some(Reader {
            library,
            lines: Lines::of(text.all()),
            numbers: BTreeMap::new(),
            streams: Vec::new(),
            only_file: only_file.to_owned(),
            collected: Vec::new(),
            waiting: Vec::new(),
            headings: slog::Headings::default(),
            skipped: Skipped::default(),
            unread: BTreeMap::new(),
        })
    }

    fn collect(&mut self, text: &Text, line: u32, into: &mut Executions) {
        let (written, (path, own_line)) = (cleaned(text.line(line)), text.source(line));
        let opened = Envelope::open(&written);
        let (is_logged, envelope) = (opened.is_some(), opened.unwrap_or_else(|| Envelope::bare(&written)));
        let mut statement = match self.library {
            Library::Dragonboat => dragonboat::read(&written).unwrap_or_default(),
            Library::Etcd => etcd::read(&envelope),
            Library::Hashicorp => hashicorp::read(&envelope),
            Library::RaftRs => {
                let Some(whole) = self.headings.complete(line - own_line, &written) else { return };
                raft_rs::read(&whole, &envelope)
            }
        };
        statement.server.take_if(|name| name.is_empty());
        let is_skipped = !is_logged && statement.server.is_none();
        if (is_skipped || !statement.has_facts()) && self.library.has_fact_in(&written) {
            self.unread.insert(line, None);
        }
        if is_skipped {
            if !written.trim().is_empty() {
                self.skipped.add(line);
            }
            return;
        }
        let stream = *self.numbers.entry((line - own_line, envelope.origin.clone())).or_insert_with(|| {
            let file = host_of_file(path.unwrap_or(&self.only_file));
            let name = if envelope.origin.is_empty() { file } else { &envelope.origin }.to_owned();
            self.streams.push(Stream { file: line - own_line, name });
            self.streams.len() as u32 - 1
        });
        let [level, component, message] =
            [&envelope.level, &envelope.component, &envelope.message].map(|part| into.texts.make(part));
        let at_us = envelope.at_us.map(|at_us| into.days.place(at_us));
        self.collected.push(Record { line, at_us, stream, level, component, message, statement, cause: None });
    }

    /// Turns the collected records into each server's sequence of events.
    fn arrange(&mut self) {
        let mut records = std::mem::take(&mut self.collected);
        date_remarks(records.iter_mut().rev());
        date_remarks(records.iter_mut());
        let has_groups = matches!(self.library, Library::RaftRs | Library::Dragonboat);
        let attribute = if has_groups { groups::attribute } else { servers::attribute };
        self.unread.extend(attribute(&mut records, &self.streams).into_iter().map(|line| (line, None)));
        let mut clusters: LiteMap<Option<String>, BTreeMap<String, Vec<Record>>> = LiteMap::new();
        for record in records {
            let Statement { server: Some(server), cluster, .. } = &record.statement else {
                self.skipped.add(record.line);
                continue;
            };
            self.unread.entry(record.line).and_modify(|own| own.clone_from(cluster));
            clusters.entry(cluster.clone()).or_default().entry(server.clone()).or_default().push(record);
        }
        for (_, servers) in clusters.iter_mut() {
            servers.values_mut().for_each(|records| put_in_order(records));
            link(servers);
        }
        self.waiting = clusters.into_iter().flat_map(|(_, servers)| servers.into_values()).flatten().rev().collect();
    }

    fn add(&self, text: &Text, record: &Record, into: &mut Executions) {
        let Record { line, at_us, message, statement, .. } = record;
        let (host, term) = (statement.server.as_deref().unwrap_or_default(), statement.term.map(|term| term.to_string()));
        let facts = [
            (LIBRARY, Some(self.library.name())),
            (ROLE, statement.role),
            (TERM, term.as_deref()),
            (VOTE, statement.vote.as_deref()),
            (VOTER, statement.voter.as_deref()),
            (LEADER, statement.leader.as_deref()),
            (RESTART, statement.restarts.then_some("true")),
        ];
        let mut fields = vec![("level", record.level), ("component", record.component)];
        fields.extend(facts.into_iter().filter_map(|(name, value)| Some((name, into.texts.make(value?)))));
        let (draft, clock_at) = (into.draft(statement.cluster.as_deref().unwrap_or_default()), text.line_start(*line));
        draft.begin(host);
        if let Some((from, n)) = &record.cause {
            draft.clock(from, *n);
        }
        for (name, value) in fields.into_iter().filter(|(_, (start, end))| start != end) {
            draft.detail(text, name, value, clock_at);
        }
        draft.event_after(Entry { host, line: *line, clock_at, message: *message, at_us: *at_us });
    }

    fn report(&self, text: &Text, into: &mut Executions) {
        into.findings.push(Finding::notice("raft-library", &[("library", self.library.name())]));
        into.findings.extend(self.skipped.finding_as("raft-no-server", text));
        let mut clusters: LiteMap<Option<&str>, Vec<u32>> = LiteMap::new();
        self.unread.iter().for_each(|(line, cluster)| clusters.entry(cluster.as_deref()).or_default().push(*line));
        for (cluster, lines) in clusters {
            match cluster {
                Some(name) => unread::report(&lines, text, std::slice::from_mut(into.draft(name))),
                None => {
                    unread::report(&lines, text, &mut into.drafts);
                    // These lines may belong to any cluster.
                    for draft in &mut into.drafts {
                        draft.may_lack_events = true;
                    }
                }
            }
        }
    }
}

impl FormatReader for Reader {
    fn read(&mut self, text: &Text, into: &mut Executions, spent: &mut dyn FnMut() -> bool) -> bool {
        while !self.lines.pause(spent) {
            if let Some(line) = self.lines.next(text) {
                self.collect(text, line, into);
            } else if !self.collected.is_empty() {
                self.arrange();
            } else if let Some(record) = self.waiting.pop() {
                self.lines.charge(text, record.line);
                self.add(text, &record, into);
            } else {
                self.report(text, into);
                return true;
            }
        }
        false
    }

    fn position(&self, text: &Text) -> u32 {
        self.lines.position(text)
    }
}

impl Library {
    /// The library that has certainly written a line.
    fn of(line: &str, has_tests: bool) -> Option<Library> {
        if dragonboat::read(line).is_some() {
            return Some(Library::Dragonboat);
        }
        match Envelope::open(line) {
            None => raft_rs::recognizes(line, &Envelope::bare(line)).then_some(Library::RaftRs),
            Some(envelope) if raft_rs::recognizes(line, &envelope) => Some(Library::RaftRs),
            Some(envelope) if etcd::recognizes(&envelope, has_tests) => Some(Library::Etcd),
            Some(envelope) => hashicorp::recognizes(&envelope, has_tests).then_some(Library::Hashicorp),
        }
    }

    fn name(self) -> &'static str {
        match self {
            Library::Dragonboat => "dragonboat",
            Library::Etcd => "etcd",
            Library::Hashicorp => "hashicorp/raft",
            Library::RaftRs => "raft-rs",
        }
    }

    /// Whether a line has the words of a victory or a vote anywhere, even behind an unknown prefix.
    fn has_fact_in(self, line: &str) -> bool {
        let phrases: &[&str] = match self {
            Library::RaftRs => return raft_rs::has_fact_in(line),
            Library::Dragonboat => &["became leader", "cast vote from"],
            Library::Etcd => &["became leader at term", "cast MsgVote for", "] voted for "],
            Library::Hashicorp => {
                &["entering leader state", "entering Leader state", "lection won", " vote granted:", "Vote granted from"]
            }
        };
        phrases.iter().any(|phrase| line.contains(phrase))
    }
}

impl Statement {
    fn has_facts(&self) -> bool {
        self.role.is_some() || self.vote.is_some() || self.voter.is_some()
    }
}

/// A line without colors, and without the no-break spaces of a copy from a web page. JSON may have both as escapes.
fn cleaned(line: &str) -> String {
    if line.is_ascii() && !line.contains("\\u00") {
        return without_colors(line).into_owned();
    }
    let line = line.replace("\\u001b[", "\u{1b}[").replace("\\u00a0", " ").replace(['\u{a0}', '\u{202f}'], " ");
    without_colors(&line).into_owned()
}

/// Gives each line without a time and without facts the time of the record before it in its stream. Otherwise one of etcd's
/// warnings would keep all lines of its server from being sorted.
fn date_remarks<'a>(records: impl Iterator<Item = &'a mut Record>) {
    let mut times = BTreeMap::new();
    for record in records {
        if let Some(at_us) = record.at_us {
            times.insert(record.stream, at_us);
        } else if !record.statement.has_facts() && record.statement.term.is_none() {
            record.at_us = times.get(&record.stream).copied();
        }
    }
}

/// Sorts a server's records by time, because its files and excerpts come in any order. If the terms show that its clock was set
/// back, the order of the lines stays.
fn put_in_order(records: &mut [Record]) {
    let terms_rise = |records: &[Record]| records.iter().filter_map(|record| record.statement.term).is_sorted();
    if records.iter().all(|record| record.at_us.is_some()) && !records.is_sorted_by_key(|record| record.at_us) {
        let rose = terms_rise(records);
        sorted::sort_by_key(records, |record| record.at_us);
        if rose && !terms_rise(records) {
            sorted::sort_by_key(records, |record| record.line);
        }
    }
    // etcd logs the term that it has loaded just before it says that it starts.
    for at in 1..records.len() {
        if records[at].statement.restarts && records[at - 1].statement.role == Some("follower") {
            records[at - 1].statement.restarts |= records[at - 1].statement.term == records[at].statement.term;
        }
    }
}

/// Joins each vote request and reply that was sent exactly once with the first line that receives it.
fn link(servers: &mut BTreeMap<String, Vec<Record>>) {
    let mut sends = BTreeMap::new();
    for (server, records) in servers.iter() {
        for (n, Ballot { peer, term, reply }) in
            (1..).zip(records).filter_map(|(n, record)| Some((n, record.statement.sent.as_ref()?)))
        {
            sends.entry((server.clone(), peer.clone(), *term, *reply)).and_modify(|n| *n = None).or_insert(Some(n));
        }
    }
    for (server, records) in servers.iter_mut() {
        for record in records {
            let Some(Ballot { peer, term, reply }) = record.statement.received.take() else { continue };
            let broadcast = sends.get(&(peer.clone(), String::new(), term, reply)).copied().flatten();
            let n = sends.entry((peer.clone(), server.clone(), term, reply)).or_insert(broadcast).take();
            record.cause = n.map(|n| (peer, n));
        }
    }
}
