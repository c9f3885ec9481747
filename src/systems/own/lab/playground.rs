//! The controls of the playground in which a program file runs.

use super::core::design::Workload;
use super::{requests, setup};
use netsplit_base::time::SECOND;
use netsplit_sim::plan::{Cluster, Plan};
use netsplit_sim::resize::resized;
use netsplit_toolkit::playground::{Control, Setup, TRAFFIC, Target};

/// The end of the requests that cannot go on forever. Final reads follow a quiet time later, and at 30 s at the latest.
const TRAFFIC_END_US: u64 = 25 * SECOND;

pub(super) static SETUP: Setup = Setup {
    tabs: &[],
    omitted: |_| &[],
    controls: &[Control::size(&[1, 2, 3, 4, 5, 6, 7, 8, 9], Target::Servers { others: 0 }), TRAFFIC],
    adjust: fit_traffic,
};

/// Each workload has requests of its own, and an election has none. Without a workload, there are no clients either.
fn fit_traffic(plan: &mut Plan) {
    let Ok((design, ..)) = setup::read(plan) else { return };
    if design.workload == Workload::Nothing {
        *plan = resized(plan, Cluster { clients: 0, ..plan.cluster });
    }
    let verbs = requests::verbs(design.workload);
    if verbs.is_empty() {
        plan.workload.generator = None;
    }
    if let Some(generator) = &mut plan.workload.generator {
        if is_judged_at_its_end(design.workload) {
            generator.end_us = TRAFFIC_END_US;
        }
        generator.mix = Vec::from_iter(verbs.iter().map(|verb| ((*verb).to_owned(), 1)));
        // A scenario file has its mix in this order, and could not hold a run with another one.
        generator.mix.sort();
    }
}

/// Whether a workload's check can pass only after the last request: it needs final reads, or judges the history as a whole.
fn is_judged_at_its_end(workload: Workload) -> bool {
    !matches!(workload, Workload::Echo | Workload::UniqueIds | Workload::LinKv | Workload::Lock | Workload::Election)
}
