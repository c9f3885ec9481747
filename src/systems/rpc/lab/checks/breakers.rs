//! Checks each client's circuit breaker against a model built from its settings and the outcomes of its attempts:
//! - an open breaker allows no attempts, and a half-open one only its trials (`breaker-holds`);
//! - once the open time is over, the next call is sent as a trial (`breaker-tries-again`).

use super::notes;
use super::{PropertyId, Violations, whose};
use crate::core::breaker::{SLICES, Settings};
use crate::core::call::{CallEvent, CallOutcome, Failure};
use crate::core::client::Client;
use crate::core::message::CallId;
use crate::core::rules::Refusal;
use netsplit_base::{NodeId, NodeMap, Note, encode_fields};
use netsplit_sim::trace::Event;
use std::collections::{BTreeMap, BTreeSet};

/// The expected state of one breaker.
#[derive(Clone, Debug, Default)]
struct Watch {
    /// Attempts that succeeded, and those that failed, by slice of the window.
    results: BTreeMap<u64, (u64, u64)>,
    /// End of the open time, microseconds of the client's monotonic clock; none while closed.
    rests_until_us: Option<u64>,
    /// Trial calls in flight since the breaker became half-open, and how many have succeeded.
    trials: BTreeSet<CallId>,
    succeeded: u32,
}

encode_fields!(Watch { rests_until_us => rests_until_us.map_or(0, |us| us.saturating_add(1)), succeeded, trials, results });

/// Breakers by client.
#[derive(Clone, Debug, Default)]
pub(super) struct Breakers(NodeMap<Watch>);

encode_fields!(Breakers(watches));

impl Breakers {
    /// Resets the breaker of a node that starts, since it lives in memory.
    pub(super) fn starts(&mut self, node: NodeId) {
        self.0.remove(&node);
    }

    /// Checks a client's last step; `now_us` is its monotonic clock.
    pub(super) fn client(&mut self, event: &Event, node: NodeId, client: &Client, now_us: u64, violations: &mut Violations) {
        let settings = &client.config().breaker;
        if settings.percent == 0 {
            return;
        }
        let watch = self.0.entry(node).or_default();
        for observation in client.observations() {
            match *observation {
                CallEvent::Sent(attempt) => watch.sent(event, settings, attempt.id, now_us, violations),
                CallEvent::KeptBack(id) => watch.kept_back(event, settings, id, now_us, violations),
                CallEvent::Failed(id, failure) => {
                    let counts =
                        matches!(failure, Failure::Silence | Failure::Refused(Refusal::Overloaded | Refusal::Unreachable));
                    watch.hears(settings, id, !counts, now_us);
                }
                CallEvent::Saw(id) => watch.hears(settings, id, true, now_us),
                CallEvent::Ended { id, told: CallOutcome::Ok(_), by, .. } if by == Some(id) => {
                    watch.hears(settings, id, true, now_us)
                }
                _ => {}
            }
        }
    }
}

impl Watch {
    fn sent(&mut self, event: &Event, settings: &Settings, id: CallId, now_us: u64, violations: &mut Violations) {
        let Some(until_us) = self.rests_until_us else { return };
        let args = whose(event, id);
        if now_us < until_us {
            let note = Note::new(&notes::BREAKER_HOLDS_VIOLATED, args);
            return violations.at(PropertyId::BreakerHolds, event, note, &[], &[id.client]);
        }
        self.trials.insert(id);
        let [at, node, n] = args;
        let through = self.trials.len() as u64 + u64::from(self.succeeded);
        if through > u64::from(settings.probes) {
            let note = Note::new(&notes::BREAKER_HOLDS_VIOLATED_FLOOD, [at, node, n, through, settings.probes.into()]);
            violations.at(PropertyId::BreakerHolds, event, note, &[], &[id.client]);
        }
    }

    fn kept_back(&mut self, event: &Event, settings: &Settings, id: CallId, now_us: u64, violations: &mut Violations) {
        let through = self.trials.len() as u64 + u64::from(self.succeeded);
        let may_try = self.rests_until_us.is_none_or(|until_us| now_us >= until_us) && through < u64::from(settings.probes);
        if may_try {
            let note = Note::new(&notes::BREAKER_TRIES_AGAIN_VIOLATED, whose(event, id));
            violations.at(PropertyId::BreakerTriesAgain, event, note, &[], &[id.client]);
        }
    }

    fn hears(&mut self, settings: &Settings, id: CallId, ok: bool, now_us: u64) {
        let opens = match self.rests_until_us {
            None => self.counts(settings, ok, now_us),
            Some(_) if self.trials.remove(&id) => {
                self.succeeded += u32::from(ok);
                if self.succeeded >= settings.probes {
                    *self = Watch::default();
                }
                !ok
            }
            Some(_) => false,
        };
        if opens {
            *self = Watch { rests_until_us: Some(now_us.saturating_add(settings.rest_us)), ..Watch::default() };
        }
    }

    /// Counts a result; true if too many have failed.
    fn counts(&mut self, settings: &Settings, ok: bool, now_us: u64) -> bool {
        let slice = now_us / (settings.window_us / SLICES).max(1);
        self.results.retain(|earlier, _| *earlier + SLICES > slice);
        let (succeeded, failed) = self.results.entry(slice).or_default();
        *(if ok { succeeded } else { failed }) += 1;
        let failed: u64 = self.results.values().map(|(_, failed)| failed).sum();
        let all: u64 = self.results.values().map(|(ok, failed)| ok + failed).sum();
        all >= u64::from(settings.least) && failed * 100 >= all * settings.percent
    }
}
