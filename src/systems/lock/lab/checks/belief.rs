//! Mutual exclusion as clients see it: at most one client at a time considers its lock valid by its own clock. A client that
//! writes to the resource counts as a holder, whatever its clock says. So does one whose job goes on after the expiry.
//!
//! A client only starts to believe it holds a lock on a grant, a renewal or a write, so the check runs only then.

use super::notes;
use super::{PropertyId, Violations};
use crate::core::config::Config;
use crate::core::message::Token;
use crate::core::role::Holder;
use crate::core::session::{Session, SessionEvent};
use netsplit_base::{EventId, LocalTime, NodeId, Note};
use netsplit_sim::trace::Event;
use std::collections::BTreeMap;

/// How many others may hold a lock at the same time.
fn room(config: &Config) -> usize {
    (config.consensus.permits as usize).saturating_sub(1)
}

/// The grant of each lock that a client may still rely on.
#[derive(Clone, Debug, Default)]
pub(super) struct Beliefs {
    granted: BTreeMap<Token, EventId>,
}

impl Beliefs {
    /// Checks a client's last step. `all` yields the clients that are up, and `expired` the expired locks of one.
    pub(super) fn client<'a, I: Iterator<Item = (NodeId, Holder<'a>, LocalTime)>>(
        &mut self,
        event: &Event,
        node: NodeId,
        client: Holder<'_>,
        all: impl Fn() -> I,
        expired: impl Fn(NodeId) -> &'a [Session],
        violations: &mut Violations,
    ) {
        for observation in client.deeds {
            let begins = match observation {
                SessionEvent::Granted { key, token, .. } => {
                    self.granted.insert(*token, event.id);
                    self.forget(&all);
                    Some((*key, *token))
                }
                SessionEvent::Extended { token, .. } => {
                    let session = client.sessions.iter().find(|session| session.token == *token);
                    session.map(|session| (session.key, *token))
                }
                SessionEvent::Wrote(key, token) => Some((*key, *token)),
                _ => None,
            };
            let Some((key, token)) = begins else { continue };
            let shared = client.sessions.iter().any(|session| session.token == token && session.is_shared());
            let mut others: Vec<(NodeId, Token, bool)> = all()
                .flat_map(|(other, client, now)| {
                    let valid = client.sessions.iter().filter(move |s| s.believes(now.monotonic_us));
                    let outlasted = expired(other).iter().filter(|s| s.work_until_us.is_some());
                    let believed = valid.chain(outlasted).filter(move |s| s.key == key && s.token != token);
                    believed.map(move |session| (other, session.token, session.is_shared()))
                })
                .collect();
            // Readers may overlap, and a semaphore allows one holder per permit.
            others.retain(|(_, _, theirs)| !(shared && *theirs));
            let room = if others.iter().any(|(_, _, theirs)| *theirs != shared) { 0 } else { room(client.config) };
            if let Some((other, theirs, _)) = others.into_iter().nth(room) {
                let note = Note::new(&notes::BELIEF_VIOLATED, [event.at_us, node.0.into(), other.0.into(), key.into()]);
                let earlier: Vec<EventId> = self.granted.get(&theirs).copied().into_iter().collect();
                violations.at(PropertyId::Belief, event, note, &earlier, &[node, other]);
            }
        }
    }

    /// Forgets locks that are no longer held.
    fn forget<'a, I: Iterator<Item = (NodeId, Holder<'a>, LocalTime)>>(&mut self, all: &impl Fn() -> I) {
        if self.granted.len() > 64 {
            let known = |token: &Token| all().any(|(_, client, _)| client.sessions.iter().any(|s| s.token == *token));
            self.granted.retain(|token, _| known(token));
        }
    }
}
