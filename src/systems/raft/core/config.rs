//! The settings of a cluster: the same for all its servers and clients.

use super::rules::Rules;
use netsplit_replicated::quorum::NodeSet;
use serde::{Deserialize, Serialize};
use std::fmt;

/// Settings of servers and clients. Durations are microseconds of the node's own monotonic clock.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    /// Minimum election timeout. Recommended: 150,000 (paper 9.3), several heartbeats and far more than a round trip. Smaller
    /// values cause elections while the leader is healthy.
    pub election_timeout_us_min: u64,
    /// Maximum election timeout; each timeout is drawn between the two (paper 5.2). Recommended: 300,000, twice the minimum. A
    /// narrow range causes repeated split votes.
    pub election_timeout_us_max: u64,
    /// Time between a leader's heartbeats. Recommended: 50,000, at most a third of the minimum election timeout, so that one
    /// lost message starts no election.
    pub heartbeat_us: u64,
    /// Ask before an election whether it could be won, without raising the term (thesis 9.6). Recommended: on. Off: a server
    /// that was cut off comes back with a high term and deposes a healthy leader.
    pub pre_vote: bool,
    /// A leader that has not heard from a majority for [`Config::election_timeout_us_max`] steps down, and a server that has
    /// heard from a leader within [`Config::election_timeout_us_min`] ignores other candidates (thesis 6.2, 4.2.3).
    /// Recommended: on. When off, a leader that cannot receive commits nothing and is never replaced.
    pub check_quorum: bool,
    /// Most entries in one AppendEntries. Recommended: 64. One: catching up takes a message for each entry. Thousands: one
    /// message holds up the heartbeats behind it.
    pub max_entries_per_append: u32,
    /// Most entries sent to a follower beyond what it has acknowledged. Recommended: 256, at least
    /// [`Config::max_entries_per_append`]. Smaller than what arrives in a round trip: throughput falls. Without a bound: a
    /// slow follower's link fills with entries that are sent again.
    pub max_inflight: u32,
    /// How long a client waits for a response before it tries the next server. Recommended: 300,000, longer than an operation
    /// and about as long as an election. Smaller values put duplicate requests in the log.
    pub client_retry_us: u64,
    /// How long a client waits when a server knows no leader. Recommended: 50,000. Much smaller values flood the servers with
    /// retries during an election.
    pub client_backoff_us: u64,
    /// Time from the first attempt until a client gives up and reports *unknown*. Recommended: 3,000,000. If it is shorter than
    /// an election, clients give up on operations that a retry would have completed.
    pub client_deadline_us: u64,
    /// Maximum number of operations queued behind the outstanding one; further ones fail at once, unsent. Recommended: 1,000.
    pub client_queue_max: u32,
    /// A leader whose disk is busy collects commands, and then writes and sends them together (thesis 10.2.2). Recommended: on
    /// under load. Off: each command costs a write, and a message to each follower.
    pub batch_commands: bool,
    /// A server takes a snapshot when it has applied this many entries since the last one (thesis 5.1.2); 0: never. Real systems
    /// use tens of thousands. Small values send a whole snapshot to a follower that missed a few entries.
    pub snapshot_entries: u32,
    /// Most keys and sessions in one InstallSnapshot. Recommended: 16. Each chunk takes a round trip.
    pub snapshot_chunk_items: u32,
    /// The last this many servers start outside the configuration, and wait until an operator adds them.
    pub spare_servers: u16,
    /// Voters change through a joint configuration (thesis 4.3). Off: one voter at a time (thesis 4.1).
    pub joint_consensus: bool,
    /// The way in which reads stay linearizable.
    pub reads: Reads,
    /// Followers and learners answer reads too, with a read index from the leader (thesis 6.4). Each client then reads at a
    /// server of its own. No effect with [`Reads::Log`].
    pub follower_reads: bool,
    /// A lease's length in percent of [`Config::election_timeout_us_min`]. Recommended: 80. Reads can be stale once the leader's
    /// clock runs at less than this share of a voter's speed.
    pub lease_percent: u32,
    /// The broken rules that are enabled; none in correct Raft.
    pub rules: Rules,
}

/// The way in which a server makes sure that a read sees all completed writes (thesis 6.4).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Reads {
    /// A read is an entry of the log, like a write.
    Log,
    /// The leader confirms with a round of heartbeats that it still leads.
    ReadIndex,
    /// The leader relies on the voters' promise to elect nobody else for a while. That assumes clocks of nearly equal speed.
    Lease,
}

impl Default for Config {
    fn default() -> Self {
        Config {
            election_timeout_us_min: 150_000,
            election_timeout_us_max: 300_000,
            heartbeat_us: 50_000,
            pre_vote: true,
            check_quorum: true,
            max_entries_per_append: 64,
            max_inflight: 256,
            client_retry_us: 300_000,
            client_backoff_us: 50_000,
            client_deadline_us: 3_000_000,
            client_queue_max: 1_000,
            batch_commands: false,
            snapshot_entries: 0,
            snapshot_chunk_items: 16,
            spare_servers: 0,
            joint_consensus: false,
            reads: Reads::Log,
            follower_reads: false,
            lease_percent: 80,
            rules: Rules::RIGHT,
        }
    }
}

/// Why settings cannot work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfigError {
    /// This setting must be greater than zero.
    Zero(&'static str),
    /// The minimum election timeout is above the maximum.
    EmptyElectionRange,
    /// A leader's heartbeats come later than the minimum election timeout: no leader lasts.
    HeartbeatTooSlow,
    /// The window of entries in flight has no room for one full message.
    WindowTooSmall,
    /// A client would give up before it first repeats its request.
    DeadlineBeforeRetry,
}

impl fmt::Display for ConfigError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ConfigError::Zero(field) => write!(f, "{field} must be greater than 0"),
            ConfigError::EmptyElectionRange => {
                write!(f, "election_timeout_us_min must not be greater than election_timeout_us_max")
            }
            ConfigError::HeartbeatTooSlow => write!(f, "heartbeat_us must be smaller than election_timeout_us_min"),
            ConfigError::WindowTooSmall => write!(f, "max_inflight must be at least max_entries_per_append"),
            ConfigError::DeadlineBeforeRetry => write!(f, "client_deadline_us must not be smaller than client_retry_us"),
        }
    }
}

impl std::error::Error for ConfigError {}

impl Config {
    /// The voters of a new cluster with these servers.
    pub(crate) fn first_voters(&self, servers: &NodeSet) -> NodeSet {
        match usize::from(self.spare_servers) {
            0 => servers.clone(),
            spare => servers.iter().take(servers.len().saturating_sub(spare)).collect(),
        }
    }

    /// The length of a lease in microseconds.
    pub(crate) fn lease_us(&self) -> u64 {
        self.election_timeout_us_min.saturating_mul(self.lease_percent.into()) / 100
    }

    /// The number of heartbeats in the longest election timeout. A leader measures its patience in heartbeats.
    pub(super) fn heartbeats_per_timeout(&self) -> u64 {
        self.election_timeout_us_max.div_ceil(self.heartbeat_us.max(1))
    }

    /// Rejects settings that cannot work at all; poor but workable ones pass.
    pub fn validate(&self) -> Result<(), ConfigError> {
        let positive = [
            ("election_timeout_us_min", self.election_timeout_us_min),
            ("heartbeat_us", self.heartbeat_us),
            ("max_entries_per_append", self.max_entries_per_append as u64),
            ("snapshot_chunk_items", self.snapshot_chunk_items as u64),
            ("client_retry_us", self.client_retry_us),
            ("client_backoff_us", self.client_backoff_us),
        ];
        if let Some((field, _)) = positive.iter().find(|(_, value)| *value == 0) {
            return Err(ConfigError::Zero(field));
        }
        if self.election_timeout_us_min > self.election_timeout_us_max {
            return Err(ConfigError::EmptyElectionRange);
        }
        if self.heartbeat_us >= self.election_timeout_us_min {
            return Err(ConfigError::HeartbeatTooSlow);
        }
        if self.max_inflight < self.max_entries_per_append {
            return Err(ConfigError::WindowTooSmall);
        }
        if self.client_deadline_us < self.client_retry_us {
            return Err(ConfigError::DeadlineBeforeRetry);
        }
        Ok(())
    }
}
