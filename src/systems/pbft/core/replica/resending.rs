//! Repairs the loss of messages: a replica that is stuck says where it is, and its peers send what it lacks.

use super::{Output, Replica, Slot, shared_notes};
use crate::byzantine::core::signature::{Certificate, Kind, Statement};
use crate::core::message::{Message, Status};
use crate::core::notes;
use crate::core::proofs::Certified;
use netsplit_base::NodeId;
use std::sync::Arc;

impl Replica {
    pub(super) fn has_unfinished_work(&self) -> bool {
        // The votes of traitors alone prove no work.
        let is_backed = |votes: &Certificate| votes.signers().count() > usize::from(self.config.group.tolerated);
        let has_begun = |slot: &Slot| slot.proposal.is_some() || slot.decision.is_some() || slot.votes.iter().any(is_backed);
        // A replica that asks for a view alone needs no answer while it has nothing to execute.
        let is_joined = || self.asking_for(self.view).count() > usize::from(self.config.group.tolerated);
        (self.is_changing && (!self.config.group.rests_when_alone() || is_joined()))
            || self.is_behind
            || !self.service.pending.is_empty()
            || self.executed() < self.low_watermark()
            || self.log.range(self.executed() + 1..).any(|(_, slot)| has_begun(slot))
            || self.checkpoint_votes.iter().next().is_some()
    }

    /// Notices a message of a view in which the replica does not work. One that has left its view follows by asking for decisions.
    pub(super) fn ignore_view(&mut self, from: NodeId, view: u64, out: &mut Output<'_>) {
        self.is_behind |= view > self.view || (self.is_changing && self.config.group.follows_after_leaving());
        out.say(&notes::IGNORES_VIEW, [from.0.into(), view]);
    }

    pub(super) fn on_resend_timeout(&mut self, out: &mut Output<'_>) {
        (self.running.resend, self.is_behind) = (false, false);
        let status = Status { view: self.view, is_changing: self.is_changing, executed: self.executed(), stable: self.stable };
        out.say(&notes::ASKS_PEERS, [status.executed]);
        out.broadcast(&Message::Status(status));
        if let Some(report) = self.own_report() {
            out.broadcast(&report);
            self.service.share_oldest(&self.config.group, out);
        } else if !self.is_primary() {
            self.service.pending.iter().for_each(|request| out.send(self.primary(), (*request).into()));
        }
    }

    fn own_report(&self) -> Option<Message> {
        let report = self.reports.iter().find(|report| report.signature.signer() == self.id())?;
        Some(Message::ViewChange(report.clone()))
    }

    pub(super) fn on_status(&mut self, from: NodeId, status: Status, out: &mut Output<'_>) {
        if !self.config.is_stable(&status.stable) {
            return out.say(&shared_notes::REFUSES_PROOF, [from.0.into()]);
        }
        self.adopt_checkpoint(status.stable, out);
        self.is_behind |= status.executed > self.executed() || (status.view > self.view && !status.is_changing);
        let mut missing = Vec::new();
        if self.low_watermark() > status.executed.min(status.stable.statement().number) {
            missing.extend(self.stable_state());
        }
        let unstable = self.snapshots.iter().filter(|state| state.executed > self.low_watermark());
        missing.extend(unstable.map(|state| Message::Checkpoint(self.checkpoint_vote(state))));
        let lacks_view = |view: u64| status.view < view || (status.view == view && status.is_changing);
        missing.extend(self.new_view.clone().filter(|start| lacks_view(start.view())).map(Message::NewView));
        for slot in self.log.range(status.executed + 1..).map(|(_, slot)| slot) {
            match slot.decision.as_ref().filter(|decision| decision.is_committed(&self.config)) {
                Some(decision) => missing.push(Message::Decision(decision.clone())),
                None if status.view == self.view => missing.extend(self.own_messages(slot)),
                None => {}
            }
        }
        missing.into_iter().for_each(|message| out.send(from, message));
    }

    /// The messages that the replica has sent for a number in its current view.
    fn own_messages(&self, slot: &Slot) -> impl Iterator<Item = Message> {
        let messages = slot.proposal.as_ref().map(|proposal| {
            let vote = |kind| self.key.sign(proposal.statement().as_kind(kind));
            let first =
                if self.is_primary() { Message::PrePrepare(proposal.clone()) } else { Message::Prepare(vote(Kind::Prepare)) };
            [Some(first), slot.is_prepared().then(|| Message::Commit(vote(Kind::Commit)))]
        });
        messages.into_iter().flatten().flatten()
    }

    /// A quorum of COMMITs proves a decision in any view, so even a replica that waits for a view change can follow.
    pub(super) fn on_decision(&mut self, from: NodeId, decision: Arc<Certified>, out: &mut Output<'_>) {
        let Statement { number, digest, .. } = decision.proposal.statement();
        let is_known = number <= self.executed() || self.log.get(&number).is_some_and(|slot| slot.decision.is_some());
        if is_known || !self.is_in_window(from, number, out) {
            return;
        }
        if !decision.is_committed(&self.config) {
            return out.say(&shared_notes::REFUSES_PROOF, [from.0.into()]);
        }
        out.say(&notes::LEARNS, [from.0.into(), digest.word(), number, decision.votes.signers().0]);
        self.decide(decision, out);
    }
}
