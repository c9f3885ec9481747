//! Remembers the latest conflict that a replica has resolved. It is shown, and decides no verdict.

use crate::core::ap::{Change, Dot, Object, Version};
use crate::core::config::Config;
use netsplit_contract::conflict::{Conflict, ConflictingCopy, Resolution};
use std::sync::Arc;

/// Two copies that each had a write which the other lacked, and the result of their merge.
#[derive(Clone, Debug)]
pub(crate) struct Merge {
    pub(crate) key: u32,
    /// In the order of their writes.
    inputs: [Input; 2],
    result: Arc<Object>,
}

#[derive(Clone, Debug)]
struct Input {
    copy: Arc<Object>,
    /// The latest write that the other copy lacked.
    write: Version,
    written_us: u64,
}

impl Merge {
    /// The conflict in a change, if there is one. `written_us` gives the time of a write that nothing has replaced yet.
    pub(crate) fn of(change: &Change, incoming: &Arc<Object>, written_us: impl Fn(Dot) -> Option<u64>) -> Option<Merge> {
        let input = |copy: &Arc<Object>, other: &Object| {
            // A writer whose clock is behind can lose to the version that it meant to replace.
            let is_own = |version: &&Version| {
                !other.seen.covers(version.dot) || (!other.has(version.dot) && change.after.has(version.dot))
            };
            let own = copy.versions.iter().filter(is_own).filter_map(|version| Some((written_us(version.dot)?, version)));
            let (written_us, write) = own.max_by_key(|(at_us, _)| *at_us)?;
            Some(Input { copy: copy.clone(), write: write.clone(), written_us })
        };
        let (ours, theirs) = (input(&change.before, incoming)?, input(incoming, &change.before)?);
        // After a failover, one request can have two versions.
        let is_conflict = ours.write.op != theirs.write.op;
        let is_ours_first = (ours.written_us, ours.write.dot) < (theirs.written_us, theirs.write.dot);
        let inputs = if is_ours_first { [ours, theirs] } else { [theirs, ours] };
        is_conflict.then(|| Merge { key: change.key, inputs, result: change.after.clone() })
    }

    /// The merge as the cluster view draws it. `None` if a broken rule has dropped a write that the conflict rule keeps.
    pub(crate) fn conflict(&self, config: &Config) -> Option<Conflict> {
        let kept = self.inputs.each_ref().map(|input| self.result.has(input.write.dot));
        let resolution = match kept {
            [true, true] if self.result.has_conflict() => Resolution::Siblings,
            [true, true] if !self.inputs[0].write.is_register() => Resolution::Merged(self.result.text()),
            [true, false] | [false, true] if config.ap.conflicts.by_clock() => Resolution::LastWriter(usize::from(kept[1])),
            _ => return None,
        };
        let has_client_timestamps = config.ap.conflicts.by_clock() && config.ap.client_timestamps;
        let copies = self.inputs.each_ref().map(|Input { copy, write, written_us }| ConflictingCopy {
            value: copy.text(),
            writer: if has_client_timestamps { write.op.client } else { write.dot.actor.node },
            written_us: *written_us,
            timestamp: (write.stamp.wall_us, write.stamp.count),
        });
        Some(Conflict { key: self.key, copies, resolution })
    }
}
