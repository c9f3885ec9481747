//! The followed write, and each server's log around it.

use super::{Cluster, voters_of};
use crate::core::{Entry, Message, Server};
use crate::members;
use crate::stored::{SEARCHED, has_confirmed};
use netsplit_base::{Milestone, NodeId, OpId};
use netsplit_drawing::value::ValueState;
use netsplit_node::Outcome;
use netsplit_toolkit::replicated::majorities::{Cell, Group, Stage, Write};
use netsplit_toolkit::replicated::text::{label_of, spaced};

/// The number of cells on either side of a log's large one.
const NEARBY: u64 = 3;
/// The number of results that are searched for an acknowledged write.
const RESULTS: usize = 32;

/// An entry that writes.
pub(super) struct Followed {
    index: u64,
    entry: Entry,
    is_acknowledged: bool,
}

impl Cluster<'_> {
    /// The last acknowledged write. Without steady traffic, a newer write in the leader's log takes its place.
    /// An awaited write that the leader has accepted outranks both.
    pub(super) fn followed(&self) -> Option<Followed> {
        if let Some(leader) = members::leader(self.world)
            && let Some(awaited) = self.awaited_in(leader)
            && awaited.entry.term == leader.term()
        {
            return Some(awaited);
        }
        let acknowledged = self.acknowledged();
        let newest = self.leader().and_then(|leader| writes(leader).next()).filter(|_| !self.world.has_requests_to_come());
        let is_newer = |(index, _): &(u64, Entry)| acknowledged.as_ref().is_none_or(|write| write.index < *index);
        newest.filter(is_newer).map(|(index, entry)| Followed { index, entry, is_acknowledged: false }).or(acknowledged)
    }

    /// The reader's write in a server's log, or else its newest overdue write that no later one has overtaken.
    fn awaited_in(&self, server: &Server) -> Option<Followed> {
        if self.requests.is_empty() {
            return None;
        }
        let mut overdue = None;
        for (index, entry) in writes(server).take(RESULTS) {
            let Some(request) = self.awaited(&entry) else { continue };
            let write = Followed { index, entry, is_acknowledged: request.operation.outcome == "ok" };
            if request.is_readers {
                return Some(write);
            }
            if overdue.is_none() && self.acknowledged().is_none_or(|last| last.index < index) {
                overdue = Some(write);
            }
        }
        overdue
    }

    fn acknowledged(&self) -> Option<Followed> {
        let (operations, returns) = (self.world.history().operations(), self.world.history().returns());
        let mut latest = (0..returns.len()).rev().take(RESULTS).filter_map(|n| operations.get(returns[n] as usize));
        let write = latest.find(|it| matches!(it.returned, Some((.., Outcome::Ok(_)))) && !it.request.op.is_read())?.op;
        // After a retry, the request may stand in several entries. One that a server knows to be committed counts first.
        let copies = self.servers.iter().filter_map(|server| {
            let (index, entry) = writes(server).find(|(_, entry)| is_entry_of(entry, write))?;
            Some((index <= server.commit_index(), entry.term, index, entry))
        });
        let (.., index, entry) = copies.max_by_key(|(is_committed, term, ..)| (*is_committed, *term))?;
        Some(Followed { index, entry, is_acknowledged: true })
    }

    pub(super) fn write(&self, followed: &Followed) -> Write {
        let Followed { index, entry, is_acknowledged } = *followed;
        let carries = |slot| match self.world.payload(slot) {
            Some(Message::AppendEntries { prev_index, entries, .. }) => {
                index.checked_sub(prev_index + 1).and_then(|place| entries.get(place as usize)) == Some(&entry)
            }
            _ => false,
        };
        Write {
            text: text_of(&entry),
            client: entry.command.asked().map_or(NodeId(0), |(client, ..)| client),
            epoch: entry.term,
            is_committed: self.is_followed_committed(followed),
            is_acknowledged,
            holders: self.servers.iter().filter(|server| self.has(server, followed)).map(|server| server.id()).collect(),
            copies: self.world.kernel().flights().filter(|(slot, _)| carries(*slot)).map(|(_, flight)| flight.id).collect(),
        }
    }

    /// The copies that committed the write or, until then, those that its leader knows of. Under steady traffic they would
    /// change with every write, so only an awaited write has them.
    pub(super) fn confirmations(&self, followed: &Followed) -> Option<Group> {
        let is_subject = !self.world.has_requests_to_come() || self.awaited(&followed.entry).is_some();
        let leader = members::leader(self.world).filter(|it| it.term() == followed.entry.term && is_subject)?;
        if leader.commit_index() >= followed.index {
            let since =
                self.decisions(Milestone::Commit).take_while(|(by, note)| *by == leader.id() && note.args[0] >= followed.index);
            return since.last().map(|(_, commit)| self.group(Stage::Committed, leader.id(), leader.term(), commit));
        }
        let members = leader.voters().iter().filter(|voter| has_confirmed(leader, *voter, followed.index)).collect();
        Some(Group {
            stage: Stage::Replicating,
            leader: leader.id(),
            epoch: leader.term(),
            members,
            voters: voters_of(leader),
            refusers: Vec::new(),
        })
    }

    /// A server's log around its large cell, or its last entries.
    pub(super) fn cells(&self, server: &Server, followed: Option<&Followed>) -> Vec<Cell> {
        let small = |index: u64| match server.log().get(index) {
            Some(entry) if !self.is_committed(index, entry) => {
                Cell { epoch: entry.term, look: ValueState::Uncommitted, large: None }
            }
            Some(entry) => Cell { epoch: entry.term, look: ValueState::Context, large: None },
            None => Cell { epoch: 0, look: ValueState::Missing, large: None },
        };
        let (first, last) = (server.log().first_index(), server.log().last_index());
        let Some((index, large)) = self.large(server, followed) else {
            return (last.saturating_sub(2 * NEARBY).max(first)..=last).map(small).collect();
        };
        let before = (index.saturating_sub(NEARBY).max(first)..index).map(small);
        before.chain([large]).chain(((index + 1).max(first)..=last.min(index + NEARBY)).map(small)).collect()
    }

    /// An awaited write that the leader lacks; or else the followed write if the server has it; or else
    /// its last write, if the leader lacks it or a client still waits for it; or else the gap.
    fn large(&self, server: &Server, followed: Option<&Followed>) -> Option<(u64, Cell)> {
        let cell = |entry: &Entry, look| Cell { epoch: entry.term, look, large: Some(text_of(entry)) };
        if let Some(awaited) = self.awaited_in(server)
            && !self.is_followed_committed(&awaited)
            && members::leader(self.world).is_none_or(|leader| !self.has(leader, &awaited))
        {
            return Some((awaited.index, cell(&awaited.entry, ValueState::Uncommitted)));
        }
        if let Some(followed) = followed.filter(|followed| self.has(server, followed)) {
            let look = if self.is_followed_committed(followed) { ValueState::Followed } else { ValueState::Uncommitted };
            return Some((followed.index, cell(&followed.entry, look)));
        }
        let leader = self.leader()?;
        let is_own =
            |(index, entry): &(u64, Entry)| *index > leader.log().snapshot_index() && leader.log().get(*index) != Some(entry);
        let is_awaited = |entry: &Entry| self.awaited(entry).is_some_and(|request| request.operation.returned_us.is_none());
        let own = writes(server).next().filter(|write| is_own(write) || is_awaited(&write.1) || followed.is_none());
        let look = |index, entry| if self.is_committed(index, entry) { ValueState::Context } else { ValueState::Uncommitted };
        let own = own.as_ref().map(|(index, entry)| (*index, cell(entry, look(*index, entry))));
        own.or_else(|| Some((followed?.index, Cell { epoch: 0, look: ValueState::Missing, large: Some(String::new()) })))
    }

    /// Whether a write is in a server's log or, being committed, in its snapshot.
    fn has(&self, server: &Server, followed: &Followed) -> bool {
        let is_compacted = followed.index <= server.log().snapshot_index() && self.is_followed_committed(followed);
        is_compacted || server.log().get(followed.index) == Some(&followed.entry)
    }

    fn is_followed_committed(&self, followed: &Followed) -> bool {
        followed.is_acknowledged || self.is_committed(followed.index, &followed.entry)
    }

    /// Whether any leader has committed an entry. A server with a copy may not know yet, or may have forgotten in a crash.
    fn is_committed(&self, index: u64, entry: &Entry) -> bool {
        let has = |server: &Server| server.log().get(index) == Some(entry);
        // A term's entries all come from one leader, so a snapshot that ends in that term has the earlier ones.
        let has_compacted = |server: &Server| {
            let end = server.log().snapshot_index();
            index <= end && server.log().term(end) == Some(entry.term)
        };
        let last = self.decisions(Milestone::Commit).next().filter(|(_, commit)| index <= commit.args[0]);
        last.is_some_and(|(leader, _)| self.servers.get(leader.index()).is_some_and(|leader| has(leader)))
            || self.servers.iter().any(|server| index <= server.commit_index() && (has(server) || has_compacted(server)))
    }
}

/// A server's latest entries that write, newest first, each with its index.
pub(super) fn writes(server: &Server) -> impl Iterator<Item = (u64, Entry)> {
    let latest = (1..=server.log().last_index()).rev().take(SEARCHED as usize);
    latest.filter_map(|index| Some((index, *server.log().get(index)?))).filter(|(_, entry)| entry.command.writes())
}

pub(super) fn is_entry_of(entry: &Entry, request: OpId) -> bool {
    entry.command.asked().is_some_and(|(client, n, _)| OpId { client, n } == request)
}

fn text_of(entry: &Entry) -> String {
    entry.command.asked().map(|(.., op)| spaced(&label_of(&op))).unwrap_or_default()
}
