//! The regions that work, and the nodes that they reach.

use crate::checks::AnyRegions;
use crate::core::config::Config;
use crate::core::region::Region;
use netsplit_base::NodeId;
use netsplit_router::core::config::Config as Routing;
use netsplit_sim::World;
use netsplit_sim::kernel::Process;

/// Whether neither direction between two nodes is cut.
pub(super) fn are_linked(one: NodeId, other: NodeId, world: &World<impl AnyRegions>) -> bool {
    let links = &world.kernel().links;
    !links.is_cut((one, other)) && !links.is_cut((other, one))
}

/// Whether a partition has separated a region from the rest. The rest is the side with DNS or the controller.
pub(crate) fn is_cut_off(region: u8, config: &Config, world: &World<impl AnyRegions>) -> bool {
    let reaches = |region: u8, node: NodeId| are_linked(config.node(region), node, world);
    let served = config.regions().filter(|region| reaches(region, Routing::DNS) || reaches(region, Config::CONTROLLER));
    let rest = if served.is_empty() { config.regions() } else { served };
    let peers = if rest.has(region) { config.regions().set(region, false) } else { rest };
    !rest.set(region, false).is_empty() && !peers.iter().any(|peer| reaches(region, config.node(peer)))
}

/// Whether a region is down, paused or without its disk.
pub(super) fn is_stopped(region: u8, config: &Config, world: &World<impl AnyRegions>) -> bool {
    let node = config.node(region);
    (world.has_started(node) && world.process(node) != Process::Running)
        || world.core(node).region().is_some_and(Region::has_lost_disk)
}

/// Whether a region executes writes now, in this epoch or a later one.
pub(in super::super) fn executes_writes(region: u8, epoch: u64, config: &Config, world: &World<impl AnyRegions>) -> bool {
    let node = config.node(region);
    let accepts = |core: &Region| core.accepts_writes() && core.assignment().epoch >= epoch;
    world.process(node) == Process::Running && world.core(node).region().is_some_and(accepts)
}
