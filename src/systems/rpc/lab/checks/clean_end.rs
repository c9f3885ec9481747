//! Checks that no server works for a caller that gave up without canceling (`clean-end`).
//!
//! Only actual work violates this: a missing cancellation does no harm while the server is down. A cancellation that the network
//! loses is not the caller's fault.

use super::notes;
use super::{PropertyId, Violations, whose};
use crate::core::call::CallEvent;
use crate::core::message::CallId;
use crate::core::server::Server;
use netsplit_base::encode::list;
use netsplit_base::{EventId, NodeId, Note, encode_fields};
use netsplit_sim::trace::{Event, EventKind};
use std::collections::BTreeMap;

/// Calls that were abandoned without a cancellation.
#[derive(Clone, Debug, Default)]
pub(super) struct CleanEnd {
    /// By call: the event in which its caller stopped waiting. Empty while all callers cancel.
    abandoned: BTreeMap<CallId, EventId>,
    /// By open call: its attempts minus the replies that have arrived.
    unanswered: BTreeMap<CallId, u32>,
    /// What the server worked on after its last step.
    working: Option<CallId>,
}

encode_fields!(CleanEnd {
    unanswered => (list(unanswered.keys()), list(unanswered.values())),
    abandoned => list(abandoned.keys());
    skip working
});

impl CleanEnd {
    /// Checks what a client did in its last step.
    pub(super) fn client(
        &mut self,
        event: &Event,
        node: NodeId,
        observations: &[CallEvent],
        has_cancelled: impl Fn(CallId) -> bool,
        violations: &Violations,
    ) {
        match event.kind {
            EventKind::Started => self.unanswered.retain(|id, _| id.client != node),
            // A client receives only replies, and the event carries the number of the call, from 1.
            EventKind::Delivered => {
                let id = CallId { client: node, seq: event.figure().saturating_sub(1) };
                self.unanswered.entry(id).and_modify(|count| *count = count.saturating_sub(1));
            }
            _ => {}
        }
        for observation in observations {
            match *observation {
                CallEvent::Sent(attempt) => *self.unanswered.entry(attempt.id).or_default() += 1,
                // The client's own count is the higher one if a reply came twice.
                CallEvent::Ended { id, unanswered, .. } => {
                    let unanswered = self.unanswered.remove(&id).unwrap_or(0).max(unanswered);
                    if unanswered > 0 && !violations.has(PropertyId::CleanEnd) && !has_cancelled(id) {
                        self.abandoned.insert(id, event.id);
                    }
                }
                _ => {}
            }
        }
    }

    /// A server starts: it works on nothing.
    pub(super) fn server_starts(&mut self) {
        self.working = None;
    }

    /// Checks the work that the server continued or started in its last step.
    pub(super) fn server(&mut self, event: &Event, server: &Server, violations: &mut Violations) {
        let working = server.working().map(|job| job.attempt.origin);
        let until_now = std::mem::replace(&mut self.working, working);
        for id in until_now.into_iter().chain(working) {
            if let Some(ended) = self.abandoned.get(&id).copied() {
                let note = Note::new(&notes::CLEAN_END_VIOLATED, whose(event, id));
                violations.at(PropertyId::CleanEnd, event, note, &[ended], &[id.client, server.config().worker()]);
                self.abandoned.clear();
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks::{test_attempt, test_event};
    use crate::core::call::CallOutcome;

    #[test]
    fn a_client_that_claims_to_have_all_replies_still_abandons_its_call() {
        let attempt = test_attempt();
        let (id, violations) = (attempt.id, Violations::default());
        let ended = CallEvent::Ended { id, told: CallOutcome::Fail, took_us: 1, unanswered: 0, by: None };
        for (kind, is_abandoned) in [(EventKind::Delivered, false), (EventKind::TimerFired, true)] {
            let mut check = CleanEnd::default();
            check.client(&test_event(EventKind::Invoked), id.client, &[CallEvent::Sent(attempt)], |_| false, &violations);
            check.client(&Event { detail: id.seq + 1, ..test_event(kind) }, id.client, &[ended], |_| false, &violations);
            assert_eq!(check.abandoned.contains_key(&id), is_abandoned, "{kind:?}");
        }
    }
}
