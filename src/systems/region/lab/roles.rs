//! The kinds of nodes, and their roles.

use super::core::config::Mode;
use super::fields;
use netsplit_contract::node_roles;
use netsplit_contract::requirements::Condition;
use netsplit_contract::roles::{NodeKind, RoleEmblem};
use netsplit_router as router;

static REGION_NODE: NodeKind = NodeKind { gains: &[fields::STORED_VALUES, fields::BACKLOG] };
static CONTROLLER_NODE: NodeKind = NodeKind { gains: &[fields::WRITE_LATENCY, fields::RTO] };

const WITH_ONE_WRITER: &[Condition] =
    &[Condition::Is("mode", Mode::Strong as i64), Condition::Is("mode", Mode::OneWriter as i64)];

node_roles! {
    pub(crate) const ALL;
    REPLICA = "region.role.replica", 'R', Outline, [Of(&REGION_NODE)];
    WRITER = "region.role.writer", 'L', Solid, [Of(&REGION_NODE), OnlyIf(WITH_ONE_WRITER), Wears(RoleEmblem::Crown)];
    CONTROLLER = "region.role.controller", 'O', Diamond, [Of(&CONTROLLER_NODE)];
    USER = "region.role.user", ' ', Outline;
    DNS = router::roles::DNS.view;
    CHECKER = router::roles::CHECKER.view;
}
