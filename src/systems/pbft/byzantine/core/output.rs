//! The results of one step: effects for the world, and observations for the checkers.

use super::node::{Node, Protocol, Timer};
use super::request::SignedRequest;
use super::signature::{Certificate, Digest, Statement};
use netsplit_base::{NodeId, Note, NoteKind, WriteId};
use netsplit_node::Effects;
use netsplit_replicated::kv::KvResult;

/// A fact about a replica's last step. It says what the replica did, never whether that was right.
#[derive(Clone, Debug)]
pub enum Observation {
    /// The replica holds enough votes for a proposal.
    Certified(Statement),
    /// The replica has decided a sequence number, on these COMMITs.
    Decided(Certificate),
    /// The replica has accepted the start of a view.
    Entered(u64),
    /// The replica executed a position. `effect` is the request and its result, unless it was empty or a repetition.
    Executed { number: u64, digest: Digest, effect: Option<(SignedRequest, KvResult)> },
    /// The replica has this state after a position: at a checkpoint, from its disk or from a peer.
    Reached { number: u64, state: Digest },
    /// The replica has made or received a valid block.
    Block { id: Statement, parent: Statement },
    /// The replica has voted for a block.
    Voted(Statement),
}

impl Observation {
    /// Whether the checks may read it twice without any effect.
    pub(super) fn is_repeatable(&self) -> bool {
        matches!(self, Observation::Certified(_) | Observation::Block { .. } | Observation::Voted(_))
    }
}

/// The effects of a step. No message leaves before all earlier writes are on disk.
pub struct Output<'a, P: Protocol> {
    pub(super) me: NodeId,
    pub(super) replicas: u16,
    pub(super) effects: &'a mut Effects<Node<P>>,
    pub(super) observed: &'a mut Vec<Observation>,
    pub(super) last_write: &'a mut Option<WriteId>,
}

impl<P: Protocol> Output<'_, P> {
    pub fn save(&mut self, record: P::Record) -> WriteId {
        *self.last_write.insert(self.effects.persist(Some(record)))
    }

    pub fn send(&mut self, to: NodeId, message: P::Message) {
        self.effects.send_after(to, message, *self.last_write);
    }

    /// Sends a message to all other replicas.
    pub fn broadcast(&mut self, message: &P::Message) {
        let me = self.me;
        (0..self.replicas).map(NodeId).filter(|to| *to != me).for_each(|to| self.send(to, message.clone()));
    }

    pub(crate) fn set_timer(&mut self, timer: Timer, delay_us: u64) {
        self.effects.set_timer(timer, delay_us, delay_us);
    }

    pub(crate) fn cancel_timer(&mut self, timer: Timer) {
        self.effects.cancel_timer(timer);
    }

    /// Starts or stops a timer so that it runs exactly if it is wanted. A running timer keeps its time.
    pub fn keep_timer(&mut self, timer: Timer, is_running: &mut bool, wanted_us: Option<u64>) {
        match (std::mem::replace(is_running, wanted_us.is_some()), wanted_us) {
            (false, Some(delay_us)) => self.set_timer(timer, delay_us),
            (true, None) => self.cancel_timer(timer),
            _ => {}
        }
    }

    pub fn observe(&mut self, observation: Observation) {
        self.observed.push(observation);
    }

    pub fn note(&mut self, note: Note) {
        self.effects.note(note);
    }

    /// Adds a note of this kind.
    pub fn say<const K: usize>(&mut self, kind: &'static NoteKind, args: [u64; K]) {
        self.effects.note(Note::new(kind, args));
    }

    /// Reports the operands of a decision, as [`Effects::decision`] does.
    #[inline]
    pub fn decision<const K: usize>(&mut self, kind: &'static NoteKind, operands: [u64; K]) {
        self.effects.decision(kind, operands);
    }

    #[inline]
    pub fn wants_decisions(&self) -> bool {
        self.effects.wants_decisions()
    }

    /// Runs a part of a step and discards its output, to rebuild a state from the disk.
    pub fn muted(&self, replay: impl FnOnce(&mut Output<'_, P>)) {
        let (effects, observed) = (&mut Effects::default(), &mut Vec::new());
        replay(&mut Output { me: self.me, replicas: self.replicas, effects, observed, last_write: &mut None });
    }
}
