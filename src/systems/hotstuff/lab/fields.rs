//! The fields that only HotStuff's replicas have.

use netsplit_contract::node_fields;

node_fields! {
    pub(crate) const ALL;
    LEADER = "hotstuff.field.leader", Node;
    LAST_VOTED = "hotstuff.field.last-voted", Int;
    CERTIFIED = "hotstuff.field.certified", Int;
    LOCKED = "hotstuff.field.locked", Int;
    COMMITTED_VIEW = "hotstuff.field.committed-view", Int;
}
