//! A fault that all links have. A picture names it once, and marks only the links that differ.

use super::inspect::LinkView;
use super::run::Run;

/// The sizes of clusters, in nodes, that can have one. A run lists no rules of a larger cluster.
const NODES: std::ops::RangeInclusive<usize> = 2..=100;

/// The loss, duplication, reordering and delay that all links of a run share, as the view of one link.
pub fn of(run: &dyn Run) -> Option<LinkView> {
    if NODES.contains(&run.cluster().nodes()) { among(run, &run.links_beside_cuts()) } else { None }
}

/// A run's faulty links without the fault that they all share. Two nodes keep it on their single line.
pub fn remove(run: &dyn Run, mut links: Vec<LinkView>) -> Vec<LinkView> {
    let Some(shared) = among(run, &links).filter(|_| links.len() > 2) else { return links };
    let usual_us = usual_delay_us(&links);
    for link in &mut links {
        if link.loss_ppm == shared.loss_ppm {
            link.loss_ppm = [0; 3];
        }
        if (link.duplicate_ppm, link.reorder_ppm) == (shared.duplicate_ppm, shared.reorder_ppm) {
            (link.duplicate_ppm, link.reorder_ppm) = (0, 0);
        }
        if shared.delay_us.is_some() && (usual_us.is_none() || link.delay_us == usual_us) {
            link.delay_us = None;
        }
    }
    links.retain(is_faulty);
    links
}

pub fn is_faulty(link: &LinkView) -> bool {
    let chances = (link.loss_ppm, link.duplicate_ppm, link.reorder_ppm);
    link.cut || link.held || link.clogged_until_us.is_some() || link.delay_us.is_some() || chances != ([0; 3], 0, 0)
}

/// The least chances among all links, and their usual delay or else its range, if all delays are changed.
fn among(run: &dyn Run, links: &[LinkView]) -> Option<LinkView> {
    let nodes = run.cluster().nodes();
    if !NODES.contains(&nodes) || links.len() < nodes * (nodes - 1) {
        return None;
    }
    let mut shared = LinkView { cut: false, held: false, clogged_until_us: None, ..links[0].clone() };
    for link in links {
        shared.loss_ppm = [0, 1, 2].map(|class| shared.loss_ppm[class].min(link.loss_ppm[class]));
        shared.duplicate_ppm = shared.duplicate_ppm.min(link.duplicate_ppm);
        shared.reorder_ppm = shared.reorder_ppm.min(link.reorder_ppm);
        shared.delay_us = shared.delay_us.zip(link.delay_us).map(|(all, own)| (all.0.min(own.0), all.1.max(own.1)));
    }
    shared.delay_us = shared.delay_us.map(|range| usual_delay_us(links).unwrap_or(range));
    is_faulty(&shared).then_some(shared)
}

/// The changed delay that more than half of the links have, by Boyer and Moore's majority vote.
fn usual_delay_us(links: &[LinkView]) -> Option<(u64, u64)> {
    let mut candidate = None;
    let mut lead = 0;
    for link in links {
        if lead == 0 {
            candidate = link.delay_us;
        }
        lead += if link.delay_us == candidate { 1 } else { -1 };
    }
    let count = links.iter().filter(|link| link.delay_us == candidate).count();
    if 2 * count > links.len() { candidate } else { None }
}
