//! Follows the `channel` actions of a run. A second action for the same messages changes the first one's rule in its place, so a
//! rule from between the two still wins.

use crate::base::NodeId;
use crate::sim::plan::{ChannelPatch, ChannelRule, Selector};

/// The actions since the last reset, with their times.
#[derive(Default)]
pub(super) struct Changes(Vec<(u64, ChannelRule)>);

impl Changes {
    /// Forgets all changes. False if there were none.
    pub(super) fn reset(&mut self) -> bool {
        !std::mem::take(&mut self.0).is_empty()
    }

    /// Adds a change, and returns the time of an earlier one that wins against it.
    pub(super) fn add(&mut self, at_us: u64, rule: &ChannelRule) -> Option<u64> {
        let Some(place) = self.0.iter().position(|(_, known)| known.select == rule.select) else {
            self.0.push((at_us, rule.clone()));
            return None;
        };
        self.0[place].0 = at_us;
        crate::sim::links::merge(&mut self.0[place].1.set, &rule.set);
        let wins = |other: &ChannelRule| overlap(&other.select, &rule.select) && contradict(&other.set, &rule.set);
        self.0[place + 1..].iter().find(|(_, other)| wins(other)).map(|(at_us, _)| *at_us)
    }
}

fn overlap(a: &Selector, b: &Selector) -> bool {
    let share = |a: &[NodeId], b: &[NodeId]| a.is_empty() || b.is_empty() || a.iter().any(|node| b.contains(node));
    share(&a.from, &b.from) && share(&a.to, &b.to) && !differ(a.class, b.class) && !differ(a.kind, b.kind)
}

fn contradict(a: &ChannelPatch, b: &ChannelPatch) -> bool {
    differ(a.delay_us, b.delay_us)
        || differ(a.loss_ppm, b.loss_ppm)
        || differ(a.duplicate_ppm, b.duplicate_ppm)
        || differ(a.reorder_ppm, b.reorder_ppm)
        || differ(a.reorder_us_max, b.reorder_us_max)
}

fn differ<T: PartialEq>(a: Option<T>, b: Option<T>) -> bool {
    a.is_some() && b.is_some() && a != b
}
