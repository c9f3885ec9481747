//! The kinds of nodes, and their roles.

use super::fields;
use crate::byzantine;
use netsplit_contract::fields::EPOCH;
use netsplit_contract::node_roles;
use netsplit_contract::roles::{NodeKind, RoleEmblem};
use netsplit_raft as raft;

static REPLICA: NodeKind = NodeKind {
    gains: &[
        byzantine::fields::STORED_VALUES,
        byzantine::fields::LAST_REQUEST,
        byzantine::fields::ORDER,
        fields::TOLD_PROPOSAL,
        fields::TOLD_COMMIT,
        EPOCH,
        byzantine::fields::EXECUTED,
        byzantine::fields::PENDING,
        fields::PREPARED,
        fields::PRIMARY,
        fields::STABLE,
        raft::fields::STORE,
    ],
};

node_roles! {
    pub(crate) const ALL;
    PRIMARY = "pbft.role.primary", 'P', Solid, [Of(&REPLICA), Wears(RoleEmblem::Crown), Leads, SplitOff];
    BACKUP = "pbft.role.backup", 'B', Outline, [Of(&REPLICA)];
    CHANGING = "pbft.role.changing", 'C', Half, [Of(&REPLICA)];
    RETIRED = byzantine::roles::RETIRED, [Of(&REPLICA)];
    CLIENT = netsplit_raft::roles::CLIENT.view, [Of(&byzantine::roles::CLIENT_NODE)];
}
