//! The fields of clients, and those that the replicas of both protocols have.

use netsplit_contract::fields::{EPOCH, FieldSpec, KEYS_AND_VALUES, STORED_KEY};
use netsplit_contract::node_fields;
use netsplit_raft::fields::{OUTSTANDING, QUEUE, STORE};

node_fields! {
    pub const OF_REPLICAS;
    EXECUTED = "pbft.field.executed", Int;
    LAST_REQUEST = "pbft.field.last-request", Data, [MadeOf(KEYS_AND_VALUES)];
    ORDER = "pbft.field.order", Data, [MadeOf(KEYS_AND_VALUES)];
    PENDING = "pbft.field.pending", Int;
    /// The values that a node stores, which conditions read as `stored.KEY`.
    STORED_VALUES = STORED_KEY, Data, [MadeOf(KEYS_AND_VALUES)];
}

node_fields! {
    pub const OF_CLIENTS;
    REPLIES = "pbft.field.replies", Nodes;
}

/// All of these fields, with those that are borrowed from Raft.
pub fn all() -> Vec<&'static FieldSpec> {
    [&[EPOCH], OF_REPLICAS, &[STORE, QUEUE, OUTSTANDING], OF_CLIENTS].concat()
}
