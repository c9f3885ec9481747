//! Valid grant: a holder had a majority of votes, and relies on its lock for at most the time to live minus elapsed time and
//! drift. The same applies to renewals, which must also precede expiry and stay within their limit.
//!
//! Votes are counted from what the nodes did in this round, not from what the client reports, so a stale reply is not a vote.

use super::notes;
use super::{Falls, P};
use crate::base::{Encoder, LocalTime, NodeId, Note};
use crate::sim::trace::Event;
use crate::systems::lock::core::config::Variant;
use crate::systems::lock::core::message::Token;
use crate::systems::lock::core::node::{LockNode, NodeEvent};
use crate::systems::lock::core::role::Holder;
use crate::systems::lock::core::session::SessionEvent;
use std::collections::{BTreeMap, BTreeSet};

/// The nodes that stored or renewed each token since its latest round began.
#[derive(Clone, Debug, Default)]
pub(super) struct Votes {
    of: BTreeMap<Token, BTreeSet<NodeId>>,
    /// The size at which tokens without a session are pruned.
    many: usize,
}

/// Nothing is pruned below this size.
const FEW: usize = 64;

impl Votes {
    /// Checks a lock node's last step.
    pub(super) fn node(&mut self, node: NodeId, lock: &LockNode) {
        if let Some(NodeEvent::Stored(token)) = lock.observation()
            && let Some(votes) = self.of.get_mut(token)
        {
            votes.insert(node);
        }
    }

    /// Records the rounds a client began in its last step, before any results are checked. `all` yields the clients that are up.
    pub(super) fn client<'a, I: Iterator<Item = (NodeId, Holder<'a>, LocalTime)>>(
        &mut self,
        client: Holder<'_>,
        all: impl Fn() -> I,
    ) {
        for observation in client.deeds {
            match observation {
                // The round that raises the fencing token reuses the previous round's lock value, so those votes still count.
                SessionEvent::Began(token, _) => drop(self.of.entry(*token).or_default()),
                SessionEvent::Extends(token) => self.of.entry(*token).or_default().clear(),
                _ => continue,
            }
            if self.of.len() > self.many.max(FEW) {
                let known: BTreeSet<Token> =
                    all().flat_map(|(_, client, _)| client.sessions.iter().map(|session| session.token)).collect();
                self.of.retain(|token, _| known.contains(token));
                self.many = 2 * self.of.len();
            }
        }
    }

    fn of(&self, token: Token) -> usize {
        self.of.get(&token).map_or(0, BTreeSet::len)
    }

    pub(super) fn encode(&self, to: &mut Encoder) {
        to.len(self.of.len());
        for (token, votes) in &self.of {
            to.put(token);
            to.list(votes.iter());
        }
    }
}

/// Checks a client's last step.
pub(super) fn client(event: &Event, node: NodeId, client: Holder<'_>, cast: &Votes, now: LocalTime, falls: &mut Falls) {
    let config = client.config;
    let redlock = config.variant == Variant::Redlock;
    let majority = usize::from(config.nodes() / 2) + 1;
    let longest_us = config.ttl_us.saturating_sub(config.drift());
    for observation in client.deeds {
        let (since_us, valid_until_us, votes, before_us) = match observation {
            SessionEvent::Granted { token, since_us, valid_until_us, votes, .. } => {
                (*since_us, *valid_until_us, votes.map(|votes| votes.min(cast.of(*token))), None)
            }
            SessionEvent::Extended { token, since_us, valid_until_us, votes, before_us, nth } => {
                if redlock && *nth > config.extensions {
                    let args = [event.at_us, node.0.into(), u64::from(*nth), config.extensions.into()];
                    falls.at(P::BoundedExtension, event, Note::new(&notes::BOUNDED_EXTENSION_VIOLATED, args), &[], &[node]);
                }
                (*since_us, *valid_until_us, votes.map(|votes| votes.min(cast.of(*token))), Some(*before_us))
            }
            _ => continue,
        };
        let at = event.at_us;
        if let Some(votes) = votes.filter(|votes| *votes < majority) {
            let args = [at, node.0.into(), votes as u64, config.nodes().into()];
            falls.at(P::ValidGrant, event, Note::new(&notes::VALID_GRANT_VIOLATED_VOTES, args), &[], &[node]);
        }
        if valid_until_us > since_us.saturating_add(longest_us) {
            let too_long_us = valid_until_us - since_us.saturating_add(longest_us);
            let args = [at, node.0.into(), too_long_us];
            falls.at(P::ValidGrant, event, Note::new(&notes::VALID_GRANT_VIOLATED_LONG, args), &[], &[node]);
        }
        if before_us.is_some_and(|before_us| before_us <= now.monotonic_us) {
            let args = [at, node.0.into()];
            falls.at(P::ValidGrant, event, Note::new(&notes::VALID_GRANT_VIOLATED_OVER, args), &[], &[node]);
        }
    }
}
