//! The controls of the playground in which a program file runs.

use super::core::design::Workload;
use super::{requests, setup};
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::program::design_of;
use netsplit_sim::plan::{Cluster, Plan};
use netsplit_sim::resize::{renumbered, resized};
use netsplit_toolkit::playground::{Control, Setup, TRAFFIC, Target};

/// The end of the requests that cannot go on forever. Final reads follow a quiet time later, and at 30 s at the latest.
const TRAFFIC_END_US: u64 = 25 * SECOND;

pub(super) static SETUP: Setup = Setup {
    tabs: &[],
    omitted: |_| &[],
    controls: &[Control::size(&[1, 2, 3, 4, 5, 6, 7, 8, 9], Target::Custom { read: size, write: resize }), TRAFFIC],
    adjust: fit_traffic,
};

/// The number of servers without the services.
fn size(plan: &Plan) -> i64 {
    let services = design_of(plan).unwrap_or_default()["services"].as_array().map_or(0, Vec::len);
    i64::from(plan.cluster.servers) - services as i64
}

/// The services and the clients follow the last server.
fn resize(plan: &mut Plan, count: i64) {
    let old = size(plan) as u16;
    let new = count as u16;
    let number = |NodeId(n)| if n < old { (n < new).then_some(NodeId(n)) } else { Some(NodeId(n - old + new)) };
    *plan = renumbered(plan, Cluster { servers: plan.cluster.servers - old + new, ..plan.cluster }, &number);
}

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
        if is_judged_at_its_end(design.workload) && !design.policy.is_open_ended {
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
