//! Valid grant: a holder had a majority of votes, and relies on its lock for at most the time to live minus elapsed time and
//! drift. The same applies to renewals, which must also precede expiry and stay within their limit.
//!
//! Votes are counted from what the nodes did in this round, not from what the client reports, so a stale reply is not a vote.
//! The checker also times the requests and counts the renewals itself. The consensus variant has no votes to count.

use super::notes;
use super::{PropertyId, Violations};
use crate::core::config::Variant;
use crate::core::message::{Message, Token};
use crate::core::node::{LockNode, NodeEvent};
use crate::core::role::{Holder, Role};
use crate::core::session::SessionEvent;
use netsplit_base::{LocalTime, NodeId, Note, encode_fields, sorted};
use netsplit_raft::core as raft;
use netsplit_replicated::locks::command::Command;
use netsplit_replicated::machine::Op;
use netsplit_sim::trace::Event;
use netsplit_sim::{Deployment, World};
use std::collections::{BTreeMap, BTreeSet};

/// The checker's record of each token that a client has asked for.
#[derive(Clone, Debug, Default)]
pub(super) struct Grants {
    of: BTreeMap<Token, Grant>,
    /// The size at which tokens without a session are pruned.
    many: usize,
}

encode_fields!(Grants { of; skip many });

/// Times are microseconds of the client's monotonic clock.
#[derive(Clone, Debug, Default)]
struct Grant {
    /// The nodes that stored or renewed the token since its latest round began.
    votes: BTreeSet<NodeId>,
    /// When the client last asked to store or renew it.
    asked_us: u64,
    /// The expiry time of the last grant or renewal.
    valid_until_us: u64,
    renewals: u32,
}

encode_fields!(Grant { votes, asked_us, valid_until_us, renewals });

/// Nothing is pruned below this size.
const FEW: usize = 64;

/// The tokens that a client asks to store or renew in an event. Its messages are still in flight.
pub(super) fn requested<'a, D: Deployment<Node = Role>>(
    event: &'a Event,
    world: &'a World<D>,
) -> impl Iterator<Item = Token> + 'a {
    world.sent_in(event.id).filter_map(|(_, message)| match message {
        Message::Set { token, .. } | Message::Extend { token, .. } => Some(*token),
        Message::Raft(raft::Message::ClientRequest {
            op: Op::Lock(Command::Grant { lease, .. } | Command::KeepAlive { lease, .. }),
            ..
        }) => Some(Token { client: lease.client, op: lease.op, attempt: 1 }),
        _ => None,
    })
}

impl Grants {
    /// Checks a lock node's last step.
    pub(super) fn node(&mut self, node: NodeId, lock: &LockNode) {
        if let Some(NodeEvent::Stored(token)) = lock.observation()
            && let Some(grant) = self.of.get_mut(token)
        {
            grant.votes.insert(node);
        }
    }

    /// Records a client's requests. `all` yields the clients that are up.
    pub(super) fn requests<'a, I: Iterator<Item = (NodeId, Holder<'a>, LocalTime)>>(
        &mut self,
        tokens: impl Iterator<Item = Token>,
        now: LocalTime,
        all: impl Fn() -> I,
    ) {
        tokens.for_each(|token| self.of.entry(token).or_default().asked_us = now.monotonic_us);
        if self.of.len() > self.many.max(FEW) {
            let known = sorted::set_of(all().flat_map(|(_, client, _)| client.sessions.iter().map(|session| session.token)));
            self.of.retain(|token, _| known.contains(token));
            self.many = 2 * self.of.len();
        }
    }

    /// Checks a client's last step, before its new requests are recorded.
    pub(super) fn client(
        &mut self,
        event: &Event,
        node: NodeId,
        client: Holder<'_>,
        now: LocalTime,
        violations: &mut Violations,
    ) {
        let config = client.config;
        let (at, who) = (event.at_us, u64::from(node.0));
        let mut violated = |property, note| violations.at(property, event, note, &[], &[node]);
        for observation in client.deeds {
            let (token, since_us, valid_until_us, votes) = match *observation {
                SessionEvent::Extends(token) => {
                    self.of.entry(token).or_default().votes.clear();
                    continue;
                }
                SessionEvent::Granted { token, since_us, valid_until_us, votes, .. }
                | SessionEvent::Extended { token, since_us, valid_until_us, votes, .. } => {
                    (token, since_us, valid_until_us, votes)
                }
                _ => continue,
            };
            let grant = self.of.entry(token).or_default();
            let votes = votes.unwrap_or(usize::MAX).min(grant.votes.len());
            let redlock = config.variant == Variant::Redlock;
            if redlock && 2 * votes <= usize::from(config.nodes()) {
                let args = [at, who, votes as u64, config.nodes().into()];
                violated(PropertyId::ValidGrant, Note::new(&notes::VALID_GRANT_VIOLATED_VOTES, args));
            }
            // A client may count from an earlier request than its last one, but not from a later time.
            let latest_us = since_us.min(grant.asked_us).saturating_add(config.ttl_us.saturating_sub(config.drift()));
            if valid_until_us > latest_us {
                violated(
                    PropertyId::ValidGrant,
                    Note::new(&notes::VALID_GRANT_VIOLATED_LONG, [at, who, valid_until_us - latest_us]),
                );
            }
            let before_us = std::mem::replace(&mut grant.valid_until_us, valid_until_us);
            let is_renewal = matches!(observation, SessionEvent::Extended { .. });
            grant.renewals = if is_renewal { grant.renewals.saturating_add(1) } else { 0 };
            if is_renewal && before_us <= now.monotonic_us {
                violated(PropertyId::ValidGrant, Note::new(&notes::VALID_GRANT_VIOLATED_OVER, [at, who]));
            }
            if redlock && grant.renewals > config.extensions {
                let args = [at, who, grant.renewals.into(), config.extensions.into()];
                violated(PropertyId::BoundedExtension, Note::new(&notes::BOUNDED_EXTENSION_VIOLATED, args));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks::test_event;
    use crate::core::config::Config;

    /// The client reports each renewal as its first one, and as one in time.
    #[test]
    fn renewals_are_counted_and_timed_by_the_checker() {
        let (config, token) =
            (Config { servers: 2, extensions: 2, ..Config::default() }, Token { client: NodeId(2), op: 0, attempt: 1 });
        let (since_us, valid_until_us, votes) = (0, 1_000, Some(1));
        let granted = SessionEvent::Granted { key: 0, token, fence: 1, since_us, valid_until_us, votes };
        let renewed = SessionEvent::Extended { token, nth: 1, since_us, before_us: u64::MAX, valid_until_us, votes };
        for (renewals, monotonic_us, violated) in [(2, 999, [false, false]), (3, 999, [true, false]), (1, 1_000, [false, true])] {
            let (mut grants, mut violations) = (Grants::default(), Violations::default());
            grants.of.entry(token).or_default().votes.insert(NodeId(0));
            let deeds = [vec![granted.clone()], vec![renewed.clone(); renewals]].concat();
            let client = Holder { sessions: &[], deeds: &deeds, config: &config, writing: 0 };
            grants.client(&test_event(), token.client, client, LocalTime { monotonic_us, wall_us: 0 }, &mut violations);
            assert_eq!([PropertyId::BoundedExtension, PropertyId::ValidGrant].map(|property| violations.has(property)), violated);
        }
    }
}
