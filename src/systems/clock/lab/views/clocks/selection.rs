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

/// An entry with its index in the log.
type Indexed<'a> = (usize, &'a LogEntry);

/// The shape id of an entry: its event, and its position among the entries of that event.
pub(super) fn id(log: &EventLog, (index, entry): Indexed<'_>) -> String {
    let earlier = (0..index).rev().map_while(|earlier| log.get(earlier));
    let position = earlier.take_while(|earlier| earlier.event == entry.event).count();
    format!("{PICK}{}.{position}", entry.event)
}

/// The entry with this shape id.
pub(super) fn find<'a>(log: &'a EventLog, id: &str) -> Option<Indexed<'a>> {
    let (event, position) = id.strip_prefix(PICK)?.rsplit_once('.')?;
    let event: EventId = event.parse().ok()?;
    let position: usize = position.parse().ok()?;
    log.since(0).filter(|(_, entry)| entry.event == event).nth(position)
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
    let violation = recent_violation(log, evidence);
    let Some(last) = violation.last().copied().or_else(|| latest(log)) else { return Vec::new() };
    let shown = origins(log, violation);
    // The evidence about a broadcast may be a single message.
    let (_, last_entry) = last;
    let is_one_message = shown.len() == 1 && matches!(last_entry.subject, Subject::Message { .. });
    if shown.len() == 2 || is_one_message {
        return shown;
    }
    with_partner(log, last)
}

/// The playground's A and B: the reader's. If the reader has picked none and the run `is_quiet`, they are the latest event and
/// the latest one that is concurrent with it, or else its send.
pub(super) fn in_playground<'a>(log: &'a EventLog, selected: Option<&str>, is_quiet: bool) -> Vec<Indexed<'a>> {
    let picked = picked(log, selected);
    if !picked.is_empty() || !is_quiet {
        return picked;
    }
    let Some(last) = log.since(0).next_back() else { return Vec::new() };
    match latest_concurrent(log, last).or_else(|| send_of(log, last)) {
        Some(first) => vec![first, last],
        None => Vec::new(),
    }
}

/// Whether there are two entries, of which B is a local event and the latest of all.
pub(super) fn is_new_local_pair(log: &EventLog, compared: &[Indexed<'_>]) -> bool {
    let [_, (index, entry)] = compared else { return false };
    entry.activity == Activity::Local && index + 1 == log.indexes().end
}

/// The entries that the reader has selected. `selected` has their ids, separated by commas.
fn picked<'a>(log: &'a EventLog, selected: Option<&str>) -> Vec<Indexed<'a>> {
    let ids = selected.unwrap_or_default().split(',');
    origins(log, ids.filter_map(|id| find(log, id)))
}

/// The event that the reader has caused, while it is near. It is compared with its receipt, or else with an earlier event.
fn of_action(log: &EventLog, at_us: u64) -> Option<Vec<Indexed<'_>>> {
    let near = log.indexes().end.saturating_sub(NEAR);
    let own = log.since(near).rfind(|(_, entry)| entry.at_us == at_us && entry.source.is_none())?;
    let (own_index, _) = own;
    let receipt = log.since(near).find(|(_, entry)| entry.source == Some(own_index) && entry.activity == Activity::Receive);
    if let Some(receipt) = receipt {
        return Some(origins(log, [own, receipt]));
    }
    Some(origins(log, partner(log, own).into_iter().chain([own])))
}

/// The entries in the evidence of a recent violation. Of several violations, the first with the most entries wins.
fn recent_violation<'a>(log: &'a EventLog, violations: &[&ViolationEvidence]) -> Vec<Indexed<'a>> {
    let recent = log.indexes().end.saturating_sub(RECENT);
    let mut fullest = Vec::new();
    for evidence in violations {
        if !log.since(recent).any(|(_, entry)| Some(entry.event) == evidence.event) {
            continue;
        }
        let entries = Vec::from_iter(log.since(0).filter(|(_, entry)| evidence.events.contains(&entry.event)));
        if entries.len() > fullest.len() {
            fullest = entries;
        }
    }
    fullest
}

/// An entry and its partner, the older one first. A send or a receipt is not shown alone.
fn with_partner<'a>(log: &'a EventLog, last: Indexed<'a>) -> Vec<Indexed<'a>> {
    let (_, entry) = last;
    let first = partner(log, last);
    if first.is_none() && matches!(entry.activity, Activity::Send | Activity::Receive) {
        return Vec::new();
    }
    let mut pair = origins(log, first.into_iter().chain([last]));
    sorted::sort_by_key(&mut pair, |(index, _)| *index);
    pair
}

/// The first entries of the last two different subjects.
fn origins<'a>(log: &'a EventLog, entries: impl IntoIterator<Item = Indexed<'a>>) -> Vec<Indexed<'a>> {
    let mut origins: Vec<Indexed<'a>> = Vec::new();
    for (_, entry) in entries {
        let is_known = origins.iter().any(|(_, known)| has_same_subject(known, entry));
        if !is_known {
            origins.extend(log.since(0).find(|(_, first)| has_same_subject(first, entry)));
        }
    }
    origins.split_off(origins.len().saturating_sub(2))
}

/// The latest broadcast, write or nearby local event; without any, the latest event.
fn latest(log: &EventLog) -> Option<Indexed<'_>> {
    let near = log.indexes().end.saturating_sub(NEAR);
    let preferred = log.since(0).rfind(|(index, entry)| match entry.activity {
        Activity::Local => *index >= near,
        Activity::Broadcast | Activity::Write(_) => true,
        _ => false,
    });
    preferred.or_else(|| log.since(0).next_back())
}

/// The latest nearby entry that the newest of all has not seen.
fn latest_concurrent<'a>(log: &'a EventLog, (newest, _): Indexed<'a>) -> Option<Indexed<'a>> {
    let near = newest.saturating_sub(NEAR);
    let has_seen = log.causal_past(newest, near);
    log.since(near).rfind(|(other, _)| !has_seen(*other))
}

fn send_of<'a>(log: &'a EventLog, (_, receipt): Indexed<'a>) -> Option<Indexed<'a>> {
    let index = receipt.source?;
    Some((index, log.get(index)?))
}

/// The earlier entry to compare with: an event of another process, the previous broadcast, or a sibling or older version.
fn partner<'a>(log: &'a EventLog, last: Indexed<'a>) -> Option<Indexed<'a>> {
    let (_, last_entry) = last;
    match &last_entry.subject {
        Subject::Event { .. } => event_elsewhere(log, last),
        Subject::Message { .. } => latest_before(log, last, &|entry| entry.activity == Activity::Broadcast),
        Subject::Version { key, object, .. } => {
            let sibling = latest_before(log, last, &|entry| object.iter().any(|(version, _)| is_version(entry, *key, version)));
            sibling.or_else(|| latest_before(log, last, &|entry| has_key(entry, *key)))
        }
    }
}

/// The latest earlier event of another process. A local event gets a nearby local one, and any other only in a busy run.
fn event_elsewhere<'a>(log: &'a EventLog, last: Indexed<'a>) -> Option<Indexed<'a>> {
    let (index, own) = last;
    if own.activity == Activity::Local {
        let local = latest_before(log, last, &|entry| entry.node != own.node && entry.activity == Activity::Local);
        if local.is_some_and(|(earlier, _)| earlier + NEAR >= index) {
            return local;
        }
        let is_busy = index >= NEAR;
        if !is_busy {
            return None;
        }
    }
    latest_before(log, last, &|entry| entry.node != own.node)
}

/// The latest entry before another that fits and has a different subject.
fn latest_before<'a>(log: &'a EventLog, (index, last): Indexed<'a>, fits: &dyn Fn(&LogEntry) -> bool) -> Option<Indexed<'a>> {
    log.since(0).rfind(|(earlier, entry)| *earlier < index && !has_same_subject(entry, last) && fits(entry))
}

fn has_key(entry: &LogEntry, wanted: u32) -> bool {
    matches!(entry.subject, Subject::Version { key, .. } if key == wanted)
}
