//! The kinds of nodes, and their roles.

use super::fields;
use netsplit_contract::node_roles;
use netsplit_contract::roles::NodeKind;

static REPLICA_NODE: NodeKind = NodeKind { gains: &[fields::STORED_VALUES] };
static CLIENT_NODE: NodeKind =
    NodeKind { gains: &[fields::PHASE, fields::REPLIED, fields::READ, fields::STALE, fields::WAITED, fields::LOST] };

node_roles! {
    pub(crate) const ALL;
    REPLICA = "store.role.replica", ' ', Outline, [Of(&REPLICA_NODE)];
    CLIENT = "store.role.client", ' ', Outline, [Of(&CLIENT_NODE)];
}
