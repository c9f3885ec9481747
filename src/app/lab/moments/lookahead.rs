//! Finds the next key event by playing a copy of the run ahead of the cursor, up to the next recorded action.

use crate::run::OpenRun;
use netsplit_base::{NodeId, Note, RunSide};
use netsplit_contract::pair::part;
use netsplit_shared_views::rows::is_action;
use netsplit_sim::plan::Intervention;
use netsplit_sim::trace::{Event, Sink};
use netsplit_timeline::Stepped;
use netsplit_timeline::player::Player;
use netsplit_toolkit::key_events::{KeyEventKind, Occurrence};
use netsplit_toolkit::narration_of;

// These times are on screen, at the chosen speed, in milliseconds.
/// How far the lookahead looks ahead.
const HORIZON_MS: f64 = 25_000.0;
/// The time within which equal events share a sentence.
const SHARED_MS: f64 = 500.0;
/// An event is a repeat if an equal one came this recently, and the reader has not acted since.
const REPEAT_MS: f64 = 30_000.0;

/// The most events that the lookahead plays in one frame.
const FRAME_EVENTS: usize = 200;

/// A key event, or several equal ones. The fields describe the last of them, after which their sentence is true.
#[derive(Clone)]
pub struct KeyEvent {
    pub(crate) kind: &'static KeyEventKind,
    pub(crate) note: Note,
    /// The number of earlier notes of its event that have the same key.
    pub(crate) nth: usize,
    pub(crate) event: Event,
    /// The number of events up to and including it.
    pub(crate) position: u64,
    /// The nodes of all the events, in order of their ids. See also [`KeyEventKind::is_per_subject`].
    pub(crate) nodes: Vec<NodeId>,
    pub(crate) subject: NodeId,
    /// See [`KeyEventKind::shape`].
    pub(crate) shape: Option<String>,
    /// The time of the next event of any kind.
    pub(crate) next_us: u64,
    /// Whether no property of its run has been violated.
    pub(crate) is_sound: bool,
    /// The latest time at which an equal event joins it.
    open_until_us: u64,
}

pub(crate) struct Lookahead {
    player: Player,
    script: Vec<Intervention>,
    /// The ids of the broken rules, for each run of a pair.
    broken_rules: Vec<Vec<String>>,
    /// The reader's latest action.
    action: Option<Event>,
    /// Each kind of key event since then, at its latest occurrence.
    seen: Vec<Seen>,
    /// The key events between the cursor and the lookahead, in order.
    found: Vec<KeyEvent>,
}

struct Seen {
    meaning: &'static str,
    run: RunSide,
    /// Empty unless the kind is told for each subject.
    subjects: Vec<NodeId>,
    at_us: u64,
}

/// Collects the notes of one step.
struct Notes(Vec<Note>);

impl Sink for Notes {
    fn event(&mut self, _: &Event) {}

    fn note(&mut self, note: &Note) {
        self.0.push(*note);
    }
}

impl Lookahead {
    /// Begins at the run's cursor.
    pub(crate) fn new(run: &OpenRun) -> Lookahead {
        let session = run.session();
        let broken_rules = run.plans().iter().map(|plan| plan.mutants.clone()).collect();
        let action = session.log().faults_backward().map(|(_, event)| *event).find(|event| event.by_hand());
        let script = session.branch_tree().script_on(session.cursor().branch).to_vec();
        Lookahead { player: session.player().clone(), script, broken_rules, action, seen: Vec::new(), found: Vec::new() }
    }

    /// The run as far as it was played ahead.
    pub(crate) fn player(&self) -> &Player {
        &self.player
    }

    pub(crate) fn next(&self) -> Option<&KeyEvent> {
        self.found.first()
    }

    /// Takes the next key event, if a cursor at this position has reached it.
    pub(crate) fn take_at(&mut self, position: u64) -> Option<KeyEvent> {
        if self.next()?.position == position { Some(self.found.remove(0)) } else { None }
    }

    /// The time of the first event that the lookahead has not played.
    pub(crate) fn unknown_from_us(&self) -> u64 {
        self.player.next_us(&self.script).unwrap_or(u64::MAX)
    }

    /// The time of the recorded action at which the lookahead has stopped.
    pub(crate) fn action_us(&self) -> Option<u64> {
        self.player.next_action(&self.script).map(|_| self.unknown_from_us())
    }

    /// The position at which a frame must end: after the next key event or recorded action, even if more happens at its instant.
    pub(crate) fn position_max(&self) -> u64 {
        self.next().map_or(self.player.position() + 1, |next| next.position)
    }

    /// Does one frame's share of the search. `speed` is in microseconds per millisecond on screen.
    pub(crate) fn look_ahead(&mut self, now_us: u64, speed: f64) {
        let horizon_us = now_us.saturating_add((HORIZON_MS * speed) as u64);
        let mut notes = Notes(Vec::new());
        for _ in 0..FRAME_EVENTS {
            if self.action_us().is_some() || self.unknown_from_us() > self.next().map_or(horizon_us, |next| next.open_until_us) {
                return;
            }
            notes.0.clear();
            let Stepped::Event(event) = self.player.step(&self.script, &mut notes) else { return };
            if let Some(key_event) = self.key_event_of(&event, &notes.0, speed) {
                self.add(key_event, speed);
            }
        }
    }

    /// Plays one step, also if it is a recorded action, and returns the position after it; `None` if no event is pending. An
    /// action lets the lookahead start afresh, as it does in playback. With `heeds_plan`, a planned action does so too.
    pub(crate) fn pass(&mut self, speed: f64, heeds_plan: bool) -> Option<u64> {
        let mut notes = Notes(Vec::new());
        match self.player.step(&self.script, &mut notes) {
            Stepped::Quiet => return None,
            Stepped::Missed { .. } => self.start_afresh(self.action),
            Stepped::Acted(event) => self.start_afresh(Some(event)),
            Stepped::Event(event) if heeds_plan && is_action(&event) => self.start_afresh(Some(event)),
            Stepped::Event(event) => {
                if let Some(key_event) = self.key_event_of(&event, &notes.0, speed) {
                    self.add(key_event, speed);
                }
            }
        }
        Some(self.player.position())
    }

    fn start_afresh(&mut self, action: Option<Event>) {
        self.action = action;
        self.seen.clear();
        if let Some(last) = self.found.last_mut() {
            last.open_until_us = 0;
        }
    }

    pub(crate) fn found(&self) -> &[KeyEvent] {
        &self.found
    }

    /// The event that the lookahead has just played, if its system lists it.
    fn key_event_of(&self, event: &Event, notes: &[Note], speed: f64) -> Option<KeyEvent> {
        if notes.is_empty() {
            return None;
        }
        let node = event.node()?;
        let run = part(self.player.run(), event.id.which());
        for kind in narration_of(run).key_events {
            if !kind.follows.is_empty() && !self.seen.iter().any(|seen| kind.follows.contains(&seen.meaning)) {
                continue;
            }
            if kind.broken_rule.is_some_and(|id| self.broken_rules[event.id.which().index()] != [id]) {
                continue;
            }
            let mut found: Option<KeyEvent> = None;
            for (nth, note) in notes.iter().filter(|note| note.kind.key == kind.note.key).enumerate() {
                let occurrence = Occurrence { run, event, node, note, action: self.action.as_ref() };
                if !(kind.applies)(&occurrence) {
                    continue;
                }
                let first = found.get_or_insert_with(|| self.key_event(kind, &occurrence, nth, speed));
                if kind.is_per_subject {
                    first.nodes.push(subject_of(kind, &occurrence));
                }
            }
            if found.is_some() {
                return found;
            }
        }
        None
    }

    fn key_event(&self, kind: &'static KeyEventKind, occurrence: &Occurrence<'_>, nth: usize, speed: f64) -> KeyEvent {
        KeyEvent {
            kind,
            note: *occurrence.note,
            nth,
            event: *occurrence.event,
            position: self.player.position(),
            nodes: if kind.is_per_subject { Vec::new() } else { vec![occurrence.node] },
            subject: subject_of(kind, occurrence),
            shape: (kind.shape)(occurrence),
            next_us: self.unknown_from_us(),
            is_sound: occurrence.run.violation_count() == 0,
            open_until_us: occurrence.event.at_us.saturating_add((SHARED_MS * speed) as u64),
        }
    }

    /// Joins a key event to an equal one, drops it as a repeat, or else keeps it.
    fn add(&mut self, mut key_event: KeyEvent, speed: f64) {
        let previous_us = self.remember(&key_event);
        let is_repeat = previous_us.is_some_and(|at_us| key_event.event.at_us.abs_diff(at_us) < (REPEAT_MS * speed) as u64);
        if let Some(equal) = self.found.pop_if(|last| last.shares_sentence_with(&key_event)) {
            key_event.open_until_us = equal.open_until_us;
            for node in equal.nodes {
                if let Err(index) = key_event.nodes.binary_search(&node) {
                    key_event.nodes.insert(index, node);
                }
            }
            self.found.push(key_event);
        } else if !is_repeat {
            self.found.push(key_event);
        }
    }

    /// Records an occurrence, and returns the time of the previous one of its kind.
    fn remember(&mut self, key_event: &KeyEvent) -> Option<u64> {
        let subjects = if key_event.kind.is_per_subject { key_event.nodes.clone() } else { Vec::new() };
        let now = Seen { meaning: key_event.kind.meaning, run: key_event.run(), subjects, at_us: key_event.event.at_us };
        let is_equal = |seen: &&mut Seen| seen.meaning == now.meaning && seen.run == now.run && seen.subjects == now.subjects;
        if let Some(known) = self.seen.iter_mut().find(is_equal) {
            return Some(std::mem::replace(known, now).at_us);
        }
        self.seen.push(now);
        None
    }
}

fn subject_of(kind: &KeyEventKind, occurrence: &Occurrence<'_>) -> NodeId {
    kind.subject.and_then(|argument| occurrence.named(argument)).unwrap_or(occurrence.node)
}

impl KeyEvent {
    pub(crate) fn run(&self) -> RunSide {
        self.event.id.which()
    }

    fn shares_sentence_with(&self, later: &KeyEvent) -> bool {
        let is_equal = self.kind.meaning == later.kind.meaning && self.run() == later.run();
        let has_same_subject = self.kind.subject.is_none() || self.subject == later.subject;
        self.kind.is_shared && is_equal && has_same_subject && later.event.at_us <= self.open_until_us
    }
}
