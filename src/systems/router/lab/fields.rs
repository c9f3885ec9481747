//! The fields of the nodes.

use netsplit_contract::fields::FieldMeaning;
use netsplit_contract::node_fields;

pub(crate) const POLICIES: &[&str] = &[
    "router.policy.latency",
    "router.policy.geolocation",
    "router.policy.geoproximity",
    "router.policy.weighted",
    "router.policy.failover",
    "router.policy.multivalue",
];

node_fields! {
    pub const ALL;
    POLICY = "router.field.policy", Word(POLICIES);
    HEALTHY = "router.field.healthy", Nodes;
    DRAINED = "router.field.drained", Nodes;
    ANSWERS = "router.field.answers", Int;
    CHARGES = "router.field.charges", Int;
    RECOGNIZED = "router.field.recognized", Int;
    VALUE = "router.field.value", Int;
    WAITING = "router.field.waiting", Int, [Timed];
    SERVED = "router.field.served", Int;
    FAILED = "router.field.failed", Int;
    REFUSED = "router.field.refused", Int;
    LOAD = "router.field.load", Int, [Timed];
    NOTICED_AFTER = "router.field.noticed-after", Duration;
    LEFT_AFTER = "router.field.left-after", Duration;
    DETECTION = "router.field.detection", Duration;
    FAILOVER = "router.field.failover", Duration;
    CHECKS = "router.field.checks", Int;
    REACHES = "router.field.reaches", Nodes;
    REQUESTS = "router.field.requests", Int, [Means(FieldMeaning::UserRequests)];
    ERRORS = "router.field.errors", Int, [Means(FieldMeaning::UserErrors)];
    FAILING = "router.field.failing", Int;
    PAID = "router.field.paid", Int;
    LATENCY = "router.field.latency", Duration;
}
