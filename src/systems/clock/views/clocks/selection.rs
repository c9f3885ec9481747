//! The choice of A and B: the reader's, or else a telling pair.

use crate::core::dvv::Dotted;
use crate::journal::event_log::{Activity, EventLog, LogEntry, Subject};
use netsplit_base::{EventId, NodeId, sorted};
use netsplit_contract::verdict::ViolationEvidence;
use netsplit_drawing::selectable::PICK;

/// The number of latest entries among which a violation decides the default pair.
const RECENT: usize = 24;

/// The number of latest entries among which local events are preferred. In a busy run, older ones are out of view.
const NEAR: usize = 12;

type Indexed<'a> = (usize, &'a LogEntry);

/// The shape id of an entry: its event, and its position among the entries of that event.
pub(super) fn id(log: &EventLog, (index, entry): Indexed<'_>) -> String {
    let is_same = |earlier: &usize| log.get(*earlier).is_some_and(|earlier| earlier.event == entry.event);
    format!("{PICK}{}.{}", entry.event, (0..index).rev().take_while(is_same).count())
}

/// The entry with this shape id.
pub(super) fn find<'a>(log: &'a EventLog, id: &str) -> Option<Indexed<'a>> {
    let (event, part) = id.strip_prefix(PICK)?.rsplit_once('.')?;
    let event: EventId = event.parse().ok()?;
    log.since(0).filter(|(_, entry)| entry.event == event).nth(part.parse().ok()?)
}

/// Whether two entries are about the same event, message or version.
pub(super) fn has_same_subject(a: &LogEntry, b: &LogEntry) -> bool {
    match (&a.subject, &b.subject) {
        (Subject::Message { message: a, .. }, Subject::Message { message: b, .. }) => a == b,
        (Subject::Version { key, version, .. }, _) => is_version(b, *key, version),
        _ => a.event == b.event,
    }
}

/// Whether an entry is about this version of a key.
pub(super) fn is_version(entry: &LogEntry, of: u32, wanted: &Dotted<NodeId>) -> bool {
    matches!(&entry.subject, Subject::Version { key, version, .. } if *key == of && version == wanted)
}

/// The entries at which A and B first appear. `action_us` is the time of the reader's latest action amid steady traffic.
pub(super) fn compared<'a>(
    log: &'a EventLog,
    selected: Option<&str>,
    action_us: Option<u64>,
    evidence: &[&ViolationEvidence],
) -> Vec<Indexed<'a>> {
    let picked = picked(log, selected);
    if !picked.is_empty() {
        return picked;
    }
    if let Some(pair) = action_us.and_then(|at_us| of_action(log, at_us)) {
        return pair;
    }
    let recent = log.indexes().end.saturating_sub(RECENT);
    let entries = |evidence: &&ViolationEvidence| -> Vec<Indexed<'a>> {
        let is_recent = log.since(recent).any(|(_, entry)| Some(entry.event) == evidence.event);
        log.since(0).filter(|(_, entry)| is_recent && evidence.events.contains(&entry.event)).collect()
    };
    let evidence = evidence.iter().map(entries).rev().max_by_key(Vec::len).unwrap_or_default();
    let Some(last) = evidence.last().copied().or_else(|| latest(log)) else { return Vec::new() };
    let shown = origins(log, evidence.into_iter());
    // The evidence about a broadcast may be a single message.
    if shown.len() == 2 || shown.len() == 1 && matches!(last.1.subject, Subject::Message { .. }) {
        return shown;
    }
    let first = partner(log, last);
    if first.is_none() && matches!(last.1.activity, Activity::Send | Activity::Receive) {
        return Vec::new();
    }
    let mut pair = origins(log, first.into_iter().chain([last]));
    sorted::sort_by_key(&mut pair, |(index, _)| *index);
    pair
}

/// The playground's A and B: the reader's. If the reader has picked none and the run `is_quiet`, they are the latest event and
/// the latest one that is concurrent with it, or else its send.
pub(super) fn in_playground<'a>(log: &'a EventLog, selected: Option<&str>, is_quiet: bool) -> Vec<Indexed<'a>> {
    let picked = picked(log, selected);
    let Some((index, last)) = log.since(0).next_back().filter(|_| is_quiet && picked.is_empty()) else { return picked };
    let near = index.saturating_sub(NEAR);
    let has_seen = log.causal_past(index, near);
    let concurrent = log.since(near).rfind(|(other, _)| !has_seen(*other));
    let send = last.source.and_then(|source| Some((source, log.get(source)?)));
    concurrent.or(send).map_or(Vec::new(), |first| vec![first, (index, last)])
}

fn picked<'a>(log: &'a EventLog, selected: Option<&str>) -> Vec<Indexed<'a>> {
    origins(log, selected.into_iter().flat_map(|ids| ids.split(',')).filter_map(|id| find(log, id)))
}

/// Whether there are two entries, of which B is a local event and the latest of all.
pub(super) fn is_new_local_pair(log: &EventLog, compared: &[Indexed<'_>]) -> bool {
    let [_, (index, entry)] = compared else { return false };
    entry.activity == Activity::Local && index + 1 == log.indexes().end
}

/// The event that the reader has caused, while it is near. It is compared with its receipt, or else with an earlier event.
fn of_action(log: &EventLog, at_us: u64) -> Option<Vec<Indexed<'_>>> {
    let near = log.indexes().end.saturating_sub(NEAR);
    let own = log.since(near).rfind(|(_, entry)| entry.at_us == at_us && entry.source.is_none())?;
    let receipt = log.since(near).find(|(_, entry)| entry.source == Some(own.0) && entry.activity == Activity::Receive);
    let pair = if receipt.is_some() { [Some(own), receipt] } else { [partner(log, own), Some(own)] };
    Some(origins(log, pair.into_iter().flatten()))
}

/// The first entries of the last two different subjects.
fn origins<'a>(log: &'a EventLog, entries: impl Iterator<Item = Indexed<'a>>) -> Vec<Indexed<'a>> {
    let mut origins: Vec<Indexed<'a>> = Vec::new();
    for (_, entry) in entries {
        if !origins.iter().any(|(_, known)| has_same_subject(known, entry)) {
            origins.extend(log.since(0).find(|(_, first)| has_same_subject(first, entry)));
        }
    }
    origins.split_off(origins.len().saturating_sub(2))
}

/// The latest broadcast, write or nearby local event; without any, the latest event.
fn latest(log: &EventLog) -> Option<Indexed<'_>> {
    let is_own = |(index, entry): &Indexed<'_>| match entry.activity {
        Activity::Local => index + NEAR >= log.indexes().end,
        other => matches!(other, Activity::Broadcast | Activity::Write(_)),
    };
    log.since(0).rfind(is_own).or_else(|| log.since(0).next_back())
}

/// The earlier entry to compare with: an event of another process, the previous broadcast, or a sibling or older version.
fn partner<'a>(log: &'a EventLog, (index, last): Indexed<'a>) -> Option<Indexed<'a>> {
    let find = |fits: &dyn Fn(&LogEntry) -> bool| {
        log.since(0).rfind(|(earlier, entry)| *earlier < index && !has_same_subject(entry, last) && fits(entry))
    };
    match &last.subject {
        Subject::Event { .. } => {
            let any = || find(&|entry| entry.node != last.node);
            if last.activity != Activity::Local {
                return any();
            }
            let local = find(&|entry| entry.node != last.node && entry.activity == Activity::Local);
            let is_busy = index >= NEAR;
            local.filter(|(earlier, _)| earlier + NEAR >= index).or_else(|| any().filter(|_| is_busy))
        }
        Subject::Message { .. } => find(&|entry| entry.activity == Activity::Broadcast),
        Subject::Version { key, object, .. } => {
            let is_sibling = |entry: &LogEntry| object.iter().any(|(sibling, _)| is_version(entry, *key, sibling));
            let has_key = |entry: &LogEntry| matches!(entry.subject, Subject::Version { key: other, .. } if other == *key);
            find(&is_sibling).or_else(|| find(&has_key))
        }
    }
}
