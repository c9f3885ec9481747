//! Unique tokens: no client uses a token twice; and each grant of a key has a higher fencing token than all before it.

use super::notes;
use super::{PropertyId, Violations};
use crate::core::config::Variant;
use crate::core::message::Token;
use crate::core::role::Holder;
use crate::core::session::SessionEvent;
use netsplit_base::{Encode, Encoder, EventId, NodeId, NodeMap, Note};
use netsplit_sim::trace::Event;
use std::collections::{BTreeMap, VecDeque};

/// How many tokens are remembered per client. Tokens increase, so one above all forgotten tokens is new.
const TOKENS_MAX: usize = 64;

/// The last tokens of a client, and the greatest that is forgotten.
type Used = (VecDeque<(Token, EventId)>, Option<Token>);

/// The checker's record of tokens and fencing tokens.
#[derive(Clone, Debug, Default)]
pub(super) struct Tokens {
    /// The tokens each client has used.
    used: NodeMap<Used>,
    /// A token may have been used before, and it is forgotten whether it was.
    pub(super) lost: bool,
    /// By key: the highest fencing token that was granted, and when.
    fences: BTreeMap<u32, (u64, EventId, NodeId)>,
}

impl Encode for Tokens {
    fn encode(&self, to: &mut Encoder) {
        let Tokens { used, lost, fences } = self;
        for (used, forgotten) in used.values() {
            to.list(used.iter().map(|(token, _)| token));
            forgotten.iter().for_each(|forgotten| to.put(&(forgotten, lost)));
        }
        fences.iter().for_each(|(key, (fence, ..))| to.put(&(key, fence)));
    }
}

impl Tokens {
    /// Checks a client's last step.
    pub(super) fn client(&mut self, event: &Event, node: NodeId, client: Holder<'_>, violations: &mut Violations) {
        let mut raising = None;
        for observation in client.deeds {
            // The consensus variant has no rounds: a token is used when it is granted.
            if let (SessionEvent::Granted { token, .. }, Variant::Raft) = (observation, client.config.variant) {
                self.use_token(event, node, *token, violations);
            }
            match observation {
                SessionEvent::Began(token, _) => {
                    // The second round of an attempt carries the token of the first.
                    let second = client
                        .sessions
                        .iter()
                        .any(|s| s.token == *token && matches!(s.phase, crate::core::session::Phase::Raising(_)));
                    if !second && raising != Some(*token) {
                        self.use_token(event, node, *token, violations);
                    }
                    raising = Some(*token);
                }
                // Readers hold a lock together: their grants have no order.
                SessionEvent::Granted { token, .. } if client.sessions.iter().any(|s| s.token == *token && s.is_shared()) => {}
                SessionEvent::Granted { key, fence, .. } if client.config.fencing => {
                    self.fence(event, node, *key, *fence, violations)
                }
                _ => {}
            }
        }
    }

    fn use_token(&mut self, event: &Event, node: NodeId, token: Token, violations: &mut Violations) {
        let (used, forgotten) = self.used.entry(node).or_default();
        if let Some((_, earlier)) = used.iter().find(|(other, _)| *other == token) {
            let note = Note::new(&notes::UNIQUE_TOKENS_VIOLATED, [event.at_us, node.0.into(), token.op.into()]);
            violations.at(PropertyId::UniqueTokens, event, note, &[*earlier], &[node]);
        } else {
            self.lost |= forgotten.is_some_and(|forgotten| token <= forgotten);
        }
        used.push_back((token, event.id));
        if used.len() > TOKENS_MAX {
            *forgotten = (*forgotten).max(used.pop_front().map(|(token, _)| token));
        }
    }

    fn fence(&mut self, event: &Event, node: NodeId, key: u32, fence: u64, violations: &mut Violations) {
        if let Some((greatest, earlier, other)) = self.fences.get(&key)
            && fence <= *greatest
        {
            let args = [event.at_us, node.0.into(), fence, *greatest, other.0.into()];
            let note = Note::new(&notes::UNIQUE_TOKENS_VIOLATED_FENCE, args);
            violations.at(PropertyId::UniqueTokens, event, note, &[*earlier], &[node, *other]);
        }
        self.fences.insert(key, (fence, event.id, node));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_base::Place;
    use netsplit_base::ids::PlaceKind;
    use netsplit_sim::trace::EventKind;

    #[test]
    fn a_lease_that_is_granted_twice_reuses_its_token() {
        use crate::core::config::Config;
        let (config, client) = (Config { variant: Variant::Raft, ..Config::default() }, NodeId(6));
        for (ops, is_violated) in [([1, 2], false), ([1, 1], true)] {
            let (mut tokens, mut violations) = (Tokens::default(), Violations::default());
            for (op, fence) in ops.into_iter().zip(1..) {
                let token = Token { client, op, attempt: 1 };
                let deeds = &[SessionEvent::Granted { key: 0, token, fence, since_us: 0, valid_until_us: 1, votes: None }];
                let holder = Holder { sessions: &[], deeds, config: &config, writing: 0 };
                tokens.client(&super::super::test_event(), client, holder, &mut violations);
            }
            assert_eq!(violations.has(PropertyId::UniqueTokens), is_violated, "{ops:?}");
        }
    }

    /// A clock that was set back may give a token of long ago once more.
    #[test]
    fn a_possibly_pruned_token_leaves_the_verdict_unknown() {
        let client = NodeId(6);
        let id = EventId::new(Place::of_node(PlaceKind::Node, client), 1);
        let (cause, item) = (EventId::NONE, EventId::NONE);
        let event = Event { id, at_us: 1, cause, item, kind: EventKind::Invoked, sub: 0, peer: client, detail: 0 };
        for (between, is_violated, lost) in [(10, true, false), (TOKENS_MAX as u32, false, true)] {
            let (mut tokens, mut violations) = (Tokens::default(), Violations::default());
            let mut uses = |op| tokens.use_token(&event, client, Token { client, op, attempt: 1 }, &mut violations);
            (0..=between).for_each(&mut uses);
            uses(0);
            assert_eq!((violations.has(PropertyId::UniqueTokens), tokens.lost), (is_violated, lost), "{between}");
        }
    }
}
