//! The periods in which links were cut, for views with a time axis.

use crate::base::NodeId;
use crate::drawing::sides::sides_of;
use crate::sim::links::Links;
use crate::sim::plan::{Action, Network};
use crate::sim::trace::Event;
use crate::words::{self, Lang, Names, render};

/// A period in which the same links are cut. Times are in microseconds.
#[derive(Clone, Debug)]
pub(crate) struct Partition {
    pub(crate) from_us: u64,
    /// `u64::MAX` if it lasts at the cursor.
    pub(crate) until_us: u64,
    /// The nodes outside the largest side or, without sides, one end of the cut links.
    pub(crate) apart: Vec<NodeId>,
    /// Its name: `S1 cut off`.
    pub(crate) text: String,
}

/// Replays the cuts and heals that matter from a time onward. Only links among the first `nodes` nodes count.
pub(crate) fn since(from_us: u64, actions: &[(Event, Action)], nodes: usize, lang: Lang, names: Names) -> Vec<Partition> {
    let heals_all = |action: &Action| matches!(action, Action::Heal(links) if links.is_empty());
    let first = actions.iter().rposition(|(event, action)| event.at_us < from_us && heals_all(action));
    let mut links = Links::new(names.cluster, &Network::default());
    let mut partitions: Vec<Partition> = Vec::new();
    for (event, action) in &actions[first.unwrap_or(0)..] {
        match action {
            Action::Cut(cut) if links.cut(cut).is_ok() => {}
            Action::Heal(healed) if links.heal(healed).is_ok() => {}
            _ => continue,
        }
        if let Some(previous) = partitions.last_mut() {
            previous.until_us = previous.until_us.min(event.at_us);
        }
        let cut: Vec<_> = links.all_cut().filter(|(from, to)| from.index().max(to.index()) < nodes).collect();
        let period = |(apart, text)| Partition { from_us: event.at_us, until_us: u64::MAX, apart, text };
        partitions.extend(describe(&cut, nodes, lang, names).map(period));
    }
    partitions.retain(|partition| partition.until_us > from_us.max(partition.from_us));
    partitions
}

/// Names the nodes outside the largest side, or else the node that all cut links share. `None` if no link is cut.
fn describe(cut: &[(NodeId, NodeId)], count: usize, lang: Lang, names: Names) -> Option<(Vec<NodeId>, String)> {
    let &(from, to) = cut.first()?;
    let select = |keep: &dyn Fn(&NodeId) -> bool| (0..count as u16).map(NodeId).filter(keep).collect::<Vec<_>>();
    let say = |key: &str, node: NodeId, nodes: &[NodeId]| {
        let (node, nodes) = (words::node_name(lang, node, names.nodes), render::nodes(lang, nodes, names.nodes));
        render::capital(words::format(lang, key, &[("node", &node), ("nodes", &nodes)]))
    };
    if let Some(largest) = sides_of(count, cut, &[]).iter().max_by_key(|side| side.len()) {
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
