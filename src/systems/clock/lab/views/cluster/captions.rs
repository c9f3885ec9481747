//! The clock that a sentence is about, with the timestamps that the sentence quotes and the rule that *Why?* shows.

use super::logical::{entry_text, stamp_of};
use crate::Clocks;
use crate::algorithm::LAMPORT_LINES;
use crate::core::config::Mode;
use crate::core::notes;
use crate::core::report::newest_actor;
use crate::core::rules::Rules;
use crate::core::stamp::{Actor, Stamp};
use crate::journal::event_log::{Activity, EventLog, LogEntry, Subject};
use crate::views::clocks::ClockKind;
use netsplit_base::{NodeId, Note, RunSide, rule};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::trace::Event;
use netsplit_words::render::Arg;
use netsplit_words::{self as words, CaptionFacts, Lang};

/// The longest vector that fits into a sentence.
const ENTRIES_MAX: u16 = 6;

/// The clock in the sentence about an event. A named event shows Lamport's calculation. Any other has the clock of the cells.
pub(crate) fn clock_of_event(live: &CheckedWorld<Clocks>, is_named: bool) -> Option<ClockKind> {
    let Mode::Processes(carried) = live.world().deployment().mode() else { return None };
    Some(match () {
        () if carried.lamport && is_named => ClockKind::Lamport,
        () if carried.vector => ClockKind::Vector,
        () if carried.itc => ClockKind::Tree,
        () if carried.hybrid => ClockKind::Hybrid,
        () if carried.lamport => ClockKind::Lamport,
        () => ClockKind::Wall,
    })
}

fn is_named(live: &CheckedWorld<Clocks>, event: &Event) -> bool {
    let log = live.checks().event_log();
    log.has_names && log.entry_of(event.id.in_run(RunSide::First)).is_some_and(|entry| entry.name.is_some())
}

/// The sentence about a named event has Lamport's calculation, whichever other clocks run.
pub(crate) fn told_lines(run: &dyn Run, event: &Event) -> &'static [&'static str] {
    if CheckedWorld::<Clocks>::of(run).is_some_and(|live| is_named(live, event)) { LAMPORT_LINES } else { &[] }
}

pub(crate) fn rule_of(run: &dyn Run, event: &Event, note: &Note) -> Option<&'static str> {
    let is_receipt = note.kind.key == notes::RECEIVES.key;
    if !is_receipt && note.kind.key != notes::SENDS.key {
        return note.kind.rule;
    }
    let live = CheckedWorld::<Clocks>::of(run)?;
    match clock_of_event(live, is_named(live, event))? {
        ClockKind::Vector => note.kind.rule,
        ClockKind::Hybrid => Some(rule!(hybrid_time)),
        ClockKind::Lamport => is_receipt.then_some(rule!(lamport_of_receive)),
        ClockKind::Tree | ClockKind::Wall => None,
    }
}

pub(crate) fn facts(run: &dyn Run, event: &Event, note: &Note, lang: Lang) -> Option<CaptionFacts> {
    let live = CheckedWorld::<Clocks>::of(run)?;
    let log = live.checks().event_log();
    let entry = log.entry_of(event.id)?;
    let is_about_hybrid = note.kind.key == notes::PULLED_AHEAD.key;
    let clock = if is_about_hybrid { ClockKind::Hybrid } else { clock_of_event(live, false)? };
    if clock == ClockKind::Wall {
        return wall_clock_facts(log, entry, lang);
    }
    let Subject::Event { actor, stamp, .. } = &entry.subject else { return None };
    let servers = run.cluster().servers;
    let mut args = vec![("stamp", stamp_text(stamp, clock, servers, lang)?.into())];
    if note.kind.key != notes::RECEIVES.key {
        return Some(CaptionFacts { form: "stamp", args });
    }
    let message = stamp_of(log.get(entry.source?)?)?;
    let before = match entry.previous {
        Some(index) => stamp_of(log.get(index)?)?.clone(),
        None => Stamp::default(),
    };
    args.push(("message", stamp_text(message, clock, servers, lang)?.into()));
    args.push(("counter", Arg::Number(before.lamport.unwrap_or_default().0)));
    Some(CaptionFacts { form: rule_of_receipt(*actor, &before, message, stamp).unwrap_or("stamp"), args })
}

fn wall_clock_facts(log: &EventLog, entry: &LogEntry, lang: Lang) -> Option<CaptionFacts> {
    let mut args = vec![("stamp", words::time(lang, entry.stamped_us()?).into())];
    if entry.activity == Activity::Receive {
        args.push(("message", words::time(lang, log.get(entry.source?)?.stamped_us()?).into()));
    }
    Some(CaptionFacts { form: if log.later_send(entry).is_some() { "reversed" } else { "stamp" }, args })
}

/// The form that explains a new stamp; `None` if a broken rule has given another result.
fn rule_of_receipt(actor: Actor, before: &Stamp, message: &Stamp, after: &Stamp) -> Option<&'static str> {
    if let Some(vector) = after.vector.as_deref() {
        let mut expected = message.vector.as_deref()?.clone();
        if let Some(own) = &before.vector {
            expected.merge(own);
        }
        return (expected.ticked(actor) == *vector).then_some("vector");
    }
    if let Some(clock) = after.hybrid {
        return Some(if clock.l > message.hybrid?.l { "own-time" } else { "same-time" });
    }
    let expected = before.lamport.unwrap_or_default().received(message.lamport?);
    (after.lamport == Some(expected)).then_some("lamport")
}

/// `None` for a stamp that is too long for a sentence, such as an interval tree.
pub(crate) fn stamp_text(stamp: &Stamp, clock: ClockKind, servers: u16, lang: Lang) -> Option<String> {
    match clock {
        ClockKind::Vector if servers <= ENTRIES_MAX => {
            let vector = stamp.vector.as_ref()?;
            let entries = Vec::from_iter((0..servers).map(|node| entry_text(vector, newest_actor(vector, NodeId(node)))));
            Some(format!("({})", entries.join(", ")))
        }
        ClockKind::Vector | ClockKind::Tree => None,
        ClockKind::Hybrid => stamp.hybrid.map(|time| format!("({}, {})", words::time(lang, time.l), time.c)),
        ClockKind::Lamport => Some(stamp.lamport?.0.to_string()),
        ClockKind::Wall => Some(words::time(lang, stamp.hybrid?.l)),
    }
}
