//! The proposer of the single mode. It runs both phases for every request, even if it knows the result. It is also the
//! distinguished learner: it counts the votes and tells the other learners.

use super::acceptor::is_complete;
use super::config::Config;
use super::message::{Message, Record, Request, Response, Timer};
use super::node::Node;
use super::output::{Observation, Output};
use super::value::{Ballot, DECREE, Proposal, Value, Vote};
use super::{decisions, notes};
use netsplit_base::encode::list;
use netsplit_base::{NodeId, NodeMap, OpId, encode_fields};
use netsplit_node::{Input, Outcome, Slot};
use netsplit_replicated::quorum::NodeSet;
use std::sync::Arc;

/// The greatest number of requests that wait for one result.
const WAITING_MAX: usize = 100;

/// A proposer's position in the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    /// No request is waiting.
    Idle,
    /// Phase 1: it collects promises.
    Preparing,
    /// Phase 2: it collects votes.
    Accepting,
    /// Its ballot has failed, and it waits before the next one.
    BackingOff,
}

/// A proposer. The fields of its latest ballot stay until it starts the next one.
#[derive(Clone, Debug)]
pub(crate) struct Proposer {
    id: NodeId,
    config: Arc<Config>,
    /// False after the loss of a record. The proposer then cannot tell which ballots it has used.
    pub(crate) has_disk: bool,
    pub(crate) phase: Phase,
    pub(crate) ballot: Ballot,
    /// The first ballot for the waiting requests.
    first_ballot: Ballot,
    /// Whether the latest ballot began after a backoff.
    has_waited: bool,
    highest_seen: Ballot,
    /// The word of its request.
    pub(crate) wanted: Option<u64>,
    pub(crate) promises: NodeSet,
    /// The reported vote that decides the proposal, with its acceptor.
    pub(crate) reported: Option<(NodeId, Vote)>,
    /// The highest reported vote. It differs from `reported` only under a broken rule, and only a note reads it.
    highest_reported: Option<(NodeId, Vote)>,
    pub(crate) proposal: Option<Value>,
    /// The latest vote that each acceptor has sent, in any ballot.
    votes: NodeMap<Vote>,
    pub(crate) learned: Option<Value>,
    /// The number of failed ballots since the last result.
    failures: u32,
    waiting: Vec<OpId>,
}

encode_fields!(Proposer {
    has_disk, phase => *phase as u8, ballot, first_ballot, has_waited, highest_seen, wanted, promises, reported, proposal, votes,
    learned, failures, waiting => list(waiting.iter().map(|op| op.n));
    skip id, config, highest_reported
});

impl Proposer {
    pub(super) fn new(id: NodeId, config: Arc<Config>) -> Proposer {
        Proposer {
            id,
            config,
            has_disk: true,
            phase: Phase::Idle,
            ballot: 0,
            first_ballot: 0,
            has_waited: false,
            highest_seen: 0,
            wanted: None,
            promises: NodeSet::new(),
            reported: None,
            highest_reported: None,
            proposal: None,
            votes: NodeMap::new(),
            learned: None,
            failures: 0,
            waiting: Vec::new(),
        }
    }

    /// The acceptors whose votes it counts for its proposal.
    pub(crate) fn voters(&self) -> NodeSet {
        self.proposal.map(|value| self.voters_for(Vote { ballot: self.ballot, value })).unwrap_or_default()
    }

    fn voters_for(&self, vote: Vote) -> NodeSet {
        let counts = |other: &Vote| other.value == vote.value && self.config.rules.counts_toward(vote.ballot, other.ballot);
        self.votes.iter().filter(|(_, other)| counts(other)).map(|(acceptor, _)| *acceptor).collect()
    }

    pub(super) fn handle(&mut self, input: Input<Node>, out: &mut Output<'_>) {
        match input {
            Input::Started { disk } => self.recover(&disk, out),
            Input::Request { op, request: Request::Propose(word) } => self.on_request(op, word, out),
            Input::Message { from, message } => match message {
                Message::Promise { ballot, votes } => self.on_promise(from, ballot, votes.first().map(|(_, vote)| *vote), out),
                Message::Accepted { ballot, proposals } => {
                    proposals.iter().for_each(|proposal| self.on_vote(from, Vote { ballot, value: proposal.value }, out));
                }
                Message::Reject { ballot, higher } => self.on_reject(from, ballot, higher, out),
                _ => {}
            },
            Input::Timer(Timer::Ballot) => {
                out.say(&notes::BALLOT_TIMES_OUT, [self.ballot, self.config.settings.ballot_timeout_us]);
                self.give_up_ballot(out);
            }
            Input::Timer(Timer::Backoff) => self.prepare(out),
            _ => {}
        }
    }

    fn recover(&mut self, disk: &[Slot<Record>], out: &mut Output<'_>) {
        let ballot = |slot: &Slot<Record>| if let Slot::Intact(Record::Ballot(ballot)) = slot { Some(*ballot) } else { None };
        self.has_disk = is_complete(disk);
        let saved = disk.iter().filter_map(ballot).max().unwrap_or(0);
        self.highest_seen = self.config.rules.last_used_ballot(saved);
        if self.has_disk && saved > 0 {
            out.decision(&decisions::RECALLS_BALLOT, [self.highest_seen, saved]);
        }
    }

    /// A request joins a ballot under way. Without retries it starts a new one, since nothing else would.
    fn on_request(&mut self, op: OpId, word: u64, out: &mut Output<'_>) {
        if !self.has_disk {
            out.say(&notes::CANNOT_PROPOSE, []);
            return out.reply(op, Outcome::Fail);
        }
        if self.waiting.len() >= WAITING_MAX {
            out.say(&notes::TOO_MANY, [self.waiting.len() as u64]);
            return out.reply(op, Outcome::Fail);
        }
        self.waiting.push(op);
        match self.wanted.filter(|_| self.phase != Phase::Idle && self.config.settings.retries) {
            Some(wanted) => out.say(&notes::JOINS, [word, wanted]),
            None => {
                self.wanted = Some(word);
                self.prepare(out);
            }
        }
    }

    /// Phase 1a.
    fn prepare(&mut self, out: &mut Output<'_>) {
        let Some(wanted) = self.wanted else { return };
        let index = self.id.0 - self.config.servers();
        let ballot = self.config.rules.next_ballot(self.highest_seen, index.into(), self.config.clients.into());
        out.decision(&decisions::PICKS_BALLOT, [ballot, self.highest_seen, u64::from(index) + 1, self.config.clients.into()]);
        if self.phase == Phase::Idle {
            self.first_ballot = ballot;
        }
        self.has_waited = self.phase == Phase::BackingOff;
        (self.ballot, self.highest_seen, self.phase) = (ballot, ballot, Phase::Preparing);
        (self.promises, self.reported, self.proposal) = (NodeSet::new(), None, None);
        self.highest_reported = None;
        out.say(&notes::PREPARES, [ballot, wanted]);
        out.observe(Observation::Began { ballot });
        let write = out.persist(Record::Ballot(ballot));
        for acceptor in self.config.acceptor_ids() {
            out.send_after(acceptor, Message::Prepare { ballot, first: DECREE }, Some(write));
        }
        if self.config.settings.retries {
            out.set_timer(Timer::Ballot, self.config.settings.ballot_timeout_us, self.config.settings.ballot_timeout_us);
        }
    }

    fn on_promise(&mut self, from: NodeId, ballot: Ballot, vote: Option<Vote>, out: &mut Output<'_>) {
        if ballot != self.ballot || self.phase != Phase::Preparing || !self.promises.insert(from) {
            return out.say(&notes::IGNORES_LATE, [from.0.into(), ballot]);
        }
        out.observe(Observation::Counted);
        if let Some(vote) = vote
            && self.reported.is_none_or(|(_, earlier)| self.config.rules.replaces_reported_vote(earlier, vote))
        {
            self.reported = Some((from, vote));
        }
        if let Some(vote) = vote
            && self.highest_reported.is_none_or(|(_, highest)| vote.ballot > highest.ballot)
        {
            self.highest_reported = Some((from, vote));
        }
        let (count, needed) = (self.promises.len(), self.config.prepare_quorum());
        out.decision(&decisions::TALLIES_PROMISES, self.config.promise_tally(ballot, count, count >= needed));
        if count < needed {
            return out.say(&notes::COUNTS_PROMISE, [from.0.into(), ballot, count as u64, needed as u64]);
        }
        self.propose(out);
    }

    /// Phase 2a. It goes to all acceptors, including those that have not promised.
    fn propose(&mut self, out: &mut Output<'_>) {
        let (ballot, Some(wanted)) = (self.ballot, self.wanted) else { return };
        let reported = self.reported.map(|(from, vote)| (vote.value, Some(from)));
        let (value, forced_by) = self.config.rules.value_to_propose((Value::Word(wanted), None), reported);
        if let Some((from, highest)) = self.highest_reported {
            let taken_from = forced_by.and(self.reported).map_or(0, |(_, vote)| vote.ballot);
            out.decision(
                &decisions::WEIGHS_VOTE,
                [value.word(), taken_from, highest.value.word(), highest.ballot, from.0.into()],
            );
        }
        match self.reported.map(|(from, vote)| (u64::from(from.0), vote.ballot, vote.value.word())) {
            None => out.say(&notes::PROPOSES_OWN, [ballot, wanted, self.config.arg(&self.promises)]),
            Some((from, voted_in, word)) if word == wanted => out.say(&notes::ADOPTS_SAME, [ballot, word, from, voted_in]),
            Some((from, _, word)) if forced_by.is_none() => out.say(&notes::IGNORES_VOTE, [ballot, wanted, word, from]),
            Some((from, voted_in, word)) => out.say(&notes::ADOPTS, [ballot, word, wanted, from, voted_in]),
        }
        if let Some((from, highest)) = self.highest_reported
            && forced_by.is_some()
            && highest.value != value
        {
            out.say(&notes::PASSES_OVER, [value.word(), highest.value.word(), from.0.into(), highest.ballot]);
        }
        (self.phase, self.proposal) = (Phase::Accepting, Some(value));
        let proposal = Proposal { slot: DECREE, value };
        out.observe(Observation::Proposed { ballot, proposal, forced_by });
        let accept = Message::Accept { ballot, proposals: Arc::new([proposal]), chosen_up_to: 0 };
        self.config.acceptor_ids().for_each(|acceptor| out.send(acceptor, accept.clone()));
    }

    /// A vote counts even if its ballot was given up: a quorum may have voted all the same.
    fn on_vote(&mut self, from: NodeId, vote: Vote, out: &mut Output<'_>) {
        let is_known = self.votes.get(&from).is_some_and(|known| known.ballot >= vote.ballot);
        if self.phase == Phase::Idle || vote.ballot < self.first_ballot || is_known {
            return out.say(&notes::IGNORES_LATE, [from.0.into(), vote.ballot]);
        }
        self.votes.insert(from, vote);
        let (voters, needed) = (self.voters_for(vote), self.config.accept_quorum());
        if out.wants_decisions() {
            let count = self.votes.iter().filter(|(_, other)| **other == vote).count();
            out.decision(&decisions::TALLIES_VOTES, self.config.vote_tally(vote.ballot, count, voters.len() >= needed));
        }
        if voters.len() < needed {
            return out.say(&notes::COUNTS_VOTE, [from.0.into(), vote.ballot, voters.len() as u64, needed as u64]);
        }
        out.say(&notes::LEARNS, [vote.value.word(), vote.ballot, self.config.arg(&voters)]);
        out.learn(DECREE, vote);
        self.learned = Some(vote.value);
        for learner in self.config.learner_ids() {
            out.send(learner, Message::Chosen { first: DECREE, votes: Arc::new([vote]) });
        }
        self.finish(&Outcome::Ok(Response::Chosen(vote.value.word())), out);
    }

    fn on_reject(&mut self, from: NodeId, ballot: Ballot, higher: Ballot, out: &mut Output<'_>) {
        self.highest_seen = self.highest_seen.max(higher);
        if ballot != self.ballot || !matches!(self.phase, Phase::Preparing | Phase::Accepting) {
            return out.say(&notes::IGNORES_LATE, [from.0.into(), ballot]);
        }
        out.say(&notes::IS_PREEMPTED, [ballot, from.0.into(), higher]);
        // A ballot that follows a backoff is based on old news. If a busy rival has moved on meanwhile, another backoff would end
        // the same way, and the proposer would starve.
        if self.has_waited && self.promises.is_empty() {
            out.decision(&decisions::RETRIES_AT_ONCE, [ballot]);
            self.failures = self.failures.saturating_add(1);
            return self.prepare(out);
        }
        self.give_up_ballot(out);
    }

    fn give_up_ballot(&mut self, out: &mut Output<'_>) {
        if !self.config.settings.retries {
            return self.finish(&Outcome::Unknown, out);
        }
        out.cancel_timer(Timer::Ballot);
        let first_us = self.config.settings.backoff_us;
        let longest_us = self.config.rules.longest_backoff_us(first_us, self.failures);
        out.decision(&decisions::BACKS_OFF, [longest_us, first_us, self.failures.into()]);
        out.set_timer(Timer::Backoff, 0, longest_us);
        self.failures = self.failures.saturating_add(1);
        self.phase = Phase::BackingOff;
    }

    fn finish(&mut self, outcome: &Outcome<Response>, out: &mut Output<'_>) {
        (self.phase, self.failures) = (Phase::Idle, 0);
        out.cancel_timer(Timer::Ballot);
        out.cancel_timer(Timer::Backoff);
        self.waiting.drain(..).for_each(|op| out.reply(op, outcome.clone()));
    }
}
