//! A region's database with the cache in front of it.

use crate::core::config::Config;
use crate::core::database::{Database, Items};
use netsplit_base::encode::list;
use netsplit_base::{OpId, WriteId, encode_fields};
use netsplit_store::core::ap::{Object, Stamp, Version};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

/// An observation from a region's last step, for the checkers.
#[derive(Clone, Debug)]
pub(crate) enum Change {
    /// A call has arrived.
    Called(OpId),
    /// A key has this copy now. `written` is the version of the write that the region executed itself, even if that lost.
    Stored { key: u32, object: Arc<Object>, written: Option<Version> },
    /// The database belongs to a new epoch, with these contents.
    Replaced { epoch: u64, items: Items },
}

/// A database and its cache.
#[derive(Clone, Debug)]
pub(crate) struct Table {
    config: Arc<Config>,
    pub(super) database: Database,
    /// Copies with the time at which they expire, microseconds on the region's clock.
    cache: BTreeMap<u32, (Arc<Object>, u64)>,
    /// The latest timestamp that the region has seen.
    pub(super) clock: Stamp,
    /// The changes that are not on disk yet, each with its key and the copy that it replaced.
    unsaved: VecDeque<(WriteId, u32, Arc<Object>)>,
    changes: Vec<Change>,
}

encode_fields!(Table {
    database, cache, clock,
    unsaved => list(unsaved.iter().map(|(_, key, object)| (key, object)));
    skip config, changes
});

impl Table {
    pub(super) fn new(config: Arc<Config>) -> Table {
        let (database, cache) = (Database::new(), BTreeMap::new());
        Table { config, database, cache, clock: Stamp::MIN, unsaved: VecDeque::new(), changes: Vec::new() }
    }

    pub(crate) fn database(&self) -> &Database {
        &self.database
    }

    pub(crate) fn changes(&self) -> &[Change] {
        &self.changes
    }

    /// A key's copy in the cache, unless it has expired.
    pub(crate) fn cached(&self, key: u32, now_us: u64) -> Option<&Arc<Object>> {
        self.cache.get(&key).filter(|(_, until_us)| now_us < *until_us).map(|(object, _)| object)
    }

    pub(super) fn begin_step(&mut self) {
        self.changes.clear();
    }

    pub(super) fn observe(&mut self, change: Change) {
        self.changes.push(change);
    }

    pub(super) fn cache(&mut self, key: u32, object: Arc<Object>, now_us: u64) {
        self.cache.insert(key, (object, now_us + self.config.settings.cache_us));
    }

    pub(super) fn store(&mut self, key: u32, object: Arc<Object>, written: Option<Version>) {
        self.clock = self.clock.max(object.latest());
        self.database.set(key, object.clone());
        self.observe(Change::Stored { key, object, written });
    }

    /// Begins a new epoch with this database.
    pub(super) fn replace(&mut self, database: Database) {
        self.clock = database.items().values().map(|object| object.latest()).fold(self.clock, Stamp::max);
        self.observe(Change::Replaced { epoch: database.epoch, items: database.items().clone() });
        self.database = database;
        self.cache.clear();
        self.unsaved.clear();
    }

    /// A key's copy without the changes that are still on their way to disk.
    pub(super) fn on_disk(&self, key: u32) -> Arc<Object> {
        let oldest = self.unsaved.iter().find(|(_, changed, _)| *changed == key);
        oldest.map_or_else(|| self.database.get(key), |(.., before)| before.clone())
    }

    pub(super) fn start_saving(&mut self, write: WriteId, key: u32, before: Arc<Object>) {
        self.unsaved.push_back((write, key, before));
    }

    pub(super) fn finish_saving(&mut self, write: WriteId) {
        let saved = self.unsaved.partition_point(|(other, ..)| *other <= write);
        self.unsaved.drain(..saved);
    }
}
