//! Names the partitions in the fault log, for views with a time axis.

use super::past::Past;
use netsplit_base::NodeId;
use netsplit_drawing::sides::sides_of;
use netsplit_words::{self as words, Lang, Names, render};

pub use netsplit_drawing::lanes::faults::Partition;

/// The partitions that last beyond `from_us`, oldest first, each with its cut-off nodes and a caption. One that has not healed
/// ends at `u64::MAX`. Only links among the first `nodes` nodes count. Empty if the run was not recorded.
pub fn since(from_us: u64, past: Past<'_>, nodes: usize, lang: Lang, names: Names) -> Vec<Partition> {
    let Some(log) = past.fault_log() else { return Vec::new() };
    let changes = log.cuts_since(from_us);
    let mut partitions = Vec::new();
    for (index, change) in changes.iter().enumerate() {
        let until_us = changes.get(index + 1).map_or(u64::MAX, |next| next.at_us);
        // Of several changes at the same moment, only the last one has a duration.
        if until_us <= from_us.max(change.at_us) {
            continue;
        }
        let cut: Vec<_> = change.state.iter().copied().filter(|(from, to)| from.index().max(to.index()) < nodes).collect();
        let sides = sides_of(nodes, &cut, &[]);
        if let Some((apart, text)) = describe(&cut, &sides, nodes, lang, names) {
            partitions.push(Partition { from_us: change.at_us, until_us, sides, apart, text });
        }
    }
    partitions
}

/// Names the nodes outside the largest side, or else the node that all cut links share. `None` if no link is cut.
fn describe(
    cut: &[(NodeId, NodeId)],
    sides: &[Vec<NodeId>],
    count: usize,
    lang: Lang,
    names: Names,
) -> Option<(Vec<NodeId>, String)> {
    let &(from, to) = cut.first()?;
    let select = |keep: &dyn Fn(&NodeId) -> bool| (0..count as u16).map(NodeId).filter(keep).collect::<Vec<_>>();
    let say = |key: &str, node: NodeId, nodes: &[NodeId]| {
        let (node, nodes) = (words::node_name(lang, node, names.nodes), render::nodes(lang, nodes, names.nodes));
        render::capital(words::format(lang, key, &[("node", &node), ("nodes", &nodes)]))
    };
    if let Some(largest) = sides.iter().max_by_key(|side| side.len()) {
        let apart = select(&|node| !largest.contains(node));
        let text = say("lanes.apart", from, &apart);
        return Some((apart, text));
    }
    Some(match [from, to].into_iter().find(|node| cut.iter().all(|(a, b)| a == node || b == node)) {
        Some(node) => {
            let peers = select(&|peer| cut.contains(&(node, *peer)) || cut.contains(&(*peer, node)));
            (vec![node], say("lanes.apart-from", node, &peers))
        }
        None => (vec![from], say("lanes.partition", from, &[])),
    })
}
