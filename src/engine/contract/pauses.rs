//! Tracks when nodes were paused. Work that came due during a pause may be late until the node resumes, but no longer.

use netsplit_base::{NodeId, NodeMap, encode_fields};
use netsplit_sim::trace::EventKind;

/// Tolerance for timer rounding, microseconds.
pub const ROUNDING_US: u64 = 1_000;

/// The last pause of each node, by its monotonic clock: from, to, microseconds.
#[derive(Clone, Debug, Default)]
pub struct Pauses(NodeMap<(u64, u64)>);

encode_fields!(Pauses(spans));

impl Pauses {
    /// Something happened at a node whose monotonic clock shows `now_us`.
    pub fn event(&mut self, kind: EventKind, node: NodeId, now_us: impl Fn() -> u64) {
        match kind {
            EventKind::Paused => {
                let (from_us, to_us) = self.0.entry(node).or_insert((now_us(), u64::MAX));
                // A node that is paused again at once has had no time to do anything in between.
                if now_us() > to_us.saturating_add(ROUNDING_US) {
                    *from_us = now_us();
                }
                *to_us = u64::MAX;
            }
            EventKind::Resumed => {
                self.0.entry(node).and_modify(|(_, to_us)| *to_us = now_us());
            }
            EventKind::Crashed => drop(self.0.remove(&node)),
            _ => {}
        }
    }

    /// The deadline for work that was due at `due_us`, on the node's monotonic clock.
    pub fn latest_us(&self, node: NodeId, due_us: u64) -> u64 {
        let paused = self.0.get(&node).filter(|(from_us, to_us)| {
            let meanwhile = *from_us..=*to_us;
            meanwhile.contains(&due_us) || meanwhile.contains(&due_us.saturating_add(ROUNDING_US))
        });
        paused.map_or(due_us, |(_, to_us)| *to_us).saturating_add(ROUNDING_US)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pause_excuses_lateness_until_the_node_resumes() {
        let (mut pauses, node) = (Pauses::default(), NodeId(3));
        let mut happens = |kind, now_us| pauses.event(kind, node, || now_us);
        happens(EventKind::Paused, 100_000);
        happens(EventKind::Resumed, 200_000);
        happens(EventKind::Paused, 200_000);
        happens(EventKind::Resumed, 300_000);
        assert_eq!([50_000, 150_000, 400_000].map(|due_us| pauses.latest_us(node, due_us)), [51_000, 301_000, 401_000]);
    }
}
