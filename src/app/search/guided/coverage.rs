//! What the runs of a campaign have met: how often each kind of event occurred, and which protocol states were reached.

use crate::goal::GoalMonitor;
use netsplit_base::note::NoteKind;
use netsplit_base::random::{Purpose, mix};
use netsplit_base::{Level, Milestone, Note};
use netsplit_contract::inspect::{NodeStatus, NodeView};
use netsplit_contract::run::Run;
use netsplit_sim::trace::{Event, EventKind, Sink};
use std::collections::BTreeMap;

/// The sign of a write that has reached the disk.
pub const WRITE: u64 = 1;
/// The sign of a new leader.
pub const ELECTION: u64 = 2;
/// The sign of a commit.
pub const COMMIT: u64 = 3;

/// An event, apart from its node, time and numbers.
#[derive(Default)]
pub struct EventSignature {
    /// Hashes of the event's own kind and of the kinds of its notes.
    pub signs: Vec<u64>,
    /// Whether one of its notes belongs to the run's story.
    pub(super) is_story: bool,
    /// Whether the figure of a message is a hash of its type, as in a run of the user's code.
    pub(super) has_types: bool,
}

impl EventSignature {
    /// A hash of all signs.
    pub(super) fn kind(&self) -> u64 {
        self.signs.iter().copied().fold(0, combine)
    }
}

impl Sink for EventSignature {
    fn event(&mut self, event: &Event) {
        self.signs.clear();
        self.signs.push(if event.kind == EventKind::Persisted { WRITE } else { combine(event.kind as u64, event.sub.into()) });
        if self.has_types && event.kind == EventKind::Delivered {
            self.signs.push(combine(u64::MAX, event.figure().into()));
        }
        self.is_story = false;
    }

    fn note(&mut self, note: &Note) {
        let sign = sign_of(note.kind);
        if !self.signs.contains(&sign) {
            self.signs.push(sign);
        }
        self.is_story |= note.kind.level == Level::Story;
    }
}

/// The sign of an event with a note of this kind.
pub fn sign_of(kind: &NoteKind) -> u64 {
    match kind.mark {
        Some(Milestone::Epoch) => ELECTION,
        Some(Milestone::Commit) => COMMIT,
        None => kind.key.bytes().fold(0u64, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte.into())),
    }
}

/// Records the latest event, and passes it on to the monitor.
pub(super) struct Observer<'a> {
    pub(super) monitor: &'a mut GoalMonitor,
    pub(super) latest: &'a mut EventSignature,
}

impl Sink for Observer<'_> {
    fn event(&mut self, event: &Event) {
        self.latest.event(event);
        self.monitor.event(event);
    }

    fn note(&mut self, note: &Note) {
        self.latest.note(note);
        self.monitor.note(note);
    }
}

/// The counts of a campaign.
#[derive(Default)]
pub(super) struct Coverage {
    pub(super) latest: EventSignature,
    /// The signs of each kind of event that has occurred.
    pub(super) known_signs: Vec<u64>,
    events: u64,
    kinds: BTreeMap<u64, u64>,
    states: BTreeMap<u64, u64>,
}

impl Coverage {
    pub(super) fn new(has_types: bool) -> Coverage {
        Coverage { latest: EventSignature { has_types, ..EventSignature::default() }, ..Coverage::default() }
    }

    /// Counts the latest event, which is of this kind. Returns its weight in parts per million: the average event has 1,000,000,
    /// and all kinds have the same total, so an event of a rare kind weighs much.
    pub(super) fn weigh(&mut self, kind: u64) -> u64 {
        let kinds = self.kinds.len() as u64 + 1;
        let count = self.kinds.entry(kind).or_default();
        if *count == 0 {
            self.known_signs.extend(&self.latest.signs);
        }
        *count += 1;
        self.events += 1;
        self.events * 1_000_000 / (*count * kinds)
    }

    /// Counts a visit to a state. True if it is the first.
    pub(super) fn visit(&mut self, state: u64) -> bool {
        let visits = self.states.entry(state).or_default();
        *visits += 1;
        *visits == 1
    }

    pub(super) fn visits(&self, state: u64) -> u64 {
        self.states.get(&state).copied().unwrap_or(0)
    }

    pub(super) fn states(&self) -> u64 {
        self.states.len() as u64
    }
}

/// The protocol state of a run, as a hash: the servers' roles, and how their epochs and logs compare. It ignores which server is
/// which and all absolute numbers, so a run that only repeats itself reaches no new state.
pub(super) fn state(run: &dyn Run) -> u64 {
    let mut servers = run.brief_nodes();
    servers.retain(|node| !node.client);
    let last_epoch = |node: &NodeView| node.log.and_then(|log| run.log(node.id, log.last, log.last).pop()).map(|it| it.epoch);
    let marks = |node: &NodeView| [node.epoch, node.log.map(|log| log.last), last_epoch(node)];
    let marks: Vec<_> = servers.iter().map(marks).collect();
    let describe = |(node, own): (&NodeView, &[Option<u64>; 3])| {
        let ahead = (0..own.len()).map(|at| marks.iter().filter(|other| other[at] > own[at]).count() as u64);
        let log = node.log.unwrap_or_default();
        let facts = [node.status == NodeStatus::Running, log.conflict.is_some(), log.committed < log.last, log.first > 1];
        ahead.chain(facts.map(u64::from)).fold(node.role.letter.into(), combine)
    };
    servers.iter().zip(&marks).map(describe).fold(0, u64::wrapping_add)
}

pub(super) fn combine(hash: u64, value: u64) -> u64 {
    mix(hash, Purpose::Search, value, 0)
}
