//! A snapshot (thesis 5.1): the state that replaces the start of a log, and the chunks in which it travels.

use super::configurations::Configuration;
use super::entry::{Index, Term};
use super::sessions::{Session, Sessions};
use netsplit_base::{NodeId, encode_fields};
use netsplit_replicated::kv::{Key, Store};
use std::sync::Arc;

/// The store, the client sessions and the configuration, as they were when one entry was applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Snapshot {
    pub(crate) header: Header,
    pub(super) items: Vec<Item>,
}

encode_fields!(Snapshot { header, items });

/// A snapshot's place in the log. Every chunk repeats it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Header {
    /// Index of the last entry that the snapshot replaces.
    pub(crate) index: Index,
    /// Term of that entry.
    pub(crate) term: Term,
    /// The log's prefix hash there. Only checkers and views read it.
    pub(crate) prefix_hash: u64,
    /// The last configuration up to that entry.
    pub(crate) configuration: Configuration,
    /// The number of keys and sessions in the whole snapshot.
    pub(crate) item_count: u32,
}

encode_fields!(Header { index, term, prefix_hash, configuration, item_count });

/// One key with its value, or one client's session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Item {
    Value(Key, Arc<Vec<u64>>),
    Session(NodeId, Session),
}

encode_fields!(enum Item { 0 => Value(key, value), 1 => Session(client, session) });

/// The part of a snapshot that one InstallSnapshot carries (thesis figure 5.3).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chunk {
    pub(crate) header: Header,
    /// The number of items before this chunk.
    pub(crate) offset: u32,
    pub(super) items: Vec<Item>,
}

encode_fields!(Chunk { header, offset, items });

/// The items of a state: its keys in order, then its sessions.
pub(super) fn items(store: &Store, sessions: &Sessions) -> Vec<Item> {
    let values = store.iter().filter_map(|(key, _)| Some(Item::Value(key, store.get(key)?)));
    values.chain(sessions.iter().map(|(client, session)| Item::Session(client, session.clone()))).collect()
}

impl Snapshot {
    /// Index of the last entry that the snapshot replaces.
    pub fn last_index(&self) -> Index {
        self.header.index
    }

    /// The keys in order, then the sessions.
    pub(crate) fn items(&self) -> &[Item] {
        &self.items
    }

    /// The store and the sessions in the snapshot.
    pub(crate) fn state(&self) -> (Store, Sessions) {
        let (mut store, mut sessions) = (Store::default(), Sessions::default());
        for item in &self.items {
            match item {
                Item::Value(key, value) => store.restore(*key, value.clone()),
                Item::Session(client, session) => sessions.record(*client, session.clone()),
            }
        }
        (store, sessions)
    }

    /// The chunk of at most `count` items that starts at `offset`.
    pub(super) fn chunk(&self, offset: u32, count: u32) -> Chunk {
        let items = self.items.get(offset as usize..).unwrap_or(&[]).iter().take(count as usize).cloned().collect();
        Chunk { header: self.header.clone(), offset, items }
    }
}

#[cfg(test)]
impl Snapshot {
    /// A snapshot without items that claims to replace a log up to `index`.
    pub(crate) fn of(log: &super::Log, index: Index) -> Snapshot {
        let membership = super::Membership::of(netsplit_replicated::quorum::NodeSet::first(3));
        let configuration = super::configurations::Configurations::of(&membership, log).latest;
        let (term, prefix_hash) = log.term(index).zip(log.prefix_hash(index)).unwrap();
        Snapshot { header: Header { index, term, prefix_hash, configuration, item_count: 0 }, items: Vec::new() }
    }
}

impl Chunk {
    /// The keys in order, then the sessions.
    pub(crate) fn items(&self) -> &[Item] {
        &self.items
    }

    /// The number of items up to the end of this chunk.
    pub(crate) fn end(&self) -> u32 {
        self.offset + self.items.len() as u32
    }

    /// Size on the wire in bytes.
    pub(super) fn size_bytes(&self) -> u32 {
        let size = |item: &Item| match item {
            Item::Value(_, value) => 8 + 8 * value.len() as u32,
            Item::Session(_, session) => 6 + session.answer.size_bytes(),
        };
        48 + self.items.iter().map(size).sum::<u32>()
    }
}
