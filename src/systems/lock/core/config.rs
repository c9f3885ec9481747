//! Lock settings and their validation.

use super::message::Token;
use super::rules::Rules;
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, in_range, mix};
use netsplit_base::time::MS;
use netsplit_raft::core as raft;
use std::fmt;
use std::sync::Arc;

/// The algorithm behind the locks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variant {
    /// Independent nodes, of which a majority decides.
    Redlock,
    /// A replicated log.
    Raft,
}

/// Settings of the consensus variant alone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Consensus {
    /// Use ZooKeeper's recipe, in which a client creates its entry and then reads its position. In etcd's, one transaction does
    /// both.
    pub zookeeper: bool,
    /// How many may hold a lock at once: 1 is a lock, more a semaphore.
    pub permits: u32,
    /// How long a lock stays unavailable after its lease expires, in microseconds; 0 turns the delay off.
    pub lock_delay_us: u64,
    /// Whether holders show their sequencer with each write, and the resource asks the log about it.
    pub sequencers: bool,
    /// Settings of the Raft log.
    pub raft: Arc<raft::Config>,
}

impl Default for Consensus {
    fn default() -> Self {
        Consensus { zookeeper: false, permits: 1, lock_delay_us: 0, sequencers: false, raft: Arc::default() }
    }
}

/// All settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    /// Number of servers: the last one is the resource, the others are lock nodes.
    pub servers: u16,
    /// Time to live of a key, microseconds.
    pub ttl_us: u64,
    /// How long an attempt waits for nodes, microseconds: small against the time to live.
    pub node_timeout_us: u64,
    /// How often an acquire tries. Redlock-rb tries 3 times.
    pub attempts: u32,
    /// Greatest delay between two attempts, microseconds.
    pub retry_us_max: u64,
    /// How often a lock can be renewed.
    pub extensions: u32,
    /// Allowance for clock drift, in parts per million of the time to live.
    pub drift_ppm: u64,
    /// Additional fixed allowance in microseconds: Redis's expiry resolution plus a minimum drift of one millisecond.
    pub drift_us: u64,
    /// Whether each grant comes with a fencing token.
    pub fencing: bool,
    /// Whether nodes keep their keys on disk, and answer only when they are there.
    pub persist: bool,
    /// When a client gives up waiting for the resource, microseconds.
    pub deadline_us: u64,
    /// The algorithm behind the locks.
    pub variant: Variant,
    /// Settings of the consensus variant.
    pub consensus: Consensus,
    /// Seed for retry delays. A delay depends only on this and the attempt; clients with equal delays would split the vote
    /// again.
    pub seed: u64,
    /// The rules in force.
    pub rules: Rules,
    /// The corrected rules that an old link still needs.
    pub old: OldRules,
}

/// Rules that were corrected. By default none is in force.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct OldRules {
    /// The resource starts without a damaged record.
    pub skips_corrupt_records: bool,
    /// The resource decides anew on each copy of a write.
    pub decides_each_copy: bool,
}

impl OldRules {
    /// The rules up to behavior version 3.
    pub const VERSION_3: OldRules = OldRules { skips_corrupt_records: true, decides_each_copy: true };
}

impl Default for Config {
    fn default() -> Self {
        Config {
            servers: 6,
            ttl_us: 10_000_000,
            node_timeout_us: 50_000,
            attempts: 3,
            retry_us_max: 200_000,
            extensions: 3,
            drift_ppm: 10_000,
            drift_us: 2_000,
            fencing: true,
            persist: false,
            deadline_us: 3_000_000,
            variant: Variant::Redlock,
            consensus: Consensus::default(),
            seed: 0,
            rules: Rules::RIGHT,
            old: OldRules::default(),
        }
    }
}

/// Why settings cannot work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfigError {
    /// There is no lock node, or no resource.
    TooFewServers,
    /// The drift allowance, given in microseconds, uses up the whole time to live.
    DriftEatsTtl(u64),
    /// The node timeout is not shorter than the time to live.
    TimeoutEatsTtl,
    /// The lease is shorter than this minimum in microseconds, so keep-alives would be more frequent than heartbeats.
    FasterThanHeartbeats(u64),
    /// A semaphore has no newest holder whom a fencing token could prefer.
    FencedSemaphore,
    /// A semaphore has several holders: that one of them is gone says nothing of the others' work.
    DelayedSemaphore,
    /// The named setting does not apply to Redlock.
    ConsensusOnly(&'static str),
}

impl fmt::Display for ConfigError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ConfigError::TooFewServers => write!(f, "locks need a lock node and a resource"),
            ConfigError::DriftEatsTtl(us) => write!(f, "the drift allowance of {us} us uses up the time to live"),
            ConfigError::FencedSemaphore => write!(f, "fencing tokens cannot order the holders of a semaphore"),
            ConfigError::DelayedSemaphore => write!(f, "a semaphore cannot have a lock delay"),
            ConfigError::ConsensusOnly(setting) => write!(f, "Redlock has no {setting}"),
            ConfigError::FasterThanHeartbeats(us) => {
                write!(f, "keep-alives for leases below {us} us would come more often than the log's heartbeats")
            }
            ConfigError::TimeoutEatsTtl => write!(f, "the node timeout must be shorter than the time to live"),
        }
    }
}

impl std::error::Error for ConfigError {}

impl Config {
    /// Checks that the settings can work at all, not that they are wise.
    pub fn validate(&self) -> Result<(), ConfigError> {
        if self.servers < 2 {
            return Err(ConfigError::TooFewServers);
        }
        if self.drift() >= self.ttl_us {
            return Err(ConfigError::DriftEatsTtl(self.drift()));
        }
        match self.variant {
            Variant::Redlock if self.node_timeout_us >= self.ttl_us => Err(ConfigError::TimeoutEatsTtl),
            Variant::Redlock => self.validate_redlock(),
            Variant::Raft if self.ttl_us < self.shortest_lease_us() => {
                Err(ConfigError::FasterThanHeartbeats(self.shortest_lease_us()))
            }
            Variant::Raft if self.consensus.permits > 1 && self.fencing => Err(ConfigError::FencedSemaphore),
            Variant::Raft if self.consensus.permits > 1 && self.consensus.lock_delay_us > 0 => Err(ConfigError::DelayedSemaphore),
            Variant::Raft => Ok(()),
        }
    }

    fn validate_redlock(&self) -> Result<(), ConfigError> {
        let Consensus { zookeeper, permits, lock_delay_us, sequencers, .. } = self.consensus;
        let delayed = ("lock_delay_us", lock_delay_us > 0);
        let set = [("zookeeper", zookeeper), ("permits", permits > 1), delayed, ("sequencers", sequencers)];
        set.iter().find(|(_, set)| *set).map_or(Ok(()), |(name, _)| Err(ConfigError::ConsensusOnly(name)))
    }

    /// The shortest time to live of a lease, microseconds: three keep-alives come in it, and each of them is an entry of the
    /// log.
    fn shortest_lease_us(&self) -> u64 {
        self.consensus.raft.heartbeat_us.saturating_mul(3)
    }

    /// Number of lock nodes: S1, S2, ...
    pub fn nodes(&self) -> u16 {
        self.servers.saturating_sub(1)
    }

    /// The resource: the last server.
    pub fn resource(&self) -> NodeId {
        NodeId(self.nodes())
    }

    /// How long an attempt that has failed waits before the next one, microseconds; `token` is that of the failed one.
    pub fn retry_delay_us(&self, token: Token) -> u64 {
        let (least, most) = self.rules.retry_us(self.retry_us_max);
        let attempt = u64::from(token.op) << 32 | u64::from(token.attempt);
        in_range(mix(self.seed, Purpose::Backoff, u64::from(token.client.0), attempt), least, most)
    }

    /// The drift allowance for one time to live, in microseconds. The proportional part is rounded down to milliseconds, as in
    /// client libraries.
    pub fn drift(&self) -> u64 {
        drift_us(self.ttl_us, self.drift_ppm, self.drift_us)
    }
}

/// `floor(factor x TTL) + constant`, the first of these in whole milliseconds (Redlock-rb, node-redlock, rslock).
pub fn drift_us(ttl_us: u64, drift_ppm: u64, constant_us: u64) -> u64 {
    let part_ms = u128::from(ttl_us) * u128::from(drift_ppm) / 1_000_000 / u128::from(MS);
    u64::try_from(part_ms).unwrap_or(u64::MAX).saturating_mul(MS).saturating_add(constant_us)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_drift_allowance_matches_redlock_libraries() {
        let config = Config::default();
        let drift_ms = |ttl_ms: u64| Config { ttl_us: ttl_ms * MS, ..config.clone() }.drift() / MS;
        assert_eq!((drift_ms(10_000), drift_ms(30_000), drift_ms(1_000), drift_ms(50)), (102, 302, 12, 2));
        assert_eq!(drift_ms(1_050), 12, "the part is rounded down to milliseconds");
        assert_eq!(drift_us(u64::MAX, 1_000_000, u64::MAX), u64::MAX);
    }

    #[test]
    fn settings_that_cannot_work_are_refused() {
        let with = |change: fn(&mut Config)| {
            let mut config = Config::default();
            change(&mut config);
            config.validate()
        };
        assert_eq!(with(|_| ()), Ok(()));
        assert_eq!(with(|c| c.servers = 1), Err(ConfigError::TooFewServers));
        assert_eq!(with(|c| c.ttl_us = 2_000), Err(ConfigError::DriftEatsTtl(2_000)));
        assert_eq!(with(|c| c.node_timeout_us = 10_000_000), Err(ConfigError::TimeoutEatsTtl));
        let leased =
            |ttl_us| Config { variant: Variant::Raft, ttl_us, drift_ppm: 0, drift_us: 0, ..Config::default() }.validate();
        assert_eq!(leased(1), Err(ConfigError::FasterThanHeartbeats(150_000)));
        assert_eq!((leased(149_999).is_err(), leased(150_000)), (true, Ok(())));
    }
}
