//! The settings of a cluster, and the schedule of its leaders.

use super::rules::Rules;
use netsplit_base::NodeId;
use netsplit_pbft::byzantine::core::config::{self as shared, Group};
use netsplit_pbft::byzantine::core::signature::Signature;

/// The settings that a plan can change.
#[derive(Clone, Debug)]
pub(crate) struct Settings {
    pub(crate) shared: shared::Settings,
    /// The number of views in a row that one replica leads.
    pub(crate) views_per_leader: u64,
}

impl Default for Settings {
    fn default() -> Settings {
        Settings { shared: shared::Settings::default(), views_per_leader: 10 }
    }
}

/// Everything that the nodes of a cluster share.
#[derive(Clone, Debug)]
pub struct Config {
    pub group: Group,
    pub rules: Rules,
    pub views_per_leader: u64,
}

impl Config {
    /// The number of leaders before the one of a view. Views count from 1.
    fn turn(&self, view: u64) -> u64 {
        view.saturating_sub(1) / self.rules.views_per_leader(self.views_per_leader)
    }

    pub(crate) fn leader(&self, view: u64) -> NodeId {
        self.group.in_turn(self.turn(view))
    }

    /// The first view of the leader after the one of `view`.
    pub(super) fn next_turn(&self, view: u64) -> u64 {
        (self.turn(view) + 1) * self.rules.views_per_leader(self.views_per_leader) + 1
    }

    /// The size of a quorum by the rules in force.
    pub(crate) fn quorum(&self) -> usize {
        self.rules.quorum(self.group.replicas.into(), self.group.tolerated.into())
    }

    pub(super) fn is_authentic(&self, signature: Signature) -> bool {
        self.rules.is_authentic(signature.verifies())
    }
}
