//! Compares each change of a copy with what the writers intended, as far as they knew what they replaced.

use super::{PropertyId, Step, Violations, notes, replicas};
use crate::checks::AnyStore;
use crate::core::ap::{Actor, Cause, Change, Conflicts, Dot, Object, Replica, Vector, Version};
use crate::core::request::Op;
use crate::journal::conflict::Merge;
use crate::journal::losses::Losses;
use netsplit_base::encode::list;
use netsplit_base::{EventId, NodeId, Note, OpId, encode_fields};
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::Event;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The merge laws are tested on this many merges, and then on one in this many.
const SAMPLE: u64 = 128;

#[derive(Clone, Debug, Default)]
pub(super) struct Versions {
    /// The writes that no other write has replaced, by key and dot.
    current: BTreeMap<(u32, Dot), Write>,
    /// Everything that a replica's copy of a key has reflected since the replica started.
    reflected: BTreeMap<(NodeId, u32), Vector<Actor>>,
    /// Each client's latest applied request, by key.
    latest: BTreeMap<(NodeId, u32), u32>,
    /// Names a write that two coordinators applied.
    pub(super) twice: Option<Note>,
    merges: u64,
    pub(super) conflicts: u64,
    pub(super) losses: Losses,
    pub(super) latest_conflict: Option<Merge>,
}

encode_fields!(Versions { current, reflected => list(reflected.values()); skip latest, twice, merges, conflicts, losses, latest_conflict });

#[derive(Clone, Debug)]
struct Write {
    event: EventId,
    at_us: u64,
    intended: Arc<Object>,
    in_conflict: bool,
    /// The clients to which a read has returned it, ascending.
    readers: Vec<NodeId>,
}

encode_fields!(Write { intended, readers; skip event, at_us, in_conflict });

impl Write {
    fn earlier_than(&self, event: &Event) -> &[EventId] {
        if self.event == event.id { &[] } else { std::slice::from_ref(&self.event) }
    }
}

impl Versions {
    pub(super) fn restarted(&mut self, node: NodeId, replica: &Replica) {
        self.reflected.retain(|(other, _), _| *other != node);
        self.reflected.extend(replica.objects().map(|(key, object)| ((node, key), object.seen.clone())));
    }

    pub(super) fn read(&mut self, client: NodeId, key: u32, answer: &Object) {
        for version in &answer.versions {
            if let Some(write) = self.current.get_mut(&(key, version.dot))
                && let Err(at) = write.readers.binary_search(&client)
            {
                write.readers.insert(at, client);
            }
        }
    }

    /// With siblings, a put or delete may replace only what its client has written or read.
    fn may_replace(&self, &Step { world, .. }: &Step<'_, impl AnyStore>, op: OpId, key: u32, old: &Version) -> bool {
        let operations = world.history().operations();
        let mut latest_first = (0..operations.len()).rev().map(|at| &operations[at]);
        world.deployment().config().ap.conflicts != Conflicts::Siblings
            || old.op.client == op.client
            || self.current.get(&(key, old.dot)).is_none_or(|write| write.readers.contains(&op.client))
            || latest_first.find(|it| it.op == op).is_none_or(|it| !matches!(it.request.op, Op::Put(_) | Op::Delete))
    }

    pub(super) fn changed(&mut self, step: &Step<'_, impl AnyStore>, change: &Change, violations: &mut Violations) {
        self.remember_conflict(step.event, change);
        let incoming = match &change.cause {
            Cause::Write { op, dot, intended } => {
                if self.latest.insert((op.client, change.key), op.n) == Some(op.n) {
                    self.twice = Some(Note::new(&notes::WRITTEN_TWICE, [change.key.into(), op.client.0.into()]));
                }
                for replaced in change.before.versions.iter().filter(|version| !intended.has(version.dot)) {
                    if self.may_replace(step, *op, change.key, replaced) {
                        self.current.remove(&(change.key, replaced.dot));
                    }
                }
                if intended.has(*dot) {
                    self.current.insert(
                        (change.key, *dot),
                        Write {
                            event: step.event.id,
                            at_us: step.event.at_us,
                            intended: intended.clone(),
                            in_conflict: false,
                            readers: Vec::new(),
                        },
                    );
                }
                intended
            }
            Cause::Merge(theirs) => theirs,
            Cause::Cleanup => return,
        };
        self.check_losses(step, change, incoming, violations);
        self.losses.confirm(step.world, change.key);
        if !self.has_false_conflict(step, change, violations) && change.hint_for.is_none() {
            self.check_returns(step, change, violations);
        }
        self.count_siblings(change);
        if matches!(change.cause, Cause::Merge(_)) && !step.world.deployment().config().ap.conflicts.by_clock() {
            self.merges += 1;
            if self.merges < SAMPLE || self.merges.is_multiple_of(SAMPLE) {
                check_laws(step, change, incoming, violations);
            }
        }
    }

    fn remember_conflict(&mut self, event: &Event, change: &Change) {
        let (incoming, written) = match &change.cause {
            Cause::Write { dot, intended, .. } => (intended, Some(*dot)),
            Cause::Merge(theirs) => (theirs, None),
            Cause::Cleanup => return,
        };
        let written_us =
            |dot| if Some(dot) == written { Some(event.at_us) } else { Some(self.current.get(&(change.key, dot))?.at_us) };
        let earlier = self.latest_conflict.take().filter(|merge| written.is_none() || merge.key != change.key);
        self.latest_conflict = Merge::of(change, incoming, written_us).or(earlier);
    }

    fn check_losses(
        &mut self,
        &Step { event, node, world }: &Step<'_, impl AnyStore>,
        change: &Change,
        incoming: &Object,
        violations: &mut Violations,
    ) {
        let Change { key, before, after, .. } = change;
        for lost in before.versions.iter().chain(&incoming.versions).filter(|version| after.has_replaced(version)) {
            if let Some(write) = self.current.remove(&(*key, lost.dot))
                && after.versions.iter().all(|kept| kept.op != lost.op)
            {
                self.conflicts += 1;
                self.losses.dropped(*key, lost);
                if world.deployment().config().ap.conflicts.by_clock() {
                    continue;
                }
                let note =
                    Note::new(&notes::NO_LOSS_VIOLATED, [event.at_us, (*key).into(), node.0.into(), lost.op.client.0.into()]);
                violations.at(PropertyId::NoLoss, event, note, write.earlier_than(event), &[node, lost.op.client]);
            }
        }
    }

    fn has_false_conflict(
        &self,
        &Step { event, node, .. }: &Step<'_, impl AnyStore>,
        change: &Change,
        violations: &mut Violations,
    ) -> bool {
        let siblings = change.after.versions.iter().filter(|version| version.is_register());
        let mut writes = siblings.clone().filter_map(|version| self.current.get(&(change.key, version.dot)));
        let Some(newer) = writes.find(|write| siblings.clone().any(|other| write.intended.has_replaced(other))) else {
            return false;
        };
        let note = Note::new(&notes::TRUE_CONFLICTS_VIOLATED, [event.at_us, change.key.into(), node.0.into()]);
        violations.at(PropertyId::TrueConflicts, event, note, newer.earlier_than(event), &[node]);
        true
    }

    fn check_returns(
        &mut self,
        &Step { event, node, .. }: &Step<'_, impl AnyStore>,
        change: &Change,
        violations: &mut Violations,
    ) {
        let reflected = self.reflected.entry((node, change.key)).or_default();
        let is_back = |version: &Version| {
            reflected.covers(version.dot)
                && !change.before.has(version.dot)
                && !self.current.contains_key(&(change.key, version.dot))
        };
        if change.after.versions.iter().any(is_back) {
            let note = Note::new(&notes::NO_RESURRECTION_VIOLATED, [event.at_us, change.key.into(), node.0.into()]);
            violations.at(PropertyId::NoResurrection, event, note, &[], &[node]);
        }
        reflected.join(&change.after.seen);
    }

    /// Counts every sibling but the oldest, once for all replicas.
    fn count_siblings(&mut self, Change { key, after, .. }: &Change) {
        let siblings = after.versions.iter().filter(|version| version.is_register());
        let Some(oldest) = siblings.clone().min_by_key(|version| version.stamp) else { return };
        for version in siblings.filter(|version| version.content != oldest.content) {
            if let Some(write) = self.current.get_mut(&(*key, version.dot)) {
                self.conflicts += u64::from(!std::mem::replace(&mut write.in_conflict, true));
            }
        }
    }
}

/// Tests the two merged copies, with another replica's copy as the third.
fn check_laws(
    &Step { event, node, world }: &Step<'_, impl AnyStore>,
    change: &Change,
    b: &Arc<Object>,
    violations: &mut Violations,
) {
    let (config, a) = (world.deployment().config(), &change.before);
    let merge = |a: &Arc<Object>, b: &Arc<Object>| config.rules.merged(config.ap.conflicts, a, b);
    let others = replicas(world).filter(|(other, _)| *other != node && world.process(*other) == Process::Running);
    let c = others.flat_map(|(_, replica)| replica.copies(change.key)).find(|c| *c != a && *c != b).unwrap_or(a);
    let kind = if merge(a, a) != *a {
        &notes::LAWS_REPEATED
    } else if merge(a, b) != merge(b, a) || merge(&merge(a, b), c) != merge(a, &merge(b, c)) {
        &notes::LAWS_ORDER
    } else {
        return;
    };
    violations.at(PropertyId::Laws, event, Note::new(kind, [event.at_us, change.key.into(), node.0.into()]), &[], &[node]);
}
