//! The sentences about named events, which replace those with the events' numbers.

use super::events::{are_named, name_of};
use crate::Clocks;
use crate::core::notes;
use crate::journal::event_log::{Activity, EventLog, LogEntry};
use crate::views::clocks::ClockKind;
use crate::views::cluster::captions::{clock_of_event, stamp_text};
use netsplit_base::{Level, NodeId, RunSide};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::trace::Event;
use netsplit_words::{self as words, Lang, render};

pub(crate) fn explanations(run: &dyn Run, step: &Event, lang: Lang) -> Vec<(&'static str, Level, String)> {
    Vec::from_iter(explanation(run, step, lang))
}

fn explanation(run: &dyn Run, step: &Event, lang: Lang) -> Option<(&'static str, Level, String)> {
    let live = CheckedWorld::<Clocks>::of(run).filter(|live| are_named(live))?;
    let log = live.checks().event_log();
    let id = step.id.in_run(RunSide::First);
    let index = log.latest(|entry| entry.event == id)?;
    let entry = log.get(index).filter(|entry| entry.name.is_some())?;
    let note = match entry.activity {
        Activity::Send => &notes::SENDS,
        Activity::Receive => &notes::RECEIVES,
        _ => &notes::ACTS,
    };
    Some((note.key, note.level, sentence(live, index, lang)?))
}

/// What the event with this index in the log does, and how it gets its timestamp.
pub(super) fn sentence(live: &CheckedWorld<Clocks>, index: usize, lang: Lang) -> Option<String> {
    let log = live.checks().event_log();
    let entry = log.get(index)?;
    let key = match entry.activity {
        Activity::Receive if entry.receivers == 0 => "clock.named.receives",
        Activity::Receive => "clock.named.forwards",
        Activity::Send => "clock.named.sends",
        _ => "clock.named.acts",
    };
    let nodes = live.naming();
    let receivers: Vec<NodeId> = (0..nodes.servers).filter(|node| entry.receivers & (1u64 << *node) != 0).map(NodeId).collect();
    let me = words::node_name(lang, entry.node, nodes);
    let to = render::nodes(lang, &receivers, nodes);
    let text = words::format(lang, key, &[("me", &me), ("name", &name_of(live, index, entry)), ("to", &to)]);
    let clock = clock_of_event(live, true)?;
    let calculation = if clock == ClockKind::Lamport { lamport_step(log, entry) } else { None };
    let stamp = calculation.or(stamp_text(entry.stamp()?, clock, nodes.servers, lang));
    Some(match stamp {
        Some(stamp) => format!("{text}: {stamp}."),
        None => format!("{text}."),
    })
}

/// The calculation of a Lamport time, or only the result if a broken rule has given another.
fn lamport_step(log: &EventLog, entry: &LogEntry) -> Option<String> {
    let time_at = |index: usize| Some(log.get(index)?.stamp()?.lamport?.0);
    let after = entry.stamp()?.lamport?.0;
    let before = entry.previous.map_or(Some(0), time_at)?;
    if entry.activity != Activity::Receive {
        return Some(format!("{before} + 1 = {after}"));
    }
    let message = time_at(entry.source?)?;
    Some(if before.max(message) + 1 == after { format!("max({before}, {message}) + 1 = {after}") } else { after.to_string() })
}
