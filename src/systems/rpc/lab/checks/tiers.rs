//! Checks that the last tier receives no more attempts per call than the caller may make (`bounded-work`). Retries at every tier
//! multiply. A duplicate made by the network may be forwarded again and does not count as a retry.

use super::notes;
use super::{PropertyId, Violations};
use crate::core::call::CallEvent;
use crate::core::client::Client;
use crate::core::message::CallId;
use crate::core::server::{Server, ServerEvent};
use netsplit_base::{Encode, Encoder, NodeId, NodeMap, Note, encode_fields};
use netsplit_sim::trace::Event;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// Number of finished calls whose counts are kept for late attempts.
const OVER_MAX: usize = 512;

/// The attempts of one call that reached the last tier.
#[derive(Clone, Debug, Default)]
struct Arrivals {
    /// Distinct attempts; network duplicates count once.
    attempts: BTreeSet<(CallId, u32)>,
    /// Whether a middle tier's retry caused any of them.
    retried: bool,
}

encode_fields!(Arrivals { attempts => attempts.len(), retried });

/// Attempts at the last tier, by call.
#[derive(Clone, Debug, Default)]
pub(super) struct Tiers {
    arrivals: BTreeMap<CallId, Arrivals>,
    /// Finished calls, oldest first.
    over: VecDeque<CallId>,
    /// By client: the newest call whose count was discarded.
    forgotten: NodeMap<u32>,
    /// Some middle tier has retried.
    retries: bool,
    /// Whether an attempt arrived after its call's count was discarded.
    lost: bool,
}

impl Encode for Tiers {
    fn encode(&self, to: &mut Encoder) {
        let Tiers { arrivals, over: _, forgotten: _, retries: _, lost: _ } = self;
        to.put(&(self.is_lost(), arrivals));
    }
}

impl Tiers {
    /// Discards the open calls of a client that restarts.
    pub(super) fn starts(&mut self, node: NodeId) {
        let calls: Vec<CallId> =
            self.arrivals.keys().filter(|id| id.client == node && !self.over.contains(id)).copied().collect();
        calls.into_iter().for_each(|id| self.ends(id));
    }

    /// Checks a client's last step.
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
            self.arrivals.remove(&oldest);
            let newest = self.forgotten.entry(oldest.client).or_default();
            *newest = (*newest).max(oldest.seq);
        }
    }

    /// Whether some call's count may be too low.
    pub(super) fn is_lost(&self) -> bool {
        self.lost && self.retries
    }

    /// Checks the last tier's latest step.
    pub(super) fn server(&mut self, event: &Event, server: &Server, violations: &mut Violations) {
        let config = server.config();
        let most = config.attempts;
        for observation in server.observations() {
            let ServerEvent::Arrived(attempt) = observation else { continue };
            if config.tiers == 1 || violations.has(PropertyId::BoundedWork) {
                continue;
            }
            let CallId { client, seq } = attempt.origin;
            let is_known = self.arrivals.contains_key(&attempt.origin);
            self.lost |= !is_known && self.forgotten.get(&client).is_some_and(|newest| seq <= *newest);
            let arrivals = self.arrivals.entry(attempt.origin).or_default();
            arrivals.attempts.insert((attempt.id, attempt.attempt));
            arrivals.retried |= attempt.retries > 0;
            self.retries |= arrivals.retried;
            let count = arrivals.attempts.len() as u64;
            if arrivals.retried && count > u64::from(most) {
                let args = [event.at_us, client.0.into(), u64::from(seq) + 1, count, most.into()];
                let note = Note::new(&notes::BOUNDED_WORK_VIOLATED, args);
                violations.at(PropertyId::BoundedWork, event, note, &[], &[config.worker(), client]);
            }
        }
    }
}
