//! The followed write, and the servers that have it.

use super::{Cluster, voters_of};
use crate::core::{Entry, Server};
use crate::members;
use crate::stored::{SEARCHED, has_confirmed};
use netsplit_base::{Milestone, NodeId, OpId};
use netsplit_node::Outcome;
use netsplit_toolkit::replicated::majorities::{Group, Stage, Write};
use netsplit_toolkit::replicated::text::{label_of, spaced};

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
        Write {
            text: text_of(&entry),
            client: entry.command.asked().map_or(NodeId(0), |(client, ..)| client),
            epoch: entry.term,
            index,
            is_acknowledged,
            holders: self.servers.iter().filter(|server| self.has(server, followed)).map(|server| server.id()).collect(),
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
