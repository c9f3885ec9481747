//! When a fault last ended or became smaller. No event depends on it.

use super::links::Links;
use super::plan::ChannelRule;
use std::sync::Arc;

/// The latest repair.
///
/// To change a partition or a channel, the lab ends all such faults and brings some back. So the network's actions of one instant
/// are judged together.
#[derive(Clone, Debug, Default)]
pub struct Repairs {
    /// The time of the latest repair that no further action can take back.
    settled_us: u64,
    /// The network before the latest instant that changed it.
    before: Option<Arc<NetworkBefore>>,
    is_network_better: bool,
}

#[derive(Debug)]
struct NetworkBefore {
    at_us: u64,
    blocked: usize,
    rules: Vec<ChannelRule>,
}

impl Repairs {
    /// The time of the latest repair; 0 without one.
    pub fn latest_us(&self) -> u64 {
        match &self.before {
            Some(before) if self.is_network_better => self.settled_us.max(before.at_us),
            _ => self.settled_us,
        }
    }

    pub(crate) fn note_repair_of_node(&mut self, now_us: u64) {
        self.settled_us = now_us;
    }

    /// Call this before each action on the network.
    pub(crate) fn remember_network(&mut self, links: &Links, now_us: u64) {
        if self.before.as_ref().is_some_and(|before| before.at_us == now_us) {
            return;
        }
        self.settled_us = self.latest_us();
        self.is_network_better = false;
        let before = NetworkBefore { at_us: now_us, blocked: links.blocked_count(now_us), rules: links.rules().to_vec() };
        self.before = Some(Arc::new(before));
    }

    /// Call this after each action on the network.
    pub(crate) fn judge_network(&mut self, links: &Links) {
        let Some(before) = &self.before else { return };
        self.is_network_better = links.blocked_count(before.at_us) < before.blocked || links.has_better_channel(&before.rules);
    }
}
