//! Whether clients are served: a request needs a quorum of replicas.

use super::Pbft;
use crate::contract::system::CheckedWorld;
use crate::systems::service::{Expectation, Probe, Quorum, Service};

pub(super) fn judge(probe: &Probe<'_>, live: &CheckedWorld<Pbft>) -> Service {
    let config = &live.world().deployment().config;
    let expectation = Expectation::within(probe, 14, config.group.settings.propose_delay_us);
    Quorum::of_servers(probe, config.quorum()).service(probe, &expectation)
}
