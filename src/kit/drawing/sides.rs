//! The sides of a partition: which nodes still reach each other.

use netsplit_base::{NodeId, sorted};
use netsplit_contract::inspect::LinkView;
use netsplit_sim::plan::Cut;

/// The sides of the current partition: groups of nodes with no traffic between them in either direction.
///
/// Sides are derived from the links, so two partitions combine and a healed link joins two sides. The exception is a bridge,
/// which keeps all nodes connected through one node and is shown as it was created. Empty if the cluster is not split.
/// Sides that the latest partition lists keep its order. Others are ordered by their lowest node.
pub fn sides_of_links(nodes: usize, links: &[LinkView], cuts: &[Cut]) -> Vec<Vec<NodeId>> {
    let cut: Vec<(NodeId, NodeId)> = links.iter().filter(|link| link.cut).map(|link| (link.from, link.to)).collect();
    sides_of(nodes, &cut, cuts)
}

/// Like [`sides_of_links`], from a list of the directed links that are cut.
pub fn sides_of(nodes: usize, cut: &[(NodeId, NodeId)], cuts: &[Cut]) -> Vec<Vec<NodeId>> {
    let mut sides = if cut.is_empty() { Vec::new() } else { components(nodes, cut) };
    if sides.len() > 1 {
        if let Some(Cut::Islands(listed)) = cuts.last()
            && listed.len() > 1
        {
            let rank = |side: &[NodeId]| listed.iter().position(|island| island.contains(&side[0])).unwrap_or(usize::MAX);
            sorted::sort_few(&mut sides, |a, b| (rank(a), a[0]) < (rank(b), b[0]));
        }
        return sides;
    }
    let bridged = cuts.iter().find_map(|cut| match cut {
        Cut::Bridge { left, right, .. } => Some(vec![left.clone(), right.clone()]),
        _ => None,
    });
    bridged.unwrap_or_default()
}

/// The index of a node's side. A bridge has none.
pub fn side_of(sides: &[Vec<NodeId>], node: NodeId) -> Option<usize> {
    sides.iter().position(|side| side.contains(&node))
}

/// The index of the side with the most nodes. In a tie, it is the first.
pub fn largest_side(sides: &[Vec<NodeId>]) -> usize {
    (0..sides.len()).rev().max_by_key(|side| sides[*side].len()).unwrap_or(0)
}

/// The nodes that a partition cuts off from its largest side, as (side index, node).
pub fn separated_nodes(sides: &[Vec<NodeId>]) -> Vec<(usize, NodeId)> {
    let largest = largest_side(sides);
    let mut separated = Vec::new();
    for (side, nodes) in sides.iter().enumerate() {
        if side != largest {
            separated.extend(nodes.iter().map(|node| (side, *node)));
        }
    }
    separated
}

/// The connected components, where a link counts if at least one direction is open. Node sets are bitsets, to stay fast for a
/// thousand nodes.
fn components(nodes: usize, cut: &[(NodeId, NodeId)]) -> Vec<Vec<NodeId>> {
    const WORD: usize = u64::BITS as usize;
    let words = nodes.div_ceil(WORD);
    // For each node: the nodes that it cannot reach, and the nodes that cannot reach it.
    let (mut to, mut from) = (vec![0u64; nodes * words], vec![0u64; nodes * words]);
    for (a, b) in cut.iter().map(|(a, b)| (a.index(), b.index())).filter(|(a, b)| *a < nodes && *b < nodes) {
        to[a * words + b / WORD] |= 1 << (b % WORD);
        from[b * words + a / WORD] |= 1 << (a % WORD);
    }
    let mut unseen: Vec<u64> = (0..words).map(|word| !0 >> (WORD - (nodes - word * WORD).min(WORD))).collect();
    let mut sides = Vec::new();
    for first in 0..nodes {
        if unseen[first / WORD] >> (first % WORD) & 1 == 0 {
            continue;
        }
        unseen[first / WORD] &= !(1 << (first % WORD));
        let mut side = vec![NodeId(first as u16)];
        let mut at = 0;
        while let Some(a) = side.get(at).map(|node| node.index()) {
            for word in 0..words {
                let mut reached = unseen[word] & !(to[a * words + word] & from[a * words + word]);
                unseen[word] &= !reached;
                while reached != 0 {
                    side.push(NodeId((word * WORD) as u16 + reached.trailing_zeros() as u16));
                    reached &= reached - 1;
                }
            }
            at += 1;
        }
        sorted::sort_few(&mut side, |a, b| a < b);
        sides.push(side);
    }
    sides
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cut(from: u16, to: u16) -> LinkView {
        LinkView {
            from: NodeId(from),
            to: NodeId(to),
            cut: true,
            clogged_until_us: None,
            held: false,
            loss_ppm: [0; 3],
            duplicate_ppm: 0,
            reorder_ppm: 0,
            delay_us: None,
        }
    }

    fn between(a: &[u16], b: &[u16]) -> Vec<LinkView> {
        a.iter().flat_map(|&a| b.iter().flat_map(move |&b| [cut(a, b), cut(b, a)])).collect()
    }

    #[test]
    fn sides_are_groups_that_no_link_joins() {
        let links = between(&[0, 1], &[2, 3, 4]);
        let ids = |nodes: &[u16]| nodes.iter().map(|&n| NodeId(n)).collect::<Vec<_>>();
        assert_eq!(sides_of_links(5, &links, &[]), [ids(&[0, 1]), ids(&[2, 3, 4])]);
        assert_eq!(sides_of_links(5, &links[1..], &[]).len(), 0, "one direction is open");
        let listed = vec![ids(&[2, 3, 4]), ids(&[0, 1])];
        assert_eq!(sides_of_links(5, &links, &[Cut::Islands(listed.clone())]), listed);
        let bridge = Cut::Bridge { bridge: NodeId(2), left: ids(&[0, 1]), right: ids(&[3, 4]) };
        assert_eq!(sides_of_links(5, &between(&[0, 1], &[3, 4]), &[bridge]), [ids(&[0, 1]), ids(&[3, 4])]);
    }
}
