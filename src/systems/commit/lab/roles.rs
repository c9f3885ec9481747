//! The kinds of nodes, and their roles.

use super::fields;
use netsplit_contract::node_roles;
use netsplit_contract::roles::NodeKind;

static COORDINATOR_NODE: NodeKind = NodeKind { gains: &[fields::OPEN] };
static PARTICIPANT_NODE: NodeKind = NodeKind { gains: &[fields::STORED_VALUES, fields::LOCKS] };

node_roles! {
    pub(crate) const ALL;
    COORDINATOR = "commit.role.coordinator", 'C', Outline, [Of(&COORDINATOR_NODE)];
    PARTICIPANT = "commit.role.participant", 'P', Outline, [Of(&PARTICIPANT_NODE)];
    IN_DOUBT = "commit.role.in-doubt", '?', Half, [Of(&PARTICIPANT_NODE)];
    CLIENT = "commit.role.client", ' ', Outline;
}
