//! Liveness properties of locks, in forms that a run can contradict:
//! - no node refuses a key because of an entry that has expired by the node's own monotonic clock (lease expiry);
//! - an attempt asks all nodes at once, and is not open any more when its waiting time is over (bounded attempt);
//! - the resource rejects no write with the highest fencing token (holder access);
//! - attempts that split the votes do not go on splitting them while no client holds the lock (no livelock).

use super::notes;
use super::{PropertyId, Violations};
use crate::core::config::{Config, Variant};
use crate::core::node::{LockNode, NodeEvent};
use crate::core::resource::{WriteDecision, WriteEvent};
use crate::core::role::Holder;
use crate::core::session::{Phase, SessionEvent};
use netsplit_base::encode::{items, list};
use netsplit_base::{LocalTime, NodeId, Note, encode_fields};
use netsplit_contract::pauses::Pauses;
use netsplit_replicated::quorum::majority;
use netsplit_sim::trace::Event;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of split votes in a row.
const SPLITS_MAX: u32 = 12;

/// The checker's record of attempts.
#[derive(Clone, Debug, Default)]
pub(super) struct Liveness {
    /// By key: attempts in a row that split the votes.
    splits: BTreeMap<u32, u32>,
    /// The keys among them on which a client has given up after such an attempt.
    given_up: BTreeSet<u32>,
    /// By key: the highest fencing token of an accepted write.
    fences: BTreeMap<u32, u64>,
    pauses: Pauses,
}

encode_fields!(Liveness { fences => (list(fences.keys()), list(fences.values())), splits => items(splits), given_up => list(given_up.iter()), pauses });

impl Liveness {
    /// Checks a client's last step. `is_leased` says whether the lock is or was held, so that an attempt had to fail.
    pub(super) fn client(
        &mut self,
        event: &Event,
        node: NodeId,
        client: Holder<'_>,
        is_leased: impl Fn(u32) -> bool,
        violations: &mut Violations,
    ) {
        for observation in client.deeds {
            match observation {
                SessionEvent::Began(_, asked) if *asked < client.config.nodes() => {
                    let args = [event.at_us, node.0.into(), u64::from(*asked), client.config.nodes().into()];
                    let note = Note::new(&notes::BOUNDED_ATTEMPT_VIOLATED_ASKED, args);
                    violations.at(PropertyId::BoundedAttempt, event, note, &[], &[node]);
                }
                SessionEvent::Failed(key, token, yes, refused) => {
                    if is_leased(*key) {
                        self.end_splits(*key);
                    } else if *yes > 0 && *refused && *yes < majority(client.config.nodes()) {
                        self.count_split(event, node, *key, violations);
                        if client.sessions.iter().all(|session| session.token != *token) {
                            self.given_up.insert(*key);
                        }
                    }
                }
                SessionEvent::Granted { key, .. } => self.end_splits(*key),
                _ => {}
            }
        }
    }

    /// The reason why a livelock is not ruled out: a client has stopped splitting the vote only by giving up.
    pub(super) fn possible_livelock(&self) -> Option<Note> {
        self.given_up.first().map(|key| Note::new(&notes::NO_LIVELOCK_GIVEN_UP, [u64::from(*key)]))
    }

    fn end_splits(&mut self, key: u32) {
        self.splits.remove(&key);
        self.given_up.remove(&key);
    }

    fn count_split(&mut self, event: &Event, node: NodeId, key: u32, violations: &mut Violations) {
        let splits = self.splits.entry(key).or_default();
        *splits += 1;
        if *splits > SPLITS_MAX {
            let note = Note::new(&notes::NO_LIVELOCK_VIOLATED, [event.at_us, u64::from(*splits), key.into()]);
            violations.at(PropertyId::NoLivelock, event, note, &[], &[node]);
        }
    }

    /// Checks after any event that no attempt has outlasted its timeout. Only Redlock has attempts.
    pub(super) fn attempts<'a, I: Iterator<Item = (NodeId, Holder<'a>, LocalTime)>>(
        &mut self,
        event: &Event,
        config: &Config,
        (all, clock): (impl Fn() -> I, impl Fn(NodeId) -> LocalTime),
        violations: &mut Violations,
    ) {
        if let Some(node) = event.node() {
            self.pauses.event(event.kind, node, || clock(node).monotonic_us);
        }
        if config.variant != Variant::Redlock || violations.has(PropertyId::BoundedAttempt) {
            return;
        }
        for (node, client, now) in all() {
            for session in client.sessions {
                let (Phase::Asking(round) | Phase::Raising(round)) = &session.phase else { continue };
                let open_us = now.monotonic_us.saturating_sub(round.began_us);
                let due_us = round.began_us.saturating_add(config.node_timeout_us);
                if now.monotonic_us > self.pauses.latest_us(node, due_us) {
                    let args = [event.at_us, node.0.into(), open_us, config.node_timeout_us];
                    let note = Note::new(&notes::BOUNDED_ATTEMPT_VIOLATED, args);
                    violations.at(PropertyId::BoundedAttempt, event, note, &[], &[node]);
                }
            }
        }
    }

    /// Checks the decisions of the resource's last step, whatever it says that its highest fencing token is.
    pub(super) fn resource(&mut self, event: &Event, node: NodeId, decisions: &[WriteEvent], violations: &mut Violations) {
        for WriteEvent { write, ruling: decision, .. } in decisions {
            let (client, greatest) = (write.token.client, self.fences.entry(write.key).or_default());
            match *decision {
                WriteDecision::Accepted => *greatest = write.fence.max(*greatest),
                // The resource's own figure is lower after a crash that lost a write.
                WriteDecision::Overtaken(claimed) if write.fence >= claimed.min(*greatest) => {
                    let args = [event.at_us, node.0.into(), client.0.into(), write.fence];
                    let note = Note::new(&notes::HOLDER_SERVED_VIOLATED, args);
                    violations.at(PropertyId::HolderServed, event, note, &[], &[client, node]);
                }
                WriteDecision::Overtaken(_) | WriteDecision::Unproved => {}
            }
        }
    }
}

/// Checks a lock node's last step.
pub(super) fn node(event: &Event, node: NodeId, lock: &LockNode, now: LocalTime, violations: &mut Violations) {
    if let Some(NodeEvent::Refused(entry)) = lock.observation() {
        let age_us = now.monotonic_us.saturating_sub(entry.since.monotonic_us);
        if age_us >= entry.ttl_us {
            let args = [event.at_us, node.0.into(), entry.token.client.0.into(), age_us - entry.ttl_us];
            let note = Note::new(&notes::LEASES_END_VIOLATED, args);
            violations.at(PropertyId::LeasesEnd, event, note, &[], &[node, entry.token.client]);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks::test_event;
    use crate::core::message::{Accepted, Token};

    #[test]
    fn a_resource_that_claims_a_token_it_never_accepted_denies_the_holder() {
        let decision = |fence, decision| {
            let write = Accepted { key: 0, token: Token { client: NodeId(6), op: 0, attempt: 1 }, fence, value: 0 };
            WriteEvent { nth: 0, write, shown: None, ruling: decision }
        };
        for (accepted, is_violated) in [(9, false), (5, true)] {
            let (mut liveness, mut violations) = (Liveness::default(), Violations::default());
            let decisions = [decision(accepted, WriteDecision::Accepted), decision(7, WriteDecision::Overtaken(9))];
            liveness.resource(&test_event(), NodeId(5), &decisions, &mut violations);
            assert_eq!(violations.has(PropertyId::HolderServed), is_violated, "after fencing token {accepted}");
        }
    }
}
