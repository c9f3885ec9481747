//! Owner-only release: no owner releases, and no node deletes, a lock on behalf of anyone but its holder.

use super::notes;
use super::{PropertyId, Violations};
use crate::core::node::{LockNode, NodeEvent};
use crate::core::role::Holder;
use crate::core::session::SessionEvent;
use netsplit_base::{NodeId, Note};
use netsplit_sim::trace::Event;

/// Checks a client's last step.
pub(super) fn client(event: &Event, node: NodeId, client: Holder<'_>, violations: &mut Violations) {
    for observation in client.deeds {
        if let SessionEvent::Released(asker, owner) = observation
            && asker != owner
        {
            let note = Note::new(&notes::OWN_RELEASE_VIOLATED_OWNER, [event.at_us, node.0.into(), *asker, *owner]);
            violations.at(PropertyId::OwnRelease, event, note, &[], &[node]);
        }
    }
}

/// Checks a lock node's last step.
pub(super) fn node(event: &Event, node: NodeId, lock: &LockNode, violations: &mut Violations) {
    if let Some(NodeEvent::Removed { stored, asked }) = lock.observation()
        && stored != asked
    {
        let args = [event.at_us, node.0.into(), stored.client.0.into(), asked.client.0.into()];
        let note = Note::new(&notes::OWN_RELEASE_VIOLATED_TOKEN, args);
        violations.at(PropertyId::OwnRelease, event, note, &[], &[node, stored.client, asked.client]);
    }
}
