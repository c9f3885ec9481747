//! What an operation does to each of its keys, as other operations see it.

use crate::entry::{Entry, sorted_by};
use crate::{Call, Value};
use std::borrow::Cow;

/// The sum of an operation's steps on one key.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Access<'a> {
    pub(super) key: u32,
    /// The list that the key must hold beforehand.
    pub(super) needs: Option<&'a [Value]>,
    /// The key must hold anything but that list.
    pub(super) negated: bool,
    /// Whether `stores` replaces the key's list. Otherwise it is appended.
    pub(super) replaces: bool,
    pub(super) stores: Cow<'a, [Value]>,
}

impl<'a> Access<'a> {
    pub(super) fn writes(&self) -> bool {
        self.replaces || !self.stores.is_empty()
    }

    /// Adds a read. Returns false if it contradicts the earlier steps.
    fn read(&mut self, list: &'a [Value]) -> bool {
        if self.replaces {
            return *self.stores == *list;
        }
        list.strip_suffix(&*self.stores).is_some_and(|before| *self.needs.get_or_insert(before) == before)
    }

    fn update(&mut self, call: &'a Call, entry: &Entry<'_>) {
        if let Call::Cas { expected, .. } = call {
            (self.needs, self.negated) = (Some(expected.as_list()), entry.is_mismatch());
        }
        let Some(list) = call.list_stored().filter(|_| !self.negated) else { return };
        match call {
            Call::Append(_) if self.stores.is_empty() => self.stores = list.into(),
            Call::Append(_) => self.stores.to_mut().extend_from_slice(list),
            _ => (self.replaces, self.stores) = (true, list.into()),
        }
    }
}

/// One access for each key, or `None` if the steps contradict each other. Reads count only `with_reads`.
pub(super) fn accesses<'a>(entry: &Entry<'a>, with_reads: bool) -> Option<Vec<Access<'a>>> {
    let steps: Vec<(u32, &'a Call)> = entry.operation.steps().filter(|(_, call)| with_reads || !call.is_read()).collect();
    let mut accesses: Vec<Access<'a>> = Vec::with_capacity(steps.len());
    for (key, call) in sorted_by(steps.len(), |at| steps[at].0).map(|at| steps[at]) {
        if accesses.last().is_none_or(|last| last.key != key) {
            accesses.push(Access { key, needs: None, negated: false, replaces: false, stores: Cow::Borrowed(&[]) });
        }
        let access = accesses.last_mut()?;
        match call.list_read() {
            Some(list) if !access.read(list) => return None,
            Some(_) => {}
            None => access.update(call, entry),
        }
    }
    Some(accesses)
}
