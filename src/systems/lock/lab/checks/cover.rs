//! Majority backing: while a client considers its lock valid, no majority of nodes would grant it to another. Mutual exclusion
//! depends on this, so this check fails before a second holder appears.

use super::notes;
use super::{PropertyId, Violations};
use crate::core::config::{Config, Variant};
use crate::core::node::LockNode;
use crate::core::role::Holder;
use netsplit_base::{LocalTime, NodeId, Note};
use netsplit_replicated::quorum::majority;
use netsplit_sim::trace::Event;

/// Runs the check after any event. Only Redlock has nodes that vote.
pub(super) fn step<'a, C, N>(
    event: &Event,
    config: &Config,
    clients: impl Fn() -> C,
    nodes: impl Fn() -> N,
    violations: &mut Violations,
) where
    C: Iterator<Item = (NodeId, Holder<'a>, LocalTime)>,
    N: Iterator<Item = (NodeId, &'a LockNode, LocalTime)>,
{
    if config.variant != Variant::Redlock || violations.has(PropertyId::Covered) {
        return;
    }
    for (holder, client, now) in clients() {
        for session in client.sessions.iter().filter(|session| session.believes(now.monotonic_us)) {
            let free = nodes().filter(|(_, node, now)| node.would_grant(session.key, *now, session.token)).count();
            if free >= majority(config.nodes()) {
                let args = [event.at_us, holder.0.into(), free as u64, config.nodes().into(), session.key.into()];
                violations.at(PropertyId::Covered, event, Note::new(&notes::COVERED_VIOLATED, args), &[], &[holder]);
            }
        }
    }
}
