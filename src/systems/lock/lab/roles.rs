//! The kinds of nodes, and their roles.

use super::fields;
use netsplit_contract::node_roles;
use netsplit_contract::roles::{NodeKind, RoleEmblem};
use netsplit_raft as raft;

static LOCK_NODE: NodeKind =
    NodeKind { gains: &[fields::STORED_VALUES, fields::STORED, fields::HOLDER, fields::LEFT, fields::STAMP] };
static RESOURCE_NODE: NodeKind = NodeKind {
    gains: &[
        fields::STORED_VALUES,
        fields::ASKS_ABOUT,
        fields::SEQUENCER,
        fields::GREATEST_FENCE,
        fields::VALUE,
        fields::WRITER,
        fields::STAMP,
    ],
};
static REPLICA: NodeKind = NodeKind {
    gains: &[
        fields::STORED_VALUES,
        raft::fields::VOTES,
        raft::fields::HAS_COMMITTED,
        fields::HELD,
        fields::QUEUE,
        fields::DELAYED,
        fields::QUEUED,
        fields::LEASES,
        fields::LEASE_OF,
        fields::LEFT,
        fields::WATCHES,
        fields::STAMP,
    ],
};
static CLIENT_NODE: NodeKind = NodeKind {
    gains: &[
        fields::ASKS_FOR,
        fields::VOTES,
        fields::RAISES,
        fields::ATTEMPTS_LEFT,
        fields::HOLDS,
        fields::VALID_FOR,
        fields::OWN_FENCE,
        fields::EXTENSIONS,
        fields::RELEASES,
        fields::QUEUES_FOR,
        fields::WAITS_FOR,
        fields::CREATED,
        fields::BEHIND,
        fields::STAMP,
        fields::HELD_FOR,
        fields::BLOCKED_FOR,
    ],
};

node_roles! {
    pub(crate) const ALL;
    NODE = "lock.role.node", 'N', Outline, [Of(&LOCK_NODE)];
    LOCKED = "lock.role.locked", 'N', Half, [Of(&LOCK_NODE), Timed];
    AWAY = "lock.role.away", 'A', Outline, [Of(&LOCK_NODE)];
    RESOURCE = "lock.role.resource", 'R', Diamond, [Of(&RESOURCE_NODE)];
    CLIENT = "lock.role.client", ' ', Outline, [Of(&CLIENT_NODE)];
    ASKING = "lock.role.asking", 'A', Half, [Of(&CLIENT_NODE)];
    HOLDER = "lock.role.holder", 'H', Solid, [Of(&CLIENT_NODE), Timed, Wears(RoleEmblem::Padlock), SplitOff];
    FOLLOWER = raft::roles::FOLLOWER.view, [Of(&REPLICA)];
    PRE_CANDIDATE = raft::roles::PRE_CANDIDATE.view, [Of(&REPLICA)];
    CANDIDATE = raft::roles::CANDIDATE.view, [Of(&REPLICA)];
    LEADER = raft::roles::LEADER.view, [Of(&REPLICA), Wears(RoleEmblem::Crown), Leads, SplitOff];
}
