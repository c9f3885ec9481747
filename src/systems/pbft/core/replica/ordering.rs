//! The normal case: PRE-PREPARE, PREPARE, COMMIT and execution (Castro and Liskov 1999, section 4.2).

use super::{Output, Replica, Slot, shared_notes};
use crate::byzantine::core::node::Timer;
use crate::byzantine::core::output::Observation;
use crate::byzantine::core::request::SignedRequest;
use crate::byzantine::core::signature::{Kind, Signature, Signers, Statement};
use crate::core::message::{Message, Record};
use crate::core::proofs::{Certified, Proposal};
use crate::core::{decisions, notes};
use netsplit_base::{NodeId, NoteKind};
use std::sync::Arc;

impl Replica {
    pub(super) fn on_request(&mut self, from: NodeId, request: SignedRequest, out: &mut Output<'_>) {
        if !self.verify(from, request.signature(), out) {
            return;
        }
        let (was_idle, delay_us) = (self.service.pending.is_empty(), self.config.group.settings.propose_delay_us);
        if !self.service.hold(request) {
            self.service.repeat_reply(from, request.id(), self.view, out);
        } else if self.is_primary() && was_idle && delay_us > 0 {
            out.keep_timer(Timer::Propose, &mut self.running.propose, Some(delay_us));
        } else if self.primary() != self.id() && !self.is_changing && from == request.signature().signer() {
            out.say(&notes::RELAYS, [request.id().word(), self.primary().0.into()]);
            out.send(self.primary(), request.into());
        }
    }

    /// Gives the pending requests the next numbers, if the replica is the primary and has room.
    pub(super) fn propose(&mut self, out: &mut Output<'_>) {
        while self.is_primary() && !self.running.propose {
            let done = self.executed().max(self.low_watermark());
            let open = || self.log.range(done + 1..).filter_map(|(_, slot)| Some(slot.proposal.as_ref()?.statement()));
            let number = open().next_back().map_or(done, |last| last.number) + 1;
            if number > self.high_watermark().min(done + self.config.in_flight) {
                return;
            }
            let is_new = |request: &&SignedRequest| open().all(|known| known.digest.request != Some(request.id()));
            let Some(request) = self.service.pending.iter().find(is_new).copied() else { return };
            let proposal = Arc::new(Proposal::new(self.key, self.view, number, Some(request)));
            out.say(&notes::PROPOSES, [request.id().word(), number, self.view]);
            self.accept(proposal.clone(), out);
            out.broadcast(&Message::PrePrepare(proposal));
        }
    }

    pub(super) fn on_pre_prepare(&mut self, from: NodeId, proposal: Arc<Proposal>, out: &mut Output<'_>) {
        let Statement { view, number, digest, .. } = proposal.statement();
        if let Some(request) = proposal.request.filter(|request| !self.config.is_authentic(request.signature())) {
            return out.say(&shared_notes::REFUSES_INVENTED, [from.0.into(), request.signature().signer().0.into()]);
        }
        if !proposal.is_valid(&self.config) {
            return out.say(&shared_notes::REFUSES_PROOF, [from.0.into()]);
        }
        if let Some(request) = proposal.request.filter(|request| !request.signature().verifies()) {
            out.decision(&decisions::ACCEPTS_FORGERY, [from.0.into(), request.signature().signer().0.into()]);
        }
        if view != self.view || self.is_changing {
            return self.ignore_view(from, view, out);
        }
        if !self.is_in_window(from, number, out) {
            return;
        }
        let accepted = self.log.get(&number).and_then(|slot| Some(slot.proposal.as_ref()?.statement().digest));
        if accepted == Some(digest) {
            return;
        }
        let refuses = !self.config.rules.may_accept(accepted);
        if let Some(accepted) = accepted {
            out.decision(&decisions::FINDS_NUMBER_TAKEN, [digest.word(), number, accepted.word(), refuses.into()]);
        }
        if refuses {
            return out.say(&notes::REFUSES_SECOND, [digest.word(), number, accepted.unwrap_or_default().word()]);
        }
        out.say(&notes::ACCEPTS, [digest.word(), number, self.primary().0.into()]);
        self.accept(proposal, out);
    }

    /// Saves a proposal of the current view. A backup also votes for it.
    fn accept(&mut self, proposal: Arc<Proposal>, out: &mut Output<'_>) {
        let write = out.save(Record::Accepted(proposal.clone()));
        self.take_proposal(proposal, out).unsaved = Some(write);
    }

    pub(super) fn take_proposal(&mut self, proposal: Arc<Proposal>, out: &mut Output<'_>) -> &mut Slot {
        let statement = proposal.statement();
        proposal.request.into_iter().for_each(|request| _ = self.service.hold(request));
        let slot = self.log.entry(statement.number).or_default();
        if proposal.signature.signer() != self.key.owner() {
            let prepare = self.key.sign(statement.as_kind(Kind::Prepare));
            slot.votes.add(prepare);
            out.broadcast(&Message::Prepare(prepare));
        }
        slot.proposal = Some(proposal);
        slot
    }

    pub(super) fn take_prepared(&mut self, prepared: Arc<Certified>, out: &mut Output<'_>) -> &mut Slot {
        let statement = prepared.proposal.statement();
        let (commit, slot) = (self.key.sign(statement.as_kind(Kind::Commit)), self.log.entry(statement.number).or_default());
        slot.prepared = Some(prepared);
        slot.votes.add(commit);
        out.broadcast(&Message::Commit(commit));
        slot
    }

    pub(super) fn is_in_window(&mut self, from: NodeId, number: u64, out: &mut Output<'_>) -> bool {
        let (low, high) = (self.low_watermark(), self.high_watermark());
        self.is_behind |= number > high;
        if number <= low || number > high {
            out.say(&notes::OUTSIDE_WINDOW, [from.0.into(), number, low + 1, high]);
        }
        low < number && number <= high
    }

    pub(super) fn on_vote(&mut self, from: NodeId, kind: Kind, vote: Signature, out: &mut Output<'_>) {
        let Statement { view, number, digest, .. } = vote.statement();
        if vote.statement().kind != kind || !self.verify(from, vote, out) {
            return;
        }
        if view != self.view {
            return self.ignore_view(from, view, out);
        }
        if !self.is_in_window(from, number, out) {
            return;
        }
        let (slot, voter) = (self.log.entry(number).or_default(), vote.signer().0.into());
        if !slot.votes.add(vote) {
            return;
        }
        let accepted = slot.proposal.as_ref().map(|proposal| proposal.statement().digest);
        let counts = accepted.is_none_or(|accepted| self.config.rules.vote_matches(digest, accepted));
        if let Some(accepted) = accepted.filter(|_| out.wants_decisions()) {
            out.decision(&decisions::COMPARES_VOTE, [voter, digest.word(), number, accepted.word(), counts.into()]);
        }
        match accepted {
            Some(accepted) if !counts => {
                out.say(&notes::VOTE_DIFFERS, [voter, digest.word(), number, accepted.word()]);
            }
            _ if kind == Kind::Prepare => out.say(&notes::COUNTS_PREPARE, [voter, digest.word(), number]),
            _ => out.say(&notes::COUNTS_COMMIT, [voter, digest.word(), number]),
        }
        self.advance(number, out);
    }

    /// The replicas whose votes of a kind count for a slot's proposal. The primary's PREPARE never does.
    pub(crate) fn voters(&self, slot: &Slot, kind: Kind) -> Signers {
        let Some(proposed) = slot.proposal.as_ref().map(|proposal| proposal.statement()) else { return Signers::default() };
        let counts = |voted: Statement| {
            (voted.kind, voted.view) == (kind, proposed.view) && self.config.rules.vote_matches(voted.digest, proposed.digest)
        };
        let all = slot.votes.iter().filter(|votes| counts(votes.statement()));
        let voters = all.fold(Signers::default(), |voters, votes| voters.with(votes.signers()));
        if kind == Kind::Prepare { voters.without(Signers::only(self.primary())) } else { voters }
    }

    /// Takes a number to its next phase, if it has the votes.
    pub(super) fn advance(&mut self, number: u64, out: &mut Output<'_>) {
        let Some(slot) = self.log.get(&number).filter(|slot| slot.unsaved.is_none()) else { return };
        let Some(proposal) = slot.proposal.as_deref().copied() else { return };
        let (rules, quorum, statement) = (self.config.rules, self.config.quorum(), proposal.statement());
        let certified = |kind| Arc::new(Certified { proposal, votes: slot.votes.of(statement.as_kind(kind)) });
        if !slot.is_prepared() {
            let voters = self.voters(slot, Kind::Prepare);
            let is_prepared = rules.is_prepared(voters.count(), quorum);
            self.report_tally(&decisions::TALLIES_PREPARES, statement, voters.count() + 1, is_prepared, out);
            if is_prepared {
                out.say(&notes::IS_PREPARED, [statement.digest.word(), number, voters.with(Signers::only(self.primary())).0]);
                out.observe(Observation::Certified(statement));
                let prepared = certified(Kind::Prepare);
                let write = out.save(Record::Prepared(prepared.clone()));
                self.take_prepared(prepared, out).unsaved = Some(write);
            }
        } else if slot.decision.is_none() {
            let commits = self.voters(slot, Kind::Commit).count();
            let is_decided = rules.may_execute(commits, quorum);
            self.report_tally(&decisions::TALLIES_COMMITS, statement, commits, is_decided, out);
            if is_decided {
                self.decide(certified(Kind::Commit), out);
            }
        }
    }

    fn report_tally(&self, kind: &'static NoteKind, proposed: Statement, count: usize, is_quorum: bool, out: &mut Output<'_>) {
        if out.wants_decisions() {
            out.decision(kind, self.config.group.tally(proposed.digest.word(), count, is_quorum));
        }
    }

    pub(super) fn decide(&mut self, decision: Arc<Certified>, out: &mut Output<'_>) {
        let number = decision.proposal.statement().number;
        out.observe(Observation::Decided(decision.votes));
        self.log.entry(number).or_default().decision = Some(decision);
        self.execute(out);
    }

    /// Executes the decided numbers in order, up to the first gap.
    pub(super) fn execute(&mut self, out: &mut Output<'_>) {
        while let Some(proposal) = self.log.get(&(self.executed() + 1)).and_then(|slot| Some(slot.decision.as_ref()?.proposal)) {
            let Statement { number, digest, .. } = proposal.statement();
            let wait = self.wait();
            if self.service.execute(digest, proposal.request, self.view, out) {
                out.say(&notes::EXECUTES, [digest.word(), number]);
                self.failed_views = if self.is_changing { self.failed_views } else { 0 };
            } else {
                out.say(&notes::PASSES, [number]);
            }
            self.restart_view_timer_unless(wait, out);
            out.keep_timer(Timer::Resend, &mut self.running.resend, None);
            if number.is_multiple_of(self.config.checkpoint_period) {
                self.take_checkpoint(out);
            }
        }
    }
}
