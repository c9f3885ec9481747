//! The course of the latest change of members, for the Members view and the field `write-pause`. No verdict depends on it.

use crate::checks::RunsRaft;
use crate::core::{Index, Membership, Server, Term};
use netsplit_base::NodeId;
use netsplit_replicated::quorum::NodeSet;
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};
use std::cmp::Reverse;
use std::sync::Arc;

/// The time for which the record continues after its change.
const TAIL_US: u64 = 250_000;

/// One change, as the leader of the highest term has seen it.
#[derive(Clone, Debug)]
pub(crate) struct ChangeRecord {
    /// The time of the previous change's last step, or 0.
    pub(crate) old_since_us: u64,
    ended_us: Option<u64>,
    pub(crate) old: NodeSet,
    /// The voters that the change aims at.
    pub(crate) new: NodeSet,
    /// The servers that have to copy the log.
    newcomers: NodeSet,
    pub(crate) steps: Vec<Step>,
    pub(crate) pauses: Vec<Pause>,
    leader: (Term, NodeId),
    /// The highest commit index, and the last time at which a leader reached it or had nothing more to commit.
    commit: (Index, u64),
}

/// A configuration that a leader has used. A new leader may return to an earlier one.
#[derive(Clone, Debug)]
pub(crate) struct Step {
    pub(crate) at_us: u64,
    pub(crate) index: Index,
    pub(crate) membership: Membership,
    /// The servers that have confirmed the entry to the leader, up to its commit.
    pub(crate) confirmed: NodeSet,
    pub(crate) is_committed: bool,
}

/// The time from one leader's last commit, or the end of its idle time, to the next leader's first commit.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Pause {
    pub(crate) from_us: u64,
    /// The old leader, if it stepped down because of its removal.
    pub(crate) removed: Option<NodeId>,
    /// The time of the next commit, and its leader.
    pub(crate) end: Option<(u64, NodeId)>,
}

impl Pause {
    pub(crate) fn length_us(&self, now_us: u64) -> u64 {
        self.end.map_or(now_us, |(at_us, _)| at_us).saturating_sub(self.from_us)
    }
}

/// Follows an event at a server. A new change replaces the record.
pub(crate) fn follow<D: Deployment<Node: RunsRaft>>(
    record: &mut Option<Arc<ChangeRecord>>,
    event: &Event,
    server: &Server,
    world: &World<D>,
) {
    let leads = server.is_leader() && matches!(world.process(server.id()), Process::Running | Process::Paused);
    if leads && record.as_ref().is_none_or(|record| record.is_superseded_by(server)) {
        let old = server.membership_at(server.membership_index().saturating_sub(1));
        let old_since_us = record.as_ref().and_then(|record| record.steps.last()).map_or(0, |step| step.at_us);
        *record = Some(Arc::new(ChangeRecord::new(event.at_us, old.voters().clone(), old_since_us, server)));
    }
    let Some(record) = record.as_mut().filter(|record| event.at_us <= record.last_us()).map(Arc::make_mut) else { return };
    if leads && server.term() > record.leader.0 {
        record.begin_pause(None);
        record.leader = (server.term(), server.id());
    }
    if server.id() == record.leader.1 {
        record.follow_leader(event, server, leads);
    }
    if record.is_settled() && !record.is_paused() && !record.awaits_learner(world) {
        record.ended_us.get_or_insert(event.at_us);
    }
}

impl ChangeRecord {
    /// A change without steps, from these voters to the target of a leader's configuration.
    fn new(at_us: u64, old: NodeSet, old_since_us: u64, leader: &Server) -> ChangeRecord {
        let new = leader.membership().target().clone();
        ChangeRecord {
            old_since_us,
            ended_us: None,
            newcomers: if new == old { leader.membership().learners().clone() } else { new.difference(&old) },
            old,
            new,
            steps: Vec::new(),
            pauses: Vec::new(),
            leader: (leader.term(), leader.id()),
            commit: (leader.commit_index(), at_us),
        }
    }

    /// The last time that the record covers.
    fn last_us(&self) -> u64 {
        self.ended_us.map_or(u64::MAX, |at_us| at_us + TAIL_US)
    }

    /// The step that links the old voters to the new ones: the one with the most voters, unless its entry was lost.
    pub(crate) fn bridge(&self) -> Option<&Step> {
        let kept = self.steps.iter().filter(|step| step.is_committed).chain(self.steps.last());
        kept.filter(|step| *step.membership.voters() != self.old).min_by_key(|step| Reverse(step.membership.all_voters().len()))
    }

    pub(crate) fn longest_pause(&self, now_us: u64) -> Option<&Pause> {
        self.pauses.iter().max_by_key(|pause| pause.length_us(now_us))
    }

    pub(crate) fn is_paused(&self) -> bool {
        self.pauses.last().is_some_and(|pause| pause.end.is_none())
    }

    /// Whether the last entry of the change is committed.
    pub(crate) fn is_settled(&self) -> bool {
        self.steps.last().is_some_and(|step| step.is_committed && !step.membership.is_changing())
    }

    /// Whether the change only adds a learner, which does not have that entry yet.
    fn awaits_learner<D: Deployment<Node: RunsRaft>>(&self, world: &World<D>) -> bool {
        let Some(step) = self.steps.last() else { return false };
        let mut newcomers = self.newcomers.iter().filter_map(|node| world.hosts().get(node.index())?.core.raft_server());
        self.old == self.new && newcomers.any(|server| server.log().last_index() < step.index)
    }

    fn is_superseded_by(&self, leader: &Server) -> bool {
        self.is_settled()
            && self.steps.last().is_some_and(|step| step.index < leader.membership_index())
            && leader.term() >= self.leader.0
    }

    fn follow_leader(&mut self, event: &Event, server: &Server, leads: bool) {
        let commits = server.term() == self.leader.0 && server.commit_index() > self.commit.0;
        if commits {
            self.commit = (server.commit_index(), event.at_us);
            if let Some(pause) = self.pauses.last_mut() {
                pause.end.get_or_insert((event.at_us, server.id()));
            }
        }
        let was_available = matches!(event.kind, EventKind::Delivered | EventKind::Crashed | EventKind::Paused);
        if was_available && (server.term(), server.log().last_index()) == (self.leader.0, self.commit.0) {
            self.commit.1 = event.at_us;
        }
        if let Some(step) = self.steps.last_mut().filter(|step| !step.is_committed && (leads || commits)) {
            step.count(event, server);
        }
        let (index, membership) = (server.membership_index(), server.membership());
        if !leads {
            self.begin_pause(commits.then_some(server.id()));
        } else if self.steps.last().is_none_or(|step| (step.index, &step.membership) != (index, membership)) {
            let (at_us, is_committed) = (event.at_us, index <= server.commit_index());
            self.steps.push(Step { at_us, index, membership: membership.clone(), confirmed: NodeSet::new(), is_committed });
        }
    }

    fn begin_pause(&mut self, removed: Option<NodeId>) {
        if self.ended_us.is_none() && !self.is_paused() {
            self.pauses.push(Pause { from_us: self.commit.1, removed, end: None });
        }
    }
}

impl Step {
    /// Updates the confirmations, if the leader has this entry.
    fn count(&mut self, event: &Event, leader: &Server) {
        if *leader.membership_at(self.index) != self.membership {
            return;
        }
        if leader.is_leader() {
            let followers = leader.followers().map(|(node, progress)| (node, progress.match_index));
            let copies = followers.chain([(leader.id(), leader.persisted_index())]);
            self.confirmed = copies.filter(|(_, last)| *last >= self.index).map(|(node, _)| node).collect();
        } else if event.kind == EventKind::Delivered {
            // This confirmation committed the leader's removal, so the leader has already forgotten its followers.
            self.confirmed.insert(event.peer);
        }
        self.is_committed = leader.commit_index() >= self.index;
    }
}
