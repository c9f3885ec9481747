//! The kinds of nodes, and their roles.

use super::fields;
use netsplit_contract::node_roles;
use netsplit_contract::roles::NodeKind;

static PROCESS_NODE: NodeKind = NodeKind {
    gains: &[
        fields::LAMPORT,
        fields::VECTOR,
        fields::ENTRIES,
        fields::HYBRID,
        fields::AHEAD,
        fields::COUNTER,
        fields::IDENTITY,
        fields::TREE,
        fields::AFTER,
        fields::CONCURRENT,
        fields::ABOVE,
    ],
};
static REPLICA_NODE: NodeKind = NodeKind { gains: &[fields::STORED_VALUES] };
static SERVER_NODE: NodeKind = NodeKind { gains: &[fields::LAST_TIMESTAMP, fields::WAIT_LEFT] };
static ASKER_NODE: NodeKind =
    NodeKind { gains: &[fields::CORRECTION, fields::ROUND_TRIP, fields::BOUND, fields::OFF, fields::STAMP] };
static CLIENT_NODE: NodeKind = NodeKind { gains: &[fields::OPEN, fields::ASKED, fields::ANSWER, fields::HAS_READ] };

node_roles! {
    pub(crate) const ALL;
    PROCESS = "clock.role.process", ' ', Outline, [Of(&PROCESS_NODE)];
    NEWCOMER = "clock.role.newcomer", 'N', Outline, [Of(&PROCESS_NODE), OnlyIf(fields::WITH_TREE)];
    REPLICA = "clock.role.replica", 'R', Outline, [Of(&REPLICA_NODE)];
    SERVER = "clock.role.server", 'S', Outline, [Of(&SERVER_NODE)];
    WAITING = "clock.role.waiting", 'W', Half, [Of(&SERVER_NODE)];
    TIME_SERVER = "clock.role.time-server", 'T', Half;
    ASKER = "clock.role.asker", 'A', Outline, [Of(&ASKER_NODE)];
    CLIENT = "clock.role.client", ' ', Outline, [Of(&CLIENT_NODE)];
}
