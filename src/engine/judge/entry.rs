//! Operations as the checks see them: without those that failed, and grouped by key or by session.

use super::{Call, Operation, Outcome, Value};
use rustc_hash::FxHashMap;

/// An operation that succeeded, or an update with an unknown outcome.
#[derive(Clone, Copy)]
pub(super) struct Entry<'a> {
    pub(super) operation: &'a Operation,
    /// Its index in the history.
    pub(super) index: u32,
    /// It must take effect. False if its outcome is unknown, or to test whether evidence can do without it.
    pub(super) required: bool,
}

impl<'a> Entry<'a> {
    pub(super) fn new(index: u32, operation: &'a Operation) -> Entry<'a> {
        Entry { operation, index, required: operation.outcome == Outcome::Ok }
    }

    pub(super) fn call(&self) -> &'a Call {
        &self.operation.call
    }

    pub(super) fn invoked(&self) -> u32 {
        self.operation.invoked
    }

    pub(super) fn deadline(&self) -> u32 {
        self.operation.deadline()
    }

    pub(super) fn is_answered(&self) -> bool {
        self.operation.outcome == Outcome::Ok
    }

    /// Whether it is a compare-and-set that found another value.
    pub(super) fn is_mismatch(&self) -> bool {
        self.is_answered() && matches!(self.call(), Call::Cas { swapped: false, .. })
    }

    /// The list that it stores in a register if it takes effect.
    pub(super) fn written(&self) -> Option<&'a [Value]> {
        match self.call() {
            Call::Write(value) | Call::Cas { new: value, .. } if !self.is_mismatch() => Some(value.as_list()),
            Call::WriteList(list) => Some(list),
            _ => None,
        }
    }

    /// The list that it has read from a register.
    pub(super) fn read(&self) -> Option<&'a [Value]> {
        self.call().list_read()
    }

    /// The entry if only the operations in the sorted list `kept` are required. An optional read says nothing.
    pub(super) fn relaxed(self, kept: &[u32]) -> Option<Entry<'a>> {
        let required = self.required && kept.binary_search(&self.index).is_ok();
        (required || !(self.call().is_read() || self.is_mismatch())).then_some(Entry { required, ..self })
    }
}

pub(super) fn entries<'a>(operations: impl Iterator<Item = &'a Operation>) -> impl Iterator<Item = Entry<'a>> {
    (0..).zip(operations).filter(|(_, operation)| operation.matters()).map(|(index, operation)| Entry::new(index, operation))
}

/// The entries of each key, in the order of their calls.
pub(super) fn by_key(operations: &[Operation]) -> Vec<Vec<Entry<'_>>> {
    split(entries(operations.iter()), |entry| entry.operation.key)
}

/// Groups items by a number. Groups and their items keep the order of first appearance.
pub(super) fn split<T>(items: impl Iterator<Item = T>, number: impl Fn(&T) -> u32) -> Vec<Vec<T>> {
    let mut places = FxHashMap::default();
    let mut groups: Vec<Vec<T>> = Vec::new();
    for item in items {
        let place = *places.entry(number(&item)).or_insert(groups.len());
        match groups.get_mut(place) {
            Some(group) => group.push(item),
            None => groups.push(vec![item]),
        }
    }
    groups
}

/// The first operation on a key whose data type differs from the others'.
pub(super) fn of_another_type(entries: &[Entry<'_>]) -> Option<u32> {
    let data_type = entries.first()?.call().data_type();
    entries.iter().find(|entry| entry.call().data_type() != data_type).map(|entry| entry.index)
}

/// An entry with its session. It follows the earlier *required* entries of that session.
#[derive(Clone, Copy)]
pub(super) struct InSession<'a> {
    pub(super) entry: Entry<'a>,
    pub(super) session: u32,
}

/// All entries. A client is one session; if it calls again before an answer has come, it uses a further one. Each of
/// the `restarts`, a sorted list of clients with moments, ends its client's sessions.
pub(super) fn in_sessions<'a>(operations: impl Iterator<Item = &'a Operation>, restarts: &[(u32, u32)]) -> Vec<InSession<'a>> {
    // By client and restart: each session's number, and the moment from which it is free.
    let mut clients: FxHashMap<(u32, usize), Vec<(u32, u32)>> = FxHashMap::default();
    let assign = |entry: Entry<'a>| {
        let client = entry.operation.client;
        let restart = restarts.partition_point(|restart| *restart <= (client, entry.invoked()));
        let sessions = clients.entry((client, restart)).or_default();
        let free = sessions.iter().position(|(_, free_from)| *free_from <= entry.invoked()).unwrap_or_else(|| {
            sessions.push((entry.index, 0));
            sessions.len() - 1
        });
        if entry.required {
            sessions[free].1 = entry.deadline();
        }
        InSession { entry, session: sessions[free].0 }
    };
    entries(operations).map(assign).collect()
}

/// For each entry, the position of the one that it follows in its session.
pub(super) fn predecessors(entries: &[InSession<'_>]) -> Vec<Option<u32>> {
    let mut last = FxHashMap::default();
    let previous = |(at, item): (u32, &InSession<'_>)| {
        if item.entry.required { last.insert(item.session, at) } else { last.get(&item.session).copied() }
    };
    (0..).zip(entries).map(previous).collect()
}

/// The numbers below `count`, sorted by a key; equal keys keep their order.
pub(super) fn sorted_by(count: usize, key: impl Fn(usize) -> u32) -> impl Iterator<Item = usize> {
    let mut packed: Vec<u64> = (0..count).map(|at| u64::from(key(at)) << 32 | at as u64).collect();
    netsplit_base::sorted::sort(&mut packed);
    packed.into_iter().map(|pair| pair as u32 as usize)
}
