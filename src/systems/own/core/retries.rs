//! The requests that a client can send again. A retry after the client has its result stands for one that the network has delayed.

use super::workload::{Op, Response};
use netsplit_node::Outcome;

/// The number of updates that a client remembers. Repeating a read could do no harm.
const UPDATES_MAX: usize = 8;

#[derive(Clone, Debug, Default)]
pub(crate) struct Retries {
    /// The latest updates with their ids, oldest first.
    updates: Vec<(u64, Op)>,
    /// The highest id that has been repeated. Ids count from 1.
    repeated: u64,
}

impl Retries {
    pub(super) fn remember(&mut self, msg_id: u64, op: &Op) {
        if op.is_read() {
            return;
        }
        if self.updates.len() == UPDATES_MAX {
            self.updates.remove(0);
        }
        self.updates.push((msg_id, op.clone()));
    }

    pub(crate) fn find(&self, msg_id: u64) -> Option<&Op> {
        self.updates.iter().find(|(id, _)| *id == msg_id).map(|(_, op)| op)
    }

    pub(super) fn repeat(&mut self, msg_id: u64) -> Option<&Op> {
        self.repeated = self.repeated.max(msg_id);
        self.find(msg_id)
    }

    /// The outcome of a request that a server has refused. It has failed only if it has no other copy, and never gets one.
    pub(super) fn after_refusal(&mut self, msg_id: u64) -> Outcome<Response> {
        self.updates.retain(|(id, _)| *id != msg_id);
        if msg_id <= self.repeated { Outcome::Unknown } else { Outcome::Fail }
    }
}
