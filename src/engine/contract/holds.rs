//! Links during delivery by hand, in which all of them hold their messages.

use super::inspect::LinkView;
use super::run::Run;
use super::shared_fault::is_faulty;

/// Whether every link holds its messages.
pub fn holds_all(run: &dyn Run) -> bool {
    let nodes = run.cluster().nodes();
    run.links().iter().filter(|link| link.held).count() == nodes * nodes.saturating_sub(1)
}

/// The links that a picture marks as faulty. Delivery by hand is no fault.
pub fn faulty_links(run: &dyn Run) -> Vec<LinkView> {
    let mut links = run.links();
    if holds_all(run) {
        links.iter_mut().for_each(|link| link.held = false);
        links.retain(is_faulty);
    }
    links
}
