//! The record of all proposals and votes, and the checks on it: one value per ballot, safe votes, and agreement.

use super::promises::Promises;
use super::{PropertyId, ViolationSink, notes};
use crate::core::acceptor::Acceptor;
use crate::core::value::{Ballot, Proposal, SlotNumber, Value};
use crate::journal::holes::Holes;
use netsplit_base::{Chunked, Encode, Encoder, EventId, NodeId};
use netsplit_replicated::quorum::NodeSet;

/// A value that was proposed for a slot in a ballot, with its votes.
#[derive(Clone, Debug)]
pub(crate) struct Round {
    pub(crate) ballot: Ballot,
    pub(crate) proposal: Proposal,
    pub(crate) voters: NodeSet,
    proposed_by: EventId,
    /// The time in microseconds and the event of the vote that completed a quorum.
    pub(crate) chosen: Option<(u64, EventId)>,
    /// The highest ballot of this round and the slot's earlier ones. It ends the search for a ballot.
    highest_ballot: Ballot,
    /// The slot's previous round.
    previous: Option<u32>,
    /// The slot's latest earlier round with another value. It lets a search skip all rounds that agree.
    previous_rival: Option<u32>,
}

impl Round {
    pub(crate) fn proposer(&self) -> NodeId {
        self.proposed_by.place().node()
    }
}

/// The entry points into a slot's rounds.
#[derive(Clone, Copy, Debug, Default)]
struct SlotRecord {
    latest: Option<u32>,
    /// The first round that reached a quorum.
    chosen: Option<u32>,
}

/// All rounds of all slots.
#[derive(Clone, Debug)]
pub(crate) struct Votes {
    /// The number of votes that choose a value.
    pub(crate) quorum: usize,
    rounds: Chunked<Round>,
    slots: Chunked<SlotRecord>,
    pub(crate) holes: Holes,
}

/// The order in which the rounds began does not matter.
impl Encode for Votes {
    fn encode(&self, to: &mut Encoder) {
        to.unordered(self.rounds.iter(), |to, round| to.put(&(round.ballot, round.proposal, &round.voters)));
    }
}

/// Queries.
impl Votes {
    pub(super) fn new(quorum: usize) -> Votes {
        Votes { quorum, rounds: Chunked::new(), slots: Chunked::new(), holes: Holes::default() }
    }

    /// The highest slot with a proposal; 0 if there is none.
    pub(crate) fn last_slot(&self) -> SlotNumber {
        self.slots.len() as u64
    }

    /// The first round that chose a value for a slot.
    pub(crate) fn chosen(&self, slot: SlotNumber) -> Option<&Round> {
        Some(self.round(self.slot(slot).chosen?))
    }

    /// A slot's rounds, newest first.
    pub(crate) fn rounds(&self, slot: SlotNumber) -> impl Iterator<Item = &Round> {
        self.indexes(slot).map(|at| self.round(at))
    }

    fn slot(&self, slot: SlotNumber) -> SlotRecord {
        self.slots.get(slot as usize - 1).copied().unwrap_or_default()
    }

    fn round(&self, at: u32) -> &Round {
        &self.rounds[at as usize]
    }

    fn indexes(&self, slot: SlotNumber) -> impl Iterator<Item = u32> {
        std::iter::successors(self.slot(slot).latest, |at| self.round(*at).previous)
    }

    fn find(&self, ballot: Ballot, proposal: Proposal) -> Option<u32> {
        let mut possible = self.indexes(proposal.slot).take_while(|at| self.round(*at).highest_ballot >= ballot);
        possible.find(|at| (self.round(*at).ballot, self.round(*at).proposal) == (ballot, proposal))
    }

    /// The rounds that propose another value for the same slot.
    fn rivals(&self, Proposal { slot, value }: Proposal) -> impl Iterator<Item = &Round> {
        let first_from = move |at: Option<u32>| {
            let round = self.round(at?);
            if round.proposal.value == value { round.previous_rival.map(|at| self.round(at)) } else { Some(round) }
        };
        std::iter::successors(first_from(self.slot(slot).latest), move |round| first_from(round.previous))
    }

    /// Whether a round has a quorum, or would have one if all acceptors voted that still may.
    fn can_be_chosen(&self, round: &Round, promises: &Promises) -> bool {
        let undecided = promises.open_to(round.ballot).filter(|acceptor| !round.voters.contains(*acceptor));
        round.voters.len() + undecided.count() >= self.quorum
    }
}

/// Checks.
impl Votes {
    pub(super) fn propose(&mut self, ballot: Ballot, proposal: Proposal, promises: &Promises, sink: &mut ViolationSink<'_>) {
        let possible = |other: &&Round| other.highest_ballot >= ballot;
        if let Some(other) = self.rivals(proposal).take_while(possible).find(|other| other.ballot == ballot) {
            let node = sink.node.0.into();
            let note = match sink.is_single {
                true => sink.note(&notes::TWO_PROPOSED, [node, ballot, proposal.value.word(), other.proposal.value.word()]),
                false => sink.note(&notes::TWO_PROPOSED_IN_SLOT, [node, ballot, proposal.slot]),
            };
            sink.report(PropertyId::OneValue, note, &[other.proposed_by]);
        }
        let at = self.begin_round(ballot, proposal, sink.event.id);
        if self.round(at).highest_ballot > ballot {
            self.check_safe(self.round(at), promises, sink);
        }
    }

    /// Returns the index of the round. A repeated proposal continues its round.
    fn begin_round(&mut self, ballot: Ballot, proposal: Proposal, proposed_by: EventId) -> u32 {
        if let Some(at) = self.find(ballot, proposal) {
            return at;
        }
        let previous = self.slot(proposal.slot).latest;
        let previous_rival = previous.and_then(|at| match self.round(at) {
            round if round.proposal == proposal => round.previous_rival,
            _ => Some(at),
        });
        let at = self.rounds.len() as u32;
        let highest_ballot = previous.map_or(0, |at| self.round(at).highest_ballot).max(ballot);
        let (voters, chosen) = (NodeSet::new(), None);
        self.rounds.push(Round { ballot, proposal, voters, proposed_by, chosen, highest_ballot, previous, previous_rival });
        while (self.slots.len() as u64) < proposal.slot {
            self.slots.push(SlotRecord::default());
        }
        self.slot_mut(proposal.slot).latest = Some(at);
        at
    }

    fn slot_mut(&mut self, slot: SlotNumber) -> &mut SlotRecord {
        self.slots.get_mut(slot as usize - 1).expect("a round has begun in the slot")
    }

    /// Records a vote that counts from now on, and returns whether it completes a quorum.
    pub(super) fn vote(&mut self, ballot: Ballot, proposal: Proposal, promises: &Promises, sink: &mut ViolationSink<'_>) -> bool {
        let at = self.begin_round(ballot, proposal, sink.event.id);
        let Some(round) = self.rounds.get_mut(at as usize) else { return false };
        if !round.voters.insert(sink.node) {
            return false;
        }
        let (is_first, completes_quorum) = (round.voters.len() == 1, round.voters.len() == self.quorum);
        if completes_quorum {
            round.chosen = Some((sink.event.at_us, sink.event.id));
            self.choose(at, sink);
        }
        if is_first || completes_quorum {
            self.check_safe(self.round(at), promises, sink);
        }
        completes_quorum
    }

    /// A vote is safe if no lower ballot has chosen another value or still can. A lower ballot may also make its proposal later
    /// or, after a broken promise, its quorum.
    fn check_safe(&self, round: &Round, promises: &Promises, sink: &mut ViolationSink<'_>) {
        if sink.violations.has(PropertyId::SafeVotes) {
            return;
        }
        let pairs = self.rivals(round.proposal).filter(|rival| rival.ballot != round.ballot);
        let mut pairs = pairs.map(|rival| if rival.ballot < round.ballot { (rival, round) } else { (round, rival) });
        let Some((lower, higher)) =
            pairs.find(|(lower, higher)| !higher.voters.is_empty() && self.can_be_chosen(lower, promises))
        else {
            return;
        };
        let [value, other] = [higher, lower].map(|round| round.proposal.value.word());
        let note = match sink.is_single {
            true => sink.note(&notes::UNSAFE_VOTE, [higher.ballot, value, lower.ballot, other]),
            false => sink.note(&notes::UNSAFE_VOTE_IN_SLOT, [higher.ballot, round.proposal.slot, lower.ballot]),
        };
        sink.report(PropertyId::SafeVotes, note, &[lower.proposed_by, higher.proposed_by]);
    }

    fn choose(&mut self, at: u32, sink: &mut ViolationSink<'_>) {
        let slot = self.round(at).proposal.slot;
        let first = *self.slot_mut(slot).chosen.get_or_insert(at);
        self.holes = self.holes.after(slot, |slot| Some(self.chosen(slot)?.chosen?.0));
        let (round, first) = (self.round(at), self.round(first));
        if round.proposal != first.proposal {
            let [value, other] = [round, first].map(|round| round.proposal.value.word());
            let note = match sink.is_single {
                true => sink.note(&notes::TWO_CHOSEN, [value, round.ballot, other, first.ballot]),
                false => sink.note(&notes::TWO_CHOSEN_IN_SLOT, [slot, round.ballot, first.ballot]),
            };
            sink.report(PropertyId::Agreement, note, first.chosen.map(|(_, event)| event).as_slice());
        }
    }

    /// Checks that a restarted acceptor still has each of its votes, or a later one in that slot.
    pub(super) fn check_kept(&self, acceptor: &Acceptor, sink: &mut ViolationSink<'_>) {
        let is_gone = |round: &&Round| acceptor.votes.get(round.proposal.slot).is_none_or(|vote| vote.ballot < round.ballot);
        if let Some(round) = self.rounds.iter().filter(|round| round.voters.contains(sink.node)).find(is_gone) {
            let note = sink.note(&notes::VOTE_FORGOTTEN, [sink.node.0.into(), round.ballot]);
            sink.report(PropertyId::PromisesKept, note, &[round.proposed_by]);
        }
    }

    pub(super) fn check_learned(&self, learned: Proposal, sink: &mut ViolationSink<'_>) {
        if self.chosen(learned.slot).is_some_and(|round| round.proposal == learned) {
            return;
        }
        let node = sink.node.0.into();
        let note = match learned.value {
            Value::Word(word) => sink.note(&notes::NOT_CHOSEN, [node, word]),
            Value::Command(_) => sink.note(&notes::NOT_CHOSEN_IN_SLOT, [node, learned.slot]),
        };
        sink.report(PropertyId::Agreement, note, &[]);
    }
}
