//! A new leader's repair of the other logs. The grid shows it until that leader appends its first request.

use crate::core::{Index, Server, notes};
use crate::{Raft, members};
use netsplit_base::Milestone;
use netsplit_sim::World;
use netsplit_toolkit::past::Past;
use netsplit_toolkit::replicated::log_grid::Repair;
use netsplit_words::{self as words, Lang};

/// The time after an election for which the repair is shown.
const RECALLED_US: u64 = 2_000_000;
const SERVERS_MAX: usize = 9;

/// The changes of one log since the election.
#[derive(Clone, Copy, Default)]
struct Changes {
    deleted: u64,
    first_copied: Option<Index>,
}

pub(super) struct Takeover<'a> {
    leader: &'a Server,
    changes: [Changes; SERVERS_MAX],
}

impl<'a> Takeover<'a> {
    pub(super) fn of(world: &'a World<Raft>, past: Past<'_>) -> Option<Takeover<'a>> {
        let leader = members::leader(world)?;
        let inherited_term = leader.log().term(leader.log().last_index().checked_sub(1)?)?;
        if inherited_term == leader.term() || usize::from(world.plan().cluster.servers) > SERVERS_MAX {
            return None;
        }
        let now_us = world.kernel().now_us();
        let mut takeover: Option<Takeover<'a>> = None;
        past.visit(now_us.saturating_sub(RECALLED_US)..=now_us, |event, said| {
            for note in said {
                if note.kind.mark == Some(Milestone::Epoch) && note.args[0] == leader.term() {
                    takeover = Some(Takeover { leader, changes: Default::default() });
                }
                let (Some(takeover), Some(node)) = (&mut takeover, event.node()) else { continue };
                let [sender, first, last, ..] = note.args;
                if sender != u64::from(leader.id().0) {
                    continue;
                }
                if note.kind.key == notes::TRUNCATES.key {
                    takeover.changes[node.index()].deleted += (last + 1).saturating_sub(first);
                } else if note.kind.key == notes::ACCEPTS.key {
                    takeover.changes[node.index()].first_copied.get_or_insert(first);
                }
            }
        });
        takeover
    }

    /// The last index of a range up to which a server's log equals the leader's, or 0.
    pub(super) fn agreed(&self, server: &Server, first: Index, last: Index) -> Index {
        for index in (first..=last).rev() {
            let hash = server.log().prefix_hash(index);
            if hash.is_some() && hash == self.leader.log().prefix_hash(index) {
                return index;
            }
        }
        0
    }

    /// The term of the entry that a server has deleted at an index for this leader.
    pub(super) fn deleted_term(&self, server: &Server, index: Index) -> Option<u64> {
        if self.changes[server.id().index()].deleted == 0 {
            return None;
        }
        let (first, entries) = server.log().last_deleted();
        Some(entries.get(index.checked_sub(first)? as usize)?.term)
    }

    /// Whether a server has its entry at an index from this leader.
    pub(super) fn is_copied(&self, server: &Server, index: Index) -> bool {
        self.changes[server.id().index()].first_copied.is_some_and(|first| first <= index)
    }

    /// `None` for a log that lacked only the leader's own entry.
    pub(super) fn repair(&self, server: &Server, lang: Lang) -> Option<Repair> {
        let Changes { deleted, first_copied } = self.changes[server.id().index()];
        let first = first_copied?;
        let last = server.log().last_index();
        let copied = last.checked_sub(first)? + 1;
        if (deleted == 0 && copied == 1) || last != self.leader.log().last_index() {
            return None;
        }
        let text = words::format(lang, "raft.repair", &[("deleted", &deleted.to_string()), ("copied", &copied.to_string())]);
        Some(Repair { first, last, texts: [text, format!("−{deleted} +{copied}")] })
    }
}
