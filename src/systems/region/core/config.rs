//! The settings of a deployment.

use super::rules::Rules;
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_router::core::config::{Config as Routing, Regions};
use netsplit_store::core::ap::Conflicts;
use std::sync::Arc;

/// The time after which an unanswered message is sent again, microseconds. It is twice the longest round trip on the map.
pub(crate) const RESEND_US: u64 = SECOND;

/// The rule that says which regions accept writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// Every region acknowledges writes by itself, and replicates them later.
    MultiActive,
    /// A write is acknowledged when two of three regions have it. Reads take the same way.
    Strong,
    /// One region accepts all writes, and replicates them later.
    OneWriter,
    /// Each key has one region that accepts its writes, and replicates them later.
    HomeRegion,
}

/// The settings that concern data. Durations are microseconds.
#[derive(Clone, Debug)]
pub struct Settings {
    pub mode: Mode,
    /// The conflict rule. Modes without conflicts order their writes by hybrid clocks.
    pub conflicts: Conflicts,
    /// Whether the third region of the strong mode serves no users.
    pub has_witness: bool,
    /// The time for which a region collects writes before it sends them.
    pub batch_us: u64,
    /// The greatest number of writes in flight to one peer.
    pub window: u64,
    /// The lifetime of a cache entry.
    pub cache_us: u64,
    /// Whether reads carry a session token.
    pub has_sessions: bool,
    /// Whether the controller starts a failover when DNS finds the writer unhealthy.
    pub fails_over: bool,
    /// The time from a failover's start until the new writer accepts writes.
    pub promotion_us: u64,
    /// The time after which a user gives up a request.
    pub timeout_us: u64,
}

impl Default for Settings {
    fn default() -> Settings {
        Settings {
            mode: Mode::MultiActive,
            conflicts: Conflicts::WallClock,
            has_witness: false,
            batch_us: 500 * MS,
            window: 100,
            cache_us: 30 * SECOND,
            has_sessions: false,
            fails_over: false,
            promotion_us: 30 * SECOND,
            timeout_us: 5 * SECOND,
        }
    }
}

/// The whole deployment. Nodes are numbered as in the router, with the controller in the place of its payment service.
#[derive(Clone, Debug)]
pub struct Config {
    pub settings: Settings,
    /// The nodes and their places, and the settings of DNS and the health checkers.
    pub routing: Arc<Routing>,
    pub rules: Rules,
    /// Whether the plan generates more requests than can be shown one by one. Only the views depend on it.
    pub has_steady_traffic: bool,
}

impl Config {
    pub const CONTROLLER: NodeId = Routing::PAYMENTS;

    pub(crate) fn regions(&self) -> Regions {
        self.routing.all_regions()
    }

    pub(crate) fn region_count(&self) -> usize {
        self.routing.regions.len()
    }

    pub(crate) fn node(&self, region: u8) -> NodeId {
        self.routing.region(region)
    }

    /// A region as an argument of a note.
    pub(crate) fn arg(&self, region: u8) -> u64 {
        self.node(region).0.into()
    }

    pub(crate) fn witness(&self) -> Option<u8> {
        self.settings.has_witness.then_some(2)
    }

    /// The region that accepts a key's writes in [`Mode::HomeRegion`].
    pub(crate) fn home(&self, key: u32) -> u8 {
        (key as usize % self.region_count()) as u8
    }
}
