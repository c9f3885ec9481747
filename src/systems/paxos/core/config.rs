//! The settings of a cluster, and which node has which role.

use super::rules::Rules;
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_raft::core as raft;
use netsplit_replicated::quorum::NodeSet;
use std::sync::Arc;

/// The variant of the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mode {
    /// One value. The plan's servers are acceptors and learners, and its clients are the proposers.
    Single,
    /// A log of commands. Every server has all three roles.
    Multi,
}

/// The settings that a plan can change. Durations are microseconds of a node's own clock.
#[derive(Clone, Debug)]
pub struct Settings {
    pub(crate) mode: Mode,
    /// The promises that phase 1 needs; 0 for a majority.
    pub(crate) prepare_quorum: u16,
    /// The votes that choose a value; 0 for a majority.
    pub(crate) accept_quorum: u16,
    /// The number of servers that only learn. They come after the acceptors.
    pub(crate) learners: u16,
    /// Whether a proposer starts a new ballot by itself when one fails. If not, it has no timers.
    pub(crate) retries: bool,
    /// The time that a proposer gives a ballot for both phases.
    pub(crate) ballot_timeout_us: u64,
    /// The longest wait after the first failed ballot.
    pub(crate) backoff_us: u64,
    /// The shortest silence of the leader after which a server starts a ballot. A leader resends after the same time.
    pub(crate) election_timeout_us_min: u64,
    pub(crate) election_timeout_us_max: u64,
    pub(crate) heartbeat_us: u64,
    /// The time after which a client tries the next server.
    pub(crate) client_retry_us: u64,
    /// A client's wait after a server that knows no leader.
    pub(crate) client_backoff_us: u64,
    /// The time after which a client gives up.
    pub(crate) client_deadline_us: u64,
}

/// The timers of the multi mode are Raft's, so that the two can be compared.
impl Default for Settings {
    fn default() -> Settings {
        let raft = raft::Config::default();
        Settings {
            mode: Mode::Single,
            prepare_quorum: 0,
            accept_quorum: 0,
            learners: 0,
            retries: true,
            ballot_timeout_us: SECOND / 2,
            backoff_us: 100 * MS,
            election_timeout_us_min: raft.election_timeout_us_min,
            election_timeout_us_max: raft.election_timeout_us_max,
            heartbeat_us: raft.heartbeat_us,
            client_retry_us: raft.client_retry_us,
            client_backoff_us: raft.client_backoff_us,
            client_deadline_us: raft.client_deadline_us,
        }
    }
}

/// Everything that the nodes of a cluster share.
#[derive(Debug)]
pub struct Config {
    pub settings: Settings,
    pub rules: Rules,
    /// The number of acceptors, which are the first nodes.
    pub acceptors: u16,
    /// The number of the plan's clients.
    pub clients: u16,
    /// The settings of Raft's client.
    pub client: Arc<raft::Config>,
}

impl Config {
    pub(crate) fn is_single(&self) -> bool {
        self.settings.mode == Mode::Single
    }

    /// The number of acceptors and learners.
    pub(crate) fn servers(&self) -> u16 {
        self.acceptors + self.settings.learners
    }

    pub(crate) fn acceptor_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.acceptors).map(NodeId)
    }

    pub(crate) fn learner_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.acceptors..self.servers()).map(NodeId)
    }

    /// The number of promises that the nodes wait for, by the rules in force.
    pub(crate) fn prepare_quorum(&self) -> usize {
        let wanted = self.size_or_majority(self.settings.prepare_quorum);
        self.rules.prepare_quorum(wanted, self.accept_quorum(), self.acceptors.into())
    }

    /// The number of votes that the nodes wait for, by the rules in force.
    pub(crate) fn accept_quorum(&self) -> usize {
        self.size_or_majority(self.settings.accept_quorum)
    }

    fn size_or_majority(&self, size: u16) -> usize {
        if size == 0 { self.rules.majority(self.acceptors.into()) } else { size.into() }
    }

    /// The operands with which a node reports that it has counted promises in a ballot.
    pub(super) fn promise_tally(&self, ballot: u64, count: usize, is_enough: bool) -> [u64; 5] {
        [ballot, count as u64, self.acceptors.into(), self.settings.prepare_quorum.into(), is_enough.into()]
    }

    /// The same for the votes in a ballot or a slot.
    pub(super) fn vote_tally(&self, place: u64, count: usize, is_enough: bool) -> [u64; 5] {
        [place, count as u64, self.acceptors.into(), self.settings.accept_quorum.into(), is_enough.into()]
    }

    /// Some acceptors as a note's argument.
    pub(crate) fn arg(&self, nodes: &NodeSet) -> u64 {
        if self.servers() <= 64 { nodes.for_note(nodes) } else { nodes.for_note(&NodeSet::first(self.servers())) }
    }
}
