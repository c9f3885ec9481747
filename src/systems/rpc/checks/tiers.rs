//! For one call no more attempts come to the last tier than its caller may make (bounded work): what is retried at each tier
//! multiplies. A copy that the network makes may be passed on once more, and is nobody's retry.

use super::notes;
use super::{Falls, P};
use crate::base::{Encoder, NodeId, Note};
use crate::sim::trace::Event;
use crate::systems::rpc::core::call::CallEvent;
use crate::systems::rpc::core::client::Client;
use crate::systems::rpc::core::message::CallId;
use crate::systems::rpc::core::server::{ServerEvent, Server};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// Of so many calls that are over it is remembered what came: more may come later.
const OVER_MAX: usize = 512;

/// What came to the last tier for a call.
#[derive(Clone, Debug, Default)]
struct Came {
    /// Attempts, each once, however often the network doubled it.
    attempts: BTreeSet<(CallId, u32)>,
    /// One of them is owed to a tier between that asked again.
    retried: bool,
}

/// The same by call.
#[derive(Clone, Debug, Default)]
pub(super) struct Tiers {
    came: BTreeMap<CallId, Came>,
    /// Calls that are over, oldest first.
    over: VecDeque<CallId>,
    /// By client: the newest call of which it is forgotten what came.
    forgotten: BTreeMap<NodeId, u32>,
    /// Some tier between has asked again.
    retries: bool,
    /// An attempt came for a call of which it is forgotten what came before.
    lost: bool,
}

impl Tiers {
    /// A client starts: nobody waits for its calls any more.
    pub(super) fn starts(&mut self, node: NodeId) {
        let calls: Vec<CallId> = self.came.keys().filter(|id| id.client == node && !self.over.contains(id)).copied().collect();
        calls.into_iter().for_each(|id| self.ends(id));
    }

    /// A client did something.
    pub(super) fn client(&mut self, client: &Client) {
        for observation in client.observations() {
            if let CallEvent::Ended { id, .. } = observation
                && client.config().tiers > 1
            {
                self.ends(*id);
            }
        }
    }

    fn ends(&mut self, id: CallId) {
        self.over.push_back(id);
        if self.over.len() > OVER_MAX
            && let Some(oldest) = self.over.pop_front()
        {
            self.came.remove(&oldest);
            let newest = self.forgotten.entry(oldest.client).or_default();
            *newest = (*newest).max(oldest.seq);
        }
    }

    /// Whether more may have come for a call than is known.
    pub(super) fn is_lost(&self) -> bool {
        self.lost && self.retries
    }

    /// The last tier did something.
    pub(super) fn server(&mut self, event: &Event, server: &Server, falls: &mut Falls) {
        let config = server.config();
        let most = config.rules.attempts(config.attempts);
        for observation in server.observations() {
            let ServerEvent::Arrived(attempt) = observation else { continue };
            if config.tiers == 1 || falls.has(P::BoundedWork) {
                continue;
            }
            let CallId { client, seq } = attempt.origin;
            let is_known = self.came.contains_key(&attempt.origin);
            self.lost |= !is_known && self.forgotten.get(&client).is_some_and(|newest| seq <= *newest);
            let came = self.came.entry(attempt.origin).or_default();
            came.attempts.insert((attempt.id, attempt.attempt));
            came.retried |= attempt.retries > 0;
            self.retries |= came.retried;
            let count = came.attempts.len() as u64;
            if came.retried && count > u64::from(most) {
                let args = [event.at_us, client.0.into(), u64::from(seq) + 1, count, most.into()];
                let note = Note::new(&notes::BOUNDED_WORK_VIOLATED, args);
                falls.at(P::BoundedWork, event, note, &[], &[config.worker(), client]);
            }
        }
    }

    pub(super) fn encode(&self, to: &mut Encoder) {
        to.bool(self.is_lost());
        to.len(self.came.len());
        for (id, came) in &self.came {
            to.put(id);
            to.len(came.attempts.len());
            to.bool(came.retried);
        }
    }
}
