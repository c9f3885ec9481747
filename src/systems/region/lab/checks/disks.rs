//! The copies that each region has on disk. A change counts when all disk writes up to its own step are complete.

use crate::core::database::{Database, Items};
use crate::core::region::Change;
use netsplit_base::encode::items;
use netsplit_base::{EventId, encode_fields};
use netsplit_store::core::ap::Object;
use std::collections::VecDeque;
use std::sync::Arc;

/// The disks of all regions.
#[derive(Clone, Debug)]
pub(crate) struct Disks(Vec<Disk>);

encode_fields!(Disks(disks => items(disks)));

#[derive(Clone, Debug)]
struct Disk {
    epoch: u64,
    items: Items,
    unsaved: VecDeque<Unsaved>,
}

encode_fields!(Disk { epoch, items, unsaved => unsaved.len() });

/// A change with the step that made it.
#[derive(Clone, Debug)]
pub(super) struct Unsaved {
    pub(super) change: Change,
    pub(super) at_us: u64,
    pub(super) event: EventId,
    /// The number of disk writes that must be complete.
    pub(super) writes: u32,
}

impl Disks {
    pub(super) fn new(regions: usize) -> Disks {
        Disks(vec![Disk { epoch: 1, items: Items::new(), unsaved: VecDeque::new() }; regions])
    }

    pub(crate) fn items(&self, region: u8) -> &Items {
        &self.0[usize::from(region)].items
    }

    pub(crate) fn epoch(&self, region: u8) -> u64 {
        self.0[usize::from(region)].epoch
    }

    pub(super) fn push(&mut self, region: u8, change: Unsaved) {
        self.0[usize::from(region)].unsaved.push_back(change);
    }

    /// Takes the oldest change if it is saved after this many disk writes.
    pub(super) fn pop_saved(&mut self, region: u8, writes: u32) -> Option<Unsaved> {
        let unsaved = &mut self.0[usize::from(region)].unsaved;
        if unsaved.front()?.writes <= writes { unsaved.pop_front() } else { None }
    }

    /// Drops the changes that a crash has undone, judging by the database after the restart.
    pub(super) fn restart(&mut self, region: u8, database: &Database) {
        let unsaved = &mut self.0[usize::from(region)].unsaved;
        let has_survived = |unsaved: &Unsaved| match &unsaved.change {
            Change::Stored { key, object, .. } => database.get(*key).seen.includes(&object.seen),
            Change::Replaced { epoch, .. } => *epoch <= database.epoch,
            Change::Called(_) => true,
        };
        let replaced =
            unsaved.iter().rposition(|it| matches!(it.change, Change::Replaced { .. }) && has_survived(it)).unwrap_or(0);
        let survivors = replaced + unsaved.iter().skip(replaced).take_while(|it| has_survived(it)).count();
        unsaved.truncate(survivors);
    }

    /// Saves a key's copy, and returns the previous one.
    pub(super) fn store(&mut self, region: u8, key: u32, object: Arc<Object>) -> Arc<Object> {
        self.0[usize::from(region)].items.insert(key, object).unwrap_or_default()
    }

    /// Saves a whole database, and returns the previous one.
    pub(super) fn replace(&mut self, region: u8, epoch: u64, items: Items) -> Items {
        let disk = &mut self.0[usize::from(region)];
        disk.epoch = epoch;
        std::mem::replace(&mut disk.items, items)
    }

    pub(super) fn wipe(&mut self, region: u8) {
        let disk = &mut self.0[usize::from(region)];
        disk.items.clear();
        disk.unsaved.clear();
    }
}
