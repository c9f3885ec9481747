//! Every acknowledged write is reflected in some copy or hint.

use super::{PropertyId, Step, Violations, notes, replicas};
use crate::checks::AnyStore;
use crate::core::ap::{Actor, Dot, Vector};
use netsplit_base::encode::list;
use netsplit_base::{Note, encode_fields};
use std::collections::BTreeMap;

/// The acknowledged writes, by key.
#[derive(Clone, Debug, Default)]
pub(super) struct Durability(BTreeMap<u32, Vector<Actor>>);

encode_fields!(Durability(acknowledged => (list(acknowledged.keys()), list(acknowledged.values()))));

impl Durability {
    /// The dot is missing if the client reported success without an answer.
    pub(super) fn acknowledged(
        &mut self,
        step: &Step<'_, impl AnyStore>,
        key: u32,
        dot: Option<Dot>,
        violations: &mut Violations,
    ) {
        let Some(dot) = dot else {
            let note = Note::new(&notes::STORED_UNCONFIRMED, [step.event.at_us, key.into(), step.node.0.into()]);
            return violations.at(PropertyId::Stored, step.event, note, &[], &[step.node]);
        };
        self.0.entry(key).or_default().raise(dot.actor, dot.n);
        self.check(step, key, violations);
    }

    pub(super) fn check(&self, step: &Step<'_, impl AnyStore>, key: u32, violations: &mut Violations) {
        let is_stored = |dot| replicas(step.world).any(|(_, replica)| replica.copies(key).any(|copy| copy.seen.covers(dot)));
        if self.0.get(&key).is_some_and(|writes| writes.iter().any(|(actor, n)| !is_stored(Dot { actor, n }))) {
            let note = Note::new(&notes::STORED_VIOLATED, [step.event.at_us, key.into()]);
            violations.at(PropertyId::Stored, step.event, note, &[], &[step.node]);
        }
    }

    pub(super) fn check_all(&self, step: &Step<'_, impl AnyStore>, violations: &mut Violations) {
        self.0.keys().for_each(|key| self.check(step, *key, violations));
    }
}
