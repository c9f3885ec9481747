//! A cluster's configuration and its changes (thesis 4), as pure functions.
//!
//! A configuration names the voters that its change aims at. So a change goes on under whichever leader has its latest entry.

use super::admin::Objection;
use super::entry::Command;
use netsplit_base::{NodeId, encode_fields};
use netsplit_replicated::quorum::NodeSet;

/// The largest number of servers in a cluster whose members change. A log entry holds each set of servers in one word.
pub const MAX_CHANGING_SERVERS: u16 = u32::BITS as u16;

/// A configuration: which servers vote, and which only receive the log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Membership {
    pub(super) voters: NodeSet,
    pub(super) outgoing: NodeSet,
    pub(super) learners: NodeSet,
    pub(super) target: NodeSet,
}

// Only the first configuration of a cluster can be wide, and the plan determines that one.
encode_fields!(Membership { voters, outgoing, learners, target });

/// A change of members that an operator asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Change {
    /// Makes the server a voter. It first catches up as a learner (thesis 4.2.1).
    Add(NodeId),
    /// Makes the server a learner, and leaves it one.
    AddLearner(NodeId),
    /// Removes a voter or a learner. Removing a learner that is catching up cancels the change that added it.
    Remove(NodeId),
    /// Adds one voter and removes another.
    Replace {
        /// The voter that leaves.
        old: NodeId,
        /// The server that joins.
        new: NodeId,
    },
    /// Makes exactly these servers the voters. Bit `i` stands for node `i`.
    SetVoters(u32),
}

encode_fields!(enum Change {
    0 => Add(node), 1 => AddLearner(node), 2 => Remove(node), 3 => Replace { old, new }, 4 => SetVoters(voters),
});

impl Change {
    /// The servers that the change names.
    pub(super) fn servers(self) -> Vec<NodeId> {
        match self {
            Change::Add(node) | Change::AddLearner(node) | Change::Remove(node) => vec![node],
            Change::Replace { old, new } => vec![old, new],
            Change::SetVoters(voters) => NodeSet::from_word(voters).iter().collect(),
        }
    }
}

/// Accessors.
impl Membership {
    /// A configuration of voters only.
    pub(crate) fn of(voters: NodeSet) -> Membership {
        Membership { target: voters.clone(), voters, ..Membership::default() }
    }

    /// The voters. In a joint configuration, the new ones.
    pub fn voters(&self) -> &NodeSet {
        &self.voters
    }

    /// The old voters of a joint configuration; otherwise empty.
    pub fn outgoing(&self) -> &NodeSet {
        &self.outgoing
    }

    /// The servers that receive the log and do not vote.
    pub fn learners(&self) -> &NodeSet {
        &self.learners
    }

    /// The voters at the end of the open change; without one, the present voters.
    pub fn target(&self) -> &NodeSet {
        &self.target
    }

    /// Whether decisions need a majority of both the old and the new voters (thesis 4.3).
    pub fn is_joint(&self) -> bool {
        !self.outgoing.is_empty()
    }

    /// Whether a change needs further entries.
    pub fn is_changing(&self) -> bool {
        self.is_joint() || self.target != self.voters
    }

    /// Whether a server is an old or a new voter.
    pub fn is_voter(&self, node: NodeId) -> bool {
        self.voters.contains(node) || self.outgoing.contains(node)
    }

    /// Whether a server is a voter or a learner.
    pub fn is_member(&self, node: NodeId) -> bool {
        self.is_voter(node) || self.learners.contains(node)
    }

    /// The old and the new voters.
    pub(crate) fn all_voters(&self) -> NodeSet {
        self.voters.union(&self.outgoing)
    }

    /// The number of voters as notes give it: 0 in a joint configuration, where no single count decides.
    pub(super) fn voter_count_for_note(&self) -> u64 {
        if self.is_joint() { 0 } else { self.voters.len() as u64 }
    }

    /// All voters and learners.
    pub(crate) fn members(&self) -> NodeSet {
        self.all_voters().union(&self.learners)
    }

    /// The learners that become voters once they have caught up.
    pub(crate) fn joining(&self) -> NodeSet {
        self.target.difference(&self.voters)
    }

    /// The configuration in a log entry, if the entry has one.
    #[inline]
    pub(crate) fn in_command(command: &Command) -> Option<Membership> {
        let Command::Configuration { voters, outgoing, learners, target } = *command else { return None };
        let [voters, outgoing, learners, target] = [voters, outgoing, learners, target].map(NodeSet::from_word);
        Some(Membership { voters, outgoing, learners, target })
    }

    /// The command of this configuration's log entry.
    pub(super) fn command(&self) -> Command {
        let [voters, outgoing, learners, target] =
            [&self.voters, &self.outgoing, &self.learners, &self.target].map(NodeSet::first_word);
        Command::Configuration { voters, outgoing, learners, target }
    }
}

/// Changes.
impl Membership {
    /// The configuration that records a change. It has the same voters; [`Membership::next`] gives the steps from there.
    pub(super) fn begin(&self, change: Change) -> Result<Membership, Objection> {
        let with = |set: &NodeSet, node: NodeId| set.iter().chain([node]).collect::<NodeSet>();
        let (learners, voters) = (&self.learners, &self.voters);
        let (learners, target) = match change {
            Change::Remove(node) if self.joining().contains(node) => (learners.without(node), voters.clone()),
            _ if self.is_changing() => return Err(Objection::ChangeOpen),
            Change::Add(node) => (learners.clone(), with(voters, node)),
            Change::AddLearner(node) if voters.contains(node) => return Err(Objection::AlreadyVoter),
            Change::AddLearner(node) => (with(learners, node), voters.clone()),
            Change::Remove(node) => (learners.without(node), voters.without(node)),
            Change::Replace { old, .. } if !voters.contains(old) => return Err(Objection::NotVoter),
            Change::Replace { new, .. } if voters.contains(new) => return Err(Objection::AlreadyVoter),
            Change::Replace { old, new } => (learners.clone(), with(&voters.without(old), new)),
            Change::SetVoters(target) => (learners.clone(), NodeSet::from_word(target)),
        };
        if target.is_empty() {
            return Err(Objection::LastVoter);
        }
        let begun = Membership { learners: learners.union(&target.difference(voters)), target, ..self.clone() };
        if begun == *self { Err(Objection::NoChange) } else { Ok(begun) }
    }

    /// The configuration that ends a change at the present voters. The joining servers stay learners, so that another attempt
    /// finds them further along.
    pub(super) fn aborted(&self) -> Membership {
        Membership { target: self.voters.clone(), ..self.clone() }
    }

    /// The next configuration on the way to the target; `None` at the target. With `joint`, the way leads through one joint
    /// configuration (thesis 4.3). Otherwise each step adds or removes one voter (thesis 4.1): additions come first, so that the
    /// cluster never tolerates fewer failures than at either end, and the leader leaves last.
    pub(super) fn next(&self, joint: bool, leader: NodeId) -> Option<Membership> {
        if self.is_joint() {
            return Some(Membership { outgoing: NodeSet::new(), ..self.clone() });
        }
        let leaving = self.voters.difference(&self.target);
        let (voters, outgoing) = if !self.is_changing() {
            return None;
        } else if joint {
            (self.target.clone(), self.voters.clone())
        } else if let Some(node) = self.joining().iter().next() {
            (self.voters.iter().chain([node]).collect(), NodeSet::new())
        } else {
            (self.voters.without(leaving.iter().find(|node| *node != leader).unwrap_or(leader)), NodeSet::new())
        };
        Some(Membership { learners: self.learners.difference(&voters), voters, outgoing, target: self.target.clone() })
    }
}
