//! Log compaction (thesis 5.1): taking a snapshot, sending it to a follower that needs discarded entries, and installing it.
//!
//! A server compacts only what earlier events applied, so the checkers have seen every entry before a snapshot replaces it.

use super::configurations::Configurations;
use super::decisions;
use super::entry::{Index, Term};
use super::message::Message;
use super::node::Node;
use super::notes;
use super::progress::ProgressState;
use super::role::Role;
use super::rules::{Installation, LogEnd};
use super::server::Server;
use super::sessions::Sessions;
use super::snapshot::{self, Chunk, Header, Item, Snapshot};
use netsplit_base::{NodeId, Note, encode_fields};
use netsplit_node::Effects;
use netsplit_replicated::machine::Machine;
use std::sync::Arc;

/// The most entries by which a leader postpones a snapshot. A follower that never catches up must not make its log grow forever.
const MAX_POSTPONED: Index = 1_000;

/// A snapshot on its way to a follower, one chunk at a time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Sending {
    pub(super) to: NodeId,
    /// The snapshot at the start of the sending. Switching to each newer one could keep a slow follower from ever finishing.
    snapshot: Arc<Snapshot>,
    /// The number of items that the follower has confirmed.
    received: u32,
    /// Heartbeats since the last chunk was sent.
    waited: u64,
    /// Heartbeats since the follower's last response of any kind.
    silent: u64,
}

encode_fields!(Sending { to, snapshot, received, waited, silent });

/// Taking a snapshot.
impl Server {
    pub(super) fn can_take_snapshot(&self) -> bool {
        self.uses_machine && self.store().is_some() && self.last_applied > self.log.snapshot_index()
    }

    /// Whether enough entries are applied for a snapshot. A leader waits while it is still sending any of them, or a snapshot, to
    /// a follower that responds. Otherwise that follower would need one snapshot after another.
    #[inline]
    pub(super) fn is_snapshot_due(&self) -> bool {
        let threshold = Index::from(self.config.snapshot_entries);
        let due = self.log.snapshot_index() + threshold;
        if threshold == 0 || self.last_applied < due {
            return false;
        }
        if self.last_applied >= due + MAX_POSTPONED {
            return true;
        }
        let is_catching_up = |node| {
            let sent = self.progress(node).filter(|progress| matches!(progress.state, ProgressState::Replicate { .. }));
            sent.is_some_and(|progress| progress.next_index <= self.last_applied)
        };
        self.leading().is_none_or(|leader| leader.snapshots.is_empty() && !leader.followers.iter().any(is_catching_up))
    }

    /// Replaces the applied entries with a snapshot, in memory and on disk.
    pub(super) fn take_snapshot(&mut self, out: &mut Effects<Node>) {
        let (index, none) = (self.last_applied, Sessions::default());
        let Some(store) = self.store().filter(|_| self.can_take_snapshot()) else { return };
        let Some((term, prefix_hash)) = self.log.term(index).zip(self.log.prefix_hash(index)) else { return };
        let items = snapshot::items(store, if self.config.rules.snapshot_has_sessions() { &self.sessions } else { &none });
        let configuration = self.configurations.at(index).clone();
        let header = Header { index, term, prefix_hash, configuration, item_count: items.len() as u32 };
        out.note(Note::new(&notes::TAKES_SNAPSHOT, [index, index - self.log.snapshot_index()]));
        self.log.compact(Arc::new(Snapshot { header, items }));
        self.configurations = Configurations::of(&self.first_membership, &self.log);
        // The snapshot repeats what earlier writes hold, so no acknowledgment waits for it.
        self.write_snapshot(self.log.last_index() + 1, out);
    }

    /// Resets the state machine to the log's snapshot, if it has one, and takes the configurations from the log.
    pub(super) fn restore(&mut self) {
        self.configurations = Configurations::of(&self.first_membership, &self.log);
        let Some(snapshot) = self.log.snapshot() else { return };
        let (store, sessions) = snapshot.state();
        (self.machine, self.sessions) = (Machine::Kv(store), sessions);
        (self.commit_index, self.last_applied) = (snapshot.header.index, snapshot.header.index);
    }
}

/// The leader's side.
impl Server {
    /// The header of the snapshot that this leader is sending to a follower.
    pub(crate) fn snapshot_sent_to(&self, follower: NodeId) -> Option<&Header> {
        let sending = self.leading()?.snapshots.iter().find(|sending| sending.to == follower)?;
        Some(&sending.snapshot.header)
    }

    /// Starts, continues or ends the sending of a snapshot to a follower that has just responded.
    pub(super) fn offer_snapshot(&mut self, to: NodeId, out: &mut Effects<Node>) {
        let (Role::Leader(leader), Some(snapshot)) = (&mut self.role, self.log.snapshot()) else { return };
        let progress = &mut leader.progress[to.index()];
        let is_needed = |snapshot: &Snapshot| self.config.rules.needs_snapshot(progress.next_index, snapshot.header.index);
        leader.snapshots.retain(|sending| sending.to != to || is_needed(&sending.snapshot));
        if let Some(sending) = leader.snapshots.iter_mut().find(|sending| sending.to == to) {
            // An accepted heartbeat may have ended the probing.
            progress.await_snapshot();
            sending.silent = 0;
        } else if is_needed(snapshot) {
            progress.await_snapshot();
            out.note(Note::new(&notes::SENDS_SNAPSHOT, [to.0.into(), progress.next_index, snapshot.header.index]));
            let mut sending = Sending { to, snapshot: snapshot.clone(), received: 0, waited: 0, silent: 0 };
            sending.send(self.hard.term, self.config.snapshot_chunk_items, out);
            leader.snapshots.push(sending);
        } else if progress.next_index <= snapshot.header.index {
            out.decision(&decisions::WITHHOLDS_SNAPSHOT, [progress.next_index, snapshot.header.index]);
        }
    }

    pub(super) fn chunk_response(&mut self, from: NodeId, term: Term, index: Index, received: u32, out: &mut Effects<Node>) {
        if self.is_answer_to_this_leader(from, term, out)
            && let Role::Leader(leader) = &mut self.role
            && let Some(sending) = leader.snapshots.iter_mut().find(|it| (it.to, it.snapshot.header.index) == (from, index))
        {
            // Only progress triggers a chunk. Otherwise one duplicate would double all further chunks.
            let is_news = received > sending.received;
            (sending.received, sending.silent) = (received, 0);
            if is_news {
                sending.send(self.hard.term, self.config.snapshot_chunk_items, out);
            }
        }
    }

    /// Repeats a chunk that went unanswered for a whole heartbeat interval, and gives up on a follower that is silent for an
    /// election timeout.
    pub(super) fn snapshot_heartbeat(&mut self, out: &mut Effects<Node>) {
        let Role::Leader(leader) = &mut self.role else { return };
        leader.snapshots.retain_mut(|sending| {
            (sending.waited, sending.silent) = (sending.waited + 1, sending.silent + 1);
            if sending.silent > self.config.heartbeats_per_timeout() {
                out.note(Note::new(&notes::ABANDONS_SNAPSHOT, [sending.to.0.into()]));
                return false;
            }
            if sending.waited > 1 {
                sending.send(self.hard.term, self.config.snapshot_chunk_items, out);
            }
            true
        });
    }
}

impl Sending {
    fn send(&mut self, term: Term, chunk_items: u32, out: &mut Effects<Node>) {
        self.waited = 0;
        out.send(self.to, Message::InstallSnapshot { term, chunk: Arc::new(self.snapshot.chunk(self.received, chunk_items)) });
    }
}

/// The follower's side (thesis figure 5.3).
impl Server {
    /// The header of the snapshot that this follower is receiving, and how many of its items have arrived.
    pub(crate) fn snapshot_received(&self) -> Option<(&Header, u32)> {
        let partial = self.partial_snapshot.as_ref().filter(|partial| partial.header.index > self.commit_index)?;
        Some((&partial.header, partial.items.len() as u32))
    }

    /// The items that have arrived of an incomplete snapshot.
    pub(crate) fn snapshot_items_received(&self) -> &[Item] {
        self.partial_snapshot.as_deref().map_or(&[], Snapshot::items)
    }

    pub(super) fn chunk_request(&mut self, from: NodeId, term: Term, chunk: &Chunk, out: &mut Effects<Node>) {
        let (header, rules) = (&chunk.header, self.config.rules);
        let index = header.index;
        if !self.follows(from, term, out) {
            return self.confirm_chunk(from, index, 0, out);
        }
        let installation = rules.installation(LogEnd { term: header.term, index }, self.commit_index, self.log.term(index));
        if installation == Installation::Ignore {
            out.note(Note::new(&notes::IGNORES_OLD_SNAPSHOT, [from.0.into(), index, self.commit_index]));
            return self.accept(from, index, out);
        }
        let partial = self.partial_snapshot.take().filter(|partial| partial.header == *header);
        let mut partial = partial.unwrap_or_else(|| Arc::new(Snapshot { header: header.clone(), items: Vec::new() }));
        if chunk.offset as usize == partial.items.len() {
            Arc::make_mut(&mut partial).items.extend_from_slice(&chunk.items);
        }
        let received = partial.items.len() as u32;
        if received < header.item_count {
            out.note(Note::new(&notes::RECEIVES_CHUNK, [from.0.into(), index, received.into(), header.item_count.into()]));
            self.partial_snapshot = Some(partial);
            return self.confirm_chunk(from, index, received, out);
        }
        self.install(from, partial, installation, out);
        self.accept(from, index, out);
    }

    fn confirm_chunk(&mut self, to: NodeId, index: Index, received: u32, out: &mut Effects<Node>) {
        let after = self.after_writes(0, out);
        out.send_after(to, Message::InstallSnapshotResponse { term: self.hard.term, index, received }, after);
    }

    fn install(&mut self, from: NodeId, mut snapshot: Arc<Snapshot>, installation: Installation, out: &mut Effects<Node>) {
        let header = &mut Arc::make_mut(&mut snapshot).header;
        let (index, membership) = (header.index, &mut header.configuration.membership);
        *membership = self.config.rules.membership_after_snapshot(membership.clone(), self.membership().clone());
        if installation == Installation::KeepLog {
            out.note(Note::new(&notes::INSTALLS_SNAPSHOT_KEEPS_LOG, [from.0.into(), index]));
            self.log.compact(snapshot);
        } else {
            out.note(Note::new(&notes::INSTALLS_SNAPSHOT, [from.0.into(), index, self.log.last_index()]));
            self.disk.cut_from(self.commit_index.min(index) + 1);
            self.log.replace_with(snapshot);
        }
        self.restore();
        self.write_snapshot(1, out);
        self.answer_reads(out);
    }
}
