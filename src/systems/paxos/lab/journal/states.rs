//! The changes of each acceptor's and proposer's state in the single mode, for the lane view. No verdict depends on them.

use crate::core::node::{Node, NodeKind};
use crate::core::output::Observation;
use crate::core::proposer::Phase;
use crate::core::value::{Ballot, DECREE, Vote};
use netsplit_base::{Chunked, EventId, NodeId};
use netsplit_sim::trace::{Event, EventKind};

/// The state of a node in its memory.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum State {
    /// An acceptor's promise, and its last vote.
    Promised(Ballot, Option<Vote>),
    /// A proposer without a ballot.
    Idle,
    BackingOff,
    /// A proposer works on the attempt with this index, or has learned a value in it.
    Attempting(usize),
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Change {
    pub(crate) at_us: u64,
    pub(crate) event: EventId,
    /// The sender of the message that caused it.
    pub(crate) sender: Option<NodeId>,
    pub(crate) state: State,
}

/// The changes by node, oldest first.
#[derive(Clone, Debug, Default)]
pub(crate) struct Journal(Vec<Chunked<Change, 16>>);

impl Journal {
    /// A node's changes; `None` before its start.
    pub(crate) fn of(&self, node: NodeId) -> Option<&Chunked<Change, 16>> {
        self.0.get(node.index())
    }

    /// Records a node's step, after which the run has this many attempts.
    pub(crate) fn step(&mut self, node: NodeId, event: &Event, core: &Node, attempts: usize) {
        let has_begun = core.observed.iter().any(|observation| matches!(observation, Observation::Began { .. }));
        let state = match &core.kind {
            NodeKind::Acceptor(acceptor) => State::Promised(acceptor.promised, acceptor.votes.get(DECREE)),
            NodeKind::Proposer(_) if has_begun => State::Attempting(attempts - 1),
            NodeKind::Proposer(proposer) if proposer.phase == Phase::BackingOff => State::BackingOff,
            NodeKind::Proposer(proposer) if proposer.phase == Phase::Idle && proposer.learned.is_none() => State::Idle,
            _ => return,
        };
        self.0.resize(self.0.len().max(node.index() + 1), Chunked::new());
        let changes = &mut self.0[node.index()];
        if changes.last().is_none_or(|last| last.state != state) {
            let sender = (event.kind == EventKind::Delivered).then_some(event.peer);
            changes.push(Change { at_us: event.at_us, event: event.id, sender, state });
        }
    }
}
