//! The nodes and settings of a deployment.

use super::rules::Rules;
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;

/// The first server. All other servers are participants.
pub(crate) const COORDINATOR: NodeId = NodeId(0);

#[derive(Clone, Copy, Debug)]
pub struct Config {
    pub(crate) participants: u16,
    /// The coordinator's wait for votes, and for acknowledgments before it resends Commit.
    pub(crate) vote_timeout_us: u64,
    /// A participant's wait for the decision before each inquiry.
    pub(crate) doubt_timeout_us: u64,
    /// A client's wait for the outcome.
    pub(crate) client_timeout_us: u64,
    /// Whether an inquiry goes to the other participants as well as to the coordinator.
    pub(crate) asks_peers: bool,
    pub(crate) rules: Rules,
}

impl Default for Config {
    fn default() -> Config {
        Config {
            participants: 3,
            vote_timeout_us: SECOND,
            doubt_timeout_us: SECOND,
            client_timeout_us: 3 * SECOND,
            asks_peers: true,
            rules: Rules::RIGHT,
        }
    }
}

impl Config {
    pub(crate) fn participants(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.participants).map(NodeId)
    }

    /// The coordinator and the participants.
    pub(crate) fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..=self.participants).map(NodeId)
    }
}
