//! A replica's background work: hinted handoff and anti-entropy.

use super::super::merkle::Branch;
use super::super::{Body, Node, Object, Repair, Timer, notes};
use super::{Cause, Change, Replica};
use crate::core::decisions;
use netsplit_base::{NodeId, Note};
use netsplit_node::Effects;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

impl Replica {
    pub(super) fn arm_sync(&self, out: &mut Effects<Node>) {
        let every_us = self.config.ap.sync_us;
        out.set_timer(Timer::Sync, every_us, every_us.saturating_add(every_us / 8));
    }

    pub(super) fn sync(&mut self, out: &mut Effects<Node>) {
        self.arm_sync(out);
        let rules = self.config.rules;
        if rules.forgets_by_age() {
            self.forget(out);
        }
        if rules.repairs(Repair::Handoff) {
            self.hand_off(out);
        } else if !self.hints.is_empty() {
            out.decision(&decisions::WITHHOLDS_HINTS, []);
        }
        if rules.repairs(Repair::AntiEntropy) {
            self.send_roots(out);
        } else {
            out.decision(&decisions::SKIPS_ANTI_ENTROPY, []);
        }
    }

    fn forget(&mut self, out: &mut Effects<Node>) {
        for (key, before) in self.objects.clone() {
            let after = self.aged(before.clone());
            if after != before {
                out.note(Note::new(
                    if after.versions.len() < before.versions.len() { &notes::PURGES } else { &notes::PRUNES },
                    [key.into()],
                ));
                self.commit(Change { key, hint_for: None, before, after, cause: Cause::Cleanup }, out);
            }
        }
    }

    /// A home that has been silent since the previous round gets only one hint, as a probe.
    fn hand_off(&mut self, out: &mut Effects<Node>) {
        let mut homes = BTreeSet::new();
        for ((key, home), object) in self.hints.clone() {
            if homes.insert(home) || !self.silent.contains(&home) {
                self.send(home, Body::Handoff { key, object }, out);
                self.release_hint(key, home, false, out);
                if out.wants_decisions() {
                    let keeps = self.hints.contains_key(&(key, home));
                    out.decision(&decisions::AWAITS_HANDOFF, [home.0.into(), keeps.into()]);
                }
            }
        }
        self.silent.extend(homes);
    }

    pub(super) fn release_hint(&mut self, key: u32, home: NodeId, acknowledged: bool, out: &mut Effects<Node>) {
        if self.config.rules.may_drop_hint(acknowledged)
            && let Some(before) = self.hints.get(&(key, home)).cloned()
        {
            out.note(Note::new(&notes::HANDS_OFF, [key.into(), home.0.into()]));
            self.commit(Change { key, hint_for: Some(home), before, after: Arc::default(), cause: Cause::Cleanup }, out);
        }
    }

    /// Partners take turns, which bounds the rounds until all copies agree.
    fn send_roots(&mut self, out: &mut Effects<Node>) {
        let (ring, me) = (self.ring, self.me.node);
        let shares_keys = |other: &NodeId| *other != me && ring.shared(me, *other).next().is_some();
        let Some(partner) = ring.walk(u32::from(self.partner.0) + 1).find(shares_keys) else { return };
        self.partner = partner;
        out.decision(&decisions::SENDS_HASHES, [partner.0.into()]);
        let roots = ring.shared(me, partner).map(Branch::root).map(|root| (root, self.merkle.hash(root))).collect();
        self.send(partner, Body::Compare(roots), out);
    }

    pub(super) fn compare(&mut self, from: NodeId, hashes: &[(Branch, u64)], out: &mut Effects<Node>) {
        let (mut deeper, mut wanted) = (Vec::new(), Vec::new());
        for (branch, _) in hashes.iter().filter(|(branch, hash)| self.merkle.hash(*branch) != *hash) {
            match self.merkle.children(*branch) {
                Some(children) => deeper.extend(children),
                None => wanted.push(*branch),
            }
        }
        if !deeper.is_empty() {
            self.send(from, Body::Compare(deeper), out);
        }
        if !wanted.is_empty() {
            out.note(Note::new(&notes::DIFFERS, [from.0.into()]));
            self.send(from, Body::Exchange { objects: self.objects_in(&wanted), wanted }, out);
        }
    }

    pub(super) fn exchange(
        &mut self,
        from: NodeId,
        received: Vec<(u32, Arc<Object>)>,
        wanted: &[Branch],
        out: &mut Effects<Node>,
    ) {
        let mut theirs = BTreeMap::new();
        for (key, object) in received {
            self.merge(from, key, object.clone(), out);
            theirs.insert(key, object);
        }
        let mut objects = self.objects_in(wanted);
        objects.retain(|(key, object)| theirs.get(key) != Some(object));
        if !objects.is_empty() {
            self.send(from, Body::Exchange { objects, wanted: Vec::new() }, out);
        }
    }

    fn objects_in(&self, branches: &[Branch]) -> Vec<(u32, Arc<Object>)> {
        let keys = branches.iter().flat_map(|branch| self.merkle.keys(*branch));
        keys.filter_map(|key| Some((key, self.objects.get(&key)?.clone()))).collect()
    }
}
