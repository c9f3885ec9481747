//! Cleanup after failure: a failed attempt leaves no key that blocks the lock. The client asks every node to delete its key,
//! even those that never said yes, since a reply may have been lost.
//!
//! It is the key that counts, not the request to delete it:
//! - a node keeps a key that no client has asked it to delete: violated;
//! - a node keeps one although its client has asked, because that request was lost, or came before the key: then the key goes when
//!   its time is over, as the algorithm promises of nodes that cannot be reached. Until then the property is open.

use super::notes;
use super::{PropertyId, Violations, clock};
use crate::core::message::{Entry, Message, Token};
use crate::core::node::LockNode;
use crate::core::role::{Holder, Role};
use crate::core::session::SessionEvent;
use netsplit_base::{Encoder, EventId, LocalTime, NodeId, Note, sorted};
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};
use std::collections::{BTreeMap, BTreeSet};

/// Nothing is pruned below this size.
const FEW: usize = 64;

/// An attempt that has failed, and the nodes that were asked to delete its token.
#[derive(Clone, Debug)]
struct Failed {
    event: EventId,
    asked: Vec<NodeId>,
}

/// Failed attempts of which something may be left.
#[derive(Clone, Debug, Default)]
pub(super) struct Leftovers {
    failed: BTreeMap<Token, Failed>,
    /// The size at which attempts without leftovers are pruned.
    many: usize,
}

impl Leftovers {
    /// Checks a client's last step.
    pub(super) fn client<D: Deployment<Node = Role>>(
        &mut self,
        event: &Event,
        client: Holder<'_>,
        world: &World<D>,
        violations: &mut Violations,
    ) {
        for observation in client.deeds {
            match observation {
                SessionEvent::Began(token, _) => drop(self.failed.remove(token)),
                SessionEvent::Failed(key, token, ..) => {
                    let failed = Failed { event: event.id, asked: asked(world, event.id, *key, *token) };
                    for (node, lock, now) in nodes(world) {
                        if let Some(entry) = lock.entry(*key, now).filter(|entry| entry.token == *token) {
                            check(event, node, entry, &failed, violations);
                        }
                    }
                    self.failed.insert(*token, failed);
                }
                _ => {}
            }
        }
        if self.failed.len() > self.many.max(FEW) {
            let left = left(world);
            self.failed.retain(|token, _| left.contains(token));
            self.many = 2 * self.failed.len();
        }
    }

    /// Checks a lock node's last step: it may have stored a key late, or found it on its disk.
    pub(super) fn node(&self, event: &Event, node: NodeId, lock: &LockNode, now: LocalTime, violations: &mut Violations) {
        if self.failed.is_empty() || !matches!(event.kind, EventKind::Started | EventKind::Delivered) {
            return;
        }
        for (_, entry) in lock.keys().filter(|(_, entry)| lock.left_us(entry, now) > 0) {
            if let Some(failed) = self.failed.get(&entry.token) {
                check(event, node, entry, failed, violations);
            }
        }
    }

    /// A key that is left of a failed attempt, although no request to delete it is in flight any more.
    pub(super) fn open<D: Deployment<Node = Role>>(&self, world: &World<D>) -> Option<Note> {
        if self.failed.is_empty() {
            return None;
        }
        nodes(world).find_map(|(node, lock, now)| {
            let kept = lock.keys().filter(|(_, entry)| lock.left_us(entry, now) > 0 && self.failed.contains_key(&entry.token));
            let mut open = kept.filter(|(key, entry)| !is_being_deleted(world, node, *key, entry.token));
            let (key, entry) = open.next()?;
            let args = [node.0.into(), entry.token.client.0.into(), key.into(), lock.left_us(entry, now)];
            Some(Note::new(&notes::CLEAN_FAILURE_OPEN, args))
        })
    }

    /// The attempts of which something is left, and whom their clients asked.
    pub(super) fn encode<D: Deployment<Node = Role>>(&self, world: &World<D>, to: &mut Encoder) {
        if self.failed.is_empty() {
            return;
        }
        let left = left(world);
        for (token, failed) in self.failed.iter().filter(|(token, _)| left.contains(token)) {
            to.put(token);
            to.list(failed.asked.iter());
        }
    }
}

fn check(event: &Event, node: NodeId, entry: &Entry, failed: &Failed, violations: &mut Violations) {
    if !failed.asked.contains(&node) {
        let client = entry.token.client;
        let note = Note::new(&notes::CLEAN_FAILURE_VIOLATED, [event.at_us, client.0.into(), node.0.into()]);
        let earlier: &[EventId] = if failed.event == event.id { &[] } else { &[failed.event] };
        violations.at(PropertyId::CleanFailure, event, note, earlier, &[client, node]);
    }
}

/// The lock nodes that are up, including paused ones, each with what its clock shows.
fn nodes<D: Deployment<Node = Role>>(world: &World<D>) -> impl Iterator<Item = (NodeId, &LockNode, LocalTime)> {
    let up = |node: &NodeId| matches!(world.process(*node), Process::Running | Process::Paused);
    (0..world.plan().cluster.servers).map(NodeId).filter(up).filter_map(|node| match world.core(node) {
        Role::Node(lock) => Some((node, lock, clock(world, node))),
        _ => None,
    })
}

/// The nodes that were asked in an event to delete a token. Its messages are still in flight.
fn asked<D: Deployment<Node = Role>>(world: &World<D>, event: EventId, key: u32, token: Token) -> Vec<NodeId> {
    let deletes = world.sent_in(event).filter(|(_, message)| **message == Message::Delete { key, token });
    let mut asked: Vec<NodeId> = deletes.map(|(to, _)| to).collect();
    // Equal states must have equal bytes.
    sorted::sort_by(&mut asked, Ord::cmp);
    asked
}

fn is_being_deleted<D: Deployment<Node = Role>>(world: &World<D>, node: NodeId, key: u32, token: Token) -> bool {
    let mut flights = world.kernel().flights().filter(|(_, flight)| flight.envelope.to == node);
    flights.any(|(slot, _)| world.payload(slot) == Some(&Message::Delete { key, token }))
}

/// Tokens that a node keeps, or that are on their way to one.
fn left<D: Deployment<Node = Role>>(world: &World<D>) -> BTreeSet<Token> {
    let kept = world.hosts().iter().filter_map(|host| match &host.core {
        Role::Node(lock) => Some(lock.keys().map(|(_, entry)| entry.token)),
        _ => None,
    });
    let sent = world.kernel().flights().filter_map(|(slot, _)| match world.payload(slot) {
        Some(Message::Set { token, .. }) => Some(*token),
        _ => None,
    });
    sorted::set_of(kept.flatten().chain(sent))
}
