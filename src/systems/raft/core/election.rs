//! Leader election (paper 5.2, 5.4.1), PreVote (thesis 9.6) and CheckQuorum (thesis 6.2), and role transitions.

use super::entry::{Command, Entries, Entry, Term};
use super::message::Message;
use super::node::{Node, Timer};
use super::role::{Leader, Role, Votes};
use super::rules::{LogEnd, Refusal};
use super::server::Server;
use super::{decisions, notes, quorum};
use netsplit_base::{NodeId, Note};
use netsplit_node::Effects;

/// The kind of vote that a candidate asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ballot {
    /// A pre-vote, which binds nobody.
    Pre,
    /// A vote after a timeout.
    Real,
    /// A vote in an election that the leader has asked for.
    Transfer,
}

/// Role transitions.
impl Server {
    /// Becomes a follower in `term`, which is at least the current term. The election timer keeps running; a former leader
    /// starts one.
    pub(super) fn become_follower(&mut self, term: Term, leader: Option<NodeId>, out: &mut Effects<Node>) {
        let rules = self.config.rules;
        let led = self.is_leader();
        self.hard.voted_for = rules.vote_after_step_down(self.hard.term, term, self.hard.voted_for);
        self.hard.term = term;
        self.role = Role::Follower { leader };
        if led {
            out.cancel_timer(Timer::Heartbeat);
            out.cancel_timer(Timer::CheckQuorum);
            self.reset_election_timer(out);
        }
    }

    /// Asks whether it could win the next term. Nothing changes on disk.
    fn become_pre_candidate(&mut self, out: &mut Effects<Node>) {
        self.role = Role::PreCandidate { votes: Votes::default() };
        self.tally(self.id);
        self.reset_election_timer(out);
        self.ask_for_votes(Ballot::Pre, self.hard.term + 1, out);
        self.settle_election(out);
    }

    /// Enters the next term and requests votes. The candidate counts its own vote and sends its requests only once that vote is
    /// on disk.
    pub(super) fn become_candidate(&mut self, ballot: Ballot, out: &mut Effects<Node>) {
        self.hard.term += 1;
        self.hard.voted_for = self.config.rules.vote_of_a_candidate(self.id);
        self.role = Role::Candidate { votes: Votes::default() };
        self.reset_election_timer(out);
        self.ask_for_votes(ballot, self.hard.term, out);
    }

    /// Becomes leader and appends a no-op entry, which lets it commit entries from earlier terms (paper 8).
    fn become_leader(&mut self, out: &mut Effects<Node>) {
        let mut leader = Leader::new(self.id, &self.servers, self.first_followers(), self.log.last_index());
        for entry in self.log.iter_from(self.commit_index + 1) {
            if let Some((client, seq, _)) = entry.command.asked() {
                leader.note_proposed(client, seq);
            }
        }
        leader.rounds.heartbeat_us = self.now_us;
        self.role = Role::Leader(leader);
        out.cancel_timer(Timer::Election);
        out.set_timer(Timer::Heartbeat, self.config.heartbeat_us, self.config.heartbeat_us);
        self.set_quorum_timer(out);
        self.append_own(Entries::one(Entry { term: self.hard.term, command: Command::Noop }), out);
    }
}

/// Timers.
impl Server {
    /// Resets the election timer: after the leader's AppendEntries, after granting a vote, and on starting an election (paper
    /// 5.2).
    pub(super) fn reset_election_timer(&mut self, out: &mut Effects<Node>) {
        self.waiting_since_us = self.now_us;
        // A server outside the configuration needs the timer only to forget its leader, and to show in the world's state how long
        // its promise still binds it.
        if self.leader().is_none() && !self.may_campaign() && !self.is_bound_by_lease() {
            return;
        }
        let (least, greatest) = (self.own_timeout_us_min, self.config.election_timeout_us_max);
        let (least, greatest) = self.config.rules.election_timeout(least, greatest);
        out.set_timer(Timer::Election, least, greatest);
    }

    pub(super) fn election_timeout(&mut self, out: &mut Effects<Node>) {
        if self.is_leader() {
            return;
        }
        if !self.may_campaign() {
            self.role = Role::Follower { leader: None };
            return out.note(Note::new(&notes::STAYS_OUT, []));
        }
        self.note_timeout(out);
        match self.config.pre_vote {
            true => self.become_pre_candidate(out),
            false => self.become_candidate(Ballot::Real, out),
        }
    }

    fn note_timeout(&self, out: &mut Effects<Node>) {
        let waited = self.now_us.saturating_sub(self.waiting_since_us);
        let (term, needed) = (self.hard.term + 1, if self.membership().is_joint() { 0 } else { self.majority() as u64 });
        let (first, again) = match self.config.pre_vote {
            true => (&notes::TIMES_OUT_PRE, &notes::ASKS_AGAIN_PRE),
            false => (&notes::TIMES_OUT, &notes::ASKS_AGAIN),
        };
        out.note(match &self.role {
            Role::PreCandidate { votes } | Role::Candidate { votes } => {
                Note::new(again, [waited, term, votes.granted.for_note(&self.servers), votes.counted as u64, needed])
            }
            Role::Follower { .. } | Role::Leader(_) => Note::new(first, [waited, term]),
        });
    }

    fn set_quorum_timer(&self, out: &mut Effects<Node>) {
        if self.config.check_quorum {
            out.set_timer(Timer::CheckQuorum, self.config.election_timeout_us_max, self.config.election_timeout_us_max);
        }
    }

    pub(super) fn check_quorum(&mut self, out: &mut Effects<Node>) {
        let Role::Leader(leader) = &mut self.role else { return };
        let (rules, membership) = (self.config.rules, &self.configurations.latest.membership);
        if quorum::all_electorates(rules, membership, |voters| {
            rules.keeps_leading(&leader.heard.intersection(voters), voters.len())
        }) {
            leader.heard = [self.id].into_iter().collect();
            return self.set_quorum_timer(out);
        }
        let heard = leader.heard.intersection(&membership.all_voters());
        let args = [self.hard.term, heard.for_note(&self.servers), heard.len() as u64, membership.voter_count_for_note()];
        out.note(Note::new(&notes::STEPS_DOWN_QUORUM, args));
        self.become_follower(self.hard.term, None, out);
    }
}

/// Votes.
impl Server {
    fn log_end(&self) -> LogEnd {
        LogEnd { term: self.log.last_term(), index: self.log.last_index() }
    }

    fn ask_for_votes(&mut self, ballot: Ballot, term: Term, out: &mut Effects<Node>) {
        let LogEnd { term: last_term, index: last_index } = self.log_end();
        let request = match ballot {
            Ballot::Pre | Ballot::Real => Message::RequestVote { pre: ballot == Ballot::Pre, term, last_index, last_term },
            Ballot::Transfer => Message::TransferVote { term, last_index, last_term },
        };
        let after = self.after_writes(0, out);
        for peer in self.membership().all_voters().without(self.id).iter() {
            out.send_after(peer, request.clone(), after);
        }
    }

    /// Answers a candidate, whatever this server's own configuration says: the candidate's may be newer (thesis 4.1).
    pub(super) fn vote_request(&mut self, from: NodeId, ballot: Ballot, term: Term, log: LogEnd, out: &mut Effects<Node>) {
        let pre = ballot == Ballot::Pre;
        let granted = match pre {
            true => self.would_grant(from, term, log, out),
            false => (ballot == Ballot::Transfer || !self.is_loyal(from, term, log, out)) && self.grant(from, term, log, out),
        };
        let answer_term = match (pre, granted) {
            (true, true) => term,
            (true, false) => self.config.rules.term_of_a_refused_pre_vote(self.hard.term, term),
            (false, _) => self.hard.term,
        };
        let after = self.after_writes(0, out);
        out.send_after(from, Message::RequestVoteResponse { pre, term: answer_term, granted }, after);
    }

    /// The leader that keeps it from voting for `candidate`, whose log ends at `log`. A leader always hears from itself.
    fn barring_leader(&self, candidate: NodeId, log: LogEnd) -> Option<NodeId> {
        // An entry of a later term proves that the leader was replaced. It sends no heartbeats to a server that joined since, so
        // it may have no other way to find out.
        if log.term > self.hard.term && !self.membership().is_member(candidate) {
            return None;
        }
        self.config.rules.leader_bars_election(self.leader(), self.silent_us(), self.config.election_timeout_us_min, candidate)
    }

    /// The time since it has heard from its leader.
    fn silent_us(&self) -> u64 {
        if self.is_leader() { 0 } else { self.now_us.saturating_sub(self.waiting_since_us) }
    }

    fn report_loyalty(&self, leader: NodeId, refuses: bool, out: &mut Effects<Node>) {
        if leader != self.id || !refuses {
            let timeout_us = self.config.election_timeout_us_min;
            out.decision(&decisions::PROTECTS_LEADER, [leader.0.into(), self.silent_us(), timeout_us, refuses.into()]);
        }
    }

    fn report_logs(&self, log: LogEnd, refuses: bool, out: &mut Effects<Node>) {
        let own = self.log_end();
        out.decision(&decisions::COMPARES_LOGS, [log.term, log.index, own.term, own.index, refuses.into()]);
    }

    /// Would it vote for `from` in `term`? Answers without changing anything: neither its vote nor its timer.
    fn would_grant(&self, from: NodeId, term: Term, log: LogEnd, out: &mut Effects<Node>) -> bool {
        if term <= self.hard.term {
            out.note(Note::new(&notes::PRE_VOTE_REFUSED_TERM, [from.0 as u64, term, self.hard.term]));
            return false;
        }
        if let Some(leader) = self.barring_leader(from, log) {
            self.report_loyalty(leader, true, out);
            out.note(Note::new(&notes::PRE_VOTE_REFUSED_LEADER, [from.0 as u64, leader.0 as u64, term]));
            return false;
        }
        // The vote of a term that has not begun is still free.
        let own = self.log_end();
        let refuses = self.config.rules.grant_vote(None, from, log, own).is_err();
        self.report_logs(log, refuses, out);
        if refuses {
            let args = [from.0 as u64, log.term, log.index, own.term, own.index];
            out.note(Note::new(&notes::PRE_VOTE_REFUSED_LOG, args));
            return false;
        }
        out.note(Note::new(&notes::GRANTS_PRE_VOTE, [from.0 as u64, term]));
        true
    }

    /// Whether it refuses a candidate for its leader's sake, and does not even adopt the candidate's term.
    fn is_loyal(&self, from: NodeId, term: Term, log: LogEnd, out: &mut Effects<Node>) -> bool {
        let protects = self.config.rules.protects_leader(self.config.check_quorum, self.membership().is_voter(from));
        let note = match self.barring_leader(from, log) {
            Some(leader) if protects && term > self.hard.term => {
                self.report_loyalty(leader, true, out);
                Note::new(&notes::VOTE_REFUSED_LEADER, [from.0 as u64, leader.0 as u64, term])
            }
            _ if self.is_bound_by_lease() && term >= self.hard.term => {
                Note::new(&notes::VOTE_REFUSED_LEASE, [from.0 as u64, term])
            }
            Some(leader) if term > self.hard.term && (self.config.check_quorum || !self.membership().is_voter(from)) => {
                self.report_loyalty(leader, false, out);
                return false;
            }
            _ => return false,
        };
        out.note(note);
        true
    }

    fn grant(&mut self, from: NodeId, term: Term, log: LogEnd, out: &mut Effects<Node>) -> bool {
        let rules = self.config.rules;
        if term < self.hard.term {
            out.note(Note::new(&notes::VOTE_REFUSED_TERM, [from.0 as u64, term, self.hard.term]));
            return false;
        }
        if term > self.hard.term {
            self.adopt_term(from, term, out);
        }
        let own = self.log_end();
        match rules.grant_vote(self.hard.voted_for, from, log, own) {
            Ok(()) => {
                self.report_logs(log, false, out);
                out.note(Note::new(&notes::GRANTS_VOTE, [from.0 as u64, term]));
                self.hard.voted_for = Some(from);
                if !self.is_leader() {
                    self.reset_election_timer(out);
                }
                true
            }
            Err(Refusal::VotedFor(other)) => {
                out.note(Note::new(&notes::VOTE_REFUSED_VOTED, [from.0 as u64, other.0 as u64, term]));
                false
            }
            Err(Refusal::LogBehind) => {
                self.report_logs(log, true, out);
                let args = [from.0 as u64, log.term, log.index, own.term, own.index];
                out.note(Note::new(&notes::VOTE_REFUSED_LOG, args));
                false
            }
        }
    }

    pub(super) fn vote_response(&mut self, from: NodeId, pre: bool, term: Term, granted: bool, out: &mut Effects<Node>) {
        // A granted pre-vote carries the proposed term, which has not started yet.
        if !(pre && granted) && self.yields_to_term(from, term, out) {
            return;
        }
        if pre {
            return match self.role {
                Role::PreCandidate { .. } if granted && term == self.hard.term + 1 => {
                    self.tally(from);
                    self.note_vote(from, out);
                    self.settle_election(out);
                }
                _ if granted => out.note(Note::new(&notes::IGNORES_LATE_VOTE, [from.0 as u64, term])),
                _ => {}
            };
        }
        if !self.config.rules.vote_is_of_this_election(term, self.hard.term) {
            return out.note(Note::new(&notes::IGNORES_STALE_VOTE, [from.0 as u64, term, self.hard.term]));
        }
        match self.role {
            Role::Candidate { .. } if granted => {
                self.report_old_reply(term, out);
                self.tally(from);
                self.note_vote(from, out);
                self.settle_election(out);
            }
            _ if granted => out.note(Note::new(&notes::IGNORES_LATE_VOTE, [from.0 as u64, term])),
            _ => {}
        }
    }

    /// The candidate's vote for itself is on disk.
    pub(super) fn count_own_vote(&mut self, out: &mut Effects<Node>) {
        if let Role::Candidate { .. } = self.role {
            self.tally(self.id);
            self.settle_election(out);
        }
    }

    /// Counts a server's vote, if that server is a voter. The candidate itself need not be one (thesis 4.2.2).
    fn tally(&mut self, voter: NodeId) {
        if let Role::PreCandidate { votes } | Role::Candidate { votes } = &mut self.role
            && self.configurations.latest.membership.is_voter(voter)
        {
            self.config.rules.tally(votes, voter);
        }
    }

    fn has_won(&self, votes: &Votes) -> bool {
        match self.membership().is_joint() {
            true => quorum::is_quorum(self.config.rules, self.membership(), &votes.granted),
            false => votes.counted as usize >= self.majority(),
        }
    }

    fn note_vote(&self, from: NodeId, out: &mut Effects<Node>) {
        let votes = self.votes();
        if self.membership().is_joint() {
            return out.note(Note::new(&notes::COUNTS_JOINT_VOTE, [from.0 as u64, votes.for_note(&self.servers)]));
        }
        let args = [from.0 as u64, votes.for_note(&self.servers), votes.len() as u64, self.majority() as u64];
        out.note(Note::new(&notes::COUNTS_VOTE, args));
    }

    fn report_tally(&self, out: &mut Effects<Node>) {
        let (kind, votes) = match &self.role {
            Role::PreCandidate { votes } => (&decisions::TALLIES_PRE_VOTES, votes),
            Role::Candidate { votes } => (&decisions::TALLIES, votes),
            Role::Follower { .. } | Role::Leader(_) => return,
        };
        if out.wants_decisions() && !self.membership().is_joint() {
            out.decision(kind, [votes.granted.len() as u64, self.voters().len() as u64, self.has_won(votes).into()]);
        }
    }

    /// Goes on to the next role if the votes are a majority.
    fn settle_election(&mut self, out: &mut Effects<Node>) {
        let voters = self.membership().voter_count_for_note();
        self.report_tally(out);
        match &self.role {
            Role::PreCandidate { votes } if self.has_won(votes) => {
                let args = [self.hard.term + 1, votes.granted.for_note(&self.servers), votes.counted as u64, voters];
                out.note(Note::new(&notes::WINS_PRE_VOTE, args));
                self.become_candidate(Ballot::Real, out);
            }
            Role::Candidate { votes } if self.has_won(votes) => {
                let args = [self.hard.term, votes.granted.for_note(&self.servers), votes.counted as u64, voters];
                out.note(Note::new(&notes::BECOMES_LEADER, args));
                self.become_leader(out);
            }
            Role::PreCandidate { .. } | Role::Candidate { .. } | Role::Follower { .. } | Role::Leader(_) => {}
        }
    }
}

/// Terms.
impl Server {
    /// Handles a higher term in a response. Returns true if the response needs no further processing.
    pub(super) fn yields_to_term(&mut self, from: NodeId, term: Term, out: &mut Effects<Node>) -> bool {
        if term <= self.hard.term {
            return false;
        }
        // A removed server may have raised its term in elections that it could not win.
        if !self.membership().is_member(from) {
            out.note(Note::new(&notes::IGNORES_REMOVED, [from.0 as u64, term]));
            return true;
        }
        match self.config.rules.steps_down_for_response(term, self.hard.term, self.is_leader()) {
            true => self.adopt_term(from, term, out),
            false => out.note(Note::new(&notes::IGNORES_HIGHER_TERM, [from.0 as u64, term, self.hard.term])),
        }
        true
    }

    /// Reports that it counts a reply, if that is of an earlier term.
    pub(super) fn report_old_reply(&self, term: Term, out: &mut Effects<Node>) {
        if term < self.hard.term {
            out.decision(&decisions::COUNTS_OLD_REPLY, [term, self.hard.term]);
        }
    }

    /// Becomes a follower in a later term, of which it heard from `from` (paper 5.1).
    pub(super) fn adopt_term(&mut self, from: NodeId, term: Term, out: &mut Effects<Node>) {
        let kind = match self.role {
            Role::Leader(_) | Role::Candidate { .. } => &notes::STEPS_DOWN_TERM,
            Role::Follower { .. } | Role::PreCandidate { .. } => &notes::ADOPTS_TERM,
        };
        out.note(Note::new(kind, [from.0 as u64, self.hard.term, term]));
        self.become_follower(term, None, out);
    }
}
