//! The totals of a run, which conditions read as fields of the first server.

use netsplit_contract::fields::FieldMeaning;
use netsplit_contract::node_fields;

node_fields! {
    pub(crate) const TOTALS;
    SERVER_MESSAGES = "own.field.server_messages", Int, [Unprompted, Means(FieldMeaning::ServerMessages)];
    MESSAGES_PER_OPERATION = "own.field.messages_per_operation", Int, [Unprompted];
    SUCCEEDED = "own.field.succeeded", Int, [Unprompted];
}
