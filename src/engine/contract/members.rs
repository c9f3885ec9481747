//! The members of a cluster in which not all servers vote.

use netsplit_base::NodeId;

/// One configuration. Each list is sorted. Servers that none of them names are outside the cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Members {
    /// The voters; in a joint configuration, the new ones.
    pub voters: Vec<NodeId>,
    /// The old voters of a joint configuration, whose majority a decision needs too; otherwise empty.
    pub old_voters: Vec<NodeId>,
    /// The servers that receive the log and do not vote.
    pub learners: Vec<NodeId>,
}

impl Members {
    pub fn new(voters: Vec<NodeId>, old_voters: Vec<NodeId>, learners: Vec<NodeId>) -> Members {
        Members { voters, old_voters, learners }
    }

    /// Whether a server is an old or a new voter.
    pub fn is_voter(&self, node: NodeId) -> bool {
        self.voters.contains(&node) || self.old_voters.contains(&node)
    }
}
