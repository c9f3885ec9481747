//! The story of each ballot of the single mode, for the table of ballots. No verdict depends on it.

use crate::base::{Chunked, NodeId};
use crate::systems::paxos::core::output::Observation;
use crate::systems::paxos::core::value::{Ballot, Value, Vote};
use crate::systems::replicated::quorum::NodeSet;

/// One proposer's use of a ballot. Its votes are in the [`Round`](super::votes::Round) with the same ballot and value.
#[derive(Clone, Debug)]
pub(crate) struct Attempt {
    pub(crate) ballot: Ballot,
    pub(crate) proposer: NodeId,
    pub(crate) wanted: u64,
    pub(crate) began_us: u64,
    /// The acceptors whose promises are saved, each with the vote that it reported.
    pub(crate) promises: Vec<(NodeId, Option<Vote>)>,
    /// The acceptors whose promises the proposer has counted.
    pub(crate) counted: NodeSet,
    /// The time of the proposal in microseconds, and its value.
    pub(crate) proposal: Option<(u64, Value)>,
    /// The acceptor whose reported vote the proposer adopted.
    pub(crate) forced_by: Option<NodeId>,
    /// The time in microseconds at which the proposer learned a value, if this was its latest attempt then.
    pub(crate) learned_us: Option<u64>,
}

/// All attempts, in the order in which they began.
#[derive(Clone, Debug, Default)]
pub(crate) struct Ballots(pub(crate) Chunked<Attempt, 16>);

impl Ballots {
    pub(super) fn record(&mut self, node: NodeId, observation: Observation, at_us: u64) {
        match observation {
            Observation::Began { ballot, wanted } => self.0.push(Attempt {
                ballot,
                proposer: node,
                wanted,
                began_us: at_us,
                promises: Vec::new(),
                counted: NodeSet::new(),
                proposal: None,
                forced_by: None,
                learned_us: None,
            }),
            Observation::Promised { ballot, vote } => {
                if let Some(attempt) = self.latest(|attempt| attempt.ballot == ballot)
                    && attempt.promises.iter().all(|(acceptor, _)| *acceptor != node)
                {
                    attempt.promises.push((node, vote));
                }
            }
            Observation::Counted { acceptor } => {
                if let Some(attempt) = self.latest(|attempt| attempt.proposer == node) {
                    attempt.counted.insert(acceptor);
                }
            }
            Observation::Proposed { proposal, forced_by, .. } => {
                if let Some(attempt) = self.latest(|attempt| attempt.proposer == node) {
                    (attempt.proposal, attempt.forced_by) = (Some((at_us, proposal.value)), forced_by);
                }
            }
            Observation::Learned(_) => {
                if let Some(attempt) = self.latest(|attempt| attempt.proposer == node) {
                    attempt.learned_us = Some(at_us);
                }
            }
            Observation::Voted { .. } | Observation::Executed(_) => {}
        }
    }

    fn latest(&mut self, fits: impl Fn(&Attempt) -> bool) -> Option<&mut Attempt> {
        let at = (0..self.0.len()).rev().find(|at| fits(&self.0[*at]))?;
        self.0.get_mut(at)
    }
}
