//! The router's groups of nodes, and which of them talk.

use super::Router;
use super::core::config::Config;
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::topology::{Topology, clients};

pub(super) fn of(run: &dyn Run) -> Option<Topology> {
    let config = CheckedWorld::<Router>::of(run)?.world().deployment().config();
    let users = clients(run.cluster());
    let regions: Vec<NodeId> = config.all_regions().iter().map(|region| config.region(region)).collect();
    let checkers: Vec<NodeId> = (0..config.checkers.len()).map(|checker| config.checker(checker)).collect();
    let topology = Topology::default()
        .group("router.group.users", &users)
        .group("router.group.dns", &[Config::DNS])
        .group("router.group.regions", &regions)
        .group("router.group.payments", &[Config::PAYMENTS])
        .group("router.group.checkers", &checkers)
        .connect(&users, &[Config::DNS])
        .connect(&users, &regions)
        .connect(&regions, &[Config::PAYMENTS])
        .connect(&checkers, &regions)
        .connect(&checkers, &[Config::DNS]);
    Some(topology)
}
