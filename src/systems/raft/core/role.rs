//! The roles of a server (paper 5.1), each with the data that only it has.

use super::entry::Index;
use super::progress::Progress;
use crate::base::{Encode, Encoder, NodeId, encode_fields};
use crate::systems::replicated::quorum::NodeSet;

/// A server's current role.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Role {
    /// Answers others, and waits.
    Follower {
        /// The leader it has heard from in this term, until its election timer runs out.
        leader: Option<NodeId>,
    },
    /// Asks whether it could win an election in the next term (thesis 9.6).
    PreCandidate {
        /// The pre-votes granted, including its own.
        votes: Votes,
    },
    /// Asks for votes in its term.
    Candidate {
        /// The votes granted; its own counts once it is on disk.
        votes: Votes,
    },
    /// Replicates its log.
    Leader(Leader),
}

impl Encode for Role {
    fn encode(&self, to: &mut Encoder) {
        // This bit of the tag says that a set of more than one word follows.
        const WIDE: u8 = 16;
        let tag = |tag: u8, set: &NodeSet| if set.is_wide() { tag | WIDE } else { tag };
        match self {
            Role::Follower { leader } => to.put(&(0u8, leader)),
            Role::PreCandidate { votes } => to.put(&(tag(1, &votes.granted), votes)),
            Role::Candidate { votes } => to.put(&(tag(2, &votes.granted), votes)),
            Role::Leader(leader) => to.put(&(tag(3, &leader.heard), leader)),
        }
    }
}

impl Role {
    /// The role's name.
    pub fn name(&self) -> &'static str {
        match self {
            Role::Follower { .. } => "follower",
            Role::PreCandidate { .. } => "pre-candidate",
            Role::Candidate { .. } => "candidate",
            Role::Leader(_) => "leader",
        }
    }
}

/// The votes of one election.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Votes {
    /// The servers that granted their vote.
    pub granted: NodeSet,
    /// The candidate's tally: the size of the set, unless a mutant counts differently.
    pub counted: u32,
}

encode_fields!(Votes { granted, counted });

/// What only a leader has (paper figure 2, "volatile state on leaders").
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leader {
    /// One for each node up to the greatest voter, by id. The leader's own is not used.
    pub(super) progress: Vec<Progress>,
    /// At least this many more followers must pass the commit index before it can advance. It spares a large cluster a count of
    /// all copies at every acknowledgment, and is no part of the protocol's state.
    pub(super) acks_missing: usize,
    /// Whom it has heard from since it last checked its quorum, itself included.
    pub(super) heard: NodeSet,
    /// For each client with requests in the log, the greatest number there; sorted by client.
    pub(super) proposed: Vec<(NodeId, u32)>,
}

// `proposed` can be derived from the unapplied log entries and the sessions.
encode_fields!(Leader { progress, heard; skip acks_missing, proposed });

impl Leader {
    pub(super) fn new(id: NodeId, voters: &NodeSet, last_index: Index) -> Leader {
        let nodes = voters.iter().last().map_or(0, |last| last.index() + 1);
        Leader {
            progress: vec![Progress::new(last_index); nodes],
            acks_missing: 0,
            heard: NodeSet::from_iter([id]),
            proposed: Vec::new(),
        }
    }

    /// The greatest request number of `client` that is in the log, if any does.
    pub(super) fn proposed(&self, client: NodeId) -> Option<u32> {
        self.proposed.binary_search_by_key(&client, |(node, _)| *node).ok().map(|at| self.proposed[at].1)
    }

    /// A request of `client` is in the log.
    pub(super) fn note_proposed(&mut self, client: NodeId, seq: u32) {
        match self.proposed.binary_search_by_key(&client, |(node, _)| *node) {
            Ok(at) => self.proposed[at].1 = self.proposed[at].1.max(seq),
            Err(at) => self.proposed.insert(at, (client, seq)),
        }
    }
}
