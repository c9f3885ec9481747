//! The leader's part in a change of members (thesis 4): one entry at a time, each after the previous one is committed.

use super::entry::{Entries, Entry, Index};
use super::membership::{Change, Membership};
use super::node::Node;
use super::notes;
use super::progress::Progress;
use super::role::Role;
use super::server::Server;
use netsplit_base::Note;
use netsplit_node::Effects;
use netsplit_replicated::quorum::NodeSet;

/// The number of slow rounds after which a leader aborts a change (thesis 4.2.1).
const MAX_SLOW_ROUNDS: u8 = 10;

/// A round in which the joining servers must receive the log as it was at the round's start (thesis 4.2.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct CatchUp {
    pub(super) end: Index,
    /// The time from which the round is slow, by the monotonic clock.
    pub(super) deadline_us: u64,
}

impl Server {
    /// Whether the leader knows that no earlier leader's configuration can still be committed beside its own.
    pub(super) fn may_change_members(&self) -> bool {
        self.config.rules.may_change_members(self.log.term(self.commit_index).unwrap_or(0), self.hard.term)
    }

    /// Whether the server starts elections. A voter that is being removed still does, because it may be the only server with
    /// the entry that removes it (thesis 4.2.2).
    pub(crate) fn may_campaign(&self) -> bool {
        let was_voter = || self.configurations.superseded(self.commit_index).is_some_and(|before| before.is_voter(self.id));
        (self.membership().is_voter(self.id) || was_voter()) && self.can_lead_members()
    }

    /// Whether the configuration has voters and names only servers of this cluster. One from a foreign disk or message may not.
    fn can_lead_members(&self) -> bool {
        let membership = self.membership();
        let is_known = || membership.members().union(&membership.target).difference(&self.servers).is_empty();
        self.membership_index() == 0 || (!membership.voters.is_empty() && !membership.target.is_empty() && is_known())
    }

    /// The servers to which a new leader sends its log: the members, and those that an uncommitted entry removes.
    pub(super) fn first_followers(&self) -> NodeSet {
        let leaving = self.configurations.superseded(self.commit_index).map(Membership::members).unwrap_or_default();
        self.membership().members().union(&leaving.intersection(&self.servers)).without(self.id)
    }

    pub(super) fn begin_change(&mut self, change: Change, out: &mut Effects<Node>) {
        let Ok(begun) = self.membership().begin(change) else { return };
        // If nobody has to catch up, the first entry already takes the first step.
        let step = begun.next(self.config.joint_consensus, self.id).filter(|_| begun.joining().is_empty());
        self.take_step(&step.unwrap_or(begun), out);
    }

    /// Takes the next step of an open change, once the latest configuration is committed.
    pub(super) fn continue_change(&mut self, out: &mut Effects<Node>) {
        let Role::Leader(leader) = &self.role else { return };
        if self.configurations.latest.index > self.commit_index {
            return;
        }
        if !self.membership().is_voter(self.id) {
            return self.leave(out);
        }
        if !self.membership().is_changing() || leader.transfer.is_some() || !self.may_change_members() {
            return;
        }
        if self.have_caught_up(out)
            && let Some(next) = self.membership().next(self.config.joint_consensus, self.id)
        {
            self.take_step(&next, out);
        }
    }

    /// Whether the joining servers have finished a round in less than the shortest election timeout. Counting a slower one as a
    /// voter could stop all commits, so too many slow rounds abort the change (thesis 4.2.1).
    fn have_caught_up(&mut self, out: &mut Effects<Node>) -> bool {
        let (joining, last_index) = (self.membership().joining(), self.log.last_index());
        let Role::Leader(leader) = &mut self.role else { return false };
        let Some(slowest) = joining.iter().map(|node| leader.progress[node.index()].match_index).min() else { return true };
        let deadline_us = self.now_us.saturating_add(self.config.election_timeout_us_min);
        let round = *leader.catch_up.get_or_insert(CatchUp { end: last_index, deadline_us });
        if slowest < round.end {
            return false;
        }
        leader.catch_up = None;
        let (learners, count) = (joining.for_note(&self.servers), joining.len() as u64);
        if self.now_us < round.deadline_us {
            out.note(Note::new(&notes::CAUGHT_UP, [learners, count, round.end]));
            return true;
        }
        leader.slow_rounds += 1;
        if leader.slow_rounds < MAX_SLOW_ROUNDS {
            // Each of the two deadlines is one timeout after its own start.
            let took_us = deadline_us - round.deadline_us;
            out.note(Note::new(&notes::CATCHES_UP_AGAIN, [learners, count, round.end, took_us]));
        } else {
            out.note(Note::new(&notes::ABORTS_CHANGE, [learners, count, last_index + 1, MAX_SLOW_ROUNDS.into()]));
            self.append_configuration(&self.membership().aborted(), out);
        }
        false
    }

    fn take_step(&mut self, next: &Membership, out: &mut Effects<Node>) {
        out.note(self.configuration_note(next));
        self.append_configuration(next, out);
    }

    fn append_configuration(&mut self, next: &Membership, out: &mut Effects<Node>) {
        let Role::Leader(leader) = &mut self.role else { return };
        for node in next.members().without(self.id).iter() {
            if leader.followers.insert(node) {
                leader.progress[node.index()] = Progress::new(self.log.last_index());
            }
        }
        (leader.catch_up, leader.slow_rounds, leader.heartbeats_since_change) = (None, 0, 0);
        self.append_own(Entries::one(Entry { term: self.hard.term, command: next.command() }), out);
    }

    /// The note that tells how the next configuration differs from the present one.
    fn configuration_note(&self, next: &Membership) -> Note {
        let (now, index) = (self.membership(), self.log.last_index() + 1);
        let set = |nodes: &NodeSet| nodes.for_note(&self.servers);
        let (voters, new_learners) = (set(&next.voters), next.learners.difference(&now.learners));
        let promoted = next.voters.difference(&now.voters).iter().next();
        let removed = now.members().difference(&next.members()).iter().next();
        match (promoted, removed) {
            _ if next.is_joint() => Note::new(&notes::ENTERS_JOINT, [index, set(&next.outgoing), voters]),
            _ if now.is_joint() => Note::new(&notes::LEAVES_JOINT, [index, voters]),
            (Some(node), _) => Note::new(&notes::PROMOTES, [index, node.0.into(), voters]),
            (_, Some(node)) => Note::new(&notes::REMOVES, [index, node.0.into(), voters]),
            _ if new_learners.is_empty() => Note::new(&notes::AIMS_AT, [index, set(&next.target)]),
            _ => Note::new(&notes::ADDS_LEARNERS, [index, set(&new_learners), new_learners.len() as u64]),
        }
    }

    /// Counts a heartbeat for removed servers. These get heartbeats for one more election timeout, so that they learn that their
    /// removal is committed and start no elections until they restart.
    pub(super) fn change_heartbeat(&mut self) {
        let Role::Leader(leader) = &mut self.role else { return };
        let latest = &self.configurations.latest;
        if latest.index == 0 || latest.index > self.commit_index {
            return;
        }
        if leader.heartbeats_since_change < self.config.heartbeats_per_timeout() {
            leader.heartbeats_since_change += 1;
        } else {
            leader.followers = latest.membership.members().without(self.id);
            leader.snapshots.retain(|sending| leader.followers.contains(sending.to));
        }
    }

    /// Steps down once its own removal is committed (thesis 4.2.2). It asks the voter with the longest log to succeed it, which
    /// spares the cluster an election timeout.
    fn leave(&mut self, out: &mut Effects<Node>) {
        let match_index = |node: &_| self.progress(*node).map_or(0, |progress| progress.match_index);
        let Some(successor) = self.voters().iter().max_by_key(match_index) else { return };
        out.note(Note::new(&notes::STEPS_DOWN_REMOVED, [self.hard.term, successor.0.into()]));
        self.send_heartbeats(out);
        out.send(successor, super::message::Message::TimeoutNow { term: self.hard.term });
        self.become_follower(self.hard.term, None, out);
    }
}
