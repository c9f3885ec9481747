//! Reports the operands behind timestamps and merges, for the algorithm beside the picture.

use super::Replica;
use crate::core::region::Table;
use crate::core::{Mode, Node, decisions};
use netsplit_node::Effects;
use netsplit_store::core::ap::{Object, Stamp, Version};

impl Replica {
    /// Reports how far the latest timestamp seen and the new one are ahead of the wall clock.
    pub(super) fn report_stamp(&self, stamp: Stamp, latest_seen: Stamp, wall_us: i64, out: &mut Effects<Node>) {
        if self.config.settings.conflicts.by_clock() {
            let ahead_us = |stamp: Stamp| u64::try_from(stamp.wall_us.saturating_sub(wall_us)).unwrap_or(0);
            out.decision(&decisions::STAMPS, [ahead_us(latest_seen), ahead_us(stamp)]);
        }
    }

    /// Reports whether a user's write has beaten the stored one, and whether it misses the database.
    pub(super) fn report_local_write(
        &self,
        key: u32,
        written: &Version,
        stored: &Object,
        merged: &Object,
        out: &mut Effects<Node>,
    ) {
        let settings = &self.config.settings;
        let can_lose = settings.mode == Mode::MultiActive && settings.conflicts.by_clock();
        if can_lose && let Some(ours) = latest(stored) {
            let discards = !merged.has(written.dot);
            out.decision(&decisions::COMPARES_LOCAL_WRITE, [key.into(), later_us(ours, written), discards.into()]);
        }
        if !self.config.rules.writes_own_database() {
            out.decision(&decisions::SKIPS_DATABASE, [key.into()]);
        }
    }

    /// Reports which of two different writes has won by its timestamp.
    pub(super) fn report_winner(&self, stored: &Object, incoming: &Object, merged: &Object, out: &mut Effects<Node>) {
        let (Some(ours), Some(theirs)) = (latest(stored), latest(incoming)) else { return };
        if !self.config.settings.conflicts.by_clock() || ours.dot == theirs.dot {
            return;
        }
        let user = |version: &Version| u64::from(version.op.client.0);
        let wins_tie = (theirs.stamp.count, theirs.dot) > (ours.stamp.count, ours.dot);
        let replaces = merged.has(theirs.dot);
        out.decision(
            &decisions::COMPARES_STAMPS,
            [user(theirs), user(ours), later_us(theirs, ours), wins_tie.into(), replaces.into()],
        );
    }
}

/// Reports which copy a merge has used, if the database and the disk differ.
pub(super) fn copy_to_merge(key: u32, used: &Object, table: &Table, out: &mut Effects<Node>) {
    let current = table.database.get(key);
    if current.versions != table.on_disk(key).versions {
        out.decision(&decisions::MEETS_UNSAVED_WRITE, [key.into(), (used.versions == current.versions).into()]);
    }
}

/// Reports which copy the cache has got, if the incoming and the merged one differ.
pub(super) fn copy_to_cache(key: u32, incoming: &Object, merged: &Object, cached: &Object, out: &mut Effects<Node>) {
    if incoming.versions != merged.versions {
        out.decision(&decisions::CACHES_MERGE, [key.into(), (cached.versions == merged.versions).into()]);
    }
}

fn latest(object: &Object) -> Option<&Version> {
    object.versions.iter().max_by_key(|version| version.stamp)
}

/// By how much one write's timestamp is later than another's, as the bits of a signed number.
fn later_us(write: &Version, other: &Version) -> u64 {
    write.stamp.wall_us.saturating_sub(other.stamp.wall_us).cast_unsigned()
}
