//! Chooses the events that tell the story of a guided finding.
//!
//! Every fault is told. The remaining lines go to the evidence, to requests, to the direct causes of the evidence, and to key
//! events in its causal past. A story that ends with an election leaves out what every election has.

use super::record::{Entry, Record};
use crate::base::{EventId, Level, Note};
use crate::sim::plan::Action;
use crate::sim::trace::{Event, EventKind, Loss};
use std::collections::BTreeMap;

/// The number of lines that a story should not exceed.
const LINES: usize = 15;
/// The number of lines for other events than faults, however many faults there are.
const EXPLAINING_MIN: usize = 7;
/// Maximum number of lines for one kind of event, such as requests.
const SEVERAL: usize = 4;
/// Maximum number of steps back along direct causes.
const CAUSES_MAX: usize = 12;

/// The indexes of the events to tell, ascending. The search began after `first` events.
pub(super) fn select(record: &Record, first: usize) -> Vec<usize> {
    let entries = &record.entries;
    let mut is_told: Vec<bool> = entries.iter().enumerate().map(|(at, entry)| at >= first && is_fault(entry)).collect();
    let mut room = LINES.saturating_sub(is_told.iter().filter(|is_told| **is_told).count()).max(EXPLAINING_MIN);
    let past = Past::new(record);
    for at in past.by_importance(first) {
        if room > 0 && !is_told[at] {
            (is_told[at], room) = (true, room - 1);
        }
    }
    // Routine is removed last, or less important events would take its lines.
    let evidence = past.evidence();
    let deciding = past.causes(&evidence, &|entry| !has_note(entry, Level::Protocol));
    (0..entries.len()).filter(|at| is_told[*at] && (deciding.contains(at) || !is_routine(record, &evidence, *at))).collect()
}

/// Whether an event adds nothing to a violation by an election. That is true of an election's steps that change no role, such as
/// pre-votes, and of the workload's requests if all the evidence is about elections.
fn is_routine(record: &Record, evidence: &[usize], at: usize) -> bool {
    let (entries, entry) = (&record.entries, &record.entries[at]);
    let elects = |entry: &Entry| entry.notes.iter().any(|note| note.kind.elects);
    if record.verdict.is_none() || !entries.last().is_some_and(elects) || evidence.contains(&at) || is_fault(entry) {
        return false;
    }
    if is_request(entry) {
        let is_about_elections = |entry: &Entry| elects(entry) || is_fault(entry);
        return entry.action.is_none() && evidence.iter().all(|at| is_about_elections(&entries[*at]));
    }
    let matters = |note: &Note| note.kind.role.is_some() || note.kind.weighty || record.is_by_broken_rule(note);
    elects(entry) && !entry.notes.iter().any(matters)
}

/// The number of requests since the search began that are not among the `selected` events.
pub(super) fn unlisted_requests(record: &Record, first: usize, selected: &[usize]) -> usize {
    (first..record.entries.len()).filter(|at| is_request(&record.entries[*at]) && selected.binary_search(at).is_err()).count()
}

fn is_request(entry: &Entry) -> bool {
    entry.event.kind == EventKind::Invoked
}

fn is_loss(Entry { event, .. }: &Entry) -> bool {
    event.kind == EventKind::Lost && event.detail == Loss::Chance as u32
}

fn is_fault(Entry { event, action, is_chosen, .. }: &Entry) -> bool {
    match (event.kind, action.as_deref()) {
        (EventKind::Missed, _) => false,
        (_, Some(Action::Choose(_) | Action::Redraw(_) | Action::StopDrawing | Action::Request { .. })) => false,
        (kind, action) => action.is_some() || *is_chosen || kind == EventKind::Crashed,
    }
}

fn has_note(entry: &Entry, level: Level) -> bool {
    entry.notes.iter().any(|note| note.kind.level <= level)
}

/// The events of a run, with the links between them.
struct Past<'a> {
    record: &'a Record,
    indexes: BTreeMap<EventId, usize>,
}

impl Past<'_> {
    fn new(record: &Record) -> Past<'_> {
        let mut indexes = BTreeMap::new();
        record.entries.iter().enumerate().for_each(|(at, entry)| _ = indexes.insert(entry.event.id, at));
        Past { record, indexes }
    }

    /// The events worth telling, most important first. An event may occur more than once.
    fn by_importance(&self, first: usize) -> Vec<usize> {
        let (entries, evidence) = (&self.record.entries, self.evidence());
        let is_before = self.causal_past(&evidence);
        let latest = |most: usize, fits: &dyn Fn(usize, &Entry) -> bool| -> Vec<usize> {
            (first..entries.len()).rev().filter(|at| fits(*at, &entries[*at])).take(most).collect()
        };
        let noted = |most, fits: &dyn Fn(&Note) -> bool| latest(most, &|at, entry| is_before[at] && entry.notes.iter().any(fits));
        // A few requests or losses are part of the story, and many are background.
        let if_few =
            |most, fits: fn(&Entry) -> bool| Some(latest(most + 1, &|_, entry| fits(entry))).filter(|all| all.len() <= most);
        let is_key = |entry: &Entry| is_request(entry) || has_note(entry, Level::Story);
        let mut key_causes = self.causes(&evidence, &|_| true);
        key_causes.retain(|at| is_key(&entries[*at]));
        let mut near_causes = self.causes(&evidence, &|entry| !is_key(entry));
        near_causes.retain(|at| has_note(&entries[*at], Level::Protocol));
        let groups = [
            evidence.clone(),
            if_few(SEVERAL, is_request).unwrap_or_default(),
            latest(1, &|at, entry| is_before[at] && entry.event.kind == EventKind::Crashed)
                .iter()
                .flat_map(|at| self.forgotten(*at))
                .collect(),
            noted(SEVERAL, &|note| self.record.is_by_broken_rule(note)),
            near_causes.iter().copied().take(evidence.len()).collect(),
            key_causes,
            noted(SEVERAL, &|note| note.kind.weighty),
            if_few(SEVERAL, is_loss).unwrap_or_default(),
            near_causes,
            noted(2, &|note| note.kind.level == Level::Story),
            if_few(LINES, is_request).unwrap_or_default(),
        ];
        groups.concat()
    }

    /// The last event, then the latest events that the checker points at.
    fn evidence(&self) -> Vec<usize> {
        let witness = self.record.verdict.iter().flat_map(|verdict| &verdict.witness);
        let named = witness.flat_map(|witness| witness.events.iter().rev()).filter_map(|id| self.indexes.get(id).copied());
        let is_first_start = |event: &Event| event.kind == EventKind::Started && event.detail == 0;
        let named = named.filter(|at| !is_first_start(&self.record.entries[*at].event));
        self.record.entries.len().checked_sub(1).into_iter().chain(named.take(EXPLAINING_MIN - 1)).collect()
    }

    /// The last decision that a broken rule made at a node before this crash.
    fn forgotten(&self, crash: usize) -> Option<usize> {
        let (entries, node) = (&self.record.entries, self.record.entries[crash].event.node());
        let is_broken = |entry: &Entry| entry.notes.iter().any(|note| self.record.is_by_broken_rule(note));
        entries[..crash].iter().rposition(|entry| entry.event.node() == node && is_broken(entry))
    }

    fn cause(&self, at: usize) -> Option<usize> {
        self.indexes.get(&self.record.entries[at].event.cause).copied().filter(|cause| *cause < at)
    }

    /// The messages, writes and retries that led to these events, nearest first. The way back ends at a server's timeout, a
    /// request, a start, and any event that it does not `pass`.
    fn causes(&self, effects: &[usize], pass: &dyn Fn(&Entry) -> bool) -> Vec<usize> {
        let Record { entries, names, .. } = self.record;
        let has_cause = |event: &Event| match event.kind {
            EventKind::TimerFired => event.node().is_some_and(|node| names.cluster.is_client(node)),
            kind => matches!(kind, EventKind::Delivered | EventKind::Persisted | EventKind::Lost),
        };
        let (mut causes, mut front) = (Vec::new(), effects.to_vec());
        for _ in 0..CAUSES_MAX {
            front = front.iter().filter(|at| has_cause(&entries[**at].event)).filter_map(|at| self.cause(*at)).collect();
            causes.extend(&front);
            front.retain(|at| pass(&entries[*at]));
        }
        causes
    }

    /// For each event, whether it happened before one of these.
    fn causal_past(&self, effects: &[usize]) -> Vec<bool> {
        let mut is_before = vec![false; self.record.entries.len()];
        let mut is_involved = vec![false; self.record.names.cluster.nodes()];
        effects.iter().for_each(|at| is_before[*at] = true);
        for (at, entry) in self.record.entries.iter().enumerate().rev() {
            if let Some(node) = entry.event.node().and_then(|node| is_involved.get_mut(node.index())) {
                *node |= is_before[at];
                is_before[at] = *node;
            }
            if let Some(cause) = is_before[at].then(|| self.cause(at)).flatten() {
                is_before[cause] = true;
            }
        }
        is_before
    }
}
