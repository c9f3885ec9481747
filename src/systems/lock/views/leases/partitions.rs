//! The network's lane: the periods in which links were cut.

use super::canvas::{Bar, Canvas};
use super::chart::{Chart, Partition};
use super::layout::Lane;
use crate::base::NodeId;
use crate::drawing::chip::Fill;
use crate::drawing::sides::sides_of;
use crate::sim::links::Links;
use crate::sim::plan::{Action, Network};
use crate::sim::trace::Event;
use crate::systems::lock::checks::history::OPEN;
use crate::words::render;

/// Replays the cuts and heals of the time that the chart covers.
pub(super) fn collect(chart: &Chart, actions: &[(Event, Action)]) -> Vec<Partition> {
    let heals_all = |action: &Action| matches!(action, Action::Heal(links) if links.is_empty());
    let first = actions.iter().rposition(|(event, action)| event.at_us < chart.complete_from_us && heals_all(action));
    let mut links = Links::new(chart.names.cluster, &Network::default());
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
        let cut: Vec<_> = links.all_cut().collect();
        partitions.extend(describe(chart, &cut).map(|text| Partition { from_us: event.at_us, until_us: OPEN, text }));
    }
    partitions
}

/// Names the nodes outside the largest side, or else the node that all cut links share. `None` if no link is cut.
fn describe(chart: &Chart, cut: &[(NodeId, NodeId)]) -> Option<String> {
    let &(from, to) = cut.first()?;
    let count = chart.names.cluster.nodes();
    let list = |keep: &dyn Fn(&NodeId) -> bool| {
        render::nodes(chart.lang, &(0..count as u16).map(NodeId).filter(keep).collect::<Vec<_>>(), chart.names.nodes)
    };
    if let Some(largest) = sides_of(count, cut, &[]).iter().max_by_key(|side| side.len()) {
        return Some(chart.title("cut-off", &[("nodes", &list(&|node| !largest.contains(node)))]));
    }
    Some(match [from, to].into_iter().find(|node| cut.iter().all(|(a, b)| a == node || b == node)) {
        Some(node) => {
            let peers = list(&|peer| cut.contains(&(node, *peer)) || cut.contains(&(*peer, node)));
            chart.title("cut-off-from", &[("node", &chart.name(node)), ("nodes", &peers)])
        }
        None => chart.title("partition", &[]),
    })
}

pub(super) fn draw(canvas: &mut Canvas<'_>, lane: &Lane) {
    let chart = canvas.chart;
    for &Partition { from_us, until_us, ref text } in &chart.partitions {
        let texts = vec![text.clone(), chart.title("partition", &[])];
        canvas.bar(lane, lane.bar, Bar { from_us, until_us, style: Fill::Hatched, texts });
    }
}
