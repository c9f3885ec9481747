//! The acceptor: one promise for all slots, and the last vote in each slot. Both are on disk before a reply mentions them.

use super::config::Config;
use super::message::{Message, Record};
use super::output::{Observation, Output};
use super::value::{Ballot, DECREE, Proposal, SlotNumber, Slots, Vote};
use super::{decisions, notes};
use netsplit_base::{NodeId, WriteId, encode_fields};
use netsplit_node::Slot;
use std::sync::Arc;

/// An acceptor by itself, or the acceptor in a server.
#[derive(Clone, Debug)]
pub(crate) struct Acceptor {
    config: Arc<Config>,
    pub(crate) promised: Ballot,
    pub(crate) votes: Slots,
    /// False after the loss of a record.
    pub(crate) is_voter: bool,
    /// The latest write, until it is on disk. Replies wait for it.
    unsaved: Option<WriteId>,
}

encode_fields!(Acceptor { promised, votes, is_voter, unsaved => unsaved.is_some(); skip config });

/// Whether a disk has all records that were ever saved on it. A torn record was never saved.
pub(super) fn is_complete(disk: &[Slot<Record>]) -> bool {
    matches!(disk.first(), Some(Slot::Intact(Record::Installed))) && !disk.iter().any(|slot| matches!(slot, Slot::Corrupt))
}

impl Acceptor {
    pub(super) fn new(config: Arc<Config>) -> Acceptor {
        Acceptor { config, promised: 0, votes: Slots::default(), is_voter: true, unsaved: None }
    }

    pub(super) fn recover(&mut self, disk: Vec<Slot<Record>>, out: &mut Output<'_>) {
        let has_disk = is_complete(&disk);
        self.is_voter = self.config.rules.is_voter(has_disk);
        if !has_disk {
            out.say(if self.is_voter { &notes::REJOINS } else { &notes::LOST_DISK }, []);
        }
        for record in disk.into_iter().filter_map(Slot::intact) {
            match record {
                Record::Promise(ballot) => self.promised = self.promised.max(ballot),
                Record::Votes(ballot, proposals) => self.vote(ballot, &proposals),
                Record::Installed | Record::Ballot(_) => {}
            }
        }
        if has_disk {
            out.decision(&decisions::LOADS_PROMISE, [self.promised]);
        }
    }

    /// The write that a reply must wait for. A rejection needs to wait for nothing.
    pub(super) fn write_before(&self, reply: &Message) -> Option<WriteId> {
        self.unsaved.filter(|_| !matches!(reply, Message::Reject { .. }))
    }

    pub(super) fn on_persisted(&mut self, write: WriteId) {
        self.unsaved.take_if(|unsaved| *unsaved <= write);
    }

    /// Answers a Prepare or an Accept. `None` for other messages, and if the acceptor must stay silent.
    pub(super) fn reply_to(&mut self, from: NodeId, message: &Message, out: &mut Output<'_>) -> Option<Message> {
        match *message {
            Message::Prepare { ballot, .. } | Message::Accept { ballot, .. } if !self.is_voter => {
                out.say(&notes::STAYS_SILENT, [from.0.into(), ballot]);
                None
            }
            Message::Prepare { ballot, first } => Some(self.on_prepare(from, ballot, first, out)),
            Message::Accept { ballot, ref proposals, .. } => Some(self.on_accept(from, ballot, proposals, out)),
            _ => None,
        }
    }

    /// Phase 1b.
    fn on_prepare(&mut self, from: NodeId, ballot: Ballot, first: SlotNumber, out: &mut Output<'_>) -> Message {
        let proposer = from.0.into();
        let rejects = !self.config.rules.may_promise(ballot, self.promised);
        out.decision(&decisions::CHECKS_PREPARE, [ballot, self.promised, rejects.into()]);
        if rejects {
            out.say(&notes::REJECTS_PREPARE, [proposer, ballot, self.promised]);
            return Message::Reject { ballot, higher: self.promised };
        }
        if ballot > self.promised && self.config.rules.saves_promise() {
            self.unsaved = Some(out.persist(Record::Promise(ballot)));
        } else if ballot > self.promised {
            out.decision(&decisions::SKIPS_SAVING, [ballot, self.promised]);
        }
        self.promised = ballot;
        out.observe(Observation::Promised { ballot, vote: self.votes.get(DECREE) });
        let votes: Arc<[(SlotNumber, Vote)]> = self.votes.starting_at(first).collect();
        match votes.first() {
            None => out.say(&notes::PROMISES, [proposer, ballot]),
            Some((_, vote)) if self.config.is_single() => {
                out.say(&notes::PROMISES_AND_REPORTS, [proposer, ballot, vote.value.word(), vote.ballot]);
            }
            Some(_) => out.say(&notes::PROMISES_AND_REPORTS_SLOTS, [proposer, ballot, votes.len() as u64]),
        }
        Message::Promise { ballot, votes }
    }

    /// Phase 2b. A repeated Accept is answered again, because the first reply may be lost.
    fn on_accept(&mut self, from: NodeId, ballot: Ballot, proposals: &Arc<[Proposal]>, out: &mut Output<'_>) -> Message {
        let rejects = !self.config.rules.may_vote(ballot, self.promised);
        out.decision(&decisions::CHECKS_ACCEPT, [ballot, self.promised, rejects.into()]);
        if rejects {
            out.say(&notes::REJECTS_ACCEPT, [from.0.into(), ballot, self.promised]);
            return Message::Reject { ballot, higher: self.promised };
        }
        if proposals.iter().any(|new| self.votes.get(new.slot) != Some(Vote { ballot, value: new.value })) {
            let promised = self.promised;
            self.vote(ballot, proposals);
            if ballot > promised {
                out.decision(&decisions::VOTES_AHEAD, [ballot, promised, (self.promised > promised).into()]);
            }
            self.unsaved = Some(out.persist(Record::Votes(ballot, proposals.clone())));
        }
        proposals.iter().for_each(|proposal| out.observe(Observation::Voted { ballot, proposal: *proposal }));
        match **proposals {
            [only] if self.config.is_single() => out.say(&notes::VOTES, [ballot, only.value.word()]),
            [only] => out.say(&notes::VOTES_IN_SLOT, [ballot, only.slot]),
            [first, ..] => out.say(&notes::VOTES_IN_SLOTS, [ballot, proposals.len() as u64, first.slot]),
            [] => {}
        }
        Message::Accepted { ballot, proposals: proposals.clone() }
    }

    fn vote(&mut self, ballot: Ballot, proposals: &[Proposal]) {
        self.promised = self.config.rules.promise_after_vote(self.promised, ballot);
        proposals.iter().for_each(|proposal| self.votes.set(proposal.slot, Vote { ballot, value: proposal.value }));
    }
}
