//! The paths of a pattern as a tree, and the walk that finds an event's leaves at these paths.

use super::Json;

/// One node for each part of a path between dots, so that `"a.b"` and `"a": {"b"` arrive at the same node. The root is first.
#[derive(Clone, Debug)]
pub(super) struct Paths(Vec<Node>);

#[derive(Clone, Debug, Default)]
struct Node {
    children: Vec<(String, usize)>,
    /// The fields whose path ends here.
    fields: Vec<usize>,
}

/// Receives what a walk finds, in the order of the event.
pub(super) trait Visitor<'e, N> {
    /// A string, number, boolean or null at the path of these fields.
    fn leaf(&mut self, fields: &[usize], value: &'e Json<'e, N>);
    fn begin_array(&mut self) {}
    fn end_array(&mut self) {}
    /// An element that is an object or an array. Plain values in an array belong to no element.
    fn begin_element(&mut self) {}
    fn end_element(&mut self) {}
}

impl Paths {
    pub(super) fn new() -> Paths {
        Paths(vec![Node::default()])
    }

    /// Adds a field, and returns all fields with its path.
    pub(super) fn insert(&mut self, path: &str, field: usize) -> &[usize] {
        let mut node = 0;
        for name in path.split('.') {
            node = self.find(node, name).unwrap_or_else(|| {
                let child = self.0.len();
                self.0.push(Node::default());
                self.0[node].children.push((name.to_owned(), child));
                child
            });
        }
        self.0[node].fields.push(field);
        &self.0[node].fields
    }

    /// Forgets the other fields, which later ones have replaced.
    pub(super) fn retain(&mut self, is_used: impl Fn(usize) -> bool) {
        self.0.iter_mut().for_each(|node| node.fields.retain(|field| is_used(*field)));
    }

    /// Whether some path begins with this key.
    pub(super) fn begin_with(&self, key: &str) -> bool {
        self.find(0, key).is_some()
    }

    /// The node that a key, with or without dots, leads to from `node`.
    fn find(&self, mut node: usize, mut key: &str) -> Option<usize> {
        loop {
            let bytes = key.as_bytes();
            let is_first_part = |name: &str| bytes.get(name.len()).is_none_or(|next| *next == b'.') && key.starts_with(name);
            let (name, child) = self.0[node].children.iter().find(|(name, _)| is_first_part(name))?;
            if name.len() == key.len() {
                return Some(*child);
            }
            (node, key) = (*child, &key[name.len() + 1..]);
        }
    }

    /// Visits the parts of an event that are on a path. An event that is no object has none.
    pub(super) fn walk<'e, N>(&self, event: &'e Json<'e, N>, visitor: &mut impl Visitor<'e, N>) {
        if let Json::Object(_) = event {
            self.visit(0, event, visitor);
        }
    }

    fn visit<'e, N>(&self, node: usize, value: &'e Json<'e, N>, visitor: &mut impl Visitor<'e, N>) {
        match value {
            Json::Object(members) => {
                for (key, member) in members {
                    if let Some(child) = self.find(node, key) {
                        self.visit(child, member, visitor);
                    }
                }
            }
            Json::Array(elements) => {
                visitor.begin_array();
                for element in elements {
                    if let Json::Object(_) | Json::Array(_) = element {
                        visitor.begin_element();
                        self.visit(node, element, visitor);
                        visitor.end_element();
                    } else {
                        self.visit(node, element, visitor);
                    }
                }
                visitor.end_array();
            }
            _ if self.0[node].fields.is_empty() => {}
            leaf => visitor.leaf(&self.0[node].fields, leaf),
        }
    }
}
