//! The kinds of nodes, and their roles.

use super::fields;
use netsplit_contract::fields::FieldSpec;
use netsplit_contract::node_roles;
use netsplit_contract::roles::NodeKind;

static SERVER: NodeKind = NodeKind {
    gains: &[
        fields::STORED_VALUES,
        fields::OLDEST_WAITS,
        fields::WORKS_FOR,
        fields::WAITED_FOR,
        fields::FAILED,
        fields::UPDATES,
        fields::CHANGED,
        fields::SET_ASIDE,
        fields::DEAD_LETTER,
        fields::VALUE,
        fields::STAMP,
        fields::RECOVERED_AFTER,
    ],
};
/// The fields that a relay and a client gain when they call a server.
const OF_CALLERS: &[&FieldSpec] = &[
    fields::CALL,
    fields::ATTEMPT,
    fields::WAITS_FOR,
    fields::RETRIES_IN,
    fields::HELD,
    fields::WAITS_WITH,
    fields::DEADLINE_IN,
    fields::STAMP,
    fields::TRIES_AGAIN_IN,
    fields::RATE,
    fields::MEDIAN,
    fields::P95,
    fields::P99,
];
static RELAY_NODE: NodeKind = NodeKind { gains: OF_CALLERS };
static CLIENT_NODE: NodeKind = NodeKind { gains: OF_CALLERS };

node_roles! {
    pub(crate) const ALL;
    IDLE = "rpc.role.idle", 'S', Outline, [Of(&SERVER)];
    WORKING = "rpc.role.working", 'W', Half, [Of(&SERVER)];
    FULL = "rpc.role.full", '!', Solid, [Of(&SERVER)];
    RELAY = "rpc.role.relay", 'R', Outline, [Of(&RELAY_NODE)];
    PASSING_ON = "rpc.role.passing-on", 'R', Half, [Of(&RELAY_NODE)];
    CLIENT = "rpc.role.client", ' ', Outline, [Of(&CLIENT_NODE)];
    WAITING = "rpc.role.waiting", 'W', Half, [Of(&CLIENT_NODE)];
    BACKING_OFF = "rpc.role.backing-off", 'B', Half, [Of(&CLIENT_NODE)];
}
