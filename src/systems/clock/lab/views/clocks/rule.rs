//! The card of a view with one kind of clock: the clock's name, and how the latest timestamp came about.

use super::comparison::Comparison;
use super::{ClockKind, Frame};
use crate::core::rules::Rules;
use crate::core::stamp::Stamp;
use crate::journal::event_log::{LogEntry, Subject};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::text::joined;
use netsplit_words as words;

pub(super) fn card(frame: &Frame<'_>, kind: ClockKind) -> Comparison {
    let latest = frame.log.since(0).next_back().map(|(_, entry)| entry);
    let (name, detail) = match kind {
        ClockKind::Wall => ("clock.setting.wall", latest.and_then(|entry| skew(frame, entry))),
        ClockKind::Lamport => ("clock.setting.lamport", latest.and_then(|entry| receipt(frame, kind, entry))),
        _ => ("clock.setting.vector", latest.and_then(|entry| receipt(frame, kind, entry))),
    };
    let name = words::word(frame.lang(), name).to_owned();
    let reason = latest.filter(|_| detail.is_some()).map(|entry| remark(frame, kind, entry)).unwrap_or_default();
    Comparison { claim: name, headline: detail.unwrap_or_default(), reason, ..Comparison::default() }
}

/// The sentence that connects the headline with the event's timestamp.
fn remark(frame: &Frame<'_>, kind: ClockKind, entry: &LogEntry) -> String {
    let key = match kind {
        ClockKind::Wall => "rule.true-time",
        ClockKind::Lamport => "rule.receives",
        _ => "rule.adds",
    };
    frame.say(key, &[("node", &frame.name(entry.node)), ("time", &frame.duration(entry.at_us))])
}

/// How far the wall clock was off at an event; `None` if it was right.
fn skew(frame: &Frame<'_>, entry: &LogEntry) -> Option<String> {
    let ahead_us = entry.wall_us.saturating_sub_unsigned(entry.at_us);
    let key = match ahead_us {
        0 => return None,
        1.. => "rule.ahead",
        _ => "rule.behind",
    };
    Some(frame.say(key, &[("node", &frame.name(entry.node)), ("time", &frame.duration(ahead_us.unsigned_abs()))]))
}

/// The calculation at a receipt; `None` for another event, or if a broken rule may have given another result.
fn receipt(frame: &Frame<'_>, kind: ClockKind, entry: &LogEntry) -> Option<String> {
    if frame.run.world().deployment().config.rules != Rules::RIGHT {
        return None;
    }
    let message = stamp_at(frame, entry.source?)?;
    let before = match entry.previous {
        Some(index) => stamp_at(frame, index)?,
        None => Stamp::default(),
    };
    if kind == ClockKind::Lamport {
        let own = before.lamport.unwrap_or_default();
        let theirs = message.lamport?;
        return Some(format!("max({}, {}) + 1 = {}", own.0, theirs.0, own.received(theirs).0));
    }
    let own = counts(frame, &before);
    let theirs = counts(frame, &message);
    let higher: Vec<u64> = own.iter().zip(&theirs).map(|(a, b)| u64::max(*a, *b)).collect();
    let [own, theirs, higher] = [own, theirs, higher].map(|counts| joined(counts.iter().map(u64::to_string), " "));
    Some(format!("max([{own}], [{theirs}]) = [{higher}]"))
}

fn stamp_at(frame: &Frame<'_>, index: usize) -> Option<Stamp> {
    let Subject::Event { stamp, .. } = &frame.log.get(index)?.subject else { return None };
    Some(stamp.clone())
}

fn counts(frame: &Frame<'_>, stamp: &Stamp) -> Vec<u64> {
    frame.actors.iter().map(|actor| stamp.vector.as_ref().map_or(0, |vector| vector.get(actor))).collect()
}
