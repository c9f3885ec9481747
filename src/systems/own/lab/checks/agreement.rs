//! The check `logs-agree`: all servers show the same command at a committed index, and the same state in snapshots of one index.
//!
//! It assumes nothing about the protocol. So a commit index may fall or run ahead of its log, a log may have holes or lose
//! entries, and a command may come with another term. Only a value that contradicts an earlier one fails.
//!
//! An entry that a server compacts in the step in which it commits it is not compared, because it may be a stale one that
//! an installed snapshot replaces.
//!
//! Cost: one comparison of hashes when an entry is committed, changed or shown after a restart, and one record for each index.

use super::raft::failure::{Failure, Moment, Phrase};
use super::{Own, PROPERTIES, PropertyId, Step, notes};
use crate::core::answer::Snapshot;
use crate::core::raft_state::RaftState;
use crate::core::shown_log::{ShownEntry, hash_of};
use netsplit_base::{Encoder, EventId, NodeId, Note};
use netsplit_sim::World;
use netsplit_sim::trace::{Event, EventKind};
use std::rc::Rc;

/// The indexes on a page of records. The first change after a checkpoint copies one page.
const PAGE: u64 = 128;
/// The characters of a snapshot's state that are kept as evidence.
const STATE_MAX: usize = 2_000;

#[derive(Clone, Default)]
pub(super) struct Agreement {
    servers: Vec<Progress>,
    entries: Records,
    states: Records,
    /// The story of the violation.
    pub(super) failure: Option<Rc<Failure>>,
}

/// How far a server has come since its start.
#[derive(Clone, Copy, Default)]
struct Progress {
    /// The highest index of its log that it has shown as committed. An entry stays committed when the commit index falls.
    committed: u64,
    /// The index up to which its present entries have been compared.
    compared: u64,
}

/// The first value that was shown at each index. A log can begin anywhere, so only the pages in use exist.
#[derive(Clone, Default)]
struct Records {
    /// In the order of their numbers.
    pages: Vec<(u64, Rc<Page>)>,
    /// A hash of all values with their indexes.
    hash: u64,
}

type Page = Vec<Option<Rc<Record>>>;

#[derive(Clone)]
struct Record {
    hash: u64,
    json: Rc<str>,
    node: NodeId,
    at_us: u64,
    event: EventId,
}

/// Whether a run has this check. That is so from the first step in which a server shows something to compare.
pub(super) fn applies(world: &World<Own>) -> bool {
    world.hosts().iter().filter_map(|host| host.core.server()).any(|server| server.raft().is_comparable)
}

impl Agreement {
    pub(super) fn step(&mut self, step: &mut Step<'_>) {
        let event = step.event;
        let Some(node) = event.node().filter(|_| event.kind.is_step() && self.failure.is_none()) else { return };
        let Some(server) = step.world.core(node).server().filter(|server| server.raft().is_comparable) else { return };
        let Some(answer) = server.last_step().map(|last| &last.answer) else { return };
        self.servers.resize(step.world.deployment().design.servers.into(), Progress::default());
        let own = &mut self.servers[node.index()];
        if event.kind == EventKind::Started {
            *own = Progress::default();
        }
        if answer.entries.is_some() {
            own.compared = own.compared.min(server.raft().unchanged);
        }
        if server.failure().is_some() || server.raft().last_change.is_none() {
            return;
        }
        self.check_entries(step, node, server.raft());
        if let Some(Snapshot { index, state: Some(state) }) = &answer.snapshot {
            self.check_state(step, node, *index, state);
        }
    }

    pub(super) fn encode_state(&self, to: &mut Encoder) {
        to.u64(self.entries.hash);
        to.u64(self.states.hash);
    }

    fn check_entries(&mut self, step: &mut Step<'_>, node: NodeId, RaftState { log, commit, .. }: &RaftState) {
        let own = &mut self.servers[node.index()];
        own.committed = own.committed.max(commit.unwrap_or(0).min(log.last_index()));
        let first = own.compared.max(log.snapshot_index()) + 1;
        own.compared = own.committed.min(log.last_index());
        for index in first..=own.compared {
            let Some(entry) = log.get(index) else { continue };
            let record = Record::new(step.event, node, entry.command_hash, entry.json.clone());
            if let Some(known) = self.entries.contradiction(index, &record) {
                let kind = if known.node == node { &notes::LOGS_AGREE_CHANGED } else { &notes::LOGS_AGREE_ENTRIES };
                let note = Note::new(kind, [node.0.into(), index, known.node.0.into(), known.at_us]);
                let failure = Failure::of(node).about(index, Some(&ShownEntry::new(&known.json)));
                return self.fail(step, note, failure, Phrase::new("showed.entry").n(index), [&known, &record]);
            }
        }
    }

    fn check_state(&mut self, step: &mut Step<'_>, node: NodeId, index: u64, state: &str) {
        let end = state.char_indices().nth(STATE_MAX).map_or(state.len(), |(end, _)| end);
        let record = Record::new(step.event, node, hash_of(state), state[..end].into());
        if let Some(known) = self.states.contradiction(index, &record) {
            let note = Note::new(&notes::LOGS_AGREE_STATES, [node.0.into(), index, known.node.0.into(), known.at_us]);
            self.fail(step, note, Failure::of(node), Phrase::new("showed.state").n(index), [&known, &record]);
        }
    }

    fn fail(&mut self, step: &mut Step<'_>, note: Note, failure: Failure, phrase: Phrase, [known, new]: [&Record; 2]) {
        let nodes = if known.node == new.node { &[new.node][..] } else { &[new.node, known.node] };
        step.fail(PropertyId::LogsAgree, note, &[known.event], nodes);
        let mut failure = failure.step(phrase, known.moment()).step(phrase, new.moment());
        failure.values = Some([known.json.clone(), new.json.clone()]);
        self.failure.get_or_insert(Rc::new(failure.at(PROPERTIES[PropertyId::LogsAgree as usize], note, new.at_us, new.event)));
    }
}

impl Records {
    /// The first record at an index, if it has another value. Where there is none, this one becomes the first.
    fn contradiction(&mut self, index: u64, record: &Record) -> Option<Rc<Record>> {
        let (number, slot) = (index / PAGE, (index % PAGE) as usize);
        let place = self.pages.partition_point(|(other, _)| *other < number);
        if self.pages.get(place).is_none_or(|(other, _)| *other != number) {
            self.pages.insert(place, (number, Rc::new(vec![None; PAGE as usize])));
        }
        let page = &mut self.pages[place].1;
        if let Some(known) = &page[slot] {
            return (known.hash != record.hash).then(|| known.clone());
        }
        Rc::make_mut(page)[slot] = Some(Rc::new(record.clone()));
        self.hash = self.hash.wrapping_add(record.hash.wrapping_mul(2 * index + 1));
        None
    }
}

impl Record {
    fn new(event: &Event, node: NodeId, hash: u64, json: Rc<str>) -> Record {
        Record { hash, json, node, at_us: event.at_us, event: event.id }
    }

    fn moment(&self) -> Moment {
        Moment { node: self.node, at_us: self.at_us, event: self.event, line: None, handled: None }
    }
}
