//! Router benchmark: one simulated hour of worldwide traffic.

use super::Work;
use netsplit_base::time::SECOND;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_router::Router;
use netsplit_sim::plan::{Cluster, Plan, Setting};
use netsplit_sim::trace::NoTrace;

/// An hour with 21 regions, 16 checkers, and 1,000 requests a second from each of 21 places.
pub fn hour() -> Work {
    let mut plan = Plan::new("router", 39, 7);
    plan.cluster = Cluster { servers: 39, clients: 21 };
    let settings = [("regions", 21), ("requests", 1_000), ("capacity", 2_000)];
    plan.settings = settings.map(|(name, value)| Setting { name: name.to_owned(), value }).into();
    let mut run = CheckedWorld::<Router>::open(&plan).expect("the plan opens");
    let length_us = 3_600 * SECOND;
    while run.next_due_us().is_some_and(|due_us| due_us <= length_us) {
        run.step_with(&mut NoTrace);
    }
    Work { amount: length_us, fingerprint: run.run_fingerprint().0 }
}
