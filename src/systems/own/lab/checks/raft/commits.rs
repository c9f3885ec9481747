//! The checks of committed entries: every server that could win an election has them, no server deletes one, and each acknowledged
//! write has one. An entry is committed from the first time that any server shows so, rightly or not.

use super::super::{Operation, calls, node_set};
use super::failure::{Failure, Moment, Phrase};
use super::observed::{Change, Observed};
use super::rule::{self, Rule};
use super::{Inspection, PropertyId, notes};
use crate::core::shown_log::{ShownEntry, ShownLog};
use crate::core::workload::{Op, Response};
use netsplit_base::{Chunked, NodeId, Note, encode_fields};
use netsplit_raft::checks::server_change::first_difference;
use std::cell::OnceCell;

#[derive(Clone, Default)]
pub(super) struct Commits {
    /// The commits by index, from 1.
    all: Chunked<Commit, 16>,
    /// The number of entries in the snapshot with which the cluster was founded. No server shows them.
    pub(super) initial: u64,
}

encode_fields!(Commits { all; skip initial });

/// The first commit of an entry.
#[derive(Clone)]
pub(super) struct Commit {
    pub(super) entry: ShownEntry,
    /// Most runs never ask for these.
    updates: OnceCell<Vec<(u32, i64)>>,
    /// The term of the server that committed it.
    pub(super) term: u64,
    pub(super) moment: Moment,
}

encode_fields!(Commit { entry => entry.prefix_hash, term; skip updates, moment });

/// A server that could win an election although it lacks a committed entry.
struct Electable<'a> {
    node: NodeId,
    /// The servers whose logs allow them to vote for it.
    voters: Vec<NodeId>,
    /// The index of the first committed entry that it lacks.
    index: u64,
    commit: &'a Commit,
}

impl Commit {
    /// The keys and values that the entry is known to store.
    pub(super) fn updates(&self) -> &[(u32, i64)] {
        self.updates.get_or_init(|| self.entry.updates())
    }
}

impl Commits {
    pub(super) fn get(&self, index: u64) -> Option<&Commit> {
        self.all.get((index as usize).checked_sub(1)?)
    }

    pub(super) fn last_index(&self) -> u64 {
        self.all.len() as u64
    }

    /// Lets equal placeholders stand for the entries of the snapshot with which the cluster is founded.
    pub(super) fn begin_after(&mut self, index: u64, moment: Moment) {
        let mut log = ShownLog::default();
        for index in 1..=index {
            log.push(ShownEntry::new("{}"));
            let Some(entry) = log.get(index) else { break };
            self.all.push(Commit { entry: entry.clone(), updates: OnceCell::new(), term: 0, moment });
        }
        self.initial = index;
    }

    /// The index of the first committed entry that a log lacks.
    fn first_missing(&self, log: &ShownLog) -> Option<u64> {
        let has = |index| self.get(index).is_none_or(|commit| log.has(index, &commit.entry));
        // An entry's hash covers all earlier entries, so a log with the last one has them all.
        if has(self.last_index()) || self.last_index() == self.initial {
            return None;
        }
        Some(first_difference(self.last_index(), has))
    }

    /// Records the entries that the changed server is the first to commit. A log that lacks an earlier committed entry is
    /// ignored, because its commits are left to the check of State Machine Safety.
    pub(super) fn follow(&mut self, servers: &[Observed], change: &Change) {
        let moment = change.moment;
        let log = &servers[moment.node.index()].log;
        if self.first_missing(log).is_some() {
            return;
        }
        for index in self.last_index() + 1..=change.after.commit_index {
            let Some(entry) = log.get(index) else { break };
            self.all.push(Commit { entry: entry.clone(), updates: OnceCell::new(), term: change.after.term, moment });
        }
    }

    /// Fails a step in which a running server deletes a committed entry.
    pub(super) fn check_kept(&self, inspection: &mut Inspection<'_, '_>, servers: &[Observed], change: &Change) {
        // This is the first index at which the old log and the new one can differ.
        let index = change.kept + 1;
        let Some(commit) = self.get(index) else { return };
        let is_start = change.before.is_none();
        if is_start || !change.old_log.has(index, &commit.entry) {
            return;
        }
        // A server that has not heard of the commit's term may still follow an older leader, which can lack the entry.
        if change.after.term < commit.term {
            return;
        }
        let node = change.moment.node;
        let note = Note::new(&notes::COMMITTED_KEPT_VIOLATED, [node.0.into(), index, commit.moment.at_us]);
        inspection.fail(PropertyId::CommittedKept, note, &[node], explain_deletion(servers, change, index, commit));
    }

    /// Fails a step after which a server could win an election without a committed entry.
    pub(super) fn check_electable(&self, inspection: &mut Inspection<'_, '_>, servers: &[Observed], change: &Change) {
        let Some(electable) = self.find_electable(servers) else { return };
        let Electable { node, index, commit, .. } = electable;
        let has_lost_copy = change.kept < index && change.old_log.has(index, &commit.entry);
        let failure =
            if has_lost_copy { electable.explain_loss(servers, change) } else { electable.explain_commit(servers, change) };
        let voters = node_set(inspection.step.world, &electable.voters);
        let note = Note::new(&notes::ELECTABLE_COMPLETE_VIOLATED, [node.0.into(), index, voters]);
        inspection.fail(PropertyId::ElectableComplete, note, &[node], failure.about(index, Some(&commit.entry)));
    }

    /// The first server that lacks a committed entry, but whose log is at least as up to date as those of a majority (paper 5.4.1).
    fn find_electable(&self, servers: &[Observed]) -> Option<Electable<'_>> {
        let nodes = (0..).map(NodeId).zip(servers);
        for (node, server) in nodes.clone() {
            let Some(index) = self.first_missing(&server.log) else { continue };
            let voters = nodes.clone().filter(|(_, voter)| voter.log.end() <= server.log.end());
            if 2 * voters.clone().count() > servers.len() {
                let voters = voters.map(|(voter, _)| voter).collect();
                return Some(Electable { node, voters, index, commit: self.get(index)? });
            }
        }
        None
    }

    /// Whether an entry that contains a value was committed at or after a time.
    /// A write's own entry cannot be committed before its call, so older entries with the same value do not count.
    fn has_value_since(&self, value: i64, since_us: u64) -> bool {
        let newest_first = (0..self.all.len()).rev().map(|n| &self.all[n]);
        let mut recent = newest_first.take_while(|commit| commit.moment.at_us >= since_us);
        recent.any(|commit| commit.entry.contains(value))
    }

    /// Fails a write that is acknowledged before its entry is committed.
    /// Entries have any shape, so all that can be demanded of a write's entry is that it contains the value.
    pub(super) fn check_reply(&self, inspection: &mut Inspection<'_, '_>, operation: &Operation) {
        let (Op::Write { value, .. } | Op::Cas { to: value, .. }) = operation.request.op else { return };
        if calls::response(operation) != Some(&Response::Done) || self.has_value_since(value, operation.invoked.0) {
            return;
        }
        let event = inspection.step.event;
        let client = operation.op.client;
        let note = Note::new(&notes::COMMIT_BEFORE_REPLY_VIOLATED, [event.peer.0.into(), value as u64]);
        let reply = Phrase::new("replied").other(client).n(value as u64);
        let failure = Failure::of(event.peer).rule(rule::ACKNOWLEDGE).step(reply, Moment::without_line(event, client));
        inspection.fail(PropertyId::CommitBeforeReply, note, &[event.peer, client], failure);
    }
}

impl Electable<'_> {
    /// Explains a server that became electable because this step lost a copy of the committed entry, and names the rule to blame.
    /// A loss in a restart means that the entry was not saved or not restored. Any other loss is a deletion.
    fn explain_loss(&self, servers: &[Observed], change: &Change) -> Failure {
        let loser = change.moment.node;
        let is_restart = change.before.is_none();
        let failure = if is_restart {
            let saving = if self.commit.moment.node == loser { rule::LEADER_SAVES } else { rule::FOLLOWER_SAVES };
            Failure::of(loser).rule(rule::RESTORE.or(saving)).titled(Phrase::new("restart"))
        } else {
            Failure::of(self.node).rule(rule_of_deletion(servers, change)).titled(Phrase::new("electable"))
        };
        let loss = if is_restart { Phrase::new("restarted.entry") } else { deletion(servers, change, self.index) };
        failure
            .step(Phrase::new("appended"), change.old_appended(self.index))
            .step(Phrase::new("committed").n(self.commit.term), self.commit.moment.time_only())
            .step(loss, change.moment)
    }

    /// Explains a server that is electable because the entry was committed too early, and names the rule to blame. Either no
    /// majority has the entry, or the electable server's log counts as newer than theirs (paper figure 8).
    fn explain_commit(&self, servers: &[Observed], change: &Change) -> Failure {
        let commit = self.commit;
        let copies = copies(servers, self.index, &commit.entry);
        let lacks_majority = 2 * copies <= servers.len();
        let was_committed_earlier = commit.moment.event != change.moment.event;
        let rule = if was_committed_earlier {
            rule::LEADER_COMMITS
        } else if change.after.leads && lacks_majority {
            // The leader has miscounted the copies: either its match indexes or its test for a majority is wrong.
            rule::MATCH.or(rule::LEADER_COMMITS)
        } else {
            rule_of_commit(change)
        };
        let failure = Failure::of(self.node).rule(rule).titled(Phrase::new("electable"));
        if lacks_majority {
            return failure.step(Phrase::new("committed.copies").n(copies as u64), commit.moment);
        }
        let rival = &servers[self.node.index()];
        let (last_term, last_index) = rival.log.end();
        let key = if commit.entry.term < commit.term { "committed.old" } else { "committed" };
        failure
            .step(Phrase::new("appended.later").n(last_term), rival.appended(last_index))
            .step(Phrase::new(key).n(commit.term), commit.moment)
    }
}

/// The story of a step that deletes a committed entry. If the server follows a leader that lacks the entry, and has voted for
/// that leader, then its vote is to blame.
fn explain_deletion(servers: &[Observed], change: &Change, index: u64, commit: &Commit) -> Failure {
    let moment = change.moment;
    let title = Phrase::new(if index <= change.after.last_index { "overwritten" } else { "deleted" });
    let failure = Failure::of(moment.node).titled(title).about(index, Some(&commit.entry));
    if let Some(leader) = moment.sender()
        && servers.get(leader.index()).is_some_and(|leader| !leader.log.has(index, &commit.entry))
        && let Some(vote) = servers[moment.node.index()].votes.cast_for(leader, change.after.term)
    {
        return failure
            .rule(rule::UP_TO_DATE)
            .step(Phrase::new("voted.lacking").other(leader), vote)
            .step(Phrase::new("deleted.took").other(leader), moment);
    }
    failure
        .rule(rule_of_deletion(servers, change))
        .step(Phrase::new("committed").n(commit.term), commit.moment)
        .step(deletion(servers, change, index), moment)
}

/// The number of servers that have an entry.
pub(super) fn copies(servers: &[Observed], index: u64, entry: &ShownEntry) -> usize {
    servers.iter().filter(|server| server.log.has(index, entry)).count()
}

/// The rule that a step has broken by raising its commit index.
pub(super) fn rule_of_commit(change: &Change) -> Rule {
    match change.before {
        None => rule::RESTORE,
        Some(_) if change.after.leads => rule::LEADER_COMMITS,
        Some(_) => rule::PREVIOUS_ENTRY.or(rule::FOLLOWER_COMMITS),
    }
}

/// The rule that a step has broken by deleting an entry.
fn rule_of_deletion(servers: &[Observed], change: &Change) -> Rule {
    if change.after.leads {
        return rule::LEADER_APPENDS;
    }
    let sender = change.moment.sender().and_then(|sender| servers.get(sender.index())?.state);
    if sender.is_some_and(|sender| sender.term < change.after.term) { rule::TERMS } else { rule::CONFLICT }
}

/// The words for a step that deletes the entry at an index. If the entry there still has its term, the code has edited it.
pub(super) fn deletion(servers: &[Observed], change: &Change, index: u64) -> Phrase {
    let old_term = change.old_log.get(index).map(|entry| entry.term);
    let new_term = servers[change.moment.node.index()].log.get(index).map(|entry| entry.term);
    let is_first_change = index == change.kept + 1;
    if is_first_change && old_term == new_term {
        return Phrase::new("deleted.edited");
    }
    match change.moment.sender() {
        Some(sender) => Phrase::new("deleted.message").other(sender),
        None => Phrase::new("deleted"),
    }
}
