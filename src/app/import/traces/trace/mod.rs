//! A trace (hosts, events and their causal order), and how it is built from a file.
//!
//! A file gives each event a host and a vector clock: the number of events of each host that it *knows*, itself included. The
//! clocks alone determine the causal order, so the order of the file does not matter. [`Draft`] collects the events as they are
//! read; [`Build`] sorts, connects and checks them:
//!
//! 1. The own counts of each host's events must be 1, 2, 3, …
//! 2. If an event's entry for another host is greater than in the previous event of its own host, the event *grew from* the
//!    event with that count. That event must exist.
//! 3. The strict check, which ShiViz has but never calls: the vector equals the merge of the previous vector, the vectors of the
//!    events that it grew from, and its own tick. It is enough to check that none of these exceeds the vector, because each
//!    increased entry is the own count of one of them.
//! 4. An event's *parents* are the events that it grew from, except those that another parent already knew.
//!
//! A reference to a missing event is redirected to the latest earlier event of that host. Duplicate events and events with
//! unreadable clocks are dropped. Contradictory vectors are kept as written. Each case is reported and makes the trace *partial*.

mod build;
mod draft;
mod executions;
mod walk;

pub use build::Build;
pub use draft::{Draft, Entry, FIELDS_MAX};
pub(super) use executions::{EXECUTIONS_MAX, Executions};

use crate::finding::Findings;
use crate::text::Text;
use std::sync::Arc;

/// The strings that a file's traces refer to: the file itself, plus unescaped and generated text.
#[derive(Debug, Default)]
pub struct Texts {
    /// The decoded text of the imported files.
    pub file: Text,
    /// Storage for unescaped and generated strings.
    pub made: String,
}

/// A byte range in the file, or in [`Texts::made`] if it starts at [`MADE`] or later.
pub type Span = (u32, u32);
/// The offset at which spans of [`Texts::made`] start. No file is that long.
pub const MADE: u32 = 1 << 31;

impl Texts {
    /// The text of a span.
    pub fn slice(&self, (start, end): Span) -> &str {
        if start < MADE {
            return self.file.slice((start, end));
        }
        self.made.get((start - MADE) as usize..(end.max(start) - MADE) as usize).unwrap_or_default()
    }

    /// Stores a text that is not in the file, and returns its span.
    pub fn make(&mut self, text: &str) -> Span {
        let start = self.made.len() as u32;
        self.made.push_str(text);
        (start | MADE, self.made.len() as u32 | MADE)
    }
}

/// A process that appears in the trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Host {
    /// The host's name, as written in the file.
    pub name: String,
    /// The host's events in order, as indexes into [`Trace::events`].
    pub events: Vec<u32>,
}

/// One event. Its texts and lists are stored in the trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    /// The index of the event's host in [`Trace::hosts`].
    pub host: u32,
    /// The event's position on its host, from 1.
    pub n: u32,
    /// The event's Lamport time: one more than the highest among its causal predecessors, or 1 if it has none.
    pub depth: u32,
    /// The line number, from 1; 0 if the event is not from a file. Numbering continues across files: see [`Trace::source`].
    pub line: u32,
    /// The event's time in microseconds, if the file gives one.
    pub at_us: Option<u64>,
    message: Span,
    /// Start and length in `clocks`.
    clock: (u32, u32),
    /// Start and length in `details`.
    details: (u32, u32),
    /// Start and length in `parents`.
    parents: (u32, u32),
}

/// What a reader knows about a field's value. It matters only to a comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ValueKind {
    /// Text from a format without types.
    Untyped,
    /// A string in JSON.
    String,
    /// Any other value in JSON, as written.
    Literal,
    /// Not compared, because it differs between any two executions, as the event's own time does.
    Ignored,
}

/// A field of one event.
#[derive(Clone, Copy, Debug)]
struct Detail {
    /// The index in [`Trace::fields`], below [`FIELDS_MAX`].
    field: u16,
    kind: ValueKind,
    value: Span,
}

/// One execution, recorded by another program.
#[derive(Debug)]
pub struct Trace {
    /// The execution's name; empty if the file gives none.
    pub name: String,
    /// Hosts in order of first appearance. A host that appears only in other hosts' clocks has no events.
    pub hosts: Vec<Host>,
    /// All events, in an order that respects causality.
    pub events: Vec<Event>,
    /// True if every event has a time and none is earlier than one of its causes. The events are then sorted by time.
    pub timed: bool,
    /// The names of the events' fields, other than host, clock and text.
    pub fields: Vec<String>,
    /// Errors and notices from the import.
    pub findings: Findings,
    /// The number of events that were dropped.
    pub left_out: u64,
    /// The text that belongs to no event.
    pub(super) skipped: Vec<Span>,
    pub(super) may_lack_events: bool,
    /// True if some text of the imported files became no event of any execution.
    pub(super) has_unread_text: bool,
    texts: Arc<Texts>,
    clocks: Vec<(u32, u32)>,
    details: Vec<Detail>,
    parents: Vec<u32>,
}

impl Trace {
    /// True if part of the file was unusable or inconsistent.
    pub fn partial(&self) -> bool {
        self.findings.errors > 0
    }

    /// True if the trace is partial, or if a file or a line that could not be read may belong to it.
    pub fn may_lack_events(&self) -> bool {
        self.partial() || self.may_lack_events
    }

    /// The text of all imported files.
    pub(super) fn file(&self) -> &Text {
        &self.texts.file
    }

    /// An event's text.
    pub fn message(&self, event: &Event) -> &str {
        self.texts.slice(event.message)
    }

    /// An event's whole line, or its first one; empty if the event is not from a file.
    pub(crate) fn line(&self, event: &Event) -> &str {
        if (1..=self.texts.file.lines()).contains(&event.line) { self.texts.file.line(event.line) } else { "" }
    }

    /// The name of an event's file, if there are several, and its line in that file.
    pub fn source(&self, event: &Event) -> (Option<&str>, u32) {
        self.texts.file.source(event.line)
    }

    /// An event's vector clock, as (host number, count) in ascending order of hosts.
    pub fn clock(&self, event: &Event) -> &[(u32, u32)] {
        &self.clocks[range(event.clock)]
    }

    /// An event's direct causes, except the previous event on its host, as indexes into [`Trace::events`].
    pub fn parents(&self, event: &Event) -> &[u32] {
        &self.parents[range(event.parents)]
    }

    /// The index of the previous event on the same host.
    pub fn before(&self, event: &Event) -> Option<u32> {
        let own = &self.hosts[event.host as usize].events;
        let at = own.partition_point(|other| self.events[*other as usize].n < event.n);
        at.checked_sub(1).map(|at| own[at])
    }

    /// An event's other fields, as names and values.
    pub fn details(&self, event: &Event) -> impl Iterator<Item = (&str, &str)> {
        self.numbered_details(event).map(|(field, value)| (self.fields[field].as_str(), value))
    }

    /// Like [`details`](Trace::details), with indexes into [`fields`](Trace::fields) instead of names.
    pub fn numbered_details(&self, event: &Event) -> impl Iterator<Item = (usize, &str)> {
        self.details[range(event.details)].iter().map(|detail| (usize::from(detail.field), self.texts.slice(detail.value)))
    }

    /// The kinds of the values of [`details`](Trace::details), in the same order.
    pub(super) fn value_kinds(&self, event: &Event) -> impl Iterator<Item = ValueKind> {
        self.details[range(event.details)].iter().map(|detail| detail.kind)
    }

    /// Makes a comparison ignore a field in all events.
    pub fn ignore_field(&mut self, name: &str) {
        for detail in &mut self.details {
            if self.fields[usize::from(detail.field)] == name {
                detail.kind = ValueKind::Ignored;
            }
        }
    }

    /// The name of an event's host.
    pub fn host(&self, event: &Event) -> &str {
        &self.hosts[event.host as usize].name
    }

    /// True if `a` happened before `b`, according to their vector clocks.
    pub fn happened_before(&self, a: &Event, b: &Event) -> bool {
        let known = entry(self.clock(b), a.host);
        (a.host, a.n) != (b.host, b.n) && known >= a.n
    }
}

fn range((from, length): (u32, u32)) -> std::ops::Range<usize> {
    from as usize..from as usize + length as usize
}

/// A vector clock's count for a host; 0 if it has no entry.
fn entry(clock: &[(u32, u32)], host: u32) -> u32 {
    clock.binary_search_by_key(&host, |(host, _)| *host).map_or(0, |at| clock[at].1)
}
