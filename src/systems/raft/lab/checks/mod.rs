//! Live checks of Raft: the five properties of the paper's figure 3, plus monotonic terms and indexes.
//!
//! Each checker looks only at the server where an event happened, and only if that server changed. Checkers read terms, roles,
//! logs, indexes and stores, never notes or messages. Their tables use shared chunks, so a clone copies only pointers.
//!
//! - Election Safety in `election_safety`, Leader Append-Only in `leader_append_only`, Log Matching in `log_matching`,
//!   Leader Completeness in `leader_completeness`, State Machine Safety in `state_machine_safety`;
//! - terms and votes in `monotonic_term`, commit index and applied index in `monotonic_index`.
//!
//! The checkers of figure 3 read any `CheckedLog`, so they also judge the state that the user's own Raft shows.
//!
//! A violated property keeps its first evidence forever. A server that reports a violation halts, and the related check fails.
//! If any events go unchecked, every property that is not already violated becomes unknown.
//!
//! Raft assumes that disks keep synced data. A server restarted with an empty disk has forgotten its vote and its
//! acknowledgments; any resulting violation is real, but not the protocol's fault. Raft also assumes that no server lies.
//! Traitors are not judged, and a violation that follows a second face names the traitor.

pub mod election_safety;
pub mod leader_append_only;
pub mod leader_completeness;
pub mod log_matching;
mod monotonic_index;
pub mod monotonic_term;
pub mod notes;
pub mod server_change;
pub mod state_machine_safety;
#[cfg(test)]
mod tests;

use crate::core;
use crate::core::{Log, Node, Server, notes as core_notes};
use crate::journal::changes::ChangeRecord;
use crate::journal::decisions::Decisions;
use crate::journal::entries::{EntryRecord, EntryRecords};
use crate::journal::roles::{Periods, Roles};
use crate::journal::{changes, entries};
use election_safety::ElectionSafety;
use leader_append_only::LeaderAppendOnly;
use leader_completeness::LeaderCompleteness;
use log_matching::LogMatching;
use monotonic_index::MonotonicIndex;
use monotonic_term::{DiskState, MonotonicTerm};
use netsplit_base::{Encoder, NodeId, Note, WriteId};
use netsplit_contract::checker::{Checker, EventsSeen};
use netsplit_contract::verdict::Verdict;
use netsplit_contract::violation::{FirstViolation, Judged, Property, property_table};
use netsplit_sim::fault_counts::FaultKind;
use netsplit_sim::kernel::Process;
use netsplit_sim::plan::Cluster;
use netsplit_sim::trace::{Boot, Event, EventKind};
use netsplit_sim::{Deployment, World};
use server_change::{Digest, ServerChange};
use state_machine_safety::StateMachineSafety;
use std::sync::Arc;

// The events that the checks judge.
const ELECTIONS: Judged = Judged::Notes(&[&core::notes::BECOMES_LEADER]);
const COMMITS: Judged = Judged::Notes(&[&core::notes::COMMITS, &core::notes::LEARNS_COMMIT]);
const NEW_TERMS: Judged = Judged::Notes(&[&core::notes::TIMES_OUT, &core::notes::TIMES_OUT_PRE, &core::notes::ADOPTS_TERM]);

property_table! {
    "raft";
    "election-safety", ELECTION_SAFETY_HOLDS, ELECTION_SAFETY_UNKNOWN, ELECTIONS;
    "leader-append-only", LEADER_APPEND_ONLY_HOLDS, LEADER_APPEND_ONLY_UNKNOWN, ELECTIONS;
    "log-matching", LOG_MATCHING_HOLDS, LOG_MATCHING_UNKNOWN, ELECTIONS;
    "leader-completeness", LEADER_COMPLETENESS_HOLDS, LEADER_COMPLETENESS_UNKNOWN, COMMITS;
    "state-machine-safety", STATE_MACHINE_SAFETY_HOLDS, STATE_MACHINE_SAFETY_UNKNOWN, COMMITS;
    "monotonic-term", MONOTONIC_TERM_HOLDS, MONOTONIC_TERM_UNKNOWN, NEW_TERMS;
    "monotonic-commit", MONOTONIC_COMMIT_HOLDS, MONOTONIC_COMMIT_UNKNOWN, COMMITS;
    "monotonic-applied", MONOTONIC_APPLIED_HOLDS, MONOTONIC_APPLIED_UNKNOWN, COMMITS;
}

/// All checkers of Raft.
#[derive(Clone, Debug)]
pub struct RaftChecks {
    /// Each server's state after its last event; `None` until it starts or restarts.
    servers: Vec<Option<Digest>>,
    events_seen: EventsSeen,
    /// How many violations the cores have reported.
    reported: usize,
    /// The first server whose second face has sent a message, and since when, microseconds.
    two_faced: Option<(NodeId, u64)>,
    /// Only a playground records them.
    pub(super) decisions: Option<Box<Decisions>>,
    change: Option<Arc<ChangeRecord>>,
    entries: EntryRecords,
    roles: Roles,
    election_safety: ElectionSafety,
    leader_append_only: LeaderAppendOnly,
    log_matching: LogMatching,
    leader_completeness: LeaderCompleteness,
    state_machine_safety: StateMachineSafety,
    monotonic_term: MonotonicTerm,
    monotonic_commit: MonotonicIndex,
    monotonic_applied: MonotonicIndex,
}

/// Whether a second face has spoken, and neither a broken rule nor a lost disk explains a violation as well.
fn has_only_byzantine_faults<D: Deployment>(world: &World<D>) -> bool {
    let fired = world.fault_counts();
    fired.of(FaultKind::SecondFace) > 0 && fired.of(FaultKind::RestartEmpty) == 0 && world.plan().mutants.is_empty()
}

impl RaftChecks {
    /// Checkers that have seen nothing yet.
    pub fn new(cluster: Cluster) -> RaftChecks {
        RaftChecks {
            servers: vec![None; cluster.servers as usize],
            events_seen: EventsSeen::default(),
            reported: 0,
            two_faced: None,
            decisions: None,
            change: None,
            entries: (cluster.servers <= entries::SERVERS_MAX).then(Arc::default),
            roles: Roles::new(cluster.servers),
            election_safety: ElectionSafety::default(),
            leader_append_only: LeaderAppendOnly::default(),
            log_matching: LogMatching::default(),
            leader_completeness: LeaderCompleteness::default(),
            state_machine_safety: StateMachineSafety::default(),
            monotonic_term: MonotonicTerm::new(cluster.servers),
            monotonic_commit: MonotonicIndex::commit(),
            monotonic_applied: MonotonicIndex::applied(),
        }
    }

    /// Whether a log has every entry that any server has ever considered committed. `None` if some of the `executed` events
    /// went unchecked, or if Leader Completeness is violated.
    pub fn has_committed(&self, executed: u64, log: &Log) -> Option<bool> {
        let known = self.events_seen.is_complete(executed) && !self.leader_completeness.violation.has_happened();
        known.then(|| self.leader_completeness.is_in(log))
    }

    /// The latest change of members. `None` also if some of the `executed` events went unchecked.
    pub(super) fn change(&self, executed: u64) -> Option<&ChangeRecord> {
        self.change.as_deref().filter(|_| self.events_seen.is_complete(executed))
    }

    /// All entries so far. `None` unless the logs have always been short and all `executed` events were checked.
    pub(super) fn entries(&self, executed: u64) -> Option<&[EntryRecord]> {
        self.entries.as_deref().map(Vec::as_slice).filter(|_| self.events_seen.is_complete(executed))
    }

    /// The servers' roles over time. Empty in a large cluster, and if some of the `executed` events went unchecked.
    pub(super) fn roles(&self, executed: u64) -> &[Periods] {
        if self.events_seen.is_complete(executed) { self.roles.0.as_slice() } else { &[] }
    }

    /// In the order of [`PROPERTIES`].
    fn violations(&self) -> [&FirstViolation; PROPERTIES.len()] {
        [
            &self.election_safety.violation,
            &self.leader_append_only.violation,
            &self.log_matching.violation,
            &self.leader_completeness.violation,
            &self.state_machine_safety.violation,
            &self.monotonic_term.violation,
            &self.monotonic_commit.violation,
            &self.monotonic_applied.violation,
        ]
    }

    /// A running server has changed.
    fn see(&mut self, event: &Event, node: NodeId, server: &Server, disk: DiskState, has_traitor: impl Fn() -> bool) {
        let after = Digest::of(server);
        let before = self.servers[node.index()].replace(after);
        let change = ServerChange { event, node, before, after, log: server.log(), store: server.store() };
        self.election_safety.step(&change);
        self.leader_append_only.step(&change);
        self.log_matching.step(&change);
        self.leader_completeness.step(&change);
        self.state_machine_safety.step(&change, server.config().snapshot_entries.into(), has_traitor);
        self.monotonic_term.step(&change, disk);
        self.monotonic_commit.step(&change);
        self.monotonic_applied.step(&change);
    }

    /// Names the traitor in a violation that came after its split. Silence alone excuses nothing: Raft tolerates lost messages.
    fn blame_traitor(&self, verdict: Verdict) -> Verdict {
        let Some(((traitor, since_us), evidence)) = self.two_faced.zip(verdict.evidence.as_ref()) else { return verdict };
        let (at, traitor) = (evidence.at_us, traitor.0.into());
        let of_two = match verdict.property {
            "log-matching" => Some(&notes::SPLIT_BY_TRAITOR),
            "state-machine-safety" => Some(&notes::DIVERGED_BY_TRAITOR),
            _ => None,
        };
        let note = match (of_two, &evidence.nodes[..], &evidence.indexes[..]) {
            _ if at < since_us => verdict.note,
            (Some(kind), [a, b], [index]) if a != b => Note::new(kind, [at, a.0.into(), b.0.into(), *index, traitor]),
            _ => Note::new(&notes::BROKEN_BY_TRAITOR, [at, traitor]),
        };
        Verdict { note, ..verdict }
    }

    /// Fails the check that corresponds to a violation reported by a server.
    fn hear(&mut self, event: &Event, node: NodeId, note: &Note) {
        let [first, second, third, ..] = note.args;
        if std::ptr::eq(note.kind, &core_notes::TRUNCATES_COMMITTED) {
            self.leader_completeness.removal(event, node, first, second, third);
        } else if std::ptr::eq(note.kind, &core_notes::COMMIT_BEYOND_LOG) {
            self.state_machine_safety.gap(event, node, first, second);
        } else {
            self.state_machine_safety.assertion(event, node);
        }
    }
}

/// A node that may be, or contain, a Raft server.
pub trait RunsRaft {
    /// The server, if it is one.
    fn raft_server(&self) -> Option<&Server>;
}

impl RunsRaft for Node {
    fn raft_server(&self) -> Option<&Server> {
        self.as_server()
    }
}

impl<D: Deployment<Node: RunsRaft>> Checker<D> for RaftChecks {
    #[inline]
    fn step(&mut self, event: &Event, world: &World<D>) {
        if !self.events_seen.advance(world) {
            return;
        }
        if D::LIES.is_some() && self.two_faced.is_none() && has_only_byzantine_faults(world) {
            let mut servers = (0..self.servers.len() as u16).map(NodeId);
            self.two_faced = servers.find(|node| world.faces(*node).count() > 1).map(|node| (node, event.at_us));
        }
        let Some(node) = event.node() else { return };
        let Some(known) = self.servers.get_mut(node.index()) else { return };
        let Some(server) = world.core(node).raft_server() else { return };
        self.roles.follow(event, server, world.process(node));
        if server.membership_index() > 0 || self.change.is_some() {
            changes::follow(&mut self.change, event, server, world);
        }
        if world.is_traitor(node) {
            return;
        }
        match event.kind {
            EventKind::Persisted => self.monotonic_term.persisted(node, WriteId(event.item.n())),
            EventKind::Started => {
                *known = None;
                if world.plan().is_playground() {
                    self.decisions.get_or_insert_default();
                }
                self.monotonic_term.started(node, event.boot() == Some(Boot::EmptyDisk));
            }
            _ => {}
        }
        if known.as_ref().is_some_and(|known| known.is_of(server)) && world.violations().len() == self.reported {
            return;
        }
        for (_, note) in world.violations().get(self.reported..).unwrap_or(&[]) {
            self.reported += 1;
            self.hear(event, node, note);
        }
        // A server that halted in this event or failed to start has no new state to check.
        if world.process(node) == Process::Running {
            if let Some(decisions) = &mut self.decisions {
                decisions.follow(event, server);
            }
            let disk = &world.hosts()[node.index()].disk;
            let disk = DiskState { next_write: disk.next_write(), idle: disk.pending().len() == 0 };
            entries::follow(&mut self.entries, server, !world.kernel().links.cuts().is_empty());
            let servers = self.servers.len() as u16;
            self.see(event, node, server, disk, || (0..servers).any(|node| world.is_traitor(NodeId(node))));
        }
    }

    fn verdicts(&self, world: &World<D>) -> Vec<Verdict> {
        let unchecked = self.events_seen.unchecked(world);
        let lost = self.leader_completeness.lost.then(|| Note::new(&notes::LEADER_COMPLETENESS_UNKNOWN_FAR, []));
        let wiped = self.monotonic_term.wiped;
        let wiped = wiped.map(|(node, term)| Note::new(&notes::MONOTONIC_TERM_UNKNOWN_DISK, [node.0.into(), term]));
        let verdict = |(property, violation): (&Property, &FirstViolation)| {
            let why = match property.id {
                "leader-completeness" => lost,
                "monotonic-term" => wiped,
                _ => None,
            };
            self.blame_traitor(property.verdict(violation, unchecked).open_because(why))
        };
        TABLE.iter().zip(self.violations()).map(verdict).collect()
    }

    fn violation_count(&self) -> u32 {
        self.violations().iter().filter(|violation| violation.has_happened()).count() as u32
    }

    /// The remembered state of each server is not encoded: it can be derived from a running server, and is discarded when a
    /// crashed server restarts.
    fn encode_state(&self, world: &World<D>, to: &mut Encoder) {
        let unchecked = !self.events_seen.is_complete(world.kernel().executed());
        to.bool(unchecked);
        if unchecked {
            // Nothing more is checked.
            return self.violations().iter().for_each(|violation| to.bool(violation.has_happened()));
        }
        self.election_safety.encode_state(to);
        self.leader_append_only.encode_state(to);
        self.log_matching.encode_state(to);
        self.leader_completeness.encode_state(to);
        self.state_machine_safety.encode_state(to);
        self.monotonic_term.encode_state(|node| world.hosts()[node.index()].disk.first_pending(), to);
        self.monotonic_commit.encode_state(to);
        self.monotonic_applied.encode_state(to);
    }
}
