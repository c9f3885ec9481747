//! The kinds of nodes, and their roles.

use super::fields;
use netsplit_contract::node_roles;
use netsplit_contract::requirements::Condition;
use netsplit_contract::roles::{NodeKind, RoleEmblem};

static SERVER: NodeKind = NodeKind {
    gains: &[
        fields::STORED_VALUES,
        fields::VOTES,
        fields::HAS_COMMITTED,
        fields::WRITE_PAUSE,
        fields::VOTERS,
        fields::OLD_VOTERS,
        fields::LEARNERS,
        fields::CONFIGURATION_INDEX,
        fields::CHANGING,
        fields::SNAPSHOT_INDEX,
        fields::FIRST_INDEX,
        fields::SNAPSHOT_RECEIVED,
        fields::READ_INDEX,
        fields::LEASE_LEFT,
        fields::TRANSFER_TARGET,
        fields::IN_FLIGHT,
    ],
};
static CLIENT_NODE: NodeKind =
    NodeKind { gains: &[fields::OUTSTANDING, fields::ASKED, fields::RETRIES, fields::SILENT, fields::BACKS_OFF] };

node_roles! {
    pub const ALL;
    FOLLOWER = "raft.role.follower", 'F', Outline, [Of(&SERVER)];
    PRE_CANDIDATE = "raft.role.pre-candidate", 'P', Half, [Of(&SERVER), OnlyIf(&[Condition::Is("pre_vote", 1)])];
    CANDIDATE = "raft.role.candidate", 'C', Half, [Of(&SERVER)];
    LEADER = "raft.role.leader", 'L', Solid, [Of(&SERVER), Wears(RoleEmblem::Crown), Leads, SplitOff];
    LEARNER = "raft.role.learner", 'E', Outline, [Of(&SERVER)];
    SPARE = "raft.role.spare", 'N', Outline, [Of(&SERVER)];
    REMOVED = "raft.role.removed", 'N', Outline, [Of(&SERVER)];
    CLIENT = "raft.role.client", ' ', Outline, [Of(&CLIENT_NODE)];
}
