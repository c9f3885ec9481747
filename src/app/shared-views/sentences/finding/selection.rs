//! Chooses the events that tell the story of a guided finding.
//!
//! Every fault is told. The remaining lines go to the evidence, to requests, to the direct causes of the evidence, and to key
//! events in its causal past. A story that ends with an election leaves out what every election has.

use super::record::{Entry, Record};
use netsplit_base::{EventId, Level, Note};
use netsplit_sim::plan::Action;
use netsplit_sim::trace::{Boot, Event, EventKind, Loss};
use std::collections::BTreeMap;

/// The number of lines that a story should not exceed.
const LINES: usize = 15;
/// The number of lines for other events than faults, however many faults there are.
const EXPLAINING_MIN: usize = 7;
/// Maximum number of lines for one kind of event, such as requests.
const SEVERAL: usize = 4;
/// Maximum number of lines for story-level notes that nothing else selects.
const STORY_NOTES_MAX: usize = 2;
/// Maximum number of steps back along direct causes.
const CAUSES_MAX: usize = 12;

/// The indexes of the events that tell the story of a finding, ascending: every fault since the search began after `first`
/// events, and the most important other events in the lines that remain.
pub(super) fn select(record: &Record, first: usize) -> Vec<usize> {
    let entries = &record.entries;
    let mut is_told: Vec<bool> = entries.iter().enumerate().map(|(at, entry)| at >= first && is_fault(entry)).collect();
    let faults = is_told.iter().filter(|is_told| **is_told).count();
    let mut room = LINES.saturating_sub(faults).max(EXPLAINING_MIN);
    let past = Past::new(record);
    for at in past.by_importance(first) {
        if room > 0 && !is_told[at] {
            is_told[at] = true;
            room -= 1;
        }
    }
    // Routine is removed last, or less important events would take its lines.
    let evidence = past.evidence();
    // The causes of the evidence, back to the nearest protocol decision, stay even if they are routine.
    let deciding = past.causes(&evidence, &|entry| !has_note(entry, Level::Protocol));
    let mut selected = Vec::new();
    for (at, is_told) in is_told.into_iter().enumerate() {
        if is_told && (deciding.contains(&at) || !is_routine(record, &evidence, at)) {
            selected.push(at);
        }
    }
    selected
}

/// Whether an event adds nothing to a violation by an election. That is true of an election's steps that change no role, such as
/// pre-votes, and of the workload's requests if all the evidence is about elections.
fn is_routine(record: &Record, evidence: &[usize], at: usize) -> bool {
    let entries = &record.entries;
    let is_violation_by_election = record.verdict.is_some() && entries.last().is_some_and(is_election_step);
    if !is_violation_by_election {
        return false;
    }
    let entry = &entries[at];
    if evidence.contains(&at) || is_fault(entry) {
        return false;
    }
    if is_request(entry) {
        let is_from_workload = entry.action.is_none();
        return is_from_workload && evidence.iter().all(|&at| is_election_step(&entries[at]) || is_fault(&entries[at]));
    }
    let matters = |note: &Note| note.kind.role.is_some() || note.kind.is_major || record.is_by_broken_rule(note);
    is_election_step(entry) && !entry.notes.iter().any(matters)
}

/// The number of requests since the search began that are not among the `selected` events.
pub(super) fn unlisted_requests(record: &Record, first: usize, selected: &[usize]) -> usize {
    (first..record.entries.len()).filter(|at| is_request(&record.entries[*at]) && selected.binary_search(at).is_err()).count()
}

fn is_request(entry: &Entry) -> bool {
    entry.event.kind == EventKind::Invoked
}

fn is_election_step(entry: &Entry) -> bool {
    entry.notes.iter().any(|note| note.kind.elects)
}

fn is_key_event(entry: &Entry) -> bool {
    is_request(entry) || has_note(entry, Level::Story)
}

fn is_random_loss(entry: &Entry) -> bool {
    entry.event.loss() == Some(Loss::Chance)
}

/// Whether an event disturbs the run: an action other than a request, an event that was forced out of turn, or a crash. An action
/// that missed its target disturbs nothing.
fn is_fault(entry: &Entry) -> bool {
    if entry.event.kind == EventKind::Missed {
        return false;
    }
    match entry.action.as_deref() {
        // These only steer the search. The event that a choice forces has an entry of its own.
        Some(Action::Choose(_) | Action::Redraw(_) | Action::StopDrawing) => false,
        Some(Action::Request { .. }) => false,
        Some(_) => true,
        None => entry.is_chosen || entry.event.kind == EventKind::Crashed,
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
        for (at, entry) in record.entries.iter().enumerate() {
            indexes.insert(entry.event.id, at);
        }
        Past { record, indexes }
    }

    /// The indexes of the events that explain the finding, most important first, so that a short story can take the top ones. An
    /// index may occur more than once. The search began after `first` events.
    fn by_importance(&self, first: usize) -> Vec<usize> {
        let entries = &self.record.entries;
        let evidence = self.evidence();
        let candidates = Candidates { entries, first, precedes_evidence: self.causal_past(&evidence) };
        // Key events are requests and story-level notes. Near causes are the protocol steps back to the first key event.
        let mut key_causes = self.causes(&evidence, &|_| true);
        key_causes.retain(|at| is_key_event(&entries[*at]));
        let mut near_causes = self.causes(&evidence, &|entry| !is_key_event(entry));
        near_causes.retain(|at| has_note(&entries[*at], Level::Protocol));
        let nearest_causes = &near_causes[..near_causes.len().min(evidence.len())];

        let mut ranked = evidence;
        ranked.extend(candidates.all_if_few(SEVERAL, is_request));
        if let Some(crash) = candidates.latest_crash()
            && let Some(decision) = self.broken_decision_before(crash)
        {
            ranked.push(decision);
        }
        ranked.extend(candidates.latest_with_note(SEVERAL, &|note| self.record.is_by_broken_rule(note)));
        ranked.extend_from_slice(nearest_causes);
        ranked.extend(key_causes);
        ranked.extend(candidates.latest_with_note(SEVERAL, &|note| note.kind.is_major));
        ranked.extend(candidates.all_if_few(SEVERAL, is_random_loss));
        ranked.extend(near_causes);
        ranked.extend(candidates.latest_with_note(STORY_NOTES_MAX, &|note| note.kind.level == Level::Story));
        ranked.extend(candidates.all_if_few(LINES, is_request));
        ranked
    }

    /// The indexes of the events that show the finding: the run's last event, then those that the checker names, latest first.
    /// There are at most `EXPLAINING_MIN`, so that a story always has room for them.
    fn evidence(&self) -> Vec<usize> {
        let entries = &self.record.entries;
        let Some(last) = entries.len().checked_sub(1) else { return Vec::new() };
        let mut evidence = vec![last];
        let Some(verdict) = &self.record.verdict else { return evidence };
        let Some(named) = &verdict.evidence else { return evidence };
        for id in named.events.iter().rev() {
            let Some(&at) = self.indexes.get(id) else { continue };
            // Every run has the first starts, so they explain nothing.
            if entries[at].event.boot() != Some(Boot::First) {
                evidence.push(at);
            }
            if evidence.len() == EXPLAINING_MIN {
                break;
            }
        }
        evidence
    }

    /// The last decision that a broken rule made at a node before this crash.
    fn broken_decision_before(&self, crash: usize) -> Option<usize> {
        let entries = &self.record.entries;
        let node = entries[crash].event.node();
        let is_broken = |entry: &Entry| entry.notes.iter().any(|note| self.record.is_by_broken_rule(note));
        entries[..crash].iter().rposition(|entry| entry.event.node() == node && is_broken(entry))
    }

    fn cause(&self, at: usize) -> Option<usize> {
        self.indexes.get(&self.record.entries[at].event.cause).copied().filter(|cause| *cause < at)
    }

    /// The messages, writes and retries that led to these events, nearest first. The way back ends at a server's timeout, a
    /// request, a start, and any event that it does not `pass`.
    fn causes(&self, effects: &[usize], pass: &dyn Fn(&Entry) -> bool) -> Vec<usize> {
        let entries = &self.record.entries;
        let mut causes = Vec::new();
        let mut frontier = effects.to_vec();
        for _ in 0..CAUSES_MAX {
            for effect in std::mem::take(&mut frontier) {
                if !self.continues_chain(&entries[effect].event) {
                    continue;
                }
                let Some(cause) = self.cause(effect) else { continue };
                causes.push(cause);
                if pass(&entries[cause]) {
                    frontier.push(cause);
                }
            }
        }
        causes
    }

    /// Whether an event continues what its cause began. A client's timeout is a retry, but a server's begins something new.
    fn continues_chain(&self, event: &Event) -> bool {
        match event.kind {
            EventKind::Delivered | EventKind::Persisted | EventKind::Lost => true,
            EventKind::TimerFired => event.node().is_some_and(|node| self.record.names.cluster.is_client(node)),
            _ => false,
        }
    }

    /// For each event, whether it is one of the `effects` or happened before one in Lamport's sense, and so may have influenced
    /// it.
    fn causal_past(&self, effects: &[usize]) -> Vec<bool> {
        let mut is_before = vec![false; self.record.entries.len()];
        let mut is_involved = vec![false; self.record.names.cluster.nodes()];
        for &at in effects {
            is_before[at] = true;
        }
        for (at, entry) in self.record.entries.iter().enumerate().rev() {
            // Once an event of a node is in the past, all earlier events of that node are too.
            if let Some(node) = entry.event.node()
                && let Some(is_node_involved) = is_involved.get_mut(node.index())
            {
                *is_node_involved |= is_before[at];
                is_before[at] = *is_node_involved;
            }
            if is_before[at]
                && let Some(cause) = self.cause(at)
            {
                is_before[cause] = true;
            }
        }
        is_before
    }
}

/// The events since the search began. Each method returns indexes into `entries`, latest first.
struct Candidates<'a> {
    entries: &'a [Entry],
    /// The number of events before the search began.
    first: usize,
    /// For each event, whether it is in the causal past of the evidence.
    precedes_evidence: Vec<bool>,
}

impl Candidates<'_> {
    fn latest(&self, most: usize, fits: &dyn Fn(usize, &Entry) -> bool) -> Vec<usize> {
        let latest_first = (self.first..self.entries.len()).rev();
        latest_first.filter(|&at| fits(at, &self.entries[at])).take(most).collect()
    }

    /// The latest events in the causal past of the evidence that have a fitting note.
    fn latest_with_note(&self, most: usize, fits: &dyn Fn(&Note) -> bool) -> Vec<usize> {
        self.latest(most, &|at, entry| self.precedes_evidence[at] && entry.notes.iter().any(fits))
    }

    /// The latest crash in the causal past of the evidence.
    fn latest_crash(&self) -> Option<usize> {
        self.latest(1, &|at, entry| self.precedes_evidence[at] && entry.event.kind == EventKind::Crashed).pop()
    }

    /// All fitting events, or none if there are more than `most`. A few requests or losses are part of the story, and many are
    /// background.
    fn all_if_few(&self, most: usize, fits: fn(&Entry) -> bool) -> Vec<usize> {
        let found = self.latest(most + 1, &|_, entry| fits(entry));
        if found.len() <= most { found } else { Vec::new() }
    }
}
