//! Quorums: sets of nodes, such as votes and voters, and the size of a majority.

use netsplit_base::encode::items;
use netsplit_base::{Encode, Encoder, NodeId, NodesArg};
use std::fmt;
use std::sync::Arc;

/// The size of the smallest majority, for checkers. A core decides this in its `rules.rs`, where the page shows the rule and a
/// mutant can break it. A checker that shared the decision would miss the mistake.
pub fn majority(voters: u16) -> usize {
    usize::from(voters) / 2 + 1
}

/// A set of nodes, as bits: bit `i` of word `w` is node `64 w + i`.
///
/// The first word lies in the set itself, so that the sets of a cluster of up to 64 servers cost no allocation. The others are
/// shared until one is changed: all servers of a large cluster, and all checkpoints, have one set of voters.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct NodeSet {
    low: u64,
    /// The words after the first, the last of them not zero; `None` if there are none.
    high: Option<Arc<Vec<u64>>>,
}

const WORD: u16 = u64::BITS as u16;

impl NodeSet {
    /// The exclusive upper bound of the ids in a set.
    pub const MAX_NODES: u16 = NodeId::MAX_NODES as u16;

    /// The empty set.
    pub const fn new() -> NodeSet {
        NodeSet { low: 0, high: None }
    }

    /// The nodes 0 to `count - 1`; no more than [`NodeSet::MAX_NODES`].
    pub fn first(count: u16) -> NodeSet {
        (0..count.min(Self::MAX_NODES)).map(NodeId).collect()
    }

    /// Adds a node; true if it was not there. A node that no set can hold is not added.
    #[inline]
    pub fn insert(&mut self, node: NodeId) -> bool {
        if node.0 < WORD {
            let before = self.low;
            self.low |= 1 << node.0;
            return self.low != before;
        }
        node.0 < Self::MAX_NODES && !self.contains(node) && self.insert_high(node)
    }

    #[cold]
    fn insert_high(&mut self, node: NodeId) -> bool {
        let (word, bit) = high_place(node);
        let words = Arc::make_mut(self.high.get_or_insert_default());
        if words.len() <= word {
            words.resize(word + 1, 0);
        }
        words[word] |= bit;
        true
    }

    /// Whether the node is a member.
    #[inline]
    pub fn contains(&self, node: NodeId) -> bool {
        if node.0 < WORD {
            return self.low >> node.0 & 1 == 1;
        }
        let (word, bit) = high_place(node);
        self.high().get(word).is_some_and(|bits| bits & bit != 0)
    }

    /// Number of members.
    #[inline]
    pub fn len(&self) -> usize {
        let high: u32 = self.high().iter().map(|word| word.count_ones()).sum();
        (self.low.count_ones() + high) as usize
    }

    /// Whether the set has no members.
    pub fn is_empty(&self) -> bool {
        self.low == 0 && self.high.is_none()
    }

    /// Whether the set has members beyond the first word.
    pub fn is_wide(&self) -> bool {
        self.high.is_some()
    }

    /// The members, by id.
    #[inline]
    pub fn iter(&self) -> impl Iterator<Item = NodeId> + '_ {
        let mut words = self.high().iter();
        let (mut rest, mut base) = (self.low, 0);
        std::iter::from_fn(move || {
            while rest == 0 {
                rest = *words.next()?;
                base += WORD;
            }
            let next = NodeId(base + rest.trailing_zeros() as u16);
            rest &= rest - 1;
            Some(next)
        })
    }

    /// The set without `node`.
    pub fn without(&self, node: NodeId) -> NodeSet {
        let mut rest = self.clone();
        if node.0 < WORD {
            rest.low &= !(1 << node.0);
        } else if self.contains(node)
            && let Some(words) = &mut rest.high
        {
            let (word, bit) = high_place(node);
            let words = Arc::make_mut(words);
            words[word] &= !bit;
            while words.last() == Some(&0) {
                words.pop();
            }
            if words.is_empty() {
                rest.high = None;
            }
        }
        rest
    }

    /// The members of either set.
    pub fn union(&self, other: &NodeSet) -> NodeSet {
        let mut both = self.clone();
        other.iter().for_each(|node| _ = both.insert(node));
        both
    }

    /// The members of both sets.
    pub fn intersection(&self, other: &NodeSet) -> NodeSet {
        self.iter().filter(|node| other.contains(*node)).collect()
    }

    /// The members that the other set lacks.
    pub fn difference(&self, other: &NodeSet) -> NodeSet {
        self.iter().filter(|node| !other.contains(*node)).collect()
    }

    /// The set whose members are the bits of a word.
    pub fn from_word(bits: u32) -> NodeSet {
        NodeSet { low: bits.into(), high: None }
    }

    /// The members below 32, as the bits of a word.
    pub fn first_word(&self) -> u32 {
        self.low as u32
    }

    /// The member after `node` in a ring of all members; `None` if there are none.
    pub fn after(&self, node: NodeId) -> Option<NodeId> {
        self.iter().find(|member| *member > node).or_else(|| self.iter().next())
    }

    /// Packs the set into a note argument; `all` is the set of all servers in the cluster.
    pub fn for_note(&self, all: &NodeSet) -> u64 {
        if all.is_wide() { NodesArg::summary(self.iter(), self.len()) } else { self.low }
    }

    fn high(&self) -> &[u64] {
        self.high.as_ref().map_or(&[], |words| words.as_slice())
    }
}

/// The word index and bit of a node beyond the first word.
fn high_place(node: NodeId) -> (usize, u64) {
    ((node.0 / WORD) as usize - 1, 1 << (node.0 % WORD))
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        let mut set = NodeSet::new();
        nodes.into_iter().for_each(|node| {
            set.insert(node);
        });
        set
    }
}

impl fmt::Debug for NodeSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter().map(|node| node.0)).finish()
    }
}

impl Encode for NodeSet {
    /// Encodes the first word and any others. The caller must first encode whether the set is wide.
    fn encode(&self, to: &mut Encoder) {
        let NodeSet { low, high } = self;
        let low = to.renaming().map_or(*low, |renaming| renaming.of_bits(*low));
        to.put(&(low, items(high)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    fn ids(set: &NodeSet) -> Vec<u16> {
        set.iter().map(|node| node.0).collect()
    }

    #[test]
    fn a_set_of_any_width_does_what_an_ordered_set_does() {
        // Inserts and removes nodes on both sides of every word boundary, in scrambled order.
        let nodes: Vec<u16> = (0..400u16).map(|i| i * 37 % 1_000).chain([0, 63, 64, 127, 128, 999, 16_383]).collect();
        let (mut set, mut model) = (NodeSet::new(), BTreeSet::new());
        for &node in &nodes {
            assert_eq!(set.insert(NodeId(node)), model.insert(node), "{node}");
            assert_eq!((set.len(), set.contains(NodeId(node))), (model.len(), true));
        }
        assert_eq!(ids(&set), model.iter().copied().collect::<Vec<_>>());
        for &node in nodes.iter().rev() {
            set = set.without(NodeId(node));
            model.remove(&node);
            assert_eq!((ids(&set), set.is_empty()), (model.iter().copied().collect(), model.is_empty()), "without {node}");
        }
        assert_eq!(set, NodeSet::new(), "an empty set is one set, whatever was in it");
    }

    #[test]
    fn an_out_of_range_member_is_not_inserted() {
        let mut set = NodeSet::new();
        assert!(!set.insert(NodeId(NodeSet::MAX_NODES)) && !set.insert(NodeId(u16::MAX)));
        assert!(set.is_empty() && !set.contains(NodeId(u16::MAX)) && set.without(NodeId(u16::MAX)).is_empty());
    }

    #[test]
    fn the_ring_of_members_closes_beyond_the_first_word() {
        let set: NodeSet = [2, 70, 999].map(NodeId).into_iter().collect();
        assert_eq!(
            [2, 70, 999, 0].map(|node| set.after(NodeId(node)).map(|next| next.0)),
            [Some(70), Some(999), Some(2), Some(2)]
        );
    }

    #[test]
    fn a_copy_shares_its_words_until_one_changes() {
        let voters = NodeSet::first(1_000);
        let mut copy = voters.clone();
        assert!(Arc::ptr_eq(voters.high.as_ref().unwrap(), copy.high.as_ref().unwrap()));
        assert!(!copy.insert(NodeId(999)) && Arc::ptr_eq(voters.high.as_ref().unwrap(), copy.high.as_ref().unwrap()));
        copy = copy.without(NodeId(500));
        assert!(voters.contains(NodeId(500)) && !copy.contains(NodeId(500)) && (voters.len(), copy.len()) == (1_000, 999));
    }

    #[test]
    fn a_small_set_is_encoded_as_one_word_as_ever() {
        let bytes = |set: &NodeSet| {
            let mut to = Encoder::new();
            to.put(set);
            to.bytes().to_vec()
        };
        assert_eq!(bytes(&NodeSet::first(5)), [0b11111, 0, 0, 0, 0, 0, 0, 0]);
        assert_eq!(bytes(&NodeSet::first(64)), [255; 8]);
        assert_ne!(bytes(&NodeSet::first(65)), bytes(&NodeSet::first(66)));
    }
}
