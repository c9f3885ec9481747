//! The inbox: the ids of the events that a consumer has handled.

use super::table::Table;
use netsplit_base::{NodeId, encode_fields};

/// The id under which an inbox lists an event: the node that gave the number, and the number.
pub(crate) type InboxKey = (NodeId, u32);

/// For each numbering node and number: the wall clock at which the consumer handled the event.
#[derive(Clone, Debug, Default)]
pub(crate) struct Inbox(Vec<Table<Option<i64>>>);

encode_fields!(Inbox(tables));

impl Inbox {
    /// The wall clock at which the event was handled, if it was.
    pub(crate) fn handled_us(&self, (node, number): InboxKey) -> Option<i64> {
        self.0.get(node.index())?.value(number)
    }

    pub(super) fn insert(&mut self, (node, number): InboxKey, wall_us: i64) {
        if self.0.len() <= node.index() {
            self.0.resize(node.index() + 1, Table::default());
        }
        *self.0[node.index()].row(number) = Some(wall_us);
    }
}
