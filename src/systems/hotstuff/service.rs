//! Whether clients are served: a request needs a quorum of replicas.

use super::HotStuff;
use crate::contract::system::CheckedWorld;
use crate::systems::service::{Expectation, Probe, Quorum, Service};

pub(super) fn judge(probe: &Probe<'_>, live: &CheckedWorld<HotStuff>) -> Service {
    let config = &live.world().deployment().config;
    let settings = &config.group.settings;
    // Leaders take turns, so even a tolerated fault makes views time out again and again.
    let expectation = Expectation::within(probe, 28, settings.propose_delay_us + 3 * settings.view_timeout_us);
    Quorum::of_servers(probe, config.quorum()).service(probe, &expectation)
}
