//! Finds the events that a line has decided or will decide, by replay.

use super::AlgorithmReader;
use netsplit_timeline::decisions::Reported;
use netsplit_toolkit::algorithm::{Decision, Line};
use serde::Serialize;
use std::ops::Range;

/// The greatest number of events that one search looks at: about 50 ms in the page.
const EVENTS_MAX: u64 = 50_000;
/// A search into the past replays this many events at a time. It is the usual gap between checkpoints.
pub(super) const WINDOW: u64 = 4_096;
/// How far a search looks into the future, in virtual microseconds.
const AHEAD_US: u64 = 600_000_000;

/// An event that a line will decide.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct UseRow {
    /// The event's index.
    pub n: u64,
    pub at_us: u64,
}

impl AlgorithmReader<'_> {
    /// The next event that a line decides if the reader does nothing; `None` if none comes within the limits of a search.
    pub fn next_use(&self, line: &str) -> Option<UseRow> {
        let line = self.listing.algorithm.line(line)?;
        let until_us = self.run.session().cursor().moment.at_us.saturating_add(AHEAD_US);
        for reported in self.replay(self.position()..self.position() + EVENTS_MAX) {
            if reported.event.at_us > until_us {
                break;
            }
            if self.used_among(&[line], &reported).is_some() {
                return Some(UseRow { n: reported.n, at_us: reported.event.at_us });
            }
        }
        None
    }

    /// The focused run's event with this index, if it lies before the cursor.
    pub(super) fn reported(&self, n: u64) -> Option<Reported> {
        if n >= self.position() {
            return None;
        }
        self.replay(n..n + 1).next()
    }

    /// The last event in a range of indexes that one of these lines has decided.
    pub(super) fn latest_use(&self, lines: &[&'static Line], range: Range<u64>) -> Option<Reported> {
        self.last_event(range, &|reported| self.used_among(lines, reported).is_some())
    }

    pub(super) fn last_event(&self, range: Range<u64>, fits: &dyn Fn(&Reported) -> bool) -> Option<Reported> {
        let first = range.start.max(range.end.saturating_sub(EVENTS_MAX));
        let mut end = range.end;
        while end > first {
            let start = first.max((end - 1) / WINDOW * WINDOW);
            let last = self.replay(start..end).filter(fits).last();
            if last.is_some() {
                return last;
            }
            end = start;
        }
        None
    }

    /// The events before an index in which a broken line has decided otherwise than the right one, each with that line.
    pub(super) fn deviations(&self, end: u64) -> Vec<(Reported, &'static Line)> {
        let mut found = Vec::new();
        for reported in self.replay(end.saturating_sub(EVENTS_MAX)..end) {
            if let Some(decision) = self.listing.decisions(&reported.notes).iter().find(|decision| self.is_deviation(decision)) {
                found.push((reported, decision.line));
            }
        }
        found
    }

    pub(super) fn is_deviation(&self, decision: &Decision) -> bool {
        self.listing.is_broken(decision.line) && decision.deviates()
    }

    /// The first of these lines that has decided in an event.
    pub(super) fn used_among(&self, lines: &[&'static Line], reported: &Reported) -> Option<&'static Line> {
        let decisions = self.listing.decisions(&reported.notes);
        lines.iter().copied().find(|line| decisions.iter().any(|decision| decision.line.id == line.id))
    }

    /// The focused run's events in a range of indexes.
    pub(super) fn replay(&self, range: Range<u64>) -> impl Iterator<Item = Reported> {
        let replay = if range.is_empty() { None } else { self.run.session().log().decisions_from(range.start) };
        let events = replay.into_iter().flatten();
        let focus = self.run.focus();
        events.take(range.end.saturating_sub(range.start) as usize).filter(move |reported| reported.event.id.which() == focus)
    }
}
