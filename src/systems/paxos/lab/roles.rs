//! The kinds of nodes, and their roles.

use super::fields;
use netsplit_contract::fields::EPOCH;
use netsplit_contract::node_roles;
use netsplit_contract::roles::{NodeKind, RoleEmblem};
use netsplit_raft as raft;

static ACCEPTOR_NODE: NodeKind = NodeKind { gains: &[fields::VOTED_FOR] };
static LEARNER_NODE: NodeKind = NodeKind { gains: &[fields::LEARNED] };
static PROPOSER_NODE: NodeKind = NodeKind { gains: &[EPOCH, fields::WANTS, fields::PROPOSES, fields::LEARNED] };
static MULTI_PAXOS_SERVER: NodeKind = NodeKind { gains: &[fields::STORED_VALUES, fields::PROMISES, fields::OPEN_SLOTS] };
static CLIENT_NODE: NodeKind = NodeKind {
    gains: &[
        raft::fields::OUTSTANDING,
        raft::fields::ASKED,
        raft::fields::RETRIES,
        raft::fields::SILENT,
        raft::fields::BACKS_OFF,
    ],
};

node_roles! {
    pub(crate) const ALL;
    PROPOSER = "paxos.role.proposer", 'P', Solid, [Of(&PROPOSER_NODE)];
    ACCEPTOR = "paxos.role.acceptor", 'A', Outline, [Of(&ACCEPTOR_NODE)];
    LEARNER = "paxos.role.learner", 'E', Outline, [Of(&LEARNER_NODE)];
    NON_VOTER = "paxos.role.non-voter", 'N', Outline, [Of(&ACCEPTOR_NODE), Of(&MULTI_PAXOS_SERVER)];
    FOLLOWER = "paxos.role.follower", 'F', Outline, [Of(&MULTI_PAXOS_SERVER)];
    CANDIDATE = "paxos.role.candidate", 'C', Half, [Of(&MULTI_PAXOS_SERVER)];
    LEADER = "paxos.role.leader", 'L', Solid, [Of(&MULTI_PAXOS_SERVER), Wears(RoleEmblem::Crown), Leads, SplitOff];
    CLIENT = raft::roles::CLIENT.view, [Of(&CLIENT_NODE)];
}
