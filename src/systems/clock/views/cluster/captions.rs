//! The timestamps in the playground's captions. They are those of the clock that the picture shows in its cells.

use super::logical::{entry_text, newest_actor, stamp_of};
use crate::Clocks;
use crate::core::notes;
use crate::core::stamp::{Actor, Stamp};
use crate::journal::event_log::{Activity, EventLog, LogEntry, Subject};
use netsplit_base::{NodeId, Note};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::trace::Event;
use netsplit_words::render::Arg;
use netsplit_words::{self as words, CaptionFacts, Lang};

/// The longest vector that fits into a sentence.
const ENTRIES_MAX: u16 = 6;

pub(crate) fn facts(run: &dyn Run, event: &Event, note: &Note, lang: Lang) -> Option<CaptionFacts> {
    let live = CheckedWorld::<Clocks>::of(run)?;
    let log = live.checks().event_log();
    let entry = log.entry_of(event.id)?;
    if live.world().deployment().uses_wall_clocks() {
        return wall_clock_facts(log, entry, lang);
    }
    let Subject::Event { actor, stamp, .. } = &entry.subject else { return None };
    let servers = run.cluster().servers;
    let mut args = vec![("stamp", stamp_text(stamp, servers, lang)?.into())];
    if note.kind.key != notes::RECEIVES.key {
        return Some(CaptionFacts { form: "stamp", args });
    }
    let message = stamp_of(log.get(entry.source?)?)?;
    let before = match entry.previous {
        Some(index) => stamp_of(log.get(index)?)?.clone(),
        None => Stamp::default(),
    };
    args.push(("message", stamp_text(message, servers, lang)?.into()));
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
pub(crate) fn stamp_text(stamp: &Stamp, servers: u16, lang: Lang) -> Option<String> {
    if let Some(vector) = &stamp.vector {
        if servers > ENTRIES_MAX {
            return None;
        }
        let entries: Vec<String> = (0..servers).map(|node| entry_text(vector, newest_actor(vector, NodeId(node)))).collect();
        return Some(format!("({})", entries.join(", ")));
    }
    if stamp.itc.is_some() {
        return None;
    }
    match stamp.hybrid {
        Some(clock) => Some(format!("({}, {})", words::time(lang, clock.l), clock.c)),
        None => Some(stamp.lamport?.0.to_string()),
    }
}
