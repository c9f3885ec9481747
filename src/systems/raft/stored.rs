//! What a server stores: its key-value store, and the writes in its log that it has not applied yet.

use super::core::{Command, Server};
use crate::contract::inspect::FieldValue;
use crate::contract::stored::{Item, Stored};
use crate::systems::replicated::kv::{Op, Store};

/// Only this many of the newest entries are read, so a long log costs no more than a short one.
const RECENT: u64 = 32;

pub(super) fn of(server: &Server) -> Stored {
    let Some(store) = server.store() else { return Stored::default() };
    let mut stored: Stored = store.iter().map(|(key, list)| Item::new(key.0, [list_value(list)])).collect();
    let last = server.log().last_index();
    let mut newest = None;
    for index in last.saturating_sub(RECENT) + 1..=last {
        let Some(Command::Client { op, .. }) = server.log().get(index).map(|entry| entry.command) else { continue };
        let pending = index > server.last_applied();
        let gone = matches!(op, Op::Delete(key) if store.get(key).is_none());
        if !pending && !gone {
            continue;
        }
        let Some(item) = write(op, store) else { continue };
        if pending {
            newest = Some(index);
            stored.items.push(Item { pending, ..item });
        } else if !stored.items.contains(&item) {
            stored.items.push(item);
        }
    }
    stored.copies = newest.filter(|_| server.is_leader()).map(|index| (copies(server, index), server.majority()));
    stored
}

/// What an operation writes; `None` for a read.
fn write(op: Op, store: &Store) -> Option<Item> {
    let text = match op {
        Op::Get(_) | Op::Sum(_) | Op::Members(_) => return None,
        Op::Delete(key) => return Some(Item { deleted: true, ..Item::new(key.0, store.get(key).map(|list| list_value(&list))) }),
        Op::Put(_, value) | Op::CompareAndSwap { new: value, .. } => value.to_string(),
        Op::Append(_, value) | Op::Enqueue(_, value) | Op::Insert(_, value) => format!("+{value}"),
        Op::Add(_, amount) => format!("+{amount}"),
        Op::Dequeue(_) => op.verb().to_owned(),
    };
    Some(Item::new(op.key().0, [FieldValue::Data(text)]))
}

/// A list of numbers; only the end of a long one.
fn list_value(list: &[u64]) -> FieldValue {
    FieldValue::Data(match list {
        [_, _, _, .., last] => format!("… {last}"),
        _ => list.iter().map(u64::to_string).collect::<Vec<_>>().join(" "),
    })
}

/// The number of disks on which a leader knows an entry to be.
fn copies(leader: &Server, index: u64) -> usize {
    let followers = leader.voters().iter().filter(|peer| *peer != leader.id()).filter_map(|peer| leader.progress(peer));
    followers.filter(|progress| progress.match_index >= index).count() + usize::from(leader.persisted_index() >= index)
}
