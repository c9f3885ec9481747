//! The entries that a playground's leaders have committed and its followers have deleted. Notes have only their indexes.

use crate::core::{Entry, Index, Server, Term};
use netsplit_base::{Chunked, EventId};
use netsplit_sim::trace::Event;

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
    progress: Vec<Progress>,
}

/// A server after its previous change.
#[derive(Clone, Copy, Debug, Default)]
struct Progress {
    commit_index: Index,
    truncations: u32,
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
        if self.progress.len() <= place {
            self.progress.resize(place + 1, Progress::default());
        }
        let log = server.log();
        let now = Progress { commit_index: server.commit_index(), truncations: log.truncations() };
        let before = std::mem::replace(&mut self.progress[place], now);
        let decided = if server.is_leader() && server.commit_index() > before.commit_index {
            log.get(server.commit_index()).map(|entry| (server.commit_index(), entry))
        } else if now.truncations != before.truncations {
            let (first, deleted) = log.last_deleted();
            deleted.first().map(|entry| (first, entry))
        } else {
            None
        };
        if let Some((index, &entry)) = decided
            && let Some(term_after) = log.term(index)
        {
            self.all.push(Decision { at_us: event.at_us, event: event.id, index, entry, term_after });
        }
    }
}
