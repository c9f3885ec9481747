//! Phase 1 for all slots at once, which makes a server the leader. Any server can win, however little it knows: the promises
//! tell it what it must propose.

use super::{Leader, Role, Server};
use crate::core::message::{Message, Timer};
use crate::core::output::{Observation, Output};
use crate::core::value::{Ballot, Proposal, SlotNumber, Slots, Vote};
use crate::core::{decisions, notes};
use netsplit_base::{NodeId, NodeMap};
use netsplit_replicated::quorum::NodeSet;
use std::collections::VecDeque;

impl Server {
    pub(super) fn reset_election_timer(&self, out: &mut Output<'_>) {
        let settings = &self.config.settings;
        out.set_timer(Timer::Election, settings.election_timeout_us_min, settings.election_timeout_us_max);
    }

    /// Phase 1a. The server's own promise saves the ballot before any other server hears of it.
    pub(super) fn on_election_timeout(&mut self, out: &mut Output<'_>) {
        if !self.acceptor.is_voter {
            self.role = Role::LEADERLESS;
            return;
        }
        let ballot = self.config.rules.next_ballot(self.ballot, self.id.0.into(), self.config.acceptors.into());
        out.decision(&decisions::PICKS_BALLOT, [ballot, self.ballot, u64::from(self.id.0) + 1, self.config.acceptors.into()]);
        let first = self.executed + 1;
        (self.ballot, self.role) = (ballot, Role::Candidate { promises: NodeSet::new(), reported: Slots::default() });
        out.say(&notes::CAMPAIGNS, [ballot, first]);
        out.observe(Observation::Began { ballot });
        self.reset_election_timer(out);
        let prepare = Message::Prepare { ballot, first };
        self.ask_acceptor(self.id, &prepare, out);
        let write = self.acceptor.write_before(&prepare);
        self.peers().for_each(|peer| out.send_after(peer, prepare.clone(), write));
    }

    pub(super) fn on_promise(&mut self, from: NodeId, ballot: Ballot, votes: &[(SlotNumber, Vote)], out: &mut Output<'_>) {
        let (promises, reported) = match &mut self.role {
            Role::Candidate { promises, reported } if ballot == self.ballot && !promises.contains(from) => (promises, reported),
            _ => return out.say(&notes::IGNORES_LATE, [from.0.into(), ballot]),
        };
        promises.insert(from);
        for (slot, vote) in votes.iter().filter(|(slot, _)| *slot > self.executed) {
            let place = slot - self.executed;
            if reported.get(place).is_none_or(|earlier| self.config.rules.replaces_reported_vote(earlier, *vote)) {
                reported.set(place, *vote);
            }
        }
        let (count, needed) = (promises.len() as u64, self.config.prepare_quorum() as u64);
        out.decision(&decisions::TALLIES_PROMISES, self.config.promise_tally(ballot, promises.len(), count >= needed));
        if count < needed {
            return out.say(&notes::COUNTS_PROMISE, [from.0.into(), ballot, count, needed]);
        }
        out.say(&notes::LEADS, [ballot, self.config.arg(promises), count, self.config.acceptors.into()]);
        let reported = std::mem::take(reported);
        self.become_leader(self.config.rules.value_to_propose(Slots::default(), Some(reported)), out);
    }

    /// Proposes the reported values again in the leader's own ballot, and no-ops for the holes between them.
    fn become_leader(&mut self, reported: Slots, out: &mut Output<'_>) {
        let next_slot = self.executed + reported.last() + 1;
        self.role = Role::Leader(Leader { next_slot, open: VecDeque::new(), heartbeats_waited: 0, proposed: NodeMap::new() });
        out.cancel_timer(Timer::Election);
        let filler = self.config.rules.value_for_hole();
        let slots = (1..=reported.last()).map(|place| (self.executed + place, reported.get(place)));
        let (with_votes, holes): (Vec<_>, Vec<_>) = slots.clone().partition(|(_, vote)| vote.is_some());
        if let Some((first, _)) = with_votes.first() {
            out.say(&notes::PROPOSES_AGAIN, [self.ballot, with_votes.len() as u64, *first]);
        }
        if let Some((first, _)) = holes.first() {
            out.say(if filler.is_some() { &notes::FILLS_HOLES } else { &notes::LEAVES_HOLES }, [holes.len() as u64, *first]);
        }
        let proposals = slots.filter_map(|(slot, vote)| Some(Proposal { slot, value: vote.map(|vote| vote.value).or(filler)? }));
        let proposals: Vec<Proposal> = proposals.collect();
        self.send_heartbeats(out);
        if !proposals.is_empty() {
            self.propose(proposals.into(), out);
        }
    }

    /// A higher ballot ends the server's own attempt, and its trust in the last leader.
    pub(super) fn see_ballot(&mut self, from: NodeId, ballot: Ballot, out: &mut Output<'_>) {
        if ballot > self.ballot {
            self.step_down(from, ballot, out);
            self.role = Role::LEADERLESS;
            self.reset_election_timer(out);
        }
    }

    /// Takes the sender for the leader, unless its ballot is outdated. A server that cannot vote follows any leader: it could
    /// not replace one.
    pub(super) fn follow(&mut self, from: NodeId, ballot: Ballot, out: &mut Output<'_>) -> bool {
        if ballot < self.ballot && self.acceptor.is_voter {
            return false;
        }
        if self.leader() != Some(from) {
            self.step_down(from, ballot, out);
            self.role = Role::Follower { leader: Some(from), is_fetching: false };
            out.say(&notes::FOLLOWS, [from.0.into(), ballot]);
        }
        self.ballot = self.ballot.max(ballot);
        self.reset_election_timer(out);
        true
    }

    fn step_down(&mut self, from: NodeId, ballot: Ballot, out: &mut Output<'_>) {
        if !matches!(self.role, Role::Follower { .. }) {
            out.say(&notes::STEPS_DOWN, [from.0.into(), self.ballot, ballot]);
            out.cancel_timer(Timer::Heartbeat);
        }
        self.ballot = self.ballot.max(ballot);
    }
}
