//! The kinds of nodes, and their roles.

use super::fields;
use netsplit_contract::node_roles;
use netsplit_contract::roles::NodeKind;

static REGION_NODE: NodeKind =
    NodeKind { gains: &[fields::NOTICED_AFTER, fields::LEFT_AFTER, fields::DETECTION, fields::FAILOVER] };
static PAYMENTS_NODE: NodeKind = NodeKind { gains: &[fields::VALUE] };
static USERS_NODE: NodeKind = NodeKind { gains: &[fields::LATENCY] };

node_roles! {
    pub const ALL;
    DNS = "router.role.dns", 'D', Diamond;
    PAYMENTS = "router.role.payments", 'P', Diamond, [Of(&PAYMENTS_NODE)];
    SERVING = "router.role.serving", 'R', Outline, [Of(&REGION_NODE)];
    FULL = "router.role.full", '!', Solid, [Of(&REGION_NODE), Timed];
    CHECKER = "router.role.checker", 'C', Outline;
    USERS = "router.role.users", ' ', Outline, [Of(&USERS_NODE)];
}
