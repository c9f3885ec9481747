//! The transactions that a node waits for, under one timer.

use super::message::Timer;
use super::node::Node;
use netsplit_base::encode_fields;
use netsplit_node::Effects;
use std::collections::BTreeMap;

/// Values by number. A value that waits alone is overdue after exactly one timeout. One that joins a running timer skips its
/// next expiry, so it waits between one and two timeouts.
#[derive(Clone, Debug)]
pub(super) struct Waiting<V> {
    timer: Timer,
    timeout_us: u64,
    /// Each value, and whether it was added while the timer was already running.
    values: BTreeMap<u32, (V, bool)>,
}

encode_fields!(Waiting<V> { values; skip timer, timeout_us });

impl<V> Waiting<V> {
    pub(super) fn new(timer: Timer, timeout_us: u64) -> Waiting<V> {
        Waiting { timer, timeout_us, values: BTreeMap::new() }
    }

    pub(super) fn insert(&mut self, number: u32, value: V, out: &mut Effects<Node>) {
        let is_running = !self.values.is_empty();
        self.values.insert(number, (value, is_running));
        if !is_running {
            out.set_timer(self.timer, self.timeout_us, self.timeout_us);
        }
    }

    pub(super) fn remove(&mut self, number: u32, out: &mut Effects<Node>) -> Option<V> {
        let (value, _) = self.values.remove(&number)?;
        if self.values.is_empty() {
            out.cancel_timer(self.timer);
        }
        Some(value)
    }

    pub(super) fn get(&self, number: u32) -> Option<&V> {
        self.values.get(&number).map(|(value, _)| value)
    }

    pub(super) fn get_mut(&mut self, number: u32) -> Option<&mut V> {
        self.values.get_mut(&number).map(|(value, _)| value)
    }

    pub(super) fn values(&self) -> impl ExactSizeIterator<Item = &V> {
        self.values.values().map(|(value, _)| value)
    }

    /// Handles the timer's expiry, and returns the numbers that are overdue. Those that stay are overdue again next time.
    pub(super) fn overdue(&mut self, out: &mut Effects<Node>) -> Vec<u32> {
        out.set_timer(self.timer, self.timeout_us, self.timeout_us);
        let values = self.values.iter_mut();
        values.filter_map(|(number, (_, is_new))| (!std::mem::take(is_new)).then_some(*number)).collect()
    }
}
