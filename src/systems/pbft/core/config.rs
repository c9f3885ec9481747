//! The settings of a cluster.

use super::rules::Rules;
use crate::byzantine::core::config::{self as shared, Group};
use netsplit_base::NodeId;

/// The settings that a plan can change.
#[derive(Clone, Debug)]
pub(crate) struct Settings {
    pub(crate) shared: shared::Settings,
    /// The number of sequence numbers between two checkpoints.
    pub(crate) checkpoint_period: u64,
    /// The greatest number of requests that the primary has proposed and not yet executed.
    pub(crate) in_flight: u64,
}

impl Default for Settings {
    fn default() -> Settings {
        Settings { shared: shared::Settings::default(), checkpoint_period: 8, in_flight: 4 }
    }
}

/// Everything that the nodes of a cluster share.
#[derive(Clone, Debug)]
pub struct Config {
    pub group: Group,
    pub rules: Rules,
    pub checkpoint_period: u64,
    pub in_flight: u64,
    /// Whether a traitor can follow up a false proposal. False for a link from before version 3.
    pub follows_up: bool,
}

impl Config {
    pub(crate) fn primary(&self, view: u64) -> NodeId {
        self.group.in_turn(view)
    }

    /// The size of a quorum by the rules in force.
    pub(crate) fn quorum(&self) -> usize {
        self.rules.quorum(self.group.replicas.into(), self.group.tolerated.into())
    }

    /// The high watermark that belongs to a stable checkpoint.
    pub(crate) fn high_watermark(&self, stable: u64) -> u64 {
        self.rules.high_watermark(stable, self.checkpoint_period)
    }
}
