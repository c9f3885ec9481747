//! Immutable arrays of numbers that share their parts, so that a queue or a set is one number in a search state.
//!
//! They are Braun trees: element 0 is at the root, odd indexes are on the left, even ones on the right. Equal arrays have equal
//! ids, and every change takes logarithmic time. An element that was never set is 0.

use rustc_hash::FxHashMap;

pub(super) type Array = u32;

/// All zeros.
pub(super) const EMPTY: Array = 0;

/// Element, left and right.
type Node = [u32; 3];

#[derive(Default)]
pub(super) struct Arrays {
    nodes: Vec<Node>,
    ids: FxHashMap<Node, Array>,
    /// Steps of work that have not been paid for yet.
    pub(super) work: usize,
}

impl Arrays {
    pub(super) fn bytes(&self) -> usize {
        self.nodes.len() * 40
    }

    pub(super) fn get(&self, mut array: Array, mut index: u32) -> u32 {
        while index > 0 && array != EMPTY {
            (array, index) = (self.node(array)[side(index)], (index - 1) / 2);
        }
        self.node(array)[0]
    }

    pub(super) fn set(&mut self, array: Array, index: u32, element: u32) -> Array {
        let mut node = self.node(array);
        match index {
            0 => node[0] = element,
            _ => node[side(index)] = self.set(node[side(index)], (index - 1) / 2, element),
        }
        self.id(node)
    }

    /// The array without its first element.
    pub(super) fn shift(&mut self, array: Array) -> Array {
        if array == EMPTY {
            return EMPTY;
        }
        let [_, left, right] = self.node(array);
        let node = [self.node(left)[0], right, self.shift(left)];
        self.id(node)
    }

    /// Whether no element of `a` is larger than the same element of `b`.
    pub(super) fn at_most(&mut self, a: Array, b: Array) -> bool {
        if a == b || a == EMPTY {
            return true;
        }
        self.work += 1;
        let (a, b) = (self.node(a), self.node(b));
        a[0] <= b[0] && self.at_most(a[1], b[1]) && self.at_most(a[2], b[2])
    }

    fn node(&self, array: Array) -> Node {
        array.checked_sub(1).map_or([0; 3], |at| self.nodes[at as usize])
    }

    fn id(&mut self, node: Node) -> Array {
        if node == [0; 3] {
            return EMPTY;
        }
        self.work += 6;
        *self.ids.entry(node).or_insert_with(|| {
            self.nodes.push(node);
            self.nodes.len() as Array
        })
    }
}

fn side(index: u32) -> usize {
    2 - index as usize % 2
}
