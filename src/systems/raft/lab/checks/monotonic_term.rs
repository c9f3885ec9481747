//! The term never goes back, and the vote of a term is given once: `currentTerm` is the "latest term server has seen
//! (initialized to 0 on first boot, increases monotonically)", and both are "updated on stable storage before responding to
//! RPCs" (paper figure 2, 5.1, 5.2).
//!
//! Within an incarnation: `after.term >= before.term`, and `after.term == before.term && before.voted_for.is_some() =>
//! after.voted_for == before.voted_for`.
//!
//! Across a restart, the same applies to the *persisted* state. Losing an unsaved term or vote in a crash is harmless, because
//! any message that reveals it waits for the same write. Term and vote count as persisted once all writes issued up to the
//! event that changed them are on disk. The checker does not read the records, so a server that fails to save its vote is
//! caught when it restarts. A leader has announced its term, so it must restart in that term or a later one, persisted or not.
//!
//! Raft assumes that a disk keeps what was saved. If a server loses a term with its whole disk, the verdict becomes unknown, and
//! the check goes on from the empty disk.
//!
//! Cost: a comparison; an entry of a short queue when term or vote change, and its removal when they are on disk.

use super::notes;
use super::server_change::ServerChange;
use crate::core::{HardState, Term};
use netsplit_base::encode::list;
use netsplit_base::{Encoder, EventId, NodeId, Note, WriteId};
use netsplit_contract::violation::FirstViolation;
use netsplit_sim::trace::Event;
use std::collections::VecDeque;

/// The checker of terms and votes.
#[derive(Clone, Debug, Default)]
pub(super) struct MonotonicTerm {
    /// Indexed by server id.
    servers: Vec<Promises>,
    /// The first server that lost a saved term with its disk, and that term.
    pub(super) wiped: Option<(NodeId, Term)>,
    pub(super) violation: FirstViolation,
}

/// The term and vote that a server must not forget.
#[derive(Clone, Debug, Default)]
struct Promises {
    persisted: Option<Promise>,
    /// On the way to disk: persisted when all writes before this number are.
    queue: VecDeque<(u32, Promise)>,
}

/// A term and vote, and the event that set them.
#[derive(Clone, Copy, Debug)]
struct Promise {
    hard: HardState,
    event: EventId,
}

/// Progress of a server's disk writes.
#[derive(Clone, Copy, Debug)]
pub(super) struct DiskState {
    /// The number of the next write.
    pub(super) next_write: u32,
    /// Whether all writes before it are on disk.
    pub(super) idle: bool,
}

impl MonotonicTerm {
    pub(super) fn new(servers: u16) -> MonotonicTerm {
        MonotonicTerm { servers: vec![Promises::default(); servers as usize], wiped: None, violation: FirstViolation::default() }
    }

    /// A server's write, and all before it, are on disk.
    pub(super) fn persisted(&mut self, node: NodeId, write: WriteId) {
        let Some(promises) = self.servers.get_mut(node.index()) else { return };
        while let Some((_, promise)) = promises.queue.front().copied().filter(|(after, _)| *after <= write.0 + 1) {
            promises.queue.pop_front();
            promises.persisted = Some(promise);
        }
    }

    /// On a start, discards unsaved promises, or all promises if the disk is empty.
    pub(super) fn started(&mut self, node: NodeId, empty: bool) {
        let Some(promises) = self.servers.get_mut(node.index()) else { return };
        promises.queue.clear();
        if let Some(lost) = promises.persisted.take_if(|_| empty).filter(|lost| lost.hard.term > 0) {
            self.wiped.get_or_insert((node, lost.hard.term));
        }
    }

    /// Encodes each server's saved and pending promises. Write numbers are relative to `first_pending`, the server's first
    /// write that is not yet on disk.
    pub(super) fn encode_state(&self, first_pending: impl Fn(NodeId) -> u32, to: &mut Encoder) {
        self.violation.encode_with(to, |to| {
            to.bool(self.wiped.is_some());
            to.per_node(self.servers.len(), |to, node| {
                let promises = &self.servers[node.index()];
                let queue =
                    promises.queue.iter().map(|(after, promise)| (after.saturating_sub(first_pending(node)), promise.hard));
                to.put(&(promises.persisted.map(|promise| promise.hard), list(queue)));
            });
        });
    }

    pub(super) fn step(&mut self, change: &ServerChange<'_>, disk: DiskState) {
        let Some(promises) = self.servers.get_mut(change.node.index()) else { return };
        let hard = |digest: &super::server_change::Digest| HardState { term: digest.term, voted_for: digest.voted_for };
        let (before, after) = (change.before.as_ref().map(hard), hard(&change.after));
        let promise = Promise { hard: after, event: change.id() };
        match before {
            None => {
                if let Some(known) = promises.persisted {
                    check(&mut self.violation, change.event, change.node, known.hard, after, &[known.event]);
                }
                promises.persisted = Some(promise);
            }
            Some(before) if before != after => {
                check(&mut self.violation, change.event, change.node, before, after, &[]);
                match disk.idle {
                    true => promises.persisted = Some(promise),
                    false => promises.queue.push_back((disk.next_write, promise)),
                }
            }
            Some(_) => {}
        }
        if change.is_elected() {
            promises.queue.clear();
            promises.persisted = Some(promise);
        }
    }
}

/// Checks that `after` neither lowers the term nor withdraws the vote of `before`.
pub fn check(
    violation: &mut FirstViolation,
    event: &Event,
    node: NodeId,
    before: HardState,
    after: HardState,
    earlier: &[EventId],
) {
    let (at, who, term): (u64, u64, Term) = (event.at_us, node.0 as u64, before.term);
    if after.term < term {
        let note = Note::new(&notes::MONOTONIC_TERM_VIOLATED, [at, who, term, after.term]);
        return violation.at(event, note, earlier, &[node], &[]);
    }
    if let Some(voted_for) = before.voted_for
        && after.term == term
        && after.voted_for != before.voted_for
    {
        let note = Note::new(&notes::MONOTONIC_TERM_VIOLATED_VOTE, [at, who, term, voted_for.0 as u64]);
        violation.at(event, note, earlier, &[node, voted_for], &[]);
    }
}
