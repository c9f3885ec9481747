//! The kinds of nodes, and their roles.

use super::fields;
use netsplit_contract::fields::EPOCH;
use netsplit_contract::node_roles;
use netsplit_contract::roles::{NodeKind, RoleEmblem};
use netsplit_pbft::byzantine;
use netsplit_raft as raft;

static REPLICA: NodeKind = NodeKind {
    gains: &[
        byzantine::fields::STORED_VALUES,
        byzantine::fields::LAST_REQUEST,
        byzantine::fields::ORDER,
        EPOCH,
        byzantine::fields::EXECUTED,
        byzantine::fields::PENDING,
        raft::fields::STORE,
        fields::LEADER,
        fields::LAST_VOTED,
        fields::CERTIFIED,
        fields::LOCKED,
        fields::COMMITTED_VIEW,
    ],
};

node_roles! {
    pub(crate) const ALL;
    LEADER = "hotstuff.role.leader", 'L', Solid, [Of(&REPLICA), Wears(RoleEmblem::Crown), Leads, SplitOff];
    FOLLOWER = "hotstuff.role.follower", 'F', Outline, [Of(&REPLICA)];
    TIMED_OUT = "hotstuff.role.timed-out", 'C', Half, [Of(&REPLICA)];
    RETIRED = byzantine::roles::RETIRED, [Of(&REPLICA)];
    CLIENT = netsplit_raft::roles::CLIENT.view, [Of(&byzantine::roles::CLIENT_NODE)];
}
