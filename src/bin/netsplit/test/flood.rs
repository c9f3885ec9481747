//! Notices nodes that print without end.

use netsplit_base::NodeId;
use std::collections::BTreeMap;

/// The most lines of all nodes in one window.
const LINES_MAX: u64 = 200_000;
/// The most bytes of all nodes in one window.
const BYTES_MAX: u64 = 256 << 20;
/// The shortest window. A window lasts until the command has caught up, so a slow machine sees a flood too.
pub(super) const WINDOW_US: u64 = 2_000_000;

#[derive(Clone, Copy, Default)]
pub(super) struct Volume {
    pub(super) lines: u64,
    pub(super) bytes: u64,
}

/// The standard output in the current window.
#[derive(Default)]
pub(super) struct Meter {
    pub(super) start_us: u64,
    total: Volume,
    nodes: BTreeMap<NodeId, Volume>,
}

impl Meter {
    /// Counts a line. In a flood, returns the node that printed most.
    pub(super) fn count(&mut self, node: NodeId, line: &str) -> Option<(NodeId, Volume)> {
        for volume in [&mut self.total, self.nodes.entry(node).or_default()] {
            volume.lines += 1;
            volume.bytes += line.len() as u64 + 1;
        }
        if self.total.lines <= LINES_MAX && self.total.bytes <= BYTES_MAX {
            return None;
        }
        self.nodes.iter().map(|(node, volume)| (*node, *volume)).max_by_key(|(_, volume)| volume.bytes)
    }

    pub(super) fn caught_up(&mut self, now_us: u64) {
        if now_us >= self.start_us + WINDOW_US {
            *self = Meter { start_us: now_us, ..Meter::default() };
        }
    }
}
