//! Whether clients are served: the CP store needs a majority, and the AP store R or W replicas.

use super::Store;
use super::core::config::Mode;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::service::{Expectation, Probe, Quorum, Route, Service};

pub(super) fn judge(probe: &Probe<'_>, live: &CheckedWorld<Store>) -> Service {
    let config = live.world().deployment().config();
    // Resending, and finding a coordinator that answers, are part of a usual request.
    let expectation = Expectation::within(probe, 0, config.timeout_us);
    if config.mode == Mode::Cp {
        let needed = config.rules.majority_of(config.replicas.into(), None);
        return Quorum { members: probe.servers(), needed, route: Route::Direct }.service(probe, &expectation);
    }
    let service = Quorum::of_servers(probe, config.ap.r.min(config.ap.w).into()).service(probe, &expectation);
    let larger = Quorum::of_servers(probe, config.ap.r.max(config.ap.w).into());
    let smaller_works = probe.running(&larger.members).len() >= usize::from(config.ap.r.min(config.ap.w));
    match larger.shortage(probe) {
        Some(reason) if smaller_works => {
            let headline = if config.ap.w > config.ap.r { "service.no-writes" } else { "store.service.no-reads" };
            Service::impaired(headline, "service.outage.partial", reason)
        }
        _ => service,
    }
}
