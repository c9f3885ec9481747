//! Selectable objects on the stage and their ids.

use netsplit_base::{EventId, NodeId};
use netsplit_words as words;

/// The start of the ids of shapes that the reader compares in pairs. The page passes the picked ids as the selection, with a comma
/// between them, and the shape that the keyboard is on as the focus.
pub const PICK: &str = "pick:";

/// A node, a message in flight or a directed link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selectable {
    /// A node, with an id such as `node:0`.
    Node(NodeId),
    /// A message, with an id such as `message:n0>n1#3`.
    Message(EventId),
    /// A directed link, with an id such as `link:0:1`.
    Link(NodeId, NodeId),
}

impl Selectable {
    /// Parses a shape id; `None` if it is not a node, message or link.
    pub fn parse(id: &str) -> Option<Selectable> {
        let (kind, name) = id.split_once(':')?;
        match kind {
            "node" => name.parse().ok().map(|node| Selectable::Node(NodeId(node))),
            "message" => name.parse().ok().map(Selectable::Message),
            "link" => {
                let (from, to) = name.split_once(':')?;
                Some(Selectable::Link(NodeId(from.parse().ok()?), NodeId(to.parse().ok()?)))
            }
            _ => None,
        }
    }

    /// The id of the shape that shows this object.
    pub fn id(self) -> String {
        match self {
            Selectable::Node(node) => format!("node:{}", node.0),
            Selectable::Message(message) => words::message_id(message),
            Selectable::Link(from, to) => format!("link:{}:{}", from.0, to.0),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_base::Place;
    use netsplit_base::ids::PlaceKind;

    #[test]
    fn ids_round_trip() {
        let message = EventId::new(Place::of_link(PlaceKind::Link, NodeId(3), NodeId(999)), 12);
        for object in [Selectable::Node(NodeId(7)), Selectable::Message(message), Selectable::Link(NodeId(0), NodeId(70))] {
            assert_eq!(Selectable::parse(&object.id()), Some(object));
        }
        for id in ["", "node", "node:x", "link:1", "entry:0:5", "message:"] {
            assert_eq!(Selectable::parse(id), None, "{id}");
        }
    }
}
