//! The checks of committed entries: every server that could win an election has them, no server deletes one, and each acknowledged
//! write has one. An entry is committed from the first time that any server shows so, rightly or not.

use super::super::{Operation, calls, node_set};
use super::failure::{Failure, Moment, Phrase};
use super::observed::{Change, Observed};
use super::rule::{self, Rule};
use super::{Inspection, PropertyId, notes};
use crate::base::{Chunked, NodeId, Note, encode_fields};
use crate::systems::own::core::raft_state::{ShownEntry, ShownLog};
use crate::systems::own::core::workload::{Op, Response};
use crate::systems::raft::checks::server_change::first_difference;
use std::rc::Rc;

#[derive(Clone, Default)]
pub(super) struct Commits {
    /// The commits by index, from 1.
    all: Chunked<Commit, 16>,
}

encode_fields!(Commits { all });

/// The first commit of an entry.
#[derive(Clone)]
pub(super) struct Commit {
    pub(super) entry: ShownEntry,
    /// The keys and values that the entry is known to store.
    pub(super) updates: Rc<[(u32, i64)]>,
    /// The term of the server that committed it.
    pub(super) term: u64,
    pub(super) moment: Moment,
}

encode_fields!(Commit { entry => entry.prefix_hash, term; skip updates, moment });

impl Commits {
    pub(super) fn get(&self, index: u64) -> Option<&Commit> {
        self.all.get((index as usize).checked_sub(1)?)
    }

    pub(super) fn last_index(&self) -> u64 {
        self.all.len() as u64
    }

    /// The index of the first committed entry that a log lacks.
    fn first_missing(&self, log: &ShownLog) -> Option<u64> {
        let (last, has) = (self.all.len() as u64, |index| self.get(index).is_none_or(|commit| log.has(index, &commit.entry)));
        (!has(last)).then(|| first_difference(last, has))
    }

    /// Records new commits. Those of a log that contradicts earlier ones violate State Machine Safety instead.
    pub(super) fn follow(&mut self, servers: &[Observed], change: &Change) {
        let (log, term, moment) = (&servers[change.moment.node.index()].log, change.after.term, change.moment);
        if self.first_missing(log).is_none() {
            let entries = (self.all.len() as u64 + 1..=change.after.commit_index).filter_map(|index| log.get(index));
            self.all.extend(entries.map(|entry| Commit { entry: entry.clone(), updates: entry.updates().into(), term, moment }));
        }
    }

    /// A server that has not heard of the commit's term may still follow an older leader, which can lack the entry.
    pub(super) fn check_kept(&self, inspection: &mut Inspection<'_, '_>, servers: &[Observed], change: &Change) {
        let (index, moment, node, term) = (change.kept + 1, change.moment, change.moment.node, change.after.term);
        let is_deleted =
            |commit: &&Commit| change.before.is_some() && commit.term <= term && change.old_log.has(index, &commit.entry);
        let Some(commit) = self.get(index).filter(is_deleted) else { return };
        let title = Phrase::new(if index <= change.after.last_index { "overwritten" } else { "deleted" });
        let failure = Failure::of(node).titled(title).about(index, Some(&commit.entry));
        let lacks = |sender: &NodeId| servers.get(sender.index()).is_some_and(|it| !it.log.has(index, &commit.entry));
        let vote = moment.sender().filter(lacks).and_then(|it| Some((it, servers[node.index()].votes.cast_for(it, term)?)));
        let failure = match vote {
            Some((leader, vote)) => failure
                .rule(rule::UP_TO_DATE)
                .step(Phrase::new("voted.lacking").other(leader), vote)
                .step(Phrase::new("deleted.took").other(leader), moment),
            None => failure
                .rule(rule_of_deletion(servers, change))
                .step(Phrase::new("committed").n(commit.term), commit.moment)
                .step(deletion(servers, change, index), moment),
        };
        let note = Note::new(&notes::COMMITTED_KEPT_VIOLATED, [node.0.into(), index, commit.moment.at_us]);
        inspection.fail(PropertyId::CommittedKept, note, &[node], failure);
    }

    /// A server could win if its log is at least as up to date as those of a majority (paper 5.4.1).
    pub(super) fn check_electable(&self, inspection: &mut Inspection<'_, '_>, servers: &[Observed], change: &Change) {
        let nodes = || (0..).map(NodeId).zip(servers);
        let electable = nodes().find_map(|(node, server)| {
            let index = self.first_missing(&server.log)?;
            let voters = || nodes().filter(|(_, voter)| voter.log.end() <= server.log.end()).map(|(voter, _)| voter);
            (2 * voters().count() > servers.len()).then(|| (node, index, Vec::from_iter(voters())))
        });
        let Some((node, index, voters)) = electable else { return };
        let Some(commit) = self.get(index) else { return };
        let (moment, rival) = (change.moment, &servers[node.index()]);
        let copies = copies(servers, index, &commit.entry);
        let is_lost = change.kept < index && change.old_log.has(index, &commit.entry);
        let (subject, title) = if is_lost && change.before.is_none() { (moment.node, "restart") } else { (node, "electable") };
        let rule = match change.before {
            None if is_lost && commit.moment.node == moment.node => rule::RESTORE.or(rule::LEADER_SAVES),
            None if is_lost => rule::RESTORE.or(rule::FOLLOWER_SAVES),
            _ if is_lost => rule_of_deletion(servers, change),
            _ if commit.moment.event != moment.event => rule::LEADER_COMMITS,
            _ if change.after.leads && 2 * copies <= servers.len() => rule::MATCH.or(rule::LEADER_COMMITS),
            _ => rule_of_commit(change),
        };
        let failure = Failure::of(subject).rule(rule).titled(Phrase::new(title)).about(index, Some(&commit.entry));
        let committed = |key, n: u64| (Phrase::new(key).n(n), Some(commit.moment));
        let steps = if is_lost {
            let loss = if change.before.is_none() { Phrase::new("restarted.entry") } else { deletion(servers, change, index) };
            let trusting = (Phrase::new("committed").n(commit.term), Some(commit.moment.time_only()));
            vec![(Phrase::new("appended"), change.old_appended(index)), trusting, (loss, Some(moment))]
        } else if 2 * copies <= servers.len() {
            vec![committed("committed.copies", copies as u64)]
        } else {
            let (term, last) = rival.log.end();
            let key = if commit.entry.term < commit.term { "committed.old" } else { "committed" };
            vec![(Phrase::new("appended.later").n(term), rival.appended(last)), committed(key, commit.term)]
        };
        let failure = steps.into_iter().fold(failure, |failure, (phrase, moment)| failure.step(phrase, moment));
        let args = [node.0.into(), index, node_set(inspection.step.world, &voters)];
        inspection.fail(PropertyId::ElectableComplete, Note::new(&notes::ELECTABLE_COMPLETE_VIOLATED, args), &[node], failure);
    }

    /// Entries have any shape, so all that can be demanded of a write's entry is that it contains the value.
    pub(super) fn check_reply(&self, inspection: &mut Inspection<'_, '_>, operation: &Operation) {
        let (Op::Write { value, .. } | Op::Cas { to: value, .. }) = operation.request.op else { return };
        let newest = (0..self.all.len()).rev().map(|n| &self.all[n]);
        let mut since_request = newest.take_while(|commit| commit.moment.at_us >= operation.invoked.0);
        if calls::response(operation) != Some(&Response::Done) || since_request.any(|commit| commit.entry.contains(value)) {
            return;
        }
        let (event, client) = (inspection.step.event, operation.op.client);
        let note = Note::new(&notes::COMMIT_BEFORE_REPLY_VIOLATED, [event.peer.0.into(), value as u64]);
        let reply = Phrase::new("replied").other(client).n(value as u64);
        let failure = Failure::of(event.peer).rule(rule::ACKNOWLEDGE).step(reply, Moment::without_line(event, client));
        inspection.fail(PropertyId::CommitBeforeReply, note, &[event.peer, client], failure);
    }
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
    let term = |log: &ShownLog| log.get(index).map(|entry| entry.term);
    match change.moment.sender() {
        _ if change.kept + 1 == index && term(&change.old_log) == term(&servers[change.moment.node.index()].log) => {
            Phrase::new("deleted.edited")
        }
        Some(sender) => Phrase::new("deleted.message").other(sender),
        None => Phrase::new("deleted"),
    }
}
