//! What a write does to an object under each conflict rule.

use super::vector::{Dependencies, Dot, Stamp};
use super::{Conflicts, Content, Object, Version};
use crate::core::request::Op;
use crate::core::rules::Rules;
use netsplit_base::{OpId, encode_fields};
use std::sync::Arc;

/// What a client knows of a key, and sends with a write.
#[derive(Clone, Debug, Default)]
pub struct Context {
    /// The merge of all its answers. The coordinator merges it first, so a vector never has gaps.
    pub(super) known: Arc<Object>,
    /// The versions in `known` that a read has returned.
    pub(super) read: Vec<Dot>,
}

encode_fields!(Context { known, read });

impl Context {
    /// The context of a client that has read these versions.
    pub fn of_read(read: Vec<Dot>) -> Context {
        Context { known: Arc::default(), read }
    }
}

/// A write at its coordinator.
pub struct Update<'a> {
    pub id: OpId,
    pub op: Op,
    pub dot: Dot,
    pub stamp: Stamp,
    pub context: &'a Context,
    pub dependencies: &'a Dependencies,
}

impl Update<'_> {
    /// The object that the writer intends: with the new version, and without those that it replaces.
    pub fn intended(&self, before: &Object, conflicts: Conflicts, rules: Rules) -> Object {
        let mut after = before.clone();
        after.versions.retain(|version| !self.replaces(version, conflicts));
        after.seen.raise(self.dot.actor, self.dot.n);
        after.dependencies.join(self.dependencies);
        let content = if conflicts.by_clock() { self.whole(before) } else { self.part(before, rules) };
        if let Some(content) = content {
            after.insert(&Version { dot: self.dot, stamp: self.stamp, op: self.id, content });
        }
        after
    }

    fn replaces(&self, old: &Version, conflicts: Conflicts) -> bool {
        match self.op {
            _ if conflicts.by_clock() => true,
            Op::Put(_) | Op::Delete if conflicts == Conflicts::Siblings => {
                self.context.read.contains(&old.dot) || (old.op.client == self.id.client && old.op.n <= self.id.n)
            }
            _ if old.content == Content::Deleted => true,
            Op::Add(_) | Op::Subtract(_) => old.share().is_some() && old.dot.actor == self.dot.actor,
            Op::Insert(element) | Op::Remove(element) => old.elements() == [element] || old.content == Content::Banned(element),
            Op::Assign(field, _) | Op::Unassign(field) => old.fields().iter().any(|(other, _)| *other == field),
            _ => true,
        }
    }

    /// The new part of a CRDT.
    fn part(&self, before: &Object, rules: Rules) -> Option<Content> {
        match self.op {
            Op::Insert(element) => Some(Content::Set([element].into())),
            Op::Remove(element) => rules.removal_marker(element),
            Op::Assign(field, value) => Some(Content::Map([(field, value)].into())),
            _ => self.scalar(before.share_of(self.dot.actor)),
        }
    }

    /// The whole new value.
    fn whole(&self, before: &Object) -> Option<Content> {
        let members_but = |element| before.members().into_iter().filter(move |other| *other != element);
        let fields_but = |field| before.fields().into_iter().filter(move |(other, _)| *other != field);
        match self.op {
            Op::Insert(element) => Some(Content::Set(members_but(element).chain([element]).collect())),
            Op::Remove(element) => Some(Content::Set(members_but(element).collect())),
            Op::Assign(field, value) => Some(Content::Map(fields_but(field).chain([(field, value)]).collect())),
            Op::Unassign(field) => Some(Content::Map(fields_but(field).collect())),
            _ => self.scalar(before.sum()),
        }
    }

    fn scalar(&self, sum: i64) -> Option<Content> {
        match self.op {
            Op::Put(value) | Op::Resolve(value) => Some(Content::Value(value)),
            Op::Delete => Some(Content::Deleted),
            Op::Add(amount) => Some(Content::Sum(sum.saturating_add_unsigned(amount))),
            Op::Subtract(amount) => Some(Content::Sum(sum.saturating_sub_unsigned(amount))),
            _ => None,
        }
    }
}
