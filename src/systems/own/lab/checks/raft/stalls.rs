//! Says what is stuck when a check of progress has failed. No verdict depends on it.
//!
//! A stall is a step that did not happen. So most steps of these stories have a time, but no line of the code.

use super::super::{Operation, Own, calls};
use super::commits::copies;
use super::failure::{Failure, Moment, Phrase};
use super::observed::{Observed, shared_prefix};
use super::rule::Rule;
use super::store::{Replies, reply_to};
use super::{notes, rule};
use crate::core::workload::Op;
use netsplit_base::time::MS;
use netsplit_base::{NodeId, Note, NoteKind};
use netsplit_sim::World;

/// The age from which an election or a request has had the time to succeed.
const ROUND_US: u64 = 200 * MS;

/// The sentences about a kind of request that gets no result, and its rule.
struct Wording {
    error: &'static NoteKind,
    no_reply: &'static NoteKind,
    committed: &'static NoteKind,
    rule: Rule,
}

static READ: Wording = Wording {
    error: &notes::STALL_READ_ERROR,
    no_reply: &notes::STALL_READ_NO_REPLY,
    committed: &notes::STALL_READ_COMMITTED,
    rule: rule::READ,
};
static CAS: Wording = Wording {
    error: &notes::STALL_CAS_ERROR,
    no_reply: &notes::STALL_CAS_NO_REPLY,
    committed: &notes::STALL_CAS_COMMITTED,
    rule: rule::RESULT,
};

/// A connected majority that makes no progress.
pub(super) struct Stall<'a> {
    pub(super) world: &'a World<Own>,
    pub(super) servers: &'a [Observed],
    pub(super) majority: &'a [NodeId],
    /// The time of the last fault or repair.
    pub(super) since_us: u64,
}

/// A server's attempt to win a term.
struct Campaign {
    node: NodeId,
    term: u64,
    moment: Moment,
    votes: usize,
}

impl Campaign {
    fn failure(&self) -> Failure {
        Failure::of(self.node).step(Phrase::new("campaigned").n(self.term), self.moment.time_only())
    }
}

impl Stall<'_> {
    pub(super) fn of_election(&self) -> Option<Failure> {
        if let Some(leader) = self.leaders().min_by_key(|node| self.term(*node)) {
            return self.stale_leader(leader);
        }
        let campaigns = self.campaigns();
        let all = self.servers.len();
        let is_wasted = |it: &&Campaign| 2 * it.votes > all && self.server(it.node).led_term < it.term;
        if let Some(won) = campaigns.iter().rfind(is_wasted) {
            let args = [won.node.0.into(), won.votes as u64, all as u64, won.term, self.since_us];
            return Some(won.failure().rule(rule::COUNT_VOTES).because(Note::new(&notes::STALL_VOTES_UNUSED, args)));
        }
        let Some(last) = campaigns.iter().filter(|it| self.could_win(it.node)).max_by_key(|it| it.moment.at_us) else {
            return self.idle_server();
        };
        if 2 * last.votes > all {
            return None;
        }
        let args = [last.node.0.into(), last.votes as u64, all as u64, last.term, self.since_us];
        let split = last.failure().rule(rule::CAMPAIGN.or(rule::VOTE)).because(Note::new(&notes::STALL_FEW_VOTES, args));
        Some(self.withheld_vote(last).unwrap_or(split))
    }

    /// The election that has deposed a leader.
    pub(super) fn of_lost_leader(&self, leader: NodeId) -> Option<Failure> {
        let term = self.server(leader).led_term + 1;
        let campaigns = self.majority.iter().filter_map(|node| self.server(*node).campaign(*node, term));
        let first = campaigns.min_by_key(|moment| moment.at_us)?;
        let rule = if first.node == leader { rule::CAMPAIGN } else { rule::HEARTBEATS };
        Some(Failure::of(first.node).rule(rule).step(Phrase::new("campaigned").n(term), first.time_only()))
    }

    /// How far the leader's last read or update without a result has come.
    pub(super) fn of_request(&self, is_read: bool, replies: &Replies) -> Option<Failure> {
        let leader = self.leaders().max_by_key(|node| self.term(*node))?;
        let operations = self.world.history().operations().iter();
        let stuck = operations.filter(|it| it.request.op.is_read() == is_read && self.is_stuck(it, leader)).last()?;
        match stuck.request.op {
            Op::Write { key, value } => self.of_write(leader, stuck, key, value),
            Op::Read { key } => self.of_result(leader, stuck, key, &READ, replies),
            Op::Cas { key, .. } => self.of_result(leader, stuck, key, &CAS, replies),
            _ => None,
        }
    }

    /// A read or a cas has no value by which its entry is known, and a read needs no entry at all.
    fn of_result(&self, leader: NodeId, stuck: &Operation, key: u32, wording: &Wording, replies: &Replies) -> Option<Failure> {
        let own = self.server(leader);
        let args = [u64::from(leader.0), u64::from(key)];
        let elected = own.elected.map(Moment::time_only);
        let failure = Failure::of(leader).rule(wording.rule).step(Phrase::new("elected").n(own.led_term), elected);
        if let Some(reply) = reply_to(stuck, replies) {
            let failure = failure.step(Phrase::new("answered.error").other(stuck.op.client), reply.moment);
            return Some(failure.because(Note::new(wording.error, args)));
        }
        if own.log.end().0 < own.led_term && stuck.request.op.is_read() {
            return Some(failure.because(Note::new(&notes::STALL_READ_NO_ENTRY, args)));
        }
        let Some(index) = self.entry_of(stuck, own) else { return Some(failure.because(Note::new(wording.no_reply, args))) };
        if index > own.commit_max {
            return self.of_entry(index);
        }
        let failure = Failure::of(leader).about(index, own.log.get(index)).step(Phrase::new("appended"), own.appended(index));
        Some(failure.rule(rule::RESULT).because(Note::new(wording.committed, args)))
    }

    /// The index of the first entry that names a request's type, and that a message of its client has added since.
    fn entry_of(&self, operation: &Operation, leader: &Observed) -> Option<u64> {
        for index in 1..=leader.log.last_index() {
            let appended = leader.appended(index)?;
            let is_from_client = appended.at_us >= operation.invoked.0 && appended.sender() == Some(operation.op.client);
            if is_from_client && leader.log.get(index)?.json.contains(operation.request.op.type_name()) {
                return Some(index);
            }
        }
        None
    }

    fn of_write(&self, leader: NodeId, write: &Operation, key: u32, value: i64) -> Option<Failure> {
        let own = self.server(leader);
        let args = [leader.0.into(), key.into(), value as u64];
        let is_new = |index: u64| own.appended(index).is_some_and(|moment| moment.at_us >= write.invoked.0);
        let has_value = |index: u64| own.log.get(index).is_some_and(|entry| entry.contains(value));
        let Some(index) = (1..=own.log.last_index()).find(|index| is_new(*index) && has_value(*index)) else {
            let failure = Failure::of(leader).step(Phrase::new("elected").n(own.led_term), own.elected.map(Moment::time_only));
            return Some(failure.rule(rule::LEADER_APPENDS).because(Note::new(&notes::STALL_NOT_APPENDED, args)));
        };
        if index > own.commit_max {
            return self.of_entry(index);
        }
        let failure = Failure::of(leader).about(index, own.log.get(index)).step(Phrase::new("appended"), own.appended(index));
        Some(failure.rule(rule::ACKNOWLEDGE).because(Note::new(&notes::STALL_NO_REPLY, args)))
    }

    /// The reason why an entry of the leader is not committed everywhere.
    pub(super) fn of_entry(&self, index: u64) -> Option<Failure> {
        let leader = self.leaders().max_by_key(|node| self.term(*node))?;
        let own = self.server(leader);
        let entry = own.log.get(index)?;
        let appended = own.appended(index).map(Moment::time_only);
        let about = |node| Failure::of(node).about(index, Some(entry)).step(Phrase::new("appended"), appended);
        let copies = copies(self.servers, index, entry);
        if index > own.commit_max && 2 * copies > self.servers.len() {
            let note = Note::new(&notes::STALL_NOT_COMMITTED, [leader.0.into(), index, copies as u64, self.servers.len() as u64]);
            return Some(about(leader).rule(rule::MATCH.or(rule::LEADER_COMMITS)).because(note));
        }
        if let Some(&node) = self.majority.iter().find(|node| !self.server(**node).log.has(index, entry)) {
            let first = shared_prefix(&own.log, &self.server(node).log) + 1;
            let note = Note::new(&notes::STALL_NOT_COPIED, [node.0.into(), index, leader.0.into(), first]);
            let rule = if first <= self.server(node).log.last_index() { rule::CONFLICT } else { rule::PREVIOUS_ENTRY };
            return Some(about(node).rule(rule.or(rule::MATCH)).because(note));
        }
        let &node = self.majority.iter().find(|node| self.server(**node).commit_max < index)?;
        let note = Note::new(&notes::STALL_COMMIT_UNKNOWN, [node.0.into(), index, leader.0.into()]);
        Some(about(node).rule(rule::PREVIOUS_ENTRY.or(rule::FOLLOWER_COMMITS)).because(note))
    }

    fn is_stuck(&self, operation: &Operation, leader: NodeId) -> bool {
        let is_over = operation.returned.is_some() || operation.invoked.0 + ROUND_US <= self.world.kernel().now_us();
        let elected_us = self.server(leader).elected.map_or(0, |moment| moment.at_us);
        operation.request.target == Some(leader)
            && operation.invoked.0 >= self.since_us.max(elected_us)
            && calls::response(operation).is_none()
            && is_over
    }

    fn stale_leader(&self, leader: NodeId) -> Option<Failure> {
        let term = self.term(leader);
        let &ahead = self.majority.iter().find(|node| self.term(**node) > term)?;
        let note = Note::new(&notes::STALL_OLD_LEADER, [leader.0.into(), term, ahead.0.into(), self.term(ahead), self.since_us]);
        let elected = self.server(leader).elected.map(Moment::time_only);
        Some(Failure::of(leader).rule(rule::TERMS).because(note).step(Phrase::new("elected").n(term), elected))
    }

    fn idle_server(&self) -> Option<Failure> {
        let &node = self.majority.iter().find(|node| self.could_win(**node))?;
        let start = self.server(node).terms.last()?;
        if start.is_candidate && start.moment.at_us + ROUND_US > self.world.kernel().now_us() {
            return None;
        }
        let failure = Failure::of(node).step(Phrase::new("entered").n(start.term), start.moment.time_only());
        // A server that has never led and keeps refusing its vote may restart its timer each time.
        let is_refusing = start.moment.sender().is_some() && !self.server(node).votes.has_voted_in(start.term);
        let is_postponed = is_refusing && self.server(node).led_term == 0 && self.server(node).log.last_index() > 0;
        let kind = if is_postponed { &notes::STALL_ONLY_REFUSES } else { &notes::STALL_NO_CAMPAIGN };
        Some(failure.rule(rule::CAMPAIGN).because(Note::new(kind, [node.0.into(), self.since_us])))
    }

    /// A server that was free to vote for a candidate, and did not.
    fn withheld_vote(&self, campaign: &Campaign) -> Option<Failure> {
        let end = self.server(campaign.node).log.end();
        let is_free = |voter: &Observed| voter.log.end() <= end && !voter.votes.has_voted_in(campaign.term);
        let &node = self.majority.iter().find(|node| **node != campaign.node && is_free(self.server(**node)))?;
        let voter = self.server(node);
        let asked = voter.start_of(campaign.term)?.moment;
        if asked.sender() != Some(campaign.node) {
            return None;
        }
        let (kind, rule) =
            if end == (0, 0) { (&notes::STALL_NO_VOTE, rule::VOTE) } else { (&notes::STALL_NO_VOTE_FOR_LOG, rule::UP_TO_DATE) };
        let note = Note::new(kind, [node.0.into(), campaign.node.0.into(), campaign.term, self.since_us]);
        let failure = Failure { node, ..campaign.failure() };
        Some(failure.rule(rule).because(note).step(Phrase::new("withheld").other(campaign.node), asked))
    }

    /// The finished campaigns of the last half of the quiet time.
    fn campaigns(&self) -> Vec<Campaign> {
        let now_us = self.world.kernel().now_us();
        let period = now_us.saturating_sub(self.world.deployment().timing.quiet_us / 2)..now_us.saturating_sub(ROUND_US);
        let mut campaigns = Vec::new();
        for &node in self.majority {
            for start in self.server(node).terms.iter().filter(|start| period.contains(&start.moment.at_us)) {
                let Some(moment) = self.server(node).campaign(node, start.term) else { continue };
                let votes = self.servers.iter().filter(|voter| voter.votes.cast_for(node, start.term).is_some()).count();
                campaigns.push(Campaign { node, term: start.term, moment, votes });
            }
        }
        campaigns
    }

    fn could_win(&self, node: NodeId) -> bool {
        let voters = self.majority.iter().filter(|voter| self.server(**voter).log.end() <= self.server(node).log.end());
        2 * voters.count() > self.servers.len()
    }

    fn leaders(&self) -> impl Iterator<Item = NodeId> {
        self.majority.iter().copied().filter(|node| self.server(*node).state.is_some_and(|state| state.leads))
    }

    fn term(&self, node: NodeId) -> u64 {
        self.server(node).state.map_or(0, |state| state.term)
    }

    fn server(&self, node: NodeId) -> &Observed {
        &self.servers[node.index()]
    }
}
