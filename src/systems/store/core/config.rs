//! The configuration that all nodes of a store share.

use super::ap;
use super::rules::Rules;
use netsplit_base::time::SECOND;

/// What the store gives up during a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// It stays consistent, and refuses requests without a majority.
    Cp,
    /// It stays available, and lets copies diverge.
    Ap,
}

/// The members and settings of a store.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Config {
    /// Which of the two stores runs.
    pub mode: Mode,
    /// The configured members are nodes `0..replicas`.
    pub replicas: u16,
    /// The number of clients, which follow the replicas.
    pub clients: u16,
    /// A client gives up on a request after this many microseconds.
    pub timeout_us: u64,
    /// The rules in force.
    pub rules: Rules,
    /// Settings that only the AP store has.
    pub ap: ap::Config,
}

impl Default for Config {
    fn default() -> Config {
        Config { mode: Mode::Cp, replicas: 3, clients: 0, timeout_us: SECOND, rules: Rules::RIGHT, ap: ap::Config::default() }
    }
}
