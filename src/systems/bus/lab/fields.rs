//! The fields of the nodes.

use netsplit_contract::node_fields;

pub(crate) const STATUSES: [&str; 3] = ["bus.status.none", "bus.status.placed", "bus.status.canceled"];

node_fields! {
    pub(crate) const ALL;
    UNSENT = "bus.field.unsent", Int;
    PUBLISHING = "bus.field.publishing", Int;
    ARCHIVED = "bus.field.archived", Int;
    PENDING = "bus.field.pending", Int;
    DEAD = "bus.field.dead", Int;
    DROPPED = "bus.field.dropped", Int;
    WAITING = "bus.field.waiting", Int;
    HIDDEN = "bus.field.hidden", Int;
    DELIVERED = "bus.field.delivered", Int;
    EFFECTS = "bus.field.effects", Int;
    SKIPPED = "bus.field.skipped", Int;
    FAILED = "bus.field.failed", Int;
    TRACKED = "bus.field.tracked", Word(&STATUSES);
    RESERVED = "bus.field.reserved", Int, [Unbounded];
    CHARGED = "bus.field.charged", Int, [Unbounded];
    SHIPPED = "bus.field.shipped", Int, [Unbounded];
    SAGAS = "bus.field.sagas", Int, [Unprompted];
    HALF_DONE = "bus.field.half-done", Duration;
}
