//! A region's database: a copy of each key, and the writes that it has executed lately.

use super::message::ABSENT;
use netsplit_base::{NodeMap, OpId, encode_fields};
use netsplit_replicated::kv::{KvResult, Op};
use netsplit_store::core::ap::{Actor, Conflicts, Context, Dependencies, Dot, Object, Stamp, Update, Version};
use netsplit_store::core::request::Op as StoreOp;
use netsplit_store::core::rules::Rules as StoreRules;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

/// The number of writes that are remembered per user. An older one is never executed, since it may be a duplicate.
const REMEMBERED: usize = 256;

/// The copy of each key.
pub(crate) type Items = BTreeMap<u32, Arc<Object>>;

/// A database.
#[derive(Clone, Debug)]
pub(crate) struct Database {
    /// The epoch of the writer that the contents come from. It stays 1 in modes without failovers.
    pub(crate) epoch: u64,
    items: Items,
    /// Each user's latest request numbers, ascending, and whether the write's condition held.
    executed: NodeMap<VecDeque<(u32, bool)>>,
}

encode_fields!(Database { epoch, items, executed });

/// The database's knowledge of a write request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Execution {
    New,
    Done { condition_held: bool },
    Forgotten,
}

/// A write with its place in the order of writes.
pub(super) struct Write<'a> {
    pub(super) id: OpId,
    pub(super) op: Op,
    pub(super) actor: Actor,
    pub(super) stamp: Stamp,
    /// The siblings that its user has read.
    pub(super) read: &'a [Dot],
}

impl Database {
    pub(super) fn new() -> Database {
        Database { epoch: 1, items: Items::new(), executed: NodeMap::new() }
    }

    pub(crate) fn items(&self) -> &Items {
        &self.items
    }

    pub(crate) fn get(&self, key: u32) -> Arc<Object> {
        self.items.get(&key).cloned().unwrap_or_default()
    }

    pub(super) fn set(&mut self, key: u32, object: Arc<Object>) {
        self.items.insert(key, object);
    }

    pub(super) fn execution(&self, id: OpId) -> Execution {
        let Some(executed) = self.executed.get(&id.client) else { return Execution::New };
        match executed.binary_search_by_key(&id.n, |(n, _)| *n) {
            Ok(at) => Execution::Done { condition_held: executed[at].1 },
            Err(0) if executed.len() == REMEMBERED => Execution::Forgotten,
            Err(_) => Execution::New,
        }
    }

    pub(super) fn remember(&mut self, id: OpId, condition_held: bool) {
        let executed = self.executed.entry(id.client).or_default();
        if let Err(at) = executed.binary_search_by_key(&id.n, |(n, _)| *n) {
            executed.insert(at, (id.n, condition_held));
        }
        if executed.len() > REMEMBERED {
            executed.pop_front();
        }
    }
}

impl Write<'_> {
    /// The new version and the copy that the write intends; `None` if its condition does not hold for the stored copy.
    pub(super) fn intended(&self, stored: &Object, conflicts: Conflicts) -> Option<(Version, Arc<Object>)> {
        let mut read = self.read.to_vec();
        let op = match self.op {
            Op::Put(_, value) => StoreOp::Put(value),
            Op::Add(_, amount) => StoreOp::Add(amount.into()),
            Op::Delete(_) => StoreOp::Delete,
            Op::CompareAndSwap { expected, new, .. }
                if stored.values() == Vec::from_iter((expected != ABSENT).then_some(expected)) =>
            {
                read.extend(stored.versions.iter().map(|version| version.dot));
                StoreOp::Put(new)
            }
            _ => return None,
        };
        let dot = Dot { actor: self.actor, n: stored.seen.get(self.actor).saturating_add(1) };
        let (context, dependencies) = (&Context::of_read(read), &Dependencies::default());
        let update = Update { id: self.id, op, dot, stamp: self.stamp, context, dependencies };
        let object = update.intended(stored, conflicts, StoreRules::RIGHT);
        let version = object.versions.iter().find(|version| version.dot == dot)?.clone();
        Some((version, Arc::new(object)))
    }
}

/// The result of an operation that has left a key's copy in this state.
pub(super) fn result(op: Op, object: &Object, condition_held: bool) -> KvResult {
    match op {
        Op::Get(_) => KvResult::Value(Some(object.values()).filter(|values| !values.is_empty()).map(Arc::new)),
        Op::Sum(_) => KvResult::Value(Some(Arc::new(vec![object.sum().cast_unsigned()]))),
        Op::CompareAndSwap { .. } => KvResult::Swapped(condition_held),
        _ => KvResult::Done,
    }
}
