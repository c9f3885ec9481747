//! Ways of storing data for which some models are not defined. Those judge the other operations, and are at best unknown.

use crate::entry::InSession;
use crate::fuel::Fuel;
use crate::{Call, DataType, Judgment, Model, Operation, Reason, weak};
use rustc_hash::{FxHashMap, FxHashSet};

/// How a system treats concurrent updates.
#[derive(Clone, Copy, Debug, Default)]
pub struct Storage {
    /// A list that is read holds concurrent values of a register. No single order explains such a read, and the models below
    /// sequential consistency are not defined for it.
    pub lists_are_siblings: bool,
    /// A counter or a set is one value. The session guarantees let a concurrent write replace a client's own, so a missing
    /// addition or element does not violate them.
    pub updates_overwrite: bool,
}

impl Storage {
    pub(super) fn reads_siblings(self, operation: &Operation) -> bool {
        self.lists_are_siblings && matches!(operation.call, Call::ReadList(_))
    }

    /// Judges a model below linearizability.
    pub(super) fn judge(self, entries: &[InSession<'_>], model: Model, fuel: &mut Fuel) -> Judgment {
        let contested = if self.updates_overwrite && model > Model::Causal { contested(entries) } else { FxHashSet::default() };
        let is_defined = |item: &&InSession<'_>| {
            let operation = item.entry.operation;
            model == Model::Sequential || !(self.reads_siblings(operation) || contested.contains(&operation.key))
        };
        let Some(undefined) = entries.iter().find(|item| !is_defined(item)) else {
            return weak::judge(entries, &[], model, fuel);
        };
        match weak::judge(&entries.iter().filter(is_defined).copied().collect::<Vec<_>>(), &[], model, fuel) {
            Judgment::Passes { .. } => Judgment::Unknown(Reason::NotReadOrWrite(undefined.entry.index)),
            judgment => judgment,
        }
    }
}

/// The counters and sets whose updates may be concurrent: they come from several sessions, or one has no answer.
fn contested(entries: &[InSession<'_>]) -> FxHashSet<u32> {
    let mut writers = FxHashMap::default();
    let is_concurrent = |InSession { entry, session }: &&InSession<'_>| {
        matches!(entry.call().data_type(), DataType::Counter | DataType::Set)
            && !entry.call().is_read()
            && (!entry.required || *writers.entry(entry.operation.key).or_insert(*session) != *session)
    };
    entries.iter().filter(is_concurrent).map(|item| item.entry.operation.key).collect()
}
