//! The inbox: the ids of the events that a consumer has handled.

use super::table::Table;
use crate::base::{NodeId, encode_fields};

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

    /// The listed keys among the `most` highest numbers of each node, in ascending order for that node.
    pub(crate) fn latest(&self, most: usize) -> Vec<InboxKey> {
        let of_node = |(table, node): (&Table<Option<i64>>, u16)| -> Vec<InboxKey> {
            let listed = table.newest_first().take(most).filter(|(_, handled_us)| handled_us.is_some());
            listed.map(|(number, _)| (NodeId(node), number)).collect()
        };
        self.0.iter().zip(0..).flat_map(|own| of_node(own).into_iter().rev()).collect()
    }

    pub(super) fn insert(&mut self, (node, number): InboxKey, wall_us: i64) {
        if self.0.len() <= node.index() {
            self.0.resize(node.index() + 1, Table::default());
        }
        *self.0[node.index()].row(number) = Some(wall_us);
    }
}
