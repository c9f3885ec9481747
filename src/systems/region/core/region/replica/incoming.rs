//! The entries that arrive from the logs of peers.

use super::{Replica, report};
use crate::core::config::Mode;
use crate::core::message::{Batch, Entry, Message, Record};
use crate::core::node::Node;
use crate::core::notes;
use crate::core::region::Table;
use netsplit_base::Note;
use netsplit_node::Effects;
use netsplit_store::core::ap::{Object, Version};
use std::sync::Arc;

impl Replica {
    /// Applies the entries of a batch that continue the peer's log, and says how far that log is applied.
    pub(super) fn apply(&mut self, now_us: u64, peer: u8, batch: &Batch, table: &mut Table, out: &mut Effects<Node>) {
        if batch.epoch != table.database.epoch || batch.epoch != self.assignment.epoch {
            return;
        }
        let applied = self.applied[usize::from(peer)].max(batch.acknowledged);
        let new = applied.checked_sub(batch.after).and_then(|known| batch.entries.get(known as usize..)).unwrap_or_default();
        if !new.is_empty() {
            out.note(Note::new(&notes::APPLIES, [self.config.arg(peer), new.len() as u64]));
            let before: Vec<_> = new.iter().map(|entry| table.database.get(entry.key)).collect();
            let entries = new.iter().map(|entry| self.apply_entry(now_us, entry, table, out)).collect();
            let position = applied + new.len() as u64;
            self.applied[usize::from(peer)] = position;
            let write = self.persist(Record::Applied { from: peer, position, entries }, out);
            new.iter().zip(before).for_each(|(entry, object)| table.start_saving(write, entry.key, object));
        }
        self.acknowledge_to(peer, batch.epoch, out);
    }

    pub(super) fn acknowledge_to(&self, peer: u8, epoch: u64, out: &mut Effects<Node>) {
        self.send(self.config.node(peer), Message::Replicated { epoch, position: self.applied[usize::from(peer)] }, out);
    }

    /// Applies an entry, and returns it with the resulting copy.
    fn apply_entry(&self, now_us: u64, entry: &Entry, table: &mut Table, out: &mut Effects<Node>) -> Entry {
        let object = entry.object.as_ref().map(|incoming| self.merge(now_us, entry.key, incoming, table, out));
        let merged = Entry { object, ..*entry };
        self.store_remote(&merged, table);
        merged
    }

    /// The merge of an incoming copy with the stored one. It also updates the cache.
    fn merge(&self, now_us: u64, key: u32, incoming: &Arc<Object>, table: &mut Table, out: &mut Effects<Node>) -> Arc<Object> {
        let rules = self.config.rules;
        let stored = rules.copy_to_merge(table.database.get(key), table.on_disk(key));
        let object = rules.after_remote_write(self.config.settings.conflicts, &stored, incoming);
        if let Some(note) = conflict_note(key.into(), &stored, incoming, &object) {
            // Every region meets the conflict. The story follows those that made one of the writes.
            let is_author = stored.versions.iter().any(|version| version.dot.actor.node == self.config.node(self.at));
            out.note(notes::routine_if(!is_author, note));
        }
        let cached = rules.copy_to_cache(incoming, &object);
        if out.wants_decisions() {
            report::copy_to_merge(key, &stored, table, out);
            self.report_winner(&stored, incoming, &object, out);
            report::copy_to_cache(key, incoming, &object, &cached, out);
        }
        table.cache(key, cached, now_us);
        object
    }

    pub(super) fn store_remote(&self, entry: &Entry, table: &mut Table) {
        if let Some(object) = &entry.object {
            table.store(entry.key, object.clone(), None);
        }
        // A user repeats a write in the same region, which may forward it to a new writer.
        if self.config.settings.mode == Mode::OneWriter {
            table.database.remember(entry.id, entry.object.is_some());
        }
    }
}

/// The note on a merge of two copies that each have a write that the other has not seen.
fn conflict_note(key: u64, stored: &Object, incoming: &Object, merged: &Object) -> Option<Note> {
    fn unseen<'a>(of: &'a Object, by: &Object) -> Option<&'a Version> {
        of.versions.iter().find(|version| !by.seen.covers(version.dot))
    }
    let (ours, theirs) = (unseen(stored, incoming)?, unseen(incoming, stored)?);
    let user = |version: &Version| u64::from(version.op.client.0);
    match (merged.has(ours.dot), merged.has(theirs.dot)) {
        (false, _) if theirs.stamp.wall_us > ours.stamp.wall_us => {
            Some(Note::new(&notes::REPLACES, [key, user(theirs), user(ours), theirs.stamp.wall_us.abs_diff(ours.stamp.wall_us)]))
        }
        (false, _) => Some(Note::new(&notes::REPLACES_NOT_LATER, [key, user(theirs), user(ours)])),
        (_, false) => Some(Note::new(&notes::DISCARDS, [key, user(ours), user(theirs)])),
        _ => merged.has_conflict().then(|| Note::new(&notes::KEEPS_SIBLINGS, [key, merged.versions.len() as u64])),
    }
}
