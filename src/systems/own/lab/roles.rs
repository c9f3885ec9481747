//! The kinds of nodes, and their roles.

use netsplit_contract::fields::EPOCH;
use netsplit_contract::node_roles;
use netsplit_contract::roles::{NodeKind, RoleEmblem};

static SERVER_NODE: NodeKind = NodeKind { gains: &[EPOCH] };

node_roles! {
    pub(crate) const ALL;
    SERVER = "own.role.server", ' ', Outline, [Of(&SERVER_NODE)];
    FOLLOWER = "own.role.follower", 'F', Outline, [Of(&SERVER_NODE)];
    CANDIDATE = "own.role.candidate", 'C', Half, [Of(&SERVER_NODE)];
    LEADER = "own.role.leader", 'L', Solid, [Of(&SERVER_NODE), Wears(RoleEmblem::Crown), Leads, SplitOff];
    SERVICE = "own.role.service", ' ', Diamond;
    CLIENT = "own.role.client", ' ', Outline;
}
