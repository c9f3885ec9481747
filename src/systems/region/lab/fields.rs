//! The fields of the nodes. The controller also shows the figures of the whole run.

use netsplit_contract::fields::STORED_KEY;
use netsplit_contract::fields::TextPart::{self, Number, Sign, Word};
use netsplit_contract::node_fields;

/// Values with their siblings and versions.
const VERSIONED_VALUES: &[TextPart] = &[Number, Word, Sign(':'), Sign('|'), Sign('('), Sign(')'), Sign('{'), Sign('}')];

node_fields! {
    pub(crate) const ALL;
    VALUE = "region.field.value", Int;
    SIBLINGS = "region.field.siblings", Int;
    BACKLOG = "region.field.backlog", Int;
    ONLY_HERE = "region.field.only-here", Int, [Unprompted];
    LAG = "region.field.lag", Duration;
    WRITER = "region.field.writer", Node;
    REGION = "region.field.region", Node;
    ACKNOWLEDGED = "region.field.acknowledged", Int, [Unprompted];
    LOST = "region.field.lost", Int, [Unprompted];
    NEVER_READABLE = "region.field.never-readable", Int, [Unprompted];
    LOST_TO_OLDER = "region.field.lost-to-older", Int, [Unprompted];
    STALE_READS = "region.field.stale-reads", Int, [Unprompted];
    MISSED_OWN_WRITES = "region.field.missed-own-writes", Int, [Unprompted];
    WRITE_LATENCY = "region.field.write-latency", Duration;
    RPO = "region.field.rpo", Duration;
    RTO = "region.field.rto", Duration;
    /// The values that a node stores, which conditions read as `stored.KEY`.
    STORED_VALUES = STORED_KEY, Data, [MadeOf(VERSIONED_VALUES)];
}
