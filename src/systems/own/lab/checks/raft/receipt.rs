//! Decides whether a follower has acknowledged its log, without reading its messages or its disk.
//!
//! A quick reply proves nothing, because it may report only the entries that are saved so far. But a follower that still answers
//! its leader long after its last entry and its last save has nothing left to save.

use super::observed::Change;
use crate::core::server::Server;
use netsplit_base::time::MS;
use netsplit_base::{NodeId, encode_fields};
use netsplit_sim::trace::{Event, EventKind};

/// The longest time for which code may collect changes before it saves them.
const BATCH_US_MAX: u64 = 250 * MS;

#[derive(Clone, Default)]
pub(super) struct Receipt {
    /// The leader whose message has last extended the log.
    leader: Option<NodeId>,
    /// The time of the last change of the log, or of the last step during a save or with a slow clock.
    busy_us: u64,
    /// Whether a save was open after the server's last step.
    pub(super) is_saving: bool,
    /// Whether a restart must keep the whole log.
    pub(super) is_given: bool,
}

encode_fields!(Receipt { leader, busy_us, is_saving, is_given });

impl Receipt {
    pub(super) fn follow_log(&mut self, change: &Change) {
        if change.before.is_some_and(|before| before.last_hash == change.after.last_hash) {
            return;
        }
        let has_received = !change.after.leads && change.kept < change.after.last_index;
        self.leader = if has_received { change.moment.sender() } else { None };
        self.busy_us = change.moment.at_us;
        self.is_given = false;
    }

    /// A slow clock stretches the time for which code collects changes.
    pub(super) fn follow_slow_clock(&mut self, event: &Event) {
        self.busy_us = event.at_us;
    }

    pub(super) fn follow_step(&mut self, event: &Event, server: &Server, is_saving: bool) {
        if event.kind == EventKind::WriteFailed {
            self.leader = None;
        }
        if self.is_saving || is_saving {
            self.busy_us = event.at_us;
            self.is_given = false;
        }
        self.is_saving = is_saving;
        let answers = server.last_step().is_some_and(|step| step.answer.sends.iter().any(|(to, _)| Some(*to) == self.leader));
        self.is_given |= answers && event.at_us - self.busy_us > BATCH_US_MAX;
    }
}
