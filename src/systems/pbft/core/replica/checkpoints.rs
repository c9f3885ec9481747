//! Checkpoints, which move the watermarks, and state transfer (Castro and Liskov 1999, section 4.3).

use super::{Output, Replica, shared_notes};
use crate::byzantine::core::output::Observation;
use crate::byzantine::core::service::State;
use crate::byzantine::core::signature::{Certificate, Kind, Signature, Statement};
use crate::core::message::{Message, Record};
use crate::core::{decisions, notes};
use netsplit_base::NodeId;
use std::sync::Arc;

impl Replica {
    /// Saves the current state and signs its digest. A signer must be able to give the state to others, even after a restart.
    /// Peers accept that state only once it is stable, so until then they need the decisions.
    pub(super) fn take_checkpoint(&mut self, out: &mut Output<'_>) {
        let state = Arc::new(self.service.state.clone());
        let vote = self.checkpoint_vote(&state);
        out.say(&notes::SIGNS_CHECKPOINT, [state.executed]);
        out.observe(Observation::Reached { number: state.executed, state: vote.statement().digest });
        if self.config.group.saves_decisions() {
            let decisions = self.log.range(..=state.executed).filter_map(|(_, slot)| slot.decision.clone());
            out.save(Record::Checkpoint(state.clone(), decisions.collect()));
        } else {
            out.save(Record::Snapshot(state.clone()));
        }
        out.broadcast(&Message::Checkpoint(vote));
        self.snapshots.push(state);
        self.count_checkpoint(vote, out);
    }

    pub(super) fn checkpoint_vote(&self, state: &State) -> Signature {
        self.key.sign(Statement { kind: Kind::Checkpoint, view: 0, number: state.executed, digest: state.digest() })
    }

    pub(super) fn on_checkpoint(&mut self, from: NodeId, vote: Signature, out: &mut Output<'_>) {
        let Statement { kind, number, .. } = vote.statement();
        if kind == Kind::Checkpoint && self.verify(from, vote, out) && self.is_in_window(from, number, out) {
            self.count_checkpoint(vote, out);
        }
    }

    /// A replica that is only a little behind keeps its log, so that it needs no state transfer.
    pub(super) fn count_checkpoint(&mut self, vote: Signature, out: &mut Output<'_>) {
        self.checkpoint_votes.add(vote);
        let proof = self.checkpoint_votes.of(vote.statement());
        if self.executed() >= vote.statement().number && self.config.is_stable(&proof) {
            self.adopt_checkpoint(proof, out);
        }
    }

    /// Moves the watermarks up to a proven checkpoint, even if the replica does not have its state yet.
    pub(super) fn adopt_checkpoint(&mut self, proof: Certificate, out: &mut Output<'_>) {
        let number = proof.statement().number;
        if number <= self.low_watermark() {
            return;
        }
        self.stable = proof;
        self.log.retain(|slot, _| *slot > number);
        self.snapshots.retain(|state| state.executed >= number);
        self.checkpoint_votes.retain(|vote| vote.number > number);
        out.save(Record::Stable(proof));
        out.say(&notes::IS_STABLE, [number, self.high_watermark()]);
    }

    /// The message with the stable checkpoint's state, if the replica has that state.
    pub(super) fn stable_state(&self) -> Option<Message> {
        let state = self.snapshots.iter().find(|state| state.executed == self.low_watermark())?;
        Some(Message::State(self.stable, state.clone()))
    }

    pub(super) fn on_state(&mut self, from: NodeId, proof: Certificate, state: Arc<State>, out: &mut Output<'_>) {
        if !self.config.is_stable(&proof) {
            return out.say(&shared_notes::REFUSES_PROOF, [from.0.into()]);
        }
        let number = proof.statement().number;
        if number > self.executed() && number >= self.low_watermark() {
            let (received, signed) = (state.digest(), proof.statement().digest);
            if !self.config.rules.accepts_state(received, signed) {
                return out.say(&notes::REFUSES_STATE, [from.0.into(), number]);
            }
            if received != signed {
                out.decision(&decisions::ACCEPTS_FALSE_STATE, [from.0.into(), number]);
            }
            out.say(&notes::INSTALLS_STATE, [from.0.into(), number]);
            out.save(Record::Snapshot(state.clone()));
            let wait = self.wait();
            self.service.install(State::clone(&state), out);
            self.snapshots.push(state);
            self.restart_view_timer_unless(wait, out);
            // The peers may have gone on beyond the checkpoint.
            self.is_behind = true;
        }
        self.adopt_checkpoint(proof, out);
        self.execute(out);
    }
}
