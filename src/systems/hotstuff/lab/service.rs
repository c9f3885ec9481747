//! Whether clients are served: a request needs a leader and a quorum of replicas.

use super::HotStuff;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::service::{Expectation, Probe, Quorum, Service, ViewLeader};

pub(super) fn judge(probe: &Probe<'_>, live: &CheckedWorld<HotStuff>) -> Service {
    let config = &live.world().deployment().config;
    let settings = &config.group.settings;
    // Leaders take turns, so even a tolerated fault makes views time out again and again.
    let expectation = Expectation::within(probe, 28, settings.propose_delay_us + 3 * settings.view_timeout_us);
    let quorum = Quorum::of_servers(probe, config.quorum());
    let replicas: Vec<_> = quorum.members.iter().filter_map(|node| live.world().core(*node).replica()).collect();
    let view = replicas.iter().map(|replica| replica.view()).max().unwrap_or(0);
    let working = replicas.iter().filter(|replica| probe.runs(replica.id()) && !replica.is_changing_leader()).count();
    ViewLeader { node: config.leader(view), is_changing: working < quorum.needed }.service(probe, &quorum, &expectation)
}
