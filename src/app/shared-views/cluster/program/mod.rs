//! The additions for a run with a program: a banner with its violation, a card beside each server, and lost messages.

pub(super) mod banner;
pub(super) mod cards;
pub(super) mod losses;

use super::ClusterInput;
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_drawing::sides::sides_of_links;

/// The sides of a partition that spares the clients, as Maelstrom's do, and perhaps the services.
pub(super) fn sides(input: &ClusterInput<'_>, run: &dyn Run) -> Option<Vec<Vec<NodeId>>> {
    let has_all_cuts = |count: &u16| input.links.iter().all(|link| !link.cut || link.from.max(link.to).0 < *count);
    let count = [run.program()?.servers, input.cluster().servers].into_iter().find(has_all_cuts)?;
    Some(sides_of_links(count.into(), input.links, &[]))
}
