//! The entries that a playground's leaders have committed and its followers have deleted. Notes have only their indexes.

use crate::base::{Chunked, EventId};
use crate::sim::trace::Event;
use crate::systems::raft::core::{Entries, Entry, Index, Server, Term};

/// The most uncommitted entries that are remembered for each server.
const TAIL_MAX: Index = 32;

/// The last entry that an event has committed, or the first one that it has deleted.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Decision {
    at_us: u64,
    event: EventId,
    index: Index,
    pub(crate) entry: Entry,
    /// The term of the entry that is at this index after the event.
    pub(crate) term_after: Term,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Decisions {
    /// Oldest first.
    all: Chunked<Decision>,
    /// By server.
    tails: Vec<Tail>,
}

/// The uncommitted end of a server's log after its previous change.
#[derive(Clone, Debug, Default)]
struct Tail {
    commit_index: Index,
    first: Index,
    entries: Entries,
}

impl Decisions {
    pub(crate) fn find(&self, event: &Event, index: Index) -> Option<&Decision> {
        let first = self.all.partition_point(|decision| decision.at_us < event.at_us);
        let mut simultaneous = self.all.iter_from(first).take_while(|decision| decision.at_us == event.at_us);
        simultaneous.find(|decision| decision.event == event.id && decision.index == index)
    }

    /// Follows a change of a running server.
    pub(crate) fn follow(&mut self, event: &Event, server: &Server) {
        let place = server.id().index();
        if self.tails.len() <= place {
            self.tails.resize(place + 1, Tail::default());
        }
        let before = std::mem::replace(&mut self.tails[place], Tail::of(server));
        let log = server.log();
        let decided = if server.is_leader() && server.commit_index() > before.commit_index {
            log.get(server.commit_index()).map(|entry| (server.commit_index(), entry))
        } else {
            (before.first..).zip(before.entries.iter()).find(|(index, entry)| log.get(*index) != Some(entry))
        };
        if let Some((index, &entry)) = decided
            && let Some(term_after) = log.term(index)
        {
            self.all.push(Decision { at_us: event.at_us, event: event.id, index, entry, term_after });
        }
    }
}

impl Tail {
    fn of(server: &Server) -> Tail {
        let log = server.log();
        let skipped = server.commit_index().max(log.last_index().saturating_sub(TAIL_MAX));
        let first = log.first_index().max(skipped + 1);
        Tail { commit_index: server.commit_index(), first, entries: log.iter_from(first).copied().collect() }
    }
}
