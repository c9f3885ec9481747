//! A node's stored data, in the one form in which the cluster view draws it for all systems.

use super::inspect::{FieldValue, OperationView, int};
use super::keys;
use crate::run::Run;
use netsplit_base::NodeId;

/// A node's data. Frames ask for it, so it should cost no more than a few keys do.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Stored {
    /// Committed items, then pending ones from oldest to newest.
    pub items: Vec<Item>,
    /// The copies that the newest pending write has, and the copies it needs, if this node counts them.
    pub copies: Option<(usize, usize)>,
    /// The cluster's last acknowledged write, if this node is its client or a leader.
    pub acknowledged: Option<AcknowledgedWrite>,
    /// The key of a text that says what the pending items are.
    pub pending_kind: Option<&'static str>,
    /// What else the node holds or waits for, most important first.
    pub remarks: Vec<Remark>,
}

impl Stored {
    pub fn with_acknowledged(self, acknowledged: Option<AcknowledgedWrite>) -> Stored {
        Stored { acknowledged, ..self }
    }

    /// The committed values of a key. Text that spells a number counts as that number.
    pub fn values_of(self, key: &str) -> impl Iterator<Item = FieldValue> + use<> {
        let key = FieldValue::Data(key.to_owned());
        let items = self.items.into_iter().filter(move |item| item.key == key && !item.pending && !item.deleted);
        items.flat_map(|item| item.values).map(|value| match value {
            FieldValue::Data(text) => text.parse().map_or(FieldValue::Data(text), FieldValue::Int),
            other => other,
        })
    }
}

/// The key that a condition's field such as `stored.balance` names.
pub fn key_in(field: &str) -> Option<&str> {
    field.strip_prefix("stored.")
}

/// Whether any node stores this key now.
pub fn is_stored(run: &dyn Run, key: &str) -> bool {
    let key = FieldValue::Data(key.to_owned());
    (0..run.cluster().nodes() as u16).any(|node| run.stored(NodeId(node)).items.iter().any(|item| item.key == key))
}

/// Whether a node stores this key, or a request has named it.
pub fn is_used(run: &dyn Run, key: &str) -> bool {
    let names_key = |request: &str| request.split(' ').skip(1).any(|word| word == key);
    is_stored(run, key) || run.operations(usize::MAX).iter().any(|operation| names_key(&operation.request))
}

/// A few words beside a node, such as the time that is left of its lease.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remark {
    /// The key of its text. A text with `.short` after the key serves where there is less room.
    pub key: &'static str,
    pub args: Vec<(&'static str, FieldValue)>,
}

/// A write that its client was told is done.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AcknowledgedWrite {
    pub operation: OperationView,
    /// The key and the value that it wrote.
    pub item: Item,
    /// True at a leader whose log lacks the write.
    pub missing: bool,
}

impl FromIterator<Item> for Stored {
    fn from_iter<I: IntoIterator<Item = Item>>(items: I) -> Stored {
        Stored { items: items.into_iter().collect(), ..Stored::default() }
    }
}

/// A key with its value.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Item {
    /// The name of a key, or a word from the catalog.
    pub key: FieldValue,
    /// Several values conflict, and are drawn side by side.
    pub values: Vec<FieldValue>,
    /// The node does not know it to be committed: drawn pale.
    pub pending: bool,
    /// Deleted or expired: struck through.
    pub deleted: bool,
}

impl Item {
    /// The committed values of the key with this number.
    pub fn new(key: u32, values: impl IntoIterator<Item = FieldValue>) -> Item {
        Item { key: FieldValue::Data(keys::name(key)), values: values.into_iter().collect(), pending: false, deleted: false }
    }

    /// A number named by a word from the catalog, such as the length of a queue.
    pub fn number(word: &'static str, value: u64) -> Item {
        Item { key: FieldValue::Word(word), values: vec![int(value)], pending: false, deleted: false }
    }

    pub fn with_values(self, values: Vec<FieldValue>) -> Item {
        Item { values, ..self }
    }

    pub fn with_pending(self, pending: bool) -> Item {
        Item { pending, ..self }
    }

    pub fn with_deleted(self, deleted: bool) -> Item {
        Item { deleted, ..self }
    }
}
