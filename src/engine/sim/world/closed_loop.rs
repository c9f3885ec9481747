//! The generator's closed loop: a client has one open request, and then pauses.
//!
//! A client has a generated request in the queue exactly while it is up and has no open request.

use super::{Deployment, World};
use crate::kernel::generated_item;
use crate::trace::Event;
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};

impl<D: Deployment> World<D> {
    /// Schedules a client's next request, unless it still has an open one.
    pub(super) fn begin_pause(&mut self, client: NodeId) {
        if !self.is_closed_loop || !self.history.is_idle(client) {
            return;
        }
        let Some(generator) = &self.plan.workload.generator else { return };
        let n = self.kernel.next_generated(client);
        let mut draws = Sequence::new(self.plan.seed, Purpose::Workload, generated_item(client, n).0);
        let pause_us = draws.range(generator.every_us_min, generator.every_us_max);
        let due_us = self.kernel.now_us().saturating_add(pause_us).max(generator.start_us);
        if due_us < generator.end_us {
            self.kernel.schedule_generated(client, n, due_us);
        }
    }

    /// Drops the next request of a pausing client that stops, or that gets a request from the script or the user.
    pub(super) fn cancel_pause(&mut self, node: NodeId) {
        if self.is_closed_loop && self.history.is_idle(node) {
            self.kernel.skip_generated(node);
        }
    }

    /// Lets a restarted client send requests again. One that had halted still has an open request, which it has now forgotten.
    pub(super) fn restart_loop(&mut self, node: NodeId, started: &Event) {
        if self.is_closed_loop {
            self.history.abandon(node, started.at_us, started.id);
            self.begin_pause(node);
        }
    }

    /// Whether the end of a request may still lead to another one.
    pub(super) fn is_looping(&self) -> bool {
        let generator = self.plan.workload.generator.as_ref();
        self.is_closed_loop && generator.is_some_and(|generator| self.kernel.now_us() < generator.end_us)
    }
}
