//! Many deadlines on one timer.

use super::{Node, Timer};
use netsplit_base::encode::list;
use netsplit_base::encode_fields;
use netsplit_node::Effects;
use std::collections::VecDeque;

/// Items that each wait equally long, so they are due in the order in which they were added.
#[derive(Clone, Debug)]
pub(super) struct Deadlines<T> {
    wait_us: u64,
    queue: VecDeque<(u64, T)>,
    armed_for_us: Option<u64>,
}

encode_fields!(Deadlines<T> {
    queue => list(queue.iter().map(|(due_us, _)| due_us.saturating_sub(armed_for_us.unwrap_or(0))));
    skip wait_us, armed_for_us
});

impl<T: Copy> Deadlines<T> {
    pub(super) fn new(wait_us: u64) -> Self {
        Deadlines { wait_us: wait_us.max(1), queue: VecDeque::new(), armed_for_us: None }
    }

    pub(super) fn add(&mut self, now_us: u64, item: T) {
        self.queue.push_back((now_us.saturating_add(self.wait_us), item));
    }

    /// Takes the due items when the timer fires. The first is always due, because the user can fire a timer early.
    pub(super) fn take_due(&mut self, now_us: u64) -> Vec<T> {
        let until_us = now_us.max(self.armed_for_us.take().unwrap_or(0));
        let due = self.queue.partition_point(|(due_us, _)| *due_us <= until_us);
        self.queue.drain(..due).map(|(_, item)| item).collect()
    }

    /// Sets the timer for the first item that is still open.
    pub(super) fn arm(&mut self, now_us: u64, is_open: impl Fn(&T) -> bool, out: &mut Effects<Node>) {
        while self.queue.pop_front_if(|(_, item)| !is_open(item)).is_some() {}
        let next_us = self.queue.front().map(|(due_us, _)| *due_us);
        if std::mem::replace(&mut self.armed_for_us, next_us) != next_us {
            match next_us.map(|due_us| due_us.saturating_sub(now_us)) {
                Some(delay_us) => out.set_timer(Timer::Retry, delay_us, delay_us),
                None => out.cancel_timer(Timer::Retry),
            }
        }
    }
}
