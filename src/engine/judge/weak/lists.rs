//! Read-your-writes and monotonic reads on lists that clients append to.
//!
//! Both guarantees ask only that a read contains certain writes, in any order (Terry et al., 1994). So a read violates them if
//! an element has gone missing, and no write of the whole list can have replaced it. Finding no such read proves nothing.

use crate::content::sorted;
use crate::entry::{Entry, InSession, split};
use crate::fuel::{Exhausted, Fuel};
use crate::{Call, Model, Value};
use rustc_hash::FxHashSet;

/// Whether some read lacks a write that the model requires it to contain.
pub(super) fn misses_a_write(
    entries: &[InSession<'_>],
    initial: &[Value],
    model: Model,
    fuel: &mut Fuel,
) -> Result<bool, Exhausted> {
    let appends = entries.iter().map(|item| item.entry).filter(|entry| matches!(entry.call(), Call::Append(_)));
    let lists: FxHashSet<u32> = appends.map(|entry| entry.operation.key).collect();
    for items in split(entries.iter().filter(|item| lists.contains(&item.entry.operation.key)), |item| item.entry.operation.key) {
        let list = List {
            initial,
            writes: items.iter().filter_map(|item| Some((item.entry.index, item.entry.written()?))).collect(),
            appended: items.iter().flat_map(|item| suffix(&item.entry)).copied().collect(),
        };
        for session in split(items.into_iter().filter(|item| item.entry.required), |item| item.session) {
            if (matches!(model, Model::Causal | Model::ReadYourWrites) && list.misses_own_write(&session, fuel)?)
                || (matches!(model, Model::Causal | Model::MonotonicReads) && list.misses_earlier_read(&session, fuel)?)
            {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

/// Everything that may have happened to one key.
struct List<'a> {
    initial: &'a [Value],
    /// The writes of the whole list, with their indexes in the history.
    writes: Vec<(u32, &'a [Value])>,
    appended: FxHashSet<Value>,
}

impl List<'_> {
    fn misses_own_write(&self, session: &[&InSession<'_>], fuel: &mut Fuel) -> Result<bool, Exhausted> {
        let (mut own_writes, mut start, mut appended) = (FxHashSet::default(), self.initial, Vec::new());
        for InSession { entry, .. } in session {
            appended.extend(suffix(entry));
            if let Some(written) = entry.written() {
                own_writes.insert(entry.index);
                (start, appended) = (written, Vec::new());
            }
            let Some(read) = entry.read() else { continue };
            fuel.spend(8 + 4 * (read.len() + appended.len()))?;
            if !read.strip_prefix(start).is_some_and(|rest| contains(rest, &appended))
                && self.origins(read, fuel)?.iter().all(|write| own_writes.contains(write))
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn misses_earlier_read(&self, session: &[&InSession<'_>], fuel: &mut Fuel) -> Result<bool, Exhausted> {
        let reads = session.iter().filter_map(|item| item.entry.read());
        for (earlier, later) in reads.clone().zip(reads.skip(1)) {
            fuel.spend(8 + 4 * (earlier.len() + later.len()))?;
            if contains(later, earlier) {
                continue;
            }
            let (before, after) = (self.origins(earlier, fuel)?, self.origins(later, fuel)?);
            let same_origin = after.len() == 1 && after == before && !self.grows_from(self.initial, earlier);
            if after.is_empty() || same_origin {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// The writes from which appends can lead to a list that was read.
    fn origins(&self, read: &[Value], fuel: &mut Fuel) -> Result<Vec<u32>, Exhausted> {
        fuel.spend(self.writes.len().saturating_mul(1 + read.len()))?;
        Ok(self.writes.iter().filter(|(_, written)| self.grows_from(written, read)).map(|(index, _)| *index).collect())
    }

    fn grows_from(&self, start: &[Value], read: &[Value]) -> bool {
        read.strip_prefix(start).is_some_and(|rest| rest.iter().all(|element| self.appended.contains(element)))
    }
}

fn suffix<'a>(entry: &Entry<'a>) -> &'a [Value] {
    if let Call::Append(suffix) = entry.call() { suffix } else { &[] }
}

/// Whether a list has each of the elements at least as often, in any order.
fn contains(list: &[Value], elements: &[Value]) -> bool {
    list.starts_with(elements) || {
        let mut rest = sorted(list).into_iter();
        sorted(elements).into_iter().all(|element| rest.any(|other| other == element))
    }
}
