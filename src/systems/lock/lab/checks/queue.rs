//! What the queue of the consensus variant promises:
//! - locks are granted in the order in which their entries were created, and not before so many of the earlier ones have gone
//!   that there is room (queue order); of a semaphore only that is true, since its holders hear of it in any order;
//! - a release wakes at most one of those that want a lock for themselves alone (no thundering herd);
//! - no lease has two entries in one queue: the one that its client does not know of would be in everybody's way (one entry);
//! - servers that have applied the same part of the log have the same locks (same table).

use super::notes;
use super::{PropertyId, Violations};
use crate::core::consensus::replica::Replica;
use crate::core::role::Holder;
use crate::core::session::SessionEvent;
use netsplit_base::encode::items;
use netsplit_base::{Chunked, Encode, Encoder, EventId, NodeId, NodeMap, Note, sorted};
use netsplit_raft::core::entry;
use netsplit_replicated::locks::command::{Command, Mode, Revision};
use netsplit_replicated::locks::table::{Table, Waiter};
use netsplit_sim::trace::Event;
use std::collections::BTreeMap;

/// Optional values by log index. Clones share the storage.
type ByPlace<T> = Chunked<Option<T>>;

/// The newest grant of a lock: the revision of its entry, when, to whom.
type Newest = (Revision, EventId, NodeId);

/// Queues, by lock.
type WaitersByLock = BTreeMap<u32, Vec<Waiter>>;

/// A server's applied index and its queues at that index.
type Applied = (u64, WaitersByLock);

/// The checker's record of grants and tables.
#[derive(Clone, Debug, Default)]
pub(super) struct Queues {
    /// By key: the newest grant, and the newest that is not shared.
    granted: BTreeMap<u32, [Option<Newest>; 2]>,
    /// The lock table seen at each applied index.
    tables: ByPlace<(u128, EventId, NodeId)>,
    /// The queues of the server with the highest applied index.
    newest: Applied,
    /// Entries that have gone from the newest queues: since when, microseconds, and in which event.
    gone: ByPlace<(u64, EventId)>,
    /// By server: how much it had applied at its last step.
    applied: NodeMap<u64>,
    /// A buffer for hashing tables, empty between events.
    buffer: Encoder,
}

impl Encode for Queues {
    fn encode(&self, to: &mut Encoder) {
        let Queues { granted, tables, newest: (position, queues), gone, applied: _, buffer: _ } = self;
        to.put(&(position, items(queues)));
        all(gone).for_each(|(created, _)| to.u64(created));
        for (key, newest) in granted {
            to.put(&(key, items(newest.map(|newest| newest.map(|(created, ..)| created)))));
        }
        all(tables).for_each(|(applied, (content, ..))| to.put(&(applied, *content as u64)));
    }
}

impl Queues {
    /// Checks a client's last step.
    pub(super) fn client(&mut self, event: &Event, node: NodeId, client: Holder<'_>, violations: &mut Violations) {
        for observation in client.deeds {
            let SessionEvent::Granted { key, token, .. } = observation else { continue };
            let session = client.sessions.iter().find(|session| session.token == *token);
            let Some(place) = session.and_then(|session| session.place.as_ref()) else { continue };
            let (shared, created) = (session.is_some_and(|session| session.is_shared()), place.created);
            if let Some(before) = self.in_the_way(client, *key, created, shared) {
                let other = before.lease.client;
                let args = [event.at_us, node.0.into(), created, before.created, other.0.into()];
                let note = Note::new(&notes::QUEUE_ORDER_VIOLATED_BEFORE, args);
                violations.at(PropertyId::QueueOrder, event, note, &[], &[node, other]);
            }
            let [any, alone] = self.granted.entry(*key).or_default();
            // A semaphore's holders hear of it in any order, and so do readers.
            let newest = if shared { *alone } else { *any };
            if let Some((greatest, earlier, other)) = newest.filter(|(greatest, ..)| *greatest > created)
                && client.config.consensus.permits == 1
            {
                let args = [event.at_us, node.0.into(), created, greatest, other.0.into()];
                let note = Note::new(&notes::QUEUE_ORDER_VIOLATED, args);
                violations.at(PropertyId::QueueOrder, event, note, &[earlier], &[node, other]);
            }
            let grant = Some((created, event.id, node));
            *any = (*any).max(grant);
            if !shared {
                *alone = (*alone).max(grant);
            }
        }
    }

    /// Finds an earlier entry that blocks this one. Removed entries never return, so a blocker in the newest queue was also
    /// there when the lock was granted.
    fn in_the_way(&self, client: Holder<'_>, key: u32, created: Revision, shared: bool) -> Option<Waiter> {
        let queue = self.newest.1.get(&key)?;
        let mut before = queue.iter().filter(|waiter| waiter.created < created);
        match shared {
            true => before.find(|waiter| waiter.mode == Mode::Exclusive).copied(),
            false => before.nth(client.config.consensus.permits as usize - 1).copied(),
        }
    }

    /// Since when an entry has been gone, microseconds, and the event in which it went, as far as that is remembered.
    pub(super) fn gone(&self, created: Revision) -> Option<(u64, EventId)> {
        self.gone.get(usize::try_from(created).ok()?).copied().flatten()
    }

    /// Checks a server's last step.
    pub(super) fn replica(&mut self, event: &Event, node: NodeId, replica: &Replica, violations: &mut Violations) {
        let observation = replica.observation();
        if observation.woken as u64 > observation.freed {
            let note = Note::new(&notes::ONE_WOKEN_VIOLATED, [event.at_us, node.0.into(), observation.woken as u64]);
            violations.at(PropertyId::OneWoken, event, note, &[], &[node]);
        }
        let applied = replica.raft().last_applied();
        let Some(table) = replica.table().filter(|_| self.applied.insert(node, applied) != Some(applied)) else { return };
        // Most commands are keep-alives, which change no queue. The newest queues have been checked already.
        let differs = !has_queues(table, &self.newest.1);
        if differs {
            orphans(event, node, table, violations);
        }
        if applied > self.newest.0 {
            if differs {
                self.follow_queues(event, table);
            }
            let log = replica.raft().log().iter_from(self.newest.0 + 1).map(|entry| entry.command);
            for created in passed((self.newest.0 + 1..applied).zip(log), &self.newest.1) {
                set(&mut self.gone, created, (event.at_us, event.id));
            }
            self.newest.0 = applied;
        }
        if violations.has(PropertyId::SameTable) {
            return;
        }
        let content = content(table, &mut self.buffer);
        match self.tables.get(applied as usize).copied().flatten() {
            Some((known, earlier, other)) if known != content => {
                let note = Note::new(&notes::SAME_TABLE_VIOLATED, [event.at_us, node.0.into(), other.0.into(), applied]);
                violations.at(PropertyId::SameTable, event, note, &[earlier], &[node, other]);
            }
            Some(_) => {}
            None => set(&mut self.tables, applied, (content, event.id, node)),
        }
    }

    /// Takes a table's queues as the newest, and records the entries that have left them.
    fn follow_queues(&mut self, event: &Event, table: &Table) {
        for (name, queue) in &self.newest.1 {
            for old in queue.iter().filter(|old| !table.queue(*name).contains(old)) {
                set(&mut self.gone, old.created, (event.at_us, event.id));
            }
        }
        self.newest.1 = sorted::map_of(table.names().map(|name| (name, table.queue(name).to_vec())));
    }
}

fn set<T: Clone>(list: &mut ByPlace<T>, place: u64, what: T) {
    while list.len() as u64 <= place {
        list.push(None);
    }
    if let Some(slot) = list.get_mut(place as usize) {
        *slot = Some(what);
    }
}

fn all<T: Clone>(list: &ByPlace<T>) -> impl Iterator<Item = (u64, &T)> {
    (0..).zip(list.iter()).filter_map(|(place, what)| Some((place, what.as_ref()?)))
}

/// Entries that came and went in one step, in which more of the log than one place was applied: no queue ever showed them.
/// `applied` is what was applied in it, but for the last.
fn passed(applied: impl Iterator<Item = (Revision, entry::Command)>, queues: &WaitersByLock) -> impl Iterator<Item = Revision> {
    applied.filter_map(|(revision, command)| {
        let entry::Command::Lock { command: Command::Enqueue { name, lease, number, .. }, .. } = command else { return None };
        // A retry finds the existing entry, which keeps its revision.
        let stands = |queue: &Vec<Waiter>| queue.iter().any(|waiter| (waiter.lease, waiter.number) == (lease, number));
        (!queues.get(&name).is_some_and(stands)).then_some(revision)
    })
}

fn has_queues(table: &Table, queues: &WaitersByLock) -> bool {
    table.names().map(|name| (name, table.queue(name))).eq(queues.iter().map(|(name, queue)| (*name, &queue[..])))
}

fn content(table: &Table, buffer: &mut Encoder) -> u128 {
    table.encode(buffer);
    let content = buffer.fingerprint().0;
    buffer.clear();
    content
}

fn orphans(event: &Event, node: NodeId, table: &Table, violations: &mut Violations) {
    if violations.has(PropertyId::OneEntry) {
        return;
    }
    for name in table.names() {
        let queue = table.queue(name);
        let second = |at: usize| queue[..at].iter().any(|other| other.lease == queue[at].lease);
        if let Some(entry) = (0..queue.len()).find(|at| second(*at)).map(|at| queue[at]) {
            let client = entry.lease.client;
            let note = Note::new(&notes::ONE_ENTRY_VIOLATED, [event.at_us, node.0.into(), client.0.into(), name.into()]);
            violations.at(PropertyId::OneEntry, event, note, &[], &[node, client]);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_replicated::locks::command::Lease;

    #[test]
    fn removed_waiters_are_tracked_in_a_log_of_any_length() {
        let mut queues = Queues::default();
        (1..5_000).for_each(|created| set(&mut queues.gone, created, (created, EventId::NONE)));
        assert_eq!((queues.gone(1), queues.gone(5_000)), (Some((1, EventId::NONE)), None));
    }

    #[test]
    fn a_waiter_added_and_removed_between_two_checks_counts_as_removed() {
        let lease = |op| Lease { client: NodeId(7), op };
        let enqueue = |op| Command::Enqueue { name: 1, lease: lease(op), number: 0, mode: Mode::Exclusive };
        let commands = [enqueue(1), Command::End(lease(1)), enqueue(2), enqueue(2)];
        let commands = commands.map(|command| entry::Command::Lock { client: NodeId(7), seq: 0, command });
        let second = Waiter { lease: lease(2), number: 0, created: 12, mode: Mode::Exclusive };
        let gone: Vec<Revision> = passed((10..).zip(commands), &BTreeMap::from([(1, vec![second])])).collect();
        assert_eq!(gone, [10], "13 asks for what 12 is");
    }
}
