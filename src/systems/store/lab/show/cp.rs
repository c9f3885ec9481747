//! How the CP store's nodes and messages are shown.

use crate::core::cp::{Message, Node, Tagged};
use crate::fields;
use netsplit_contract::inspect::{Field, FieldValue, field, int};
use netsplit_contract::keys;
use netsplit_contract::stored::{Item, Stored};
use netsplit_contract::system::Description;

pub(super) fn fields(node: &Node) -> Vec<Field> {
    match node {
        Node::Replica(replica) => {
            vec![
                field(fields::VALUE.key, int(replica.saved(0).value.unwrap_or(0))),
                field(fields::SERVING.key, FieldValue::Bool(replica.is_serving())),
            ]
        }
        Node::Client(client) => client.waiting().map_or_else(Vec::new, |(phase, replied)| {
            vec![
                field(fields::PHASE.key, FieldValue::Word(fields::PHASES[phase as usize])),
                field(fields::REPLIED.key, FieldValue::Nodes(replied.to_vec())),
            ]
        }),
    }
}

/// A value is pending until it is on disk.
pub(super) fn stored(node: &Node) -> Stored {
    let Node::Replica(replica) = node else { return Stored::default() };
    let item = |(key, newest): (u32, Tagged)| {
        Item::new(key, newest.value.map(int)).with_pending(newest != replica.saved(key)).with_deleted(newest.value.is_none())
    };
    replica.entries().map(item).collect()
}

pub(super) fn describe(message: &Message) -> Description {
    let mut fields = vec![field("store.cp.field.key", FieldValue::Data(keys::name(message.key)))];
    if let Some(Tagged { tag, value }) = message.tagged() {
        fields.extend(value.map(|value| field("store.cp.field.content", int(value))));
        fields.push(field("store.cp.field.tag", int(tag.counter)));
        // Node 0 is a replica, so it stands for no writer.
        fields.push(field("store.cp.field.writer", FieldValue::Node(Some(tag.writer).filter(|writer| writer.0 > 0))));
    }
    Description { fields, ..Description::default() }
}
