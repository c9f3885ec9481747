//! Whether clients are served: a request needs a primary and a quorum of replicas.

use super::Pbft;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::service::{Expectation, Probe, Quorum, Service, ViewLeader};

pub(super) fn judge(probe: &Probe<'_>, live: &CheckedWorld<Pbft>) -> Service {
    let config = &live.world().deployment().config;
    let expectation = Expectation::within(probe, 14, config.group.settings.propose_delay_us);
    let quorum = Quorum::of_servers(probe, config.quorum());
    let replicas: Vec<_> = quorum.members.iter().filter_map(|node| live.world().core(*node).replica()).collect();
    let started = replicas.iter().filter(|replica| !replica.is_changing).map(|replica| replica.view).max();
    let view = started.or(replicas.iter().map(|replica| replica.view).min()).unwrap_or(0);
    let working = replicas.iter().filter(|replica| probe.runs(replica.id()) && !replica.is_changing).count();
    ViewLeader { node: config.primary(view), is_changing: working < quorum.needed }.service(probe, &quorum, &expectation)
}
