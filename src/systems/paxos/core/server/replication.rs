//! Phase 2 at the leader. Each slot is chosen by itself, so a later slot can be chosen before an earlier one.

use super::{Role, Server};
use crate::core::message::{Message, Timer};
use crate::core::output::{Observation, Output};
use crate::core::value::{Ballot, Proposal, Vote};
use crate::core::{decisions, notes};
use netsplit_base::NodeId;
use netsplit_replicated::quorum::NodeSet;
use std::sync::Arc;

impl Server {
    /// Phase 2a, for slots above all open ones.
    pub(super) fn propose(&mut self, proposals: Arc<[Proposal]>, out: &mut Output<'_>) {
        let Role::Leader(leader) = &mut self.role else { return };
        for proposal in proposals.iter().copied() {
            leader.open.push_back((proposal, NodeSet::new()));
            out.observe(Observation::Proposed { ballot: self.ballot, proposal, forced_by: None });
        }
        let accept = Message::Accept { ballot: self.ballot, proposals, chosen_up_to: self.executed };
        self.peers().for_each(|peer| out.send(peer, accept.clone()));
        self.ask_acceptor(self.id, &accept, out);
    }

    pub(super) fn on_accepted(&mut self, from: NodeId, ballot: Ballot, proposals: &[Proposal], out: &mut Output<'_>) {
        if !matches!(self.role, Role::Leader(_)) || !self.config.rules.counts_toward(self.ballot, ballot) {
            return out.say(&notes::IGNORES_LATE, [from.0.into(), ballot]);
        }
        proposals.iter().for_each(|proposal| self.count_vote(from, proposal, out));
    }

    fn count_vote(&mut self, from: NodeId, proposal: &Proposal, out: &mut Output<'_>) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Ok(at) = leader.open.binary_search_by_key(&proposal.slot, |(open, _)| open.slot) else { return };
        let (open, voters) = &mut leader.open[at];
        if open != proposal || !voters.insert(from) {
            return;
        }
        let is_chosen = voters.len() >= self.config.accept_quorum();
        if out.wants_decisions() {
            out.decision(&decisions::TALLIES_SLOT, self.config.vote_tally(proposal.slot, voters.len(), is_chosen));
        }
        if !is_chosen {
            return;
        }
        let (slot, next) = (proposal.slot, self.executed + 1);
        if slot == next {
            out.say(&notes::SLOT_CHOSEN, [slot, self.config.arg(voters), voters.len() as u64, self.config.acceptors.into()]);
        } else if slot > next {
            out.say(&notes::CHOSEN_OUT_OF_ORDER, [slot, next]);
        }
        leader.open.remove(at);
        if at == 0 {
            leader.heartbeats_waited = 0;
        }
        self.learn(slot, Vote { ballot: self.ballot, value: proposal.value }, out);
    }

    pub(super) fn send_heartbeats(&self, out: &mut Output<'_>) {
        self.peers().for_each(|peer| out.send(peer, Message::Heartbeat { ballot: self.ballot, chosen_up_to: self.executed }));
        out.set_timer(Timer::Heartbeat, self.config.settings.heartbeat_us, self.config.settings.heartbeat_us);
    }

    pub(super) fn on_heartbeat_timer(&mut self, out: &mut Output<'_>) {
        self.send_heartbeats(out);
        self.resend_overdue(out);
        out.decision(&decisions::SENDS_HEARTBEATS, [self.ballot, self.executed]);
    }

    /// When the first open slot has waited for an election timeout, each peer gets the open proposals that lack its vote again.
    fn resend_overdue(&mut self, out: &mut Output<'_>) {
        let peers = self.peers();
        let Role::Leader(leader) = &mut self.role else { return };
        let Some((first, _)) = leader.open.front() else { return };
        leader.heartbeats_waited += 1;
        if (leader.heartbeats_waited - 1) * self.config.settings.heartbeat_us < self.config.settings.election_timeout_us_min {
            return;
        }
        leader.heartbeats_waited = 0;
        out.say(&notes::RESENDS, [leader.open.len() as u64, first.slot]);
        for peer in peers {
            let unanswered = leader.open.iter().filter(|(_, voters)| !voters.contains(peer));
            let proposals: Arc<[Proposal]> = unanswered.map(|(proposal, _)| *proposal).collect();
            if !proposals.is_empty() {
                out.send(peer, Message::Accept { ballot: self.ballot, proposals, chosen_up_to: self.executed });
            }
        }
    }
}
