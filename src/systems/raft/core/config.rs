//! The settings of a cluster: the same for all its servers and clients.

use super::rules::Rules;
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
    /// The broken rules that are enabled; none in correct Raft.
    pub rules: Rules,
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
    /// Rejects settings that cannot work at all; poor but workable ones pass.
    pub fn validate(&self) -> Result<(), ConfigError> {
        let positive = [
            ("election_timeout_us_min", self.election_timeout_us_min),
            ("heartbeat_us", self.heartbeat_us),
            ("max_entries_per_append", self.max_entries_per_append as u64),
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
