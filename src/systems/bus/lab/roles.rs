//! The kinds of nodes, and their roles.

use super::fields;
use netsplit_contract::node_roles;
use netsplit_contract::roles::NodeKind;

static SERVICE_NODE: NodeKind = NodeKind { gains: &[fields::HALF_DONE] };

node_roles! {
    pub(crate) const ALL;
    SERVICE = "bus.role.service", 'O', Outline, [Of(&SERVICE_NODE)];
    RELAY = "bus.role.relay", 'Y', Outline;
    BUS = "bus.role.bus", 'E', Outline;
    QUEUE = "bus.role.queue", 'Q', Diamond;
    CONSUMER = "bus.role.consumer", 'W', Outline;
    CLIENT = "bus.role.client", ' ', Outline;
}
