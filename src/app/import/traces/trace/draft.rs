//! The events of one execution, as they are read.

use super::{Detail, Span, ValueKind, entry};
use crate::finding::{Finding, Findings, Weight};
use crate::text::Text;
use netsplit_base::sorted;
use std::collections::HashMap;

/// Maximum number of field names in an execution. Showing or exporting events visits every name.
pub const FIELDS_MAX: usize = 1_000;

/// An event as read from the file, before it is ordered and checked.
#[derive(Clone, Copy, Debug)]
pub(super) struct Raw {
    pub(super) host: u32,
    pub(super) n: u32,
    pub(super) line: u32,
    /// The byte offset of the event's clock in the file.
    pub(super) clock_at: u32,
    /// True if the clock lists only direct predecessors instead of a whole vector.
    pub(super) direct: bool,
    pub(super) at_us: Option<u64>,
    pub(super) message: Span,
    pub(super) clock: (u32, u32),
    pub(super) details: (u32, u32),
}

/// One event to be added to a draft.
#[derive(Clone, Copy, Debug)]
pub struct Entry<'a> {
    /// The name of the host where the event happened.
    pub host: &'a str,
    /// Line in the file, from 1.
    pub line: u32,
    /// The byte offset of the event's clock in the file.
    pub clock_at: u32,
    /// The event's text.
    pub message: Span,
    /// The event's time in microseconds, if the file gives one.
    pub at_us: Option<u64>,
}

/// The events of one execution, as they are read.
#[derive(Debug, Default)]
pub struct Draft {
    pub(super) name: String,
    pub(super) hosts: Vec<String>,
    numbers: HashMap<String, u32>,
    pub(super) own: Vec<Vec<u32>>,
    /// The number of events of each host so far, including dropped ones.
    begun: Vec<u32>,
    pub(super) raws: Vec<Raw>,
    pub(super) clocks: Vec<(u32, u32)>,
    pub(super) details: Vec<Detail>,
    pub(super) fields: Vec<String>,
    field_numbers: HashMap<String, u16>,
    /// The position of each field's latest occurrence in `details`.
    latest_at: Vec<u32>,
    pub(super) findings: Findings,
    pub(super) left_out: u64,
    /// The text that belongs to no event.
    pub(in crate::traces) skipped: Vec<Span>,
    /// True if something that could not be read may belong to this execution.
    pub(in crate::traces) may_lack_events: bool,
    /// The clock of the event that is being read.
    pending: Vec<(u32, u32)>,
    /// The index in `details` of the current event's first field.
    details_from: u32,
    /// True once a field was dropped because of [`FIELDS_MAX`].
    too_many_fields: bool,
}

impl Draft {
    /// A draft of an execution with this name.
    pub fn named(name: &str) -> Draft {
        Draft { name: name.to_owned(), ..Draft::default() }
    }

    /// The execution's name; may be empty.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Number of events so far.
    pub fn len(&self) -> usize {
        self.raws.len()
    }

    /// True if the draft has no events.
    pub fn is_empty(&self) -> bool {
        self.raws.is_empty()
    }

    /// The line of the event that was added first.
    pub(crate) fn first_line(&self) -> Option<u32> {
        self.raws.first().map(|raw| raw.line)
    }

    /// Records a finding about this execution.
    pub fn find(&mut self, finding: Finding) {
        self.findings.add(finding);
    }

    /// Records a finding at a byte offset. Line and column are computed only for listed findings.
    pub fn find_at(&mut self, text: &Text, at: u32, finding: Finding) {
        let known = if finding.weight == Weight::Error { self.findings.errors } else { self.findings.notices };
        self.findings.add(if known < Findings::LISTED_MAX { text.locate(finding, at) } else { finding });
    }

    /// Drops the current event and reports an error at a byte offset. If the event was [begun](Draft::begin), it still counts among
    /// its host's events.
    pub fn leave_out(&mut self, text: &Text, at: u32, finding: Finding) {
        self.left_out += 1;
        self.find_at(text, at, finding);
        self.pending.clear();
        self.details.truncate(self.details_from as usize);
    }

    /// Registers a host, if it is new.
    pub fn host(&mut self, host: &str) {
        self.number(host);
    }

    /// Starts the next event of a host.
    pub fn begin(&mut self, host: &str) {
        let host = self.number(host);
        self.begun[host as usize] += 1;
    }

    /// Adds an entry to the current event's clock. The last entry for a host wins.
    pub fn clock(&mut self, host: &str, count: u32) {
        let host = self.number(host);
        self.pending.push((host, count));
    }

    /// The number of events that a host has begun.
    pub(crate) fn count_of(&mut self, host: &str) -> u32 {
        let host = self.number(host);
        self.begun[host as usize]
    }

    /// Clears the current event's clock.
    pub fn clear_clock(&mut self) {
        self.pending.clear();
    }

    /// Adds a field to the current event; `at` is its byte offset in the file. The last value of a field wins.
    pub fn detail(&mut self, text: &Text, field: &str, value: Span, at: u32) {
        self.detail_of_kind(text, field, value, at, ValueKind::Untyped);
    }

    /// Like [`detail`](Draft::detail), for a reader that knows more about the value.
    pub(in crate::traces) fn detail_of_kind(&mut self, text: &Text, field: &str, value: Span, at: u32, kind: ValueKind) {
        let Some(field) = self.field(field) else {
            if !std::mem::replace(&mut self.too_many_fields, true) {
                self.find_at(text, at, Finding::error("fields", &[("max", &FIELDS_MAX.to_string()), ("field", field)]));
            }
            return;
        };
        let latest_at = &mut self.latest_at[usize::from(field)];
        match self.details.get_mut(*latest_at as usize) {
            Some(detail) if *latest_at >= self.details_from && detail.field == field => *detail = Detail { field, kind, value },
            _ => {
                *latest_at = self.details.len() as u32;
                self.details.push(Detail { field, kind, value });
            }
        }
    }

    fn field(&mut self, field: &str) -> Option<u16> {
        if let Some(number) = self.field_numbers.get(field) {
            return Some(*number);
        }
        if self.fields.len() == FIELDS_MAX {
            return None;
        }
        let number = self.fields.len() as u16;
        self.fields.push(field.to_owned());
        self.field_numbers.insert(field.to_owned(), number);
        self.latest_at.push(0);
        Some(number)
    }

    /// Completes the current event, whose clock is a whole vector.
    pub fn event(&mut self, entry: Entry<'_>, text: &Text) {
        let host = self.number(entry.host);
        let (n, twice) = self.close_clock(host);
        if let Some(twice) = twice.and_then(|host| self.hosts.get(host as usize)) {
            let finding = Finding::notice("clock-key-twice", &[("host", twice)]);
            self.find_at(text, entry.clock_at, finding);
        }
        if n == 0 {
            let finding = Finding::error("clock-own", &[("host", entry.host)]);
            return self.leave_out(text, entry.clock_at, finding);
        }
        self.push(entry, host, n, false);
    }

    /// Completes the current event, whose clock lists only its direct predecessors. Its own count is its position among the
    /// events that its host has begun.
    pub fn event_after(&mut self, entry: Entry<'_>) {
        let host = self.number(entry.host);
        self.close_clock(host);
        let n = self.begun[host as usize];
        self.push(entry, host, n, true);
    }

    fn push(&mut self, entry: Entry<'_>, host: u32, n: u32, direct: bool) {
        let clock = (self.clocks.len() as u32, self.pending.len() as u32);
        self.clocks.append(&mut self.pending);
        let details = (self.details_from, self.details.len() as u32 - self.details_from);
        self.details_from = self.details.len() as u32;
        let Entry { line, clock_at, message, at_us, .. } = entry;
        self.own[host as usize].push(self.raws.len() as u32);
        self.raws.push(Raw { host, n, line, clock_at, direct, at_us, message, clock, details });
    }

    /// Sorts the current clock, drops zeros and keeps the last entry of each host. Returns the count of `host`, and a host that
    /// was listed twice.
    fn close_clock(&mut self, host: u32) -> (u32, Option<u32>) {
        let sorted = self.pending.is_sorted_by(|a, b| a.0 < b.0);
        let mut twice = None;
        if !sorted {
            self.pending.reverse();
            sorted::sort_by_key(&mut self.pending, |(host, _)| *host);
            self.pending.dedup_by(|next, first| {
                let same = next.0 == first.0;
                twice = twice.or(same.then_some(next.0));
                same
            });
        }
        self.pending.retain(|(_, count)| *count > 0);
        (entry(&self.pending, host), twice)
    }

    fn number(&mut self, host: &str) -> u32 {
        if let Some(number) = self.numbers.get(host) {
            return *number;
        }
        let number = self.hosts.len() as u32;
        self.hosts.push(host.to_owned());
        self.numbers.insert(host.to_owned(), number);
        self.own.push(Vec::new());
        self.begun.push(0);
        number
    }
}
