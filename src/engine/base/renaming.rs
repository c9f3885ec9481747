//! Renamings of nodes, and the fingerprint that all renamings of a state share.

use super::{Fingerprint, NodeId, sorted};

/// The greatest number of renamings that one fingerprint tries: all of six nodes. Beyond it, a class of states may get several
/// fingerprints. That costs a search time, and hides no state from it.
const RENAMINGS_MAX: u32 = 720;

/// New ids for the first nodes. All others keep theirs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Renaming([u8; Renaming::NODES]);

impl Renaming {
    /// The exclusive upper bound of the ids that can change.
    pub const NODES: usize = 16;

    const IDENTITY: Renaming = Renaming([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15]);

    /// A node's new id.
    #[inline]
    pub(crate) fn of(&self, node: NodeId) -> NodeId {
        self.0.get(node.index()).map_or(node, |id| NodeId((*id).into()))
    }

    /// Renames the members of a set whose bit `i` is node `i`. Members that get the same id add up.
    pub fn of_bits(&self, bits: u64) -> u64 {
        let mut rest = bits & ((1 << Self::NODES) - 1);
        let mut renamed = bits - rest;
        while rest != 0 {
            renamed = renamed.wrapping_add(1 << self.0[rest.trailing_zeros() as usize]);
            rest &= rest - 1;
        }
        renamed
    }

    fn with(mut self, node: NodeId, id: NodeId) -> Renaming {
        self.0[node.index()] = id.0 as u8;
        self
    }
}

/// A state whose nodes can be renamed.
pub trait Renamable {
    /// The fingerprint of the state after a renaming.
    fn fingerprint(&mut self, renaming: Renaming) -> Fingerprint;

    /// A hash of any part of the state that belongs to one node. The renaming gives all its peers the same id.
    fn signature(&mut self, node: NodeId, renaming: Renaming) -> u64;
}

/// A fingerprint that is equal for states that differ only by a permutation of `nodes`. These are at least two distinct nodes
/// below [`Renaming::NODES`].
///
/// It is the least fingerprint among the renamings that sort the nodes by signature. Two nodes are twins if swapping them changes
/// nothing, and only one order of twins is tried. So most states take one renaming, and one more for each twin.
pub fn fingerprint_up_to(nodes: &[NodeId], state: &mut dyn Renamable) -> Fingerprint {
    let blurred = nodes.iter().fold(Renaming::IDENTITY, |renaming, node| renaming.with(*node, nodes[1]));
    let mut ranked = [Ranked { node: NodeId(0), signature: 0, twin: None }; Renaming::NODES];
    let ranked = &mut ranked[..nodes.len()];
    for (rank, &node) in ranked.iter_mut().zip(nodes) {
        (rank.node, rank.signature) = (node, state.signature(node, blurred.with(node, nodes[0])));
    }
    sorted::sort_few(ranked, |a, b| a.signature < b.signature);
    let first = ranked.iter().zip(nodes).fold(Renaming::IDENTITY, |renaming, (rank, id)| renaming.with(rank.node, *id));
    let least = state.fingerprint(first);
    for at in 1..nodes.len() {
        let mut ties = (0..at).rev().take_while(|other| ranked[*other].signature == ranked[at].signature);
        let swapped = |other: usize| first.with(ranked[at].node, nodes[other]).with(ranked[other].node, nodes[at]);
        ranked[at].twin = ties.find(|other| state.fingerprint(swapped(*other)) == least);
    }
    let mut orders = Orders { nodes, ranked, state, first, least, tries_left: RENAMINGS_MAX };
    orders.try_all(first, 0);
    orders.least
}

/// A node in the order of signatures.
#[derive(Clone, Copy)]
struct Ranked {
    node: NodeId,
    signature: u64,
    /// The rank of its nearest twin among the earlier nodes.
    twin: Option<usize>,
}

/// The search through the orders of nodes with equal signatures.
struct Orders<'a> {
    nodes: &'a [NodeId],
    ranked: &'a [Ranked],
    state: &'a mut dyn Renamable,
    /// The renaming that is already tried.
    first: Renaming,
    least: Fingerprint,
    tries_left: u32,
}

impl Orders<'_> {
    /// Tries all ways to complete a renaming. Bit `i` of `placed` says that the node of rank `i` has its new id.
    fn try_all(&mut self, renaming: Renaming, placed: u32) {
        let (at, ranked) = (placed.count_ones() as usize, self.ranked);
        if at == ranked.len() {
            self.tries_left -= 1;
            if renaming != self.first {
                self.least = self.least.min(self.state.fingerprint(renaming));
            }
            return;
        }
        let is_placed = |rank: usize| placed >> rank & 1 == 1;
        for (rank, next) in ranked.iter().enumerate() {
            if self.tries_left > 0
                && next.signature == ranked[at].signature
                && !is_placed(rank)
                && next.twin.is_none_or(is_placed)
            {
                self.try_all(renaming.with(next.node, self.nodes[at]), placed | 1 << rank);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    /// A directed graph without loops, which counts the renamings that it is asked for.
    struct Graph {
        edges: Vec<(NodeId, NodeId)>,
        renamings: u32,
    }

    impl Renamable for Graph {
        fn fingerprint(&mut self, renaming: Renaming) -> Fingerprint {
            self.renamings += 1;
            Fingerprint(self.edges.iter().map(|(a, b)| 1 << (renaming.of(*a).0 * 11 + renaming.of(*b).0)).sum())
        }

        fn signature(&mut self, node: NodeId, _: Renaming) -> u64 {
            self.edges.iter().filter(|(from, _)| *from == node).count() as u64
        }
    }

    fn nodes(count: u16) -> Vec<NodeId> {
        (0..count).map(NodeId).collect()
    }

    #[test]
    fn there_are_218_directed_graphs_on_four_unnamed_nodes() {
        let nodes = nodes(4);
        let pairs: Vec<_> = nodes.iter().flat_map(|a| nodes.iter().map(|b| (*a, *b))).filter(|(a, b)| a != b).collect();
        let class = |bits: u32| {
            let edges = (0..).zip(&pairs).filter(|(at, _)| bits >> at & 1 == 1).map(|(_, edge)| *edge).collect();
            fingerprint_up_to(&nodes, &mut Graph { edges, renamings: 0 })
        };
        assert_eq!((0..1 << pairs.len()).map(class).collect::<BTreeSet<_>>().len(), 218);
    }

    #[test]
    fn twins_cost_one_renaming_each_and_a_ring_is_cut_short() {
        let renamings = |edges: Vec<(NodeId, NodeId)>| {
            let mut graph = Graph { edges, renamings: 0 };
            fingerprint_up_to(&nodes(11), &mut graph);
            graph.renamings
        };
        assert_eq!(renamings((1..11).map(|to| (NodeId(0), NodeId(to))).collect()), 10);
        assert!(renamings((0..11).map(|from| (NodeId(from), NodeId((from + 1) % 11))).collect()) < 2 * RENAMINGS_MAX);
    }
}
