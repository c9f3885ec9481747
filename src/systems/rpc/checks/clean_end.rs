//! Checks that no server works for a caller that gave up without canceling (`clean-end`).
//!
//! Only actual work violates this: a missing cancellation does no harm while the server is down. A cancellation that the network
//! loses is not the caller's fault.

use super::notes;
use super::{Falls, P, whose};
use crate::base::{Encoder, EventId, Note};
use crate::sim::trace::Event;
use crate::systems::rpc::core::call::CallEvent;
use crate::systems::rpc::core::client::Client;
use crate::systems::rpc::core::message::CallId;
use crate::systems::rpc::core::server::Server;
use std::collections::BTreeMap;

/// Calls that were abandoned without a cancellation.
#[derive(Clone, Debug, Default)]
pub(super) struct CleanEnd {
    /// By call: the event in which its caller stopped waiting. Empty while all callers cancel.
    abandoned: BTreeMap<CallId, EventId>,
    /// What the server worked on after its last step.
    working: Option<CallId>,
}

impl CleanEnd {
    /// Checks a client's last step.
    pub(super) fn client(&mut self, event: &Event, client: &Client, has_cancelled: impl Fn(CallId) -> bool, falls: &Falls) {
        for observation in client.observations() {
            if let CallEvent::Ended { id, unanswered, .. } = *observation
                && unanswered > 0
                && !falls.has(P::CleanEnd)
                && !has_cancelled(id)
            {
                self.abandoned.insert(id, event.id);
            }
        }
    }

    /// A server starts: it works on nothing.
    pub(super) fn server_starts(&mut self) {
        self.working = None;
    }

    /// Checks the work that the server continued or started in its last step.
    pub(super) fn server(&mut self, event: &Event, server: &Server, falls: &mut Falls) {
        let working = server.working().map(|job| job.attempt.origin);
        let until_now = std::mem::replace(&mut self.working, working);
        for id in until_now.into_iter().chain(working) {
            if let Some(ended) = self.abandoned.get(&id).copied() {
                let note = Note::new(&notes::CLEAN_END_VIOLATED, whose(event, id));
                falls.at(P::CleanEnd, event, note, &[ended], &[id.client, server.config().worker()]);
                self.abandoned.clear();
            }
        }
    }

    pub(super) fn encode(&self, to: &mut Encoder) {
        to.len(self.abandoned.len());
        self.abandoned.keys().for_each(|id| to.put(id));
    }
}
