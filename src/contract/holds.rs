//! Links during delivery by hand, in which all of them hold their messages.

use super::inspect::LinkView;
use super::run::Run;

/// Whether every link holds its messages.
pub(crate) fn holds_all(run: &dyn Run) -> bool {
    let nodes = run.cluster().nodes();
    run.links().iter().filter(|link| link.held).count() == nodes * nodes.saturating_sub(1)
}

/// The links that a picture marks as faulty. Delivery by hand is no fault.
pub(crate) fn faulty_links(run: &dyn Run) -> Vec<LinkView> {
    let mut links = run.links();
    if holds_all(run) {
        links.iter_mut().for_each(|link| link.held = false);
        links.retain(|link| {
            let chances = (link.loss_ppm, link.duplicate_ppm, link.reorder_ppm);
            link.cut || link.clogged_until_us.is_some() || link.delay_us.is_some() || chances != ([0; 3], 0, 0)
        });
    }
    links
}
