//! Client sessions, which make a retried request take effect only once (thesis 6.3).

use netsplit_base::{NodeId, encode_fields};
use netsplit_replicated::machine::ApplyResult;

/// What the state machine remembers of one client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Session {
    /// The number of its last applied request.
    pub seq: u32,
    /// The answer to that request.
    pub answer: ApplyResult,
}

encode_fields!(Session { seq, answer });

/// The table of sessions: part of the replicated state, the same on every server at the same index.
///
/// A client has at most one request outstanding, so one answer each is enough. Its requests are numbered across its
/// restarts, so a restarted client's requests are new ones.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sessions {
    by_client: Vec<(NodeId, Session)>,
}

encode_fields!(Sessions { by_client });

impl Sessions {
    /// The session of a client that has had a request applied.
    pub fn get(&self, client: NodeId) -> Option<&Session> {
        self.position(client).ok().map(|at| &self.by_client[at].1)
    }

    /// Clients and their sessions, by client.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, &Session)> + '_ {
        self.by_client.iter().map(|(client, session)| (*client, session))
    }

    /// Number of sessions.
    pub fn len(&self) -> usize {
        self.by_client.len()
    }

    /// True if there are none.
    pub fn is_empty(&self) -> bool {
        self.by_client.is_empty()
    }

    /// A request was applied, with this answer.
    pub fn record(&mut self, client: NodeId, session: Session) {
        match self.position(client) {
            Ok(at) => self.by_client[at].1 = session,
            Err(at) => self.by_client.insert(at, (client, session)),
        }
    }

    fn position(&self, client: NodeId) -> Result<usize, usize> {
        position(&self.by_client, client)
    }
}

/// The place of a client in a list that is sorted by client, as a binary search gives it. Clients have consecutive ids, so the
/// distance from the first one is usually the answer.
#[inline]
pub(super) fn position<T>(list: &[(NodeId, T)], client: NodeId) -> Result<usize, usize> {
    let guess = list.first().map_or(0, |(first, _)| client.index().wrapping_sub(first.index()));
    match list.get(guess) {
        Some((found, _)) if *found == client => Ok(guess),
        _ => list.binary_search_by_key(&client, |(node, _)| *node),
    }
}
