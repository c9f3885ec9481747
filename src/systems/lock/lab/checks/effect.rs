//! Mutual exclusion as the resource sees it: no older holder's write is accepted after a newer holder's. Holders are ordered by
//! when their locks were granted, not by when they expire.
//!
//! A write counts once it is on the resource's disk. One lost in a crash before that had no effect and was never acknowledged.
//! A write that the disk loses later still counts.

use super::notes;
use super::{PropertyId, Violations};
use crate::core::message::{Accepted, Token};
use crate::core::resource::{Resource, WriteDecision};
use crate::core::role::Holder;
use crate::core::session::SessionEvent;
use netsplit_base::encode::{items, list};
use netsplit_base::{EventId, NodeId, Note, encode_fields};
use netsplit_sim::trace::{Event, EventKind};
use std::collections::{BTreeMap, VecDeque};

/// How many grants are remembered. The order of two forgotten grants is unknown.
const GRANTS_MAX: usize = 4_096;

/// The checker's record of grants and accepted writes.
#[derive(Clone, Debug, Default)]
pub(super) struct Effects {
    grants: u64,
    /// The sequence number of each token's grant.
    nth: BTreeMap<Token, u64>,
    /// How many of the earliest grants have been forgotten.
    forgotten: u64,
    /// By key: the newest grant of which a write was accepted, its token, and that write.
    newest: BTreeMap<u32, (u64, Token, EventId)>,
    /// Accepted writes that are not on disk yet, oldest first.
    unsynced: VecDeque<Accepted>,
    /// The number of records on the resource's disk after its last step.
    records: u32,
    /// Set when writes arrived under two locks whose order is unknown.
    pub(super) lost: bool,
}

// Encodes the order of grants relative to each other and to the newest write.
encode_fields!(Effects {
    lost, unsynced,
    nth => list(nth.iter().map(|(token, nth)| (token, grants - nth))),
    newest => items(newest.iter().map(|(key, (nth, ..))| (key, grants - nth)));
    skip grants, forgotten, records
});

impl Effects {
    /// Checks a client's last step.
    pub(super) fn client(&mut self, _: &Event, client: Holder<'_>) {
        for observation in client.deeds {
            if let SessionEvent::Granted { token, .. } = observation {
                self.granted(*token);
            }
        }
    }

    fn granted(&mut self, token: Token) {
        self.grants += 1;
        self.nth.insert(token, self.grants);
        if self.nth.len() > GRANTS_MAX {
            self.forgotten = self.grants - GRANTS_MAX as u64 / 2;
            self.nth.retain(|_, nth| *nth > self.forgotten);
        }
    }

    /// The sequence number of this lock's grant: 0 if it was never granted, `None` if forgotten.
    fn nth(&self, token: Token) -> Option<u64> {
        self.nth.get(&token).copied().or((self.forgotten == 0).then_some(0))
    }

    /// Checks the resource's last step, after which its disk has this many `records`. It writes one for each accepted write.
    pub(super) fn resource(
        &mut self,
        event: &Event,
        node: NodeId,
        resource: &Resource,
        records: u32,
        violations: &mut Violations,
    ) {
        if resource.config().consensus.permits > 1 {
            // Holders of a semaphore write side by side.
            return;
        }
        // At a start, these are the writes that reached the disk during the crash.
        let saved = records.saturating_sub(std::mem::replace(&mut self.records, records));
        for _ in 0..saved {
            let Some(write) = self.unsynced.pop_front() else { break };
            self.accepted(event, node, write, violations);
        }
        if event.kind == EventKind::Started {
            self.unsynced.clear();
        }
        let accepted = resource.observations().iter().filter(|observation| observation.ruling == WriteDecision::Accepted);
        self.unsynced.extend(accepted.map(|observation| observation.write));
    }

    fn accepted(&mut self, event: &Event, node: NodeId, write: Accepted, violations: &mut Violations) {
        let nth = self.nth(write.token);
        if let Some((newest, token, accepted)) = self.newest.get(&write.key).filter(|(_, token, _)| *token != write.token) {
            // A forgotten grant is older than any remembered one.
            if nth.map_or(*newest > self.forgotten, |nth| nth < *newest) {
                let (client, by) = (write.token.client, token.client);
                let note = Note::new(&notes::EFFECT_VIOLATED, [event.at_us, client.0.into(), by.0.into(), write.key.into()]);
                return violations.at(PropertyId::Effect, event, note, &[*accepted], &[client, by, node]);
            }
            self.lost |= nth.is_none();
        }
        self.newest.insert(write.key, (nth.unwrap_or(0), write.token, event.id));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_base::Place;
    use netsplit_base::ids::PlaceKind;

    /// Clients 1 and 2 have had locks, and then client 3 had thousands.
    #[test]
    fn the_order_of_two_grants_is_unknown_only_if_both_were_pruned() {
        let token = |client, op| Token { client: NodeId(client), op, attempt: 1 };
        let id = EventId::new(Place::of_node(PlaceKind::Node, NodeId(5)), 1);
        let (cause, item) = (EventId::NONE, EventId::NONE);
        let event = Event { id, at_us: 1, cause, item, kind: EventKind::Persisted, sub: 0, peer: NodeId(5), detail: 0 };
        let (first, second, newest) = (token(6, 0), token(7, 0), |others| token(8, others - 1));
        let many = GRANTS_MAX as u32 + 1;
        for (others, writes, is_violated, lost) in [
            (1, [second, first], true, false),
            (many, [second, first], false, true),
            (many, [first, first], false, false),
            (many, [newest(many), first], true, false),
            (many, [first, newest(many)], false, false),
        ] {
            let (mut effects, mut violations) = (Effects::default(), Violations::default());
            let grants = [first, second].into_iter().chain((0..others).map(|op| token(8, op)));
            grants.for_each(|token| effects.granted(token));
            for token in writes {
                effects.accepted(&event, NodeId(5), Accepted { key: 0, token, fence: 0, value: 0 }, &mut violations);
            }
            assert_eq!((violations.has(PropertyId::Effect), effects.lost), (is_violated, lost), "{others}: {writes:?}");
        }
    }
}
