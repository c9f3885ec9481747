//! The results of one step: effects for the world, and observations for the checkers.

use super::node::Node;
use super::value::{Ballot, Proposal, SlotNumber, Vote};
use netsplit_base::{NodeId, Note, NoteKind};
use netsplit_node::Effects;
use std::ops::{Deref, DerefMut};

/// A fact about a node's last step. It says what the node did, never whether that was right.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Observation {
    /// The node started a ballot.
    Began { ballot: Ballot },
    /// An acceptor promised a ballot. `vote` is its last vote in slot 1.
    Promised { ballot: Ballot, vote: Option<Vote> },
    /// A proposer counted the promise that it received.
    Counted,
    /// The node asked for votes. `forced_by` is the acceptor whose reported vote it adopted.
    Proposed { ballot: Ballot, proposal: Proposal, forced_by: Option<NodeId> },
    /// An acceptor voted.
    Voted { ballot: Ballot, proposal: Proposal },
    /// The node takes a value for chosen.
    Learned(Proposal),
    /// A server executed a slot's value.
    Executed(Proposal),
}

/// The effects of a step, extended by its observations.
pub(super) struct Output<'a> {
    pub(super) effects: &'a mut Effects<Node>,
    pub(super) observed: &'a mut Vec<Observation>,
}

impl Output<'_> {
    pub(super) fn observe(&mut self, observation: Observation) {
        self.observed.push(observation);
    }

    pub(super) fn learn(&mut self, slot: SlotNumber, vote: Vote) {
        self.observe(Observation::Learned(Proposal { slot, value: vote.value }));
    }

    /// Adds a note of this kind.
    pub(super) fn say<const K: usize>(&mut self, kind: &'static NoteKind, args: [u64; K]) {
        self.effects.note(Note::new(kind, args));
    }
}

impl Deref for Output<'_> {
    type Target = Effects<Node>;

    fn deref(&self) -> &Effects<Node> {
        self.effects
    }
}

impl DerefMut for Output<'_> {
    fn deref_mut(&mut self) -> &mut Effects<Node> {
        self.effects
    }
}
